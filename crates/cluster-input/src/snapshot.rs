//! The file that `highwater snapshot` writes. `docs/snapshot.md` describes it for users.
//!
//! It is a stored format: a field can be added as optional, and any other change needs a new [`VERSION`] and a migration.

use std::collections::BTreeMap;

use serde::ser::Error;
use serde::{Deserialize, Serialize, Serializer};
use serde_json::value::to_raw_value;

pub const FORMAT: &str = "highwater-snapshot";
pub const VERSION: u32 = 1;

pub const ELR_FEATURE: &str = "eligible.leader.replicas.version";

/// A cluster at one moment.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Snapshot {
    pub format: String,
    pub version: u32,
    /// RFC 3339, in UTC.
    pub taken_at: String,
    pub cluster_id: Option<String>,
    pub release: Fact<Releases>,
    pub metadata_mode: Fact<Mode>,
    /// The finalized level of each feature.
    pub features: Fact<BTreeMap<String, i16>>,
    /// With ZooKeeper, the broker that is the controller, or -1.
    pub controller: Fact<i32>,
    pub quorum: Fact<Quorum>,
    pub freshness: Fact<Freshness>,
    /// The number of partitions that the user may not describe.
    pub hidden_partitions: Fact<usize>,
    /// The number of partitions whose leader lacks the listener that was used, and is therefore reported as absent.
    pub partitions_without_listener: Fact<usize>,
    pub brokers: Fact<Vec<Broker>>,
    /// If at most one broker was reached: those of the others that went on fetching from the quorum's leader.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub still_fetching: Option<Fact<Vec<u32>>>,
    pub fenced_brokers: Fact<Vec<FencedBroker>>,
    /// Only the partitions in which one of the two lists has a member.
    pub elr: Fact<Vec<Elr>>,
    pub reassignments: Fact<Vec<Reassignment>>,
    pub topics: Fact<Vec<Topic>>,
}

/// A value or the reason for its absence, with its origin.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Fact<T> {
    /// The name of Kafka's request.
    pub request: String,
    /// The node that was asked, unless there were several or its id is unknown.
    pub node: Option<u32>,
    #[serde(skip_serializing_if = "Option::is_none")]
    absent: Option<Absence>,
    #[serde(skip_serializing_if = "Option::is_none")]
    value: Option<T>,
}

impl<T> Fact<T> {
    pub fn new(request: &str, node: Option<u32>, result: Result<T, Absence>) -> Fact<T> {
        let absent = result.as_ref().err().copied();
        Fact { request: request.to_owned(), node, absent, value: result.ok() }
    }

    /// Takes the value out, so that its memory can be reused.
    pub(crate) fn take(&mut self) -> Option<T> {
        self.value.take()
    }

    /// # Errors
    /// Why the value is unknown.
    pub fn get(&self) -> Result<&T, Absence> {
        self.absent.map_or_else(|| self.value.as_ref().ok_or(Absence::Failed), Err)
    }
}

/// Why a fact is unknown.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Absence {
    /// The user lacks an ACL.
    Refused,
    /// The broker does not offer the request.
    Unsupported,
    TimedOut,
    /// The advertised address does not lead to that broker.
    Unreachable,
    /// The broker returned another error, or closed the connection.
    Failed,
}

/// Minor releases, such as `3.9`.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Releases {
    pub oldest: String,
    pub newest: String,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "lowercase")]
pub enum Mode {
    ZooKeeper,
    KRaft,
}

/// Whether the partitions are current. Each broker answers from its own copy of the metadata.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Freshness {
    /// The broker had applied the metadata log up to the quorum's high watermark.
    CaughtUp,
    /// A second broker gave the same answer.
    Confirmed,
    /// The cluster lists one broker, and all replicas are on it.
    OnlyBroker,
    /// No broker that was reached had caught up with the quorum.
    Behind,
    /// Repeated reads, from one broker or two, did not agree.
    Differs,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Quorum {
    /// -1 if there is none.
    pub leader: i32,
    pub high_watermark: i64,
    #[serde(serialize_with = "one_per_line")]
    pub voters: Vec<QuorumMember>,
    #[serde(serialize_with = "one_per_line")]
    pub observers: Vec<QuorumMember>,
}

/// The leader's view of a node. A number is -1 where it has none.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct QuorumMember {
    pub id: u32,
    /// A static voter has no directory id, and neither has any node before 3.9.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub directory_id: Option<String>,
    pub log_end_offset: i64,
    pub last_fetch_timestamp: i64,
    pub last_caught_up_timestamp: i64,
}

/// A broker that the metadata lists as running.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Broker {
    pub id: u32,
    pub rack: Option<String>,
    #[serde(serialize_with = "one_line")]
    pub settings: Fact<Settings>,
    #[serde(
        rename = "logDirs",
        default,
        skip_serializing_if = "Option::is_none",
        serialize_with = "one_line"
    )]
    pub log_dirs: Option<Fact<Vec<LogDir>>>,
    #[serde(default, skip_serializing_if = "Option::is_none", serialize_with = "one_line")]
    pub offsets: Option<Fact<Offsets>>,
}

/// A value for each topic and partition number.
pub type ByPartition<T> = BTreeMap<String, BTreeMap<u32, T>>;

/// A log directory. Kafka gives the size of its volume from 3.3 on.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct LogDir {
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub path: Option<String>,
    /// Why the directory is offline. Kafka then lists none of its logs.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub error: Option<String>,
    #[serde(default, skip_serializing_if = "std::ops::Not::not")]
    pub is_cordoned: bool,
    pub total_bytes: Option<u64>,
    pub usable_bytes: Option<u64>,
    #[serde(default)]
    pub sizes: ByPartition<u64>,
    /// The logs that are being copied from another directory of the broker.
    #[serde(default, skip_serializing_if = "BTreeMap::is_empty")]
    pub future_sizes: ByPartition<u64>,
}

impl LogDir {
    /// The topic, partition and size of each log, and whether it is a future log.
    pub(crate) fn logs(&self) -> impl Iterator<Item = (&str, u32, u64, bool)> {
        [(&self.sizes, false), (&self.future_sizes, true)].into_iter().flat_map(
            |(topics, is_future)| {
                topics.iter().flat_map(move |(topic, sizes)| {
                    sizes
                        .iter()
                        .map(move |(number, size)| (topic.as_str(), *number, *size, is_future))
                })
            },
        )
    }
}

/// The partitions that a broker leads.
#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Offsets {
    /// When the latest offsets were read, in ms since 1970.
    pub timestamp: u64,
    pub earliest: ByPartition<u64>,
    pub latest: ByPartition<u64>,
    /// The first offsets on its disks, if its release has tiered storage.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub earliest_local: Option<ByPartition<u64>>,
}

impl Broker {
    #[must_use]
    pub fn is_unreached(&self) -> bool {
        matches!(self.settings.get(), Err(Absence::Unreachable | Absence::TimedOut))
    }
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct FencedBroker {
    pub id: u32,
    pub rack: Option<String>,
}

pub type Settings = BTreeMap<String, Setting>;

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Setting {
    pub value: String,
    pub source: Source,
}

/// Where a value was set (`ConfigSource`).
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "SCREAMING_SNAKE_CASE")]
pub enum Source {
    DynamicTopicConfig,
    DynamicBrokerConfig,
    DynamicDefaultBrokerConfig,
    StaticBrokerConfig,
    DefaultConfig,
    Unknown,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Topic {
    pub name: String,
    #[serde(serialize_with = "one_line")]
    pub settings: Fact<Settings>,
    #[serde(serialize_with = "one_per_line")]
    pub partitions: Box<[Partition]>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Partition {
    pub partition: u32,
    /// -1 if there is none.
    pub leader: i32,
    pub replicas: Vec<u32>,
    pub isr: Vec<u32>,
    pub offline: Vec<u32>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
pub struct Elr {
    pub topic: String,
    pub partition: u32,
    pub elr: Vec<u32>,
    pub last_known_elr: Vec<i32>,
}

#[derive(Clone, PartialEq, Debug, Serialize, Deserialize)]
pub struct Reassignment {
    pub topic: String,
    pub partition: u32,
    pub adding: Vec<u32>,
    pub removing: Vec<u32>,
}

impl Snapshot {
    /// The file's content, with one line for each partition.
    #[must_use]
    pub fn to_json(&self) -> String {
        serde_json::to_string_pretty(self).expect("its maps have string keys") + "\n"
    }
}

fn one_line<S: Serializer>(value: &impl Serialize, serializer: S) -> Result<S::Ok, S::Error> {
    to_raw_value(value).map_err(S::Error::custom)?.serialize(serializer)
}

fn one_per_line<S: Serializer>(items: &[impl Serialize], serializer: S) -> Result<S::Ok, S::Error> {
    let lines: Result<Vec<_>, _> = items.iter().map(to_raw_value).collect();
    lines.map_err(S::Error::custom)?.serialize(serializer)
}
