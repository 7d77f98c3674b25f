//! What a run with a mirror cost.

use highwater_engine::pair::Pair;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use serde::{Deserialize, Serialize};

use super::{ByteOutcome, RunOutcome, group_lag, is_data};
use crate::availability::{Availability, AvailabilityLog};

/// The counts are those of [`highwater_engine::pair::MirrorCounts`].
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct MirrorOutcome {
    pub lag: u32,
    pub missing: u32,
    pub missing_bytes: u64,
    pub duplicated: u32,
    pub extra: u32,
    pub skipped: u32,
    pub repeated: u32,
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
    pub acknowledged: u32,
    pub acknowledged_bytes: u64,
    pub lost: u32,
    pub rejected: u32,
    pub unknown: u32,
    pub aborted_by_timeout: u32,
    pub unprocessed: u32,
    pub group_lag: Option<u32>,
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
        let is_own = |batch| is_data(target, batch) && pair.origin(batch.first).is_none();
        let failover = pair.has_failed_over().then(|| FailoverOutcome {
            acknowledged: own.acknowledged,
            acknowledged_bytes: own.bytes.map_or(0, |it| it.acknowledged),
            lost: target
                .lost_records()
                .iter()
                .filter(|(id, _)| is_own(target.ledger().batch(**id)))
                .map(|(_, count)| count)
                .sum(),
            rejected: own.rejected,
            unknown: own.unknown,
            aborted_by_timeout: own.aborted_by_timeout,
            unprocessed: pair.unprocessed().len() as u32,
            group_lag: group_lag(target),
            without_writes: clients
                .time(now, &|it| it.availability(acks) != Availability::Writable),
            without_leader: clients.time(now, &|it| !it.has_leader),
            rebalancing: clients.time(now, &|it| it.is_rebalancing),
            without_reads: clients.time(now, &|it| !it.is_readable),
        });
        let sized = if source.has_sizes() { pair.records() } else { Vec::new() };
        MirrorOutcome {
            lag: counts.lag,
            missing: counts.missing,
            missing_bytes: sized
                .iter()
                .filter(|it| it.fate.is_missing())
                .map(|it| source.ledger().size_of(it.record))
                .sum(),
            duplicated: counts.duplicated,
            extra: counts.extra,
            skipped: counts.skipped,
            repeated: counts.repeated,
            storage_factor: pair.config().settings.replication_factor,
            ends_without_leader: own.ends_without_leader,
            diverged: own.diverged,
            failover,
        }
    }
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
            bytes: self.bytes.map(|it| ByteOutcome {
                acknowledged: it.acknowledged + after.acknowledged_bytes,
                // Without a size, records are counted.
                lost: if after.lost == 0 { mirror.missing_bytes } else { 0 },
                duplicated: 0,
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
    pub fn missing_in_target(&self) -> u32 {
        self.mirror.map_or(0, |it| it.missing)
    }
}
