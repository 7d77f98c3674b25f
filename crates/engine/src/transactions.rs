//! Transactions: which records belong to one, and how it ends. Values only; `cluster/transactions.rs` is the coordinator.

mod log;

pub use log::{EndedBy, TransactionLog};

use std::rc::Rc;

use highwater_protocol::lag::Millis;
use highwater_protocol::{BrokerId, PartitionId, ProducerId};

use crate::ids::BatchId;
use crate::table::SmallSet;

pub use crate::ids::TransactionId;

impl TransactionId {
    /// The producer whose transaction it is.
    pub(crate) fn producer(self) -> ProducerId {
        ProducerId(1_000 + u32::from(self.0))
    }
}

/// How a transaction ends.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum TransactionEnd {
    /// Its records count.
    Commit,
    /// They don't.
    Abort,
}

impl TransactionEnd {
    /// The word that scenarios use.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            TransactionEnd::Commit => "commit",
            TransactionEnd::Abort => "abort",
        }
    }
}

/// What a batch has to do with transactions.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub enum TransactionPart {
    /// Nothing.
    #[default]
    None,
    /// It belongs to this one.
    Of(TransactionId),
    /// It is the marker that ends this one in a partition.
    Marker(TransactionId, TransactionEnd),
}

/// A transaction as its producer knows it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Transaction {
    /// Its name.
    pub name: Rc<str>,
    /// The partitions that it wrote to.
    pub partitions: SmallSet<PartitionId>,
    /// How it was ended.
    pub ended: Option<TransactionEnd>,
}

/// What the transaction coordinator has yet to do.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct TransactionCoordinator {
    /// Commits and aborts that wait for the producer's incomplete batches.
    pub(crate) ending: Vec<(TransactionId, TransactionEnd)>,
    pub(crate) markers: Vec<PendingMarker>,
    /// Whether an event has said that it can't write to `__transaction_state`.
    pub(crate) has_reported_shortage: bool,
}

impl TransactionCoordinator {
    /// Whether it has no marker that it can send.
    pub(crate) fn is_idle(&self) -> bool {
        self.markers.iter().all(|marker| marker.state == MarkerState::Queued)
    }
}

/// A marker that has not been acknowledged.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct PendingMarker {
    pub(crate) transaction: TransactionId,
    pub(crate) batch: BatchId,
    pub(crate) attempt: u32,
    pub(crate) state: MarkerState,
}

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) enum MarkerState {
    /// It waits for a reachable leader.
    Queued,
    Sent {
        from: BrokerId,
        to: BrokerId,
        expires: Millis,
    },
    Backoff(Millis),
}

/// What the marker of a transaction is called; of several, each has a number.
pub(crate) fn marker_name(name: &str, end: TransactionEnd, number: usize) -> Rc<str> {
    match number {
        0 => format!("{name}-{}", end.name()).into(),
        _ => format!("{name}-{}-{number}", end.name()).into(),
    }
}
