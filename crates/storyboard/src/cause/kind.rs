//! The questions that a run answers, and their answers.

use std::mem::discriminant;

use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, BrokerSet};

use super::{GroupDecision, IsrSize, ProducerDecision};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DecisionKind {
    /// The producer uses `acks=0`.
    NoAckRequested,
    /// The leader responded while no follower had the record.
    AckedBeforeCopy,
    /// The leader responded when its whole ISR, of so many replicas, had the record.
    AckedAfterCopies {
        copies: usize,
    },
    /// The leader responded when followers in racks with this delay had the record.
    AckedAcrossRacks(Millis),
    /// The producer retried until it got an ack.
    SentAgain,
    NeverAcked,
    /// The high watermark waited for these followers.
    WaitedFor(BrokerSet),
    Accepted(IsrSize),
    Rejected(IsrSize),
    HighWatermarkHeld(IsrSize),
    /// A member of the ISR was elected.
    Elected(BrokerId),
    ElectedFromElr(BrokerId),
    /// Another replica was elected.
    ElectedStale(BrokerId),
    /// The elected broker lacked the record, which another broker still had.
    ElectedWithout(BrokerId),
    /// The same in an unclean election.
    ElectedUncleanly(BrokerId, Unclean),
    /// There was no leader, and none of the running replicas was in the ISR or the ELR.
    NotEligible {
        running: BrokerSet,
    },
    /// The leader was down, and the controller had not replaced it yet.
    FailureUnnoticed(BrokerId),
    /// The same, and no running replica could have been elected.
    NoSuccessor(BrokerId),
    /// The producer still used a leader that had been replaced.
    WroteToFormerLeader(BrokerId),
    /// Only these brokers had the record, and they lost their disks.
    DisksLost(BrokerSet),
    /// Only these brokers had the record, and they lost power before they flushed it.
    Unflushed(BrokerSet),
    /// Only these brokers had the record. Some lost their disks, and the others lost power before they flushed it.
    CopiesLost(BrokerSet),
    /// These brokers had the record too.
    AlsoOn(BrokerSet),
    Stored {
        replicas: usize,
    },
    /// No write was rejected for too few in-sync replicas.
    NoneRejected,
    /// No write used `acks=all`.
    MinimumUnused,
    NoUncleanElection,
    /// The release does not act on `unclean.leader.election.enable`.
    UncleanSettingIgnored,
    /// The producer counted the record as written, and the clients failed over before the target had it.
    NotMirrored,
    /// The group found no offset in the target, and used `auto.offset.reset`.
    NoSyncedOffset,
    /// The group resumed at the offset that MirrorMaker had committed for it.
    SyncedOffset,
    /// This controller was elected, and lacked committed metadata.
    ElectedWithoutMetadata(BrokerId),
    /// The running controllers that lacked committed metadata were a majority.
    StaleMajority,
    /// The leader accepted a write with an ISR below `former`, the minimum until an upgrade was finalized.
    AcceptedAfterFinalizing {
        isr: IsrSize,
        former: u8,
    },
    /// The producer used `acks=1` or `acks=0`.
    DidNotWait,
    MetMinimum(IsrSize),
    BelowMinimum(IsrSize),
    /// The release lets the high watermark advance below the minimum.
    HighWatermarkNotHeld,
    /// There was no leader, and this broker was no candidate.
    NotElected(BrokerId),
    /// The only candidate was recovering its log after an unclean shutdown.
    Recovering(BrokerId),
    /// The elected broker had the record.
    ElectedWith(BrokerId),
    /// The broker lost the record with its disk, and stayed in the ISR.
    ElectedWithNewDisk(BrokerId),
    /// The broker lost the record with its memory, and stayed in the ISR.
    ElectedAfterUncleanShutdown(BrokerId),
    /// The broker left the ELR when it registered again.
    IneligibleAfterUncleanShutdown(BrokerId),
    /// A reassignment deleted the broker's log, and the broker stayed in the ELR.
    ElectedAfterRemoval(BrokerId),
    /// A change of `min.insync.replicas` removed a running replica from the ELR.
    ElrCleared,
    /// The producer's link to the leader was cut.
    LeaderUnreachable(BrokerId),
    SessionExpired {
        broker: BrokerId,
        timeout: Millis,
    },
    /// The cluster has the one controller that never fails.
    ControllerAlwaysUp,
    Majority {
        running: usize,
        total: usize,
    },
    NoMajority {
        running: usize,
        total: usize,
    },
    TruncatedToHighWatermark(BrokerId),
    /// The follower had the record, and never truncated it.
    KeptByEpoch(BrokerId),
    /// The follower kept a record that its leader lacks, in a release without leader epochs.
    KeptBelowHighWatermark(BrokerId),
    /// The follower kept such a record despite leader epochs.
    EpochCheckMissed(BrokerId),
    /// The follower kept such a record, because it had not learned of an election.
    FetchedWithOldEpoch(BrokerId),
    TruncatedToLeader(BrokerId),
    TruncatedAfterFencing(BrokerId),
    /// The producer was not idempotent.
    AppendedAgain {
        needs_acks_all: bool,
    },
    RetryRecognized,
    NotRetried(Acks),
    /// The producer got its ack after more retries than the other run allows.
    RetriedUntilAck,
    /// The producer gave up after so many retries, which is its limit.
    RetriesExhausted(u32),
    /// A follower began to copy so many bytes, at so many bytes per second.
    CopiedLog {
        broker: BrokerId,
        size: u64,
        rate: u64,
    },
    /// Writes that waited had filled `buffer.memory`.
    BufferFilled,
    /// `send()` blocked, because the producer reached no broker and had no metadata.
    HadNoMetadata,
    /// The producer reached no broker, and did not discard its metadata.
    KeptMetadata,
    /// Most records without keys went elsewhere while a partition took no writes.
    KeylessAvoided,
    /// They did not.
    KeylessStayed,
    /// The network or the disk of this leader could not take the writes any faster.
    SlowLeader(BrokerId),
    /// The acks waited for this member of the ISR, which fetched more slowly than the application wrote.
    SlowFollower(BrokerId),
    /// The producers had too few or too small batches for their rate.
    BatchesTooSmall,
    /// The application waited for each ack before it sent the next record.
    AwaitedEachAck,
    /// The application stopped waiting for the ack, and sent the record again.
    SentByApplication,
    /// The application's outbox sent the event again.
    Relayed,
    NotRelayed,
    TransactionOpen,
    TransactionTimedOut,
    DelayedEndApplied,
    DelayedEndIgnored,
    /// A group or MirrorMaker read a record of an aborted transaction.
    ReadAborted,
    SkippedAborted,
    Producer(ProducerDecision),
    Group(GroupDecision),
}

/// What has allowed an unclean election.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Unclean {
    Setting,
    Operator,
    /// No replica was eligible, and the broker was the last known leader.
    LastLeader,
}

/// What a decision is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Question {
    /// When the leader acknowledged.
    Ack,
    /// Whether the ISR met the minimum.
    Minimum,
    /// Who could be elected.
    Election,
    /// Where copies existed.
    Copies,
    /// What MirrorMaker had copied before a failover.
    Mirror,
    /// Whether the controllers had a majority, and which one could be elected.
    Quorum,
    /// How long a failure went unnoticed.
    Detection,
    /// Where a follower truncated.
    Truncation,
    /// Whether a write was retried, and whether the retry was recognized.
    Retry,
    /// What ended a transaction, and who read its records.
    Transaction,
    /// When an offset was committed.
    Commit,
    /// What the application did with a record that it got twice.
    Redelivery,
    /// Where a group resumed.
    Resume,
    /// What was deleted before it was read.
    Retention,
    /// What the application did with a record that it could not process.
    FailedRecord,
    /// Whether a group had its coordinator.
    Coordinator,
    /// Whom a rebalance stopped or waited for.
    Rebalance,
    /// How many members or workers could work.
    Parallelism,
    /// What kept the application from writing at its rate.
    Backpressure,
}

impl Question {
    /// The name in JSON.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            Self::Ack => "ack",
            Self::Minimum => "minimum",
            Self::Election => "election",
            Self::Copies => "copies",
            Self::Mirror => "mirror",
            Self::Quorum => "quorum",
            Self::Detection => "detection",
            Self::Truncation => "truncation",
            Self::Retry => "retry",
            Self::Transaction => "transaction",
            Self::Commit => "commit",
            Self::Redelivery => "redelivery",
            Self::Resume => "resume",
            Self::Retention => "retention",
            Self::FailedRecord => "failed-record",
            Self::Coordinator => "coordinator",
            Self::Rebalance => "rebalance",
            Self::Parallelism => "parallelism",
            Self::Backpressure => "backpressure",
        }
    }

    /// Whether an answer is about one record, which can't stand for writes in general.
    pub(crate) fn needs_record(self) -> bool {
        !matches!(
            self,
            Self::Ack
                | Self::Minimum
                | Self::Election
                | Self::Copies
                | Self::Mirror
                | Self::Backpressure
        )
    }
}

impl DecisionKind {
    #[must_use]
    pub fn question(self) -> Question {
        match self {
            Self::NoAckRequested
            | Self::AckedBeforeCopy
            | Self::AckedAfterCopies { .. }
            | Self::AckedAcrossRacks(_)
            | Self::SentAgain
            | Self::NeverAcked
            | Self::WaitedFor(_)
            | Self::DidNotWait => Question::Ack,
            Self::Accepted(_)
            | Self::AcceptedAfterFinalizing { .. }
            | Self::Rejected(_)
            | Self::HighWatermarkHeld(_)
            | Self::NoneRejected
            | Self::MinimumUnused
            | Self::MetMinimum(_)
            | Self::BelowMinimum(_)
            | Self::HighWatermarkNotHeld => Question::Minimum,
            Self::Elected(_)
            | Self::ElectedFromElr(_)
            | Self::NoSuccessor(_)
            | Self::UncleanSettingIgnored
            | Self::ElectedStale(_)
            | Self::ElectedWithout(_)
            | Self::ElectedUncleanly(..)
            | Self::NotEligible { .. }
            | Self::FailureUnnoticed(_)
            | Self::WroteToFormerLeader(_)
            | Self::NoUncleanElection
            | Self::ElectedWith(_)
            | Self::Recovering(_)
            | Self::NotElected(_)
            | Self::ElectedAfterUncleanShutdown(_)
            | Self::ElectedWithNewDisk(_)
            | Self::IneligibleAfterUncleanShutdown(_)
            | Self::ElectedAfterRemoval(_)
            | Self::ElrCleared
            | Self::LeaderUnreachable(_) => Question::Election,
            Self::SessionExpired { .. } => Question::Detection,
            Self::TruncatedToHighWatermark(_)
            | Self::KeptByEpoch(_)
            | Self::KeptBelowHighWatermark(_)
            | Self::EpochCheckMissed(_)
            | Self::FetchedWithOldEpoch(_)
            | Self::TruncatedToLeader(_)
            | Self::TruncatedAfterFencing(_) => Question::Truncation,
            Self::AppendedAgain { .. }
            | Self::RetryRecognized
            | Self::NotRetried(_)
            | Self::RetriedUntilAck
            | Self::RetriesExhausted(_)
            | Self::SentByApplication
            | Self::Relayed
            | Self::NotRelayed => Question::Retry,
            Self::TransactionOpen
            | Self::TransactionTimedOut
            | Self::DelayedEndApplied
            | Self::DelayedEndIgnored
            | Self::ReadAborted
            | Self::SkippedAborted => Question::Transaction,
            Self::BufferFilled
            | Self::HadNoMetadata
            | Self::KeptMetadata
            | Self::KeylessAvoided
            | Self::KeylessStayed
            | Self::BatchesTooSmall
            | Self::AwaitedEachAck
            | Self::SlowLeader(_)
            | Self::SlowFollower(_) => Question::Backpressure,
            Self::Producer(decision) => decision.question(),
            Self::Group(decision) => decision.question(),
            Self::NotMirrored | Self::NoSyncedOffset | Self::SyncedOffset => Question::Mirror,
            Self::ElectedWithoutMetadata(_)
            | Self::StaleMajority
            | Self::ControllerAlwaysUp
            | Self::Majority { .. }
            | Self::NoMajority { .. } => Question::Quorum,
            Self::DisksLost(_)
            | Self::CopiesLost(_)
            | Self::Unflushed(_)
            | Self::AlsoOn(_)
            | Self::Stored { .. }
            | Self::CopiedLog { .. } => Question::Copies,
        }
    }

    /// Whether two answers differ at most in their numbers and nodes.
    pub(crate) fn is_like(self, other: DecisionKind) -> bool {
        match (self, other) {
            (Self::Group(own), Self::Group(other)) => discriminant(&own) == discriminant(&other),
            _ => discriminant(&self) == discriminant(&other),
        }
    }

    /// The brokers that the decision's sentence names.
    #[must_use]
    pub fn brokers(self) -> BrokerSet {
        match self {
            Self::Elected(broker)
            | Self::ElectedFromElr(broker)
            | Self::NoSuccessor(broker)
            | Self::ElectedStale(broker)
            | Self::ElectedWithout(broker)
            | Self::ElectedUncleanly(broker, _)
            | Self::FailureUnnoticed(broker)
            | Self::WroteToFormerLeader(broker)
            | Self::ElectedWith(broker)
            | Self::Recovering(broker)
            | Self::NotElected(broker)
            | Self::ElectedAfterUncleanShutdown(broker)
            | Self::ElectedWithNewDisk(broker)
            | Self::IneligibleAfterUncleanShutdown(broker)
            | Self::ElectedAfterRemoval(broker)
            | Self::LeaderUnreachable(broker)
            | Self::TruncatedToHighWatermark(broker)
            | Self::KeptByEpoch(broker)
            | Self::KeptBelowHighWatermark(broker)
            | Self::EpochCheckMissed(broker)
            | Self::FetchedWithOldEpoch(broker)
            | Self::TruncatedToLeader(broker)
            | Self::TruncatedAfterFencing(broker)
            | Self::CopiedLog { broker, .. }
            | Self::SlowLeader(broker)
            | Self::SlowFollower(broker)
            | Self::SessionExpired { broker, .. } => BrokerSet::of(broker),
            Self::WaitedFor(brokers)
            | Self::NotEligible { running: brokers }
            | Self::DisksLost(brokers)
            | Self::CopiesLost(brokers)
            | Self::Unflushed(brokers)
            | Self::AlsoOn(brokers) => brokers,
            _ => BrokerSet::default(),
        }
    }
}
