//! What one group's application has done outside Kafka.

use std::collections::VecDeque;
use std::rc::Rc;

use highwater_protocol::lag::Millis;
use highwater_protocol::{Offset, PartitionId, RecordId};

use crate::table::{SmallMap, SmallSet};

/// The period over which rates are measured.
pub const RATE_WINDOW: Millis = 5_000;

/// The record with the current value of each key.
pub type KeyValues = SmallMap<Rc<str>, RecordId>;

/// A copy of the source's state.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct SourceSnapshot {
    /// The values.
    pub values: KeyValues,
    /// The first offset of each partition that it does not include.
    pub offsets: SmallMap<PartitionId, Offset>,
    pub(crate) includes: Vec<RecordId>,
}

/// How a member came to give up a partition.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Handover {
    /// It still owned the partition, and could commit (`onPartitionsRevoked`).
    Revoked,
    /// It was no longer in the group (`onPartitionsLost`).
    Lost,
}

/// The results of a group's work.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Processing {
    pub(crate) done: SmallMap<RecordId, u32>,
    /// What was left out of a record with a size when it was processed for the first time, the second, and so on.
    pub(crate) missed_bytes: SmallMap<(RecordId, u32), u64>,
    /// The bytes that were processed of a record with a size before the group moved elsewhere.
    pub(crate) processed_parts: SmallMap<RecordId, u64>,
    /// The bytes from the middle of such records that are processed again.
    pub(crate) repeated_bytes: u64,
    /// Where the group began to read.
    pub(crate) began: SmallMap<PartitionId, Offset>,
    /// Records in the dead letter queue.
    pub(crate) dead_letters: Vec<RecordId>,
    /// How many thousandths of Kafka's records the group has processed in each partition, until it reaches one that fails.
    pub(crate) before_failure: SmallMap<PartitionId, u64>,
    /// The record with a size that has the failing one.
    pub(crate) failing: SmallMap<PartitionId, RecordId>,
    /// Records whose effect came with a snapshot.
    pub(crate) restored: SmallSet<RecordId>,
    /// When records were finished, back to the start of the rate window.
    pub(crate) finished: VecDeque<(Millis, PartitionId)>,
    /// Redeliveries that the inbox skipped, in order.
    pub deduplicated: Vec<RecordId>,
    /// Late results that were discarded, in order.
    pub discarded: Vec<RecordId>,
    /// How each member last gave up partitions.
    pub handovers: SmallMap<u8, Handover>,
    /// The last processed record of each key, without deleted keys.
    pub cache: KeyValues,
    /// The last snapshot that was taken.
    pub snapshot: Option<Rc<SourceSnapshot>>,
}

impl Processing {
    /// The events whose effect was applied, which is what an inbox holds.
    pub fn events(&self) -> impl DoubleEndedIterator<Item = RecordId> {
        self.done.keys().copied()
    }

    pub(crate) fn times_done(&self, record: RecordId) -> u32 {
        self.done.get(&record).copied().unwrap_or_default()
    }

    /// Counts an effect, and returns how often the record has had it.
    pub(crate) fn note_done(&mut self, record: RecordId) -> u32 {
        let times = self.done.get_or_insert_with(record, Default::default);
        *times += 1;
        *times
    }

    pub(crate) fn note_finished(&mut self, partition: PartitionId, now: Millis) {
        let expired = self.finished.partition_point(|(at, _)| at + RATE_WINDOW <= now);
        self.finished.drain(..expired);
        self.finished.push_back((now, partition));
    }

    /// The group reads a partition from here on.
    pub(crate) fn note_beginning(&mut self, partition: PartitionId, at: Offset) {
        let began = self.began.get_or_insert_with(partition, || at);
        *began = at.min(*began);
    }
}
