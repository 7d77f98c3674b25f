//! What the sources say about the release, the metadata mode and the finalized levels. Typed options are left out.

use std::collections::BTreeSet;
use std::ops::RangeInclusive;

use highwater_protocol::version::{MetadataMode, Release};

use super::{ClusterFact, Hint, Inventory};

/// A finalized level that decides a rule.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Feature {
    /// The release of `metadata.version`. Only a KRaft cluster has one.
    Metadata(Release),
    Elr(bool),
    Kraft(i16),
    Group(i16),
    Transaction(i16),
}

/// The finalized levels apart from ELR. A level is `None` if the input does not show it.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Features {
    pub metadata: Option<Release>,
    pub kraft: Option<i16>,
    pub group: Option<i16>,
    pub transaction: Option<i16>,
}

impl Features {
    pub const METADATA: &str = "metadata.version";
    pub const KRAFT: &str = "kraft.version";
    pub const GROUP: &str = "group.version";
    pub const TRANSACTION: &str = "transaction.version";
}

#[derive(Clone, Default)]
pub struct ReleaseFacts {
    /// What a broker reports, or else what the cluster's definition asks for.
    pub version: Option<String>,
    /// The releases that the brokers' request versions allow.
    pub releases: Option<RangeInclusive<Release>>,
    /// The line that gives `releases`, or else `version`.
    pub line: Option<usize>,
    /// Where the metadata is. A cluster that is being migrated has a KRaft controller.
    pub mode: Option<MetadataMode>,
    /// The line that shows `mode`.
    pub mode_line: Option<usize>,
    /// Unknown if two sources disagree.
    pub elr: Option<bool>,
    pub features: Features,
    pub hints: BTreeSet<Hint>,
    pub is_from_snapshot: bool,
}

impl Inventory {
    #[must_use]
    pub fn release(&self) -> ReleaseFacts {
        let mut facts = ReleaseFacts {
            is_from_snapshot: self.snapshot_time().is_some(),
            ..ReleaseFacts::default()
        };
        let (mut reported, mut configured, mut range_line) = (None, None, None);
        let (mut kraft, mut zookeeper, mut has_voters) = (None, None, false);
        let (mut is_elr_on, mut is_elr_off) = (false, false);
        for entry in self.cluster.iter().filter(|entry| !self.is_typed(entry.line)) {
            let line = entry.line;
            match entry.fact {
                ClusterFact::Version(ref version) => reported = Some((line, version)),
                ClusterFact::ConfiguredVersion(ref version) => {
                    _ = configured.get_or_insert((line, version))
                }
                ClusterFact::Releases(ref range) => {
                    (facts.releases, range_line) = (Some(range.clone()), Some(line))
                }
                ClusterFact::Mode(MetadataMode::ZooKeeper) => zookeeper = Some(line),
                ClusterFact::Mode(MetadataMode::KRaft) => kraft = Some(line),
                ClusterFact::Quorum(ref quorum) if !quorum.voters.is_empty() => kraft = Some(line),
                ClusterFact::Format(hint) => _ = facts.hints.insert(hint),
                ClusterFact::Voters(_) => has_voters = true,
                ClusterFact::Feature(Feature::Metadata(level)) => {
                    (facts.features.metadata, kraft) = (Some(level), Some(line));
                }
                ClusterFact::Feature(Feature::Elr(true)) => is_elr_on = true,
                ClusterFact::Feature(Feature::Elr(false)) => is_elr_off = true,
                ClusterFact::Feature(Feature::Kraft(level)) => facts.features.kraft = Some(level),
                ClusterFact::Feature(Feature::Group(level)) => facts.features.group = Some(level),
                ClusterFact::Feature(Feature::Transaction(level)) => {
                    facts.features.transaction = Some(level)
                }
                _ => {}
            }
        }
        let version = reported.or(configured);
        facts.version = version.map(|(_, version)| version.clone());
        facts.line = range_line.or(version.map(|(line, _)| line));
        facts.elr = (is_elr_on != is_elr_off).then_some(is_elr_on);
        // During a migration, brokers that still use ZooKeeper are configured with voters.
        (facts.mode, facts.mode_line) = match (kraft, zookeeper) {
            (Some(_), _) => (Some(MetadataMode::KRaft), kraft),
            (None, Some(_)) if !has_voters => (Some(MetadataMode::ZooKeeper), zookeeper),
            (None, _) => (None, None),
        };
        facts
    }
}
