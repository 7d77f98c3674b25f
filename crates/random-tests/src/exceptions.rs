//! The known exceptions: where Highwater lacks a property that it should have, and why.

use highwater_protocol::KafkaVersion;
use highwater_protocol::producer_state::NumberedBatch;

/// Duplicates under idempotence: a producer that bumps its epoch renumbers its batches in flight, so a leader
/// that already has one of them appends it again. The generations assume that a broker handles the requests of a
/// connection side by side, which lets a later batch be appended while an earlier one fails.
pub(crate) fn is_renumbered(
    kafka: KafkaVersion,
    earlier: NumberedBatch,
    later: NumberedBatch,
) -> bool {
    !kafka.reads_one_request_at_a_time() && earlier.epoch != later.epoch
}
