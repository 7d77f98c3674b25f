//! How the partitions of a run accept writes at a moment.

use highwater_engine::PartitionId;
use highwater_engine::obstacle::Obstacle;
use highwater_scenario::Timeline;
use highwater_scenario::outcome::user_partitions;

#[derive(Clone, Debug, Default)]
pub(super) struct Service {
    /// The partitions that accept none.
    pub(super) stopped: Vec<PartitionId>,
    /// How many partitions there are.
    pub(super) total: usize,
    /// Whether one accepts them on its leader alone.
    pub(super) has_one_copy: bool,
    /// Whether such a partition also holds its high watermark back.
    pub(super) is_uncommitted: bool,
}

impl Service {
    pub(super) fn at(run: &Timeline, position: usize) -> Service {
        let (state, acks) = (run.state_at(position), run.acks());
        let (served, stopped): (Vec<_>, Vec<_>) =
            user_partitions(&state).partition(|id| state.serves_producer(*id, acks));
        let mut alone = served
            .iter()
            .filter(|id| state.registration(**id).is_some_and(|it| it.isr.len() <= 1))
            .peekable();
        Service {
            total: served.len() + stopped.len(),
            stopped,
            has_one_copy: alone.peek().is_some(),
            is_uncommitted: alone.any(|id| {
                matches!(state.obstacle(*id, acks), Some(Obstacle::HighWatermarkHeld { .. }))
            }),
        }
    }
}
