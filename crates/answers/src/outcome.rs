//! The outcome of a run in words: by itself, and against the run before a setting was changed.

use highwater_phrase::outcome::{Finding, Relation, comparison, duration};
use highwater_phrase::{Label, Lang, grouped, step};
use highwater_protocol::control::UncleanElection;
use highwater_protocol::lag::Millis;
use highwater_scenario::{Completion, Overrides, RunOutcome, Scenario};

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
pub fn change(
    scenario: &Scenario,
    (old_settings, before): (&Overrides, &RunOutcome),
    (new_settings, now): (&Overrides, &RunOutcome),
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
    let (relation, others) = if now.completion == Completion::EndedEarly {
        (Relation::Unknown, Vec::new())
    } else if before.lost > 0 && loss == Finding::NothingLost && !worse.is_empty() {
        (Relation::TradeOff, worse)
    } else {
        let is_same = (before.lost, before.completion) == (now.lost, now.completion);
        (if is_same { Relation::Same } else { Relation::Different }, [worse, better].concat())
    };
    let settings = changed_settings(scenario, old_settings, new_settings, lang);
    let sentence = comparison(lang, &settings, relation, loss, &others);
    match now.completion {
        Completion::Deviated => format!("{sentence} {}", Label::OutcomeDeviated.text(lang)),
        _ => sentence,
    }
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
    // Times follow from the findings above, and are told where those are silent.
    if worse.is_empty() && better.is_empty() {
        let differ = |(now, before): &(Millis, Millis)| now.abs_diff(*before) >= NOTICEABLE_MS;
        let writes = Some((now.without_writes, before.without_writes)).filter(differ);
        let leader = Some((now.without_leader, before.without_leader)).filter(differ);
        if let Some((now, before)) = writes.or(leader) {
            let list = if now > before { &mut worse } else { &mut better };
            list.push(match writes {
                Some(_) => Finding::WithoutWrites { now, before },
                None => Finding::WithoutLeader { now, before },
            });
        }
    }
    (worse, better)
}

/// The settings that differ, by Kafka's names.
#[must_use]
pub fn changed_settings(
    scenario: &Scenario,
    before: &Overrides,
    now: &Overrides,
    lang: Lang,
) -> String {
    let named = |overrides: &Overrides| {
        let config = overrides.config(scenario);
        let settings = scenario.settings(&overrides.in_force(scenario));
        let unclean = settings.unclean == Some(UncleanElection::Enabled);
        [
            Some(format!("Kafka {}", config.generation.releases())),
            overrides.brokers.map(|count| format!("brokers={count}")),
            settings.replication_factor.map(|count| format!("replication.factor={count}")),
            settings.min_insync_replicas.map(|count| format!("min.insync.replicas={count}")),
            Some(format!("unclean.leader.election.enable={unclean}")),
            overrides.acks.map(|acks| format!("acks={}", acks.name())),
            Some(format!("replica.lag.time.max.ms={}", config.timings.replica_lag_time_max)),
        ]
    };
    let pairs = named(now).into_iter().zip(named(before));
    let changed: Vec<String> =
        pairs.filter(|(now, before)| now != before).filter_map(|(now, _)| now).collect();
    if changed.is_empty() {
        Label::TheseSettings.text(lang).to_owned()
    } else {
        step::list(lang, &changed)
    }
}
