//! The few words and the colour with which a table shows one run.

use highwater_phrase::mirror;
use std::cmp::Ordering;

use highwater_answers::outcome::ack_latency;
use highwater_engine::capacity::Amount;
use highwater_phrase::outcome::duration;
use highwater_phrase::playground::{Text, lost};
use highwater_phrase::{Lang, capacity, menus, result, tradeoffs as words};
use highwater_protocol::lag::Millis;
use highwater_scenario::Completion;
use highwater_scenario::failures::FailureClass;
use highwater_scenario::outcome::LostLogs;

use crate::advice::OUTAGE_MS;
use crate::grid::Cell;

/// Clearly more than one failover takes.
pub(crate) const LONG_OUTAGE_MS: Millis = 20_000;
/// Outages that differ by less are the same: a producer's backoff alone can differ by a second.
const DIFFERENT_MS: Millis = 2_000;
/// A median time to acknowledge that no healthy cluster has.
const SLOW_ACK_MS: Millis = 250;

/// How bad a result is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Severity {
    /// Nothing was lost, and writes went on. In the table of failures they may wait for one election.
    Good,
    /// Writes stopped, failed or were slow.
    Outage,
    /// Writes stopped for long, or did not resume.
    LongOutage,
    /// Records were lost.
    Loss,
    /// The run does not show that nothing is lost.
    Unknown,
}

/// What a cell says.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct CellLabel {
    /// Its colour.
    pub severity: Severity,
    /// The worst that happened.
    pub headline: String,
    /// What else sets it apart from the cell beside it.
    pub details: Vec<String>,
}

impl CellLabel {
    /// The label of a cell that stands alone.
    #[must_use]
    pub fn of(cell: &Cell, lang: Lang) -> CellLabel {
        let outcome = &cell.outcome;
        let time = short_duration(lang, outcome.without_writes);
        let has_outage = outcome.without_writes >= OUTAGE_MS;
        let mut details = Vec::new();
        let (severity, mut headline) = match outcome.lost {
            1.. => (Severity::Loss, loss(cell, lang)),
            _ if outcome.missing_in_target() > 0 => {
                (Severity::Loss, mirror::missing(lang, outcome.missing_in_target()))
            }
            _ if let Some(it) = outcome.mirror.filter(|it| it.extra > 0) => {
                (Severity::Loss, mirror::extra(lang, it.extra))
            }
            _ if outcome.diverged || outcome.mirror.is_some_and(|it| it.diverged) => {
                (Severity::Loss, menus::harm_diverged(lang))
            }
            _ if outcome.aborted_by_timeout > 0 => {
                (Severity::Loss, result::aborted(lang, outcome.aborted_by_timeout))
            }
            _ if outcome.has_failed_over() && outcome.skipped > 0 => {
                (Severity::Loss, mirror::skipped(lang, outcome.skipped))
            }
            _ if cell.unprocessed() > 0 => {
                (Severity::Loss, menus::harm_skipped(lang, cell.unprocessed()))
            }
            _ if cell.is_harmed() => (Severity::Loss, menus::harm_commits(lang)),
            _ if outcome.completion == Completion::EndedEarly => (Severity::Unknown, "?".into()),
            _ if outcome.ends_without_leader => {
                (Severity::LongOutage, Text::Offline.text(lang).into())
            }
            _ if cell.ends_stopped => (Severity::LongOutage, Text::Stopped.text(lang).into()),
            _ if cell.is_partial && !has_outage => (Severity::Unknown, words::not_applicable(lang)),
            _ if !cell.is_clear() => (Severity::Unknown, time),
            _ if outcome.without_writes >= LONG_OUTAGE_MS => (Severity::LongOutage, time),
            _ if has_outage || outcome.rejected > 0 => (Severity::Outage, time),
            _ if let Some(latency) = slow_ack(cell) => {
                details.push(words::slow_acks(lang));
                (Severity::Outage, ack_latency(lang, latency))
            }
            _ if outcome.reprocessed > 0 => {
                (Severity::Outage, menus::harm_repeated(lang, outcome.reprocessed))
            }
            _ if outcome.rebalancing >= LONG_OUTAGE_MS => {
                details.push(words::rebalancing(lang));
                (Severity::Outage, short_duration(lang, outcome.rebalancing))
            }
            _ => (Severity::Good, time),
        };
        if outcome.lost_commits > 0 && !cell.is_harmed() {
            details.push(menus::harm_commits(lang));
        }
        if cell.is_partial {
            headline.push('*');
        }
        CellLabel { severity, headline, details }
    }

    /// The harm that consumers do in all these runs alike, if no record is lost in any.
    #[must_use]
    pub fn common_harm(cells: &[Cell], lang: Lang) -> Option<String> {
        let harm = |cell: &Cell| (cell.outcome.lost, cell.unprocessed(), cell.outcome.reprocessed);
        let first = cells.first().filter(|it| matches!(harm(it), (0, 1.., _) | (0, _, 1..)))?;
        let text = match harm(first) {
            (_, 0, repeated) => menus::harm_repeated(lang, repeated),
            (_, unprocessed, _) => menus::harm_skipped(lang, unprocessed),
        };
        cells.iter().all(|it| harm(it) == harm(first)).then_some(text)
    }

    /// The label of a cell beside the same failure under other settings. Where only one of them loses records, each shows
    /// both its loss and its outage.
    #[must_use]
    pub fn beside(cell: &Cell, other: &Cell, lang: Lang) -> CellLabel {
        let (own, theirs) = (&cell.outcome, &other.outcome);
        let mut label = CellLabel::of(cell, lang);
        if cell.is_clear() && !cell.ends_stopped && own.without_writes >= OUTAGE_MS {
            let time = short_duration(lang, own.without_writes);
            label.headline =
                if cell.failed() > 0 { words::stops(lang, time) } else { words::waits(lang, time) };
            if waits_for_election_only(cell) {
                label.severity = Severity::Good;
            }
        }
        if own.lost == 0 && theirs.lost > 0 && cell.is_clear() {
            label.details.push(lost(lang, 0));
        }
        if own.lost > 0 && (theirs.lost == 0 || differs(own.without_writes, theirs.without_writes))
        {
            label.details.push(short_duration(lang, own.without_writes));
        }
        if reads_compared(cell, other).is_ne() {
            label.details.push(words::reads_stop(lang, short_duration(lang, own.without_reads)));
        }
        if own.rejected > 0 {
            label.details.push(capacity::rejected(lang, own.amounts().rejected));
        }
        if cell.timed_out > 0 {
            label.details.push(capacity::unknown(
                lang,
                Amount::of(cell.timed_out, own.bytes.map_or(0, |it| it.timed_out)),
            ));
        }
        if own.duplicated > 0 {
            label.details.push(capacity::duplicated(lang, own.amounts().duplicated));
        }
        match own.bytes.filter(|_| own.lost == 0) {
            Some(it) if it.ends_with_fewer_copies => {
                label.details.push(capacity::stays_short(lang));
                if label.severity == Severity::Good {
                    label.severity = Severity::Outage;
                }
            }
            Some(it) if it.with_fewer_copies >= capacity::LONG_MS + own.without_writes => label
                .details
                .push(capacity::short_for(lang, short_duration(lang, it.with_fewer_copies))),
            _ => {}
        }
        if cell.spares_replicas && label.severity == Severity::Good {
            label.details.push(words::no_replica_hit(lang));
        }
        label
    }
}

/// `3 lost`, or `everything lost`.
pub(crate) fn loss(cell: &Cell, lang: Lang) -> String {
    match cell.lost_logs {
        LostLogs::None => capacity::lost(lang, cell.outcome.amounts().lost),
        LostLogs::Some => words::partition_lost(lang),
        LostLogs::All => words::everything_lost(lang),
    }
}

/// Whether another replica took over, and the producer's retries hid the outage from the application.
fn waits_for_election_only(cell: &Cell) -> bool {
    let outcome = &cell.outcome;
    outcome.without_writes < LONG_OUTAGE_MS
        && !outcome.went_offline
        && cell.failed() + outcome.duplicated == 0
        && !differs(outcome.without_writes.saturating_sub(OUTAGE_MS), outcome.without_leader)
}

/// Whether two outages are noticeably different.
pub(crate) fn differs(a: Millis, b: Millis) -> bool {
    // Hours are shown to the minute.
    a.abs_diff(b) >= if a.min(b) < capacity::LONG_MS { DIFFERENT_MS } else { 60_000 }
}

/// How the read outages compare, where neither the write outages nor the losses already say so.
pub(crate) fn reads_compared(cell: &Cell, other: &Cell) -> Ordering {
    let (own, theirs) = (&cell.outcome, &other.outcome);
    let order = own.without_reads.cmp(&theirs.without_reads);
    let is_new = differs(own.without_reads, theirs.without_reads)
        && !differs(own.without_writes, theirs.without_writes)
        && order != own.lost.cmp(&theirs.lost);
    if is_new { order } else { Ordering::Equal }
}

/// The median time to acknowledge, if writes were slow although they never stopped. Where only some partitions were
/// slow, which the median hides, it is the 99th percentile.
pub(crate) fn slow_ack(cell: &Cell) -> Option<Millis> {
    let outcome = &cell.outcome;
    let median = outcome.ack_latency_p50.filter(|_| outcome.without_writes < OUTAGE_MS);
    let tail = outcome.ack_latency_p99.filter(|_| cell.is_live && outcome.without_writes == 0);
    median.into_iter().chain(tail).find(|ms| *ms >= SLOW_ACK_MS)
}

/// A duration in whole seconds, or in minutes if it is long.
#[must_use]
pub fn short_duration(lang: Lang, ms: Millis) -> String {
    match ms {
        1..1_000 => format!("<{}", duration(lang, 1_000)),
        _ => duration(lang, (ms + 500) / 1_000 * 1_000),
    }
}

/// The heading of a class of failures.
#[must_use]
pub fn class_title(class: FailureClass, lang: Lang) -> String {
    match class {
        FailureClass::Everyday => words::everyday(lang),
        FailureClass::Disaster => words::disasters(lang),
    }
}
