//! The version of Kafka that a cluster runs. A rule elsewhere asks it for a row of [`Rule`], never for its number.

mod api_versions;
mod client;
mod finalized;
mod metadata_levels;
mod release;
mod replication;
mod rules;
mod tools;

use std::fmt;
use std::sync::LazyLock;

#[doc(hidden)]
pub use finalized::LevelError;
pub use release::{MetadataMode, Release};
pub use rules::Rule;

use crate::control::session::SESSION_TIMEOUT;
use crate::epoch_cache::AssignRule;
use crate::error::ErrorCode;
use crate::generation::{Generation, IsrChange, QuickRestart, Truncation};
use crate::group::assign::Assignor;
use crate::lag::Millis;

const RULE_BYTES: usize = Rule::ALL.len().div_ceil(8);

/// A release with its metadata mode and features, or a [`Generation`].
#[derive(Clone, Copy, PartialEq, Hash, Eq, PartialOrd, Ord)]
pub struct KafkaVersion {
    /// For a release, the nearest one.
    generation: Generation,
    /// An index of [`Release::ALL`].
    release: Option<u8>,
    /// One bit for each [`Rule`].
    rules: [u8; RULE_BYTES],
    /// By how many releases the finalized level is older than the release.
    levels_behind: u8,
    /// The index of the Java clients' release.
    client: u8,
}

/// Why there is no such version.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum VersionError {
    /// The release is not modelled.
    UnknownRelease(Release),
    /// The release can't run in this mode.
    UnsupportedMode(Release, MetadataMode),
    /// The release has no ELR.
    NoElr(Release),
    /// The release can't run at the finalized level.
    #[doc(hidden)]
    Level(LevelError),
}

impl Rule {
    /// The index of its byte, and its bit there.
    const fn position(self) -> (usize, u8) {
        (self as usize / 8, 1 << (self as usize % 8))
    }
}

/// The explorer converts a generation at every step, so these are computed once.
const GENERATIONS: [KafkaVersion; Generation::ALL.len()] = {
    let mut all = [KafkaVersion {
        rules: [0; _],
        generation: Generation::Hw,
        release: None,
        levels_behind: 0,
        client: 0,
    }; _];
    let mut index = 0;
    while index < all.len() * Rule::ALL.len() {
        let (generation, rule) = (Generation::ALL[index % all.len()], Rule::ALL[index / all.len()]);
        let version = KafkaVersion { generation, ..all[generation as usize] };
        all[generation as usize] = version.with_rule(rule, rule.is_assumed_by(generation));
        index += 1;
    }
    all
};

/// Each release with ZooKeeper and with KRaft, as if it supported both. Each use of a run's settings chooses a version, so
/// these are computed once.
static RELEASES: LazyLock<Vec<[KafkaVersion; 2]>> = LazyLock::new(|| {
    let version = |index: usize, mode| {
        let bare = KafkaVersion { release: Some(index as u8), ..Generation::Hw.into() };
        let with_rule = |version: KafkaVersion, rule: &Rule| {
            version.with_rule(*rule, rule.applies_to(Release::ALL[index], mode))
        };
        Rule::ALL.iter().fold(bare, with_rule).with_client(Release::LATEST)
    };
    let modes = [MetadataMode::ZooKeeper, MetadataMode::KRaft];
    (0..Release::ALL.len()).map(|index| modes.map(|mode| version(index, mode))).collect()
});

impl From<Generation> for KafkaVersion {
    #[inline]
    fn from(generation: Generation) -> KafkaVersion {
        GENERATIONS[generation as usize]
    }
}

impl KafkaVersion {
    /// A release with the newest Java clients that support it. Its mode and ELR default to those of a new cluster.
    ///
    /// # Errors
    /// If the release lacks the mode or ELR.
    pub fn new(
        release: Release,
        mode: Option<MetadataMode>,
        has_elr: Option<bool>,
    ) -> Result<KafkaVersion, VersionError> {
        let index = Release::ALL.iter().rposition(|known| *known == release);
        let index = index.ok_or(VersionError::UnknownRelease(release))?;
        let mode = mode.unwrap_or(release.default_mode());
        if !release.supports(mode) {
            return Err(VersionError::UnsupportedMode(release, mode));
        }
        let has_elr = has_elr.unwrap_or(Rule::EligibleLeaderReplicas.applies_to(release, mode));
        if has_elr && !release.supports_elr() {
            return Err(VersionError::NoElr(release));
        }
        let generation = Generation::of_release(release.0, release.1)[usize::from(has_elr)];
        let version = KafkaVersion { generation, ..RELEASES[index][mode as usize] };
        Ok(version.with_rule(Rule::EligibleLeaderReplicas, has_elr))
    }

    /// A new cluster of the newest release.
    #[must_use]
    pub fn latest() -> KafkaVersion {
        KafkaVersion::new(Release::LATEST, None, None).expect("a release supports its defaults")
    }

    /// A few versions that many clusters run, newest first.
    pub fn common() -> impl Iterator<Item = KafkaVersion> {
        let older = ["3.9", "3.9-zookeeper", "3.6", "3.6-zookeeper", "2.8"].into_iter();
        [KafkaVersion::latest()].into_iter().chain(older.filter_map(KafkaVersion::by_name))
    }

    /// The release that readers are shown in place of a generation.
    #[doc(hidden)]
    #[must_use]
    pub fn typical_of(generation: Generation) -> KafkaVersion {
        let version = match generation {
            Generation::Strict | Generation::Elr => {
                KafkaVersion::new(Release::LATEST, None, Some(generation.has_elr())).ok()
            }
            _ => KafkaVersion::by_name(generation.known_release()),
        };
        version.expect("each generation spans a release")
    }

    /// Every release in every mode, with and without ELR, oldest first.
    pub fn all_releases() -> impl Iterator<Item = KafkaVersion> {
        Release::ALL.iter().flat_map(|release| {
            let pairs =
                MetadataMode::ALL.into_iter().flat_map(|mode| [(mode, false), (mode, true)]);
            pairs.filter_map(|(mode, elr)| KafkaVersion::new(*release, Some(mode), Some(elr)).ok())
        })
    }

    /// Whether it has a rule.
    #[inline]
    #[must_use]
    pub fn has(self, rule: Rule) -> bool {
        let (byte, bit) = rule.position();
        self.rules[byte] & bit != 0
    }

    /// The same with one rule changed, to find out what that rule does. No release may behave like the result.
    #[must_use]
    pub const fn with_rule(mut self, rule: Rule, has_it: bool) -> KafkaVersion {
        let (byte, bit) = rule.position();
        self.rules[byte] = if has_it { self.rules[byte] | bit } else { self.rules[byte] & !bit };
        self
    }

    /// The rules that only one of two versions has.
    pub fn differences(self, other: KafkaVersion) -> impl Iterator<Item = Rule> {
        Rule::ALL.iter().copied().filter(move |rule| self.has(*rule) != other.has(*rule))
    }

    /// Its release; `None` for a generation.
    #[must_use]
    pub fn release(self) -> Option<Release> {
        self.release.map(|index| Release::ALL[usize::from(index)])
    }

    /// Its metadata mode.
    #[must_use]
    pub fn mode(self) -> MetadataMode {
        if self.uses_zookeeper() { MetadataMode::ZooKeeper } else { MetadataMode::KRaft }
    }

    /// The generation that it is, or that spans its release. The rules of the two can differ.
    #[must_use]
    pub fn generation(self) -> Generation {
        self.generation
    }

    /// Its name as one word: `3.6`, `3.6-zookeeper`, `4.0-elr`, `4.4-no-elr`, `4.4-finalized-3.9`, or that of a generation.
    #[must_use]
    pub fn name(self) -> String {
        let Some(release) = self.release() else { return self.generation.name().to_owned() };
        let name = match self.unusual_elr() {
            Some(true) => format!("{release}-elr"),
            Some(false) => format!("{release}-no-elr"),
            None if self.mode() == release.default_mode() => release.to_string(),
            None => format!("{release}-{}", self.mode().name()),
        };
        match self.older_level() {
            Some(level) => format!("{name}-finalized-{level}"),
            None => name,
        }
    }

    /// Reads a [`name`](Self::name). It may also state a default, or have a patch version.
    #[must_use]
    pub fn by_name(name: &str) -> Option<KafkaVersion> {
        let (name, level) = match name.split_once("-finalized-") {
            Some((name, level)) => (name, Some(Release::parse(level)?)),
            None => (name, None),
        };
        let (release, option) = name.split_once('-').unwrap_or((name, ""));
        let Some(release) = Release::parse(release) else {
            return Generation::by_name(name).filter(|_| level.is_none()).map(KafkaVersion::from);
        };
        let (mode, has_elr) = match option {
            "" => (None, None),
            "elr" => (None, Some(true)),
            "no-elr" => (None, Some(false)),
            _ => (Some(MetadataMode::ALL.into_iter().find(|mode| mode.name() == option)?), None),
        };
        let version = KafkaVersion::new(release, mode, has_elr).ok()?;
        level.map_or(Some(version), |level| version.with_finalized(level, has_elr).ok())
    }

    /// Whether it has ELR, unless that is the default of its finalized level.
    fn unusual_elr(self) -> Option<bool> {
        let by_default = Rule::EligibleLeaderReplicas.applies_to(self.finalized()?, self.mode());
        Some(self.has_elr()).filter(|has_elr| *has_elr != by_default)
    }

    /// Its name for a reader: `3.6 ZooKeeper`, or the releases of a generation.
    #[must_use]
    pub fn label(self) -> String {
        if self.release.is_some() {
            self.to_string()
        } else {
            self.generation.releases().to_owned()
        }
    }

    /// How followers find the offset to truncate to.
    #[inline]
    #[must_use]
    pub fn truncation(self) -> Truncation {
        if !self.has_epoch_cache() {
            Truncation::ToHighWatermark
        } else if self.truncates_on_fetch() {
            Truncation::OnFetch
        } else if self.names_epoch_of_end_offset() {
            Truncation::ByEpochAndEndOffset
        } else {
            Truncation::ByEpochEndOffset
        }
    }

    /// How the epoch cache treats entries that contradict it.
    #[inline]
    #[must_use]
    pub fn assign_rule(self) -> AssignRule {
        if self.writes_epoch_at_election() {
            AssignRule::ReplaceConflicting
        } else {
            AssignRule::OnlyGrowing
        }
    }

    /// How a leader changes the ISR.
    #[inline]
    #[must_use]
    pub fn isr_change(self) -> IsrChange {
        match (self.uses_zookeeper(), self.has_alter_partition()) {
            (true, false) => IsrChange::ZooKeeperWrite,
            (true, true) => IsrChange::ZooKeeperController,
            (false, _) => IsrChange::AlterPartition,
        }
    }

    /// What a restart looks like to a controller that comes to it late.
    #[must_use]
    pub fn quick_restart(self) -> QuickRestart {
        if self.has_broker_epochs() { QuickRestart::Noticed } else { QuickRestart::Unnoticed }
    }

    /// Kafka's name for an error.
    #[must_use]
    pub fn error_name(self, error: ErrorCode) -> &'static str {
        match error {
            ErrorCode::NotLeaderOrFollower if !self.has_not_leader_or_follower_error() => {
                "NOT_LEADER_FOR_PARTITION"
            }
            _ => error.name(),
        }
    }

    /// The exception that stands for an error in the Java client.
    #[doc(hidden)]
    #[must_use]
    pub fn exception_name(self, error: ErrorCode) -> &'static str {
        match error {
            ErrorCode::NotLeaderOrFollower if !self.has_not_leader_or_follower_error() => {
                "NotLeaderForPartitionException"
            }
            _ => error.exception(),
        }
    }

    /// The error for a record that fails validation.
    #[must_use]
    pub fn invalid_record_error(self) -> ErrorCode {
        if self.has_invalid_record_error() {
            ErrorCode::InvalidRecord
        } else {
            ErrorCode::CorruptMessage
        }
    }

    /// The closest assignor that exists.
    #[must_use]
    pub fn assignor(self, wanted: Assignor) -> Assignor {
        match wanted {
            _ if !self.has_sticky_assignor() => Assignor::Range,
            Assignor::CooperativeSticky if !self.has_cooperative_assignor() => Assignor::Sticky,
            _ => wanted,
        }
    }

    /// Default of `replica.lag.time.max.ms`.
    #[must_use]
    pub fn default_replica_lag_time(self) -> Millis {
        if self.has_long_replica_lag_time() { 30_000 } else { 10_000 }
    }

    /// Default of `zookeeper.session.timeout.ms`, or of `broker.session.timeout.ms` with KRaft.
    #[must_use]
    pub fn default_broker_session_timeout(self) -> Millis {
        match (self.uses_zookeeper(), self.has_long_zookeeper_session()) {
            (true, false) => 6_000,
            (true, true) => 18_000,
            (false, _) => SESSION_TIMEOUT,
        }
    }
}

/// `3.6 ZooKeeper`, `4.4 KRaft, no ELR`, `4.4 KRaft, finalized=3.9`, or the name of a generation. ELR is named where it is not the default.
impl fmt::Display for KafkaVersion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        let Some(release) = self.release() else { return self.generation.fmt(f) };
        let elr = match self.unusual_elr() {
            Some(true) => ", ELR",
            Some(false) => ", no ELR",
            None => "",
        };
        write!(f, "{release} {}{elr}", self.mode())?;
        self.older_level().map_or(Ok(()), |level| write!(f, ", finalized={level}"))
    }
}

impl fmt::Debug for KafkaVersion {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        fmt::Display::fmt(self, f)
    }
}

impl fmt::Display for VersionError {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        match self {
            VersionError::UnknownRelease(release) => write!(f, "Kafka {release} is not modelled"),
            VersionError::UnsupportedMode(release, MetadataMode::KRaft) => {
                write!(
                    f,
                    "Kafka {release} has no KRaft mode, which came with {}",
                    Release::FIRST_WITH_KRAFT
                )
            }
            VersionError::UnsupportedMode(release, MetadataMode::ZooKeeper) => {
                write!(
                    f,
                    "Kafka {release} has no ZooKeeper mode, which ended with {}",
                    Release::LAST_WITH_ZOOKEEPER
                )
            }
            VersionError::Level(error) => error.fmt(f),
            VersionError::NoElr(release) => {
                write!(f, "Kafka {release} has no ELR, which came with {}", Release::FIRST_WITH_ELR)
            }
        }
    }
}

impl std::error::Error for VersionError {}
