//! Moves a figure to another first offset, by preloading more or fewer records.

use highwater_messages::prose::{Word, replace_words};
use highwater_messages::{Lang, author};
use highwater_scenario::model::Scenario;
use highwater_scenario::parse::syntax::Category;

use crate::statements::{Line, Lines};

/// The name of the records that are added before the others.
const ADDED: &str = "old";
/// A preload with so many records only fills the log, so its size can change.
const FILLER_MIN: u32 = 10;

/// The conditions and commands whose value is an offset.
const WITH_OFFSET: [&str; 8] =
    ["leo", "hw", "lso", "consumed", "position", "committed", "effect", "delete-records"];

pub(super) fn first(scenario: &Scenario) -> Option<u32> {
    let config = scenario.config();
    let is_plain = scenario.partition_count() == 1
        && config.group.is_none()
        && config.mirror.is_none()
        && !scenario.has_sizes();
    is_plain.then(|| config.preloads.iter().map(|preload| preload.count).sum())
}

pub(super) fn moved(text: &str, from: u32, to: u32, lang: Lang) -> Result<String, String> {
    let mut lines = Lines::new(text);
    let shift = |number: &str| super::shifted(number, from, to);
    if lines.0.iter().any(quotes_numbers) {
        return Err(author::quotes_numbers(lang));
    }
    // A whole log can't be listed any more.
    lines.0.retain(|line| line.word(0) != "expect" || !line.words().any(|word| word == "log"));
    let first = lines.0.iter().position(|line| line.word(0) == "preload");
    let filler = first.map(|index| &lines.0[index]).and_then(|line| {
        let (name, count) = (line.value_of("name"), line.value_of("records").parse::<u32>().ok()?);
        (name == ADDED || count >= FILLER_MIN).then(|| (name.to_owned(), count))
    });
    let kept = from - filler.as_ref().map_or(0, |(_, count)| *count);
    let count = to.checked_sub(kept).ok_or_else(|| author::offset_too_low(lang, kept))?;
    // The last records of the filler keep their place at the end of the log.
    let member = |word: &str| {
        let (name, count) = filler.as_ref()?;
        let number =
            word.strip_prefix(name).filter(|it| it.parse().is_ok_and(|it: u32| it < *count))?;
        Some(format!("{name}{}", shift(number)?))
    };
    lines.replace(&|line, index| match (line.word(index), line.category(index)) {
        (caption, Category::Text) => Some(replace_words(caption, &[], &|word| {
            if is_offset(word, from) { shift(word.text) } else { member(word.text) }
        })),
        (word, _) if let Some((epoch, start)) = word.split_once(':') => {
            Some(format!("{epoch}:{}", shift(start).filter(|_| start != "0")?))
        }
        (word, _) if has_offset(line, index) => shift(word),
        (word, _) => member(word),
    });
    match (first, filler) {
        (Some(index), Some(_)) if count == 0 => _ = lines.0.remove(index),
        (Some(index), Some(_)) => lines.0[index].set_value("records", count.to_string()),
        _ => {
            let topic = lines.0.iter().position(|line| line.word(0) == "topic").unwrap_or_default();
            let epoch =
                first.map(|index| lines.0[index].value_of("epoch")).filter(|it| !it.is_empty());
            let line = format!(
                "preload {} name={ADDED} records={count} epoch={}",
                lines.0[topic].word(1),
                epoch.unwrap_or("0")
            );
            lines.0.insert(first.unwrap_or(topic + 1), Line::verbatim(line));
        }
    }
    Ok(lines.to_string())
}

/// Whether a caption quotes a file or an output, in which offsets and epochs can't be told from other numbers.
pub(super) fn quotes_numbers(line: &Line) -> bool {
    let quotes = line.word(line.len().saturating_sub(1).min(2)).split('“').skip(1);
    line.word(0) == "say"
        && quotes
            .filter_map(|it| it.split('”').next())
            .any(|it| it.contains(|it: char| it.is_ascii_digit()))
}

fn has_offset(line: &Line, index: usize) -> bool {
    line.is_compared(index, &WITH_OFFSET)
        || line.word(0) == "consume" && index > 0 && line.word(index - 1) == "from"
}

/// In a caption about offsets, a number is one unless it names or counts something else.
fn is_offset(word @ Word { before, text, after }: Word<'_>, first: u32) -> bool {
    const SUBJECTS: [&str; 7] = ["HW", "LEO", "LSO", "ffset", "watermark", "오프셋", "워터마크"];
    const NUMBERED: [&str; 12] = [
        "poch ",
        "pochs ",
        "onsumer ",
        "artition ",
        "ontroller ",
        "minimum of ",
        "=",
        "에포크 ",
        "에포크는 ",
        "컨슈머 ",
        "파티션 ",
        "컨트롤러 ",
    ];
    const UNITS: [&str; 12] = [
        " s ", " s.", " ms", " second", " minute", " record", " replica", " broker", "개", "대",
        "초", "분",
    ];
    // What follows the end of a range, such as `30 to 45 s`.
    let unit = after
        .trim_start_matches(" to ")
        .trim_start_matches(|it: char| it.is_ascii_digit() || "~–".contains(it));
    let is_log_size = text.parse() == Ok(first)
        && first >= FILLER_MIN
        && ["have ", "레코드가 "].iter().any(|it| before.ends_with(it));
    is_log_size
        || text.parse::<u32>().is_ok()
            && SUBJECTS.iter().any(|it| before.contains(it) || after.contains(it))
            && !word.is_broker()
            && !NUMBERED.iter().any(|it| before.ends_with(it))
            && !UNITS.iter().any(|it| unit.starts_with(it))
}
