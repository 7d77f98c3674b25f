//! The output of `kafka-topics.sh --describe`.

use super::{comma_separated, configs};
use crate::generated::case::{Case, Metadata, OTHER, Topic};
use crate::generated::sources::Source;
use crate::generated::state::{Partition, State};

pub(super) fn print(case: &Case, state: &State, topics: &[&Topic]) -> String {
    let mut text = String::new();
    for (index, topic) in topics.iter().enumerate() {
        let mut settings = configs::of_topic(case, topic);
        // The header also has what the topic inherits.
        if let Some(minimum) = case.inherited_minimum.filter(|_| topic.name == OTHER) {
            settings.push(("min.insync.replicas", minimum.to_string()));
        }
        text += &format!(
            "Topic: {}\tTopicId: c2FtcGxlLXRvcGljLWlk{index}Q\tPartitionCount: {}\tReplicationFactor: {}\tConfigs: {}\n",
            topic.name,
            topic.weights.len(),
            topic.replicas.len(),
            Vec::from_iter(settings.iter().map(|(key, value)| format!("{key}={value}"))).join(","),
        );
        text.extend(state.partitions_of(topic.name).map(|partition| line(case, partition)));
    }
    text
}

fn line(case: &Case, partition: &Partition) -> String {
    let Partition { topic, number, leader, replicas, isr, elr, adding, removing, .. } = partition;
    let leader = leader.map_or("none".to_owned(), |broker| broker.to_string());
    let [replicas, isr, elr, adding, removing] =
        [replicas, isr, elr, adding, removing].map(|brokers| comma_separated(brokers));
    let mut line = format!(
        "\tTopic: {topic}\tPartition: {number}\tLeader: {leader}\tReplicas: {replicas}\tIsr: {isr}"
    );
    if !adding.is_empty() || !removing.is_empty() {
        line += &format!("\tAdding Replicas: {adding}\tRemoving Replicas: {removing}");
    }
    if case.sources.liveness == Source::OfflineColumn {
        line += &format!("\tOffline: {}", comma_separated(&partition.offline));
    }
    if case.metadata == Metadata::ZooKeeper {
        return line + "\n";
    }
    line + &format!("\tElr: {elr}\tLastKnownElr: \n")
}
