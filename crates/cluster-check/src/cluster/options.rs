//! What the user knows beyond the pasted text, and what they ask.

use highwater_protocol::Generation;
use serde::{Deserialize, Serialize};

/// A value for [`Options::now`] where the age of a snapshot does not matter.
pub const ANY_TIME: &str = "2000-01-01T00:00:00Z";

/// The options of [`analyze`](super::analyze). Whatever is unset is read from the text, or else evaluated for each possible value.
#[derive(Clone, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(default, rename_all = "camelCase")]
#[non_exhaustive]
pub struct Options {
    /// The brokers' version, such as `3.6` or `4.1.0`. The metadata mode may follow it: `3.6 ZooKeeper`.
    pub kafka: Option<String>,
    /// `zookeeper` or `kraft`.
    pub metadata: Option<String>,
    /// Whether eligible leader replicas are enabled.
    pub elr: Option<bool>,
    /// The replication rules, whatever the text and the other options say.
    #[serde(skip)]
    pub generation: Option<Generation>,
    /// `min.insync.replicas` of the topics for which the text has none.
    pub min_isr: Option<u8>,
    /// Likewise `unclean.leader.election.enable`.
    pub unclean: Option<bool>,
    /// Racks as typed: `1=a,2=b` or `1,2=a 3,4=b`. They can rename those in the text, but not regroup the brokers.
    pub racks: String,
    /// The node ids of the quorum's voters. An empty list means that no broker is one.
    pub controllers: Option<Vec<u32>>,
    /// The description has all topics of the cluster, although it lacks `__consumer_offsets`.
    pub has_all_topics: bool,
    /// The names of the damaged inputs that were left out.
    #[serde(skip)]
    pub unread: Vec<String>,
    /// Brokers that are shut down before everything else is evaluated.
    pub down: Vec<u32>,
    /// The broker whose restart the headline is about.
    pub restart: Option<u32>,
    /// A reassignment plan, or the whole output of `--generate`.
    pub plan: Option<String>,
    /// A new `min.insync.replicas` for every topic.
    pub set_min_isr: Option<u8>,
    /// Excluded faults: `clean-stop`, `crash`, `power-cut`, `isolation` or `empty-disk`.
    pub without: Vec<String>,
    /// A broker that is to get empty disks.
    pub replace: Option<u32>,
    /// The replication throttle, such as `50MB/s`.
    pub throttle: Option<String>,
    /// What each broker's network and disks have left for a copy.
    pub bandwidth: Option<String>,
    /// As typed: `orders=5MB/s,20MB/s`. A rate without a topic is that of all others together.
    pub write_rates: String,
    /// That of a replaced broker, and of those for which the text has none.
    pub free_space: Option<String>,
    /// The name of the plan's file, for the command that starts it.
    pub plan_file: Option<String>,
    /// The time of the check, such as `2027-01-05T09:30:00Z`. This crate has no clock, so a caller must set it for a snapshot.
    pub now: Option<String>,
    /// Only the headline, the checks and the next action are needed. Recommendations take most of the time, and may be left out.
    pub is_brief: bool,
}

impl Options {
    /// Whether the question is about a restart, a replacement, a plan or a setting.
    #[must_use]
    pub fn has_planned_change(&self) -> bool {
        self.restart.or(self.replace).is_some() || self.plan.is_some() || self.set_min_isr.is_some()
    }
}

/// How far an analysis is. `total` is constant during one.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Progress {
    /// Units of work that are finished.
    pub done: usize,
    /// Units in all.
    pub total: usize,
}
