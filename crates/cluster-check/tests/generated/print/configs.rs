//! The dynamic settings of topics and brokers, and the output of `kafka-configs.sh --describe`.

use super::definitions;
use crate::generated::case::{Case, Gap, OTHER, Scope, Side, Topic};
use crate::generated::sources::Source;
use crate::generated::state::State;

pub(super) type Settings = Vec<(&'static str, String)>;

pub(super) fn throttled_replicas_key(side: Side) -> &'static str {
    match side {
        Side::Leader => "leader.replication.throttled.replicas",
        Side::Follower => "follower.replication.throttled.replicas",
    }
}

pub(super) fn of_topic(case: &Case, topic: &Topic) -> Settings {
    let is_raised = topic.name == OTHER && case.gap == Some(Gap::MinimumRaised);
    let mut settings = vec![("unclean.leader.election.enable", "false".to_owned())];
    if topic.name != OTHER || case.inherited_minimum.is_none() {
        settings
            .push(("min.insync.replicas", (topic.min_isr - usize::from(is_raised)).to_string()));
    }
    if let Some(throttle) = &case.set_throttle
        && [Scope::AllTopics, Scope::Topic(topic.name)].contains(&throttle.scope)
    {
        let replicas = (0..topic.weights.len()).flat_map(|partition| {
            throttle.brokers.iter().map(move |broker| format!("{partition}:{broker}"))
        });
        let value = if throttle.lists_replicas {
            Vec::from_iter(replicas).join(",")
        } else {
            "*".to_owned()
        };
        settings.insert(1, (throttled_replicas_key(throttle.side), value));
    }
    settings
}

pub(super) fn rate_key(side: Side) -> &'static str {
    match side {
        Side::Leader => "leader.replication.throttled.rate",
        Side::Follower => "follower.replication.throttled.rate",
    }
}

pub(super) fn of_broker(case: &Case, broker: u32) -> Settings {
    let throttles = case
        .set_throttle
        .iter()
        .filter(|throttle| !throttle.is_default && throttle.brokers.contains(&broker));
    throttles.map(|throttle| (rate_key(throttle.side), throttle.rate.to_string())).collect()
}

pub(super) fn print(case: &Case, state: &State, topics: &[&Topic]) -> String {
    let topics = topics.iter().map(|topic| entity("topic", topic.name, of_topic(case, topic)));
    let mut text = String::from_iter(topics);
    for broker in state.listed_brokers() {
        let mut fixed = definitions::of_broker(case, broker.id, Source::Configs);
        if broker.dirs.iter().all(|dir| dir.is_cordoned) {
            fixed.push(("cordoned.log.dirs", "*".to_owned()));
        }
        if !fixed.is_empty() {
            text += &format!("All configs for broker {} are:\n", broker.id);
            text += &lines("STATIC_BROKER_CONFIG", fixed);
        }
        if case.sources.throttles == Source::Configs {
            text += &entity("broker", &broker.id.to_string(), of_broker(case, broker.id));
        }
    }
    text += "Default configs for brokers in the cluster are:\n";
    if let Some(throttle) = case.set_throttle.as_ref().filter(|throttle| throttle.is_default) {
        text += &lines(
            "DYNAMIC_DEFAULT_BROKER_CONFIG",
            vec![(rate_key(throttle.side), throttle.rate.to_string())],
        );
    }
    text
}

fn entity(kind: &str, name: &str, settings: Settings) -> String {
    let source = format!("DYNAMIC_{}_CONFIG", kind.to_uppercase());
    format!("Dynamic configs for {kind} {name} are:\n{}", lines(&source, settings))
}

fn lines(source: &str, settings: Settings) -> String {
    let line = |(key, value)| {
        format!("  {key}={value} sensitive=false synonyms={{{source}:{key}={value}}}\n")
    };
    settings.into_iter().map(line).collect()
}
