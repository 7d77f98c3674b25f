//! How far a consumer has come in records that have sizes. `cluster/reads.rs` sets its rate.
//!
//! A consumer that is behind moves through the bytes of a log at the rate that its processing and its broker allow. A
//! fetch returns a record once all but one poll of it has been read, and the member takes time only for that rest.

use std::mem::take;

use highwater_protocol::bandwidth::{Flow, LimitedBy, time_for};
use highwater_protocol::lag::Millis;
use highwater_protocol::log::Entry;
use highwater_protocol::{Offset, PartitionId, RecordId};

use crate::sizes::Sizes;
use crate::wait_log::Subscriber;

/// Why a consumer does not read faster.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ReadLimit {
    /// The time that it takes for each record.
    Processing,
    /// That time makes a full poll take longer than `max.poll.interval.ms`. Each poll is then simulated.
    PollInterval,
    Broker(LimitedBy),
}

/// A consumer's fetches of one partition, and the rate that its processing allows.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct ReadDemand {
    pub(crate) subscriber: Subscriber,
    pub(crate) partition: PartitionId,
    pub(crate) flow: Flow,
    /// The rate at which the partition is written.
    pub(crate) write_rate: u64,
    pub(crate) limit: Option<ReadLimit>,
    /// The bytes that a consumer without a limit can have left to read.
    pub(crate) usual_backlog: u64,
    /// The bytes of one poll; 0 if processing takes no time.
    pub(crate) poll: u64,
}

/// The reads of one partition by a group or by the consumer.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Read {
    /// The next entry that the application gets, and its record if the leader has one.
    pub(crate) offset: Offset,
    pub(crate) next: Option<RecordId>,
    /// The bytes from there on that have been read. It is negative while a poll is being processed.
    pub(crate) ahead: i64,
    /// The part of them that retention deleted first.
    pub(crate) missed: u64,
    /// How many bytes beyond those a fetch may return.
    pub(crate) lead: u64,
    /// Bytes per second, while there is a limit.
    pub(crate) rate: u64,
    pub(crate) write_rate: u64,
    /// `None` if the consumer keeps up, or does not read.
    pub(crate) limit: Option<ReadLimit>,
    /// Whether retention has deleted its position, which is inside the log's first record.
    pub(crate) is_out_of_range: bool,
    /// The longest that any of the bytes in `ahead` has waited.
    pub(crate) longest_wait: Millis,
    /// The `offset` and `ahead` of the last poll that had to be repeated. Its records count as processed twice only once.
    pub(crate) repeated_at: Option<(Offset, i64)>,
}

/// What had been read of a record before it was polled.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct ReadBefore {
    pub(crate) bytes: u64,
    /// The part of them that retention deleted first.
    pub(crate) missed: u64,
    /// How long ago the last of them was read.
    pub(crate) ago: Millis,
    pub(crate) longest_wait: Millis,
}

impl Read {
    /// How many of the entries from an offset on a fetch may return.
    pub(crate) fn fetchable(&self, offset: Offset, entries: &[Entry], sizes: &Sizes) -> u32 {
        let ahead = if offset == self.offset { self.ahead } else { 0 };
        sizes.count_within(entries.iter(), self.lead.saturating_add_signed(ahead))
    }

    /// The bytes that have been read of the next record.
    pub(crate) fn progress(&self, record: RecordId) -> u64 {
        if self.next == Some(record) { self.ahead.max(0).cast_unsigned() } else { 0 }
    }

    /// The application gets the record at an offset.
    pub(crate) fn poll(&mut self, offset: Offset, size: u64) -> ReadBefore {
        if offset != self.offset {
            (self.ahead, self.missed) = (0, 0);
        }
        let bytes = size.min(self.ahead.max(0).cast_unsigned());
        self.ahead -= size.cast_signed();
        let ago = time_for(self.ahead.max(0).cast_unsigned(), self.rate).unwrap_or(0);
        if matches!(self.limit, None | Some(ReadLimit::PollInterval)) {
            self.ahead = self.ahead.max(0);
        }
        (self.offset, self.next) = (offset.next(), None);
        let (missed, longest_wait) = (take(&mut self.missed), take(&mut self.longest_wait));
        ReadBefore { bytes, missed, ago, longest_wait }
    }
}
