//! The parts of a [scenario](crate::model::Scenario): texts, topics and actions.

use highwater_engine::mirror::Site;
use std::rc::Rc;

use highwater_engine::command::Command;
use highwater_engine::config::PartitionId;
use highwater_protocol::compaction::CompactionLag;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::control::configs::DEFAULT_MIN_ISR;
use highwater_protocol::lag::Millis;
use highwater_protocol::retention::Retention;
use highwater_protocol::{BrokerId, BrokerList};

use crate::condition::Condition;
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

impl TopicSetup {
    /// Whether only a `create-topic` makes it.
    pub(crate) fn is_created_later(&self) -> bool {
        self.partitions == 0
    }

    pub(crate) fn replica_count(&self) -> usize {
        self.assignments.len() * usize::from(self.replication_factor)
    }

    /// A topic of one partition with one replica, and no other settings.
    #[doc(hidden)]
    #[must_use]
    pub fn named(name: Rc<str>) -> TopicSetup {
        TopicSetup {
            name,
            replication_factor: 1,
            min_insync_replicas: DEFAULT_MIN_ISR as u8,
            unclean: None,
            retention: Retention::default(),
            compaction_lag: CompactionLag::default(),
            partitions: 1,
            assignments: vec![None],
        }
    }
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
    /// A statement with roles for the target of a pair.
    #[doc(hidden)]
    OnTarget(Box<Template>),
}

impl Action {
    /// The same for a cluster of a pair.
    pub(crate) fn on(self, site: Site) -> Action {
        match self {
            Action::Command(command) => Action::Command(command.on(site)),
            Action::Reconfigure(command) => Action::Reconfigure(command.on(site)),
            Action::Template(template) if site == Site::Target => Action::OnTarget(template),
            other => other,
        }
    }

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

/// Into how many records a preload with a size is divided by default.
pub(crate) const SIZED_PRELOAD_RECORDS: u32 = 10;

/// The topic that the offsets of groups are in.
pub const OFFSETS_TOPIC: &str = "__consumer_offsets";

/// How many partitions there are beside Kafka's own and those of topics that are created later.
pub(crate) fn own_partitions(topics: &[TopicSetup]) -> usize {
    let own =
        topics.iter().filter(|topic| &*topic.name != OFFSETS_TOPIC && !topic.is_created_later());
    own.map(|topic| topic.assignments.len()).sum()
}

/// The topic and partition number of a partition.
pub(crate) fn partition_in(topics: &[TopicSetup], id: PartitionId) -> Option<(&TopicSetup, usize)> {
    let mut index = usize::from(id.0);
    for topic in topics {
        if index < topic.assignments.len() {
            return Some((topic, index));
        }
        index -= topic.assignments.len();
    }
    None
}

/// The replicas that Kafka's simplest placement gives a partition: brokers in turn, each
/// partition beginning one further on.
#[must_use]
pub fn round_robin(brokers: &[BrokerId], partition: usize, replication_factor: u8) -> BrokerList {
    let count = usize::from(replication_factor).min(brokers.len());
    (0..count).map(|place| brokers[(partition + place) % brokers.len()]).collect()
}
