//! Sends queued batches once their leader is reachable, their backoff is over and their turn has come.

use highwater_protocol::batching::OPEN_AFTER_KILL;
use highwater_protocol::buffer::SendMode;
use highwater_protocol::produce::Acks;
use highwater_protocol::sorting::SharedSort;
use highwater_protocol::{BrokerId, ErrorCode};

use super::accumulator::SentBatch;
use super::errors::WriteError;
use super::producer::{LeftOpen, Producer};
use crate::command::Node;
use crate::effects::ClientTimer;
use crate::event::Fact;
use crate::ids::BatchId;
use crate::network::Message;
use crate::turn::Turn;

impl Producer {
    /// Tries the writes that wait for a leader, a connection or a backoff, oldest first. Traffic is left to `drain`.
    pub(super) fn pump(&mut self, turn: &mut Turn<'_>) {
        let queues = self.accumulator.queues.iter().enumerate();
        let mut due: Vec<(BatchId, usize)> = queues
            .filter(|(_, queue)| !queue.instance.is_traffic)
            .flat_map(|(index, queue)| queue.queued.iter().map(move |batch| (*batch, index)))
            .filter(|(batch, _)| {
                self.pending.get(batch).is_some_and(|it| it.not_before <= turn.now)
            })
            .collect();
        due.sort_shared();
        for (batch, queue) in due {
            self.try_send(queue, batch, turn);
        }
    }

    /// Sends the traffic, and the writes that waited for other batches.
    pub(crate) fn drain(&mut self, turn: &mut Turn<'_>) {
        for index in 0..self.accumulator.queues.len() {
            let queue = &self.accumulator.queues[index];
            if queue.is_blocked || queue.instance.is_traffic {
                self.drain_queue(index, turn);
            }
        }
        if turn.config.producer_buffer.mode != SendMode::Async {
            self.write_after_ack(turn);
        }
        if self.traffic.buffered() > 0 {
            self.send_buffered(turn);
        }
    }

    pub(super) fn drain_queue(&mut self, queue: usize, turn: &mut Turn<'_>) {
        while let Some(&batch) = self.accumulator.queues[queue].queued.front() {
            let is_due = self
                .pending
                .get(&batch)
                .is_some_and(|it| (it.not_before..it.deadline).contains(&turn.now));
            if !(is_due
                && self.accumulator.is_next(queue, batch, turn.ledger)
                && self.try_send(queue, batch, turn))
            {
                return;
            }
        }
        self.accumulator.queues[queue].is_blocked = false;
    }

    /// Sends a queued batch if it can, and returns whether it did. Only some libraries count waiting as an attempt.
    pub(super) fn try_send(&mut self, queue: usize, batch: BatchId, turn: &mut Turn<'_>) -> bool {
        let known = self.metadata.leader(self.accumulator.queues[queue].partition);
        let to = match self.destination(batch, known.and_then(|known| known.leader), turn) {
            Ok(to) => to,
            Err(error) => {
                self.hindered(queue, batch, error, turn);
                return false;
            }
        };
        self.errors.on_leader_reached(self.accumulator.queues[queue].partition);
        let is_next = self.accumulator.is_next(queue, batch, turn.ledger);
        let request = is_next
            .then(|| self.accumulator.request_for(queue, to, turn.now))
            .flatten()
            .filter(|_| !turn.ledger.has_sizes() || self.reserve_leader(to, batch, turn));
        let partition = self.accumulator.queues[queue].partition;
        if request.is_some() && turn.hosts.storage.admitting_leader(partition) == Some(to) {
            self.expire_before_send(batch, turn);
        }
        let state = &mut self.accumulator.queues[queue];
        let (Some(request), Some(pending)) = (request, self.pending.get_mut(&batch)) else {
            state.is_blocked = true;
            return false;
        };
        let entry = turn.ledger.batch_mut(batch);
        if let (None, Some(sequences)) = (entry.numbered, &mut state.sequences) {
            entry.numbered = Some(sequences.assign(entry.count));
        }
        let leader_epoch = known.map(|known| known.epoch).unwrap_or_default();
        state.queued.pop_front();
        state.in_flight.push(SentBatch { batch, request, numbers: entry.numbered, leader_epoch });
        pending.attempt += 1;
        (pending.to, pending.at, pending.hindered_by) = (Some(to), None, None);
        let attempt = pending.attempt;
        self.metadata.connect(to);
        turn.fact(Fact::ProduceSent { batch, partition: state.partition, to, attempt });
        turn.send(Node::Broker(to), Message::Produce { batch, attempt });
        if state.instance.acks == Acks::None {
            // No response will come, so a sent record counts as written.
            self.complete(queue, batch, None, turn);
        } else {
            let when = turn.now + state.instance.request_timeout(turn.config);
            turn.remind(when, ClientTimer::RequestTimeout { batch, attempt });
        }
        true
    }

    /// The broker to send a batch to, or why there is none.
    fn destination(
        &self,
        batch: BatchId,
        leader: Option<BrokerId>,
        turn: &mut Turn<'_>,
    ) -> Result<BrokerId, ErrorCode> {
        if self.is_blocked(batch) {
            return Err(ErrorCode::NetworkException);
        }
        let at = self.pending.get(&batch).and_then(|pending| pending.at);
        let to = at.or(leader).ok_or(ErrorCode::LeaderNotAvailable)?;
        let can_reach = match at {
            Some(_) => turn.reaches(to),
            None => self.metadata.can_reach(to, turn),
        };
        if can_reach || self.writes_into_the_void(to, turn) || misses_kill(batch, to, turn) {
            return Ok(to);
        }
        let again = self.metadata.reconnects_at(to);
        if turn.now < again && turn.reaches(to) {
            turn.remind(again, ClientTimer::Again);
        }
        Err(ErrorCode::NetworkException)
    }

    /// A batch can't even be sent. It waits for other metadata.
    fn hindered(&mut self, queue: usize, batch: BatchId, error: ErrorCode, turn: &mut Turn<'_>) {
        let is_java = self.is_java();
        let Some(pending) = self.pending.get_mut(&batch) else { return };
        pending.at = None;
        if self.accumulator.queues[queue].instance.counts_failed_connections() {
            pending.attempt += 1;
            return self.attempt_failed(batch, error, LeftOpen::None, turn);
        }
        if pending.hindered_by.replace(error) != Some(error) {
            self.errors.of(self.accumulator.queues[queue].partition).retried =
                Some(WriteError::new(error, false, is_java));
            turn.fact(Fact::WillRetry { batch, error });
        }
        self.refresh_metadata(turn);
    }
}

/// Whether a batch of traffic with `acks=0` is sent before the connection to a killed broker closes. A script's write that
/// follows a kill is meant to come after that.
fn misses_kill(batch: BatchId, to: BrokerId, turn: &Turn<'_>) -> bool {
    let (batch, open) =
        (turn.ledger.batch(batch), turn.config.timings.network_delay + OPEN_AFTER_KILL);
    batch.acks == Acks::None
        && batch.is_traffic()
        && turn.network.killed_at.get(&to).is_some_and(|at| turn.now <= at + open)
}
