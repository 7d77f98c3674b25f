//! What each log message means, what to check, and the scenario that plays it.

use highwater_kafka_text::paste::blocks::log::Message;
use highwater_phrase::{Lang, logs as text};

/// The messages that share an explanation, from the mildest to the most serious.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Subject {
    IsrChanged,
    Election,
    ControlledShutdown,
    LeaderChanged,
    IsrUpdateRejected,
    IsrShrank,
    CommitFailed,
    LeftGroup,
    NoResponse,
    Fenced,
    Expired,
    NoLeader,
    NotEnoughReplicas,
    AfterAppend,
    LogDirFailed,
    OutOfRange,
    Truncated,
    ConsumerSawTruncation,
    UncleanElection,
    CommittedLost,
}

impl Subject {
    /// `None` for a message that only repeats what another says.
    pub(super) fn of(message: &Message) -> Option<Subject> {
        Some(match message {
            Message::IsrShrank { .. } | Message::IsrUpdated { is_under_min: true, .. } => {
                Subject::IsrShrank
            }
            Message::IsrExpanded { .. } | Message::IsrUpdated { .. } => Subject::IsrChanged,
            Message::IsrUpdateRejected => Subject::IsrUpdateRejected,
            Message::Truncated { .. } => Subject::Truncated,
            Message::TruncatedCommitted { .. } | Message::TruncationRefused => {
                Subject::CommittedLost
            }
            Message::Fenced { .. } => Subject::Fenced,
            Message::ControlledShutdown { .. } | Message::Stopped { .. } => {
                Subject::ControlledShutdown
            }
            Message::LogDirFailed => Subject::LogDirFailed,
            Message::BecameLeader { .. } => Subject::Election,
            Message::UncleanElection => Subject::UncleanElection,
            Message::NoLeader => Subject::NoLeader,
            Message::NotEnoughReplicas { .. } => Subject::NotEnoughReplicas,
            Message::NotEnoughReplicasAfterAppend => Subject::AfterAppend,
            Message::LeaderChanged => Subject::LeaderChanged,
            Message::NoProduceResponse => Subject::NoResponse,
            Message::BatchExpired => Subject::Expired,
            Message::CommitRejected | Message::PollTimeout => Subject::LeftGroup,
            Message::CommitFailed => Subject::CommitFailed,
            Message::ConsumerSawTruncation => Subject::ConsumerSawTruncation,
            Message::OffsetOutOfRange => Subject::OutOfRange,
            Message::Routine | Message::BrokerLeaving => return None,
        })
    }

    /// Whether a planned restart does not explain it.
    pub(super) fn needs_attention(self) -> bool {
        self > Subject::LeaderChanged
    }

    /// Whether it is logged for each failed attempt.
    pub(super) fn is_repeated(self) -> bool {
        use Subject::{
            CommitFailed, Expired, LeaderChanged, NoLeader, NoResponse, NotEnoughReplicas,
        };
        matches!(
            self,
            LeaderChanged | CommitFailed | NoResponse | Expired | NoLeader | NotEnoughReplicas
        )
    }

    /// Its meaning, whether records may be lost, and what to check next.
    pub(super) fn explain(self, lang: Lang) -> String {
        self.row().0(lang)
    }

    pub(super) fn scenario(self) -> &'static str {
        self.row().1
    }

    fn row(self) -> (fn(Lang) -> String, &'static str) {
        match self {
            Subject::IsrChanged => (text::about_isr_change, "isr-shrink-expand"),
            Subject::Election => (text::about_election, "replicas-and-failover"),
            Subject::ControlledShutdown => (text::about_shutdown, "restart-outruns-replication"),
            Subject::LeaderChanged => (text::about_leader_changed, "replicas-and-failover"),
            Subject::IsrUpdateRejected => (text::about_isr_rejected, "frozen-broker"),
            Subject::IsrShrank => (text::about_isr_shrank, "isr-shrink-expand"),
            Subject::CommitFailed => (text::about_commit_failed, "effect-and-commit"),
            Subject::LeftGroup => (text::about_left_group, "polled-too-late"),
            Subject::NoResponse => (text::about_no_response, "ack-lost"),
            Subject::Fenced => (text::about_fenced, "clean-failover"),
            Subject::Expired => (text::about_expired, "two-errors"),
            Subject::NoLeader => (text::about_no_leader, "wait-or-lose"),
            Subject::NotEnoughReplicas => (text::about_not_enough, "minimum-in-sync"),
            Subject::AfterAppend => (text::about_after_append, "two-errors"),
            Subject::LogDirFailed => (text::about_log_dir, "failed-log-dir"),
            Subject::OutOfRange => (text::about_out_of_range, "deleted-unread"),
            Subject::Truncated => (text::about_truncated, "uncommitted-tail"),
            Subject::ConsumerSawTruncation => (text::about_consumer_truncation, "unclean-election"),
            Subject::CommittedLost => (text::about_committed_lost, "unclean-election"),
            Subject::UncleanElection => (text::about_unclean, "unclean-election"),
        }
    }
}

/// What happened, in one sentence.
pub(super) fn event(message: &Message, lang: Lang) -> String {
    match message {
        Message::IsrShrank { from, to } => text::isr_shrank(lang, from, to),
        Message::IsrExpanded { from, to } => text::isr_expanded(lang, from, to),
        Message::IsrUpdated { isr, is_under_min: true } => text::isr_under_min(lang, isr),
        Message::IsrUpdated { isr, .. } => text::isr_updated(lang, isr),
        Message::IsrUpdateRejected => text::isr_rejected(lang),
        Message::Truncated { offset } => text::truncated(lang, offset),
        Message::TruncatedCommitted { offset, high_watermark } => {
            text::truncated_committed(lang, offset, high_watermark)
        }
        Message::TruncationRefused => text::truncation_refused(lang),
        Message::Fenced { brokers } => text::fenced(lang, brokers),
        Message::ControlledShutdown { broker } => text::shutdown(lang, broker),
        Message::Stopped { broker } => text::stopped(lang, broker),
        Message::LogDirFailed => text::log_dir(lang),
        Message::BecameLeader { epoch, offset, .. } => text::became_leader(lang, epoch, offset),
        Message::UncleanElection => text::unclean(lang),
        Message::NoLeader => text::no_leader(lang),
        Message::NotEnoughReplicas { isr: Some(isr), size: Some(size), min: Some(min) } => {
            text::not_enough_members(lang, size, isr, min)
        }
        Message::NotEnoughReplicas { size: Some(size), min: Some(min), .. } => {
            text::not_enough_size(lang, size, min)
        }
        Message::NotEnoughReplicas { .. } => text::not_enough(lang),
        Message::NotEnoughReplicasAfterAppend => text::after_append(lang),
        Message::LeaderChanged => text::leader_changed(lang),
        Message::NoProduceResponse => text::no_response(lang),
        Message::BatchExpired => text::expired(lang),
        Message::CommitRejected => text::commit_rejected(lang),
        Message::CommitFailed => text::commit_failed(lang),
        Message::PollTimeout => text::poll_timeout(lang),
        Message::ConsumerSawTruncation => text::consumer_truncation(lang),
        Message::OffsetOutOfRange => text::out_of_range(lang),
        Message::Routine | Message::BrokerLeaving => text::only_routine(lang),
    }
}
