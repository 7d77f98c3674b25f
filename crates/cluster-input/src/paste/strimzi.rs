//! Reads Strimzi's `KafkaTopic`, `Kafka` and `KafkaNodePool` resources.

use yaml_rust2::parser::Parser;
use yaml_rust2::{Event, ScanError, Yaml, YamlLoader};

mod cluster;
mod storage;

pub(super) use cluster::Resources;

use super::reader::{Context, Reader};
use super::{MIN_ISR, Parsed, SkipReason, UNCLEAN, error};
use crate::described::Wanted;

const TOP_LEVEL_KEYS: [&str; 6] =
    ["apiVersion:", "kind:", "metadata:", "spec:", "status:", "items:"];

const MAX_DEPTH: usize = 40;

const TOPIC_KIND: &str = "KafkaTopic";

/// Whether a text names the kind of a topic's resource.
pub(super) fn has_topic_data(text: &str) -> bool {
    text.contains(TOPIC_KIND)
}

impl Reader {
    /// Reads the YAML document that begins on this line, and returns its length.
    pub(super) fn yaml(&mut self, line: &str, rest: &str) -> Parsed<Option<usize>> {
        let is_key = |line: &str| {
            let line = line.trim_start_matches([' ', '-']);
            TOP_LEVEL_KEYS.iter().any(|key| line.starts_with(key))
        };
        if line.trim() == "---" {
            return Ok(Some(line.len()));
        }
        if !is_key(line) {
            return Ok(None);
        }
        let indent = |line: &str| line.len() - line.trim_start().len();
        let belongs = |next: &&str| {
            let text = next.trim();
            let is_nested = indent(next) > indent(line) && !text.starts_with("Topic:");
            is_key(next)
                || is_nested
                || text.is_empty()
                || text.starts_with('#')
                || text.starts_with("- ")
        };
        let length = rest.split_inclusive('\n').take_while(belongs).map(str::len).sum();
        self.manifests(&rest[..length])?;
        Ok(Some(length))
    }

    pub(super) fn manifests(&mut self, text: &str) -> Parsed<()> {
        self.end_record()?;
        self.context = Context::None;
        let documents = load(text).map_err(|cause| {
            super::error_about(
                self.line + cause.marker().line().saturating_sub(1),
                cause.info(),
                Wanted::Syntax("YAML"),
            )
        })?;
        documents.iter().try_for_each(|document| self.resource(document))
    }

    fn resource(&mut self, resource: &Yaml) -> Parsed<()> {
        if let Some(items) = resource.as_vec().or(resource["items"].as_vec()) {
            return items.iter().try_for_each(|item| self.resource(item));
        }
        let spec = &resource["spec"];
        match resource["kind"].as_str() {
            Some(TOPIC_KIND) => {
                let name =
                    scalar(&spec["topicName"]).or_else(|| scalar(&resource["metadata"]["name"]));
                let line = self.line;
                let count = |key| count(spec, key, line);
                let index = self.topic(&name.unwrap_or_default(), line)?;
                let topic = &mut self.paste.topics[index];
                topic.partition_count = topic.partition_count.or(count("partitions")?);
                topic.replication_factor = topic.replication_factor.or(count("replicas")?);
                topic.described.settings.extend(settings(&spec["config"]));
                topic.overrides.extend(settings(&spec["config"]).map(|(name, _)| name));
                topic.lists_configs = true;
                topic.is_manifest = true;
            }
            Some("Kafka") => {
                if let Some(condition) = failed_condition(resource) {
                    self.other_lines.add_fault(self.line, condition);
                }
                self.strimzi.add_kafka(resource, self.line)?;
            }
            Some("KafkaNodePool") => self.strimzi.add_pool(resource, self.line)?,
            Some(kind) => {
                self.skip_other(&format!("kind: {kind}"), SkipReason::Unrecognized);
                return Ok(());
            }
            None => return Err(error(self.line, "", Wanted::Field("kind:"))),
        }
        self.paste.sources.insert("Strimzi");
        Ok(())
    }
}

/// A manifest without a status says nothing to the contrary.
fn failed_condition(resource: &Yaml) -> Option<&'static str> {
    let mut conditions = resource["status"]["conditions"].as_vec().into_iter().flatten();
    conditions.find_map(|condition| {
        let holds = scalar(&condition["status"]).is_some_and(|it| it.eq_ignore_ascii_case("true"));
        match (condition["type"].as_str(), holds) {
            (Some("NotReady"), true) => Some("type: NotReady, status: True"),
            (Some("Ready"), false) => Some("type: Ready, status: False"),
            _ => None,
        }
    })
}

/// The loader copies aliases and recurses, so aliases and deep nesting are refused first.
fn load(text: &str) -> Result<Vec<Yaml>, ScanError> {
    let mut parser = Parser::new_from_str(text);
    let mut depth = 0;
    loop {
        match parser.next_token()? {
            (Event::StreamEnd, _) => return YamlLoader::load_from_str(text),
            (Event::Alias(_), at) => return Err(ScanError::new(at, "aliases are not supported")),
            (_, at) if depth > MAX_DEPTH => return Err(ScanError::new(at, "nested too deeply")),
            (Event::MappingStart(..) | Event::SequenceStart(..), _) => depth += 1,
            (Event::MappingEnd | Event::SequenceEnd, _) => depth = depth.saturating_sub(1),
            _ => {}
        }
    }
}

fn settings(config: &Yaml) -> impl Iterator<Item = (String, String)> {
    [MIN_ISR, UNCLEAN]
        .into_iter()
        .filter_map(|name| Some((name.to_owned(), scalar(&config[name])?)))
}

fn scalar(value: &Yaml) -> Option<String> {
    match value {
        Yaml::String(text) | Yaml::Real(text) => Some(highwater_input::clean(text)),
        Yaml::Integer(number) => Some(number.to_string()),
        Yaml::Boolean(flag) => Some(flag.to_string()),
        _ => None,
    }
}

fn count(parent: &Yaml, key: &'static str, line: usize) -> Parsed<Option<u32>> {
    let parse = |value: String| value.parse().map_err(|_| error(line, &value, Wanted::Number(key)));
    scalar(&parent[key]).map(parse).transpose()
}
