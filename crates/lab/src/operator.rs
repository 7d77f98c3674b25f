//! Does to a real cluster what a script asks for.

mod flow;
mod requests;

use std::thread;
use std::time::Duration;

use highwater_engine::Command;
use highwater_engine::application::ApplicationCommand;
use highwater_engine::command::{Node, Produce, Stop};
use highwater_engine::config::ClusterConfig;
use highwater_engine::host::HostAction;
use highwater_engine::idempotence::Idempotence;
use highwater_protocol::BrokerId;
use highwater_protocol::group::METADATA_MAX_AGE;
use highwater_protocol::produce::Acks;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;

use crate::capacity;
use crate::clients::{Clients, Reply};
use crate::cluster::RealCluster;
use crate::failure::LabResult;
use crate::keepers::Keepers;
use crate::members;
use crate::names::{ClusterNames, names_of};
use crate::network::{self, Link, Machine};
use crate::{hosts, plans, traffic, voters};

/// What came of a command.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) enum Deal {
    /// It was done.
    Done,
    /// Kafka refused it, with this error.
    Refused(String),
    /// It can't be done on a real cluster, for this reason.
    Impossible(&'static str),
}

/// Whoever runs the cluster.
pub(crate) struct Operator<'a> {
    scenario: &'a Scenario,
    /// What the engine starts with, which has the clients' defaults.
    config: ClusterConfig,
    names: &'a ClusterNames,
    /// How long a restart leaves a process down.
    restart_pause: Duration,
    pub(crate) idempotence: Option<Idempotence>,
}

impl<'a> Operator<'a> {
    pub(crate) fn of(
        scenario: &'a Scenario,
        names: &'a ClusterNames,
        idempotence: Option<Idempotence>,
    ) -> Operator<'a> {
        let restart_pause = Duration::from_millis(scenario.timings().restart_pause);
        Operator {
            scenario,
            config: Settings::NONE.config(scenario),
            names,
            restart_pause,
            idempotence,
        }
    }

    /// Does what a command says.
    pub(crate) fn carry_out(
        &mut self,
        command: &Command,
        cluster: &mut RealCluster,
        clients: &mut Clients,
    ) -> LabResult<Deal> {
        match command {
            Command::Produce(produce) => {
                if let Some(asked) = produce.at {
                    let known = cluster.registrations(clients)?;
                    let state = known.of(self.names.partition(produce.partition)).last();
                    if state.and_then(|state| state.leader) != Some(asked) {
                        return Ok(Deal::Impossible("a real producer asks the leader"));
                    }
                }
                return self.produce(produce, clients);
            }
            Command::Stop(broker, Stop::Clean) if plans::has_totals(self.scenario) => {
                cluster.request_shutdown(*broker)?
            }
            Command::Stop(broker, Stop::Clean) => cluster.begin_shutdown(*broker)?,
            Command::Stop(broker, how) => cluster.stop_broker(*broker, *how)?,
            _ if let Some(plan) = command.traffic_plan().filter(|_| self.scenario.has_sizes()) => {
                let settings = traffic::settings(plan, self.idempotence, &self.config);
                capacity::start_traffic(plan, &settings, self.scenario, clients)?
            }
            _ if let Some(plan) =
                command.traffic_plan().filter(|plan| plan.partitioning.is_none()) =>
            {
                let settings = traffic::settings(plan, self.idempotence, &self.config);
                traffic::start(plan, &settings, self.scenario, clients)?
            }
            Command::StopTraffic => drop(clients.demand(&["traffic-off"])?),
            Command::Start(broker) => self.start(*broker, cluster, clients)?,
            Command::Restart(broker, how) => {
                cluster.stop_broker(*broker, *how)?;
                thread::sleep(self.restart_pause);
                self.start(*broker, cluster, clients)?;
            }
            Command::ReplaceDisk(broker) => cluster.replace_disk(*broker, clients)?,
            Command::StopController(controller, how) => {
                cluster.stop_controller(*controller, *how)?
            }
            Command::StartController(controller) => cluster.start_controller(*controller)?,
            Command::ReplaceControllerDisk(controller) => {
                voters::replace_disk(*controller, cluster, clients)?
            }
            Command::ChangeVoters(controller, change) => {
                return Ok(match voters::change(*controller, *change, cluster, clients)? {
                    Reply::Done(_) => Deal::Done,
                    Reply::Refused(_, message) => Deal::Refused(message),
                });
            }
            Command::StartMember(id) => cluster.start_member(*id)?,
            Command::Application(ApplicationCommand::AddGroup(_, ids, _)) => {
                ids.iter().try_for_each(|id| cluster.start_member(*id))?
            }
            // The lab's applications have no safeguards.
            Command::Application(ApplicationCommand::SetSafeguard(_, _, false)) => {}
            Command::Application(ApplicationCommand::Pause(id)) => members::request(*id, "pause")?,
            Command::Application(ApplicationCommand::Resume(id)) => {
                members::request(*id, "resume")?
            }
            Command::Application(ApplicationCommand::SetResumeAt(group, length)) => {
                for id in flow::members_of(group, cluster) {
                    members::set_resume_at(id, *length)?;
                }
            }
            Command::Application(ApplicationCommand::Seek(group, only, target)) => {
                self.seek(group, *only, *target, cluster, clients)?
            }
            Command::Application(ApplicationCommand::TakeSnapshot(group)) => {
                self.take_snapshot(group, cluster, clients)?
            }
            // It changes only the cache, which the lab's applications lack.
            Command::Application(ApplicationCommand::LoadSnapshot(_)) => {}
            Command::StopMember(id, how) => cluster.stop_member(*id, *how)?,
            Command::SlowMember(id, extra) => members::slow_down(*id, *extra)?,
            Command::Host(broker, action) => {
                if let Reply::Refused(..) = hosts::apply(*broker, *action, cluster, clients)? {
                    return Ok(Deal::Impossible(
                        "a quota is set through the running broker, in Kafka 2.3 or later",
                    ));
                }
            }
            Command::CutLink(a, b) | Command::HealLink(a, b)
                if cluster.config().is_combined
                    && matches!(a.max(b), Node::Controller | Node::Voter(_)) =>
            {
                return Ok(Deal::Impossible(
                    "a combined node has one address; name the brokers instead",
                ));
            }
            Command::SetRecoveryStrategy(..) => {
                return Ok(Deal::Impossible("no Kafka release has unclean.recovery.strategy"));
            }
            Command::CutLink(a, b) => set_links(*a, *b, Link::Cut, cluster.controllers())?,
            Command::HealLink(a, b) => set_links(*a, *b, Link::Whole, cluster.controllers())?,
            Command::Slow(broker, ms) => cluster.slow_down(*broker, Duration::from_millis(*ms))?,
            Command::Flush(broker) => {
                cluster.disk(*broker).into_iter().for_each(|disk| disk.flush())
            }
            Command::SetIdempotence(idempotence) => self.idempotence = Some(*idempotence),
            Command::StopRemoteStorage => crate::tiers::set_reachable(false)?,
            Command::StartRemoteStorage => crate::tiers::set_reachable(true)?,
            _ => return self.administer(command, cluster, clients),
        }
        Ok(Deal::Done)
    }

    fn start(
        &self,
        broker: BrokerId,
        cluster: &mut RealCluster,
        clients: &mut Clients,
    ) -> LabResult<()> {
        let throttles = |it: &Command| matches!(it, Command::Host(id, HostAction::Throttle(_)) if *id == broker);
        // A combined node needs its links to reach the quorum.
        if self.commands().any(throttles) && !cluster.config().is_combined {
            hosts::start_throttled(broker, cluster, clients)
        } else {
            cluster.start_broker(broker)
        }
    }

    /// Has the script's producers ask who leads before it begins, as in the engine, where it matters: nobody tells them that
    /// a leader was replaced which doesn't know it. Where a write names its broker, the producer has heard.
    pub(crate) fn prepare(&self, clients: &mut Clients) -> LabResult<()> {
        if self
            .commands()
            .any(|it| matches!(it, Command::Produce(write) if write.transaction.is_some()))
        {
            clients.demand(&["prepare-transactions"])?;
        }
        if !self.has_blind_leaders() {
            return Ok(());
        }
        for write in self.writes() {
            let name = self.names.partition(write.partition);
            let topic = name.rsplit_once('-').map_or(name, |(topic, _)| topic);
            clients.demand(&["prepare", topic, &self.settings(write)])?;
        }
        Ok(())
    }

    fn has_blind_leaders(&self) -> bool {
        let is_cut = |command: &Command| {
            matches!(
                command,
                Command::CutLink(Node::Broker(_), Node::Controller)
                    | Command::CutLink(Node::Controller, Node::Broker(_))
            )
        };
        self.commands().any(is_cut) && self.writes().all(|write| write.at.is_none())
    }

    fn writes(&self) -> impl Iterator<Item = &Produce> {
        self.commands().filter_map(|command| match command {
            Command::Produce(produce) if produce.transaction.is_none() => Some(produce),
            _ => None,
        })
    }

    fn commands(&self) -> impl Iterator<Item = &Command> {
        plans::commands(self.scenario)
    }

    fn produce(&self, produce: &Produce, clients: &mut Clients) -> LabResult<Deal> {
        self.send(produce, &self.settings(produce), clients)
    }

    /// A producer's configurations.
    fn settings(&self, produce: &Produce) -> String {
        let timings = &self.scenario.timings();
        let (retries, by_default) = self.config.retries_and_idempotence(produce, None);
        let is_numbered = produce.transaction.is_some()
            || self.idempotence.map_or(by_default, |it| it == Idempotence::On)
                && produce.acks == Acks::All;
        // Kafka refuses to number batches that are never tried again.
        let retries = retries.clamp(is_numbered.into(), i32::MAX.unsigned_abs());
        let mut settings = format!(
            "acks={},retries={retries},enable.idempotence={is_numbered},{}",
            produce.acks.name(),
            traffic::timeouts(&self.config),
        );
        if produce.transaction.is_some() {
            settings.push_str(&format!(",transaction.timeout.ms={}", timings.transaction_timeout));
        }
        if self.scenario.config().has_tiered_topics() {
            // Segments are counted in records, so each is a batch.
            settings.push_str(",batch.size=1,max.in.flight.requests.per.connection=1");
        }
        if self.is_chosen(produce) || self.has_blind_leaders() {
            // Where it sends things is a matter of what it knows of partitions and leaders, and for how long.
            settings.push_str(&format!(",metadata.max.age.ms={METADATA_MAX_AGE}"));
        }
        settings
    }

    /// Whether the producer chooses a partition, by the key.
    fn is_chosen(&self, produce: &Produce) -> bool {
        let name = self.names.partition(produce.partition);
        let topic = name.rsplit_once('-').map_or(name, |(topic, _)| topic);
        produce.key.is_some() && self.names.partitions_of(topic) != 1
    }

    fn send(&self, produce: &Produce, settings: &str, clients: &mut Clients) -> LabResult<Deal> {
        let name = self.names.partition(produce.partition);
        let (topic, number) = name.rsplit_once('-').unwrap_or((name, "0"));
        let number = if self.is_chosen(produce) { "-" } else { number };
        let records = names_of(&produce.name, produce.count);
        let transaction = produce.transaction.as_deref().unwrap_or("-");
        let key = match &produce.key {
            Some(key) if key.is_tombstone => format!("{}!", key.name),
            Some(key) => key.name.to_string(),
            None => "-".to_owned(),
        };
        let mut words = vec!["send", topic, number, &key, transaction, settings];
        words.extend(records.iter().map(String::as_str));
        Ok(match clients.ask(&words)? {
            Reply::Done(_) => Deal::Done,
            Reply::Refused(error, _) => Deal::Refused(error),
        })
    }
}

fn set_links(a: Node, b: Node, link: Link, controllers: &Keepers) -> LabResult<()> {
    for from in machines(a, controllers) {
        for to in machines(b, controllers) {
            network::set_link(from, to, link)?;
        }
    }
    Ok(())
}

fn machines(node: Node, controllers: &Keepers) -> Vec<Machine> {
    match node {
        Node::Broker(id) => vec![Machine::Broker(id)],
        Node::Controller => controllers.machines(),
        Node::Voter(id) => vec![controllers.machine(id)],
        Node::Member(id) => vec![Machine::Member(id)],
        Node::Producer => vec![Machine::Clients],
        Node::Consumer => vec![Machine::Consumer],
    }
}
