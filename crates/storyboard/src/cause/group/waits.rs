//! Why a record waited for a group: for a member, a rebalance, the coordinator, or the records ahead of it.

use highwater_assessment::assessment::Measure;
use highwater_engine::client::member::GroupConsumer;
use highwater_engine::group::CommitTime;
use highwater_engine::group_obstacle::GroupObstacle;
use highwater_engine::group_status::GroupStatus;
use highwater_engine::reads::ReadLimit;
use highwater_engine::{Cluster, Event, Fact, Node, PartitionId};
use highwater_protocol::bandwidth::LimitedBy;
use highwater_protocol::group::MemberGone;
use highwater_protocol::lag::Millis;
use highwater_scenario::Timeline;

use super::GroupDecision;
use super::effects::{about_failed_record, exit, instead_of, is_late_poll, keeps_key_order};
use super::reading::Reading;
use crate::cause::outage::{self, Period, middle};
use crate::cause::{Decision, DecisionKind, IsrSize};

pub(in crate::cause) fn of_run(
    run: &Timeline,
    measure: Measure,
    partition: PartitionId,
) -> Option<Decision> {
    let Some((reading, wait)) = slowest(run, measure) else {
        return outage::of_run(run, Measure::LongestWait, partition);
    };
    let decision = explain(&reading, &wait)?;
    let DecisionKind::Group(GroupDecision::Working { members, .. }) = decision.kind else {
        return Some(decision);
    };
    // More consumers help only while the busy consumer has records waiting in several partitions.
    let state = run.state_at(decision.position);
    let group = state.group_named(reading.group.name())?;
    let (member, _) = group.reader_of(decision.partition)?;
    let others = member
        .reading
        .iter()
        .filter(|(id, _)| **id != decision.partition && group.lag(**id) > Some(0));
    let kind = match others.count() {
        0 => GroupDecision::Overloaded(member.id.consumer),
        _ if members == 1 => return Some(decision),
        others => GroupDecision::ReadSeveral { member: member.id.consumer, partitions: others + 1 },
    };
    Some(reading.decided_at(decision.position, kind))
}

pub(in crate::cause) fn of_change(
    better: &Timeline,
    worse: &Timeline,
    measure: Measure,
    partition: PartitionId,
) -> Option<[Decision; 2]> {
    let by_outage = || outage::of_change(better, worse, Measure::LongestWait, partition);
    let Some((delayed, mut wait)) = slowest(worse, measure) else { return by_outage() };
    let spared = delayed.in_run(better)?;
    // The first part of the wait is the same in both runs.
    let shared = spared
        .group
        .record_waits()
        .into_iter()
        .find(|(record, _)| *record == spared.write.record());
    if measure != Measure::GroupStopped {
        wait.start = wait.end.min(wait.start + shared.map_or(0, |(_, wait)| wait));
    }
    let harmful = explain(&delayed, &wait)?;
    let DecisionKind::Group(kind) = harmful.kind else { return by_outage() };
    let (config, other) = (spared.group.config(), delayed.group.config());
    let answer = match kind {
        GroupDecision::AwaitedSession { member, .. } if config.is_static && !other.is_static => {
            let (_, start) =
                spared.events().rfind(|(_, event)| matches!(event.fact, Fact::MemberStarted { member: started } if started == member))?;
            spared.decided((member, start), GroupDecision::RejoinedAsStatic)?
        }
        GroupDecision::AwaitedSession { member, .. }
        | GroupDecision::StaticMemberStayed(member)
            if other.is_static && !config.is_static =>
        {
            let has_left = |fact: &Fact| matches!(*fact, Fact::MemberGone { member: gone, why: MemberGone::Left | MemberGone::PolledTooLate } if gone == member);
            spared.decided(spared.find(&has_left)?, GroupDecision::LeftAtOnce)?
        }
        GroupDecision::RebalanceAwaited(_)
            if !config.assignor.is_eager() || config.protocol != other.protocol =>
        {
            spared
                .decided(spared.find(&|fact| spared.is_poll(fact))?, GroupDecision::KeptPartition)?
        }
        GroupDecision::Working { members, .. } => {
            let position = better.position_at(spared.write.period().end);
            let kind = working(better.state_at(position).group_named(spared.group.name())?);
            matches!(kind, GroupDecision::Working { members: more, .. } if more > members)
                .then(|| spared.decided_at(position, kind))?
        }
        GroupDecision::NoCoordinator | GroupDecision::OffsetsBelowMinimum(_)
            if config.commit() == CommitTime::Auto && other.commit() != CommitTime::Auto =>
        {
            // A consumer that has stopped in the meantime did not go on reading.
            let (member, poll) = spared.find(&|fact| spared.is_poll(fact))?;
            let state = better.state_at(better.position_at(middle(&wait)));
            state
                .group_named(spared.group.name())?
                .members()
                .find(|own| own.id.consumer == member && own.is_up)?;
            spared.decided((member, poll), GroupDecision::DidNotBlock)?
        }
        GroupDecision::OneWorkerPerKey if !keeps_key_order(spared.group) => {
            spared.decided(spared.processed(1)?, |_| GroupDecision::WorkersSharedKey)?
        }
        _ => instead_of(&harmful, &spared, delayed.group)?,
    };
    Some([answer, harmful])
}

/// The cut link that keeps a member from reading.
pub(in crate::cause) fn of_obstacle(run: &Timeline, partition: PartitionId) -> Option<Decision> {
    of_run(run, Measure::LongestWait, partition)
        .filter(|decision| matches!(decision.kind, DecisionKind::Group(GroupDecision::CutOff(_))))
}

/// The record that has waited longest for a group, and the period of its wait.
fn slowest(run: &Timeline, measure: Measure) -> Option<(Reading<'_>, Period)> {
    let end = run.last();
    let is_about_stop = measure == Measure::GroupStopped;
    let groups = end
        .groups()
        .filter(|group| !is_about_stop || group.obstacle() == Some(GroupObstacle::NoMembers));
    let waits = groups.flat_map(|group| {
        group.record_waits().into_iter().map(move |(record, wait)| (wait, group, record))
    });
    let (wait, group, record) = waits.max_by_key(|(wait, ..)| *wait)?;
    let reading = Reading::of_record(run, group, record)?;
    // A record that stands for skipped time was sent before most of its writes, and the last of them wait longest.
    let is_in_progress = group.records_in_progress().any(|(_, begun)| begun == record);
    let sent =
        if is_in_progress { end.now().saturating_sub(wait) } else { reading.write.period().start };
    Some((reading, if is_about_stop { end.now()..end.now() } else { sent..sent + wait }))
}

/// What holds a record up for most of its wait. At any one time, a busy consumer can be between two records.
fn explain(reading: &Reading<'_>, wait: &Period) -> Option<Decision> {
    let later = wait.start + (wait.end - wait.start) / 7..wait.end;
    in_middle(reading, wait).or_else(|| in_middle(reading, &later))
}

fn in_middle(reading: &Reading<'_>, wait: &Period) -> Option<Decision> {
    let (run, partition) = (reading.write.run, reading.write.batch.partition);
    let position = after_growth(reading, run.position_at(middle(wait)));
    let state = run.state_at(position);
    let group = state.group_named(reading.group.name())?;
    let decided = |kind| Some(reading.decided_at(position, kind));
    let obstacle = group.obstacle();
    if obstacle == Some(GroupObstacle::NoMembers) {
        let is_rejected =
            run.events().any(|it| matches!(it.fact, Fact::SessionTimeoutRejected { .. }));
        let kind = if is_rejected {
            GroupDecision::SessionTimeoutRejected
        } else {
            GroupDecision::NoMembers
        };
        return exit(reading, position).or_else(|| decided(kind));
    }
    let last_work = reading.events().rfind(|(_, event)| {
        event.at <= middle(wait)
            && matches!(
                event.fact,
                Fact::WorkDone { .. } | Fact::WorkFailed { .. } | Fact::PutAside { .. }
            )
    });
    if let Some((member, event)) = last_work
        && group.members().any(|busy| busy.id.consumer == member && !busy.work.is_empty())
        && let Some(decision) = about_failed_record(reading, event, GroupDecision::KeptRetrying)
    {
        return Some(decision);
    }
    let reader = group.reader_of(partition).map(|(member, _)| member);
    if let Some(member) = reader
        && member.reading.get(&partition).is_some_and(|reading| reading.is_paused)
    {
        return decided(GroupDecision::Paused(member.id.consumer));
    }
    let is_readable = state
        .acting_leader(partition)
        .is_some_and(|leader| reading.offset < leader.log.high_watermark());
    let limit = group.read_limit(partition);
    if let Some(ReadLimit::Broker(LimitedBy::Resource(broker, _))) = limit {
        return decided(GroupDecision::BrokerTooSlow(broker));
    }
    if let (Some(ReadLimit::PollInterval), Some(member)) = (limit, reader)
        && reading.find(&is_late_poll).is_some()
    {
        return decided(GroupDecision::PollsTooSlowly(member.id.consumer));
    }
    let is_busy = |member: &&GroupConsumer| !member.work.is_empty() || limit.is_some();
    if let Some(busy) =
        reader.filter(is_busy).filter(|_| obstacle != Some(GroupObstacle::NoCoordinator))
    {
        let (member, config) = (busy.id.consumer, group.config());
        let has_key = state.ledger().key_of(reading.write.record()).is_some();
        return decided(
            if config.is_static
                && config.queue.is_none()
                && since_poll(run, member, middle(wait))? > config.max_poll_interval
            {
                GroupDecision::StaticMemberStayed(member)
            } else if config.workers > 1 && has_key && keeps_key_order(group) {
                GroupDecision::OneWorkerPerKey
            } else if busy.slow > 0 {
                GroupDecision::Slow(member)
            } else {
                working(group)
            },
        );
    }
    if !is_readable {
        return outage::obstacle(run, partition, wait);
    }
    match obstacle {
        Some(
            GroupObstacle::MemberDown(member, owned)
            | GroupObstacle::MemberRestarted(member, owned),
        ) if reader.is_none() || owned.contains(&partition) => {
            decided(GroupDecision::AwaitedSession {
                member,
                timeout: group.config().session_timeout,
            })
        }
        _ if let Some(kind) = coordinator(&state, group) => decided(kind),
        Some(GroupObstacle::EagerRebalance) => {
            let busy = group.members().find(|member| {
                !member.work.is_empty()
                    && group.state().member(member.id).is_some_and(|known| !known.waits)
            })?;
            decided(GroupDecision::RebalanceAwaited(busy.id.consumer))
        }
        _ if let Some(member) = reader.map(|reader| reader.id.consumer)
            && state.is_cut(
                Node::Member(member),
                Node::Broker(state.registration(partition)?.leader?),
            ) =>
        {
            decided(GroupDecision::CutOff(member))
        }
        _ => outage::reader_obstacle(run, partition, middle(wait)),
    }
}

/// The position after a skip in which a group stays too slow, where its lag shows. Any other position stays as it is.
fn after_growth(reading: &Reading<'_>, position: usize) -> usize {
    let (run, partition) = (reading.write.run, reading.write.batch.partition);
    let limit =
        |position| run.state_at(position).group_named(reading.group.name())?.read_limit(partition);
    let is_skip = |event: &Event| matches!(event.fact, Fact::TimeSkipped { .. });
    let stays_slow = position < run.len()
        && run.events_at(position + 1).iter().any(is_skip)
        && limit(position).is_some_and(|before| limit(position + 1) == Some(before));
    position + usize::from(stays_slow)
}

fn since_poll(run: &Timeline, consumer: u8, time: Millis) -> Option<Millis> {
    let poll = run.events().rfind(|event| {
        event.at <= time && matches!(event.fact, Fact::Polled { member, .. } if member == consumer)
    })?;
    Some(time - poll.at)
}

fn working(group: GroupStatus<'_>) -> GroupDecision {
    let running = || group.members().filter(|member| member.is_up);
    GroupDecision::Working {
        members: running().filter(|member| !member.reading.is_empty()).count(),
        running: running().count(),
        partitions: group.partitions().count(),
    }
}

/// Why a group's coordinator can't write to the offsets topic.
pub(in crate::cause) fn coordinator(
    state: &Cluster,
    group: GroupStatus<'_>,
) -> Option<GroupDecision> {
    let offsets = group.config().offsets;
    let frozen = group.members().find_map(|member| member.frozen_coordinator(state));
    if let Some(broker) = frozen.filter(|_| group.config().commit() != CommitTime::Auto) {
        return Some(GroupDecision::FrozenCoordinator(broker));
    }
    if state.acting_leader(offsets).is_none() {
        return Some(GroupDecision::NoCoordinator);
    }
    IsrSize::of(state, offsets)
        .filter(|isr| isr.is_below_minimum())
        .map(GroupDecision::OffsetsBelowMinimum)
}
