//! Which replicas stay eligible, how long a failure goes unnoticed, and whether a controller can act at all.

use highwater_assessment::assessment::OUTAGE_MS;
use highwater_engine::event::ElectedFrom;
use highwater_engine::{Cluster, Event, Fact, PartitionId};
use highwater_protocol::control::PreviousShutdown;
use highwater_protocol::lag::Millis;
use highwater_protocol::quorum::is_majority;
use highwater_protocol::{BrokerId, BrokerSet};
use highwater_scenario::Timeline;

use super::{Decision, DecisionKind, Unclean, differ};
use crate::alignment::Alignment;
use crate::faults::is_lost_disk;
use crate::write::{Write, is_power_loss};

/// How a partition came to have its leader at a time, or why it has none. `None` while the first leader works.
pub(super) fn leadership(run: &Timeline, partition: PartitionId, time: Millis) -> Option<Decision> {
    let position = run.position_at(time);
    let state = run.state_at(position);
    if state.registration(partition)?.leader.is_none_or(|leader| !is_running(&state, leader)) {
        let mut kind = leaderless(&state, partition)?;
        if let DecisionKind::NotEligible { running } = kind {
            kind = removal_from_elr(run, partition, running, time).unwrap_or(kind);
        }
        return Some(Decision::new(kind, partition, position));
    }
    run.events().rev().filter(|event| event.at <= time).find_map(|event| {
        Some(Decision::new(of_event(event, partition)?, partition, run.position_of(event.id)?))
    })
}

/// The same once the controller has decided: at a time, or else at its next election or refusal of one.
pub(super) fn settled(
    run: &Timeline,
    id: PartitionId,
    time: Millis,
    candidate: BrokerSet,
) -> Option<Decision> {
    let later = run.events().filter(|event| {
        time <= event.at && (is_refusal(event, id) || of_event(event, id).is_some())
    });
    [time].into_iter().chain(later.take(2).map(|event| event.at)).find_map(|time| {
        let passed_over = || {
            let position = run.position_at(time);
            let state = run.state_at(position);
            let partition =
                state.registration(id).filter(|partition| partition.leader.is_none())?;
            let eligible = partition.leader_candidates(state.elects_uncleanly(id));
            // A broker that a reassignment has removed is no candidate, whether or not it was in sync.
            let others = candidate
                .minus(eligible)
                .iter()
                .filter(|broker| partition.replicas.contains(broker));
            let others = BrokerSet::from_iter(others);
            let kind = DecisionKind::NotElected(others.iter().next()?);
            Some(Decision::new(
                removal_from_elr(run, id, others, time).unwrap_or(kind),
                id,
                position,
            ))
        };
        let is_decided = |decision: &Decision| match decision.kind {
            DecisionKind::FailureUnnoticed(_) | DecisionKind::NoSuccessor(_) => false,
            DecisionKind::NotEligible { running } => !running.is_empty(),
            _ => true,
        };
        leadership(run, id, time).filter(is_decided).or_else(passed_over)
    })
}

/// Whether the controller can have looked for a leader in an event without finding one.
fn is_refusal(event: &Event, id: PartitionId) -> bool {
    matches!(event.fact, Fact::Unfenced { .. })
        || matches!(event.fact, Fact::WentOffline { partition, .. } if partition == id)
}

/// The first election for which the worse run has no candidate, however soon its script then starts one.
pub(super) fn of_changed_election(
    better: &Timeline,
    worse: &Timeline,
    id: PartitionId,
) -> Option<[Decision; 2]> {
    let alignment = Alignment::new(worse, better);
    worse.events().filter(|event| is_refusal(event, id)).find_map(|event| {
        let position = worse.position_of(event.id)?;
        let refusal @ DecisionKind::NotEligible { .. } = leaderless(&worse.state_at(position), id)?
        else {
            return None;
        };
        let time = alignment.in_other(event.at);
        let election = better
            .events()
            .find(|other| other.at.abs_diff(time) < OUTAGE_MS && of_event(other, id).is_some())?;
        let elected = Decision::new(of_event(election, id)?, id, better.position_of(election.id)?);
        differ([better, worse], [elected, Decision::new(refusal, id, position)])
    })
}

/// The decision of an event that elects a partition's leader.
pub(super) fn of_event(event: &Event, id: PartitionId) -> Option<DecisionKind> {
    let Fact::LeaderElected { partition, leader, from, .. } = event.fact else { return None };
    (partition == id).then_some(match from {
        ElectedFrom::Isr => DecisionKind::Elected(leader),
        ElectedFrom::Elr => DecisionKind::ElectedFromElr(leader),
        ElectedFrom::LastKnownLeader | ElectedFrom::AnyReplica => {
            DecisionKind::ElectedStale(leader)
        }
    })
}

/// Why the running replicas have left the ELR since the partition's last election.
fn removal_from_elr(
    run: &Timeline,
    id: PartitionId,
    running: BrokerSet,
    time: Millis,
) -> Option<DecisionKind> {
    let earlier = run.events().rev().skip_while(|event| event.at > time);
    earlier.take_while(|event| of_event(event, id).is_none()).find_map(|event| {
        let (kind, affected) = match event.fact {
            Fact::Registered { broker, previous: PreviousShutdown::Unclean, .. }
                if running == BrokerSet::of(broker) =>
            {
                (DecisionKind::IneligibleAfterUncleanShutdown(broker), BrokerSet::of(broker))
            }
            Fact::MinInsyncReplicasSet { .. } | Fact::ClusterMinIsrSet { .. } => {
                (DecisionKind::ElrCleared, running)
            }
            _ => return None,
        };
        let position = run.position_of(event.id)?;
        let candidates =
            |position| Some(run.state_at(position).registration(id)?.leader_candidates(false));
        let removed = candidates(position - 1)?.minus(candidates(position)?);
        removed.iter().any(|broker| affected.contains(broker)).then_some(kind)
    })
}

/// Why an election could choose a leader that lacked a record.
pub(super) fn without_record(
    write: &Write<'_>,
    election: &Decision,
    leader: BrokerId,
) -> DecisionKind {
    let run = write.run;
    if let DecisionKind::ElectedStale(_) = election.kind {
        let is_last_leader = |event: &Event| {
            matches!(event.fact, Fact::LeaderElected { from: ElectedFrom::LastKnownLeader, .. })
        };
        let reason = if run.events_at(election.position).iter().any(is_last_leader) {
            Unclean::LastLeader
        } else if run.state_at(election.position).elects_uncleanly(election.partition) {
            Unclean::Setting
        } else {
            Unclean::Operator
        };
        return DecisionKind::ElectedUncleanly(leader, reason);
    }
    let removals = write.removals().filter(|(broker, event)| {
        *broker == leader && run.position_of(event.id) <= Some(election.position)
    });
    let Some((_, removal)) = removals.last() else { return DecisionKind::ElectedWithout(leader) };
    let is_data_loss = is_power_loss(&removal.fact) || is_lost_disk(removal, run);
    match (election.kind, &removal.fact) {
        (DecisionKind::Elected(_), _) if is_lost_disk(removal, run) => {
            DecisionKind::ElectedWithNewDisk(leader)
        }
        (DecisionKind::Elected(_), _) if is_data_loss => {
            DecisionKind::ElectedAfterUncleanShutdown(leader)
        }
        (DecisionKind::ElectedFromElr(_), Fact::CopyDeleted { .. }) if !is_data_loss => {
            DecisionKind::ElectedAfterRemoval(leader)
        }
        _ => DecisionKind::ElectedWithout(leader),
    }
}

/// The log recovery of a partition's only candidate in a state.
pub(super) fn recovery(run: &Timeline, state: &Cluster, id: PartitionId) -> Option<DecisionKind> {
    let candidates = state.registration(id)?.leader_candidates(state.elects_uncleanly(id));
    run.events().find_map(|event| match event.fact {
        Fact::LogRecoveryStarted { broker, time, .. }
            if candidates == BrokerSet::of(broker)
                && is_running(state, broker)
                && (event.at..event.at + time).contains(&state.now()) =>
        {
            Some(DecisionKind::Recovering(broker))
        }
        _ => None,
    })
}

/// The expiry of a stopped broker's session that is nearest to a time.
pub(super) fn detection(
    run: &Timeline,
    partition: PartitionId,
    broker: BrokerId,
    time: Millis,
) -> Option<Decision> {
    let fencings = run
        .events()
        .filter(|event| matches!(event.fact, Fact::Fenced { broker: fenced } if fenced == broker));
    let position = run.position_of(fencings.min_by_key(|event| event.at.abs_diff(time))?.id)?;
    let state = run.state_at(position);
    let timeout = state.config().timings.session_timeout;
    Some(Decision::new(DecisionKind::SessionExpired { broker, timeout }, partition, position))
}

/// Whether the controllers have a leader. `None` without a quorum, and while a running majority has none.
pub(super) fn quorum(state: &Cluster) -> Option<DecisionKind> {
    let (running, voters) = state.running_voters()?;
    let total = voters.len();
    match (state.active_controller(), is_majority(running, voters)) {
        (Some(_), true) => Some(DecisionKind::Majority { running, total }),
        (None, false) => Some(DecisionKind::NoMajority { running, total }),
        _ => None,
    }
}

/// Why a partition has no running leader. `None` if it has one, or if only the controller holds up an election.
pub(crate) fn leaderless(state: &Cluster, id: PartitionId) -> Option<DecisionKind> {
    let partition = state.registration(id)?;
    let running: BrokerSet =
        partition.replicas.iter().copied().filter(|replica| is_running(state, *replica)).collect();
    let candidates = partition.leader_candidates(state.elects_uncleanly(id));
    let has_controller = state.voters().is_empty() || state.active_controller().is_some();
    match (partition.leader, running.iter().any(|replica| candidates.contains(replica))) {
        (Some(leader), _) if is_running(state, leader) || !has_controller => None,
        (Some(leader), true) => Some(DecisionKind::FailureUnnoticed(leader)),
        (Some(leader), false) => Some(DecisionKind::NoSuccessor(leader)),
        (None, true) => None,
        (None, false) => Some(DecisionKind::NotEligible { running }),
    }
}

fn is_running(state: &Cluster, id: BrokerId) -> bool {
    state.broker(id).is_some_and(|broker| broker.has_process())
}
