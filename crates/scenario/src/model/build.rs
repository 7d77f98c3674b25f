//! Builds a scenario from values, for the parser and for programs that generate one.

use highwater_engine::config::ClusterConfig;
use highwater_engine::config::{Controllers, Preload, Timings};
use highwater_engine::table::SmallSet;
use highwater_protocol::KafkaVersion;
use highwater_protocol::node_ids::NodeIds;
use highwater_protocol::version::Release;

use super::{Scenario, Statement};
use crate::script::{Text, TopicSetup, round_robin};
use crate::timings;

/// What a `cluster` statement says.
#[doc(hidden)]
#[derive(Clone, Debug)]
#[non_exhaustive]
pub struct ClusterSetup {
    /// The number of controllers, if it is stated.
    pub voters: Option<usize>,
    /// Whether the quorum is static, if that is stated.
    pub is_static: Option<bool>,
    /// The seed of Kafka's replica placer.
    pub placement: Option<u32>,
    /// The release, the brokers, their racks and their settings.
    pub config: ClusterConfig,
}

const QUORUMS: [Controllers; 5] = [
    Controllers::Single,
    Controllers::Two,
    Controllers::Three,
    Controllers::Four,
    Controllers::Five,
];

impl ClusterSetup {
    /// Brokers with these distinct ids, at most 32.
    #[must_use]
    pub fn new(node_ids: Vec<u32>, kafka: impl Into<KafkaVersion>) -> ClusterSetup {
        let kafka: KafkaVersion = kafka.into();
        let (brokers, node_ids) = NodeIds::assign(node_ids);
        let timings = Timings::defaults_in(kafka);
        let config =
            ClusterConfig { kafka, brokers, node_ids, timings, ..ClusterConfig::default() };
        ClusterSetup { voters: None, is_static: None, placement: None, config }
    }

    /// Combined nodes are all voters by default. A single controller that is only implied can't fail.
    pub(crate) fn controllers(&self) -> Controllers {
        let is_combined = self.config.is_combined;
        let is_placed = is_combined || !self.config.controller_racks.is_empty();
        match self.voters {
            None | Some(1) if !is_placed && self.is_static.is_none() => Controllers::One,
            voters => {
                let count =
                    voters.unwrap_or(if is_combined { self.config.brokers.len() } else { 1 });
                ClusterSetup::quorum(count.max(1))
            }
        }
    }

    /// So many voters, or as many as there can be. With none, the single controller can't fail.
    pub(crate) fn quorum(voters: usize) -> Controllers {
        voters.min(QUORUMS.len()).checked_sub(1).map_or(Controllers::One, |index| QUORUMS[index])
    }

    pub(crate) fn with_quorum(&self) -> ClusterConfig {
        let has_static_quorum = self.is_static == Some(true);
        ClusterConfig { has_static_quorum, controllers: self.controllers(), ..self.config.clone() }
    }
}

/// For Highwater's own crates.
#[doc(hidden)]
impl Scenario {
    /// A cluster without topics or a script.
    #[must_use]
    pub fn new(slug: &str, cluster: ClusterSetup) -> Scenario {
        Scenario {
            slug: slug.into(),
            title: Text::default(),
            about: Text::default(),
            contrast: None,
            controls: Vec::new(),
            sliders: Vec::new(),
            hidden: Vec::new(),
            details: Vec::new(),
            moment_edits: Vec::new(),
            is_own_cluster: false,
            placement: cluster.placement,
            config: cluster.with_quorum(),
            kept_timings: SmallSet::default(),
            topics: Vec::new(),
            script: Vec::new(),
        }
    }

    /// The same with a title and a description.
    #[must_use]
    pub fn with_texts(self, title: Text, about: Text) -> Scenario {
        Scenario { title, about, ..self }
    }

    /// The same as a cluster that the playground plays its failures on.
    #[must_use]
    pub fn into_own_cluster(self) -> Scenario {
        Scenario { is_own_cluster: true, ..self }
    }

    /// The same with another topic.
    #[must_use]
    pub fn with_topic(mut self, topic: TopicSetup) -> Scenario {
        self.topics.push(topic);
        self
    }

    /// The same with more records in its logs at the start.
    #[must_use]
    pub fn with_preload(mut self, preload: Preload) -> Scenario {
        self.config.preloads.push(preload);
        self
    }

    /// The script, to be changed.
    pub fn script_mut(&mut self) -> &mut Vec<Statement> {
        &mut self.script
    }

    /// The same with another script.
    #[must_use]
    pub fn with_script(self, script: Vec<Statement>) -> Scenario {
        Scenario { script, ..self }
    }

    /// The same scenario with a switch between two values of one setting.
    #[must_use]
    pub fn with_contrast(self, contrast: Option<[crate::Settings; 2]>) -> Scenario {
        Scenario { contrast, ..self }
    }

    /// The same for another version, with that one's defaults where the text sets none.
    #[must_use]
    pub fn with_kafka(mut self, kafka: KafkaVersion) -> Scenario {
        let set =
            timings::all().filter(|timing| self.sets_timing(timing)).map(|timing| timing.setting);
        (self.kept_timings, self.config.timings) = (set.collect(), self.timings_in(kafka));
        self.config.kafka = kafka;
        self
    }

    /// The same with the Java clients of a release, or with the newest ones.
    #[must_use]
    pub fn with_client_release(mut self, release: Option<Release>) -> Scenario {
        self.config.client_release = release;
        self
    }

    /// The same with other timings.
    #[must_use]
    pub fn with_timings(mut self, timings: Timings) -> Scenario {
        self.config.timings = timings;
        self
    }

    /// The same without its `about` text.
    #[must_use]
    pub fn without_about(self) -> Scenario {
        Scenario { about: Text::default(), ..self }
    }

    /// The same without the assignments that round-robin placement gives anyway.
    #[must_use]
    pub fn without_default_assignments(mut self) -> Scenario {
        let is_round_robin = self.placement.is_none() && self.config.racks.is_empty();
        for topic in self.topics.iter_mut().filter(|_| is_round_robin) {
            for (partition, replicas) in topic.assignments.iter_mut().enumerate() {
                replicas.take_if(|it| {
                    *it == round_robin(&self.config.brokers, partition, topic.replication_factor)
                });
            }
        }
        self
    }
}
