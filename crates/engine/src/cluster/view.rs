//! What can be seen of a cluster from outside. Nothing here changes anything.

use std::rc::Rc;

use highwater_protocol::KafkaVersion;
use highwater_protocol::control::{PartitionRegistration, UncleanElection};
use highwater_protocol::isr::BrokerStanding;
use highwater_protocol::lag::Millis;
use highwater_protocol::leader::HighWatermarkRule;
use highwater_protocol::replica::Replica;
use highwater_protocol::{BrokerId, BrokerSet, Generation, Offset, PartitionId};

use super::Cluster;
use crate::broker::{self, Broker};
use crate::client::Producer;
use crate::clock::RunTime;
use crate::command::Node;
use crate::config::ClusterConfig;
use crate::consumer::Consumer;
use crate::counters::Counters;
use crate::fact::Snapshot;
use crate::ids::{EventId, MessageId};
use crate::ledger::Ledger;
use crate::network::{InFlight, MetadataUpdate};
use crate::stable;
use crate::traffic::TrafficState;
use crate::turn::wall_clock;
use crate::verdict::Verdict;

impl Cluster {
    /// Simulated ms since the start.
    #[must_use]
    #[inline]
    pub fn now(&self) -> Millis {
        self.now + self.ledger.clock.skipped()
    }

    pub(crate) fn run_time(&self) -> RunTime {
        self.ledger.clock.present(self.now)
    }

    /// The time on the nodes' clock, which stands still while time is skipped.
    #[doc(hidden)]
    #[must_use]
    pub fn node_time(&self) -> Millis {
        self.now
    }

    /// The clock that leaders judge their followers by, in ms: brokers have run for long when the
    /// time here begins, so that "never" is not a moment ago.
    #[must_use]
    pub fn wall_clock(&self) -> Millis {
        wall_clock(self.now)
    }

    /// What it was started with, and settings changed since.
    #[must_use]
    pub fn config(&self) -> &ClusterConfig {
        &self.config
    }

    /// Its generation, or the one that spans its release. The rules of a release can differ from that one's.
    #[must_use]
    pub fn generation(&self) -> Generation {
        self.config.kafka.generation()
    }

    /// The version whose rules are in force.
    #[doc(hidden)]
    #[must_use]
    pub fn kafka(&self) -> KafkaVersion {
        self.kafka
    }

    /// The brokers, ascending.
    #[must_use]
    pub fn brokers(&self) -> &[Broker] {
        &self.brokers
    }

    /// A broker.
    #[inline]
    #[must_use]
    pub fn broker(&self, id: BrokerId) -> Option<&Broker> {
        broker::position(&self.brokers, id).map(|index| &self.brokers[index])
    }

    /// A broker's copy of a partition.
    #[must_use]
    pub fn replica(&self, broker: BrokerId, partition: PartitionId) -> Option<&Replica> {
        self.broker(broker)?.replica(partition)
    }

    /// Every partition's id.
    pub fn partitions(&self) -> impl Iterator<Item = PartitionId> + use<> {
        let image = Rc::clone(self.controller.controller.image());
        let ids = (0..image.partitions.len()).map(|index| PartitionId(index as u16));
        ids.filter(move |id| image.partition(*id).is_some())
    }

    /// A partition as the controller has it.
    #[must_use]
    pub fn registration(&self, partition: PartitionId) -> Option<&PartitionRegistration> {
        self.controller.controller.partition(partition)
    }

    /// The replica that leads a partition according to the controller, if its process is up and it
    /// has learned of it.
    #[must_use]
    pub fn acting_leader(&self, partition: PartitionId) -> Option<&Replica> {
        let leader =
            self.registration(partition)?.leader.filter(|_| !self.is_forgotten(partition))?;
        self.broker(leader)?.acting_leader(partition)
    }

    /// `min.insync.replicas` of a partition's topic, as the controller has it.
    #[must_use]
    pub fn min_insync_replicas(&self, partition: PartitionId) -> u8 {
        self.controller.controller.image().min_insync_replicas(partition)
    }

    /// `unclean.leader.election.enable` of a partition's topic, as the controller has it.
    #[must_use]
    pub fn unclean_election(&self, partition: PartitionId) -> Option<UncleanElection> {
        self.controller.controller.image().topic_of(partition).map(|(_, topic)| topic.unclean)
    }

    /// Whether the controller would elect a replica outside the ISR by itself.
    #[doc(hidden)]
    #[must_use]
    pub fn elects_uncleanly(&self, partition: PartitionId) -> bool {
        self.kafka.supports_unclean_setting()
            && self.unclean_election(partition) == Some(UncleanElection::Enabled)
    }

    /// The minimum ISR of a partition as the controller applies it.
    #[must_use]
    pub fn controller_min_isr(&self, partition: PartitionId) -> usize {
        self.controller.controller.image().effective_min_isr(partition)
    }

    /// What the rule says of a leader's high watermark at this moment; `None` for a copy that does not lead.
    #[must_use]
    pub fn high_watermark_rule(
        &self,
        leader: BrokerId,
        partition: PartitionId,
    ) -> Option<HighWatermarkRule> {
        self.broker(leader)?.high_watermark_rule(partition, self.now, &self.config, self.kafka)
    }

    /// LSO of a broker's copy: the first offset that a `read_committed` consumer may not read.
    #[must_use]
    pub fn last_stable(&self, broker: BrokerId, partition: PartitionId) -> Offset {
        let replica = self.replica(broker, partition);
        replica.map_or(Offset::ZERO, |replica| stable::last_stable(&self.ledger, &replica.log))
    }

    /// A broker's standing according to the controller.
    #[must_use]
    pub fn standing(&self, broker: BrokerId) -> BrokerStanding {
        self.controller.controller.image().standing(broker)
    }

    /// The running voters and all voters. `None` unless every controller is a voter by everyone's count.
    #[doc(hidden)]
    #[must_use]
    pub fn running_voters(&self) -> Option<(usize, BrokerSet)> {
        let voters = self.voters().first()?.voter.voters;
        let are_all_voters = self
            .voters()
            .iter()
            .all(|node| node.voter.voters == voters && voters.has(node.voter.id, node.voter.disk));
        let running = self.voters().iter().filter(|node| node.is_up).count();
        are_all_voters.then_some((running, voters.ids()))
    }

    /// How many records the metadata log has, as the controller counts them.
    #[must_use]
    pub fn metadata_offset(&self) -> u32 {
        self.controller.controller.image().offset
    }

    /// The records of the metadata log from an offset on.
    #[doc(hidden)]
    #[must_use]
    pub fn metadata_since(&self, offset: u32) -> MetadataUpdate {
        self.controller.records_since(offset)
    }

    /// When the controller last heard a broker; heartbeats are not messages of their own here, so
    /// this is the last one by their rhythm.
    #[must_use]
    pub fn last_heard(&self, broker: BrokerId) -> Millis {
        let interval = self.config.timings.heartbeat_interval.max(1);
        let beat = self.now - self.now % interval;
        let active = self.quorum.active.as_ref().map_or(&self.controller, |active| &active.node);
        let known = active.controller.last_heard(broker);
        if self.beats(broker) { beat } else { known.unwrap_or_default() }
    }

    /// How long ago that was.
    #[doc(hidden)]
    #[must_use]
    pub fn unheard_for(&self, broker: BrokerId) -> Millis {
        let heard = self.last_heard(broker);
        if self.beats(broker) {
            self.now - heard
        } else {
            self.now().saturating_sub(self.ledger.run_time(heard))
        }
    }

    /// What producers were told.
    #[must_use]
    pub fn ledger(&self) -> &Ledger {
        &self.ledger
    }

    /// The consumer, if it was started.
    #[must_use]
    pub fn consumer(&self) -> Option<&Consumer> {
        self.reader.consumer.as_ref()
    }

    /// Messages under way, by number.
    pub fn in_flight(&self) -> impl Iterator<Item = (MessageId, &InFlight)> {
        self.network.in_flight.iter().map(|(id, message)| (*id, message))
    }

    /// Whether the link between two nodes is cut.
    #[must_use]
    pub fn is_cut(&self, a: Node, b: Node) -> bool {
        self.network.is_cut(a, b)
    }

    /// The links that are cut, each with its smaller end first.
    pub fn cut_links(&self) -> impl Iterator<Item = (Node, Node)> {
        self.network.cut_links.iter().copied()
    }

    /// The invariants that broke, with the event that showed it, oldest first.
    #[must_use]
    pub fn verdicts(&self) -> &[(EventId, Verdict)] {
        &self.checks.verdicts
    }

    /// What was counted since the start.
    #[must_use]
    pub fn counters(&self) -> &Counters {
        &self.controller.counters
    }

    /// How many events there were.
    #[must_use]
    pub fn event_count(&self) -> u32 {
        self.events.0
    }

    /// When the next thing happens.
    #[inline]
    #[must_use]
    pub fn next_at(&self) -> Option<Millis> {
        self.agenda
            .next_at()
            .filter(|_| self.metadata_loss().is_none())
            .map(|at| at + self.ledger.clock.skipped())
    }

    /// Whether the producer waits for nothing.
    #[must_use]
    pub fn producer_is_idle(&self) -> bool {
        self.producer.pending.is_empty()
    }

    /// What the producer waits for.
    #[must_use]
    pub fn producer(&self) -> &Producer {
        &self.producer
    }

    /// The steady traffic.
    #[must_use]
    pub fn traffic(&self) -> &TrafficState {
        &self.producer.traffic
    }

    /// Whether steady traffic is running.
    #[must_use]
    pub fn has_traffic(&self) -> bool {
        self.traffic().running().next().is_some()
    }

    /// Whether a partition is being moved.
    #[doc(hidden)]
    #[must_use]
    pub fn is_reassigning(&self, partition: PartitionId) -> bool {
        self.registration(partition)
            .is_some_and(|it| !it.adding.is_empty() || !it.removing.is_empty())
    }

    pub(crate) fn broker_mut(&mut self, id: BrokerId) -> Option<&mut Broker> {
        broker::position(&self.brokers, id).map(|index| &mut self.brokers[index])
    }
}

impl Snapshot for Cluster {
    fn inherits_min_isr(&self, partition: PartitionId) -> bool {
        Cluster::inherits_min_isr(self, partition)
    }

    fn initial_kafka(&self) -> KafkaVersion {
        Cluster::initial_kafka(self)
    }

    fn kafka(&self) -> KafkaVersion {
        self.kafka
    }

    fn config(&self) -> &ClusterConfig {
        Cluster::config(self)
    }

    fn ledger(&self) -> &Ledger {
        Cluster::ledger(self)
    }

    fn consumer(&self) -> Option<&Consumer> {
        Cluster::consumer(self)
    }

    fn registration(&self, partition: PartitionId) -> Option<&PartitionRegistration> {
        Cluster::registration(self, partition)
    }

    fn replica(&self, broker: BrokerId, partition: PartitionId) -> Option<&Replica> {
        Cluster::replica(self, broker, partition)
    }
}
