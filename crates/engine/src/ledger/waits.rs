//! The time from a record's `send` to its processing.

use highwater_protocol::lag::Millis;
use highwater_protocol::{PartitionId, RecordId};

use super::Ledger;
use super::measures::send_time;
use crate::reads::ReadBefore;
use crate::wait_log::{Subscriber, WaitLog};

impl Ledger {
    /// Records wait for this subscriber from now on. A consumer that replaces another one continues its log.
    pub(crate) fn subscribe(&mut self, subscriber: Subscriber, now: Millis) {
        self.wait_log_mut(subscriber).created_at = (now, self.clock.present(now));
    }

    /// The subscriber of a group's member, or the consumer that has no group.
    pub(crate) fn subscriber(&self, member: Option<u8>) -> Subscriber {
        member.map_or(Subscriber::Consumer, |id| Subscriber::Group(self.outside.group_of(id)))
    }

    pub(crate) fn wait_log_mut(&mut self, subscriber: Subscriber) -> &mut WaitLog {
        self.waits.get_or_insert_with(subscriber, WaitLog::default)
    }

    /// The nodes' time at which the application first passed a record to `send`; 0 for a preloaded record.
    #[doc(hidden)]
    #[must_use]
    pub fn sent_at(&self, record: RecordId) -> Millis {
        if let Some(time) = self.first_send_times.get(&record) {
            *time
        } else if let Some((id, index)) = self.batch_of(record)
            && let Some(times) = self.send_times.get(&id)
        {
            send_time(self.batch(id), *times, index)
        } else {
            0
        }
    }

    /// The nodes' time at which the high watermark first passed a record's batch.
    pub(crate) fn committed_at(&self, record: RecordId) -> Option<Millis> {
        self.batch(self.batch_of(record)?.0).committed_at
    }

    /// How long a record has waited for a subscriber so far. Skipped time counts only if the subscriber got no records
    /// in it, because a skip also holds the records that are in flight to a subscriber that keeps up. Of a record
    /// that it has begun to read, the next byte counts.
    pub(crate) fn wait_so_far(
        &self,
        subscriber: Subscriber,
        partition: PartitionId,
        record: RecordId,
        before: ReadBefore,
        now: Millis,
    ) -> Millis {
        let Some(log) = self.waits.get(&subscriber) else { return 0 };
        let since = self.sent_at(record).max(log.created_at.0);
        let played = now.saturating_sub(since);
        let Some(&skipped_at) = log.stalled_skips.get(&partition).filter(|skip| since <= **skip)
        else {
            return played;
        };
        // A skip dates the newest records of a load after itself. It spares the position of a group, but not that of
        // the consumer.
        let is_dated = self.size_of(record) > 0
            && (subscriber != Subscriber::Consumer
                || before.bytes > 0
                || self.committed_at(record).is_none_or(|commit| skipped_at < commit));
        let written_at = match self.sizes.time_of(record, before.bytes) {
            Some(next_byte) if is_dated => next_byte,
            _ => self.clock.run_time(since),
        };
        let wait = (self.clock.present(now) - before.ago).since(written_at.max(log.created_at.1));
        if before.bytes > 0 { wait.max(before.longest_wait) } else { played.max(wait) }
    }
}
