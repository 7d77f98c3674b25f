//! What happens to an application while `send()` blocks. Each of its producers has one thread, which skips the writes
//! that fall due meanwhile, unless their source keeps them.

use highwater_protocol::bandwidth::{bytes_in, time_for};
use highwater_protocol::keyless::scaled;
use highwater_protocol::lag::Millis;

use super::Source;
use crate::shortfall::{BlockCause, Shortfall};

/// How much of `buffer.memory` the producers use for writes that have to wait.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct BufferUse {
    /// The bytes of those writes.
    pub bytes: u64,
    /// The memory of all producers; `None` if they are so many that it never fills.
    pub memory: Option<u64>,
    /// Why `send()` has blocked, until all partitions take their writes again.
    pub blocked_by: Option<BlockCause>,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Blocking {
    pub(crate) buffer: BufferUse,
    /// The time of the run at which writes began to wait, while some do.
    pub(crate) waits_since: Option<Millis>,
    /// For how long the present call has been blocked.
    call_time: Millis,
    /// The skipped time in which calls were blocked.
    skipped: Millis,
    /// For how long a write holds its memory.
    pub(crate) timeout: Millis,
    /// The bytes that are due, and that the application has yet to write.
    pub(crate) backlog: u64,
}

impl Blocking {
    pub(crate) fn has_blocked(&self) -> bool {
        self.buffer.blocked_by.is_some()
    }

    pub(crate) fn take_backlog(&mut self, most: u64) -> u64 {
        let taken = self.backlog.min(most);
        self.backlog -= taken;
        taken
    }

    pub(crate) fn end_call(&mut self) {
        self.call_time = 0;
    }
}

impl Source {
    /// During an outage, the buffer fills again in the round after its writes have expired.
    pub(crate) fn cycle(&self) -> Option<Millis> {
        let Blocking { buffer, timeout, .. } = self.blocking;
        let cycle = timeout.checked_add(self.interval())?.checked_next_multiple_of(1_000)?;
        (buffer.blocked_by == Some(BlockCause::Outage)).then_some(cycle)
    }

    /// Counts the writes that fell due during a time in which `send()` was blocked. Returns whether a call has timed out.
    pub(crate) fn count_blocked(
        &mut self,
        bytes: u64,
        time: Millis,
        max_block: Millis,
        shortfall: &mut Shortfall,
    ) -> bool {
        let waited = self.blocking.call_time + time;
        self.blocking.call_time = waited.checked_rem(max_block).unwrap_or(0);
        self.count_refused(bytes, waited.checked_div(max_block), shortfall)
    }

    /// Counts what the application can't write during a skip. Its memory is freed once in each `delivery.timeout.ms`.
    pub(crate) fn skip(&mut self, time: Millis, max_block: Millis, shortfall: &mut Shortfall) {
        let refused = self.steady_rate() - self.accepted_rate();
        let blocked_in = |time| scaled(time, refused, self.steady_rate());
        let Some(cause) = self.blocking.buffer.blocked_by else { return };
        let calls_in = |time: Millis| match (cause, self.cycle()) {
            (BlockCause::SlowReplica | BlockCause::Ack, _) => 0,
            (_, Some(cycle)) => time / cycle * (blocked_in(cycle) / max_block),
            (_, None) => time / max_block,
        };
        // A skip has several parts, and each can be shorter than a call.
        let earlier = self.blocking.skipped;
        let calls = (max_block > 0 || cause == BlockCause::Ack)
            .then(|| calls_in(earlier + time) - calls_in(earlier));
        shortfall.blocked += calls.map_or(0, |_| blocked_in(time));
        self.count_refused(bytes_in(refused, time), calls, shortfall);
        self.blocking.skipped += time;
    }

    /// Each producer fails one record for each call that times out. Without a `max.block.ms`, every write fails at once.
    pub(crate) fn count_refused(
        &mut self,
        bytes: u64,
        calls: Option<u64>,
        shortfall: &mut Shortfall,
    ) -> bool {
        let one_each = u64::from(self.pipeline.producers.count) * self.plan.record_bytes();
        let unsent =
            if self.waits { &mut self.blocking.backlog } else { &mut shortfall.never_sent };
        *unsent += bytes;
        let failed = calls.map_or(bytes, |calls| calls * one_each).min(*unsent);
        *unsent -= failed;
        if self.waits {
            let wait = time_for(self.blocking.backlog, self.plan.byte_rate()).unwrap_or(0);
            shortfall.source_wait = shortfall.source_wait.max(wait);
        }
        shortfall.timed_out += failed;
        shortfall.timeouts += failed.div_ceil(self.plan.record_bytes());
        failed > 0
    }
}
