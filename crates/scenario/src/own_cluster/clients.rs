//! Fits a script to a cluster's partitions, producer and consumers.

use highwater_engine::application::ApplicationCommand;
use highwater_engine::group::GroupConfig;
use highwater_engine::idempotence::Idempotence;
use highwater_engine::traffic::{Partitioning, Producers, TrafficPlan};
use highwater_engine::{Command, Node, PartitionId};

use super::default_group;
use crate::condition::{Claim, Condition, Polarity};
use crate::format::template_source;
use crate::model::{Scenario, Statement};
use crate::parse::MOST_PARTS;
use crate::roles::BrokerRef;
use crate::script::Action;

/// The highest rate that more partitions give traffic, in records per second.
const RATE_MAX: u32 = 100;

/// The settings that a scenario's producer starts with. `None` is the client's default.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct ProducerSetup {
    /// `retries`
    pub retries: Option<u32>,
    /// `enable.idempotence`
    pub idempotence: Option<Idempotence>,
    /// The bytes per second of its traffic, if that has sizes.
    pub write_rate: Option<u64>,
    /// Who writes those bytes.
    #[doc(hidden)]
    pub producers: Option<Producers>,
}

impl ProducerSetup {
    /// What a script sets up to its first `traffic`.
    #[must_use]
    pub fn of(scenario: &Scenario) -> ProducerSetup {
        let mut setup = ProducerSetup::default();
        for command in scenario.script.iter().filter_map(|it| it.action.command()) {
            if let Command::SetIdempotence(value) = command {
                setup.idempotence = Some(*value);
            } else if let Some(plan) = command.traffic_plan() {
                return ProducerSetup {
                    retries: plan.retries,
                    write_rate: plan.bytes,
                    producers: plan.producers,
                    ..setup
                };
            }
        }
        ProducerSetup::default()
    }

    /// Changes the number of producers, and keeps their `batch.size`.
    pub(super) fn set_count(&mut self, count: Option<u32>) {
        let batch_size = self.producers.map_or(Producers::BATCH_SIZE, |old| old.batch_size);
        self.producers = count.map(|count| Producers { count, batch_size });
    }
}

impl Scenario {
    /// This cluster with the script of another scenario, whose roles refer to the first partition.
    #[must_use]
    pub fn with_script_of(&self, other: &Scenario) -> Scenario {
        let mut scenario = Scenario { contrast: None, script: Vec::new(), ..self.clone() };
        scenario.fit_script(other, ProducerSetup::of(self));
        scenario
    }

    /// As [`Scenario::with_script_of`], but the clients with which this script begins stay as they are.
    pub(crate) fn with_faults_of(&self, other: &Scenario) -> Scenario {
        let mut scenario = self.with_script_of(other);
        if let Some((own, fitted)) = self.clients().zip(scenario.clients().map(<[_]>::len)) {
            // The lines are those of the other script.
            let own = own.iter().map(|statement| Statement::of(statement.action.clone()));
            scenario.script.splice(..fitted, own);
        }
        scenario
    }

    /// The first statements of the script, which set up and start its clients; `None` unless they start traffic.
    fn clients(&self) -> Option<&[Statement]> {
        let starts_traffic =
            |it: &Statement| it.action.command().and_then(Command::traffic_plan).is_some();
        let is_of_client = |it: &&Statement| {
            let sets_up = matches!(
                it.action.command(),
                Some(
                    Command::Consume(..)
                        | Command::ConsumeInRack(..)
                        | Command::SetIdempotence(_)
                        | Command::Producer(_)
                        | Command::Application(ApplicationCommand::SetSafeguard(..))
                )
            );
            !it.is_user_action && (sets_up || starts_traffic(it))
        };
        let clients = &self.script[..self.script.iter().take_while(is_of_client).count()];
        clients.iter().any(starts_traffic).then_some(clients)
    }

    /// Takes the script of a scenario with another cluster. Returns how many of its commands don't apply to this one.
    pub(super) fn fit_script(&mut self, source: &Scenario, producer: ProducerSetup) -> usize {
        self.moment_edits.clear();
        let idempotence = producer.idempotence.map(Command::SetIdempotence);
        self.script =
            idempotence.map(|it| Statement::of(Action::Command(it))).into_iter().collect();
        let (mut dropped, mut has_traffic) = (0, false);
        for mut statement in source.script.iter().cloned() {
            match &mut statement.action {
                Action::Command(Command::SetIdempotence(_)) if !has_traffic => continue,
                Action::Command(Command::Consume(..)) if self.has_consumers() && !has_traffic => {
                    continue;
                }
                Action::Command(command) if let Some(plan) = command.traffic_plan() => {
                    let bytes = producer
                        .write_rate
                        .map(|rate| plan.bytes.filter(|_| has_traffic).unwrap_or(rate));
                    let producers = match (bytes, plan.bytes) {
                        (Some(_), _) => {
                            plan.producers.filter(|_| has_traffic).or(producer.producers)
                        }
                        (None, None) => plan.producers,
                        (None, Some(_)) => None,
                    };
                    let record_size = plan
                        .record_size
                        .filter(|size| bytes.is_none_or(|rate| rate >= (*size).into()));
                    let retries = producer.retries;
                    let plan = TrafficPlan { retries, bytes, record_size, producers, ..plan };
                    let before = (!statement.is_user_action).then(|| source.topics[0].partitions);
                    *command = self.fit_traffic(plan, before).into();
                    has_traffic = true;
                }
                Action::Command(Command::CreateTopic { topic, .. }) => {
                    let name = |of: &Scenario, id| of.partition(id).map(|(it, _)| it.name.clone());
                    let mut ids = (0..self.partition_count() as u16).map(PartitionId);
                    *topic =
                        ids.find(|id| name(self, *id) == name(source, *topic)).unwrap_or(*topic);
                }
                action if !self.has_subject_of(action) => {
                    dropped += usize::from(action.command().is_some());
                    continue;
                }
                Action::Until(condition) if waits_for_isr(condition) => {
                    let partitions =
                        (0..self.topics[0].partitions.min(MOST_PARTS) as u16).map(PartitionId);
                    let parts = partitions.map(|id| Condition::is(Claim::IsrSettled(id)));
                    *condition = Condition::all(parts.collect());
                }
                Action::Template(template) => template.source = template_source(self, template),
                _ => {}
            }
            self.script.push(statement);
        }
        dropped
    }

    /// Whether its producer has other than the default `retries` or idempotence.
    pub(crate) fn configures_producer(&self) -> bool {
        let ProducerSetup { retries, idempotence, .. } = ProducerSetup::of(self);
        retries.is_some() || idempotence.is_some()
    }

    /// Whether it has consumers that differ from those which the playground adds for several partitions.
    pub(crate) fn configures_group(&self) -> bool {
        let differs = |group: GroupConfig| {
            group
                != GroupConfig {
                    consumers: group.consumers,
                    offsets: group.offsets,
                    ..default_group()
                }
        };
        self.has_consumers() && self.config.group.is_some_and(differs)
    }

    fn has_consumers(&self) -> bool {
        self.config.group.is_some_and(|group| group.consumers > 0)
    }

    /// Traffic goes to the whole topic. Given the partitions that it was written for, each keeps its rate.
    fn fit_traffic(&self, mut plan: TrafficPlan, before: Option<usize>) -> TrafficPlan {
        let topic = &self.topics[0];
        // A load keeps its rate, which is that of the whole topic.
        let is_slow =
            plan.traffic.rate <= RATE_MAX && plan.record_size.is_none() && plan.producers.is_none();
        if let Some(before) = before.filter(|_| plan.bytes.is_some() || is_slow) {
            let shared_by = if plan.partitioning.is_some() { before as u32 } else { 1 };
            let each = (plan.traffic.rate / shared_by).max(1);
            plan.traffic.rate = (each * topic.partitions as u32).min(RATE_MAX);
        }
        let in_turn = (topic.assignments.len() > 1).then_some(Partitioning::RoundRobin);
        plan.partitioning =
            plan.partitioning.filter(|it| *it != Partitioning::RoundRobin).or(in_turn);
        plan.traffic.partition = PartitionId(0);
        plan
    }

    /// Whether the cluster has the partitions and the consumer that an action names. The parser would not notice.
    fn has_subject_of(&self, action: &Action) -> bool {
        let exists = |id: &PartitionId| usize::from(id.0) < self.topics[0].assignments.len();
        let selectors = if let Action::Template(it) = action { &it.selectors[..] } else { &[] };
        let mut brokers = selectors.iter().flat_map(|it| it.include.iter().chain(&it.except));
        brokers.all(|it| !matches!(it, BrokerRef::Role(_, id) if !exists(id)))
            && match action.command() {
                Some(Command::Produce(produce)) => exists(&produce.partition),
                Some(
                    Command::Elect(id, _)
                    | Command::Reassign(id, _)
                    | Command::CancelReassignment(id)
                    | Command::DeleteRecords(id, _)
                    | Command::Consume(id, ..)
                    | Command::ConsumeInRack(id, ..),
                ) => exists(id),
                Some(Command::CutLink(a, b) | Command::HealLink(a, b)) => {
                    !(self.has_consumers() && [a, b].contains(&&Node::Consumer))
                }
                _ => true,
            }
    }
}

/// Whether a condition says only that ISRs have settled.
fn waits_for_isr(condition: &Condition) -> bool {
    let is_settled = |part: &&Condition| {
        part.polarity == Polarity::Is && matches!(part.claim, Claim::IsrSettled(_))
    };
    let parts = condition.parts();
    !parts.is_empty() && parts.iter().all(is_settled)
}
