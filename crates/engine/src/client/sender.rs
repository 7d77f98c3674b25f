//! Sends steady traffic as Kafka's producer does by default: records collect in a batch while nothing can be sent,
//! and batches are retried in order until `delivery.timeout.ms`. The rules are in `highwater_protocol::sender`.

use highwater_protocol::group::METADATA_MAX_AGE;
use highwater_protocol::{ErrorCode, PartitionId, sender};

use super::producer::{PendingProduce, Producer};
use crate::effects::ClientTimer;
use crate::ids::BatchId;
use crate::ledger::{BATCH_RECORDS_MAX, RECORDS_MAX};
use crate::traffic::{NAME_PREFIX, Stream, Traffic};
use crate::turn::Turn;

impl Producer {
    /// Starts the traffic to a partition, or changes its rate.
    pub(crate) fn start_traffic(&mut self, settings: Traffic, turn: &mut Turn<'_>) {
        let streams = &mut self.traffic.0.streams;
        let stream = streams.get_or_insert_with(settings.partition, || Stream::new(settings));
        stream.settings = settings;
        (stream.is_running, stream.started_at, stream.written) = (true, turn.now, 0);
        self.write_next(settings.partition, turn);
        self.drain(turn);
    }

    /// No more records are written; those in the buffer are still delivered.
    pub(crate) fn stop_traffic(&mut self) {
        self.traffic.0.streams.values_mut().for_each(|stream| stream.is_running = false);
    }

    /// The application writes a record, unless the timer belongs to traffic that was stopped or changed.
    pub(super) fn write_next(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        let is_full = turn.ledger.record_count() + self.traffic.0.buffered() >= RECORDS_MAX;
        let Some(stream) = self.traffic.0.streams.get_mut(&partition) else { return };
        if !stream.is_running || stream.next_at() != turn.now {
            return;
        }
        if is_full {
            self.traffic.0.is_full = true;
            return self.stop_traffic();
        }
        if stream.buffered == 0 {
            stream.buffered_since = turn.now;
        }
        stream.buffered += 1;
        stream.written += 1;
        let next = stream.next_at();
        turn.remind(next, ClientTimer::Traffic(partition));
        if stream.buffered == BATCH_RECORDS_MAX {
            self.close_batch(partition, turn);
        }
        if next / METADATA_MAX_AGE != turn.now / METADATA_MAX_AGE {
            turn.remind(next, ClientTimer::MetadataTooOld);
        }
    }

    /// Makes a batch of the buffered records. `#7` is one record; `#7+` has the records `#7+0`, `#7+1` and so on.
    fn close_batch(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        let traffic = &mut self.traffic.0;
        let Some(stream) = traffic.streams.get_mut(&partition) else { return };
        let (count, acks) = (std::mem::take(&mut stream.buffered), stream.settings.acks);
        let more = if count > 1 { "+" } else { "" };
        let name = format!("{NAME_PREFIX}{}{more}", traffic.records + 1);
        let batch = turn.ledger.open(name.into(), count, partition, acks);
        if sender::is_idempotent_by_default(acks, turn.generation()) {
            turn.ledger.batch_mut(batch).numbered = Some(stream.number(count));
        }
        traffic.batches += 1;
        traffic.records += count;
        stream.incomplete.push(batch);
        let deadline = turn.now.max(stream.buffered_since + turn.config.timings.delivery_timeout);
        self.pending.insert(batch, PendingProduce::new(u32::MAX, None, turn.now, deadline));
        turn.remind(deadline, ClientTimer::DeliveryTimeout(batch));
    }

    /// Sends as much of the traffic as may be sent.
    pub(super) fn drain(&mut self, turn: &mut Turn<'_>) {
        let partitions: Vec<PartitionId> = self.traffic.0.streams.keys().copied().collect();
        for partition in partitions {
            while let Some(batch) = self.next_to_send(partition, turn) {
                self.send(batch, turn);
                if self.is_queued(batch) {
                    break;
                }
            }
        }
    }

    fn is_queued(&self, batch: BatchId) -> bool {
        self.pending.get(&batch).is_some_and(|pending| pending.to.is_none())
    }

    fn in_flight(&self, stream: &Stream) -> usize {
        stream.incomplete.iter().filter(|batch| !self.is_queued(**batch)).count()
    }

    fn next_to_send(&mut self, partition: PartitionId, turn: &mut Turn<'_>) -> Option<BatchId> {
        let incomplete = &mut self.traffic.0.streams.get_mut(&partition)?.incomplete;
        incomplete.retain(|batch| self.pending.contains_key(batch));
        let stream = self.traffic.0.streams.get(&partition)?;
        let in_flight = self.in_flight(stream);
        let Some(index) = stream.incomplete.iter().position(|batch| self.is_queued(*batch)) else {
            if stream.buffered == 0 || in_flight >= sender::MAX_IN_FLIGHT {
                return None;
            }
            self.close_batch(partition, turn);
            return self.next_to_send(partition, turn);
        };
        let batch = stream.incomplete[index];
        let pending = self.pending.get(&batch)?;
        let is_retry = pending.attempt > 0 && turn.ledger.batch(batch).numbered.is_some();
        let is_due = (pending.not_before..pending.deadline).contains(&turn.now);
        (is_due && sender::may_send(in_flight, is_retry, index == 0)).then_some(batch)
    }

    /// Restarts the sequence numbers in a new epoch, if the leader has lost earlier batches or never got them.
    pub(super) fn resolve_gap(&mut self, batch: BatchId, error: ErrorCode, turn: &mut Turn<'_>) {
        let partition = turn.ledger.batch(batch).partition;
        let Some(stream) = self.traffic.0.streams.get_mut(&partition) else { return };
        if sender::bumps_epoch(error, stream.incomplete.first() == Some(&batch)) {
            stream.bump_epoch();
            for id in stream.incomplete.clone() {
                let entry = turn.ledger.batch_mut(id);
                entry.numbered = entry.numbered.map(|_| stream.number(entry.count));
            }
        }
    }

    /// Whether the timeout of this batch closes the connection although the broker works.
    pub(super) fn is_stalled(&self, batch: BatchId) -> bool {
        let stream = self.traffic.0.stream_of(batch);
        stream.is_some_and(|stream| sender::stall_closes_connection(self.in_flight(stream)))
    }
}
