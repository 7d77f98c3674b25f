//! Explains logs, checkpoint files, definitions of clusters and the output of `kafka-consumer-groups.sh --describe`.

mod checkpoint;
mod compose;
mod document;
pub mod examples;
mod group;
mod log;
mod problems;
mod view;

use highwater_kafka_text::paste::blocks::Block;
use highwater_kafka_text::paste::blocks::compose::Format;
pub use highwater_kafka_text::paste::blocks::{Input, MAX_BYTES};
use highwater_phrase::{Lang, before};

pub(crate) use compose::definitions;
pub use view::{Bar, Error, Explanation, Fill, Finding, Kind, Link, NodeCard, Section, Segment};

/// What the blocks other than the topics say.
pub(crate) struct Explained {
    /// `None` if there are no such blocks.
    pub(crate) explanation: Option<Explanation>,
    /// The nodes of each cluster in a Compose file, and of each `server.properties`.
    pub(crate) definitions: Vec<Vec<definitions::Definition>>,
}

pub(crate) fn explain_blocks(blocks: &[Block<'_>], lang: Lang) -> Result<Explained, Error> {
    let (mut sections, mut definitions) = (Vec::new(), Vec::new());
    let (mut checkpoints, mut groups, mut skipped) = (Vec::new(), Vec::new(), Vec::new());
    let (mut logs, has_topics) = (Vec::new(), matches!(blocks.last(), Some(Block::Topics { .. })));
    for block in blocks {
        match block {
            // The topics show the real brokers, which need not be guessed from one broker's file.
            Block::Cluster { input, file } if file.format == Format::Properties && has_topics => {
                let servers = definitions::of_servers(file, lang);
                definitions.extend(servers.map_err(|error| error.located(input, lang))?);
            }
            Block::Log(read) => logs = log::sections(read, lang),
            Block::Cluster { input, file } => {
                let clusters = compose::sections(input, file, &mut definitions, lang);
                sections.extend(clusters.map_err(|error| error.located(input, lang))?);
            }
            Block::Checkpoint(file) => checkpoints.push(file),
            Block::ConsumerGroup(table) => groups.push(group::section(table, lang)),
            Block::Skipped { input, line, text } => {
                let place = before::skipped_line(lang, line, text);
                skipped.push(format!("{input} {place}").trim().to_owned());
            }
            Block::Damaged { input, error } => {
                return Err(problems::describe(error, lang).located(input, lang));
            }
            Block::Topics { .. } => {}
        }
    }
    sections.extend(checkpoint::sections(&checkpoints, lang));
    sections.extend(groups);
    // Of several similar sections, only the last explains the format.
    for index in 1..sections.len() {
        if sections[index - 1].background == sections[index].background {
            sections[index - 1].background.clear();
            sections[index - 1].related.clear();
        }
    }
    sections.extend(logs);
    let skipped = (!skipped.is_empty()).then(|| before::skipped(lang, view::list(skipped, lang)));
    let explanation =
        (!sections.is_empty()).then(|| Explanation { sections, skipped, rest: Vec::new() });
    Ok(Explained { explanation, definitions })
}
