//! The errors that the producer has had in each partition since its last acknowledged write. No decision depends on them.

use highwater_protocol::{ErrorCode, PartitionId};

use crate::table::SmallMap;

/// Why an attempt to write has failed.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum WriteError {
    /// The broker has answered with an error, or the client has put one in the place of its answer.
    Code(ErrorCode),
    /// There is no connection to the leader. Kafka has no error code for a request that was never sent.
    NoConnection,
}

impl WriteError {
    /// The error of an attempt. Only Java's producer reports a broken connection as `NETWORK_EXCEPTION`.
    pub(super) fn new(error: ErrorCode, was_sent: bool, is_java: bool) -> WriteError {
        if error == ErrorCode::NetworkException && !(was_sent && is_java) {
            WriteError::NoConnection
        } else {
            WriteError::Code(error)
        }
    }
}

/// Why the producer gave up on a batch.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum FinalError {
    /// `delivery.timeout.ms` has passed.
    Expired,
    /// `send()` has waited for metadata for `max.block.ms`.
    Blocked,
    /// The error is not retriable, or no retry was left.
    Error(WriteError),
}

/// What has gone wrong in one partition.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct WriteErrors {
    /// The last error that led to a retry.
    pub(crate) retried: Option<WriteError>,
    /// The last error that the application got.
    pub(crate) failed: Option<FinalError>,
}

/// The errors by partition.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct RecentErrors(pub(crate) SmallMap<PartitionId, WriteErrors>);

impl RecentErrors {
    pub(super) fn of(&mut self, partition: PartitionId) -> &mut WriteErrors {
        self.0.get_or_insert_with(partition, WriteErrors::default)
    }

    /// Forgets the errors that said that a partition's leader is unknown or unreachable.
    pub(super) fn on_leader_reached(&mut self, partition: PartitionId) {
        if let Some(errors) = self.0.get_mut(&partition) {
            errors.retried.take_if(|it| {
                matches!(
                    it,
                    WriteError::NoConnection | WriteError::Code(ErrorCode::LeaderNotAvailable)
                )
            });
        }
    }
}
