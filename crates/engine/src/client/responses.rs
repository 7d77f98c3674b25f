//! How an attempt ends: the batch is acknowledged, returns to its queue, or fails permanently.

use highwater_protocol::ErrorCode;
use highwater_protocol::produce::{self, Acks, Reaction};
use highwater_protocol::sender::{self, BatchFailure, OutOfOrder};

use super::errors::{FinalError, WriteError};
use super::producer::{LeftOpen, Producer};
use crate::command::Node;
use crate::effects::ClientTimer;
use crate::event::Fact;
use crate::ids::BatchId;
use crate::image::KnownLeader;
use crate::ledger::{Append, ProduceOutcome};
use crate::transactions::TransactionPart;
use crate::turn::Turn;

impl Producer {
    /// Handles a produce response. An error can name the current leader (KIP-951).
    pub(super) fn on_answer(
        &mut self,
        (batch, attempt): (BatchId, u32),
        result: Result<(), ErrorCode>,
        append: Option<Append>,
        named: Option<KnownLeader>,
        turn: &mut Turn<'_>,
    ) {
        if turn.ledger.batch(batch).acks == Acks::None {
            return self.refresh_metadata(turn);
        }
        if self.pending.get(&batch).is_none_or(|pending| pending.attempt != attempt) {
            return;
        }
        let Some(queue) = self.accumulator.queue_of(batch) else { return };
        let Some(sent) = self.accumulator.queues[queue].sent(batch) else { return };
        let Err(error) = result else { return self.complete(queue, batch, append, turn) };
        let partition = turn.ledger.batch(batch).partition;
        if let Some(named @ KnownLeader { leader, epoch }) = named
            && self.metadata.take(partition, named, turn.kafka())
        {
            turn.fact(Fact::LeaderLearned { client: Node::Producer, partition, leader, epoch });
        }
        let trace = if append.is_some() { LeftOpen::Possible } else { LeftOpen::None };
        self.attempt_failed(batch, error, trace, turn);
        if named.is_some_and(|named| {
            sender::skips_backoff(sent.leader_epoch, named.epoch, turn.kafka())
        }) && let Some(pending) = self.pending.get_mut(&batch)
        {
            pending.not_before = turn.now;
            self.pump(turn);
        }
    }

    pub(super) fn complete(
        &mut self,
        queue: usize,
        batch: BatchId,
        append: Option<Append>,
        turn: &mut Turn<'_>,
    ) {
        if turn.ledger.has_sizes() {
            self.expire_before_ack(batch, turn);
        }
        self.pending.remove(&batch);
        if self.pending.is_empty() {
            self.traffic.sources.values_mut().for_each(|source| source.end_wait_for_ack(turn.now));
        }
        let queue = &mut self.accumulator.queues[queue];
        queue.in_flight.retain(|sent| sent.batch != batch);
        self.errors.0.remove(&queue.partition);
        if let Some(sequences) = &mut queue.sequences
            && let Some(numbers) = turn.ledger.batch(batch).numbered
        {
            sequences.on_acked(numbers);
        }
        turn.ledger.acknowledge(batch, append, turn.now);
        turn.fact(Fact::Acked { batch });
    }

    pub(super) fn attempt_failed(
        &mut self,
        batch: BatchId,
        error: ErrorCode,
        trace: LeftOpen,
        turn: &mut Turn<'_>,
    ) {
        let reaction = produce::reaction(error);
        if reaction == Reaction::RefreshAndRetry {
            self.refresh_metadata(turn);
        }
        let cause = WriteError::new(error, trace == LeftOpen::Possible, self.is_java());
        let Some(queue) = self.accumulator.queue_of(batch) else { return };
        let Some(pending) = self.pending.get_mut(&batch) else { return };
        let queue = &mut self.accumulator.queues[queue];
        pending.may_exist |= trace == LeftOpen::Possible;
        pending.to = None;
        // Kafka rejects idempotence without retries. Here such a batch fails as if it had expired.
        if pending.deadline <= turn.now || (pending.attempt, pending.retries_left) == (1, 0) {
            return self.fail(batch, error, BatchFailure::Expired, turn);
        }
        if pending.retries_left == 0 {
            return self.fail(batch, error, BatchFailure::RetriesExhausted(error), turn);
        }
        let out_of_order = queue
            .sent(batch)
            .filter(|_| error == ErrorCode::OutOfOrderSequenceNumber)
            .and_then(|sent| Some(queue.sequences.as_ref()?.on_out_of_order(sent.numbers?)));
        if reaction == Reaction::GiveUp || out_of_order == Some(OutOfOrder::Fail) {
            return self.fail(batch, error, BatchFailure::Rejected, turn);
        }
        if out_of_order == Some(OutOfOrder::BumpEpoch) {
            queue.bump_epoch(turn.ledger);
        }
        queue.reenqueue(batch);
        pending.retries_left -= 1;
        pending.not_before = turn.now + queue.instance.backoff(pending.attempt - 1, turn);
        self.errors.of(queue.partition).retried = Some(cause);
        turn.fact(Fact::WillRetry { batch, error });
        turn.remind(pending.not_before, ClientTimer::Again);
    }

    /// Fails a batch without waiting for a response.
    pub(super) fn abandon(&mut self, batch: BatchId, error: ErrorCode, turn: &mut Turn<'_>) {
        self.fail(batch, error, BatchFailure::Expired, turn);
    }

    fn fail(
        &mut self,
        batch: BatchId,
        error: ErrorCode,
        failure: BatchFailure,
        turn: &mut Turn<'_>,
    ) {
        let Some(pending) = self.pending.remove(&batch) else { return };
        if let Some(queue) = self.accumulator.queue_of(batch) {
            let queue = &mut self.accumulator.queues[queue];
            queue.remove(batch);
            if let Some(sequences) = &mut queue.sequences
                && let Some(numbers) = turn.ledger.batch(batch).numbered
                && sequences.on_failed(numbers, failure)
            {
                queue.bump_epoch(turn.ledger);
            }
        }
        let is_expired = pending.deadline <= turn.now;
        let may_exist = pending.may_exist || pending.to.is_some();
        if may_exist && is_expired && pending.period.is_some() {
            self.fail_unsent_part(batch, turn);
        }
        let entry = turn.ledger.batch_mut(batch);
        let cause = WriteError::new(error, may_exist, self.is_java());
        self.errors.of(entry.partition).failed =
            Some(if is_expired { FinalError::Expired } else { FinalError::Error(cause) });
        if may_exist {
            entry.outcome = ProduceOutcome::Unknown(error);
            turn.fact(Fact::Unknown { batch, error });
        } else {
            entry.outcome = ProduceOutcome::Refused(error);
            turn.fact(Fact::Refused { batch, error });
        }
        if let TransactionPart::Of(id) = turn.ledger.batch(batch).part
            && turn.ledger.transactions.get(id).abortable_error.is_none()
        {
            turn.ledger.transactions.get_mut(id).abortable_error = Some(error);
            self.abort_unsent(id, turn);
        }
    }
}
