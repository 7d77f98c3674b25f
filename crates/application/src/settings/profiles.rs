//! Decides which of Spring Boot's documents are active, and their precedence. Source: `Profiles`, `ConfigDataEnvironment`, `ProfilesParser`.

use super::properties::Properties;
use super::uniform;
use crate::choices::{PROFILE, Question, Stop, Subject, Values};
use crate::files::{Document, Entry, Format};

const DEFAULT: &str = "default";
const ON_PROFILE: &str = "spring.config.activate.on-profile";
const ON_PLATFORM: &str = "spring.config.activate.on-cloud-platform";
const PLATFORM: &str = "spring.main.cloud-platform";
/// The form of [`ON_PROFILE`] before Spring Boot 2.4.
const LEGACY: &str = "spring.profiles";

pub(super) struct Activation<'a> {
    /// The active documents. Later ones take precedence.
    pub(super) documents: Vec<&'a Document>,
    pub(super) active: Vec<String>,
    /// What the profiles could be.
    pub(super) choices: Vec<String>,
    pub(super) has_legacy_form: bool,
}

fn entry<'a>(document: &'a Document, key: &str) -> Option<&'a Entry> {
    let key = uniform(key);
    document.entries.iter().rfind(|entry| uniform(&entry.key) == key && !entry.value.is_empty())
}

fn condition(document: &Document) -> Option<&str> {
    Some(&entry(document, ON_PROFILE).or(entry(document, LEGACY))?.value)
}

/// The profile of a file such as `application-prod.yml`.
fn profile_of_file(document: &Document) -> Option<&str> {
    Some(document.name.strip_prefix("application-")?.rsplit_once('.')?.0)
}

fn names(list: &str) -> impl Iterator<Item = String> {
    let names = list.split([',', '&', '|', '!', '(', ')']).map(str::trim);
    names.filter(|name| !name.is_empty()).map(|name| name.chars().take(60).collect())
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
fn choices(documents: &[&Document], common: &[&Document]) -> Vec<String> {
    let mut choices = Vec::from_iter((!common.is_empty()).then(|| DEFAULT.to_owned()));
    for document in documents {
        let expression = condition(document).unwrap_or_default();
        let groups =
            document.entries.iter().filter_map(|it| it.key.strip_prefix("spring.profiles.group."));
        let together = Vec::from_iter(
            profile_of_file(document).into_iter().flat_map(names).chain(names(expression)),
        );
        let is_combined =
            together.len() > 1 && (expression.contains('&') || profile_of_file(document).is_some());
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

/// Adds a profile and the members of its group.
fn activate(name: String, properties: &Properties<'_>, active: &mut Vec<String>) {
    if active.contains(&name) || active.len() > 100 {
        return;
    }
    let members = properties.get(&format!("spring.profiles.group.{name}"));
    active.push(name);
    for member in members.into_iter().flat_map(|entry| names(&entry.value)) {
        activate(member, properties, active);
    }
}

pub(super) fn activation<'a>(
    documents: &[&'a Document],
    values: &Values,
) -> Result<Activation<'a>, Stop> {
    let is_common = |it: &&Document| condition(it).is_none() && profile_of_file(it).is_none();
    let mut common = Vec::from_iter(documents.iter().copied().filter(is_common));
    common.sort_by_key(|document| precedence(document, &[]));
    let properties = Properties::new(common.iter().flat_map(|it| &it.entries), values);
    let property = |key| properties.get(key).map(|entry| properties.resolve(&entry.value));
    let is_set =
        |list: &Result<String, String>| !list.as_ref().is_ok_and(|it| it.trim().is_empty());
    let given = values.get(PROFILE).map(|list| Ok(list.to_owned()));
    let given = given.or(property(PROFILE).filter(is_set)).or(property("spring.profiles.default"));
    let choices = choices(documents, &common);
    let list = match given {
        Some(Ok(list)) => list,
        _ if choices.len() > 1 => return Err(Question::stop(PROFILE, Subject::Profile, choices)),
        _ => choices.concat(),
    };
    let included = property("spring.profiles.include").and_then(Result::ok).unwrap_or_default();
    let mut active = Vec::new();
    for name in names(&included).chain(names(&list)) {
        activate(name, &properties, &mut active);
    }

    let mut chosen = Vec::new();
    for document in documents {
        let fits = profile_of_file(document)
            .into_iter()
            .chain(condition(document))
            .all(|it| it.len() < 1_000 && holds(it, &active));
        let Some(platform) = entry(document, ON_PLATFORM).filter(|_| fits) else {
            chosen.extend(fits.then_some(*document));
            continue;
        };
        let platform = uniform(&platform.value);
        match values.get(PLATFORM).or(properties.get(PLATFORM).map(|it| &*it.value)) {
            Some(actual) => chosen.extend((uniform(actual) == platform).then_some(*document)),
            None => return Err(Question::stop(PLATFORM, Subject::Profile, ["none", &platform])),
        }
    }
    chosen.sort_by_key(|document| precedence(document, &active));
    let has_legacy_form = documents.iter().any(|document| entry(document, LEGACY).is_some());
    Ok(Activation { documents: chosen, active, choices, has_legacy_form })
}

/// Variables come above files, the file of a later profile above others, and properties above YAML.
fn precedence(document: &Document, active: &[String]) -> impl Ord + use<> {
    let profile = active.iter().position(|name| Some(&**name) == profile_of_file(document));
    (document.format == Format::Environment, profile, document.format == Format::Properties)
}
