//! How far consumers and MirrorMaker are behind: in bytes if the run has sizes, and otherwise in records. Read only.

use highwater_protocol::group::progress::Distance;
use highwater_protocol::{PartitionId, RecordId};

use crate::capacity::Amount;
use crate::cluster::Cluster;
use crate::group_status::GroupStatus;
use crate::pair::{MirrorFate, Pair};

/// The acknowledged writes that the target lacks.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct MirrorBacklog {
    /// What MirrorMaker has yet to copy.
    pub lag: Amount,
    /// What is not on its way to the target.
    pub missing: Amount,
    pub total: Amount,
}

#[doc(hidden)]
impl Amount {
    /// The number of records or bytes.
    #[must_use]
    pub fn number(self) -> u64 {
        match self {
            Amount::Records(count) => count.into(),
            Amount::Bytes(bytes) => bytes,
        }
    }
}

#[doc(hidden)]
impl Cluster {
    /// So many records before the high watermark, in a run with sizes.
    fn newest_committed(
        &self,
        partition: PartitionId,
        count: u32,
    ) -> impl Iterator<Item = RecordId> {
        let leader = self.acting_leader(partition).filter(|_| self.has_sizes());
        let committed = leader.map_or(&[][..], |leader| {
            leader.log.range(leader.log.start(), leader.log.high_watermark())
        });
        committed.iter().rev().take(count as usize).map(|entry| entry.record)
    }

    /// Adds up lags, each of which counts records back from a partition's high watermark. `None` if there is no lag to add.
    pub fn total_lag(&self, lags: impl IntoIterator<Item = (PartitionId, u32)>) -> Option<Amount> {
        self.sum_lags(lags.into_iter().map(|(partition, records)| {
            let sizes = self
                .newest_committed(partition, records)
                .map(|record| self.ledger().retained_size(record));
            (records, sizes.sum())
        }))
    }

    /// Adds up pairs of records and bytes.
    fn sum_lags(&self, lags: impl Iterator<Item = (u32, u64)>) -> Option<Amount> {
        let (records, bytes) = lags.reduce(|sum, lag| (sum.0 + lag.0, sum.1 + lag.1))?;
        Some(amount(self, records, bytes))
    }

    /// The lag of all groups; `None` without a group.
    #[must_use]
    pub fn lag_of_groups(&self) -> Option<Amount> {
        self.groups().next()?;
        let lags = self.groups().flat_map(|group| {
            group.partitions().filter_map(move |partition| group.lag_with_bytes(partition))
        });
        Some(self.sum_lags(lags).unwrap_or(amount(self, 0, 0)))
    }
}

#[doc(hidden)]
impl GroupStatus<'_> {
    /// A distance in records, with those of skipped time if it ends at the high watermark.
    #[must_use]
    pub fn distance_with_skipped(self, partition: PartitionId, which: Distance) -> Option<i64> {
        let distance = self.progress(partition)?.distance(which)?;
        let count = if matches!(which, Distance::Lag | Distance::Unread) {
            distance.max(0) as u32
        } else {
            0
        };
        let skipped = self
            .cluster
            .newest_committed(partition, count)
            .map(|record| self.cluster.ledger().records_in(record) - 1);
        Some(distance + i64::from(skipped.sum::<u32>()))
    }

    /// The group's lag in some partitions; `None` if it is unknown in all of them.
    pub fn lag_in(self, partitions: impl Iterator<Item = PartitionId>) -> Option<Amount> {
        self.cluster.sum_lags(partitions.filter_map(|partition| self.lag_with_bytes(partition)))
    }

    fn lag_with_bytes(self, partition: PartitionId) -> Option<(u32, u64)> {
        let count = self.lag(partition)?;
        let records = self.cluster.newest_committed(partition, count);
        Some((count, records.map(|record| self.bytes_left(record)).sum()))
    }

    /// The size of a record. Of one that stands for skipped time, the part that a member has processed is left out.
    #[must_use]
    pub fn bytes_left(self, record: RecordId) -> u64 {
        let ledger = self.cluster.ledger();
        let (size, count) = (ledger.retained_size(record), u64::from(ledger.records_in(record)));
        if count <= 1 {
            return size;
        }
        let left = self.members().find_map(|member| {
            let task = member.work.iter().find(|task| task.record == record)?;
            member.records_left(task, self.cluster.now)
        });
        match left {
            Some(left) if left < count => size.min(ledger.size_of(record) / count * left),
            _ => size,
        }
    }
}

impl Pair<'_> {
    #[must_use]
    pub fn backlog(self) -> MirrorBacklog {
        let (counts, mut lag, mut missing) = (self.counts(), 0, 0);
        for mirrored in if self.source.has_sizes() { self.records() } else { Vec::new() } {
            let missing_part = self.missing_bytes(&mirrored);
            missing += missing_part;
            if mirrored.fate == MirrorFate::Pending {
                lag += self.source.ledger().size_of(mirrored.record) - missing_part;
            }
        }
        MirrorBacklog {
            lag: amount(self.source, counts.lag, lag),
            missing: amount(self.source, counts.missing, missing),
            total: amount(self.source, counts.lag + counts.missing, lag + missing),
        }
    }
}

/// A run with sizes also gives zero in bytes, so that a label keeps its unit.
fn amount(cluster: &Cluster, records: u32, bytes: u64) -> Amount {
    if cluster.has_sizes() && records == 0 {
        Amount::Bytes(bytes)
    } else {
        Amount::of(records, bytes)
    }
}
