//! Whether two runs of a script met the same failure. A line such as `stop followers` depends on the settings.

use std::hash::{Hash, Hasher};

use highwater_engine::command::Stop;
use highwater_engine::digest::StableHasher;
use highwater_engine::host::HostAction;
use highwater_engine::table::SmallMap;
use highwater_engine::{Command, Node};
use highwater_protocol::lag::Millis;
use serde::{Deserialize, Serialize};

use super::Timeline;
use crate::branches::UserActionKind;
use crate::outcome::user_partitions;
use crate::roles::BrokerRef;
use crate::script::Action;

#[derive(Clone, Copy, PartialEq, Eq, Hash)]
enum Fault {
    Stop(Stop),
    Slow,
    Host(HostAction),
    LostDisk,
    CutLinks,
    StopController(Stop),
    StopConsumer(Stop),
}

impl Fault {
    fn of(command: &Command) -> Option<Fault> {
        Some(match *command {
            Command::OnTarget(ref command) => return Fault::of(command),
            Command::Stop(_, how) | Command::Restart(_, how) => Fault::Stop(how),
            Command::Slow(_, 1..) => Fault::Slow,
            Command::Host(_, action) => Fault::Host(action),
            Command::ReplaceDisk(_) | Command::ReplaceControllerDisk(_) => Fault::LostDisk,
            Command::CutLink(..) => Fault::CutLinks,
            Command::StopController(_, how) => Fault::StopController(how),
            Command::StopMember(_, how) => Fault::StopConsumer(how),
            _ => return None,
        })
    }
}

/// The failure that a run met, small enough to be kept with its result.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Faults {
    /// A digest of each fault with the number of machines that it hit.
    by_count: u32,
    /// That digest, but without the number where a fault hit every broker.
    by_extent: u32,
    /// `by_count`, but with one fault for a rack that stops.
    by_rack: u32,
    /// A digest of the scenario's machines and racks.
    layout: u32,
    /// Whether there are faults, and all are on brokers without a replica.
    pub spare_replicas: bool,
    /// When the script ended.
    pub duration: Millis,
}

impl Faults {
    /// Whether each fault hit as many machines in both runs, or all of them. In two different clusters, it is enough that
    /// a rack stops in both. A failure that misses every replica is not the same as one that hits.
    #[must_use]
    pub fn are_like(self, other: Faults) -> bool {
        let stop_same_racks = self.layout != other.layout && self.by_rack == other.by_rack;
        (self.by_count == other.by_count || self.by_extent == other.by_extent || stop_same_racks)
            && self.spare_replicas == other.spare_replicas
    }
}

impl Timeline {
    /// The faults of the script. A broker that is cut off is one fault, however many links that takes.
    #[doc(hidden)]
    #[must_use]
    pub fn faults(&self) -> Faults {
        let brokers = self.source().brokers().len();
        let [mut by_count, mut by_extent, mut by_rack, mut layout] = [0; 4].map(StableHasher::new);
        let rack_lines = self.rack_lines();
        for (line, faults) in self.faults_by_line().iter() {
            let stops_rack = rack_lines.contains(line);
            stops_rack.hash(&mut by_rack);
            for &(fault, count) in faults {
                let count = (fault != Fault::CutLinks).then_some(count);
                (fault, count).hash(&mut by_count);
                (fault, count.filter(|count| *count != brokers)).hash(&mut by_extent);
                if !stops_rack {
                    (fault, count).hash(&mut by_rack);
                }
            }
        }
        let (scenario, config) = (self.model(), self.model().config());
        (&scenario.config.brokers, &config.racks, &config.controller_racks).hash(&mut layout);
        (scenario.config.controllers.voters().len(), config.is_combined).hash(&mut layout);
        Faults {
            by_count: by_count.finish() as u32,
            by_extent: by_extent.finish() as u32,
            by_rack: by_rack.finish() as u32,
            layout: layout.finish() as u32,
            spare_replicas: self.spares_replicas(),
            duration: self.script_duration,
        }
    }

    /// The line of each fault that the script caused, once for each machine. Cut links count once for each line.
    #[doc(hidden)]
    #[must_use]
    pub fn fault_lines(&self) -> Vec<u32> {
        let mut lines = Vec::new();
        for executed in &self.played.executed {
            match executed.action.command().and_then(Fault::of) {
                Some(Fault::CutLinks) if lines.contains(&executed.line) => {}
                Some(_) => lines.push(executed.line),
                None => {}
            }
        }
        lines
    }

    /// The times at which the script or the user has done something that can end an outage, each with
    /// whether that was the start of a node.
    #[doc(hidden)]
    #[must_use]
    pub fn repair_times(&self) -> Vec<(Millis, bool)> {
        let can_repair = |command: &Command| match Fault::of(command) {
            Some(fault) => {
                matches!(fault, Fault::Host(_)) || matches!(command, Command::Restart(..))
            }
            None => {
                !matches!(command, Command::Produce(_) | Command::Flush(_) | Command::Consume(..))
            }
        };
        let scripted =
            self.played.executed.iter().filter_map(|it| Some((it.at, it.action.command()?)));
        let by_hand = self.user_actions().iter().filter_map(|action| match &action.kind {
            UserActionKind::Command(command) => Some((self.time_at(action.position), &**command)),
            UserActionKind::Advance(_) => None,
        });
        let repairs = scripted.chain(by_hand).filter(|(_, command)| can_repair(command));
        let is_start = |command: &Command| {
            matches!(
                command,
                Command::Start(_) | Command::StartController(_) | Command::StartMember(_)
            )
        };
        repairs.map(|(at, command)| (at, is_start(command))).collect()
    }

    /// The faults of each line, and how often they happened.
    fn faults_by_line(&self) -> SmallMap<u32, Vec<(Fault, usize)>> {
        let mut lines: SmallMap<u32, Vec<(Fault, usize)>> = SmallMap::new();
        for executed in &self.played.executed {
            let Some(fault) = executed.action.command().and_then(Fault::of) else { continue };
            let faults = lines.get_or_insert_with(executed.line, Vec::new);
            match faults.iter_mut().find(|(it, _)| *it == fault) {
                Some((_, count)) => *count += 1,
                None => faults.push((fault, 1)),
            }
        }
        lines
    }

    /// The lines of the script that name a rack.
    fn rack_lines(&self) -> Vec<u32> {
        let statements = self.model().script.iter().filter(|statement| {
            let Action::Template(template) = &statement.action else { return false };
            let mut brokers = template.selectors.iter().flat_map(|selector| &selector.include);
            brokers.any(|broker| matches!(broker, BrokerRef::Rack(_)))
        });
        statements.map(|statement| statement.line).collect()
    }

    fn spares_replicas(&self) -> bool {
        let state = self.source();
        let has_replica = |broker| {
            user_partitions(state)
                .filter_map(|id| state.registration(id))
                .any(|it| it.replicas.contains(broker))
        };
        let commands = self.played.executed.iter().filter_map(|it| it.action.command());
        let mut hit = commands
            .filter_map(|command| match command {
                Command::Stop(id, _)
                | Command::Restart(id, _)
                | Command::Slow(id, _)
                | Command::Host(id, _) => Some(has_replica(id)),
                Command::CutLink(Node::Broker(first), Node::Broker(second)) => {
                    Some(has_replica(first) && has_replica(second))
                }
                Command::Pair(_)
                | Command::OnTarget(_)
                | Command::CutLink(..)
                | Command::Reassign(..)
                | Command::StopController(..) => Some(true),
                _ => None,
            })
            .peekable();
        self.follows_script() && hit.peek().is_some() && hit.all(|matters| !matters)
    }
}
