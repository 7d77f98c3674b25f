//! What an application does besides calling `send()` at its rate: it waits for each ack, sends a record again, or reads
//! what its source has kept. With sizes, `traffic/source.rs` has the rates that follow from the first and the last.

use highwater_protocol::lag::Millis;
use highwater_protocol::{PartitionId, RecordId};

use super::producer::{PendingProduce, Producer};
use crate::effects::ClientTimer;
use crate::event::Fact;
use crate::ids::BatchId;
use crate::ledger::RECORDS_MAX;
use crate::traffic::{Block, BlockCause};
use crate::turn::Turn;

/// The most records that the application reads from its source beside each new one.
const CATCH_UP_RECORDS: usize = 16;

/// Starts the application's own timeout for a write, if it has one.
pub(super) fn await_result(batch: BatchId, sent_at: Millis, turn: &mut Turn<'_>) {
    if let Some(time) = turn.config.producer_buffer.resend_time() {
        turn.remind(turn.now.max(sent_at + time), ClientTimer::Resend(batch));
    }
}

impl Producer {
    /// A record has become due for an application that waits for each ack. If an earlier one is due as well, the
    /// application has been blocked for a `time` of writes.
    pub(super) fn wait_for_ack(&mut self, first: PartitionId, time: Millis, turn: &mut Turn<'_>) {
        let Some(source) = self.traffic.sources.get_mut(&first) else { return };
        let size = source.record_size();
        let is_behind = source.blocking.backlog > size;
        source.blocking.buffer.blocked_by = is_behind.then_some(BlockCause::Ack);
        if !is_behind {
            return;
        }
        let shortfall = &mut self.traffic.shortfall;
        shortfall.count_blocked(turn.now, time);
        let missed = source.blocking.take_backlog(size);
        source.count_refused(missed, Some(0), shortfall);
        if shortfall.first_block.is_none() {
            shortfall.first_block = Some(Block { cause: BlockCause::Ack, after: 0 });
            turn.fact(Fact::SendAwaitsAck);
        }
    }

    /// Each application that waits for acks writes its next record, once the last one has its result.
    pub(super) fn write_after_ack(&mut self, turn: &mut Turn<'_>) {
        let ready = self.traffic.sources.iter().filter(|(_, source)| {
            let is_own = |partition| source.partitions().any(|id| id == partition);
            let mut pending = self.pending.keys().map(|id| turn.ledger.batch(*id));
            source.blocking.backlog > 0
                && source.pipeline.awaits_ack
                && !source.has_sizes
                && !pending.any(|batch| batch.is_traffic() && is_own(batch.partition))
                && !self.traffic.buffering().into_iter().any(is_own)
        });
        for first in Vec::from_iter(ready.map(|(first, _)| *first)) {
            self.write_from_source(first, turn);
        }
    }

    /// `send()` has taken a record, so the application goes on with those that its source has kept.
    pub(super) fn catch_up(&mut self, first: PartitionId, turn: &mut Turn<'_>) {
        let blocking = self.traffic.sources.get(&first).map(|source| &source.blocking);
        if blocking.is_some_and(|it| it.backlog > 0 && !it.has_blocked()) {
            (0..CATCH_UP_RECORDS).all(|_| self.write_from_source(first, turn));
        }
    }

    fn write_from_source(&mut self, first: PartitionId, turn: &mut Turn<'_>) -> bool {
        let is_full = turn.ledger.written_count() + self.traffic.buffered() >= RECORDS_MAX;
        let source = self.traffic.sources.get_mut(&first).filter(|_| !is_full);
        let Some(partition) = source.and_then(|source| source.write_from_backlog()) else {
            return false;
        };
        self.configure_batch(partition, first, 0);
        self.buffer_record(partition, None, turn.now, turn);
        true
    }

    /// The application stops waiting for a batch, and sends its records again. It gives up when `delivery.timeout.ms` has
    /// passed since the first call.
    pub(super) fn resend(&mut self, batch: BatchId, turn: &mut Turn<'_>) {
        let Some(queue) = self.accumulator.queue_of(batch) else { return };
        let Some(&PendingProduce { attempt, retries_left, .. }) = self.pending.get(&batch) else {
            return;
        };
        let (ledger, instance) = (&*turn.ledger, self.accumulator.queues[queue].instance);
        let (earlier, timeout) = (ledger.batch(batch).clone(), instance.delivery_timeout(turn));
        let sent_at = ledger.sent_at(earlier.first);
        // The outbox has retries of its own. It notes the first record of an event as a copy too.
        let is_published =
            ledger.outside.copies.contains_key(&ledger.outside.event_of(earlier.first));
        if instance.transaction.is_some()
            || is_published
            || self.is_blocked(batch)
            || timeout.is_some_and(|timeout| sent_at + timeout <= turn.now)
            || ledger.written_count() + self.traffic.buffered() + earlier.count > RECORDS_MAX
        {
            return;
        }
        let original =
            ledger.batch_of(ledger.outside.event_of(earlier.first)).map_or(batch, |(id, _)| id);
        let copy = turn.ledger.open_copy(original, turn.now);
        let first = turn.ledger.batch(copy).first;
        for index in 0..earlier.count {
            turn.ledger.first_send_times.insert(RecordId(first.0 + index), sent_at);
        }
        if instance.is_traffic {
            self.traffic.batches += 1;
            self.traffic.records += earlier.count;
        }
        let (retries, deadline) = (
            retries_left.saturating_add(attempt.saturating_sub(1)),
            timeout.map(|timeout| turn.now + timeout),
        );
        self.pending.insert(copy, PendingProduce::new(retries, None, turn.now, deadline));
        self.accumulator.queues[queue].queued.push_back(copy);
        turn.fact(Fact::SentByApplication { batch: original, time: turn.now - sent_at });
        self.try_send(queue, copy, turn);
        if let Some(deadline) = deadline {
            turn.remind(deadline, ClientTimer::DeliveryTimeout(copy));
        }
        await_result(copy, turn.now, turn);
    }
}
