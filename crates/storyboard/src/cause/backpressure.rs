//! Why an application could not write at its rate.

use highwater_engine::{Fact, PartitionId};
use highwater_protocol::keyless::Partitioner;
use highwater_protocol::produce::Acks;
use highwater_scenario::Timeline;

use super::{Decision, DecisionKind};

/// The first time that `send()` blocked during an outage, or that the application fell behind for its acks.
pub(super) fn of_block(run: &Timeline, partition: PartitionId) -> Option<Decision> {
    run.events().find_map(|event| {
        let kind = match event.fact {
            Fact::BufferFull { .. } => DecisionKind::BufferFilled,
            Fact::SendAwaitsAck => DecisionKind::AwaitedEachAck,
            Fact::SendAwaitsMetadata => DecisionKind::HadNoMetadata,
            _ => return None,
        };
        Some(Decision::new(kind, partition, run.position_of(event.id)?))
    })
}

/// What the producers of two releases have done differently in the same outage.
pub(super) fn of_changed_producer(
    runs: [&Timeline; 2],
    partition: PartitionId,
) -> Option<[Decision; 2]> {
    let releases = runs.map(|run| run.last().kafka());
    let blocks = runs.map(|run| {
        of_block(run, partition).filter(|block| block.kind == DecisionKind::HadNoMetadata)
    });
    if releases[0].rebootstraps_by_default() != releases[1].rebootstraps_by_default()
        && let Some(index) = blocks.iter().position(Option::is_some)
        && let (Some(block), None) = (&blocks[index], &blocks[1 - index])
    {
        let position = runs[1 - index].position_at(runs[index].time_at(block.position));
        let kept = Decision::new(DecisionKind::KeptMetadata, partition, position);
        return Some(if index == 0 { [block.clone(), kept] } else { [kept, block.clone()] });
    }
    let avoids = runs.map(|run| run.last().traffic().has_avoided_partition());
    let [first, second] = releases.map(Partitioner::of);
    if first == second || avoids != [true, false] {
        return None;
    }
    // Both runs are shown at the time when the worse one first fails or blocks.
    let is_harm = |fact: &Fact| {
        matches!(fact, Fact::BufferFull { .. } | Fact::Refused { .. } | Fact::Unknown { .. })
    };
    let time = runs[1].events().find(|event| is_harm(&event.fact))?.at;
    let kinds = [DecisionKind::KeylessAvoided, DecisionKind::KeylessStayed];
    Some([0, 1].map(|index| Decision::new(kinds[index], partition, runs[index].position_at(time))))
}

/// The replica that has held the producers furthest below their rate: at the end, or else when they began to slow down.
pub(super) fn of_slowdown(run: &Timeline) -> Option<Decision> {
    let worst_at = |position| Some((run.state_at(position).traffic().worst_slowdown()?, position));
    let worst_start = || {
        let starts = run.events().filter_map(|event| match event.fact {
            Fact::ProducersSlowed { rate, offered, .. }
            | Fact::ProducersLimited { rate, offered, .. }
            | Fact::LeaderSaturated { rate, offered, .. } => Some((offered - rate, event.id)),
            _ => None,
        });
        run.position_of(starts.max()?.1)
    };
    let (slowdown, position) = worst_at(run.len()).or_else(|| worst_at(worst_start()?))?;
    let kind = if slowdown.is_of_producers {
        DecisionKind::BatchesTooSmall
    } else if slowdown.is_leader {
        DecisionKind::SlowLeader(slowdown.broker)
    } else {
        DecisionKind::SlowFollower(slowdown.broker)
    };
    Some(Decision::new(kind, slowdown.partition, position))
}

/// A member of the ISR that has fallen behind writes with `acks=all`: at the end, or else before an ISR first changed.
pub(super) fn of_slow_follower(run: &Timeline) -> Option<Decision> {
    let at = |position| {
        let mut copies = run.state_at(position).catch_ups().into_iter();
        let slow = copies.find(|copy| copy.is_in_sync && copy.rate <= copy.write_rate)?;
        Some(Decision::new(DecisionKind::SlowFollower(slow.follower), slow.partition, position))
    };
    let change = run.events().find(|event| matches!(event.fact, Fact::IsrChangeProposed { .. }));
    at(run.len())
        .or_else(|| at(run.position_of(change?.id)?.checked_sub(1)?))
        .filter(|_| run.acks() == Acks::All)
}
