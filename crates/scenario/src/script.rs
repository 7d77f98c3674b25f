//! A scenario as values: the cluster it begins with and the script that is played on it.
//!
//! Made by [`crate::parse()`], written back by [`crate::format()`]; nothing here runs anything.

use std::rc::Rc;

use highwater_engine::command::Command;
use highwater_engine::config::{Controllers, PartitionId, Preload, Timings, TopicConfig};
use highwater_engine::deployment::Deployment;
use highwater_engine::group::GroupConfig;
use highwater_protocol::compaction::CompactionLag;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_protocol::retention::Retention;
use highwater_protocol::{BrokerId, BrokerList, Generation};

use crate::choices::GroupOverrides;
use crate::condition::Condition;
use crate::controls::Control;
use crate::generations::Generations;
use crate::overrides::Overrides;
use crate::prediction::Subject;
use crate::roles::{Template, TemplateKind};

/// A text in Korean, in English, or in both.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Text {
    /// Korean.
    pub ko: Option<Rc<str>>,
    /// English.
    pub en: Option<Rc<str>>,
}

impl Text {
    /// The Korean text, or the English one where there is none, or nothing.
    #[must_use]
    pub fn korean(&self) -> &str {
        self.ko.as_deref().or(self.en.as_deref()).unwrap_or_default()
    }

    /// The English text, or the Korean one where there is none, or nothing.
    #[must_use]
    pub fn english(&self) -> &str {
        self.en.as_deref().or(self.ko.as_deref()).unwrap_or_default()
    }

    /// Whether there is no text in any language.
    #[must_use]
    pub fn is_empty(&self) -> bool {
        self.ko.is_none() && self.en.is_none()
    }
}

/// A topic as a scenario asks for it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct TopicSetup {
    /// Its name.
    pub name: Rc<str>,
    /// How many replicas each partition has.
    pub replication_factor: u8,
    /// `min.insync.replicas`.
    pub min_insync_replicas: u8,
    /// `unclean.leader.election.enable`; `None` takes the generation's default.
    pub unclean: Option<UncleanElection>,
    /// What is deleted by itself.
    pub retention: Retention,
    /// How young and how old records may be when they are compacted.
    pub compaction_lag: CompactionLag,
    /// How many partitions it begins with.
    pub partitions: usize,
    /// One entry a partition, those included that it is to get later: the replicas in order, or
    /// `None` where the default placement serves.
    pub assignments: Vec<Option<BrokerList>>,
}

/// One thing that a script does.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Action {
    /// Asks the cluster for something.
    Command(Command),
    /// Lets time pass.
    Wait(Millis),
    /// Lets so many things happen: a message that arrives, or a timer. For what is done within a millisecond.
    Steps(u32),
    /// Lets things happen until a condition holds.
    Until(Condition),
    /// From here on, the script does nothing more once this condition has held.
    StopIf(Condition),
    /// Goes on, stopped or not, and forgets about such conditions.
    Finally,
    /// Shows a text from here on.
    Say(Text),
    /// Asserts a condition.
    Expect(Condition),
    /// Asks the reader what will be.
    Predict(Subject),
    /// Shows what has become of that.
    Reveal,
    /// A statement with roles, lists of brokers or a guard.
    Template(Box<Template>),
    /// Ends the body of a loop.
    End,
    /// Changes a topic's setting, even where the reader has chosen its initial value.
    Reconfigure(Command),
    /// Shows sliders in a figure. It is written among the setup lines and comes first in the script.
    Controls(Vec<Control>),
    /// The machine settings of the `cluster` line, and which topics inherit its minimum. It precedes all actions.
    Deploy(Rc<Deployment>),
    /// The setup sets this timing to an old release's default, so it keeps that value under newer releases.
    KeepTiming(&'static str),
}

impl Action {
    /// The command that it issues. With roles, its broker ids are placeholders.
    #[must_use]
    pub fn command(&self) -> Option<&Command> {
        match self {
            Action::Command(command) | Action::Reconfigure(command) => Some(command),
            Action::Template(template) if let TemplateKind::Action(action) = &template.kind => {
                action.command()
            }
            _ => None,
        }
    }

    /// The text of a caption, with a guard or without.
    #[must_use]
    pub fn caption(&self) -> Option<&Text> {
        match self {
            Action::Say(text) => Some(text),
            Action::Template(template) if let TemplateKind::Say(text, _) = &template.kind => {
                Some(text)
            }
            _ => None,
        }
    }
}

/// An action with the generations, and perhaps the setting, that it is for.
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
    /// An action for every generation and setting. It has no line until its scenario is formatted and parsed.
    #[doc(hidden)]
    #[must_use]
    pub fn of(action: Action) -> Statement {
        Statement { line: 0, generations: Generations::ALL, under: Overrides::NONE, action }
    }

    /// Whether it is for a run of this generation under these settings ([`Scenario::settings`]).
    #[must_use]
    pub fn is_for(&self, generation: Generation, settings: &Overrides) -> bool {
        self.generations.contains(generation) && self.under.over(settings) == *settings
    }
}

/// What a scenario is about to compare: the same script under two settings that differ in one thing.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Contrast(pub [Overrides; 2]);

/// A scenario.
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

impl Scenario {
    /// A cluster to play with: one topic of one partition, no script. Numbers that can't be are
    /// brought to the nearest that can.
    #[must_use]
    pub fn free_play(brokers: u8, replication_factor: u8) -> Scenario {
        let brokers = brokers.clamp(1, BrokerId::MAX.0 + 1);
        let replication_factor = replication_factor.clamp(1, brokers);
        let topic = TopicSetup {
            name: Rc::from("orders"),
            replication_factor,
            // What is usually advised, as far as there are replicas for it.
            min_insync_replicas: replication_factor.min(2),
            unclean: None,
            retention: Retention::default(),
            compaction_lag: Default::default(),
            partitions: 1,
            assignments: vec![None],
        };
        Scenario {
            slug: Rc::from("free-play"),
            title: Text::default(),
            about: Text::default(),
            contrast: None,
            generation: Generation::Strict,
            brokers: (0..brokers).map(BrokerId).collect(),
            controllers: Controllers::One,
            placement: None,
            timings: Timings::defaults(),
            topics: vec![topic],
            group: None,
            preloads: Vec::new(),
            script: Vec::new(),
        }
    }

    /// How many partitions all topics have together, those included that they get later.
    #[must_use]
    pub fn partition_count(&self) -> usize {
        self.topics.iter().map(|topic| topic.assignments.len()).sum()
    }

    /// Whether a partition has to be named: there are others, or it is the one that a group's offsets are in.
    #[must_use]
    pub fn must_name(&self, id: PartitionId) -> bool {
        own_partitions(&self.topics) != 1 || self.group.is_some_and(|group| group.offsets == id)
    }

    /// The topic and partition number of a partition.
    #[must_use]
    pub fn partition(&self, id: PartitionId) -> Option<(&TopicSetup, usize)> {
        let mut index = usize::from(id.0);
        for topic in &self.topics {
            if index < topic.assignments.len() {
                return Some((topic, index));
            }
            index -= topic.assignments.len();
        }
        None
    }

    /// A partition's name as Kafka writes it, `orders-0`.
    #[must_use]
    pub fn partition_name(&self, id: PartitionId) -> String {
        match self.partition(id) {
            Some((topic, number)) => format!("{}-{number}", topic.name),
            None => format!("?-{}", id.0),
        }
    }

    /// The settings that a script can ask for with `in`, as they are under these.
    #[must_use]
    pub fn settings(&self, overrides: &Overrides) -> Overrides {
        let config = overrides.config(self);
        let topic = config.topics.first();
        let count = |topic: &TopicConfig| topic.assignments.first().map(|ids| ids.len() as u8);
        overrides.over(&Overrides {
            generation: Some(config.generation),
            replication_factor: topic.and_then(count),
            min_insync_replicas: topic.map(|topic| topic.min_insync_replicas),
            unclean: topic.map(|topic| config.unclean(topic)),
            acks: Some(Acks::All),
            group: config
                .group
                .0
                .map_or(GroupOverrides::NONE, |group| GroupOverrides::of(&group))
                .with_safeguards_of(self.script.iter().filter_map(|line| line.action.command())),
            ..Overrides::default()
        })
    }

    /// Whether there is a script to play.
    #[must_use]
    pub fn is_free_play(&self) -> bool {
        self.script.iter().all(|statement| {
            matches!(
                statement.action,
                Action::Controls(_) | Action::Deploy(_) | Action::KeepTiming(_)
            )
        })
    }

    /// A broker's `node.id`.
    #[doc(hidden)]
    #[must_use]
    pub fn node_id(&self, broker: BrokerId) -> u32 {
        self.deployment().node_ids.get(broker)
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
}

/// The topic that the offsets of groups are in.
pub const OFFSETS_TOPIC: &str = "__consumer_offsets";

/// How many partitions there are beside Kafka's own.
pub(crate) fn own_partitions(topics: &[TopicSetup]) -> usize {
    let own = topics.iter().filter(|topic| &*topic.name != OFFSETS_TOPIC);
    own.map(|topic| topic.assignments.len()).sum()
}

/// The replicas that Kafka's simplest placement gives a partition: brokers in turn, each
/// partition beginning one further on.
#[must_use]
pub fn round_robin(brokers: &[BrokerId], partition: usize, replication_factor: u8) -> BrokerList {
    let count = usize::from(replication_factor).min(brokers.len());
    (0..count).map(|place| brokers[(partition + place) % brokers.len()]).collect()
}
