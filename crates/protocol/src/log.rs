//! One replica's log: its records, high watermark, recovery point and leader epoch cache.
//!
//! The log never decides where it is to be cut or how far it is committed; it only does what it
//! is told and keeps `log start <= high watermark <= log end`.

mod local;

use crate::epoch_cache::{AssignRule, EpochCache};
use crate::error::ErrorCode;
use crate::ids::{LeaderEpoch, Offset, RecordId};
use crate::recovery::{self, DiskLog, Shutdown};

/// One record as a log holds it.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Entry {
    /// The leader epoch under which a leader appended it.
    pub epoch: LeaderEpoch,
    /// Which record it is.
    pub record: RecordId,
}

impl Entry {
    /// Whether two logs may have these at the same offset. A gap goes with anything: each copy is cleaned by itself.
    #[must_use]
    pub fn agrees_with(self, other: Entry) -> bool {
        self == other || [self.record, other.record].contains(&RecordId::GAP)
    }
}

/// A run of entries as it travels in a fetch response.
pub type Entries = Vec<Entry>;

/// One replica's log. Source: `UnifiedLog`, `LocalLog`.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct ReplicaLog {
    start: Offset,
    entries: Entries,
    high_watermark: Offset,
    recovery_point: Offset,
    /// How far the operating system has written it back, which Kafka does not know.
    written_back: Offset,
    epochs: EpochCache,
    local: local::LocalPart,
}

/// A high watermark that was asked to pass the log end.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct BeyondLogEnd;

impl ReplicaLog {
    /// A log put together from its parts, as files or a report show them. High watermark, recovery
    /// point and epoch entries that don't fit the records are brought down to them.
    #[must_use]
    pub fn from_parts(
        start: Offset,
        entries: Entries,
        high_watermark: Offset,
        recovery_point: Offset,
        epochs: EpochCache,
    ) -> ReplicaLog {
        let mut log = ReplicaLog {
            start,
            entries,
            high_watermark,
            recovery_point,
            written_back: Offset::ZERO,
            local: local::LocalPart::default(),
            epochs,
        };
        let end = log.end();
        log.high_watermark = high_watermark.clamp(start, end);
        log.recovery_point = recovery_point.min(end);
        log.epochs.truncate_from_end(end.next());
        log
    }

    /// The first readable offset.
    #[must_use]
    pub fn start(&self) -> Offset {
        self.start
    }

    /// LEO: the offset that the next record will get.
    #[must_use]
    pub fn end(&self) -> Offset {
        self.start.plus(self.entries.len() as u32)
    }

    /// HW: the first offset that is not known to be committed.
    #[must_use]
    pub fn high_watermark(&self) -> Offset {
        self.high_watermark
    }

    /// Offsets below it are known to be on disk.
    #[must_use]
    pub fn recovery_point(&self) -> Offset {
        self.recovery_point
    }

    /// Offsets below it survive a power loss: Kafka has flushed them, or the operating system has written them back.
    #[doc(hidden)]
    #[must_use]
    pub fn on_disk(&self) -> Offset {
        self.recovery_point.max(self.written_back)
    }

    /// The leader epoch cache.
    #[must_use]
    pub fn epochs(&self) -> &EpochCache {
        &self.epochs
    }

    /// One entry for each offset from [`ReplicaLog::start`] on, be it a record or a gap.
    #[must_use]
    pub fn entries(&self) -> &[Entry] {
        &self.entries
    }

    /// The record at `offset`.
    #[must_use]
    pub fn entry(&self, offset: Offset) -> Option<Entry> {
        let index = offset.0.checked_sub(self.start.0)?;
        self.entries.get(index as usize).copied().filter(|entry| entry.record != RecordId::GAP)
    }

    /// Whether the log has the offset, and no record there any more.
    #[must_use]
    pub fn has_gap(&self, offset: Offset) -> bool {
        self.start <= offset && offset < self.end() && self.entry(offset).is_none()
    }

    /// Takes records out. All other ones keep their offsets.
    pub fn compact(&mut self, gone: &[Offset]) {
        for offset in gone {
            let place = offset.0.checked_sub(self.start.0);
            if let Some(entry) = place.and_then(|place| self.entries.get_mut(place as usize)) {
                entry.record = RecordId::GAP;
            }
        }
    }

    /// The records of `[from, to)`, as far as the log has them.
    #[must_use]
    pub fn range(&self, from: Offset, to: Offset) -> &[Entry] {
        let low = from.max(self.start).0 - self.start.0;
        let high = to.min(self.end()).0.saturating_sub(self.start.0);
        if high <= low { &[] } else { &self.entries[low as usize..high as usize] }
    }

    /// Appends one record; the high watermark stays. A batch's epoch is offered to the cache.
    pub fn append(&mut self, entry: Entry, rule: AssignRule) {
        self.epochs.assign(entry.epoch, self.end(), rule);
        self.entries.push(entry);
    }

    /// Notes that a leader of `epoch` starts at the log end (no record needed).
    pub fn start_epoch(&mut self, epoch: LeaderEpoch, rule: AssignRule) {
        let end = self.end();
        self.epochs.assign(epoch, end, rule);
    }

    /// Sets the high watermark as a follower does: clamped to the log, and it may go down.
    /// Says whether it changed. Source: `UnifiedLog.updateHighWatermark`.
    pub fn set_high_watermark(&mut self, to: Offset) -> bool {
        let clamped = to.clamp(self.start, self.end());
        let changed = clamped != self.high_watermark;
        self.high_watermark = clamped;
        changed
    }

    /// Raises the high watermark as a leader does: never down. Says whether it moved.
    ///
    /// # Errors
    /// [`BeyondLogEnd`] when `to` is above the log end.
    /// Source: `UnifiedLog.maybeIncrementHighWatermark`.
    pub fn raise_high_watermark(&mut self, to: Offset) -> Result<bool, BeyondLogEnd> {
        if self.end() < to {
            return Err(BeyondLogEnd);
        }
        let moved = self.high_watermark < to;
        self.high_watermark = self.high_watermark.max(to);
        Ok(moved)
    }

    /// Raises the log start; records before it are gone.
    ///
    /// # Errors
    /// `OFFSET_OUT_OF_RANGE` when `to` is above the high watermark.
    /// Source: `UnifiedLog.maybeIncrementLogStartOffset`.
    pub fn raise_start(&mut self, to: Offset) -> Result<(), ErrorCode> {
        if self.high_watermark < to {
            return Err(ErrorCode::OffsetOutOfRange);
        }
        self.note_deleted(to);
        if self.start < to {
            self.entries.drain(..(to.0 - self.start.0) as usize);
            self.start = to;
            self.epochs.truncate_from_start(to);
            self.recovery_point = self.recovery_point.max(to);
        }
        Ok(())
    }

    /// Cuts the log so that it ends at `end`; returns what was cut, in offset order.
    ///
    /// At or beyond the log end no record goes, but an epoch entry without records does. Cutting
    /// below the high watermark is allowed and takes it down. Source: `UnifiedLog.truncateTo`.
    pub fn truncate_to(&mut self, end: Offset) -> Entries {
        let old_end = self.end();
        if old_end <= end {
            self.epochs.truncate_from_end(old_end);
            return Entries::new();
        }
        if let Some(all) = self.truncate_local_part(end) {
            return all;
        }
        let keep = end.0.saturating_sub(self.start.0) as usize;
        let cut = self.entries.drain(keep..).collect();
        self.start = self.start.min(end);
        self.recovery_point = self.recovery_point.min(end);
        self.written_back = self.written_back.min(end);
        self.epochs.truncate_from_end(end);
        self.high_watermark = self.high_watermark.min(end);
        cut
    }

    /// Drops everything and starts empty at `offset`. Source: `truncateFullyAndStartAt`.
    pub fn truncate_fully_and_start_at(&mut self, offset: Offset) -> Entries {
        let cut = std::mem::take(&mut self.entries);
        self.start = offset;
        self.high_watermark = offset;
        self.recovery_point = self.recovery_point.min(offset);
        self.written_back = self.written_back.min(offset);
        self.epochs.clear();
        self.local = local::LocalPart::default();
        cut
    }

    /// Writes everything to disk: the recovery point becomes the log end.
    pub fn flush(&mut self) {
        self.recovery_point = self.end();
    }

    /// Flushes the offsets below `end`, as when a segment rolls.
    #[doc(hidden)]
    pub fn flush_to(&mut self, end: Offset) {
        self.recovery_point = self.recovery_point.max(end.min(self.end()));
    }

    /// The operating system writes everything to disk. The recovery point stays.
    #[doc(hidden)]
    pub fn write_back(&mut self) {
        self.written_back = self.end();
    }

    /// Loads the log after its process ended: only disk and page cache are left, and the high watermark is the
    /// checkpointed one, clamped. Source: `LogLoader`, `Partition.createLog`.
    pub fn reload(
        &mut self,
        checkpointed_high_watermark: Offset,
        ended: Shutdown,
        rule: AssignRule,
    ) {
        let disk = DiskLog {
            segments: &[self.start],
            end: self.end(),
            bad: &[],
            checkpointed_start: self.start,
            checkpointed_recovery_point: self.recovery_point,
        };
        let loaded = recovery::load(&disk, ended);
        let checked = loaded.scanned_from.map_or(&[][..], |_| &self.entries);
        let start = self.start;
        let batch = |(index, entry): (usize, &Entry)| (start.plus(index as u32), entry.epoch);
        let batches = checked.iter().enumerate().map(batch);
        recovery::mend_epochs(&mut self.epochs, batches, &loaded, rule);
        self.recovery_point = loaded.recovery_point;
        self.high_watermark = checkpointed_high_watermark.clamp(self.start, self.end());
    }

    /// Replaces the epochs by those of `leader-epoch-checkpoint`. The file is synced on every change, so it can be
    /// ahead of the records until the next [`reload`](Self::reload). Source: `CheckpointFile.write`.
    pub fn restore_epoch_checkpoint(&mut self, checkpoint: EpochCache) {
        self.epochs = checkpoint;
    }

    /// Loses what the page cache held: everything at or above the recovery point and `survived`,
    /// where `survived` is how far the system happened to write back. Returns the lost records.
    pub fn lose_page_cache(&mut self, survived: Offset) -> Entries {
        // The recovery point can be below the log start; the start itself is never lost.
        let end = self.on_disk().max(survived).max(self.start);
        if self.end() <= end { Entries::new() } else { self.truncate_to(end) }
    }
}
