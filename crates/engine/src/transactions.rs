//! Transactions as far as readers see them: which records belong to one, and how it ends. Values only.
//!
//! Each transaction has a producer of its own and happens once. The coordinator is no broker here: it always runs, its
//! markers travel as writes of the producer that are tried for ever, and it aborts what is left open.

use std::rc::Rc;

use highwater_protocol::{PartitionId, ProducerId};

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

/// What the marker of a transaction is called; of several, each has a number.
pub(crate) fn marker_name(name: &str, end: TransactionEnd, number: usize) -> Rc<str> {
    match number {
        0 => format!("{name}-{}", end.name()).into(),
        _ => format!("{name}-{}-{number}", end.name()).into(),
    }
}

/// Former name of [`TransactionPart`].
#[deprecated(note = "use `TransactionPart`")]
pub type Part = TransactionPart;
