//! How far consumers and MirrorMaker are behind: in the unit in which the traffic is given. Read only.

use highwater_protocol::group::progress::Distance;
use highwater_protocol::{PartitionId, RecordId};

use crate::capacity::Amount;
use crate::cluster::Cluster;
use crate::group_status::GroupStatus;
use crate::pair::{MirrorFate, Pair};
use crate::reads::{Read, ReadLimit};
use crate::wait_log::Subscriber;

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
            Amount::Records(count) => count,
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

    /// The lag of all groups in bytes, and in Kafka's records.
    #[must_use]
    pub fn lag_in_bytes_and_records(&self) -> (u64, u64) {
        let (mut bytes, mut thousandths) = (0, 0);
        for group in self.groups() {
            for partition in group.partitions() {
                for record in self.newest_committed(partition, group.lag(partition).unwrap_or(0)) {
                    let left = group.bytes_left(record);
                    bytes += left;
                    thousandths += self.ledger().thousandths_of_records(record, left);
                }
            }
        }
        (bytes, (thousandths + 500) / 1_000)
    }
}

#[doc(hidden)]
impl GroupStatus<'_> {
    /// A distance in records, with those of skipped time if it ends at the high watermark. It counts Kafka's records if
    /// the traffic is given in records.
    #[must_use]
    pub fn distance_with_skipped(self, partition: PartitionId, which: Distance) -> Option<i64> {
        let distance = self.progress(partition)?.distance(which)?;
        let count = if matches!(which, Distance::Lag | Distance::Unread) {
            distance.max(0) as u32
        } else {
            0
        };
        if let (1.., Some(size)) = (count, self.cluster.ledger().record_unit())
            && self.cluster.has_sizes()
        {
            let records = self.cluster.newest_committed(partition, count);
            let bytes: u64 = records.map(|record| self.bytes_left(record)).sum();
            return Some(bytes.div_ceil(size).cast_signed());
        }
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

    /// The retained bytes of a record that the group has yet to read.
    #[must_use]
    pub fn bytes_left(self, record: RecordId) -> u64 {
        let ledger = self.cluster.ledger();
        let in_work =
            self.members().flat_map(|member| &member.work).find(|task| task.record == record);
        let polled = in_work.and_then(|task| task.part?.before).map(|before| before.bytes);
        let read =
            polled.unwrap_or_else(|| self.read_of(record).map_or(0, |read| read.progress(record)));
        ledger.retained_size(record).min(ledger.size_of(record).saturating_sub(read))
    }

    /// The bytes that the group has processed of a record that it has not finished.
    #[must_use]
    pub fn processed_bytes(self, record: RecordId) -> u64 {
        let abandoned = self.results().processed_parts.get(&record).copied().unwrap_or(0);
        let read =
            self.read_of(record).map(|read| read.progress(record).saturating_sub(read.missed));
        abandoned.max(read.unwrap_or(0)).min(self.cluster.ledger.size_of(record))
    }

    /// The records with sizes that a consumer has polled or processed a part of, each with that consumer.
    pub fn records_in_progress(self) -> impl Iterator<Item = (u8, RecordId)> {
        let polled = self.members().flat_map(|member| {
            let sized = member.work.iter().filter(|task| task.part.is_some());
            sized.map(|task| (member.id.consumer, task.record))
        });
        let reads = self.cluster.hosts.storage.reads.iter();
        polled.chain(reads.filter_map(move |(&(subscriber, partition), read)| {
            let is_own = subscriber == Subscriber::Group(self.index);
            let record = read.next.filter(|record| is_own && self.processed_bytes(*record) > 0)?;
            Some((self.owner_of(partition)?.id.consumer, record))
        }))
    }

    /// The bytes that the group processes again, in addition to whole records.
    #[must_use]
    pub fn repeated_bytes(self) -> u64 {
        self.results().repeated_bytes
    }

    /// Why the group does not keep up with a partition's records that have sizes.
    #[must_use]
    pub fn read_limit(self, partition: PartitionId) -> Option<ReadLimit> {
        self.cluster.limited_read(Subscriber::Group(self.index), partition)?.limit
    }

    /// The read that is inside a record.
    pub(crate) fn read_of(self, record: RecordId) -> Option<Read> {
        let mut reads = self.cluster.hosts.storage.reads.iter();
        let own = reads.find(|((subscriber, _), read)| {
            *subscriber == Subscriber::Group(self.index) && read.next == Some(record)
        });
        own.map(|(_, read)| *read)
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
    let unit = cluster.ledger().record_unit();
    if cluster.has_sizes() && records == 0 && unit.is_none() {
        Amount::Bytes(bytes)
    } else {
        Amount::in_unit(records.into(), bytes, unit)
    }
}
