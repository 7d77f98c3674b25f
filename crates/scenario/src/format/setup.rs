//! The statements that set up a cluster, as text. A setting is left out where it has its default.

use std::fmt::{self, Write};

use highwater_engine::config::{Controllers, Preload};
use highwater_engine::deployment::Deployment;
use highwater_protocol::retention::CleanupPolicy;

use super::claim;
use crate::model::Scenario;
use crate::script::TopicSetup;
use crate::settings::{Field, Scope, Setting};
use crate::timings;

/// Writes ` name=value` for each setting of a statement that has a value.
pub(super) fn write_settings(
    out: &mut String,
    scope: Scope,
    value: impl Fn(Setting) -> Option<String>,
) -> fmt::Result {
    for (name, setting) in Setting::of(scope) {
        if let Some(value) = value(setting) {
            write!(out, " {name}={value}")?;
        }
    }
    Ok(())
}

pub(super) fn write_cluster(out: &mut String, scenario: &Scenario) -> fmt::Result {
    let is_counted = (0..).zip(&scenario.brokers).all(|(place, id)| scenario.node_id(*id) == place);
    out.push_str("cluster brokers=");
    if is_counted {
        write!(out, "{}", scenario.brokers.len())?;
    } else {
        claim::write_brokers(out, scenario, scenario.brokers.iter().copied())?;
    }
    let (deployment, defaults) = (scenario.deployment(), Deployment::default());
    write_settings(out, Scope::Cluster, |setting| match (setting, setting.row().field) {
        (_, Field::Deployment(get, _)) => {
            (get(deployment) != get(&defaults)).then(|| setting.row().write(get(deployment)))
        }
        (Setting::Generation, _) => Some(scenario.generation.to_string()),
        (Setting::Controllers, _) if scenario.controllers != Controllers::One => {
            Some(scenario.controllers.voters().len().to_string())
        }
        (Setting::Quorum, _) if deployment.has_static_quorum => Some("static".to_owned()),
        (Setting::Quorum, _) if scenario.controllers == Controllers::Single => {
            Some("dynamic".to_owned())
        }
        (Setting::ProcessRoles, _) if deployment.is_combined => {
            Some("broker,controller".to_owned())
        }
        (Setting::Racks, _) if !deployment.racks.is_empty() => Some(deployment.racks.join(",")),
        (Setting::Placement, _) => scenario.placement.map(|seed| seed.to_string()),
        _ => None,
    })?;
    writeln!(out)
}

pub(super) fn write_timings(out: &mut String, scenario: &Scenario) -> fmt::Result {
    for timing in timings::all().filter(|timing| scenario.sets_timing(timing)) {
        writeln!(out, "set {}={}", timing.setting.row().text, (timing.get)(&scenario.timings))?;
    }
    Ok(())
}

pub(super) fn write_topics(out: &mut String, scenario: &Scenario) -> fmt::Result {
    for topic in &scenario.topics {
        write_topic(out, scenario, topic)?;
    }
    for topic in &scenario.topics {
        write_assignments(out, scenario, topic)?;
    }
    Ok(())
}

fn write_topic(out: &mut String, scenario: &Scenario, topic: &TopicSetup) -> fmt::Result {
    write!(out, "topic {}", topic.name)?;
    let inherits = scenario.deployment().inherits_min_isr(&topic.name, topic.min_insync_replicas);
    write_settings(out, Scope::Topic, |setting| match (setting, setting.row().field) {
        (Setting::MinInsyncReplicas, _) if inherits => None,
        (_, Field::Topic(get, _)) => get(topic).map(|value| setting.row().write(value)),
        (Setting::CleanupPolicy, _) => match topic.retention.policy {
            CleanupPolicy::Delete => None,
            CleanupPolicy::Compact => Some("compact".to_owned()),
            CleanupPolicy::CompactAndDelete => Some("compact,delete".to_owned()),
        },
        _ => None,
    })?;
    writeln!(out)
}

fn write_assignments(out: &mut String, scenario: &Scenario, topic: &TopicSetup) -> fmt::Result {
    for (number, assignment) in topic.assignments.iter().enumerate() {
        if let Some(replicas) = assignment {
            write!(out, "assign {}-{number} = ", topic.name)?;
            claim::write_brokers(out, scenario, replicas.iter().copied())?;
            writeln!(out)?;
        }
    }
    Ok(())
}

pub(super) fn write_preload(
    out: &mut String,
    scenario: &Scenario,
    preload: &Preload,
) -> fmt::Result {
    let partition = scenario.partition_name(preload.partition);
    writeln!(
        out,
        "preload {partition} name={} records={} epoch={}",
        preload.name, preload.count, preload.epoch
    )
}
