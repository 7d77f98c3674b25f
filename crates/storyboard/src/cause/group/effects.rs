//! Why a group skipped a record, processed it twice, or processed it out of order.

use highwater_assessment::assessment::Measure;
use highwater_engine::application::Safeguard;
use highwater_engine::command::Stop;
use highwater_engine::consumer::LogEdge;
use highwater_engine::group::CommitTime;
use highwater_engine::group_status::GroupStatus;
use highwater_engine::verdict::Verdict;
use highwater_engine::{Event, Fact};
use highwater_protocol::group::MemberGone;
use highwater_protocol::{Offset, RecordId};
use highwater_scenario::Timeline;
use highwater_scenario::outcome::skipped_records;

use super::GroupDecision;
use super::parts::{repeated_part, skipped_part};
use super::reading::Reading;
use crate::cause::{Decision, DecisionKind, retry};
use crate::correspondence::Correspondence;

pub(in crate::cause) fn of_run(run: &Timeline, measure: Measure) -> Option<Decision> {
    let all = affected(run, measure);
    if all.is_empty() && measure == Measure::Reprocessed {
        return repeated_part(run);
    }
    if all.is_empty() && measure == Measure::Unprocessed {
        return skipped_part(run);
    }
    let decision = |index: usize| {
        let (group, record) = *all.get(index)?;
        explain(&Reading::of_record(run, group, record)?, measure)
    };
    // A new group can skip its first record at the start, and most of its records for another reason much later.
    match (decision(0), decision(all.len() / 2)) {
        (Some(first), Some(typical)) if first.kind.is_like(typical.kind) => Some(first),
        (first, typical) => typical.or(first),
    }
}

pub(in crate::cause) fn of_change(
    better: &Timeline,
    worse: &Timeline,
    measure: Measure,
) -> Option<[Decision; 2]> {
    let (shared, correspondence) = (affected(better, measure), Correspondence::new(worse, better));
    let (group, record) = affected(worse, measure).into_iter().find(|(group, record)| {
        let same = correspondence.of(*record);
        !shared.iter().any(|(other, id)| Some(*id) == same && other.name() == group.name())
    })?;
    let harmed = Reading::of_record(worse, group, record)?;
    let spared = harmed.in_run(better)?;
    let is_skip = |fact: &Fact| matches!(*fact, Fact::DuplicateSkipped { offset, .. } if offset == spared.offset);
    if measure == Measure::Reprocessed
        && let Some(skip) = spared.find(&is_skip)
    {
        return Some([
            spared.decided(skip, GroupDecision::SkippedByInbox)?,
            harmed.decided(harmed.processed(2)?, GroupDecision::AppliedAgain)?,
        ]);
    }
    let harmful = explain(&harmed, measure)?;
    if matches!(harmful.kind, DecisionKind::AppendedAgain { .. }) {
        return retry::of_changed_duplicate(better, worse);
    }
    Some([instead_of(&harmful, &spared, group)?, harmful])
}

/// The records that a measure counts, each with its group.
fn affected(run: &Timeline, measure: Measure) -> Vec<(GroupStatus<'_>, RecordId)> {
    let end = run.last();
    let mut all = Vec::new();
    for group in end.groups() {
        let mut records: Vec<RecordId> = match measure {
            Measure::Unprocessed => skipped_records(end),
            Measure::Reprocessed => {
                group.results().events().filter(|record| group.times_done(*record) > 1).collect()
            }
            Measure::DeadLettered => group.dead_letters().to_vec(),
            _ => run
                .events()
                .filter_map(overtaken)
                .map(|[record, _]| record)
                .filter(|record| group.has_applied(*record))
                .collect(),
        };
        if measure == Measure::Unprocessed {
            let backlog = group.committed_backlog();
            records.retain(|record| {
                let partition =
                    end.ledger().batch_of(*record).map(|(id, _)| end.ledger().batch(id).partition);
                group.partitions().any(|id| Some(id) == partition)
                    && group.has_to_process(*record)
                    && !backlog.contains(record)
            });
        }
        all.extend(records.into_iter().map(|record| (group, record)));
    }
    all
}

/// A record, and the later one with its key that was processed first.
fn overtaken(event: &Event) -> Option<[RecordId; 2]> {
    let Fact::Broken(Verdict::KeyOrderBroken { record, later, .. }) = event.fact else {
        return None;
    };
    Some([record, later])
}

fn explain(reading: &Reading<'_>, measure: Measure) -> Option<Decision> {
    match measure {
        Measure::Unprocessed => skipped(reading),
        Measure::Reprocessed => repeated(reading),
        Measure::DeadLettered => put_aside(reading),
        _ => reordered(reading),
    }
}

/// What a run with other settings did with the record, instead of a harmful decision.
pub(super) fn instead_of(
    harmful: &Decision,
    spared: &Reading<'_>,
    harmed_group: GroupStatus<'_>,
) -> Option<Decision> {
    let DecisionKind::Group(kind) = harmful.kind else { return None };
    let (config, other) = (spared.group.config(), harmed_group.config());
    match kind {
        GroupDecision::CommittedEarly(_) | GroupDecision::AutoCommitted(_)
            if config.commit() != other.commit() =>
        {
            let (member, done) = spared.processed(1)?;
            if spared.commit().is_some_and(|(_, commit)| commit.id < done.id) {
                return None;
            }
            spared.decided((member, done), GroupDecision::CommittedAfterProcessing)
        }
        GroupDecision::NotCommitted(_)
        | GroupDecision::CrashedBeforeCommit(_)
        | GroupDecision::PolledTooLate(_)
            if config.commit() != other.commit() =>
        {
            early_commit(spared).or_else(|| {
                spared.decided(
                    spared.commit().and(spared.processed(1))?,
                    GroupDecision::CommittedAfterProcessing,
                )
            })
        }
        GroupDecision::ResetToLatest
        | GroupDecision::NotReset(_)
        | GroupDecision::ResetAfterDeletion
            if config.reset == LogEdge::Earliest && !config.never_resets =>
        {
            let (_, poll) = spared.find(&|fact| spared.is_poll(fact))?;
            let reset = spared
                .events()
                .rfind(|(_, event)| event.id < poll.id && reset_to(spared, event).is_some())?;
            spared.decided(reset, |_| GroupDecision::ResetToEarliest)
        }
        GroupDecision::PolledTooLate(_) if spared.find(&is_late_poll).is_none() => {
            spared.decided(spared.commit()?, GroupDecision::CommittedInTime)
        }
        GroupDecision::NoMembers => {
            let poll = spared
                .find(&|fact| spared.is_poll(fact))
                .filter(|(member, _)| (other.consumers + 1..=config.consumers).contains(member))?;
            spared.decided(poll, GroupDecision::TookOver)
        }
        GroupDecision::AppliedLate(_) => {
            let discard = spared.find(&|fact| matches!(*fact, Fact::ResultDiscarded { offset, .. } if offset == spared.offset))?;
            spared.decided(discard, GroupDecision::DiscardedLate)
        }
        GroupDecision::DeadLettered(_) => exit(spared, spared.write.run.len()),
        GroupDecision::ExitedOnFailure(_) | GroupDecision::GaveUp(_) => {
            put_aside(&Reading::of_record(
                spared.write.run,
                spared.group,
                *spared.group.dead_letters().first()?,
            )?)
        }
        GroupDecision::WorkersSharedKey if keeps_key_order(spared.group) => {
            spared.decided(spared.processed(1)?, |_| GroupDecision::OneWorkerPerKey)
        }
        _ => None,
    }
}

pub(super) fn keeps_key_order(group: GroupStatus<'_>) -> bool {
    group.application().get(Safeguard::KeyOrder) == Some(true)
}

fn skipped(reading: &Reading<'_>) -> Option<Decision> {
    let (run, partition) = (reading.write.run, reading.write.batch.partition);
    if let Some(decision) = put_aside(reading).or_else(|| early_commit(reading)) {
        return Some(decision);
    }
    let reset = reading.find(&|fact| matches!(*fact, Fact::PositionReset { from, to, .. } if (from..to).contains(&reading.offset)));
    if let Some(reset) = reset
        && reading.group.config().reset == LogEdge::Latest
    {
        return reading.decided(reset, |_| GroupDecision::ResetAfterDeletion);
    }
    let deletion = run.events().find(|event| {
        matches!(event.fact, Fact::RecordsDeleted { partition: id, to, .. } if id == partition && to > reading.offset)
    });
    let mut while_stored = reading
        .events()
        .take_while(|(_, event)| deletion.is_none_or(|deletion| event.id < deletion.id));
    let passing = while_stored.find(|(_, event)| match event.fact {
        Fact::PositionUnknown { .. } => true,
        Fact::PositionSet { to, .. } | Fact::OffsetCommitted { offset: to, .. } => {
            to > reading.offset
        }
        _ => reset_to(reading, event) > Some(reading.offset),
    });
    match passing.map(|(_, event)| &event.fact) {
        Some(Fact::PositionUnknown { .. }) => reading.decided(passing?, GroupDecision::NotReset),
        Some(Fact::PositionSet { .. }) => reading.decided(passing?, GroupDecision::Sought),
        Some(Fact::OffsetCommitted { .. }) => None,
        Some(_) if reading.group.config().reset == LogEdge::Latest => {
            reading.decided(passing?, |_| GroupDecision::ResetToLatest)
        }
        _ => Some(reading.decided_at(run.position_of(deletion?.id)?, GroupDecision::DeletedUnread)),
    }
}

/// The offset that `auto.offset.reset` chooses in an event.
fn reset_to(reading: &Reading<'_>, event: &Event) -> Option<Offset> {
    let run = reading.write.run;
    match event.fact {
        Fact::PositionReset { from, to, .. } if from <= reading.offset => Some(to),
        Fact::ReadsOn { partition, from, .. } => {
            let state = run.state_at(run.position_of(event.id)?);
            state.group_named(reading.group.name())?.committed(partition).is_none().then_some(from)
        }
        _ => None,
    }
}

/// The commit past a record that the consumer had polled and not processed.
fn early_commit(reading: &Reading<'_>) -> Option<Decision> {
    let (member, commit) = reading.commit()?;
    let was_polled = reading.events().any(|(poller, poll)| {
        poller == member
            && poll.id < commit.id
            && reading.is_poll(&poll.fact)
            && reading.write.batch.appends.iter().all(|append| append.at <= poll.at)
    });
    if !was_polled || reading.processed(1).is_some_and(|(_, done)| done.id < commit.id) {
        return None;
    }
    match reading.group.config().commit() {
        CommitTime::Before => reading.decided((member, commit), GroupDecision::CommittedEarly),
        CommitTime::Auto => reading.decided((member, commit), GroupDecision::AutoCommitted),
        CommitTime::After => None,
    }
}

fn repeated(reading: &Reading<'_>) -> Option<Decision> {
    if reading.write.is_duplicated() {
        return retry::appended_again(&reading.write);
    }
    if let Some(decision) =
        retry::sent_by_application(reading.write.run, Some(reading.write.record()))
    {
        return Some(decision);
    }
    let (member, again) = reading.processed(2)?;
    let mut polls = reading.events().filter(|(_, event)| reading.is_poll(&event.fact));
    let ((first_member, first_poll), (_, second_poll)) = (polls.next()?, polls.next()?);
    let happened = |until: &Event, is_meant: &dyn Fn(&Fact) -> bool| {
        reading.events().any(|(id, event)| {
            id == first_member
                && (first_poll.id..until.id).contains(&event.id)
                && is_meant(&event.fact)
        })
    };
    let seek = reading.events().find(|(_, event)| {
        (first_poll.id..second_poll.id).contains(&event.id)
            && matches!(event.fact, Fact::PositionSet { to, .. } if to <= reading.offset)
    });
    if let Some(seek) = seek {
        return reading.decided(seek, GroupDecision::Sought);
    }
    let run = reading.write.run;
    if let Some(exit) = exit(reading, run.position_of(second_poll.id)?)
        && exit.kind == DecisionKind::Group(GroupDecision::ExitedOnFailure(first_member))
    {
        return Some(exit);
    }
    let expiry = run.events().find(|event| {
        (first_poll.id..second_poll.id).contains(&event.id)
            && matches!(event.fact, Fact::OffsetExpired { partition, .. } if partition == reading.write.batch.partition)
    });
    if let Some(expiry) = expiry {
        return reading.decided((member, expiry), |_| GroupDecision::OffsetExpired);
    }
    let (first_done_by, _) = reading.processed(1)?;
    let kind = if happened(second_poll, &|fact| {
        matches!(fact, Fact::PositionSet { .. } | Fact::PositionReset { .. })
    }) || reading.commit().is_some_and(|(_, commit)| commit.id < second_poll.id)
    {
        return None;
    } else if happened(second_poll, &is_late_poll) {
        GroupDecision::PolledTooLate
    } else if member == first_member
        && first_done_by != member
        && happened(again, &|fact| {
            matches!(fact, Fact::PartitionLost { .. } | Fact::PartitionRevoked { .. })
        })
    {
        GroupDecision::AppliedLate
    } else if happened(second_poll, &|fact| {
        matches!(fact, Fact::MemberStopped { how: Stop::Crash | Stop::PowerCut, .. })
    }) {
        GroupDecision::CrashedBeforeCommit
    } else {
        GroupDecision::NotCommitted
    };
    reading.decided((first_member, again), kind)
}

pub(super) fn is_late_poll(fact: &Fact) -> bool {
    matches!(fact, Fact::MemberGone { why: MemberGone::PolledTooLate, .. })
}

fn put_aside(reading: &Reading<'_>) -> Option<Decision> {
    let event = reading
        .find(&|fact| matches!(*fact, Fact::PutAside { offset, .. } if offset == reading.offset))?;
    let is_skipped = matches!(event.1.fact, Fact::PutAside { is_skipped: true, .. });
    reading.decided(
        event,
        if is_skipped { GroupDecision::GaveUp } else { GroupDecision::DeadLettered },
    )
}

/// Why the last consumer that stopped before a position did so by itself.
pub(super) fn exit(reading: &Reading<'_>, until: usize) -> Option<Decision> {
    let run = reading.write.run;
    let (member, stop) = reading.events().rfind(|(_, event)| {
        matches!(
            event.fact,
            Fact::MemberStopped { .. } | Fact::PositionUnknown { .. } | Fact::WorkFailed { .. }
        ) && run.position_of(event.id) <= Some(until)
    })?;
    let position = run.position_of(stop.id)?;
    let poison = reading.group.config().poison;
    run.events_at(position).iter().find_map(|event| match event.fact {
        Fact::PositionUnknown { .. } => reading.decided((member, event), GroupDecision::NotReset),
        Fact::WorkFailed { times, .. }
            if times > poison.retries && !poison.is_put_aside && !poison.is_skipped =>
        {
            about_failed_record(reading, event, GroupDecision::ExitedOnFailure)
        }
        _ => None,
    })
}

/// A decision about the record whose processing fails in an event.
pub(super) fn about_failed_record(
    reading: &Reading<'_>,
    event: &Event,
    kind: fn(u8) -> GroupDecision,
) -> Option<Decision> {
    let Fact::WorkFailed { member, partition, offset, .. } = event.fact else { return None };
    let run = reading.write.run;
    let record = run
        .state_at(run.position_of(event.id)?)
        .acting_leader(partition)?
        .log
        .entry(offset)?
        .record;
    Reading::of_record(run, reading.group, record)?.decided((member, event), kind)
}

fn reordered(reading: &Reading<'_>) -> Option<Decision> {
    let run = reading.write.run;
    let [_, later] =
        run.events().filter_map(overtaken).find(|[record, _]| *record == reading.write.record())?;
    let later = Reading::of_record(run, reading.group, later)?;
    let (done, overtaking) = (reading.processed(1)?, later.processed(1)?);
    if later.write.batch.partition != reading.write.batch.partition {
        later.decided(overtaking, |_| GroupDecision::KeyMoved)
    } else if done.0 == overtaking.0
        && overtaking.1.id < done.1.id
        && reading.offset < later.offset
        && reading.group.config().workers > 1
        && !keeps_key_order(reading.group)
    {
        reading.decided(done, |_| GroupDecision::WorkersSharedKey)
    } else {
        None
    }
}
