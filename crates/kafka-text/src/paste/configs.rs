//! Reads `kafka-configs.sh --describe` for topics and brokers (`ConfigCommand`).

use std::collections::BTreeSet;

use highwater_input::is_log;
use highwater_protocol::sorting::InsertAll;

use super::inventory::BrokerFact;
use super::reader::{Context, Reader};
use super::{MIN_ISR, Parsed, Paste, ROLES, UNCLEAN, VOTERS, error};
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
        let is_setting = text.contains('=') || text.ends_with('}') || mentions_setting(text);
        if is_setting {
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
                self.paste.topics[index].lists_configs = true;
                Owner::Topic { index, lists_all }
            }
            ("broker", Ok(id)) => {
                self.add_broker(id, BrokerFact::SettingsListed);
                Owner::Broker { id, lists_all }
            }
            ("broker", _) if matches!(name, "in the cluster" | "<default>" | "") => Owner::Cluster,
            ("broker", _) => return Err(error(self.line, name, Wanted::Number("broker"))),
            _ => Owner::Other,
        })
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
        let paste = &mut self.paste;
        if let Owner::Broker { id, lists_all } = owner
            && name == MIN_ISR
            && (!lists_all || comes_from("DYNAMIC_BROKER_CONFIG"))
        {
            paste.with_dynamic_min_isr.insert(id);
        }
        match (owner, name.as_str()) {
            (Owner::Topic { index, lists_all }, _) => {
                let topic = &mut paste.topics[index];
                let is_relevant = matches!(name.as_str(), MIN_ISR | UNCLEAN);
                let listed = SOURCES.into_iter().find(|(source, _)| comes_from(source));
                let source = if lists_all {
                    listed.map(|it| it.1)
                } else {
                    Some(Source::DynamicTopicConfig)
                };
                if let Some(source) = source.filter(|_| is_relevant) {
                    topic.note_source(&name, source);
                }
                paste.inventory.add_throttled(&topic.described.name, self.line, &name, &value);
                topic.described.settings.push((name, value));
            }
            (Owner::Cluster, MIN_ISR | UNCLEAN) => paste.add_default(None, name, value),
            (Owner::Broker { id, lists_all: true }, MIN_ISR | UNCLEAN) => {
                let id = (!comes_from("DYNAMIC_DEFAULT_BROKER_CONFIG")).then_some(id);
                paste.add_default(id, name, value);
            }
            (Owner::Broker { id, .. }, "cordoned.log.dirs") => {
                self.add_broker(id, BrokerFact::Cordoned(value))
            }
            (Owner::Broker { id, .. }, "broker.rack") => self.set_rack(id, &value),
            (Owner::Broker { id, .. }, _) => {
                paste.inventory.add_rate(Some(id), self.line, &name, &value);
                paste.add_broker_setting(id, &name, &value);
            }
            (Owner::Cluster, _) => paste.inventory.add_rate(None, self.line, &name, &value),
            (Owner::Other, _) => {}
        }
    }

    /// Reads the voters from a line of `server.properties` or of a container's environment. Every node has the same.
    fn voters_line(&mut self, text: &str) -> bool {
        let Some((name, value)) = text.split_once(['=', ':']) else { return false };
        let name = name.trim_end().rsplit([' ', '"', '\'']).next().unwrap_or_default();
        let is_voters = name == VOTERS || name.ends_with("_CONTROLLER_QUORUM_VOTERS");
        is_voters && !text.starts_with('#') && self.paste.add_static_voters(value)
    }
}

impl Paste {
    /// Adds a setting of one broker, which says nothing about the others.
    #[doc(hidden)]
    pub fn add_broker_setting(&mut self, id: u32, name: &str, value: &str) {
        match name {
            MIN_ISR | UNCLEAN => {
                self.broker_overrides.insert((name.to_owned(), value.to_owned()));
                self.broker_settings.insert((Some(id), name.to_owned(), value.to_owned()));
            }
            ROLES => {
                self.has_combined_nodes |= value.contains("broker") && value.contains("controller")
            }
            VOTERS => drop(self.add_static_voters(value)),
            _ => {}
        }
    }

    /// Adds a setting of the whole cluster, or one from a broker's full list.
    pub(super) fn add_default(&mut self, broker: Option<u32>, name: String, value: String) {
        self.broker_settings.insert((broker, name.clone(), value.clone()));
        self.defaults.insert((name, value));
    }

    /// Adds `1@host:9093,2@host:9093`, and returns whether that names any voter.
    fn add_static_voters(&mut self, value: &str) -> bool {
        let id = |voter: &str| {
            voter.split_once('@')?.0.trim_matches([' ', '"', '\'']).parse::<u32>().ok()
        };
        let ids: BTreeSet<u32> = value.split(',').filter_map(id).insert_all();
        let has_any = !ids.is_empty();
        self.static_voters.extend(has_any.then_some(ids));
        has_any
    }
}
