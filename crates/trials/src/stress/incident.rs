//! Draws an incident: faults on distinct brokers that begin and end at random times, and so overlap.

use std::hash::{Hash, Hasher};
use std::ops::Range;

use highwater_engine::digest::StableHasher;
use highwater_engine::traffic::Traffic;
use highwater_engine::{Command, PartitionId, Stop};
use highwater_messages::{Lang, capacity};
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_protocol::sorting::SharedSort;
use highwater_protocol::{BrokerId, Generation};
use highwater_scenario::Action;
use highwater_scenario::TopicSetup;
use highwater_scenario::model::ClusterSetup;
use highwater_scenario::model::{Scenario, Statement};
use highwater_scenario::own_cluster::Load;
use highwater_scenario::roles::{BrokerRef, Selector, Template, TemplateKind};
use oorandom::Rand32;
use serde::{Deserialize, Serialize};

use super::{Fault, Mix};

/// The size of the cluster.
pub const BROKERS: u8 = 5;

/// When a fault begins.
const START_MS: Range<u32> = 10_000..45_000;
/// How long it lasts: longer than a session, and than a controlled shutdown with ZooKeeper.
const DURATION_MS: Range<u32> = 20_000..60_000;
/// Maintenance is planned and long, so it begins first, and the other faults strike during it.
const MAINTENANCE_START_MS: Range<u32> = 3_000..10_000;
const MAINTENANCE_DURATION_MS: Range<u32> = 45_000..65_000;
/// The delay of a lagging broker, each way. From half of `replica.lag.time.max.ms` on, followers leave the ISR.
const LAG_MS: Range<u32> = 1_000..25_000;
/// How long the cluster runs after the last repair, at least.
const RECOVERY_MS: Millis = 10_000;
/// The most that one lost disk postpones later faults: a day.
const POSTPONEMENT_MAX_SECONDS: u64 = 24 * 3_600;

/// An endless series of incidents.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Incidents {
    /// What tells one series from another.
    pub seed: u64,
    /// What they are made of.
    pub mix: Mix,
}

impl Default for Incidents {
    fn default() -> Incidents {
        Incidents { seed: 1, mix: Mix::default() }
    }
}

impl Incidents {
    /// The incident with this number, which counts from 1. It does not depend on the settings that it is played under.
    #[must_use]
    pub fn scenario(&self, number: u32) -> Scenario {
        self.scenario_with(None, number)
    }

    /// The incident on five brokers, with or without a load.
    #[must_use]
    pub fn scenario_with(&self, load: Option<Load>, number: u32) -> Scenario {
        let cluster = ClusterSetup::new((0..BROKERS.into()).collect(), Generation::Elr);
        let topic = TopicSetup {
            replication_factor: 3,
            min_insync_replicas: 2,
            ..TopicSetup::named("orders".into())
        };
        let name = format!("incident-{}-{number}", self.seed);
        let scenario =
            self.with_incident(Scenario::new(&name, cluster).with_topic(topic), load, number);
        load.map(|load| scenario.with_load(load)).unwrap_or(scenario)
    }

    /// The same on a user's cluster, with its producer, consumers and load.
    #[must_use]
    pub fn scenario_on(&self, cluster: Option<&Scenario>, number: u32) -> Scenario {
        let Some(cluster) = cluster else { return self.scenario(number) };
        let brokers = cluster.brokers().iter().map(|id| cluster.node_id(*id)).collect();
        let bare = Scenario::new(cluster.slug(), ClusterSetup::new(brokers, cluster.kafka()));
        let bare = bare.with_topic(TopicSetup::named("".into()));
        cluster.with_script_of(&self.with_incident(bare, Load::of(cluster), number))
    }

    fn with_incident(&self, mut scenario: Scenario, load: Option<Load>, number: u32) -> Scenario {
        let mut hasher = StableHasher::new(self.seed);
        number.hash(&mut hasher);
        let mut random = Rand32::new(hasher.finish());

        let (faults, mut unharmed) = (self.mix.weighted(), scenario.brokers().to_vec());
        let mut drawn = Vec::new();
        let most = u32::from(self.mix.max_faults()).min(unharmed.len() as u32);
        for _ in 0..random.rand_range(1..most + 1) {
            let broker = unharmed.remove(random.rand_range(0..unharmed.len() as u32) as usize);
            let fault = faults[random.rand_range(0..faults.len() as u32) as usize];
            let (starts, durations) = match fault {
                Fault::Maintenance => (MAINTENANCE_START_MS, MAINTENANCE_DURATION_MS),
                _ => (START_MS, DURATION_MS),
            };
            let start = Millis::from(random.rand_range(starts));
            let end = start + Millis::from(random.rand_range(durations));
            drawn.push((
                fault,
                start..end,
                actions(fault, broker, random.rand_range(LAG_MS).into()),
            ));
        }
        // These draws come last, so that a load changes only the times of an incident.
        let longest = load.map_or(0, longest_postponement);
        let lost_disks = drawn.iter().filter(|(fault, ..)| *fault == Fault::LostDisk);
        let postponements = Vec::from_iter(lost_disks.map(|(_, period, _)| {
            (period.start, longest * Millis::from(random.rand_range(0..1_000)) / 1_000)
        }));
        let mut timed = Vec::new();
        for (_, Range { start, end }, (begin, repair)) in drawn {
            let earlier = postponements.iter().filter(|(lost_at, _)| *lost_at < start);
            let delay: Millis = earlier.map(|(_, delay)| delay).sum();
            timed.extend(begin.into_iter().map(|action| (start + delay, action)));
            timed.push((end + delay, repair));
        }
        timed.sort_shared_by_key(|(at, _)| *at);

        let traffic = Traffic { partition: PartitionId(0), rate: 1, acks: Acks::All };
        let (mut script, mut now) = (vec![Action::Command(Command::StartTraffic(traffic))], 0);
        for (at, action) in timed {
            script.extend((at > now).then(|| Action::Wait(at - now)));
            script.push(action);
            now = at;
        }
        script.push(Action::Wait(RECOVERY_MS));
        *scenario.script_mut() = script.into_iter().map(Statement::of).collect();
        scenario
    }
}

/// The time to copy a load's data at full speed. Unlike the time of a rebuild, it does not depend on the settings.
fn longest_postponement(load: Load) -> Millis {
    (load.size / load.copy_speed.max(1)).min(POSTPONEMENT_MAX_SECONDS) * 1_000
}

/// How the incidents are timed under a load.
#[must_use]
pub fn describe_timing(load: Load, lang: Lang) -> String {
    capacity::stress_timing(lang, capacity::estimate(lang, longest_postponement(load)))
}

/// What begins a fault, and what repairs it.
fn actions(fault: Fault, broker: BrokerId, lag: Millis) -> (Vec<Action>, Action) {
    let stop = |how| Action::Command(Command::Stop(broker, how));
    let start = Action::Command(Command::Start(broker));
    let slow = |ms| Action::Command(Command::Slow(broker, ms));
    let links = |kind, word: &str| {
        let selectors = vec![Selector { include: vec![BrokerRef::Id(broker)], except: Vec::new() }];
        let source = format!("{word} {}", broker.0).into();
        Action::Template(Box::new(Template { kind, selectors, name: None, source }))
    };
    match fault {
        Fault::Crash => (vec![stop(Stop::Crash)], start),
        Fault::PowerCut => (vec![stop(Stop::PowerCut)], start),
        Fault::LostDisk => {
            (vec![stop(Stop::Crash), Action::Command(Command::ReplaceDisk(broker))], start)
        }
        Fault::Isolation => (
            vec![links(TemplateKind::Isolate, "isolate")],
            links(TemplateKind::Reconnect, "reconnect"),
        ),
        Fault::Lag => (vec![slow(lag)], slow(0)),
        Fault::Maintenance => (vec![stop(Stop::Clean)], start),
    }
}
