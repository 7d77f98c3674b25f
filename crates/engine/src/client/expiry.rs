//! Expires the writes of a load as Kafka's batches expire. A simulated batch stands for many of them, so the part that has
//! failed is split off as a batch of its own.

use highwater_protocol::ErrorCode;
use highwater_protocol::keyless::scaled;
use highwater_protocol::lag::Millis;

use super::errors::FinalError;
use super::producer::Producer;
use crate::capacity::Transfer;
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
            self.expire_unappended(batch, turn);
        }
    }

    /// The same once. The writes of a batch that a log has are counted with its response.
    pub(super) fn expire_unappended(&mut self, batch: BatchId, turn: &mut Turn<'_>) {
        if turn.ledger.batch(batch).appends.is_empty() {
            self.expire_oldest(batch, turn.now, turn);
        }
    }

    /// Fails the writes of an acknowledged batch that had expired when the outage ended. Behind a slow follower, Kafka's oldest
    /// batches are acknowledged long before the whole has been copied.
    pub(super) fn expire_before_ack(&mut self, batch: BatchId, turn: &mut Turn<'_>) {
        let (storage, partition) = (&turn.hosts.storage, turn.ledger.batch(batch).partition);
        let is_slow = |it: &Transfer| {
            it.partition == partition && it.flow.is_in_sync && it.share.rate < it.flow.write_rate
        };
        if !storage.transfers.iter().any(is_slow) {
            self.expire_oldest(batch, storage.changed_at, turn);
        }
    }

    /// Fails the writes of a batch that had reached `delivery.timeout.ms` at a time.
    fn expire_oldest(&mut self, batch: BatchId, time: Millis, turn: &mut Turn<'_>) {
        let Some(pending) = self.pending.get_mut(&batch) else { return };
        let Some((first, last)) = &mut pending.period else { return };
        // The last write expires at the deadline.
        let until = last.saturating_sub(pending.deadline.saturating_sub(time));
        if *first < until {
            let bytes = turn.ledger.unexpired_size(turn.ledger.batch(batch));
            let expired = scaled(bytes, until - *first, *last - *first);
            *first = until;
            // A leader that takes writes gets each of Kafka's batches shortly before it expires.
            let entry = turn.ledger.batch(batch);
            let leader = turn.hosts.storage.admitting_leaders.get(&entry.partition);
            let may_exist = !entry.appends.is_empty()
                || pending.to.is_some_and(|to| leader == Some(&to) && turn.reaches(to));
            self.split_off(batch, expired, may_exist, turn);
        }
    }

    /// Of a batch that fails in flight, only as much can have been written as the producers have in flight.
    pub(super) fn fail_unsent_part(&mut self, batch: BatchId, turn: &mut Turn<'_>) {
        let entry = turn.ledger.batch(batch);
        let open = self.traffic.open_batches.get(&entry.partition);
        let Some(open) = open.filter(|_| entry.appends.is_empty()) else { return };
        let unsent =
            turn.ledger.batch_size(entry).saturating_sub(open.pipeline.producers.unacknowledged());
        self.split_off(batch, unsent, false, turn);
    }

    /// Fails so many bytes of a batch. A batch that a log has keeps its size there.
    fn split_off(&mut self, batch: BatchId, bytes: u64, may_exist: bool, turn: &mut Turn<'_>) {
        let (ledger, traffic) = (&mut *turn.ledger, &mut self.traffic);
        let entry = ledger.batch(batch).clone();
        let (size, record_bytes) =
            (ledger.unexpired_size(&entry), ledger.sizes.record_bytes(Some(entry.first)));
        let bytes = bytes.min(size.saturating_sub(record_bytes.max(entry.count.into())));
        let bytes = bytes - bytes % record_bytes;
        if bytes == 0 || ledger.written_count() + traffic.buffered() >= RECORDS_MAX {
            return;
        }
        traffic.batches += 1;
        traffic.records += 1;
        let name = format!("{NAME_PREFIX}{}", traffic.earlier + traffic.records);
        let part = ledger.open(name.into(), 1, entry.partition, entry.acks);
        let (record, sent_at) = (ledger.batch(part).first, ledger.sent_at(entry.first));
        if entry.appends.is_empty() {
            ledger.sizes.split_off(entry.first, entry.count, record, bytes);
        } else {
            ledger.sizes.push_part(record, entry.first, bytes);
            *ledger.expired_parts.get_or_insert_with(entry.first, || 0) += bytes;
        }
        ledger.send_times.insert(part, (sent_at, sent_at));
        let error = ErrorCode::RequestTimedOut;
        let (outcome, fact) = if may_exist {
            (ProduceOutcome::Unknown(error), Fact::Unknown { batch: part, error })
        } else {
            (ProduceOutcome::Refused(error), Fact::Refused { batch: part, error })
        };
        ledger.batch_mut(part).outcome = outcome;
        self.errors.of(entry.partition).failed = Some(FinalError::Expired);
        turn.fact(fact);
    }
}
