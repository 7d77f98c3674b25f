//! Explains logs, checkpoint files, definitions of clusters and the output of `kafka-consumer-groups.sh --describe`.

mod checkpoint;
mod compose;
mod document;
pub mod examples;
mod group;
mod log;
mod offsets;
mod problems;
mod view;

use std::cmp::Reverse;

use highwater_cluster_input::paste::blocks::Block;
use highwater_cluster_input::paste::blocks::compose::Format;
pub use highwater_cluster_input::paste::blocks::{Input, MAX_BYTES};
use highwater_messages::{Lang, before};
use highwater_protocol::sorting::SharedSort;

use crate::objection::quoted;
use crate::ranking::Harm;
pub(crate) use compose::definitions;
pub(crate) use log::Subject;
pub use view::{Bar, Error, Explanation, Fill, Finding, Kind, Link, NodeCard, Section, Segment};

/// What the blocks other than the topics say.
pub(crate) struct Explained {
    /// `None` if there are no such blocks.
    pub(crate) explanation: Option<Explanation>,
    /// The nodes of each cluster in a Compose file, and of each `server.properties`.
    pub(crate) definitions: Vec<Vec<definitions::Definition>>,
    pub(crate) alerts: Alerts,
}

/// The worst findings in the files, for the answer about the topics beside them.
#[derive(Default)]
pub(crate) struct Alerts {
    /// A logged fault that may be newer than the topics.
    pub(crate) current: Option<Alert>,
    /// A logged loss from before the snapshot.
    pub(crate) earlier: Option<Alert>,
    /// An outage or a loss in a file that is no log.
    pub(crate) other: Option<Alert>,
}

pub(crate) struct Alert {
    pub(crate) harm: Harm,
    pub(crate) text: String,
    /// What the finding means, and what to do.
    pub(crate) advice: String,
    /// The line of a log, counted through all inputs.
    pub(crate) line: Option<usize>,
}

pub(crate) fn explain_blocks(blocks: &[Block<'_>], lang: Lang) -> Result<Explained, Error> {
    let (mut sections, mut definitions) = (Vec::new(), Vec::new());
    let (mut checkpoints, mut groups, mut skipped) = (Vec::new(), Vec::new(), Vec::new());
    let (mut logs, has_topics) = (Vec::new(), matches!(blocks.last(), Some(Block::Topics { .. })));
    let mut alerts = Alerts::default();
    for block in blocks {
        match block {
            // The topics show the real brokers, which need not be guessed from one broker's file.
            Block::Cluster { input, file } if file.format == Format::Properties && has_topics => {
                let servers = definitions::of_servers(file, lang);
                definitions.extend(servers.map_err(|error| error.located(input, lang))?);
            }
            Block::Log(read) => {
                logs = log::sections(read, lang);
                [alerts.current, alerts.earlier] =
                    [false, true].map(|is_outdated| log::alert(read, is_outdated, lang));
            }
            Block::Offsets(read) => sections.push(offsets::section(read, lang)),
            Block::Cluster { input, file } => {
                let clusters = compose::sections(input, file, &mut definitions, lang);
                sections.extend(clusters.map_err(|error| error.located(input, lang))?);
            }
            Block::Checkpoint(file) => checkpoints.push(file),
            Block::ConsumerGroup(table) => groups.push(table),
            Block::Skipped { input, line, text } => {
                let place = before::skipped_line(lang, line, quoted(text, lang));
                skipped.push(format!("{input} {place}").trim().to_owned());
            }
            Block::Damaged { input, error } => {
                return Err(problems::describe(error, lang).located(input, lang));
            }
            Block::Topics { .. } => {}
        }
    }
    sections.extend(checkpoint::sections(&checkpoints, lang));
    sections.extend(group::sections(groups, lang));
    sections.sort_shared_by_key(|section| Reverse(section.harm));
    alerts.other = sections.first().filter(|it| it.harm >= Harm::Outage).map(|worst| Alert {
        harm: worst.harm,
        text: format!("{}: {}", worst.source, worst.headline),
        advice: worst.findings.first().map(|it| it.text.clone()).unwrap_or_default(),
        line: None,
    });
    // Of several similar sections, only the first explains the format.
    for index in (1..sections.len()).rev() {
        if sections[index - 1].background == sections[index].background {
            sections[index].background.clear();
            sections[index].related.clear();
        }
    }
    sections.extend(logs);
    sections.sort_shared_by_key(|section| Reverse(section.harm));
    let skipped = (!skipped.is_empty()).then(|| before::skipped(lang, view::list(skipped, lang)));
    let explanation = (!sections.is_empty()).then_some(Explanation { sections, skipped });
    Ok(Explained { explanation, definitions, alerts })
}
