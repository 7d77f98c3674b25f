//! Which records have had an offset, and which of them an application has received.

use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::log::Entry;
use highwater_protocol::{Offset, RecordId};

/// What any leader has appended at an offset.
pub(crate) fn appended_at(
    cluster: &Cluster,
    partition: PartitionId,
    offset: Offset,
) -> impl Iterator<Item = Entry> {
    let batches = cluster.ledger().batches().filter(move |(_, batch)| batch.partition == partition);
    batches.flat_map(move |(_, batch)| {
        batch.appends.iter().filter_map(move |append| {
            let index =
                offset.0.checked_sub(append.first.0).filter(|index| *index < batch.count)?;
            Some(Entry { record: RecordId(batch.first.0 + index), epoch: append.epoch })
        })
    })
}

/// What the consumer has read at an offset, and what a group has finished of the records that were appended there.
pub(crate) fn consumed_at(
    cluster: &Cluster,
    partition: PartitionId,
    offset: Offset,
) -> impl Iterator<Item = Entry> {
    let read = cluster.consumer().into_iter().flat_map(|consumer| &consumer.read);
    let processed = appended_at(cluster, partition, offset).filter(|entry| {
        cluster.groups().any(|group| {
            group.times_done(entry.record) > 0 || group.dead_letters().contains(&entry.record)
        })
    });
    read.filter(move |(at, _)| *at == offset).map(|(_, entry)| *entry).chain(processed)
}
