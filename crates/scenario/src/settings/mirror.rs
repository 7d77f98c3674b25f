//! The target of a mirrored pair. It is deployed like the source, with the topics that MirrorMaker creates.

use std::collections::BTreeMap;
use std::rc::Rc;

use highwater_engine::group::GroupConfig;
use highwater_engine::mirror::{MirrorConfig, Site};
use highwater_engine::pair::Clusters;
use highwater_engine::start::ConfigError;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::mirror::remote_config;
use highwater_protocol::sorting::InsertAll;

use super::{Setting, Settings, with_count};
use crate::model::Scenario;
use crate::retold::with_settings;
use crate::script::OFFSETS_TOPIC;

#[doc(hidden)]
impl Settings {
    /// As [`Settings::start`], with the target if the scenario has a mirror.
    pub fn start_clusters(&self, scenario: &Scenario) -> Result<Clusters, ConfigError> {
        let source = self.start(scenario)?;
        let Some(mirror) = source.config().mirror else { return Ok(source.into()) };
        Ok(Clusters::mirrored(
            source,
            Settings::NONE.start(&self.target(scenario, &mirror))?,
            mirror,
        ))
    }

    /// The target as a cluster of its own.
    #[must_use]
    pub fn target(&self, scenario: &Scenario, mirror: &MirrorConfig) -> Scenario {
        let mut target = with_settings(scenario, self).with_script(Vec::new());
        let brokers = mirror
            .brokers
            .unwrap_or(scenario.config.brokers.len() as u8)
            .max(mirror.settings.replication_factor);
        target.config.brokers = with_count(&scenario.config.brokers, brokers.into());
        target.config.group = target.config.group.map(|it| GroupConfig { consumers: 0, ..it });
        let unclean = Some(mirror.unclean).filter(|it| {
            (*it == UncleanElection::Enabled) != target.kafka().unclean_election_default()
        });
        for topic in &mut target.topics {
            topic.assignments.fill(None);
            topic.min_insync_replicas = remote_config(
                "min.insync.replicas",
                topic.min_insync_replicas,
                mirror.min_insync_replicas,
            );
            topic.unclean = remote_config("unclean.leader.election.enable", topic.unclean, unclean);
            if *topic.name != *OFFSETS_TOPIC {
                (topic.name, topic.replication_factor) = (
                    mirror.settings.remote_topic(&topic.name).into(),
                    mirror.settings.replication_factor,
                );
            }
        }
        let config = &mut target.config;
        (config.mirror, config.min_insync_replicas) = (None, mirror.min_insync_replicas);
        config.inheriting_topics = target.topics.iter().map(|it| Rc::clone(&it.name)).insert_all();
        rename(&mut config.flush_policies, mirror);
        rename(&mut config.capacity.topics, mirror);
        rename(&mut config.tiering, mirror);
        target
    }
}

impl Setting {
    /// The setting that its control changes in a cluster of a pair.
    #[must_use]
    pub fn on(self, site: Site) -> Setting {
        match (self, site) {
            (Setting::ReplicationFactor, Site::Target) => Setting::TargetReplicationFactor,
            (Setting::MinInsyncReplicas, Site::Target) => Setting::TargetMinInsyncReplicas,
            (Setting::UncleanElection, Site::Target) => Setting::TargetUncleanElection,
            _ => self,
        }
    }
}

fn rename<T>(by_topic: &mut BTreeMap<Rc<str>, T>, mirror: &MirrorConfig) {
    *by_topic = std::mem::take(by_topic)
        .into_iter()
        .map(|(name, it)| (mirror.settings.remote_topic(&name).into(), it))
        .insert_all();
}
