//! What retention and compaction work with: segments and tombstones.

use std::collections::BTreeSet;
use std::rc::Rc;

use highwater_engine::table::SmallMap;
use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::BrokerId;

use crate::model::{LaneView, Scene};

fn lanes(scene: &Scene) -> impl Iterator<Item = &LaneView> {
    scene.brokers.iter().flat_map(|broker| &broker.lanes).map(AsRef::as_ref)
}

pub(super) fn segments(cluster: &Cluster, scene: &Scene) -> SmallMap<(u8, u16), Vec<u32>> {
    let of_lane = |lane: &LaneView| {
        let partition = PartitionId(lane.partition);
        cluster.config().partition(partition)?.0.retention.segment?;
        let bases = cluster.segment_bases(BrokerId(lane.broker), partition);
        Some(((lane.broker, lane.partition), bases.iter().map(|base| base.0).collect()))
    };
    lanes(scene).filter_map(of_lane).collect()
}

pub(super) fn tombstones(cluster: &Cluster, scene: &Scene) -> BTreeSet<Rc<str>> {
    let is_tombstone = |record| cluster.ledger().key_of(record).is_some_and(|key| key.is_tombstone);
    let records = lanes(scene).flat_map(|lane| super::records::present(cluster, lane));
    let mut names = BTreeSet::new();
    for (cell, _) in records.filter(|(_, record)| is_tombstone(*record)) {
        names.insert(Rc::clone(&cell.name));
    }
    names
}
