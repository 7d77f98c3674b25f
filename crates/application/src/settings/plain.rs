//! Reads the properties and the logged values of clients. They take the place of what Spring Boot's files say about those clients.

use highwater_messages::Lang;

use super::others::{effect_in_client, in_own_code};
use super::{Configuration, Other, Setting, Side, side_of_key};
use crate::choices::{Question, Stop, Subject, Values};
use crate::files::{Document, Files, Format};

fn sides_of(document: &Document) -> Vec<Side> {
    let has = |side: &Side| match document.format {
        Format::Log(own) => own == *side,
        _ => document.entries.iter().any(|it| side_of_key(&it.key) == Some(*side)),
    };
    // A producer's file can have a stray setting of a consumer.
    let named = Vec::from_iter(
        Side::CLIENTS.into_iter().filter(|side| document.name.contains(side.name())),
    );
    if named.is_empty() { Side::CLIENTS.into_iter().filter(has).collect() } else { named }
}

pub(super) fn read(
    files: &Files,
    values: &Values,
    configuration: &mut Configuration,
    lang: Lang,
) -> Result<(), Stop> {
    let documents = files.documents.iter().filter(|it| !it.is_spring && !it.entries.is_empty());
    let mut used = Vec::from_iter(documents.clone().filter(|it| sides_of(it).is_empty()));
    for side in Side::CLIENTS {
        let mut clients =
            Vec::from_iter(documents.clone().filter(|it| sides_of(it).contains(&side)));
        // A log shows what has really run.
        if clients.iter().any(|it| it.format == Format::Log(side)) {
            clients.retain(|it| it.format == Format::Log(side));
        }
        let Some(document) = choose(clients, side, values)? else { continue };
        let is_log = document.format == Format::Log(side);
        if side == Side::Consumer {
            configuration.has_container =
                is_log && (configuration.has_container || files.has_spring_log);
        }
        configuration.add_side(side);
        configuration.values.retain(|setting, _| setting.side != side || setting.is_of_container());
        configuration.entries.extend(document.entries.iter().cloned());
        for entry in document.entries.iter() {
            if let Some(setting) = Setting::of_client(&entry.key).filter(|it| it.side == side) {
                configuration.take(setting, entry, resolve(&entry.value, setting, values), lang)?;
            }
        }
        used.extend((!used.iter().any(|it| std::ptr::eq(*it, document))).then_some(document));
    }
    for document in used {
        let sides = sides_of(document);
        for entry in &document.entries {
            if Setting::of_client(&entry.key).is_some_and(|it| sides.contains(&it.side)) {
                continue;
            }
            let own = in_own_code(&entry.key).inspect(|(side, _)| configuration.add_side(*side));
            let effect =
                own.map_or_else(|| effect_in_client(&entry.key, &sides), |(_, effect)| effect);
            configuration.others.extend(Other::new(entry, effect));
        }
    }
    Ok(())
}

/// One of several clients, which are numbered in the order of the inputs.
fn choose<'a>(
    clients: Vec<&'a Document>,
    side: Side,
    values: &Values,
) -> Result<Option<&'a Document>, Stop> {
    let name = |document: &&Document| {
        let place = &document.entries[0].place;
        format!("{}:{}", place.file, place.line).trim_start_matches(':').to_owned()
    };
    match clients.iter().find(|it| values.get(side.name()) == Some(&name(it))) {
        Some(chosen) => Ok(Some(chosen)),
        None if clients.len() <= 1 => Ok(clients.first().copied()),
        None => Err(Question::stop(side.name(), Subject::Client(side), clients.iter().map(name))),
    }
}

/// A config provider or a script replaces `${…}`, so only the user knows its value.
fn resolve(text: &str, setting: &Setting, values: &Values) -> Result<String, String> {
    let Some((_, variable)) = text.split_once("${") else { return Ok(text.to_owned()) };
    let name = variable.trim_start_matches("env:").split(['}', ':']).next().unwrap_or_default();
    let is_variable = !name.is_empty()
        && name.chars().all(|it| it.is_ascii_uppercase() || it.is_ascii_digit() || it == '_');
    let name = if is_variable { name } else { setting.name };
    values.get(name).map(str::to_owned).ok_or_else(|| name.to_owned())
}
