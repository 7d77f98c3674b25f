//! When appended records reach the disk. By default Kafka leaves that to the operating system, except for a segment
//! that it rolls (`UnifiedLog.roll`).

use crate::ids::Offset;
use crate::lag::Millis;

/// Linux's default of `vm.dirty_expire_centisecs`, in ms.
const DIRTY_EXPIRE: Millis = 30_000;
/// Linux's default of `vm.dirty_writeback_centisecs`, in ms.
const WRITEBACK_INTERVAL: Millis = 5_000;

/// When Linux writes back a file that has been dirty since `since`: the whole file, at the first run of the flusher
/// after it has expired. Memory pressure can only make that sooner. Source: `wb_check_old_data_flush`.
#[must_use]
pub fn writeback_at(since: Millis) -> Millis {
    (since + DIRTY_EXPIRE).next_multiple_of(WRITEBACK_INTERVAL)
}

/// When a topic makes its brokers flush.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct FlushPolicy {
    /// `flush.messages`
    pub messages: Option<u32>,
    /// `flush.ms`. Only the task of `log.flush.scheduler.interval.ms` reads it, which never runs by default.
    pub interval: Option<Millis>,
}

impl FlushPolicy {
    /// Whether an append is followed by a flush. Source: `UnifiedLog.append`.
    #[must_use]
    pub fn is_due_by_count(self, unflushed: u32) -> bool {
        self.messages.is_some_and(|limit| unflushed >= limit)
    }

    /// Whether the scheduled task flushes a log. Source: `LogManager.flushDirtyLogs`.
    #[must_use]
    pub fn is_due_by_time(self, since_last_flush: Millis) -> bool {
        self.interval.is_some_and(|limit| since_last_flush >= limit)
    }
}

/// Where a roll flushes up to, if the new segment would begin with the record at this position of its batch. Kafka rolls
/// before a batch, never within one. Source: `UnifiedLog.maybeRoll`.
#[doc(hidden)]
#[must_use]
pub fn roll_offset(base: Offset, position_in_batch: u32) -> Offset {
    Offset(base.0.saturating_sub(position_in_batch))
}
