//! What a node does when it is told something: facts, messages and timers, in the order in which it does them.
//!
//! A handler only lists them. What they lead to, and which event is the cause of which, is the cluster's business.

use std::collections::VecDeque;
use std::hash::{Hash, Hasher};

use highwater_protocol::lag::Millis;
use highwater_protocol::lifecycle::BrokerTimeout;
use highwater_protocol::log::Entry;
use highwater_protocol::{BrokerId, Offset, PartitionId};

use crate::command::Node;
use crate::event::{Fact, RemovedBy};
use crate::ids::{BatchId, TransactionId};
use crate::network::Message;

/// One thing that a node does.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) enum Effect {
    /// Something is the case from now on.
    Fact(Fact),
    /// A copy loses records, or is cut where there is nothing to lose.
    Removal(LostRecords),
    /// A message leaves.
    Send { from: Node, to: Node, message: Message },
    /// Something is to be done at a time.
    Timer(Millis, Timer),
    /// A timer is not needed any more. It does not become a step, whose number links depend on.
    Cancel(Timer),
    /// The controller's records go to every broker that lacks some, or to this one in any case.
    Publish(Option<BrokerId>),
}

/// Records that a copy loses.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct LostRecords {
    pub(crate) broker: BrokerId,
    pub(crate) partition: PartitionId,
    pub(crate) by: RemovedBy,
    /// The log end before.
    pub(crate) from: Offset,
    /// The log end after.
    pub(crate) to: Offset,
    pub(crate) entries: Vec<Entry>,
}

/// What a timer is for.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(crate) enum Timer {
    /// A broker's process has something to do. One that has ended does nothing.
    Broker { id: BrokerId, incarnation: u32, timer: BrokerTimer },
    /// A client has.
    Client(Node, ClientTimer),
    /// The controller has.
    Controller(ControllerTimer),
    /// One of several controllers has waited long enough for another one.
    Voter(BrokerId),
    /// The coordinator of the consumer group has waited long enough for a member.
    Group,
    /// A transaction marker's backoff or request timeout ends.
    Transactions,
    /// Consumers give up on a broker that has been frozen since this time.
    FetchTimeout(BrokerId, Millis),
    /// The controller has the responses for an unclean recovery.
    UncleanRecovery(PartitionId),
    /// The operating system writes a log back to disk, whether or not the broker's process runs.
    Writeback(BrokerId, PartitionId),
    /// The group coordinator looks for expired offsets.
    OffsetsRetention,
    /// In a long run, all leaders look at the fetches that wait for records.
    ParkedFetches,
    /// A follower has waited long enough for a response.
    ReplicaRequestTimeout { follower: BrokerId, leader: BrokerId },
}

/// What a broker does at a time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(crate) enum BrokerTimer {
    /// It looks for followers to remove from ISRs.
    ShrinkCheck,
    /// It writes `replication-offset-checkpoint`.
    Checkpoint,
    /// This follower's fetch has waited long enough.
    ParkedExpiry(BrokerId),
    /// A write has waited long enough.
    ProduceExpiry,
    /// It may fetch again.
    FetchAgain,
    /// It asks the controller again for the ISR changes that it couldn't send.
    IsrRequestsAgain,
    /// It registers, for the first time or again.
    Register,
    /// A process that was ended for a restart starts again.
    StartAgain,
    /// It asks once more for leave to stop.
    HeartbeatAgain,
    /// With ZooKeeper, it has waited after this many failed attempts at a controlled shutdown.
    ShutdownRetry { attempts: u8 },
    /// It looks for records that are to be deleted.
    Retention,
    /// It looks for logs to compact.
    Cleaner,
    /// It looks for logs that `flush.ms` applies to.
    Flush,
    /// It gives up waiting for the controller.
    GiveUp(BrokerTimeout),
    /// It uploads and deletes remote segments.
    RemoteLog,
}

/// What a client does at a time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(crate) enum ClientTimer {
    /// It has waited long enough for an answer.
    RequestTimeout { batch: BatchId, attempt: u32 },
    /// It notices that the connection is gone over which an answer should come.
    Disconnected { batch: BatchId, attempt: u32 },
    /// A batch has been on its way for as long as it may.
    DeliveryTimeout(BatchId),
    /// A transaction has been open for as long as it may.
    TransactionTimeout(TransactionId),
    /// It notices that a broker is gone, whether it waits for it or not.
    BrokerGone(BrokerId),
    /// It asks for metadata.
    RefreshMetadata,
    /// A pause is over.
    Again,
    /// What it knows is as old as it may be (`metadata.max.age.ms`). Looked at when there are new partitions.
    MetadataTooOld,
    /// The metadata of a consumer that waits at a former leader is as old as it may be.
    MetadataMaxAge,
    /// Steady traffic writes its next record.
    Traffic(PartitionId),
    /// Slowed producers send their next record.
    SendBuffer(PartitionId),
    /// A batch has waited for `linger.ms`.
    Linger,
    /// The application stops waiting for a batch.
    Resend(BatchId),
}

/// What the controller does at a time.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub(crate) enum ControllerTimer {
    /// It looks whether a broker's session has run out.
    SessionScan,
    /// It elects for leaderless partitions where that is allowed.
    UncleanTask,
    /// It moves leadership back to preferred replicas.
    PreferredTask,
}

/// What was done so far in a turn. Between turns there is nothing in it but room: it is no part of a cluster's state.
#[derive(Debug, Default)]
pub(crate) struct Effects(pub(crate) VecDeque<Effect>);

impl Clone for Effects {
    fn clone(&self) -> Effects {
        assert!(self.0.is_empty(), "a cluster is copied between turns");
        Effects::default()
    }
}

impl PartialEq for Effects {
    fn eq(&self, _: &Effects) -> bool {
        true
    }
}

impl Eq for Effects {}

impl Hash for Effects {
    fn hash<H: Hasher>(&self, _: &mut H) {}
}

impl Effects {
    #[inline]
    pub(crate) fn fact(&mut self, fact: Fact) {
        self.0.push_back(Effect::Fact(fact));
    }

    #[inline]
    pub(crate) fn send(&mut self, from: Node, to: Node, message: Message) {
        self.0.push_back(Effect::Send { from, to, message });
    }

    #[inline]
    pub(crate) fn timer(&mut self, at: Millis, timer: Timer) {
        self.0.push_back(Effect::Timer(at, timer));
    }

    pub(crate) fn cancel(&mut self, timer: Timer) {
        self.0.push_back(Effect::Cancel(timer));
    }

    /// Everybody who lacks records of the metadata log gets them.
    pub(crate) fn publish(&mut self) {
        self.0.push_back(Effect::Publish(None));
    }

    /// One broker gets them, be it that it lacks none.
    pub(crate) fn publish_to(&mut self, broker: BrokerId) {
        self.0.push_back(Effect::Publish(Some(broker)));
    }
}
