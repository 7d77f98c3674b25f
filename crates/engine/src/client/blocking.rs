//! The writes of a script while the producer has no metadata. `send()` waits for it for `max.block.ms`, and
//! `delivery.timeout.ms` begins only then. Source: `KafkaProducer.waitOnMetadata`.

use highwater_protocol::ErrorCode;
use highwater_protocol::lag::Millis;

use super::errors::FinalError;
use super::producer::Producer;
use crate::effects::ClientTimer;
use crate::event::Fact;
use crate::ids::BatchId;
use crate::turn::Turn;

impl Producer {
    /// The producer has no metadata from now until a broker responds. Only Java's producer blocks for that reason.
    pub(crate) fn discard_metadata(&mut self) {
        if self.is_java() {
            self.blocked_writes.get_or_insert_default();
        }
    }

    pub(crate) fn lacks_metadata(&self) -> bool {
        self.blocked_writes.is_some()
    }

    /// Whether the call of `send()` for a batch waits for metadata.
    pub(crate) fn is_blocked(&self, batch: BatchId) -> bool {
        self.blocked_writes.as_ref().is_some_and(|blocked| blocked.contains(&batch))
    }

    /// Blocks the call for a new batch if there is no metadata, and returns for how long at most.
    pub(super) fn block_for_metadata(
        &mut self,
        batch: BatchId,
        turn: &mut Turn<'_>,
    ) -> Option<Millis> {
        let blocked = self.blocked_writes.as_mut()?;
        if blocked.is_empty() {
            turn.fact(Fact::SendAwaitsMetadata);
        }
        blocked.push(batch);
        Some(turn.config.producer_buffer.max_block())
    }

    pub(super) fn resume_blocked_writes(&mut self, turn: &mut Turn<'_>) {
        for batch in self.blocked_writes.take().unwrap_or_default() {
            let Some(queue) = self.accumulator.queue_of(batch) else { continue };
            let timeout = self.accumulator.queues[queue].instance.delivery_timeout(turn);
            if let Some((pending, timeout)) = self.pending.get_mut(&batch).zip(timeout) {
                pending.deadline = turn.now + timeout;
                turn.remind(pending.deadline, ClientTimer::DeliveryTimeout(batch));
            }
        }
    }

    /// Fails a batch if it has reached its deadline.
    pub(super) fn expire(&mut self, batch: BatchId, turn: &mut Turn<'_>) {
        if self.pending.get(&batch).is_none_or(|pending| turn.now < pending.deadline) {
            return self.expire_in_parts(batch, turn);
        }
        let was_blocked = self.is_blocked(batch);
        if was_blocked {
            let time = turn.config.producer_buffer.max_block();
            turn.fact(Fact::SendTimedOut { time });
        }
        self.abandon(batch, ErrorCode::RequestTimedOut, turn);
        if was_blocked {
            self.errors.of(turn.ledger.batch(batch).partition).failed = Some(FinalError::Blocked);
        }
    }
}
