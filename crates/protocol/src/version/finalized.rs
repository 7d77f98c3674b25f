//! The finalized level of a cluster: the release whose `metadata.version` and features it uses, or its
//! `inter.broker.protocol.version` with ZooKeeper. New binaries leave the level as it was.

use std::fmt;

use super::{KafkaVersion, MetadataMode, Release, Rule};
use crate::error::ErrorCode;
use crate::generation::Generation;

/// The rules of the features that a level enables by default, but that don't depend on `metadata.version`. Kafka can
/// enable them at any level. Source: `TransactionVersion`, `GroupVersion`.
const INDEPENDENT_FEATURES: &[Rule] = &[Rule::EpochPerTransaction, Rule::ConsumerProtocol];

/// The rules that need a `metadata.version`, or a feature that comes with one. Source: `EligibleLeaderReplicasVersion`,
/// `KRaftVersion`, `MetadataVersion`.
const KRAFT_RULES: &[Rule] = &[
    Rule::EligibleLeaderReplicas,
    Rule::DynamicQuorum,
    Rule::BrokerEpochInFetch,
    Rule::EpochStaysOnShrink,
    Rule::ReportLogDirFailure,
    Rule::LogDirReportTimeout,
    Rule::EarlyDirectoryReport,
];

/// The rules that need an `inter.broker.protocol.version`. Source: `MetadataVersion`, `ReplicaManager`, `KafkaApis`,
/// `ControllerChannelManager`.
const ZOOKEEPER_RULES: &[Rule] = &[
    Rule::LeaderEpochs,
    Rule::Transactions,
    Rule::TransactionLogDefaults,
    Rule::SurviveLogDirFailure,
    Rule::ReportLogDirFailure,
    Rule::EpochInResponse,
    Rule::FetchFencing,
    Rule::BrokerEpochs,
    Rule::StaticMembers,
    Rule::TruncateOnFetch,
    Rule::AlterPartition,
    Rule::HighWatermarkStaysOnShrink,
];

/// Why a cluster can't have a finalized level.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum LevelError {
    /// The version is a generation, which has no level.
    NoRelease,
    /// The binaries don't support the level. Source: `QuorumFeatures.reasonNotSupported`.
    Unsupported {
        /// The lowest level that the binaries support.
        lowest: Release,
        /// The release of the binaries, which is also their highest level.
        release: Release,
    },
    /// ELR depends on `metadata.version` 4.0-IV1. Source: `Feature.validateVersion`.
    TooLowForElr,
    /// The cluster already has this higher level. Source: `FeatureControlManager.updateFeature`.
    Downgrade(Release),
    /// The level is `inter.broker.protocol.version`, which a broker reads only when it starts.
    NeedsRestart,
}

#[doc(hidden)]
impl Release {
    /// `kafka-features.sh upgrade` takes `--release-version` from 4.0 on (KIP-1022).
    pub const FIRST_WITH_RELEASE_VERSION: Release = Release(4, 0);
    /// The first level at which a KRaft broker can have several log directories (KIP-858).
    pub const FIRST_WITH_KRAFT_JBOD: Release = Release(3, 7);
    /// The first level at which followers use version 11 of `ListOffsets` (KIP-1023).
    pub const FIRST_WITH_PENDING_UPLOAD_OFFSET: Release = Release(4, 2);

    /// The lowest level that the release supports. Source: `MetadataVersion.MINIMUM_VERSION` and `MINIMUM_KRAFT_VERSION`.
    #[must_use]
    pub fn lowest_level(self, mode: MetadataMode) -> Release {
        match mode {
            MetadataMode::ZooKeeper => Release::ALL[0],
            MetadataMode::KRaft if self >= Release(4, 0) => Release(3, 3),
            MetadataMode::KRaft => self.min(Release(3, 0)),
        }
    }
}

#[doc(hidden)]
impl Rule {
    /// The finalized level that enables the rule's feature by default, if the feature does not need that level.
    #[must_use]
    pub fn default_level(self, mode: MetadataMode) -> Option<Release> {
        if INDEPENDENT_FEATURES.contains(&self) {
            self.releases(mode).map(|(first, _)| first)
        } else {
            None
        }
    }

    /// The finalized level that the rule needs; `None` if the rule can apply at every level.
    #[must_use]
    pub fn required_level(self, mode: MetadataMode) -> Option<Release> {
        let rules = match mode {
            // The fetch version is one release older than the followers that use it.
            MetadataMode::ZooKeeper if self == Rule::TruncateOnFetch => return Some(Release(2, 7)),
            // The timeout waits for a report that is one release older.
            MetadataMode::KRaft if self == Rule::LogDirReportTimeout => return Some(Release(3, 7)),
            // Directory ids are two releases older than the early report.
            MetadataMode::KRaft if self == Rule::EarlyDirectoryReport => {
                return Some(Release(3, 7));
            }
            MetadataMode::ZooKeeper => ZOOKEEPER_RULES,
            MetadataMode::KRaft => KRAFT_RULES,
        };
        if rules.contains(&self) { self.releases(mode).map(|(first, _)| first) } else { None }
    }
}

#[doc(hidden)]
impl KafkaVersion {
    /// The finalized level, which defaults to the release; `None` for a generation.
    #[must_use]
    pub fn finalized(self) -> Option<Release> {
        self.release.map(|index| Release::ALL[usize::from(index - self.levels_behind)])
    }

    /// The finalized level, if it is lower than the release.
    #[must_use]
    pub fn older_level(self) -> Option<Release> {
        self.finalized().filter(|_| self.levels_behind > 0)
    }

    /// The same release and mode at a finalized level, with the default features of that level. `has_elr` overrides one of them.
    ///
    /// # Errors
    /// If the release does not support the level, or the level does not support ELR.
    pub fn with_finalized(
        self,
        level: Release,
        has_elr: Option<bool>,
    ) -> Result<KafkaVersion, LevelError> {
        let (release, mode) = (self.release().ok_or(LevelError::NoRelease)?, self.mode());
        let lowest = release.lowest_level(mode);
        let supported = Release::ALL.iter().filter(|known| (lowest..=release).contains(known));
        let levels_behind = supported.rev().position(|known| *known == level);
        let levels_behind = levels_behind.ok_or(LevelError::Unsupported { lowest, release })?;
        let has_elr = has_elr.unwrap_or(Rule::EligibleLeaderReplicas.applies_to(level, mode));
        let mut version = KafkaVersion::new(release, Some(mode), Some(has_elr))
            .ok()
            .filter(|_| !has_elr || level.supports_elr())
            .ok_or(LevelError::TooLowForElr)?;
        version.levels_behind = levels_behind as u8;
        version = version.with_client(self.client_release().unwrap_or(Release::LATEST));
        for rule in Rule::ALL {
            if rule
                .required_level(mode)
                .or(rule.default_level(mode))
                .is_some_and(|first| level < first)
            {
                version = version.with_rule(*rule, false);
            }
        }
        Ok(version.with_rule(Rule::EligibleLeaderReplicas, has_elr))
    }

    /// The version after `kafka-features.sh upgrade`, which raises every feature to the default of `level` and lowers
    /// none. The level defaults to the release. Source: `FeatureCommand.handleUpgradeOrDowngrade`.
    ///
    /// # Errors
    /// If a running cluster can't change to the level.
    pub fn finalize(self, level: Option<Release>) -> Result<KafkaVersion, LevelError> {
        // These two generations differ only in their features.
        if self.release.is_none() && level.is_none() && self.generation >= Generation::Strict {
            return Ok(Generation::Elr.into());
        }
        let (release, current) =
            self.release().zip(self.finalized()).ok_or(LevelError::NoRelease)?;
        if self.uses_zookeeper() || release < Release::FIRST_WITH_KRAFT_TOOLS {
            return Err(LevelError::NeedsRestart);
        }
        let level = level.unwrap_or(release);
        if level < current {
            return Err(LevelError::Downgrade(current));
        }
        self.with_finalized(level, self.has_elr().then_some(true))
    }

    /// Whether the release reports several log directories as an error at this level, because they need 3.7-IV2.
    /// `kafka-storage.sh format` fails in 3.7 and 3.8, and a broker that runs logs the error without stopping.
    /// Source: `KafkaConfig.validateWithMetadataVersion`, `MetadataVersionConfigValidator`.
    #[must_use]
    pub fn level_rejects_log_dirs(self, log_dirs: u8) -> bool {
        let first = Release::FIRST_WITH_KRAFT_JBOD;
        log_dirs > 1
            && !self.uses_zookeeper()
            && self.release() >= Some(first)
            && self.finalized() < Some(first)
    }

    /// Whether a follower can ask for the first offset that is not uploaded, as
    /// `follower.fetch.last.tiered.offset.enable` makes an empty follower do. That takes version 11 of `ListOffsets`. At
    /// a lower level the leader answers `UNSUPPORTED_VERSION`, and the follower tries again without an end.
    /// Source: `MetadataVersion.listOffsetRequestVersion`, `AbstractFetcherThread.handleOffsetsMovedToTieredStorage`.
    #[must_use]
    pub fn lists_pending_upload_offset(self) -> bool {
        self.finalized().is_none_or(|level| level >= Release::FIRST_WITH_PENDING_UPLOAD_OFFSET)
    }

    /// Whether finalizing to this version makes a static quorum dynamic. `kraft.version` can be upgraded from 4.1 on.
    /// Source: `LeaderState.maybeAppendUpgradedKRaftVersion`.
    #[must_use]
    pub fn upgrades_static_quorum(self) -> bool {
        self.changes_voters() && self.release() >= Some(Release(4, 1))
    }
}

impl LevelError {
    /// The controller's error code; `None` where there is no request that it could reject.
    #[must_use]
    pub fn code(self) -> Option<ErrorCode> {
        (!matches!(self, LevelError::NoRelease | LevelError::NeedsRestart))
            .then_some(ErrorCode::InvalidUpdateVersion)
    }
}

impl fmt::Display for LevelError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            LevelError::NoRelease => f.write_str("this generation has no finalized level"),
            LevelError::Unsupported { lowest, release } => write!(
                f,
                "Kafka {release} only supports the finalized levels {lowest} to {release}"
            ),
            LevelError::TooLowForElr => f.write_str("ELR depends on metadata.version 4.0 or later"),
            LevelError::Downgrade(level) => {
                write!(f, "finalizing can't downgrade metadata.version from {level}")
            }
            LevelError::NeedsRestart => {
                f.write_str("inter.broker.protocol.version can't be changed during a run")
            }
        }
    }
}
