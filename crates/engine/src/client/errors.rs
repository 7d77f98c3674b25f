//! The errors that the producer has had in each partition since its last acknowledged write. No decision depends on them.

use std::hash::{Hash, Hasher};

use highwater_protocol::{ErrorCode, PartitionId};

use crate::table::SmallMap;

/// Why the producer gave up on a batch.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum FinalError {
    /// `delivery.timeout.ms` has passed.
    Expired,
    /// The error is not retriable, or no retry was left.
    Error(ErrorCode),
}

/// What has gone wrong in one partition.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub(crate) struct WriteErrors {
    /// The last error that led to a retry.
    pub(crate) retried: Option<ErrorCode>,
    /// The last error that the application got.
    pub(crate) failed: Option<FinalError>,
}

/// The errors by partition. They follow from the events, so a digest omits them.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(crate) struct RecentErrors(pub(crate) SmallMap<PartitionId, WriteErrors>);

impl Hash for RecentErrors {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl RecentErrors {
    pub(super) fn of(&mut self, partition: PartitionId) -> &mut WriteErrors {
        self.0.get_or_insert_with(partition, WriteErrors::default)
    }
}
