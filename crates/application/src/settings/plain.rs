//! Reads the properties and the logged values of clients. A log takes the place of what other files say about its client.

use highwater_messages::Lang;

use super::others::{INTERCEPTORS, effect_in_client, is_of_other_library};
use super::*;
use crate::files::{File, file_name, is_spring_key};

fn sides_of(file: &File) -> Vec<Side> {
    let has = |side: &Side| match file.format {
        Format::Log(own) => own == *side,
        _ => file.entries().any(|it| side_of_key(&it.key) == Some(*side)),
    };
    // A producer's file can have a stray setting of a consumer.
    let is_named = |side: &Side| file_name(&file.path).contains(side.name());
    let named = Vec::from_iter(Side::CLIENTS.into_iter().filter(is_named));
    let is_plain =
        file.entries().any(|it| side_of_key(&it.key).is_some() || it.key == "bootstrap.servers");
    if named.is_empty() || !is_plain {
        Side::CLIENTS.into_iter().filter(has).collect()
    } else {
        named
    }
}

/// `of_spring` are the files that Spring has read.
pub(super) fn read(
    files: &Files,
    of_spring: &[&File],
    values: &Values,
    configuration: &mut Configuration,
    lang: Lang,
) -> Result<(), Stop> {
    let plain =
        files.all.iter().filter(|file| !of_spring.iter().any(|it| std::ptr::eq(*it, *file)));
    let plain =
        plain.filter(|file| file.entries().next().is_some() && !values.ignores(&file.label));
    // Another file is only searched, as any text is.
    let is_shared =
        |file: &&File| file.is_unnamed || file.entries().any(|it| it.key == "bootstrap.servers");
    let mut used =
        Vec::from_iter(plain.clone().filter(|it| sides_of(it).is_empty()).filter(is_shared));
    for side in Side::CLIENTS {
        let clients = Vec::from_iter(plain.clone().filter(|it| sides_of(it).contains(&side)));
        let chosen = choose(&clients, side, configuration, values)?;
        for other in clients.iter().filter(|it| chosen.is_none_or(|file| !std::ptr::eq(**it, file)))
        {
            configuration.note(&other.start, Use::Applied);
            let replaced = other.entries().filter_map(|entry| {
                let setting = Setting::of_client(&entry.key)
                    .filter(|it| it.side == side && !it.tried.is_empty())?;
                Other::new(entry, Effect::Replaced(setting, setting.kind.read(&entry.value)?))
            });
            configuration.others.extend(replaced);
        }
        let Some(file) = chosen else { continue };
        if side == Side::Consumer {
            let is_log = file.format == Format::Log(side);
            configuration.has_container =
                is_log && (configuration.has_container || files.has_spring_log);
        }
        configuration.add_side(side);
        let has_container = configuration.has_container;
        configuration.replace(|it| it.side == side && !(it.is_of_container() && has_container));
        configuration.entries.extend(file.entries().cloned());
        for entry in file.entries() {
            if let Some(setting) = Setting::of_client(&entry.key).filter(|it| it.side == side) {
                let taken =
                    configuration.take(setting, entry, resolve(entry, setting, values), lang);
                // Another library has other values too.
                if !matches!(taken, Err(Stop::Error(_)))
                    || !file.entries().any(|it| is_of_other_library(&it.key))
                {
                    taken?;
                }
            }
        }
        used.extend((!used.iter().any(|it| std::ptr::eq(*it, file))).then_some(file));
    }
    used.into_iter().for_each(|file| add_other_keys(file, configuration));
    Ok(())
}

fn add_other_keys(file: &File, configuration: &mut Configuration) {
    let sides = sides_of(file);
    configuration.note(&file.start, Use::Applied);
    for entry in file.entries() {
        match (Setting::of_client(&entry.key), effect_in_client(&entry.key, &sides)) {
            (Some(setting), _) if sides.contains(&setting.side) => {}
            _ if is_of_other_library(&entry.key) => {
                configuration.doubts.push(Doubt::in_entry(Cause::Library, entry));
                configuration.doubts.extend(mentions::in_entry(entry))
            }
            _ if entry.key == INTERCEPTORS && sides.contains(&Side::Consumer) => {
                configuration.doubts.push(Doubt::in_entry(Cause::Interceptor, entry));
            }
            (None, Effect::None)
                if let doubts = mentions::in_entry(entry)
                    && entry.key != INTERCEPTORS
                    && !doubts.is_empty() =>
            {
                configuration.doubts.extend(doubts);
            }
            (_, effect) => configuration.others.extend(Other::new(entry, effect)),
        }
        let is_topic = uniform(&entry.key).contains("topic") && !entry.value.contains("${");
        let name = || TopicName {
            name: Some(entry.value.clone()),
            place: entry.place.clone(),
            is_certain: false,
        };
        configuration.topics.extend(is_topic.then(name));
    }
}

/// One of several clients, each named by its first line; `None` for that of Spring's files.
fn choose<'a>(
    clients: &[&'a File],
    side: Side,
    configuration: &Configuration,
    values: &Values,
) -> Result<Option<&'a File>, Stop> {
    let name =
        |place: &Place| format!("{}:{}", place.file, place.line).trim_start_matches(':').to_owned();
    let first_line =
        |file: &File| file.entries().next().map(|it| name(&it.place)).unwrap_or_default();
    // A log shows what has really run.
    let has_log = clients.iter().any(|it| it.format == Format::Log(side));
    let files = clients.iter().filter(|it| !has_log || it.format == Format::Log(side));
    let mut all = Vec::from_iter(files.map(|it| (first_line(it), Some(*it))));
    let of_spring = configuration.entries.iter().find(|it| is_spring_key(&it.key));
    all.extend(
        of_spring.filter(|_| !has_log && configuration.has(side)).map(|it| (name(&it.place), None)),
    );
    match all.iter().find(|(name, _)| all.len() == 1 || values.get(side.name()) == Some(name)) {
        Some((_, chosen)) => Ok(*chosen),
        None if all.is_empty() => Ok(None),
        None => Err(Question::stop(
            side.name(),
            Subject::Client(side),
            all.into_iter().map(|(name, _)| name),
        )),
    }
}

/// A config provider or a script replaces `${…}`, so only the user knows its value.
fn resolve(entry: &Entry, setting: &Setting, values: &Values) -> Result<Resolved, String> {
    let Some(name) = placeholders(&entry.value).next() else { return Ok(Resolved::plain(entry)) };
    let is_variable =
        !name.is_empty() && !name.contains(|it: char| it.is_lowercase() || ".-".contains(it));
    let name = if is_variable { name } else { setting.name };
    let value = values.get(name).ok_or_else(|| name.to_owned())?;
    Ok(Resolved::plain(&Entry::new(
        name.to_owned(),
        value.to_owned(),
        Place::default(),
        Format::Option,
    )))
}
