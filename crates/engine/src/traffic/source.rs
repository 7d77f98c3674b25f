//! One application's traffic: when it writes, and which partition gets each write.
//!
//! With sizes, a simulated record stands for a partition's writes since its last one. A round gives each partition one such
//! record, whose size is that partition's share. Without sizes, a partition with a smaller share misses some of its turns instead.

mod rounds;

use highwater_protocol::PartitionId;
use highwater_protocol::batching::Pipeline;
use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::keyless::scaled;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;

use super::blocking::Blocking;
use super::{Load, Partitioning, Producers, TrafficPlan};
use crate::config::ClusterConfig;
pub(crate) use rounds::{Conditions, Congestion, PartitionQueue};

/// Traffic with sizes writes a record to each partition every second, and at most so many in all.
const PACE_MAX: u32 = 8;
/// With the default backoff, so many retries outlast the default `delivery.timeout.ms`.
const MANY_RETRIES: u32 = 1_200;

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
    /// The time up to which its writes are in simulated records. The parts before a fault can take it past the present.
    written_until: Millis,
    /// How much longer than a simulated record Kafka's records wait for their acks.
    wait: Millis,
    /// The bytes that were offered under earlier plans of this round, and those of them that have fit into the buffer.
    held: (u64, u64),
    /// Whether it took no writes at the last plan.
    is_stalled: bool,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Source {
    pub(crate) plan: TrafficPlan,
    pub(crate) client: Option<ClientLibrary>,
    pub(crate) is_running: bool,
    pub(crate) has_sizes: bool,
    /// Unlimited producers batch as one does.
    pub(crate) pipeline: Pipeline,
    has_unlimited_producers: bool,
    /// Whether the application reads from a source that keeps the records while `send()` blocks.
    pub(crate) waits: bool,
    /// The most that a record waits in its producer and behind other requests while no broker is slow.
    pub(crate) usual_wait: Millis,
    /// The simulated records per second.
    pace: u32,
    started_at: Millis,
    /// The simulated records since then.
    written: u32,
    /// How many partitions of the topic the producer knows.
    known: u32,
    targets: Vec<Target>,
    /// How many turns have begun.
    turns: u32,
    /// What this round has left for the next one.
    deferred: u64,
    /// The bytes of the last part that were less than one of Kafka's records. The next write gets them, in any partition.
    remainder: u64,
    /// The bytes of this round, and how many of them fit into the buffer.
    round: (u64, u64),
    /// The most that the producers write in a round at the present round trips.
    largest_round: u64,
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
    /// How much longer Kafka's records wait for their acks.
    pub(crate) wait: Millis,
}

/// A simulated record that is written out of turn.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Part {
    /// The record has the writes that are older than this.
    pub(crate) age: Millis,
    /// The least time of writes that it has. What has been written already is made up for by the next records.
    pub(crate) time: Millis,
    /// The time for which writes are on their way. Traffic that is younger has not filled that way.
    pub(crate) depth: Millis,
    /// The time of further writes that it has with `acks=0`.
    pub(crate) unnoticed: Millis,
}

impl Part {
    /// All writes up to the present.
    pub(crate) const DUE: Part = Part { age: 0, time: 0, depth: 0, unnoticed: 0 };

    /// The least time of writes that the record has, with these `acks`.
    pub(crate) fn time_with(self, acks: Acks) -> Millis {
        self.time + if acks == Acks::None { self.unnoticed } else { 0 }
    }
}

impl Source {
    /// Traffic that starts now, for a topic that has or is about to have so many partitions.
    pub(crate) fn new(
        plan: TrafficPlan,
        partitions: u32,
        max_in_flight: usize,
        config: &ClusterConfig,
        now: Millis,
    ) -> Source {
        let capacity = &config.capacity;
        let has_sizes = plan.bytes.is_some()
            || (plan.needs_sizes() || capacity.sizes_all_traffic)
                && !capacity.simulates_each_record;
        let records = (plan.byte_rate() / plan.record_bytes().max(1)).max(1);
        let used = plan.keys_by_partition(partitions).into_iter().filter(|keys| *keys > 0).count();
        let pipeline =
            Pipeline { max_in_flight: max_in_flight as u64, ..config.pipeline(plan, partitions) };
        let most = PACE_MAX.min(used as u32);
        let pace = match (has_sizes, plan.bytes, plan.record_size) {
            (false, ..) => plan.traffic.rate,
            (true, Some(_), None) => most,
            (true, ..) => records.min(most.into()) as u32,
        };
        Source {
            plan,
            client: None,
            is_running: true,
            has_sizes,
            pipeline,
            has_unlimited_producers: config.has_unlimited_producers(plan),
            waits: config.producer_buffer.source_waits,
            usual_wait: config.usual_wait(plan, pipeline),
            pace,
            started_at: now,
            written: 0,
            known: 0,
            targets: Vec::new(),
            turns: 0,
            deferred: 0,
            remainder: 0,
            round: (1, 1),
            largest_round: u64::MAX,
            accepted_rate: None,
            blocking: Blocking::default(),
        }
    }

    /// Learns how many partitions the topic has. Records wait in the first partition's buffer until it is known.
    pub(crate) fn set_known(&mut self, known: u32) {
        if known == self.known && !self.targets.is_empty() {
            return;
        }
        let keys = self.plan.keys_by_partition(known);
        let ids = (self.plan.traffic.partition.0..).map(PartitionId);
        let (former, now) = (std::mem::take(&mut self.targets), self.next_at());
        let target = |(partition, keys)| {
            let former = former.iter().find(|target| target.partition == partition);
            Target {
                partition,
                keys,
                share: 0,
                credit: 0,
                left_behind: None,
                rate: 0,
                demand: 0,
                written_until: former.map_or(now, |target| target.written_until),
                wait: 0,
                held: former.map_or((0, 0), |target| target.held),
                is_stalled: false,
            }
        };
        self.targets = ids.zip(keys).filter(|(_, keys)| *keys > 0).map(target).collect();
        self.known = known;
        self.plan_without_congestion();
    }

    pub(crate) fn partitions(&self) -> impl Iterator<Item = PartitionId> {
        self.targets.iter().map(|target| target.partition)
    }

    /// `None` if they are so many that they keep their rate.
    pub(crate) fn producers(&self) -> Option<Producers> {
        (!self.has_unlimited_producers).then_some(self.pipeline.producers)
    }

    /// Notes how much longer than a simulated record Kafka's records wait, for each of [`Source::partitions`].
    pub(crate) fn set_waits(&mut self, waits: Vec<Millis>) {
        self.targets.iter_mut().zip(waits).for_each(|(target, wait)| target.wait = wait);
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

    /// Whether a simulated record stands for more than one of Kafka's.
    pub(crate) fn joins_records(&self) -> bool {
        self.has_sizes && self.record_size() > self.plan.record_bytes()
    }

    /// Refuses what has fallen due while the application waited for one ack during an outage, and ends that round.
    pub(crate) fn end_wait_for_ack(&mut self, now: Millis) {
        let one_each = u64::from(self.pipeline.producers.count) * self.plan.record_bytes();
        if self.pipeline.awaits_ack
            && self.joins_records()
            && self.round.1 <= one_each
            && self.stalled().next().is_some()
        {
            self.round.1 = 0;
            self.hold_due_writes(now);
            (self.round.1, self.turns) = (self.round.0.min(self.largest_round), 0);
            self.targets.iter_mut().for_each(|target| target.is_stalled = false);
        }
    }

    /// Whether the next write needs a new plan.
    pub(crate) fn begins_round(&self) -> bool {
        !self.has_sizes || self.next_target() == 0
    }

    /// Whether a round takes more than a second, so that an outage can begin and end within it.
    pub(crate) fn has_long_rounds(&self) -> bool {
        self.joins_records() && self.targets.len() > self.pace as usize
    }

    /// Whether the next write can't wait for the next round to follow an outage: it begins a second of a long round, or the
    /// outage blocks the application at once.
    pub(crate) fn plans_within_round(&self) -> bool {
        self.has_long_rounds() && self.written.is_multiple_of(self.pace)
            || self.joins_records() && self.pipeline.awaits_ack
    }

    /// The partitions that took no writes at the last plan.
    pub(crate) fn stalled(&self) -> impl Iterator<Item = PartitionId> {
        self.targets.iter().filter(|target| target.is_stalled).map(|target| target.partition)
    }

    /// Keeps the writes up to a time for each partition's next record, so that a new plan applies only to later ones.
    pub(crate) fn hold_due_writes(&mut self, until: Millis) {
        for index in 0..self.targets.len() {
            let offered = self.take_due(index, until);
            let accepted = scaled(offered, self.round.1, self.round.0);
            let held = &mut self.targets[index].held;
            *held = (held.0 + offered, held.1 + accepted);
        }
    }

    /// The bytes that a partition has in the buffer, and in no simulated record yet.
    pub(crate) fn held_bytes(&self, partition: PartitionId) -> u64 {
        let index = self.targets.binary_search_by_key(&partition, |target| target.partition);
        index.map_or(0, |index| self.targets[index].held.1)
    }

    fn next_target(&self) -> usize {
        self.turns as usize % self.targets.len()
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
            producers: self.producers().map(|all| all.with_records_of(self.plan.record_bytes())),
        })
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
        self.deferred += self.take_due(index, self.next_at());
        self.targets[index].share = 0;
    }

    /// The record whose turn it is.
    pub(crate) fn write(&mut self) -> Write {
        let (index, offered) = if self.has_sizes {
            let index = self.next_target();
            self.turns += 1;
            // Kafka's first record is written at the start.
            let first = if self.written == 0 { self.plan.record_bytes() } else { 0 };
            let first = first * u64::from(self.joins_records());
            (index, first + self.take_due(index, self.next_at()))
        } else {
            (self.choose_target(self.written), self.record_size())
        };
        self.written += 1;
        self.offer(index, offered)
    }

    /// The next record without a size becomes due, and waits for [`Source::write_from_backlog`].
    pub(crate) fn postpone(&mut self) {
        self.written += 1;
        self.blocking.backlog += self.record_size();
    }

    /// The partition of the oldest record without a size that is due and has not been written, if there is one.
    pub(crate) fn write_from_backlog(&mut self) -> Option<PartitionId> {
        let behind = self.blocking.backlog.div_ceil(self.record_size()) as u32;
        (self.blocking.take_backlog(self.record_size()) > 0).then(|| {
            let index = self.choose_target(self.written.saturating_sub(behind));
            self.targets[index].partition
        })
    }

    /// A partition's record out of turn. It has whole records of Kafka.
    pub(crate) fn write_part(&mut self, partition: PartitionId, part: Part, now: Millis) -> Write {
        let index = self.targets.partition_point(|target| target.partition < partition);
        let time = if self.started_at + part.depth <= now { part.time } else { 0 };
        let filled = (self.targets[index].written_until + time).min(now + part.depth);
        let unnoticed = part.time_with(self.plan.traffic.acks) - part.time;
        let due = self.take_due(index, filled.max(now.saturating_sub(part.age)) + unnoticed);
        self.remainder = due % self.plan.record_bytes();
        self.offer(index, due - self.remainder)
    }

    /// The bytes that a target gets up to a time.
    fn take_due(&mut self, index: usize, until: Millis) -> u64 {
        if !self.joins_records() {
            return self.targets[index].share;
        }
        let round = 1_000 * self.targets.len() as Millis;
        let target = &mut self.targets[index];
        let time = until.saturating_sub(target.written_until);
        target.written_until += time;
        std::mem::take(&mut self.remainder)
            + scaled(target.share, time * Millis::from(self.pace), round)
    }

    fn offer(&mut self, index: usize, offered: u64) -> Write {
        let held = std::mem::take(&mut self.targets[index].held);
        let (offered, accepted) =
            (offered + held.0, scaled(offered, self.round.1, self.round.0) + held.1);
        if let Some(left_behind) = &mut self.targets[index].left_behind {
            *left_behind += accepted;
        }
        let Target { partition, wait, .. } = self.targets[index];
        Write { partition, offered, accepted, wait }
    }

    /// The target of a record without a size. Each takes its turn once its shares add up to the largest one.
    fn choose_target(&mut self, record: u32) -> usize {
        if let Some(by_key @ Partitioning::Keys(_)) = self.plan.partitioning {
            let number = by_key.partition(record, self.known) as u16;
            let partition = PartitionId(self.plan.traffic.partition.0 + number);
            return self.targets.partition_point(|target| target.partition < partition);
        }
        let largest = self.targets.iter().map(|target| target.share).fold(0, Ord::max);
        loop {
            let index = self.next_target();
            self.turns += 1;
            let target = &mut self.targets[index];
            target.credit += target.share;
            if target.share > 0 && target.credit >= largest {
                target.credit = (target.credit - largest).min(largest);
                return index;
            }
        }
    }
}
