//! What a result says, before it is worded.

use std::cmp::Ordering;

use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_scenario::outcome::LostLogs;

use super::{Effect, OneCopy, RunResult, Side};
use crate::advice::OUTAGE_MS;
use crate::label::slow_ack;

/// What happened to the records.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RecordsResult {
    NothingLost,
    NoneWritten,
    Undecided,
    /// None is lost, but some are harmed in another way.
    OtherHarm,
    Lost(u32),
    /// So many, and not all of them were acknowledged.
    SentLost(u32),
    PartitionLost,
    LogLost,
    /// The whole log, because the last leader was elected with an empty one.
    EmptyLastLeader,
    /// After a failover, the target lacks so many records that the source acknowledged, and has lost none of its own.
    MissingInTarget(u32),
}

/// What happened to the writes.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WritesResult {
    WentOn,
    Slowed(Millis),
    Waited(Millis),
    WaitedForRestart(Millis),
    /// They stopped for so long, and with `acks=0` their results are unknown.
    Paused(Millis),
    Failed(Millis, u32),
    /// The source was down for so long before the failover, and so many failed.
    UntilFailover(Millis, u32),
    /// They pile up, because the followers can't keep up.
    Overloaded,
    NeverResumed,
    NeverWork,
}

impl Side {
    #[must_use]
    pub fn records_result(&self) -> RecordsResult {
        let cell = &self.cell;
        match (cell.lost_logs, cell.outcome.lost) {
            (_, 0) if cell.is_harmed() => RecordsResult::OtherHarm,
            (_, 0) if self.never_writes() => RecordsResult::NoneWritten,
            (_, 0) if cell.is_clear() => RecordsResult::NothingLost,
            (_, 0) => RecordsResult::Undecided,
            (_, count)
                if cell.outcome.has_failed_over()
                    && count == cell.outcome.missing_in_target()
                    && !self.loses_without_ack =>
            {
                RecordsResult::MissingInTarget(count)
            }
            (LostLogs::All, _) if self.elects_empty_leader => RecordsResult::EmptyLastLeader,
            (LostLogs::All, _) => RecordsResult::LogLost,
            (LostLogs::Some, _) => RecordsResult::PartitionLost,
            (LostLogs::None, count) if self.loses_without_ack => RecordsResult::SentLost(count),
            (LostLogs::None, count) => RecordsResult::Lost(count),
        }
    }

    #[must_use]
    pub fn writes_result(&self) -> WritesResult {
        let (cell, time) = (&self.cell, self.cell.outcome.without_writes);
        if self.never_writes() {
            WritesResult::NeverWork
        } else if self.is_overloaded {
            WritesResult::Overloaded
        } else if cell.ends_stopped || self.ends_at_silent_broker {
            WritesResult::NeverResumed
        } else if let Some(wait) = self.failover_wait.filter(|it| it.abs_diff(time) < OUTAGE_MS) {
            WritesResult::UntilFailover(wait, cell.failed())
        } else if cell.failed() > 0 {
            WritesResult::Failed(time, cell.failed())
        } else if time < OUTAGE_MS {
            slow_ack(cell).map_or(WritesResult::WentOn, WritesResult::Slowed)
        } else if self.acks == Acks::None {
            WritesResult::Paused(time)
        } else if self.waits_for_restart {
            WritesResult::WaitedForRestart(time)
        } else {
            WritesResult::Waited(time)
        }
    }

    /// For how long new records are accepted and can't be read, if that is noticeable.
    #[must_use]
    pub fn unreadable(&self) -> Option<Millis> {
        Some(self.unreadable).filter(|it| *it >= OUTAGE_MS)
    }

    /// Whether a leader accepts writes alone at any time.
    #[must_use]
    pub fn one_copy(&self) -> Option<OneCopy> {
        self.one_copy
    }
}

impl RunResult {
    /// Whether a script without traffic fares better with fewer spare replicas. It has then waited less before its
    /// repairs, or a fault has hit a broker that holds no replica any more.
    pub(super) fn takes_another_course(&self) -> bool {
        let Some(before) = self.before().filter(|it| !it.cell.is_live) else { return false };
        let [(old, old_rest), (new, new_rest)] =
            [before, &self.now].map(|Side { settings, acks, .. }| {
                let [rf, min] = [settings.replication_factor(), settings.min_insync_replicas()]
                    .map(|it| it.unwrap_or(1));
                (
                    rf.saturating_sub(min),
                    (settings.with_replication_factor(None).with_min_insync_replicas(None), acks),
                )
            });
        let are_faults_alike = before.script_length.abs_diff(self.now.script_length) < OUTAGE_MS
            && before.settings.replication_factor() == self.now.settings.replication_factor();
        let replicas =
            self.now.settings.replication_factor().cmp(&before.settings.replication_factor());
        let worsens_with = |effect: Effect, more: Ordering| {
            more.is_ne() && effect.compare(&self.now, before) == more
        };
        let has_same_minimum =
            before.settings.min_insync_replicas() == self.now.settings.min_insync_replicas();
        old_rest == new_rest
            && !are_faults_alike
            && (worsens_with(Effect::WriteOutage, new.cmp(&old))
                || has_same_minimum && worsens_with(Effect::Loss, replicas))
    }

    /// The gains and the costs of a change; `None` unless there are two complete runs with the same faults.
    #[must_use]
    pub fn effects(&self) -> Option<[Vec<Effect>; 2]> {
        let (before, change) = self.before.as_ref()?;
        let are_comparable = change.has_same_faults()
            && before.is_complete()
            && self.now.is_complete()
            && !self.takes_another_course();
        are_comparable.then(|| Effect::between(before, &self.now))
    }
}
