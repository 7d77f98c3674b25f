//! What a run cost: the fate of its records, and for how long its partitions were unavailable.

mod blocked;
mod bytes;
mod groups;
#[doc(hidden)]
mod mirror;

#[doc(hidden)]
pub use blocked::{BlockedBy, BlockedWrites};
#[doc(hidden)]
pub use bytes::{Amounts, ByteOutcome, SlowedWrites};
#[doc(hidden)]
pub use groups::GroupBytes;
#[doc(hidden)]
pub use mirror::MirrorOutcome;

use highwater_engine::group_status::GroupStatus;
use highwater_engine::ledger::{Batch, ProduceOutcome};
use highwater_engine::pair::Clusters;
use highwater_engine::transactions::TransactionPart;
use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::RecordId;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use serde::{Deserialize, Serialize};

use crate::availability::{Availability, Status};
use crate::deviation::Deviation;
use crate::run::ScriptEnd;
use crate::timeline::Timeline;

/// The outcome of a run. Counts are records of the producer, without transaction markers and offset commits.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "camelCase")]
#[non_exhaustive]
pub struct RunOutcome {
    /// Acknowledged during the run, the lost ones included.
    pub acknowledged: u64,
    /// Acknowledged or preloaded, and then lost; see [`Cluster::lost_records`].
    pub lost: u64,
    /// Failed, and certainly not written.
    pub rejected: u64,
    /// Failed in a way that leaves it open, or still unanswered at the end.
    pub unknown: u64,
    /// In the leader's log more than once.
    pub duplicated: u64,
    /// Acknowledged, and then aborted because their transaction timed out.
    #[serde(default)]
    pub aborted_by_timeout: u32,
    /// For how long the producer could not get a write with the run's strongest `acks` acknowledged by some partition.
    #[serde(rename = "withoutWritesMs")]
    pub without_writes: Millis,
    /// For how long some partition had no running leader.
    #[serde(rename = "withoutLeaderMs")]
    pub without_leader: Millis,
    /// For how long some running consumer could not get the new records of a partition.
    #[serde(rename = "withoutReadsMs", default)]
    pub without_reads: Millis,
    /// The median time from `send` to the acknowledgement; `None` if nothing was acknowledged.
    #[serde(rename = "ackLatencyP50Ms", default)]
    pub ack_latency_p50: Option<Millis>,
    /// The 99th percentile of that time.
    #[serde(rename = "ackLatencyP99Ms", default)]
    pub ack_latency_p99: Option<Millis>,
    /// How many copies of each record are stored: the most replicas of a partition.
    #[serde(default)]
    pub storage_factor: u8,
    /// Whether the controller ever found no replica to elect.
    pub went_offline: bool,
    /// Whether some partition has no running leader at the end.
    pub ends_without_leader: bool,
    /// Whether replicas differ below the high watermark, or disagree about a deleted key.
    pub diverged: bool,
    /// Acknowledged offset commits that were lost.
    pub lost_commits: u32,
    /// Acknowledged records that some consumer group has not processed.
    pub unprocessed: u64,
    /// Records that some group processed more than once.
    pub reprocessed: u64,
    /// The unprocessed records that a group has moved past.
    #[serde(default)]
    pub skipped: u64,
    /// How far the groups' committed offsets are behind, as `kafka-consumer-groups.sh` shows it; `None` without a group.
    #[serde(default)]
    pub lag: Option<u64>,
    /// For how long some group was rebalancing, its first join included.
    #[serde(rename = "rebalancingMs", default)]
    pub rebalancing: Millis,
    /// How much of the script the numbers cover.
    pub completion: Completion,
    /// The outcome in bytes, if the run has sizes.
    #[doc(hidden)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub bytes: Option<ByteOutcome>,
    /// What the application could not write, if `send()` has blocked.
    #[doc(hidden)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub blocked: Option<BlockedWrites>,
    /// What the groups did in bytes, if the run has sizes.
    #[doc(hidden)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub group_bytes: Option<GroupBytes>,
    /// In a run with a mirror. The other fields describe the source.
    #[doc(hidden)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub mirror: Option<MirrorOutcome>,
    /// What lost disks have done to the cluster metadata, unless it is safe.
    #[doc(hidden)]
    #[serde(default, skip_serializing_if = "Option::is_none")]
    pub metadata: Option<MetadataOutcome>,
}

/// The ways in which the cluster metadata is not safe, the worst last.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum MetadataOutcome {
    /// Controllers that lack it were a majority, or will be one when they start.
    DependsOnTiming,
    /// No controller has all of it, and there has been no election yet.
    NoCopy,
    /// It is lost, although a running controller that had it could have been elected.
    LostInRace,
    Lost,
}

impl MetadataOutcome {
    #[must_use]
    pub fn of(cluster: &Cluster) -> Option<MetadataOutcome> {
        match cluster.metadata_loss() {
            Some(_) if cluster.has_lost_race() => Some(MetadataOutcome::LostInRace),
            Some(_) => Some(MetadataOutcome::Lost),
            None if cluster.has_no_metadata_copy() => Some(MetadataOutcome::NoCopy),
            None => cluster.metadata_race().map(|_| MetadataOutcome::DependsOnTiming),
        }
    }
}

/// How much of a script was played. Only a complete run shows that a failure is harmless.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
#[serde(rename_all = "kebab-case")]
pub enum Completion {
    /// All of it.
    #[default]
    Complete,
    /// It reached its end, but a wait was given up or a command was skipped.
    Deviated,
    /// It ended early.
    EndedEarly,
}

impl Timeline {
    /// How much of the script was played.
    #[must_use]
    pub fn completion(&self) -> Completion {
        let is_cut_short = self.recording().is_full() && self.last_clusters().is_rebuilding();
        if is_cut_short || *self.script_end() != ScriptEnd::Finished {
            Completion::EndedEarly
        } else if self.deviations().any(Deviation::is_fallback) {
            Completion::Deviated
        } else {
            Completion::Complete
        }
    }

    /// The strongest `acks` of the run's writes.
    #[must_use]
    pub fn acks(&self) -> Acks {
        written(self.source())
            .map(|batch| batch.acks)
            .max()
            .or(self.settings().acks())
            .unwrap_or(Acks::All)
    }

    /// The weakest `acks` of the run's writes. It differs from the strongest beside a transaction, which needs `acks=all`.
    #[doc(hidden)]
    #[must_use]
    pub fn weakest_acks(&self) -> Acks {
        written(self.source()).map(|batch| batch.acks).min().unwrap_or_else(|| self.acks())
    }

    /// The outcome up to a position, without `went_offline`. It is cheap enough to follow playback.
    #[must_use]
    pub fn score_at(&self, position: usize) -> RunOutcome {
        self.score(&self.clusters_at(position))
    }

    /// [`RunOutcome::went_offline`] up to a position.
    #[doc(hidden)]
    #[must_use]
    pub fn went_offline_by(&self, position: usize) -> bool {
        self.recording().went_offline_by(position)
    }

    fn score(&self, clusters: &Clusters) -> RunOutcome {
        let state = clusters.source();
        let time = |applies: &dyn Fn(Status) -> bool| {
            self.recording().availability.time(state.now(), applies)
        };
        let (acks, records) = (self.acks(), RunOutcome::of_records(state));
        let mut latencies: Vec<Millis> = state.ledger().ack_latencies().map(|(_, ms)| ms).collect();
        let replicas = user_partitions(state).filter_map(|id| state.registration(id));
        let both = || [state].into_iter().chain(clusters.pair().map(|pair| pair.target));
        RunOutcome {
            blocked: BlockedWrites::of(both()),
            without_writes: time(&|status| status.availability(acks) != Availability::Writable),
            without_leader: time(&|status| !status.has_leader),
            without_reads: time(&|status| status.service(acks).read_outage.is_some()),
            rebalancing: time(&|status| status.is_rebalancing),
            ack_latency_p50: bytes::latency_percentile(state, 50)
                .or_else(|| percentile(&mut latencies, 50)),
            ack_latency_p99: bytes::latency_percentile(state, 99)
                .or_else(|| percentile(&mut latencies, 99)),
            storage_factor: replicas.map(|it| it.replicas.len() as u8).max().unwrap_or(0),
            skipped: skipped_records(state).len() as u64,
            lag: group_lag(state),
            group_bytes: GroupBytes::of(state),
            completion: self.completion(),
            metadata: records
                .metadata
                .max(clusters.pair().and_then(|pair| MetadataOutcome::of(pair.target))),
            mirror: clusters
                .pair()
                .map(|it| MirrorOutcome::of(it, self.recording().client_availability(), acks)),
            bytes: records.bytes.map(|it| ByteOutcome {
                slowed: SlowedWrites::of(both()),
                with_fewer_copies: self
                    .recording()
                    .availability
                    .time_with_fewer_copies(state.now()),
                ..it
            }),
            ..records
        }
        .in_records()
    }

    /// The outcome of the selected branch.
    #[must_use]
    pub fn outcome(&self) -> RunOutcome {
        RunOutcome {
            went_offline: self.went_offline_by(self.len()),
            ..self.score(self.last_clusters())
        }
    }
}

impl RunOutcome {
    /// What became of the records in one state. Times, costs, `skipped`, `went_offline` and `completion` are left out.
    #[must_use]
    pub fn of_records(cluster: &Cluster) -> RunOutcome {
        let mut outcome = RunOutcome {
            unknown: cluster.traffic().buffered().into(),
            ends_without_leader: lacks_leader(cluster),
            bytes: ByteOutcome::of(cluster),
            metadata: MetadataOutcome::of(cluster),
            ..RunOutcome::default()
        };
        for batch in written(cluster) {
            if cluster.ledger().is_aborted_by_timeout(batch) {
                outcome.aborted_by_timeout += batch.count;
            }
            match batch.outcome {
                ProduceOutcome::Acked(_) => outcome.acknowledged += u64::from(batch.count),
                ProduceOutcome::Refused(_) => outcome.rejected += u64::from(batch.count),
                ProduceOutcome::Unknown(_) | ProduceOutcome::Pending => {
                    outcome.unknown += u64::from(batch.count)
                }
            }
        }
        for (id, count) in cluster.lost_records() {
            let batch = cluster.ledger().batch(id);
            if is_data(cluster, batch) {
                outcome.lost += u64::from(count);
            } else if holds_offsets(cluster, batch.partition) {
                outcome.lost_commits += count;
            }
        }
        for batch in preloaded_or_written(cluster).filter(|_| cluster.groups().next().is_some()) {
            let is_acked = matches!(batch.outcome, ProduceOutcome::Acked(_));
            let groups: Vec<_> = cluster.subscribers(batch.partition).collect();
            for record in (batch.first.0..batch.first.0 + batch.count).map(RecordId) {
                let lacks = |group: &GroupStatus<'_>| {
                    !(group.has_applied(record)
                        || group.ignores(record)
                        || group.begins_after(record))
                };
                outcome.unprocessed += u64::from(is_acked && groups.iter().any(lacks));
                outcome.reprocessed += u64::from(groups.iter().any(|it| it.times_done(record) > 1));
            }
        }
        outcome.reprocessed += u64::from(cluster.groups().any(|group| group.repeated_bytes() > 0));
        outcome.duplicated =
            user_partitions(cluster).map(|id| cluster.duplicated_records(id).len() as u64).sum();
        outcome.diverged =
            cluster.verdicts().iter().any(|(_, verdict)| verdict.diverged_partition().is_some());
        outcome
    }
}

pub(crate) fn holds_offsets(cluster: &Cluster, partition: PartitionId) -> bool {
    cluster.config().group.is_some_and(|group| group.offsets == partition)
}

/// Every partition but that of `__consumer_offsets`.
pub fn user_partitions(cluster: &Cluster) -> impl Iterator<Item = PartitionId> {
    cluster.partitions().filter(|id| !holds_offsets(cluster, *id))
}

pub(crate) fn lacks_leader(cluster: &Cluster) -> bool {
    user_partitions(cluster).any(|id| cluster.acting_leader(id).is_none())
}

/// Whether a batch is neither a transaction marker nor an offset commit.
#[must_use]
pub fn is_data(cluster: &Cluster, batch: &Batch) -> bool {
    !holds_offsets(cluster, batch.partition) && !matches!(batch.part, TransactionPart::Marker(..))
}

/// The batches that the producer wrote during the run.
#[doc(hidden)]
pub fn written(cluster: &Cluster) -> impl Iterator<Item = &Batch> {
    let batches = cluster.ledger().batches().skip(cluster.config().preloads.len());
    batches
        .filter(|(id, batch)| is_data(cluster, batch) && !cluster.ledger().is_external(*id))
        .map(|(_, batch)| batch)
}

/// The batches that groups are to process.
fn preloaded_or_written(cluster: &Cluster) -> impl Iterator<Item = &Batch> {
    let preloaded = cluster.ledger().batches().take(cluster.config().preloads.len());
    preloaded.map(|(_, batch)| batch).chain(written(cluster))
}

/// The nearest-rank percentile.
fn percentile(values: &mut [Millis], percent: usize) -> Option<Millis> {
    let index = (values.len() * percent).div_ceil(100).checked_sub(1)?;
    Some(*values.select_nth_unstable(index).1)
}

/// The acknowledged records that some group has skipped.
#[doc(hidden)]
#[must_use]
pub fn skipped_records(cluster: &Cluster) -> Vec<RecordId> {
    let of_partition = |id| {
        let groups: Vec<_> = cluster.subscribers(id).map(|group| group.has_skipped(id)).collect();
        let batches = preloaded_or_written(cluster)
            .filter(|batch| !groups.is_empty() && batch.partition == id);
        let records = batches.filter_map(|batch| Some((batch, batch.acked_append?))).flat_map(
            |(batch, append)| {
                (0..batch.count)
                    .map(move |it| (append.first.plus(it), RecordId(batch.first.0 + it)))
            },
        );
        let skipped = records.filter(|(offset, record)| {
            groups.iter().any(|has_skipped| has_skipped(*offset, *record))
        });
        Vec::from_iter(skipped.map(|(_, record)| record))
    };
    user_partitions(cluster).flat_map(of_partition).collect()
}

/// The sum of every group's lag in each partition that has a leader; `None` without a group.
#[doc(hidden)]
#[must_use]
pub fn group_lag(cluster: &Cluster) -> Option<u64> {
    cluster.groups().next()?;
    let of_group = |group: GroupStatus<'_>| {
        group.partitions().filter_map(|id| group.lag(id)).map(u64::from).sum::<u64>()
    };
    Some(cluster.groups().map(of_group).sum())
}

/// How many records failed and may have been written all the same.
#[doc(hidden)]
#[must_use]
pub fn timed_out(state: &Cluster) -> u64 {
    written(state)
        .filter(|batch| matches!(batch.outcome, ProduceOutcome::Unknown(_)))
        .map(|batch| u64::from(batch.count))
        .sum()
}

/// How many partitions have lost their log from its first record on.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug, Default, Serialize, Deserialize)]
pub enum LostLogs {
    /// None has.
    #[default]
    None,
    /// Some have.
    Some,
    /// All have.
    All,
}

impl LostLogs {
    #[must_use]
    pub fn of(state: &Cluster) -> LostLogs {
        let first_is_lost = |partition| {
            let (id, _) = state.ledger().batches().find(|(_, it)| it.partition == partition)?;
            Some(state.ledger().batch(id).committed_at.is_some() && state.is_lost(id, 0))
        };
        let logs: Vec<bool> = user_partitions(state).filter_map(first_is_lost).collect();
        match (logs.contains(&true), logs.contains(&false)) {
            (false, _) => LostLogs::None,
            (true, true) => LostLogs::Some,
            (true, false) => LostLogs::All,
        }
    }
}
