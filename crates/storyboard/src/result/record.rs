//! The record that a result names, and whether a picture shows it.

use std::rc::Rc;

use highwater_assessment::assessment::Measure;
use highwater_diagram::model::Fate;
use highwater_diagram::{SceneSnapshot, find_record};
use highwater_engine::fact::ElectedFrom;
use highwater_engine::{Fact, PartitionId};
use highwater_protocol::RecordId;
use highwater_scenario::Timeline;
use highwater_scenario::outcome::is_data;

use crate::write::{Write, lost_only_in, lost_records};

/// A record in the picture of one run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MarkedRecord {
    /// Its name in this run.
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
    pub(crate) fn shown(run: &Timeline, position: usize, name: &str) -> Option<MarkedRecord> {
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

/// The first record that a log has lost in a run, preferring one that another run does not lose.
pub(super) fn first_lost<'a>(run: &'a Timeline, other: &Timeline) -> Option<Write<'a>> {
    let ledger = run.last().ledger();
    let was_appended = |record: &RecordId| {
        ledger.batch_of(*record).is_some_and(|(id, _)| ledger.batch(id).acked_append.is_some())
    };
    let first = lost_records(run.last(), Measure::Lost).find(was_appended)?;
    let only_here = (!std::ptr::eq(run, other))
        .then(|| lost_only_in(run, other, Measure::Lost).find(was_appended));
    Write::of_record(run, only_here.flatten().unwrap_or(first))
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
