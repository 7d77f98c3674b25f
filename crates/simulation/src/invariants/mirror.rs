//! What a mirror promises while no cluster loses or deletes records. Copies are found by their names.

use std::collections::BTreeMap;

use highwater_engine::pair::Pair;
use highwater_engine::{Cluster, Fact, PartitionId};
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

/// A group that starts at a translated offset gets every record that it has not committed.
pub(crate) fn check_translation(pair: Pair<'_>, fact: &Fact) -> Checked {
    let Fact::CheckpointEmitted { partition, source, target } = *fact else { return Ok(()) };
    let copies = committed(pair.target, partition);
    // The copies of a record that the source has twice can't be told apart.
    let is_unique = |name: &str| {
        pair.source
            .duplicated_records(partition)
            .iter()
            .all(|it| pair.source.ledger().record_name(*it) != name)
    };
    for (name, offset) in committed(pair.source, partition) {
        let is_skipped = source <= offset
            && copies.get(&name).is_some_and(|it| *it < target)
            && is_unique(&name);
        ensure!(!is_skipped, Mirrored, "{source} is translated to {target}, which is after {name}");
    }
    Ok(())
}

pub(crate) fn check_complete(pair: Pair<'_>) -> Checked {
    for id in user_partitions(pair.source) {
        let copies = committed(pair.target, id);
        let lacking = committed(pair.source, id).into_keys().find(|it| !copies.contains_key(it));
        ensure!(lacking.is_none(), Mirrored, "the target lacks {lacking:?}");
    }
    Ok(())
}
