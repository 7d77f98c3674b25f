//! What consumer groups have done with the bytes of a load.

use highwater_engine::Cluster;
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::pair::Pair;
use highwater_protocol::RecordId;
use serde::{Deserialize, Serialize};

use super::{preloaded_or_written, user_partitions};

/// The groups' counts of a [`super::RunOutcome`] in bytes.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[doc(hidden)]
#[non_exhaustive]
pub struct GroupBytes {
    pub unprocessed: u64,
    pub skipped: u64,
    pub reprocessed: u64,
    pub lag: u64,
    /// The lag in Kafka's records.
    #[serde(rename = "lagRecords", default)]
    pub lag_records: u64,
}

impl GroupBytes {
    /// Only what the groups have yet to commit of the data that the leaders still have.
    fn with_lag(cluster: &Cluster) -> GroupBytes {
        let (lag, lag_records) = cluster.lag_in_bytes_and_records();
        GroupBytes { lag, lag_records, ..GroupBytes::default() }
    }

    /// `None` without sizes or without a group.
    pub(super) fn of(cluster: &Cluster) -> Option<GroupBytes> {
        let ledger =
            cluster.groups().next().filter(|_| cluster.has_sizes()).map(|_| cluster.ledger())?;
        let mut bytes = GroupBytes::with_lag(cluster);
        bytes.reprocessed = cluster.groups().map(|group| group.repeated_bytes()).fold(0, Ord::max);
        for partition in user_partitions(cluster) {
            let groups = Vec::from_iter(
                cluster.subscribers(partition).map(|group| (group, group.has_skipped(partition))),
            );
            for batch in preloaded_or_written(cluster).filter(|batch| batch.partition == partition)
            {
                let is_acked = matches!(batch.outcome, ProduceOutcome::Acked(_));
                for index in 0..batch.count {
                    let record = RecordId(batch.first.0 + index);
                    bytes.reprocessed += repeated(cluster, record).unwrap_or(0);
                    if !is_acked {
                        continue;
                    }
                    let offset = batch.acked_append.map(|append| append.first.plus(index));
                    let missed = groups.iter().map(|(group, _)| group.missed_bytes(record)).max();
                    let lacking = || {
                        let all = groups.iter().map(|(group, _)| group);
                        all.filter(|it| !it.has_applied(record) && !it.begins_after(record))
                    };
                    let whole_or_missed = |is_whole| {
                        let processed =
                            || lacking().map(|group| group.processed_bytes(record)).min();
                        if is_whole {
                            ledger.size_of(record) - processed().unwrap_or(0)
                        } else {
                            missed.unwrap_or(0)
                        }
                    };
                    bytes.unprocessed += whole_or_missed(lacking().next().is_some());
                    bytes.skipped += whole_or_missed(groups.iter().any(|(_, has_skipped)| {
                        offset.is_some_and(|offset| has_skipped(offset, record))
                    }));
                }
            }
        }
        Some(bytes)
    }

    /// The same on both clusters together, after a failover.
    pub(super) fn after_failover(pair: Pair<'_>) -> Option<GroupBytes> {
        let has_sizes = pair.source.has_sizes() || pair.target.has_sizes();
        let (group, ledger) =
            (pair.target.groups().next().filter(|_| has_sizes)?, pair.target.ledger());
        let mut bytes = GroupBytes::with_lag(pair.target);
        for (record, is_passed) in pair.unprocessed() {
            bytes.unprocessed += ledger.size_of(record);
            bytes.skipped +=
                if is_passed { ledger.size_of(record) } else { group.missed_bytes(record) };
        }
        let in_source = (0..pair.source.ledger().record_count())
            .filter_map(|id| repeated(pair.source, RecordId(id)));
        let first_in_target = group.results().events().filter(|copy| {
            pair.origin(*copy).and_then(|record| repeated(pair.source, record)).is_none()
        });
        bytes.reprocessed =
            in_source.chain(first_in_target.filter_map(|copy| repeated(pair.target, copy))).sum();
        Some(bytes)
    }
}

/// The bytes of a record that some group has processed again, if any group has.
fn repeated(cluster: &Cluster, record: RecordId) -> Option<u64> {
    let groups = cluster.groups().filter(|group| group.times_done(record) > 1);
    groups.map(|group| cluster.ledger().size_of(record) - group.missed_when_repeated(record)).max()
}
