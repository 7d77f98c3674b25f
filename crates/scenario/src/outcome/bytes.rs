//! The outcome of a run with sizes. Its records stand for different numbers of bytes, so their counts say little.

use highwater_engine::Cluster;
use highwater_engine::capacity::Amount;
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::traffic::Shortfall;
use highwater_protocol::RecordId;
use highwater_protocol::lag::Millis;
use highwater_protocol::sorting::SharedSort;
use serde::{Deserialize, Serialize};

use super::{RunOutcome, user_partitions, written};

/// The counts of a [`RunOutcome`] in bytes, and what the run used.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[doc(hidden)]
#[non_exhaustive]
pub struct ByteOutcome {
    pub acknowledged: u64,
    pub lost: u64,
    pub rejected: u64,
    pub unknown: u64,
    /// The part of `unknown` that has failed.
    pub timed_out: u64,
    pub duplicated: u64,
    /// On all brokers together.
    pub disk_used: u64,
    /// The most that one log directory has held.
    pub peak_disk_used: u64,
    pub replicated: u64,
    pub replicated_between_racks: u64,
    /// For how long some partition had fewer running replicas in its ISR than it should.
    #[serde(rename = "withFewerCopiesMs")]
    pub with_fewer_copies: Millis,
    /// Whether that still holds.
    pub ends_with_fewer_copies: bool,
    /// `None` if the producers kept their rate.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub slowed: Option<SlowedWrites>,
    /// The size of a record, if the traffic is given in such records.
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub record_size: Option<u64>,
}

/// The [`Shortfall`] of the producers, in both clusters if they have failed over.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[doc(hidden)]
pub struct SlowedWrites {
    pub expired: u64,
    pub never_sent: u64,
    pub achieved_rate: u64,
    pub offered_rate: u64,
    #[serde(rename = "timeMs")]
    pub time: Millis,
}

impl SlowedWrites {
    pub(super) fn of<'a>(clusters: impl IntoIterator<Item = &'a Cluster>) -> Option<SlowedWrites> {
        let mut sum = SlowedWrites::default();
        for cluster in clusters {
            let Shortfall { expired, never_sent, achieved_rate, offered_rate, .. } =
                cluster.traffic().shortfall();
            sum.time += cluster.slowed_time();
            sum.expired += expired;
            sum.never_sent += never_sent;
            if offered_rate - achieved_rate > sum.rate_drop() {
                (sum.achieved_rate, sum.offered_rate) = (achieved_rate, offered_rate);
            }
        }
        (sum != SlowedWrites::default()).then_some(sum)
    }

    /// The bytes per second by which the producers were slowed.
    #[must_use]
    pub fn rate_drop(self) -> u64 {
        self.offered_rate.saturating_sub(self.achieved_rate)
    }
}

impl ByteOutcome {
    /// Some records of the run and their bytes, in the unit of its traffic.
    #[must_use]
    pub fn amount(&self, records: u64, bytes: u64) -> Amount {
        Amount::in_unit(records, bytes, self.record_size)
    }

    /// Without `with_fewer_copies`; `None` for a run without sizes.
    pub(super) fn of(cluster: &Cluster) -> Option<ByteOutcome> {
        let (ledger, usage) =
            (cluster.has_sizes().then(|| cluster.ledger())?, cluster.hosts().usage());
        let sum = |is_meant: fn(ProduceOutcome) -> bool| {
            written(cluster)
                .filter(|it| is_meant(it.outcome))
                .map(|it| ledger.unexpired_size(it))
                .sum()
        };
        let lost = ledger.batches().flat_map(|(id, batch)| {
            (0..batch.count)
                .filter(move |it| cluster.is_lost(id, *it))
                .map(|it| RecordId(batch.first.0 + it))
        });
        let timed_out: u64 = sum(|it| matches!(it, ProduceOutcome::Unknown(_)));
        Some(ByteOutcome {
            acknowledged: sum(|it| matches!(it, ProduceOutcome::Acked(_))),
            lost: lost.map(|it| ledger.retained_size(it)).sum(),
            rejected: sum(|it| matches!(it, ProduceOutcome::Refused(_))),
            unknown: timed_out
                + sum(|it| it == ProduceOutcome::Pending)
                + cluster.traffic().buffered_bytes(),
            timed_out,
            duplicated: user_partitions(cluster)
                .flat_map(|id| cluster.duplicated_records(id))
                .map(|it| ledger.size_of(it))
                .sum(),
            disk_used: cluster
                .brokers()
                .iter()
                .map(|it| cluster.hosts().disk_used(it.id))
                .fold(0, u64::saturating_add),
            peak_disk_used: usage.peak_disk,
            replicated: usage.replicated,
            replicated_between_racks: usage.between_racks,
            slowed: SlowedWrites::of([cluster]),
            record_size: ledger.record_unit(),
            with_fewer_copies: 0,
            ends_with_fewer_copies: user_partitions(cluster).any(|id| cluster.lacks_copies(id)),
        })
    }
}

/// What a reader is shown of the counts.
#[doc(hidden)]
#[derive(Clone, Copy)]
pub struct Amounts {
    pub acknowledged: Amount,
    pub lost: Amount,
    pub rejected: Amount,
    pub unknown: Amount,
    pub duplicated: Amount,
}

impl RunOutcome {
    /// The outcome with counts of Kafka's records, if the traffic is given in records and a simulated one stands for many.
    /// The counts after a failover add up those of two clusters, and stay as they are.
    pub(super) fn in_records(self) -> RunOutcome {
        let unit = |bytes: &ByteOutcome| bytes.record_size.is_some() && !self.has_failed_over();
        let Some(bytes) = self.bytes.filter(unit) else { return self };
        let groups = self.group_bytes.unwrap_or_default();
        let count = |records, size| bytes.amount(records, size).number();
        RunOutcome {
            acknowledged: count(self.acknowledged, bytes.acknowledged),
            lost: count(self.lost, bytes.lost),
            rejected: count(self.rejected, bytes.rejected),
            unknown: count(self.unknown, bytes.unknown),
            duplicated: count(self.duplicated, bytes.duplicated),
            unprocessed: count(self.unprocessed, groups.unprocessed),
            reprocessed: count(self.reprocessed, groups.reprocessed),
            skipped: count(self.skipped, groups.skipped),
            lag: self.lag.map(|lag| count(lag, groups.lag)),
            ..self
        }
    }

    /// Its counts, in bytes where records have sizes.
    #[doc(hidden)]
    #[must_use]
    pub fn amounts(&self) -> Amounts {
        let bytes = self.bytes.unwrap_or_default();
        Amounts {
            acknowledged: bytes.amount(self.acknowledged, bytes.acknowledged),
            lost: bytes.amount(self.lost, bytes.lost),
            rejected: bytes.amount(self.rejected, bytes.rejected),
            unknown: bytes.amount(self.unknown, bytes.unknown),
            duplicated: bytes.amount(self.duplicated, bytes.duplicated),
        }
    }
}

/// The time within which so many percent of the bytes were acknowledged.
pub(super) fn latency_percentile(cluster: &Cluster, percent: u64) -> Option<Millis> {
    let ledger = cluster.has_sizes().then(|| cluster.ledger())?;
    let mut latencies: Vec<_> =
        ledger.ack_latencies_with_sizes().filter(|(_, size)| *size > 0).collect();
    latencies.sort_shared();
    let mut left = latencies.iter().map(|(_, size)| size).sum::<u64>() / 100 * percent;
    latencies
        .into_iter()
        .find(|(_, size)| {
            left = left.saturating_sub(*size);
            left == 0
        })
        .map(|(latency, _)| latency)
}
