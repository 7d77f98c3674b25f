//! The commands and log lines that follow a description.

use super::{comma_separated, configs, topics};
use crate::generated::case::{Case, Gap, OTHER};
use crate::generated::sources::Source;
use crate::generated::state::State;

const SERVER: &str = "--bootstrap-server localhost:9092";

fn alter(kind: &str, name: &str, key: &str, value: &str) -> String {
    format!(
        "$ kafka-configs.sh {SERVER} --alter --entity-type {kind}s --entity-name {name} --add-config {key}={value}\n\
         Completed updating config for {kind} {name}.\n"
    )
}

pub(super) fn below_description(case: &Case, current: &State) -> String {
    let topic = &case.topics[1];
    let mut text = match case.gap {
        Some(Gap::MinimumRaised) => {
            alter("topic", OTHER, "min.insync.replicas", &topic.min_isr.to_string())
        }
        Some(Gap::TopicCreated) => format!(
            "$ kafka-topics.sh {SERVER} --create --topic {OTHER} --replica-assignment {}\nCreated topic {OTHER}.\n",
            comma_separated(&topic.replicas).replace(',', ":"),
        ),
        Some(Gap::OneTopicDescribedAgain) => topics::print(case, current, &[&case.topics[0]]),
        Some(Gap::TopicOnlyInOffsets) => {
            format!("$ cat replication-offset-checkpoint\n0\n1\n{OTHER} 0 5\n")
        }
        Some(Gap::Ellipsis) => "...\n".to_owned(),
        _ => String::new(),
    };
    for broker in &current.brokers {
        let id = broker.id;
        match case.sources.liveness {
            Source::Command if !broker.is_running => text += &format!("$ docker stop kafka-{id}\n"),
            Source::Log if !broker.is_running => {
                text += &format!(
                    "[2026-01-01 00:00:04,000] INFO [BrokerServer id={id}] shutting down (kafka.server.BrokerServer)\n"
                );
            }
            _ => {}
        }
        if case.sources.throttles == Source::Command {
            for (key, value) in configs::of_broker(case, id) {
                text += &alter("broker", &id.to_string(), key, &value);
            }
        }
    }
    text
}
