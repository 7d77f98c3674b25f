//! Kafka's releases: choosing one, and the rules that change between two.

use highwater_protocol::version::{LevelError, Rule};

use crate::compose::{said, text};
use crate::keys::Key;
use crate::lang::Lang;
pub use crate::messages::releases::*;

/// A rule that a version has, or no longer has.
#[must_use]
pub fn change(lang: Lang, which: Rule, has_it: bool) -> String {
    match which {
        _ if has_it => rule(lang, which).to_owned(),
        Rule::ZooKeeper => uses_kraft(lang),
        _ => no_longer(lang, rule(lang, which)),
    }
}

/// A rule in one sentence.
#[must_use]
pub fn rule(lang: Lang, rule: Rule) -> &'static str {
    let key = match rule {
        Rule::ZooKeeper => Key::VersionZooKeeper,
        Rule::EligibleLeaderReplicas => Key::VersionEligibleLeaderReplicas,
        Rule::UncleanByDefault => Key::VersionUncleanByDefault,
        Rule::UncleanSetting => Key::VersionUncleanSetting,
        Rule::UncleanWhenEnabled => Key::VersionUncleanWhenEnabled,
        Rule::UncleanTask => Key::VersionUncleanTask,
        Rule::UncleanRequest => Key::VersionUncleanRequest,
        Rule::PreferredTask => Key::VersionPreferredTask,
        Rule::BrokerEpochs => Key::VersionBrokerEpochs,
        Rule::FencingEndsSession => Key::VersionFencingEndsSession,
        Rule::LongZooKeeperSession => Key::VersionLongZooKeeperSession,
        Rule::CheckQuorum => Key::VersionCheckQuorum,
        Rule::FollowReplacedController => Key::VersionFollowReplacedController,
        Rule::ScanAfterHeartbeat => Key::VersionScanAfterHeartbeat,
        Rule::PreVote => Key::VersionPreVote,
        Rule::DynamicQuorum => Key::VersionDynamicQuorum,
        Rule::LeaderEpochs => Key::VersionLeaderEpochs,
        Rule::EpochInResponse => Key::VersionEpochInResponse,
        Rule::TruncateOnNewEpoch => Key::VersionTruncateOnNewEpoch,
        Rule::EpochAtElection => Key::VersionEpochAtElection,
        Rule::TruncateToShorterLeader => Key::VersionTruncateToShorterLeader,
        Rule::FetchFencing => Key::VersionFetchFencing,
        Rule::TruncateOnFetch => Key::VersionTruncateOnFetch,
        Rule::EqualEndIsInSync => Key::VersionEqualEndIsInSync,
        Rule::LongReplicaLagTime => Key::VersionLongReplicaLagTime,
        Rule::AlterPartition => Key::VersionAlterPartition,
        Rule::HighWatermarkStaysOnShrink => Key::VersionHighWatermarkStaysOnShrink,
        Rule::BrokerEpochInFetch => Key::VersionBrokerEpochInFetch,
        Rule::EpochStaysOnShrink => Key::VersionEpochStaysOnShrink,
        Rule::StrictMinIsr => Key::VersionStrictMinIsr,
        Rule::HighWatermarkStaysOnSettings => Key::VersionHighWatermarkStaysOnSettings,
        Rule::CappedMinIsr => Key::VersionCappedMinIsr,
        Rule::Reassignment => Key::VersionReassignment,
        Rule::CancelReassignment => Key::VersionCancelReassignment,
        Rule::ReassignInSteps => Key::VersionReassignInSteps,
        Rule::ReassignToLiveBrokers => Key::VersionReassignToLiveBrokers,
        Rule::PlaceOnLiveBrokers => Key::VersionPlaceOnLiveBrokers,
        Rule::ReplicaRequestTimeout => Key::VersionReplicaRequestTimeout,
        Rule::CompleteWithAllTargets => Key::VersionCompleteWithAllTargets,
        Rule::ShrinkWithAllTargets => Key::VersionShrinkWithAllTargets,
        Rule::Writeback => Key::VersionWriteback,
        Rule::MaxCompactionLag => Key::VersionMaxCompactionLag,
        Rule::SurviveLogDirFailure => Key::VersionSurviveLogDirFailure,
        Rule::ReportLogDirFailure => Key::VersionReportLogDirFailure,
        Rule::EarlyDirectoryReport => Key::VersionEarlyDirectoryReport,
        Rule::StickyPartitioner => Key::VersionStickyPartitioner,
        Rule::AdaptivePartitioner => Key::VersionAdaptivePartitioner,
        Rule::Rebootstrap => Key::VersionRebootstrap,
        Rule::RebootstrapByDefault => Key::VersionRebootstrapByDefault,
        Rule::LingerByDefault => Key::VersionLingerByDefault,
        Rule::LogDirReportTimeout => Key::VersionLogDirReportTimeout,
        Rule::LifecycleTimeouts => Key::VersionLifecycleTimeouts,
        Rule::OneRequestAtATime => Key::VersionOneRequestAtATime,
        Rule::Transactions => Key::VersionTransactions,
        Rule::TransactionLogDefaults => Key::VersionTransactionLogDefaults,
        Rule::FrequentTransactionCheck => Key::VersionFrequentTransactionCheck,
        Rule::VerifyTransactions => Key::VersionVerifyTransactions,
        Rule::EpochPerTransaction => Key::VersionEpochPerTransaction,
        Rule::OffsetsTopicNeedsReplicas => Key::VersionOffsetsTopicNeedsReplicas,
        Rule::OffsetsKeptForAWeek => Key::VersionOffsetsKeptForAWeek,
        Rule::OffsetsExpireWithGroup => Key::VersionOffsetsExpireWithGroup,
        Rule::SessionTimeoutLimits => Key::VersionSessionTimeoutLimits,
        Rule::StickyAssignor => Key::VersionStickyAssignor,
        Rule::StaticMembers => Key::VersionStaticMembers,
        Rule::CooperativeAssignor => Key::VersionCooperativeAssignor,
        Rule::ConsumerProtocol => Key::VersionConsumerProtocol,
        Rule::MonotonicOffsets => Key::VersionMonotonicOffsets,
        Rule::ValidatePositions => Key::VersionValidatePositions,
        Rule::FetchFromFollowers => Key::VersionFetchFromFollowers,
        Rule::DurableJavaProducer => Key::VersionDurableJavaProducer,
        Rule::InvalidRecordError => Key::VersionInvalidRecordError,
        Rule::NotLeaderOrFollowerError => Key::VersionNotLeaderOrFollowerError,
        Rule::TimeoutError => Key::VersionTimeoutError,
        Rule::ExponentialBackoff => Key::VersionExponentialBackoff,
        Rule::LeaderInErrors => Key::VersionLeaderInErrors,
        Rule::ValidateIdempotence => Key::VersionValidateIdempotence,
        Rule::CommitAfterReset => Key::VersionCommitAfterReset,
    };
    said(lang, key)
}

/// Why a cluster can't have a finalized level, as a clause.
pub(crate) fn level_error(lang: Lang, error: LevelError) -> String {
    match error {
        LevelError::NoRelease => text!(lang, LevelNoRelease),
        LevelError::Unsupported { lowest, release } => text!(
            lang,
            LevelUnsupported { release: &release.to_string(), lowest: &lowest.to_string() }
        ),
        LevelError::TooLowForElr => text!(lang, LevelTooLowForElr),
        LevelError::Downgrade(level) => text!(lang, LevelDowngrade { level: &level.to_string() }),
        LevelError::NeedsRestart => text!(lang, LevelNeedsRestart),
    }
}
