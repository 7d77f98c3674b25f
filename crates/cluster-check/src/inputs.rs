//! Answers whatever an operator pastes or attaches. `highwater_application::answer` gives it the inputs that are about a cluster.

use highwater_cluster_input::Wanted;
use highwater_cluster_input::described::Limit;
use highwater_cluster_input::paste::blocks;
use highwater_cluster_input::paste::blocks::compose::Format;
use highwater_cluster_input::paste::blocks::{Block, Input};
use highwater_input::is_log;
use highwater_messages::Lang;

use crate::Objection;
use crate::cluster::{self, Analysis, Options, Progress};
use crate::files::{self, Explained, Explanation, explain_blocks};

/// What the inputs say.
pub enum Checked {
    /// They have only logs, checkpoints, definitions of clusters and consumer groups.
    Files(Explanation),
    /// They describe topics, or have none of those files.
    Topics { analysis: Result<Box<Analysis>, AnalysisError>, explanation: Option<Explanation> },
}

/// Why the topics were not analyzed.
#[derive(Debug)]
pub struct AnalysisError {
    /// The index of the input that the error's line number refers to.
    pub input: Option<usize>,
    pub error: cluster::Error,
}

impl AnalysisError {
    fn new(mut error: cluster::Error, texts: &[impl AsRef<str>]) -> AnalysisError {
        AnalysisError { input: error.locate(texts), error }
    }
}

/// Explains the files in the inputs, and analyzes the topics with the settings that those files give.
///
/// # Errors
/// A checkpoint, a Docker Compose file or a consumer group's table is damaged or too large.
pub fn check(
    inputs: &[Input<'_>],
    options: &Options,
    lang: Lang,
    progress: &mut dyn FnMut(Progress),
) -> Result<Checked, files::Error> {
    let mut blocks = blocks::read(inputs);
    let Explained { explanation, definitions, alerts } = explain_blocks(&blocks, lang)?;
    let Some(Block::Topics { texts, paste }) = blocks.pop() else {
        return Ok(Checked::Files(explanation.expect("there is a block of topics or a file")));
    };
    let has_properties = blocks
        .iter()
        .any(|it| matches!(it, Block::Cluster { file, .. } if file.format == Format::Properties));
    let analysis = match *paste {
        Ok(mut paste) => {
            drop(texts);
            paste.sources.extend(has_properties.then_some("server.properties"));
            for (topic, partition) in blocks.iter().flat_map(partitions_in) {
                paste.inventory.add_offset(&topic, partition, 0);
            }
            files::definitions::add_to(&mut paste, definitions);
            // The analysis objects only to the description as a whole, which begins in the first input.
            Analysis::of_paste(paste, options, progress)
                .map(|analysis| Box::new(analysis.with_alerts(alerts)))
                .map_err(|error| AnalysisError::new(error, &[""]))
        }
        Err(error) => Err(AnalysisError::new(Objection::Description(error).into(), &texts)),
    };
    Ok(Checked::Topics { analysis, explanation })
}

/// The partitions for which a file has an offset.
fn partitions_in(block: &Block<'_>) -> Vec<(String, u32)> {
    match block {
        Block::ConsumerGroup(table) => table.rows.keys().cloned().collect(),
        Block::Checkpoint(file) => file.offsets.keys().cloned().collect(),
        _ => Vec::new(),
    }
}

/// Whether the readers of a cluster know the format, even if the text is damaged or cut off.
#[must_use]
pub fn describes_cluster(text: &str) -> bool {
    let has_data = text.lines().any(|line| !line.trim().is_empty() && !line.starts_with('#'));
    let is_known = |block: &Block<'_>| match block {
        Block::Skipped { .. } => false,
        Block::Cluster { file, .. } if file.format == Format::Compose => {
            file.services.iter().any(|it| it.is_server())
        }
        Block::Topics { paste, .. } => match &**paste {
            Err(error) if error.wanted == Wanted::KnownFormat => false,
            Err(error) if error.wanted == Wanted::KnownContent => has_data,
            Err(error) => error.wanted != Wanted::Within(Limit::SkippedLines),
            Ok(_) => true,
        },
        _ => true,
    };
    let has_known = |text: &str| {
        text.lines().any(is_log) || blocks::read(&[Input::new("", text)]).iter().any(is_known)
    };
    // The first lines usually show the format, and then the whole text need not be parsed twice.
    let start = text.match_indices('\n').nth(100).map(|(end, _)| &text[..=end]);
    start.is_some_and(has_known) || has_known(text)
}
