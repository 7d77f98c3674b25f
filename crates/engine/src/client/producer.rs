//! The producer's state, and the writes, messages and timers that reach it.
//!
//! What it was told goes to the ledger; whether it was true is not asked here.

use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::lag::Millis;
use highwater_protocol::partitioner::partition_of_key;
use highwater_protocol::produce::Acks;
use highwater_protocol::transactions::aborted_at;
use highwater_protocol::{BrokerId, ErrorCode, PartitionId, RecordId, sender};

use super::accumulator::{Accumulator, ProducerInstance};
use super::application::await_result;
use super::errors::RecentErrors;
use super::metadata::ClientMetadata;
use super::numbering::Numbering;
use crate::command::Command;
use crate::command::{Node, Produce};
use crate::config::ClusterConfig;
use crate::effects::ClientTimer;
use crate::event::Fact;
use crate::idempotence::Idempotence;
use crate::ids::{BatchId, TransactionId};
use crate::image::{KnownLeader, MetadataImage};
use crate::network::Message;
use crate::table::SmallMap;
use crate::traffic::TrafficState;
use crate::transactions::TransactionPart;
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
    /// The times between which its writes were sent, if it stands for several of Kafka's batches.
    pub(super) period: Option<(Millis, Millis)>,
}

impl PendingProduce {
    pub(super) fn new(
        retries_left: u32,
        at: Option<BrokerId>,
        now: Millis,
        deadline: Option<Millis>,
    ) -> Self {
        PendingProduce {
            attempt: 0,
            retries_left,
            at,
            to: None,
            not_before: now,
            hindered_by: None,
            deadline: deadline.unwrap_or(Millis::MAX),
            may_exist: false,
            period: None,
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
    pub(crate) traffic: TrafficState,
    pub(super) accumulator: Accumulator,
    pub(super) is_down: bool,
    /// The library whose defaults apply.
    pub(crate) client: Option<ClientLibrary>,
    pub(crate) errors: RecentErrors,
    /// The first record after each change of its settings during traffic. That takes a new `KafkaProducer`.
    pub(crate) replaced_at: Vec<RecordId>,
    /// While the producer has no metadata, the writes whose calls of `send()` wait for it.
    pub(super) blocked_writes: Option<Vec<BatchId>>,
}

/// How many batches wait for a broker, or at all.
fn waits(
    pending: &SmallMap<BatchId, PendingProduce>,
) -> impl Fn(Option<BrokerId>) -> usize + use<'_> {
    |broker| pending.values().filter(|batch| broker.is_none() || batch.to == broker).count()
}

impl Producer {
    /// Whether it is Kafka's own client.
    pub(crate) fn is_java(&self) -> bool {
        self.client.is_none_or(|client| client == ClientLibrary::Java)
    }

    /// Whether a command would combine `enable.idempotence=true` with settings that Kafka's clients reject.
    pub(crate) fn conflicts_with_idempotence(
        &self,
        command: &Command,
        config: &ClusterConfig,
    ) -> bool {
        let (acks, retries) = match command {
            Command::SetIdempotence(Idempotence::On) => {
                let mut plans = self.traffic.running_sources().map(|source| source.plan);
                return plans
                    .any(|plan| !sender::allows_idempotence(plan.traffic.acks, plan.retries));
            }
            // A generation's `produce` is idempotent without retries too.
            Command::Produce(write) => {
                (write.acks, write.retries.filter(|_| config.has_default_clients()))
            }
            _ if let Some(plan) = command.traffic_plan() => (plan.traffic.acks, plan.retries),
            _ => return false,
        };
        self.numbering.setting() == Some(true) && !sender::allows_idempotence(acks, retries)
    }

    /// Writes a batch.
    pub(crate) fn produce(&mut self, write: &Produce, turn: &mut Turn<'_>) {
        let key = write.key.as_ref();
        let keyed = key.and_then(|key| self.partition_of(&key.name, write.partition, turn));
        let partition = keyed.unwrap_or(write.partition);
        let id = turn.ledger.open(write.name.clone(), write.count, partition, write.acks);
        turn.ledger.send_times.insert(id, (turn.now, turn.now));
        if let Some(key) = key {
            turn.ledger.keys.insert(id, key.clone());
        }
        let transaction =
            write.transaction.as_ref().map(|name| turn.ledger.transactions.find_or_begin(name));
        let (retries, by_default) = turn.config.retries_and_idempotence(write, self.client);
        let is_idempotent = transaction.is_some()
            || self.numbering.setting().unwrap_or(by_default) && write.acks == Acks::All;
        let instance = ProducerInstance {
            acks: write.acks,
            is_idempotent,
            is_traffic: false,
            client: self.client,
            transaction,
            // A transaction has one producer id, so its batches share one run of sequence numbers.
            at: write.at.filter(|_| transaction.is_none()),
        };
        // It also stays with the client library that began it.
        let instance =
            transaction.and_then(|id| self.accumulator.instance_of(id)).unwrap_or(instance);
        let queue = self.accumulator.queue_for(instance, partition, &mut self.numbering);
        self.accumulator.queues[queue].queued.push_back(id);
        let timeout = self.block_for_metadata(id, turn).or(instance.delivery_timeout(turn));
        let deadline = timeout.map(|timeout| turn.now + timeout);
        self.pending.insert(id, PendingProduce::new(retries, write.at, turn.now, deadline));
        if let Some(transaction) = transaction
            && let Err(error) = join_transaction(id, transaction, turn)
        {
            return self.abandon(id, error, turn);
        }
        self.try_send(queue, id, turn);
        if self.accumulator.queues[queue].is_blocked {
            self.drain_queue(queue, turn);
        }
        if let Some(deadline) = deadline {
            turn.remind(deadline, ClientTimer::DeliveryTimeout(id));
        }
        await_result(id, turn.now, turn);
    }

    /// Whether it waits for the response to an attempt of a batch.
    pub(crate) fn awaits(&self, (batch, attempt): (BatchId, u32)) -> bool {
        self.pending.get(&batch).is_some_and(|it| it.attempt == attempt && it.to.is_some())
    }

    /// Whether two attempts are in flight on one connection, in different requests. The broker got `first` first.
    pub(crate) fn precedes(&self, first: (BatchId, u32), second: (BatchId, u32)) -> bool {
        let sent = |attempt: (BatchId, u32)| {
            let queue = &self.accumulator.queues[self.accumulator.queue_of(attempt.0)?];
            self.awaits(attempt).then_some((queue.instance, queue.sent(attempt.0)?.request))
        };
        sent(first).zip(sent(second)).is_some_and(|((one, first), (other, second))| {
            one == other && first.to == second.to && first != second
        })
    }

    /// Where a key's records go, of the topic's partitions that the producer has heard of.
    fn partition_of(&self, key: &str, first: PartitionId, turn: &Turn<'_>) -> Option<PartitionId> {
        let number = partition_of_key(key.as_bytes(), self.known_partitions(first, turn.config))?;
        Some(PartitionId(first.0 + number as u16))
    }

    /// How many partitions of a topic the producer has heard of.
    pub(crate) fn known_partitions(&self, first: PartitionId, config: &ClusterConfig) -> u32 {
        let slots = config.partition(first).map_or(0, |(topic, _)| topic.assignments.len());
        let ids = (first.0..first.0 + slots as u16).map(PartitionId);
        ids.filter(|id| self.metadata.leader(*id).is_some()).count() as u32
    }

    /// Whether the producer's metadata says that a partition has no leader.
    pub(crate) fn lacks_leader(&self, partition: PartitionId) -> bool {
        self.metadata.leader(partition).is_some_and(|known| known.leader.is_none())
    }

    pub(super) fn refresh_metadata(&mut self, turn: &mut Turn<'_>) {
        self.metadata.refresh(&waits(&self.pending), turn);
    }

    fn disconnected(&mut self, broker: BrokerId, turn: &mut Turn<'_>) {
        self.metadata.disconnected(broker, &waits(&self.pending), turn);
    }

    /// Takes a broker's message.
    pub(crate) fn handle(&mut self, message: Message, turn: &mut Turn<'_>) {
        if self.is_down {
            return;
        }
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
        self.resume_blocked_writes(turn);
        self.pump(turn);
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
        if self.is_down {
            return;
        }
        match timer {
            ClientTimer::RequestTimeout { batch, attempt } => {
                self.timed_out((batch, attempt), turn);
            }
            ClientTimer::Disconnected { batch, attempt } => {
                self.unanswered((batch, attempt), ErrorCode::NetworkException, turn);
            }
            ClientTimer::DeliveryTimeout(batch) => self.expire(batch, turn),
            ClientTimer::Resend(batch) => self.resend(batch, turn),
            ClientTimer::Linger => {}
            // The transaction coordinator handles it.
            ClientTimer::TransactionTimeout(_) => {}
            ClientTimer::BrokerGone(broker) => self.disconnected(broker, turn),
            ClientTimer::RefreshMetadata => self.metadata.ask(&waits(&self.pending), turn),
            ClientTimer::Again => self.pump(turn),
            ClientTimer::MetadataTooOld | ClientTimer::MetadataMaxAge => {
                self.refresh_metadata(turn)
            }
            ClientTimer::Traffic(partition) => self.write_next(partition, turn),
            ClientTimer::SendBuffer(partition) => self.send_from_buffer(partition, turn),
        }
        self.drain(turn);
    }
}

/// Puts a batch into a transaction, whose timeout runs from its first partition.
fn join_transaction(
    batch: BatchId,
    id: TransactionId,
    turn: &mut Turn<'_>,
) -> Result<(), ErrorCode> {
    turn.ledger.batch_mut(batch).part = TransactionPart::Of(id);
    let partition = turn.ledger.batch(batch).partition;
    let kafka = turn.kafka();
    if turn.ledger.transactions.add_partition(id, partition, kafka)? {
        let when = aborted_at(turn.now, turn.config.timings.transaction_timeout, kafka);
        turn.remind(when, ClientTimer::TransactionTimeout(id));
    }
    Ok(())
}
