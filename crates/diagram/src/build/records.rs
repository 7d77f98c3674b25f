//! Reads the keys, ages and transactions of the records that a scene has.

use std::rc::Rc;

use highwater_engine::table::SmallMap;
use highwater_engine::transactions::{TransactionEnd, TransactionPart};
use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::{BrokerId, Offset, RecordId};

use super::clients::sent;
use super::lane::is_lost;
use super::{TAIL, record_name};
use crate::model::{Cell, Fate, LaneView, Scene};
use crate::records::{RecordProperties, TransactionState};

/// The records that a replica has, each with its cell.
pub(super) fn present<'a>(
    cluster: &'a Cluster,
    lane: &'a LaneView,
) -> impl Iterator<Item = (&'a Cell, RecordId)> {
    let replica = cluster.replica(BrokerId(lane.broker), PartitionId(lane.partition));
    let cells = lane.cells.iter().filter(|cell| cell.fate == Fate::Here);
    cells.filter_map(move |cell| Some((cell, replica?.log.entry(Offset(cell.offset))?.record)))
}

/// The transactional records, by name.
pub(super) fn transactions(
    cluster: &Cluster,
    scene: &Scene,
) -> SmallMap<Rc<str>, TransactionState> {
    let ledger = cluster.ledger();
    let lanes = scene.brokers.iter().flat_map(|broker| &broker.lanes);
    let state = |record| {
        if matches!(ledger.part_of(record), TransactionPart::Marker(..)) {
            return Some(TransactionState::Marker);
        }
        Some(match ledger.transaction_of(record)?.ended {
            None => TransactionState::Open,
            Some(TransactionEnd::Commit) => TransactionState::Committed,
            Some(TransactionEnd::Abort) => TransactionState::Aborted,
        })
    };
    let records =
        lanes.filter(|_| ledger.has_transactions()).flat_map(|lane| present(cluster, lane));
    records.filter_map(|(cell, record)| Some((Rc::clone(&cell.name), state(record)?))).collect()
}

/// The records of the leaders by partition and offset, with the latest that retention or compaction has deleted.
pub(super) fn properties(
    cluster: &Cluster,
    scene: &Scene,
) -> SmallMap<(u16, u32), RecordProperties> {
    let properties = |record| RecordProperties {
        name: record_name(cluster, record),
        key: cluster.ledger().key_of(record).map(|key| Rc::clone(&key.name)),
        age: cluster.record_age(record),
    };
    let mut all = SmallMap::new();
    for batch in sent(cluster).take(TAIL as usize) {
        let (Some(append), Some(leader)) =
            (batch.appends.last(), cluster.acting_leader(batch.partition))
        else {
            continue;
        };
        for index in 0..batch.count.min(TAIL) {
            let (offset, record) =
                (Offset(append.first.0 + index), RecordId(batch.first.0 + index));
            if offset < leader.log.end()
                && leader.log.entry(offset).is_none()
                && !is_lost(cluster, record)
            {
                all.insert((batch.partition.0, offset.0), properties(record));
            }
        }
    }
    for lane in scene.partitions.iter().filter_map(|partition| scene.leader(partition.id)) {
        for (cell, record) in present(cluster, lane) {
            all.insert((lane.partition, cell.offset), properties(record));
        }
    }
    all
}
