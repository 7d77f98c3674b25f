//! The outcome of a run in words.

use highwater_phrase::mirror;
use highwater_phrase::outcome::duration;
use highwater_phrase::{Label, Lang, capacity, caption, grouped, result, tradeoffs as words};
use highwater_protocol::lag::Millis;
use highwater_scenario::{Completion, RunOutcome};

#[expect(deprecated, reason = "released at this path")]
pub use crate::compat::{change, changed_settings};

/// The seven figures of an outcome, each with its name.
#[must_use]
pub fn figures(outcome: &RunOutcome, lang: Lang) -> [(Label, String); 7] {
    let amounts = outcome.amounts();
    [
        (Label::OutcomeAcknowledged, capacity::amount(amounts.acknowledged)),
        (Label::OutcomeLost, capacity::amount(amounts.lost)),
        (Label::OutcomeRejected, capacity::amount(amounts.rejected)),
        (Label::OutcomeUnknown, capacity::amount(amounts.unknown)),
        (Label::OutcomeDuplicated, capacity::amount(amounts.duplicated)),
        (Label::OutcomeWithoutWrites, duration(lang, outcome.without_writes)),
        (Label::OutcomeWithoutLeader, duration(lang, outcome.without_leader)),
    ]
}

/// The [`figures`], then the other costs. A run with a consumer group also has the group's figures.
#[doc(hidden)]
#[must_use]
pub fn all_figures(outcome: &RunOutcome, lang: Lang) -> Vec<(String, String)> {
    let count = |records: u32| grouped(records.into());
    let latency = |ms: Option<Millis>| ms.map_or("–".to_owned(), |ms| ack_latency(lang, ms));
    let mut all: Vec<_> =
        figures(outcome, lang).map(|(name, value)| (name.text(lang).to_owned(), value)).into();
    if outcome.aborted_by_timeout > 0 {
        all.insert(2, (result::aborted_by_timeout(lang), count(outcome.aborted_by_timeout)));
    }
    all.extend([
        (words::without_reads(lang), duration(lang, outcome.without_reads)),
        (words::ack_p50(lang), latency(outcome.ack_latency_p50)),
        (words::ack_p99(lang), latency(outcome.ack_latency_p99)),
        (words::storage(lang), format!("{}×", outcome.storage_factor)),
    ]);
    if let Some(bytes) = outcome.bytes {
        all.extend([
            (capacity::fewer_copies(lang), duration(lang, bytes.with_fewer_copies)),
            (capacity::disk_used(lang), capacity::size(bytes.disk_used)),
            (capacity::peak_disk(lang), capacity::size(bytes.peak_disk_used)),
            (capacity::replicated(lang), capacity::size(bytes.replicated)),
        ]);
        all.extend((bytes.replicated_between_racks > 0).then(|| {
            (capacity::between_zones(lang), capacity::size(bytes.replicated_between_racks))
        }));
    }
    if let Some(it) = outcome.mirror {
        all.extend([
            (mirror::figure_missing(lang), count(it.missing)),
            (mirror::figure_lag(lang), count(it.lag)),
            (mirror::figure_duplicated(lang), count(it.duplicated)),
            (mirror::figure_extra(lang), count(it.extra)),
        ]);
    }
    if let Some(lag) = outcome.lag {
        all.extend([
            (words::unprocessed(lang), count(outcome.unprocessed)),
            (words::skipped(lang), count(outcome.skipped)),
            (words::reprocessed(lang), count(outcome.reprocessed)),
            (words::lag(lang), count(lag)),
            (words::rebalancing(lang), duration(lang, outcome.rebalancing)),
        ]);
    }
    all
}

/// A time to acknowledge. Unlike an outage, none at all is given in milliseconds.
#[doc(hidden)]
#[must_use]
pub fn ack_latency(lang: Lang, ms: Millis) -> String {
    if ms == 0 { caption::time(lang, 0) } else { duration(lang, ms) }
}

/// What the figures don't show.
pub fn remarks(outcome: &RunOutcome) -> impl Iterator<Item = Label> {
    let remarks = [
        (outcome.completion == Completion::EndedEarly, Label::RemarkEndedEarly),
        (outcome.completion == Completion::Deviated, Label::RemarkDeviated),
        (outcome.diverged, Label::RemarkDiverged),
        (outcome.lost_commits > 0, Label::RemarkLostCommits),
        (outcome.ends_without_leader, Label::RemarkStaysOffline),
        (outcome.went_offline && !outcome.ends_without_leader, Label::RemarkWentOffline),
    ];
    remarks.into_iter().filter_map(|(applies, label)| applies.then_some(label))
}

/// What stands in the place of an all-clear, if a run without a verdict has not earned one.
#[must_use]
pub fn reservation(outcome: &RunOutcome) -> Option<Label> {
    match outcome.completion {
        _ if outcome.lost > 0 => Some(Label::RecordsInNoLog),
        Completion::EndedEarly => Some(Label::NoVerdictEndedEarly),
        Completion::Deviated => Some(Label::NoVerdictDeviated),
        Completion::Complete => (outcome.ends_without_leader
            || outcome.mirror.is_some_and(|it| it.ends_without_leader))
        .then_some(Label::NoVerdictOffline),
    }
}
