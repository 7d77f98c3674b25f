//! The dynamic settings of topics and brokers, and the output of `kafka-configs.sh --describe`.

use crate::generated::case::{Case, Scope, Side, Topic};
use crate::generated::state::State;

pub(super) type Settings = Vec<(&'static str, String)>;

pub(super) fn throttled_replicas_key(side: Side) -> &'static str {
    match side {
        Side::Leader => "leader.replication.throttled.replicas",
        Side::Follower => "follower.replication.throttled.replicas",
    }
}

pub(super) fn of_topic(case: &Case, topic: &Topic) -> Settings {
    let mut settings = vec![
        ("min.insync.replicas", topic.min_isr.to_string()),
        ("unclean.leader.election.enable", "false".to_owned()),
    ];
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

pub(super) fn of_broker(case: &Case, broker: u32) -> Settings {
    let throttles = case.set_throttle.iter().filter(|throttle| throttle.brokers.contains(&broker));
    Vec::from_iter(throttles.map(|throttle| match throttle.side {
        Side::Leader => ("leader.replication.throttled.rate", throttle.rate.to_string()),
        Side::Follower => ("follower.replication.throttled.rate", throttle.rate.to_string()),
    }))
}

pub(super) fn print(case: &Case, state: &State, topics: &[&Topic]) -> String {
    let topics = topics.iter().map(|topic| entity("topic", topic.name, of_topic(case, topic)));
    let brokers = state
        .listed_brokers()
        .map(|broker| entity("broker", &broker.id.to_string(), of_broker(case, broker.id)));
    topics.chain(brokers).collect()
}

fn entity(kind: &str, name: &str, settings: Settings) -> String {
    let source = format!("DYNAMIC_{}_CONFIG", kind.to_uppercase());
    let mut text = format!("Dynamic configs for {kind} {name} are:\n");
    for (key, value) in settings {
        text += &format!("  {key}={value} sensitive=false synonyms={{{source}:{key}={value}}}\n");
    }
    text
}
