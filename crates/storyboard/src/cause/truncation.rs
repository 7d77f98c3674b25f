//! Where a follower truncates its log: too much, which loses a record, or too little, which lets the logs diverge.

use highwater_engine::event::RemovedBy;
use highwater_engine::verdict::Verdict;
use highwater_engine::{Event, Fact};
use highwater_protocol::follower::CutRule;
use highwater_protocol::{BrokerId, ErrorCode};
use highwater_scenario::Timeline;

use super::{Decision, DecisionKind};
use crate::write::Write;

pub(super) fn is_to_high_watermark(fact: &Fact) -> bool {
    use CutRule::{HighWatermarkForLackOfEpoch, OwnHighWatermark};
    matches!(
        fact,
        Fact::Removed { by: RemovedBy::Cut(OwnHighWatermark | HighWatermarkForLackOfEpoch), .. }
    )
}

/// The truncation by which the next leader came to lack a record.
pub(super) fn of_loss(lost: &Write<'_>) -> Option<Decision> {
    let verdict = lost.batch.lost_in?;
    let leader = lost.run.events_before(verdict).rev().find_map(|event| match event.fact {
        Fact::BecameLeader { partition, broker, .. } if partition == lost.batch.partition => {
            Some(broker)
        }
        _ => None,
    })?;
    let removals =
        lost.removals().filter(|(broker, event)| *broker == leader && event.id < verdict);
    let (_, removal) = removals.last().filter(|(_, event)| is_to_high_watermark(&event.fact))?;
    Decision::at(lost, removal, DecisionKind::TruncatedToHighWatermark(leader))
}

pub(super) fn of_changed_loss(kept: &Write<'_>, lost: &Write<'_>) -> Option<[Decision; 2]> {
    let truncation = of_loss(lost)?;
    let follower = truncation.kind.brokers().iter().next()?;
    let run = kept.run;
    if !run.last().kafka().has_epoch_cache()
        || kept.removals().any(|(broker, _)| broker == follower)
    {
        return None;
    }
    let has_record = |event: &&Event| {
        kept.offset_on(&run.state_at(run.position_at(event.at)), follower).is_some()
    };
    let mut role_changes = run.events().filter(|event| {
        matches!(event.fact, Fact::BecameFollower { broker, .. } | Fact::BecameLeader { broker, .. } if broker == follower)
    });
    let kept =
        Decision::at(kept, role_changes.find(has_record)?, DecisionKind::KeptByEpoch(follower))?;
    Some([kept, truncation])
}

/// The record that a follower has kept although its leader has another one at that offset.
pub(super) fn of_divergence(run: &Timeline) -> Option<Decision> {
    run.events().find_map(|event| {
        let Fact::Broken(Verdict::Diverged { partition, follower, offset, .. }) = event.fact else { return None };
        let state = run.state_at(run.position_of(event.id)?);
        let replica = state.replica(follower, partition)?;
        let write = Write::of_record(run, replica.log.entry(offset)?.record)?;
        // The follower has built on the record when it fetched the next one.
let fetch = run.events_before(event.id).rfind(|earlier| {
matches!(earlier.fact, Fact::Replicated { partition: id, broker, from, to } if (id, broker) == (partition, follower) && offset < from && from < to) });
let until = fetch.unwrap_or(event).id;
let last_known = run.events_before(until).rev().find_map(|earlier| match earlier.fact {
            Fact::BecameFollower { partition: id, broker, epoch, .. } if (id, broker) == (partition, follower) => Some(epoch),
            _ => None,
        });
        let has_missed_election = run.events_before(until).any(|earlier| {
            matches!(earlier.fact, Fact::LeaderElected { partition: id, epoch, .. } if id == partition && last_known < Some(epoch))
        });
        let kind = if has_missed_election && !state.kafka().fences_fetch() {
            DecisionKind::FetchedWithOldEpoch(follower)
        } else if state.kafka().has_epoch_cache() {
            DecisionKind::EpochCheckMissed(follower)
        } else {
            DecisionKind::KeptBelowHighWatermark(follower)
        };
        Decision::at(&write, event, kind)
    })
}

pub(super) fn of_changed_divergence(better: &Timeline, worse: &Timeline) -> Option<[Decision; 2]> {
    let kept = of_divergence(worse)?;
    let follower = kept.kind.brokers().iter().next()?;
    let write = Write::named(worse, kept.record.as_ref()?)?.in_run(better)?;
    let (_, removal) = write.removals().find(|(broker, event)| {
        *broker == follower && matches!(event.fact, Fact::Removed { by: RemovedBy::Cut(_), .. })
    })?;
    let kind = if is_to_high_watermark(&removal.fact) {
        DecisionKind::TruncatedToHighWatermark(follower)
    } else if kept.kind == DecisionKind::FetchedWithOldEpoch(follower)
        && was_fenced(better, follower, removal)
    {
        DecisionKind::TruncatedAfterFencing(follower)
    } else {
        DecisionKind::TruncatedToLeader(follower)
    };
    Some([Decision::at(&write, removal, kind)?, kept])
}

fn was_fenced(run: &Timeline, broker: BrokerId, before: &Event) -> bool {
    run.events_before(before.id).any(|event| {
        matches!(event.fact, Fact::FetchRefused { follower, error: ErrorCode::FencedLeaderEpoch, .. } if follower == broker)
    })
}
