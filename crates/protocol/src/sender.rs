//! The order in which a producer sends the batches of one partition.

mod sequences;

pub use sequences::{BatchFailure, OutOfOrder, PartitionSequences};

use crate::error::ErrorCode;
use crate::ids::LeaderEpoch;
use crate::lag::Millis;
use crate::produce::Acks;
use crate::version::KafkaVersion;

/// Default of `max.in.flight.requests.per.connection`, and its maximum with idempotence.
pub const MAX_IN_FLIGHT: usize = 5;

/// Whether a producer that leaves `enable.idempotence` unset is idempotent. It needs `acks=all`, and brokers
/// of 0.11 or later (KIP-98). Source: `ProducerConfig.postProcessAndValidateIdempotenceConfigs`.
#[must_use]
pub fn is_idempotent_by_default(acks: Acks, kafka: impl Into<KafkaVersion>) -> bool {
    acks == Acks::All && kafka.into().has_transactions()
}

/// Whether a producer with `enable.idempotence=true` starts. Source: `ProducerConfig.postProcessAndValidateIdempotenceConfigs`.
#[doc(hidden)]
#[must_use]
pub fn allows_idempotence(acks: Acks, retries: Option<u32>) -> bool {
    acks == Acks::All && retries != Some(0)
}

/// The error of a send in a transaction that has failed with `first`. Only a fenced producer is told the cause again.
/// Source: `TransactionManager.maybeFailWithError`.
#[doc(hidden)]
#[must_use]
pub fn error_of_later_send(first: ErrorCode) -> ErrorCode {
    match first {
        ErrorCode::InvalidProducerEpoch | ErrorCode::ProducerFenced => first,
        _ => ErrorCode::OperationNotAttempted,
    }
}

/// The least `delivery.timeout.ms`. The producer raises the default to it, and does not start if a lower value is set.
/// Source: `KafkaProducer.configureDeliveryTimeout`.
#[doc(hidden)]
#[must_use]
pub fn least_delivery_timeout(linger: Millis, request_timeout: Millis) -> Millis {
    linger + request_timeout
}

/// Whether a connection takes another request. Source: `InFlightRequests.canSendMore`.
#[must_use]
pub fn can_send_more(requests: usize, max_in_flight: usize) -> bool {
    requests < max_in_flight
}

/// Whether a partition waits for its batch in flight, even if its leader has changed.
/// Source: `Sender.guaranteeMessageOrder`.
#[must_use]
pub fn is_muted(batches_in_flight: usize, max_in_flight: usize) -> bool {
    max_in_flight == 1 && batches_in_flight > 0
}

/// Where a failed batch returns to in a queue that has `older` batches from before it. Without idempotence that is
/// the head, so batches that fail together are retried in reverse order. Source: `RecordAccumulator.reenqueue`.
#[must_use]
pub fn retry_position(is_idempotent: bool, older: usize) -> usize {
    if is_idempotent { older } else { 0 }
}

/// Whether a retry skips its backoff, because the leader epoch has grown since the attempt (KIP-951).
/// Source: `RecordAccumulator.shouldBackoff`, `ProducerBatch.maybeUpdateLeaderEpoch`.
#[must_use]
pub fn skips_backoff(
    attempted: LeaderEpoch,
    known: LeaderEpoch,
    kafka: impl Into<KafkaVersion>,
) -> bool {
    kafka.into().names_leader_in_errors() && attempted < known
}

/// Whether a stalled leader leaves a request unanswered for `request.timeout.ms`. A broker reads one request of a
/// connection at a time, so it times out the first itself, and the producer times out the second.
/// Source: `SocketServer.Processor.processCompletedReceives`, `NetworkClient.handleTimedOutRequests`.
#[must_use]
pub fn stall_closes_connection(in_flight: usize) -> bool {
    in_flight > 1
}
