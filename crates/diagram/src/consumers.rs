//! What the consumers' lanes show.

use std::rc::Rc;

use highwater_engine::Node;
use highwater_engine::capacity::Amount;
use highwater_engine::table::SmallMap;

/// What a consumer has done with a record.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Work {
    Polled,
    Processed,
    /// The group has now processed the record so many times.
    Repeated(u32),
    /// The group has moved past the record, and will never process it.
    Skipped,
    /// The record's transaction was aborted, so a `read_committed` consumer does not get it.
    Filtered,
    /// So many attempts have failed.
    Failed(u32),
    DeadLetter,
    /// The consumer has read this record, and the log no longer has it at that offset.
    Vanished(Rc<str>),
}

#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WorkMark {
    pub consumer: Node,
    pub partition: u16,
    pub offset: u32,
    pub work: Work,
}

/// How a member got its position.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Start {
    Assigned(u32),
    Reset(u32),
}

/// Why the consumer without a group gets no further records, although the leader has some.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum ReadLimit {
    LastStable(u32),
    HighWatermark(u32),
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Consumers {
    pub marks: Vec<WorkMark>,
    /// The index of each member's group.
    pub(crate) groups: SmallMap<u8, usize>,
    /// The lag by the index of a group and by partition.
    pub(crate) lags: SmallMap<(usize, u16), Amount>,
    /// The members that have got a position since the previous moment.
    pub(crate) starts: SmallMap<(u8, u16), Start>,
    /// The members that a rebalance waits for, each with the index of its group.
    pub(crate) awaited: Vec<(usize, u8)>,
    pub(crate) crashed: Vec<u8>,
    pub(crate) slow: Vec<u8>,
    pub(crate) read_limit: Option<ReadLimit>,
    /// The `isolation.level` of the consumer without a group, in a run with transactions.
    pub(crate) isolation: Option<&'static str>,
}
