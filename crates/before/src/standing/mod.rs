//! A topic as it stands, without any plan: what each single thing that can happen now would do to its partitions, and how
//! many brokers may die.
//!
//! The engine plays it on a copy of each partition. What can happen is named as somebody who runs a cluster would, and each
//! kind can be left out.

mod advice;
pub mod told;
mod words;

use highwater_answers::danger::Fault;
use highwater_engine::command::Node;
use highwater_engine::{Command, Stop};
use highwater_explorer::kafka::Disturbance;
use highwater_explorer::map::{CardQuestion, Fewest, MapPlace, fewest_on_card};
use highwater_kafka_text::{DescribedPartition, DescribedTopic, parse_topics};
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, Generation};

use crate::play::Play;
use crate::situation::Described;
use crate::{Incident, Objection, PlannedMove, Situation, Toll};

pub use advice::{Advice, Mishap, Remedy};

/// What can happen to a broker.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum EventKind {
    /// It is restarted in order.
    Restart,
    /// Its process dies.
    ProcessDies,
    /// Its machine loses power.
    PowerFails,
    /// Its link to the controller is cut.
    LinkCut,
    /// Its disk comes back empty.
    DiskEmpty,
    /// It was down, and comes back before the others. That is no fault, and never left out.
    Returns,
}

impl EventKind {
    /// Those that can be left out.
    pub const FAULTS: [EventKind; 5] = [
        EventKind::Restart,
        EventKind::ProcessDies,
        EventKind::PowerFails,
        EventKind::LinkCut,
        EventKind::DiskEmpty,
    ];

    /// Its value in JSON output.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            EventKind::Restart => "clean-restart",
            EventKind::ProcessDies => "crash",
            EventKind::PowerFails => "power-cut",
            EventKind::LinkCut => "isolation",
            EventKind::DiskEmpty => "empty-disk",
            EventKind::Returns => "first-return",
        }
    }

    /// Its name on the command line, the same as in the explorer.
    #[must_use]
    pub fn canonical_name(self) -> &'static str {
        Disturbance::canonical_name(self.name())
    }

    /// The kind with this name or alias, if it can be left out.
    #[must_use]
    pub fn by_name(name: &str) -> Option<EventKind> {
        let name = Disturbance::canonical_name(name);
        EventKind::FAULTS.into_iter().find(|kind| kind.canonical_name() == name)
    }

    fn incident(self, broker: BrokerId) -> Incident {
        match self {
            EventKind::Restart => Incident::Of(Fault::Stop(broker, Stop::Clean)),
            EventKind::ProcessDies => Incident::Of(Fault::Stop(broker, Stop::Crash)),
            EventKind::PowerFails => Incident::Of(Fault::Stop(broker, Stop::PowerCut)),
            EventKind::LinkCut => Incident::Of(Fault::Cut(broker, Node::Controller)),
            EventKind::DiskEmpty => Incident::EmptyDisk(broker),
            EventKind::Returns => Incident::Returns(broker),
        }
    }
}

/// Something that can happen, with the brokers for which it comes to the same.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Blow {
    /// What happens.
    pub kind: EventKind,
    /// To one of these.
    pub brokers: Vec<BrokerId>,
    /// Whether it could happen to no other broker.
    pub is_any: bool,
    /// Whether the partition takes writes until it is mended.
    pub takes_writes: bool,
    /// What is lost when all is mended.
    pub toll: Toll,
}

/// What was found out of a partition.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Endurance {
    /// Whether it takes writes now.
    pub takes_writes: bool,
    /// What is lost though nothing happens.
    pub anyway: Toll,
    /// Everything that can happen.
    pub blows: Vec<Blow>,
    /// How many brokers die until writes stop; `None` if there are too many to try.
    pub until_blocked: Option<u8>,
}

/// Everything that was found out.
pub struct Diagnosis {
    /// The rules that hold in the cluster.
    pub generation: Generation,
    /// Every partition; `None` for a state in which no cluster stays.
    pub partitions: Vec<(Situation, Option<Endurance>)>,
    /// What should be set otherwise, by topic.
    pub advice: Vec<(String, Vec<Advice>)>,
    /// What gives partitions the replicas that they lack.
    moves: Vec<PlannedMove>,
    kinds: Vec<EventKind>,
    topics: Vec<DescribedTopic>,
    /// Topics of which the text names no partition.
    supposed: Vec<String>,
}

/// Replicas of a topic of which only the settings are known.
const SUPPOSED: [u32; 3] = [0, 1, 2];

/// More running replicas than that are not tried in every combination.
const TRIED_MAX: usize = 6;

/// Plays everything of these kinds that can happen. Without a generation, the description says which it is.
///
/// # Errors
/// An [`Objection`] where the text is not what it should be.
pub fn diagnose(
    description: &str,
    kinds: &[EventKind],
    generation: Option<Generation>,
) -> Result<Diagnosis, Objection> {
    let mut topics = parse_topics(description).map_err(Objection::Description)?;
    let mut supposed = Vec::new();
    for topic in topics.iter_mut().filter(|topic| topic.partitions.is_empty()) {
        topic.partitions.push(healthy(&SUPPOSED));
        supposed.push(topic.name.clone());
    }
    let described = Described::new(topics, generation);
    let mut partitions: Vec<(Situation, Option<Endurance>)> = Vec::new();
    for situation in described.situations(None)? {
        let known = partitions.iter().find(|(other, _)| other.is_like(&situation));
        let found = match known {
            Some((_, endurance)) => endurance.clone(),
            None => Play::begin(&situation).map(|play| Endurance::of(&situation, &play, kinds)),
        };
        partitions.push((situation, found));
    }
    let (advice, moves) = advice::of(&described);
    let Described { topics, generation, .. } = described;
    Ok(Diagnosis { generation, partitions, advice, moves, kinds: kinds.to_vec(), topics, supposed })
}

/// A partition with which all is well.
fn healthy(replicas: &[u32]) -> DescribedPartition {
    DescribedPartition {
        leader: replicas.first().copied(),
        replicas: replicas.to_vec(),
        isr: replicas.to_vec(),
        ..DescribedPartition::default()
    }
}

impl Endurance {
    fn of(situation: &Situation, start: &Play<'_>, kinds: &[EventKind]) -> Endurance {
        let takes_writes = start.takes_writes();
        let until_blocked = until_blocked(start, &start.running());
        let play = start.clone().written();
        let mut blows = Vec::new();
        for kind in kinds {
            blows.extend(Endurance::blows(&play, *kind, &play.running()));
        }
        // Where somebody leads, whoever is down may come back in any order.
        if situation.leader.is_none() {
            let down: Vec<BrokerId> = situation.down.to_vec();
            blows.extend(Endurance::blows(&play, EventKind::Returns, &down));
        }
        Endurance { takes_writes, anyway: play.toll(Incident::Nothing), blows, until_blocked }
    }

    fn blows(play: &Play<'_>, kind: EventKind, brokers: &[BrokerId]) -> Vec<Blow> {
        let mut blows: Vec<Blow> = Vec::new();
        for broker in brokers {
            let incident = kind.incident(*broker);
            let struck = play.struck(incident);
            let takes_writes = struck.takes_writes();
            let toll = struck.mended(incident).judged();
            let same = blows
                .iter_mut()
                .find(|blow| (blow.takes_writes, blow.toll) == (takes_writes, toll));
            match same {
                Some(blow) => blow.brokers.push(*broker),
                None => {
                    blows.push(Blow {
                        kind,
                        brokers: vec![*broker],
                        is_any: false,
                        takes_writes,
                        toll,
                    });
                }
            }
        }
        if let [blow] = &mut blows[..] {
            blow.is_any = true;
        }
        blows
    }
}

/// The fewest brokers that die until no write is taken.
fn until_blocked(start: &Play<'_>, running: &[BrokerId]) -> Option<u8> {
    let blocks = |dying: u32| {
        let mut play = start.clone();
        for (place, broker) in running.iter().enumerate() {
            if dying >> place & 1 == 1 {
                play.injector.submit(&Command::Stop(*broker, Stop::Crash));
            }
        }
        play.injector.settle();
        !play.takes_writes()
    };
    let all = 1_u32 << running.len().min(TRIED_MAX);
    let is_tried = running.len() <= TRIED_MAX;
    let blocking = (0..all).filter(|_| is_tried).filter(|dying| blocks(*dying));
    blocking.map(|dying| dying.count_ones() as u8).min()
}

impl Diagnosis {
    /// How many brokers die until an acknowledged record can be lost, counted from when all is well: by the explorer's card.
    /// Only deaths of the kinds that are looked at count.
    #[must_use]
    pub fn until_lost(&self, situation: &Situation) -> Option<Fewest> {
        let topic = situation.config.topics.first()?;
        let replication_factor = situation.replicas.len() as u8;
        let place = MapPlace {
            generation: self.generation,
            unclean: topic.unclean?,
            acks: Acks::All,
            replication_factor,
            // More than there are mean all of them: the card has releases of which that is true.
            min_insync_replicas: topic.min_insync_replicas.min(replication_factor),
        };
        let question = match [EventKind::ProcessDies, EventKind::PowerFails]
            .map(|k| self.kinds.contains(&k))
        {
            [true, true] => CardQuestion::Lose,
            [true, false] => CardQuestion::LoseByCrash,
            [false, true] => CardQuestion::LoseByPowerCut,
            [false, false] => return None,
        };
        fewest_on_card(place, question).filter(|fewest| *fewest != Fewest::Unknown)
    }

    /// Whether a single thing that can happen now does harm that lasts, or a partition could not be played.
    #[must_use]
    pub fn is_endangered(&self) -> bool {
        let mut found = self.partitions.iter().map(|(_, endurance)| endurance.as_ref());
        found.any(|endurance| {
            endurance.is_none_or(|endurance| {
                let tolls = endurance.blows.iter().map(|blow| blow.toll);
                tolls.chain([endurance.anyway]).any(Toll::is_harm)
            })
        })
    }
}
