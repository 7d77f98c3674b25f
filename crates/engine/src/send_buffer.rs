//! The bytes that slowed producers hold for a partition. `cluster/backpressure.rs` sets the rate at which they leave.

use std::collections::VecDeque;

use highwater_protocol::backpressure::{Producers, SlowestReplica};
use highwater_protocol::bandwidth::{LimitedBy, bytes_in};
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;

/// What slowed producers have failed to write during a run.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Shortfall {
    /// The bytes that reached `delivery.timeout.ms` in a buffer.
    pub expired: u64,
    /// The bytes that did not fit into a buffer, or were in it when the producer crashed.
    pub never_sent: u64,
    /// The rate that all traffic achieved when it was furthest below the offered rate.
    pub achieved_rate: u64,
    /// The offered rate at that time.
    pub offered_rate: u64,
    /// What limited the slowest partition at that time.
    pub limited_by: Option<LimitedBy>,
    /// For how long the producers of some partition were slowed.
    pub time: Millis,
    /// The node time up to which `time` is counted.
    pub(crate) counted_until: Millis,
}

/// How a buffer fills and drains.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct BufferRates {
    /// The bytes per second that the application wants to write.
    pub(crate) offered: u64,
    /// The bytes per second that may leave.
    pub(crate) sent: u64,
    /// The partition's part of `buffer.memory`.
    pub(crate) capacity: u64,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct SendBuffer {
    pub(crate) producers: Option<Producers>,
    pub(crate) acks: Acks,
    pub(crate) slowest: Option<SlowestReplica>,
    pub(crate) rates: BufferRates,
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
            rates: BufferRates::default(),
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

    /// Accepts as much of a write as fits once the next record has left.
    pub(crate) fn write(&mut self, bytes: u64, now: Millis, shortfall: &mut Shortfall) {
        let room = self.rates.capacity + bytes_in(self.rates.sent, self.interval);
        let accepted = bytes.min(room.saturating_sub(self.bytes()));
        self.writes.extend((accepted > 0).then_some((now, accepted)));
        shortfall.never_sent += bytes - accepted;
    }

    /// Drops the writes that have reached the delivery timeout. Source: `RecordAccumulator.expiredBatches`.
    pub(crate) fn expire(&mut self, timeout: Millis, now: Millis, shortfall: &mut Shortfall) {
        let count = self.writes.partition_point(|(at, _)| at + timeout <= now);
        shortfall.expired += self.writes.drain(..count).map(|(_, bytes)| bytes).sum::<u64>();
        let lasts = self.is_slowed() && bytes_in(self.rates.sent, timeout) < self.rates.capacity;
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
        self.expires_after.is_some()
            || match self.writes.front() {
                Some((oldest, _)) => {
                    self.rates.sent <= self.rates.offered
                        && self.changed_at + self.interval < *oldest
                }
                None => self.rates.sent == self.rates.offered,
            }
    }

    /// Counts the writes of a skipped time that a steady buffer does not send.
    pub(crate) fn skip(&self, time: Millis, shortfall: &mut Shortfall) {
        let BufferRates { offered, sent, capacity } = self.rates;
        let accepted = self
            .expires_after
            .map_or(sent, |timeout| offered.min(capacity * 1_000 / timeout.max(1)));
        shortfall.expired += bytes_in(accepted.saturating_sub(sent), time);
        shortfall.never_sent += bytes_in(offered.saturating_sub(accepted), time);
    }
}
