//! Questions about topics and their records.

use highwater_engine::transactions::{TransactionEnd, TransactionPart};
use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::RecordId;
use highwater_protocol::retention::CleanupPolicy;

/// The topic's first partition, by which commands name the topic.
pub(crate) fn topic_of(cluster: &Cluster, partition: PartitionId) -> PartitionId {
    cluster.topic_partitions(partition).next().unwrap_or(partition)
}

/// Whether the topic is compacted. Its records then need keys.
pub(crate) fn is_compacted(cluster: &Cluster, partition: PartitionId) -> bool {
    let topic = cluster.config().partition(partition);
    topic.is_some_and(|(topic, _)| topic.retention.policy != CleanupPolicy::Delete)
}

/// Whether a record is data, and either in no transaction or in a committed one.
pub(crate) fn is_outside_or_committed(cluster: &Cluster, record: RecordId) -> bool {
    let ledger = cluster.ledger();
    match ledger.part_of(record) {
        TransactionPart::Of(id) => ledger
            .batches()
            .any(|(_, it)| it.part == TransactionPart::Marker(id, TransactionEnd::Commit)),
        TransactionPart::Marker(..) => false,
        TransactionPart::None => record != RecordId::GAP,
    }
}
