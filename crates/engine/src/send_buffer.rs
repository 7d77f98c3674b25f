//! The bytes that slowed producers hold for a partition. `cluster/backpressure.rs` sets the rate at which they leave.

use std::collections::VecDeque;

use highwater_protocol::backpressure::{Producers, SlowestReplica};
use highwater_protocol::bandwidth::{bytes_in, time_for};
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;

use crate::shortfall::Shortfall;

/// One skip changes the wait in a buffer by at most this time and a quarter.
const WAIT_STEP: Millis = 2_000;

/// How a buffer fills and drains.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct BufferRates {
    /// The bytes per second that the application wants to write.
    pub(crate) offered: u64,
    /// The bytes per second that may leave.
    pub(crate) sent: u64,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct SendBuffer {
    pub(crate) producers: Option<Producers>,
    pub(crate) acks: Acks,
    pub(crate) slowest: Option<SlowestReplica>,
    /// Whether the writes to the leader exceed what it can append, even if it fetched nothing.
    pub(crate) saturates_leader: bool,
    pub(crate) is_limited_by_producers: bool,
    pub(crate) rates: BufferRates,
    /// The bytes per second that the application gets into the buffer, on average.
    pub(crate) inflow: u64,
    /// The time between two records.
    pub(crate) interval: Millis,
    /// The size of the largest record that a follower may still be receiving.
    pub(crate) record_size: u64,
    /// When the next record leaves; `None` before the first write.
    pub(crate) next_at: Option<Millis>,
    /// The delivery timeout, while writes reach it.
    expires_after: Option<Millis>,
    /// The time and the size of each write, oldest first.
    writes: VecDeque<(Millis, u64)>,
    /// The bytes that the last record left behind.
    level: u64,
    /// When that level or the rates last changed.
    changed_at: Millis,
}

impl SendBuffer {
    pub(crate) fn new(acks: Acks) -> SendBuffer {
        SendBuffer {
            producers: None,
            acks,
            slowest: None,
            saturates_leader: false,
            is_limited_by_producers: false,
            rates: BufferRates::default(),
            inflow: 0,
            interval: 0,
            record_size: 0,
            next_at: None,
            expires_after: None,
            writes: VecDeque::new(),
            level: 0,
            changed_at: 0,
        }
    }

    pub(crate) fn bytes(&self) -> u64 {
        self.writes.iter().map(|(_, bytes)| bytes).sum()
    }

    pub(crate) fn is_slowed(&self) -> bool {
        self.rates.sent < self.rates.offered
    }

    /// With `acks=0`, a write that leaves the buffer in time has succeeded, so only the others expire.
    pub(crate) fn expires_every_write(&self) -> bool {
        self.expires_after.is_some() && self.acks != Acks::None
    }

    pub(crate) fn set_rates(&mut self, rates: BufferRates, now: Millis) {
        if self.rates != rates {
            (self.rates, self.changed_at, self.expires_after) = (rates, now, None);
        }
        self.record_size =
            self.record_size.max(bytes_in(rates.offered.max(rates.sent), self.interval));
    }

    /// The bytes per second that leave. A slowed partition can get less than it would take, because another one is slower.
    pub(crate) fn send_rate(&self) -> u64 {
        if self.is_slowed() && self.bytes() <= self.record_size {
            self.rates.sent.min(self.inflow)
        } else {
            self.rates.sent
        }
    }

    pub(crate) fn write(&mut self, bytes: u64, now: Millis) {
        self.writes.push_back((now, bytes));
    }

    /// Drops the writes that have reached the delivery timeout. Source: `RecordAccumulator.expiredBatches`.
    pub(crate) fn expire(&mut self, timeout: Millis, now: Millis, shortfall: &mut Shortfall) {
        let count = self.writes.partition_point(|(at, _)| at + timeout <= now);
        shortfall.expired += self.writes.drain(..count).map(|(_, bytes)| bytes).sum::<u64>();
        let lasts = self.is_slowed() && self.rates.sent < self.inflow;
        self.expires_after =
            (lasts && (count > 0 || self.expires_after == Some(timeout))).then_some(timeout);
    }

    /// Removes the oldest bytes for one record. Returns their size, and the mean time at which they were written.
    pub(crate) fn take(&mut self, most: u64, now: Millis) -> Option<(u64, Millis)> {
        let (mut size, mut times) = (0, 0);
        while size < most
            && let Some((at, bytes)) = self.writes.pop_front()
        {
            let part = bytes.min(most - size);
            size += part;
            times += u128::from(at) * u128::from(part);
            if part < bytes {
                self.writes.push_front((at, bytes - part));
            }
        }
        if self.level != self.bytes() {
            (self.level, self.changed_at) = (self.bytes(), now);
        }
        let mean = times.checked_div(size.into())? as Millis;
        // While writes expire, the oldest one that is left is about to expire too.
        Some((size, self.expires_after.map_or(mean, |timeout| now + 1 - timeout)))
    }

    /// Whether further writes will fare as the last one did.
    pub(crate) fn is_steady(&self) -> bool {
        let BufferRates { offered, sent } = self.rates;
        self.expires_after.is_some()
            || match self.writes.front() {
                Some((oldest, _)) => {
                    sent <= offered
                        && self.inflow <= sent
                        && self.changed_at + self.interval < *oldest
                }
                None => sent == offered || self.is_slowed() && self.inflow <= sent,
            }
    }

    /// For how long the buffer fills or drains before its wait has changed noticeably, or it has filled this `room`.
    /// The nodes' clock has no times before 0, so the wait can't be longer than `now` either.
    pub(crate) fn time_of_steady_change(&self, room: u64, timeout: Millis, now: Millis) -> Millis {
        let (bytes, sent) = (self.bytes(), self.rates.sent);
        let step = bytes / 4 + bytes_in(self.inflow, WAIT_STEP);
        let time = if self.inflow > sent {
            let most = bytes_in(self.inflow, timeout.min(now).saturating_sub(self.interval));
            time_for(step.min(room).min(most.saturating_sub(bytes)), self.inflow - sent)
        } else {
            time_for(step.min(bytes.saturating_sub(2 * self.record_size)), sent - self.inflow)
        };
        time.filter(|_| self.inflow > 0).unwrap_or(0)
    }

    /// Counts the writes that expire in a skipped time, or adds those that stay in the buffer.
    pub(crate) fn skip(&mut self, time: Millis, now: Millis, shortfall: &mut Shortfall) {
        let [written, sent] = [self.inflow, self.rates.sent].map(|rate| bytes_in(rate, time));
        if self.expires_after.is_some() {
            shortfall.expired += written.saturating_sub(sent);
        } else if !self.is_steady() {
            let mut left = (self.bytes() + written).saturating_sub(sent);
            let mut written_at = self.writes.back().map_or(now, |(at, _)| *at);
            self.writes.clear();
            while left > 0 {
                let bytes = left.min(bytes_in(self.inflow, self.interval).max(1));
                self.writes.push_front((written_at, bytes));
                (left, written_at) = (left - bytes, written_at.saturating_sub(self.interval));
            }
        }
    }
}
