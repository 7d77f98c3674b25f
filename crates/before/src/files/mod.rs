//! Explains checkpoint files, Docker Compose files and the output of `kafka-consumer-groups.sh --describe`.
//!
//! They can be separate inputs or parts of one paste. Each line is read, listed as skipped, left for
//! `highwater-before`, or an error. The caller enables `embedded` of `highwater-phrase`, or loads a catalogue.

mod checkpoint;
mod compose;
pub mod examples;
mod group;
mod problems;
mod view;

use std::borrow::Cow;

use highwater_kafka_text::paste::blocks::{self, Block};
use highwater_phrase::{Lang, before};

pub use highwater_kafka_text::paste::blocks::{Input, MAX_BYTES};
pub use view::{Bar, Error, Explanation, Fill, Finding, Kind, Link, NodeCard, Section, Segment};

/// Explains the inputs; `None` if they have none of these files.
#[must_use]
pub fn explain(inputs: &[Input<'_>], lang: Lang) -> Option<Result<Explanation, Error>> {
    let (mut sections, mut broker_settings) = (Vec::new(), Vec::new());
    let (mut checkpoints, mut groups, mut skipped) = (Vec::new(), Vec::new(), Vec::new());
    let mut rest = Vec::new();
    for block in blocks::read(inputs) {
        match block {
            Block::Compose { input, file } => {
                match compose::sections(&file, &mut broker_settings, lang) {
                    Ok(clusters) => sections.extend(clusters),
                    Err(error) => return Some(Err(error.located(input, lang))),
                }
            }
            Block::Checkpoint(file) => checkpoints.push(file),
            Block::ConsumerGroup(table) => groups.push(group::section(&table, lang)),
            Block::Skipped { input, line, text } => {
                let place = before::skipped_line(lang, line, text);
                skipped.push(format!("{input} {place}").trim().to_owned());
            }
            Block::Damaged { input, error } => {
                return Some(Err(problems::describe(error, lang).located(input, lang)));
            }
            Block::Topics { texts } => rest = texts,
        }
    }
    sections.extend(checkpoint::sections(&checkpoints, lang));
    sections.extend(groups);
    if sections.is_empty() {
        return None;
    }
    // Of several similar sections, only the last explains the format.
    for index in 1..sections.len() {
        if sections[index - 1].background == sections[index].background {
            sections[index - 1].background.clear();
            sections[index - 1].related.clear();
        }
    }
    let skipped = (!skipped.is_empty()).then(|| before::skipped(lang, view::list(skipped, lang)));
    let rest = rest.into_iter().map(Cow::into_owned).collect();
    Some(Ok(Explanation { sections, skipped, rest, broker_settings }))
}
