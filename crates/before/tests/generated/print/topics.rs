//! The output of `kafka-topics.sh --describe`.

use super::{comma_separated, configs};
use crate::generated::case::{Case, Topic};
use crate::generated::state::{Partition, State};

pub(super) fn print(case: &Case, state: &State, topics: &[&Topic]) -> String {
    let mut text = String::new();
    for (index, topic) in topics.iter().enumerate() {
        let settings = configs::of_topic(case, topic);
        text += &format!(
            "Topic: {}\tTopicId: c2FtcGxlLXRvcGljLWlk{index}Q\tPartitionCount: {}\tReplicationFactor: {}\tConfigs: {}\n",
            topic.name,
            topic.weights.len(),
            topic.replicas.len(),
            Vec::from_iter(settings.iter().map(|(key, value)| format!("{key}={value}"))).join(","),
        );
        text.extend(state.partitions_of(topic.name).map(line));
    }
    text
}

fn line(partition: &Partition) -> String {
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
    line + &format!("\tElr: {elr}\tLastKnownElr: \n")
}
