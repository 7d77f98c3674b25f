//! The names of the settings in which two runs differ.

use std::rc::Rc;

use highwater_engine::mirror::Site;
use highwater_messages::playground::Text;
use highwater_messages::{Label, Lang, mirror, result, step, tiers, tradeoffs as words};
use highwater_protocol::leader::effective_min_isr;
use highwater_protocol::produce::Acks;
use highwater_scenario::model::Scenario;
use highwater_scenario::settings::{Scope, Setting};
use highwater_scenario::{Settings, Setup};

use super::cluster;

/// The settings that differ, by Kafka's names.
#[must_use]
pub fn differing_settings(
    scenario: &Scenario,
    before: &Settings,
    now: &Settings,
    lang: Lang,
) -> String {
    let before = Setup::new(&Rc::new(scenario.clone()), *before);
    long_differences(&before, &before.with(*now), lang)
}

/// The same for two runs, whose clusters can differ too.
#[must_use]
pub fn long_differences(before: &Setup, now: &Setup, lang: Lang) -> String {
    let changed = differing(before, now, |_| false, by_kafka_name, lang);
    if changed.is_empty() {
        Label::TheseSettings.text(lang).to_owned()
    } else {
        step::list(lang, &changed)
    }
}

/// The controls that have several values in a run.
pub(super) type Mixed = Vec<(Setting, Vec<u32>)>;

/// What one setup has and another one does not, in as few words as a heading has room for.
#[must_use]
pub fn short_differences(other: &Setup, own: &Setup, lang: Lang) -> String {
    short_settings((other, &Mixed::new()), (own, &Mixed::new()), lang)
}

/// The same for two runs, whose scripts can change settings.
pub(super) fn short_settings(
    (other, mixed_before): (&Setup, &Mixed),
    (own, mixed): (&Setup, &Mixed),
    lang: Lang,
) -> String {
    let (before, Setup { scenario, settings: now }) = (&other.settings, own);
    let values =
        |mixed: &Mixed, setting| mixed.iter().find(|it| it.0 == setting).map(|it| it.1.clone());
    let also = |setting| {
        before.get(setting).or(now.get(setting)).is_some()
            && values(mixed_before, setting) != values(mixed, setting)
    };
    let are_several = differing(other, own, also, by_kafka_name, lang).len() > 1;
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
            Setting::LinkDelay => format!("{} {text} ms", mirror::delay(lang).to_ascii_lowercase()),
            Setting::RemoteStorage => format!("{} {text}", tiers::title(lang).to_ascii_lowercase()),
            Setting::UncleanElection => format!("{} {text}", words::unclean(lang)),
            _ => format!("{}={text}", setting.row().name),
        }
    };
    let names = differing(other, own, also, name, lang);
    if names.is_empty() { result::unset(lang) } else { names.join(", ") }
}

fn by_kafka_name(setting: Setting, value: u32) -> String {
    format!("{}={}", setting.row().name, setting.row().write(value))
}

fn differing(
    other: &Setup,
    own: &Setup,
    also: impl Fn(Setting) -> bool,
    name: impl Fn(Setting, u32) -> String,
    lang: Lang,
) -> Vec<String> {
    let Setup { scenario: scenario_before, settings: before } = other;
    let Setup { scenario, settings: now } = own;
    let named = |scenario: &Scenario, settings: &Settings| {
        let lag = settings.config(scenario).timings.replica_lag_time_max;
        // The script has an `acks` for each write, so it is named only where it is overridden or a client weakens it.
        let effective = scenario.effective_settings(&settings.in_force(scenario));
        let of_client =
            effective.acks().filter(|it| settings.client().is_some() && *it != Acks::All);
        effective.with_acks(settings.acks().or(of_client)).with_replica_lag_time_max(Some(lag))
    };
    let effective_before = scenario_before.effective_settings(before);
    // Another client or release brings its own timeouts, which need no name of their own.
    let is_implied = |setting: Setting| {
        // So does a group or a mirror that only one run has.
        let is_of_addition = (setting.is_of_group() || setting.row().scope == Scope::Mirror)
            && setting != Setting::Consumers
            && effective_before.get(setting).is_none();
        (setting.is_of_producer() || is_of_addition)
            && before.get(setting).or(now.get(setting)).is_none()
    };
    let (before, now) = (
        named(scenario_before, before),
        named(scenario, now).filter(|setting, _| !is_implied(setting)),
    );
    let kafka = Some(now.kafka(scenario)).filter(|kafka| *kafka != before.kafka(scenario_before));
    // The names of two clusters include their numbers of brokers.
    let names_brokers = !scenario_before.has_cluster_of(scenario);
    let others = now.iter().filter(|(setting, _)| !names_brokers || *setting != Setting::Brokers);
    let others = others.filter(|(setting, value)| {
        !setting.is_of_version() && (before.get(*setting) != Some(*value) || also(*setting))
    });
    let others = others.map(|(setting, value)| name(setting, value));
    let kafka = kafka.map(|it| format!("Kafka {}", it.label()));
    kafka
        .into_iter()
        .chain(cluster::differing(&other.with(before), &own.with(now), lang))
        .chain(others)
        .collect()
}
