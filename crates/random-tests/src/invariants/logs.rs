//! The offsets and epochs of each replica.

use std::collections::BTreeMap;

use highwater_engine::broker::Process;
use highwater_engine::{Cluster, PartitionId, Stop};
use highwater_protocol::epoch_cache::AssignRule;
use highwater_protocol::generation::QuickRestart;
use highwater_protocol::{BrokerId, LeaderEpoch, Offset};

use crate::failure::{Checked, ensure};

#[derive(Default)]
pub(super) struct Logs {
    /// The last high watermark of each leader in each epoch.
    high_watermarks: BTreeMap<(PartitionId, BrokerId, LeaderEpoch), Offset>,
}

impl Logs {
    pub(super) fn check(&mut self, cluster: &Cluster) -> Checked {
        for broker in cluster.brokers() {
            for (partition, replica) in &broker.replicas {
                let (log, id) = (&replica.log, broker.id);
                let place = || format!("{} on {id:?}", cluster.config().partition_name(*partition));
                let offsets = [
                    log.start(),
                    cluster.last_stable(id, *partition),
                    log.high_watermark(),
                    log.end(),
                ];
                ensure!(
                    offsets.is_sorted(),
                    ValidLog,
                    "{}: start, LSO, HW and end are {offsets:?}",
                    place()
                );

                ensure!(
                    log.local_start() <= log.end(),
                    ValidLog,
                    "{}: the local log starts after its end",
                    place()
                );
                let epochs = log.epochs().entries();
                // Up to 2.0.0, an epoch whose records were all deleted stays beside the next one.
                let keeps_empty = cluster.kafka().assign_rule() == AssignRule::OnlyGrowing;
                let ascend = epochs.is_sorted_by(|a, b| {
                    a.epoch < b.epoch && (a.start < b.start || keeps_empty && a.start == b.start)
                });
                // The checkpoint outlives the records that a power cut takes, until the next start.
                let fit = broker.process == Process::Down(Stop::PowerCut)
                    || epochs.last().is_none_or(|last| last.start <= log.end());
                ensure!(ascend && fit, ValidLog, "{}: {epochs:?} up to {}", place(), log.end());

                let (Some(leadership), Some(epoch)) = (replica.leadership(), replica.leader_epoch)
                else {
                    continue;
                };
                let is_in_isr = leadership.isr.committed().contains(id);
                ensure!(is_in_isr, ValidLog, "{}: the leader is not in its ISR", place());
                let now = log.high_watermark();
                let before = self.high_watermarks.insert((*partition, id, epoch), now);
                // Before that, a leader that restarts quickly keeps its epoch and reads its checkpoint.
                ensure!(
                    cluster.kafka().quick_restart() == QuickRestart::Unnoticed
                        || before <= Some(now),
                    MonotonicHighWatermark,
                    "{}: the HW fell from {before:?} to {now}",
                    place()
                );
            }
        }
        Ok(())
    }
}
