//! The network: messages under way, links that are cut, and who takes connections. It decides nothing.

use highwater_protocol::tiers::FollowerStart;
use std::rc::Rc;

use highwater_protocol::control::RegisterBroker;
use highwater_protocol::control::alter_partition::AlterPartitionRequest;
use highwater_protocol::controller::{BrokerHeartbeat, MetadataRecord};
use highwater_protocol::epoch_cache::EpochEnd;
use highwater_protocol::fetch::{FetchReply, FetchRequest};
use highwater_protocol::lag::Millis;
use highwater_protocol::quorum::Letter;
use highwater_protocol::{
    BrokerEpoch, BrokerId, BrokerSet, ErrorCode, LeaderEpoch, Offset, PartitionId,
};

use crate::command::Node;
use crate::consumer::{ConsumerAnswer, ConsumerRequest};
use crate::ids::{BatchId, EventId};
use crate::image::{KnownLeader, MetadataImage};
use crate::ledger::Append;
use crate::table::{Queue, SmallMap, SmallSet};

pub use crate::ids::MessageId;

/// A message under way.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct InFlight {
    /// Who sent it.
    pub from: Node,
    /// Whom it is for.
    pub to: Node,
    /// When it was sent.
    pub sent: Millis,
    /// When it arrives.
    pub due: Millis,
    /// The event that made it be sent.
    pub cause: Option<EventId>,
    /// What it says.
    pub message: Message,
}

impl InFlight {
    pub(crate) fn is_between(&self, a: Node, b: Node) -> bool {
        (self.from, self.to) == (a, b) || (self.from, self.to) == (b, a)
    }
}

/// What a follower's epoch question or its answer is about.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct EpochQuestion {
    /// Which partition.
    pub partition: PartitionId,
    /// The epoch whose end is asked for.
    pub asked: LeaderEpoch,
}

/// What a leader hears where an epoch ends.
pub(crate) type EpochAnswer = (EpochQuestion, Result<Option<EpochEnd>, ErrorCode>);

/// One partition's part of a fetch.
pub(crate) type FetchPart = (PartitionId, FetchRequest);

/// One partition's part of the answer, beside what it answers.
pub(crate) type FetchAnswerPart = (PartitionId, FetchRequest, FetchReply);

/// An ISR that a leader asks for.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct IsrRequest {
    /// Which partition.
    pub partition: PartitionId,
    /// What is asked.
    pub request: AlterPartitionRequest,
}

/// The controller's answer to it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct IsrReply {
    /// Which partition.
    pub partition: PartitionId,
    /// What came of it.
    pub answer: highwater_protocol::isr::IsrAnswer,
}

/// Records of the metadata log, in order.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct MetadataUpdate {
    /// How many records come before them.
    pub since: u32,
    /// The records.
    pub records: Rc<[MetadataRecord]>,
}

impl MetadataUpdate {
    /// Applies those of the records that an image lacks.
    pub fn apply_to(&self, image: &mut MetadataImage) {
        let known = image.offset.saturating_sub(self.since) as usize;
        self.records.iter().skip(known).for_each(|record| image.apply(record));
    }
}

/// What a message says.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Message {
    /// A follower fetches all its partitions with this leader.
    Fetch(Vec<(PartitionId, FetchRequest)>),
    /// The leader's answers, beside the requests they belong to.
    FetchAnswer(Vec<(PartitionId, FetchRequest, FetchReply)>),
    /// A follower asks where epochs end.
    EpochEnds(Vec<EpochQuestion>),
    /// The leader's answers.
    EpochEndsAnswer(Vec<(EpochQuestion, Result<Option<EpochEnd>, ErrorCode>)>),
    /// A follower whose fetch was out of range asks for the bounds of the leader's log.
    LogBounds(PartitionId),
    /// The leader's log start and log end.
    LogBoundsAnswer(PartitionId, Result<(Offset, Offset), ErrorCode>),
    /// The producer writes a batch.
    Produce {
        /// Which.
        batch: BatchId,
        /// Which attempt of it, from 1.
        attempt: u32,
    },
    /// The broker answers.
    ProduceAnswer {
        /// Which.
        batch: BatchId,
        /// Which attempt of it.
        attempt: u32,
        /// How it ended.
        result: Result<(), ErrorCode>,
        /// Where the records are in the leader's log, be it in spite of an error.
        append: Option<Append>,
        /// The leader, where the error means that another broker leads (KIP-951).
        leader: Option<KnownLeader>,
    },
    /// A client asks who leads what.
    AskMetadata,
    /// What a broker knows of it.
    Metadata(Rc<MetadataImage>),
    /// The consumer asks for records, or for an end of the log.
    ConsumerAsks(ConsumerRequest),
    /// The leader answers.
    ConsumerAnswer(ConsumerRequest, Result<ConsumerAnswer, ErrorCode>),
    /// A broker of this epoch asks for other ISRs of partitions that it leads.
    AlterPartition(BrokerEpoch, Vec<IsrRequest>),
    /// The controller answers.
    AlterPartitionAnswer(Vec<IsrReply>),
    /// A new process registers.
    Register(RegisterBroker),
    /// The controller answers with the new epoch.
    RegisterAnswer(Result<BrokerEpoch, ErrorCode>),
    /// A broker asks to be in use, or to stop.
    Heartbeat(BrokerHeartbeat),
    /// The controller lets it stop.
    MayShutdown,
    /// What was written to the metadata log.
    MetadataRecords(MetadataUpdate),
    /// What controllers say to each other.
    Letter(Letter),
    /// A broker tells the controller which of its replicas are in failed log directories.
    OfflineReplicas(Vec<PartitionId>),
    /// As [`Message::EpochEnds`], with the follower's current leader epochs (KIP-320).
    #[doc(hidden)]
    FencedEpochEnds(Vec<(EpochQuestion, Option<LeaderEpoch>)>),
    /// The leader's answers, with those epochs. The follower ignores one for an epoch that has ended.
    #[doc(hidden)]
    FencedEpochEndsAnswer(Vec<(EpochAnswer, Option<LeaderEpoch>)>),
    /// A follower of a tiered partition requests the offset to start at.
    #[doc(hidden)]
    LocalStart { partition: PartitionId, skips_uploaded: bool },
    /// That offset, and how many bytes of the record there are skipped as well.
    #[doc(hidden)]
    LocalStartAnswer {
        partition: PartitionId,
        leader_epoch: Option<LeaderEpoch>,
        start: FollowerStart,
        bytes: u64,
    },
}

/// What a cut link holds back: packets that are sent again until they arrive, or the connection is closed. Of all links
/// only the producer's are like that; on the others a connection breaks at once.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Stalled {
    messages: Vec<InFlight>,
    /// Brokers whose process has ended since, so that their connection is gone and the producer hasn't heard of it.
    ended: BrokerSet,
}

/// What is under way, and who can reach whom.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Network {
    pub(crate) in_flight: Queue<MessageId, InFlight>,
    pub(crate) cut_links: SmallSet<(Node, Node)>,
    /// Brokers whose process takes connections.
    pub(crate) listening: BrokerSet,
    /// Since when each broker's last process has done that.
    pub(crate) listening_since: SmallMap<BrokerId, Millis>,
    /// When each broker's process was last killed.
    pub(crate) killed_at: SmallMap<BrokerId, Millis>,
    /// The listening brokers that have metadata to give to clients.
    pub(crate) informed: BrokerSet,
    /// Brokers whose connections are open and silent.
    pub(crate) frozen: BrokerSet,
    /// The brokers that find no active controller, whatever their own link to it.
    pub(crate) headless: BrokerSet,
    pub(crate) held_back: Stalled,
    /// When a follower's request to a leader times out, if it is slow enough for that.
    pub(crate) request_deadlines: SmallMap<(BrokerId, BrokerId), Millis>,
}

/// Whether packets between two nodes wait for a cut link to be mended.
pub(crate) fn waits_for_link(a: Node, b: Node) -> bool {
    matches!((a, b), (Node::Producer, Node::Broker(_)) | (Node::Broker(_), Node::Producer))
}

impl Network {
    #[inline]
    pub(crate) fn is_cut(&self, a: Node, b: Node) -> bool {
        let is_whole = self.cut_links.is_empty() && self.headless.is_empty();
        !is_whole && self.has_cut_between(a, b)
    }

    fn has_cut_between(&self, a: Node, b: Node) -> bool {
        let ends = (a.min(b), a.max(b));
        self.cut_links.contains(&ends)
            || matches!(ends, (Node::Broker(id), Node::Controller) if self.headless.contains(id))
    }

    /// Whether a broker would take a connection.
    pub(crate) fn reaches(&self, from: Node, broker: BrokerId) -> bool {
        self.listening.minus(self.frozen).contains(broker)
            && !self.is_cut(from, Node::Broker(broker))
    }

    /// Whether any link is cut or any broker is frozen.
    pub(crate) fn has_faults(&self) -> bool {
        !self.cut_links.is_empty() || !self.frozen.is_empty()
    }

    /// Whether an open connection to a broker gets no response.
    pub(crate) fn is_silent(&self, from: Node, broker: BrokerId) -> bool {
        self.frozen.contains(broker) || self.is_cut(from, Node::Broker(broker))
    }

    /// Takes the message out that was sent first.
    pub(crate) fn take_first(&mut self) -> Option<InFlight> {
        self.in_flight.pop_first().map(|(_, message)| message)
    }

    /// Whether a broker has something to say to another that has not arrived yet.
    pub(crate) fn is_answering(&self, from: BrokerId, to: BrokerId) -> bool {
        let (from, to) = (Node::Broker(from), Node::Broker(to));
        self.in_flight.values().any(|message| {
            let is_beside_fetches = matches!(
                message.message,
                Message::Produce { .. }
                    | Message::ProduceAnswer { .. }
                    | Message::LocalStart { .. }
                    | Message::LocalStartAnswer { .. }
            );
            (message.from, message.to) == (from, to) && !is_beside_fetches
        })
    }

    /// The messages that are in flight or held back.
    pub(crate) fn undelivered(&self) -> impl Iterator<Item = &InFlight> {
        self.in_flight.values().chain(&self.held_back.messages)
    }

    /// Keeps a message until its link is mended.
    pub(crate) fn hold_back(&mut self, message: InFlight) {
        self.held_back.messages.push(message);
    }

    /// Keeps what is under way between two nodes.
    pub(crate) fn hold_back_between(&mut self, a: Node, b: Node) {
        let held = self.in_flight.values().filter(|message| message.is_between(a, b));
        self.held_back.messages.extend(held.cloned());
    }

    /// A process has ended behind a silent link to the producer.
    pub(crate) fn note_end(&mut self, broker: BrokerId) {
        self.take_held_back(broker);
        self.held_back.ended = self.held_back.ended.with(broker);
    }

    /// Takes out what was held back between the producer and a broker, and says whether its process has ended since.
    pub(crate) fn take_held_back(&mut self, broker: BrokerId) -> (Vec<InFlight>, bool) {
        let held = &mut self.held_back;
        let has_ended = held.ended.contains(broker);
        held.ended = held.ended.without(broker);
        let is_its = |message: &InFlight| message.is_between(Node::Broker(broker), Node::Producer);
        let taken = held.messages.iter().filter(|message| is_its(message)).cloned().collect();
        held.messages.retain(|message| !is_its(message));
        (taken, has_ended)
    }

    /// Loses what is under way between two nodes.
    pub(crate) fn lose_between(&mut self, a: Node, b: Node) {
        self.in_flight.retain(|message| !message.is_between(a, b));
    }

    /// Loses what is under way from and to a node.
    pub(crate) fn lose_all_of(&mut self, node: Node) {
        self.in_flight.retain(|m| m.from != node && m.to != node);
    }

    /// Whether an offset commit of a consumer has yet to reach the coordinator.
    pub(crate) fn has_commit_from(&self, node: Node) -> bool {
        self.in_flight
            .values()
            .any(|m| m.from == node && matches!(m.message, Message::Produce { .. }))
    }

    /// Drops the messages of a consumer that closes, except for its offset commits and their responses.
    pub(crate) fn lose_all_but_commits_of(&mut self, node: Node) {
        self.in_flight.retain(|m| {
            (m.from != node && m.to != node)
                || matches!(m.message, Message::Produce { .. } | Message::ProduceAnswer { .. })
        });
    }
}
