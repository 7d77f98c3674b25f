//! Reads remote storage and the other cluster of a pair.

use std::rc::Rc;

use highwater_engine::mirror::Site;
use highwater_engine::pair::{Clusters, MirroredRecord, Pair};
use highwater_engine::table::SmallMap;
use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::{Offset, RecordId};

use super::lane::is_lost;
use super::{TAIL, record_name, tail};
use crate::application::SceneSnapshot;
use crate::copies::{CopyRow, Holder, MirroredOffsets};
use crate::model::{Cell, Fate, Scene, Span};

fn cell(cluster: &Cluster, Offset(offset): Offset, record: RecordId, fate: Fate) -> Cell {
    Cell {
        offset,
        name: record_name(cluster, record),
        epoch: 0,
        committed: true,
        on_disk: true,
        fate,
        scar: false,
        fresh: false,
    }
}

/// The offsets at which the brokers have cells, and those past all their logs up to `end`.
fn spans(cluster: &Cluster, scene: &Scene, end: u32) -> Vec<Span> {
    let mut spans = tail::spans(cluster, &scene.partitions, &scene.focus, scene.pan);
    spans.push(Span { from: scene.span.to.max(end.saturating_sub(TAIL)), to: end });
    spans
}

fn contains(spans: &[Span], Offset(offset): Offset) -> bool {
    spans.iter().any(|it| (it.from..it.to).contains(&offset))
}

/// Where segments overlap, the newest is in front.
pub(super) fn remote_storage(cluster: &Cluster, scene: &Scene) -> Option<CopyRow> {
    let lane = |id: PartitionId| {
        let spans = spans(
            cluster,
            scene,
            cluster.remote_segments(id).map(|it| it.end().0).max().unwrap_or(0),
        );
        let entries =
            cluster.remote_segments(id).flat_map(|it| (it.base.0..).map(Offset).zip(&it.entries));
        let mut cells: SmallMap<Offset, Cell> = SmallMap::new();
        for (offset, entry) in entries.filter(|(offset, _)| contains(&spans, *offset)) {
            let fate = if is_lost(cluster, entry.record) { Fate::Lost } else { Fate::Here };
            let scar = fate == Fate::Here
                && cells.get(&offset).is_some_and(|it| it.scar || it.fate == Fate::Lost);
            cells.insert(
                offset,
                Cell { epoch: entry.epoch.0, scar, ..cell(cluster, offset, entry.record, fate) },
            );
        }
        (id.0, cells.values().cloned().collect())
    };
    cluster.config().has_tiered_topics().then(|| CopyRow {
        holder: Holder::RemoteStorage,
        is_down: cluster.is_remote_storage_down(),
        lanes: cluster.partitions().filter(|id| cluster.is_tiered(*id)).map(lane).collect(),
        covered: Vec::new(),
    })
}

impl SceneSnapshot {
    /// Adds the other cluster to the snapshot of one cluster of a pair.
    #[must_use]
    pub fn in_pair(mut self, clusters: &Clusters, shown: Site) -> SceneSnapshot {
        let Some(pair) = clusters.pair() else { return self };
        let (site, mut missing) = (shown.other(), pair.records());
        missing.retain(|it| it.fate.is_missing());
        let (other, ids) =
            (pair.get(site), || self.scene.partitions.iter().map(|it| PartitionId(it.id)));
        let first = ids().next().unwrap_or(PartitionId(0));
        let holder = Holder::Cluster {
            site,
            has_leader: ids().all(|id| other.acting_leader(id).is_some()),
            replicas: other.registration(first).map_or(0, |it| it.replicas.len()),
            min_isr: other.min_insync_replicas(first),
            mirror: pair.state(),
            backlog: pair.backlog(),
        };
        let mut covered = Vec::new();
        let lanes = ids()
            .map(|id| (id.0, cluster_cells(pair, site, id, &missing, &self.scene, &mut covered)))
            .collect();
        self.copies.push(CopyRow { holder, is_down: pair.is_down(site), lanes, covered });
        self.has_clients = clusters.active_site() == shown;
        match shown {
            Site::Target => self.with_mirrored_offsets(pair),
            Site::Source if self.has_clients => self,
            Site::Source => self.without_groups(),
        }
    }

    /// They take the place of a position until the group has one.
    fn with_mirrored_offsets(mut self, pair: Pair<'_>) -> SceneSnapshot {
        let Some(view) = self.scene.group.as_mut().map(Rc::make_mut) else { return self };
        for id in pair.target.groups().take(1).flat_map(|it| it.partitions()) {
            let target = pair.target.committed(id);
            if !self.has_clients
                || target.is_none()
                    && pair.target.reader_of(id).is_none()
                    && !pair.is_down(Site::Target)
            {
                view.lanes.retain(|it| it.partition != id.0);
                self.mirrored_offsets.insert(
                    id.0,
                    MirroredOffsets {
                        source: pair.source.committed(id),
                        checkpoint: pair.checkpoint(id),
                        target,
                    },
                );
            }
        }
        self
    }
}

/// A cluster's log, with each record that the target lacks at its offset in the source, or else in `covered`.
fn cluster_cells(
    pair: Pair<'_>,
    site: Site,
    id: PartitionId,
    missing: &[MirroredRecord],
    scene: &Scene,
    covered: &mut Vec<(u16, Cell)>,
) -> Vec<Cell> {
    let spans = spans(
        pair.get(site.other()),
        scene,
        pair.log(site, id).last().map_or(0, |(it, _)| it.0 + 1),
    );
    let shown = pair.log(site, id).filter(|(offset, _)| contains(&spans, *offset));
    let mut cells: SmallMap<Offset, Cell> = shown
        .map(|(offset, record)| (offset, cell(pair.get(site), offset, record, Fate::Here)))
        .collect();
    for record in missing.iter().filter(|it| it.partition == id) {
        let Some(offset) = record.source_offset.filter(|it| contains(&spans, *it)) else {
            continue;
        };
        let lost = cell(pair.source, offset, record.record, Fate::Lost);
        match cells.get_mut(&offset) {
            Some(other) if other.name != lost.name => {
                other.scar = true;
                covered.push((id.0, lost));
            }
            _ => _ = cells.insert(offset, lost),
        }
    }
    cells.values().cloned().collect()
}
