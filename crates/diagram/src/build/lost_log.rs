//! A replica whose disk has died, until its broker creates a new log.

use std::rc::Rc;

use highwater_engine::broker::Broker;
use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::RecordId;

use super::lane::membership;
use super::{TAIL, record_name};
use crate::model::{Cell, Fate, LaneView, PartitionView, RoleView};

/// Whether a broker has no log, although it is in the ISR or is still assigned the replica that it had.
pub(super) fn has_lost_log(cluster: &Cluster, home: &Broker, partition: &PartitionView) -> bool {
    let (ledger, id) = (cluster.ledger(), PartitionId(partition.id));
    home.replica(id).is_none()
        && (partition.isr.contains(&home.id.0)
            || partition.replicas.contains(&home.id.0) && ledger.has_deleted_log(home.id, id))
}

/// The empty replica, with the first of the lost records that this broker had appended as the leader.
pub(super) fn lane(cluster: &Cluster, home: &Broker, partition: &PartitionView) -> LaneView {
    let batches = cluster.ledger().batches().filter(|(_, it)| it.partition.0 == partition.id);
    let appended = batches.filter_map(|(id, batch)| {
        Some((id, batch, batch.acked_append.filter(|it| it.broker == home.id)?))
    });
    let cells = appended.flat_map(|(id, batch, append)| {
        (0..batch.count).filter(move |index| cluster.is_lost(id, *index)).map(move |index| Cell {
            offset: append.first.0 + index,
            name: record_name(cluster, RecordId(batch.first.0 + index)),
            epoch: append.epoch.0,
            committed: false,
            on_disk: false,
            fate: Fate::Lost,
            scar: false,
            fresh: false,
        })
    });
    LaneView {
        broker: home.id.0,
        partition: partition.id,
        name: Rc::clone(&partition.name),
        role: if home.has_process() { RoleView::Idle } else { RoleView::Down },
        membership: membership(home.id, partition),
        epoch: partition.epoch,
        first_epoch: partition.first_epoch,
        start: 0,
        leo: 0,
        hw: 0,
        disk: 0,
        leo_before: None,
        hw_before: None,
        runs: Vec::new(),
        cells: cells.take(TAIL as usize).collect(),
        ghosts: Vec::new(),
        epochs: cluster.kafka().has_epoch_cache().then(Vec::new),
        parked: Vec::new(),
    }
}
