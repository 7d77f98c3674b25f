//! Plain questions about one state of a cluster.

use std::ops::Deref;

use highwater_engine::ledger::Batch;
use highwater_engine::network::Message;
use highwater_engine::transactions::TransactionPart;
use highwater_engine::{Cluster, Node, PartitionId};
use highwater_messages::record_label;
use highwater_protocol::isr::BrokerStanding;
use highwater_protocol::log::ReplicaLog;
use highwater_protocol::{BrokerId, BrokerSet, RecordId};

#[derive(Clone, Copy)]
pub(super) struct State<'a>(pub(super) &'a Cluster);

impl Deref for State<'_> {
    type Target = Cluster;

    fn deref(&self) -> &Cluster {
        self.0
    }
}

impl<'a> State<'a> {
    pub(super) fn log(self, broker: BrokerId, id: PartitionId) -> Option<&'a ReplicaLog> {
        self.0.replica(broker, id).map(|it| &it.log)
    }

    /// The controller's leader.
    pub(super) fn leader(self, id: PartitionId) -> Option<BrokerId> {
        self.registration(id)?.leader.filter(|_| !self.is_forgotten(id))
    }

    /// The controller's ISR.
    pub(super) fn isr(self, id: PartitionId) -> BrokerSet {
        self.registration(id).map(|it| set(&it.isr)).unwrap_or_default()
    }

    /// Whether a broker runs and assumes that it leads.
    pub(super) fn leads(self, broker: BrokerId, id: PartitionId) -> bool {
        self.broker(broker).is_some_and(|it| it.acting_leader(id).is_some())
    }

    pub(super) fn has_process(self, broker: BrokerId) -> bool {
        self.broker(broker).is_some_and(|it| it.has_process())
    }

    pub(super) fn is_frozen(self, broker: BrokerId) -> bool {
        self.frozen_brokers().contains(broker)
    }

    /// Whether the controller counts on a broker.
    pub(super) fn is_active(self, broker: BrokerId) -> bool {
        matches!(self.standing(broker), BrokerStanding::Active(_))
    }

    /// Whether the controller can choose a broker's replica. For that it has to know which of its directories work.
    pub(super) fn is_available(self, broker: BrokerId, id: PartitionId) -> bool {
        self.registration(id).is_some_and(|it| it.replicas.contains(&broker))
            && self.is_active(broker)
            && self.broker(broker).is_some_and(|it| it.is_up())
            && !self.hosts().is_offline(broker, id)
            && !self.in_flight().any(|(_, it)| {
                it.from == Node::Broker(broker) && matches!(it.message, Message::OfflineReplicas(_))
            })
    }

    pub(super) fn responds_to(self, broker: BrokerId, node: Node) -> bool {
        self.broker(broker).is_some_and(|it| it.is_up())
            && !self.is_frozen(broker)
            && !self.is_cut(Node::Broker(broker), node)
    }

    pub(super) fn has_disk_fault(self, broker: BrokerId, id: PartitionId) -> bool {
        let hosts = self.hosts();
        hosts.is_offline(broker, id)
            || hosts.disk_faults(broker).any(|(dir, _)| dir == hosts.dir_of(broker, id))
    }

    /// The minimum that applies where `min.insync.replicas` has this value.
    pub(super) fn minimum(self, id: PartitionId, configured: usize) -> Option<usize> {
        let replicas = self.registration(id)?.replicas.len();
        Some(if self.kafka().caps_min_isr() { configured.min(replicas) } else { configured })
    }

    pub(super) fn batch_of(self, record: RecordId) -> Option<&'a Batch> {
        self.0.ledger().batch_of(record).map(|(id, _)| self.0.ledger().batch(id))
    }

    /// The record that sentences and pictures give this name.
    pub(super) fn record_named(self, name: &str) -> Option<RecordId> {
        (0..self.ledger().record_count())
            .map(RecordId)
            .find(|record| record_label(&self.ledger().record_name(*record)) == name)
    }

    /// The brokers that have a record.
    pub(super) fn copies(self, record: RecordId) -> BrokerSet {
        self.brokers().iter().map(|broker| broker.id).filter(|id| self.holds(*id, record)).collect()
    }

    pub(super) fn holds(self, broker: BrokerId, record: RecordId) -> bool {
        let log = self.batch_of(record).and_then(|it| self.log(broker, it.partition));
        log.is_some_and(|log| log.entries().iter().rev().any(|it| it.record == record))
    }

    /// The brokers that have any record of a batch.
    pub(super) fn holders(self, batch: &Batch) -> BrokerSet {
        let brokers = self.brokers().iter().map(|it| it.id);
        brokers.filter(|id| records(batch).any(|it| self.holds(*id, it))).collect()
    }

    /// Whether a batch is the producer's, and neither a marker nor an offset commit.
    pub(super) fn is_data(self, batch: &Batch) -> bool {
        !self.config().is_internal(batch.partition)
            && !matches!(batch.part, TransactionPart::Marker(..))
    }

    pub(super) fn data_partitions(self) -> impl Iterator<Item = PartitionId> {
        self.0.partitions().filter(move |id| !self.config().is_internal(*id))
    }
}

pub(super) fn set(brokers: &[BrokerId]) -> BrokerSet {
    brokers.iter().copied().collect()
}

pub(super) fn set_of_ids(brokers: &[u8]) -> BrokerSet {
    brokers.iter().copied().map(BrokerId).collect()
}

pub(super) fn records(batch: &Batch) -> impl DoubleEndedIterator<Item = RecordId> + use<> {
    (batch.first.0..batch.first.0 + batch.count).map(RecordId)
}
