//! One application's traffic: when it writes, and which partition gets each write.
//!
//! With sizes, a simulated record stands for a period of writes. A round gives each partition one such record, whose size
//! is that partition's share. Without sizes, a partition with a smaller share misses some of its turns instead.

use highwater_protocol::PartitionId;
use highwater_protocol::bandwidth::bytes_in;
use highwater_protocol::buffer::{self, Queue};
use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::keyless::{Batching, Intake, Partitioner, scaled};
use highwater_protocol::lag::Millis;

use super::blocking::Blocking;
use super::{Load, Partitioning, Producers, TrafficPlan};

/// Traffic with sizes writes a record to each partition every second, and at most so many in all.
const PACE_MAX: u32 = 8;
/// With the default backoff, so many retries outlast the default `delivery.timeout.ms`.
const MANY_RETRIES: u32 = 1_200;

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
}

/// A partition that gets records.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
struct Target {
    partition: PartitionId,
    /// How many of the keys it has; 1 without keys.
    keys: u32,
    /// Its bytes of this round.
    share: u64,
    /// What its shares have added up to since its last turn.
    credit: u64,
    /// While it has no leader, what has waited for it since then.
    left_behind: Option<u64>,
    /// The bytes per second that it gets in the long run.
    rate: u64,
    /// The bytes per second that it would get if it were not slowed.
    demand: u64,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Source {
    pub(crate) plan: TrafficPlan,
    pub(crate) client: Option<ClientLibrary>,
    pub(crate) is_running: bool,
    pub(crate) has_sizes: bool,
    /// The simulated records per second.
    pace: u32,
    started_at: Millis,
    /// The simulated records since then.
    written: u32,
    /// How many partitions of the topic the producer knows.
    known: u32,
    targets: Vec<Target>,
    /// How many turns have begun, and what is left of the last one.
    turn: (u32, u64),
    /// Whether the producer stays with a partition for several simulated records.
    is_sticky: bool,
    /// What this round has left for the next one.
    deferred: u64,
    /// The bytes of this round, and how many of them fit into the buffer.
    round: (u64, u64),
    /// The bytes per second that fit into the buffer in the long run, if that is not all of them.
    accepted_rate: Option<u64>,
    pub(crate) blocking: Blocking,
}

/// A simulated record.
pub(crate) struct Write {
    pub(crate) partition: PartitionId,
    pub(crate) offered: u64,
    /// The bytes that fit into the buffer.
    pub(crate) accepted: u64,
}

impl Source {
    /// Traffic that starts now, for a topic that has or is about to have so many partitions.
    pub(crate) fn new(
        plan: TrafficPlan,
        partitions: u32,
        has_sizes: bool,
        partitioner: Partitioner,
        now: Millis,
    ) -> Source {
        let records = (plan.byte_rate() / plan.record_bytes().max(1)).max(1);
        let most = if plan.partitioning.is_some() { partitions.min(PACE_MAX) } else { 1 };
        let pace = match (has_sizes, plan.bytes, plan.record_size) {
            (false, ..) => plan.traffic.rate,
            (true, Some(_), None) => most,
            (true, ..) => records.min(most.into()) as u32,
        };
        let producers = plan.producers.unwrap_or(Producers::ONE);
        let is_sticky = partitioner == Partitioner::Adaptive
            && plan.partitioning == Some(Partitioning::RoundRobin)
            && plan.record_size.is_some()
            && producers.count == 1
            && plan.byte_rate() / u64::from(pace) < producers.batch_size.into();
        Source {
            plan,
            client: None,
            is_running: true,
            has_sizes,
            pace,
            started_at: now,
            written: 0,
            known: 0,
            targets: Vec::new(),
            turn: (0, 0),
            is_sticky,
            deferred: 0,
            round: (1, 1),
            accepted_rate: None,
            blocking: Blocking::default(),
        }
    }

    /// Learns how many partitions the topic has. Records wait in the first partition's buffer until it is known.
    pub(crate) fn set_known(&mut self, known: u32) {
        if known == self.known && !self.targets.is_empty() {
            return;
        }
        let mut keys = vec![0; known.max(1) as usize];
        match self.plan.partitioning {
            Some(by_key @ Partitioning::Keys(count)) => {
                (0..count).for_each(|index| keys[by_key.partition(index, known) as usize] += 1);
            }
            Some(Partitioning::RoundRobin) => keys.fill(1),
            None => keys[0] = 1,
        }
        let ids = (self.plan.traffic.partition.0..).map(PartitionId);
        let target = |(partition, keys)| Target {
            partition,
            keys,
            share: 0,
            credit: 0,
            left_behind: None,
            rate: 0,
            demand: 0,
        };
        self.targets = ids.zip(keys).filter(|(_, keys)| *keys > 0).map(target).collect();
        self.known = known;
        self.plan_without_congestion();
    }

    pub(crate) fn partitions(&self) -> impl Iterator<Item = PartitionId> {
        self.targets.iter().map(|target| target.partition)
    }

    pub(crate) fn started_at(&self) -> Millis {
        self.started_at
    }

    /// When the application writes its next record.
    pub(crate) fn next_at(&self) -> Millis {
        self.started_at + Millis::from(self.written) * 1_000 / Millis::from(self.pace)
    }

    /// The size of a simulated record, where all partitions have equal shares.
    pub(crate) fn record_size(&self) -> u64 {
        self.plan.byte_rate().div_ceil(self.pace.into())
    }

    /// The time of a round.
    pub(crate) fn interval(&self) -> Millis {
        (1_000 * self.targets.len() as Millis).div_ceil(self.pace.into())
    }

    /// Whether the producer chooses among several partitions.
    pub(crate) fn chooses_partitions(&self) -> bool {
        self.plan.partitioning == Some(Partitioning::RoundRobin) && self.targets.len() > 1
    }

    /// Whether the records keep one size, so that each is decided by itself.
    fn has_equal_records(&self) -> bool {
        !self.has_sizes || self.is_sticky
    }

    /// Whether the next write needs a new plan.
    pub(crate) fn begins_round(&self) -> bool {
        self.has_equal_records() || self.next_target() == 0
    }

    fn next_target(&self) -> usize {
        self.turn.0 as usize % self.targets.len()
    }

    /// The bytes per second of all partitions, before `send()` blocks.
    pub(crate) fn steady_rate(&self) -> u64 {
        self.targets.iter().map(|target| target.rate).sum()
    }

    pub(crate) fn accepted_rate(&self) -> u64 {
        self.accepted_rate.unwrap_or_else(|| self.steady_rate())
    }

    pub(crate) fn loads(&self) -> impl Iterator<Item = Load> {
        let (record_size, interval) = (self.record_size(), self.interval());
        self.targets.iter().map(move |target| Load {
            partition: target.partition,
            acks: self.plan.traffic.acks,
            rate: target.demand,
            accepted: match self.accepted_rate {
                Some(accepted) => scaled(target.rate, accepted, self.steady_rate()),
                None => target.rate,
            },
            record_size: record_size.max(target.share),
            interval,
            producers: self.plan.producers,
        })
    }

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
        self.plan_without_congestion();
        for (target, queue) in self.targets.iter_mut().zip(&conditions.queues) {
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
    }

    fn avoid_congestion(&mut self, conditions: &Conditions) {
        let producers = self.plan.producers.unwrap_or(Producers::ONE);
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
                    let unusable =
                        if self.has_equal_records() { room % self.record_size() } else { 0 };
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
                Some(Queue { waiting: queue.waiting, share: share(target), sent })
            }))
        };
        let (offered, memory) = (self.round.0, conditions.memory);
        let accepted = if self.has_equal_records() {
            let held: u64 = conditions.queues.iter().map(|queue| queue.waiting).sum();
            if held + self.record_size() <= memory { offered } else { 0 }
        } else {
            buffer::accepted(offered, memory, &queues(|target| target.share, self.interval()))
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

    /// Whether some of this round's writes don't fit into the buffer.
    pub(crate) fn is_blocked(&self) -> bool {
        self.round.1 < self.round.0
    }

    /// The thousandths of this round in which `send()` blocks.
    pub(crate) fn refused_permille(&self) -> u64 {
        1_000 - scaled(1_000, self.round.1, self.round.0)
    }

    pub(crate) fn is_java(&self) -> bool {
        self.client.is_none_or(|client| client == ClientLibrary::Java)
    }

    /// Whether only `delivery.timeout.ms` ends the retries of a write.
    pub(crate) fn retries_until_timeout(&self) -> bool {
        let default = self.client.and_then(|client| client.defaults().retries);
        self.plan.retries.or(default).is_none_or(|retries| retries >= MANY_RETRIES)
    }

    /// The partition whose turn it is within a round.
    pub(crate) fn next_partition(&self) -> PartitionId {
        self.targets[self.next_target()].partition
    }

    /// Leaves the next partition's share to the next round, because that partition has stalled during this one.
    pub(crate) fn defer_next(&mut self) {
        let index = self.next_target();
        self.deferred += std::mem::take(&mut self.targets[index].share);
    }

    pub(crate) fn write(&mut self) -> Write {
        let (index, offered) = if self.has_equal_records() {
            (self.choose_target(), self.record_size())
        } else {
            let index = self.next_target();
            self.turn.0 += 1;
            (index, self.targets[index].share)
        };
        self.written += 1;
        let accepted = scaled(offered, self.round.1, self.round.0);
        if let Some(left_behind) = &mut self.targets[index].left_behind {
            *left_behind += accepted;
        }
        Write { partition: self.targets[index].partition, offered, accepted }
    }

    /// The target of a record that can't be divided. Each takes its turn once its shares add up to the largest one.
    fn choose_target(&mut self) -> usize {
        if let Some(by_key @ Partitioning::Keys(_)) = self.plan.partitioning {
            let number = by_key.partition(self.written, self.known) as u16;
            let partition = PartitionId(self.plan.traffic.partition.0 + number);
            return self.targets.partition_point(|target| target.partition < partition);
        }
        let (count, size) = (self.targets.len(), self.record_size());
        let current = (self.turn.0 as usize + count - 1) % count;
        if self.turn.1 > 0 && self.targets[current].share > 0 {
            self.turn.1 = self.turn.1.saturating_sub(size);
            return current;
        }
        let largest = self.targets.iter().map(|target| target.share).fold(0, Ord::max);
        let batch_size = self.plan.producers.unwrap_or(Producers::ONE).batch_size;
        let rest = if self.is_sticky { u64::from(batch_size) - size } else { 0 };
        loop {
            let index = self.next_target();
            self.turn = (self.turn.0 + 1, rest);
            let target = &mut self.targets[index];
            target.credit += target.share;
            if target.share > 0 && target.credit >= largest {
                target.credit = (target.credit - largest).min(largest);
                return index;
            }
        }
    }
}
