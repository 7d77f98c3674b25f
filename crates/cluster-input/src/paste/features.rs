//! Reads the finalized levels, from a snapshot or from `kafka-features.sh describe` (`FeatureCommand`).

use std::collections::BTreeMap;

use highwater_protocol::version::Release;

use super::inventory::{ClusterFact, Feature, Features};
use super::reader::Reader;
use crate::snapshot::ELR_FEATURE;

fn numbered(name: &str, level: i16) -> Option<Feature> {
    Some(match name {
        Features::METADATA => Feature::Metadata(Release::of_metadata_level(level)?),
        Features::KRAFT => Feature::Kraft(level),
        Features::GROUP => Feature::Group(level),
        Features::TRANSACTION => Feature::Transaction(level),
        ELR_FEATURE => Feature::Elr(level > 0),
        _ => return None,
    })
}

impl Reader {
    /// A broker leaves out the features at level 0, and with ZooKeeper has none.
    pub(super) fn snapshot_features(&mut self, levels: &BTreeMap<String, i16>) {
        let feature = |name: &str| numbered(name, levels.get(name).copied().unwrap_or(0));
        let metadata =
            feature(Features::METADATA).filter(|_| levels.contains_key(Features::METADATA));
        let of_kraft = [Features::KRAFT, Features::GROUP, Features::TRANSACTION]
            .into_iter()
            .filter(|_| metadata.is_some());
        for feature in of_kraft.chain([ELR_FEATURE]).filter_map(feature).chain(metadata) {
            self.add_cluster(ClusterFact::Feature(feature));
        }
    }

    pub(super) fn feature(&mut self, words: &[&str]) -> bool {
        let ["Feature:", name, columns @ ..] = words else { return false };
        // The tool prints a `metadata.version` that it has no name for as `UNKNOWN 33`.
        let value = |heading: &str| {
            let after = columns.iter().copied().skip_while(|word| *word != heading);
            after.skip(1).find(|word| *word != "UNKNOWN")
        };
        let (Some(max), Some(finalized)) =
            (value("SupportedMaxVersion:"), value("FinalizedVersionLevel:"))
        else {
            return false;
        };
        let mut feature = finalized.parse().ok().and_then(|level| numbered(name, level));
        if *name == Features::METADATA {
            let release = max.parse().ok().and_then(Release::of_metadata_level);
            self.add_cluster(ClusterFact::Version(
                release.map_or(max.to_owned(), |release| release.to_string()),
            ));
            feature = feature.or(release_in(finalized).map(Feature::Metadata));
        }
        if let Some(feature) = feature {
            self.add_cluster(ClusterFact::Feature(feature));
        }
        true
    }
}

/// The release in a name such as `3.5-IV2`.
fn release_in(name: &str) -> Option<Release> {
    let (major, minor) = name.split('-').next()?.split_once('.')?;
    Some(Release(major.parse().ok()?, minor.parse().ok()?))
}
