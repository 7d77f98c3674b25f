//! The released type of a scenario. Its controls, its deployment and its kept timings are statements of its script.

use std::rc::Rc;

use highwater_engine::config::{Controllers, PartitionId, Preload, Timings};
use highwater_engine::deployment::Deployment;
use highwater_engine::group::GroupConfig;
use highwater_protocol::node_ids::Scope;
use highwater_protocol::{BrokerId, Generation};

use super::Overrides;
use crate::fit::Fit;
use crate::generations::Generations;
use crate::model;
use crate::script::{Action, Text, TopicSetup};
use crate::settings::{self, Setting, Settings};

/// An action with the generations, and perhaps the setting, that it is for.
#[deprecated(note = "use `model::Scenario`")]
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Statement {
    /// The line it stands on, from 1.
    pub line: u32,
    /// Under other generations it is passed over.
    pub generations: Generations,
    /// Under other settings it is passed over; nothing here is for all.
    pub under: Overrides,
    /// What to do.
    pub action: Action,
}

impl Statement {
    /// Whether it is for a run of this generation under these settings ([`Scenario::settings`]).
    #[must_use]
    pub fn is_for(&self, generation: Generation, settings: &Overrides) -> bool {
        self.generations.contains(generation) && self.under.over(settings) == *settings
    }
}

/// What a scenario is about to compare: the same script under two settings that differ in one thing.
#[deprecated(note = "use `model::Scenario::contrast`")]
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Contrast(pub [Overrides; 2]);

/// A slider or a switch.
#[deprecated(note = "use `model::Scenario`")]
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub enum Control {
    /// The replication factor.
    ReplicationFactor,
    /// `min.insync.replicas`.
    MinInsyncReplicas,
    /// `unclean.leader.election.enable`.
    Unclean,
    /// `acks`.
    Acks,
}

const CONTROLS: [(Control, Setting); 4] = [
    (Control::ReplicationFactor, Setting::ReplicationFactor),
    (Control::MinInsyncReplicas, Setting::MinInsyncReplicas),
    (Control::Unclean, Setting::UncleanElection),
    (Control::Acks, Setting::Acks),
];

impl From<Control> for Setting {
    fn from(control: Control) -> Setting {
        CONTROLS[control as usize].1
    }
}

fn controls(settings: &[Setting]) -> Vec<Control> {
    let control =
        |setting: &Setting| CONTROLS.iter().find(|(_, it)| it == setting).map(|(it, _)| *it);
    settings.iter().filter_map(control).collect()
}

impl Control {
    /// The setting's name in a link.
    #[must_use]
    pub fn name(self) -> &'static str {
        Setting::from(self).key()
    }

    /// Reads names that are separated by commas or spaces.
    ///
    /// # Errors
    /// The first unknown name.
    pub fn parse_list(text: &str) -> Result<Vec<Control>, &str> {
        Setting::controls(text).map(|settings| controls(&settings))
    }

    /// Whether these settings give it a value.
    #[must_use]
    pub fn is_set_by(self, settings: &Overrides) -> bool {
        settings.model().get(self.into()).is_some()
    }
}

/// A scenario.
#[deprecated(note = "use `model::Scenario`")]
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Scenario {
    /// Its name in links and on the command line.
    pub slug: Rc<str>,
    /// Its title.
    pub title: Text,
    /// What it is about, in a few sentences.
    pub about: Text,
    /// What it compares.
    pub contrast: Option<Contrast>,
    /// The generation it was written for.
    pub generation: Generation,
    /// The brokers, ascending.
    pub brokers: Vec<BrokerId>,
    /// How many controllers there are.
    pub controllers: Controllers,
    /// What the draws begin with that place partitions; `None` where brokers take turns.
    pub placement: Option<u32>,
    /// Times.
    pub timings: Timings,
    /// The topics.
    pub topics: Vec<TopicSetup>,
    /// The consumer group.
    pub group: Option<GroupConfig>,
    /// What the logs hold at the start.
    pub preloads: Vec<Preload>,
    /// What is done, in order. Empty in free play.
    pub script: Vec<Statement>,
}

impl From<&Scenario> for model::Scenario {
    fn from(released: &Scenario) -> model::Scenario {
        let mut scenario = model::Scenario {
            slug: released.slug.clone(),
            title: released.title.clone(),
            about: released.about.clone(),
            contrast: released.contrast.map(|sides| sides.0.map(Settings::from)),
            controls: released.controls().iter().map(|it| Setting::from(*it)).collect(),
            hidden: Vec::new(),
            details: Vec::new(),
            moment_edits: Vec::new(),
            is_own_cluster: false,
            generation: released.generation,
            brokers: released.brokers.clone(),
            controllers: released.controllers,
            placement: released.placement,
            deployment: released.deployment(),
            timings: released.timings,
            kept_timings: Default::default(),
            topics: released.topics.clone(),
            group: released.group,
            preloads: released.preloads.clone(),
            script: Vec::new(),
        };
        for Statement { line, generations, under, action } in released.script.iter().cloned() {
            match action {
                Action::Controls(_) | Action::Deploy(_) => {}
                Action::KeepTiming(name) => {
                    let timings = Setting::of(settings::Scope::Set).into_iter();
                    for timing in timings.filter(|timing| timing.0 == name) {
                        scenario.kept_timings.insert(timing.1);
                    }
                }
                action => scenario.script.push(model::Statement {
                    generations,
                    under: under.into(),
                    ..model::Statement::on_line(line, action)
                }),
            }
        }
        scenario
    }
}

impl From<&model::Scenario> for Scenario {
    fn from(scenario: &model::Scenario) -> Scenario {
        let controls = Some(controls(&scenario.controls)).filter(|it| !it.is_empty());
        let deployment = Some(scenario.deployment.clone()).filter(|it| *it != Rc::default());
        let timings = scenario.kept_timings.iter().map(|it| Action::KeepTiming(it.row().text));
        let setup =
            controls.map(Action::Controls).into_iter().chain(deployment.map(Action::Deploy));
        let statements =
            setup.chain(timings).map(model::Statement::of).chain(scenario.script.iter().cloned());
        let script = statements.map(|it| Statement {
            line: it.line,
            generations: it.generations,
            under: it.under.into(),
            action: it.action,
        });
        Scenario {
            slug: scenario.slug.clone(),
            title: scenario.title.clone(),
            about: scenario.about.clone(),
            contrast: scenario.contrast.map(|sides| Contrast(sides.map(Overrides::from))),
            generation: scenario.generation,
            brokers: scenario.brokers.clone(),
            controllers: scenario.controllers,
            placement: scenario.placement,
            timings: scenario.timings,
            topics: scenario.topics.clone(),
            group: scenario.group,
            preloads: scenario.preloads.clone(),
            script: script.collect(),
        }
    }
}

impl Scenario {
    pub(super) fn model(&self) -> model::Scenario {
        self.into()
    }

    /// A cluster to play with: one topic of one partition, no script. Numbers that can't be are
    /// brought to the nearest that can.
    #[must_use]
    pub fn free_play(brokers: u8, replication_factor: u8) -> Scenario {
        Scenario::from(&model::Scenario::free_play(brokers, replication_factor))
    }

    /// How many partitions all topics have together, those included that they get later.
    #[must_use]
    pub fn partition_count(&self) -> usize {
        self.model().partition_count()
    }

    /// Whether a partition has to be named: there are others, or it is the one that a group's offsets are in.
    #[must_use]
    pub fn must_name(&self, id: PartitionId) -> bool {
        self.model().must_name(id)
    }

    /// The topic and partition number of a partition.
    #[must_use]
    pub fn partition(&self, id: PartitionId) -> Option<(&TopicSetup, usize)> {
        crate::script::partition_in(&self.topics, id)
    }

    /// A partition's name as Kafka writes it, `orders-0`.
    #[must_use]
    pub fn partition_name(&self, id: PartitionId) -> String {
        self.model().partition_name(id)
    }

    /// The settings that a script can ask for with `in`, as they are under these.
    #[must_use]
    pub fn settings(&self, overrides: &Overrides) -> Overrides {
        self.model().effective_settings(&overrides.model()).into()
    }

    /// Whether there is a script to play.
    #[must_use]
    pub fn is_free_play(&self) -> bool {
        self.model().is_free_play()
    }

    /// What can be told of the [`Fit`] before the script is played.
    #[must_use]
    pub fn fit(&self, overrides: &Overrides) -> Fit {
        self.model().fit(&overrides.model())
    }

    /// Its timings under a generation. The defaults of an old release do not carry over to a newer one. A text for a
    /// newer release keeps its timings under an older one, since the positions in its links depend on them.
    #[must_use]
    pub fn timings_in(&self, generation: Generation) -> Timings {
        self.model().timings_in(generation)
    }

    /// What its `controls` statement lists.
    #[must_use]
    pub fn controls(&self) -> &[Control] {
        match self.script.first().map(|statement| &statement.action) {
            Some(Action::Controls(controls)) => controls,
            _ => &[],
        }
    }

    /// How its cluster is deployed.
    #[must_use]
    pub fn deployment(&self) -> Rc<Deployment> {
        let given = self.script.iter().find_map(|statement| match &statement.action {
            Action::Deploy(deployment) => Some(Rc::clone(deployment)),
            _ => None,
        });
        given.unwrap_or_default()
    }

    /// Displays brokers with its ids until the result is dropped.
    pub fn enter_node_ids(&self) -> Scope {
        self.deployment().node_ids.enter()
    }
}
