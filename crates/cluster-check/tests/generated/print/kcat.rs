//! The output of `kcat -L`, without and with `-J`.

use serde_json::{Value, json};

use super::comma_separated;
use crate::generated::case::Topic;
use crate::generated::state::{Partition, State};

fn address(broker: u32) -> String {
    format!("b{broker}.example:9092")
}

pub(super) fn text(state: &State, topics: &[&Topic]) -> String {
    let origin = state.bootstrap_broker();
    let mut text =
        format!("Metadata for all topics (from broker {origin}: {}/{origin}):\n", address(origin));
    text += &format!(" {} brokers:\n", state.listed_brokers().count());
    for broker in state.listed_brokers() {
        text += &format!("  broker {} at {}\n", broker.id, address(broker.id));
    }
    text += &format!(" {} topics:\n", topics.len());
    for topic in topics {
        text += &format!("  topic \"{}\" with {} partitions:\n", topic.name, topic.weights.len());
        for partition in state.partitions_of(topic.name) {
            text += &format!(
                "    partition {}, leader {}, replicas: {}, isrs: {}\n",
                partition.number,
                partition.leader_id(),
                comma_separated(&partition.replicas),
                comma_separated(&partition.isr),
            );
        }
    }
    text
}

pub(super) fn json(state: &State, topics: &[&Topic]) -> String {
    let node = |id| json!({"id": id, "name": address(id)});
    let origin = node(state.bootstrap_broker());
    // With KRaft, a broker names any broker instead of the controller.
    let controller = state.controller.map_or(-1, |_| i64::from(state.bootstrap_broker()));
    let brokers = Value::from_iter(state.listed_brokers().map(|broker| node(broker.id)));
    let topics = Value::from_iter(topics.iter().map(|topic| {
        let partitions = Value::from_iter(state.partitions_of(topic.name).map(partition_json));
        json!({"topic": topic.name, "partitions": partitions})
    }));
    format!(
        r#"{{"originating_broker":{origin},"query":{{"topic":"*"}},"controllerid":{controller},"brokers":{brokers},"topics":{topics}}}"#
    )
}

fn partition_json(partition: &Partition) -> Value {
    let ids = |brokers: &[u32]| Value::from_iter(brokers.iter().map(|id| json!({"id": id})));
    json!({
        "partition": partition.number,
        "leader": partition.leader_id(),
        "replicas": ids(&partition.replicas),
        "isrs": ids(&partition.isr),
    })
}
