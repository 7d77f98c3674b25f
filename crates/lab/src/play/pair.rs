//! Passes each command to its cluster, and carries out those for a pair.

use highwater_engine::command::PairCommand;
use highwater_engine::mirror::Site;
use highwater_engine::{Command, Stop};

use super::{Performance, RealPlayer};
use crate::failure::LabResult;
use crate::mirror;
use crate::network::{self, Link, Machine};
use crate::operator::{Deal, Operator};

impl RealPlayer<'_> {
    pub(super) fn operate(&mut self, command: &Command) -> LabResult<Deal> {
        let Performance { cluster, clients, names, .. } = &mut self.played;
        let refusal = match (command, &mut cluster.target) {
            (Command::Pair(command), Some(_)) => {
                return self.operate_pair(*command).map(|()| Deal::Done);
            }
            (Command::OnTarget(command), Some(target)) => target.carry_out(command)?,
            (_, Some(target)) if target.has_clients && command.is_for_clients() => {
                target.carry_out(command)?
            }
            _ => {
                let mut operator = Operator::of(&self.play.scenario, names, self.idempotence);
                let deal = operator.carry_out(command, cluster, clients);
                self.idempotence = operator.idempotence;
                return deal;
            }
        };
        Ok(refusal.map_or(Deal::Done, Deal::Refused))
    }

    fn operate_pair(&mut self, command: PairCommand) -> LabResult<()> {
        let cluster = &mut self.played.cluster;
        let commands: Vec<Command> = match command {
            PairCommand::StopMirror(how) => return cluster.end(Machine::Mirror, how),
            PairCommand::StartMirror => return mirror::start(cluster),
            PairCommand::CutMirror(site) => return network::set_mirror_link(site, Link::Cut),
            PairCommand::HealMirror(site) => return network::set_mirror_link(site, Link::Whole),
            PairCommand::StopCluster(site, how) => self.for_all_nodes(site, Some(how)),
            PairCommand::StartCluster(site) => self.for_all_nodes(site, None),
            PairCommand::FailOver => {
                let mut members = cluster.running_members();
                members.iter().try_for_each(|id| cluster.stop_member(*id, Stop::Crash))?;
                if members.is_empty() {
                    members
                        .extend(1..=self.play.scenario.group().map_or(0, |it| it.consumers.max(1)));
                }
                cluster.target.iter_mut().for_each(|it| it.has_clients = true);
                members
                    .into_iter()
                    .map(Command::StartMember)
                    .chain(self.idempotence.map(Command::SetIdempotence))
                    .collect()
            }
        };
        commands.iter().try_for_each(|it| self.operate(it).map(drop))
    }

    /// The commands that the engine gave next for a whole cluster.
    fn for_all_nodes(&mut self, site: Site, stop: Option<Stop>) -> Vec<Command> {
        let commands = self
            .before_cluster_commands
            .pop_front()
            .and_then(|it| Some(it.pair()?.for_all_nodes(site, stop)));
        commands.into_iter().flatten().map(|it| it.on(site)).collect()
    }
}
