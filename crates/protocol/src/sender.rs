//! The order in which a producer with default settings sends the batches of one partition.

use crate::error::ErrorCode;
use crate::generation::Generation;
use crate::produce::Acks;

/// Default of `max.in.flight.requests.per.connection`.
pub const MAX_IN_FLIGHT: usize = 5;

/// Whether a producer that leaves `enable.idempotence` unset is idempotent. It needs `acks=all`, and brokers
/// of 0.11 or later (KIP-98). Source: `ProducerConfig.postProcessAndValidateIdempotenceConfigs`.
#[must_use]
pub fn is_idempotent_by_default(acks: Acks, generation: Generation) -> bool {
    acks == Acks::All && generation.has_transactions()
}

/// Whether the first queued batch may be sent. An idempotent retry waits until every earlier batch is complete.
/// Source: `InFlightRequests.canSendMore`, `RecordAccumulator.shouldStopDrainBatchesForPartition`.
#[must_use]
pub fn may_send(in_flight: usize, is_idempotent_retry: bool, is_oldest: bool) -> bool {
    in_flight < MAX_IN_FLIGHT && (is_oldest || !is_idempotent_retry)
}

/// Whether an error makes the producer bump its epoch and restart its sequence numbers (KIP-360). For any batch
/// but the oldest, a retry of an earlier one will close the gap. Source: `TransactionManager.canRetry`.
#[must_use]
pub fn bumps_epoch(error: ErrorCode, is_oldest: bool) -> bool {
    error == ErrorCode::OutOfOrderSequenceNumber && is_oldest
}

/// Whether a stalled leader leaves a request unanswered for `request.timeout.ms`. A broker reads one request of a
/// connection at a time, so it times out the first itself, and the producer times out the second.
/// Source: `SocketServer.Processor.processCompletedReceives`, `NetworkClient.handleTimedOutRequests`.
#[must_use]
pub fn stall_closes_connection(in_flight: usize) -> bool {
    in_flight > 1
}
