//! Passes each command to its cluster, and carries out those for the pair.

use highwater_protocol::mirror::SHUTDOWN_TIMEOUT;
use highwater_protocol::{ErrorCode, Offset, RecordId};

use super::state::{Pair, PairTurn, PeriodicTask, Process};
use crate::application::ApplicationCommand;
use crate::command::{Command, PairCommand, ProducerCommand, Refusal, Stop};
use crate::event::Fact;
use crate::ledger::ProduceOutcome;
use crate::mirror::Site;

impl Command {
    /// Whether it is for the producer or the group, which move in a failover.
    #[doc(hidden)]
    #[must_use]
    pub fn is_for_clients(&self) -> bool {
        match self {
            Command::Application(command) => !matches!(
                command,
                ApplicationCommand::SetRetention(..) | ApplicationCommand::AlterTopic(..)
            ),
            Command::Produce(_)
            | Command::EndTransaction(..)
            | Command::SetIdempotence(_)
            | Command::StopTraffic
            | Command::Producer(_)
            | Command::StopMember(..)
            | Command::StartMember(_)
            | Command::SlowMember(..) => true,
            _ => self.traffic_plan().is_some(),
        }
    }

    /// A failover moves one group, and no state that the producing application keeps. Only MirrorMaker creates the target's partitions.
    #[doc(hidden)]
    #[must_use]
    pub fn works_with_mirror(&self) -> bool {
        match self {
            Command::Application(
                ApplicationCommand::AddGroup(..)
                | ApplicationCommand::TakeSnapshot(_)
                | ApplicationCommand::LoadSnapshot(_)
                | ApplicationCommand::CloseGate(_)
                | ApplicationCommand::OpenGate(_)
                | ApplicationCommand::Publish(..),
            ) => false,
            Command::OnTarget(command) => {
                !matches!(**command, Command::CreateTopic { .. } | Command::Grow(..))
            }
            _ => true,
        }
    }

    /// The same for a cluster of a pair, if it can be given to either.
    #[doc(hidden)]
    #[must_use]
    pub fn on(self, site: Site) -> Command {
        if site == Site::Source
            || self.is_for_clients()
            || matches!(self, Command::Pair(_) | Command::OnTarget(_))
        {
            self
        } else {
            Command::OnTarget(Box::new(self))
        }
    }
}

impl Pair<'_> {
    pub(super) fn route(self, command: &Command) -> (Site, &Command) {
        match command {
            Command::OnTarget(command) => (Site::Target, command),
            _ if self.has_failed_over() && command.is_for_clients() => (Site::Target, command),
            _ => (Site::Source, command),
        }
    }

    pub(super) fn has_lost_metadata(self) -> bool {
        self.source.metadata_loss().or(self.target.metadata_loss()).is_some()
    }

    pub(super) fn check(self, command: &Command) -> Result<(), Refusal> {
        let is_change = match *command {
            _ if self.has_lost_metadata() => return Err(Refusal::MetadataLost),
            _ if !command.works_with_mirror() => return Err(Refusal::NotWithMirror),
            Command::Pair(PairCommand::FailOver) if self.has_failed_over() => {
                return Err(Refusal::FailedOver);
            }
            Command::Pair(PairCommand::FailOver) => true,
            Command::Pair(PairCommand::StopMirror(Stop::Clean)) => {
                self.maker.process == Process::Running
            }
            Command::Pair(PairCommand::StopMirror(_)) => self.maker.process != Process::Down,
            Command::Pair(PairCommand::StartMirror) => self.maker.process != Process::Running,
            Command::Pair(PairCommand::CutMirror(site)) => !self.maker.is_cut[site as usize],
            Command::Pair(PairCommand::HealMirror(site)) => self.maker.is_cut[site as usize],
            Command::Pair(PairCommand::StopCluster(site, how)) => {
                !self.for_all_nodes(site, Some(how)).is_empty()
            }
            Command::Pair(PairCommand::StartCluster(site)) => {
                !self.for_all_nodes(site, None).is_empty()
            }
            Command::Produce(ref write) if self.source.ledger.by_name(&write.name).is_some() => {
                return Err(Refusal::NameTaken(write.name.clone()));
            }
            _ => {
                let (site, command) = self.route(command);
                return self.get(site).check(command);
            }
        };
        if is_change { Ok(()) } else { Err(Refusal::Unchanged) }
    }

    /// The commands that stop all nodes of a cluster, or start them.
    #[must_use]
    pub fn for_all_nodes(self, site: Site, stop: Option<Stop>) -> Vec<Command> {
        let cluster = self.get(site);
        let brokers = cluster
            .brokers()
            .iter()
            .map(|it| stop.map_or(Command::Start(it.id), |how| Command::Stop(it.id, how)));
        let dedicated = cluster
            .config
            .controllers
            .voters()
            .iter()
            .filter(|id| cluster.config().broker_of(*id).is_none());
        let controllers = dedicated.map(|id| {
            stop.map_or(Command::StartController(id), |how| Command::StopController(id, how))
        });
        brokers.chain(controllers).filter(|it| cluster.check(it).is_ok()).collect()
    }
}

impl PairTurn<'_> {
    pub(super) fn submit(&mut self, command: &Command) -> Result<(), Refusal> {
        self.view().check(command)?;
        match self.view().route(command) {
            (_, Command::Pair(command)) => self.carry_out(*command),
            (site, command) => self.submit_to(site, command)?,
        }
        self.run_mirror(false, true);
        Ok(())
    }

    fn submit_to(&mut self, site: Site, command: &Command) -> Result<(), Refusal> {
        match site {
            Site::Source => self.source.submit(command, &mut self.out[0]),
            Site::Target => self.target.submit(command, &mut self.out[1]),
        }
    }

    fn carry_out(&mut self, command: PairCommand) {
        let now = self.source.now;
        match command {
            PairCommand::StopMirror(how) => {
                self.announce(Fact::MirrorStopped { how });
                if how == Stop::Clean {
                    self.maker.process = Process::Stopping(now + SHUTDOWN_TIMEOUT)
                } else {
                    self.end_process()
                }
            }
            PairCommand::StartMirror => {
                // A start during a shutdown follows it, and so continues where the old process ends.
                self.store_positions();
                self.maker.process = Process::Running;
                self.maker.due = PeriodicTask::ALL.map(|it| now + it.interval(&self.maker.config));
                self.announce(Fact::MirrorStarted);
                self.refresh_topics();
            }
            PairCommand::CutMirror(cluster) => {
                self.maker.is_cut[cluster as usize] = true;
                self.announce(Fact::MirrorLinkCut { cluster });
            }
            PairCommand::HealMirror(cluster) => {
                self.maker.is_cut[cluster as usize] = false;
                self.announce(Fact::MirrorLinkHealed { cluster });
            }
            PairCommand::StopCluster(cluster, how) => {
                self.view()
                    .for_all_nodes(cluster, Some(how))
                    .iter()
                    .for_each(|it| _ = self.submit_to(cluster, it));
                self.announce(Fact::ClusterStopped { cluster, how });
            }
            PairCommand::StartCluster(cluster) => {
                self.view()
                    .for_all_nodes(cluster, None)
                    .iter()
                    .for_each(|it| _ = self.submit_to(cluster, it));
                self.announce(Fact::ClusterStarted { cluster });
            }
            PairCommand::FailOver => self.fail_over(),
        }
    }

    pub(super) fn finish_shutdown(&mut self) {
        if let Process::Stopping(until) = self.maker.process
            && (until <= self.source.now
                || self.maker.tasks.iter().all(|it| it.memory.writes.is_empty()))
        {
            self.store_positions();
            self.send_syncs();
            self.end_process();
        }
    }

    fn end_process(&mut self) {
        (self.maker.process, self.maker.link_free_at) = (Process::Down, 0);
        for write in
            self.maker.tasks.iter_mut().flat_map(|it| std::mem::take(&mut it.memory).writes)
        {
            self.target.ledger.batch_mut(write.batch).outcome =
                ProduceOutcome::Unknown(ErrorCode::NetworkException);
        }
    }

    /// The applications reconnect with new clients. What the old producer had buffered fails.
    fn fail_over(&mut self) {
        let commands = self.client_commands();
        self.target.producer.start(self.target.controller.controller.image());
        self.target.producer.configure_like(&self.source.producer);
        for (new, old) in self.target.group.members.iter_mut().zip(self.source.members()) {
            (new.application, new.slow) = (old.application, old.slow);
        }
        for (record, copy) in &self.maker.first_copies.clone() {
            self.carry_result(*record, *copy);
        }
        for partition in self.target.group_partitions() {
            let preloaded = self
                .source
                .config
                .preloads
                .iter()
                .filter(|it| it.partition == partition)
                .map(|it| it.count)
                .sum();
            let began = self.source.ledger.outside.groups[0]
                .began
                .get(&partition)
                .map_or(preloaded, |it| it.0.min(preloaded));
            self.target.ledger.outside.groups[0].note_beginning(partition, Offset(began));
        }
        self.maker.has_failed_over = true;
        let counts = self.view().counts();
        let [cause, _] =
            self.announce(Fact::FailedOver { unmirrored: counts.missing + counts.lag });
        self.source.disconnect_clients(cause, &mut self.out[0]);
        // Traffic to a topic that the target lacks ends.
        commands.iter().for_each(|it| _ = self.submit_to(Site::Target, it));
    }

    /// What gives the target the source's clients. A group that is stopped starts with all its consumers.
    fn client_commands(&self) -> Vec<Command> {
        let mut members: Vec<u8> =
            self.source.members().iter().filter(|it| it.is_up).map(|it| it.id.consumer).collect();
        if members.is_empty() {
            members.extend(1..=self.source.config.group.map_or(0, |it| it.consumers.max(1)));
        }
        let plans = self.source.traffic().running_sources().map(|source| source.plan);
        let crash =
            (!self.source.producer.is_up()).then_some(Command::Producer(ProducerCommand::Crash));
        members
            .into_iter()
            .map(Command::StartMember)
            .chain(plans.map(Command::from))
            .chain(crash)
            .collect()
    }

    /// The application's own store survives the failover, so a copy counts as processed if its record was.
    pub(super) fn carry_result(&mut self, record: RecordId, copy: RecordId) {
        self.target.ledger.first_send_times.insert(copy, self.source.ledger.sent_at(record));
        let Some((old, new)) = self
            .source
            .ledger
            .outside
            .groups
            .first()
            .zip(self.target.ledger.outside.groups.first_mut())
        else {
            return;
        };
        if let times @ 1.. = old.times_done(record) {
            new.done.insert(copy, times);
        }
        new.dead_letters.extend(old.dead_letters.contains(&record).then_some(copy));
    }
}
