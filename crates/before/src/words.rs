//! Chooses the catalogue entries for a change and for input errors. Brokers go by the ids that they have in the reader's cluster.

use highwater_answers::danger::Fault;
use highwater_engine::Stop;
use highwater_kafka_text::{DescriptionError, Wanted};
use highwater_phrase::{Lang, before as text};

use crate::trials::other_minimum;
use crate::{
    Incident, JsonWanted, LostShare, Objection, Place, PlanError, PlanWanted, PlannedChange,
    Precaution, Prospect, Situation, Toll,
};

/// An incident as a noun, without a capital.
pub(crate) fn incident(lang: Lang, situation: &Situation, incident: Incident) -> String {
    let broker = match incident {
        Incident::Nothing => None,
        Incident::Of(fault) => fault.broker(),
        Incident::Returns(broker) | Incident::EmptyDisk(broker) => Some(broker),
    };
    let id = broker.map(|broker| situation.id(broker)).unwrap_or_default();
    match incident {
        Incident::Nothing => text::no_event(lang),
        Incident::Returns(_) => text::first_return(lang, id),
        Incident::EmptyDisk(_) => text::disk_loss(lang, id),
        Incident::Of(Fault::Stop(_, Stop::Clean)) => text::shutdown(lang, id),
        Incident::Of(Fault::Stop(_, Stop::Crash)) => text::crash(lang, id),
        Incident::Of(Fault::Stop(_, Stop::PowerCut)) => text::power_loss(lang, id),
        Incident::Of(Fault::Cut(..) | Fault::Elect(_)) => text::isolation(lang, id),
    }
}

/// The impact of an incident, for a table cell.
pub(crate) fn toll(lang: Lang, toll: Toll) -> String {
    let lost = match toll.lost {
        LostShare::Nothing => None,
        LostShare::Newest => Some(text::newest_lost(lang)),
        LostShare::Everything => Some(text::all_lost(lang)),
    };
    let leaderless = toll.is_leaderless.then(|| text::leaderless(lang));
    let diverged = toll.is_diverged.then(|| text::diverged(lang));
    let unsettled = toll.is_unsettled.then(|| text::unknown(lang));
    let parts: Vec<String> =
        [lost, leaderless, diverged, unsettled].into_iter().flatten().collect();
    if parts.is_empty() { "–".to_owned() } else { parts.join(", ") }
}

/// The verdict where nothing does harm.
pub(crate) fn harmless(lang: Lang, change: &PlannedChange) -> String {
    text::change_safe(lang, when(lang, change))
}

/// A reassignment takes time; a setting applies at once.
fn when(lang: Lang, change: &PlannedChange) -> String {
    match change {
        PlannedChange::Reassign(_) => text::during_change(lang),
        PlannedChange::MinInsyncReplicas(_) => text::after_change(lang),
    }
}

/// The worst impact on a partition, as the end of a verdict.
pub(crate) fn impact(lang: Lang, name: &str, toll: Toll) -> String {
    match toll {
        Toll { lost: LostShare::Everything, .. } => text::loses_all(lang, name),
        Toll { lost: LostShare::Newest, .. } => text::loses_newest(lang, name),
        Toll { is_leaderless: true, .. } => text::leaves_leaderless(lang, name),
        Toll { is_diverged: true, .. } => text::leaves_diverged(lang, name),
        Toll { .. } => text::has_unknown_impact(lang, name),
    }
}

/// The verdict of the worst incident.
pub(crate) fn verdict(
    lang: Lang,
    change: &PlannedChange,
    situation: &Situation,
    found: &Prospect,
) -> String {
    let impact = impact(lang, &situation.name, found.toll);
    if found.incident == Incident::Nothing {
        return if found.is_added() {
            text::change_harmful(lang, impact)
        } else {
            text::change_irrelevant(lang, impact)
        };
    }
    let event = incident(lang, situation, found.incident);
    let verdict = text::change_at_risk(lang, when(lang, change), event, impact);
    if found.is_added() { verdict } else { format!("{verdict} {}", text::no_better_without(lang)) }
}

/// A precaution that helped in the simulation.
#[must_use]
pub fn precaution(lang: Lang, situation: &Situation, precaution: Precaution) -> String {
    let minimum = situation.minimum();
    let empty_elr = |when| text::empty_elr(lang, when, other_minimum(minimum), minimum);
    match precaution {
        Precaution::EmptyElr => empty_elr(text::beforehand(lang)),
        Precaution::EmptyElrAfter => empty_elr(text::right_after(lang)),
        Precaution::EverybodyBack => text::restore_isr(lang),
        Precaution::CopiesFinished => text::await_reassignment(lang),
    }
}

/// Why the input is rejected.
pub(crate) fn objection(lang: Lang, objection: &Objection) -> String {
    match objection {
        Objection::Description(error) => description(lang, error),
        Objection::Plan(error) => plan(lang, error),
        Objection::NotDescribed(name) => text::not_described(lang, name),
        Objection::TooManyBrokers(name, count) => text::too_many_brokers(lang, name, count),
        Objection::BadMinimum(topic, value) => text::invalid_min_isr(lang, topic, value),
    }
}

fn description(lang: Lang, error: &DescriptionError) -> String {
    let expected = match &error.wanted {
        Wanted::DescribedLine => text::expect_line(lang),
        Wanted::Brokers(field) => text::expect_brokers(lang, field),
        Wanted::Topics => text::expect_topics(lang),
        Wanted::Setting => text::expect_setting(lang),
        Wanted::Partitions => text::expect_partitions(lang),
        Wanted::PartitionsOnce => text::expect_partitions_once(lang),
        Wanted::PartitionNumber => text::expect_partition_number(lang),
        Wanted::Leader => text::expect_leader(lang),
        Wanted::BrokersOnce => text::expect_brokers_once(lang),
        Wanted::KnownReplicas => text::expect_known_replicas(lang),
        Wanted::LastKnownLeader => text::expect_last_known_leader(lang),
    };
    text::description_error(lang, error.line, expected, &error.found)
}

fn plan(lang: Lang, error: &PlanError) -> String {
    let expected = match &error.wanted {
        PlanWanted::Json(JsonWanted::Value) => text::json_value(lang),
        PlanWanted::Json(JsonWanted::Name) => text::json_name(lang),
        PlanWanted::Json(JsonWanted::Colon) => text::json_colon(lang),
        PlanWanted::Json(JsonWanted::CommaOr(bracket)) => text::json_comma_or(lang, bracket),
        PlanWanted::Json(JsonWanted::Quote) => text::json_quote(lang),
        PlanWanted::Json(JsonWanted::End) => text::json_end(lang),
        PlanWanted::Json(JsonWanted::Escape) => text::json_escape(lang),
        PlanWanted::Partitions => text::plan_partitions(lang),
        PlanWanted::Topic => text::plan_topic(lang),
        PlanWanted::Partition => text::plan_partition(lang),
        PlanWanted::Replicas => text::plan_replicas(lang),
        PlanWanted::ReplicasOnce => text::plan_replicas_once(lang),
        PlanWanted::Once(name) => text::plan_once(lang, name),
        PlanWanted::UniqueKey(key) => text::plan_unique_key(lang, format!("{key:?}")),
    };
    let Place { line, column } = error.place;
    text::plan_error(lang, line, column, expected)
}
