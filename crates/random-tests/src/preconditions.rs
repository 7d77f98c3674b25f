//! What Kafka itself needs in order to recover. Without it, convergence is not required.

use highwater_engine::Cluster;
use highwater_engine::group_status::GroupStatus;
use highwater_engine::reads::ReadLimit;
use highwater_protocol::lag::Millis;
use highwater_protocol::quorum::{Voter, VoterSet, is_majority};

/// Whether the controllers have a leader, or have to elect one once all of them run and are connected.
pub(crate) fn quorum_can_elect(cluster: &Cluster) -> bool {
    let voters: Vec<&Voter> = cluster.voters().iter().map(|node| &node.voter).collect();
    if needs_emptied_leader(&voters) {
        return false;
    }
    cluster.active_controller().is_some()
        || voters.iter().any(|candidate| can_win(candidate, &voters))
        || !(has_lost_majority(&voters) || has_unfinished_removal(&voters))
}

/// Whether a controller may be a candidate, and a majority of its voters have no newer log.
fn can_win(candidate: &Voter, voters: &[&Voter]) -> bool {
    let last = |voter: &Voter| (voter.log.entries().last().map(|it| it.epoch), voter.log.end());
    let grants = voters
        .iter()
        .filter(|it| candidate.voters.has(it.id, it.disk) && last(it) <= last(candidate));
    candidate.votes() && is_majority(grants.count(), candidate.voters.ids())
}

/// Of two voters, one still follows the other, which has forgotten that it led and exits at every start.
/// Source: `KafkaRaftClient.hasConsistentLeader`.
fn needs_emptied_leader(voters: &[&Voter]) -> bool {
    voters.iter().filter(|follower| follower.voters.ids().len() == 2).any(|follower| {
        voters
            .iter()
            .any(|leader| follower.leader == Some(leader.id) && leader.log.entries().is_empty())
    })
}

/// A voter whose disk was replaced no longer votes, and only a leader could add it again (KIP-853).
fn has_lost_majority(voters: &[&Voter]) -> bool {
    voters.iter().any(|voter| {
        let intact = voters.iter().filter(|other| voter.voters.has(other.id, other.disk));
        !is_majority(intact.count(), voter.voters.ids())
    })
}

/// A controller that has its own removal in its log is never a candidate. If the others lack that record and need
/// its vote, it refuses them, because their logs are shorter.
/// Source: `QuorumState.transitionToCandidate` and `transitionToProspective`, which reject an observer.
fn has_unfinished_removal(voters: &[&Voter]) -> bool {
    voters.iter().filter(|voter| !voter.votes()).any(|removed| {
        let has_changed =
            removed.log.entries().iter().any(|it| VoterSet::named_by(it.record).is_some());
        has_changed && voters.iter().any(|other| other.voters.has(removed.id, removed.disk))
    })
}

/// Whether a group's settings let it finish. They may not if its consumers can't join or exit whenever they are
/// started, or if one poll takes longer than `max.poll.interval.ms` and is repeated for ever.
pub(crate) fn group_can_finish(cluster: &Cluster, group: GroupStatus<'_>) -> bool {
    let (config, poison) = (group.config(), group.config().poison);
    let ends = group.partitions().filter_map(|id| Some(cluster.acting_leader(id)?.log.end().0));
    let attempts = ends.map(|end| end + poison.retries).sum::<u32>();
    let is_too_slow = config.queue.is_none()
        && Millis::from(attempts + 1) * config.each >= config.max_poll_interval
        || group.partitions().any(|id| group.read_limit(id) == Some(ReadLimit::PollInterval));
    let exits = config.never_resets || (poison.at.is_some() && !poison.is_put_aside);
    !is_too_slow && !exits && group.can_be_joined()
}
