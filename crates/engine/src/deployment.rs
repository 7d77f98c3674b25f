//! How a cluster is deployed: its release, node ids, racks, process roles, log directories and broker settings. It also
//! has the settings of topics and clients that the released [`ClusterConfig`] has no field for.

use highwater_protocol::PartitionId;
use highwater_protocol::read::Isolation;
use highwater_protocol::sorting::InsertAll;
use highwater_protocol::tiers::Tiering;
use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use highwater_protocol::bandwidth::FetchSizes;
use highwater_protocol::buffer::BufferSettings;
use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::compaction::CompactionLag;
use highwater_protocol::control::RackId;
use highwater_protocol::control::configs::DEFAULT_MIN_ISR;
use highwater_protocol::control::election::AUTO_LEADER_REBALANCE;
use highwater_protocol::flush::FlushPolicy;
use highwater_protocol::group::POLL_RECORDS_MAX;
use highwater_protocol::internal_topics::{
    InternalTopic, OFFSETS_RETENTION_CHECK_INTERVAL, Shortage,
};
use highwater_protocol::lag::Millis;
use highwater_protocol::lifecycle::{LOG_DIR_FAILURE_TIMEOUT, REGISTRATION_TIMEOUT};
use highwater_protocol::log_config::LogConfig;
use highwater_protocol::node_ids::NodeIds;
use highwater_protocol::retention::Retention;
use highwater_protocol::{BrokerId, KafkaVersion};

use crate::application::GroupName;
use crate::capacity::Capacity;
use crate::command::Node;
use crate::config::ClusterConfig;
use crate::mirror::MirrorConfig;
use crate::table::{Rare, SmallMap};

/// The most log directories of a broker.
pub const LOG_DIRS_MAX: u8 = 4;

/// The settings of a cluster's machines.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub struct Deployment {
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
    /// Its release, in place of [`ClusterConfig::generation`].
    #[doc(hidden)]
    pub kafka: Option<KafkaVersion>,
    /// The brokers' other settings.
    #[doc(hidden)]
    pub brokers: BrokerSettings,
    /// The racks of the controllers, where they are not those of the brokers. The list repeats.
    #[doc(hidden)]
    pub controller_racks: Rare<Vec<Rc<str>>>,
    /// What a message between two racks takes longer, each way.
    #[doc(hidden)]
    pub rack_delay: Rare<Millis>,
    /// The topics that make their brokers flush.
    #[doc(hidden)]
    pub flush_policies: BTreeMap<Rc<str>, FlushPolicy>,
    /// The groups that set `max.poll.records`.
    #[doc(hidden)]
    pub max_poll_records: BTreeMap<GroupName, u32>,
    /// The groups that set `isolation.level`.
    #[doc(hidden)]
    pub isolation_levels: Rare<SmallMap<GroupName, Isolation>>,
    /// The library whose defaults the producer starts with.
    #[doc(hidden)]
    pub client: Option<ClientLibrary>,
    /// The producer's timeouts that are set, and so take the place of a library's defaults.
    #[doc(hidden)]
    pub producer_timeouts: ProducerTimeouts,
    /// When the producer's `send()` blocks.
    #[doc(hidden)]
    pub producer_buffer: Rare<BufferSettings>,
    /// Sizes and speeds.
    #[doc(hidden)]
    pub capacity: Rare<Capacity>,
    /// Whether a topic may start without partitions, to be created during the run.
    #[doc(hidden)]
    pub creates_topics: Rare<bool>,
    /// The topics with settings for tiered storage.
    #[doc(hidden)]
    pub tiering: Rare<BTreeMap<Rc<str>, Tiering>>,
    /// The mirror that is deployed beside it. Only [`crate::pair`] reads it.
    #[doc(hidden)]
    pub mirror: Rare<Option<MirrorConfig>>,
    /// The brokers that were added during the run, with their racks.
    pub(crate) added: Rare<SmallMap<BrokerId, Option<RackId>>>,
}

/// Broker settings. `None` is the default of the version.
#[doc(hidden)]
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub struct BrokerSettings {
    /// `offsets.topic.replication.factor`; `None` if the topic exists already.
    pub offsets_replication_factor: Option<u8>,
    /// `offsets.retention.minutes`
    pub offsets_retention_minutes: Option<u32>,
    /// `offsets.retention.check.interval.ms`
    pub offsets_retention_check_interval: Millis,
    /// `transaction.state.log.replication.factor`
    pub transaction_replication_factor: Option<u8>,
    /// `transaction.state.log.min.isr`
    pub transaction_min_isr: Option<u8>,
    /// `group.min.session.timeout.ms`
    pub min_session_timeout: Option<Millis>,
    /// `group.max.session.timeout.ms`
    pub max_session_timeout: Option<Millis>,
    /// `group.consumer.session.timeout.ms`
    pub consumer_session_timeout: Option<Millis>,
    /// Whether the operating system writes the page cache back, in a version that assumes so.
    pub has_writeback: bool,
    /// `log.flush.scheduler.interval.ms`
    pub flush_scheduler_interval: Option<Millis>,
    /// `initial.broker.registration.timeout.ms`
    pub registration_timeout: Millis,
    /// `log.dir.failure.timeout.ms`
    pub log_dir_failure_timeout: Millis,
    /// `log.retention.check.interval.ms`
    pub retention_check_interval: Rare<Option<Millis>>,
    /// `log.segment.delete.delay.ms`
    pub segment_delete_delay: Rare<Option<Millis>>,
    /// How much a follower fetches at once.
    pub fetch_sizes: Rare<FetchSizes>,
    /// `log.initial.task.delay.ms`
    pub initial_task_delay: Rare<Option<Millis>>,
    /// `remote.log.manager.task.interval.ms`
    pub remote_log_task_interval: Rare<Option<Millis>>,
    /// `follower.fetch.last.tiered.offset.enable`
    pub fetches_last_tiered_offset: Rare<bool>,
}

/// Timeouts of the producer, each where it is set.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct ProducerTimeouts {
    /// `request.timeout.ms`
    pub request: Option<Millis>,
    /// `delivery.timeout.ms`
    pub delivery: Option<Millis>,
    /// `retry.backoff.ms`
    pub backoff: Option<Millis>,
}

impl Default for Deployment {
    fn default() -> Deployment {
        Deployment {
            node_ids: NodeIds::default(),
            racks: Vec::new(),
            is_combined: false,
            has_static_quorum: false,
            log_dirs: 1,
            min_insync_replicas: DEFAULT_MIN_ISR as u8,
            inheriting_topics: BTreeSet::new(),
            auto_leader_rebalance: AUTO_LEADER_REBALANCE,
            kafka: None,
            brokers: BrokerSettings {
                offsets_replication_factor: None,
                offsets_retention_minutes: None,
                offsets_retention_check_interval: OFFSETS_RETENTION_CHECK_INTERVAL,
                transaction_replication_factor: None,
                transaction_min_isr: None,
                min_session_timeout: None,
                max_session_timeout: None,
                consumer_session_timeout: None,
                has_writeback: true,
                flush_scheduler_interval: None,
                registration_timeout: REGISTRATION_TIMEOUT,
                log_dir_failure_timeout: LOG_DIR_FAILURE_TIMEOUT,
                retention_check_interval: Rare::default(),
                segment_delete_delay: Rare::default(),
                fetch_sizes: Rare::default(),
                initial_task_delay: Rare::default(),
                remote_log_task_interval: Rare::default(),
                fetches_last_tiered_offset: Rare::default(),
            },
            controller_racks: Rare::default(),
            rack_delay: Rare::default(),
            flush_policies: BTreeMap::new(),
            max_poll_records: BTreeMap::new(),
            isolation_levels: Rare::default(),
            client: None,
            capacity: Rare::default(),
            creates_topics: Rare::default(),
            added: Rare::default(),
            tiering: Rare::default(),
            mirror: Rare::default(),
            producer_timeouts: ProducerTimeouts::default(),
            producer_buffer: Rare::default(),
        }
    }
}

impl Deployment {
    /// Whether a topic that starts with this minimum inherits it. Any value but the cluster's is the topic's own.
    #[must_use]
    pub fn inherits_min_isr(&self, topic: &str, min_insync_replicas: u8) -> bool {
        min_insync_replicas == self.min_insync_replicas && self.inheriting_topics.contains(topic)
    }

    /// Whether a topic has `remote.storage.enable`.
    #[doc(hidden)]
    #[must_use]
    pub fn has_tiered_topics(&self) -> bool {
        self.tiering.0.values().any(|it| it.is_enabled)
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
            sizes: self.capacity.0.topics.get(topic).copied().unwrap_or_default(),
            tiering: self.tiering.0.get(topic).copied().unwrap_or_default(),
            flush: self.flush_policies.get(topic).copied().unwrap_or_default(),
        }
    }

    /// Stores the deployment's parts of those settings. Defaults get no entry.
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
        store(&mut self.capacity.0.topics, topic, config.sizes);
        store(&mut self.tiering.0, topic, config.tiering);
        store(&mut self.flush_policies, topic, config.flush);
    }

    pub(crate) fn tiering_of(
        &self,
        config: &ClusterConfig,
        partition: PartitionId,
    ) -> Option<Tiering> {
        self.tiering.0.get(&config.partition(partition)?.0.name).copied().filter(|it| it.is_enabled)
    }

    /// `isolation.level` of a group.
    #[doc(hidden)]
    #[must_use]
    pub fn isolation_level(&self, group: &GroupName) -> Isolation {
        self.isolation_levels.0.get(group).copied().unwrap_or(Isolation::ReadUncommitted)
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
            .brokers
            .offsets_replication_factor
            .filter(|_| kafka.offsets_topic_needs_replicas())?;
        Shortage::of_brokers(InternalTopic::Offsets, brokers, required)
    }

    /// Each rack once, in alphabetical order.
    pub fn distinct_racks(&self) -> impl Iterator<Item = (RackId, &str)> {
        let names = self.racks.iter().chain(&self.controller_racks.0);
        let names: BTreeSet<&str> = names.map(|name| &**name).insert_all();
        (0..).map(RackId).zip(names)
    }

    /// The rack with a name.
    #[must_use]
    pub fn rack_named(&self, name: &str) -> Option<RackId> {
        self.distinct_racks().find(|(_, other)| *other == name).map(|(id, _)| id)
    }

    /// The name of a rack.
    #[must_use]
    pub fn rack_name(&self, rack: RackId) -> &str {
        self.distinct_racks().nth(rack.0.into()).map_or("?", |(_, name)| name)
    }

    /// The rack of one of a cluster's brokers.
    #[must_use]
    pub fn rack_of_broker(&self, brokers: &[BrokerId], id: BrokerId) -> Option<RackId> {
        let initial = || {
            self.rack_at(&self.racks, self.initial_brokers(brokers).position(|other| other == id)?)
        };
        self.added.0.get(&id).copied().unwrap_or_else(initial)
    }

    fn initial_brokers(&self, brokers: &[BrokerId]) -> impl Iterator<Item = BrokerId> {
        brokers.iter().copied().filter(|id| !self.added.0.contains_key(id))
    }

    /// The rack of a controller.
    #[must_use]
    pub fn rack_of_controller(&self, id: BrokerId) -> Option<RackId> {
        let own = &self.controller_racks.0;
        self.rack_at(if own.is_empty() { &self.racks } else { own }, id.0.checked_sub(1)?.into())
    }

    /// The rack of a broker or of one of several controllers. Clients have none.
    #[doc(hidden)]
    #[must_use]
    pub fn rack_of(&self, brokers: &[BrokerId], node: Node) -> Option<RackId> {
        match node {
            Node::Broker(id) => self.rack_of_broker(brokers, id),
            Node::Voter(id) => self.rack_of_controller(id),
            Node::Controller | Node::Producer | Node::Consumer | Node::Member(_) => None,
        }
    }

    pub(crate) fn rack_at(&self, racks: &[Rc<str>], index: usize) -> Option<RackId> {
        self.rack_named(&racks[index.checked_rem(racks.len())?])
    }

    /// The controller in a broker's process.
    #[must_use]
    pub fn controller_of(&self, config: &ClusterConfig, broker: BrokerId) -> Option<BrokerId> {
        self.combined_nodes(config)?.find(|(id, _)| *id == broker).map(|(_, controller)| controller)
    }

    /// The broker in a controller's process.
    #[must_use]
    pub fn broker_of(&self, config: &ClusterConfig, controller: BrokerId) -> Option<BrokerId> {
        self.combined_nodes(config)?.find(|(_, id)| *id == controller).map(|(broker, _)| broker)
    }

    fn combined_nodes(
        &self,
        config: &ClusterConfig,
    ) -> Option<impl Iterator<Item = (BrokerId, BrokerId)>> {
        self.is_combined
            .then(|| self.initial_brokers(&config.brokers).zip(config.controllers.voters().iter()))
    }
}
