//! The facts that the readers find, in one record for each broker, topic and partition.
//!
//! Within one transcript a later state replaces an earlier one (`later.rs`). Apart from that, no source replaces the facts of
//! another, so that sources can be compared. Match the kinds of fact without a wildcard.

mod brokers;
mod later;
mod quorum;
mod release;
mod settings;

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

pub use highwater_protocol::catch_up::Throttle;
use highwater_protocol::version::{MetadataMode, Release};

use super::blocks::Quote;
use super::{Doubt, Hint};
pub use brokers::Liveness;
pub use quorum::{Member, Progress, Quorum, QuorumState};
pub use release::{Feature, Features, ReleaseFacts};
pub use settings::{BrokerSetting, BrokerSettings, Listing};

/// The facts of a partition with a description, three logs and a write rate.
const USUAL_FACTS: usize = 5;

/// A fact and its line. `Paste::locate` gives the line's file, unless the line has an [`Origin`].
#[derive(Clone, Eq, Debug)]
pub struct Entry<Fact> {
    pub line: usize,
    pub fact: Fact,
}

/// Two pastes with the same facts are equal, however their lines are wrapped.
impl<Fact: PartialEq> PartialEq for Entry<Fact> {
    fn eq(&self, other: &Self) -> bool {
        self.fact == other.fact
    }
}

#[derive(Clone, Eq, Debug, Default)]
pub struct Inventory {
    pub cluster: Vec<Entry<ClusterFact>>,
    /// Separate controllers are included.
    pub brokers: BTreeMap<u32, Vec<Entry<BrokerFact>>>,
    pub topics: BTreeMap<String, TopicRecord>,
    /// The sources whose place in a transcript says nothing about their age, by their line.
    pub origins: BTreeMap<usize, Origin>,
    /// The first line after each input that has been read.
    input_ends: Vec<usize>,
}

impl PartialEq for Inventory {
    fn eq(&self, other: &Self) -> bool {
        (&self.cluster, &self.brokers, &self.topics)
            == (&other.cluster, &other.brokers, &other.topics)
            && self.origins.values().eq(other.origins.values())
    }
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Origin {
    /// A snapshot that was taken at this time.
    Snapshot(String),
    /// `server.properties` or a Compose file. The file's name is empty for pasted text.
    Definition { file: String, line: usize },
    /// The option with this name.
    Option(&'static str),
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct TopicRecord {
    pub facts: Vec<Entry<TopicFact>>,
    pub partitions: BTreeMap<u32, Vec<Entry<PartitionFact>>>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ClusterFact {
    /// No other broker runs.
    RunningBrokers(BTreeSet<u32>),
    /// These brokers answered `kafka-log-dirs.sh`, and no command shows that others were left out.
    AnsweringBrokers(BTreeSet<u32>),
    /// A list like `[1, 2]` whose command is not known.
    UnexplainedList(BTreeSet<u32>),
    Quorum(Quorum),
    /// The quorum did not answer, or had no leader.
    QuorumFailed,
    /// The voters according to a setting or an option. An empty set means that no broker is one.
    Voters(BTreeSet<u32>),
    /// Some broker is a controller too.
    CombinedNodes,
    /// The controller that a broker names. With KRaft, a broker names any broker instead.
    Controller(Option<u32>),
    Mode(MetadataMode),
    /// The version that a broker reports, or that is typed.
    Version(String),
    /// The version that a definition of the cluster asks for.
    ConfiguredVersion(String),
    /// The releases that the brokers' request versions allow.
    Releases(RangeInclusive<Release>),
    Feature(Feature),
    /// A detail of the description's format that only some releases have.
    Format(Hint),
    /// The source shows the rack of every broker that has one.
    RacksListed,
    /// kcat has announced this many topics.
    TopicCount(usize),
    /// The first line that shows an error or an omission, so that output may be missing.
    Gap(String),
    /// The input that begins on this line has the log of a broker or a controller. Its faults are doubts.
    ServerLog,
    /// The name and the value of a setting that every broker has.
    Setting(String, String),
    /// The source lists every dynamic setting of the whole cluster.
    SettingsListed,
    /// The rate of every broker that has none of its own.
    DefaultThrottle(Throttle, Rate),
    /// The rate in a command that does not name its brokers, such as `kafka-reassign-partitions.sh`.
    PlannedThrottle(Throttle, Rate),
    /// The volumes of some brokers, or else of some controllers, whose ids are unknown.
    Volumes {
        are_of_brokers: bool,
        volumes: Vec<Volume>,
    },
    /// A command, or a tool's confirmation, that outdates earlier output.
    Changed(Change, Quote),
    /// This command has stopped something that may be a broker, and no later command has started it.
    Stopped(Quote),
    /// A source casts doubt on itself or on the description.
    Doubt(Doubt),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Change {
    /// A command is not known to leave the brokers alone.
    Unknown,
    /// Any partition or its inherited settings may have changed.
    Partitions,
    /// `--execute` without a confirmation, which may be what the user is about to run.
    UnconfirmedPlan,
    /// `--verify` has found that the reassignment of this partition is complete. It does not say since when.
    Reassigned(String, u32),
    Voters,
    CreatedTopic(String),
    /// The topic has got more partitions, or has been deleted.
    Topic(String),
    /// A setting that decides the result. It has no name and value if it was deleted or the input lacks them.
    TopicSetting {
        topic: String,
        set: Option<(String, String)>,
    },
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum BrokerFact {
    Running,
    Fenced,
    /// A tool could not connect to the broker.
    Unreachable,
    /// The output that begins on this line shows the broker outside an ISR in which an earlier output had it.
    LeftIsr,
    Rack(String),
    Directories(Vec<Directory>),
    /// The bytes per second by which each directory on the same line grows, apart from running copies.
    Growth(Vec<u64>),
    Volumes(Vec<Volume>),
    Setting(BrokerSetting),
    /// The source lists every dynamic setting of the broker, such as its throttle rates.
    SettingsListed,
    /// The value of `cordoned.log.dirs`: paths, or `*`.
    Cordoned(String),
    Throttle(Throttle, Rate),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum TopicFact {
    /// The source lists the topic's own settings. Their values are in the `PastedTopic`.
    SettingsListed,
    Throttled(Throttle, ThrottledReplicas),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PartitionFact {
    /// The leader, the replicas and the ISR are at this index in the partitions of the `PastedTopic`.
    Replicas {
        index: usize,
    },
    /// A consumer group or a checkpoint has an offset of the partition.
    Offset,
    /// The replica on this broker is reported as offline.
    Offline(u32),
    Log(Log),
    /// In bytes per second, from two snapshots.
    WriteRate(u64),
}

/// A volume in a definition of the cluster.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Volume {
    /// The part of a log directory's path that names the volume, if the node has a list of volumes.
    pub directory: Option<String>,
    pub size: Option<u64>,
    /// Whether the volume is deleted with its pod.
    pub is_ephemeral: bool,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Log {
    pub broker: u32,
    /// The index in the broker's directories on the same line.
    pub directory: u16,
    pub size: u64,
    /// Whether the log is being copied from another directory of the broker.
    pub is_future: bool,
    /// Whether `offsetLag` is positive.
    pub is_behind: bool,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Directory {
    pub path: Option<String>,
    /// Why the directory is offline.
    pub error: Option<String>,
    pub total_bytes: Option<u64>,
    pub usable_bytes: Option<u64>,
    pub is_cordoned: bool,
}

/// The rate of a throttle that is set.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Rate {
    BytesPerSecond(u64),
    /// Some releases describe the rate as `null`, and a command can have a shell variable.
    Unknown,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ThrottledReplicas {
    All,
    /// Partitions with brokers, ascending. The list is empty if the topic is not throttled.
    Listed(Vec<(u32, u32)>),
}

impl Inventory {
    /// Adds a source that is not a line of the inputs, and returns the line that stands for it.
    pub fn add_origin(&mut self, origin: Origin) -> usize {
        let last = self.origins.keys().next_back().max(self.input_ends.last());
        let line = last.map_or(0, |line| line + 1);
        self.origins.insert(line, origin);
        line
    }

    #[must_use]
    pub fn is_typed(&self, line: usize) -> bool {
        matches!(self.origins.get(&line), Some(Origin::Option(_)))
    }

    /// When the source on a line was read from the cluster. Only a snapshot says so.
    #[must_use]
    pub fn time_of(&self, line: usize) -> Option<&str> {
        let Origin::Snapshot(time) = self.origins.get(&line)? else { return None };
        Some(time)
    }

    #[must_use]
    pub fn snapshot_time(&self) -> Option<&str> {
        self.origins.keys().find_map(|line| self.time_of(*line))
    }

    pub fn add_offset(&mut self, topic: &str, partition: u32, line: usize) {
        self.topic(topic).add(partition, line, PartitionFact::Offset);
    }

    pub(super) fn add_doubt(&mut self, line: usize, doubt: Doubt) {
        self.add_cluster(line, ClusterFact::Doubt(doubt));
    }

    pub(super) fn topic(&mut self, name: &str) -> &mut TopicRecord {
        if !self.topics.contains_key(name) {
            self.topics.insert(name.to_owned(), TopicRecord::default());
        }
        self.topics.get_mut(name).expect("the record was just added")
    }
}

impl TopicRecord {
    pub(super) fn add(&mut self, partition: u32, line: usize, fact: PartitionFact) {
        let entries = self.partitions.entry(partition).or_default();
        // There can be 500,000 of these lists, so they grow by a quarter instead of doubling.
        if entries.len() == entries.capacity() {
            entries.reserve_exact(USUAL_FACTS.max(entries.len() / 4));
        }
        entries.push(Entry { line, fact });
    }

    /// The index of a partition, with the line of its latest description in each input.
    pub fn descriptions(&self, partition: u32) -> impl DoubleEndedIterator<Item = (usize, usize)> {
        self.partitions.get(&partition).into_iter().flatten().filter_map(|entry| {
            let PartitionFact::Replicas { index } = entry.fact else { return None };
            Some((index, entry.line))
        })
    }
}
