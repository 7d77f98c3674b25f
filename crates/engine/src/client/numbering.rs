//! Whether the producer is idempotent, and the producer ids that it has used.

use highwater_protocol::ProducerId;

use crate::idempotence::Idempotence;

/// The numbers that the producer gives out.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Numbering {
    /// Whether it gives any.
    pub idempotence: Idempotence,
    /// Whether that was set. Otherwise traffic and client libraries have their own defaults.
    is_set: bool,
    allocated: u32,
}

/// Lower ids belong to transactions.
const FIRST_ID: u32 = 100_000;

impl Numbering {
    pub(crate) fn set(&mut self, idempotence: Idempotence) {
        (self.idempotence, self.is_set) = (idempotence, true);
    }

    /// `enable.idempotence`, if it was set.
    pub(super) fn setting(&self) -> Option<bool> {
        self.is_set.then_some(self.idempotence == Idempotence::On)
    }

    /// An id that no broker has seen.
    pub(super) fn allocate_id(&mut self) -> ProducerId {
        self.allocated += 1;
        ProducerId(FIRST_ID + self.allocated)
    }
}
