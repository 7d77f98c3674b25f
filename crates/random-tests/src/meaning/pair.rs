//! What is said about a mirrored pair. Records are matched by name, and work is counted from the events.

use std::collections::{BTreeMap, BTreeSet};
use std::ops::RangeInclusive;

use highwater_assessment::Moment;
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::mirror::Site;
use highwater_engine::pair::{MirrorFate, MirrorState, Pair};
use highwater_engine::{Cluster, Fact, PartitionId};
use highwater_playground::pair::PairStatus;
use highwater_protocol::Offset;

use super::Report;
use super::state::{State, records};
use crate::topics::{is_compacted, is_outside_or_committed};

pub(super) fn check(report: &mut Report, moment: Moment<'_>) {
    let clusters = moment.timeline.clusters_at(moment.position);
    let Some(pair) = clusters.pair() else { return };
    let state = State(pair.source);
    if let Some(status) = PairStatus::of(&clusters, moment.timeline.shown()) {
        report.check(state, &status, status_holds(moment, pair, status));
    }
    if moment.timeline.shown() == Site::Target {
        return;
    }
    let (counts, copies, originals) = (pair.counts(), names(pair.target), names(pair.source));
    report.check(
        state,
        &("The records that the target lacks", counts),
        lacking(pair).contains(&(counts.missing + counts.lag)),
    );
    if !is_whole(pair.source) || !is_whole(pair.target) {
        return;
    }
    // The application's copies have the name of the record, with primes.
    let is_resent =
        |name: &str| copies.keys().any(|copy| copy != name && copy.replace('\'', "") == name);
    report.check(
        state,
        &("The duplicates", counts),
        counts.duplicated as usize
            == copies
                .iter()
                .filter(|(name, count)| !name.contains('\'') && (**count > 1 || is_resent(name)))
                .count(),
    );
    for record in pair.records() {
        let name = state.ledger().record_name(record.record);
        let (is_in_source, is_in_target) =
            (originals.contains_key(&name), copies.contains_key(&name));
        let holds = match record.fate {
            MirrorFate::Copied => is_in_target,
            MirrorFate::Pending | MirrorFate::Buffered | MirrorFate::NotRequired => !is_in_target,
            MirrorFate::Stranded | MirrorFate::Skipped => is_in_source && !is_in_target,
            MirrorFate::LostInSource | MirrorFate::DeletedInSource => {
                !is_in_source && !is_in_target
            }
            MirrorFate::LostInTarget => !is_in_target && !pair.target.lost_records().is_empty(),
        };
        report.check(state, &record, holds);
    }
    if let Some(done) = work(moment, pair) {
        report.check(
            state,
            &("The repeated records", counts),
            counts.repeated as usize == done.values().filter(|it| **it > 1).count(),
        );
        report.check(
            state,
            &("The skipped records", counts),
            counts.skipped as usize <= copies.keys().filter(|it| !done.contains_key(*it)).count(),
        );
    }
}

fn status_holds(moment: Moment<'_>, pair: Pair<'_>, status: PairStatus) -> bool {
    let last = |is_meant: &dyn Fn(&Fact) -> bool| {
        (1..=moment.position)
            .rev()
            .find(|at| moment.timeline.events_at(*at).iter().any(|it| is_meant(&it.fact)))
    };
    let is_stopped = || {
        last(&|it| *it == Fact::MirrorStarted)
            < last(&|it| matches!(it, Fact::MirrorStopped { .. }))
    };
    let is_cut = |cluster| {
        last(&|it| *it == Fact::MirrorLinkHealed { cluster })
            < last(&|it| *it == Fact::MirrorLinkCut { cluster })
    };
    match status {
        PairStatus::SourceDown => pair.source.brokers().iter().all(|it| !it.is_up()),
        PairStatus::ClientsLeft => {
            !pair.source.producer().is_up() && pair.source.members().iter().all(|it| !it.is_up)
        }
        PairStatus::Mirror(MirrorState::Stopped) => is_stopped(),
        PairStatus::Mirror(MirrorState::Disconnected(site)) => is_cut(site),
        PairStatus::Mirror(MirrorState::Copying | MirrorState::Waiting(_)) => {
            !is_stopped() && !Site::ALL.into_iter().any(is_cut)
        }
    }
}

/// How often the leaders' logs have each record.
pub(super) fn names(cluster: &Cluster) -> BTreeMap<String, u32> {
    let leaders = State(cluster).data_partitions().filter_map(|id| cluster.acting_leader(id));
    let stored = leaders.flat_map(|it| it.log.entries()).filter(|it| {
        State(cluster).batch_of(it.record).is_some_and(|it| State(cluster).is_data(it))
    });
    counted(stored.map(|it| cluster.ledger().record_name(it.record)))
}

fn counted(names: impl IntoIterator<Item = String>) -> BTreeMap<String, u32> {
    let mut counts = BTreeMap::new();
    names.into_iter().for_each(|it| *counts.entry(it).or_default() += 1);
    counts
}

/// Whether each partition has a leader, and that has deleted nothing.
fn is_whole(cluster: &Cluster) -> bool {
    State(cluster).data_partitions().all(|id| {
        !is_compacted(cluster, id)
            && cluster.acting_leader(id).is_some_and(|it| it.log.start() == Offset::ZERO)
    })
}

/// How many acknowledged records the target lacks. Unless its logs are whole, they only give an upper bound.
pub(super) fn lacking(pair: Pair<'_>) -> RangeInclusive<u32> {
    let (source, copies) = (State(pair.source), names(pair.target));
    let acknowledged = source
        .ledger()
        .batches()
        .filter(|(_, it)| source.is_data(it) && matches!(it.outcome, ProduceOutcome::Acked(_)));
    let required = acknowledged
        .flat_map(|(_, it)| records(it))
        .filter(|it| is_outside_or_committed(&source, *it));
    let count = required
        .filter(|it| !copies.contains_key(&source.ledger().record_name(*it)))
        .map(|record| source.ledger().records_in(record))
        .sum();
    if is_whole(pair.target) { count..=count } else { 0..=count }
}

/// How often each record was processed, if there is one group and its offsets still mean the same records.
fn work(moment: Moment<'_>, pair: Pair<'_>) -> Option<BTreeMap<String, u32>> {
    let mut done = Vec::new();
    for site in Site::ALL {
        let (run, cluster) = (moment.timeline.showing(site), pair.get(site));
        let mut read: BTreeSet<PartitionId> = BTreeSet::new();
        for event in (1..=moment.position).flat_map(|at| run.events_at(at)) {
            match event.fact {
                Fact::WorkDone { partition, offset, .. } => {
                    read.insert(partition);
                    done.push(
                        cluster.ledger().record_name(
                            cluster.acting_leader(partition)?.log.entry(offset)?.record,
                        ),
                    );
                }
                Fact::Removed { partition, .. } if read.contains(&partition) => return None,
                Fact::GroupAdded { .. }
                | Fact::EventRelayed { .. }
                | Fact::SnapshotLoaded { .. }
                | Fact::Broken(_) => return None,
                _ => {}
            }
        }
    }
    Some(counted(done))
}

/// Whether a topic of the target has the retention limits of its original.
pub(super) fn has_source_retention(pair: Pair<'_>, topic: &str) -> bool {
    let mut topics = pair.source.config().topics.iter().zip(&pair.target.config().topics);
    topics.any(|(original, copy)| *copy.name == *topic && original.retention == copy.retention)
}
