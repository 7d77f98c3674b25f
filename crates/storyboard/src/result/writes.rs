//! What the result of a single run says about its writes.

use highwater_assessment::assessment::{
    Ending, Harm, Measure, OUTAGE_MS, ResultLine, Severity, WaitsFor, short_duration,
};
use highwater_assessment::outcome::ack_latency;
use highwater_messages::metadata;
use highwater_messages::{Lang, assessment, capacity, mirror, result as words};
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;

use super::Side;

/// What happened to the writes. A time is the sum of the outages, unless the variant says otherwise.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WritesResult {
    WentOn,
    /// They never stopped, and an ack took so long.
    Slowed(Millis),
    Waited(Millis),
    /// They stopped until the script made a repair.
    WaitedForRepair(Millis),
    /// None was under way while the topic could not take one.
    NotAttempted,
    /// They queued up, so that some waited this long, which is longer than the outages.
    WaitsGrew(Millis),
    /// They stopped, and with `acks=0` their results are unknown.
    Paused(Millis),
    /// Some failed, or have an unknown result.
    Stopped(Millis),
    /// The source was down for so long before the failover.
    UntilFailover(Millis),
    /// The run ends during the outage.
    StillStopped(WaitsFor),
    NeverWork,
    /// The run has ended with the loss of the cluster metadata.
    NotSimulated,
}

impl Side {
    #[must_use]
    pub fn writes_result(&self) -> WritesResult {
        let (run, time) = (&self.assessment, self.assessment.outcome.without_writes);
        if run.loses_metadata() {
            WritesResult::NotSimulated
        } else if run.never_writes() {
            WritesResult::NeverWork
        } else if run.is_producer_idle && (time >= OUTAGE_MS || run.writes.waits_for.is_some()) {
            WritesResult::NotAttempted
        } else if let Some(waits_for) = run.writes.waits_for {
            WritesResult::StillStopped(waits_for)
        } else if let Some(wait) = self.failover_wait.filter(|wait| wait.abs_diff(time) < OUTAGE_MS)
        {
            WritesResult::UntilFailover(wait)
        } else if run.outcome.rejected + run.timed_out > 0
            || time >= OUTAGE_MS && run.number(Measure::NeverSent) > 0 && run.slow_ack().is_none()
        {
            WritesResult::Stopped(time)
        } else if time < OUTAGE_MS {
            run.slow_ack().map_or(WritesResult::WentOn, WritesResult::Slowed)
        } else if run.setup.acks == Acks::None {
            WritesResult::Paused(time)
        } else if let Some(wait) = run.slow_ack() {
            WritesResult::WaitsGrew(wait)
        } else if run.writes.ending.repair().is_some() {
            WritesResult::WaitedForRepair(time)
        } else {
            WritesResult::Waited(time)
        }
    }

    /// The harm to the service that [`Side::writes_result`] and the further lines of a result do not describe.
    pub fn further_harms(&self) -> impl Iterator<Item = Measure> {
        let run = &self.assessment;
        run.harms(Harm::Service).filter(|harm| match harm {
            Measure::WithoutWrites | Measure::AckTime | Measure::EndsWithFewerCopies => false,
            Measure::WithoutReads | Measure::LongestWait | Measure::GroupFallsBehind => {
                !run.repeats_another(*harm)
            }
            Measure::Reprocessed | Measure::DuplicatedInTarget => !run.outcome.has_failed_over(),
            _ => true,
        })
    }

    pub(super) fn writes_line(&self, lang: Lang) -> ResultLine {
        let (run, time) = (&self.assessment, |ms| short_duration(lang, ms));
        let extent = run.writes.extent(&time(run.outcome.without_writes), lang);
        let needs_extent = run.writes.count > 1 || run.writes.ending.repair().is_some();
        let text = match self.writes_result() {
            WritesResult::NotSimulated => metadata::not_simulated(lang),
            WritesResult::WentOn => assessment::writes_go_on(lang),
            WritesResult::Slowed(_) if run.setup.acks == Acks::None => {
                run.describe(Measure::AckTime, lang)
            }
            WritesResult::Slowed(ms) => words::slowed(lang, ack_latency(lang, ms)),
            WritesResult::NotAttempted => assessment::unavailable(lang, extent),
            WritesResult::Waited(ms) if !needs_extent => match run.writes.ending {
                Ending::ByItself => words::waited_for_recovery(lang, time(ms)),
                _ => words::waited(lang, time(ms)),
            },
            WritesResult::WaitsGrew(ms) => assessment::waits_grow(lang, time(ms)),
            WritesResult::Paused(ms) if !needs_extent => words::paused(lang, time(ms)),
            WritesResult::UntilFailover(..OUTAGE_MS) => mirror::until_failover(lang),
            WritesResult::UntilFailover(ms) => mirror::until_failover_after(lang, time(ms)),
            WritesResult::StillStopped(WaitsFor::LowerWriteRate) => capacity::writes_pile_up(lang),
            WritesResult::StillStopped(WaitsFor::FasterLeader) => {
                capacity::writes_pile_up_at_leader(lang)
            }
            WritesResult::Stopped(0) => String::new(),
            WritesResult::Waited(_)
            | WritesResult::WaitedForRepair(_)
            | WritesResult::Paused(_)
            | WritesResult::Stopped(_)
            | WritesResult::StillStopped(_) => assessment::writes_stop(lang, extent),
            WritesResult::NeverWork => words::never_work(lang),
        };
        let text = if run.outcome.without_writes >= OUTAGE_MS {
            run.with_partitioning(text, lang)
        } else {
            text
        };
        let harms = self
            .further_harms()
            .map(|harm| run.describe(harm, lang))
            .chain(run.describe_second_group(lang));
        let clauses = [text].into_iter().filter(|text| !text.is_empty()).chain(harms);
        let severity = if run.harms(Harm::Service).next().is_some() {
            Severity::Outage
        } else if run.loses_metadata() {
            Severity::Unknown
        } else {
            Severity::Good
        };
        ResultLine::of_clauses(severity, &assessment::join(lang, clauses), lang == Lang::Ko)
    }
}
