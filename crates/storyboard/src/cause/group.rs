//! What a consumer group and its application decide about a record.

pub(super) mod effects;
mod parts;
mod reading;
mod sequence;
pub(super) mod waits;

use highwater_engine::Node;
use highwater_messages::{Locale, decisions as words};
use highwater_protocol::lag::Millis;
use highwater_protocol::{BrokerId, BrokerSet};

use super::{IsrSize, Question};
use crate::label::short_duration;
pub(crate) use sequence::sequence;
pub(super) use waits::coordinator;

/// A number in a tuple is that of a consumer.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum GroupDecision {
    /// The consumer committed past the record before it had processed the record.
    CommittedEarly(u8),
    AutoCommitted(u8),
    /// The record stayed uncommitted until this consumer had processed it.
    CommittedAfterProcessing(u8),
    /// The consumer processed the record, and the group resumed at an earlier offset.
    NotCommitted(u8),
    /// The same, because the consumer had crashed.
    CrashedBeforeCommit(u8),
    /// The same, because the consumer had exceeded `max.poll.interval.ms`.
    PolledTooLate(u8),
    /// The consumer applied the record although the group had applied it before.
    AppliedAgain(u8),
    SkippedByInbox(u8),
    /// A worker finished the record after its consumer had given up the partition.
    AppliedLate(u8),
    DiscardedLate(u8),
    ResetToLatest,
    /// The reset to the end followed the deletion of the group's next record.
    ResetAfterDeletion,
    ResetToEarliest,
    /// The consumer exited because of `auto.offset.reset=none`.
    NotReset(u8),
    DeletedUnread,
    /// The consumer exited after its last attempt at the record.
    ExitedOnFailure(u8),
    DeadLettered(u8),
    /// The consumer skipped the record after its last retry.
    GaveUp(u8),
    KeptRetrying(u8),
    /// The consumer used auto-commit.
    DidNotBlock(u8),
    /// The consumer kept the partition, and its link to the leader was cut.
    CutOff(u8),
    /// A consumer that the other run lacks read the record.
    TookOver(u8),
    /// The consumer never exceeded `max.poll.interval.ms`.
    CommittedInTime(u8),
    /// The application called `seek`.
    Sought(u8),
    /// The group had no running consumer.
    NoMembers,
    /// The coordinator did not let a consumer join with its `session.timeout.ms`.
    SessionTimeoutRejected,
    /// The offsets topic had no leader.
    NoCoordinator,
    OffsetsBelowMinimum(IsrSize),
    /// `commitSync()` waited for this coordinator, which was frozen.
    FrozenCoordinator(BrokerId),
    /// A consumer kept fetching from this broker, which was isolated and had been replaced as the leader.
    FetchedFromFormerLeader(BrokerId),
    /// The group's offset had expired, and it began again at the oldest record.
    OffsetExpired,
    /// The group kept a member whose process was gone until its session expired.
    AwaitedSession {
        member: u8,
        timeout: Millis,
    },
    /// A static member kept its partition, although it had exceeded `max.poll.interval.ms`.
    StaticMemberStayed(u8),
    LeftAtOnce(u8),
    RejoinedAsStatic(u8),
    /// An eager rebalance waited for this consumer to poll.
    RebalanceAwaited(u8),
    KeptPartition(u8),
    /// So many of the running consumers had a partition, and the record's consumer was busy.
    Working {
        members: usize,
        running: usize,
        partitions: usize,
    },
    /// The record's consumer was slower than the group is configured to be.
    Slow(u8),
    /// The consumer was busy, and only this one of its partitions had a lag.
    Overloaded(u8),
    /// The consumer was busy, and so many of its partitions had a lag.
    ReadSeveral {
        member: u8,
        partitions: usize,
    },
    /// The network or the disk of this leader could not send the records any faster.
    BrokerTooSlow(BrokerId),
    /// A full poll takes this consumer longer than `max.poll.interval.ms`.
    PollsTooSlowly(u8),
    /// The application had paused the record's partition.
    Paused(u8),
    OneWorkerPerKey,
    WorkersSharedKey,
    /// A later record with the same key went to another partition.
    KeyMoved,
}

impl GroupDecision {
    pub(super) fn question(self) -> Question {
        match self {
            Self::CommittedEarly(_)
            | Self::AutoCommitted(_)
            | Self::CommittedAfterProcessing(_)
            | Self::NotCommitted(_)
            | Self::CrashedBeforeCommit(_)
            | Self::CommittedInTime(_)
            | Self::PolledTooLate(_) => Question::Commit,
            Self::AppliedAgain(_)
            | Self::SkippedByInbox(_)
            | Self::AppliedLate(_)
            | Self::DiscardedLate(_) => Question::Redelivery,
            Self::ResetToLatest
            | Self::ResetToEarliest
            | Self::NotReset(_)
            | Self::Sought(_)
            | Self::OffsetExpired
            | Self::ResetAfterDeletion => Question::Resume,
            Self::DeletedUnread => Question::Retention,
            Self::ExitedOnFailure(_)
            | Self::KeptRetrying(_)
            | Self::DeadLettered(_)
            | Self::GaveUp(_) => Question::FailedRecord,
            Self::NoCoordinator
            | Self::OffsetsBelowMinimum(_)
            | Self::FrozenCoordinator(_)
            | Self::DidNotBlock(_) => Question::Coordinator,
            Self::AwaitedSession { .. }
            | Self::StaticMemberStayed(_)
            | Self::LeftAtOnce(_)
            | Self::CutOff(_)
            | Self::FetchedFromFormerLeader(_)
            | Self::RejoinedAsStatic(_)
            | Self::RebalanceAwaited(_)
            | Self::KeptPartition(_) => Question::Rebalance,
            Self::NoMembers
            | Self::SessionTimeoutRejected
            | Self::Working { .. }
            | Self::Slow(_)
            | Self::BrokerTooSlow(_)
            | Self::PollsTooSlowly(_)
            | Self::TookOver(_)
            | Self::Overloaded(_)
            | Self::ReadSeveral { .. }
            | Self::Paused(_)
            | Self::OneWorkerPerKey
            | Self::WorkersSharedKey
            | Self::KeyMoved => Question::Parallelism,
        }
    }

    pub(super) fn clause(self, record: String, locale: &Locale) -> String {
        let lang = locale.lang;
        let name = |member| locale.node(Node::Member(member));
        match self {
            Self::CommittedEarly(member) => words::committed_early(lang, name(member), record),
            Self::AutoCommitted(member) => words::auto_committed(lang, name(member), record),
            Self::CommittedAfterProcessing(member) => {
                words::committed_after(lang, name(member), record)
            }
            Self::NotCommitted(member) => words::not_committed(lang, name(member), record),
            Self::CrashedBeforeCommit(member) => {
                words::crashed_before_commit(lang, name(member), record)
            }
            Self::PolledTooLate(member) => words::polled_too_late(lang, name(member), record),
            Self::AppliedAgain(member) => words::applied_again(lang, name(member), record),
            Self::SkippedByInbox(member) => words::skipped_by_inbox(lang, name(member), record),
            Self::AppliedLate(member) => words::applied_late(lang, name(member), record),
            Self::DiscardedLate(member) => words::discarded_late(lang, name(member), record),
            Self::ResetToLatest => words::reset_to_latest(lang, record),
            Self::ResetToEarliest => words::reset_to_earliest(lang, record),
            Self::NotReset(member) => words::not_reset(lang, name(member)),
            Self::DeletedUnread => words::deleted_unread(lang, record),
            Self::ExitedOnFailure(member) => words::exited_on_failure(lang, name(member), record),
            Self::DeadLettered(member) => words::dead_lettered(lang, name(member), record),
            Self::GaveUp(member) => words::gave_up(lang, name(member), record),
            Self::ResetAfterDeletion => words::reset_after_deletion(lang),
            Self::KeptRetrying(member) => words::kept_retrying(lang, name(member), record),
            Self::Overloaded(member) => words::overloaded(lang, name(member)),
            Self::ReadSeveral { member, partitions } => {
                words::read_several(lang, name(member), partitions)
            }
            Self::BrokerTooSlow(broker) => {
                words::broker_too_slow(lang, locale.broker_names(BrokerSet::of(broker)))
            }
            Self::PollsTooSlowly(member) => words::polls_too_slowly(lang, name(member)),
            Self::Paused(member) => words::paused(lang, name(member)),
            Self::Sought(member) => words::sought(lang, name(member), record),
            Self::CommittedInTime(member) => words::committed_in_time(lang, name(member), record),
            Self::TookOver(member) => words::took_over(lang, name(member)),
            Self::CutOff(member) => words::cut_off(lang, name(member)),
            Self::DidNotBlock(member) => words::did_not_block(lang, name(member)),
            Self::FrozenCoordinator(broker) => {
                words::frozen_coordinator(lang, locale.broker_names(BrokerSet::of(broker)))
            }
            Self::FetchedFromFormerLeader(broker) => {
                words::fetched_from_former_leader(lang, locale.broker_names(BrokerSet::of(broker)))
            }
            Self::OffsetExpired => words::offset_expired(lang, record),
            Self::NoMembers => words::no_members(lang),
            Self::SessionTimeoutRejected => words::session_timeout_rejected(lang),
            Self::NoCoordinator => words::no_coordinator(lang),
            Self::OffsetsBelowMinimum(isr) => {
                words::offsets_below_minimum(lang, isr.size, isr.minimum)
            }
            Self::AwaitedSession { member, timeout } => {
                words::awaited_session(lang, name(member), short_duration(lang, timeout))
            }
            Self::StaticMemberStayed(member) => words::static_member_stayed(lang, name(member)),
            Self::LeftAtOnce(member) => words::left_at_once(lang, name(member)),
            Self::RejoinedAsStatic(member) => words::rejoined_as_static(lang, name(member)),
            Self::RebalanceAwaited(member) => words::rebalance_awaited(lang, name(member)),
            Self::KeptPartition(member) => words::kept_partition(lang, name(member)),
            Self::Working { members, running, partitions }
                if members == partitions && members < running =>
            {
                words::some_idle(lang, members, running)
            }
            Self::Working { members: 1, .. } => words::one_working(lang),
            Self::Working { members, partitions, .. } => {
                words::several_working(lang, members, partitions)
            }
            Self::Slow(member) => words::slow(lang, name(member), record),
            Self::OneWorkerPerKey => words::one_worker_per_key(lang),
            Self::WorkersSharedKey => words::workers_shared_key(lang),
            Self::KeyMoved => words::key_moved(lang, record),
        }
    }
}
