//! What a person or a scenario can ask of a cluster, and how it may be refused.
//!
//! A command is a request. What came of it is said by events.

mod messages;
mod producer;

pub use producer::{ProducerCommand, ProducerRefusal};

use std::rc::Rc;

use highwater_protocol::control::{RackId, UncleanElection};
use highwater_protocol::lag::Millis;
use highwater_protocol::node_ids::NodeIds;
use highwater_protocol::produce::Acks;
use highwater_protocol::quorum::VoterChange;
use highwater_protocol::read::Isolation;
use highwater_protocol::unclean_recovery::RecoveryStrategy;
use highwater_protocol::version::{LevelError, Release, Rule};
use highwater_protocol::{BrokerId, BrokerList, KafkaVersion, Offset};

use crate::application::{ApplicationCommand, ApplicationRefusal};
use crate::config::PartitionId;
use crate::consumer::StartAt;
use crate::host::HostAction;
use crate::idempotence::Idempotence;
use crate::mirror::Site;
use crate::traffic::{Partitioning, Traffic, TrafficPlan};
use crate::transactions::TransactionEnd;

/// How a broker's process ends.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Stop {
    /// In order: leaderships are handed over, everything is flushed, the shutdown is marked clean.
    Clean,
    /// The process is killed; the page cache survives.
    Crash,
    /// The machine loses power; what was not flushed is gone.
    PowerCut,
}

impl Stop {
    /// The word that scenarios use.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Stop::Clean => "clean",
            Stop::Crash => "crash",
            Stop::PowerCut => "power-cut",
        }
    }
}

/// One end of a connection.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Node {
    /// A broker.
    Broker(BrokerId),
    /// The controller quorum, as one node.
    Controller,
    /// The producer.
    Producer,
    /// The consumer.
    Consumer,
    /// One controller of several.
    Voter(BrokerId),
    /// A consumer of the group.
    Member(u8),
}

impl Node {
    /// Whether two nodes ever have a connection.
    #[must_use]
    pub fn talks_to(self, other: Node) -> bool {
        let ends = (self.min(other), self.max(other));
        self != other && matches!(ends, (Node::Broker(_), _) | (Node::Voter(_), Node::Voter(_)))
    }
}

/// Which election is asked for, as with `kafka-leader-election.sh`.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Election {
    /// The first replica shall lead.
    Preferred,
    /// Anybody alive shall lead.
    Unclean,
}

/// What records are about, for a topic that has several of the same thing.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct RecordKey {
    /// The key.
    pub name: Rc<str>,
    /// Whether they have no value, which says that the thing is no more.
    pub is_tombstone: bool,
}

/// A write.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Produce {
    /// The name by which the records are spoken of.
    pub name: Rc<str>,
    /// How many records in the batch.
    pub count: u32,
    /// Where to.
    pub partition: PartitionId,
    /// What the producer waits for.
    pub acks: Acks,
    /// How often the producer tries again after an error that allows it. `None` is the client's default, which is 0 in a
    /// generation.
    pub retries: Option<u32>,
    /// Whom the first attempt goes to, whomever the producer takes for the leader: what another
    /// producer would do that knows more or less.
    pub at: Option<BrokerId>,
    /// The transaction that it belongs to, which begins with its first batch.
    pub transaction: Option<Rc<str>>,
    /// The key of its records: the producer chooses the partition by it, and `partition` is just the topic's first one.
    pub key: Option<RecordKey>,
}

impl Produce {
    /// One record with `acks=all`, and with the client's default retries.
    #[must_use]
    pub fn new(name: impl Into<Rc<str>>, partition: PartitionId) -> Produce {
        Produce {
            name: name.into(),
            count: 1,
            partition,
            acks: Acks::All,
            retries: None,
            at: None,
            transaction: None,
            key: None,
        }
    }
}

/// A request to the cluster.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Command {
    /// Write records.
    Produce(Produce),
    /// Start a consumer on a partition, in place of the one before.
    Consume(PartitionId, StartAt, Isolation),
    /// End a broker's process.
    Stop(BrokerId, Stop),
    /// Start a broker's process.
    Start(BrokerId),
    /// End a broker's process and start it again after a short pause.
    Restart(BrokerId, Stop),
    /// Cut the connection between two nodes.
    CutLink(Node, Node),
    /// Mend it.
    HealLink(Node, Node),
    /// Delay what a broker replicates by so many ms each way; 0 ends it.
    Slow(BrokerId, Millis),
    /// Set a topic's `min.insync.replicas`.
    SetMinInsyncReplicas(PartitionId, u8),
    /// Set a topic's `unclean.leader.election.enable`.
    SetUncleanElection(PartitionId, UncleanElection),
    /// Ask the controller for an election.
    Elect(PartitionId, Election),
    /// Move a partition to these replicas, the first of them preferred.
    Reassign(PartitionId, BrokerList),
    /// End the move of a partition where it stands.
    CancelReassignment(PartitionId),
    /// End a transaction.
    EndTransaction(Rc<str>, TransactionEnd),
    /// Give a topic so many partitions; the topic is named by its first one.
    Grow(PartitionId, u32),
    /// Set the producer's `enable.idempotence`.
    SetIdempotence(Idempotence),
    /// Flush a broker's logs to disk, as the operating system may do at any time.
    Flush(BrokerId),
    /// Take a broker that is off out of the cluster.
    Unregister(BrokerId),
    /// Give a broker that is off another disk, with nothing on it.
    ReplaceDisk(BrokerId),
    /// End the process of one of several controllers.
    StopController(BrokerId, Stop),
    /// Start it.
    StartController(BrokerId),
    /// End the process of a consumer of the group.
    StopMember(u8, Stop),
    /// Start it.
    StartMember(u8),
    /// Let each record take it so many ms more; 0 ends it.
    SlowMember(u8, Millis),
    /// Delete a partition's records before an offset.
    DeleteRecords(PartitionId, Offset),
    /// Let a controller vote, or no more.
    ChangeVoters(BrokerId, VoterChange),
    /// Give a controller that is off another disk, with nothing on it.
    ReplaceControllerDisk(BrokerId),
    /// Write to a partition at a steady rate, in place of the traffic that it had.
    StartTraffic(Traffic),
    /// A command for the applications around the clients.
    Application(ApplicationCommand),
    /// End all steady traffic.
    StopTraffic,
    /// Control the producer.
    Producer(ProducerCommand),
    /// Freeze a broker, break its disk or throttle it, or undo that.
    Host(BrokerId, HostAction),
    /// As [`Command::Consume`], with a `client.rack`.
    ConsumeInRack(PartitionId, StartAt, Isolation, RackId),
    /// Set a topic's `unclean.recovery.strategy`, which no release has.
    SetRecoveryStrategy(PartitionId, RecoveryStrategy),
    /// As [`Command::StartTraffic`], with a limit on the retries of each batch.
    StartTrafficWithRetries(Traffic, u32),
    /// Write to the partitions of a topic, which is named by its first one, with a limit on the retries or without.
    #[doc(hidden)]
    StartTopicTraffic(Traffic, Partitioning, Option<u32>),
    /// Write traffic whose simulated records each stand for a period of writes.
    #[doc(hidden)]
    StartSizedTraffic(TrafficPlan),
    /// Start a new broker, in this rack or the next in turn.
    #[doc(hidden)]
    AddBroker(BrokerId, Option<RackId>),
    /// Move a broker's replicas to the others, then shut it down and unregister it.
    #[doc(hidden)]
    RetireBroker(BrokerId),
    /// Create a topic that the run has room for, which is named by its first partition.
    #[doc(hidden)]
    CreateTopic { topic: PartitionId, partitions: u32, replication_factor: u8 },
    /// Make remote storage unreachable.
    #[doc(hidden)]
    StopRemoteStorage,
    /// End that outage.
    #[doc(hidden)]
    StartRemoteStorage,
    /// A command for a [pair](crate::pair), which a single cluster refuses.
    #[doc(hidden)]
    Pair(PairCommand),
    /// A command for the target of a pair.
    #[doc(hidden)]
    OnTarget(Box<Command>),
    /// Finalize an upgrade at this level, or at the cluster's release.
    #[doc(hidden)]
    Finalize(Option<Release>),
    /// Set the cluster-wide `min.insync.replicas`.
    #[doc(hidden)]
    SetClusterMinIsr(u8),
}

/// A command for both clusters of a pair, or for MirrorMaker between them.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum PairCommand {
    StopMirror(Stop),
    StartMirror,
    CutMirror(Site),
    HealMirror(Site),
    /// Stop every broker and controller of a cluster.
    StopCluster(Site, Stop),
    StartCluster(Site),
    /// Move the producer and the group to the target.
    FailOver,
}

impl From<TrafficPlan> for Command {
    fn from(plan: TrafficPlan) -> Command {
        let TrafficPlan { traffic, retries, partitioning, .. } = plan;
        match (partitioning, retries) {
            _ if plan.needs_sizes() || plan.record_size.is_some() => {
                Command::StartSizedTraffic(plan)
            }
            (Some(partitioning), _) => Command::StartTopicTraffic(traffic, partitioning, retries),
            (None, Some(retries)) => Command::StartTrafficWithRetries(traffic, retries),
            (None, None) => Command::StartTraffic(traffic),
        }
    }
}

impl Command {
    /// A consumer that reads everything below the high watermark, from an offset on.
    #[must_use]
    pub fn consume_from(partition: PartitionId, offset: Offset) -> Command {
        Command::Consume(partition, StartAt::Offset(offset), Isolation::ReadUncommitted)
    }

    /// The traffic that it starts.
    #[doc(hidden)]
    #[must_use]
    pub fn traffic(&self) -> Option<Traffic> {
        self.traffic_plan().map(|plan| plan.traffic)
    }

    /// The same with all its settings.
    #[doc(hidden)]
    #[must_use]
    pub fn traffic_plan(&self) -> Option<TrafficPlan> {
        let (traffic, partitioning, retries) = match *self {
            Command::StartTraffic(traffic) => (traffic, None, None),
            Command::StartTrafficWithRetries(traffic, retries) => (traffic, None, Some(retries)),
            Command::StartTopicTraffic(traffic, by, retries) => (traffic, Some(by), retries),
            Command::StartSizedTraffic(plan) => return Some(plan),
            _ => return None,
        };
        Some(TrafficPlan {
            traffic,
            retries,
            partitioning,
            bytes: None,
            record_size: None,
            producers: None,
        })
    }

    /// What a release needs to have for it.
    pub(crate) fn required_rule(&self) -> Option<Rule> {
        match self {
            Command::Elect(_, Election::Unclean) => Some(Rule::UncleanRequest),
            Command::Reassign(..) | Command::RetireBroker(_) => Some(Rule::Reassignment),
            Command::CancelReassignment(_) => Some(Rule::CancelReassignment),
            Command::ConsumeInRack(..) => Some(Rule::FetchFromFollowers),
            Command::Produce(Produce { transaction: Some(_), .. })
            | Command::SetIdempotence(Idempotence::On)
            | Command::Consume(_, _, Isolation::ReadCommitted) => Some(Rule::Transactions),
            _ => None,
        }
    }
}

/// Why a command was not carried out. Nothing has changed then.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Refusal {
    /// There is no such broker.
    NoSuchBroker(BrokerId),
    /// There is no such partition.
    NoSuchPartition(PartitionId),
    /// The broker is not running.
    NotRunning(BrokerId),
    /// The broker is stopping already.
    AlreadyStopping(BrokerId),
    /// The broker is running or starting already.
    AlreadyRunning(BrokerId),
    /// Only a broker that is off can be unregistered here, or get another disk.
    StillRunning(BrokerId),
    /// The controller knows no broker of this id.
    NotRegistered(BrokerId),
    /// With ZooKeeper, a registration ends with its session.
    NoUnregistering,
    /// A record of this name exists.
    NameTaken(Rc<str>),
    /// A batch has at least one record and at most this many.
    BadCount(u32),
    /// These two nodes are never connected.
    NoSuchLink(Node, Node),
    /// The link is in this state already.
    LinkUnchanged(Node, Node),
    /// `min.insync.replicas` must be at least 1.
    BadMinInsyncReplicas,
    /// There are no transactions in this generation.
    NoTransactions,
    /// What is written in a transaction is written with `acks=all`.
    TransactionNeedsAcksAll,
    /// No transaction of this name is open.
    NoOpenTransaction(Rc<str>),
    /// A transaction can't be committed while something in it was not acknowledged.
    NotAllAcked(Rc<str>),
    /// This run has room for so many partitions of the topic.
    NoRoom(u32),
    /// This run has no room for more.
    Full,
    /// There is no such controller, or only one, which can't fail.
    NoSuchController(BrokerId),
    /// The controller runs already, or it doesn't.
    ControllerUnchanged(BrokerId),
    /// No controller is active, so nobody can decide.
    NoActiveController,
    /// No command gets this refusal. It stays for programs that name it.
    FixedVoters,
    /// There is no such consumer in a group.
    NoSuchMember(u8),
    /// The consumer runs already, or it doesn't.
    MemberUnchanged(u8),
    /// There is no leader, or not so much is committed.
    NotDeletable,
    /// An application can't do that.
    Application(ApplicationRefusal),
    /// Traffic has from one to this many records per second.
    BadRate(u32),
    /// The producer can't do that now.
    Producer(ProducerRefusal),
    /// A frozen process can only be resumed or killed.
    Frozen(BrokerId),
    /// The broker's machine is in that state already.
    HostUnchanged(BrokerId),
    /// Brokers have no log directory with this number.
    NoSuchLogDir(u8),
    /// Unclean recovery builds on ELR.
    NeedsElr,
    /// No command gets this refusal. It stays for programs that name it.
    MetadataAtRisk,
    /// This release does not support the command.
    #[doc(hidden)]
    Unsupported(KafkaVersion),
    /// Idempotence needs `acks=all` and retries.
    #[doc(hidden)]
    IdempotenceConflict,
    /// The cluster has a broker with this id.
    #[doc(hidden)]
    BrokerExists(BrokerId),
    /// The logs take all of a disk, so only a larger one helps.
    #[doc(hidden)]
    DiskTooSmall(BrokerId),
    /// No topic has `remote.storage.enable`.
    #[doc(hidden)]
    NoRemoteStorage,
    /// The cluster has no mirror.
    #[doc(hidden)]
    NoMirror,
    /// Remote storage, MirrorMaker or a whole cluster is in that state already.
    #[doc(hidden)]
    Unchanged,
    /// The clients have failed over, and failback is not modelled.
    #[doc(hidden)]
    FailedOver,
    /// It is not modelled in a pair.
    #[doc(hidden)]
    NotWithMirror,
    /// The run has ended with the loss of the cluster metadata.
    #[doc(hidden)]
    MetadataLost,
    /// The cluster can't be finalized at that level.
    #[doc(hidden)]
    Level(LevelError),
}

impl Node {
    /// Its name in a scenario: `101`, `c1`, `producer`.
    #[doc(hidden)]
    #[must_use]
    pub fn name(self, ids: &NodeIds) -> String {
        match self {
            Node::Broker(id) => ids.get(id).to_string(),
            Node::Controller => "controller".to_owned(),
            Node::Producer => "producer".to_owned(),
            Node::Consumer => "consumer".to_owned(),
            Node::Voter(id) => format!("c{}", id.0),
            Node::Member(id) => format!("g{id}"),
        }
    }
}
