//! The table of measures. Comparisons, tables, the JSON reports and the manual's page on outcomes all come from it.

use highwater_engine::capacity::Amount;
use highwater_messages::{
    Label, Lang, assessment as words, capacity, consumers, metadata, mirror, result, tradeoffs,
};
use highwater_protocol::lag::Millis;
use highwater_scenario::outcome::{ByteOutcome, GroupBytes, RunOutcome, SlowedWrites};

use super::Unit::{Boolean, Bytes, Copies, Duration, Keys, Latency, Partitions, Rate, Records};
use super::{Assessment, LONG_OUTAGE_MS, LONG_WAIT_MS, OUTAGE_MS, Outages, Value, times_differ};

/// The kinds of harm, the worst last.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Harm {
    /// Clients waited, got errors or repeated work, or a copy stays missing.
    Service,
    /// Records were lost or skipped, or another guarantee was violated.
    Records,
}

/// What a measure counts as.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Role {
    RecordHarm,
    ServiceHarm,
    /// Less is better, but no value is harm.
    Cost,
    /// It is reported, and not compared.
    Context,
}

/// When a list of figures has a measure that applies to the run.
#[derive(Clone, Copy)]
enum Listed {
    Always,
    IfAny,
    /// Only sentences and the JSON have it.
    Never,
}

/// A row is `Name = key, role, when it is listed, label, value;`. Its comment is its description in the manual.
macro_rules! measures {
    ($($(#[doc = $meaning:literal])+ $name:ident = $key:literal, $role:ident, $listed:ident, $label:expr, $value:expr;)*) => {
        /// Something that is counted or timed in a run.
        #[derive(Clone, Copy, PartialEq, Eq, Debug)]
        pub enum Measure {
            $($(#[doc = $meaning])+ $name),*
        }

        impl Measure {
            /// In the order in which they are listed.
            pub const ALL: &[Measure] = &[$(Measure::$name),*];

            /// The key in JSON reports.
            #[must_use]
            pub fn key(self) -> &'static str {
                match self { $(Measure::$name => $key),* }
            }

            #[must_use]
            pub fn meaning(self) -> &'static str {
                match self { $(Measure::$name => concat!($($meaning),+).trim()),* }
            }

            #[must_use]
            pub fn role(self) -> Role {
                match self { $(Measure::$name => Role::$role),* }
            }

            fn listed(self) -> Listed {
                match self { $(Measure::$name => Listed::$listed),* }
            }

            #[must_use]
            pub fn label(self, lang: Lang) -> String {
                match self { $(Measure::$name => $label(lang)),* }
            }

            /// The value in a run; `None` if the measure does not apply to it.
            #[must_use]
            pub fn of(self, run: &Assessment) -> Option<Value> {
                let value: fn(&Assessment) -> Option<Value> = match self { $(Measure::$name => $value),* };
                value(run)
            }
        }
    };
}

measures! {
    /// Records that were acknowledged during the run, the lost ones included.
    Acknowledged = "acknowledged", Context, Always, text(Label::OutcomeAcknowledged),
        |run| run.sized(run.outcome.acknowledged, run.bytes().acknowledged);
    /// Acknowledged or preloaded records that a new leader lacked, or that are in no log. Records sent with `acks=0`
    /// count if they were never appended or are stuck in the network. After a failover, so do those that the target
    /// lacks. A record is not lost if retention, compaction or an operator deleted it, or if a later leader has it again.
    Lost = "lost", RecordHarm, Always, text(Label::OutcomeLost),
        |run| run.sized(run.outcome.lost, run.bytes().lost);
    /// Acknowledged records whose transaction then timed out.
    Aborted = "abortedByTimeout", RecordHarm, IfAny, result::aborted_by_timeout,
        |run| Records.of(run.outcome.aborted_by_timeout);
    /// Replicas differ below the high watermark, or disagree about a deleted key.
    Diverged = "diverged", RecordHarm, IfAny, text(Label::RemarkDiverged),
        |run| Boolean.of(run.outcome.diverged || run.outcome.mirror.is_some_and(|target| target.diverged));
    /// The consumer has read, or a group has processed, a record that the leader no longer has.
    ConsumedRecordLost = "consumedRecordLost", RecordHarm, Never, words::consumed_record_lost,
        |run| Boolean.of(run.loses_consumed_record);
    /// A record was processed after a later one with the same key.
    KeyOrderBroken = "keyOrderBroken", RecordHarm, IfAny, words::key_order_broken,
        |run| Boolean.of(run.breaks_key_order);
    /// A request that was meant for one transaction committed or aborted another.
    TransactionEndedEarly = "transactionEndedEarly", RecordHarm, IfAny, words::transaction_ended_early,
        |run| Boolean.of(run.breaks_transaction);
    /// Writes that failed and were certainly not written.
    Rejected = "rejected", ServiceHarm, Always, text(Label::OutcomeRejected),
        |run| run.sized(run.outcome.rejected, run.bytes().rejected);
    /// Writes that may or may not have been written: the producer gave up, or a script without traffic ended before
    /// the response. They do not count as failed.
    Unknown = "unknown", ServiceHarm, Always, text(Label::OutcomeUnknown),
        |run| match run.is_live {
            true => run.sized(run.timed_out, run.bytes().timed_out),
            false => run.sized(run.outcome.unknown, run.bytes().unknown),
        };
    /// Writes of running traffic that are buffered or in flight at the end.
    Waiting = "waiting", Context, IfAny, words::waiting,
        |run| {
            let is_counted = run.bytes().record_size.is_none();
            let records = if is_counted { run.outcome.unknown.saturating_sub(run.timed_out) } else { 0 };
            let bytes = run.bytes().unknown - run.bytes().timed_out;
            run.sized(records, bytes.saturating_sub(run.acked_meanwhile)).filter(|_| run.is_live)
        };
    /// Records that the leader's log has more than once, or some replica's if there is no leader.
    Duplicated = "duplicated", ServiceHarm, Always, text(Label::OutcomeDuplicated),
        |run| run.sized(run.outcome.duplicated, run.bytes().duplicated);
    /// The time in which some partition acknowledged no write with the run's strongest `acks`: the producer had no
    /// usable leader, waited at a replaced one or backed off, or the ISR was too small or had a member that could not
    /// fetch. The time also counts while the producer is idle. Slow acks do not count.
    WithoutWrites = "withoutWrites", ServiceHarm, Always, text(Label::OutcomeWithoutWrites),
        |run| Duration.of(run.outcome.without_writes);
    /// How many of several partitions were stopped together for half of the time without writes.
    StoppedPartitions = "stoppedPartitions", Cost, Never, words::stopped_partitions,
        |run| Partitions.of(run.stopped_partitions?);
    /// How many keys the records of the traffic have, if their topic has several partitions. With 0, the producer chooses
    /// the partitions.
    Keys = "keys", Context, Always, capacity::keys,
        |run| Keys.of(run.partitioning?.keys());
    /// The time in which the application was blocked in `send()`, because `buffer.memory` was full or it had no metadata, or
    /// in which it fell behind because it waited for each ack.
    Blocked = "blocked", ServiceHarm, IfAny, capacity::blocked,
        |run| Duration.of(run.outcome.blocked.map_or(0, |blocked| blocked.time));
    /// Writes that failed because `send()` was blocked for `max.block.ms`.
    SendTimeouts = "sendTimeouts", ServiceHarm, IfAny, capacity::send_timeouts,
        |run| Records.of(run.outcome.blocked.map_or(0, |blocked| blocked.timeouts));
    /// With `source.waits`, the longest time for which a record stayed in the source after it was due.
    SourceWait = "sourceWait", Cost, IfAny, capacity::source_wait,
        |run| Duration.of(run.outcome.blocked.map_or(0, |blocked| blocked.source_wait));
    /// Records that are due, and still in that source at the end.
    InSource = "inSource", Context, IfAny, capacity::in_source,
        |run| run.outcome.blocked.map(|blocked| Amount::in_unit(0, blocked.in_source, blocked.record_size).into());
    /// The time in which some partition had no running leader, from the crash on.
    WithoutLeader = "withoutLeader", Cost, Always, text(Label::OutcomeWithoutLeader),
        |run| Duration.of(run.outcome.without_leader);
    /// The time in which some running consumer or member of a group could not get a partition's new records, with any
    /// `acks`. There was no leader, the leader could commit nothing, or the consumer waited at a broker without those
    /// records, at the LSO or in `commitSync()`. A member's pauses and its own processing do not count. Where nobody reads a
    /// partition, a consumer at the end of its log is assumed.
    WithoutReads = "withoutReads", ServiceHarm, Always, tradeoffs::without_reads,
        |run| Duration.of(run.outcome.without_reads);
    /// With `acks=1` or `acks=0`, the longest time from a record's ack to its commit, before which no consumer gets it.
    /// It is 0 unless it is longer than the outages.
    ReadDelay = "readDelay", ServiceHarm, IfAny, words::read_delay,
        |run| Duration.of(run.read_delay.unwrap_or(0));
    /// The median time from `send` to the ack, with buffering and retries. It comes from simulated round trips of
    /// 10 ms each way, and says nothing about throughput.
    AckP50 = "ackLatencyP50", Context, Always, tradeoffs::ack_p50,
        |run| Latency.of(run.outcome.ack_latency_p50?);
    /// The 99th percentile of the time from `send` to the ack.
    AckP99 = "ackLatencyP99", Context, Always, tradeoffs::ack_p99,
        |run| Latency.of(run.outcome.ack_latency_p99?);
    /// The copies of each record: the most replicas of a partition.
    Storage = "storage", Cost, Always, tradeoffs::storage,
        |run| Copies.of(run.outcome.storage_factor);
    /// With sizes, the time in which some partition had fewer running in-sync replicas than its replication factor.
    WithFewerCopies = "withFewerCopies", Cost, Always, capacity::fewer_copies,
        |run| Duration.of(run.outcome.bytes?.with_fewer_copies);
    /// With sizes, some partition still has fewer copies at the end. That is harm if a running broker has yet to catch up.
    EndsWithFewerCopies = "endsWithFewerCopies", ServiceHarm, Never, capacity::stays_short,
        |run| Boolean.of(run.outcome.bytes?.ends_with_fewer_copies);
    /// With sizes, what all brokers store at the end.
    DiskUsed = "diskUsed", Context, Always, capacity::disk_used,
        |run| Bytes.of(run.outcome.bytes?.disk_used);
    /// With sizes, the most that one log directory has held.
    PeakDiskUsed = "peakDiskUsed", Context, Always, capacity::peak_disk,
        |run| Bytes.of(run.outcome.bytes?.peak_disk_used);
    /// With sizes, what followers have fetched.
    Replicated = "replicated", Context, Always, capacity::replicated,
        |run| Bytes.of(run.outcome.bytes?.replicated);
    /// With sizes, what followers have fetched from another rack.
    BetweenRacks = "replicatedBetweenRacks", Context, IfAny, capacity::between_zones,
        |run| Bytes.of(run.outcome.bytes?.replicated_between_racks);
    /// Acknowledged records that are neither in a mirror's target nor on the way there.
    MissingInTarget = "missingInTarget", RecordHarm, Always, mirror::figure_missing,
        |run| run.sized(run.outcome.mirror?.missing, run.outcome.mirror?.missing_bytes);
    /// With a load, the time of writes that the target lacks, in the partition that lacks most.
    MissingTime = "missingTime", Context, IfAny, mirror::figure_missing_time,
        |run| Duration.of(run.outcome.bytes.and(run.outcome.mirror)?.missing_time);
    /// Acknowledged records that MirrorMaker has yet to copy.
    MirrorLag = "mirrorLag", Context, Always, mirror::figure_lag,
        |run| run.sized(run.outcome.mirror?.lag, run.outcome.mirror?.lag_bytes);
    /// MirrorMaker has records to copy at the end, and is stopped, cut off or waiting for a cluster.
    MirrorStopped = "mirrorStopped", ServiceHarm, Never, words::mirror_stopped,
        |run| run.outcome.mirror.and(Boolean.of(run.has_stopped_mirror));
    /// With a load, MirrorMaker is no faster than the writes at the end, or needs over two minutes to catch up.
    MirrorFallsBehind = "mirrorFallsBehind", ServiceHarm, Never, mirror::falls_behind,
        |run| run.outcome.mirror.and(run.outcome.bytes).and(Boolean.of(run.has_slow_mirror));
    /// Records that the target has more than once.
    DuplicatedInTarget = "duplicatedInTarget", ServiceHarm, Always, mirror::figure_duplicated,
        |run| run.sized(run.outcome.mirror?.duplicated, run.outcome.mirror?.duplicated_bytes);
    /// Records in the target that the source has aborted or lost.
    OnlyInTarget = "onlyInTarget", RecordHarm, Always, mirror::figure_extra,
        |run| run.sized(run.outcome.mirror?.extra, run.outcome.mirror?.extra_bytes);
    /// The copies of each record in the target.
    TargetStorage = "targetStorage", Cost, Never, words::target_storage,
        |run| Copies.of(run.outcome.mirror?.storage_factor);
    /// Published events that one of their two topics lacks, and that the application no longer sends.
    OneSided = "oneSided", RecordHarm, IfAny, consumers::one_sided,
        |run| Records.of(run.effects.one_sided?);
    /// Records that the application has not sent, because its gate is still closed.
    HeldAtGate = "heldAtGate", ServiceHarm, IfAny, consumers::held_at_gate,
        |run| Records.of(run.effects.held);
    /// Acknowledged records that some group has moved past without processing them, or that were deleted before it read
    /// them. Lost and compacted records do not count.
    Unprocessed = "unprocessed", RecordHarm, Always, consumers::never_processed,
        |run| run.of_groups(run.sized(run.outcome.skipped, run.group_bytes().skipped));
    /// Records of aborted transactions that some group has processed, because it reads with `read_uncommitted`.
    AbortedProcessed = "abortedProcessed", RecordHarm, IfAny, consumers::aborted_processed,
        |run| run.of_groups(Records.of(run.effects.aborted));
    /// Committed records that some group has yet to process.
    Backlog = "backlog", Context, Always, consumers::backlog,
        |run| run.of_groups(run.sized(run.effects.backlog.0, run.effects.backlog.1));
    /// Records that some group has sent to its dead letter queue.
    DeadLettered = "deadLettered", ServiceHarm, IfAny, consumers::dead_letters,
        |run| run.of_groups(run.sized(run.effects.dead_letters.0, run.effects.dead_letters.1));
    /// Another key for `unprocessed`.
    Skipped = "skipped", Context, Never, tradeoffs::skipped,
        |run| run.of_groups(run.sized(run.outcome.skipped, run.group_bytes().skipped));
    /// Records that some group processed more than once.
    Reprocessed = "reprocessed", ServiceHarm, Always, tradeoffs::reprocessed,
        |run| run.of_groups(run.sized(run.outcome.reprocessed, run.group_bytes().reprocessed));
    /// Acknowledged offset commits that were lost. While traffic runs they harm only the service, because the group
    /// commits again.
    LostCommits = "lostCommits", RecordHarm, IfAny, text(Label::RemarkLostCommits),
        |run| run.of_groups(Records.of(run.outcome.lost_commits));
    /// The groups' `LAG`, or their consumers' own lag before the first commit. A partition without a leader or a position
    /// adds nothing. In that case, or without a coordinator, a list of figures shows a dash instead of 0.
    Lag = "lag", Context, Always, tradeoffs::lag,
        |run| run.sized(run.outcome.lag?, run.group_bytes().lag);
    /// The same in Kafka's records, if the traffic is given in bytes.
    LagRecords = "lagRecords", Context, IfAny, capacity::lag_records,
        |run| Records.of(run.outcome.group_bytes?.lag_records).filter(|_| run.bytes().record_size.is_none());
    /// For how long the oldest committed record that a group has yet to process has waited, if that group does not keep up.
    LagTime = "lagTime", Context, IfAny, capacity::lag_time,
        |run| run.of_groups(Duration.of(run.waits.lag_time));
    /// At the end, committed records wait for a group that has no running consumer.
    GroupStopped = "groupStopped", ServiceHarm, Never, words::group_stopped,
        |run| run.of_groups(Boolean.of(run.waits.stopped.is_some()));
    /// The longest [wait of a record](#the-wait-of-a-record) for a group or for the consumer.
    LongestWait = "longestWait", ServiceHarm, Always, consumers::longest_wait,
        |run| Duration.of(run.waits.slowest?.longest);
    /// Without sizes, the mean wait of the records for the groups.
    MeanWait = "meanWait", Cost, Never, consumers::mean_wait,
        |run| Duration.of(run.waits.mean?);
    /// At the end, a running group [does not keep up](#the-wait-of-a-record).
    GroupFallsBehind = "groupFallsBehind", ServiceHarm, Never, words::group_falls_behind,
        |run| run.of_groups(Boolean.of(run.waits.behind.is_some()));
    /// The time in which some group was rebalancing, its first join included. Two runs are compared by the waits that it causes.
    Rebalancing = "rebalancing", ServiceHarm, Always, tradeoffs::rebalancing,
        |run| run.of_groups(Duration.of(run.outcome.rebalancing));
    /// The time to acknowledge the first record, or the median of the traffic's first second. If writes were slow and never stopped, it is their median time. If only
    /// some were slow, or waited longer than the outages lasted, it is the 99th percentile.
    AckTime = "ackTime", ServiceHarm, Never, words::ack_time,
        |run| Latency.of(run.ack_time()?);
    /// With `producers`, the most by which a slow member of the ISR held the traffic below its rate. Slowdowns of up
    /// to 5 s in all do not count once the buffers have absorbed them.
    WriteRateDrop = "writeRateDrop", ServiceHarm, Never, capacity::rate_drop,
        |run| Rate.of(run.slowed()?.rate_drop());
    /// The rate at which the leaders appended the traffic at that time.
    AchievedRate = "achievedRate", Context, Always, capacity::achieved_rate,
        |run| Rate.of(run.bytes().slowed.filter(|slowed| slowed.rate_drop() > 0)?.achieved_rate);
    /// The rate at which the application wanted to write at that time.
    OfferedRate = "offeredRate", Context, Always, capacity::offered_rate,
        |run| Rate.of(run.bytes().slowed.filter(|slowed| slowed.rate_drop() > 0)?.offered_rate);
    /// Writes that reached `delivery.timeout.ms` in the buffers of slowed producers. Those that expired in flight are unknown.
    Expired = "expired", ServiceHarm, IfAny, capacity::expired,
        |run| run.sized(0, run.slowed()?.expired);
    /// The writes that fell due while `send()` was blocked, and what slowed producers held when they crashed.
    NeverSent = "neverSent", ServiceHarm, IfAny, capacity::never_sent,
        |run| match run.slowed() {
            Some(slowed) => run.sized(0, slowed.never_sent),
            None => Some(run.outcome.blocked.map_or(Amount::Records(0), |blocked| blocked.unsent_amount()).into()),
        };
    /// A controller that lacks committed metadata was elected. The run ends there, so its other numbers are not compared. The
    /// records of forgotten partitions count as lost.
    MetadataLost = "clusterMetadataLost", RecordHarm, IfAny, metadata::lost,
        |run| Boolean.of(run.loses_metadata());
    /// So many voters of a dynamic quorum have lost their disks that no controller can be elected again.
    QuorumLost = "quorumLost", ServiceHarm, Never, metadata::quorum_lost,
        |run| Boolean.of(run.has_lost_quorum);
}

fn text(label: Label) -> impl Fn(Lang) -> String {
    move |lang| label.text(lang).to_owned()
}

impl Measure {
    /// The measures that are judged. An outage comes before the rejected and unknown writes that follow from it.
    pub fn by_importance() -> impl Iterator<Item = Measure> {
        const FIRST: [Measure; 4] =
            [Measure::MetadataLost, Measure::Lost, Measure::WithoutWrites, Measure::WithoutReads];
        let others = Measure::ALL.iter().copied().filter(|measure| !FIRST.contains(measure));
        FIRST.into_iter().chain(others).filter(|measure| measure.role() != Role::Context)
    }

    /// Whether the figures of a run include this measure.
    #[must_use]
    pub fn is_listed_for(self, run: &Assessment) -> bool {
        match self.listed() {
            Listed::Always => self.of(run).is_some(),
            Listed::IfAny => run.number(self) > 0,
            Listed::Never => false,
        }
    }
}

impl Assessment {
    /// The harm that a measure shows in this run.
    #[must_use]
    pub fn harm(&self, measure: Measure) -> Option<Harm> {
        let kind = match measure.role() {
            Role::RecordHarm if measure == Measure::LostCommits && self.is_live => Harm::Service,
            Role::RecordHarm => Harm::Records,

            Role::ServiceHarm => Harm::Service,
            Role::Cost | Role::Context => return None,
        };
        let number = self.number(measure);
        let is_harm = match (measure, self.outages(measure)) {
            (_, Some(outages)) => {
                let ordinary =
                    if measure == Measure::WithoutReads { self.short_transactions } else { 0 };
                let time = number.saturating_sub(ordinary);
                outages.waits_for.is_some()
                    || outages.count > 0
                        && time >= OUTAGE_MS
                        && (outages.ending.repair().is_some() || !self.is_one_election(time))
            }
            (Measure::AckTime, _) => self.slow_ack().is_some(),
            // A broker that a script leaves down is no harm without sizes either.
            (Measure::EndsWithFewerCopies, _) => number > 0 && self.ends_in_copy,
            (Measure::LongestWait, _) => {
                number >= LONG_WAIT_MS
                    || self.waits.slowest.is_some_and(|slowest| slowest.has_lag())
            }
            (Measure::Rebalancing, _) => {
                number >= LONG_OUTAGE_MS
                    && (self.ends_in_rebalance || self.harm(Measure::LongestWait).is_some())
            }
            _ => number > 0,
        };
        is_harm.then_some(kind)
    }

    /// The value of a measure without its unit, or 0 if it does not apply. A sentence about records takes
    /// [`Assessment::amount`], because this number can be in bytes.
    #[must_use]
    pub fn number(&self, measure: Measure) -> u64 {
        measure.of(self).map_or(0, |value| value.number)
    }

    /// The value of a measure that counts records.
    #[must_use]
    pub fn amount(&self, measure: Measure) -> Amount {
        measure.of(self).map_or(Amount::Records(0), Value::amount)
    }

    /// The outages whose time a measure adds up.
    #[must_use]
    pub fn outages(&self, measure: Measure) -> Option<Outages> {
        match measure {
            Measure::WithoutWrites => Some(self.writes),
            Measure::WithoutReads => Some(self.reads),
            _ => None,
        }
    }

    /// Whether clients only waited for another replica to take over, which no replication setting avoids.
    fn is_one_election(&self, outage: Millis) -> bool {
        let RunOutcome { went_offline, without_leader, .. } = self.outcome;
        let after_backoff = outage.saturating_sub(OUTAGE_MS).max(without_leader);
        outage < LONG_OUTAGE_MS
            && !went_offline
            && without_leader >= OUTAGE_MS
            && !times_differ(after_backoff, without_leader)
    }

    pub(super) fn slowed(&self) -> Option<SlowedWrites> {
        Some(self.outcome.bytes?.slowed.unwrap_or_default())
    }

    fn bytes(&self) -> ByteOutcome {
        self.outcome.bytes.unwrap_or_default()
    }

    fn group_bytes(&self) -> GroupBytes {
        self.outcome.group_bytes.unwrap_or_default()
    }

    /// An amount in the unit of the traffic, unless these records have no size.
    fn sized(&self, records: u64, bytes: u64) -> Option<Value> {
        match self.outcome.bytes {
            Some(ByteOutcome { record_size: None, .. }) if records == 0 => Bytes.of(bytes),
            Some(outcome) => Some(outcome.amount(records, bytes).into()),
            None => Records.of(records),
        }
    }

    fn of_groups(&self, value: Option<Value>) -> Option<Value> {
        value.filter(|value| self.outcome.lag.is_some() || value.number > 0)
    }
}
