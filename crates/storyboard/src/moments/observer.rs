//! Reads the statements of a moment from one run.

use std::rc::Rc;

use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::table::SmallMap;
use highwater_engine::{Cluster, Event, Fact, Node, PartitionId};
use highwater_messages::tell;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, BrokerSet};
use highwater_scenario::Timeline;

use super::choice::Period;
use super::{BrokerFault, Moment, MomentKind, RunMoment, Statement};
use crate::cause::{Cause, Decision, DecisionKind, IsrSize, Question, leaderless};
use crate::faults::is_intervention;
use crate::moments::hop;
use crate::result::{RunResult, Side};
use crate::runs::Which;
use crate::write::{Write, is_ack, is_append, is_power_loss, is_rejection, is_retry};

/// One run, with the partition and the record that the moments follow.
pub(super) struct Observer<'a> {
    pub(super) run: &'a Timeline,
    pub(super) partition: PartitionId,
    pub(super) result: &'a RunResult,
    pub(super) write: Option<Write<'a>>,
}

impl<'a> Observer<'a> {
    /// The events of a period, without those of other partitions.
    pub(super) fn events(&self, period: &Period) -> impl DoubleEndedIterator<Item = &'a Event> {
        let times = *period.start().max(&1)..=*period.end();
        let events = self.run.events().filter(move |event| times.contains(&event.at));
        events.filter(|event| {
            event.fact.partition().is_none_or(|partition| partition == self.partition)
        })
    }

    pub(super) fn is_about(&self, question: Question) -> bool {
        self.result.cause.decisions().any(|decision| decision.kind.question() == question)
    }

    pub(super) fn at(&self, kind: MomentKind, period: &Period) -> RunMoment {
        let position = self.run.position_at(*period.end());
        let state = self.run.state_at(position);
        let write = self.write.as_ref().filter(|write| write.outcome(&state).is_some());
        let record = || whereabouts(write?, &state, period);
        let mut statements = match kind {
            MomentKind::Write => Vec::from_iter(
                write.and_then(|write| self.response(write, &state, period)).or_else(record),
            ),
            MomentKind::Copies => Vec::from_iter(record()),
            MomentKind::Fault(_) | MomentKind::Operation => {
                let mut statements = self.faults(period);
                let is_shutdown = kind == MomentKind::Fault(Some(BrokerFault::Shutdown));
                statements.extend(
                    record().or_else(|| is_shutdown.then(|| self.leadership(&state, period))),
                );
                statements
            }
            MomentKind::Election | MomentKind::IsrShrink => {
                match (self.leadership(&state, period), write) {
                    (election @ Statement::TakesOver { leader, .. }, Some(write))
                        if is_missing(write, &state, leader) =>
                    {
                        vec![election, Statement::MissingFromLeader]
                    }
                    (election @ Statement::TakesOver { .. }, _) => {
                        [election].into_iter().chain(record()).collect()
                    }
                    (other, _) => vec![other],
                }
            }
            MomentKind::Healthy if self.result.now.assessment.outcome.has_failed_over() => {
                vec![Statement::MirrorsAsynchronously]
            }
            _ => Vec::new(),
        };
        if statements.is_empty() {
            statements.push(self.leadership(&state, period));
        }
        // A record that is about to be written has its column already, so that the picture does not shift.
        let next = state.acting_leader(self.partition).map(|leader| leader.log.end());
        let upcoming = self
            .write
            .as_ref()
            .and_then(|write| write.offsets().next())
            .filter(|offset| Some(*offset) == next);
        let moment = run_moment(position, statements, write);
        RunMoment { offset: moment.offset.or(upcoming.map(|offset| offset.0)), ..moment }
    }

    pub(super) fn at_result(&self, which: Which, side: &Side, names_record: bool) -> RunMoment {
        let result = self.result;
        // Below two different outcomes, the runs' own decisions would read as the cause of the difference.
        let is_unexplained = matches!(result.cause, Cause::Unknown(_))
            && result.comparison().is_some_and(|comparison| comparison.changes_outcome());
        // In a script that does no harm, a decision that has avoided harm is seldom the subject.
        let is_wanted = !is_unexplained && (result.start.is_some() || result.needs_cause());
        let decision = if is_wanted { result.cause.decision(which) } else { None };
        // The lines of a single run's result say what happened already.
        let outcome = || {
            Some(Statement::Outcome(
                Box::new(side.assessment),
                result.before().and(result.main_measure(side))?,
            ))
        };
        let statements = Vec::from_iter(decision.cloned().map(Statement::Decided).or_else(outcome));
        match decision.and_then(|decision| decision.record.as_ref()).filter(|_| {
            names_record || decision.is_some_and(|decision| decision.kind.question().needs_record())
        }) {
            Some(name) => {
                run_moment(side.position, statements, Write::named(self.run, name).as_ref())
            }
            None => {
                let (record, offset) = side
                    .record
                    .as_ref()
                    .map(|record| (Rc::clone(&record.name), record.offset))
                    .unzip();
                RunMoment { position: side.position, statements, record, offset }
            }
        }
    }

    /// The append, the fetch and the ack of the first write after a time.
    pub(super) fn introduction(&self, after: Millis) -> Option<Vec<Moment>> {
        let (write, append) = Write::first(self.run, self.partition, after, is_append)?;
        let (leader, ack) = (write.batch.acked_append?.broker, write.events(is_ack).next()?);
        let fetched = self
            .events(&(append.at..=ack.at - hop(self.run)))
            .rfind(|event| matches!(event.fact, Fact::Replicated { from, to, .. } if from < to))?;
        let followers =
            write.holders(&self.run.state_at(self.run.position_at(fetched.at))).without(leader);
        let parts = [
            (MomentKind::Append, append.at, Statement::Appends(leader)),
            (MomentKind::Fetch, fetched.at, Statement::Fetches(followers)),
            (MomentKind::Commit, ack.at, Statement::Commits),
        ];
        let moment = |(kind, at, statement)| Moment {
            kind,
            at,
            before: None,
            now: run_moment(self.run.position_at(at), vec![statement], Some(&write)),
        };
        Some(parts.map(moment).into())
    }

    /// What the leader does with a write that arrives in a period.
    fn response(&self, write: &Write<'_>, state: &Cluster, period: &Period) -> Option<Statement> {
        let arrival = write
            .events(|fact| is_append(fact) || is_rejection(fact))
            .rfind(|event| period.contains(&event.at));
        match arrival
            .and_then(|event| Decision::of_minimum(write, event))
            .map(|decision| decision.kind)
        {
            Some(DecisionKind::Rejected(isr))
                if state
                    .acting_leader(self.partition)
                    .is_some_and(|leader| write.offset_on(state, leader.broker).is_some()) =>
            {
                return Some(Statement::RejectsAppended(isr));
            }
            Some(DecisionKind::Rejected(isr)) => return Some(Statement::Rejects(isr)),
            Some(DecisionKind::Accepted(isr))
                if self.is_about(Question::Minimum)
                    && (write.batch.acks == Acks::All || isr.is_below_minimum()) =>
            {
                return Some(Statement::Accepts(isr));
            }
            _ => {}
        }
        let holders = write.holders(state);
        match (write.outcome(state)?, write.batch.acks) {
            (ProduceOutcome::Acked(_), Acks::None) => Some(Statement::SendsWithoutAck),
            (ProduceOutcome::Acked(_), Acks::Leader) if self.is_about(Question::Ack) => {
                arrival.and(Some(Statement::AcksAtOnce))
            }
            (ProduceOutcome::Pending, Acks::All) => {
                let leader = state.acting_leader(self.partition)?;
                (holders.contains(leader.broker) && leader.leadership()?.isr.committed().len() > 1)
                    .then_some(Statement::AwaitsCopies)
            }
            _ => None,
        }
    }

    fn faults(&self, period: &Period) -> Vec<Statement> {
        let events =
            Vec::from_iter(self.events(period).filter(|event| is_intervention(event, self.run)));
        let of_site = events.iter().filter(|event| {
            matches!(event.fact, Fact::ClusterStopped { .. } | Fact::FailedOver { .. })
        });
        let of_site = Vec::from_iter(of_site.copied().map(of_event));
        if !of_site.is_empty() {
            return of_site;
        }
        let mut failed: SmallMap<BrokerFault, BrokerSet> = SmallMap::new();
        for (fault, broker) in events.iter().filter_map(|event| BrokerFault::of(event, self.run)) {
            let brokers = failed.get_or_insert_with(fault, BrokerSet::default);
            *brokers = brokers.with(broker);
        }
        if failed.is_empty() {
            return Vec::from_iter(
                isolation(&events).or_else(|| tell::headline(&events).map(of_event)),
            );
        }
        failed.iter().map(|(fault, brokers)| Statement::Fails(*fault, *brokers)).collect()
    }

    /// Who has taken over in a period, or why nobody leads. Under the same leader, it is the size of the ISR.
    fn leadership(&self, state: &Cluster, period: &Period) -> Statement {
        let Some((partition, isr)) =
            state.registration(self.partition).zip(IsrSize::listed(state, self.partition))
        else {
            return Statement::NoLeader;
        };
        let election = self.events(period).rev().find_map(|event| match event.fact {
            Fact::LeaderElected { leader, from, .. } if partition.leader == Some(leader) => {
                Some(Statement::TakesOver {
                    leader,
                    from,
                    has_restarted: self
                        .events(period)
                        .any(|event| event.fact == Fact::Started { broker: leader }),
                })
            }
            _ => None,
        });
        match (leaderless(state, self.partition), partition.leader) {
            (Some(DecisionKind::NotEligible { running }), _) => Statement::NotEligible { running },
            (_, None) => Statement::NoLeader,
            (Some(_), Some(leader)) => Statement::LeaderDown(leader),
            (None, Some(_)) => election.unwrap_or(Statement::InSync(isr)),
        }
    }
}

fn run_moment(position: usize, statements: Vec<Statement>, write: Option<&Write<'_>>) -> RunMoment {
    let offset = write.and_then(|write| write.offsets().next()).map(|offset| offset.0);
    RunMoment { position, statements, record: write.map(|write| Rc::clone(&write.name)), offset }
}

fn of_event(event: &Event) -> Statement {
    let broker = match event.fact {
        Fact::Slowed { broker, .. }
        | Fact::DiskFilled { broker, .. }
        | Fact::HostChanged { broker, .. }
        | Fact::LogDirOffline { broker, .. } => Some(broker),
        _ => None,
    };
    Statement::Event(event.id, broker)
}

fn is_missing(write: &Write<'_>, state: &Cluster, leader: BrokerId) -> bool {
    matches!(write.outcome(state), Some(ProduceOutcome::Acked(_)))
        && write.is_lost()
        && write.offset_on(state, leader).is_none()
}

/// Who has a record at the end of a period.
fn whereabouts(write: &Write<'_>, state: &Cluster, period: &Period) -> Option<Statement> {
    let is_recent = |event: &Event| period.contains(&event.at);
    if write.events(is_append).any(is_recent) && write.events(is_retry).any(is_recent) {
        return Some(Statement::SendsAgain);
    }
    let holders = write.holders(state);
    let is_running = |id| state.broker(id).is_some_and(|broker| broker.has_process());
    match write.outcome(state)? {
        ProduceOutcome::Pending => Some(Statement::StillHeld),
        ProduceOutcome::Refused(_) | ProduceOutcome::Unknown(_) => None,
        ProduceOutcome::Acked(_) if holders.is_empty() => {
            let (_, removal) =
                write.removals().take_while(|(_, event)| event.at <= *period.end()).last()?;
            Some(if is_power_loss(&removal.fact) {
                Statement::Unflushed
            } else {
                Statement::NoCopy
            })
        }
        ProduceOutcome::Acked(_) if holders.iter().any(is_running) => {
            Some(Statement::IsOn(holders))
        }
        ProduceOutcome::Acked(_) => Some(Statement::OnlyOnStopped(holders)),
    }
}

/// The cut links between brokers, if one broker is at an end of each.
fn isolation(events: &[&Event]) -> Option<Statement> {
    let links = Vec::from_iter(events.iter().filter_map(|event| match event.fact {
        Fact::LinkCut { a: Node::Broker(a), b: Node::Broker(b) } => Some([a, b]),
        _ => None,
    }));
    let broker = *links.first()?.iter().find(|end| links.iter().all(|link| link.contains(end)))?;
    let ends = [Node::Broker(broker), Node::Controller];
    let includes_controller = events.iter().any(|event| matches!(&event.fact, Fact::LinkCut { a, b } if ends.contains(a) && ends.contains(b)));
    Some(Statement::CutOff {
        broker,
        includes_controller,
        from: BrokerSet::from_iter(links.concat()).without(broker),
    })
}
