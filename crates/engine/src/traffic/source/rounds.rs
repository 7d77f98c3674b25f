//! Divides a round of an application's writes among its partitions, and decides how much of it fits into the buffer.

use highwater_protocol::bandwidth::bytes_in;
use highwater_protocol::buffer::{self, BUFFER_MEMORY, Queue};
use highwater_protocol::keyless::{Batching, Intake, Partitioner, scaled};
use highwater_protocol::lag::Millis;

use super::{Source, Target};
use crate::capacity::WRITE_RATE_MAX;

/// How a partition takes writes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Congestion {
    None,
    /// The partition takes only so many bytes per second.
    Slowed(u64),
    /// The partition acknowledges nothing, and its writes wait.
    Stalled,
    /// The producer knows that the partition has no leader.
    Leaderless,
}

/// What an application holds for a partition.
#[derive(Clone, Copy, Debug)]
pub(crate) struct PartitionQueue {
    pub(crate) congestion: Congestion,
    /// The bytes that wait because of the congestion.
    pub(crate) waiting: u64,
}

impl PartitionQueue {
    pub(crate) fn is_stalled(&self) -> bool {
        matches!(self.congestion, Congestion::Stalled | Congestion::Leaderless)
    }
}

/// Everything outside an application that decides its next writes.
pub(crate) struct Conditions {
    /// One for each of [`Source::partitions`].
    pub(crate) queues: Vec<PartitionQueue>,
    pub(crate) partitioner: Partitioner,
    /// The `buffer.memory` of all producers.
    pub(crate) memory: u64,
    /// For how long a write waits until it fails.
    pub(crate) timeout: Millis,
    pub(crate) lacks_metadata: bool,
    /// The most bytes per second that the producers write at the present round trips.
    pub(crate) highest_rate: u64,
}

impl Source {
    /// Gives each partition the share of its keys, and lets every write into the buffer.
    pub(crate) fn plan_without_congestion(&mut self) {
        let size = self.record_size();
        let round = size * self.targets.len() as u64 + std::mem::take(&mut self.deferred);
        let keys = self.targets.iter().map(|target| u64::from(target.keys)).sum();
        for target in &mut self.targets {
            target.share = scaled(round, target.keys.into(), keys);
            target.rate = (size * u64::from(self.pace) * u64::from(target.keys)).div_ceil(keys);
            target.demand = target.rate;
        }
        (self.round, self.accepted_rate) = ((round, round), None);
    }

    /// Divides the next round among the partitions, and decides how much of it fits into the buffer.
    pub(crate) fn plan_round(&mut self, conditions: &Conditions) {
        let most = bytes_in(conditions.highest_rate.min(WRITE_RATE_MAX), self.interval());
        self.largest_round = most;
        if self.has_sizes
            && !conditions.lacks_metadata
            && !conditions.queues.iter().any(PartitionQueue::is_stalled)
        {
            // The application reads its source as fast as its producers write, and the buffer has room for that.
            let spare = most.saturating_sub(self.record_size() * self.targets.len() as u64);
            self.deferred +=
                self.blocking.take_backlog(spare.min(conditions.memory.max(BUFFER_MEMORY) / 2));
        }
        self.plan_without_congestion();
        for (target, queue) in self.targets.iter_mut().zip(&conditions.queues) {
            target.is_stalled = queue.is_stalled();
            let is_leaderless = queue.congestion == Congestion::Leaderless;
            target.left_behind =
                target.left_behind.max(Some(queue.waiting)).filter(|_| is_leaderless);
        }
        if conditions.lacks_metadata {
            (self.round.1, self.accepted_rate) = (0, Some(0));
        } else if conditions.queues.iter().any(|queue| queue.congestion != Congestion::None) {
            if self.chooses_partitions() {
                self.avoid_congestion(conditions);
            }
            self.limit_by_memory(conditions);
        }
        if self.pipeline.awaits_ack && conditions.highest_rate < self.accepted_rate() {
            (self.round.1, self.accepted_rate) =
                (self.round.1.min(most), Some(conditions.highest_rate));
        }
    }

    fn avoid_congestion(&mut self, conditions: &Conditions) {
        let producers = self.pipeline.producers;
        let (full, count) = (producers.unacknowledged(), u64::from(producers.count));
        // A leader is assumed to respond within a millisecond.
        let sent = bytes_in(self.plan.byte_rate(), 1).max(count * self.plan.record_bytes());
        let batching = Batching { full, sent: sent.min(full) };
        // Only the producers that were writing to a partition fill a batch for it.
        let begun = count.div_ceil(self.targets.len() as u64) * u64::from(producers.batch_size);
        let (interval, timeout) = (self.interval(), conditions.timeout);
        let (mut now, mut later) = (Vec::new(), Vec::new());
        for (target, &PartitionQueue { congestion, waiting }) in
            self.targets.iter().zip(&conditions.queues)
        {
            let [in_round, per_second] = match congestion {
                Congestion::None => [Intake::Unlimited; 2],
                Congestion::Slowed(rate) => [bytes_in(rate, interval), rate].map(Intake::Limited),
                Congestion::Stalled => [(waiting, 500), (0, timeout)]
                    .map(|(waiting, growth)| Intake::Stalled { waiting, growth }),
                Congestion::Leaderless => {
                    let room = begun.saturating_sub(target.left_behind.unwrap_or(0));
                    let unusable = if self.has_sizes { 0 } else { room % self.record_size() };
                    [room - unusable, 0].map(|room| Intake::Leaderless { room })
                }
            };
            now.push(in_round);
            later.push(per_second);
        }
        let (shares, _) = conditions.partitioner.divide(self.round.0, &now, batching);
        let (rates, level) = conditions.partitioner.divide(self.steady_rate(), &later, batching);
        for (index, target) in self.targets.iter_mut().enumerate() {
            (target.share, target.rate) = (shares[index], rates[index]);
            let is_slowed = matches!(later[index], Intake::Limited(_));
            target.demand = if is_slowed { target.rate.max(level) } else { target.rate };
        }
    }

    fn limit_by_memory(&mut self, conditions: &Conditions) {
        let queues = |share: fn(&Target) -> u64, time: Millis| {
            let all = self.targets.iter().zip(&conditions.queues);
            Vec::from_iter(all.filter_map(|(target, queue)| {
                let sent = match queue.congestion {
                    Congestion::None => return None,
                    Congestion::Slowed(rate) => bytes_in(rate, time),
                    Congestion::Stalled | Congestion::Leaderless => 0,
                };
                // Any part of a record keeps a producer waiting for its ack.
                let unit = if self.pipeline.awaits_ack { self.plan.record_bytes() } else { 1 };
                Some(Queue {
                    waiting: queue.waiting.next_multiple_of(unit),
                    share: share(target),
                    sent,
                })
            }))
        };
        let (offered, memory) = (self.round.0, conditions.memory);
        let accepted = if self.has_sizes {
            // During an outage, a plan holds for one second of a long round. So many such seconds fill the round.
            let is_stalled = conditions.queues.iter().any(PartitionQueue::is_stalled);
            let seconds =
                if is_stalled && self.has_long_rounds() { self.interval() / 1_000 } else { 1 };
            let mut queues = queues(|target| target.share, self.interval());
            queues.iter_mut().for_each(|queue| queue.waiting *= seconds);
            buffer::accepted(offered, memory.saturating_mul(seconds), &queues)
        } else {
            let held: u64 = conditions.queues.iter().map(|queue| queue.waiting).sum();
            if held + self.record_size() <= memory { offered } else { 0 }
        };
        if accepted < offered || self.blocking.has_blocked() {
            let (rate, queues) = (self.steady_rate(), queues(|target| target.rate, 1_000));
            self.accepted_rate =
                Some(buffer::accepted_steadily(rate, memory, &queues, conditions.timeout));
        }
        self.round.1 = accepted;
    }

    /// This round's bytes for the partitions that take no writes, and their equal shares. Both are 0 without a choice.
    pub(crate) fn stalled_shares(&self, queues: &[PartitionQueue]) -> (u64, u64) {
        if !self.chooses_partitions() || queues.iter().all(PartitionQueue::is_stalled) {
            return (0, 0);
        }
        let stalled = self.targets.iter().zip(queues).filter(|(_, queue)| queue.is_stalled());
        let equal = stalled.clone().count() as u64 * self.record_size();
        (stalled.map(|(target, _)| target.share).sum(), equal)
    }
}
