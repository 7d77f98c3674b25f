//! What became of a consumer group, and of the work that its consumers do outside.

use highwater_protocol::group::MemberGone;

use super::value::{Field, Value};

macro_rules! group {
    ($next:ident $($rest:ident)*; $($before:tt)*) => { $next! { $($rest)*; $($before)* { past;

    /// A consumer's process started.
    MemberStarted { member: u8 } => {
        name: "member-started",
        category: Category::Fault,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.asked(),
    }
    /// A consumer's process ended.
    MemberStopped { member: u8, how: Stop } => {
        name: "member-stopped",
        category: Category::Fault,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.asked(),
    }
    /// Each record takes a consumer so much longer.
    MemberSlowed { member: u8, extra: Millis } => {
        name: "member-slowed",
        category: Category::Fault,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.asked(),
    }
    /// A consumer belongs to its group no more.
    MemberGone { member: u8, why: MemberGone } => {
        name: "member-gone",
        category: Category::Fault,
        weight: Meaningful,
        rule: match why {
            MemberGone::Left | MemberGone::Unreleased => Rule::Group,
            MemberGone::SessionExpired => Rule::MemberSession,
            MemberGone::PolledTooLate | MemberGone::NotRejoined => Rule::PollInterval,
        },
        because: past.caused(),
    }
    /// The group has a new generation: its partitions were dealt anew.
    GroupRebalanced { generation: u32, members: u32 } => {
        name: "group-rebalanced",
        category: Category::Membership,
        weight: Landmark,
        rule: Rule::Group,
        because: past.caused(),
    }
    /// A consumer reads a partition from here on.
    ReadsOn {
        member: u8,
        partition: PartitionId,
        from: Offset,
        /// How many records before that were committed and will never be done.
        skipped: u32,
    } => {
        name: "reads-on",
        category: Category::Poll,
        weight: if *skipped == 0 { Meaningful } else { Landmark },
        rule: Rule::OffsetCommit,
        because: past.caused(),
    }
    /// The application got records.
    Polled { member: u8, partition: PartitionId, from: Offset, to: Offset } => {
        name: "polled",
        category: Category::Poll,
        weight: Meaningful,
        rule: Rule::ReadBound,
        because: past.found(past.shown(*partition, *to)),
    }
    /// The work on a record is done outside, for the first time or again.
    WorkDone { member: u8, partition: PartitionId, offset: Offset, times: u32 } => {
        name: "work-done",
        category: Category::Processing,
        weight: if *times == 1 { Meaningful } else { Landmark },
        rule: Rule::Nobodys,
        because: past.caused(),
    }
    /// The group begins here from now on.
    OffsetCommitted { member: u8, partition: PartitionId, offset: Offset } => {
        name: "offset-committed",
        category: Category::Poll,
        weight: Meaningful,
        rule: Rule::OffsetCommit,
        because: past.caused(),
    }
    /// A leader deleted its first records: they were old enough, or somebody asked for it.
    RecordsDeleted { partition: PartitionId, broker: BrokerId, to: Offset } => {
        name: "records-deleted",
        category: Category::Cleanup,
        weight: Meaningful,
        rule: Rule::Retention,
        because: past.asked(),
    }
    /// What a consumer wanted to read next was deleted, or lost: it goes on at one end of the log.
    PositionReset { member: u8, partition: PartitionId, from: Offset, to: Offset } => {
        name: "position-reset",
        category: Category::Poll,
        weight: Landmark,
        rule: Rule::ListOffsets,
        because: past.caused(),
    }
    /// The coordinator refused an offset commit.
    OffsetCommitRefused { member: u8, partition: PartitionId, offset: Offset, error: ErrorCode } => {
        name: "offset-commit-refused",
        category: Category::Protocol,
        weight: Meaningful,
        rule: Rule::OffsetCommit,
        because: past.caused(),
    }
    /// A leader's log was compacted: so many records are gone whose key has a newer one, or no value.
    LogCompacted { partition: PartitionId, broker: BrokerId, records: u32 } => {
        name: "log-compacted",
        category: Category::Cleanup,
        weight: Meaningful,
        rule: Rule::Compaction,
        because: past.caused(),
    }
    /// A consumer ends: it has no offset that it can read from, and may not choose one (`auto.offset.reset=none`).
    PositionUnknown { member: u8, partition: PartitionId, at: Offset } => {
        name: "position-unknown",
        category: Category::Fault,
        weight: Landmark,
        rule: Rule::ListOffsets,
        because: past.caused(),
    }
    /// The work on a record has failed so many times now.
    WorkFailed { member: u8, partition: PartitionId, offset: Offset, times: u32 } => {
        name: "work-failed",
        category: Category::Processing,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.caused(),
    }
    /// A record on which the work fails was put aside, and the application goes on behind it. One that
    /// is skipped is not kept in a dead letter queue.
    PutAside { member: u8, partition: PartitionId, offset: Offset, is_skipped: bool } => {
        name: "put-aside",
        category: Category::Processing,
        weight: Landmark,
        rule: Rule::Nobodys,
        because: past.caused(),
    }

    } } };
}

impl Field for MemberGone {
    fn value(&self) -> Value<'_> {
        Value::Word(match self {
            MemberGone::Left => "left",
            MemberGone::PolledTooLate => "polled-too-late",
            MemberGone::SessionExpired => "session-expired",
            MemberGone::NotRejoined => "not-rejoined",
            MemberGone::Unreleased => "unreleased",
        })
    }
}
