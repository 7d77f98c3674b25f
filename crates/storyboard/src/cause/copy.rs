//! How much a follower has to copy, and how fast it can.

use highwater_engine::Fact;
use highwater_scenario::Timeline;

use super::{Decision, DecisionKind};

/// The copies of the run that restores its replicas sooner and of the other run, if their sizes and rates explain that.
pub(super) fn of_change(better: &Timeline, worse: &Timeline) -> Option<[Decision; 2]> {
    let [(fast, short), (slow, long)] = [first_long_copy(better)?, first_long_copy(worse)?];
    (short.saturating_add(short / 4) < long).then_some([fast, slow])
}

/// The first copy during which a run skips time, and the seconds that it needs at its first rate.
fn first_long_copy(run: &Timeline) -> Option<(Decision, u64)> {
    let mut skips = run.events().filter(|event| matches!(event.fact, Fact::TimeSkipped { .. }));
    skips.find_map(|skip| {
        let position = run.position_of(skip.id)?.checked_sub(1)?;
        let mut copies = run.state_at(position).catch_ups();
        let slowest =
            *copies.iter().filter(|copy| !copy.is_in_sync).max_by_key(|copy| copy.backlog)?;
        copies.retain(|copy| copy.follower == slowest.follower);
        let size: u64 = copies.iter().map(|copy| copy.backlog).sum();
        let rate: u64 = copies.iter().map(|copy| copy.rate).sum();
        let write_rate: u64 = copies.iter().map(|copy| copy.write_rate).sum();
        let seconds = size.checked_div(rate.saturating_sub(write_rate)).unwrap_or(u64::MAX);
        let kind = DecisionKind::CopiedLog { broker: slowest.follower, size, rate };
        Some((Decision::new(kind, slowest.partition, position), seconds))
    })
}
