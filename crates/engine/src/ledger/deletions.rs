//! The records that were deleted on purpose. A log can't show them once it has been lost.

use std::ops::Range;

use highwater_protocol::log::ReplicaLog;
use highwater_protocol::{Offset, PartitionId, RecordId};

use super::Ledger;

impl Ledger {
    /// Notes that a replica is about to delete the records at these offsets on purpose.
    pub(crate) fn note_deleted(&mut self, log: &ReplicaLog, offsets: impl Iterator<Item = Offset>) {
        let records = offsets.filter_map(|offset| Some((log.entry(offset)?.record, offset)));
        self.deleted_records.extend(records);
    }

    /// Whether retention, compaction or an operator deleted a record at this offset. Such a record can't be lost afterwards,
    /// but a duplicate of it at another offset can.
    pub(crate) fn was_deleted(&self, record: RecordId, offset: Offset) -> bool {
        self.deleted_records.contains(&(record, offset))
    }

    /// How many of these offsets held a record that was deleted on purpose. Where leaders have reused an offset, the
    /// record of the latest one counts.
    pub(crate) fn count_deleted(&self, partition: PartitionId, offsets: Range<Offset>) -> u32 {
        if offsets.is_empty() || self.deleted_records.is_empty() {
            return 0;
        }
        let mut latest = vec![None; (offsets.end.0 - offsets.start.0) as usize];
        for batch in self.batches.iter().filter(|batch| batch.partition == partition) {
            for append in &batch.appends {
                for index in
                    (0..batch.count).filter(|index| offsets.contains(&append.first.plus(*index)))
                {
                    let offset = append.first.plus(index);
                    let is_deleted = self.was_deleted(RecordId(batch.first.0 + index), offset);
                    let known = &mut latest[(offset.0 - offsets.start.0) as usize];
                    *known = Some((append.epoch, append.at, is_deleted)).max(*known);
                }
            }
        }
        latest.iter().flatten().filter(|(.., is_deleted)| *is_deleted).count() as u32
    }
}
