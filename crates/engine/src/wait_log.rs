//! How long records have waited for a group, or for the consumer that has no group. Values only.

use highwater_protocol::lag::Millis;
use highwater_protocol::{Offset, PartitionId, RecordId};

use crate::clock::RunTime;
use crate::table::SmallMap;

/// An application that reads records.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(crate) enum Subscriber {
    /// The consumer that has no group.
    Consumer,
    /// The group with this index.
    Group(usize),
}

/// A record that a subscriber has processed for the first time, or has sent to its dead letter queue.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct FinishedRecord {
    pub(crate) partition: PartitionId,
    pub(crate) offset: Offset,
    pub(crate) record: RecordId,
    /// The time from `send` to the start of the attempt that finished the record.
    pub(crate) wait: Millis,
    /// The time of the nodes' clock at which that attempt ended.
    pub(crate) finished_at: Millis,
}

/// The waits of one subscriber.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct WaitLog {
    /// When the subscriber was created, on both clocks. An older record waits for it from then on.
    pub(crate) created_at: (Millis, RunTime),
    /// The finished records, in the order in which they were finished.
    pub(crate) finished: Vec<FinishedRecord>,
    /// The longest wait of the bytes that were read from the middle of a record, which retention may delete before it is finished.
    pub(crate) longest_in_part: Millis,
    /// For each partition, the nodes' time at the last skip during which the subscriber got none of its records.
    pub(crate) stalled_skips: SmallMap<PartitionId, Millis>,
}
