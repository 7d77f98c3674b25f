//! The figures of two outcomes that differ enough for an operator to notice, each as `name before → after`.

use std::cmp::Ordering;
use std::fmt::Display;

use highwater_engine::capacity::Amount;
use highwater_phrase::capacity::amount;
use highwater_phrase::outcome::{Finding, duration};
use highwater_phrase::{Label, Lang, tradeoffs};
use highwater_protocol::lag::Millis;
use highwater_scenario::RunOutcome;

/// Times that differ by less count as the same: a backoff or a heartbeat can account for that.
const NOTICEABLE_MS: Millis = 2_000;

/// Whether two counts differ by more than a quarter. A smaller difference follows the length of an outage.
fn differ(a: Amount, b: Amount) -> bool {
    let [a, b] = [a, b].map(|it| match it {
        Amount::Records(count) => count.into(),
        Amount::Bytes(bytes) => bytes,
    });
    4 * a.abs_diff(b) > a.max(b)
}

fn change(name: &str, before: impl Display, after: impl Display) -> String {
    format!("{name} {before} → {after}")
}

/// Which of two runs does more harm.
pub(super) fn compare_loss(a: &RunOutcome, b: &RunOutcome) -> Ordering {
    let lost = if differ(a.amounts().lost, b.amounts().lost) {
        a.amounts().lost.cmp(&b.amounts().lost)
    } else {
        Ordering::Equal
    };
    lost.then(a.diverged.cmp(&b.diverged))
}

/// What the runs lose, whether or not that differs.
pub(super) fn loss(before: &RunOutcome, after: &RunOutcome, lang: Lang) -> Vec<String> {
    let lost = (before.lost > 0 || after.lost > 0).then(|| {
        change(
            Label::OutcomeLost.text(lang),
            amount(before.amounts().lost),
            amount(after.amounts().lost),
        )
    });
    let diverged =
        (before.diverged || after.diverged).then(|| Finding::Diverged(after.diverged).say(lang));
    lost.into_iter().chain(diverged).collect()
}

/// The outages and failed writes that differ.
pub(super) fn availability(before: &RunOutcome, after: &RunOutcome, lang: Lang) -> Vec<String> {
    let times = [
        (
            Label::OutcomeWithoutWrites.text(lang).to_owned(),
            before.without_writes,
            after.without_writes,
        ),
        (tradeoffs::without_reads(lang), before.without_reads, after.without_reads),
    ];
    let times = times.into_iter().filter(|(_, a, b)| a.abs_diff(*b) >= NOTICEABLE_MS);
    let counts = [
        (Label::OutcomeRejected, before.amounts().rejected, after.amounts().rejected),
        (Label::OutcomeUnknown, before.amounts().unknown, after.amounts().unknown),
        (Label::OutcomeDuplicated, before.amounts().duplicated, after.amounts().duplicated),
    ];
    // One write can be in flight when a run ends.
    let counts = counts.into_iter().filter(|(label, a, b)| {
        differ(*a, *b)
            && (*label != Label::OutcomeUnknown || before.unknown.abs_diff(after.unknown) > 1)
    });
    let offline = (before.ends_without_leader != after.ends_without_leader)
        .then(|| Finding::EndsWithoutLeader(after.ends_without_leader).say(lang));
    times
        .map(|(name, a, b)| change(&name, duration(lang, a), duration(lang, b)))
        .chain(counts.map(|(label, a, b)| change(label.text(lang), amount(a), amount(b))))
        .chain(offline)
        .collect()
}
