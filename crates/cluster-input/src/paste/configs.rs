//! Reads `kafka-configs.sh --describe` for topics and brokers (`ConfigCommand`).

use highwater_input::is_log;

use super::inventory::{BrokerFact, BrokerSetting, ClusterFact, Listing, Rate};
use super::reader::{Context, Reader};
use super::{MIN_ISR, Parsed, UNCLEAN, VOTERS, error, throttles};
use crate::described::Wanted;
use crate::snapshot::Source;

const HEADINGS: [&str; 5] = [
    "Dynamic configs for ",
    "All configs for ",
    "Default configs for ",
    "Default config for ",
    "Configs for ",
];

const SOURCES: [(&str, Source); 4] = [
    ("DYNAMIC_TOPIC_CONFIG", Source::DynamicTopicConfig),
    ("DYNAMIC_BROKER_CONFIG", Source::DynamicBrokerConfig),
    ("STATIC_BROKER_CONFIG", Source::StaticBrokerConfig),
    ("DEFAULT_CONFIG", Source::DefaultConfig),
];

/// Whose settings follow a heading.
#[derive(Clone, Copy)]
pub(super) enum Owner {
    Topic {
        index: usize,
        /// Whether inherited settings are listed too.
        lists_all: bool,
    },
    Broker {
        id: u32,
        lists_all: bool,
    },
    Cluster,
    /// A user or a client.
    Other,
}

/// Whether a text has the heading of a topic's settings.
pub(super) fn has_topic_data(text: &str) -> bool {
    // `contains` is much faster than `split`.
    let headings = HEADINGS.iter().filter(|heading| text.contains(**heading));
    let mut after_headings = headings.flat_map(|heading| text.split(heading).skip(1));
    after_headings.any(|rest| rest.starts_with("topic"))
}

/// Splits a line in which the output of several commands was joined.
pub(super) fn split_at_headings(line: &str) -> Vec<&str> {
    // An authorizer logs `resource = Topic:LITERAL:orders for request`.
    if !line.contains(" for ")
        || is_log(line) && !super::has_topic_data(line)
        || super::tool_messages::is_success(line.trim())
    {
        return vec![line];
    }
    let starts = HEADINGS.iter().chain(&["Topic:"]).flat_map(|heading| line.match_indices(heading));
    let mut cuts: Vec<usize> = starts.map(|(start, _)| start).chain([0, line.len()]).collect();
    cuts.sort_unstable();
    cuts.windows(2).map(|cut| &line[cut[0]..cut[1]]).collect()
}

/// Whether a line gives a value to a setting that the analysis depends on.
pub(super) fn mentions_setting(line: &str) -> bool {
    [MIN_ISR, UNCLEAN]
        .iter()
        .any(|name| line.starts_with(name) || line.contains(&format!(",{name}=")))
}

/// Whether a line begins with a setting's name, or is a part of a setting that a terminal has wrapped.
fn is_setting(line: &str, follows_part: bool) -> bool {
    let is_name = |name: &str| {
        name.contains('.')
            && name
                .chars()
                .all(|c| c.is_ascii_lowercase() || c.is_ascii_digit() || "._-".contains(c))
    };
    let is_part = || follows_part && (line.contains('=') || line.ends_with('}'));
    line.split_once('=')
        .is_some_and(|(name, _)| is_name(name.trim_start_matches(['"', '`']).trim_end()))
        || ["sensitive=", "synonyms=", "_CONFIG:"].iter().any(|word| line.contains(word))
        || mentions_setting(line)
        || is_part()
}

/// `a=b,c=d,e`. A part without `=` continues the value before it.
pub(super) fn list(text: &str) -> Vec<(String, String)> {
    let mut settings: Vec<(String, String)> = Vec::new();
    let text = text.replace(" = ", "=");
    let parts = text.split([',', ' ', '\t']).map(|part| part.trim_end_matches(['"', '`']));
    for part in parts.filter(|part| !part.is_empty()) {
        match (part.split_once('='), settings.last_mut()) {
            (Some((name, value)), _) => settings.push((name.to_owned(), value.to_owned())),
            (None, Some((_, value))) => value.extend([",", part]),
            (None, None) => {}
        }
    }
    settings
}

impl Reader {
    /// Reads a heading, or a line below one.
    pub(super) fn configs_line(&mut self, text: &str) -> Parsed<bool> {
        if let Some(rest) = HEADINGS.iter().find_map(|heading| text.strip_prefix(heading)) {
            self.end_record()?;
            let damaged = || error(self.line, text, Wanted::Field("are:"));
            let (entity, settings) =
                rest.split_once(" are:").or_else(|| rest.split_once(" are")).ok_or_else(damaged)?;
            let owner = self.owner(entity, text.starts_with("All"))?;
            self.paste.sources.insert("kafka-configs.sh");
            self.context = Context::Configs(owner);
            self.is_setting_wrapped = !settings.trim().is_empty();
            self.settings(owner, settings)?;
            return Ok(true);
        }
        if matches!(self.context, Context::None)
            && (mentions_setting(text) || text.contains(".replication.throttled."))
            && let Some(owner) = self.owner_in_command()?
        {
            self.paste.sources.insert("kafka-configs.sh");
            self.context = Context::Configs(owner);
        }
        let Context::Configs(owner) = self.context else { return Ok(self.voters_line(text)) };
        if text.contains(" for ") && text.contains(" are") {
            return Err(error(self.line, text, Wanted::SettingHeading));
        }
        let is_setting = is_setting(text, self.is_setting_wrapped);
        if is_setting {
            self.is_setting_wrapped = !text.ends_with('}');
            self.settings(owner, text)?;
        }
        Ok(is_setting)
    }

    /// Whose settings the latest command describes. `grep` removes the heading, and possibly other settings.
    fn owner_in_command(&mut self) -> Parsed<Option<Owner>> {
        let command = std::mem::take(&mut self.command);
        let words: Vec<&str> = command
            .split([' ', '=', '|', '\'', '"', '\\'])
            .filter(|word| !word.is_empty())
            .collect();
        let value =
            |option: &str| words.windows(2).find(|pair| pair[0] == option).map(|pair| pair[1]);
        let entity = |option, kind| {
            value(option)
                .or(value("--entity-name").filter(|_| value("--entity-type") == Some(kind)))
        };
        if !command.contains("kafka-configs") || !words.contains(&"--describe") {
            return Ok(None);
        }
        let lists_all = words.contains(&"--all");
        Ok(match (entity("--topic", "topics"), entity("--broker", "brokers").map(str::parse)) {
            (Some(name), _) if !name.contains('$') => {
                Some(Owner::Topic { index: self.topic(name, self.line)?, lists_all })
            }
            (_, Some(Ok(id))) => Some(Owner::Broker { id, lists_all }),
            _ => None,
        })
    }

    fn owner(&mut self, entity: &str, lists_all: bool) -> Parsed<Owner> {
        // 0.9 and 0.10.0 print `topics:orders`.
        let (kind, name) = entity.split_once([' ', ':']).unwrap_or((entity, ""));
        let name = name.trim().trim_matches('\'');
        Ok(match (kind.trim_end_matches('s'), name.parse()) {
            ("topic", _) => {
                let index = self.topic(name, self.line)?;
                self.begin_topic_settings(index, lists_all);
                Owner::Topic { index, lists_all }
            }
            ("broker", Ok(id)) => {
                self.begin_broker_settings(Some(id), lists_all);
                self.add_broker(id, BrokerFact::SettingsListed);
                Owner::Broker { id, lists_all }
            }
            ("broker", _) if matches!(name, "in the cluster" | "<default>" | "") => {
                self.begin_broker_settings(None, false);
                self.add_cluster(ClusterFact::SettingsListed);
                Owner::Cluster
            }
            ("broker", _) => return Err(error(self.line, name, Wanted::Number("broker"))),
            _ => Owner::Other,
        })
    }

    /// A list replaces the earlier dynamic settings of a broker or of the cluster, unless a pipe has filtered it.
    fn begin_broker_settings(&mut self, broker: Option<u32>, lists_all: bool) {
        self.former_rates.clear();
        // Some releases leave the rates out of the full list.
        if self.is_filtered() || lists_all {
            return;
        }
        let (inventory, line) = (&mut self.paste.inventory, self.line);
        self.former_rates = inventory.forget_rates(broker, line, None);
        if let Some(id) = broker {
            inventory.forget_broker(
                id,
                line,
                |fact| matches!(fact, BrokerFact::Setting(setting) if setting.is_dynamic),
            );
        }
    }

    /// A rate that the tool withholds is still the one that an earlier command has set.
    fn listed_rate(&mut self, broker: Option<u32>, name: &str, value: &str) {
        let Some(throttle) = throttles::of_rate(name) else { return };
        let (inventory, line) = (&mut self.paste.inventory, self.line);
        if value.parse::<i64>().is_ok() {
            inventory.forget_rates(broker, line, Some(throttle));
        } else if let Some((_, rate)) = self
            .former_rates
            .iter()
            .filter(|(kind, rate)| *kind == throttle && *rate != Rate::Unknown)
            .min()
        {
            return inventory.add_throttle(broker, line, throttle, *rate);
        }
        inventory.add_rate(broker, line, name, value);
    }

    /// Adds a setting that every broker has.
    pub(super) fn add_default(&mut self, name: &str, value: &str) {
        if matches!(name, MIN_ISR | UNCLEAN) {
            self.add_cluster(ClusterFact::Setting(name.to_owned(), value.to_owned()));
        }
    }

    /// `a=b sensitive=false synonyms={SOURCE:a=b, SOURCE:a=c}`, or with ZooKeeper `a=b,c=d`.
    fn settings(&mut self, owner: Owner, text: &str) -> Parsed<()> {
        let words = text.split_whitespace().filter(|word| !word.ends_with('}'));
        let is_synonym = |word: &str| {
            word.contains("_CONFIG:") || word.ends_with(',') && word.matches('=').count() == 1
        };
        for word in words.filter(|word| !is_synonym(word)) {
            if mentions_setting(word) && !word.contains('=') {
                return Err(error(self.line, text, Wanted::Setting));
            }
            for setting in list(word).into_iter().filter(|(name, _)| name != "sensitive") {
                self.setting(owner, setting, text);
            }
        }
        Ok(())
    }

    /// `line` has the synonyms, which say where the value comes from.
    fn setting(&mut self, owner: Owner, (name, value): (String, String), line: &str) {
        let comes_from = |source: &str| line.contains(&format!("{{{source}:{name}="));
        match owner {
            Owner::Topic { index, lists_all } => {
                let listed = SOURCES.into_iter().find(|(source, _)| comes_from(source));
                let source = if lists_all {
                    listed.map(|(_, source)| source)
                } else {
                    Some(Source::DynamicTopicConfig)
                };
                if source == Some(Source::DynamicTopicConfig) {
                    self.forget_topic_setting(index, &name);
                }
                let topic = &mut self.paste.topics[index];
                if let Some(source) = source.filter(|_| matches!(name.as_str(), MIN_ISR | UNCLEAN))
                {
                    topic.note_source(&name, source);
                }
                self.paste.inventory.add_throttled(&topic.described.name, self.line, &name, &value);
                topic.described.settings.push((name, value));
            }
            Owner::Broker { id, lists_all } if !comes_from("DYNAMIC_DEFAULT_BROKER_CONFIG") => {
                self.listed_rate(Some(id), &name, &value);
                let listing = if lists_all { Listing::All } else { Listing::Dynamic };
                let is_dynamic = !lists_all || comes_from("DYNAMIC_BROKER_CONFIG");
                self.paste.inventory.add_setting(
                    id,
                    self.line,
                    BrokerSetting { name, value, listing, is_dynamic },
                );
            }
            Owner::Broker { .. } | Owner::Cluster => {
                self.listed_rate(None, &name, &value);
                self.add_default(&name, &value);
            }
            Owner::Other => {}
        }
    }

    /// Reads the voters from a line of `server.properties` or of a container's environment. Every node has the same.
    fn voters_line(&mut self, text: &str) -> bool {
        let Some((name, value)) = text.split_once(['=', ':']) else { return false };
        let name = name.trim_end().rsplit([' ', '"', '\'']).next().unwrap_or_default();
        let is_voters = name == VOTERS || name.ends_with("_CONTROLLER_QUORUM_VOTERS");
        is_voters
            && !text.starts_with('#')
            && self.paste.inventory.add_static_voters(self.line, value)
    }
}
