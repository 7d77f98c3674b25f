//! Questions about the topic of a partition.

use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::retention::CleanupPolicy;

/// The topic's first partition, by which commands name the topic.
pub(crate) fn topic_of(cluster: &Cluster, partition: PartitionId) -> PartitionId {
    cluster.topic_partitions(partition).next().unwrap_or(partition)
}

/// Whether the topic is compacted. Its records then need keys.
pub(crate) fn is_compacted(cluster: &Cluster, partition: PartitionId) -> bool {
    let topic = cluster.config().partition(partition);
    topic.is_some_and(|(topic, _)| topic.retention.0.policy != CleanupPolicy::Delete)
}
