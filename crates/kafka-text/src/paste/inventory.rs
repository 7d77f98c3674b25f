//! The facts that the readers find, in one record for each broker, topic and partition.
//!
//! No source replaces the facts of another, so that sources can be compared. Match the kinds of fact without a wildcard.

use std::collections::{BTreeMap, BTreeSet};

pub use highwater_protocol::catch_up::Throttle;

/// The facts of a partition with a description, three logs and a write rate.
const USUAL_FACTS: usize = 5;

/// A fact and its line. `Paste::locate` gives the line's file, and [`Inventory::times`] the line's time.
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

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Inventory {
    pub cluster: Vec<Entry<ClusterFact>>,
    pub brokers: BTreeMap<u32, Vec<Entry<BrokerFact>>>,
    pub topics: BTreeMap<String, TopicRecord>,
    /// When the source on a line was read from the cluster. Only a snapshot says so.
    pub times: BTreeMap<usize, String>,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct TopicRecord {
    pub throttled: Vec<Entry<(Throttle, ThrottledReplicas)>>,
    pub partitions: BTreeMap<u32, Vec<Entry<PartitionFact>>>,
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum ClusterFact {
    /// No other broker runs.
    RunningBrokers(BTreeSet<u32>),
    /// These brokers answered `kafka-log-dirs.sh`, and no command shows that others were left out.
    AnsweringBrokers(BTreeSet<u32>),
    /// No other node fetches metadata from the quorum's leader. The leader is one of them.
    FetchingNodes(BTreeSet<u32>),
    /// The rate of every broker that has none of its own.
    DefaultThrottle(Throttle, Rate),
    /// The rate in a command of `kafka-reassign-partitions.sh`.
    PlannedThrottle(Throttle, Rate),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum BrokerFact {
    Running,
    Fenced,
    /// A tool could not connect to the broker.
    Unreachable,
    Rack(String),
    Directories(Vec<Directory>),
    /// The bytes per second by which each directory on the same line grows, apart from running copies.
    Growth(Vec<u64>),
    /// The source lists every throttle rate that the broker has.
    SettingsListed,
    /// The value of `cordoned.log.dirs`: paths, or `*`.
    Cordoned(String),
    Throttle(Throttle, Rate),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub enum PartitionFact {
    /// The leader, the replicas and the ISR are at this index in the partitions of the `PastedTopic`.
    Replicas {
        index: usize,
    },
    /// The replica on this broker is reported as offline.
    Offline(u32),
    Log(Log),
    /// In bytes per second, from two snapshots.
    WriteRate(u64),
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
    pub(super) fn add_cluster(&mut self, line: usize, fact: ClusterFact) {
        self.cluster.push(Entry { line, fact });
    }

    pub(super) fn add_broker(&mut self, id: u32, line: usize, fact: BrokerFact) {
        self.brokers.entry(id).or_default().push(Entry { line, fact });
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

    /// The index and the line of a partition's first description.
    pub(super) fn description(&self, partition: u32) -> Option<(usize, usize)> {
        self.partitions.get(&partition)?.iter().find_map(|entry| {
            let PartitionFact::Replicas { index } = entry.fact else { return None };
            Some((index, entry.line))
        })
    }
}
