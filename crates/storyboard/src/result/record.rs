//! The record that a result names, and whether a picture shows it.

use std::collections::BTreeSet;
use std::rc::Rc;

use highwater_diagram::model::Fate;
use highwater_diagram::{SceneSnapshot, find_record};
use highwater_engine::fact::ElectedFrom;
use highwater_engine::ledger::BatchId;
use highwater_engine::{Cluster, Fact, PartitionId};
use highwater_protocol::sorting::InsertAll;
use highwater_scenario::Timeline;
use highwater_scenario::outcome::is_data;

use crate::write::{label, records};

/// A record in the picture of one run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MarkedRecord {
    /// Its name, which is the same in every run of a script.
    pub name: Rc<str>,
    /// Its partition.
    pub partition: PartitionId,
    /// Where it was appended.
    pub offset: u32,
    /// Whether it is lost at the end of the run.
    pub is_lost: bool,
}

impl MarkedRecord {
    /// The acknowledged record with this name, if the scene at a position shows it as it is at the end: lost or kept.
    pub(super) fn shown(run: &Timeline, position: usize, name: &str) -> Option<MarkedRecord> {
        let end = run.last();
        let (id, index) = end.ledger().batch_of(find_record(end, name)?)?;
        let batch = Some(end.ledger().batch(id)).filter(|batch| is_data(end, batch))?;
        let offset = batch.acked_append?.first.0 + index;
        let is_lost = end.is_lost(id, index);
        let scene = SceneSnapshot::around(&run.state_at(position), &[], Some(offset));
        let mut cells = scene.brokers.iter().flat_map(|it| &it.lanes).flat_map(|it| &it.cells);
        let fate = if is_lost { Fate::Lost } else { Fate::Here };
        let in_log =
            cells.find(|cell| *cell.name == *name && cell.fate == fate).map(|cell| &cell.name);
        // Once another record has its offset, a lost record is still in the producer's lane.
        let in_lane = scene
            .writes
            .records
            .iter()
            .find(|write| *write.name == *name && write.is_lost && is_lost && run.is_live());
        Some(MarkedRecord {
            name: Rc::clone(in_log.or(in_lane.map(|write| &write.name))?),
            partition: batch.partition,
            offset,
            is_lost,
        })
    }
}

/// The first record that a log has lost in one state, preferring one that is not lost in another.
pub(super) fn first_lost(state: &Cluster, other: &Cluster) -> Option<String> {
    let shared: BTreeSet<String> = lost(other).insert_all();
    lost(state).min_by_key(|name| shared.contains(name))
}

fn lost(state: &Cluster) -> impl Iterator<Item = String> {
    acknowledged(state).filter(|(id, index)| state.is_lost(*id, *index)).map(|it| label(state, it))
}

/// The records that were appended and acknowledged, each as its batch and its index in that.
fn acknowledged(state: &Cluster) -> impl Iterator<Item = (BatchId, u32)> {
    records(state).filter(|(id, _)| state.ledger().batch(*id).acked_append.is_some())
}

/// Whether the last known leader is elected with an empty log, although unclean election is off and another replica has records.
pub(super) fn elects_empty_leader(run: &Timeline) -> bool {
    run.events().any(|event| match event.fact {
        Fact::LeaderElected { partition, leader, from: ElectedFrom::LastKnownLeader, .. } => {
            let state = run.state_at(run.position_of(event.id).unwrap_or_default());
            let has_records =
                |id| state.replica(id, partition).is_some_and(|it| !it.log.entries().is_empty());
            !state.elects_uncleanly(partition)
                && !has_records(leader)
                && state.brokers().iter().any(|it| has_records(it.id))
        }
        _ => false,
    })
}
