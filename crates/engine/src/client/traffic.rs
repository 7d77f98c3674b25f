//! Writes steady traffic. Records collect in a batch while nothing can be sent, and batches are retried until
//! `delivery.timeout.ms` or their limit of retries.

use highwater_protocol::bandwidth::{bytes_in, time_for};
use highwater_protocol::group::METADATA_MAX_AGE;
use highwater_protocol::keyless::scaled;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, PartitionId, sender};

use super::accumulator::ProducerInstance;
use super::application::await_result;
use super::producer::{PendingProduce, Producer};
use crate::effects::ClientTimer;
use crate::event::Fact;
use crate::ledger::{BATCH_RECORDS_MAX, RECORDS_MAX};
use crate::traffic::{BlockCause, NAME_PREFIX, OpenBatch, Part, Source, TrafficPlan, Write};
use crate::turn::Turn;

/// The most records with sizes in a batch. A backlog then reaches the leader in parts, as `batch.size` makes it.
const SIZED_BATCH_MAX: u32 = 8;

impl Producer {
    /// Starts the traffic to a partition, or changes its rate. Traffic to a topic replaces that of all its partitions.
    pub(crate) fn start_traffic(&mut self, plan: TrafficPlan, turn: &mut Turn<'_>) {
        let first = plan.traffic.partition;
        let known = self.known_partitions(first, turn.config);
        // The producer does not know a topic that was just created.
        let slots = turn.config.partition(first).map_or(1, |(topic, _)| topic.assignments.len());
        let partitions = if known == 0 { slots as u32 } else { known };
        let max_in_flight = self.accumulator.max_in_flight;
        let mut source = Source::new(plan, partitions, max_in_flight, turn.config, turn.now);
        source.client = self.client;
        source.set_known(known);
        let traffic = &mut self.traffic;
        // A buffer that has no write yet has the rates of the former traffic.
        traffic.buffers.retain(|_, buffer| buffer.next_at.is_some());
        if plan.partitioning.is_some() {
            for (partition, other) in traffic.sources.iter_mut() {
                other.is_running &= !(first.0..first.0 + known as u16).contains(&partition.0);
            }
        }
        if let Some(former) = traffic.sources.remove(&first) {
            source.blocking = former.blocking;
        }
        traffic.sources.insert(first, source);
        turn.ledger.note_traffic(plan);
        self.configure_batch(first, first, 0);
    }

    /// Writes the first record of the traffic that has just been started.
    pub(crate) fn write_first(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        self.write_next(partition, turn);
        self.drain(turn);
    }

    /// No more records are written; those in the buffer are still delivered.
    pub(crate) fn stop_traffic(&mut self) {
        self.traffic.sources.values_mut().for_each(|source| source.is_running = false);
    }

    /// The application writes a record, unless the timer belongs to traffic that was stopped or changed.
    pub(super) fn write_next(&mut self, first: PartitionId, turn: &mut Turn<'_>) {
        let is_full = turn.ledger.written_count() + self.traffic.buffered() >= RECORDS_MAX;
        let traffic = &mut self.traffic;
        let Some(source) = traffic.sources.get_mut(&first) else { return };
        if !source.is_running || source.next_at() != turn.now {
            return;
        }
        if is_full {
            traffic.is_full = true;
            return self.stop_traffic();
        }
        let write = if source.pipeline.awaits_ack && !source.has_sizes {
            source.postpone();
            None
        } else {
            Some(source.write())
        };
        let next = source.next_at();
        turn.remind(next, ClientTimer::Traffic(first));
        match write {
            Some(write) => self.accept(first, &write, next - turn.now, turn),
            None => self.wait_for_ack(first, next - turn.now, turn),
        }
        if self.lacks_metadata() {
            self.refresh_metadata(turn);
        }
        if next / METADATA_MAX_AGE != turn.now / METADATA_MAX_AGE {
            turn.remind(next, ClientTimer::MetadataTooOld);
        }
    }

    /// The applications write a record out of turn to the partitions that are chosen by their ids and known leaders.
    /// Returns whether any of those records has bytes.
    pub(crate) fn write_part(
        &mut self,
        is_chosen: &dyn Fn(PartitionId, Option<BrokerId>) -> bool,
        part: Part,
        turn: &mut Turn<'_>,
    ) -> bool {
        let sources = self.traffic.running_sources().filter(|source| source.joins_records());
        let mut targets = Vec::from_iter(sources.flat_map(|source| {
            source.partitions().map(|partition| (source.plan.traffic.partition, partition))
        }));
        targets.retain(|(_, partition)| {
            is_chosen(*partition, self.metadata.leader(*partition).and_then(|it| it.leader))
        });
        if turn.ledger.written_count() + self.traffic.buffered() + 2 * targets.len() as u32
            >= RECORDS_MAX
        {
            return false;
        }
        let mut has_written = false;
        for (first, partition) in targets {
            let Some(source) = self.traffic.sources.get_mut(&first) else { continue };
            let write = source.write_part(partition, part, turn.now);
            if write.offered == 0 {
                continue;
            }
            has_written = true;
            self.accept(first, &write, 0, turn);
            // Slowed producers send at the rate that their partition takes.
            let slowed = self.traffic.buffers.get_mut(&partition).and_then(|buffer| {
                buffer.take(bytes_in(buffer.rates.sent, part.time_with(buffer.acks)), turn.now)
            });
            if let Some((size, written_at)) = slowed {
                self.buffer_record(partition, Some(size), written_at, turn);
            }
        }
        if has_written {
            self.drain(turn);
        }
        has_written
    }

    /// Takes what fits of a write into the buffer, and counts the rest. The application's next write is due after `time`.
    fn accept(&mut self, first: PartitionId, write: &Write, time: Millis, turn: &mut Turn<'_>) {
        let traffic = &mut self.traffic;
        let Some(source) = traffic.sources.get_mut(&first) else { return };
        if write.accepted > 0 {
            source.blocking.end_call();
        }
        // A record of a long round can have writes that were refused under an earlier plan.
        if source.is_blocked() || write.accepted < write.offered {
            let (refused, shortfall) = (write.offered - write.accepted, &mut traffic.shortfall);
            let time = scaled(time, source.refused_permille(), 1_000);
            let max_block = match source.blocking.buffer.blocked_by {
                Some(BlockCause::Ack) => Millis::MAX,
                _ => turn.config.producer_buffer.max_block(),
            };
            if max_block > 0 {
                shortfall.count_blocked(turn.now, time);
            }
            if source.count_blocked(refused, time, max_block, shortfall) && max_block > 0 {
                turn.fact(Fact::SendTimedOut { time: max_block });
            }
        }
        if write.accepted > 0 {
            let size = source.has_sizes.then_some(write.accepted);
            self.configure_batch(write.partition, first, write.wait);
            self.write_record(write.partition, size, turn);
            if size.is_none() {
                self.catch_up(first, turn);
            }
        }
    }

    /// Gives a partition's open batch the settings of an application's traffic, unless it has traffic of its own.
    pub(super) fn configure_batch(
        &mut self,
        partition: PartitionId,
        first: PartitionId,
        wait: Millis,
    ) {
        let traffic = &mut self.traffic;
        let own = traffic.sources.get(&partition).filter(|source| source.is_running);
        let Some(&Source { plan, client, pipeline, .. }) = own.or(traffic.sources.get(&first))
        else {
            return;
        };
        let (acks, retries) = (plan.traffic.acks, plan.retries);
        let empty = OpenBatch {
            acks,
            client,
            retries,
            pipeline,
            wait,
            count: 0,
            bytes: 0,
            written: (0, 0),
        };
        let batch = traffic.open_batches.get_or_insert_with(partition, || empty.clone());
        *batch =
            OpenBatch { count: batch.count, bytes: batch.bytes, written: batch.written, ..empty };
    }

    pub(super) fn buffer_record(
        &mut self,
        partition: PartitionId,
        size: Option<u64>,
        written_at: Millis,
        turn: &mut Turn<'_>,
    ) {
        // A batch's bytes are spread evenly over its time, so it ends where the application was blocked.
        let last = self
            .traffic
            .open_batches
            .get(&partition)
            .filter(|it| it.bytes > 0 && !turn.config.counts_steps);
        let has_gap = last.is_some_and(|batch| {
            let load = self.traffic.offered_loads().find(|load| load.partition == partition);
            load.is_some_and(|load| batch.written.1 + 2 * load.interval < written_at)
        });
        if has_gap {
            self.close_batch(partition, turn);
        }
        let Some(batch) = self.traffic.open_batches.get_mut(&partition) else { return };
        let first = if batch.count == 0 { written_at } else { batch.written.0 };
        batch.written = (first, written_at.max(first));
        batch.count += 1;
        batch.bytes += size.unwrap_or(0);
        // A batch expires as a whole, so it must not hold more than `batch.size`.
        let most = match size {
            Some(_) => SIZED_BATCH_MAX,
            None if turn.config.counts_steps => BATCH_RECORDS_MAX,
            None => batch.pipeline.batch_records().min(BATCH_RECORDS_MAX.into()) as u32,
        };
        // An application that waits for each ack never fills its batch.
        if batch.count >= most && !batch.pipeline.awaits_ack {
            self.close_batch(partition, turn);
        } else if batch.count == 1 && batch.ready_at() > turn.now {
            turn.remind(batch.ready_at(), ClientTimer::Linger);
        }
    }

    /// Makes a batch of the buffered records. `#7` is one record; `#7+` has the records `#7+0`, `#7+1` and so on.
    /// Returns its queue.
    pub(super) fn close_batch(
        &mut self,
        partition: PartitionId,
        turn: &mut Turn<'_>,
    ) -> Option<usize> {
        let traffic = &mut self.traffic;
        let load = turn
            .ledger
            .has_sizes()
            .then(|| traffic.loads().find(|load| load.partition == partition));
        let open = traffic.open_batches.get_mut(&partition)?;
        let (count, acks) = (std::mem::take(&mut open.count), open.acks);
        let more = if count > 1 { "+" } else { "" };
        let name = format!("{NAME_PREFIX}{}{more}", traffic.earlier + traffic.records + 1);
        let batch = turn.ledger.open(name.into(), count, partition, acks);
        let mut period = None;
        if let bytes @ 1.. = std::mem::take(&mut open.bytes) {
            let (first, now) = (turn.ledger.batch(batch).first, turn.run_time());
            // A part before a fault stands for less than a round.
            let interval = load.flatten().map_or(1_000, |load| {
                let time = time_for(bytes / u64::from(count), load.rate);
                load.interval.min(time.unwrap_or(Millis::MAX))
            });
            turn.ledger.sizes.push(first, count, bytes, now..now);
            turn.ledger.sizes.note_load(first, interval, open.pipeline.record_bytes, open.wait);
            // Slowed producers expire their writes in the buffer.
            let is_divisible = bytes > open.pipeline.record_bytes
                && !traffic.buffers.contains_key(&partition)
                // The writes of a healthy partition have not waited for their simulated record.
                && (turn.config.delivery_timeout(open.client) >= Some(2 * interval)
                    || traffic.sources.values().any(|source| source.stalled().any(|id| id == partition)))
                && !turn.config.counts_steps;
            period =
                is_divisible.then(|| (open.written.0.saturating_sub(interval), open.written.1));
        }
        turn.ledger.send_times.insert(batch, open.written);
        let (client, defaults) = (open.client, turn.config.producer_defaults(open.client));
        let retries = open.retries.or(defaults.retries).unwrap_or(u32::MAX);
        let is_idempotent =
            self.numbering.setting().unwrap_or(defaults.is_idempotent && retries > 0)
                && sender::is_idempotent_by_default(acks, turn.kafka());
        let instance = ProducerInstance {
            acks,
            is_idempotent,
            is_traffic: true,
            client,
            transaction: None,
            at: None,
        };
        let queue = self.accumulator.queue_for(instance, partition, &mut self.numbering);
        traffic.batches += 1;
        traffic.records += count;
        self.accumulator.queues[queue].queued.push_back(batch);
        let ((first, last), timeout) = (open.written, instance.delivery_timeout(turn));
        let expiry = |written: Millis| timeout.map(|timeout| turn.now.max(written + timeout));
        let (first_expiry, deadline) =
            (expiry(first), expiry(if period.is_some() { last } else { first }));
        let pending =
            PendingProduce { period, ..PendingProduce::new(retries, None, turn.now, deadline) };
        self.pending.insert(batch, pending);
        if let Some(at) = first_expiry {
            turn.remind(at, ClientTimer::DeliveryTimeout(batch));
        }
        await_result(batch, first, turn);
        Some(queue)
    }

    /// Sends the buffered records that have lingered, of each partition that has room for another batch.
    pub(super) fn send_buffered(&mut self, turn: &mut Turn<'_>) {
        for partition in self.traffic.buffering() {
            if turn.now < self.traffic.open_batches[&partition].ready_at() {
                continue;
            }
            let max_in_flight = self.accumulator.max_in_flight;
            let queues = self.accumulator.queues.iter();
            let has_room = queues
                .filter(|queue| queue.instance.is_traffic && queue.partition == partition)
                .all(|queue| {
                    queue.queued.is_empty()
                        && sender::can_send_more(queue.in_flight.len(), max_in_flight)
                });
            if has_room && let Some(queue) = self.close_next_batch(partition, turn) {
                self.drain_queue(queue, turn);
            }
        }
    }

    /// Closes the batch that is sent next. A silent leader gets only one of Kafka's batches from each producer in a request.
    /// With `acks=1` it acknowledges those when it resumes, even if it has been replaced.
    fn close_next_batch(&mut self, partition: PartitionId, turn: &mut Turn<'_>) -> Option<usize> {
        let open = self.traffic.open_batches.get(&partition)?;
        let (count, bytes, pipeline) = (open.count, open.bytes, open.pipeline);
        let leader = self.metadata.leader(partition).and_then(|known| known.leader);
        let is_silent = bytes > 0
            && open.acks == Acks::Leader
            && leader.is_some_and(|leader| self.writes_into_the_void(leader, turn))
            && turn.ledger.written_count() + self.traffic.buffered() < RECORDS_MAX;
        let load = is_silent.then(|| self.traffic.loads().find(|it| it.partition == partition));
        let sent = load
            .flatten()
            .map(|load| pipeline.batch_bytes(load.rate) * u64::from(pipeline.producers.count));
        let Some(sent) = sent.filter(|sent| sent + u64::from(count) <= bytes) else {
            return self.close_batch(partition, turn);
        };
        let open = self.traffic.open_batches.get_mut(&partition)?;
        (open.count, open.bytes) = (1, sent);
        let queue = self.close_batch(partition, turn);
        let open = self.traffic.open_batches.get_mut(&partition)?;
        (open.count, open.bytes) = (count, bytes - sent);
        queue
    }
}
