//! What a cluster is started with: brokers, topics, timings. Values only.

use std::hash::{Hash, Hasher};
use std::rc::Rc;

use highwater_protocol::compaction::CompactionLag;
use highwater_protocol::control::{UncleanElection, session};
use highwater_protocol::lag::Millis;
use highwater_protocol::retention::Retention;
use highwater_protocol::{BrokerId, BrokerList, BrokerSet, Generation, KafkaVersion, LeaderEpoch};

use crate::group::GroupConfig;
use crate::table::Rare;

pub use highwater_protocol::PartitionId;

/// A topic as it is configured.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct TopicConfig {
    /// Its name.
    pub name: Rc<str>,
    /// Replicas of each partition, in order; the first is preferred. Empty lists at the end are
    /// partitions that the topic may still get.
    pub assignments: Vec<BrokerList>,
    /// `min.insync.replicas`.
    pub min_insync_replicas: u8,
    /// `unclean.leader.election.enable`; `None` takes the generation's default.
    pub unclean: Option<UncleanElection>,
    /// What is deleted by itself; each record counts as one byte.
    pub retention: Rare<Retention>,
    /// `min.compaction.lag.ms` and `max.compaction.lag.ms`.
    pub compaction_lag: Rare<CompactionLag>,
}

/// Records that are in every replica when the cluster starts, all committed and on disk.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Preload {
    /// Where.
    pub partition: PartitionId,
    /// The name of the batch; record `i` of several is called `name` followed by its number.
    pub name: Rc<str>,
    /// How many records.
    pub count: u32,
    /// The leader epoch they were written in.
    pub epoch: LeaderEpoch,
}

/// Times, all in simulated milliseconds, by the names of Kafka's configurations where it has one.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Timings {
    /// One way between any two nodes.
    pub network_delay: Millis,
    /// `replica.lag.time.max.ms`.
    pub replica_lag_time_max: Millis,
    /// `replica.fetch.wait.max.ms`.
    pub replica_fetch_wait_max: Millis,
    /// `replica.fetch.backoff.ms`.
    pub replica_fetch_backoff: Millis,
    /// `replica.high.watermark.checkpoint.interval.ms`.
    pub high_watermark_checkpoint_interval: Millis,
    /// `broker.heartbeat.interval.ms`.
    pub heartbeat_interval: Millis,
    /// `broker.session.timeout.ms`.
    pub session_timeout: Millis,
    /// The producer's `request.timeout.ms`, which is also how long a broker lets it wait.
    pub request_timeout: Millis,
    /// The producer's `retry.backoff.ms`.
    pub retry_backoff: Millis,
    /// The producer's `delivery.timeout.ms`.
    pub delivery_timeout: Millis,
    /// The producer's `transaction.timeout.ms`.
    pub transaction_timeout: Millis,
    /// How long a process needs from its start to its registration. Not a Kafka configuration.
    pub boot: Millis,
    /// How long a restart leaves the process down. Not a Kafka configuration.
    pub restart_pause: Millis,
}

impl Timings {
    pub(crate) const NETWORK_DELAY: Millis = 10;

    /// The latest release's defaults, with a network of 10 ms one way.
    #[must_use]
    pub fn defaults() -> Timings {
        Timings::defaults_in(Generation::Elr)
    }

    /// The same with the broker defaults of a generation or a release.
    #[must_use]
    pub fn defaults_in(kafka: impl Into<KafkaVersion>) -> Timings {
        let kafka: KafkaVersion = kafka.into();
        Timings {
            network_delay: Timings::NETWORK_DELAY,
            replica_lag_time_max: kafka.default_replica_lag_time(),
            replica_fetch_wait_max: 500,
            replica_fetch_backoff: 1_000,
            high_watermark_checkpoint_interval: 5_000,
            heartbeat_interval: session::HEARTBEAT_INTERVAL,
            session_timeout: kafka.default_broker_session_timeout(),
            request_timeout: 30_000,
            retry_backoff: 100,
            delivery_timeout: 120_000,
            transaction_timeout: 60_000,
            boot: 50,
            restart_pause: 300,
        }
    }
}

/// How many controllers there are.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub enum Controllers {
    /// One, which never fails and commits what it writes at once.
    #[default]
    One,
    /// A quorum of three.
    Three,
    /// A quorum of five.
    Five,
    /// A quorum of one, which can fail.
    Single,
    /// A quorum of two.
    Two,
    /// A quorum of four.
    Four,
}

impl Controllers {
    /// The ids of those that vote, from 1 on; nobody where there is one controller.
    #[must_use]
    pub fn voters(self) -> BrokerSet {
        let last = match self {
            Controllers::One => 0,
            Controllers::Single => 1,
            Controllers::Two => 2,
            Controllers::Three => 3,
            Controllers::Four => 4,
            Controllers::Five => 5,
        };
        (1..=last).map(BrokerId).collect()
    }
}

/// A cluster's digest has the quorum itself, and nothing where there is none.
impl Hash for Controllers {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

/// Everything a cluster is started with.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ClusterConfig {
    /// The rules in force.
    pub generation: Generation,
    /// The brokers, ascending.
    pub brokers: Vec<BrokerId>,
    /// The topics.
    pub topics: Vec<TopicConfig>,
    /// What the logs hold at the start.
    pub preloads: Vec<Preload>,
    /// Times.
    pub timings: Timings,
    /// Most records in one fetch response for one partition.
    pub fetch_records_max: u32,
    /// What the controller's draws begin with when it places new partitions.
    pub placement_seed: u64,
    /// How many controllers there are.
    pub controllers: Controllers,
    /// The consumer group, if there is one.
    pub group: Rare<Option<GroupConfig>>,
}

impl ClusterConfig {
    /// The topic and partition number of a partition.
    #[must_use]
    pub fn partition(&self, id: PartitionId) -> Option<(&TopicConfig, usize)> {
        let mut index = usize::from(id.0);
        for topic in &self.topics {
            if index < topic.assignments.len() {
                return Some((topic, index));
            }
            index -= topic.assignments.len();
        }
        None
    }

    /// Whether a partition is Kafka's own: it has the offsets of the consumer group.
    #[must_use]
    pub fn is_internal(&self, id: PartitionId) -> bool {
        self.group.0.is_some_and(|group| group.offsets == id)
    }

    /// Whether a partition has to be named where one is spoken of: there are others of the users' own, or it is none of those.
    #[must_use]
    pub fn must_name(&self, id: PartitionId) -> bool {
        1 + usize::from(self.group.0.is_some()) < self.partition_count() || self.is_internal(id)
    }

    /// How many partitions there are or can be.
    #[must_use]
    pub fn partition_count(&self) -> usize {
        self.topics.iter().map(|topic| topic.assignments.len()).sum()
    }

    /// The partition's name as Kafka prints it, `topic-0`.
    #[must_use]
    pub fn partition_name(&self, id: PartitionId) -> String {
        match self.partition(id) {
            Some((topic, number)) => format!("{}-{number}", topic.name),
            None => format!("?-{}", id.0),
        }
    }

    /// Whether an unclean election is allowed for a topic.
    #[must_use]
    pub fn unclean(&self, topic: &TopicConfig) -> UncleanElection {
        topic.unclean.unwrap_or(if self.generation.unclean_election_default() {
            UncleanElection::Enabled
        } else {
            UncleanElection::Disabled
        })
    }
}
