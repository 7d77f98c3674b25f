//! A reassignment plan, and the checks that Kafka's tool makes on it.

use serde_json::{Value, json};

use super::MB;
use super::case::Topic;
use super::random::Random;
use super::state::State;

#[derive(Clone)]
pub(super) struct Plan {
    pub(super) version: Option<u32>,
    pub(super) entries: Vec<Entry>,
    pub(super) throttle: Option<u64>,
    /// Whether the throttle is in a pasted command, instead of an option.
    pub(super) is_throttle_pasted: bool,
}

#[derive(Clone)]
pub(super) struct Entry {
    pub(super) topic: &'static str,
    pub(super) partition: usize,
    pub(super) replicas: Vec<u32>,
    pub(super) log_dirs: Option<Vec<String>>,
}

impl Plan {
    pub(super) fn empty() -> Plan {
        Plan { version: Some(1), entries: Vec::new(), throttle: None, is_throttle_pasted: false }
    }

    /// A plan that adds a broker to each partition of a topic, and may remove another broker.
    pub(super) fn generate(topic: &Topic, destination: u32, random: &mut Random) -> Plan {
        let removed = (!random.one_in(3)).then(|| random.pick(&topic.replicas));
        let entries = (0..topic.weights.len()).map(|partition| {
            let mut replicas = topic.assignment(partition);
            replicas.retain(|broker| Some(*broker) != removed);
            replicas.push(destination);
            Entry { topic: topic.name, partition, replicas, log_dirs: None }
        });
        Plan {
            entries: entries.collect(),
            throttle: random.pick(&[None, None, Some(30 * MB), Some(150 * MB)]),
            ..Plan::empty()
        }
    }

    pub(super) fn to_json(&self) -> String {
        let mut plan =
            json!({"partitions": Vec::from_iter(self.entries.iter().map(Entry::to_json))});
        if let Some(version) = self.version {
            plan["version"] = json!(version);
        }
        plan.to_string()
    }

    /// Whether `kafka-reassign-partitions.sh --execute` fails on a field that a scenario can't
    /// express. Source: `parsePartitionReassignmentData`, `parseExecuteAssignmentArgs`,
    /// `verifyBrokerIds`, `getReplicasForPartitions` and `executeMoves` in
    /// `ReassignPartitionsCommand`.
    pub(super) fn is_rejected_by_tool(&self, state: &State) -> bool {
        let partitions =
            Vec::from_iter(self.entries.iter().map(|entry| (entry.topic, entry.partition)));
        self.version.is_some_and(|version| version != 1)
            || has_duplicates(&partitions)
            || self.entries.iter().any(|entry| !entry.is_valid(state))
    }
}

impl Entry {
    fn to_json(&self) -> Value {
        let mut entry =
            json!({"topic": self.topic, "partition": self.partition, "replicas": self.replicas});
        if let Some(log_dirs) = &self.log_dirs {
            entry["log_dirs"] = json!(log_dirs);
        }
        entry
    }

    fn is_valid(&self, state: &State) -> bool {
        let exists = |(path, broker): (&String, &u32)| {
            path == "any" || state.broker(*broker).dirs.iter().any(|dir| dir.path == *path)
        };
        self.partition < state.partitions_of(self.topic).count()
            && !self.replicas.is_empty()
            && !has_duplicates(&self.replicas)
            && self.replicas.iter().all(|id| state.brokers.iter().any(|broker| broker.id == *id))
            && self.log_dirs.as_ref().is_none_or(|paths| {
                paths.len() == self.replicas.len() && paths.iter().zip(&self.replicas).all(exists)
            })
    }
}

fn has_duplicates<T: PartialEq>(items: &[T]) -> bool {
    items.iter().enumerate().any(|(index, item)| items[..index].contains(item))
}
