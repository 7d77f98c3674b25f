//! What a mirror promises while no cluster loses or deletes records. Copies are found by their names.

use std::collections::BTreeMap;

use highwater_engine::pair::Pair;
use highwater_engine::{Cluster, Event, Fact, PartitionId};
use highwater_protocol::Offset;
use highwater_scenario::outcome::user_partitions;

use crate::failure::{Checked, ensure};
use crate::topics::is_outside_or_committed;

/// The last offset of each record below the leader's last stable offset, apart from aborted ones.
fn committed(cluster: &Cluster, id: PartitionId) -> BTreeMap<String, Offset> {
    let Some(leader) = cluster.acting_leader(id) else { return BTreeMap::new() };
    let entries = leader.log.range(leader.log.start(), cluster.last_stable(leader.broker, id));
    let offsets = (leader.log.start().0..).map(Offset);
    entries
        .iter()
        .zip(offsets)
        .filter(|(it, _)| is_outside_or_committed(cluster, it.record))
        .map(|(it, offset)| (cluster.ledger().record_name(it.record), offset))
        .collect()
}

/// After repair the target has every record, and a group that starts at any translated offset gets all that it has not committed.
pub(crate) fn check_complete(pair: Pair<'_>, events: &[Event]) -> Checked {
    for id in user_partitions(pair.source) {
        let checkpoints = Vec::from_iter(events.iter().filter_map(|it| match it.fact {
            Fact::CheckpointEmitted { partition, source, target } if partition == id => {
                Some((source, target))
            }
            _ => None,
        }));
        let copies = committed(pair.target, id);
        for (name, offset) in committed(pair.source, id) {
            let copy = copies.get(&name);
            ensure!(copy.is_some(), Mirrored, "the target lacks {name}");
            let skipping = checkpoints
                .iter()
                .find(|(source, target)| *source <= offset && copy < Some(target));
            ensure!(skipping.is_none(), Mirrored, "the checkpoint {skipping:?} skips {name}");
        }
    }
    Ok(())
}
