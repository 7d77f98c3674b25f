//! A scenario as a value: the cluster that it begins with, and the script that is played on it.
//!
//! Made by [`Scenario::parse`], and written by its `Display`; nothing here runs anything.

mod build;

use std::ops::RangeInclusive;
use std::rc::Rc;

use highwater_engine::command::{Command, ProducerCommand};
use highwater_engine::config::ClusterConfig;
use highwater_engine::config::{Controllers, PartitionId, Preload, Timings};
use highwater_engine::group::GroupConfig;
use highwater_engine::table::SmallSet;
use highwater_protocol::node_ids::NodeIds;
use highwater_protocol::{BrokerId, Generation, KafkaVersion};

pub use build::ClusterSetup;

use crate::concept::{Concept, Detail};
use crate::generations::Generations;
use crate::moment_edit::MomentEdit;
use crate::script::{Action, Text, TopicSetup, own_partitions, partition_in};
use crate::settings::{Setting, Settings};

/// An action with the generations, and perhaps the setting, that it is for.
#[doc(hidden)]
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub struct Statement {
    /// Its line, from 1.
    pub line: u32,
    /// Under other generations it is skipped.
    pub generations: Generations,
    /// Under other settings it is skipped.
    pub under: Settings,
    /// Whether it follows `user-actions`.
    pub is_user_action: bool,
    /// What to do.
    pub action: Action,
}

impl Statement {
    /// An action for every generation and setting. It has no line until its scenario is formatted and parsed.
    #[must_use]
    pub fn of(action: Action) -> Statement {
        Statement::on_line(0, action)
    }

    /// The same on a line.
    #[must_use]
    pub fn on_line(line: u32, action: Action) -> Statement {
        let (generations, under) = (Generations::ALL, Settings::NONE);
        Statement { line, generations, under, is_user_action: false, action }
    }

    /// Whether it is for a run of this generation under these settings ([`Scenario::effective_settings`]).
    #[must_use]
    pub fn is_for(&self, generation: Generation, settings: &Settings) -> bool {
        self.generations.contains(generation) && self.under.over(settings) == *settings
    }
}

/// A scenario.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Scenario {
    pub(crate) slug: Rc<str>,
    pub(crate) title: Text,
    pub(crate) about: Text,
    pub(crate) contrast: Option<[Settings; 2]>,
    pub(crate) controls: Vec<Setting>,
    pub(crate) sliders: Vec<(Setting, RangeInclusive<u32>)>,
    pub(crate) hidden: Vec<Concept>,
    pub(crate) details: Vec<Detail>,
    pub(crate) moment_edits: Vec<MomentEdit>,
    pub(crate) is_own_cluster: bool,
    /// Its `topics` are empty, since their replicas depend on the settings of a run.
    pub(crate) config: ClusterConfig,
    /// The seed of Kafka's replica placer; `None` for round-robin assignment.
    pub(crate) placement: Option<u32>,
    /// The timings that the text sets to their default. They keep that value under other versions and clients.
    pub(crate) kept_timings: SmallSet<Setting>,
    pub(crate) topics: Vec<TopicSetup>,
    pub(crate) script: Vec<Statement>,
}

/// Defines a getter for each field: `name: Type = expression;`.
macro_rules! getters {
    ($this:ident; $($(#[$doc:meta])* $name:ident: $type:ty = $value:expr;)*) => {$(
        $(#[$doc])*
        #[must_use]
        pub fn $name(&self) -> $type {
            let $this = self;
            $value
        }
    )*};
}

impl Scenario {
    getters! { it;
        /// Its name in links and on the command line.
        slug: &str = &it.slug;
        /// Its title.
        title: &Text = &it.title;
        /// What it is about, in a few sentences.
        about: &Text = &it.about;
        /// The generation that it was written for, or that spans its release.
        generation: Generation = it.config.kafka.generation();
        /// What it compares: two values of one setting.
        contrast: Option<[Settings; 2]> = it.contrast;
    }

    /// A cluster to play with: one topic of one partition, no script. Numbers that can't be are
    /// brought to the nearest that can.
    #[must_use]
    pub fn free_play(brokers: u8, replication_factor: u8) -> Scenario {
        let brokers = brokers.clamp(1, BrokerId::MAX.0 + 1);
        let replication_factor = replication_factor.clamp(1, brokers);
        let cluster = ClusterSetup::new((0..brokers.into()).collect(), Generation::Strict);
        Scenario::new("free-play", cluster).with_topic(TopicSetup {
            replication_factor,
            // What is usually advised, as far as there are replicas for it.
            min_insync_replicas: replication_factor.min(2),
            ..TopicSetup::named("orders".into())
        })
    }
}

/// For Highwater's own crates.
#[doc(hidden)]
impl Scenario {
    getters! { it;
        /// The version that it was written for.
        kafka: KafkaVersion = it.config.kafka;
        /// The settings that a figure shows controls for.
        controls: &[Setting] = &it.controls;
        /// The values to which a figure's sliders are limited.
        sliders: &[(Setting, RangeInclusive<u32>)] = &it.sliders;
        /// What a figure leaves out.
        hidden: &[Concept] = &it.hidden;
        /// What a figure adds to its picture.
        details: &[Detail] = &it.details;
        /// Whether `show` names something that takes room in the picture.
        adds_to_picture: bool = it.details.iter().any(|detail| !matches!(detail, Detail::Result | Detail::Side(_)));
        /// Whether a figure ends with the result, whatever captions the script has.
        shows_result: bool = it.details.contains(&Detail::Result);
        /// Whether it has a `moment` statement.
        edits_moments: bool = !it.moment_edits.is_empty();
        /// Whether the playground plays its failures on this cluster.
        is_own_cluster: bool = it.is_own_cluster;
        /// The brokers, ascending.
        brokers: &[BrokerId] = &it.config.brokers;
        /// Their `node.id`.
        node_ids: &NodeIds = &it.config.node_ids;
        /// The size of the controller quorum.
        controllers: Controllers = it.config.controllers;
        /// The cluster's configuration, without its topics.
        config: &ClusterConfig = &it.config;
        /// The timings under its own generation.
        timings: &Timings = &it.config.timings;
        /// The topics.
        topics: &[TopicSetup] = &it.topics;
        /// The consumer group.
        group: Option<GroupConfig> = it.config.group;
        /// What the logs hold at the start.
        preloads: &[Preload] = &it.config.preloads;
        /// What is done, in order.
        script: &[Statement] = &it.script;
        /// Whether there is no script.
        is_free_play: bool = it.script.is_empty();
    }

    /// Whether a preload or some traffic has a size.
    #[must_use]
    pub fn has_sizes(&self) -> bool {
        !self.config.capacity.preloads.is_empty()
            || self.config.capacity.sizes_all_traffic
            || self.sizes_all_traffic()
            || self.script.iter().any(|it| {
                it.action
                    .command()
                    .and_then(Command::traffic_plan)
                    .is_some_and(|plan| plan.bytes.is_some())
            })
    }

    /// Whether a producer takes the defaults of a library at some point.
    pub(crate) fn names_client(&self) -> bool {
        let sets_client = |it: &Statement| {
            matches!(it.action.command(), Some(Command::Producer(ProducerCommand::SetClient(_))))
        };
        self.config.client.is_some()
            || self.config.client_release.is_some()
            || self.script.iter().any(sets_client)
    }

    pub(crate) fn mark_user_actions_after(&mut self, line: u32) {
        for statement in &mut self.script {
            statement.is_user_action |= statement.line > line;
        }
    }

    /// A broker's `node.id`.
    #[must_use]
    pub fn node_id(&self, broker: BrokerId) -> u32 {
        self.node_ids().get(broker)
    }

    /// How many partitions all topics have together, those included that they get later.
    #[must_use]
    pub fn partition_count(&self) -> usize {
        self.topics.iter().map(|topic| topic.assignments.len()).sum()
    }

    /// Whether a partition has to be named: there are others, or it is the one that a group's offsets are in.
    #[must_use]
    pub fn must_name(&self, id: PartitionId) -> bool {
        own_partitions(&self.topics) != 1
            || self.partition(id).is_some_and(|(topic, _)| topic.is_created_later())
            || self.config.group.is_some_and(|group| group.offsets == id)
    }

    /// The topic and partition number of a partition.
    #[must_use]
    pub fn partition(&self, id: PartitionId) -> Option<(&TopicSetup, usize)> {
        partition_in(&self.topics, id)
    }

    /// A partition's name as Kafka writes it, `orders-0`.
    #[must_use]
    pub fn partition_name(&self, id: PartitionId) -> String {
        match self.partition(id) {
            Some((topic, number)) => format!("{}-{number}", topic.name),
            None => format!("?-{}", id.0),
        }
    }
}
