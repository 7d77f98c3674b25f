//! Reads the statements of a moment from one run.

use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::table::SmallMap;
use highwater_engine::{Cluster, Event, Fact, Node, PartitionId};
use highwater_messages::tell;
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, BrokerSet};
use highwater_scenario::Timeline;

use super::choice::{Period, reaction_of};
use super::script::has_authored_moments;
use super::{BrokerFault, MomentKind, RunMoment, Statement};
use crate::cause::{Cause, Decision, DecisionKind, IsrSize, Question, leaderless};
use crate::faults::{is_intervention, user_actions};
use crate::result::{RunResult, Side};
use crate::write::{Write, is_append, is_power_loss, is_rejection, is_retry};
use crate::{Subject, Which};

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
            MomentKind::Fault(_) | MomentKind::Operation | MomentKind::Repair => {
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
        let mut subject = Subject::new(self.partition, write);
        subject.offset = subject.offset.or(upcoming.map(|offset| offset.0));
        RunMoment { position, statements, subject }
    }

    /// Whether what a moment's title says happens in this run.
    pub(super) fn has(&self, kind: MomentKind, period: &Period) -> bool {
        !matches!(kind, MomentKind::Election | MomentKind::IsrShrink)
            || self
                .events(period)
                .any(|event| reaction_of(&event.fact).is_some_and(|(_, it)| it == kind))
    }

    pub(super) fn at_result(&self, which: Which, side: &Side) -> RunMoment {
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
        // Without a cause, an author's scenario ends on its last caption.
        let caption = || {
            let last = self.run.captions().enumerate().last().filter(|_| result.before().is_none());
            let (index, _) =
                last.filter(|(_, it)| it.position == side.position && !result.needs_cause())?;
            has_authored_moments(self.run).then_some(Statement::Caption(index))
        };
        let statement = decision.cloned().map(Statement::Decided).or_else(outcome).or_else(caption);
        RunMoment {
            position: side.position,
            statements: Vec::from_iter(statement),
            subject: side.subject.clone(),
        }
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
        // The sentence about a zone's or a combined node's brokers stands for its controllers too.
        let config = self.run.last().config();
        let is_beside_broker = |id: BrokerId| {
            let mut brokers = failed.values().flat_map(|brokers| brokers.iter());
            let zone = config.rack_of_controller(id);
            brokers.any(|broker| {
                config.is_combined || zone.is_some() && zone == config.rack_of_broker(broker)
            })
        };
        let others = events.iter().filter(|event| match event.fact {
            Fact::ControllerStopped { controller, .. } => !is_beside_broker(controller),
            ref fact => matches!(fact, Fact::MemberStopped { .. }),
        });
        let has_controller =
            events.iter().any(|it| matches!(it.fact, Fact::ControllerStopped { .. }));
        let zone_of = |brokers: BrokerSet| {
            let zone = config.rack_of_broker(brokers.iter().next()?)?;
            let members = config
                .brokers
                .iter()
                .copied()
                .filter(|id| config.rack_of_broker(*id) == Some(zone));
            (BrokerSet::from_iter(members) == brokers && (has_controller || brokers.len() > 1))
                .then_some(zone)
        };
        let of_brokers = failed.iter().map(|(fault, brokers)| match zone_of(*brokers) {
            Some(zone) if *fault == BrokerFault::PowerCut => {
                Statement::ZoneLosesPower(zone, *brokers)
            }
            _ => Statement::Fails(*fault, *brokers),
        });
        let mut statements = Vec::from_iter(of_brokers.chain(others.copied().map(of_event)));
        if statements.is_empty() {
            statements.extend(isolation(&events).or_else(|| tell::headline(&events).map(of_event)));
        }
        if statements.is_empty() {
            statements.extend(self.repair(period));
        }
        statements
    }

    /// What the user has done in a period without a fault.
    fn repair(&self, period: &Period) -> Option<Statement> {
        let actions = user_actions(self.run).filter(|action| period.contains(&action.at));
        let events = Vec::from_iter(actions.flat_map(|action| self.run.events_at(action.position)));
        let started = events.iter().filter_map(|event| match event.fact {
            Fact::Started { broker } => Some(broker),
            _ => None,
        });
        let started = Some(BrokerSet::from_iter(started)).filter(|brokers| !brokers.is_empty());
        started.map(Statement::Starts).or_else(|| tell::headline(&events).map(of_event))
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
                    has_restarted: self.events(period).any(
                        |event| matches!(event.fact, Fact::Started { broker } if broker == leader),
                    ),
                })
            }
            _ => None,
        });
        match (leaderless(state, self.partition), partition.leader) {
            (Some(DecisionKind::NotEligible { running }), _) => Statement::NotEligible { running },
            (_, None) => Statement::NoLeader,
            (Some(_), Some(leader)) => Statement::LeaderDown(leader),
            // Without a controller, nobody replaces it.
            (None, Some(leader)) if state.broker(leader).is_some_and(|it| !it.has_process()) => {
                Statement::LeaderDown(leader)
            }
            (None, Some(_)) => election.unwrap_or(Statement::InSync(isr)),
        }
    }
}

fn of_event(event: &Event) -> Statement {
    let broker = match event.fact {
        Fact::ShutdownStarted { broker }
        | Fact::Stopped { broker, .. }
        | Fact::Started { broker }
        | Fact::Unregistered { broker }
        | Fact::Flushed { broker }
        | Fact::BrokerAdded { broker }
        | Fact::RetirementStarted { broker }
        | Fact::HaltedByLogDir { broker, .. }
        | Fact::LogRecoveryStarted { broker, .. }
        | Fact::CopyDeleted { broker, .. }
        | Fact::Slowed { broker, .. }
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
    let is_cut_off = |id| state.is_cut(Node::Producer, Node::Broker(id));
    match write.outcome(state)? {
        ProduceOutcome::Pending if holders.iter().any(is_cut_off) => {
            Some(Statement::WrittenWithoutAck)
        }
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
            Some(if write.is_lost_in(state) {
                Statement::LostDespiteCopy(holders)
            } else {
                Statement::IsOn(holders)
            })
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
