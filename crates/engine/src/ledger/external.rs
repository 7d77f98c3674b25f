//! The writes of a client that is simulated outside the cluster.

use super::{Append, Ledger};
use crate::ids::BatchId;
use crate::table::SmallMap;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct ExternalWrites {
    batches: SmallMap<BatchId, ()>,
    /// The responses that it has yet to take: batch, attempt, and the append if it succeeded.
    pub(crate) responses: Vec<(BatchId, u32, Option<Append>)>,
}

#[doc(hidden)]
impl Ledger {
    /// Whether a batch was written by none of the cluster's own clients.
    #[inline]
    #[must_use]
    pub fn is_external(&self, batch: BatchId) -> bool {
        self.external.batches.contains_key(&batch)
    }

    pub(crate) fn mark_external(&mut self, batch: BatchId) {
        self.external.batches.insert(batch, ());
    }
}
