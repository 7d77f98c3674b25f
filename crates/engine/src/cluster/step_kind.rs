//! Tells the steps that only move records from those that can change availability.

use highwater_protocol::generation::IsrChange;

use super::Cluster;
use crate::command::Node;
use crate::effects::{BrokerTimer, ClientTimer, Timer};
use crate::group_status::GroupStatus;
use crate::network::{InFlight, Message};

/// What a step can have changed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StepKind {
    /// Records were appended, replicated or read. In the clusters that clients use or have used, processes, links,
    /// disks, metadata, settings, leaders, committed ISRs and the producer are as before, and no group is rebalancing.
    Replication,
    /// The same, but a load has written or got an ack. No partition that served the producer has stopped doing so.
    Load,
    /// Anything.
    Other,
}

impl Cluster {
    pub(super) fn kind_of_delivery(&self, sent: &InFlight) -> StepKind {
        match sent.message {
            Message::Produce { .. }
            | Message::Fetch(_)
            | Message::FetchAnswer(_)
            | Message::ConsumerAsks(_) => self.kind_of_replication(),
            Message::ProduceAnswer { result: Ok(()), .. } => self.kind_of_load(),
            _ if matches!((sent.from, sent.to), (Node::Member(_), _) | (_, Node::Member(_))) => {
                self.kind_of_replication()
            }
            _ => StepKind::Other,
        }
    }

    pub(super) fn kind_of_timer(&self, timer: Timer) -> StepKind {
        match timer {
            Timer::Broker {
                timer:
                    BrokerTimer::ParkedExpiry(_)
                    | BrokerTimer::ProduceExpiry
                    | BrokerTimer::FetchAgain
                    | BrokerTimer::ShrinkCheck
                    | BrokerTimer::Checkpoint,
                ..
            } => self.kind_of_replication(),
            // The timeouts of a write still fire after it has completed, and a record that lingers is not sent yet.
            Timer::Client(
                Node::Producer,
                ClientTimer::RequestTimeout { .. }
                | ClientTimer::DeliveryTimeout(_)
                | ClientTimer::Traffic(_),
            ) => {
                if self.is_producer_idle() {
                    self.kind_of_replication()
                } else {
                    self.kind_of_load()
                }
            }
            _ => StepKind::Other,
        }
    }

    fn kind_of_load(&self) -> StepKind {
        let is_plain = self.has_sizes() && self.kind_of_replication() == StepKind::Replication;
        if is_plain { StepKind::Load } else { StepKind::Other }
    }

    /// Whether no producer is slowed, and every batch is on its first way to its leader.
    pub(super) fn are_writes_on_their_way(&self) -> bool {
        self.traffic().buffers.is_empty()
            && self.producer.pending.iter().all(|(id, pending)| {
                pending.attempt == 1
                    && pending.to.is_some()
                    && pending.to == self.elected_leader(self.ledger.batch(*id).partition)
            })
    }

    /// Whether the producer waits for no batch, reaches a broker, and writes no load.
    pub(super) fn is_producer_idle(&self) -> bool {
        self.producer.pending.is_empty()
            && self.producer.metadata.unreachable_since().is_none()
            && !self.has_sizes()
    }

    #[inline]
    pub(super) fn has_rebalance(&self) -> bool {
        !self.group.groups.is_empty() && self.groups().any(GroupStatus::is_rebalancing)
    }

    /// More happens in such a step where a write can fail, where a leader changes its ISR in ZooKeeper at once, and where
    /// `settle` has controllers, transactions or an outbox to poll.
    fn kind_of_replication(&self) -> StepKind {
        let is_plain = self.hosts.faults.is_empty()
            && !self.is_remote_storage_down()
            && self.kafka().isr_change() != IsrChange::ZooKeeperWrite
            && self.quorum.voters.is_empty()
            && !self.has_rebalance()
            && self.group.publisher.outbox.is_empty()
            && !self.ledger.has_transactions();
        if is_plain { StepKind::Replication } else { StepKind::Other }
    }
}
