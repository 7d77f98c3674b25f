//! The versions of Kafka that the input allows.

use highwater_cluster_input::paste::inventory::ReleaseFacts;
use highwater_cluster_input::paste::{Hint, Paste};
use highwater_protocol::Generation::{self, Elr, Hw, Kip101, Kip279, Kip320, Strict};
use highwater_protocol::KafkaVersion;
use highwater_protocol::version::{MetadataMode, Release};

use super::{Error, Options};
use crate::shape::Layout;

/// The versions that the text and the options allow, oldest first, and ZooKeeper before KRaft.
pub(super) fn allowed(
    paste: &Paste,
    options: &Options,
    has_change: bool,
) -> Result<Vec<KafkaVersion>, Error> {
    if let Some(generation) = options.generation {
        return Ok(vec![generation.into()]);
    }
    let (stated, mode) = (paste.inventory.release(), typed_mode(options)?);
    let mut all = match &options.kafka {
        Some(version) => of_version(version).ok_or_else(|| Error::Version(version.clone()))?,
        None if options.elr == Some(true) && stated.releases.is_none() => releases_of(&[Elr]),
        None => in_text(paste, has_change),
    };
    // A restart or a change happens to the cluster as it is. Only a snapshot shows which minimums ELR would replace.
    let asks_for_preview = options.kafka.is_some()
        && options.elr == Some(true)
        && is_snapshot_without_elr(&stated)
        && !options.has_planned_change();
    if !asks_for_preview {
        all = at_finalized_level(all, &stated);
    }
    for elr in
        [options.elr, elr_in(paste, &stated).filter(|_| !asks_for_preview)].into_iter().flatten()
    {
        all.retain(|kafka| kafka.has_elr() == elr);
    }
    // A cluster that is being migrated shows both modes, so the input's mode rules out no release. A snapshot's mode does.
    let is_possible = |mode: &MetadataMode| {
        stated.is_from_snapshot || all.iter().any(|kafka| kafka.mode() == *mode)
    };
    if let Some(mode) = mode.or(stated.mode.filter(is_possible)) {
        all.retain(|kafka| kafka.mode() == mode);
    }
    if all.is_empty() { Err(Error::Contradiction) } else { Ok(all) }
}

/// The versions that the text allows.
fn in_text(paste: &Paste, has_change: bool) -> Vec<KafkaVersion> {
    let stated = paste.inventory.release();
    let mut all =
        named(&stated).unwrap_or_else(|| releases_of(by_format(paste, &stated, has_change)));
    // With ELR the last member leaves the ISR of an offline partition; without, it stays.
    let mut partitions = paste.topics.iter().flat_map(|topic| &topic.described.partitions);
    let keeps_isr =
        partitions.any(|partition| partition.leader.is_none() && !partition.isr.is_empty());
    if let Some(has_elr) = elr_in(paste, &stated).or(keeps_isr.then_some(false)) {
        all.retain(|kafka| kafka.has_elr() == has_elr);
    }
    let all = at_finalized_level(all, &stated);
    if all.is_empty() { releases_of(&[Elr]) } else { all }
}

/// Gives each KRaft version the input's `metadata.version`, or the nearest level that its release supports.
/// A version with ELR is dropped if that level is too low for ELR.
fn at_finalized_level(all: Vec<KafkaVersion>, stated: &ReleaseFacts) -> Vec<KafkaVersion> {
    let Some(level) = stated.features.metadata else { return all };
    let at_level = |kafka: KafkaVersion| match kafka.release() {
        Some(release) if !kafka.uses_zookeeper() => {
            let level = level.nearest().clamp(release.lowest_level(kafka.mode()), release);
            kafka.with_finalized(level, Some(kafka.has_elr())).ok()
        }
        _ => Some(kafka),
    };
    all.into_iter().filter_map(at_level).collect()
}

/// Whether the versions are those that a cluster without ELR will have once its upgrade is finalized.
pub(super) fn is_elr_preview(stated: &ReleaseFacts, versions: &[KafkaVersion]) -> bool {
    is_snapshot_without_elr(stated)
        && versions.iter().all(|kafka| kafka.has_elr() && kafka.release().is_some())
}

fn is_snapshot_without_elr(stated: &ReleaseFacts) -> bool {
    stated.is_from_snapshot && stated.elr == Some(false)
}

/// The versions that are considered without being named: all but those of KRaft before it was ready for production.
pub(super) fn in_production() -> impl Iterator<Item = KafkaVersion> {
    KafkaVersion::all_releases().filter(|kafka| {
        kafka.uses_zookeeper()
            || kafka.release().is_some_and(|it| it.default_mode() == kafka.mode())
    })
}

fn releases_of(generations: &[Generation]) -> Vec<KafkaVersion> {
    in_production().filter(|kafka| generations.contains(&kafka.generation())).collect()
}

/// The versions, in groups that have the same rules for a partition. The last of a group is simulated for all of it.
#[derive(Default)]
pub(super) struct Groups([Vec<Vec<KafkaVersion>>; 2]);

impl Groups {
    pub(super) fn new(all: &[KafkaVersion]) -> Groups {
        Groups([false, true].map(|has_reassignment| {
            let mut groups: Vec<Vec<KafkaVersion>> = Vec::new();
            for &kafka in all {
                let known =
                    groups.iter().position(|it| it[0].replicates_like(kafka, has_reassignment));
                let mut group = known.map(|index| groups.remove(index)).unwrap_or_default();
                group.push(kafka);
                groups.push(group);
            }
            groups
        }))
    }

    pub(super) fn of(&self, layout: &Layout) -> &[Vec<KafkaVersion>] {
        &self.0[usize::from(layout.has_reassignment())]
    }
}

/// The versions that a snapshot, a tool or a definition of the cluster names.
fn named(stated: &ReleaseFacts) -> Option<Vec<KafkaVersion>> {
    of_snapshot(stated).or_else(|| of_version(stated.version.as_deref()?))
}

pub(super) fn may_be_same_release(typed: &str, stated: &ReleaseFacts) -> bool {
    of_version(typed).zip(named(stated)).is_none_or(|(typed, named)| {
        typed.iter().any(|kafka| named.iter().any(|other| other.release() == kafka.release()))
    })
}

/// Whether the typed release has ZooKeeper, if the input shows that.
pub(super) fn may_use_mode(typed: &str, stated: &ReleaseFacts) -> bool {
    stated.mode != Some(MetadataMode::ZooKeeper)
        || of_version(typed).is_none_or(|all| all.iter().any(|kafka| kafka.uses_zookeeper()))
}

pub(super) fn typed_mode(options: &Options) -> Result<Option<MetadataMode>, Error> {
    match &options.metadata {
        Some(name) => mode_named(name).map(Some).ok_or_else(|| Error::Option(name.clone())),
        None => Ok(options
            .kafka
            .as_ref()
            .and_then(|version| mode_named(version.rsplit([' ', '-']).next()?))),
    }
}

fn of_snapshot(stated: &ReleaseFacts) -> Option<Vec<KafkaVersion>> {
    let releases = stated.releases.as_ref()?;
    let is_possible = |kafka: &KafkaVersion| {
        kafka.release().is_some_and(|it| releases.contains(&it))
            && stated.mode.is_none_or(|mode| kafka.mode() == mode)
    };
    Some(KafkaVersion::all_releases().filter(is_possible).collect())
        .filter(|all: &Vec<_>| !all.is_empty())
}

fn by_format(paste: &Paste, stated: &ReleaseFacts, has_change: bool) -> &'static [Generation] {
    let mut partitions = paste.topics.iter().flat_map(|topic| &topic.described.partitions);
    let has = |hint| stated.hints.contains(&hint);
    if partitions.any(|partition| partition.elr.is_some()) {
        &[Strict, Elr]
    } else if has(Hint::ElrUnsupported) {
        &[Kip320, Strict]
    } else if has(Hint::TopicId) {
        &[Kip320, Strict, Elr]
    } else {
        // An old tool may have described a new cluster, whose hazards arise only in a change.
        match (has(Hint::EarlyTool), has_change) {
            (true, true) => &Generation::ALL,
            (true, false) => &[Hw, Kip101, Kip279, Kip320],
            (false, false) if has(Hint::NoTopicId) => &[Kip320],
            (false, _) => &[Kip320, Strict, Elr],
        }
    }
}

fn elr_in(paste: &Paste, stated: &ReleaseFacts) -> Option<bool> {
    let mut partitions = paste.topics.iter().flat_map(|topic| &topic.described.partitions);
    let is_used = partitions.any(|partition| {
        let elr = partition.elr.as_ref();
        partition.last_known_elr.is_some()
            || elr.is_some_and(|elr| !elr.is_empty() || partition.isr.is_empty())
    });
    is_used.then_some(true).or(stated.elr)
}

fn mode_named(name: &str) -> Option<MetadataMode> {
    MetadataMode::ALL.into_iter().find(|mode| mode.name().eq_ignore_ascii_case(name))
}

/// `3.6`, `3.6.1` or `3.6-IV2`. Confluent Platform's 5 to 8 must not pass for future releases.
fn of_version(version: &str) -> Option<Vec<KafkaVersion>> {
    let mut parts = version.trim().trim_start_matches('v').split(['.', '-', ' ']);
    let major = parts.next()?.parse().ok().filter(|major| *major <= 4)?;
    let is_of_major = |kafka: &KafkaVersion| kafka.release().is_some_and(|it| it.0 == major);
    let release = match parts.next() {
        None | Some("x") if major == 4 => {
            return Some(in_production().filter(is_of_major).collect());
        }
        minor => Release(major, minor?.parse().ok()?).nearest(),
    };
    Some(KafkaVersion::all_releases().filter(|kafka| kafka.release() == Some(release)).collect())
}
