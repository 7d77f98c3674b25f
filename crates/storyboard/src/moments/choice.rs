//! Chooses the record that the moments follow, and their times.

use highwater_engine::event::ElectedFrom;
use std::ops::RangeInclusive;

use highwater_engine::{Category, Command, Event, Fact, PartitionId};
use highwater_protocol::lag::Millis;
use highwater_protocol::sorting::SharedSort;
use highwater_scenario::Timeline;

use super::{BrokerFault, MomentKind, Observer};
use crate::cause::{DecisionKind, Question};
use crate::faults::{is_intervention, member_of, user_actions};
use crate::moments::hop;
use crate::result::RunResult;
use crate::runs::Which;
use crate::subject::drawn_decision;
use crate::write::{Write, is_ack, is_append, is_rejection};

/// The events of a moment lie in its period, and the picture shows the end of that.
pub(super) type Period = RangeInclusive<Millis>;
type Candidate = (MomentKind, Period);

/// How many moments precede the result, unless the user has done more.
const LEAST: usize = 2;
const MOST: usize = 4;
/// Faults within this time of the first belong to one moment.
const SAME_FAULT_MS: Millis = 400;
/// After so many network hops, a new leader has had the fetches that restore its high watermark.
const SETTLE_HOPS: Millis = 4;
/// A later election only restores the preferred leader.
const REACTION_MS: Millis = 240_000;
/// A retry within this time of an election belongs to its moment.
const RETRY_MS: Millis = 3_000;

/// The record of the cause, or else the first that is sent after the fault. The moments of a failover or a group follow none.
pub(super) fn record<'a>(
    before: Option<&'a Timeline>,
    now: &'a Timeline,
    result: &RunResult,
) -> Option<Write<'a>> {
    if result.now.assessment.outcome.has_failed_over() || is_about_consumers(now, result) {
        return None;
    }
    let runs = [(Which::Now, now)].into_iter().chain(before.map(|run| (Which::Before, run)));
    let named = runs.filter_map(|(which, run)| {
        let decision = drawn_decision(&result.cause, which, run)?;
        Some((decision.kind, run, decision.record.as_ref()?))
    });
    // A rejected record stays in the picture of both runs, while the accepted ones move on.
    match named.min_by_key(|(kind, ..)| !matches!(kind, DecisionKind::Rejected(_))) {
        Some((_, run, name)) => Write::named(run, name),
        None => first_write(now, result.now.subject.partition, result),
    }
}

/// The first write that is sent to a partition after the fault.
pub(super) fn first_write<'a>(
    run: &'a Timeline,
    partition: PartitionId,
    result: &RunResult,
) -> Option<Write<'a>> {
    let is_sent = |fact: &Fact| matches!(fact, Fact::ProduceSent { .. });
    Write::first(run, partition, result.scope().from, is_sent).map(|(write, _)| write)
}

/// Whether a group decides the result, or only consumers fail.
fn is_about_consumers(run: &Timeline, result: &RunResult) -> bool {
    let mut faults = run.events().filter(|event| is_intervention(event, run)).peekable();
    result.cause.is_about_group()
        || faults.peek().is_some() && faults.all(|event| member_of(&event.fact).is_some())
}

/// The moments before the result, in the order of time.
pub(super) fn periods(observers: &[Observer<'_>], result: &RunResult) -> Vec<Candidate> {
    let (Some(start), Some(Observer { run: now, .. })) = (result.start, observers.last()) else {
        return Vec::new();
    };
    let end = now.time_at(result.now.position);
    let mut faults = faults(observers, &(start.max(1)..=end));
    let healthy = result.scope().from.saturating_sub(1);
    let last_fault = faults.last().map_or(start, |(_, period)| *period.end());
    let decided = decisive_election(observers, result).map(|time| time + RETRY_MS);
    let reacted = end.min(decided.unwrap_or(last_fault + REACTION_MS));
    let write = write(observers, result, healthy);
    let reaction = reaction(observers, &faults, &(start..=reacted));
    let by_importance = faults.pop().into_iter().chain(write).chain(reaction).chain(faults);

    let mut chosen = of_user(observers, now);
    let most = MOST.max(chosen.len() + 2);
    let opening =
        (!is_about_consumers(now, result)).then_some((MomentKind::Healthy, healthy..=healthy));
    for (kind, period) in by_importance.chain(opening) {
        // A link names a moment by its position.
        let position = now.position_at(*period.end());
        let is_free = position < result.now.position
            && chosen.iter().all(|(other_kind, other)| {
                now.position_at(*other.end()) != position
                    && !(*other_kind == kind && other.contains(period.start()))
            });
        if is_free && chosen.len() < if kind == MomentKind::Healthy { LEAST } else { most } {
            chosen.push((kind, period));
        }
    }
    let is_free = |(_, period): &Candidate| {
        chosen
            .iter()
            .all(|(_, other)| now.position_at(*other.end()) != now.position_at(*period.end()))
    };
    chosen.extend(later_unclean_election(observers, end).filter(is_free));
    chosen.sort_shared_by_key(|(_, period)| *period.end());
    chosen
}

/// An unclean election that ends a single run's outage after the result's picture. Operators get an alert for it.
fn later_unclean_election(observers: &[Observer<'_>], after: Millis) -> Option<Candidate> {
    let [observer] = observers else { return None };
    let election = observer.events(&(after + 1..=Millis::MAX)).find(|event| {
        matches!(
            event.fact,
            Fact::LeaderElected {
                from: ElectedFrom::LastKnownLeader | ElectedFrom::AnyReplica,
                ..
            }
        )
    })?;
    Some((MomentKind::Election, election.at..=election.at + SETTLE_HOPS * hop(observer.run)))
}

/// A moment for everything that the user has done, also after the result's picture.
fn of_user(observers: &[Observer<'_>], now: &Timeline) -> Vec<Candidate> {
    let times = Vec::from_iter(user_actions(now).map(|action| action.at));
    let Some((first, last)) = times.first().zip(times.last()) else { return Vec::new() };
    let mut moments = faults(observers, &(*first..=*last));
    moments.retain(|(_, period)| times.iter().any(|time| period.contains(time)));
    for action in user_actions(now) {
        // A crash in the next write slows the leader down until then.
        let is_preparation = matches!(action.action.command(), Some(Command::Slow(..)))
            && moments.iter().any(|(_, period)| period.end().abs_diff(action.at) <= RETRY_MS);
        let is_told = moments.iter().any(|(_, period)| period.contains(&action.at));
        if !is_preparation && !is_told {
            let is_repair = matches!(
                action.action.command(),
                Some(
                    Command::Start(_)
                        | Command::StartController(_)
                        | Command::StartMember(_)
                        | Command::HealLink(..)
                )
            );
            let kind = if is_repair { MomentKind::Repair } else { MomentKind::Operation };
            moments.push((kind, action.at..=action.at));
        }
    }
    moments.sort_shared_by_key(|(_, period)| *period.end());
    moments.dedup_by_key(|(_, period)| now.position_at(*period.end()));
    moments
}

/// How important a reaction of the controller is, and the kind of its moment.
pub(super) fn reaction_of(fact: &Fact) -> Option<(u8, MomentKind)> {
    match fact {
        Fact::LeaderElected { .. } => Some((2, MomentKind::Election)),
        Fact::WentOffline { .. } => Some((1, MomentKind::Election)),
        Fact::IsrChanged { from, to, .. } if to.len() < from.len() => {
            Some((0, MomentKind::IsrShrink))
        }
        _ => None,
    }
}

fn faults(observers: &[Observer<'_>], whole: &Period) -> Vec<Candidate> {
    let mut events = Vec::from_iter(observers.iter().flat_map(|observer| {
        let events = observer.events(whole).filter(|event| is_intervention(event, observer.run));
        events.map(|event| (event, BrokerFault::of(event, observer.run).map(|(fault, _)| fault)))
    }));
    events.sort_shared_by_key(|(event, _)| event.at);
    // The broker's row shows a delay, which matters little beside a broker that stops.
    if events.iter().any(|(_, fault)| fault.is_some()) {
        events.retain(|(event, _)| !matches!(event.fact, Fact::Slowed { .. }));
    }
    // A consumer's delay, its removal from the group and its return matter little beside its stops.
    let stops =
        events.iter().filter(|(it, _)| matches!(it.fact, Fact::MemberStopped { .. })).count()
            / observers.len();
    events.retain(|(event, _)| match event.fact {
        Fact::MemberSlowed { .. } | Fact::MemberStarted { .. } => stops == 0,
        Fact::MemberGone { .. } => stops <= 1,
        _ => true,
    });
    let mut groups: Vec<Candidate> = Vec::new();
    for (event, fault) in events {
        match groups.last_mut() {
            Some((kind, period)) if event.at <= period.start() + SAME_FAULT_MS => {
                *period = *period.start()..=event.at;
                if let MomentKind::Fault(worst) = kind {
                    *worst = fault.max(*worst);
                }
            }
            _ if event.fact.category() == Category::Operation => {
                groups.push((MomentKind::Operation, event.at..=event.at))
            }
            _ => groups.push((MomentKind::Fault(fault), event.at..=event.at)),
        }
    }
    for (_, period) in groups
        .iter_mut()
        .filter(|(kind, _)| *kind == MomentKind::Fault(Some(BrokerFault::Shutdown)))
    {
        *period = *period.start()..=period.end() + SETTLE_HOPS * hop(observers[0].run);
    }
    groups
}

/// The moment at which the record gets its first response. An older record is shown just before the first fault.
fn write(observers: &[Observer<'_>], result: &RunResult, healthy: Millis) -> Option<Candidate> {
    let rejection = decided_at(observers, result, |kind| matches!(kind, DecisionKind::Rejected(_)));
    let arrivals = observers.iter().filter_map(|observer| {
        let write = observer.write.as_ref()?;
        let arrival = write.events(|fact| is_append(fact) || is_rejection(fact)).next();
        Some(arrival.or_else(|| write.events(is_ack).next())?.at)
    });
    // Under a load, the other run's record can have been sent some time before.
    let start = result.start?;
    let arrival = rejection.or(arrivals.min_by_key(|at| (*at < start, *at)))?;
    if arrival < start {
        return Some((MomentKind::Copies, healthy..=healthy));
    }
    // The leader's own ack takes one hop. That of the whole ISR takes two more.
    let hop = hop(observers[0].run);
    let end = arrival + if observers[0].is_about(Question::Ack) { hop } else { 3 * hop };
    Some((MomentKind::Write, arrival.saturating_sub(hop)..=end))
}

/// The time of the election by which a record is lost. A later one only ends the outage of the other run.
fn decisive_election(observers: &[Observer<'_>], result: &RunResult) -> Option<Millis> {
    decided_at(observers, result, |kind| {
        matches!(
            kind,
            DecisionKind::ElectedWithout(_)
                | DecisionKind::ElectedUncleanly(..)
                | DecisionKind::ElectedAfterUncleanShutdown(_)
                | DecisionKind::ElectedWithNewDisk(_)
                | DecisionKind::ElectedAfterRemoval(_)
        )
    })
}

/// The earliest time at which a run makes the cause's decision, if that is of a kind.
fn decided_at(
    observers: &[Observer<'_>],
    result: &RunResult,
    is_meant: fn(DecisionKind) -> bool,
) -> Option<Millis> {
    let runs = observers.iter().rev().zip([Which::Now, Which::Before]);
    let times = runs.filter_map(|(observer, which)| {
        let decision = result.cause.decision(which).filter(|decision| is_meant(decision.kind))?;
        Some(observer.run.time_at(decision.position))
    });
    times.min()
}

/// The last election, or else the last loss of a leader, or else the last shrink of an ISR.
fn reaction(observers: &[Observer<'_>], faults: &[Candidate], whole: &Period) -> Option<Candidate> {
    let is_part_of_fault = |event: &Event| {
        faults.iter().any(|(_, period)| period.end().abs_diff(event.at) <= SAME_FAULT_MS)
    };
    let events = observers
        .iter()
        .flat_map(|observer| observer.events(whole))
        .filter(|event| !is_part_of_fault(event));
    let ranked = events
        .filter_map(|event| reaction_of(&event.fact).map(|(rank, kind)| (rank, event.at, kind)));
    let (_, at, kind) = ranked.max_by_key(|(rank, at, _)| (*rank, *at))?;
    let appends = observers
        .iter()
        .filter_map(|observer| observer.write.as_ref())
        .flat_map(|write| write.events(is_append));
    let retry = appends
        .map(|append| append.at)
        .filter(|append| (at..(at + RETRY_MS).min(*whole.end())).contains(append))
        .max();
    // Each run can elect its leader at another time.
    let since =
        faults.iter().map(|(_, period)| *period.end()).rfind(|fault| *fault < at).unwrap_or(at);
    let settled = retry.unwrap_or(at + SETTLE_HOPS * hop(observers[0].run));
    // The result of a loss can hold before the new leader's followers have fetched.
    let (now, result) = (observers.last()?.run, observers[0].result);
    let is_loss = result.now.record.as_ref().is_some_and(|record| record.is_lost)
        || result
            .before()
            .and_then(|before| before.record.as_ref())
            .is_some_and(|record| record.is_lost);
    let is_too_late = is_loss && now.position_at(settled) >= result.now.position;
    Some((kind, since..=if is_too_late { at } else { settled }))
}
