//! The statements that set up a cluster, as text. A setting is left out where it has its default.

use std::fmt::{self, Write};

use highwater_engine::config::ClusterConfig;
use highwater_engine::config::{Controllers, Preload};
use highwater_input::units::exact_size;
use highwater_protocol::internal_topics::REPLICATION_FACTOR;

use super::claim;
use crate::model::Scenario;
use crate::script::{OFFSETS_TOPIC, TopicSetup};
use crate::settings::{Field, Scope, Setting, Settings};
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
    let is_counted =
        (0..).zip(&scenario.config.brokers).all(|(place, id)| scenario.node_id(*id) == place);
    out.push_str("cluster brokers=");
    if is_counted {
        write!(out, "{}", scenario.config.brokers.len())?;
    } else {
        claim::write_brokers(out, scenario, scenario.config.brokers.iter().copied())?;
    }
    let (config, defaults) = (scenario.config(), ClusterConfig::default());
    let version = Settings::of_kafka(scenario.kafka());
    // A quorum of one that is not stated is implied by the script or the roles.
    let can_be_dynamic = scenario.kafka().release().is_none() || scenario.kafka().changes_voters();
    write_settings(out, Scope::Cluster, |setting| match (setting, setting.row().field) {
        (_, Field::Cluster(get, _)) => (get(config) != get(&defaults)
            && (setting.row().is_in)(scenario.kafka()))
        .then(|| setting.row().write(get(config))),
        _ if setting.is_of_version() => {
            version.get(setting).map(|value| setting.row().write(value))
        }
        (_, Field::Limit(limit)) => {
            config.capacity.limits.get(&limit).map(|it| super::command::limit_value(limit, *it))
        }
        (Setting::Client, _) => config.client.map(|client| client.name().to_owned()),
        (Setting::ClientVersion, _) if config.named_release().is_some() => config
            .client_release
            .and(config.kafka_with_clients().client_release())
            .map(|it| it.to_string()),
        (Setting::Controllers, _) if scenario.config.controllers != Controllers::One => {
            Some(scenario.config.controllers.voters().len().to_string())
        }
        (Setting::Quorum, _) if config.has_static_quorum => Some("static".to_owned()),
        (Setting::Quorum, _)
            if scenario.config.controllers == Controllers::Single && can_be_dynamic =>
        {
            Some("dynamic".to_owned())
        }
        (Setting::ProcessRoles, _) if config.is_combined => Some("broker,controller".to_owned()),
        (Setting::Racks, _) if !config.racks.is_empty() => Some(config.racks.join(",")),
        (Setting::ControllerRacks, _) if !config.controller_racks.is_empty() => {
            Some(config.controller_racks.join(","))
        }
        (Setting::Names, _) if !config.node_ids.names().is_empty() => {
            let count = config.brokers.len();
            let own = config.brokers.iter().map(|id| config.node_ids.label(*id));
            let further = config.node_ids.names().iter().skip(count).map(ToString::to_string);
            Some(Vec::from_iter(own.chain(further)).join(","))
        }
        (Setting::Placement, _) => scenario.placement.map(|seed| seed.to_string()),
        _ => None,
    })?;
    writeln!(out)
}

pub(super) fn write_timings(out: &mut String, scenario: &Scenario) -> fmt::Result {
    for timing in timings::all().filter(|timing| scenario.sets_timing(timing)) {
        let row = timing.setting.row();
        let Some(name) = row.name_in(scenario.kafka()) else { continue };
        writeln!(out, "set {name}={}", (timing.get)(&scenario.config.timings))?;
    }
    let mut implied = ClusterConfig::default();
    if scenario.kafka().release().is_some() && scenario.config.group.is_some() {
        implied.broker_settings.offsets_replication_factor = Some(REPLICATION_FACTOR);
    }
    for row in Setting::ALL.iter().map(|setting| setting.row()) {
        if let Field::Config(get, _) = row.field
            && let Some(value) = get(scenario.config()).filter(|it| Some(*it) != get(&implied))
            && (row.is_in)(scenario.kafka())
        {
            writeln!(out, "set {}={}", row.text, row.write_long(value))?;
        }
    }
    Ok(())
}

pub(super) fn write_topics(out: &mut String, scenario: &Scenario) -> fmt::Result {
    let is_created_by_kafka = |topic: &TopicSetup| {
        *topic.name == *OFFSETS_TOPIC
            && scenario.config().broker_settings.offsets_replication_factor.is_some()
    };
    for topic in scenario
        .topics
        .iter()
        .filter(|topic| !is_created_by_kafka(topic) && !topic.is_created_later())
    {
        write_topic(out, scenario, topic)?;
        writeln!(out)?;
    }
    for topic in &scenario.topics {
        write_assignments(out, scenario, topic)?;
    }
    Ok(())
}

pub(super) fn write_topic(
    out: &mut String,
    scenario: &Scenario,
    topic: &TopicSetup,
) -> fmt::Result {
    write!(out, "topic {}", topic.name)?;
    let log = scenario.config().log_config(&topic.name, topic.retention, topic.compaction_lag);
    let inherits = scenario.config().inherits_min_isr(&topic.name, topic.min_insync_replicas);
    write_settings(out, Scope::Topic, |setting| match (setting, setting.row().field) {
        (Setting::MinInsyncReplicas, _) if inherits => None,
        _ if !(setting.row().is_in)(scenario.kafka()) => None,
        (_, Field::Topic(get, _)) => get(topic).map(|value| setting.row().write(value)),
        // Local limits need this setting, even if it is off.
        (Setting::RemoteStorage, _) => {
            scenario.config().tiering.get(&topic.name).map(|tiering| tiering.is_enabled.to_string())
        }
        (_, Field::Log(which)) => log.get(which).map(|value| setting.row().write_long(value)),
        _ => None,
    })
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
    let size = scenario
        .config()
        .capacity
        .preloads
        .get(&preload.name)
        .map(|it| format!(" size={}", exact_size(*it)))
        .unwrap_or_default();
    let period = scenario.config().capacity.preload_periods.get(&preload.name);
    let over =
        period.map(|period| format!(" over={}", super::duration(*period))).unwrap_or_default();
    writeln!(
        out,
        "preload {partition} name={}{size}{over} records={} epoch={}",
        preload.name, preload.count, preload.epoch
    )
}
