//! A crash of the leader during a write. A press of its button almost always falls between two writes.

use highwater_engine::{Cluster, Command, Fact, Stop};
use highwater_protocol::BrokerId;
use highwater_protocol::lag::Millis;
use highwater_scenario::{Action, Timeline};
use highwater_storyboard::faults::user_actions;

/// The leader's replication is delayed from so long before the append, so that no fetch is left waiting there.
const LEAD_MS: Millis = 560;
/// The leader crashes so long after the append, when its own ack has arrived.
const CRASH_MS: Millis = 90;

/// The leader that accepts the producer's traffic.
#[must_use]
pub fn leader_of_traffic(cluster: &Cluster) -> Option<BrokerId> {
    let flow = cluster
        .traffic()
        .running()
        .find(|flow| cluster.serves_producer(flow.partition, flow.acks))?;
    Some(cluster.acting_leader(flow.partition)?.broker)
}

/// The statements that follow a position. If the run has no further append, the leader crashes after the same delay.
pub(crate) fn crash_in_next_write(
    run: &Timeline,
    position: usize,
    leader: BrokerId,
) -> Vec<Action> {
    let earliest = run.time_at(position) + LEAD_MS;
    let is_next = |fact: &Fact| matches!(*fact, Fact::Appended { broker, batch, .. } if broker == leader && run.last().ledger().batch(batch).is_traffic());
    let append = run.events().find(|event| earliest < event.at && is_next(&event.fact));
    let crash = [
        Action::Command(Command::Slow(leader, LEAD_MS + CRASH_MS)),
        Action::Wait(LEAD_MS + CRASH_MS),
        Action::Command(Command::Stop(leader, Stop::Crash)),
        Action::Command(Command::Slow(leader, 0)),
    ];
    append.map(|append| Action::Wait(append.at - earliest)).into_iter().chain(crash).collect()
}

/// Whether the commands of a run's user are those of one such crash.
pub(crate) fn is_only_crash_in_write(run: &Timeline) -> bool {
    let commands = Vec::from_iter(user_actions(run).filter_map(|it| it.action.command()));
    matches!(commands[..], [Command::Slow(..), Command::Stop(_, Stop::Crash), Command::Slow(_, 0)])
}
