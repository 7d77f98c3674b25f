//! The producer: what it sends, hears and gives up, and the transactions that it writes in.
//!
//! What it was told goes to the ledger; whether it was true is not asked here.

use std::rc::Rc;

use highwater_protocol::lag::Millis;
use highwater_protocol::partitioner::partition_of_key;
use highwater_protocol::produce::{self, Acks, Reaction, client_backoff};
use highwater_protocol::transactions::timed_out_at;
use highwater_protocol::{BrokerId, ErrorCode, PartitionId};

use super::metadata::ClientMetadata;
use super::numbering::{Numbering, PRODUCER};
use crate::command::{Node, Produce};
use crate::effects::ClientTimer;
use crate::event::Fact;
use crate::idempotence::Idempotence;
use crate::ids::{BatchId, TransactionId};
use crate::image::{KnownLeader, MetadataImage};
use crate::ledger::{Append, ProduceOutcome};
use crate::network::Message;
use crate::table::{Rare, SmallMap};
use crate::traffic::TrafficState;
use crate::transactions::{TransactionEnd, TransactionPart, marker_name};
use crate::turn::Turn;

/// A batch that the producer waits for.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct PendingProduce {
    /// Which attempt, from 1.
    pub attempt: u32,
    /// How many more there may be.
    pub retries_left: u32,
    /// Whom the first attempt is to go to, whoever leads.
    pub at: Option<BrokerId>,
    /// Where the attempt went; `None` between attempts.
    pub to: Option<BrokerId>,
    /// When the next attempt may begin.
    pub not_before: Millis,
    /// Why the next attempt couldn't begin so far.
    pub hindered_by: Option<ErrorCode>,
    /// When the producer gives up for good (`delivery.timeout.ms`).
    pub deadline: Millis,
    /// Whether an earlier attempt may have been appended.
    pub may_exist: bool,
}

impl PendingProduce {
    pub(super) fn new(
        retries_left: u32,
        at: Option<BrokerId>,
        now: Millis,
        deadline: Millis,
    ) -> Self {
        PendingProduce {
            attempt: 0,
            retries_left,
            at,
            to: None,
            not_before: now,
            hindered_by: None,
            deadline,
            may_exist: false,
        }
    }
}

/// What a failed attempt leaves open.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum LeftOpen {
    /// The records were certainly not appended.
    None,
    /// They may have been.
    Possible,
}

/// The producer.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Producer {
    /// What it waits for.
    pub pending: SmallMap<BatchId, PendingProduce>,
    /// The numbers that it gives its batches.
    pub numbering: Numbering,
    /// What it knows of partitions' leaders.
    pub metadata: ClientMetadata,
    pub(crate) traffic: Rare<TrafficState>,
}

/// How many batches wait for a broker, or at all.
fn waits(
    pending: &SmallMap<BatchId, PendingProduce>,
) -> impl Fn(Option<BrokerId>) -> usize + use<'_> {
    |broker| pending.values().filter(|batch| broker.is_none() || batch.to == broker).count()
}

impl Producer {
    /// Writes a batch.
    pub(crate) fn produce(&mut self, wish: &Produce, turn: &mut Turn<'_>) {
        let key = wish.key.as_ref();
        let keyed = key.and_then(|key| self.partition_of(&key.name, wish.partition, turn));
        let partition = keyed.unwrap_or(wish.partition);
        let id = turn.ledger.open(wish.name.clone(), wish.count, partition, wish.acks);
        if let Some(key) = key {
            turn.ledger.keys.0.insert(id, key.clone());
        }
        let deadline = turn.now + turn.config.timings.delivery_timeout;
        if let Some(name) = &wish.transaction {
            join_transaction(id, name, turn);
        }
        self.number_batch(id, turn);
        let pending = PendingProduce::new(wish.retries, wish.at, turn.now, deadline);
        self.pending.insert(id, pending);
        self.send(id, turn);
        turn.remind(deadline, ClientTimer::DeliveryTimeout(id));
    }

    /// Where a key's records go, of the topic's partitions that the producer has heard of.
    fn partition_of(&self, key: &str, first: PartitionId, turn: &Turn<'_>) -> Option<PartitionId> {
        let slots = turn.config.partition(first)?.0.assignments.len() as u16;
        let ids = (first.0..first.0 + slots).map(PartitionId);
        let known = ids.filter(|id| self.metadata.leader(*id).is_some()).count();
        let number = partition_of_key(key.as_bytes(), known as u32)?;
        Some(PartitionId(first.0 + number as u16))
    }

    /// Ends a transaction: a marker goes to every partition that it wrote to, again and again until it is written.
    pub(crate) fn end_transaction(
        &mut self,
        name: &Rc<str>,
        end: TransactionEnd,
        turn: &mut Turn<'_>,
    ) {
        let Some((id, known)) = turn.ledger.transaction_called(name) else { return };
        let partitions: Vec<PartitionId> = known.partitions.iter().copied().collect();
        turn.ledger.end_transaction(id, end);
        turn.fact(Fact::TransactionEnded { transaction: name.clone(), end });
        for (number, partition) in partitions.into_iter().enumerate() {
            let marker = marker_name(name, end, number);
            let batch = turn.ledger.open(marker, 1, partition, Acks::All);
            turn.ledger.batch_mut(batch).part = TransactionPart::Marker(id, end);
            let pending = PendingProduce::new(u32::MAX, None, turn.now, Millis::MAX);
            self.pending.insert(batch, pending);
            self.send(batch, turn);
        }
    }

    /// The coordinator aborts a transaction that nobody has ended.
    fn transaction_timed_out(&mut self, id: TransactionId, turn: &mut Turn<'_>) {
        if turn.ledger.is_open(id) {
            let name = turn.ledger.transaction_name(id);
            self.end_transaction(&name, TransactionEnd::Abort, turn);
        }
    }

    /// Numbers a batch that is about to be sent for the first time, if that is to be done. A gap is closed only when no
    /// numbered batch is under way any more.
    fn number_batch(&mut self, id: BatchId, turn: &mut Turn<'_>) {
        let batch = turn.ledger.batch(id);
        let (partition, count) = (batch.partition, batch.count);
        let producer = match batch.part {
            TransactionPart::Of(transaction) => transaction.producer(),
            TransactionPart::Marker(..) => return,
            TransactionPart::None => PRODUCER,
        };
        let is_idempotent =
            self.numbering.idempotence == Idempotence::On && batch.acks == Acks::All;
        if !is_idempotent && producer == PRODUCER {
            return;
        }
        let mut pending = self.pending.keys();
        if !pending.any(|id| {
            turn.ledger.batch(*id).numbered.is_some() && !turn.ledger.batch(*id).is_traffic()
        }) {
            self.numbering.close_gap();
        }
        let numbered = self.numbering.number(producer, partition, count);
        turn.ledger.batch_mut(id).numbered = Some(numbered);
    }

    /// Sends what waits for a leader, a connection or the end of a pause.
    fn pump(&mut self, turn: &mut Turn<'_>) {
        let now = turn.now;
        let waits = |pending: &PendingProduce| pending.to.is_none() && pending.not_before <= now;
        let due = self.pending.iter().filter(|(_, pending)| waits(pending));
        let due = due.filter(|(batch, _)| self.traffic.0.stream_of(**batch).is_none());
        let due: Vec<BatchId> = due.map(|(batch, _)| *batch).collect();
        for batch in due {
            self.send(batch, turn);
        }
    }

    /// Sends a batch to whom the producer takes for the leader. Where it knows none, or can't reach it, the batch waits:
    /// that is no attempt yet.
    pub(super) fn send(&mut self, batch: BatchId, turn: &mut Turn<'_>) {
        let Some(mut pending) = self.pending.get(&batch).copied() else { return };
        let partition = turn.ledger.batch(batch).partition;
        let known = self.metadata.leader(partition).and_then(|known| known.leader);
        let Some(to) = pending.at.or(known) else {
            return self.hindered(batch, ErrorCode::LeaderNotAvailable, turn);
        };
        let can_reach = match pending.at {
            Some(_) => turn.reaches(to),
            None => self.metadata.can_reach(to, turn),
        };
        if !can_reach && !self.writes_into_the_void(to, turn) {
            let again = self.metadata.reconnects_at(to);
            if turn.now < again && turn.reaches(to) {
                turn.remind(again, ClientTimer::Again);
            }
            return self.hindered(batch, ErrorCode::NetworkException, turn);
        }
        pending.attempt += 1;
        pending.to = Some(to);
        pending.at = None;
        pending.hindered_by = None;
        let attempt = pending.attempt;
        self.pending.insert(batch, pending);
        self.metadata.connect(to);
        turn.fact(Fact::ProduceSent { batch, partition, to, attempt });
        turn.send(Node::Broker(to), Message::Produce { batch, attempt });
        if turn.ledger.batch(batch).acks == Acks::None {
            // Nobody will answer: for the producer a sent record is a written one.
            self.pending.remove(&batch);
            acknowledge(batch, None, turn);
        } else {
            let when = turn.now + turn.config.timings.request_timeout;
            turn.remind(when, ClientTimer::RequestTimeout { batch, attempt });
        }
    }

    fn refresh_metadata(&mut self, turn: &mut Turn<'_>) {
        self.metadata.refresh(&waits(&self.pending), turn);
    }

    fn disconnected(&mut self, broker: BrokerId, turn: &mut Turn<'_>) {
        self.metadata.disconnected(broker, &waits(&self.pending), turn);
    }

    /// A batch can't even be sent. It waits for other metadata.
    fn hindered(&mut self, batch: BatchId, error: ErrorCode, turn: &mut Turn<'_>) {
        let Some(pending) = self.pending.get_mut(&batch) else { return };
        pending.at = None;
        if pending.hindered_by.replace(error) != Some(error) {
            turn.fact(Fact::WillRetry { batch, error });
        }
        self.refresh_metadata(turn);
    }

    pub(super) fn attempt_failed(
        &mut self,
        batch: BatchId,
        error: ErrorCode,
        trace: LeftOpen,
        turn: &mut Turn<'_>,
    ) {
        let Some(mut pending) = self.pending.get(&batch).copied() else { return };
        pending.may_exist |= trace == LeftOpen::Possible;
        pending.to = None;
        let reaction = produce::reaction(error);
        if reaction == Reaction::RefreshAndRetry {
            self.refresh_metadata(turn);
        }
        if 0 < pending.retries_left && reaction != Reaction::GiveUp && turn.now < pending.deadline {
            let tries = pending.attempt.saturating_sub(1);
            let backoff = turn.config.timings.retry_backoff;
            pending.retries_left -= 1;
            pending.not_before = turn.now + client_backoff(backoff, tries, turn.generation());
            self.pending.insert(batch, pending);
            turn.fact(Fact::WillRetry { batch, error });
            return turn.remind(pending.not_before, ClientTimer::Again);
        }
        self.give_up(batch, pending, error, turn);
    }

    /// A batch fails for good.
    fn give_up(
        &mut self,
        batch: BatchId,
        pending: PendingProduce,
        error: ErrorCode,
        turn: &mut Turn<'_>,
    ) {
        self.pending.remove(&batch);
        let entry = turn.ledger.batch_mut(batch);
        if entry.numbered.is_some() && !entry.is_traffic() {
            self.numbering.note_failure();
        }
        if pending.may_exist {
            entry.outcome = ProduceOutcome::Unknown(error);
            turn.fact(Fact::Unknown { batch, error });
        } else {
            entry.outcome = ProduceOutcome::Refused(error);
            turn.fact(Fact::Refused { batch, error });
        }
    }

    /// `delivery.timeout.ms` have passed since a batch was handed over.
    fn delivery_timed_out(&mut self, batch: BatchId, turn: &mut Turn<'_>) {
        if let Some(mut pending) = self.pending.get(&batch).copied() {
            pending.may_exist |= pending.to.is_some();
            self.give_up(batch, pending, ErrorCode::RequestTimedOut, turn);
        }
    }

    /// Takes a broker's message.
    pub(crate) fn handle(&mut self, message: Message, turn: &mut Turn<'_>) {
        match message {
            Message::ProduceAnswer { batch, attempt, result, append, leader } => {
                self.on_answer((batch, attempt), result, append, leader, turn);
            }
            Message::Metadata(image) => self.on_metadata(&image, turn),
            _ => {}
        }
        self.drain(turn);
    }

    fn on_metadata(&mut self, image: &MetadataImage, turn: &mut Turn<'_>) {
        let client = Node::Producer;
        for (partition, KnownLeader { leader, epoch }) in self.metadata.on_answer(image, turn) {
            turn.fact(Fact::LeaderLearned { client, partition, leader, epoch });
        }
        self.pump(turn);
    }

    fn on_answer(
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
        let waiting = self.pending.get(&batch);
        if waiting.is_none_or(|pending| pending.attempt != attempt || pending.to.is_none()) {
            return;
        }
        let Err(error) = result else {
            self.pending.remove(&batch);
            return acknowledge(batch, append, turn);
        };
        let partition = turn.ledger.batch(batch).partition;
        self.resolve_gap(batch, error, turn);
        let is_news = named.is_some_and(|named| self.learn_leader(partition, named, turn));
        let trace = if append.is_some() { LeftOpen::Possible } else { LeftOpen::None };
        self.attempt_failed(batch, error, trace, turn);
        if is_news && let Some(pending) = self.pending.get_mut(&batch) {
            // Whom to send it to is known, so there is nothing to wait for.
            pending.not_before = turn.now;
            self.pump(turn);
        }
    }

    /// An error named the leader along with it (KIP-951, 3.7). Says whether that is news.
    fn learn_leader(
        &mut self,
        partition: PartitionId,
        named: KnownLeader,
        turn: &mut Turn<'_>,
    ) -> bool {
        let is_news = self.metadata.take(partition, named, turn.generation());
        if is_news {
            let KnownLeader { leader, epoch } = named;
            let client = Node::Producer;
            turn.fact(Fact::LeaderLearned { client, partition, leader, epoch });
        }
        is_news
    }

    /// It has waited too long, or its connection broke.
    pub(super) fn unanswered(
        &mut self,
        (batch, attempt): (BatchId, u32),
        error: ErrorCode,
        turn: &mut Turn<'_>,
    ) {
        let waiting = self.pending.get(&batch).filter(|pending| pending.attempt == attempt);
        let Some(to) = waiting.and_then(|pending| pending.to) else { return };
        // A request that was given up closes its connection, too.
        self.disconnected(to, turn);
        self.attempt_failed(batch, error, LeftOpen::Possible, turn);
    }

    /// Nobody takes the connection over which this was to go.
    pub(crate) fn refused(&mut self, by: BrokerId, message: &Message, turn: &mut Turn<'_>) {
        match *message {
            Message::Produce { batch, attempt } => {
                let when = turn.now + turn.config.timings.network_delay;
                turn.remind(when, ClientTimer::Disconnected { batch, attempt });
            }
            _ => self.disconnected(by, turn),
        }
    }

    /// A broker is gone: the producer will notice.
    pub(crate) fn lose(&mut self, broker: BrokerId, turn: &mut Turn<'_>) {
        let soon = turn.now + turn.config.timings.network_delay;
        let lost = self.pending.iter().filter(|(_, pending)| pending.to == Some(broker));
        for (batch, pending) in lost {
            let (batch, attempt) = (*batch, pending.attempt);
            turn.remind(soon, ClientTimer::Disconnected { batch, attempt });
        }
        self.metadata.lose(broker, turn);
    }

    /// Does what a timer is for.
    pub(crate) fn fire(&mut self, timer: ClientTimer, turn: &mut Turn<'_>) {
        match timer {
            ClientTimer::RequestTimeout { batch, attempt } => {
                self.timed_out((batch, attempt), turn);
            }
            ClientTimer::Disconnected { batch, attempt } => {
                self.unanswered((batch, attempt), ErrorCode::NetworkException, turn);
            }
            ClientTimer::DeliveryTimeout(batch) => self.delivery_timed_out(batch, turn),
            ClientTimer::TransactionTimeout(id) => self.transaction_timed_out(id, turn),
            ClientTimer::BrokerGone(broker) => self.disconnected(broker, turn),
            ClientTimer::RefreshMetadata => self.metadata.ask(&waits(&self.pending), turn),
            ClientTimer::Again => self.pump(turn),
            ClientTimer::MetadataTooOld => self.refresh_metadata(turn),
            ClientTimer::Traffic(partition) => self.write_next(partition, turn),
        }
        self.drain(turn);
    }
}

/// Puts a batch into a transaction, which begins with its first one.
fn join_transaction(batch: BatchId, name: &Rc<str>, turn: &mut Turn<'_>) {
    let known = turn.ledger.transaction_called(name).map(|(id, _)| id);
    let id = known.unwrap_or_else(|| {
        let id = turn.ledger.begin_transaction(name);
        let when = timed_out_at(turn.now, turn.config.timings.transaction_timeout);
        turn.remind(when, ClientTimer::TransactionTimeout(id));
        id
    });
    turn.ledger.join_transaction(batch, id);
}

fn acknowledge(batch: BatchId, append: Option<Append>, turn: &mut Turn<'_>) {
    let entry = turn.ledger.batch_mut(batch);
    entry.outcome = ProduceOutcome::Acked(turn.now);
    entry.acked_append = append;
    turn.fact(Fact::Acked { batch });
}
