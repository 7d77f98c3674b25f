//! What a run with a mirror cost.

use highwater_engine::ledger::Batch;
use highwater_engine::pair::{MirrorFate, MirroredRecord, Pair};
use highwater_protocol::RecordId;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use serde::{Deserialize, Serialize};

use super::{ByteOutcome, GroupBytes, RunOutcome, group_lag, is_data};
use crate::availability::{Availability, AvailabilityLog};

/// The counts are those of [`highwater_engine::pair::MirrorCounts`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct MirrorOutcome {
    pub lag: u64,
    #[serde(default)]
    pub lag_bytes: u64,
    pub missing: u64,
    pub missing_bytes: u64,
    /// For how long the load wrote those bytes, in the partition that lacks most.
    #[serde(rename = "missingMs", default)]
    pub missing_time: Millis,
    pub duplicated: u64,
    #[serde(default)]
    pub duplicated_bytes: u64,
    pub extra: u64,
    #[serde(default)]
    pub extra_bytes: u64,
    pub skipped: u64,
    pub repeated: u64,
    pub storage_factor: u8,
    /// Whether the target has a partition without a leader, which may still lose records.
    pub ends_without_leader: bool,
    pub diverged: bool,
    pub failover: Option<FailoverOutcome>,
}

/// The counts are of the clients' work in the target. The times follow them from the source there.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct FailoverOutcome {
    pub acknowledged: u64,
    pub acknowledged_bytes: u64,
    #[serde(default)]
    pub lost_bytes: u64,
    #[serde(default)]
    pub rejected_bytes: u64,
    #[serde(default)]
    pub unknown_bytes: u64,
    #[serde(default)]
    pub timed_out_bytes: u64,
    #[serde(default)]
    pub ends_with_fewer_copies: bool,
    pub lost: u64,
    pub rejected: u64,
    pub unknown: u64,
    pub aborted_by_timeout: u32,
    pub unprocessed: u64,
    pub group_lag: Option<u64>,
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group_bytes: Option<GroupBytes>,
    #[serde(rename = "withoutWritesMs")]
    pub without_writes: Millis,
    #[serde(rename = "withoutLeaderMs")]
    pub without_leader: Millis,
    #[serde(rename = "withoutReadsMs")]
    pub without_reads: Millis,
    #[serde(rename = "rebalancingMs")]
    pub rebalancing: Millis,
}

impl MirrorOutcome {
    pub(super) fn of(
        pair @ Pair { source, target, .. }: Pair<'_>,
        clients: &AvailabilityLog,
        acks: Acks,
    ) -> MirrorOutcome {
        let (counts, own, now) = (pair.counts(), RunOutcome::of_records(target), target.now());
        let is_own = |batch: &Batch| is_data(target, batch) && pair.origin(batch.first).is_none();
        let own_bytes = own.bytes.unwrap_or_default();
        let lost =
            target.ledger().batches().filter(|(_, batch)| is_own(batch)).flat_map(|(id, batch)| {
                (0..batch.count)
                    .filter(move |index| target.is_lost(id, *index))
                    .map(|index| RecordId(batch.first.0 + index))
            });
        let lost = Vec::from_iter(lost);
        let failover = pair.has_failed_over().then(|| FailoverOutcome {
            acknowledged: own.acknowledged,
            acknowledged_bytes: own_bytes.acknowledged,
            lost_bytes: lost.iter().map(|record| target.ledger().retained_size(*record)).sum(),
            rejected_bytes: own_bytes.rejected,
            unknown_bytes: own_bytes.unknown,
            timed_out_bytes: own_bytes.timed_out,
            ends_with_fewer_copies: own_bytes.ends_with_fewer_copies,
            lost: lost.len() as u64,
            rejected: own.rejected,
            unknown: own.unknown,
            aborted_by_timeout: own.aborted_by_timeout,
            unprocessed: pair.unprocessed().len() as u64,
            group_lag: group_lag(target),
            group_bytes: GroupBytes::after_failover(pair),
            without_writes: clients
                .time(now, &|it| it.availability(acks) != Availability::Writable),
            without_leader: clients.time(now, &|it| !it.has_leader),
            rebalancing: clients.time(now, &|it| it.is_rebalancing),
            without_reads: clients.time(now, &|status| status.service(acks).read_outage.is_some()),
        });
        let sized = if source.has_sizes() { pair.records() } else { Vec::new() };
        let bytes = |is_counted: fn(&MirroredRecord) -> bool| {
            sized
                .iter()
                .filter(|mirrored| is_counted(mirrored))
                .map(|mirrored| {
                    source.ledger().size_of(mirrored.record) - pair.missing_bytes(mirrored)
                })
                .sum()
        };
        MirrorOutcome {
            lag: counts.lag.into(),
            missing: counts.missing.into(),
            missing_bytes: sized.iter().map(|mirrored| pair.missing_bytes(mirrored)).sum(),
            missing_time: missing_time(pair, &sized),
            lag_bytes: bytes(|mirrored| mirrored.fate == MirrorFate::Pending),
            extra_bytes: bytes(|mirrored| mirrored.is_extra),
            duplicated_bytes: own_bytes.duplicated,
            duplicated: counts.duplicated.into(),
            extra: counts.extra.into(),
            skipped: counts.skipped.into(),
            repeated: counts.repeated.into(),
            storage_factor: pair.config().settings.replication_factor,
            ends_without_leader: own.ends_without_leader,
            diverged: own.diverged,
            failover,
        }
    }
}

fn missing_time(pair: Pair<'_>, records: &[MirroredRecord]) -> Millis {
    let in_partition = |partition| {
        let own = records.iter().filter(|mirrored| mirrored.partition == partition);
        own.map(|mirrored| {
            pair.source.ledger().time_to_write(mirrored.record, pair.missing_bytes(mirrored))
        })
        .sum()
    };
    pair.source.partitions().map(in_partition).max().unwrap_or(0)
}

#[doc(hidden)]
impl RunOutcome {
    /// What the applications see. After a failover, a record is lost to them if the target lacks it.
    #[must_use]
    pub fn for_clients(self) -> RunOutcome {
        let Some(mirror @ MirrorOutcome { failover: Some(after), .. }) = self.mirror else {
            return self;
        };
        RunOutcome {
            acknowledged: self.acknowledged + after.acknowledged,
            lost: mirror.missing + after.lost,
            rejected: self.rejected + after.rejected,
            unknown: self.unknown + after.unknown,
            duplicated: mirror.duplicated,
            aborted_by_timeout: self.aborted_by_timeout + after.aborted_by_timeout,
            without_writes: after.without_writes,
            without_leader: after.without_leader,
            without_reads: after.without_reads,
            rebalancing: after.rebalancing,
            ends_without_leader: mirror.ends_without_leader,
            diverged: mirror.diverged,
            lost_commits: 0,
            unprocessed: after.unprocessed,
            reprocessed: mirror.repeated,
            skipped: mirror.skipped,
            lag: after.group_lag,
            group_bytes: after.group_bytes,
            bytes: self.bytes.map(|it| ByteOutcome {
                acknowledged: it.acknowledged + after.acknowledged_bytes,
                lost: mirror.missing_bytes + after.lost_bytes,
                rejected: it.rejected + after.rejected_bytes,
                unknown: it.unknown + after.unknown_bytes,
                timed_out: it.timed_out + after.timed_out_bytes,
                duplicated: mirror.duplicated_bytes,
                ends_with_fewer_copies: after.ends_with_fewer_copies,
                ..it
            }),
            ..self
        }
    }

    #[must_use]
    pub fn has_failed_over(&self) -> bool {
        self.mirror.is_some_and(|it| it.failover.is_some())
    }

    /// Acknowledged records that the target lacks, and that are not on their way there.
    #[must_use]
    pub fn missing_in_target(&self) -> u64 {
        self.mirror.map_or(0, |it| it.missing)
    }
}
