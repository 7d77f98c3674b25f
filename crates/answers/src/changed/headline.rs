//! The headline of a comparison: what was lost, and what it cost.

use highwater_engine::capacity::Amount;
use highwater_engine::mirror::Site;
use highwater_phrase::outcome::{Finding, Relation, comparison, duration};
use highwater_phrase::playground::Text;
use highwater_phrase::{Label, Lang, releases, result, step, tradeoffs as words};
use highwater_phrase::{mirror, tiers};
use highwater_protocol::lag::Millis;
use highwater_protocol::leader::effective_min_isr;
use highwater_protocol::produce::Acks;
use highwater_scenario::model::Scenario;
use highwater_scenario::settings::Setting;
use highwater_scenario::{Completion, RunOutcome, Settings};

use crate::outcome::ack_latency;

/// Times that differ by less are the same to a reader.
const NOTICEABLE_MS: Millis = 1_000;

/// One sentence on what a change of settings did.
pub(crate) fn headline(
    scenario: &Scenario,
    (old_settings, before): (&Settings, &RunOutcome),
    (new_settings, now): (&Settings, &RunOutcome),
    lang: Lang,
) -> String {
    let has_no_acks = has_no_acks(scenario, new_settings);
    let loss = loss(scenario, new_settings, now);
    let (worse, mut better) = findings(before, now);
    better.retain(|it| !(has_no_acks && matches!(it, Finding::Unknown(_))));
    let costs = changed_costs(before, now, lang);
    let (relation, others) = if now.completion == Completion::EndedEarly {
        (Relation::Unknown, Vec::new())
    } else if before.lost > 0 && loss == Finding::NothingLost && !worse.is_empty() {
        (Relation::TradeOff, worse)
    } else {
        let is_same = (before.amounts().lost, before.completion)
            == (now.amounts().lost, now.completion)
            && costs.is_empty();
        (if is_same { Relation::Same } else { Relation::Different }, [worse, better].concat())
    };
    let settings = differing_settings(scenario, old_settings, new_settings, lang);
    let mut findings = [&[loss][..], &others].concat();
    // Where nothing was lost before either, a longer outage is the news.
    let has_longer_outage =
        matches!(others[..], [Finding::WithoutWrites { now, before }, ..] if now > before);
    if has_longer_outage && relation == Relation::Different && loss == Finding::NothingLost {
        findings.rotate_left(1);
    }
    let mut sentences = vec![comparison(lang, &settings, relation, findings[0], &findings[1..])];
    if now.completion != Completion::EndedEarly {
        let has_weaker_acks =
            new_settings.acks().is_some_and(|acks| acks < old_settings.acks().unwrap_or(Acks::All));
        let has_failed_over =
            now.without_leader >= NOTICEABLE_MS && now.storage_factor > 1 && !now.went_offline;
        if has_weaker_acks && has_failed_over && loss == Finding::NothingLost {
            sentences.push(releases::weak_acks_were_lucky(lang));
        }
        sentences.extend(costs);
    }
    if now.completion == Completion::Deviated {
        sentences.push(Label::OutcomeDeviated.text(lang).to_owned());
    }
    sentences.join(" ")
}

/// The same for a run that met another failure. A loss is still worth knowing, while its absence shows nothing.
pub(super) fn of_other_faults(
    scenario: &Scenario,
    old_settings: &Settings,
    (new_settings, now): (&Settings, &RunOutcome),
    lang: Lang,
) -> String {
    let settings = differing_settings(scenario, old_settings, new_settings, lang);
    if now.lost == 0 {
        return format!("{settings}: {}", result::other_faults(lang));
    }
    let loss = loss(scenario, new_settings, now);
    format!(
        "{} {}",
        comparison(lang, &settings, Relation::Different, loss, &[]),
        result::other_faults(lang)
    )
}

/// With `acks=0` nothing is acknowledged, and no result is known.
fn has_no_acks(scenario: &Scenario, settings: &Settings) -> bool {
    scenario.effective_settings(settings).acks() == Some(Acks::None)
}

pub(super) fn loss(scenario: &Scenario, settings: &Settings, now: &RunOutcome) -> Finding {
    match now.lost {
        0 if now.unprocessed == 0
            && now.aborted_by_timeout == 0
            && !now.diverged
            && now.missing_in_target() == 0
            && now.lost_commits == 0
            && !now.ends_without_leader =>
        {
            Finding::NothingLost
        }
        _ if let Amount::Bytes(bytes) = now.amounts().lost => Finding::BytesLost(bytes),
        lost @ 1.. if has_no_acks(scenario, settings) => Finding::SentLost(lost),
        lost => Finding::Lost(lost),
    }
}

/// A sentence for each cost that has changed and is no [`Finding`].
fn changed_costs(before: &RunOutcome, now: &RunOutcome, lang: Lang) -> Vec<String> {
    let mut costs = Vec::new();
    if now.missing_in_target() > 0 && !now.has_failed_over() {
        costs.push(mirror::status_lacks(lang, mirror::records(lang, now.missing_in_target())));
    }
    let writes = now.without_writes.abs_diff(before.without_writes);
    let reads = now.without_reads.abs_diff(before.without_reads);
    // A longer outage delays writes and reads alike, which needs no sentence of its own.
    if reads >= NOTICEABLE_MS.max(2 * writes) {
        let [now, before] = [now, before].map(|it| duration(lang, it.without_reads));
        costs.push(words::reads_changed(lang, now, before));
    }
    // Acks that waited through an outage are not typical of a setting.
    // With `acks=0` the time is zero, because there is no ack.
    if now.without_writes.max(before.without_writes) < NOTICEABLE_MS
        && let (Some(now), Some(before)) = (now.ack_latency_p50, before.ack_latency_p50)
        && now.min(before) > 0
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
pub(super) fn findings(before: &RunOutcome, now: &RunOutcome) -> (Vec<Finding>, Vec<Finding>) {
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
    note(
        now.aborted_by_timeout > 0,
        before.aborted_by_timeout > 0,
        Finding::Aborted(now.aborted_by_timeout),
    );
    note(
        now.reprocessed > before.reprocessed,
        now.reprocessed < before.reprocessed,
        Finding::Reprocessed(now.reprocessed),
    );
    let (new, old) = (now.amounts(), before.amounts());
    let found = |amount, records: fn(u32) -> Finding, bytes: fn(u64) -> Finding| match amount {
        Amount::Records(count) => records(count),
        Amount::Bytes(size) => bytes(size),
    };
    for (now, before, finding) in [
        (
            new.rejected,
            old.rejected,
            found(new.rejected, Finding::Rejected, Finding::BytesRejected),
        ),
        (new.unknown, old.unknown, found(new.unknown, Finding::Unknown, Finding::BytesUnknown)),
        (
            new.duplicated,
            old.duplicated,
            found(new.duplicated, Finding::Duplicated, Finding::BytesDuplicated),
        ),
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
    // Rejected and unknown writes follow from an outage.
    worse.sort_by_key(|finding| !matches!(finding, Finding::WithoutWrites { .. }));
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
    let changed = differing(scenario, before, now, |_| false, by_kafka_name);
    if changed.is_empty() {
        Label::TheseSettings.text(lang).to_owned()
    } else {
        step::list(lang, &changed)
    }
}

/// The controls that have several values in a run.
pub(super) type Mixed = Vec<(Setting, Vec<u32>)>;

/// The settings that differ, in as few words as a heading has room for.
pub(super) fn short_settings(
    scenario: &Scenario,
    (before, mixed_before): (&Settings, &Mixed),
    (now, mixed): (&Settings, &Mixed),
    lang: Lang,
) -> String {
    let values =
        |mixed: &Mixed, setting| mixed.iter().find(|it| it.0 == setting).map(|it| it.1.clone());
    let also = |setting| {
        before.get(setting).or(now.get(setting)).is_some()
            && values(mixed_before, setting) != values(mixed, setting)
    };
    let are_several = differing(scenario, before, now, also, by_kafka_name).len() > 1;
    let replicas = scenario.effective_settings(now).replication_factor().unwrap_or(u8::MAX);
    let name = |setting: Setting, value: u32| {
        let write = |value: u32| match setting {
            Setting::TargetUncleanElection
            | Setting::SyncGroupOffsets
            | Setting::RemoteStorage
            | Setting::UncleanElection => {
                (if value == 0 { Text::Off } else { Text::On }).text(lang).to_owned()
            }
            _ => setting.row().write(value),
        };
        let all = values(mixed, setting).unwrap_or(vec![value]);
        let text = Vec::from_iter(all.into_iter().map(write)).join("/");
        let is_capped = || {
            effective_min_isr(value as usize, replicas.into(), now.kafka(scenario)) < value as usize
        };
        match setting {
            Setting::ReplicationFactor if are_several => format!("RF {text}"),
            Setting::MinInsyncReplicas if are_several => format!("min ISR {text}"),
            Setting::MinInsyncReplicas if is_capped() => {
                result::capped_minimum(lang, text, replicas)
            }
            Setting::TargetReplicationFactor => {
                format!("{} RF {text}", mirror::site(lang, Site::Target))
            }
            Setting::TargetMinInsyncReplicas => {
                format!("{} min ISR {text}", mirror::site(lang, Site::Target))
            }
            Setting::TargetUncleanElection => {
                format!("{} {} {text}", mirror::site(lang, Site::Target), words::unclean(lang))
            }
            Setting::SyncGroupOffsets => format!("{} {text}", mirror::offset_sync(lang)),
            Setting::LinkDelay => format!("{} {text} ms", mirror::delay(lang).to_lowercase()),
            Setting::RemoteStorage => format!("{} {text}", tiers::title(lang).to_lowercase()),
            Setting::UncleanElection => format!("{} {text}", words::unclean(lang)),
            _ => format!("{}={text}", setting.row().name),
        }
    };
    let names = differing(scenario, before, now, also, name);
    if names.is_empty() { result::unset(lang) } else { names.join(", ") }
}

fn by_kafka_name(setting: Setting, value: u32) -> String {
    format!("{}={}", setting.row().name, setting.row().write(value))
}

fn differing(
    scenario: &Scenario,
    before: &Settings,
    now: &Settings,
    also: impl Fn(Setting) -> bool,
    name: impl Fn(Setting, u32) -> String,
) -> Vec<String> {
    let named = |settings: &Settings| {
        let lag = settings.config(scenario).timings.replica_lag_time_max;
        // The script has an `acks` for each write, so it is named only where it is overridden or a client weakens it.
        let effective = scenario.effective_settings(&settings.in_force(scenario));
        let of_client =
            effective.acks().filter(|it| settings.client().is_some() && *it != Acks::All);
        effective.with_acks(settings.acks().or(of_client)).with_replica_lag_time_max(Some(lag))
    };
    let (before, now) = (named(before), named(now));
    let kafka = Some(now.kafka(scenario)).filter(|kafka| *kafka != before.kafka(scenario));
    let others = now.iter().filter(|(setting, value)| {
        !setting.is_of_version() && (before.get(*setting) != Some(*value) || also(*setting))
    });
    let others = others.map(|(setting, value)| name(setting, value));
    kafka.map(|it| format!("Kafka {}", it.label())).into_iter().chain(others).collect()
}
