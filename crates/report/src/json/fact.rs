//! Events as JSON: what they carry, under the names that the engine gives it.

use std::collections::BTreeMap;

use highwater_engine::Cluster;
use highwater_engine::fact::{Fact, Value};
use highwater_protocol::node_ids::NodeIds;
use serde::Serialize;

use super::verdict;

/// A value of an event. The engine's table of facts defines which there are.
#[derive(Serialize)]
#[serde(untagged)]
pub(super) enum Field {
    Null,
    Number(u64),
    Bool(bool),
    Text(String),
    Brokers(Vec<u32>),
    List(Vec<Field>),
    Group(BTreeMap<&'static str, Field>),
    Verdict(verdict::Details),
}

pub(super) fn fields(cluster: &Cluster, fact: &Fact) -> Field {
    // Controllers have numbers of their own.
    let controllers = NodeIds::default();
    let ids = if fact.is_about_controllers() { &controllers } else { cluster.node_ids() };
    group(cluster, ids, fact.fields())
}

/// Values by name; those that share one are a list.
fn group(cluster: &Cluster, ids: &NodeIds, values: Vec<(&'static str, Value<'_>)>) -> Field {
    let mut fields = BTreeMap::new();
    for (name, value) in values {
        let value = field(cluster, ids, value);
        let value = match fields.remove(name) {
            Some(first) => Field::List(vec![first, value]),
            None => value,
        };
        fields.insert(name, value);
    }
    Field::Group(fields)
}

fn field(cluster: &Cluster, ids: &NodeIds, value: Value<'_>) -> Field {
    match value {
        Value::Nothing => Field::Null,
        Value::Number(number) => Field::Number(number),
        Value::Switch(on) => Field::Bool(on),
        Value::Word(word) => Field::Text(word.to_owned()),
        Value::Node(node) => Field::Text(node.name(ids)),
        Value::Partition(id) => Field::Text(cluster.config().partition_name(id)),
        Value::Batch(id) => Field::Text(cluster.ledger().batch(id).name.to_string()),
        Value::Broker(broker) => Field::Number(ids.get(broker).into()),
        Value::Brokers(brokers) => Field::Brokers(brokers.iter().map(|id| ids.get(*id)).collect()),
        Value::Group(values) => group(cluster, ids, values),
        Value::Verdict(broken) => Field::Verdict(verdict::fields(cluster, broken)),
    }
}
