//! The known exceptions: where Highwater lacks a property that it should have, and why.

use highwater_protocol::producer_state::NumberedBatch;

/// Duplicates under idempotence: a producer that bumps its epoch renumbers its batches in flight, so a leader
/// that already has one of them appends it again.
pub(crate) fn is_renumbered(earlier: NumberedBatch, later: NumberedBatch) -> bool {
    earlier.epoch != later.epoch
}
