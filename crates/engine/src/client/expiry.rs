//! Expires the writes of a load as Kafka's batches expire. A simulated batch stands for many of them, so the part that has
//! failed is split off as a batch of its own.

use highwater_protocol::ErrorCode;
use highwater_protocol::keyless::scaled;

use super::errors::FinalError;
use super::producer::Producer;
use crate::effects::ClientTimer;
use crate::event::Fact;
use crate::ids::BatchId;
use crate::ledger::{ProduceOutcome, RECORDS_MAX};
use crate::traffic::NAME_PREFIX;
use crate::turn::Turn;

impl Producer {
    /// Fails the writes of a batch that have reached `delivery.timeout.ms`, and looks again a second later.
    pub(super) fn expire_in_parts(&mut self, batch: BatchId, turn: &mut Turn<'_>) {
        if let Some(pending) = self.pending.get(&batch).filter(|pending| pending.period.is_some()) {
            turn.remind(
                pending.deadline.min(turn.now + 1_000),
                ClientTimer::DeliveryTimeout(batch),
            );
            self.expire_oldest(batch, turn);
        }
    }

    /// Fails the writes of a batch that have reached `delivery.timeout.ms`.
    pub(super) fn expire_oldest(&mut self, batch: BatchId, turn: &mut Turn<'_>) {
        let Some(pending) = self.pending.get_mut(&batch) else { return };
        let Some((first, last)) = &mut pending.period else { return };
        // The last write expires at the deadline.
        let until = last.saturating_sub(pending.deadline.saturating_sub(turn.now));
        if *first < until {
            let bytes = turn.ledger.batch_size(turn.ledger.batch(batch));
            let expired = scaled(bytes, until - *first, *last - *first);
            *first = until;
            self.split_off(batch, expired, turn);
        }
    }

    /// Of a batch that fails in flight, only as much can have been written as the producers have in flight.
    pub(super) fn fail_unsent_part(&mut self, batch: BatchId, turn: &mut Turn<'_>) {
        let entry = turn.ledger.batch(batch);
        let Some(open) = self.traffic.open_batches.get(&entry.partition) else { return };
        let unsent =
            turn.ledger.batch_size(entry).saturating_sub(open.pipeline.producers.unacknowledged());
        self.split_off(batch, unsent, turn);
    }

    /// Fails so many bytes of a batch, unless a log has it.
    fn split_off(&mut self, batch: BatchId, bytes: u64, turn: &mut Turn<'_>) {
        let (ledger, traffic) = (&mut *turn.ledger, &mut self.traffic);
        let entry = ledger.batch(batch).clone();
        let (size, record_bytes) =
            (ledger.batch_size(&entry), ledger.sizes.record_bytes(Some(entry.first)));
        let bytes = bytes.min(size.saturating_sub(record_bytes.max(entry.count.into())));
        let bytes = bytes - bytes % record_bytes;
        if bytes == 0
            || !entry.appends.is_empty()
            || ledger.written_count() + traffic.buffered() >= RECORDS_MAX
        {
            return;
        }
        traffic.batches += 1;
        traffic.records += 1;
        let name = format!("{NAME_PREFIX}{}", traffic.earlier + traffic.records);
        let part = ledger.open(name.into(), 1, entry.partition, entry.acks);
        let (record, sent_at) = (ledger.batch(part).first, ledger.sent_at(entry.first));
        ledger.sizes.split_off(entry.first, entry.count, record, bytes);
        ledger.send_times.insert(part, (sent_at, sent_at));
        let error = ErrorCode::RequestTimedOut;
        ledger.batch_mut(part).outcome = ProduceOutcome::Refused(error);
        self.errors.of(entry.partition).failed = Some(FinalError::Expired);
        turn.fact(Fact::Refused { batch: part, error });
    }
}
