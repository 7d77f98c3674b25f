//! Why an application could not write at its rate.

use highwater_engine::{Fact, PartitionId};
use highwater_scenario::Timeline;

use super::{Decision, DecisionKind};

/// The first time that `send()` blocked during an outage.
pub(super) fn of_block(run: &Timeline, partition: PartitionId) -> Option<Decision> {
    run.events().find_map(|event| {
        let kind = match event.fact {
            Fact::BufferFull { .. } => DecisionKind::BufferFilled,
            Fact::SendAwaitsMetadata => DecisionKind::HadNoMetadata,
            _ => return None,
        };
        Some(Decision::new(kind, partition, run.position_of(event.id)?))
    })
}

/// The replica that has held the producers furthest below their rate: at the end, or else when they began to slow down.
pub(super) fn of_slowdown(run: &Timeline) -> Option<Decision> {
    let worst_at = |position| {
        let state = run.state_at(position);
        let slowdowns = state.traffic().slowdowns();
        Some((slowdowns.max_by_key(|slowdown| slowdown.offered - slowdown.rate)?, position))
    };
    let worst_start = || {
        let starts = run.events().filter_map(|event| match event.fact {
            Fact::ProducersSlowed { rate, offered, .. }
            | Fact::LeaderSaturated { rate, offered, .. } => Some((offered - rate, event.id)),
            _ => None,
        });
        run.position_of(starts.max()?.1)
    };
    let (slowdown, position) = worst_at(run.len()).or_else(|| worst_at(worst_start()?))?;
    let kind = if slowdown.is_leader {
        DecisionKind::SlowLeader(slowdown.broker)
    } else {
        DecisionKind::SlowFollower(slowdown.broker)
    };
    Some(Decision::new(kind, slowdown.partition, position))
}
