//! Reads whatever an operator pastes about a cluster: the output of several tools, with noise in between.
//!
//! A line is read, listed as skipped, or an error. One that looks like data is never skipped, and a skipped line that
//! is not known to be harmless is a [`Doubt`].
//!
//! `blocks::read` takes out checkpoints, Docker Compose files and consumer groups, and passes the rest to [`read`].

pub mod blocks;
mod changes;
mod commands;
mod configs;
mod doubt;
mod features;
mod fields;
mod gaps;
mod harmless;
pub mod inventory;
mod json;
mod kcat;
mod nodes;
mod offsets;
mod other_lines;
mod partitions;
mod phrases;
mod quorum;
mod rates;
mod reader;
mod routine;
mod sizes;
mod snapshot;
mod snapshot_time;
mod status_lines;
mod strimzi;
pub mod throttles;
mod tool_messages;
mod topic_settings;
mod topics;

use std::collections::BTreeSet;

use crate::described::{DescribedTopic, DescriptionError, Wanted};
use crate::snapshot::Source;
use blocks::{excerpt, quote};
pub use doubt::Doubt;
use inventory::ClusterFact;
pub use inventory::Features;

/// The most partitions of a paste.
pub const MAX_PARTITIONS: usize = 500_000;

/// The most brokers of a paste.
pub const MAX_BROKERS: usize = 2_000;

/// The most lines of a paste that are skipped.
pub const MAX_SKIPPED: usize = 1_000_000;

/// The name of the setting.
pub const MIN_ISR: &str = "min.insync.replicas";

/// The name of the setting.
pub const UNCLEAN: &str = "unclean.leader.election.enable";

/// The name of the setting.
pub const VOTERS: &str = "controller.quorum.voters";

/// The name of the setting.
pub const ROLES: &str = "process.roles";

/// Everything that a paste says.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct Paste {
    /// The tools and formats that were recognized.
    pub sources: BTreeSet<&'static str>,
    /// The topics, in order of appearance.
    pub topics: Vec<PastedTopic>,
    /// What the format reveals about the tool and the cluster.
    pub hints: BTreeSet<Hint>,
    /// How many topics kcat announced.
    pub topic_count: usize,
    /// The lines that were not read.
    pub skipped: Vec<SkippedLine>,
    /// The running brokers that a snapshot could not connect to.
    pub unreached: Vec<u32>,
    /// The facts, each with its line.
    pub inventory: inventory::Inventory,
    /// When the snapshot was taken, if there is one.
    pub taken_at: Option<String>,
    /// How the logs compare with the snapshot.
    pub log_ages: blocks::log::Ages,
    /// The lines in `skipped` that were read as the messages of a log.
    pub log_messages: BTreeSet<usize>,
    /// The names of the logs without content.
    pub empty_inputs: Vec<String>,
    /// The name of each input, and the number of lines before it. Line numbers run through all of them.
    inputs: Vec<(String, usize)>,
}

impl Paste {
    /// The name of the input that has a line, which is empty for pasted text, and the line's number there.
    #[must_use]
    pub fn locate(&self, line: usize) -> (&str, usize) {
        let input = self.inputs.iter().rfind(|(_, before)| *before < line);
        input.map_or(("", line), |(name, before)| (name, line - before))
    }
}

/// A topic, and what its header says.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct PastedTopic {
    /// Its settings and partitions.
    pub described: DescribedTopic,
    /// How many partitions it has.
    pub partition_count: Option<u32>,
    /// The number of replicas of partition 0.
    pub replication_factor: Option<u32>,
    /// Whether its own settings are listed, so that all others are inherited.
    pub lists_configs: bool,
    /// Whether it comes from a manifest, which has no state.
    pub is_manifest: bool,
    /// Confluent's observers, as partition and broker.
    pub observers: BTreeSet<(u32, u32)>,
    /// The names of the settings that are known to be its own, not inherited.
    pub overrides: BTreeSet<String>,
    /// The names of the settings that are known to be those of the broker that answered. Another node can have its own.
    pub from_broker: BTreeSet<String>,
    /// Whether its header lists every setting that differs from Kafka's default, also inherited ones.
    pub lists_inherited: bool,
}

impl PastedTopic {
    fn note_source(&mut self, name: &str, source: Source) {
        let names = match source {
            Source::DynamicTopicConfig => &mut self.overrides,
            Source::DynamicDefaultBrokerConfig => return,
            _ => &mut self.from_broker,
        };
        names.insert(name.to_owned());
    }
}

/// What is said about a broker.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
#[non_exhaustive]
pub struct PastedBroker {
    /// Its rack.
    pub rack: Option<String>,
    /// Whether it runs.
    pub is_running: Option<bool>,
}

/// A detail of `kafka-topics.sh` output that differs between releases (`TopicCommand`).
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Hint {
    /// `PartitionCount:1` without a space, or `Leader: -1`: tools up to 2.3.
    EarlyTool,
    /// A header without `TopicId`: up to 2.7.
    NoTopicId,
    /// A header with it.
    TopicId,
    /// `Elr: N/A`: the brokers lack `DescribeTopicPartitions`, and so ELR.
    ElrUnsupported,
}

/// A line that was not read.
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct SkippedLine {
    /// Its number, from 1.
    pub line: usize,
    /// Its beginning, without any value. It can be empty.
    pub text: String,
    /// Why.
    pub reason: SkipReason,
}

/// Why a line was not read.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum SkipReason {
    /// It is a prompt, a command, a fence or log output.
    Noise,
    /// It is an error or an ellipsis, so output may be missing.
    Gap,
    /// It is anything else.
    Unrecognized,
}

/// Reads a paste.
///
/// # Errors
/// A data line is damaged, the text has no topic, or it is too large.
pub fn read(text: &str) -> Result<Paste, DescriptionError> {
    with_topics(reader::Reader::read(&[text.into()], Default::default())?.paste)
}

fn with_topics(paste: Paste) -> Parsed<Paste> {
    if !paste.topics.is_empty() {
        return Ok(paste);
    }
    let mut facts = paste.inventory.cluster.iter();
    if let Some(plan) = facts.find(|entry| matches!(entry.fact, ClusterFact::Doubt(Doubt::Plan(_))))
    {
        return Err(error(plan.line, "", Wanted::TopicsOfPlan));
    }
    if paste.sources.contains("kafka-log-dirs.sh") {
        return Err(error(1, "", Wanted::TopicsOfSizes));
    }
    if let Some(tool) = paste.sources.iter().find(|source| source.ends_with(".sh")) {
        return Err(error_about(1, tool, Wanted::TopicsOfTool));
    }
    Err(match paste.skipped.iter().find(|skipped| skipped.reason != SkipReason::Noise) {
        Some(skipped) => error_about(skipped.line, &skipped.text, Wanted::DescribedLine),
        None => error(1, "", Wanted::Topics),
    })
}

/// Whether the reader of some format finds a part of a topic in a text, even a damaged one.
fn has_topic_data(text: &str) -> bool {
    topics::has_topic_data(text)
        || kcat::has_topic_data(text)
        || strimzi::has_topic_data(text)
        || configs::has_topic_data(text)
        || snapshot::is_in(text)
}

fn count_line_breaks(text: &str) -> usize {
    memchr::memchr_iter(b'\n', text.as_bytes()).count()
}

type Parsed<T> = Result<T, DescriptionError>;

/// An error in a line of the input, or in a part of that line.
fn error(line: usize, found: &str, wanted: Wanted) -> DescriptionError {
    DescriptionError { line, found: quote(found), wanted }
}

/// An error about a name that has been read, such as that of a partition.
fn error_about(line: usize, name: &str, wanted: Wanted) -> DescriptionError {
    DescriptionError { line, found: excerpt(name), wanted }
}
