//! Chooses the timeouts that a picture shows while they run.

use std::ops::RangeInclusive;

use highwater_engine::event::IsrChangedBy;
use highwater_engine::timeouts::{RunningTimeout, Timeout};
use highwater_engine::transactions::TransactionEnd;
use highwater_engine::{Fact, Node};
use highwater_protocol::ErrorCode;
use highwater_protocol::group::MemberGone;
use highwater_scenario::Timeline;

use crate::cause::Question;

/// The timeouts that can end the waits of a failure. The controller's line has room for the brokers' sessions. The others need a
/// row, which two pictures have only if the runs differ in that.
pub(super) fn of_failure(runs: &[&Timeline], question: Option<Question>) -> Vec<Timeout> {
    let has_row = runs.len() == 1 || question == Some(Question::Detection);
    let can_lag = |fact: &Fact| {
        matches!(fact, Fact::LinkCut { .. } | Fact::HostChanged { .. })
            || expired(fact).contains(&Timeout::ReplicaLag)
    };
    let mut timeouts = vec![Timeout::BrokerSession];
    if has_row && runs.iter().any(|run| run.events().any(|event| can_lag(&event.fact))) {
        timeouts.push(Timeout::ReplicaLag);
    }
    if has_row && runs.iter().any(|run| run.last().groups().next().is_some()) {
        timeouts.push(Timeout::MemberSession);
    }
    timeouts
}

/// The timeouts that expire in a script, if one of them is running at a caption.
pub(super) fn of_script(runs: &[&Timeline]) -> Vec<Timeout> {
    let mut timeouts = Vec::new();
    for event in runs.iter().flat_map(|run| run.events()) {
        for timeout in expired(&event.fact) {
            if !timeouts.contains(timeout) {
                timeouts.push(*timeout);
            }
        }
    }
    let is_seen = |run: &&Timeline| {
        let is_running = |position| {
            let state = run.state_at(position);
            timeouts.iter().any(|timeout| !state.running_timeouts(*timeout).is_empty())
        };
        run.captions().next().is_none()
            || run.captions().any(|caption| is_running(caption.position))
    };
    if timeouts.is_empty() || runs.iter().any(is_seen) { timeouts } else { Vec::new() }
}

/// The last of these timeouts that expired between two positions of a run, unless its node has returned since.
pub(crate) fn last_expired(
    run: &Timeline,
    timeouts: &[Timeout],
    positions: RangeInclusive<usize>,
) -> Option<RunningTimeout> {
    let end = *positions.end();
    let (position, timeout) = positions.rev().find_map(|position| {
        let kinds = run.events_at(position).iter().flat_map(|event| expired(&event.fact));
        kinds.filter(|kind| timeouts.contains(kind)).find_map(|kind| {
            // The same event can have another cause, as when a producer aborts its own transaction.
            let before = run.state_at(position - 1);
            let step = run.time_at(position) - run.time_at(position - 1);
            let mut running = before.running_timeouts(*kind).into_iter();
            let over = running.find(|timeout| timeout.limit <= timeout.elapsed + step)?;
            Some((position, RunningTimeout { elapsed: over.limit + 1, ..over }))
        })
    })?;
    let mut later = (position..=end).flat_map(|position| run.events_at(position));
    (!later.any(|event| is_return(&event.fact, timeout.node))).then_some(timeout)
}

fn is_return(fact: &Fact, node: Node) -> bool {
    match (fact, node) {
        (Fact::Unfenced { broker }, Node::Broker(id)) => *broker == id,
        (Fact::IsrChanged { from, to, .. }, Node::Broker(id)) => {
            !from.contains(&id) && to.contains(&id)
        }
        (Fact::MemberStarted { member }, Node::Member(id)) => *member == id,
        _ => false,
    }
}

/// The timeouts whose end an event can be.
fn expired(fact: &Fact) -> &'static [Timeout] {
    match fact {
        Fact::Fenced { .. } => &[Timeout::BrokerSession],
        Fact::IsrChanged { by: IsrChangedBy::Leader, from, to, .. } if to.len() < from.len() => {
            &[Timeout::ReplicaLag]
        }
        Fact::MemberGone { why: MemberGone::SessionExpired, .. } => &[Timeout::MemberSession],
        Fact::MemberGone { why: MemberGone::PolledTooLate | MemberGone::NotRejoined, .. } => {
            &[Timeout::PollInterval]
        }
        Fact::TransactionEnded { end: TransactionEnd::Abort, .. } => &[Timeout::Transaction],
        Fact::WillRetry { error: ErrorCode::RequestTimedOut, .. } => &[Timeout::Request],
        Fact::Refused { error: ErrorCode::RequestTimedOut, .. }
        | Fact::Unknown { error: ErrorCode::RequestTimedOut, .. } => {
            &[Timeout::Request, Timeout::Delivery]
        }
        _ => &[],
    }
}
