//! What is counted, and Kafka's metrics by their JMX names.
//!
//! A value here is what the JMX attribute would show: a gauge's value, or a meter's count since the
//! process began. Nothing here is averaged over time.

use highwater_protocol::BrokerId;
use highwater_protocol::control::{BrokerRegistration, PartitionRegistration};
use highwater_protocol::health::MinIsrState;
use highwater_protocol::leader::Leadership;
use highwater_protocol::producer_state::ProducerStates;
use highwater_protocol::replica::Replica;

use crate::broker::Broker;
use crate::cluster::Cluster;
use crate::config::PartitionId;

const PRODUCE_WAITS: &str = "kafka.server:type=DelayedProduceMetrics,name=";
const FETCH_WAITS: &str = "kafka.server:type=DelayedFetchMetrics,name=";
const PURGATORY: &str = "kafka.server:type=DelayedOperationPurgatory,name=NumDelayedOperations,\
                         delayedOperation=";

/// What a controller has since there is a quorum, and none with ZooKeeper.
const OF_QUORUM: [&str; 5] = [
    "ActiveBrokerCount",
    "FencedBrokerCount",
    "ControlledShutdownBrokerCount",
    "LastAppliedRecordOffset",
    "LastCommittedRecordOffset",
];

/// Where a metric is read.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum MetricSource {
    /// At the active controller.
    Controller,
    /// At a broker.
    Broker(BrokerId),
}

/// One metric and its value now.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Metric {
    /// Where it is read.
    pub source: MetricSource,
    /// The MBean's full name.
    pub name: String,
    /// The value.
    pub value: i64,
}

impl Cluster {
    /// Every metric that this model can tell, the controller's first, then broker by broker. A
    /// broker without a process has none.
    #[must_use]
    pub fn metrics(&self) -> Vec<Metric> {
        let mut metrics = self.controller_metrics();
        for broker in self.brokers.iter().filter(|broker| broker.is_up()) {
            self.broker_metrics(broker, &mut metrics);
            for (id, replica) in &broker.replicas {
                self.partition_metrics(broker, *id, replica, &mut metrics);
            }
        }
        metrics
    }

    fn controller_metrics(&self) -> Vec<Metric> {
        let image = self.controller.controller.image();
        let partitions = || self.partitions().filter_map(|id| self.registration(id));
        let offline = partitions().filter(|p| p.leader.is_none()).count();
        let imbalanced = partitions().filter(|p| !p.has_preferred_leader()).count();
        let registered = || image.brokers.iter();
        let fenced = registered().filter(|broker| broker.fenced).count();
        let leaving = registered().filter(|b| b.in_controlled_shutdown && !b.fenced).count();
        let last_record = image.offset as usize;
        let state = "kafka.controller:type=KafkaController,name=";
        let stats = "kafka.controller:type=ControllerStats,name=";
        let counters = self.controller.counters;
        let has_quorum = !self.kafka().uses_zookeeper();
        let mut metrics: Vec<Metric> = [
            (state, "ActiveControllerCount", 1),
            (state, "ActiveBrokerCount", registered().count() - fenced),
            (state, "FencedBrokerCount", fenced),
            (state, "ControlledShutdownBrokerCount", leaving),
            (state, "GlobalTopicCount", self.config.topics.len()),
            (state, "GlobalPartitionCount", partitions().count()),
            (state, "OfflinePartitionsCount", offline),
            (state, "PreferredReplicaImbalanceCount", imbalanced),
            (state, "LastAppliedRecordOffset", last_record),
            (state, "LastCommittedRecordOffset", last_record),
            (stats, "UncleanLeaderElectionsPerSec", counters.unclean_elections as usize),
            (stats, "ElectionFromEligibleLeaderReplicasPerSec", counters.elr_elections as usize),
        ]
        .into_iter()
        .filter(|(_, name, _)| has_quorum || !OF_QUORUM.contains(name))
        .filter(|(_, name, _)| self.kafka().has_elr() || !name.starts_with("ElectionFromEligible"))
        .map(|(bean, name, value)| Metric {
            source: MetricSource::Controller,
            name: format!("{bean}{name}"),
            value: value as i64,
        })
        .collect();
        metrics.extend(registered().filter(|_| has_quorum).map(|broker| Metric {
            source: MetricSource::Controller,
            name: format!(
                "{state}BrokerRegistrationState,broker={}",
                self.node_ids().get(broker.id)
            ),
            value: registration_state(broker),
        }));
        metrics
    }

    fn broker_metrics(&self, broker: &Broker, metrics: &mut Vec<Metric>) {
        let led: Vec<(PartitionId, &Leadership)> = broker
            .replicas
            .iter()
            .filter_map(|(id, replica)| Some((*id, replica.leadership()?)))
            .collect();
        let count = |test: &dyn Fn(PartitionId, &Leadership) -> bool| {
            led.iter().filter(|(id, leadership)| test(*id, leadership)).count() as i64
        };
        let kafka = self.kafka();
        let is = |id, l: &Leadership| l.min_isr_state(broker.min_insync(id), kafka);
        let under_replicated = count(&|id, l| 0 < l.missing_replicas(adding(broker, id)));
        let under = count(&|id, l| is(id, l) == MinIsrState::Under);
        let at = count(&|id, l| is(id, l) == MinIsrState::At);
        let lag = broker.lag.values().copied().max().unwrap_or(0);
        let moving = count(&|id, _| {
            let known = broker.image.partition(id);
            known.is_some_and(PartitionRegistration::is_reassigning)
        });
        let producers: usize = broker.producers.values().map(ProducerStates::len).sum();
        let waiting = broker.parked.len() + broker.parked_consumers.len();
        let manager = "kafka.server:type=ReplicaManager,name=";
        let topics = "kafka.server:type=BrokerTopicMetrics,name=";
        let fetcher = "kafka.server:type=ReplicaFetcherManager,name=";
        let counters = broker.counters;
        let failed = broker.replicas.values().filter(|replica| {
            replica.following().is_some_and(|following| {
                following.phase == highwater_protocol::follower::FollowPhase::Failed
            })
        });
        let values = [
            (manager, "UnderReplicatedPartitions", under_replicated),
            (manager, "UnderMinIsrPartitionCount", under),
            (manager, "AtMinIsrPartitionCount", at),
            (manager, "LeaderCount", led.len() as i64),
            (manager, "PartitionCount", broker.replicas.len() as i64),
            (manager, "ReassigningPartitions", moving),
            (manager, "ProducerIdCount", producers as i64),
            (manager, "IsrShrinksPerSec", i64::from(counters.isr_shrinks)),
            (manager, "IsrExpandsPerSec", i64::from(counters.isr_expands)),
            (manager, "FailedIsrUpdatesPerSec", i64::from(counters.failed_isr_updates)),
            (fetcher, "MaxLag,clientId=Replica", i64::from(lag)),
            (fetcher, "FailedPartitionsCount,clientId=Replica", failed.count() as i64),
            (topics, "FailedProduceRequestsPerSec", i64::from(counters.failed_produces)),
            (PRODUCE_WAITS, "ExpiresPerSec", i64::from(counters.expired_produces)),
            (
                FETCH_WAITS,
                "ExpiresPerSec,fetcherType=follower",
                i64::from(counters.expired_fetches),
            ),
            (PURGATORY, "Produce", broker.delayed_produce.len() as i64),
            (PURGATORY, "Fetch", waiting as i64),
        ];
        metrics.extend(values.into_iter().map(|(bean, name, value)| Metric {
            source: MetricSource::Broker(broker.id),
            name: format!("{bean}{name}"),
            value,
        }));
    }

    fn partition_metrics(
        &self,
        home: &Broker,
        id: PartitionId,
        replica: &Replica,
        metrics: &mut Vec<Metric>,
    ) {
        let Some((topic, number)) = self.config.partition(id) else { return };
        let broker = home.id;
        if let Some(leader) = replica.following().and_then(|following| following.leader) {
            let lag = home.lag.get(&id);
            metrics.push(Metric {
                source: MetricSource::Broker(broker),
                name: format!(
                    "kafka.server:type=FetcherLagMetrics,name=ConsumerLag,\
                     clientId=ReplicaFetcherThread-0-{},topic={},partition={number}",
                    self.node_ids().get(leader),
                    topic.name
                ),
                value: lag.map_or(-1, |lag| i64::from(*lag)),
            });
        }
        let leadership = replica.leadership();
        let isr = leadership.map_or(0, |l| l.isr.members().len());
        let state = leadership.map(|l| l.min_isr_state(home.min_insync(id), self.kafka()));
        let missing = leadership.map_or(0, |l| l.missing_replicas(adding(home, id)));
        let replicas = leadership.map_or(0, |l| l.assigned().saturating_sub(adding(home, id)));
        let flag = |test: bool| i64::from(test);
        let unstable = replica.log.high_watermark().0 - self.last_stable(broker, id).0;
        let partition = "kafka.cluster:type=Partition,name=";
        let log = "kafka.log:type=Log,name=";
        let values = [
            (partition, "UnderReplicated", flag(0 < missing)),
            (partition, "UnderMinIsr", flag(state == Some(MinIsrState::Under))),
            (partition, "AtMinIsr", flag(state == Some(MinIsrState::At))),
            (partition, "InSyncReplicasCount", isr as i64),
            (partition, "ReplicasCount", replicas as i64),
            (partition, "LastStableOffsetLag", i64::from(unstable)),
            (log, "LogStartOffset", i64::from(replica.log.start().0)),
            (log, "LogEndOffset", i64::from(replica.log.end().0)),
        ];
        metrics.extend(values.into_iter().map(|(bean, name, value)| Metric {
            source: MetricSource::Broker(broker),
            name: format!("{bean}{name},topic={},partition={number}", topic.name),
            value,
        }));
    }
}

/// Kafka's numbers for the states of a registration. Source: `BrokerRegistrationState`.
fn registration_state(broker: &BrokerRegistration) -> i64 {
    match (broker.fenced, broker.in_controlled_shutdown) {
        (true, _) => 10,
        (false, true) => 20,
        (false, false) => 30,
    }
}

/// How many replicas come to a partition in a move; they don't count yet.
fn adding(broker: &Broker, id: PartitionId) -> usize {
    broker.image.partition(id).map_or(0, |partition| partition.adding.len())
}
