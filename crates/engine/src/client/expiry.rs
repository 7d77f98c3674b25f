//! Expires the writes of a load as Kafka's batches expire. A simulated batch stands for many of them, so the part that has
//! failed is split off as a batch of its own.

use highwater_protocol::bandwidth::time_for;
use highwater_protocol::keyless::scaled;
use highwater_protocol::lag::Millis;
use highwater_protocol::{BrokerId, ErrorCode};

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
            // The writes of a batch that a log has are counted with its response.
            if turn.ledger.batch(batch).appends.is_empty() {
                self.expire_oldest(batch, turn.now, self.has_reached_leader(batch, turn), turn);
            }
        }
    }

    /// Fails the expired writes of a batch that is about to reach a leader that takes writes. If the batch is a retry, Kafka's
    /// batches behind the oldest one have failed too, and wait for a backoff of their own.
    pub(super) fn expire_before_send(&mut self, batch: BatchId, turn: &mut Turn<'_>) {
        let is_retry = self.pending.get(&batch).is_some_and(|pending| pending.attempt > 0);
        if turn.ledger.batch(batch).appends.is_empty() {
            let backoff = if is_retry { turn.config.timings.retry_backoff } else { 0 };
            self.expire_whole_batches(batch, turn.now, backoff, turn);
        }
    }

    /// Fails the writes that had expired at a time. If there are any, so do those of a further `delay`, and of the rest of
    /// Kafka's batch, which is half of one on average.
    fn expire_whole_batches(
        &mut self,
        batch: BatchId,
        time: Millis,
        delay: Millis,
        turn: &mut Turn<'_>,
    ) {
        let may_exist = self.has_reached_leader(batch, turn);
        if !self.expire_oldest(batch, time, may_exist, turn) {
            return;
        }
        let (later, ledger) = (time + delay + self.time_to_fill(batch, turn) / 2, &*turn.ledger);
        let is_next = |id: &BatchId| {
            ledger.batch(*id).partition == ledger.batch(batch).partition
                && (*id == batch || ledger.batch(*id).appends.is_empty())
        };
        for id in Vec::from_iter(self.pending.keys().copied().filter(is_next)) {
            self.expire_oldest(id, later, may_exist, turn);
        }
    }

    /// For how long one of Kafka's batches collects writes during an outage.
    fn time_to_fill(&self, batch: BatchId, turn: &Turn<'_>) -> Millis {
        let partition = turn.ledger.batch(batch).partition;
        let load = self.traffic.offered_loads().find(|load| load.partition == partition);
        let time = load.and_then(|load| time_for(load.producers?.unacknowledged(), load.rate));
        let client = self.traffic.open_batches.get(&partition).and_then(|open| open.client);
        time.min(turn.config.delivery_timeout(client)).unwrap_or(0)
    }

    /// Fails the writes of an acknowledged batch that had expired when the outage ended. Behind a slow follower, Kafka's oldest
    /// batches are acknowledged long before the whole has been copied.
    pub(super) fn expire_before_ack(&mut self, batch: BatchId, turn: &mut Turn<'_>) {
        let (storage, partition) = (&turn.hosts.storage, turn.ledger.batch(batch).partition);
        let is_slow = |it: &Transfer| {
            it.partition == partition && it.flow.is_in_sync && it.share.rate < it.flow.write_rate
        };
        if !storage.transfers.iter().any(is_slow) {
            self.expire_whole_batches(batch, storage.changed_at, 0, turn);
        }
    }

    /// Fails the writes of a batch that had reached `delivery.timeout.ms` at a time, and returns whether it has any.
    fn expire_oldest(
        &mut self,
        batch: BatchId,
        time: Millis,
        may_exist: bool,
        turn: &mut Turn<'_>,
    ) -> bool {
        let Some(pending) = self.pending.get_mut(&batch) else { return false };
        let Some((first, last)) = &mut pending.period else { return false };
        // The last write expires at the deadline.
        let until = last.saturating_sub(pending.deadline.saturating_sub(time));
        if until <= *first {
            return false;
        }
        let bytes = turn.ledger.unexpired_size(turn.ledger.batch(batch));
        let expired = scaled(bytes, until - *first, *last - *first);
        *first = until;
        self.split_off(batch, expired, may_exist, turn);
        true
    }

    /// Whether a batch's expired writes may exist. A leader that takes writes gets each of Kafka's batches shortly before it expires.
    fn has_reached_leader(&self, batch: BatchId, turn: &Turn<'_>) -> bool {
        let entry = turn.ledger.batch(batch);
        let leader = turn.hosts.storage.admitting_leaders.get(&entry.partition);
        let to = self.pending.get(&batch).and_then(|pending| pending.to);
        let is_reached = |&(leader, since): &(BrokerId, Millis)| {
            let has_waited =
                since <= turn.ledger.sent_at(entry.first) && self.metadata.is_connected(leader);
            (to == Some(leader) || has_waited) && turn.reaches(leader)
        };
        !entry.appends.is_empty() || leader.is_some_and(is_reached)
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
