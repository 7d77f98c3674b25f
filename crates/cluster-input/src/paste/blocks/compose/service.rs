//! A Compose service, with its environment as Kafka settings.

use std::collections::BTreeMap;
use std::iter::successors;

use highwater_protocol::sorting::InsertAll;
use highwater_protocol::version::Release;

use super::image::{Image, Vendor};
use crate::paste::blocks::error::{Parsed, Problem};
use crate::paste::blocks::lines::{arguments, excerpt, is_name};
use crate::yaml::Yaml;

pub const RF: &str = "default.replication.factor";

const MAX_EXTENDS: usize = 8;
const SERVER_SETTINGS: [&str; 5] =
    ["node.id", "broker.id", "process.roles", "advertised.listeners", "advertised.host.name"];

/// A value with the defaults of its variables applied.
#[derive(Clone, Default)]
pub struct Value {
    pub line: usize,
    pub text: String,
    pub has_variable: bool,
}

impl Value {
    fn new(line: usize, raw: &str) -> Value {
        Value { line, text: interpolate(raw).trim().into(), has_variable: raw.contains('$') }
    }

    /// A value in a format without variables.
    pub(crate) fn plain(line: usize, text: String) -> Value {
        Value { line, text, has_variable: false }
    }

    fn part(&self, text: &str) -> Value {
        Value { text: text.into(), ..*self }
    }

    /// A variable without a value is passed through from the shell.
    #[must_use]
    pub fn is_known(&self) -> bool {
        !["", "~", "null"].contains(&&*self.text) && !self.text.contains(['$', '{'])
    }
}

pub struct Service {
    pub name: String,
    pub line: usize,
    /// The names under which other containers reach it.
    pub hosts: [String; 3],
    pub reference: Value,
    pub image: Image,
    /// The entry point and the command.
    pub command: Value,
    pub replicas: Value,
    pub environment: BTreeMap<String, Value>,
    pub settings: BTreeMap<String, Value>,
    /// What can change the settings and is not in the file.
    pub external: Vec<String>,
    /// Whether a volume is deleted with the pod.
    pub is_ephemeral: bool,
}

/// A topic that a service creates.
pub struct CreatedTopic<'a> {
    pub name: &'a str,
    /// The topic's own settings, under the names of the broker's defaults.
    pub settings: BTreeMap<&'a str, Value>,
    /// The addresses after `--bootstrap-server` or `--zookeeper`.
    pub addresses: Vec<&'a str>,
}

impl Service {
    /// A server with exactly these settings.
    pub(crate) fn with_settings(
        name: String,
        line: usize,
        release: Option<Release>,
        settings: BTreeMap<String, Value>,
    ) -> Service {
        Service {
            name,
            line,
            hosts: Default::default(),
            reference: Value::default(),
            image: Image::unconfigured(release),
            command: Value::default(),
            replicas: Value::default(),
            environment: BTreeMap::new(),
            settings,
            external: Vec::new(),
            is_ephemeral: false,
        }
    }

    pub(super) fn read(name: &str, services: &Yaml) -> Parsed<Service> {
        let layers = successors(services.get(name), |service| {
            let extends = service.get("extends").filter(|it| it.get("file").is_none())?;
            services.get(&extends.get("service").unwrap_or(extends).text)
        });
        let layers: Vec<&Yaml> = layers.take(MAX_EXTENDS).collect();
        let get = |key: &str| layers.iter().find_map(|layer| layer.get(key));
        let value = |node: Option<&Yaml>| {
            node.map(|it| Value::new(it.line, &it.joined())).unwrap_or_default()
        };

        let mut environment = BTreeMap::new();
        for node in layers.iter().rev().filter_map(|layer| layer.get("environment")) {
            environment.extend(node.entries.iter().map(|(key, it)| (key.clone(), value(Some(it)))));
            let scalar = value(Some(node)).is_known() && !node.text.is_empty();
            for item in node.items.iter().map(|item| &**item).chain(scalar.then_some(node)) {
                let (key, raw) = item.text.split_once('=').unwrap_or((&item.text, ""));
                if scalar || key.is_empty() || key.starts_with("KAFKA_") && !is_name(key) {
                    return Err(Problem::InvalidVariable.at(item.line));
                }
                environment.insert(key.into(), Value::new(item.line, raw));
            }
        }
        let reference = value(get("image"));
        let image = Image::parse(&reference.text);
        let [entrypoint, command] = ["entrypoint", "command"].map(|key| value(get(key)));
        let text = format!("{} {}", entrypoint.text, command.text).trim().into();
        let command = Value { line: command.line.max(entrypoint.line), text, ..command };
        let mut settings = BTreeMap::new();
        for (variable, value) in &environment {
            if let Some((setting, true)) = image.setting(variable) {
                settings.insert(setting, value.clone());
            }
        }
        let overrides = arguments(&command.text, "--override").filter_map(|it| it.split_once('='));
        settings.extend(overrides.map(|(setting, text)| (setting.into(), command.part(text))));

        let keys = ["env_file", "build", "profiles"].into_iter().filter(|key| get(key).is_some());
        let volumes = get("volumes").into_iter().flat_map(|it| &it.items).map(|it| it.joined());
        let external = (keys.map(str::to_owned))
            .chain(layers.last().and_then(|base| base.get("extends")).map(|_| "extends".into()))
            .chain(volumes.filter(|it| {
                it.contains(".properties") || it.contains("/config") && !it.contains("jaas")
            }))
            .chain(get("deploy").and_then(|it| it.get("mode")).map(|_| "deploy.mode".into()))
            .chain(
                ["BROKER_ID_COMMAND", "RACK_COMMAND"]
                    .map(str::to_owned)
                    .into_iter()
                    .filter(|it| environment.contains_key(it)),
            );
        Ok(Service {
            name: excerpt(name),
            line: layers[0].line,
            hosts: [name.into(), value(get("hostname")).text, value(get("container_name")).text],
            replicas: value(get("deploy").and_then(|it| it.get("replicas")).or(get("scale"))),
            external: external.map(|it| excerpt(&it)).collect(),
            is_ephemeral: false,
            reference,
            image,
            command,
            environment,
            settings,
        })
    }

    #[must_use]
    pub fn get(&self, setting: &str) -> Option<&Value> {
        self.settings.get(setting).filter(|value| value.is_known())
    }

    /// The items of a setting that is a list.
    pub fn list(&self, setting: &str) -> impl Iterator<Item = &str> {
        let items = self.settings.get(setting).map_or("", |value| &value.text).split(',');
        items.map(|item| item.trim_matches([' ', '\n', '"', '\''])).filter(|item| !item.is_empty())
    }

    /// Whether it runs a Kafka server. Containers that only run a tool often have the same image and environment.
    #[must_use]
    pub fn is_server(&self) -> bool {
        let has = |setting| self.settings.get(setting).is_some_and(|value| value.text != "ignored");
        let runs = |programs: &[&str]| programs.iter().any(|it| self.command.text.contains(it));
        let starts = runs(&["kafka-server-start", "start-kafka", "docker/run", "kafka/run.sh"]);
        let is_configured = SERVER_SETTINGS.into_iter().any(has);
        is_configured && (starts || !runs(&["kafka-topics", "kafka-console"]))
            || self.image.is_kafka && (starts || self.command.text.is_empty())
    }

    /// From `kafka-topics.sh --create`, and from wurstmeister's `KAFKA_CREATE_TOPICS=name:partitions:replicas`.
    #[must_use]
    pub fn created_topics(&self) -> Vec<CreatedTopic<'_>> {
        let commands = self.command.text.split("kafka-topics").filter(|it| it.contains("--create"));
        let commands = commands.filter_map(|command| {
            let configs = arguments(command, "--config").filter_map(|it| it.split_once('='));
            let rf = arguments(command, "--replication-factor")
                .filter(|rf| *rf != "-1")
                .map(|rf| (RF, rf));
            let settings = configs.chain(rf).map(|(name, text)| (name, self.command.part(text)));
            let addresses = ["--bootstrap-server", "--zookeeper"]
                .into_iter()
                .find_map(|flag| arguments(command, flag).next());
            Some(CreatedTopic {
                name: arguments(command, "--topic").next()?,
                settings: settings.insert_all(),
                addresses: addresses.into_iter().flat_map(|list| list.split(',')).collect(),
            })
        });
        let reads_list = matches!(self.image.vendor, Vendor::Wurstmeister | Vendor::Other);
        let listed = self.list("create.topics").filter(|_| reads_list).filter_map(|topic| {
            let mut parts = topic.split([':', ' ', '\n', ';']);
            Some(CreatedTopic {
                name: parts.next()?,
                settings: [(RF, self.get("create.topics")?.part(parts.nth(1)?))].into(),
                addresses: Vec::new(),
            })
        });
        commands.chain(listed).collect()
    }
}

/// Replaces `${NAME:-default}` and `${NAME-default}` with the default, innermost first. Other variables stay.
fn interpolate(raw: &str) -> String {
    const MAX_NESTING: usize = 8;
    let (mut text, mut open) = (String::new(), Vec::new());
    for c in raw.chars() {
        if c == '{' && text.ends_with('$') && !text.ends_with("$$") && open.len() < MAX_NESTING {
            open.push(text.len() - 1);
        } else if c == '}'
            && let Some(start) = open.pop()
        {
            let operator =
                text[start + 2..].trim_start_matches(|c: char| c.is_alphanumeric() || c == '_');
            if let Some(default) = operator.trim_start_matches(':').strip_prefix('-') {
                text.replace_range(start..text.len() - default.len(), "");
                continue;
            }
        }
        text.push(c);
    }
    text
}
