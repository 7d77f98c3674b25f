//! Ownership and offsets in consumer groups.

use std::collections::BTreeMap;

use highwater_engine::consumer::LogEdge;
use highwater_engine::group::CommitTime;
use highwater_engine::group_status::GroupStatus;
use highwater_engine::{Cluster, Event, Fact, PartitionId, Weight};
use highwater_protocol::Offset;

use super::Invariants;
use crate::failure::{Checked, ensure};
use crate::topics::is_compacted;

/// Whether a group has to process every committed record. Each replica compacts its own log, so a new leader
/// can have records that the group never saw.
pub(crate) fn is_at_least_once(
    run: &Invariants,
    cluster: &Cluster,
    group: GroupStatus<'_>,
) -> bool {
    let config = group.config();
    run.is_durable()
        && !is_compacted(cluster, config.topic)
        && !run.has_sought
        && config.commit() == CommitTime::After
        && (config.poison.is_put_aside || !config.poison.is_skipped)
        && config.reset == LogEdge::Earliest
}

/// The first committed record that a group has yet to process.
///
/// Records that a leader has deleted don't count. A follower learns the log start offset from its next fetch, so a
/// new leader can still have them. Source: `Partition.deleteRecordsOnLeader`, `DelayedDeleteRecords`.
pub(crate) fn first_undone(
    run: &Invariants,
    group: GroupStatus<'_>,
    id: PartitionId,
) -> Option<Offset> {
    let start = run.groups.log_starts.get(&id).copied().unwrap_or_default();
    group.undone(id).map(|(offset, _)| offset).find(|offset| start <= *offset)
}

#[derive(Default)]
pub(super) struct Groups {
    /// How many batches there were before this step.
    batches: u32,
    /// How many there were when each member last began to read a partition.
    starts: BTreeMap<(u8, PartitionId), u32>,
    /// The highest log start offset that a leader of each partition has had.
    log_starts: BTreeMap<PartitionId, Offset>,
}

impl Groups {
    /// Notes the events of a step.
    pub(super) fn note(&mut self, cluster: &Cluster, events: &[Event]) {
        for event in events {
            let (partition, start) = match event.fact {
                Fact::ReadsOn { member, partition, .. } => {
                    self.starts.insert((member, partition), self.batches);
                    continue;
                }
                Fact::RecordsDeleted { partition, to, .. } => (partition, to),
                // It may have deleted records as a follower.
                Fact::BecameLeader { partition, broker, .. }
                    if let Some(replica) = cluster.replica(broker, partition) =>
                {
                    (partition, replica.log.start())
                }
                _ => continue,
            };
            let highest = self.log_starts.entry(partition).or_default();
            *highest = start.max(*highest);
        }
        self.batches = cluster.ledger().batch_count();
    }

    /// Whether the commit in force was sent before the present reader began. It may have become visible only
    /// afterwards, and then the reader is behind it.
    fn is_inherited(&self, cluster: &Cluster, group: GroupStatus<'_>, id: PartitionId) -> bool {
        let reader = group.reader_of(id).map(|(member, _)| member.id.consumer);
        let Some(start) = reader.and_then(|member| self.starts.get(&(member, id))) else {
            return false;
        };
        let ledger = cluster.ledger();
        ledger.batches().take(*start as usize).any(|(_, batch)| {
            let commit = ledger.commit_in(batch.first);
            commit.is_some_and(|it| it.partition == id && Some(it.offset) == group.committed(id))
        })
    }
}

pub(super) fn check(run: &Invariants, cluster: &Cluster, events: &[Event]) -> Checked {
    for group in cluster.groups() {
        let running = group.members().filter(|member| member.is_up);
        let read = running
            .filter_map(|member| Some((member.generation?, &member.reading)))
            .flat_map(|(generation, reading)| reading.keys().map(move |id| (generation, *id)));
        ensure!(are_distinct(read), OneOwner, "two consumers of a generation read one partition");
        let assigned = group.state().members.iter().flat_map(|member| &member.assigned);
        ensure!(are_distinct(assigned), OneOwner, "a partition is assigned twice");

        // Finding the progress reads whole logs, and idle fetches do not change it.
        let has_changed = events.iter().any(|event| event.fact.weight() > Weight::Detail);
        if !has_changed || !is_at_least_once(run, cluster, group) {
            continue;
        }
        for id in group.partitions() {
            let Some(progress) = group.progress(id) else { continue };
            let committed = progress.committed.unwrap_or_default();
            let was_read =
                committed <= progress.position || run.groups.is_inherited(cluster, group, id);
            ensure!(was_read, AtLeastOnce, "committed before it was read: {progress:?}");
            let was_processed = first_undone(run, group, id).is_none_or(|at| committed <= at);
            ensure!(was_processed, AtLeastOnce, "committed before it was processed: {progress:?}");
        }
    }
    Ok(())
}

fn are_distinct<T: Ord>(items: impl Iterator<Item = T>) -> bool {
    let mut items: Vec<T> = items.collect();
    items.sort_unstable();
    items.is_sorted_by(|a, b| a < b)
}
