//! A consumer group as it is set up, and what has become of its work outside the cluster. Values only.
//!
//! Who belongs to it is decided in `highwater_protocol::group`; its consumers are in `client::member`, and who tells whom
//! what is in `cluster::group`.

use highwater_protocol::group::assign::Assignor;
use highwater_protocol::group::position::OffsetSource;
use highwater_protocol::group::{GroupProtocol, GroupTimes};
use highwater_protocol::lag::Millis;
use highwater_protocol::{KafkaVersion, LeaderEpoch, Offset, PartitionId, RecordId};

use crate::consumer::LogEdge;
use crate::ids::BatchId;
use crate::processing::Processing;
use crate::table::SmallMap;

/// The most consumers of all groups together.
pub const CONSUMERS_MAX: u8 = 32;
/// How many consumers a cluster has room for, unless it is configured with more. Each of them costs time in every step.
#[doc(hidden)]
pub const USUAL_CONSUMERS: u8 = 8;

/// When an application commits what it has read.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug, Default)]
pub enum CommitTime {
    /// Once the work on it is done.
    #[default]
    After,
    /// Before it begins to work on it.
    Before,
    /// When it polls again and some time has passed, done or not (`enable.auto.commit`).
    Auto,
}

/// A record that nobody can do the work on, and what an application does about it. Kafka leaves that to the application.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Poison {
    /// Its offset, in each partition.
    pub at: Option<Offset>,
    /// How often the work on it is tried again.
    pub retries: u32,
    /// Whether it is put aside then, for somebody to look at.
    pub is_put_aside: bool,
    /// Whether it is skipped otherwise. If it is not, nobody catches the error, and the consumer ends.
    pub is_skipped: bool,
}

/// How a group is set up. Its consumers are alike.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct GroupConfig {
    /// The first partition of the topic that it reads.
    pub topic: PartitionId,
    /// The partition of `__consumer_offsets` that its offsets are in.
    pub offsets: PartitionId,
    /// How many of its consumers run from the start.
    pub consumers: u8,
    /// `group.protocol`
    pub protocol: GroupProtocol,
    /// `partition.assignment.strategy`
    pub assignor: Assignor,
    /// Whether they have a `group.instance.id`.
    pub is_static: bool,
    /// `auto.offset.reset`
    pub reset: LogEdge,
    /// Whether it is `none` instead: nobody chooses where to go on.
    pub never_resets: bool,
    /// `session.timeout.ms`
    pub session_timeout: Millis,
    /// `max.poll.interval.ms`
    pub max_poll_interval: Millis,
    /// When they commit. The default is [`CommitTime::Auto`] in a release, and [`CommitTime::After`] in a generation.
    pub commit: Option<CommitTime>,
    /// How long the work on a record takes.
    pub each: Millis,
    /// The microseconds that it takes in addition.
    pub each_micros: u16,
    /// How long it takes on the first record of a partition, if that is not the same.
    pub first: Option<Millis>,
    /// How many records are worked on at the same time.
    pub workers: u8,
    /// How many records can wait for a worker beside the thread that polls; `None` if that thread does the work itself.
    pub queue: Option<u32>,
    /// The record that nobody can do the work on, if there is one.
    pub poison: Poison,
}

impl GroupConfig {
    /// With Kafka's defaults.
    #[must_use]
    pub fn new(topic: PartitionId, offsets: PartitionId) -> GroupConfig {
        GroupConfig {
            topic,
            offsets,
            consumers: 0,
            protocol: GroupProtocol::Classic,
            assignor: Assignor::default(),
            is_static: false,
            reset: LogEdge::Latest,
            never_resets: false,
            session_timeout: 45_000,
            max_poll_interval: 300_000,
            commit: None,
            each: 0,
            each_micros: 0,
            first: None,
            workers: 1,
            queue: None,
            poison: Poison::default(),
        }
    }

    /// When the consumers of a running group commit.
    #[must_use]
    pub fn commit(&self) -> CommitTime {
        self.commit.unwrap_or_default()
    }

    /// These settings without the features that a release lacks.
    #[must_use]
    pub fn in_release(self, kafka: impl Into<KafkaVersion>) -> GroupConfig {
        let kafka: KafkaVersion = kafka.into();
        GroupConfig {
            is_static: self.is_static && kafka.has_static_members(),
            assignor: kafka.assignor(self.assignor),
            ..self
        }
    }

    /// Whether it has the newer protocol: it asks for it, and the brokers know it.
    pub(crate) fn has_shares(&self, kafka: KafkaVersion) -> bool {
        self.protocol == GroupProtocol::Consumer && kafka.has_group_shares()
    }

    /// Whether its consumers say so when they go. Static ones only do with the newer protocol, and keep their partitions for a
    /// while.
    pub(crate) fn says_goodbye(&self, kafka: KafkaVersion) -> bool {
        !self.is_static || self.has_shares(kafka)
    }

    /// An application that hands records to other threads builds the offsets that it commits.
    pub(crate) fn offset_source(&self) -> OffsetSource {
        if self.commit() != CommitTime::Auto && (self.queue.is_some() || self.workers > 1) {
            OffsetSource::Application
        } else {
            OffsetSource::Positions
        }
    }

    pub(crate) fn times(&self) -> GroupTimes {
        GroupTimes {
            session_timeout: self.session_timeout,
            rebalance_timeout: self.max_poll_interval,
            initial_delay: 3_000,
        }
    }
}

/// What a record of `__consumer_offsets` says.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct OffsetCommit {
    /// The partition that was read.
    pub partition: PartitionId,
    /// The next offset to read.
    pub offset: Offset,
    /// Which consumer says so.
    pub by: u8,
}

/// What has become of a group's work outside the cluster, and what its records mean. Kafka knows nothing of it.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Outside {
    /// The offset commits, by batch.
    pub(crate) commits: SmallMap<BatchId, OffsetCommit>,
    /// The leader epochs in those commits that have one.
    pub(crate) commit_epochs: SmallMap<BatchId, LeaderEpoch>,
    /// The positions of idle partitions that those commits include, each with its leader epoch.
    pub(crate) idle_positions: SmallMap<(BatchId, PartitionId), (Offset, Option<LeaderEpoch>)>,
    /// The results of each group.
    pub(crate) groups: Vec<Processing>,
    /// The group of each consumer that is not in the first one.
    pub(crate) memberships: SmallMap<u8, usize>,
    /// For a record that repeats a published event, the first record of that event.
    pub(crate) copies: SmallMap<RecordId, RecordId>,
}

impl Outside {
    /// How often the first group did the work on a record.
    #[must_use]
    pub fn times_done(&self, record: RecordId) -> u32 {
        self.groups.first().map_or(0, |group| group.times_done(self.event_of(record)))
    }

    /// The id by which an application recognizes an event.
    pub(crate) fn event_of(&self, record: RecordId) -> RecordId {
        self.copies.get(&record).copied().unwrap_or(record)
    }

    pub(crate) fn group_of(&self, member: u8) -> usize {
        self.memberships.get(&member).copied().unwrap_or_default()
    }
}
