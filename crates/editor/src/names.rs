//! Gives a figure the names, the first offset and the leader epoch of an author's note, in its statements and in its captions.

mod epoch;
mod offset;

use highwater_assessment::mistakes;
use highwater_messages::prose::{Word, replace_words};
use highwater_messages::{Lang, author};
use highwater_scenario::model::Scenario;
use highwater_scenario::parse::syntax::Category;
use highwater_scenario::parse::{is_control, is_record_name};
use serde::{Deserialize, Serialize};

use crate::Document;
use crate::figure_edit::open;
use crate::statements::{Line, Lines};

/// The statements whose words name racks, transactions or the scenario.
const WITH_OTHER_NAMES: [&str; 7] =
    ["scenario", "cluster", "add-broker", "begin", "commit", "abort", "deliver"];

#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Names {
    /// In the order of their ids. A broker without a name has its id here.
    pub brokers: Vec<String>,
    /// The batches, in the order of the text. Those that only fill the log come last, so that another first offset moves no other.
    pub records: Vec<String>,
    /// The first topic.
    pub topic: String,
    /// The offset of the first record that the script writes; `None` if a group, a load or several partitions rule out another.
    pub first_offset: Option<u32>,
    /// The leader epoch at the start; `None` without preloaded records, or with several partitions.
    pub epoch: Option<u32>,
}

impl Names {
    #[must_use]
    pub fn of(text: &str) -> Option<Names> {
        let scenario = Scenario::parse(text).ok()?;
        Some(Names {
            brokers: scenario.brokers().iter().map(|id| scenario.node_ids().label(*id)).collect(),
            records: batches(&Lines::new(text)).into_iter().map(|(name, _)| name).collect(),
            topic: scenario.topics().first()?.name.to_string(),
            first_offset: offset::first(&scenario),
            epoch: epoch::first(&scenario),
        })
    }
}

/// Each batch's name, and whether it has several records.
fn batches(lines: &Lines) -> Vec<(String, bool)> {
    let mut all = Vec::<(String, bool)>::new();
    let fills_log =
        |line: &Line| line.word(0) == "preload" && !["", "1"].contains(&line.value_of("records"));
    let (fillers, others): (Vec<_>, Vec<_>) = lines.0.iter().partition(|line| fills_log(line));
    for line in others.into_iter().chain(fillers) {
        let is_count = |word: &str| {
            word.strip_prefix('x').is_some_and(|it| it.parse::<u32>().is_ok_and(|count| count > 1))
        };
        let batch = match line.word(0) {
            "produce" | "publish" => (line.word(1), line.words().skip(2).any(is_count)),
            "preload" => (line.value_of("name"), fills_log(line)),
            _ => continue,
        };
        all.extend(
            all.iter().all(|(name, _)| name != batch.0).then(|| (batch.0.to_owned(), batch.1)),
        );
    }
    all
}

/// The text with other names.
///
/// # Errors
/// A name is not accepted, or the figure would tell another story with it. The message says which.
pub fn rename(text: &str, new: &Names, lang: Lang) -> Result<String, String> {
    let old = Names::of(text).ok_or_else(|| author::story_changes(lang))?;
    let is_allowed = |it: char| {
        it.is_ascii_alphanumeric()
            || "._-".contains(it)
            || !(it.is_ascii() || it.is_whitespace() || is_control(it) || "“”".contains(it))
    };
    for names in [&new.brokers, &new.records, &vec![new.topic.clone()]] {
        for (index, name) in names.iter().enumerate() {
            if name.is_empty() || !name.chars().all(is_allowed) {
                return Err(author::invalid_name(lang, name));
            } else if names[..index].contains(name) {
                return Err(author::repeated_name(lang, name));
            }
        }
    }
    if let Some(name) = new.records.iter().find(|name| !is_record_name(name)) {
        return Err(author::invalid_name(lang, name));
    }
    let mut edited = with_names(text, &old, new);
    let change = |old: Option<u32>, new| old.zip(new).filter(|(from, to)| from != to);
    if let Some((from, to)) = change(old.first_offset, new.first_offset) {
        edited = offset::moved(&edited, from, to, lang)?;
    }
    if let Some((from, to)) = change(old.epoch, new.epoch) {
        edited = epoch::moved(&edited, from, to, lang)?;
    }
    if let Err(errors) = Scenario::parse(&edited) {
        return Err(mistakes::mistake(&errors[0], lang).1);
    }
    if story(&edited) == story(text) { Ok(edited) } else { Err(author::story_changes(lang)) }
}

/// A number that is as far from `to` as it was from `from`.
fn shifted(number: &str, from: u32, to: u32) -> Option<String> {
    let sum = u64::from(number.parse::<u32>().ok()?) + u64::from(to);
    Some(sum.checked_sub(from.into())?.to_string())
}

/// Which scenes of each side lose a record, and the number of problems.
fn story(text: &str) -> Option<(Vec<Vec<bool>>, usize)> {
    let mut figure = open(text)?;
    let losses = (0..figure.sides().len().max(1)).map(|side| {
        figure.choose(side);
        figure.take().iter().flat_map(|take| take.scenes()).map(|scene| scene.is_loss).collect()
    });
    Some((losses.collect(), Document::new(text).check(Lang::En).diagnostics.len()))
}

fn with_names(text: &str, old: &Names, new: &Names) -> String {
    let mut lines = Lines::new(text);
    let batches = batches(&lines);
    let ids = Scenario::parse(text)
        .map(|it| Vec::from_iter(it.brokers().iter().map(|id| it.node_id(*id).to_string())))
        .unwrap_or_default();
    let broker = |word: &str| {
        let place = |labels: &[String]| labels.iter().position(|it| it == word);
        new.brokers.get(place(&old.brokers).or_else(|| place(&ids))?).cloned()
    };
    let record = |word: &str| {
        let pairs = || batches.iter().zip(&new.records);
        let batch = pairs().find(|((name, _), _)| name == word).map(|(_, new)| new.clone());
        batch.or_else(|| {
            pairs().find_map(|((name, has_several), new)| {
                // A batch numbers its records, and a loop its batches.
                let number = word.strip_prefix(name)?;
                let digits = number.strip_prefix('-').or(has_several.then_some(number))?;
                digits.parse::<u32>().ok().map(|_| format!("{new}{number}"))
            })
        })
    };
    let partition = |word: &str| {
        let number: u32 = word.strip_prefix(&old.topic)?.strip_prefix('-')?.parse().ok()?;
        Some(format!("{}-{number}", new.topic))
    };
    let topic =
        |word: &str| (word == old.topic).then(|| new.topic.clone()).or_else(|| partition(word));
    let known = Vec::from_iter(old.brokers.iter().chain(&old.records).map(String::as_str));
    let in_caption = |word: Word<'_>| {
        let as_broker = || broker(word.text).filter(|_| word.is_broker());
        let as_topic = || if is_topic(word) { topic(word.text) } else { partition(word.text) };
        as_broker().or_else(|| record(word.text).filter(|_| can_be_record(word))).or_else(as_topic)
    };
    lines.replace(&|line, index| {
        let (word, category) = (line.word(index), line.category(index));
        let is_key = index >= 2 && ["key", "tx"].contains(&line.word(index - 2));
        match category {
            Category::Text => Some(replace_words(word, &known, &in_caption)),
            _ if is_key || WITH_OTHER_NAMES.contains(&line.word(0)) => None,
            // The count in `produce x x3` looks like a record.
            _ if line.word(0) == "produce" && index > 1 => topic(word),
            // The record of `m0/5`, and the partition of `leader:orders-0`.
            Category::Name | Category::Value | Category::Keyword => {
                match (word.split_once('/'), word.split_once(':')) {
                    (Some((name, epoch)), _) => Some(format!("{}/{epoch}", record(name)?)),
                    (_, Some((role, name))) => Some(format!("{role}:{}", topic(name)?)),
                    _ => record(word)
                        .or_else(|| topic(word))
                        .filter(|_| category != Category::Keyword),
                }
            }
            _ => None,
        }
    });
    if new.brokers != old.brokers
        && let Some(line) = lines.0.iter_mut().find(|line| line.word(0) == "cluster")
    {
        set_broker_names(line, (new.brokers != ids).then(|| new.brokers.join(",")));
    }
    lines.to_string()
}

fn set_broker_names(cluster: &mut Line, names: Option<String>) {
    if let Some(start) = (0..cluster.len())
        .find(|index| cluster.word(*index) == "names" && cluster.word(index + 1) == "=")
    {
        let commas =
            (start + 3..).step_by(2).take_while(|index| cluster.word(*index) == ",").count();
        cluster.remove(start..start + 3 + 2 * commas);
    }
    if let Some(names) = names {
        cluster.push(&format!("names={names}"));
    }
}

/// In English, a topic's name is often an ordinary word.
fn is_topic(Word { before, after, .. }: Word<'_>) -> bool {
    before.ends_with("topic ")
        || after.starts_with(" topic")
        || before.chars().chain(after.chars()).any(|it| ('가'..='힣').contains(&it))
}

/// Zones have single letters too, and `a` is usually an article.
fn can_be_record(Word { before, text, after }: Word<'_>) -> bool {
    const AFTER_NAME: &str = "after again alone and at before but can fails for from gets has in is on once or stays still to twice was will with";
    let next = after.strip_prefix(' ').and_then(|it| it.split([' ', '.', ',', '"']).next());
    let is_article = ["a", "A"].contains(&text)
        && next.is_some_and(|next| next.is_ascii() && !AFTER_NAME.split(' ').any(|it| it == next));
    !is_article
        && !["ite ", "one ", "rack ", "사이트 ", "존 "]
            .iter()
            .any(|zone| before.ends_with(zone) && text.len() == 1 && !before.ends_with("write "))
}
