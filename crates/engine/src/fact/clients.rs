//! What producer and consumer did and heard.

use highwater_protocol::read::Isolation;
use highwater_protocol::{BrokerId, ErrorCode, Offset};

use super::value::{Field, Value};
use super::{Before, Explanation, Fact, Ground, Root};
use crate::command::{Command, Node};
use crate::config::PartitionId;
use crate::event::EventId;
use crate::ledger::BatchId;
use crate::transactions::TransactionEnd;

macro_rules! clients {
    ($next:ident $($rest:ident)*; $($before:tt)*) => { $next! { $($rest)*; $($before)* { past;

    /// A person or scenario wrote: the producer sent a batch. Or the transaction coordinator sent a marker.
    ProduceSent { batch: BatchId, partition: PartitionId, to: BrokerId, attempt: u32 } => {
        name: "produce-sent",
        category: Category::Protocol,
        weight: Meaningful,
        rule: Rule::Produce,
        because: if *attempt < 2 { past.written(*batch).plainly(past.event) } else { past.retried(*batch) },
    }
    /// The leader appended a batch.
    Appended {
        /// Which batch.
        batch: BatchId,
        partition: PartitionId,
        broker: BrokerId,
        /// First offset and exclusive end.
        first: Offset,
        end: Offset,
        epoch: LeaderEpoch,
    } => {
        name: "appended",
        category: Category::Append,
        weight: Meaningful,
        rule: Rule::Append,
        because: past.caused(),
    }
    /// The leader recognized a batch that it has already (KIP-98) and appended nothing.
    Recognized { batch: BatchId, partition: PartitionId, broker: BrokerId, first: Offset } => {
        name: "recognized",
        category: Category::Protocol,
        weight: Meaningful,
        rule: Rule::ExactlyOnce,
        because: past.caused().with(past.appended(*batch)),
    }
    /// The producer heard of success.
    Acked { batch: BatchId } => {
        name: "acked",
        category: Category::Response,
        weight: Meaningful,
        rule: match past.history.latest().ledger().batch(*batch).acks {
            Acks::None => Rule::AckNone,
            Acks::Leader => Rule::AckLeader,
            Acks::All => Rule::AckAll,
        },
        because: past.caused(),
    }
    /// The producer heard that nothing was appended.
    Refused { batch: BatchId, error: ErrorCode } => {
        name: "refused",
        category: Category::Response,
        weight: Meaningful,
        rule: Rule::of_failed_write(*error),
        because: past.failed(*batch, *error),
    }
    /// The producer heard an error (or nothing) that leaves open whether the records exist.
    Unknown { batch: BatchId, error: ErrorCode } => {
        name: "unknown",
        category: Category::Response,
        weight: Meaningful,
        rule: Rule::of_failed_write(*error),
        because: past.failed(*batch, *error),
    }
    /// The producer will try again after an error.
    WillRetry { batch: BatchId, error: ErrorCode } => {
        name: "will-retry",
        category: Category::Protocol,
        weight: Detail,
        rule: Rule::Retry,
        because: past.failed(*batch, *error),
    }
    /// A client heard of another leader, or that there is none.
    LeaderLearned {
        client: Node,
        partition: PartitionId,
        leader: Option<BrokerId>,
        epoch: LeaderEpoch,
    } => {
        name: "leader-learned",
        category: Category::Protocol,
        weight: Meaningful,
        rule: Rule::ClientMetadata,
        because: past.found(past.leadership(*partition)),
    }
    /// The consumer read records.
    Consumed {
        partition: PartitionId,
        from: Offset,
        to: Offset,
        broker: BrokerId,
        /// How many of them the application does not get: markers, and what was aborted.
        hidden: u32,
    } => {
        name: "consumed",
        category: Category::Read,
        weight: Meaningful,
        rule: if past.reads_committed() { Rule::ReadCommitted } else { Rule::ReadBound },
        because: past.reading(*partition, past.shown(*partition, *to)),
    }
    /// The consumer has learned where the log begins or ends, and begins there.
    ConsumerStarted { partition: PartitionId, edge as "at": LogEdge, to: Offset } => {
        name: "consumer-started",
        category: Category::Configuration,
        weight: Meaningful,
        rule: Rule::ListOffsets,
        because: past.reading(*partition, None),
    }
    /// A leader did not say where its log begins or ends.
    OffsetWithheld { partition: PartitionId, broker: BrokerId, error: ErrorCode } => {
        name: "offset-withheld",
        category: Category::Protocol,
        weight: Meaningful,
        rule: match error {
            ErrorCode::OffsetNotAvailable => Rule::LatestGuard,
            _ => Rule::WrongBroker,
        },
        because: past.found(past.led(*partition, *broker)),
    }
    /// The consumer's position was outside the log; it starts again at one of its ends.
    ConsumerReset { partition: PartitionId, from: Offset, to: Offset } => {
        name: "consumer-reset",
        category: Category::Read,
        weight: Meaningful,
        rule: Rule::ListOffsets,
        because: past.found(past.leadership(*partition)),
    }
    /// The coordinator ended a transaction: somebody asked for it, or its time was over.
    TransactionEnded { transaction: Rc<str>, end: crate::transactions::TransactionEnd } => {
        name: "transaction-ended",
        category: Category::Protocol,
        weight: Meaningful,
        rule: Rule::ExactlyOnce,
        because: past.asked(),
    }

    } } };
}

impl Field for TransactionEnd {
    fn value(&self) -> Value<'_> {
        Value::Word(self.name())
    }
}

impl Before<'_> {
    /// The command that had a batch written. Where a client first had to look for the leader, that
    /// it has found one is good to know.
    pub(super) fn written(&self, batch: BatchId) -> Explanation {
        let name = &self.history.latest().ledger().batch(batch).name;
        let is_meant = |command: &Command| match command {
            Command::Produce(produce) => produce.name == *name,
            _ => false,
        };
        let learned = || matches!(self.cause(), Some(Fact::LeaderLearned { .. }));
        match self.history.last_command(self.event.id, &is_meant) {
            Some(index) => Explanation::new(Ground::Root(Root::Command(index)))
                .with(self.event.cause.filter(|_| learned())),
            None => self.caused(),
        }
    }

    pub(super) fn retried(&self, batch: BatchId) -> Explanation {
        self.found(
            self.last(|fact| matches!(fact, Fact::WillRetry { batch: b, .. } if *b == batch)),
        )
    }

    pub(super) fn appended(&self, batch: BatchId) -> Option<EventId> {
        self.last(|fact| matches!(fact, Fact::Appended { batch: b, .. } if *b == batch))
    }

    fn sent(&self, batch: BatchId) -> Option<EventId> {
        self.last(|fact| matches!(fact, Fact::ProduceSent { batch: b, .. } if *b == batch))
    }

    /// What made a write fail with this error, and that it was sent.
    pub(super) fn failed(&self, batch: BatchId, error: ErrorCode) -> Explanation {
        let sent = self.sent(batch);
        let partition = self.history.latest().ledger().batch(batch).partition;
        let to = sent.and_then(|id| match self.fact(id)? {
            Fact::ProduceSent { to, .. } => Some(*to),
            _ => None,
        });
        if matches!(self.cause(), Some(Fact::ProducerCrashed)) {
            return self.caused().with(sent);
        }
        let failure = match error {
            ErrorCode::InvalidProducerEpoch
            | ErrorCode::ProducerFenced
            | ErrorCode::TransactionAbortable => {
                self.last(|fact| matches!(fact, Fact::TransactionEnded { .. }))
            }
            ErrorCode::NotEnoughReplicas | ErrorCode::NotEnoughReplicasAfterAppend => {
                self.small_isr(partition)
            }
            ErrorCode::NetworkException => to.and_then(|to| self.gone(to)),
            ErrorCode::RequestTimedOut => self.waits(partition, to),
            _ => self.leadership(partition),
        };
        self.found(failure).with(sent)
    }

    /// What broke the connection to a broker.
    fn gone(&self, to: BrokerId) -> Option<EventId> {
        self.last(|fact| match fact {
            Fact::Stopped { broker, .. } => *broker == to,
            Fact::ProducerCrashed => true,
            Fact::LinkCut { a, b } => [*a, *b].contains(&Node::Broker(to)),
            _ => false,
        })
    }

    /// What cut the link between the producer and a broker, if it is still cut.
    fn cut_off(&self, to: BrokerId) -> Option<EventId> {
        let ends = [Node::Broker(to), Node::Producer];
        let changed = self.last(|fact| match fact {
            Fact::LinkCut { a, b } | Fact::LinkHealed { a, b } => {
                ends.contains(a) && ends.contains(b)
            }
            _ => false,
        });
        changed.filter(|id| matches!(self.fact(*id), Some(Fact::LinkCut { .. })))
    }

    /// Why a high watermark did not pass a write in time: it is held back, a member of the ISR does
    /// not copy, or there is nobody to write to.
    fn waits(&self, partition: PartitionId, to: Option<BrokerId>) -> Option<EventId> {
        let state = self.history.state_after(self.event.id);
        let cut = to.and_then(|to| self.cut_off(to));
        if cut.is_some() {
            return cut;
        }
        let known = state.registration(partition);
        if known.is_some_and(|known| known.leader.is_none()) {
            return self.leadership(partition);
        }
        let isr = known.map(|known| known.isr.clone()).unwrap_or_default();
        let others = isr.iter().filter(|id| Some(**id) != to);
        let hindered = others.filter_map(|id| self.hindrance(partition, *id)).max();
        let held = self.last(|fact| match fact {
            Fact::HighWatermarkHeld { partition: p, .. } => *p == partition,
            Fact::HighWatermarkMoved { partition: p, broker, .. } => {
                *p == partition && Some(*broker) == to
            }
            _ => false,
        });
        let held = held.filter(|id| matches!(self.fact(*id), Some(Fact::HighWatermarkHeld { .. })));
        held.or(hindered).or_else(|| self.gone(to?))
    }

    pub(super) fn reads_committed(&self) -> bool {
        let state = self.history.state_after(self.event.id);
        state.consumer().is_some_and(|consumer| consumer.isolation == Isolation::ReadCommitted)
    }

    /// What let a consumer see records up to an offset: the high watermark, and for those who read
    /// committed transactions only also the LSO.
    pub(super) fn shown(&self, partition: PartitionId, to: Offset) -> Option<EventId> {
        let committed = self.last(|fact| {
            matches!(fact, Fact::HighWatermarkMoved { partition: p, from, to: hw, .. }
                if *p == partition && from < hw && to <= *hw)
        });
        if !self.reads_committed() {
            return committed;
        }
        let stable = self.last(|fact| {
            matches!(fact, Fact::LastStable { partition: p, at, .. }
                if *p == partition && to <= *at)
        });
        stable.max(committed)
    }

    /// What a consumer reads is there since `shown`, or was there when it began.
    pub(super) fn reading(&self, partition: PartitionId, shown: Option<EventId>) -> Explanation {
        if let Some(shown) = shown {
            return Explanation::new(Ground::Event(shown));
        }
        let is_meant = |command: &Command| matches!(command, Command::Consume(p, ..) | Command::ConsumeInRack(p, ..) if *p == partition);
        match self.history.last_command(self.event.id, &is_meant) {
            Some(index) => Explanation::new(Ground::Root(Root::Command(index))),
            None => self.caused(),
        }
    }

    /// The last time that this broker began to lead.
    pub(super) fn led(&self, id: PartitionId, home: BrokerId) -> Option<EventId> {
        self.last(|fact| {
            matches!(fact, Fact::BecameLeader { partition, broker, .. }
                if (*partition, *broker) == (id, home))
        })
    }
}
