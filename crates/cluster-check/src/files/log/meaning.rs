//! What each log message means, what to check, and the scenario that plays it.

use highwater_cluster_input::paste::blocks::log::{Message, StrayCause};
use highwater_messages::{Lang, logs as text};

/// The messages that share an explanation, from the mildest to the most serious. `Harm::of_message` uses the order.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Subject {
    WrongBroker,
    ReassignedLog,
    IsrChanged,
    Election,
    CleanElection,
    ControlledShutdown,
    LeaderChanged,
    LogWithoutTopicId,
    ConnectionFailed,
    UnknownPartition,
    MetadataTimedOut,
    TooFewBrokers,
    IsrUpdateRejected,
    IsrShrank,
    RestartRefused,
    FetcherFailed,
    CommitFailed,
    LeftGroup,
    NoResponse,
    HeartbeatTimedOut,
    Fenced,
    StrayLog,
    MetadataTruncated,
    OutOfRange,
    Truncated,
    FatalError,
    MissingListener,
    NoMajority,
    OutOfOrderSequence,
    Expired,
    NoLeader,
    NotEnoughReplicas,
    AfterAppend,
    LogDirFailed,
    DiskFull,
    OutOfMemory,
    ConsumerSawTruncation,
    UncleanElection,
    CommittedLost,
    NamedAsLeader,
    TwoLeaders,
    ForgottenTopic,
    MetadataLost,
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
            Message::LogDirFailed | Message::AllLogDirsFailed => Subject::LogDirFailed,
            Message::DiskFull => Subject::DiskFull,
            Message::OutOfMemory => Subject::OutOfMemory,
            Message::BecameLeader { .. } => Subject::Election,
            Message::UncleanElection { .. } => Subject::UncleanElection,
            Message::NoLeader => Subject::NoLeader,
            Message::NotEnoughReplicas { .. } => Subject::NotEnoughReplicas,
            Message::NotEnoughReplicasAfterAppend => Subject::AfterAppend,
            Message::LeaderChanged => Subject::LeaderChanged,
            Message::NoProduceResponse | Message::NoResponse => Subject::NoResponse,
            Message::BatchExpired => Subject::Expired,
            Message::CommitRejected | Message::PollTimeout | Message::Rebalanced => {
                Subject::LeftGroup
            }
            Message::CommitFailed => Subject::CommitFailed,
            Message::ConsumerSawTruncation => Subject::ConsumerSawTruncation,
            Message::OffsetOutOfRange => Subject::OutOfRange,
            Message::WrongBroker => Subject::WrongBroker,
            Message::CleanElection { .. } => Subject::CleanElection,
            Message::ConnectionFailed { .. } | Message::BootstrapFailed => {
                Subject::ConnectionFailed
            }
            Message::UnknownPartition => Subject::UnknownPartition,
            Message::MetadataTimedOut => Subject::MetadataTimedOut,
            Message::TooFewBrokers => Subject::TooFewBrokers,
            Message::RestartRefused { .. } => Subject::RestartRefused,
            Message::FetcherFailed => Subject::FetcherFailed,
            Message::HeartbeatTimedOut => Subject::HeartbeatTimedOut,
            Message::FatalError => Subject::FatalError,
            Message::MissingListener => Subject::MissingListener,
            Message::NoMajority => Subject::NoMajority,
            Message::OutOfOrderSequence => Subject::OutOfOrderSequence,
            Message::MetadataTruncationRefused { .. }
            | Message::MetadataTruncated { is_committed: true, .. } => Subject::MetadataLost,
            Message::MetadataTruncated { .. } => Subject::MetadataTruncated,
            Message::NamedAsLeader { .. } => Subject::NamedAsLeader,
            Message::TwoLeaders { .. } => Subject::TwoLeaders,
            Message::StrayLog { cause, .. } => match cause {
                StrayCause::Reassigned => Subject::ReassignedLog,
                StrayCause::NoTopicId => Subject::LogWithoutTopicId,
                StrayCause::NotLogged | StrayCause::UnknownTopic => Subject::StrayLog,
                StrayCause::LostMetadata => Subject::ForgottenTopic,
            },
            Message::Routine
            | Message::BrokerLeaving
            | Message::BrokerStarting
            | Message::Started
            | Message::CoordinatorChanged
            | Message::LogCreated
            | Message::BecameFollower { .. }
            | Message::Truncating { .. } => return None,
        })
    }

    /// Whether it is logged for each failed attempt.
    pub(super) fn is_repeated(self) -> bool {
        use Subject as S;
        matches!(
            self,
            S::LeaderChanged
                | S::CommitFailed
                | S::NoResponse
                | S::Expired
                | S::NoLeader
                | S::NotEnoughReplicas
                | S::ConnectionFailed
                | S::HeartbeatTimedOut
                | S::MissingListener
                | S::UnknownPartition
                | S::MetadataTimedOut
                | S::TooFewBrokers
        )
    }

    /// Its meaning, whether records may be lost, and what to check next.
    pub(super) fn explain(self, lang: Lang) -> String {
        self.row().0(lang)
    }

    pub(super) fn scenario(self) -> Option<&'static str> {
        self.row().1
    }

    fn row(self) -> (fn(Lang) -> String, Option<&'static str>) {
        match self {
            Subject::IsrChanged => (text::about_isr_change, Some("isr-shrink-expand")),
            Subject::Election => (text::about_election, Some("replicas-and-failover")),
            Subject::ControlledShutdown => {
                (text::about_shutdown, Some("restart-outruns-replication"))
            }
            Subject::LeaderChanged => (text::about_leader_changed, Some("replicas-and-failover")),
            Subject::IsrUpdateRejected => (text::about_isr_rejected, Some("frozen-broker")),
            Subject::IsrShrank => (text::about_isr_shrank, Some("isr-shrink-expand")),
            Subject::CommitFailed => (text::about_commit_failed, Some("effect-and-commit")),
            Subject::LeftGroup => (text::about_left_group, Some("polled-too-late")),
            Subject::NoResponse => (text::about_no_response, Some("ack-lost")),
            Subject::Fenced => (text::about_fenced, Some("clean-failover")),
            Subject::Expired => (text::about_expired, Some("two-errors")),
            Subject::NoLeader => (text::about_no_leader, Some("wait-or-lose")),
            Subject::NotEnoughReplicas => (text::about_not_enough, Some("minimum-in-sync")),
            Subject::AfterAppend => (text::about_after_append, Some("two-errors")),
            Subject::LogDirFailed => (text::about_log_dir, Some("failed-log-dir")),
            Subject::DiskFull => (text::about_disk_full, Some("full-disk")),
            Subject::OutOfMemory => (text::about_out_of_memory, Some("frozen-broker")),
            Subject::OutOfRange => (text::about_out_of_range, Some("deleted-unread")),
            Subject::Truncated => (text::about_truncated, Some("uncommitted-tail")),
            Subject::ConsumerSawTruncation => {
                (text::about_consumer_truncation, Some("unclean-election"))
            }
            Subject::CommittedLost => (text::about_committed_lost, Some("unclean-election")),
            Subject::WrongBroker => (text::about_wrong_broker, None),
            Subject::CleanElection => (text::about_clean_election, Some("replicas-and-failover")),
            Subject::ConnectionFailed => {
                (text::about_connection_failed, Some("replicas-and-failover"))
            }
            Subject::MetadataTimedOut => (text::about_metadata_timeout, Some("topics-and-offsets")),
            Subject::UnknownPartition => {
                (text::about_unknown_partition, Some("topics-and-offsets"))
            }
            Subject::TooFewBrokers => (text::about_too_few_brokers, Some("placement-3x3")),
            Subject::RestartRefused => (text::about_restart_refused, Some("minimum-in-sync")),
            Subject::FetcherFailed => (text::about_fetcher_failed, Some("isr-shrink-expand")),
            Subject::HeartbeatTimedOut => {
                (text::about_heartbeat_timed_out, Some("isolated-leader"))
            }
            Subject::FatalError => (text::about_fatal_error, Some("replicas-and-failover")),
            Subject::MissingListener => (text::about_missing_listener, Some("wait-or-lose")),
            Subject::NoMajority => (text::about_no_majority, Some("quorum-majority")),
            Subject::OutOfOrderSequence => (text::about_out_of_order_sequence, Some("ack-lost")),
            Subject::UncleanElection => (text::about_unclean, Some("unclean-election")),
            Subject::ReassignedLog => (text::about_reassigned_log, None),
            Subject::LogWithoutTopicId => (text::about_log_without_topic_id, None),
            Subject::StrayLog => (text::about_stray_log, None),
            Subject::MetadataTruncated => (text::about_metadata_truncated, Some("quorum-majority")),
            Subject::NamedAsLeader => (text::about_named_as_leader, Some("emptied-nodes-together")),
            Subject::TwoLeaders => (text::about_two_leaders, Some("emptied-nodes-together")),
            Subject::ForgottenTopic => (text::about_forgotten_topic, None),
            Subject::MetadataLost => (text::about_metadata_lost, Some("emptied-nodes-together")),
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
        Message::AllLogDirsFailed => text::all_log_dirs(lang),
        Message::DiskFull => text::disk_full(lang),
        Message::OutOfMemory => text::out_of_memory(lang),
        Message::BecameLeader { epoch, offset, .. } => text::became_leader(lang, epoch, offset),
        Message::UncleanElection { .. } => text::unclean(lang),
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
        Message::WrongBroker => text::wrong_broker(lang),
        Message::CleanElection { leader, .. } => text::clean_election(lang, leader),
        Message::ConnectionFailed { node: Some(node) } => text::connection_failed(lang, node),
        Message::MetadataTimedOut => text::metadata_timeout(lang),
        Message::UnknownPartition => text::unknown_partition(lang),
        Message::TooFewBrokers => text::too_few_brokers(lang),
        Message::RestartRefused { broker } => text::restart_refused(lang, broker),
        Message::FetcherFailed => text::fetcher_failed(lang),
        Message::HeartbeatTimedOut => text::heartbeat_timed_out(lang),
        Message::FatalError => text::fatal_error(lang),
        Message::MissingListener => text::missing_listener(lang),
        Message::NoMajority => text::no_majority(lang),
        Message::OutOfOrderSequence => text::out_of_order_sequence(lang),
        Message::ConnectionFailed { node: None } | Message::BootstrapFailed => {
            text::no_connection(lang)
        }
        Message::NoResponse => text::request_failed(lang),
        Message::Rebalanced => text::rebalanced(lang),
        Message::MetadataTruncationRefused { offset, high_watermark } => {
            text::metadata_truncation_refused(lang, offset, high_watermark)
        }
        Message::MetadataTruncated { offset, is_committed: true } => {
            text::committed_metadata_truncated(lang, offset)
        }
        Message::MetadataTruncated { offset, .. } => text::metadata_truncated(lang, offset),
        Message::NamedAsLeader { node } => text::named_as_leader(lang, node),
        Message::TwoLeaders { epoch } => text::two_leaders(lang, epoch),
        Message::StrayLog { cause, directory } => stray_log(*cause, directory.as_deref(), lang),
        Message::Routine
        | Message::BrokerLeaving
        | Message::BrokerStarting
        | Message::Started
        | Message::CoordinatorChanged
        | Message::LogCreated
        | Message::BecameFollower { .. }
        | Message::Truncating { .. } => text::only_routine(lang),
    }
}

fn stray_log(cause: StrayCause, directory: Option<&str>, lang: Lang) -> String {
    let event = match cause {
        StrayCause::NotLogged => text::stray_log(lang),
        StrayCause::Reassigned => text::stray_reassigned(lang),
        StrayCause::NoTopicId => text::stray_without_topic_id(lang),
        StrayCause::UnknownTopic | StrayCause::LostMetadata => text::stray_unknown_topic(lang),
    };
    match directory {
        Some(path) => format!("{event} {}", text::stray_directory(lang, path)),
        None => event,
    }
}
