//! How the partitions of a run accept writes.

use highwater_engine::obstacle::Obstacle;
use highwater_engine::{Fact, PartitionId};
use highwater_protocol::produce::Acks;
use highwater_scenario::Timeline;
use highwater_scenario::outcome::user_partitions;

use crate::advice::OUTAGE_MS;

#[derive(Clone, Debug, Default)]
pub(super) struct Service {
    /// The partitions that accept none.
    pub(super) stopped: Vec<PartitionId>,
    /// How many partitions there are.
    pub(super) total: usize,
}

impl Service {
    pub(super) fn at(run: &Timeline, position: usize) -> Service {
        let state = run.state_at(position);
        let (served, stopped): (Vec<_>, Vec<_>) =
            user_partitions(&state).partition(|id| state.serves_producer(*id, run.acks()));
        Service { total: served.len() + stopped.len(), stopped }
    }
}

/// What becomes of the writes that a leader accepts while it is alone in the ISR.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OneCopy {
    Committed,
    /// The leader holds its high watermark back.
    Uncommitted,
    /// The script has no such write, but the leader would acknowledge one with `acks=all`.
    Possible,
}

impl OneCopy {
    /// That of the first such write of a run.
    pub(super) fn first(run: &Timeline) -> Option<OneCopy> {
        let start = run.state_at(0);
        let mut alone: Vec<PartitionId> = user_partitions(&start)
            .filter(|id| start.registration(*id).is_some_and(|it| it.isr.len() == 1))
            .collect();
        for event in run.events() {
            match &event.fact {
                Fact::IsrChanged { partition, to, .. } => {
                    alone.retain(|it| it != partition);
                    let is_alone = to.len() == 1 && !start.config().is_internal(*partition);
                    alone.extend(is_alone.then_some(partition));
                }
                Fact::Appended { partition, .. } if alone.contains(partition) => {
                    let state = run.state_at(run.position_of(event.id)?);
                    match state.obstacle(*partition, run.acks()) {
                        Some(Obstacle::HighWatermarkHeld { .. }) => {
                            return Some(OneCopy::Uncommitted);
                        }
                        None | Some(Obstacle::MinimumIgnored { .. }) => {
                            return Some(OneCopy::Committed);
                        }
                        Some(_) => {}
                    }
                }
                _ => {}
            }
        }
        (!run.is_live() && run.acks() == Acks::All && would_write_alone(run))
            .then_some(OneCopy::Possible)
    }
}

/// An outage counts whether or not a script writes meanwhile, so the risk that avoids it has to count as well.
fn would_write_alone(run: &Timeline) -> bool {
    let shrinks =
        run.events().filter(|it| matches!(&it.fact, Fact::IsrChanged { to, .. } if to.len() == 1));
    shrinks.map(|it| it.at + OUTAGE_MS).chain([0]).any(|time| {
        let state = run.state_at(run.position_at(time));
        user_partitions(&state).any(|id| {
            state.registration(id).is_some_and(|it| it.isr.len() == 1)
                && state.serves_producer(id, Acks::All)
        })
    })
}
