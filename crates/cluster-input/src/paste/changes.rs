//! Reads the commands of Kafka's tools that change a cluster, and their confirmations.
//!
//! Source: `ConfigCommand`, `TopicCommand`, `ReassignPartitionsCommand`, `LeaderElectionCommand`, `FeatureCommand`,
//! `MetadataQuorumCommand` and `ClusterTool`.

use highwater_protocol::version::MetadataMode;

use super::blocks::{Quote, arguments, is_name};
use super::inventory::{BrokerFact, BrokerSetting, Change, ClusterFact, Listing};
use super::reader::Reader;
use super::topics::broker_list;
use super::{MIN_ISR, UNCLEAN, configs, throttles, tool_messages};

/// The entity of `kafka-configs.sh`.
#[derive(Clone, Copy)]
enum Entity<'a> {
    Topic(&'a str),
    /// Without an id, the cluster's default.
    Broker(Option<u32>),
    /// The command has a variable or a pattern instead of a name.
    Unknown,
}

impl Entity<'_> {
    /// `None` for users, clients and loggers.
    fn of(command: &str) -> Option<Entity<'_>> {
        let value = |option| arguments(command, option).next();
        let named = |option, kind| {
            value(option)
                .or(value("--entity-name").filter(|_| value("--entity-type") == Some(kind)))
        };
        if let Some(name) = named("--topic", "topics") {
            Some(if is_name(name) { Entity::Topic(name) } else { Entity::Unknown })
        } else if let Some(id) = named("--broker", "brokers") {
            Some(id.parse().map_or(Entity::Unknown, |id| Entity::Broker(Some(id))))
        } else {
            (value("--entity-type") == Some("brokers") || command.contains("--broker-defaults"))
                .then_some(Entity::Broker(None))
        }
    }
}

fn decides_result(name: &str) -> bool {
    matches!(name, MIN_ISR | UNCLEAN | "cordoned.log.dirs") || name.contains('$')
}

/// The name of each setting that a command alters, with its value unless it is deleted.
fn altered(command: &str) -> Vec<(String, Option<String>)> {
    let added = arguments(command, "--add-config")
        .chain(arguments(command, "--config"))
        .flat_map(configs::list);
    let deleted = arguments(command, "--delete-config").flat_map(|names| names.split(','));
    added
        .map(|(name, value)| (name, Some(value)))
        .chain(deleted.map(|name| (name.to_owned(), None)))
        .collect()
}

fn setting_changes(command: &str) -> Vec<Change> {
    let Some(entity) = Entity::of(command) else { return Vec::new() };
    let all = altered(command);
    // The settings can be in a file or in a variable.
    let are_unknown = all.is_empty() && command.contains("--add-config");
    let relevant = all.into_iter().filter(|(name, _)| decides_result(name));
    let settings =
        relevant.map(|(name, value)| Some((name, value?))).chain(are_unknown.then_some(None));
    let change = |set| match entity {
        Entity::Topic(topic) => Change::TopicSetting { topic: topic.to_owned(), set },
        Entity::Broker(_) | Entity::Unknown => Change::Partitions,
    };
    settings.map(change).collect()
}

fn of_command(command: &str) -> Vec<Change> {
    let has = |wanted: &str| command.split([' ', '=', '"', '\'']).any(|word| word == wanted);
    let runs = |tool: &str, actions: &[&str]| {
        command.contains(tool) && actions.iter().any(|action| has(action))
    };
    let of_topic = |change: fn(String) -> Change| match Entity::of(command) {
        Some(Entity::Topic(name)) => change(name.to_owned()),
        _ => Change::Partitions,
    };
    if has("--dry-run") || has("--help") {
        Vec::new()
    } else if runs("kafka-topics", &["--create"]) {
        vec![of_topic(Change::CreatedTopic)]
    } else if runs("kafka-topics", &["--delete", "--partitions", "--replica-assignment"]) {
        vec![of_topic(Change::Topic)]
    } else if runs("kafka-topics", &["--alter"]) || runs("kafka-configs", &["--alter"]) {
        setting_changes(command)
    } else if runs("kafka-reassign-partitions", &["--execute"]) {
        vec![Change::UnconfirmedPlan]
    } else if runs("kafka-metadata-quorum", &["add-controller", "remove-controller"]) {
        vec![Change::Voters]
    } else if runs("kafka-reassign-partitions", &["--cancel"])
        || runs("kafka-leader-election", &["unclean", "UNCLEAN"])
        || runs("kafka-features", &["upgrade", "downgrade", "disable"])
        || runs("kafka-cluster", &["unregister"])
        || runs("kafka-storage", &["format"])
    {
        vec![Change::Partitions]
    } else {
        Vec::new()
    }
}

/// The change that a tool's message confirms.
fn of_confirmation(text: &str) -> Option<Change> {
    const OF_PARTITIONS: [&str; 8] = [
        "Successfully started partition reassignment",
        "Successfully started reassignment of partitions",
        "Successfully started moving log directory",
        "Successfully started log directory move",
        "Successfully cancelled",
        "Successfully completed leader election (UNCLEAN)",
        "Adding partitions succeeded",
        "Formatting ",
    ];
    let name = |rest: &str| rest.trim_end_matches('.').trim_matches(['"', '\'']).to_owned();
    if let Some(rest) = text.strip_prefix("Created topic ") {
        Some(Change::CreatedTopic(name(rest)))
    } else if let Some(rest) =
        text.strip_prefix("Completed updating ").or(text.strip_prefix("Completed Updating "))
    {
        match rest.split_once(" topic ") {
            Some((_, topic)) => Some(Change::TopicSetting { topic: name(topic), set: None }),
            None => rest.contains(" broker").then_some(Change::Partitions),
        }
    } else if let Some(rest) = text.strip_prefix("Updated config for topic ") {
        Some(Change::TopicSetting { topic: name(rest), set: None })
    } else if let Some(rest) = text.strip_prefix("Reassignment of partition ") {
        // Early releases print `[orders,0]`.
        let (partition, _) = rest.split_once(' ').filter(|_| tool_messages::is_success(text))?;
        let (topic, number) = partition.trim_matches(['[', ']']).rsplit_once(['-', ','])?;
        Some(Change::Reassigned(topic.to_owned(), number.parse().ok()?))
    } else if text.starts_with("Added controller ")
        || text.starts_with("Removed ") && text.contains(" KRaft controller ")
    {
        Some(Change::Voters)
    } else if OF_PARTITIONS.iter().any(|start| text.starts_with(start))
        || text.starts_with("Broker ") && text.ends_with(" is no longer registered.")
        || [".version was upgraded", ".version was downgraded", ".version was disabled"]
            .iter()
            .any(|words| text.contains(words))
    {
        Some(Change::Partitions)
    } else {
        None
    }
}

impl Reader {
    /// Reads the command that ends on the current line. A throttle counts at once, since the user may be about to set it.
    pub(super) fn read_command(&mut self) {
        let (command, line) = (self.command.clone(), self.line);
        if command.contains("kafka-topics") && arguments(&command, "--zookeeper").next().is_some() {
            self.add_cluster(ClusterFact::Mode(MetadataMode::ZooKeeper));
        }
        for change in of_command(&command) {
            if let Change::Topic(deleted) = &change
                && command.contains("--delete")
            {
                let created = Change::CreatedTopic(deleted.clone());
                self.paste.inventory.forget_cluster(
                    line,
                    |fact| matches!(fact, ClusterFact::Changed(earlier, _) if *earlier == created),
                );
            }
            self.add_change(change, &command);
        }
        let inventory = &mut self.paste.inventory;
        for (name, value) in altered(&command) {
            match (Entity::of(&command), value) {
                (Some(Entity::Topic(topic)), Some(value)) => {
                    inventory.add_throttled(topic, line, &name, &value)
                }
                (Some(Entity::Broker(id)), Some(value)) => {
                    inventory.add_rate(id, line, &name, &value)
                }
                // A loop has set the rate on brokers that the command does not name.
                (Some(Entity::Unknown), Some(value))
                    if let Some((throttle, rate)) =
                        throttles::of_rate(&name).zip(throttles::rate(&value)) =>
                {
                    inventory.add_cluster(line, ClusterFact::PlannedThrottle(throttle, rate));
                }
                _ => {}
            }
        }
        for (throttle, rate) in throttles::in_commands(&command) {
            inventory.add_cluster(line, ClusterFact::PlannedThrottle(throttle, rate));
        }
    }

    /// Notes what a line confirms, if it is such a message. Whether the line is understood is decided elsewhere.
    pub(super) fn read_confirmation(&mut self, text: &str) {
        if text.starts_with("Clearing ") {
            return self.clear_throttles(text);
        }
        let Some(change) = of_confirmation(text) else { return };
        if text.starts_with("Completed ") && self.command.contains("--alter") {
            return self.apply_settings();
        }
        // The plan's throttle has replaced the rates of some brokers.
        if text.starts_with("Successfully started")
            && throttles::in_commands(&self.command).next().is_some()
        {
            let inventory = &mut self.paste.inventory;
            for id in Vec::from_iter(inventory.brokers.keys().copied()) {
                inventory.forget_broker(id, self.line, |fact| {
                    matches!(fact, BrokerFact::Throttle(..) | BrokerFact::SettingsListed)
                });
            }
        }
        self.add_change(change, text);
    }

    fn add_change(&mut self, change: Change, text: &str) {
        if change == Change::Voters {
            self.quorum.changed_on = self.line;
        }
        self.add_cluster(ClusterFact::Changed(change, Quote::new(self.line, text)));
    }

    /// Replaces the earlier values of the settings in the latest command.
    fn apply_settings(&mut self) {
        let (command, line) = (self.command.clone(), self.line);
        let (inventory, before_command) = (&mut self.paste.inventory, self.command_line - 1);
        for (name, value) in altered(&command) {
            match Entity::of(&command) {
                Some(Entity::Topic(topic))
                    if let Some(throttle) = throttles::of_replicas(&name) =>
                {
                    inventory.forget_throttled(topic, before_command, Some(throttle));
                }
                Some(Entity::Broker(id)) if let Some(throttle) = throttles::of_rate(&name) => {
                    inventory.forget_rates(id, before_command, Some(throttle));
                }
                Some(Entity::Broker(Some(id))) => {
                    inventory.forget_broker(
                        id,
                        line,
                        |fact| matches!(fact, BrokerFact::Setting(earlier) if earlier.name == name),
                    );
                    let value = value.unwrap_or_default();
                    inventory.add_setting(
                        id,
                        line,
                        BrokerSetting { name, value, listing: Listing::Dynamic, is_dynamic: true },
                    );
                }
                Some(Entity::Broker(None)) if matches!(name.as_str(), MIN_ISR | UNCLEAN) => {
                    inventory.forget_cluster(
                        line,
                        |fact| matches!(fact, ClusterFact::Setting(earlier, _) if *earlier == name),
                    );
                    if let Some(value) = value {
                        inventory.add_cluster(line, ClusterFact::Setting(name, value));
                    }
                }
                _ => {}
            }
        }
    }

    /// `--verify` removes the throttles once the plan is complete.
    fn clear_throttles(&mut self, text: &str) {
        let (inventory, line) = (&mut self.paste.inventory, self.line);
        let list = text.rsplit(' ').next().unwrap_or_default();
        if text.starts_with("Clearing broker-level throttles") {
            inventory.forget_cluster(line, |fact| matches!(fact, ClusterFact::PlannedThrottle(..)));
            for id in broker_list(list).unwrap_or_default() {
                inventory.forget_rates(Some(id), line, None);
            }
        } else if text.starts_with("Clearing topic-level throttles") {
            list.split(',').for_each(|topic| inventory.forget_throttled(topic, line, None));
        }
    }
}
