//! The outcome of a run in words: by itself, and against the run before a setting was changed.

use highwater_phrase::outcome::{Finding, Relation, comparison, duration};
use highwater_phrase::{Label, Lang, caption, grouped, step, tradeoffs as words};
use highwater_protocol::lag::Millis;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::settings::Setting;
use highwater_scenario::{Completion, RunOutcome};

#[expect(deprecated, reason = "released at this path")]
pub use crate::compat::{change, changed_settings};

/// Times that differ by less are the same to a reader.
const NOTICEABLE_MS: Millis = 1_000;

/// The seven figures of an outcome, each with its name.
#[must_use]
pub fn figures(outcome: &RunOutcome, lang: Lang) -> [(Label, String); 7] {
    let count = |records: u32| grouped(records.into());
    [
        (Label::OutcomeAcknowledged, count(outcome.acknowledged)),
        (Label::OutcomeLost, count(outcome.lost)),
        (Label::OutcomeRejected, count(outcome.rejected)),
        (Label::OutcomeUnknown, count(outcome.unknown)),
        (Label::OutcomeDuplicated, count(outcome.duplicated)),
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
    all.extend([
        (words::without_reads(lang), duration(lang, outcome.without_reads)),
        (words::ack_p50(lang), latency(outcome.ack_latency_p50)),
        (words::ack_p99(lang), latency(outcome.ack_latency_p99)),
        (words::storage(lang), format!("{}×", outcome.storage_factor)),
    ]);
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
        Completion::Complete => outcome.ends_without_leader.then_some(Label::NoVerdictOffline),
    }
}

/// One sentence on what a change of settings did.
#[must_use]
#[doc(hidden)]
pub fn change_sentence(
    scenario: &Scenario,
    (old_settings, before): (&Settings, &RunOutcome),
    (new_settings, now): (&Settings, &RunOutcome),
    lang: Lang,
) -> String {
    let loss = match now.lost {
        0 if now.unprocessed == 0
            && !now.diverged
            && now.lost_commits == 0
            && !now.ends_without_leader =>
        {
            Finding::NothingLost
        }
        lost => Finding::Lost(lost),
    };
    let (worse, better) = findings(before, now);
    let costs = changed_costs(before, now, lang);
    let (relation, others) = if now.completion == Completion::EndedEarly {
        (Relation::Unknown, Vec::new())
    } else if before.lost > 0 && loss == Finding::NothingLost && !worse.is_empty() {
        (Relation::TradeOff, worse)
    } else {
        let is_same =
            (before.lost, before.completion) == (now.lost, now.completion) && costs.is_empty();
        (if is_same { Relation::Same } else { Relation::Different }, [worse, better].concat())
    };
    let settings = differing_settings(scenario, old_settings, new_settings, lang);
    let mut sentences = vec![comparison(lang, &settings, relation, loss, &others)];
    if now.completion != Completion::EndedEarly {
        sentences.extend(costs);
    }
    if now.completion == Completion::Deviated {
        sentences.push(Label::OutcomeDeviated.text(lang).to_owned());
    }
    sentences.join(" ")
}

/// A sentence for each cost that has changed and is no [`Finding`].
fn changed_costs(before: &RunOutcome, now: &RunOutcome, lang: Lang) -> Vec<String> {
    let mut costs = Vec::new();
    let writes = now.without_writes.abs_diff(before.without_writes);
    let reads = now.without_reads.abs_diff(before.without_reads);
    // A longer outage delays writes, reads and acks alike, which needs no sentence of its own.
    if reads >= NOTICEABLE_MS.max(2 * writes) {
        let [now, before] = [now, before].map(|it| duration(lang, it.without_reads));
        costs.push(words::reads_changed(lang, now, before));
    }
    if writes < NOTICEABLE_MS
        && let (Some(now), Some(before)) = (now.ack_latency_p50, before.ack_latency_p50)
        && 4 * now.abs_diff(before) > now.max(before)
    {
        let [now, before] = [now, before].map(|ms| ack_latency(lang, ms));
        costs.push(words::latency_changed(lang, now, before));
    }
    if now.storage_factor != before.storage_factor {
        costs.push(words::storage_changed(lang, now.storage_factor, before.storage_factor));
    }
    costs
}

/// What is worse than before or must be said in any case, and what is better.
fn findings(before: &RunOutcome, now: &RunOutcome) -> (Vec<Finding>, Vec<Finding>) {
    let (mut worse, mut better) = (Vec::new(), Vec::new());
    let mut note = |is_worse: bool, is_better: bool, finding| {
        if is_worse {
            worse.push(finding);
        } else if is_better {
            better.push(finding);
        }
    };
    note(now.diverged, before.diverged, Finding::Diverged(now.diverged));
    note(now.lost_commits > 0, before.lost_commits > 0, Finding::LostCommits(now.lost_commits > 0));
    note(now.unprocessed > 0, before.unprocessed > 0, Finding::Unprocessed(now.unprocessed));
    for (now, before, finding) in [
        (now.reprocessed, before.reprocessed, Finding::Reprocessed(now.reprocessed)),
        (now.rejected, before.rejected, Finding::Rejected(now.rejected)),
        (now.unknown, before.unknown, Finding::Unknown(now.unknown)),
        (now.duplicated, before.duplicated, Finding::Duplicated(now.duplicated)),
    ] {
        note(now > before, now < before, finding);
    }
    if now.ends_without_leader || before.ends_without_leader {
        note(now.ends_without_leader, true, Finding::EndsWithoutLeader(now.ends_without_leader));
    } else if now.went_offline != before.went_offline {
        note(now.went_offline, true, Finding::WentOffline(now.went_offline));
    }
    // A setting can avoid a loss by delaying writes, so that time is always told.
    let differ = |(now, before): &(Millis, Millis)| now.abs_diff(*before) >= NOTICEABLE_MS;
    if let Some((now, before)) = Some((now.without_writes, before.without_writes)).filter(differ) {
        note(now > before, true, Finding::WithoutWrites { now, before });
    } else if now.without_reads.abs_diff(before.without_reads) < NOTICEABLE_MS
        && let Some((now, before)) =
            Some((now.without_leader, before.without_leader)).filter(differ)
    {
        note(now > before, true, Finding::WithoutLeader { now, before });
    }
    (worse, better)
}

/// The settings that differ, by Kafka's names.
#[must_use]
#[doc(hidden)]
pub fn differing_settings(
    scenario: &Scenario,
    before: &Settings,
    now: &Settings,
    lang: Lang,
) -> String {
    let named = |settings: &Settings| {
        let lag = settings.config(scenario).timings.replica_lag_time_max;
        // The script has an `acks` for each write, so it is named only where it is overridden.
        scenario
            .effective_settings(&settings.in_force(scenario))
            .with_acks(settings.acks())
            .with_replica_lag_time_max(Some(lag))
    };
    let (before, now) = (named(before), named(now));
    let changed = now.iter().filter(|(setting, value)| before.get(*setting) != Some(*value));
    let changed: Vec<String> = changed
        .map(|(setting, value)| match (setting, now.generation()) {
            (Setting::Generation, Some(generation)) => format!("Kafka {}", generation.releases()),
            _ => format!("{}={}", setting.row().name, setting.row().write(value)),
        })
        .collect();
    if changed.is_empty() {
        Label::TheseSettings.text(lang).to_owned()
    } else {
        step::list(lang, &changed)
    }
}
