//! Requests that wait at a leader: writes for the high watermark, followers and consumers for something to read.
//!
//! Kafka calls it purgatory (`DelayedProduce`, `DelayedFetch`). When a request is done is decided in
//! `highwater_protocol::{produce, leader, read, list_offsets}`.

use highwater_protocol::fetch::FetchReply;
use highwater_protocol::group::position::{PositionCheck, validate_position};
use highwater_protocol::lag::Millis;
use highwater_protocol::leader::check_leader_epoch;
use highwater_protocol::list_offsets::{ListOffset, OffsetSpec, RequestVersion};
use highwater_protocol::read::{self, Isolation, ReaderKind};
use highwater_protocol::replica_selector::preferred_read_replica;
use highwater_protocol::{BrokerId, ErrorCode, PartitionId, client};

use super::state::{Broker, DelayedProduce, ParkedFetch};
use crate::command::Node;
use crate::consumer::{Asks, ConsumerAnswer, ConsumerRequest, LogEdge};
use crate::effects::BrokerTimer;
use crate::event::Fact;
use crate::ids::BatchId;
use crate::image::KnownLeader;
use crate::ledger::{Append, Ledger};
use crate::network::{FetchAnswerPart, Message};
use crate::stable;
use crate::turn::Turn;

impl Broker {
    /// Answers the waiting writes of a partition that are done.
    pub(super) fn complete_produce(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        let (min_insync, kafka) = (self.min_insync(partition), turn.kafka());
        self.answer_delayed(turn, |broker, write| {
            let replica = broker.replica(partition).filter(|_| write.partition == partition)?;
            replica.completion_of(write.required, min_insync, kafka)
        });
    }

    /// Gives up on writes that have waited too long.
    pub(super) fn expire_produce(&mut self, turn: &mut Turn<'_>) {
        let (now, before) = (turn.now, self.delayed_produce.len());
        // An external batch with a size stands for many requests, each with its own timeout.
        let expires = now + turn.config.timings.request_timeout;
        let mut is_extended = false;
        for write in self.delayed_produce.iter_mut().filter(|it| it.expires <= now) {
            if turn.ledger.is_external(write.batch)
                && turn.ledger.batch_size(turn.ledger.batch(write.batch)) > 0
            {
                (write.expires, is_extended) = (expires, true);
            }
        }
        if is_extended {
            self.remind(expires, BrokerTimer::ProduceExpiry, turn);
        }
        self.answer_delayed(turn, |_, write| {
            (write.expires <= now).then_some(Err(ErrorCode::RequestTimedOut))
        });
        self.counters.expired_produces += (before - self.delayed_produce.len()) as u32;
    }

    /// Answers the waiting writes that have a result, oldest first.
    fn answer_delayed(
        &mut self,
        turn: &mut Turn<'_>,
        result_of: impl Fn(&Broker, &DelayedProduce) -> Option<Result<(), ErrorCode>>,
    ) {
        let mut waiting = std::mem::take(&mut self.delayed_produce);
        waiting.retain(|write| {
            let Some(result) = result_of(self, write) else { return true };
            self.answer_produce((write.batch, write.attempt), result, Some(write.append), turn);
            false
        });
        self.delayed_produce = waiting;
    }

    pub(super) fn answer_produce(
        &self,
        (batch, attempt): (BatchId, u32),
        result: Result<(), ErrorCode>,
        append: Option<Append>,
        turn: &mut Turn<'_>,
    ) {
        if turn.ledger.is_external(batch) {
            return turn.ledger.external.responses.push((batch, attempt, result.ok().and(append)));
        }
        let names = result.is_err_and(|error| client::names_leader(error, turn.kafka()));
        let partition = turn.ledger.batch(batch).partition;
        let leader = self.image.partition(partition).filter(|_| names).and_then(|known| {
            let epoch = known.leader_epoch;
            known.leader.map(|id| KnownLeader { leader: Some(id), epoch })
        });
        let writer = turn.ledger.writer(batch);
        turn.send(writer, Message::ProduceAnswer { batch, attempt, result, append, leader });
    }

    /// Answers a consumer, or lets it wait for something to read.
    pub(super) fn on_consumer_asks(&mut self, request: ConsumerRequest, turn: &mut Turn<'_>) {
        let result = self.answer_consumer(request, turn);
        match &result {
            Ok(ConsumerAnswer::Records(entries, _)) if entries.is_empty() => {
                return self.parked_consumers.push(request);
            }
            Err(error) if matches!(request.asks, Asks::Where(_)) => {
                let (partition, error) = (request.partition, *error);
                turn.fact(Fact::OffsetWithheld { partition, broker: self.id, error });
            }
            _ => {}
        }
        let reader = request.member.map_or(Node::Consumer, Node::Member);
        turn.send(reader, Message::ConsumerAnswer(request, result));
    }

    fn answer_consumer(
        &self,
        request: ConsumerRequest,
        turn: &Turn<'_>,
    ) -> Result<ConsumerAnswer, ErrorCode> {
        let replica = self.online_replica(request.partition, turn)?;
        let rack = turn.hosts.client_rack.filter(|_| request.member.is_none());
        if rack.is_some() && matches!(request.asks, Asks::Records(_)) {
            check_leader_epoch(request.leader_epoch, replica.leader_epoch)?;
        } else {
            replica.check_leads(request.leader_epoch)?;
        }
        let reader = ReaderKind::Consumer(request.isolation);
        let ledger: &Ledger = turn.ledger;
        let last_stable = stable::last_stable(ledger, &replica.log);
        let end_of = |epoch| replica.answer_epoch_end(epoch, request.leader_epoch, turn.kafka());
        match request.asks {
            Asks::EpochEnd(epoch) => end_of(epoch).map(ConsumerAnswer::EpochEnd),
            Asks::RecordsIfValid(position, epoch)
                if validate_position(position, end_of(epoch)?) != PositionCheck::Valid =>
            {
                Ok(ConsumerAnswer::Truncated)
            }
            Asks::Records(position) | Asks::RecordsIfValid(position, _) => {
                if let Some(follower) = rack.and_then(|rack| {
                    preferred_read_replica(replica, &self.image.brokers, rack, position)
                }) {
                    return Ok(ConsumerAnswer::PreferredReplica(follower));
                }
                if turn.hosts.remote.withholds(&replica.log, position) {
                    return Err(ErrorCode::UnknownServerError);
                }
                let mut entries = read::readable(&replica.log, last_stable, reader, position)?;
                let reads = &turn.hosts.storage.reads;
                if !reads.is_empty()
                    && let Some(read) =
                        reads.get(&(ledger.subscriber(request.member), request.partition))
                {
                    if read.is_out_of_range && read.offset == position {
                        return Err(ErrorCode::OffsetOutOfRange);
                    }
                    entries = &entries[..read.fetchable(position, entries, &ledger.sizes) as usize];
                }
                let aborted = match request.isolation {
                    Isolation::ReadCommitted => stable::aborted(ledger, &replica.log),
                    Isolation::ReadUncommitted => Vec::new(),
                };
                Ok(ConsumerAnswer::Records(entries.to_vec(), aborted))
            }
            Asks::Where(edge) => {
                let spot = match edge {
                    LogEdge::Earliest => OffsetSpec::Earliest,
                    LogEdge::Latest => OffsetSpec::Latest,
                };
                let version = RequestVersion::FiveOn;
                let leader_epoch = request.leader_epoch;
                let asked = ListOffset { reader, spot, leader_epoch, version };
                let offset = replica.list_offset(&asked, last_stable, turn.kafka())?;
                Ok(ConsumerAnswer::Offset(offset.unwrap_or_default()))
            }
        }
    }

    /// Looks again at consumers that wait for this partition.
    pub(crate) fn wake_consumers(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        for request in std::mem::take(&mut self.parked_consumers) {
            if request.partition == partition {
                self.on_consumer_asks(request, turn);
            } else {
                self.parked_consumers.push(request);
            }
        }
    }

    /// Looks again at the followers' fetches that wait for this partition; the log is read anew, what the leader knows of
    /// the follower is not updated again.
    pub(super) fn wake_fetches(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        let mut index = 0;
        while let Some(parked) = self.parked.get(index) {
            if parked.requests.iter().any(|(id, _)| *id == partition) {
                let answers = self.reread(parked, turn);
                if answers.iter().any(|(_, _, reply)| reply.brings_news()) {
                    self.unpark(index, answers, turn);
                    continue;
                }
                turn.buffers.responses.release(answers);
            }
            index += 1;
        }
    }

    /// A follower adds a partition to its next fetch. Under a load, the writes between two simulated records would have
    /// completed its present one.
    pub(super) fn wake_fetches_without(&mut self, partition: PartitionId, turn: &mut Turn<'_>) {
        let Some(state) = self.replica(partition).and_then(|it| it.leadership()) else { return };
        let isr = state.isr.maximal();
        while let Some(index) = self.parked.iter().position(|parked| {
            let mut fetched = parked.requests.iter().map(|(id, _)| *id);
            isr.contains(parked.follower)
                && fetched.clone().all(|id| id != partition)
                && fetched.any(|id| turn.hosts.storage.growth(self.id, id) > 0)
        }) {
            let answers = self.reread(&self.parked[index], turn);
            self.unpark(index, answers, turn);
        }
    }

    /// A follower's fetch has waited long enough: it is answered with what there is.
    pub(crate) fn expire_parked(&mut self, follower: BrokerId, turn: &mut Turn<'_>) {
        let is_due = |it: &ParkedFetch| it.follower == follower && it.expires <= turn.now;
        if let Some(index) = self.parked.iter().position(is_due) {
            self.counters.expired_fetches += 1;
            let answers = self.reread(&self.parked[index], turn);
            self.unpark(index, answers, turn);
        }
    }

    /// Keeps a follower's fetch waiting, as if it had expired and been sent again.
    pub(crate) fn note_repeated_fetch(&mut self, follower: BrokerId, now: Millis) {
        self.counters.expired_fetches += 1;
        let parked = self.parked.iter().filter(|parked| parked.follower == follower);
        for (partition, request) in parked.flat_map(|parked| &parked.requests) {
            if let Some(times) = self.fetch_times.get_mut(&(*partition, follower)) {
                times.note_fetch(request.offset, request.offset, now);
            }
        }
    }

    fn reread(&self, parked: &ParkedFetch, turn: &mut Turn<'_>) -> Vec<FetchAnswerPart> {
        let mut answers = turn.buffers.responses.take();
        for (id, request) in &parked.requests {
            let limit = self.fetch_limit(*id, request, turn);
            let reply = match self.replica(*id) {
                Some(replica) => replica.answer_fetch(request, limit, turn.kafka()),
                None => FetchReply::Error(ErrorCode::NotLeaderOrFollower),
            };
            answers.push((*id, *request, reply));
        }
        answers
    }

    fn unpark(&mut self, index: usize, answers: Vec<FetchAnswerPart>, turn: &mut Turn<'_>) {
        let ParkedFetch { follower, requests, .. } = self.parked.remove(index);
        turn.buffers.requests.release(requests);
        self.answer_fetch(follower, answers, turn);
    }

    pub(super) fn answer_fetch(
        &self,
        follower: BrokerId,
        answers: Vec<FetchAnswerPart>,
        turn: &mut Turn<'_>,
    ) {
        super::throttle::record(follower, &answers, turn);
        turn.fact(Fact::FetchAnswered { follower, leader: self.id });
        turn.send(Node::Broker(follower), Message::FetchAnswer(answers));
    }
}
