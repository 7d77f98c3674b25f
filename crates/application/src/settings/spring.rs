//! Binds Spring Boot's properties to the clients. Source: `KafkaProperties`, `KafkaConfigBuilder`.

use std::collections::BTreeMap;

use highwater_messages::{Lang, my_app as words};

use super::others::{effect_in_client, in_own_code, lookalike, meant_by};
use super::profiles::activation;
use super::properties::{Properties, elements};
use super::{
    ALL, Configuration, Effect, Other, Setting, Side, TRANSACTIONAL_ID, side_of_key, uniform,
};
use crate::choices::{Stop, Values};
use crate::files::{Entry, Files, Format};
use crate::outcomes::Outcome;

/// The properties of a producer or a consumer on which no answer depends, in their uniform spelling.
const HARMLESS: [&str; 14] = [
    "autocommitinterval",
    "batchsize",
    "bootstrapservers",
    "clientid",
    "compressiontype",
    "fetchmaxwait",
    "fetchminsize",
    "groupid",
    "keydeserializer",
    "keyserializer",
    "security",
    "ssl",
    "valuedeserializer",
    "valueserializer",
];

/// Where a setting is written, from the lowest precedence to the highest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Level {
    CommonMap,
    Property,
    ClientMap,
}

enum Binding {
    Setting(&'static Setting, Level),
    Other(Effect),
}

/// What a property below `spring.kafka` means, and the client that it shows to exist.
fn bind(path: &[String], format: Format) -> (Option<Side>, Binding) {
    let parts = Vec::from_iter(path.iter().map(|it| uniform(it)));
    let parts = Vec::from_iter(parts.iter().map(String::as_str));
    let side = match parts[..] {
        // Observation is often turned on for the template and the listener alike.
        [_, name, ..] if name.starts_with("observation") => None,
        ["producer" | "template", ..] => Some(Side::Producer),
        ["consumer" | "listener" | "retry", ..] => Some(Side::Consumer),
        _ => None,
    };
    // A variable can't tell a dash from a dot.
    let has_name = |property: &str| match format {
        Format::Environment => uniform(property) == parts.concat(),
        _ => property.split('.').map(uniform).eq(parts.iter().copied()),
    };
    let in_map = |key: &[String], sides: &[Side], level| {
        let key = key.join(".");
        match Setting::of_client(&key).filter(|setting| sides.contains(&setting.side)) {
            Some(setting) => Binding::Setting(setting, level),
            None => Binding::Other(effect_in_client(&key, sides)),
        }
    };
    let binding = match parts[..] {
        ["properties", ..] => {
            return (
                side_of_key(&path[1..].join(".")),
                in_map(&path[1..], &Side::CLIENTS, Level::CommonMap),
            );
        }
        ["producer" | "consumer", "properties", ..] => {
            in_map(&path[2..], side.as_slice(), Level::ClientMap)
        }
        _ if let Some(setting) = ALL.iter().find(|it| has_name(it.property)) => {
            Binding::Setting(setting, Level::Property)
        }
        _ if has_name("template.transaction-id-prefix") => {
            Binding::Setting(TRANSACTIONAL_ID, Level::Property)
        }
        // Kafka Streams has clients of its own.
        ["streams", ..] => Binding::Other(Effect::Adds(&Outcome::ALL)),
        ["producer" | "consumer", ref name @ ..]
            if !HARMLESS.iter().any(|it| name.concat().starts_with(it)) =>
        {
            Binding::Other(Effect::Ignored(meant_by(&name.concat(), side)))
        }
        _ => Binding::Other(
            lookalike(&parts.concat()).map_or(Effect::None, |it| Effect::Ignored(Some(it))),
        ),
    };
    (side, binding)
}

/// The clients and the effect of a property outside `spring.kafka`, if it concerns them.
fn outside(entry: &Entry, files: &Files) -> Option<(Vec<Side>, Effect)> {
    let key = uniform(&entry.key);
    // A file of variables holds the values of placeholders.
    let is_known = |location: &str| {
        location.contains(".env")
            || files.documents.iter().any(|it| !it.name.is_empty() && location.ends_with(&it.name))
    };
    if key.starts_with("springcloudstream") || key.starts_with("mpmessaging") {
        Some((Side::CLIENTS.to_vec(), Effect::Changes(&Outcome::ALL)))
    } else if key.starts_with("springconfigimport")
        && !entry.value.split(',').all(|it| is_known(it.trim()))
    {
        Some((Vec::new(), Effect::Adds(&Outcome::ALL)))
    } else {
        in_own_code(&entry.key).map(|(side, effect)| (vec![side], effect))
    }
}

pub(super) fn read(
    files: &Files,
    values: &Values,
    configuration: &mut Configuration,
    lang: Lang,
) -> Result<(), Stop> {
    let documents = Vec::from_iter(files.documents.iter().filter(|it| it.is_spring));
    let activation = activation(&documents, values)?;
    let entries = || activation.documents.iter().flat_map(|document| &document.entries);
    let properties = Properties::new(entries(), values);
    let (mut chosen, mut foreign) = (BTreeMap::new(), Vec::new());
    for entry in entries() {
        let path = elements(entry);
        let is_of_kafka =
            path.len() > 2 && path[..2].iter().map(|it| uniform(it)).eq(["spring", "kafka"]);
        if !is_of_kafka {
            foreign.push(entry);
            continue;
        }
        if let [_, _, name] = &path[..]
            && ["producer", "consumer", "listener"].contains(&&**name)
            && !entry.value.is_empty()
        {
            return Err(Stop::Error(words::value_for_mapping(
                lang,
                entry.place.text(lang),
                path.join("."),
            )));
        }
        let (side, binding) = bind(&path[2..], entry.format);
        if entry.value.is_empty() && matches!(binding, Binding::Other(_)) {
            continue;
        }
        side.into_iter().for_each(|side| configuration.add_side(side));
        configuration.entries.push(entry.clone());
        match binding {
            Binding::Setting(setting, level) => _ = chosen.insert((level, setting), entry),
            Binding::Other(effect) => configuration.others.extend(Other::new(entry, effect)),
        }
    }
    let mut highest = BTreeMap::new();
    highest.extend(
        chosen
            .into_iter()
            .filter(|((_, setting), entry)| !setting.is_unset_by(&entry.value))
            .map(|((_, setting), entry)| (setting, entry)),
    );
    for (setting, entry) in highest {
        configuration.take(setting, entry, properties.resolve(&entry.value), lang)?;
    }
    for entry in foreign.into_iter().filter(|entry| !properties.is_referred_to(entry)) {
        if let Some((sides, effect)) = outside(entry, files) {
            sides.into_iter().for_each(|side| configuration.add_side(side));
            configuration.others.extend(Other::new(entry, effect));
        }
    }
    configuration.has_container = !configuration.entries.is_empty();
    configuration.has_legacy_form = activation.has_legacy_form;
    configuration.profiles = (activation.active, activation.choices);
    Ok(())
}
