//! The known exceptions: where a property is not required, and why.

use highwater_engine::Cluster;
use highwater_engine::group_status::GroupStatus;
use highwater_protocol::lag::Millis;
use highwater_protocol::producer_state::NumberedBatch;
use highwater_protocol::quorum::{ELECTION_TIMEOUT, Voter, VoterSet, is_majority};

/// Duplicates under idempotence: a producer that bumps its epoch renumbers its batches in flight, so a leader
/// that already has one of them appends it again.
pub(crate) fn is_renumbered(earlier: NumberedBatch, later: NumberedBatch) -> bool {
    earlier.epoch != later.epoch
}

/// The controller has elected the last known leader, although a reassignment has removed that replica since. The
/// model does not say how such a partition goes on.
pub(crate) fn has_leader_outside_replicas(cluster: &Cluster) -> bool {
    let mut partitions = cluster.partitions().filter_map(|id| cluster.registration(id));
    cluster.generation().has_elr()
        && partitions.any(|it| it.leader.is_some_and(|leader| !it.replicas.contains(&leader)))
}

/// Whether the controllers may stay without a leader, although all of them run and are connected.
pub(crate) fn quorum_cannot_recover(cluster: &Cluster) -> bool {
    let voters: Vec<&Voter> = cluster.voters().iter().map(|node| &node.voter).collect();
    cluster.active_controller().is_none()
        && (has_lost_majority(&voters) || has_unfinished_removal(&voters) || votes_may_tie(cluster))
}

/// A voter whose disk was replaced no longer votes, and only a leader could add it again.
fn has_lost_majority(voters: &[&Voter]) -> bool {
    voters.iter().any(|voter| {
        let intact = voters.iter().filter(|other| voter.voters.has(other.id, other.disk));
        !is_majority(intact.count(), voter.voters.ids())
    })
}

/// A controller that has its own removal in its log is never a candidate. If the others lack that record and need
/// its vote, it refuses them, because their logs are shorter.
fn has_unfinished_removal(voters: &[&Voter]) -> bool {
    voters.iter().filter(|voter| !voter.votes()).any(|removed| {
        let has_changed =
            removed.log.entries().iter().any(|it| VoterSet::named_by(it.record).is_some());
        has_changed && voters.iter().any(|other| other.voters.has(removed.id, removed.disk))
    })
}

/// Kafka draws election timeouts at random, and the model spaces them evenly. If a round trip is longer than
/// that space, candidates can split the vote in every epoch.
fn votes_may_tie(cluster: &Cluster) -> bool {
    let round_trip = 2 * cluster.config().timings.network_delay;
    round_trip * cluster.voters().len() as Millis >= ELECTION_TIMEOUT
}

/// Whether a group's settings may keep it from finishing, in Kafka too: its consumers exit whenever they are
/// started, or one poll takes longer than `max.poll.interval.ms` and is repeated for ever.
pub(crate) fn group_may_never_finish(cluster: &Cluster, group: GroupStatus<'_>) -> bool {
    let (config, poison) = (group.config(), group.config().poison.0);
    let ends = group.partitions().filter_map(|id| Some(cluster.acting_leader(id)?.log.end().0));
    let attempts = ends.map(|end| end + poison.retries).sum::<u32>();
    let is_too_slow = config.queue.is_none()
        && Millis::from(attempts + 1) * config.each >= config.max_poll_interval;
    is_too_slow || config.never_resets.0 || (poison.at.is_some() && !poison.is_put_aside)
}
