//! Which settings of a topic are unwise: each is played on a partition with which all is well, and so is what would be
//! better. What makes no difference there is not advised.

use highwater_answers::danger::Fault;
use highwater_engine::Stop;
use highwater_kafka_text::DescribedTopic;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::{BrokerId, Generation};

use crate::play::Play;
use crate::situation::{Described, ascending};
use crate::{Incident, PlannedChange, PlannedMove, Prospect, Situation};

/// What an unwise setting leads to.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Mishap {
    /// One broker is restarted, and writes stop.
    OneDown,
    /// A record is acknowledged that a single broker has, and that one loses power.
    LastCopy,
    /// A broker that missed the newest records returns first and leads.
    StaleLeader,
}

/// What to set.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Remedy {
    /// So many replicas.
    Replicas(u8),
    /// This `min.insync.replicas`.
    Minimum(u8),
    /// `unclean.leader.election.enable=false`.
    CleanElections,
}

/// Something to set, with what happens otherwise.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Advice {
    /// What to set.
    pub remedy: Remedy,
    /// What happens as it is.
    pub mishap: Mishap,
    /// How many replicas there are now.
    pub replicas: u8,
    /// Whether it would do harm to a partition in its present state.
    pub must_wait: bool,
}

/// What most topics should have, if it is any better.
const REPLICAS: u8 = 3;

#[derive(Clone, Copy)]
struct Setup {
    generation: Generation,
    replicas: u8,
    minimum: u8,
    unclean: UncleanElection,
}

/// What should be set otherwise, by topic, and what gives partitions the replicas that they lack.
pub(super) fn of(described: &Described) -> (Vec<(String, Vec<Advice>)>, Vec<PlannedMove>) {
    let (mut all, mut moves) = (Vec::new(), Vec::new());
    for topic in &described.topics {
        let Some(setup) = Setup::of(described.generation, topic) else { continue };
        let mut found = Vec::new();
        for (remedy, mishap) in setup.advice() {
            let change = match remedy {
                Remedy::Replicas(count) => {
                    let needed = more_replicas(described, topic, usize::from(count));
                    moves.extend(needed.clone());
                    Some(PlannedChange::Reassign(needed))
                }
                Remedy::Minimum(least) => Some(PlannedChange::MinInsyncReplicas(least)),
                Remedy::CleanElections => None,
            };
            let must_wait = change.is_some_and(|change| does_harm_now(described, topic, &change));
            found.push(Advice { remedy, mishap, replicas: setup.replicas, must_wait });
        }
        if !found.is_empty() {
            all.push((topic.name.clone(), found));
        }
    }
    (all, moves)
}

/// Whether a change would do harm to a partition in its present state, or keep it from taking writes.
fn does_harm_now(described: &Described, topic: &DescribedTopic, change: &PlannedChange) -> bool {
    let situations = described.situations_of(topic, Some(change)).unwrap_or_default();
    let mut seen: Vec<&Situation> = Vec::new();
    situations.iter().any(|situation| {
        if seen.iter().any(|other| other.is_like(situation)) {
            return false;
        }
        seen.push(situation);
        let Some(start) = Play::begin(situation) else { return true };
        let takes_writes = start.takes_writes();
        let Ok(changed) = start.clone().change() else { return false };
        let stops = takes_writes && !changed.takes_writes();
        stops || changed.written().prospects(&start.written()).iter().any(Prospect::is_added)
    })
}

/// Each partition that has fewer replicas gets so many: those that it has, and the next brokers of the text, if it names
/// enough.
fn more_replicas(described: &Described, topic: &DescribedTopic, count: usize) -> Vec<PlannedMove> {
    let all = described.topics.iter().flat_map(|topic| &topic.partitions);
    let known = ascending(all.flat_map(|partition| partition.replicas.iter().copied()));
    let few = topic.partitions.iter().filter(|partition| partition.replicas.len() < count);
    let planned = few.map(|partition| {
        let last = partition.replicas.last().copied().unwrap_or_default();
        let after = known.iter().position(|id| last < *id).unwrap_or_default();
        let mut replicas = partition.replicas.clone();
        for id in known[after..].iter().chain(&known[..after]) {
            if replicas.len() < count && !replicas.contains(id) {
                replicas.push(*id);
            }
        }
        PlannedMove { topic: topic.name.clone(), partition: partition.number, replicas }
    });
    planned.collect()
}

impl Setup {
    fn of(generation: Generation, topic: &DescribedTopic) -> Option<Setup> {
        let sizes = topic.partitions.iter().map(|p| p.replicas.len() - p.adding.len());
        let minimum = topic.config("min.insync.replicas").unwrap_or("1").parse().ok()?;
        let unclean = match topic.config("unclean.leader.election.enable") {
            Some("true") => UncleanElection::Enabled,
            _ => UncleanElection::Disabled,
        };
        let replicas = sizes.min()? as u8;
        Some(Setup { generation, replicas, minimum, unclean })
    }

    /// What helps, each on top of what was advised before it.
    fn advice(mut self) -> Vec<(Remedy, Mishap)> {
        let mut advice = Vec::new();
        let minimum = |minimum| Setup { minimum, ..self };
        let is_safe =
            |setup: Setup| !setup.suffers(Mishap::OneDown) && !setup.suffers(Mishap::LastCopy);
        if self.replicas < REPLICAS && !(1..=self.replicas).any(|least| is_safe(minimum(least))) {
            advice.push((Remedy::Replicas(REPLICAS), Mishap::OneDown));
            self.replicas = REPLICAS;
        }
        let is_safe = |least: &u8| is_safe(Setup { minimum: *least, ..self });
        let better = if self.suffers(Mishap::OneDown) {
            (1..=self.replicas).rev().find(is_safe).map(|least| (least, Mishap::OneDown))
        } else if self.suffers(Mishap::LastCopy) {
            (1..=self.replicas).find(is_safe).map(|least| (least, Mishap::LastCopy))
        } else {
            None
        };
        if let Some((least, mishap)) = better {
            advice.push((Remedy::Minimum(least), mishap));
            self.minimum = least;
        }
        let clean = Setup { unclean: UncleanElection::Disabled, ..self };
        if self.suffers(Mishap::StaleLeader) && !clean.suffers(Mishap::StaleLeader) {
            advice.push((Remedy::CleanElections, Mishap::StaleLeader));
        }
        advice
    }

    /// Whether this can happen to a partition with which all was well.
    fn suffers(self, mishap: Mishap) -> bool {
        let ids: Vec<u32> = (0..u32::from(self.replicas)).collect();
        let is_unclean = self.unclean == UncleanElection::Enabled;
        let configs = vec![
            ("min.insync.replicas".to_owned(), self.minimum.to_string()),
            ("unclean.leader.election.enable".to_owned(), is_unclean.to_string()),
        ];
        let topic = DescribedTopic {
            name: "healthy".to_owned(),
            configs: Some(configs),
            settings: Vec::new(),
            partitions: vec![super::healthy(&ids)],
        };
        let described = Described::new(vec![topic], Some(self.generation));
        let situations = described.situations(None).unwrap_or_default();
        let Some(mut play) = situations.first().and_then(Play::begin) else { return false };
        let (first, last) = (BrokerId(0), BrokerId(self.replicas - 1));
        let stop = |play: &mut Play<'_>, broker| {
            play.injector.inject(Fault::Stop(broker, Stop::Clean));
        };
        match mishap {
            Mishap::OneDown => {
                stop(&mut play, last);
                !play.takes_writes()
            }
            Mishap::LastCopy => {
                (1..self.replicas).for_each(|id| stop(&mut play, BrokerId(id)));
                let alone = play.written();
                let power_cut = Incident::Of(Fault::Stop(first, Stop::PowerCut));
                alone.loses_newest(power_cut)
            }
            Mishap::StaleLeader => {
                stop(&mut play, last);
                let mut play = play.written();
                (0..self.replicas - 1).for_each(|id| stop(&mut play, BrokerId(id)));
                play.loses_newest(Incident::Returns(last))
            }
        }
    }
}
