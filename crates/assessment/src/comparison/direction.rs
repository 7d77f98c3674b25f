//! The rules by which one run is worse than another in a measure.

use std::cmp::Ordering;

use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_scenario::outcome::{BlockedBy, LostLogs};

use super::{NotComparable, Risk, Tolerance, Weight};
use crate::assessment::{
    Assessment, Ending, LONG_OUTAGE_MS, Measure, OUTAGE_MS, Undecided, Unit, WaitsFor, times_differ,
};

/// Mean waits that differ by less are the same: a few round trips take as long.
const MEAN_WAIT_SMALL_MS: Millis = 100;
/// Mean waits that differ by so much are different, however long they are.
const MEAN_WAIT_LARGE_MS: Millis = 60_000;

/// The claim that one run is worse than another. No rule here knows which of them came first.
#[derive(Clone, Copy)]
pub(super) struct Direction<'a> {
    pub(super) better: &'a Assessment,
    pub(super) worse: &'a Assessment,
    pub(super) tolerance: Tolerance,
}

impl Direction<'_> {
    pub(super) fn reversed(self) -> Self {
        Direction { better: self.worse, worse: self.better, ..self }
    }

    pub(super) fn not_comparable(self) -> Option<NotComparable> {
        let is_incomplete = |run: &Assessment| {
            matches!(run.undecided(), Some(Undecided::EndedEarly | Undecided::StepsSkipped))
        };
        if !self.better.faults.are_like(self.worse.faults) {
            Some(NotComparable::OtherFaults)
        } else if is_incomplete(self.better) || is_incomplete(self.worse) {
            Some(NotComparable::Incomplete)
        } else {
            self.takes_other_course().then_some(NotComparable::OtherCourse)
        }
    }

    fn takes_other_course(self) -> bool {
        let Direction { better, worse, .. } = self;
        let (few, many) = (better.setup.topic, worse.setup.topic);
        let has_fewer_spares =
            few.rf.saturating_sub(few.min_isr) < many.rf.saturating_sub(many.min_isr);
        let stops_less = self.holds_for(Measure::WithoutWrites)
            || self.holds_for(Measure::StoppedPartitions)
                && self.weight(Measure::StoppedPartitions) == Weight::Counts;
        let loses_less =
            self.holds_for(Measure::Lost) && self.weight(Measure::Lost) == Weight::Counts;
        !(better.is_live || worse.is_live)
            && better.setup.others == worse.setup.others
            && (few.rf != many.rf
                || better.faults.duration.abs_diff(worse.faults.duration) >= OUTAGE_MS)
            && (has_fewer_spares && stops_less
                || few.rf < many.rf && few.min_isr == many.min_isr && loses_less)
    }

    /// Whether the measure is noticeably higher in the worse run.
    pub(super) fn holds_for(self, measure: Measure) -> bool {
        let Direction { better, worse, tolerance } = self;
        let Some((low, high)) = measure.of(better).zip(measure.of(worse)) else {
            return worse.harm(measure).is_some() && measure != Measure::AckTime;
        };
        if !self.is_measured_alike(measure) {
            return false;
        }
        if let Some(order) = self.by_repairs(measure) {
            return order.is_gt();
        }
        let is_noticeable = match (measure, high.unit) {
            // A script without traffic repairs at once, so even a short wait stands for one of any length.
            (Measure::WithoutLeader, _) if self.waits_for_a_broker() => true,
            (_, Unit::Records | Unit::Bytes | Unit::Rate) if tolerance == Tolerance::Quarter => {
                high.differs_by_a_quarter(low)
            }
            (Measure::MeanWait, _) => {
                let gap = high.number.abs_diff(low.number);
                gap >= MEAN_WAIT_LARGE_MS
                    || gap >= MEAN_WAIT_SMALL_MS && high.differs_by_a_quarter(low)
            }
            (Measure::WithFewerCopies | Measure::LongestWait, _) => {
                high.differs_by_a_quarter(low) && high.differs_from(low)
            }
            _ => high.differs_from(low),
        };
        self.extent(measure)
            .then(if is_noticeable {
                high.magnitude().cmp(&low.magnitude())
            } else {
                Ordering::Equal
            })
            .is_gt()
    }

    /// The order of two outages of which one has waited for a repair. The script has chosen the length of that wait.
    fn by_repairs(self, measure: Measure) -> Option<Ordering> {
        let [worse, better] = [self.worse.outages(measure)?, self.better.outages(measure)?];
        let order =
            |own, other| if times_differ(own, other) { own.cmp(&other) } else { Ordering::Equal };
        match (worse.ending, better.ending) {
            _ if worse.waits_for.or(better.waits_for).is_some() => None,
            (
                Ending::Repaired { waited, recovery, .. },
                Ending::Repaired { waited: other_wait, recovery: other_recovery, .. },
            ) => {
                // Under one script, a longer wait has begun at an earlier fault, or has needed a later repair.
                let is_long = recovery.max(other_recovery) >= LONG_OUTAGE_MS;
                let by_recovery =
                    if is_long { order(recovery, other_recovery) } else { Ordering::Equal };
                Some(by_recovery.then(order(waited, other_wait)))
            }
            // The time until such a repair is only a lower bound.
            (Ending::ByItself, Ending::WithRepair) => Some(Ordering::Equal),
            (Ending::Repaired { .. }, Ending::ByItself) => Some(Ordering::Greater),
            (Ending::ByItself, Ending::Repaired { .. }) => Some(Ordering::Less),
            _ => None,
        }
    }

    /// The loss of a whole log, or an outage that has not ended, is worse than any number.
    fn extent(self, measure: Measure) -> Ordering {
        let has_not_ended =
            |run: &Assessment| run.outages(measure).map(|outages| outages.waits_for.is_some());
        match measure {
            Measure::Lost => self.worse.lost_logs.cmp(&self.better.lost_logs),
            _ => has_not_ended(self.worse).cmp(&has_not_ended(self.better)),
        }
    }

    /// Whether the two values of a measure describe the same thing.
    fn is_measured_alike(self, measure: Measure) -> bool {
        let Direction { better, worse, .. } = self;
        let both = |holds: &dyn Fn(&Assessment) -> bool| holds(better) && holds(worse);
        let awaits_acks =
            |run: &Assessment| run.outcome.blocked.is_some_and(|it| it.cause == BlockedBy::Ack);
        match measure {
            Measure::MetadataLost | Measure::Storage => true,
            // The loss of the metadata ends a run, and cuts its other numbers short.
            _ if !both(&|run| !run.loses_metadata()) => false,
            // An application that falls behind for its acks has only written less.
            Measure::Lost
            | Measure::Rejected
            | Measure::Unknown
            | Measure::Expired
            | Measure::SendTimeouts
            | Measure::WriteRateDrop
                if awaits_acks(better)
                    && !awaits_acks(worse)
                    && better.setup.acks == worse.setup.acks =>
            {
                false
            }
            // Everything is the same loss, however many records had been written.
            Measure::Lost => !both(&|run| run.lost_logs == LostLogs::All),
            // Under overload, these grow for as long as the runs are played.
            Measure::WithoutWrites | Measure::Rejected | Measure::Unknown => !both(&|run| {
                run.writes.waits_for.is_some_and(WaitsFor::is_overload)
                    && run.harm(measure).is_some()
            }),
            // Consumers get no new records while none can be written either.
            Measure::WithoutReads => {
                let (shorter, longer) = (better.without_new_records(), worse.without_new_records());
                shorter < longer && times_differ(shorter, longer)
                    || better.waits_for().is_none() && worse.reads.waits_for.is_some()
            }
            // A record that waits for its ack reaches consumers no sooner.
            Measure::ReadDelay => both(&|run| run.read_delay.is_some()),
            // A write that fails in `send()` is not sent either.
            Measure::NeverSent => {
                let failed = |run: &Assessment| run.number(Measure::SendTimeouts);
                better.number(measure) > 0 || failed(better) <= failed(worse)
            }
            Measure::OneSided => !self.is_lucky_timing(),
            Measure::LongestWait => worse.wait_adds_to_outages() && self.are_waits_comparable(),
            Measure::MeanWait => {
                let outages = better.without_new_records().abs_diff(worse.without_new_records());
                better.number(measure).abs_diff(worse.number(measure)) > outages
                    && self.are_waits_comparable()
                    && !self.holds_for(Measure::AckTime)
            }
            Measure::Rebalancing => {
                self.holds_for(Measure::LongestWait)
                    || self.holds_for(Measure::MeanWait)
                    || worse.ends_in_rebalance
                        && !better.ends_in_rebalance
                        && worse.harm(measure).is_some()
            }
            // Weaker settings that lose a record before it is read have only lost it sooner.
            Measure::ConsumedRecordLost => {
                better.outcome.lost == 0 || Risk::all(better, worse).is_empty()
            }
            Measure::StoppedPartitions => both(&|run| run.number(measure) > 0),
            // Lost records need no copy, and fewer replicas are complete sooner without being safer.
            Measure::WithFewerCopies => {
                better.outcome.storage_factor == worse.outcome.storage_factor
                    && both(&|run| {
                        run.outcome.lost == 0
                            && run.outcome.bytes.is_some_and(|bytes| !bytes.ends_with_fewer_copies)
                    })
            }
            Measure::AckTime => {
                // In a script without traffic, the first acknowledged write can be another one in each run.
                let is_other_write = !both(&|run| run.is_live)
                    && better.setup.acks == worse.setup.acks
                    && better.outcome.acknowledged != worse.outcome.acknowledged;
                // The writes of a run with an outage can have waited just as long.
                let may_hide_slow_acks = worse.slow_ack().is_some()
                    && better.slow_ack().is_none()
                    && better.outcome.without_writes >= OUTAGE_MS;
                // One run's slowest acks must not be compared with the other's median or first ack.
                let [fast, slow] = [better.outcome, worse.outcome];
                let is_slower = worse.slow_ack().is_none()
                    || fast.ack_latency_p50 < slow.ack_latency_p50
                    || fast.ack_latency_p99 < slow.ack_latency_p99;
                // A script's write that has waited for a repair was as slow as the script chose.
                let has_waited = !worse.is_live
                    && worse.writes.ending.repair().is_some()
                    && worse.number(measure) >= OUTAGE_MS;
                is_slower && !is_other_write && !may_hide_slow_acks && !has_waited
            }
            _ => true,
        }
    }

    /// Whether only the worse run waits for a broker to return: it has fewer replicas, or keeps the records that the other
    /// run loses in an unclean election.
    fn waits_for_a_broker(self) -> bool {
        let Direction { better, worse, .. } = self;
        let lacks_replica = !worse.is_live
            && worse.outcome.went_offline
            && !better.outcome.went_offline
            && worse.setup.topic.rf < better.setup.topic.rf;
        lacks_replica
            || better.setup.topic.unclean && !worse.setup.topic.unclean && self.loses_more()
    }

    /// Whether the run that is claimed to be better loses more records.
    fn loses_more(self) -> bool {
        self.reversed().holds_for(Measure::Lost)
    }

    /// Whether more records never reach the application in the run that is claimed to be better.
    fn delivers_fewer(self) -> bool {
        self.loses_more() || self.reversed().holds_for(Measure::Unprocessed)
    }

    /// Whether only the run that is claimed to be better has a stopped group, which avoids harm by reading nothing.
    fn stops_a_group(self) -> bool {
        self.reversed().holds_for(Measure::GroupStopped)
    }

    /// Whether a script without traffic may fare better only because weaker settings move its records past its faults.
    fn is_lucky_timing(self) -> bool {
        !self.better.is_live && !Risk::all(self.better, self.worse).is_empty()
    }

    /// Whether shorter waits mean that the application gets its records sooner.
    fn are_waits_comparable(self) -> bool {
        // The waits of a stopped group grow for as long as its script takes.
        let are_both_stopped = [self.better, self.worse]
            .iter()
            .all(|run| !run.is_live && run.harm(Measure::GroupStopped).is_some());
        !(self.delivers_fewer()
            || self.stops_a_group()
            || self.is_lucky_timing()
            || are_both_stopped)
    }

    /// Whether the better run has safer settings, and keeps its records on brokers that it is still waiting for.
    fn avoids_loss_so_far(self) -> bool {
        let Direction { better, worse, .. } = self;
        better.undecided() == Some(Undecided::NoLeader)
            && better.outcome.lost == 0
            && !better.never_writes()
            && Risk::all(better, worse).is_empty()
            && !Risk::all(worse, better).is_empty()
    }

    pub(super) fn weight(self, measure: Measure) -> Weight {
        if self.is_hidden_in_better_run(measure) || self.gains_by_less_work(measure) {
            return Weight::HiddenInOtherRun;
        }
        let excess =
            |measure| self.worse.number(measure).saturating_sub(self.better.number(measure));
        let covering: &[Measure] = match measure {
            Measure::MissingInTarget | Measure::OnlyInTarget | Measure::ConsumedRecordLost => {
                &[Measure::Lost]
            }
            Measure::DuplicatedInTarget => &[Measure::Duplicated],
            Measure::GroupFallsBehind | Measure::MeanWait => &[Measure::LongestWait],
            // The wait for a stopped group is only as long as the rest of the script.
            Measure::LongestWait if self.worse.waits.is_slowest_stopped() => {
                &[Measure::GroupStopped]
            }
            Measure::Rebalancing => &[Measure::LongestWait, Measure::MeanWait],
            Measure::StoppedPartitions if self.reversed().holds_for(Measure::WithoutWrites) => {
                return Weight::CoveredBy(Measure::WithoutWrites);
            }
            Measure::WithoutLeader => &[Measure::WithoutWrites, Measure::WithoutReads],
            // A missing leader stops writes and reads alike.
            Measure::WithoutReads if excess(measure) <= 2 * excess(Measure::WithoutWrites) => {
                &[Measure::WithoutWrites]
            }

            Measure::StoppedPartitions => &[Measure::WithoutWrites],
            _ => &[],
        };
        covering
            .iter()
            .copied()
            .find(|other| self.holds_for(*other))
            .map_or(Weight::Counts, Weight::CoveredBy)
    }

    /// Whether the better run has less to write, or has stopped its writes, and the measure grows with the writes.
    fn gains_by_less_work(self, measure: Measure) -> bool {
        let Direction { better, worse, .. } = self;
        let is_of_readers = matches!(
            measure,
            Measure::GroupFallsBehind
                | Measure::GroupStopped
                | Measure::LongestWait
                | Measure::MeanWait
                | Measure::Reprocessed
                | Measure::MirrorFallsBehind
        );
        let [fewer, more] = [better, worse].map(|run| run.number(Measure::Acknowledged));
        let has_stopped =
            fewer < more - more / 4 && self.reversed().holds_for(Measure::WithoutWrites);
        let is_of_design =
            matches!(measure, Measure::Storage | Measure::MetadataLost | Measure::QuorumLost)
                || matches!(measure, Measure::Lost | Measure::WithoutWrites)
                    && !Risk::all(worse, better).is_empty();
        is_of_readers && has_stopped
            || better.setup.workload < worse.setup.workload && !is_of_design
    }

    fn is_hidden_in_better_run(self, measure: Measure) -> bool {
        let (better, worse) = (&self.better.outcome, &self.worse.outcome);

        match measure {
            Measure::MetadataLost => self.better.undecided().is_some(),
            Measure::WithoutReads
            | Measure::ConsumedRecordLost
            | Measure::Unprocessed
            | Measure::Reprocessed
            | Measure::AbortedProcessed
            | Measure::KeyOrderBroken
            | Measure::DeadLettered
            | Measure::GroupFallsBehind
            | Measure::LostCommits
            | Measure::Rebalancing
                if self.stops_a_group() =>
            {
                true
            }
            // Fewer replicas protect nothing. Without an acknowledged record, they only had none to lose.
            Measure::Lost => {
                self.better.undecided().is_some() && !self.avoids_loss_so_far()
                    || better.acknowledged == 0 && better.storage_factor < worse.storage_factor
            }
            Measure::MissingInTarget | Measure::Diverged | Measure::ConsumedRecordLost
                if !self.holds_for(Measure::Lost) =>
            {
                self.better.undecided().is_some() || self.loses_more()
            }
            // A leader is no gain for clients that wait longer with it.
            Measure::WithoutLeader => self.reversed().holds_for(Measure::WithoutWrites),
            // A record that waits for an outage to end reaches consumers no sooner.
            Measure::ReadDelay => self.reversed().holds_for(Measure::WithoutReads),
            Measure::Unknown
            | Measure::Duplicated
            | Measure::Reprocessed
            | Measure::Unprocessed => self.loses_more(),
            Measure::KeyOrderBroken
            | Measure::DeadLettered
            | Measure::GroupFallsBehind
            | Measure::AbortedProcessed => self.delivers_fewer(),
            // A stopped group that has skipped its records has none left to wait for it.
            Measure::GroupStopped => self.better.waits.has_empty_group && self.delivers_fewer(),
            // A script's single write can outwait a missing leader, while a leader rejects it at once.
            Measure::Rejected
                if !self.better.is_live
                    && better.storage_factor < worse.storage_factor
                    && self.reversed().holds_for(Measure::WithoutLeader) =>
            {
                true
            }
            Measure::Rejected => {
                self.loses_more()
                    && (self.better.setup.acks == Acks::None
                        || better.lost + better.rejected >= worse.lost + worse.rejected)
            }
            _ => false,
        }
    }
}
