//! A cluster that the user has shaped: changing it, and fitting a script to its partitions and clients.

mod clients;
mod copies;
mod load;
mod shape;
mod sites;

use highwater_engine::Command;
use highwater_engine::application::ApplicationCommand;
use highwater_engine::config::{Controllers, PartitionId};
use highwater_engine::consumer::LogEdge;
use highwater_engine::group::{CommitTime, GroupConfig};
use highwater_engine::idempotence::Idempotence;
use highwater_protocol::internal_topics::REPLICATION_FACTOR;
use highwater_protocol::lag::Millis;

pub use clients::ProducerSetup;
pub use load::Load;
pub use shape::ClusterShape;
pub use sites::SiteLayout;

use crate::failures::Failure;
use crate::model::{ClusterSetup, Scenario};
use crate::script::{OFFSETS_TOPIC, Text, TopicSetup};
use crate::settings::{Setting, Settings};

/// The most partitions that the playground offers.
pub const PARTITIONS_MAX: u8 = 6;

/// The topic that a user can create.
pub const NEW_TOPIC: &str = "payments";
/// The name of a cluster that the user has shaped.
const SLUG: &str = "my-cluster";

/// A change that holds from the start of a run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum ClusterChange {
    /// The number of brokers.
    Brokers(u8),
    /// The number of partitions. With several, a consumer group takes the place of the single consumer.
    Partitions(u8),
    /// The number of consumers in the group.
    Consumers(u8),
    /// The racks.
    Sites(SiteLayout),
    /// The racks, with the brokers, the replication factor and the minimum that are usual for them.
    Design(SiteLayout),
    /// The delay between racks, in ms.
    RackDelay(Millis),
    /// The number of voters, and whether they run in the brokers' processes. With 0, the controller can't fail.
    Controllers(u8, bool),
    /// The producer's `retries`; `None` is the client's default.
    Retries(Option<u32>),
    /// The producer's `enable.idempotence`; `None` is the client's default.
    Idempotence(Option<Idempotence>),
    /// The data, the write rate, the copy speed and the producers.
    Load(Option<Load>),
    /// The size of a load.
    DataSize(u64),
    /// Its write rate.
    WriteRate(u64),
    /// Its copy speed.
    CopySpeed(u64),
    /// The number of producers that share the write rate.
    Producers(u32),
    /// Add a second cluster and MirrorMaker, or remove them.
    Mirror(bool),
    /// Give the topic the segments and the local retention that `remote.storage.enable` works with.
    LocalRetention,
}

/// A scenario on a changed cluster.
#[derive(Clone, Debug)]
pub struct ChangedCluster {
    /// The scenario.
    pub scenario: Scenario,
    /// Its text.
    pub text: String,
    /// The settings to play it under.
    pub settings: Settings,
    /// How many commands were left out, because they name something that the cluster no longer has.
    pub dropped: usize,
}

impl Scenario {
    /// Whether its cluster can be changed. The script of any other scenario is written for the cluster that it has.
    #[must_use]
    pub fn has_changeable_cluster(&self) -> bool {
        let others = self.topics.iter().skip(1);
        self.fits_any_cluster()
            && (self.config.preloads.is_empty() || Load::of(self).is_some())
            && self.topics.first().is_some_and(|topic| *topic.name != *OFFSETS_TOPIC)
            && others
                .into_iter()
                .all(|topic| *topic.name == *OFFSETS_TOPIC || topic.is_created_later())
    }

    fn fits_any_cluster(&self) -> bool {
        self.is_own_cluster || Failure::named(&self.slug).is_some()
    }

    /// The same script on a changed cluster, which has the brokers and the release of these settings. Without a change,
    /// it only makes room for the partitions and consumers that the script adds.
    #[must_use]
    pub fn on_changed_cluster(
        &self,
        change: Option<ClusterChange>,
        settings: &Settings,
    ) -> Option<ChangedCluster> {
        if !self.has_changeable_cluster() {
            return None;
        }
        if let Some(roomier) = self.with_room_for_new_topic() {
            return roomier.on_changed_cluster(change, settings);
        }
        let mut settings = *settings;
        let mut producer = ProducerSetup::of(self);
        let mut new = self.as_own_cluster();
        match change {
            Some(ClusterChange::Brokers(count)) => settings = settings.with_brokers(Some(count)),
            Some(ClusterChange::Partitions(count)) => {
                new.set_partitions(count.into());
                if let Some(load) = Load::of(self) {
                    new.set_load(Some(load));
                }
            }
            Some(ClusterChange::Load(load)) => {
                new.replace_load(load, &mut producer);
                new.fit_mirror(producer.write_rate);
            }
            Some(ClusterChange::Mirror(is_on)) => {
                new.set_mirror(is_on);
                new.fit_mirror(producer.write_rate);
            }
            Some(ClusterChange::Producers(count)) => producer.set_count(Some(count)),
            Some(ClusterChange::DataSize(size)) => {
                new.set_load(Some(Load { size, ..Load::of(self)? }))
            }
            Some(ClusterChange::WriteRate(rate)) => producer.write_rate = Some(rate),
            Some(ClusterChange::CopySpeed(copy_speed)) => {
                new.set_load(Some(Load { copy_speed, ..Load::of(self)? }))
            }
            Some(ClusterChange::Consumers(count)) => {
                settings = settings.with(Setting::Consumers, None);
                new.config.group.get_or_insert_with(default_group).consumers = count;
            }
            Some(ClusterChange::Sites(layout)) => layout.apply(&mut new),
            Some(ClusterChange::Design(layout)) => {
                layout.apply(&mut new);
                settings =
                    layout.usual_settings(&settings, settings.config(self).brokers.len() as u8);
            }
            Some(ClusterChange::RackDelay(ms)) => new.config.rack_delay = ms,
            Some(ClusterChange::Controllers(count, is_combined)) => {
                new.set_controllers(count, is_combined);
            }
            Some(ClusterChange::Retries(retries)) => producer.retries = retries,
            Some(ClusterChange::Idempotence(value)) => producer.idempotence = value,
            Some(ClusterChange::LocalRetention) | None => {}
        }
        if change == Some(ClusterChange::LocalRetention)
            || new.has_local_retention() && new.config.capacity != self.config.capacity
        {
            new.set_local_retention();
        }
        let brokers = settings.config(self).brokers;
        // The replication factor returns with the brokers that it needs.
        let wanted = settings.replication_factor().unwrap_or(self.topics[0].replication_factor);
        let settings =
            settings.with_brokers(Some(brokers.len() as u8)).with_replication_factor(Some(wanted));
        if new.config.brokers != brokers {
            new.topics[0].assignments.fill(None);
            new.config.brokers = brokers;
        }
        new.complete_topics();
        let kafka = settings.kafka(self);
        // A text for a release with ZooKeeper can't have controllers.
        if !kafka.uses_zookeeper() || new.config.controllers == Controllers::One {
            new = new.with_kafka(kafka);
        }
        let unfit = new.fit_script(self, producer);
        let (scenario, text, invalid) = parse_valid_lines(&new.to_string())?;
        let settings =
            settings.with_kafka(kafka).with_shortest_kafka(&scenario).without_defaults(&scenario);
        Some(ChangedCluster { scenario, text, settings, dropped: unfit + invalid })
    }

    /// The settings of its group under these settings, or of the group that it would get.
    #[must_use]
    pub fn group_settings(&self, settings: &Settings) -> Settings {
        let mut scenario = self.clone();
        scenario.config.group.get_or_insert_with(default_group);
        scenario.effective_settings(settings).of_group()
    }

    /// The same with [`NEW_TOPIC`], if its script creates a topic after the last.
    fn with_room_for_new_topic(&self) -> Option<Scenario> {
        let next = PartitionId(self.partition_count() as u16);
        self.script.iter().find(|it| matches!(it.action.command(), Some(Command::CreateTopic { topic, .. }) if *topic == next))?;
        let min_insync_replicas = self.config.min_insync_replicas;
        let mut new = self.clone().with_topic(TopicSetup {
            partitions: 0,
            min_insync_replicas,
            ..TopicSetup::named(NEW_TOPIC.into())
        });
        new.config.inheriting_topics.insert(NEW_TOPIC.into());
        Some(new)
    }

    /// The same scenario as a cluster that the playground plays its failures on.
    #[must_use]
    pub fn as_own_cluster(&self) -> Scenario {
        let mut own = self.clone();
        if !own.is_own_cluster {
            (own.slug, own.title) = (SLUG.into(), Failure::NONE.scenario().title);
        }
        Scenario { is_own_cluster: true, contrast: None, ..own }
    }

    /// The same scenario under another title.
    #[must_use]
    pub fn with_title(self, title: Text) -> Scenario {
        Scenario { title, ..self }
    }

    fn set_partitions(&mut self, count: usize) {
        let topic = &mut self.topics[0];
        (topic.partitions, topic.assignments) = (count, vec![None; count]);
    }

    fn set_controllers(&mut self, count: u8, is_combined: bool) {
        let config = &mut self.config;
        config.is_combined = is_combined && count > 0;
        config.has_static_quorum &= count > 0;
        if config.is_combined || count == 0 {
            config.controller_racks.clear();
        }
        self.config.controllers = ClusterSetup::quorum(count.into());
    }

    /// Fits the topics to the brokers, to the partitions that the script adds, and to the group that those need.
    fn complete_topics(&mut self) {
        let added = self.script.iter().filter_map(|statement| match statement.action.command() {
            Some(Command::Grow(_, count)) => Some(*count as usize),
            _ => None,
        });
        let brokers = self.config.brokers.len() as u8;
        let topic = &mut self.topics[0];
        let room = added.fold(topic.partitions, usize::max);
        topic.assignments.resize(room, None);
        topic.replication_factor = topic.replication_factor.min(brokers);
        let mut commands = self.script.iter().filter_map(|statement| statement.action.command());
        let names_member = |command: &Command| {
            matches!(
                command,
                Command::StartMember(_)
                    | Command::StopMember(..)
                    | Command::SlowMember(..)
                    | Command::Application(ApplicationCommand::AddGroup(..))
            )
        };
        if room > 1 || commands.any(names_member) {
            self.config.group.get_or_insert_with(default_group);
        }
        if let Some(group) = &mut self.config.group {
            group.offsets = PartitionId(room as u16);
            // With Kafka's default, a group could not start on fewer than three brokers.
            let replication_factor = REPLICATION_FACTOR.min(brokers);
            let config = &mut self.config;
            config.broker_settings.offsets_replication_factor = Some(replication_factor);
            self.topics.retain(|topic| *topic.name != *OFFSETS_TOPIC);
            self.topics.insert(
                1,
                TopicSetup { replication_factor, ..TopicSetup::named(OFFSETS_TOPIC.into()) },
            );
        }
    }
}

/// One consumer that reads from the beginning, and commits automatically as Kafka's does by default.
#[must_use]
pub fn default_group() -> GroupConfig {
    GroupConfig {
        consumers: 1,
        commit: Some(CommitTime::Auto),
        reset: LogEdge::Earliest,
        ..GroupConfig::new(PartitionId(0), PartitionId(0))
    }
}

/// Reads a formatted scenario without the lines of its script that have errors, and counts the commands among those.
fn parse_valid_lines(text: &str) -> Option<(Scenario, String, usize)> {
    let mut lines: Vec<&str> = text.lines().collect();
    // A formatted script has no blank lines, and follows one.
    let script = lines.iter().rposition(|line| line.is_empty())?;
    let mut dropped = 0;
    loop {
        let text = lines.join("\n") + "\n";
        let line = match Scenario::parse(&text) {
            Ok(scenario) => return Some((scenario, text, dropped)),
            Err(errors) => errors.first()?.line as usize - 1,
        };
        if line <= script || line >= lines.len() {
            return None;
        }
        dropped += usize::from(!lines.remove(line).starts_with("let "));
    }
}
