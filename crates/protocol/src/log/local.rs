//! The part of a tiered log that is on the broker's disk.
//!
//! The entries before it stay in the log, and stand for the remote segments that its epoch cache refers to.

use super::{Entries, ReplicaLog};
use crate::Offset;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct LocalPart {
    start: Offset,
    /// Where local retention last rolled the active segment.
    rolled_at: Offset,
    /// How many offsets before the log start offset were dropped although retention had not reached them.
    dropped: u32,
}

#[doc(hidden)]
impl ReplicaLog {
    /// The first offset on the broker's disk.
    #[inline]
    #[must_use]
    pub fn local_start(&self) -> Offset {
        self.local.start.max(self.start)
    }

    /// Whether an offset can only be read from remote storage.
    #[inline]
    #[must_use]
    pub fn is_remote(&self, offset: Offset) -> bool {
        offset < self.local.start && self.start <= offset
    }

    /// Deletes local segments that are uploaded.
    pub fn raise_local_start(&mut self, to: Offset) {
        self.local.start = self.local.start.max(to.min(self.high_watermark));
        self.flush_to(self.local.start);
    }

    /// Closes the active segment, so that it can be uploaded.
    pub fn roll(&mut self) {
        self.local.rolled_at = self.end();
        self.flush();
    }

    /// The offset from which segments are rolled by size.
    #[inline]
    #[must_use]
    pub fn rolled_at(&self) -> Offset {
        self.local.rolled_at.max(self.local_start())
    }

    /// How far retention and administrators have deleted. Records between it and the log start offset were dropped.
    #[must_use]
    pub fn retention_start(&self) -> Offset {
        Offset(self.start.0.saturating_sub(self.local.dropped))
    }

    /// Notes that the records before an offset were deleted on purpose.
    #[inline]
    pub(crate) fn note_deleted(&mut self, to: Offset) {
        self.local.dropped = self.local.dropped.min(self.start.0.saturating_sub(to.0));
    }

    /// Starts the log later, because the remote segments before that are gone.
    pub(crate) fn drop_before(&mut self, start: Offset) {
        let retained = self.retention_start();
        if self.raise_start(start).is_ok() {
            self.local.dropped = self.start.0 - retained.0;
        }
    }

    /// A truncation below the local start empties the log and its epoch cache, and makes the new end its log start offset.
    /// So the replica no longer refers to the remote segments before it. Source: `UnifiedLog.truncateTo` (4.3).
    pub(super) fn truncate_local_part(&mut self, end: Offset) -> Option<Entries> {
        self.local.rolled_at = self.local.rolled_at.min(end);
        let dropped = end.0.saturating_sub(self.retention_start().0);
        self.local.dropped = self.local.dropped.min(dropped);
        (end < self.local.start).then(|| {
            let entries = self.truncate_fully_and_start_at(end);
            self.local.dropped = dropped;
            entries
        })
    }
}
