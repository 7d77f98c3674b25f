//! Decides which of Spring Boot's profiles and documents are active. Source: `Profiles`, `ConfigDataEnvironment`, `ProfilesParser`.

use super::properties::{Properties, Rank};
use super::{elements, relaxed, uniform};
use crate::choices::{PROFILE, Question, Stop, Subject};
use crate::doubts::{Cause, Doubt};
use crate::files::{Entry, File, Format, Place};

const DEFAULT: &str = "default";
const ON_PROFILE: &str = "spring.config.activate.on-profile";
const ON_PLATFORM: &str = "spring.config.activate.on-cloud-platform";
const PLATFORM: &str = "spring.main.cloud-platform";
const GROUP: &str = "spring.profiles.group";
/// The form of [`ON_PROFILE`] before Spring Boot 2.4.
const LEGACY: &str = "spring.profiles";

#[derive(Default)]
pub(super) struct Profiles {
    /// Later ones take precedence.
    pub(super) active: Vec<String>,
    /// What the profiles could be.
    pub(super) choices: Vec<String>,
    /// The active profiles that have no file, no document and no group.
    pub(super) missing: Vec<Doubt>,
    pub(super) has_legacy_form: bool,
}

/// The value of a key in a document, with the items of a list joined.
fn value(document: &[Entry], key: &str) -> Option<String> {
    let name = relaxed(key);
    let is_item = |rest: &str| {
        rest.is_empty() || rest.strip_prefix('.').is_some_and(|it| it.parse::<u8>().is_ok())
    };
    let entries = document.iter().filter(|it| it.name.strip_prefix(&name).is_some_and(is_item));
    Some(Vec::from_iter(entries.map(|it| &*it.value)).join(",")).filter(|it| !it.is_empty())
}

fn condition(document: &[Entry]) -> Option<String> {
    value(document, ON_PROFILE).or_else(|| value(document, LEGACY))
}

pub(super) fn has_condition(document: &[Entry]) -> bool {
    condition(document).or_else(|| value(document, ON_PLATFORM)).is_some()
}

/// Whether the conditions of a document hold. Before the profiles are known, none about a profile does.
pub(super) fn is_active<'a>(
    document: &[Entry],
    profiles: Option<&[String]>,
    properties: impl FnOnce() -> Properties<'a>,
) -> Result<bool, Stop> {
    let fits = condition(document)
        .is_none_or(|it| profiles.is_some_and(|all| it.len() < 1_000 && holds(&it, all)));
    let Some(platform) = value(document, ON_PLATFORM).filter(|_| fits) else { return Ok(fits) };
    let platform = uniform(&platform);
    match properties().get(PLATFORM)? {
        Some(actual) => Ok(uniform(&actual.value) == platform),
        None => Err(Question::stop(PLATFORM, Subject::Profile, ["none", &platform])),
    }
}

fn names(list: &str) -> impl Iterator<Item = String> {
    let names = list.split([',', '&', '|', '!', '(', ')']).map(str::trim);
    names.filter(|name| !name.is_empty()).map(|name| name.chars().take(60).collect())
}

/// The names in the entries of a list; `None` if a placeholder has no value. `placeholders` gets those that were looked up.
pub(super) fn names_in(
    properties: &Properties<'_>,
    entries: &[&Entry],
    placeholders: &mut Vec<String>,
) -> Result<Option<Vec<String>>, Stop> {
    let mut all = Vec::new();
    for entry in entries {
        let Ok(resolved) = properties.resolve(entry)? else { return Ok(None) };
        all.extend(names(&resolved.text));
        placeholders.extend(resolved.placeholders);
    }
    Ok(Some(all))
}

/// Whether an expression such as `prod & !(eu | us)` holds. A comma means "or".
fn holds(expression: &str, active: &[String]) -> bool {
    let expression = expression.trim();
    for operators in [&[',', '|'][..], &['&']] {
        let mut depth = 0;
        let parts = Vec::from_iter(expression.split(|it| {
            depth += i32::from(it == '(') - i32::from(it == ')');
            depth == 0 && operators.contains(&it)
        }));
        if parts.len() > 1 {
            let mut results = parts.into_iter().map(|part| holds(part, active));
            return if operators == ['&'] { results.all(|it| it) } else { results.any(|it| it) };
        }
    }
    match (
        expression.strip_prefix('!'),
        expression.strip_prefix('(').and_then(|it| it.strip_suffix(')')),
    ) {
        (Some(negated), _) => !holds(negated, active),
        (_, Some(inner)) => holds(inner, active),
        _ => active.iter().any(|name| name == expression),
    }
}

/// Each profile, and the profiles that an expression needs together.
fn choices(files: &[(&File, Option<&str>)]) -> Vec<String> {
    let read =
        files.iter().filter(|(file, _)| matches!(file.format, Format::Yaml | Format::Properties));
    let documents = read.flat_map(|(file, profile)| file.documents.iter().map(|it| (it, *profile)));
    let has_common =
        documents.clone().any(|(it, profile)| profile.is_none() && condition(it).is_none());
    let mut choices = Vec::from_iter(has_common.then(|| DEFAULT.to_owned()));
    for (document, profile) in documents {
        let expression = condition(document).unwrap_or_default();
        let groups = document.iter().filter(|it| it.name.starts_with(GROUP));
        let groups = groups.filter_map(|it| elements(&it.key).nth(3));
        let together =
            Vec::from_iter(profile.into_iter().flat_map(names).chain(names(&expression)));
        let is_combined = together.len() > 1 && (expression.contains('&') || profile.is_some());
        for choice in groups
            .flat_map(names)
            .chain(together.clone())
            .chain(is_combined.then(|| together.join(",")))
        {
            choices.extend((!choices.contains(&choice)).then_some(choice));
        }
    }
    choices
}

/// Collects the active profiles, each with the place that names it.
struct Activation<'a, 'b> {
    properties: &'b Properties<'a>,
    placeholders: &'b mut Vec<String>,
    active: Vec<(String, Place)>,
    groups: Vec<String>,
    doubts: Vec<Doubt>,
}

impl Activation<'_, '_> {
    /// Adds the profiles of a list, each followed by the members of its group.
    fn add(&mut self, entries: &[&Entry]) -> Result<(), Stop> {
        for entry in entries {
            let names = names_in(self.properties, &[entry], self.placeholders)?;
            self.doubts.extend(names.is_none().then(|| Doubt::in_entry(Cause::Source, entry)));
            for name in names.into_iter().flatten() {
                self.add_name(name, &entry.place)?;
            }
        }
        Ok(())
    }

    fn add_name(&mut self, name: String, place: &Place) -> Result<(), Stop> {
        if self.active.iter().any(|(other, _)| *other == name) || self.active.len() > 100 {
            return Ok(());
        }
        let members = self.properties.list(&format!("{GROUP}.{name}"))?;
        self.groups.extend((!members.is_empty()).then(|| name.clone()));
        self.active.push((name, place.clone()));
        self.add(&members)
    }
}

impl Profiles {
    /// `properties` has what Spring loads without profiles, and `files` each of its files with the profile in that file's name.
    pub(super) fn new(
        properties: &Properties<'_>,
        files: &[(&File, Option<&str>)],
        placeholders: &mut Vec<String>,
    ) -> Result<Profiles, Stop> {
        let (choices, listed) = (choices(files), properties.list(PROFILE)?);
        let defaults = properties.list("spring.profiles.default")?;
        let given = names_in(properties, &listed, placeholders)?;
        let is_open = given.as_ref().is_none_or(|it| it.is_empty() && defaults.is_empty());
        if is_open && choices.len() > 1 {
            return Err(Question::stop(PROFILE, Subject::Profile, choices));
        }
        let (active, groups, doubts) = Default::default();
        let mut activation = Activation { properties, placeholders, active, groups, doubts };
        // Every source adds its own list. All files of variables together are one source.
        for sources in
            properties.sources.chunk_by(|a, b| [a.rank, b.rank] == [Rank::Environment; 2])
        {
            let one = Properties { sources: sources.to_vec(), ..*properties };
            activation.add(&one.list("spring.profiles.include")?)?;
        }
        match choices.first() {
            Some(only) if is_open && only != DEFAULT => {
                activation.add_name(only.clone(), &Place::default())?
            }
            // The user names the default profile to say that no other one is active.
            _ if listed.iter().all(|it| it.format == Format::Option && it.value == DEFAULT) => {}
            _ => activation.add(&listed)?,
        }
        if activation.active.is_empty() {
            activation.add(&defaults)?;
        }
        if activation.active.is_empty() {
            activation.add_name(DEFAULT.to_owned(), &Place::default())?;
        }

        let Activation { active: placed, groups, doubts: mut missing, .. } = activation;
        let active = Vec::from_iter(placed.iter().map(|(name, _)| name.clone()));
        let documents = files.iter().flat_map(|(file, _)| &file.documents);
        let conditions = documents.clone().filter_map(|it| condition(it));
        let conditions =
            Vec::from_iter(conditions.filter(|it| it.len() < 1_000 && holds(it, &active)));
        for (name, place) in placed {
            let is_known = name == DEFAULT
                || groups.contains(&name)
                || files.iter().any(|(_, profile)| *profile == Some(&name))
                || conditions.iter().any(|it| names(it).any(|it| it == name));
            let file = format!(
                "application-{}.yml",
                name.replace(|it: char| !it.is_alphanumeric() && !"._-".contains(it), "")
            );
            missing.extend((!is_known).then(|| Doubt::in_text(Cause::MissingFile, &file, place)));
        }
        let has_legacy_form = documents.into_iter().any(|it| value(it, LEGACY).is_some());
        Ok(Profiles { active, choices, missing, has_legacy_form })
    }
}
