//! What `kafka-topics.sh --describe` prints.

use std::hash::{Hash, Hasher};

use base64::Engine;
use base64::engine::general_purpose::URL_SAFE_NO_PAD;
use highwater_engine::config::TopicConfig;
use highwater_engine::digest::StableHasher;
use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::BrokerId;
use highwater_protocol::control::{PartitionRegistration, UncleanElection};
use highwater_protocol::isr::BrokerStanding;
use highwater_protocol::retention::CleanupPolicy;
use highwater_protocol::sorting::SharedSort;

/// An option of `--describe` that prints only some partitions, without headers.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Filter {
    /// `--under-replicated-partitions`.
    UnderReplicated,
    /// `--under-min-isr-partitions`: no leader, or fewer in the ISR than the configured value.
    UnderMinIsr,
    /// `--at-min-isr-partitions`.
    AtMinIsr,
    /// `--unavailable-partitions`.
    Unavailable,
}

/// The whole description: every topic in order of names, header first.
#[must_use]
pub fn describe(cluster: &Cluster) -> String {
    describe_where(cluster, |_| true)
}

/// The same for the topics whose names are selected.
#[must_use]
pub fn describe_where(cluster: &Cluster, selects: impl Fn(&str) -> bool) -> String {
    let mut text = String::new();
    for (topic, first) in topics(cluster).into_iter().filter(|(topic, _)| selects(&topic.name)) {
        text.push_str(&header(cluster, topic, first));
        for number in 0..topic.assignments.len() {
            let id = PartitionId(first.0 + number as u16);
            text.push_str(&partition(cluster, topic, number, id));
        }
    }
    text
}

/// Only the partitions that one of `filters` selects.
#[must_use]
pub fn describe_filtered(cluster: &Cluster, filters: &[Filter]) -> String {
    let mut text = String::new();
    for (topic, first) in topics(cluster) {
        for number in 0..topic.assignments.len() {
            let id = PartitionId(first.0 + number as u16);
            if filters.iter().any(|filter| selects(*filter, cluster, id)) {
                text.push_str(&partition(cluster, topic, number, id));
            }
        }
    }
    text
}

/// `--topics-with-overrides`: the headers of the topics with a setting that is not a default.
#[must_use]
pub fn describe_overrides(cluster: &Cluster) -> String {
    let overridden = topics(cluster)
        .into_iter()
        .filter(|(topic, first)| !configs(cluster, topic, *first).is_empty());
    overridden.map(|(topic, first)| header(cluster, topic, first)).collect()
}

/// A topic's id: any fixed number will do here, so it is derived from the name. Printed as Kafka
/// prints a UUID: sixteen bytes in unpadded URL-safe base 64.
#[must_use]
pub fn topic_id(name: &str) -> String {
    let half = |seed: u64| {
        let mut hasher = StableHasher::new(seed);
        name.hash(&mut hasher);
        u128::from(hasher.finish())
    };
    let bits = half(1) << 64 | half(2);
    URL_SAFE_NO_PAD.encode(bits.to_be_bytes())
}

fn topics(cluster: &Cluster) -> Vec<(&TopicConfig, PartitionId)> {
    let mut first = 0;
    let mut topics = Vec::new();
    for topic in &cluster.config().topics {
        topics.push((topic, PartitionId(first)));
        first += topic.assignments.len() as u16;
    }
    topics.sort_shared_by_key(|topic| topic.0.name.clone());
    topics
}

/// Every partition with its topic's name and its number, by name and number.
pub(crate) fn partitions_in_order(cluster: &Cluster) -> Vec<(String, usize, PartitionId)> {
    let mut partitions = Vec::new();
    for (topic, first) in topics(cluster) {
        for number in 0..topic.assignments.len() {
            partitions.push((topic.name.to_string(), number, PartitionId(first.0 + number as u16)));
        }
    }
    partitions
}

fn configs(cluster: &Cluster, topic: &TopicConfig, first: PartitionId) -> String {
    let mut entries = Vec::new();
    let min_insync = min_insync(cluster, first);
    // With ELR the cluster has a value of its own, so that the entry is never a default.
    if min_insync != 1 || cluster.kafka().has_elr() {
        entries.push(format!("min.insync.replicas={min_insync}"));
    }
    match topic.retention.policy {
        CleanupPolicy::Delete => {}
        CleanupPolicy::Compact => entries.push("cleanup.policy=compact".to_owned()),
        CleanupPolicy::CompactAndDelete => {
            entries.push("cleanup.policy=compact,delete".to_owned());
        }
    }
    entries.extend(topic.retention.time.map(|ms| format!("retention.ms={}", ms.cast_signed())));
    entries.extend(topic.retention.tombstones.map(|ms| format!("delete.retention.ms={ms}")));
    let now = cluster.unclean_election(first);
    let was_set = topic.unclean.is_some() || now != Some(cluster.config().unclean(topic));
    if let Some(unclean) = now.filter(|_| was_set) {
        let value = unclean == UncleanElection::Enabled;
        entries.push(format!("unclean.leader.election.enable={value}"));
    }
    entries.join(",")
}

fn header(cluster: &Cluster, topic: &TopicConfig, first: PartitionId) -> String {
    let replicas = cluster.registration(first).map_or(0, replication_factor);
    let id = if cluster.kafka().has_topic_ids() {
        format!("\tTopicId: {}", topic_id(&topic.name))
    } else {
        String::new()
    };
    format!(
        "Topic: {}{id}\tPartitionCount: {}\tReplicationFactor: {replicas}\tConfigs: {}\n",
        topic.name,
        partition_count(cluster, topic, first),
        configs(cluster, topic, first),
    )
}

/// How many partitions there are; the topic may have room for more.
fn partition_count(cluster: &Cluster, topic: &TopicConfig, first: PartitionId) -> usize {
    let exists = |number: &usize| {
        let id = PartitionId(first.0 + *number as u16);
        cluster.registration(id).is_some()
    };
    (0..topic.assignments.len()).filter(exists).count()
}

fn min_insync(cluster: &Cluster, id: PartitionId) -> usize {
    usize::from(cluster.min_insync_replicas(id))
}

fn replication_factor(partition: &PartitionRegistration) -> usize {
    partition.replicas.len() - partition.adding.len()
}

/// Broker ids as Kafka's tools print them.
pub(crate) fn list_of(cluster: &Cluster, brokers: &[BrokerId]) -> String {
    cluster.node_ids().join(brokers.iter().copied())
}

/// The leader as the answering broker's cache has it: one without a live endpoint is none.
fn visible_leader(cluster: &Cluster, partition: &PartitionRegistration) -> Option<BrokerId> {
    partition.leader.filter(|leader| cluster.standing(*leader) != BrokerStanding::Fenced)
}

/// One partition's line of [`describe`].
#[must_use]
pub fn describe_partition(cluster: &Cluster, id: PartitionId) -> String {
    let place = cluster.config().partition(id);
    place.map_or_else(String::new, |(topic, number)| partition(cluster, topic, number, id))
}

fn partition(cluster: &Cluster, topic: &TopicConfig, number: usize, id: PartitionId) -> String {
    let Some(partition) = cluster.registration(id) else { return String::new() };
    let leader = visible_leader(cluster, partition);
    let leader = leader
        .map_or_else(|| "none".to_owned(), |leader| cluster.node_ids().get(leader).to_string());
    let mut line = format!(
        "\tTopic: {}\tPartition: {number}\tLeader: {leader}\tReplicas: {}\tIsr: {}",
        topic.name,
        list_of(cluster, &partition.replicas),
        list_of(cluster, &partition.isr),
    );
    if partition.is_reassigning() {
        line.push_str(&format!(
            "\tAdding Replicas: {}\tRemoving Replicas: {}",
            list_of(cluster, &partition.adding),
            list_of(cluster, &partition.removing)
        ));
    }
    if cluster.kafka().has_elr_columns() {
        let last_known = partition.last_known_elr.text(cluster.node_ids());
        line.push_str(&format!(
            "\tElr: {}\tLastKnownElr: {last_known}",
            list_of(cluster, &partition.elr)
        ));
    }
    line.push('\n');
    line
}

fn selects(filter: Filter, cluster: &Cluster, id: PartitionId) -> bool {
    let Some(partition) = cluster.registration(id) else { return false };
    let leader = visible_leader(cluster, partition);
    let isr = partition.isr.len();
    match filter {
        Filter::UnderReplicated => isr < replication_factor(partition),
        Filter::UnderMinIsr => leader.is_none() || isr < min_insync(cluster, id),
        Filter::AtMinIsr => isr == min_insync(cluster, id),
        Filter::Unavailable => leader.is_none(),
    }
}
