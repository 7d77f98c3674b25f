//! Moves a figure to another leader epoch, by preloading its records in that epoch.

use highwater_messages::prose::{Word, replace_words};
use highwater_messages::{Lang, author};
use highwater_scenario::model::Scenario;
use highwater_scenario::parse::syntax::Category;

use super::offset::quotes_numbers;
use crate::statements::Lines;

pub(super) fn first(scenario: &Scenario) -> Option<u32> {
    let last = scenario.config().preloads.last().filter(|_| scenario.partition_count() == 1)?;
    Some(last.epoch.0)
}

pub(super) fn moved(text: &str, from: u32, to: u32, lang: Lang) -> Result<String, String> {
    let mut lines = Lines::new(text);
    let shift = |number: &str| super::shifted(number, from, to);
    if lines.0.iter().any(quotes_numbers) {
        return Err(author::quotes_numbers(lang));
    }
    lines.replace(&|line, index| match (line.word(index), line.category(index)) {
        (caption, Category::Text) => Some(replace_words(caption, &[], &|word| {
            shift(word.text).filter(|_| is_leader_epoch(word))
        })),
        _ if line.word(0) == "preload" => None,
        (word, _) if let Some((epoch, start)) = word.split_once(':') => {
            Some(format!("{}:{start}", shift(epoch)?))
        }
        (word, _) if let Some((record, epoch)) = word.split_once('/') => {
            Some(format!("{record}/{}", shift(epoch)?))
        }
        (word, _) if index > 0 && line.word(index - 1) == "epoch-end" => shift(word),
        (word, _) => shift(word).filter(|_| line.is_compared(index, &["epoch"])),
    });
    for line in lines.0.iter_mut().filter(|line| line.word(0) == "preload") {
        let own: u32 = line.value_of("epoch").parse().unwrap_or_default();
        let epoch = shift(&own.to_string());
        line.set_value("epoch", epoch.ok_or_else(|| author::epoch_too_low(lang, from - own))?);
    }
    Ok(lines.to_string())
}

/// Producers, brokers and partitions have epochs too.
fn is_leader_epoch(Word { before, .. }: Word<'_>) -> bool {
    const OTHERS: [&str; 6] =
        ["roducer ", "roker ", "artition ", "프로듀서 ", "브로커 ", "파티션 "];
    let nouns = ["epoch ", "Epoch ", "에포크 ", "에포크는 ", "에포크가 "];
    let before = nouns.iter().find_map(|noun| before.strip_suffix(noun));
    before.is_some_and(|before| !OTHERS.iter().any(|other| before.ends_with(other)))
}
