//! The consumer at work: it finds its leader, asks for records and for the ends of a log.
//!
//! How far it may read and what it is told of a log's ends is decided in `highwater_protocol::{read, list_offsets}`. It
//! knows leaders as a producer does: as of the broker that it begins with, until something makes it ask again.

use highwater_protocol::group::METADATA_MAX_AGE;
use highwater_protocol::group::position::{PositionCheck, validate_position};
use highwater_protocol::lag::Millis;
use highwater_protocol::log::Entry;
use highwater_protocol::produce::{self, Reaction};
use highwater_protocol::read::Isolation;
use highwater_protocol::{BrokerId, ErrorCode, Offset, PartitionId, RecordId};

use super::metadata::ClientMetadata;
use crate::command::Node;
use crate::consumer::{
    Consumer, ConsumerAnswer, ConsumerRequest, LogEdge, Seeking, StartAt, Validation,
};
use crate::effects::ClientTimer;
use crate::event::Fact;
use crate::image::{KnownLeader, MetadataImage};
use crate::ledger::Ledger;
use crate::network::Message;
use crate::turn::Turn;
use crate::wait_log::{FinishedRecord, Subscriber};

/// The consumer, if it was started, with what it knows of leaders.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct ConsumerClient {
    pub(crate) consumer: Option<Consumer>,
    metadata: ClientMetadata,
    validation: Validation,
    /// The follower that it fetches from, and until when. Source: `SubscriptionState.preferredReadReplica`.
    pub(crate) preferred: Option<(BrokerId, Millis)>,
}

/// Whether the consumer waits for a broker, or has nobody to wait for.
fn waits(consumer: Option<&Consumer>) -> impl Fn(Option<BrokerId>) -> usize + use<> {
    let waits_for = consumer.map(|consumer| consumer.waits_for);
    move |broker| usize::from(waits_for == Some(broker))
}

impl Consumer {
    /// Whether the consumer has read another copy of a record that the producer's retry has duplicated.
    pub(crate) fn has_read(&self, record: RecordId, ledger: &Ledger) -> bool {
        let is_duplicate =
            ledger.batch_of(record).is_some_and(|(id, _)| ledger.batch(id).appends.len() > 1);
        let newest = ledger.waits.get(&Subscriber::Consumer).and_then(|log| log.finished.last());
        // After a reset, the consumer reads older records again.
        (is_duplicate || newest.is_some_and(|newest| record <= newest.record))
            && self.read.iter().any(|(_, entry)| entry.record == record)
    }

    fn receive(&mut self, offset: Offset, entry: Entry, turn: &mut Turn<'_>) {
        let (partition, record) = (self.partition, entry.record);
        let read = turn.hosts.storage.reads.get_mut(&(Subscriber::Consumer, partition));
        let before =
            read.map(|read| read.poll(offset, turn.ledger.size_of(record))).unwrap_or_default();
        if !self.has_read(record, turn.ledger) {
            let wait =
                turn.ledger.wait_so_far(Subscriber::Consumer, partition, record, before, turn.now);
            let finished =
                FinishedRecord { partition, offset, record, wait, finished_at: turn.now };
            turn.ledger.wait_log_mut(Subscriber::Consumer).finished.push(finished);
        }
        self.read.push((offset, entry));
    }
}

impl ConsumerClient {
    /// Begins anew, knowing what the first broker that it reaches knows.
    pub(crate) fn start(
        partition: PartitionId,
        from: StartAt,
        isolation: Isolation,
        home: Option<&MetadataImage>,
    ) -> ConsumerClient {
        let (position, reset, seeking) = match from {
            StartAt::Offset(offset) => (offset, LogEdge::Latest, Seeking::Done),
            StartAt::Edge(edge) => (Offset::ZERO, edge, Seeking::First),
        };
        let (read, waits_for) = (Vec::new(), None);
        let consumer = Consumer { partition, isolation, position, reset, seeking, read, waits_for };
        let metadata = home.map_or_else(ClientMetadata::default, ClientMetadata::of);
        ConsumerClient {
            consumer: Some(consumer),
            metadata,
            validation: Default::default(),
            preferred: None,
        }
    }

    fn refresh_metadata(&mut self, turn: &mut Turn<'_>) {
        self.metadata.refresh(&waits(self.consumer.as_ref()), turn);
    }

    fn disconnected(&mut self, broker: BrokerId, turn: &mut Turn<'_>) {
        self.metadata.disconnected(broker, &waits(self.consumer.as_ref()), turn);
    }

    /// Asks the leader for more, or where to begin.
    pub(crate) fn ask(&mut self, turn: &mut Turn<'_>) {
        let Some(consumer) = &mut self.consumer else { return };
        let known = self.metadata.leader(consumer.partition);
        self.preferred.take_if(|(follower, _)| !turn.reaches(*follower));
        let asks = match self.preferred {
            // The leader has validated the position before it named a follower.
            Some(_) => consumer.asks(),
            None => self.validation.request(
                consumer.asks(),
                known.map(|known| known.epoch),
                turn.kafka(),
            ),
        };
        let leader =
            self.preferred.map(|(follower, _)| follower).or(known.and_then(|known| known.leader));
        let reachable = leader.filter(|leader| self.metadata.can_reach(*leader, turn));
        consumer.waits_for = reachable;
        let Some(leader) = reachable else {
            let again = leader.map_or(0, |leader| self.metadata.reconnects_at(leader));
            if turn.now < again {
                turn.remind(again, ClientTimer::Again);
            }
            return self.refresh_metadata(turn);
        };
        let request = ConsumerRequest {
            partition: consumer.partition,
            isolation: consumer.isolation,
            leader_epoch: known.map(|known| known.epoch).filter(|_| turn.kafka().fences_fetch()),
            asks,
            member: Default::default(),
        };
        self.metadata.connect(leader);
        turn.send(Node::Broker(leader), Message::ConsumerAsks(request));
    }

    /// Asks again, unless it waits for an answer.
    fn ask_again(&mut self, turn: &mut Turn<'_>) {
        if self.consumer.as_ref().is_some_and(|consumer| consumer.waits_for.is_none()) {
            self.ask(turn);
        }
    }

    /// A broker is gone: the consumer will notice.
    pub(crate) fn lose(&mut self, broker: BrokerId, turn: &mut Turn<'_>) {
        let soon = turn.now + turn.config.timings.network_delay;
        if let Some(consumer) = &mut self.consumer
            && consumer.waits_for == Some(broker)
        {
            consumer.waits_for = None;
            turn.remind(soon, ClientTimer::Again);
        }
        self.metadata.lose(broker, turn);
    }

    /// Nobody takes the connection over which this was to go.
    pub(crate) fn refused(&mut self, by: BrokerId, message: &Message, turn: &mut Turn<'_>) {
        if matches!(message, Message::ConsumerAsks(_)) {
            if let Some(consumer) = &mut self.consumer {
                consumer.waits_for = None;
            }
            self.disconnected(by, turn);
            let again = turn.now + turn.config.timings.retry_backoff;
            turn.remind(again, ClientTimer::Again);
        } else {
            self.disconnected(by, turn);
        }
    }

    /// Takes a broker's message.
    pub(crate) fn handle(&mut self, from: BrokerId, message: Message, turn: &mut Turn<'_>) {
        match message {
            Message::ConsumerAnswer(request, result) => {
                self.on_answer(from, request, result, turn);
            }
            Message::Metadata(image) => self.on_metadata(&image, turn),
            _ => {}
        }
    }

    fn on_metadata(&mut self, image: &MetadataImage, turn: &mut Turn<'_>) {
        let read = self.consumer.as_ref().map(|consumer| consumer.partition);
        let client = Node::Consumer;
        let news = self.metadata.on_answer(image, turn);
        for (partition, known) in news.into_iter().filter(|(id, _)| read == Some(*id)) {
            let KnownLeader { leader, epoch } = known;
            turn.fact(Fact::LeaderLearned { client, partition, leader, epoch });
            if let Some(consumer) = self.consumer.as_mut().filter(|_| self.preferred.is_none()) {
                turn.leave_isolated_broker(&mut consumer.waits_for);
            }
        }
        self.ask_again(turn);
    }

    fn on_answer(
        &mut self,
        broker: BrokerId,
        request: ConsumerRequest,
        result: Result<ConsumerAnswer, ErrorCode>,
        turn: &mut Turn<'_>,
    ) {
        let Some(consumer) = &mut self.consumer else { return };
        let validation = &mut self.validation;
        if !validation.awaits(consumer.asks(), request.asks) {
            // It has asked twice and was answered before.
            return;
        }
        let (partition, position) = (consumer.partition, consumer.position);
        consumer.waits_for = None;
        match result {
            Ok(ConsumerAnswer::Records(entries, aborted)) => {
                let to = position.plus(entries.len() as u32);
                let before = consumer.read.len();
                for (index, entry) in entries.iter().enumerate() {
                    if turn.ledger.is_delivered(entry.record, &aborted) {
                        consumer.receive(position.plus(index as u32), *entry, turn);
                    }
                }
                let hidden = (entries.len() + before - consumer.read.len()) as u32;
                consumer.position = to;
                *validation = Validation::at(entries.last().map(|entry| entry.epoch));
                turn.fact(Fact::Consumed { partition, from: position, to, broker, hidden });
            }
            Ok(ConsumerAnswer::Truncated) => validation.has_failed = true,
            Ok(ConsumerAnswer::EpochEnd(found)) => match validate_position(position, found) {
                PositionCheck::Valid => validation.has_failed = false,
                PositionCheck::Unknown => consumer.seeking = Seeking::Again(position),
                PositionCheck::Diverged(at) => {
                    (consumer.position, *validation) = (at.end, Validation::at(Some(at.epoch)));
                    turn.fact(Fact::ConsumerReset { partition, from: position, to: at.end });
                }
            },
            Ok(ConsumerAnswer::Offset(to)) => {
                *validation = Validation::default();
                let before = consumer.seeking;
                consumer.position = to;
                consumer.seeking = Seeking::Done;
                let edge = consumer.reset;
                turn.fact(match before {
                    Seeking::Again(from) => Fact::ConsumerReset { partition, from, to },
                    _ => Fact::ConsumerStarted { partition, edge, to },
                });
            }
            Ok(ConsumerAnswer::PreferredReplica(follower)) if !turn.reaches(follower) => {
                return turn.remind(
                    turn.now + turn.config.timings.replica_fetch_wait_max,
                    ClientTimer::Again,
                );
            }
            Ok(ConsumerAnswer::PreferredReplica(follower)) => {
                let expires = turn.now + METADATA_MAX_AGE;
                self.preferred = Some((follower, expires));
                turn.remind(expires, ClientTimer::MetadataTooOld);
                turn.fact(Fact::ReadReplicaChosen { partition, broker: follower });
            }
            // After any error of a follower the consumer returns to the leader, and keeps its position.
            Err(_) if self.preferred.take().is_some() => {}
            Err(ErrorCode::OffsetOutOfRange) => consumer.seeking = Seeking::Again(position),
            Err(error) => {
                if produce::reaction(error) == Reaction::RefreshAndRetry {
                    self.refresh_metadata(turn);
                }
                let again = turn.now + turn.config.timings.retry_backoff;
                return turn.remind(again, ClientTimer::Again);
            }
        }
        self.ask(turn);
    }

    /// Does what a timer is for. The others are the producer's.
    pub(crate) fn fire(&mut self, timer: ClientTimer, turn: &mut Turn<'_>) {
        match timer {
            ClientTimer::BrokerGone(broker) => self.disconnected(broker, turn),
            ClientTimer::RefreshMetadata => {
                self.metadata.ask(&waits(self.consumer.as_ref()), turn);
            }
            ClientTimer::MetadataTooOld
                if self.preferred.take_if(|(_, expires)| *expires <= turn.now).is_some() =>
            {
                self.ask(turn)
            }
            ClientTimer::MetadataMaxAge => self.refresh_metadata(turn),
            ClientTimer::Again => self.ask_again(turn),
            ClientTimer::RequestTimeout { .. }
            | ClientTimer::Disconnected { .. }
            | ClientTimer::DeliveryTimeout(_)
            | ClientTimer::TransactionTimeout(_)
            | ClientTimer::Traffic(_)
            | ClientTimer::SendBuffer(_)
            | ClientTimer::Linger
            | ClientTimer::Resend(_)
            | ClientTimer::MetadataTooOld => {}
        }
    }
}
