//! Whether two runs of a script met the same failure. A line such as `stop followers` depends on the settings.

use std::collections::BTreeMap;

use highwater_engine::Command;
use highwater_engine::command::Stop;
use highwater_engine::host::HostAction;

use super::Timeline;
use crate::outcome::user_partitions;

#[derive(Clone, Copy, PartialEq, Eq)]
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

impl Timeline {
    /// Whether each fault hit as many machines in both runs, or all of them. A broker that is cut off is one fault,
    /// however many links that takes. A failure that misses every replica is not the same as one that hits.
    #[doc(hidden)]
    #[must_use]
    pub fn has_same_faults(&self, other: &Timeline) -> bool {
        let [own, others] = [self, other].map(Timeline::faults);
        let sizes = [self, other].map(|run| run.source().brokers().len());
        let is_same =
            |(&(fault, count), &(other, other_count)): (&(Fault, usize), &(Fault, usize))| {
                fault == other
                    && (fault == Fault::CutLinks
                        || count == other_count
                        || [count, other_count] == sizes)
            };
        own.len() == others.len()
            && own.iter().zip(&others).all(is_same)
            && self.spares_replicas() == other.spares_replicas()
    }

    /// The faults of each line, and how often they happened.
    fn faults(&self) -> Vec<(Fault, usize)> {
        let mut lines: BTreeMap<u32, Vec<(Fault, usize)>> = BTreeMap::new();
        for executed in &self.played.executed {
            let Some(fault) = executed.action.command().and_then(Fault::of) else { continue };
            let faults = lines.entry(executed.line).or_default();
            match faults.iter_mut().find(|(it, _)| *it == fault) {
                Some((_, count)) => *count += 1,
                None => faults.push((fault, 1)),
            }
        }
        lines.into_values().flatten().collect()
    }

    pub(super) fn spares_replicas(&self) -> bool {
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
                Command::Pair(_)
                | Command::OnTarget(_)
                | Command::CutLink(..)
                | Command::Reassign(..)
                | Command::StopController(..) => Some(true),
                _ => None,
            })
            .peekable();
        self.deeds.is_empty() && hit.peek().is_some() && hit.all(|matters| !matters)
    }
}
