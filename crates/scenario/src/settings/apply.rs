//! What settings make of a scenario: its cluster, and the commands of its script.

use std::rc::Rc;

use highwater_engine::Cluster;
use highwater_engine::application::{ApplicationCommand, Safeguard, TopicChange};
use highwater_engine::command::{Command, ProducerCommand};
use highwater_engine::config::{ClusterConfig, ProducerTimeouts, TopicConfig};
use highwater_engine::group::GroupConfig;
use highwater_engine::start::ConfigError;
use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::control::BrokerRegistration;
use highwater_protocol::control::random::MockRandom;
use highwater_protocol::control::topics::{CreatableTopic, TopicSurroundings, create_topic};
use highwater_protocol::lag::Millis;
use highwater_protocol::log_config::LogSetting;
use highwater_protocol::{BrokerEpoch, BrokerId, BrokerList, BrokerSet};

use super::row::Fallback;
use super::{Encoded, Field, MOST_MS, Setting, Settings};
use crate::budget::REPLICAS_MAX;
use crate::model::Scenario;
use crate::script::{Action, OFFSETS_TOPIC, TopicSetup, round_robin};

impl Scenario {
    /// The value of each setting that a script can ask for with `in`, under these settings.
    #[doc(hidden)]
    #[must_use]
    pub fn effective_settings(&self, settings: &Settings) -> Settings {
        let config = settings.config(self);
        let own = |setting: Setting| match setting.row().field {
            Field::Cluster(get, _) => Some(get(&config)),
            Field::Group(get, _) => get(config.group.as_ref()?),
            Field::Mirror(get, _) => get(config.mirror.as_ref()?),
            Field::Log(LogSetting::RemoteStorage) => {
                config.tiering.values().map(|tiering| tiering.is_enabled.encode()).max()
            }
            Field::Safeguard(which) => Some(self.first_value_of(which).encode()),
            Field::Other if setting == Setting::Client => config.client.map(Encoded::encode),
            Field::Other if setting == Setting::IsolationLevel => {
                config.group.map(|_| config.isolation_level(&None).encode())
            }
            Field::Other if setting == Setting::MaxPollRecords => {
                config.group.map(|_| config.poll_limit(&None))
            }
            _ if setting == Setting::Linger => Some(config.linger().encode()),
            _ if setting == Setting::RequestTimeout => {
                Some(config.request_timeout(config.client).encode())
            }
            _ if setting == Setting::DeliveryTimeout => {
                config.delivery_timeout(config.client).map(Encoded::encode)
            }
            Field::Config(get, _) => match (get(&config), setting.row().fallback) {
                (None, Fallback::Release(default)) => Some(default(config.kafka)),
                (value, _) => value.map(|value| value.try_into().unwrap_or(u32::MAX)),
            },
            Field::Log(_)
            | Field::Limit(_)
            | Field::Timing(..)
            | Field::Topic(..)
            | Field::Other => None,
        };
        let compared = Setting::ALL.iter().filter(|setting| setting.row().is_compared);
        let topic = config.topics.first();
        let count = |topic: &TopicConfig| topic.assignments.first().map(|ids| ids.len() as u8);
        let own = compared
            .fold(Settings::NONE, |all, setting| all.with(*setting, own(*setting)))
            .with_replication_factor(topic.and_then(count))
            .with_min_insync_replicas(topic.map(|topic| topic.min_insync_replicas))
            .with_unclean(topic.map(|topic| config.unclean(topic)))
            .with_acks(Some(config.producer_defaults(config.client).acks));
        settings.over(&own).with_kafka(settings.kafka(self))
    }

    /// The first value that the script gives a safeguard.
    fn first_value_of(&self, safeguard: Safeguard) -> bool {
        let value = self.script.iter().find_map(|line| match line.action.command()? {
            Command::Application(ApplicationCommand::SetSafeguard(None, which, is_on)) => {
                (*which == safeguard).then_some(*is_on)
            }
            _ => None,
        });
        value.unwrap_or(false)
    }
}

impl Settings {
    /// The cluster that a scenario starts with under these settings.
    ///
    /// # Errors
    /// A [`ConfigError`] for a scenario that does not fit. One that was parsed always does.
    pub fn start(&self, scenario: &Scenario) -> Result<Cluster, ConfigError> {
        Cluster::start(self.config(scenario))
    }
}

/// For Highwater's own crates.
#[doc(hidden)]
impl Settings {
    /// These settings as they hold for a scenario: there are no more replicas than brokers, for one.
    #[must_use]
    pub fn in_force(&self, scenario: &Scenario) -> Settings {
        let config = self.config(scenario);
        let replicas = config.topics.first().and_then(|topic| topic.assignments.first());
        let lag = config.timings.replica_lag_time_max;
        self.with_replication_factor(
            self.replication_factor().and(replicas.map(|all| all.len() as u8)),
        )
        .with_replica_lag_time_max(self.replica_lag_time_max().and(Some(lag)))
    }

    /// The scenario's configuration with the settings that need no topic or broker to be placed.
    fn without_topics(&self, scenario: &Scenario) -> ClusterConfig {
        let mut config = scenario.config.clone();
        for (setting, value) in self.iter() {
            if let Field::Cluster(_, set) = setting.row().field {
                set(&mut config, value);
            } else if let Field::Config(_, set) = setting.row().field {
                set(&mut config, value.into());
            } else if let (Field::Mirror(_, set), Some(mut mirror)) =
                (setting.row().field, config.mirror)
            {
                set(&mut mirror, value);
                config.mirror = Some(mirror);
            }
        }
        let kafka = self.kafka(scenario);
        config.kafka = kafka;
        // A minimum of the topic's own would survive finalizing, and make any other value look safe.
        if let Some(minimum) = self.min_insync_replicas().filter(|_| kafka.older_level().is_some())
            && scenario.topics.first().is_some_and(|topic| {
                config.inherits_min_isr(&topic.name, topic.min_insync_replicas)
            })
        {
            config.min_insync_replicas = minimum;
        }
        if scenario.is_own_cluster && !config.capacity.preloads.is_empty() {
            config.capacity.has_read_preloads = true;
        }
        if scenario.sizes_all_traffic() {
            config.capacity.sizes_all_traffic = true;
        }
        if scenario.kept_timings.contains(&Setting::NetworkDelay) && scenario.has_sizes() {
            config.capacity.is_delay_chosen = true;
        }
        if scenario.topics.iter().any(|it| it.is_created_later()) {
            config.creates_topics = true;
        }
        if !kafka.has_group_offset_sync()
            && let Some(mut mirror) = config.mirror
        {
            mirror.settings.syncs_group_offsets = false;
            config.mirror = Some(mirror);
        }
        // A release without tiered storage plays without it; see `Settings::unsupported`.
        let tiers = if kafka.has_tiered_storage() {
            self.get(Setting::RemoteStorage).map(bool::decode)
        } else {
            Some(false)
        };
        if tiers == Some(true) {
            for topic in scenario
                .topics
                .iter()
                .filter(|it| *it.name != *OFFSETS_TOPIC && !it.retention.policy.compacts())
            {
                config.tiering.entry(Rc::clone(&topic.name)).or_default().is_enabled = true;
            }
        } else if tiers == Some(false) && config.has_tiered_topics() {
            config.tiering.values_mut().for_each(|it| it.is_enabled = false);
        }
        if let Some(level) = self.get(Setting::IsolationLevel) {
            config.isolation_levels.insert(None, Encoded::decode(level));
        }
        if let Some(records) = self.get(Setting::MaxPollRecords) {
            config.max_poll_records.insert(None, records);
        }
        config.client = self.client().or(config.client);
        let (own, given) =
            (scenario.producer_timeouts(), |setting| self.get(setting).map(Millis::from));
        config.producer_timeouts = ProducerTimeouts {
            request: given(Setting::RequestTimeout).or(own.request),
            delivery: given(Setting::DeliveryTimeout).or(own.delivery),
            ..own
        };
        config
    }

    /// A group with these settings.
    fn group(&self, mut group: GroupConfig) -> GroupConfig {
        for (setting, value) in self.iter() {
            if let Field::Group(_, set) = setting.row().field {
                set(&mut group, value);
            }
        }
        group
    }

    /// The value that replaces the one in the script's `app` lines.
    fn safeguard(&self, safeguard: Safeguard) -> Option<bool> {
        let is_it = |setting: Setting| matches!(setting.row().field, Field::Safeguard(it) if it == safeguard);
        self.iter().find(|(setting, _)| is_it(*setting)).map(|(_, value)| bool::decode(value))
    }

    /// The brokers, topics and timings that the scenario starts with under these settings.
    #[must_use]
    pub fn config(&self, scenario: &Scenario) -> ClusterConfig {
        let brokers = match self.brokers() {
            Some(count) => with_count(&scenario.config.brokers, usize::from(count)),
            None => {
                let needed = usize::from(self.replication_factor().unwrap_or(0));
                if needed > scenario.config.brokers.len() {
                    with_count(&scenario.config.brokers, needed)
                } else {
                    scenario.config.brokers.clone()
                }
            }
        };
        let kafka = self.kafka(scenario);
        let mut timings = scenario.timings_in(kafka);
        for (setting, value) in self.iter() {
            if let Field::Timing(_, set) = setting.row().field {
                set(&mut timings, value.into());
            }
        }
        if let Some(ms) = self.replica_lag_time_max() {
            // With less, a leader drops followers whose idle fetches it holds back itself, and the
            // ISR never comes to rest.
            let least = 2 * timings.replica_fetch_wait_max;
            timings.replica_lag_time_max = ms.min(Millis::from(MOST_MS)).max(least);
        }
        // Kafka's tests begin with 17, so that is as good a seed as any.
        let mut random = scenario
            .placement
            .map_or(MockRandom::of_kafka_tests(), |seed| MockRandom(u64::from(seed)));
        let config = &ClusterConfig { brokers: brokers.clone(), ..scenario.config.clone() };
        let placement = scenario.placement.is_some() || !config.racks.is_empty();
        let partitions: usize = scenario.topics.iter().map(|topic| topic.assignments.len()).sum();
        let most = (REPLICAS_MAX / partitions.max(1)).min(usize::from(u8::MAX)) as u8;
        let factor = self.replication_factor().map(|wanted| wanted.min(most));
        let rest = self.without_topics(scenario);
        let mut config = ClusterConfig {
            topics: scenario
                .topics
                .iter()
                .map(|topic| {
                    let random = placement.then_some(&mut random);
                    let offsets_factor = config.broker_settings.offsets_replication_factor;
                    // A generation assumes that the reader's topic settings hold for the offsets topic as well.
                    let is_apart = scenario.kafka().release().is_some() || offsets_factor.is_some();
                    if is_apart && *topic.name == *OFFSETS_TOPIC {
                        Settings::NONE.topic(topic, offsets_factor, config, random)
                    } else {
                        self.topic(topic, factor, config, random)
                    }
                })
                .collect(),
            brokers,
            timings,
            placement_seed: random.0,
            group: scenario.config.group.map(|group| rest.with_default_commit(self.group(group))),
            ..rest
        };
        if scenario.needs_long_run(&config) {
            scenario.make_long_run(&mut config);
        }
        config
    }

    fn topic(
        &self,
        topic: &TopicSetup,
        factor: Option<u8>,
        config: &ClusterConfig,
        random: Option<&mut MockRandom>,
    ) -> TopicConfig {
        let (mut topic, brokers) = (topic.clone(), &config.brokers);
        for (setting, value) in self.iter() {
            if let Field::Topic(_, set) = setting.row().field {
                set(&mut topic, value);
            }
        }
        let wanted = factor.unwrap_or(topic.replication_factor);
        let replication_factor = wanted.min(brokers.len() as u8).max(1);
        let placed = random.and_then(|random| {
            let wanted = CreatableTopic {
                name: topic.name.to_string(),
                partitions: topic.partitions as i32,
                replication_factor: i16::from(replication_factor),
                assignments: Vec::new(),
            };
            let registered = |id: &BrokerId| BrokerRegistration {
                rack: config.rack_of_broker(*id),
                ..BrokerRegistration::active(*id, BrokerEpoch(0))
            };
            let surroundings = TopicSurroundings {
                existing: &[],
                brokers: &brokers.iter().map(registered).collect(),
                default_partitions: 1,
                default_replication_factor: 1,
            };
            create_topic(&wanted, surroundings, random).ok()
        });
        let placed = placed.as_deref().unwrap_or_default();
        let assignments = topic.assignments.iter().enumerate();
        let assignments = assignments.map(|(number, explicit)| match explicit {
            _ if topic.partitions <= number => BrokerList::new(),
            Some(replicas) => replaced(replicas, brokers, usize::from(replication_factor)),
            None => match placed.get(number) {
                Some(partition) => partition.replicas.clone(),
                None => round_robin(brokers, number, replication_factor),
            },
        });
        TopicConfig {
            name: topic.name.clone(),
            assignments: assignments.collect(),
            min_insync_replicas: topic.min_insync_replicas.max(1),
            unclean: topic.unclean,
            retention: topic.retention,
            compaction_lag: topic.compaction_lag,
        }
    }

    /// What a command of the script becomes; `None` where a setting here has taken its place.
    #[must_use]
    pub fn command(&self, command: &Command) -> Option<Command> {
        let client = self.client().map(ClientLibrary::defaults);
        let acks = self.acks().or(client.map(|client| client.acks));
        match command {
            Command::Producer(ProducerCommand::SetClient(_)) if client.is_some() => None,
            Command::SetMinInsyncReplicas(..) if self.min_insync_replicas().is_some() => None,
            Command::SetUncleanElection(..) if self.unclean().is_some() => None,
            Command::Application(ApplicationCommand::AlterTopic(topic, changes)) => {
                let mut changes = changes.clone();
                changes.retain(|change| match *change {
                    TopicChange::MinInsyncReplicas(_) => self.min_insync_replicas().is_none(),
                    TopicChange::UncleanElection(_) => self.unclean().is_none(),
                    TopicChange::Log(LogSetting::RemoteStorage, _) => {
                        self.get(Setting::RemoteStorage).is_none()
                    }
                    _ => true,
                });
                (!changes.is_empty()).then(|| Command::alter_topic(*topic, changes))
            }
            Command::Produce(produce) => {
                let mut produce = produce.clone();
                // A transaction is always written with acks=all.
                produce.acks =
                    acks.filter(|_| produce.transaction.is_none()).unwrap_or(produce.acks);
                produce.retries = produce.retries.filter(|_| client.is_none());
                Some(Command::Produce(produce))
            }
            _ if let Some(mut plan) = command.traffic_plan() => {
                plan.traffic.acks = acks.unwrap_or(plan.traffic.acks);
                Some(plan.into())
            }
            Command::Application(command) => {
                let mut command = command.clone();
                match &mut command {
                    ApplicationCommand::SetSafeguard(None, which, is_on) => {
                        *is_on = self.safeguard(*which).unwrap_or(*is_on);
                    }
                    ApplicationCommand::Publish(_, _, acks) => *acks = self.acks().unwrap_or(*acks),
                    _ => {}
                }
                Some(Command::Application(command))
            }
            other => Some(other.clone()),
        }
    }

    /// The command that an action issues under these settings.
    pub(crate) fn command_of(&self, action: &Action) -> Option<Command> {
        match action {
            Action::Reconfigure(command) => Some(command.clone()),
            _ => self.command(action.command()?),
        }
    }
}

/// The first so many brokers, and as many more as are needed: the numbers after the last, then the
/// lowest that are free.
pub(crate) fn with_count(brokers: &[BrokerId], count: usize) -> Vec<BrokerId> {
    let count = count.clamp(1, usize::from(BrokerId::MAX.0) + 1);
    let mut ids: Vec<BrokerId> = brokers.iter().take(count).copied().collect();
    let next = brokers.last().map_or(0, |last| last.0 + 1);
    let free = (next..=BrokerId::MAX.0).chain(0..next).map(BrokerId);
    for id in free.filter(|id| !brokers.contains(id)) {
        if ids.len() == count {
            break;
        }
        ids.push(id);
    }
    ids.into_iter().collect::<BrokerSet>().iter().collect()
}

/// What is left of an explicit assignment, filled up with the lowest free brokers.
fn replaced(replicas: &[BrokerId], brokers: &[BrokerId], count: usize) -> BrokerList {
    let kept = replicas.iter().filter(|id| brokers.contains(id));
    let added = brokers.iter().filter(|id| !replicas.contains(id));
    kept.chain(added).take(count).copied().collect()
}
