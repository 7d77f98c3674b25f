//! Why a group skipped or repeated a part of a simulated record.

use highwater_engine::Fact;
use highwater_engine::command::Stop;
use highwater_engine::group::CommitTime;
use highwater_engine::group_status::GroupStatus;
use highwater_protocol::group::MemberGone;
use highwater_protocol::keyless::least_where;
use highwater_protocol::{Offset, RecordId};
use highwater_scenario::Timeline;

use super::GroupDecision;
use super::reading::Reading;
use crate::cause::Decision;

/// Why a group processes a part of a record again: the last crash or late poll before it first has to.
pub(super) fn repeated_part(run: &Timeline) -> Option<Decision> {
    let group = run.last().groups().find(|group| group.repeated_bytes() > 0)?;
    let first = least_where(run.len() as u64, &|position| {
        let state = run.state_at(position as usize);
        state.group_named(group.name()).is_some_and(|group| group.repeated_bytes() > 0)
    });
    let mut events = (1..=first as usize)
        .rev()
        .flat_map(|position| run.events_at(position).iter().map(move |event| (position, event)));
    events.find_map(|(position, event)| {
        let (member, kind): (u8, fn(u8) -> GroupDecision) = match event.fact {
            Fact::MemberStopped { member, how: Stop::Crash | Stop::PowerCut } => {
                (member, GroupDecision::CrashedBeforeCommit)
            }
            Fact::MemberGone { member, why: MemberGone::PolledTooLate } => {
                (member, GroupDecision::PolledTooLate)
            }
            _ => return None,
        };
        last_record(run, group, member, position)?.decided((member, event), kind)
    })
}

/// Why a group has skipped a part of a record: a member had committed that poll when it crashed.
pub(super) fn skipped_part(run: &Timeline) -> Option<Decision> {
    run.events().find_map(|event| {
        let Fact::MemberStopped { member, how: Stop::Crash | Stop::PowerCut } = event.fact else {
            return None;
        };
        let group =
            run.last().groups().find(|group| group.members().any(|it| it.id.consumer == member))?;
        let before = run.state_at(run.position_of(event.id)? - 1);
        let missed_before =
            |record| before.group_named(group.name()).map(|it| it.missed_bytes(record));
        let is_skipped =
            |record: &RecordId| Some(group.missed_bytes(*record)) > missed_before(*record);
        let record = (0..before.ledger().record_count()).map(RecordId).rfind(is_skipped)?;
        let decision = Reading::of_record(run, group, record)?
            .decided((member, event), GroupDecision::CommittedEarly);
        decision.filter(|_| group.config().commit() == CommitTime::Before)
    })
}

/// The record that a member was processing before a position, or else the last one that it had polled.
fn last_record<'a>(
    run: &'a Timeline,
    group: GroupStatus<'a>,
    member: u8,
    position: usize,
) -> Option<Reading<'a>> {
    let state = run.state_at(position - 1);
    let before = state.group_named(group.name())?;
    let begun = before.records_in_progress().find(|(consumer, _)| *consumer == member);
    let polled = || {
        let own = before.members().find(|it| it.id.consumer == member)?;
        own.reading.iter().find_map(|(partition, reading)| {
            let last = Offset(reading.position?.0.checked_sub(1)?);
            Some(state.acting_leader(*partition)?.log.entry(last)?.record)
        })
    };
    Reading::of_record(run, group, begun.map(|(_, record)| record).or_else(polled)?)
}
