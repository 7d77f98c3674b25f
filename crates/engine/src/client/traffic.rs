//! Writes steady traffic. Records collect in a batch while nothing can be sent, and batches are retried until
//! `delivery.timeout.ms` or their limit of retries.

use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::group::METADATA_MAX_AGE;
use highwater_protocol::lag::Millis;
use highwater_protocol::{PartitionId, sender};

use super::accumulator::ProducerInstance;
use super::producer::{PendingProduce, Producer};
use crate::effects::ClientTimer;
use crate::ledger::{BATCH_RECORDS_MAX, RECORDS_MAX};
use crate::traffic::{NAME_PREFIX, Spread, Stream, Traffic, TrafficPlan};
use crate::turn::Turn;

/// Traffic in bytes writes a record to each partition every second, and at most so many in all.
const SIZED_RATE_MAX: u32 = 8;
/// The most records of its batches. A backlog then reaches the leader in parts, as `batch.size` makes it.
const SIZED_BATCH_MAX: u32 = 8;

impl Producer {
    /// Starts the traffic to a partition, or changes its rate. Traffic to a topic replaces that of all its partitions.
    pub(crate) fn start_traffic(&mut self, plan: TrafficPlan, turn: &mut Turn<'_>) {
        let TrafficPlan { traffic: mut settings, retries, partitioning, bytes, producers } = plan;
        let known = self.known_partitions(settings.partition, turn);
        if bytes.is_some() {
            // The producer does not know a topic that was just created.
            let slots =
                turn.config.partition(settings.partition).map_or(1, |(it, _)| it.assignments.len());
            let count = if known == 0 { slots as u32 } else { known };
            settings.rate = partitioning.map_or(1, |_| count.min(SIZED_RATE_MAX));
        }
        // A buffer that has no write yet has the rates of the former traffic.
        self.traffic.0.buffers.0.retain(|_, buffer| buffer.next_at.is_some());
        let streams = &mut self.traffic.0.streams;
        if partitioning.is_some() {
            let topic = settings.partition.0..settings.partition.0 + known as u16;
            for stream in streams.values_mut() {
                stream.is_running &= !topic.contains(&stream.settings.partition.0);
            }
        }
        let stream = streams.get_or_insert_with(settings.partition, || Stream::new(settings));
        (stream.settings, stream.client, stream.retries) = (settings, self.client, retries);
        (stream.bytes.0, stream.producers.0) = (bytes, producers);
        stream.spread.0 = partitioning.map(|it| Spread::new(it, settings.partition, known));
        (stream.is_running, stream.started_at, stream.written) = (true, turn.now, 0);
    }

    /// Writes the first record of the traffic that has just been started.
    pub(crate) fn write_first(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        self.write_next(partition, turn);
        self.drain(turn);
    }

    /// No more records are written; those in the buffer are still delivered.
    pub(crate) fn stop_traffic(&mut self) {
        self.traffic.0.streams.values_mut().for_each(|stream| stream.is_running = false);
    }

    /// The application writes a record, unless the timer belongs to traffic that was stopped or changed.
    pub(super) fn write_next(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        let is_full = turn.ledger.written_count() + self.traffic.0.buffered() >= RECORDS_MAX;
        let Some(stream) = self.traffic.0.streams.get_mut(&partition) else { return };
        if !stream.is_running || stream.next_at() != turn.now {
            return;
        }
        if is_full {
            self.traffic.0.is_full = true;
            return self.stop_traffic();
        }
        let (index, size) = (stream.written, stream.record_size());
        stream.written += 1;
        let (next, is_spread) = (stream.next_at(), stream.spread.0.is_some());
        turn.remind(next, ClientTimer::Traffic(partition));
        let target = if is_spread { self.choose_partition(partition, index, turn) } else { None };
        self.write_record(target.unwrap_or(partition), size, turn);
        if next / METADATA_MAX_AGE != turn.now / METADATA_MAX_AGE {
            turn.remind(next, ClientTimer::MetadataTooOld);
        }
    }

    /// The partition for a record of a topic's traffic. Its buffer gets the settings of that traffic.
    fn choose_partition(
        &mut self,
        first: PartitionId,
        index: u32,
        turn: &Turn<'_>,
    ) -> Option<PartitionId> {
        let known = self.known_partitions(first, turn);
        let streams = &mut self.traffic.0.streams;
        let source = streams.get_mut(&first)?;
        let spread = source.spread.0.as_mut()?;
        if spread.known != known {
            *spread = Spread::new(spread.partitioning, first, known);
        }
        let partition = PartitionId(first.0 + spread.partitioning.partition(index, known) as u16);
        let settings = (Traffic { partition, ..source.settings }, source.client, source.retries);
        let target = streams.get_or_insert_with(partition, || Stream::new(settings.0));
        if !target.is_running {
            (target.settings, target.client, target.retries) = settings;
        }
        Some(partition)
    }

    pub(super) fn buffer_record(
        &mut self,
        partition: PartitionId,
        size: Option<u64>,
        written_at: Millis,
        turn: &mut Turn<'_>,
    ) {
        let Some(stream) = self.traffic.0.streams.get_mut(&partition) else { return };
        if stream.buffered == 0 {
            stream.buffered_since = written_at;
        }
        stream.buffered += 1;
        stream.written_at = written_at.max(stream.buffered_since);
        stream.buffered_bytes.0 += size.unwrap_or(0);
        if stream.buffered >= size.map_or(BATCH_RECORDS_MAX, |_| SIZED_BATCH_MAX) {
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
        let traffic = &mut self.traffic.0;
        let load = turn
            .ledger
            .has_sizes()
            .then(|| traffic.loads().find(|load| load.partition == partition));
        let interval = load.flatten().map_or(1_000, |load| load.interval);
        let stream = traffic.streams.get_mut(&partition)?;
        let (count, acks) = (std::mem::take(&mut stream.buffered), stream.settings.acks);
        let more = if count > 1 { "+" } else { "" };
        let name = format!("{NAME_PREFIX}{}{more}", traffic.earlier.0 + traffic.records + 1);
        let batch = turn.ledger.open(name.into(), count, partition, acks);
        if let bytes @ 1.. = std::mem::take(&mut stream.buffered_bytes.0) {
            let (first, now) = (turn.ledger.batch(batch).first, turn.run_time());
            turn.ledger.sizes.0.push(first, count, bytes, now..now);
            turn.ledger.sizes.0.note_interval(first, interval);
        }
        turn.ledger.send_times.0.insert(batch, (stream.buffered_since, stream.written_at));
        let (client, defaults) =
            (stream.client, stream.client.unwrap_or(ClientLibrary::Java).defaults());
        let retries = stream.retries.or(defaults.retries).unwrap_or(u32::MAX);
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
        let deadline = instance
            .delivery_timeout(turn)
            .map(|timeout| turn.now.max(stream.buffered_since + timeout));
        self.pending.insert(batch, PendingProduce::new(retries, None, turn.now, deadline));
        if let Some(deadline) = deadline {
            turn.remind(deadline, ClientTimer::DeliveryTimeout(batch));
        }
        Some(queue)
    }

    /// Sends the buffered records of each partition that has room for another batch.
    pub(super) fn send_buffered(&mut self, turn: &mut Turn<'_>) {
        for partition in self.traffic.0.buffering() {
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
