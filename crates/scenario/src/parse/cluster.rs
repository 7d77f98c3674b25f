//! The `cluster` statement.

use std::rc::Rc;

use highwater_engine::config::ClusterConfig;
use highwater_protocol::KafkaVersion;
use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::node_ids::NodeIds;
use highwater_protocol::version::{Release, VersionError};

use super::cursor::{Cursor, Parsed};
use super::settings::Pairs;
use super::setup::{missing, wrong};
use crate::error::{Alternative, Kind, Problem, ScenarioError};
use crate::model::ClusterSetup;
use crate::settings::{ChoiceError, Field, MOST_BROKERS, Scope, Setting, Settings};

/// The longest name of a rack, in characters.
const RACK_NAME_MAX: usize = 40;
const BROKER_NAME_MAX: usize = 20;

pub(super) fn read(cursor: &mut Cursor<'_>) -> Parsed<ClusterSetup> {
    let (mut ids, mut version, mut placement) = (None, Settings::NONE, None);
    let (mut voters, mut is_static, mut names) = (None, None, None);
    let mut config = ClusterConfig::default();
    let mut settings = Pairs::new(Setting::accepted_by(Scope::Cluster));
    while let Some(setting) = settings.next(cursor)? {
        match setting {
            Setting::Brokers => ids = Some(node_ids(cursor)?),
            _ if setting.is_of_version() => {
                version = version.with(setting, Some(cursor.value(setting)?))
            }
            Setting::Client => config.client = Some(cursor.value_as(setting)?),
            Setting::ClientVersion => config.client_release = Some(client_release(cursor)?),
            Setting::Controllers => voters = Some(cursor.value_as::<usize>(setting)?),
            Setting::Placement => placement = Some(cursor.value(setting)?),
            Setting::Names => names = Some(broker_names(cursor)?),
            Setting::Racks => config.racks = racks(cursor)?,
            Setting::ControllerRacks => config.controller_racks = racks(cursor)?,
            Setting::ProcessRoles => config.is_combined = is_combined(cursor)?,
            Setting::Quorum => {
                is_static = Some(setting.row().write(cursor.value(setting)?) == "static")
            }
            _ => {}
        }
        match setting.row().field {
            Field::Cluster(_, set) => set(&mut config, cursor.value(setting)?),
            Field::Limit(limit) => _ = config.capacity.limits.insert(limit, cursor.limit(limit)?),
            Field::Config(_, set) => set(&mut config, cursor.long_value(setting)?),
            _ => {}
        }
    }
    let ids = ids.ok_or_else(|| missing(cursor, Setting::Brokers.row().text))?;
    let kafka =
        kafka(&version, &settings)?.ok_or_else(|| missing(cursor, Setting::Kafka.row().text))?;
    let is_release = kafka.release().is_some();
    for setting in Setting::ALL {
        let is_supported = match setting {
            Setting::ProcessRoles if is_release => !kafka.uses_zookeeper(),
            Setting::Quorum if is_release => {
                !kafka.uses_zookeeper() && (is_static != Some(false) || kafka.changes_voters())
            }
            _ => (setting.row().is_in)(kafka),
        };
        if !is_supported {
            settings.reject(*setting, Problem::NotInVersion(kafka))?;
        }
    }
    if config.client.is_some_and(|client| client != ClientLibrary::Java) {
        settings.reject(Setting::ClientVersion, Problem::ConflictsWith { other: "client" })?;
    }
    if config.client_release > kafka.client_release() {
        settings.reject(Setting::ClientVersion, Problem::NotInVersion(kafka))?;
    }
    if config.is_combined {
        let problem = Problem::ConflictsWith { other: "process.roles=broker,controller" };
        settings.reject(Setting::ControllerRacks, problem)?;
    }
    // Without these, the setting would silently do nothing.
    if !config.controller_racks.is_empty() && voters.is_none() {
        return Err(missing(cursor, Setting::Controllers.row().text));
    }
    if config.rack_delay > 0 && config.racks.is_empty() {
        return Err(missing(cursor, Setting::Racks.row().text));
    }
    let ClusterConfig { brokers, node_ids, timings, .. } = ClusterSetup::new(ids, kafka).config;
    let node_ids = match names {
        Some((names, too_few)) if names.len() < brokers.len() => return Err(too_few),
        Some((names, _)) => node_ids.named(&brokers, names),
        None => node_ids,
    };
    let config = ClusterConfig { kafka, brokers, node_ids, timings, ..config };
    Ok(ClusterSetup { voters, is_static, placement, config })
}

fn client_release(cursor: &mut Cursor<'_>) -> Parsed<Release> {
    let range = Alternative::Name(format!("{} … {}", Release::OLDEST_CLIENT, Release::LATEST));
    let too_old = cursor.unexpected(vec![range]).with_problem(Problem::OutOfRange);
    let release = cursor.value_as(Setting::ClientVersion)?;
    if release < Release::OLDEST_CLIENT { Err(too_old) } else { Ok(release) }
}

/// The version that the line chooses.
fn kafka(version: &Settings, settings: &Pairs<Setting>) -> Parsed<Option<KafkaVersion>> {
    let (culprits, problem): (&[Setting], _) = match version.chosen_kafka() {
        Ok(kafka) => return Ok(kafka),
        Err(ChoiceError::NoSuchVersion(error @ VersionError::NoElr(_))) => {
            (&[Setting::Elr], Problem::NoSuchVersion(error))
        }
        Err(ChoiceError::NoSuchVersion(error @ VersionError::Level(_))) => {
            (&[Setting::Finalized], Problem::NoSuchVersion(error))
        }
        Err(ChoiceError::NoSuchVersion(error)) => {
            (&[Setting::Metadata], Problem::NoSuchVersion(error))
        }
        Err(_) => (
            &[Setting::Kafka, Setting::Metadata, Setting::Elr, Setting::Finalized],
            Problem::ConflictsWith { other: "generation" },
        ),
    };
    culprits
        .iter()
        .try_for_each(|setting| settings.reject(*setting, problem.clone()))
        .map(|()| None)
}

/// `3`, which means 0 to 2; or ids: `101,102,103`, and `1001` for a single broker.
fn node_ids(cursor: &mut Cursor<'_>) -> Parsed<Vec<u32>> {
    /// A single number from here on is taken for an id, not for a mistaken count.
    const SINGLE_ID_MIN: u32 = 101;
    let count = Alternative::Kind(Kind::Number { least: 1, most: MOST_BROKERS });
    let bad_count = cursor.fail(Problem::OutOfRange).accepting(vec![count]);
    let mut ids = vec![cursor.number(0, NodeIds::MAX)?];
    while cursor.takes_comma() {
        if ids.len() == MOST_BROKERS as usize {
            return Err(cursor.fail(Problem::TooManyBrokers { most: MOST_BROKERS }));
        }
        let repeated = cursor.fail(Problem::Repeated { before: cursor.line });
        let id = cursor.number(0, NodeIds::MAX)?;
        if ids.contains(&id) {
            return Err(repeated);
        }
        ids.push(id);
    }
    match ids[..] {
        [count @ 1..=MOST_BROKERS] => Ok((0..count).collect()),
        [0..SINGLE_ID_MIN] => Err(bad_count),
        _ => Ok(ids),
    }
}

/// `A,B,C`, and the error for the case that the cluster has more brokers.
fn broker_names(cursor: &mut Cursor<'_>) -> Parsed<(Vec<Rc<str>>, ScenarioError)> {
    let mut names = Vec::<Rc<str>>::new();
    while names.is_empty() || cursor.takes_comma() {
        let spot = cursor.word(Kind::BrokerName)?;
        let is_allowed = |c: char| c.is_ascii_alphanumeric() || !c.is_ascii() || "._-".contains(c);
        if !spot.text.chars().all(is_allowed) || spot.text.chars().count() > BROKER_NAME_MAX {
            return Err(wrong(cursor, spot, Kind::BrokerName));
        } else if names.iter().any(|name| **name == *spot.text) {
            return Err(cursor.fail_at(spot, Problem::Repeated { before: cursor.line }));
        }
        names.push(spot.text.into());
    }
    Ok((
        names,
        cursor.unexpected(vec![Alternative::Word(","), Alternative::Kind(Kind::BrokerName)]),
    ))
}

/// `a,b,c`
fn racks(cursor: &mut Cursor<'_>) -> Parsed<Vec<Rc<str>>> {
    let mut racks = Vec::new();
    while racks.is_empty() || cursor.takes_comma() {
        if racks.len() == MOST_BROKERS as usize {
            return Err(cursor.fail(Problem::TooManyBrokers { most: MOST_BROKERS }));
        }
        let spot = cursor.word(Kind::Rack)?;
        let is_allowed = |c: char| c.is_ascii_alphanumeric() || !c.is_ascii() || "._-/".contains(c);
        if !spot.text.chars().all(is_allowed) || spot.text.chars().count() > RACK_NAME_MAX {
            return Err(wrong(cursor, spot, Kind::Rack));
        }
        racks.push(spot.text.into());
    }
    Ok(racks)
}

/// `broker`, or `broker,controller` in either order.
fn is_combined(cursor: &mut Cursor<'_>) -> Parsed<bool> {
    let other = cursor.choice(&[("broker", "controller"), ("controller", "broker")])?;
    if cursor.takes_comma() {
        cursor.choice(&[(other, true)])
    } else if other == "broker" {
        Err(cursor.unexpected(vec![Alternative::Word(",")]))
    } else {
        Ok(false)
    }
}
