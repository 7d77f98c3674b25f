//! What a cluster is started with: its release, nodes, topics, clients and timings.

mod clients;
mod racks;
mod settings;

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use highwater_protocol::buffer::BufferSettings;
use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::compaction::CompactionLag;
use highwater_protocol::control::configs::DEFAULT_MIN_ISR;
use highwater_protocol::control::election::AUTO_LEADER_REBALANCE;
use highwater_protocol::control::{RackId, UncleanElection, session};
use highwater_protocol::flush::FlushPolicy;
use highwater_protocol::group::POLL_RECORDS_MAX;
use highwater_protocol::internal_topics::{InternalTopic, Shortage};
use highwater_protocol::lag::Millis;
use highwater_protocol::log_config::LogConfig;
use highwater_protocol::node_ids::NodeIds;
use highwater_protocol::read::Isolation;
use highwater_protocol::retention::Retention;
use highwater_protocol::tiers::Tiering;
use highwater_protocol::version::Release;
use highwater_protocol::{BrokerId, BrokerList, BrokerSet, Generation, KafkaVersion, LeaderEpoch};

use crate::application::GroupName;
use crate::capacity::Capacity;
use crate::group::{GroupConfig, USUAL_CONSUMERS};
use crate::mirror::MirrorConfig;
use crate::table::SmallMap;

pub use highwater_protocol::PartitionId;
#[doc(hidden)]
pub use settings::{BrokerSettings, ProducerTimeouts};

/// The most log directories of a broker.
pub const LOG_DIRS_MAX: u8 = 4;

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
    pub retention: Retention,
    /// `min.compaction.lag.ms` and `max.compaction.lag.ms`.
    pub compaction_lag: CompactionLag,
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
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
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

/// Everything a cluster is started with.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ClusterConfig {
    /// The release, or a generation.
    pub kafka: KafkaVersion,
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
    pub group: Option<GroupConfig>,
    /// How many consumers there can be, if that is more than the group starts with.
    #[doc(hidden)]
    pub room_for_consumers: u8,
    /// The brokers' `node.id`.
    pub node_ids: NodeIds,
    /// `broker.rack` of the first broker and the first controller, the second ones, and so on. The list repeats.
    pub racks: Vec<Rc<str>>,
    /// `process.roles=broker,controller`: the first broker's process is also `c1`, the second `c2`, and so on.
    pub is_combined: bool,
    /// Whether the voters are fixed by `controller.quorum.voters`.
    pub has_static_quorum: bool,
    /// The number of `log.dirs` of each broker.
    pub log_dirs: u8,
    /// The cluster's `min.insync.replicas`.
    pub min_insync_replicas: u8,
    /// The topics that are created without a `min.insync.replicas` of their own.
    pub inheriting_topics: BTreeSet<Rc<str>>,
    /// `auto.leader.rebalance.enable`.
    #[doc(hidden)]
    pub auto_leader_rebalance: bool,
    /// The brokers' other settings.
    #[doc(hidden)]
    pub broker_settings: BrokerSettings,
    /// The racks of the controllers, where they are not those of the brokers. The list repeats.
    #[doc(hidden)]
    pub controller_racks: Vec<Rc<str>>,
    /// What a message between two racks takes longer, each way.
    #[doc(hidden)]
    pub rack_delay: Millis,
    /// The topics that make their brokers flush.
    #[doc(hidden)]
    pub flush_policies: BTreeMap<Rc<str>, FlushPolicy>,
    /// The groups that set `max.poll.records`.
    #[doc(hidden)]
    pub max_poll_records: BTreeMap<GroupName, u32>,
    /// The groups that set `isolation.level`.
    #[doc(hidden)]
    pub isolation_levels: SmallMap<GroupName, Isolation>,
    /// The library whose defaults the producer starts with.
    #[doc(hidden)]
    pub client: Option<ClientLibrary>,
    /// The version of the Java clients, unless they are the newest that support the brokers.
    #[doc(hidden)]
    pub client_release: Option<Release>,
    /// Whether the run only finds the times of a stored link that counts steps. It has to take the steps that were
    /// counted: its clients are those of a generation, and a load is left as it is before a fault.
    #[doc(hidden)]
    pub counts_steps: bool,
    /// The producer's timeouts that are set, and so take the place of a library's defaults.
    #[doc(hidden)]
    pub producer_timeouts: ProducerTimeouts,
    /// When the producer's `send()` blocks.
    #[doc(hidden)]
    pub producer_buffer: BufferSettings,
    /// Sizes and speeds.
    #[doc(hidden)]
    pub capacity: Capacity,
    /// Whether a topic may start without partitions, to be created during the run.
    #[doc(hidden)]
    pub creates_topics: bool,
    /// The topics with settings for tiered storage.
    #[doc(hidden)]
    pub tiering: BTreeMap<Rc<str>, Tiering>,
    /// The mirror that is deployed beside it. Only [`crate::pair`] reads it.
    #[doc(hidden)]
    pub mirror: Option<MirrorConfig>,
    /// The brokers that were added during the run, with their racks.
    #[doc(hidden)]
    pub added: SmallMap<BrokerId, Option<RackId>>,
}

impl Default for ClusterConfig {
    fn default() -> ClusterConfig {
        ClusterConfig {
            kafka: Generation::Elr.into(),
            brokers: Vec::new(),
            topics: Vec::new(),
            preloads: Vec::new(),
            timings: Timings::defaults(),
            fetch_records_max: 1_000,
            placement_seed: 0,
            controllers: Controllers::One,
            group: None,
            room_for_consumers: USUAL_CONSUMERS,
            node_ids: NodeIds::default(),
            racks: Vec::new(),
            is_combined: false,
            has_static_quorum: false,
            log_dirs: 1,
            min_insync_replicas: DEFAULT_MIN_ISR as u8,
            inheriting_topics: BTreeSet::new(),
            auto_leader_rebalance: AUTO_LEADER_REBALANCE,
            broker_settings: BrokerSettings::default(),
            controller_racks: Default::default(),
            rack_delay: Default::default(),
            flush_policies: BTreeMap::new(),
            max_poll_records: BTreeMap::new(),
            isolation_levels: Default::default(),
            client: None,
            client_release: None,
            counts_steps: false,
            capacity: Default::default(),
            creates_topics: Default::default(),
            added: Default::default(),
            tiering: Default::default(),
            mirror: Default::default(),
            producer_timeouts: ProducerTimeouts::default(),
            producer_buffer: Default::default(),
        }
    }
}

impl ClusterConfig {
    /// The version, unless it is a generation.
    #[doc(hidden)]
    pub fn named_release(&self) -> Option<KafkaVersion> {
        Some(self.kafka).filter(|kafka| kafka.release().is_some())
    }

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
        self.group.is_some_and(|group| group.offsets == id)
    }

    /// Whether a partition has to be named where one is spoken of: there are others of the users' own, or it is none of those.
    #[must_use]
    pub fn must_name(&self, id: PartitionId) -> bool {
        1 + usize::from(self.group.is_some()) < self.partition_count() || self.is_internal(id)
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
        topic.unclean.unwrap_or(if self.kafka.generation().unclean_election_default() {
            UncleanElection::Enabled
        } else {
            UncleanElection::Disabled
        })
    }

    /// Whether a topic that starts with this minimum inherits it. Any value but the cluster's is the topic's own.
    #[must_use]
    pub fn inherits_min_isr(&self, topic: &str, min_insync_replicas: u8) -> bool {
        min_insync_replicas == self.min_insync_replicas && self.inheriting_topics.contains(topic)
    }

    /// Whether a topic has `remote.storage.enable`.
    #[doc(hidden)]
    #[must_use]
    pub fn has_tiered_topics(&self) -> bool {
        self.tiering.values().any(|it| it.is_enabled)
    }

    /// The settings of a topic's logs, given the two parts that the topic holds itself.
    #[doc(hidden)]
    #[must_use]
    pub fn log_config(
        &self,
        topic: &str,
        retention: Retention,
        compaction_lag: CompactionLag,
    ) -> LogConfig {
        LogConfig {
            retention,
            compaction_lag,
            sizes: self.capacity.topics.get(topic).copied().unwrap_or_default(),
            tiering: self.tiering.get(topic).copied().unwrap_or_default(),
            flush: self.flush_policies.get(topic).copied().unwrap_or_default(),
        }
    }

    /// Stores the other parts of those settings. Defaults get no entry.
    #[doc(hidden)]
    pub fn set_log_config(&mut self, topic: &Rc<str>, config: &LogConfig) {
        fn store<T: Default + PartialEq>(
            map: &mut BTreeMap<Rc<str>, T>,
            topic: &Rc<str>,
            value: T,
        ) {
            if value != T::default() || map.contains_key(topic) {
                map.insert(Rc::clone(topic), value);
            }
        }
        store(&mut self.capacity.topics, topic, config.sizes);
        store(&mut self.tiering, topic, config.tiering);
        store(&mut self.flush_policies, topic, config.flush);
    }

    pub(crate) fn tiering_of(&self, partition: PartitionId) -> Option<Tiering> {
        self.tiering.get(&self.partition(partition)?.0.name).copied().filter(|it| it.is_enabled)
    }

    /// `isolation.level` of a group.
    #[doc(hidden)]
    #[must_use]
    pub fn isolation_level(&self, group: &GroupName) -> Isolation {
        self.isolation_levels.get(group).copied().unwrap_or(Isolation::ReadUncommitted)
    }

    /// `max.poll.records` of a group.
    #[doc(hidden)]
    #[must_use]
    pub fn poll_limit(&self, group: &GroupName) -> u32 {
        self.max_poll_records.get(group).copied().unwrap_or(POLL_RECORDS_MAX)
    }

    /// Why `__consumer_offsets` can't be created on so many brokers.
    #[doc(hidden)]
    #[must_use]
    pub fn offsets_topic_shortage(&self, kafka: KafkaVersion, brokers: usize) -> Option<Shortage> {
        let required = self
            .broker_settings
            .offsets_replication_factor
            .filter(|_| kafka.offsets_topic_needs_replicas())?;
        Shortage::of_brokers(InternalTopic::Offsets, brokers, required)
    }
}
