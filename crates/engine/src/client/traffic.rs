//! Writes steady traffic. Records collect in a batch while nothing can be sent, and batches are retried until
//! `delivery.timeout.ms` or their limit of retries.

use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::group::METADATA_MAX_AGE;
use highwater_protocol::keyless::{Partitioner, scaled};
use highwater_protocol::lag::Millis;
use highwater_protocol::{PartitionId, sender};

use super::accumulator::ProducerInstance;
use super::producer::{PendingProduce, Producer};
use crate::effects::ClientTimer;
use crate::event::Fact;
use crate::ledger::{BATCH_RECORDS_MAX, RECORDS_MAX};
use crate::traffic::{NAME_PREFIX, OpenBatch, Producers, RECORD_SIZE, Source, TrafficPlan};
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
        let has_sizes = plan.needs_sizes() || turn.config.capacity.sizes_all_traffic;
        let partitioner = Partitioner::of(turn.kafka());
        let mut source = Source::new(plan, partitions, has_sizes, partitioner, turn.now);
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
        self.configure_batch(first, first);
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
        let (write, next, has_sizes) = (source.write(), source.next_at(), source.has_sizes);
        turn.remind(next, ClientTimer::Traffic(first));
        if write.accepted > 0 {
            source.blocking.end_call();
        }
        if source.is_blocked() {
            let (refused, shortfall) = (write.offered - write.accepted, &mut traffic.shortfall);
            let time = scaled(next - turn.now, source.refused_permille(), 1_000);
            let max_block = turn.config.producer_buffer.max_block();
            if max_block > 0 {
                shortfall.count_blocked(turn.now, time);
            }
            if source.count_blocked(refused, time, max_block, shortfall) && max_block > 0 {
                turn.fact(Fact::SendTimedOut { time: max_block });
            }
        }
        if write.accepted > 0 {
            self.configure_batch(write.partition, first);
            self.write_record(write.partition, has_sizes.then_some(write.accepted), turn);
        } else if self.lacks_metadata() {
            self.refresh_metadata(turn);
        }
        if next / METADATA_MAX_AGE != turn.now / METADATA_MAX_AGE {
            turn.remind(next, ClientTimer::MetadataTooOld);
        }
    }

    /// Gives a partition's open batch the settings of an application's traffic, unless it has traffic of its own.
    fn configure_batch(&mut self, partition: PartitionId, first: PartitionId) {
        let traffic = &mut self.traffic;
        let own = traffic.sources.get(&partition).filter(|source| source.is_running);
        let Some(&Source { plan, client, .. }) = own.or(traffic.sources.get(&first)) else {
            return;
        };
        let (acks, retries, record_bytes) = (plan.traffic.acks, plan.retries, plan.record_bytes());
        let empty =
            OpenBatch { acks, client, retries, record_bytes, count: 0, bytes: 0, written: (0, 0) };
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
        let has_avoided_partition = self.traffic.has_avoided_partition();
        let Some(batch) = self.traffic.open_batches.get_mut(&partition) else { return };
        let first = if batch.count == 0 { written_at } else { batch.written.0 };
        batch.written = (first, written_at.max(first));
        batch.count += 1;
        batch.bytes += size.unwrap_or(0);
        let most = match size {
            Some(_) => SIZED_BATCH_MAX,
            // A partition that is avoided fills a batch slowly, and all of its records expire with the first.
            None if has_avoided_partition => Producers::BATCH_SIZE / RECORD_SIZE,
            None => BATCH_RECORDS_MAX,
        };
        if batch.count >= most {
            self.close_batch(partition, turn);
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
        let interval = load.flatten().map_or(1_000, |load| load.interval);
        let open = traffic.open_batches.get_mut(&partition)?;
        let (count, acks) = (std::mem::take(&mut open.count), open.acks);
        let more = if count > 1 { "+" } else { "" };
        let name = format!("{NAME_PREFIX}{}{more}", traffic.earlier + traffic.records + 1);
        let batch = turn.ledger.open(name.into(), count, partition, acks);
        if let bytes @ 1.. = std::mem::take(&mut open.bytes) {
            let (first, now) = (turn.ledger.batch(batch).first, turn.run_time());
            turn.ledger.sizes.push(first, count, bytes, now..now);
            turn.ledger.sizes.note_load(first, interval, open.record_bytes);
        }
        turn.ledger.send_times.insert(batch, open.written);
        let (client, defaults) =
            (open.client, open.client.unwrap_or(ClientLibrary::Java).defaults());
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
        let deadline =
            instance.delivery_timeout(turn).map(|timeout| turn.now.max(open.written.0 + timeout));
        self.pending.insert(batch, PendingProduce::new(retries, None, turn.now, deadline));
        if let Some(deadline) = deadline {
            turn.remind(deadline, ClientTimer::DeliveryTimeout(batch));
        }
        Some(queue)
    }

    /// Sends the buffered records of each partition that has room for another batch.
    pub(super) fn send_buffered(&mut self, turn: &mut Turn<'_>) {
        for partition in self.traffic.buffering() {
            let max_in_flight = self.accumulator.max_in_flight;
            let queues = self.accumulator.queues.iter();
            let has_room = queues
                .filter(|queue| queue.instance.is_traffic && queue.partition == partition)
                .all(|queue| {
                    queue.queued.is_empty()
                        && sender::can_send_more(queue.in_flight.len(), max_in_flight)
                });
            if has_room && let Some(queue) = self.close_batch(partition, turn) {
                self.drain_queue(queue, turn);
            }
        }
    }
}
