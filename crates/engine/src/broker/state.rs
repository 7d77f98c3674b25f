//! A broker: its process, its disk, its copies of partitions and what waits inside it. Values and look-ups only; what it
//! does is in the modules beside this one.

use std::rc::Rc;

use highwater_protocol::compaction::CleanedLog;
use highwater_protocol::fetch::FetchRequest;
use highwater_protocol::lag::{FetchTimes, Millis};
use highwater_protocol::producer_state::ProducerStates;
use highwater_protocol::recovery::LogDir;
use highwater_protocol::replica::Replica;
use highwater_protocol::{BrokerEpoch, BrokerId, LeaderEpoch, Offset, PartitionId};

use crate::command::{Node, Stop};
use crate::consumer::ConsumerRequest;
use crate::counters::BrokerCounters;
use crate::event::HeldBack;
use crate::ids::BatchId;
use crate::image::MetadataImage;
use crate::ledger::Append;
use crate::network::IsrRequest;
use crate::table::{SmallMap, SmallSet};

/// The state of a broker's process.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Process {
    /// It runs (fenced or not).
    Running,
    /// It has started and is not registered yet.
    Starting,
    /// It runs and waits for the controller's leave to stop.
    ShuttingDown,
    /// It doesn't run.
    Down(Stop),
}

/// A follower's connection to one leader.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Fetcher {
    /// Nothing under way; the next chance to fetch is taken.
    Idle,
    /// A request is under way or parked at the leader.
    Waiting,
    /// Nothing is sent before this time.
    BackOff(Millis),
}

/// What a broker waits for on behalf of a follower.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct ParkedFetch {
    /// Who fetched.
    pub follower: BrokerId,
    /// What was asked.
    pub requests: Vec<(PartitionId, FetchRequest)>,
    /// When the wait ends.
    pub expires: Millis,
}

/// An `acks=all` write that waits for the high watermark.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct DelayedProduce {
    /// Which batch.
    pub batch: BatchId,
    /// Which attempt of it.
    pub attempt: u32,
    /// Where.
    pub partition: PartitionId,
    /// The exclusive end that the high watermark must reach.
    pub required: Offset,
    /// The append that is waited for.
    pub append: Append,
    /// When the broker gives up.
    pub expires: Millis,
}

/// The ISR changes that a broker has asked for and heard nothing of.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct IsrRequests {
    /// The changes, oldest first, at most one a partition.
    pub waiting: Vec<IsrRequest>,
    /// How many of them, from the front, are in the request under way.
    pub sent: usize,
    /// When a request last failed on its way, if none was sent since.
    pub failed: Option<Millis>,
}

/// What survives a process, beside the logs themselves.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Disk {
    /// `replication-offset-checkpoint`.
    pub high_watermarks: SmallMap<PartitionId, Offset>,
    /// How far its logs were compacted (`cleaner-offset-checkpoint`), and when tombstones may go.
    pub cleaned: SmallMap<PartitionId, CleanedLog>,
    /// The log directory, with `.kafka_cleanshutdown` or without.
    pub log_dir: LogDir,
}

impl Disk {
    /// What `.kafka_cleanshutdown` says: the broker epoch of a process that ended in order.
    #[must_use]
    pub fn clean_shutdown(&self) -> Option<BrokerEpoch> {
        match self.log_dir {
            LogDir::Marked(epoch) => Some(epoch),
            LogDir::Unmarked | LogDir::Offline => None,
        }
    }
}

/// A broker.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Broker {
    /// Its id.
    pub id: BrokerId,
    /// Its process.
    pub process: Process,
    /// Its broker epoch, once registered.
    pub epoch: Option<BrokerEpoch>,
    /// The metadata it has applied.
    pub image: Rc<MetadataImage>,
    /// Its copies of partitions.
    pub replicas: SmallMap<PartitionId, Rc<Replica>>,
    /// What it remembers of its followers in time, per partition it leads.
    pub fetch_times: SmallMap<(PartitionId, BrokerId), FetchTimes>,
    /// Its connections to leaders.
    pub fetchers: SmallMap<BrokerId, Fetcher>,
    /// Partitions whose fetch was refused and that wait until this time.
    pub delayed: SmallMap<PartitionId, Millis>,
    /// Partitions it follows whose log is known to end where this leader wants it to end.
    pub settled: SmallSet<PartitionId>,
    /// Followers' fetches that wait for something to return.
    pub parked: Vec<ParkedFetch>,
    /// Consumers' fetches that wait.
    pub parked_consumers: Vec<ConsumerRequest>,
    /// Writes that wait.
    pub delayed_produce: Vec<DelayedProduce>,
    /// The ISR changes that it asks the controller for.
    pub isr_requests: IsrRequests,
    /// How many committed records each followed partition lacked, by the last response.
    pub lag: SmallMap<PartitionId, u32>,
    /// What each of its copies remembers of idempotent producers.
    pub producers: SmallMap<PartitionId, ProducerStates>,
    /// Why a high watermark was last said to be held back, and the log end then.
    pub held: SmallMap<PartitionId, (HeldBack, Offset)>,
    /// Where an LSO was last said to be.
    pub stable: SmallMap<PartitionId, Offset>,
    /// What its process has counted.
    pub counters: BrokerCounters,
    /// Its disk.
    pub disk: Disk,
    /// Extra delay of what it replicates, each way.
    pub slow: Millis,
    /// Whether the process starts again by itself when it is down.
    pub starts_again: bool,
    /// Whether the process has not applied any metadata yet.
    pub starts_fresh: bool,
    /// Counts starts, so that timers of an earlier process are ignored.
    pub incarnation: u32,
}

impl Broker {
    /// Whether a process runs that can answer others.
    #[must_use]
    pub fn is_up(&self) -> bool {
        matches!(self.process, Process::Running | Process::ShuttingDown)
    }

    /// Whether a process exists at all.
    #[must_use]
    pub fn has_process(&self) -> bool {
        !matches!(self.process, Process::Down(_))
    }

    /// This broker as a node.
    #[must_use]
    pub fn node(&self) -> Node {
        Node::Broker(self.id)
    }

    /// Whether its copy of a partition follows a leader and has settled where its log ends.
    #[must_use]
    pub fn is_settled(&self, partition: PartitionId) -> bool {
        self.settled.contains(&partition)
    }

    /// Its copy of a partition.
    #[must_use]
    pub fn replica(&self, partition: PartitionId) -> Option<&Replica> {
        self.replicas.get(&partition).map(Rc::as_ref)
    }

    /// Its copy of a partition, to change it.
    pub(crate) fn replica_mut(&mut self, partition: PartitionId) -> Option<&mut Replica> {
        self.replicas.get_mut(&partition).map(Rc::make_mut)
    }

    /// Its copy of a partition, if its process runs and takes itself for the leader.
    #[must_use]
    pub fn acting_leader(&self, partition: PartitionId) -> Option<&Replica> {
        self.replica(partition).filter(|copy| self.is_up() && copy.leadership().is_some())
    }

    /// The leader epoch that its copy of a partition knows.
    pub(crate) fn leader_epoch(&self, partition: PartitionId) -> Option<LeaderEpoch> {
        self.replica(partition)?.leader_epoch
    }

    /// Whether its copy of a partition leads.
    pub(crate) fn leads(&self, partition: PartitionId) -> bool {
        self.replica(partition).is_some_and(|replica| replica.leadership().is_some())
    }

    /// `min.insync.replicas` as its metadata has it.
    #[must_use]
    pub fn min_insync(&self, partition: PartitionId) -> usize {
        usize::from(self.image.min_insync_replicas(partition))
    }
}
