//! What a leader does with what it is asked: writes, followers' fetches, questions about epochs.
//!
//! What may be written and what an answer says is decided in `highwater_protocol::{produce, leader}`.

use highwater_protocol::fetch::{FetchReply, FetchRequest};
use highwater_protocol::leading::TakenFetch;
use highwater_protocol::produce::{self, Acks};
use highwater_protocol::{BrokerId, ErrorCode, LeaderEpoch, Offset, PartitionId, RecordId};

use super::cleaning::check_batch_key;
use super::memory::verify_transaction;
use super::state::{Broker, DelayedProduce, ParkedFetch};
use crate::command::Node;
use crate::effects::BrokerTimer;
use crate::event::Fact;
use crate::ids::BatchId;
use crate::ledger::Append;
use crate::network::{EpochAnswer, EpochQuestion, FetchPart, Message};
use crate::turn::{Turn, wall_clock};

impl Broker {
    /// A producer writes.
    pub(super) fn on_produce(&mut self, batch: BatchId, attempt: u32, turn: &mut Turn<'_>) {
        let entry = turn.ledger.batch(batch);
        let (partition, acks, count, first) =
            (entry.partition, entry.acks, entry.count, entry.first);
        // With acks=0 an error closes the connection. For traffic a response stands in for that, so that it moves on.
        let is_answered = acks != Acks::None || entry.is_traffic();
        // The ISR is looked at first: a repetition of what is already stored can be refused.
        let repeated = self
            .admit(partition, acks, turn)
            .or_else(|error| match error {
                ErrorCode::NotEnoughReplicas if self.is_verified_first(batch, turn) => {
                    verify_transaction(batch, turn).and(Err(error))
                }
                _ => Err(error),
            })
            .and_then(|()| check_batch_key(partition, batch, turn))
            .and_then(|()| verify_transaction(batch, turn))
            .and_then(|()| self.recognize(partition, batch, turn.ledger));
        let repeated = match repeated {
            Ok(repeated) => repeated,
            Err(error) => {
                self.counters.failed_produces += u32::from(produce::counts_as_failed(error));
                if is_answered {
                    self.answer_produce((batch, attempt), Err(error), None, turn);
                }
                return;
            }
        };
        let append = match repeated {
            Some(stored) => self.recognized(partition, batch, stored, turn),
            None => self.append_batch(partition, batch, (first, count), turn),
        };
        match acks {
            Acks::None => {}
            Acks::Leader => self.answer_produce((batch, attempt), Ok(()), Some(append), turn),
            Acks::All => {
                // The producer's timeout comes first, also for a part of a load that has arrived without a delay.
                let is_instant = turn.ledger.has_sizes()
                    && !turn.config.counts_steps
                    && turn.ledger.sent_at(first) == turn.now;
                let expires =
                    turn.now + turn.config.timings.request_timeout + u64::from(is_instant);
                let required = append.first.plus(count);
                let waiting =
                    DelayedProduce { batch, attempt, partition, required, append, expires };
                self.delayed_produce.push(waiting);
                self.remind(expires, BrokerTimer::ProduceExpiry, turn);
                self.complete_produce(partition, turn);
            }
        }
        self.wake_fetches(partition, turn);
        if turn.ledger.has_sizes() && !turn.config.counts_steps {
            self.wake_fetches_without(partition, turn);
        }
    }

    fn admit(&self, partition: PartitionId, acks: Acks, turn: &Turn<'_>) -> Result<(), ErrorCode> {
        let replica = self.online_replica(partition, turn)?;
        replica.admit_write(acks, self.min_insync(partition), turn.kafka())
    }

    fn recognized(
        &mut self,
        partition: PartitionId,
        batch: BatchId,
        first: Offset,
        turn: &mut Turn<'_>,
    ) -> Append {
        let epochs = self.replica(partition).map(|replica| replica.log.epochs());
        let epoch = epochs.and_then(|epochs| epochs.epoch_of(first)).unwrap_or_default();
        turn.fact(Fact::Recognized { batch, partition, broker: self.id, first });
        if produce::duplicate_advances_high_watermark(turn.kafka()) {
            self.advance_high_watermark(partition, turn);
        }
        Append { broker: self.id, first, epoch, at: turn.now }
    }

    /// Appends a batch to the log and lets it count; admission was checked before.
    fn append_batch(
        &mut self,
        partition: PartitionId,
        batch: BatchId,
        (record, count): (RecordId, u32),
        turn: &mut Turn<'_>,
    ) -> Append {
        let (broker, kafka) = (self.id, turn.kafka());
        let (first, epoch) = (Offset::ZERO, LeaderEpoch::default());
        let mut append = Append { broker, first, epoch, at: turn.now };
        let Some(replica) = self.replica_mut(partition) else { return append };
        append.first = replica.log.end();
        append.epoch = replica.leader_epoch.unwrap_or_default();
        for place in 0..count {
            // That the replica leads was checked by the admission.
            let _ = replica.append(RecordId(record.0 + place), kafka);
        }
        let end = replica.log.end();
        let Append { first, epoch, .. } = append;
        turn.fact(Fact::Appended { batch, partition, broker, first, end, epoch });
        self.note_numbers(partition, (first, end), turn.ledger);
        self.flush_after_append(partition, turn);
        self.advance_high_watermark(partition, turn);
        append
    }

    /// A follower fetches.
    pub(super) fn on_fetch(
        &mut self,
        follower: BrokerId,
        requests: Vec<FetchPart>,
        turn: &mut Turn<'_>,
    ) {
        let mut answers = turn.buffers.responses.take();
        for (partition, request) in &requests {
            let reply = self.serve_fetch(*partition, request, turn);
            answers.push((*partition, *request, reply));
        }
        if answers.iter().any(|(_, _, reply)| reply.brings_news()) {
            turn.buffers.requests.release(requests);
            self.answer_fetch(follower, answers, turn);
        } else {
            turn.buffers.responses.release(answers);
            // In a long run, the next `Timer::ParkedFetches` ends the wait.
            let has_timer = !turn.config.saves_steps();
            let wait = if has_timer { turn.config.timings.replica_fetch_wait_max } else { 0 };
            let expires = turn.now + wait;
            self.parked.retain(|parked| parked.follower != follower);
            self.parked.push(ParkedFetch { follower, requests, expires });
            if has_timer {
                self.remind(expires, BrokerTimer::ParkedExpiry(follower), turn);
            }
        }
    }

    /// Answers one partition's fetch from a snapshot, then lets the fetch take effect: what the leader knows of the
    /// follower, the ISR, the high watermark, in this order.
    fn serve_fetch(
        &mut self,
        partition: PartitionId,
        request: &FetchRequest,
        turn: &mut Turn<'_>,
    ) -> FetchReply {
        let (leader, follower) = (self.id, request.replica);
        let (limit, kafka) = (self.fetch_limit(partition, request, turn), turn.kafka());
        let standing = self.image.standing(follower);
        let Some(replica) = self.replica_mut(partition) else {
            return FetchReply::Error(ErrorCode::NotLeaderOrFollower);
        };
        let TakenFetch { reply, noted, log_end } =
            replica.take_fetch(request, limit, standing, kafka);
        let Some(noted) = noted else {
            match reply {
                FetchReply::Error(error) => {
                    turn.fact(Fact::FetchRefused { partition, leader, follower, error });
                }
                FetchReply::Diverging { at } => {
                    turn.fact(Fact::DivergenceReported { partition, leader, follower, at });
                }
                FetchReply::Records { .. } => {}
            }
            return reply;
        };
        let times = self.fetch_times.get_or_insert_with((partition, follower), Default::default);
        times.note_fetch(request.offset, log_end, wall_clock(turn.now));
        if noted.changed() {
            let log_end = noted.known_now;
            turn.fact(Fact::FetchNoted { partition, leader, follower, log_end });
        }
        self.consider_expansion(partition, follower, turn);
        if noted.changed() {
            self.advance_high_watermark(partition, turn);
        }
        reply
    }

    /// A follower asks where an epoch ends (0.11 to 2.7). From 2.1 on it sends its current leader epoch.
    pub(super) fn answer_epoch_end(
        &self,
        follower: BrokerId,
        question: EpochQuestion,
        current: Option<LeaderEpoch>,
        turn: &mut Turn<'_>,
    ) -> EpochAnswer {
        let (leader, EpochQuestion { partition, asked }) = (self.id, question);
        let result = match self.replica(partition) {
            Some(replica) => replica.answer_epoch_end(asked, current, turn.kafka()),
            None => Err(ErrorCode::NotLeaderOrFollower),
        };
        if let Ok(answer) = result {
            turn.fact(Fact::EpochAnswered { partition, follower, leader, asked, answer });
        }
        (question, result)
    }

    /// A follower whose fetch was out of range asks for the bounds of the log.
    pub(super) fn on_log_bounds_asked(
        &self,
        follower: BrokerId,
        partition: PartitionId,
        turn: &mut Turn<'_>,
    ) {
        let result = match self.replica(partition) {
            Some(replica) => {
                replica.check_leads(None).map(|_| (replica.log.start(), replica.log.end()))
            }
            None => Err(ErrorCode::NotLeaderOrFollower),
        };
        turn.send(Node::Broker(follower), Message::LogBoundsAnswer(partition, result));
    }
}
