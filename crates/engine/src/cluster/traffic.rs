//! Tells each application how its partitions take writes, before it writes. The producer would have learned that from
//! the first of the many small writes that a simulated record stands for.

use highwater_protocol::PartitionId;
use highwater_protocol::buffer::BUFFER_MEMORY;
use highwater_protocol::keyless::Partitioner;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;

use super::Cluster;
use crate::command::Node;
use crate::event::Fact;
use crate::traffic::{
    Block, BlockCause, BufferUse, Conditions, Congestion, Part, PartitionQueue, Source,
};

/// With a limit on their retries, writes are assumed to fail at once, unless one has waited so long.
pub(super) const LONG_WAIT: Millis = 1_000;

impl Cluster {
    /// The fullest buffer of the running traffic, while some writes have to wait.
    #[doc(hidden)]
    #[must_use]
    pub fn buffer_use(&self) -> Option<BufferUse> {
        let buffers = self.traffic().running_sources().map(|source| source.blocking.buffer);
        buffers
            .filter(|buffer| buffer.bytes > 0 || buffer.blocked_by.is_some())
            .max_by_key(|buffer| (buffer.blocked_by.is_some(), buffer.bytes))
    }

    /// Whether `send()` has blocked because the producer had discarded its metadata while every broker was down.
    #[doc(hidden)]
    #[must_use]
    pub fn assumes_rebootstrap(&self) -> bool {
        self.hosts.storage.assumes_rebootstrap
    }

    /// Prepares the write that is due for the traffic to a partition or its topic.
    pub(super) fn plan_write(&mut self, first: PartitionId) {
        let known = self.producer.known_partitions(first, &self.config);
        let source = self.producer.traffic.sources.get_mut(&first);
        let Some(source) =
            source.filter(|source| source.is_running && source.next_at() == self.now)
        else {
            return;
        };
        source.set_known(known);
        self.discard_metadata_if_due();
        let source = &self.traffic().sources[&first];
        if source.plans_within_round()
            && let Some(until) = self.end_of_plan(source)
        {
            self.write_after_outage(first);
            self.source_mut(first).hold_due_writes(until);
            self.plan_round(first);
        } else if !source.begins_round() {
            let partition = source.next_partition();
            let is_new = source.chooses_partitions() && source.blocking.waits_since.is_none();
            if is_new && self.queue_of(source, partition).0.congestion != Congestion::None {
                self.source_mut(first).defer_next();
            }
        } else if source.has_sizes || !source.pipeline.awaits_ack && self.may_hold_back(source) {
            self.plan_round(first);
        }
    }

    /// Until when an application's last plan has held, if some partition takes no writes or did so at that plan.
    fn end_of_plan(&self, source: &Source) -> Option<Millis> {
        let changed_at = self.hosts.storage.changed_at;
        let is_stalled = |partition| self.queue_of(source, partition).0.is_stalled();
        if self.config.counts_steps {
            None
        } else if source.stalled().next().is_some() {
            Some(self.now)
        } else {
            (self.now <= changed_at + LONG_WAIT && source.partitions().any(is_stalled))
                .then_some(changed_at)
        }
    }

    /// Writes what is due to the partitions that take writes again, if some of it can have expired since their last turns.
    fn write_after_outage(&mut self, first: PartitionId) {
        let source = &self.traffic().sources[&first];
        if source.interval() <= source.blocking.timeout {
            return;
        }
        let takes_writes = |id: &PartitionId| !self.queue_of(source, *id).0.is_stalled();
        let resumed = Vec::from_iter(source.stalled().filter(takes_writes));
        let (mut turn, nodes) = self.turn(Node::Producer);
        nodes.producer.write_part(&|id, _| resumed.contains(&id), Part::DUE, &mut turn);
    }

    fn source_mut(&mut self, first: PartitionId) -> &mut Source {
        self.producer.traffic.sources.get_mut(&first).expect("the traffic has been started")
    }

    /// Whether traffic without sizes can have to do anything but write its next record in turn.
    fn may_hold_back(&self, source: &Source) -> bool {
        let batches = self.producer.pending.keys().map(|id| self.ledger.batch(*id).count);
        let held = u64::from(batches.sum::<u32>() + self.traffic().buffered());
        let lacks_leader = |partition| self.producer.lacks_leader(partition);
        source.blocking.waits_since.is_some()
            || self.producer.lacks_metadata()
            || (held + 1) * source.plan.record_bytes()
                > self.memory_of(source).unwrap_or(BUFFER_MEMORY)
            || source.chooses_partitions() && (held > 0 || source.partitions().any(lacks_leader))
    }

    fn plan_round(&mut self, first: PartitionId) {
        let source = &self.traffic().sources[&first];
        let (queues, waits): (Vec<_>, Vec<_>) =
            source.partitions().map(|partition| self.queue_of(source, partition)).unzip();
        let longest_wait = waits.into_iter().fold(0, Ord::max);
        let (highest_rate, ack_waits) = self.batching_of(source);
        let cause = match self.cause_of_waits(&queues) {
            cause if !source.pipeline.awaits_ack || cause == Some(BlockCause::NoMetadata) => cause,
            cause => (cause.is_some() || highest_rate < source.plan.byte_rate())
                .then_some(BlockCause::Ack),
        };
        let (mut memory, mut timeout) =
            (self.memory_of(source), self.config.delivery_timeout(source.client));
        if cause == Some(BlockCause::Outage) {
            // Other libraries have buffers of other sizes, and most of them don't block.
            memory = memory.filter(|_| source.is_java());
            timeout = timeout.filter(|_| source.retries_until_timeout()).or(Some(longest_wait));
        }
        let bytes = queues.iter().map(|queue| queue.waiting).sum();
        self.hosts.storage.assumes_large_buffers |=
            self.memory_of(source).is_none() && source.is_java() && bytes > BUFFER_MEMORY;
        let conditions = Conditions {
            queues,
            partitioner: Partitioner::of(self.kafka),
            memory: memory.unwrap_or(u64::MAX),
            timeout: timeout.unwrap_or(Millis::MAX),
            lacks_metadata: self.producer.lacks_metadata(),
            highest_rate,
        };
        let without_broker =
            self.producer.metadata.unreachable_since().map(|since| self.now - since);
        let began = self.now().saturating_sub(longest_wait.max(without_broker.unwrap_or(0)));
        let source = self.source_mut(first);
        let former = Vec::from_iter(source.loads());
        source.plan_round(&conditions);
        source.set_waits(ack_waits);
        let has_new_loads = source.has_sizes && !source.loads().eq(former);
        let blocking = &mut source.blocking;
        blocking.waits_since = cause.map(|_| blocking.waits_since.unwrap_or(began));
        (blocking.buffer.bytes, blocking.buffer.memory) = (bytes, memory);
        blocking.timeout = conditions.timeout;
        let (actual, equal) = source.stalled_shares(&conditions.queues);
        let sums = &mut self.producer.traffic.stalled_shares;
        *sums = (sums.0 + actual, sums.1 + equal);
        self.note_block(first, cause);
        if has_new_loads && self.has_sizes() {
            self.limit_producers();
            self.share_bandwidth();
        }
    }

    /// Why `send()` would block with these queues; `None` if every partition takes its writes.
    fn cause_of_waits(&self, queues: &[PartitionQueue]) -> Option<BlockCause> {
        let congested = queues.iter().filter(|queue| queue.congestion != Congestion::None);
        if self.producer.lacks_metadata() {
            Some(BlockCause::NoMetadata)
        } else if congested.max_by_key(|queue| queue.waiting)?.is_stalled() {
            Some(BlockCause::Outage)
        } else {
            Some(BlockCause::SlowReplica)
        }
    }

    /// Notes that `send()` has begun to block, or that the reason for that is gone.
    fn note_block(&mut self, first: PartitionId, cause: Option<BlockCause>) {
        let now = self.now();
        let source = self.source_mut(first);
        let blocked_by = cause.filter(|_| source.is_blocked() || source.blocking.has_blocked());
        let former = std::mem::replace(&mut source.blocking.buffer.blocked_by, blocked_by);
        if former == blocked_by {
            return;
        }
        let after = now - source.blocking.waits_since.unwrap_or(now);
        let memory = source.blocking.buffer.memory.unwrap_or(0);
        let block = blocked_by.map(|cause| Block { cause, after });
        let first_block = &mut self.producer.traffic.shortfall.first_block;
        *first_block = first_block.or(block);
        // A slowdown has an event of its own.
        let is_slowed = self.traffic().slowdowns().next().is_some();
        match (former, blocked_by) {
            (_, Some(BlockCause::NoMetadata)) => self.effects.fact(Fact::SendAwaitsMetadata),
            (None, Some(BlockCause::Ack)) => self.effects.fact(Fact::SendAwaitsAck),
            (None, Some(BlockCause::SlowReplica)) if is_slowed => {}
            (None, Some(_)) => self.effects.fact(Fact::BufferFull { memory }),
            (Some(BlockCause::Outage | BlockCause::NoMetadata | BlockCause::Ack), None) => {
                self.effects.fact(Fact::SendResumed);
            }
            _ => {}
        }
    }

    /// What an application's producers can hold: their `buffer.memory`, or one record each if it waits for each ack. If
    /// `buffer.memory` is set, unlimited producers have one buffer.
    pub(super) fn memory_of(&self, source: &Source) -> Option<u64> {
        let memory = if source.pipeline.awaits_ack {
            Some(source.plan.record_bytes())
        } else {
            self.config().producer_buffer.memory
        };
        let all = |count: u32| memory.unwrap_or(BUFFER_MEMORY).saturating_mul(count.into());
        source.producers().map(|producers| all(producers.count)).or(memory)
    }

    /// An application's queue for a partition, and for how long its oldest batch has waited.
    fn queue_of(&self, source: &Source, partition: PartitionId) -> (PartitionQueue, Millis) {
        let (traffic, acks) = (self.traffic(), source.plan.traffic.acks);
        let buffer = traffic.buffers.get(&partition);
        let buffered = buffer.map_or(0, |buffer| buffer.bytes());
        let is_served = match buffer {
            Some(_) => self.accepts_writes(partition, acks),
            None => self.serves_producer(partition, acks),
        };
        let lacks_leader = self.producer.lacks_leader(partition);
        if lacks_leader || !is_served {
            let (unanswered, wait) = self.unanswered_traffic(source, partition);
            let waiting = buffered + unanswered + source.held_bytes(partition);
            let queue = |congestion| (PartitionQueue { congestion, waiting }, wait);
            // With `acks=0`, a write that has been sent is complete.
            let is_unsent = unanswered > 0
                || source.pipeline.awaits_ack && self.silent_broker(partition).is_none();
            let will_wait = source.retries_until_timeout() && (acks != Acks::None || is_unsent);
            if lacks_leader {
                return queue(Congestion::Leaderless);
            } else if will_wait || wait >= LONG_WAIT {
                return queue(Congestion::Stalled);
            }
        }
        let buffer = buffer.filter(|buffer| buffer.is_slowed() || buffered > buffer.record_size);
        let sent = buffer.map(|buffer| buffer.rates.sent);
        let committed = self.commit_rate(source, partition);
        let Some(rate) = sent.into_iter().chain(committed).min() else {
            return (PartitionQueue { congestion: Congestion::None, waiting: 0 }, 0);
        };
        // A batch keeps its memory until it is acknowledged.
        let unanswered = committed.map_or(0, |_| self.unanswered_traffic(source, partition).0);
        (PartitionQueue { congestion: Congestion::Slowed(rate), waiting: buffered + unanswered }, 0)
    }

    /// The rate of the slowest member of the ISR that has fallen behind, if an application's finite buffers wait for it.
    fn commit_rate(&self, source: &Source, partition: PartitionId) -> Option<u64> {
        if source.plan.traffic.acks != Acks::All
            || source.producers().is_none()
            || self.config.counts_steps
        {
            return None;
        }
        let transfers = self.hosts.storage.transfers.iter();
        transfers
            .filter(|it| it.partition == partition && it.flow.is_in_sync && it.flow.is_behind)
            .map(|it| it.share.rate)
            .min()
    }

    /// The bytes of a partition's traffic that have no result yet, and for how long the oldest have waited.
    fn unanswered_traffic(&self, source: &Source, partition: PartitionId) -> (u64, Millis) {
        let size = |count: u32, bytes| {
            if bytes > 0 { bytes } else { u64::from(count) * source.plan.record_bytes() }
        };
        let open = self.traffic().open_batches.get(&partition);
        let (mut bytes, mut oldest) =
            (open.map_or(0, |batch| size(batch.count, batch.bytes)), self.now);
        for id in self.producer.pending.keys() {
            let batch = self.ledger.batch(*id);
            if batch.partition == partition && batch.is_traffic() {
                bytes += size(batch.count, self.ledger.unexpired_size(batch));
                oldest = oldest.min(self.ledger.sent_at(batch.first));
            }
        }
        (bytes, self.now - oldest)
    }

    /// The producer discards its metadata by itself, but only a call of `send()` shows that.
    pub(super) fn discard_metadata_if_due(&mut self) {
        let Some(since) = self.producer.metadata.unreachable_since() else { return };
        let (settings, are_down) =
            (self.config().producer_buffer, self.network.informed.is_empty());
        if settings.discards_metadata(self.now - since, are_down, self.kafka)
            && !self.reaches_any_broker()
        {
            self.hosts.storage.assumes_rebootstrap |=
                are_down && self.producer.is_java() && !self.producer.lacks_metadata();
            self.producer.discard_metadata();
        }
    }

    /// Whether the traffic's producer is going to discard its metadata if the brokers stay unreachable.
    pub(super) fn will_discard_metadata(&self) -> bool {
        let settings = self.config().producer_buffer;
        self.producer.metadata.unreachable_since().is_some()
            && settings.discards_metadata(Millis::MAX, false, self.kafka)
            && self.has_traffic()
            && self.producer.is_java()
            && !self.producer.lacks_metadata()
    }

    pub(super) fn reaches_any_broker(&self) -> bool {
        self.network.informed.iter().any(|id| self.network.reaches(Node::Producer, id))
    }
}
