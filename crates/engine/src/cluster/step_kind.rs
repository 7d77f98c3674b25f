//! Tells the steps that only move records from those that can change availability.

use highwater_protocol::generation::IsrChange;

use super::Cluster;
use crate::effects::{BrokerTimer, Timer};
use crate::network::Message;

/// What a step can have changed.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum StepKind {
    /// A broker appended or replicated records. Processes, links, disks, metadata, settings, leaders, committed ISRs and
    /// the state of every client and consumer group are as before, and the ledger has no new batch.
    Replication,
    /// Anything.
    Other,
}

impl Cluster {
    pub(super) fn kind_of_delivery(&self, message: &Message) -> StepKind {
        match message {
            Message::Produce { .. } | Message::Fetch(_) | Message::FetchAnswer(_) => {
                self.kind_of_replication()
            }
            _ => StepKind::Other,
        }
    }

    pub(super) fn kind_of_timer(&self, timer: Timer) -> StepKind {
        let Timer::Broker { timer, .. } = timer else { return StepKind::Other };
        match timer {
            BrokerTimer::ParkedExpiry(_)
            | BrokerTimer::ProduceExpiry
            | BrokerTimer::FetchAgain
            | BrokerTimer::ShrinkCheck
            | BrokerTimer::Checkpoint => self.kind_of_replication(),
            _ => StepKind::Other,
        }
    }

    /// More happens in such a step where a write can fail, where a leader changes its ISR in ZooKeeper at once, and where
    /// `settle` has controllers, coordinators or an outbox to poll.
    fn kind_of_replication(&self) -> StepKind {
        let is_plain = self.hosts.faults.is_empty()
            && !self.is_remote_storage_down()
            && self.kafka().isr_change() != IsrChange::ZooKeeperWrite
            && self.quorum.voters.is_empty()
            && self.group.0.groups.is_empty()
            && self.group.0.publisher.outbox.is_empty()
            && !self.ledger.has_transactions();
        if is_plain { StepKind::Replication } else { StepKind::Other }
    }
}
