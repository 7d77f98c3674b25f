//! Which replica a consumer with a `client.rack` reads from (KIP-392).

use crate::control::{Brokers, RackId};
use crate::ids::{BrokerId, Offset};
use crate::replica::Replica;

/// The follower that a leader sends a consumer to: the most caught-up ISR member in the consumer's rack whose log spans
/// its offset. `None` if there is none, or the leader is in that rack itself.
///
/// Source: `ReplicaManager.findPreferredReadReplica`, `RackAwareReplicaSelector`.
#[must_use]
pub fn preferred_read_replica(
    leader: &Replica,
    brokers: &Brokers,
    rack: RackId,
    offset: Offset,
) -> Option<BrokerId> {
    let is_in_rack = |id| brokers.get(id).is_some_and(|broker| broker.rack == Some(rack));
    let leadership = leader.leadership().filter(|_| !is_in_rack(leader.broker))?;
    let candidates = leadership.remotes.iter().filter(|remote| {
        is_in_rack(remote.id)
            && leadership.isr.committed().contains(remote.id)
            && remote.log_start.is_some_and(|start| start <= offset)
            && remote.log_end.is_some_and(|end| offset <= end)
    });
    candidates.max_by_key(|remote| remote.log_end).map(|remote| remote.id)
}
