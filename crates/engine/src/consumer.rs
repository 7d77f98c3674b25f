//! The consumer: where it begins, what it asks a leader, and how far it came. Values only.

use highwater_protocol::epoch_cache::EpochEnd;
use highwater_protocol::log::Entry;
use highwater_protocol::read::Isolation;
use highwater_protocol::{BrokerId, KafkaVersion, LeaderEpoch, Offset, PartitionId};

use crate::ids::TransactionId;

/// One end of a log.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum LogEdge {
    /// The first offset.
    Earliest,
    /// The offset behind the last one that the consumer may read.
    Latest,
}

impl LogEdge {
    /// The word that `auto.offset.reset` has for it.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            LogEdge::Earliest => "earliest",
            LogEdge::Latest => "latest",
        }
    }
}

/// Where a consumer begins.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum StartAt {
    /// At an offset that it remembers. If that turns out not to be in the log, at its end.
    Offset(Offset),
    /// At an end of the log, which it has to ask for; also whenever its position is not in the log
    /// (`auto.offset.reset`).
    Edge(LogEdge),
}

/// A request that a consumer makes.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct ConsumerRequest {
    /// Which partition.
    pub partition: PartitionId,
    /// Its `isolation.level`.
    pub isolation: Isolation,
    /// The leader epoch that it knows, from 2.1 on.
    pub leader_epoch: Option<LeaderEpoch>,
    /// What it asks.
    pub asks: Asks,
    /// Which consumer of the group asks; `None` for the one that has no group.
    pub member: Option<u8>,
}

/// What a consumer asks a leader.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Asks {
    /// For records from this offset on.
    Records(Offset),
    /// Where the log begins or ends (`ListOffsets`).
    Where(LogEdge),
    /// For records from this offset on, unless the epoch of the last consumed record ends before it.
    RecordsIfValid(Offset, LeaderEpoch),
    /// Where an epoch ends (`OffsetForLeaderEpoch`).
    EpochEnd(LeaderEpoch),
}

/// What the leader answers.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum ConsumerAnswer {
    /// The readable records, and which transactions in the log are aborted.
    Records(Vec<Entry>, Vec<TransactionId>),
    /// The offset of the log's end.
    Offset(Offset),
    /// The log was truncated below the consumer's position.
    Truncated,
    /// Where the epoch ends, if the leader knows it.
    EpochEnd(Option<EpochEnd>),
    /// No records: the consumer is to fetch from this follower.
    PreferredReplica(BrokerId),
}

/// A consumer of one partition that reads from the leader.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Consumer {
    /// Which partition.
    pub partition: PartitionId,
    /// Its `isolation.level`.
    pub isolation: Isolation,
    /// The next offset it asks for; 0 while it asks where to begin.
    pub position: Offset,
    /// Where it begins when it has no position (`auto.offset.reset`).
    pub reset: LogEdge,
    /// Whether it has a position, or what became of the last one.
    pub seeking: Seeking,
    /// What it has read, with offsets, in reading order.
    pub read: Vec<(Offset, Entry)>,
    /// The broker it waits for.
    pub waits_for: Option<BrokerId>,
}

/// Whether a consumer has a position.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Seeking {
    /// It has one.
    Done,
    /// It has none yet.
    First,
    /// Its last one is not in the log.
    Again(Offset),
}

impl Consumer {
    /// What it wants to know next.
    pub(crate) fn asks(&self) -> Asks {
        match self.seeking {
            Seeking::Done => Asks::Records(self.position),
            Seeking::First | Seeking::Again(_) => Asks::Where(self.reset),
        }
    }
}

/// What a consumer needs to validate its position after a leader change.
///
/// Kafka's consumer sends `OffsetForLeaderEpoch` after every leader change. Here the check travels with the fetch, and only a
/// position that fails it costs the extra round trip.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Validation {
    /// The leader epoch of the last consumed record. A seek or a reset has none, and is not validated.
    pub(crate) epoch: Option<LeaderEpoch>,
    pub(crate) has_failed: bool,
}

impl Validation {
    pub(crate) fn at(epoch: Option<LeaderEpoch>) -> Validation {
        Validation { epoch, has_failed: false }
    }

    /// What to send in place of `wanted` to a leader in this epoch.
    pub(crate) fn request(
        self,
        wanted: Asks,
        leader: Option<LeaderEpoch>,
        kafka: KafkaVersion,
    ) -> Asks {
        match (wanted, self.epoch.filter(|_| kafka.validates_positions())) {
            (Asks::Records(_), Some(epoch)) if self.has_failed => Asks::EpochEnd(epoch),
            (Asks::Records(from), Some(epoch)) if Some(epoch) < leader => {
                Asks::RecordsIfValid(from, epoch)
            }
            _ => wanted,
        }
    }

    /// Whether the response to `sent` is still of use.
    pub(crate) fn awaits(self, wanted: Asks, sent: Asks) -> bool {
        match sent {
            Asks::EpochEnd(epoch) => self.has_failed && self.epoch == Some(epoch),
            Asks::RecordsIfValid(from, _) => wanted == Asks::Records(from),
            Asks::Records(_) | Asks::Where(_) => wanted == sent,
        }
    }
}
