//! Binds Spring Boot's properties to the clients. Source: `KafkaProperties`, `KafkaConfigBuilder`.

use std::collections::BTreeMap;
use std::ptr;
use std::sync::LazyLock;

use highwater_messages::{Lang, my_app as words};

use super::imports::Loaded;
use super::others::{INTERCEPTORS, effect_in_client, lookalike, meant_by};
use super::properties::{Found, Name, Properties, Rank, Source};
use super::*;
use crate::files::is_spring_key;

/// The properties of a producer or a consumer on which no answer depends, in their uniform spelling.
const HARMLESS: [&str; 12] = [
    "autocommitinterval",
    "batchsize",
    "bootstrapservers",
    "clientid",
    "compressiontype",
    "fetchmaxwait",
    "fetchminsize",
    "groupid",
    "keyserializer",
    "security",
    "ssl",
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
    Doubt(Cause),
}

/// Spring always writes its own value of these over `spring.kafka.properties`.
const WITH_OWN_DEFAULT: [&Setting; 3] = [ISOLATION_LEVEL, KEY_DESERIALIZER, VALUE_DESERIALIZER];

/// The parts of a key below `spring.kafka`.
fn below_kafka((source, entry): Found<'_>) -> Option<Vec<String>> {
    let path = is_spring_key(&entry.key).then(|| source.elements(entry))?;
    let is_of_kafka =
        path.len() > 2 && path[..2].iter().map(|it| uniform(it)).eq(["spring", "kafka"]);
    is_of_kafka.then(|| path[2..].to_vec())
}

/// What a property below `spring.kafka` means, and the client that it shows to exist.
fn bind(path: &[String], (source, entry): Found<'_>) -> (Option<Side>, Binding) {
    static NAMES: LazyLock<Vec<(&Setting, Name)>> = LazyLock::new(|| {
        let own = ALL.iter().filter(|it| !it.property.is_empty());
        own.map(|it| (*it, Name::new(&it.spring_key()))).collect()
    });
    let parts = Vec::from_iter(path.iter().map(|it| uniform(it)));
    let parts = Vec::from_iter(parts.iter().map(String::as_str));
    let side = match parts[..] {
        // Observation is often turned on for the template and the listener alike.
        [_, name, ..] if name.starts_with("observation") => None,
        ["producer" | "template", ..] => Some(Side::Producer),
        ["consumer" | "listener" | "retry", ..] => Some(Side::Consumer),
        _ => None,
    };
    let in_map = |key: &[String], sides: &[Side], level| {
        let key = key.join(".");
        match Setting::of_client(&key).filter(|setting| sides.contains(&setting.side)) {
            Some(setting) if level == Level::CommonMap && WITH_OWN_DEFAULT.contains(&setting) => {
                Binding::Other(Effect::Ignored(Some(setting)))
            }
            Some(setting) => Binding::Setting(setting, level),
            None if key == INTERCEPTORS && sides.contains(&Side::Consumer) => {
                Binding::Doubt(Cause::Interceptor)
            }
            None => Binding::Other(effect_in_client(&key, sides)),
        }
    };
    let binding = match parts[..] {
        ["properties", ..] => {
            let side = side_of_key(&path[1..].join("."));
            return (side, in_map(&path[1..], &Side::CLIENTS, Level::CommonMap));
        }
        ["producer" | "consumer", "properties", ..] => {
            in_map(&path[2..], side.as_slice(), Level::ClientMap)
        }
        _ if let Some((setting, _)) = NAMES.iter().find(|(_, name)| source.binds(entry, name)) => {
            Binding::Setting(setting, Level::Property)
        }
        // Kafka Streams has clients of its own.
        ["streams", ..] => Binding::Doubt(Cause::Source),
        ["producer" | "consumer", ref name @ ..]
            if !HARMLESS.iter().any(|it| name.concat().starts_with(it)) =>
        {
            Binding::Other(Effect::Ignored(meant_by(&name.concat(), side)))
        }
        _ if let Some(setting) = lookalike(&parts.concat()) => {
            Binding::Other(Effect::Ignored(Some(setting)))
        }
        // Only the producer's prefix turns transactions on (`KafkaAutoConfiguration.kafkaProducerFactory`).
        ["template" | "admin", ..] => Binding::Other(Effect::None),
        _ => mentions::in_entry(entry)
            .first()
            .map_or(Binding::Other(Effect::None), |it| Binding::Doubt(it.cause)),
    };
    (side, binding)
}

pub(super) fn read(
    files: &Files,
    loaded: &Loaded<'_>,
    configuration: &mut Configuration,
    lang: Lang,
) -> Result<(), Stop> {
    let Loaded { properties, profiles, .. } = loaded;
    loaded.known.iter().for_each(|file| configuration.note(&file.start, Use::Read));
    let (mut bound, mut foreign) = (BTreeMap::<_, Vec<Found<'_>>>::new(), Vec::new());
    let is_ignored =
        |source: &Source<'_>| source.is_doubtful && properties.values.ignores(source.group);
    for found @ (_, entry) in properties.all().filter(|(source, _)| !is_ignored(source)) {
        let Some(path) = below_kafka(found) else {
            foreign.extend((entry.format != Format::Option).then_some(found));
            continue;
        };
        if let [name] = &path[..]
            && ["producer", "consumer", "listener"].contains(&&**name)
            && !entry.value.is_empty()
        {
            return Err(Stop::Error(words::value_for_mapping(
                lang,
                entry.place.text(lang),
                format!("spring.kafka.{name}"),
            )));
        }
        let (side, binding) = bind(&path, found);
        if entry.value.is_empty() && !matches!(binding, Binding::Setting(..)) {
            continue;
        }
        let binding = match (binding, mentions::in_entry(entry).first().map(|it| it.cause)) {
            (Binding::Other(Effect::None | Effect::Ignored(None)), Some(Cause::Setting(meant))) => {
                Binding::Other(Effect::Ignored(Some(meant)))
            }
            (binding, _) => binding,
        };
        side.into_iter().for_each(|side| configuration.add_side(side));
        configuration.note(&entry.place, Use::Applied);
        configuration.entries.push(entry.clone());
        match binding {
            Binding::Setting(setting, level) => {
                bound.entry((setting, level)).or_default().push(found)
            }
            Binding::Other(effect) => configuration.others.extend(Other::new(entry, effect)),
            Binding::Doubt(cause) => configuration.doubts.push(Doubt::in_entry(cause, entry)),
        }
    }
    configuration.entries.reverse();
    configuration.others.reverse();
    for ((setting, _), all) in bound.into_iter().rev() {
        let is_decided = configuration.values.contains_key(setting);
        let winner = if is_decided { None } else { properties.choose(all.iter().copied())? };
        let winner = winner.map(|(_, entry)| entry);
        if let Some(entry) = winner {
            configuration.take(setting, entry, properties.resolve(entry)?, lang)?;
        }
        let others = all.iter().filter(|(_, it)| winner.is_none_or(|winner| !ptr::eq(*it, winner)));
        configuration
            .others
            .extend(others.filter_map(|(_, it)| Other::new(it, Effect::Overridden)));
    }
    add_own_keys(files, loaded, &foreign, configuration);
    add_inactive(loaded, configuration);
    configuration.doubts.extend(loaded.missing.iter().cloned());
    configuration.has_container = loaded.known.iter().any(|file| file.is_spring);
    configuration.has_legacy_form = profiles.has_legacy_form;
    configuration.profiles = (profiles.active.clone(), profiles.choices.clone());
    Ok(())
}

/// Explains the keys outside `spring.kafka`. One that looks like a setting and fills no placeholder may be read by the code.
fn add_own_keys(
    files: &Files,
    loaded: &Loaded<'_>,
    keys: &[Found<'_>],
    configuration: &mut Configuration,
) {
    let referring =
        files.all.iter().flat_map(|file| file.entries()).filter(|it| it.value.contains("${"));
    let referring = referring.filter(|it| {
        uniform(&it.key).starts_with("springkafka") || !mentions::in_entry(it).is_empty()
    });
    let names = Vec::from_iter(
        referring.flat_map(|it| placeholders(&it.value)).map(|it| (it, Name::new(it))),
    );
    for &(source, entry) in keys {
        let key = uniform(&entry.key);
        let is_carrier =
            files.all.iter().any(|it| it.format == Format::Embedded && it.start == entry.place);
        // Spring refuses a profile in a profile's own document, and reads locations only from the environment.
        let is_about_files = match () {
            () if entry.format == Format::Environment && source.rank == Rank::Files => false,
            () if key.starts_with("springprofiles") => {
                let is_active =
                    |name: &str| loaded.profiles.active.iter().any(|it| it == name.trim());
                loaded.early.iter().any(|it| ptr::eq(it.entries, source.entries))
                    || entry.value.split(',').all(is_active)
            }
            () => key.starts_with("springconfig"),
        };
        if is_about_files || is_carrier && entry.format == Format::Environment {
            configuration.note(&entry.place, if is_about_files { Use::Applied } else { Use::Read });
            continue;
        }
        let doubts = mentions::in_entry(entry);
        if doubts.is_empty() {
            continue;
        }
        configuration.note(&entry.place, Use::Applied);
        let mut sources = configuration.values.values().filter_map(|it| it.resolved.as_ref());
        if !names.iter().any(|(placeholder, name)| source.fills(entry, placeholder, name)) {
            configuration.doubts.extend(doubts);
        } else if !sources.any(|it| it.source == *entry) {
            configuration.others.extend(Other::new(entry, Effect::Overridden));
        }
    }
}

/// Lists the settings of the documents that Spring does not load.
fn add_inactive(loaded: &Loaded<'_>, configuration: &mut Configuration) {
    let Loaded { properties, known, .. } = loaded;
    for (index, file) in known.iter().enumerate() {
        if known[..index].iter().any(|it| ptr::eq(*it, *file)) {
            continue;
        }
        let is_loaded = |entries: &[Entry]| {
            let mut sources = properties.sources.iter().filter(|it| ptr::eq(it.entries, entries));
            sources.any(|it| !(it.is_doubtful && properties.values.ignores(it.group)))
        };
        if !file.documents.is_empty() && !file.documents.iter().any(|it| is_loaded(it)) {
            configuration.note(&file.start, Use::Inactive);
        }
        let inactive = file.documents.iter().filter(|it| !is_loaded(it)).flatten();
        let settings = inactive.filter(|it| {
            mentions::in_entry(it).iter().any(|it| matches!(it.cause, Cause::Setting(_)))
        });
        configuration.others.extend(settings.filter_map(|it| Other::new(it, Effect::Overridden)));
    }
}

/// The values that may be the names of topics. Spring's own keys, such as the application's name, are none unless they say so.
pub(super) fn topic_names(properties: &Properties<'_>) -> Result<Vec<TopicName>, Stop> {
    let mut all = Vec::new();
    for (source, entry) in properties.all().filter(|(_, it)| it.format != Format::Option) {
        let parts = Vec::from_iter(source.elements(entry).iter().map(|it| uniform(it)));
        let is_topic = |it: &String| {
            ["topic", "topics", "topicname", "destination"].iter().any(|end| it.ends_with(end))
        };
        let is_certain = parts.iter().rev().take(2).any(is_topic);
        if !is_certain && (is_spring_key(&entry.key) || source.is_variable(entry)) {
            continue;
        }
        let name = is_certain.then(|| Name::new(&entry.key));
        let same = properties.all().filter(|(other, it)| {
            ptr::eq(*it, entry) || name.as_ref().is_some_and(|name| other.binds(it, name))
        });
        if is_certain && properties.choose(same)?.is_none_or(|(_, it)| !ptr::eq(it, entry)) {
            continue;
        }
        let place = &entry.place;
        match properties.resolve(entry)? {
            Ok(resolved) => {
                let names = resolved.text.split(',').map(str::trim);
                let is_name =
                    |it: &&str| it.contains(char::is_alphabetic) && !["true", "false"].contains(it);
                all.extend(names.filter(is_name).map(|it| TopicName {
                    name: Some(it.to_owned()),
                    place: place.clone(),
                    is_certain,
                }));
            }
            Err(_) => all.extend(is_certain.then(|| TopicName {
                name: None,
                place: place.clone(),
                is_certain,
            })),
        }
    }
    Ok(all)
}
