//! Spring's property sources: precedence, relaxed names and placeholders.
//! Source: `ConfigurationPropertySourcesPropertySource`, `SystemEnvironmentPropertySource`, `PlaceholderParser`.

use super::{elements, relaxed};
use crate::choices::{IGNORED, PREFER, Question, Stop, Subject, USED, Values};
use crate::files::{Entry, Format};

/// Placeholders can refer to each other, so one value may take only so many of them.
const PLACEHOLDERS_MAX: u32 = 50;

/// The kinds of sources, from the highest precedence to the lowest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(super) enum Rank {
    Chosen,
    Arguments,
    Json,
    Jvm,
    Environment,
    Files,
}

/// A document of a file, the variables of a file, or the properties in one variable.
#[derive(Clone, Copy)]
pub(super) struct Source<'a> {
    pub(super) entries: &'a [Entry],
    pub(super) rank: Rank,
    /// Within a rank, the order of two sources is only known if they have the same group. Questions name it.
    pub(super) group: &'a str,
    /// Whether nothing shows that the application gets it.
    pub(super) is_doubtful: bool,
}

pub(super) type Found<'a> = (Source<'a>, &'a Entry);

/// A text without its placeholders.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct Resolved {
    pub(crate) text: String,
    /// The entry in which the text stands, as its value or as the default of a placeholder.
    pub(crate) source: Entry,
    /// The names that were looked up.
    pub(crate) placeholders: Vec<String>,
    /// Those of them that have no value.
    pub(crate) defaulted: Vec<String>,
}

impl Resolved {
    pub(super) fn plain(entry: &Entry) -> Resolved {
        let (placeholders, defaulted) = Default::default();
        Resolved { text: entry.value.clone(), source: entry.clone(), placeholders, defaulted }
    }
}

/// The names of the placeholders in a text.
pub(crate) fn placeholders(text: &str) -> impl Iterator<Item = &str> {
    text.split("${").skip(1).map(|rest| printable_name(rest.trim_start_matches("env:")))
}

/// Where a list with commas has a name.
fn position(list: &str, name: &str) -> Option<usize> {
    format!(",{list},").find(&format!(",{name},"))
}

fn printable_name(text: &str) -> &str {
    let end = text.find(|it: char| !it.is_ascii_alphanumeric() && !"._-".contains(it));
    &text[..end.unwrap_or(text.len()).min(60)]
}

impl<'a> Source<'a> {
    /// A variable has underscores in place of dots.
    pub(super) fn is_variable(&self, entry: &Entry) -> bool {
        match self.rank {
            Rank::Environment => true,
            Rank::Chosen => !entry.key.contains('.'),
            _ => false,
        }
    }

    /// The parts of the key of one of its entries.
    pub(super) fn elements(&self, entry: &Entry) -> Vec<String> {
        if self.is_variable(entry) && !entry.key.contains('.') {
            entry.key.split('_').map(str::to_ascii_lowercase).collect()
        } else {
            elements(&entry.key).map(str::to_owned).collect()
        }
    }

    /// Whether an entry is the property with this name. In a variable, a dash is left out or is an underscore.
    pub(super) fn binds(&self, entry: &Entry, name: &Name) -> bool {
        if self.is_variable(entry) && !entry.key.contains('.') {
            name.variables.iter().any(|it| it.eq_ignore_ascii_case(&entry.key))
        } else {
            entry.name == name.relaxed
        }
    }

    /// Whether a placeholder finds an entry. Only a name in the canonical form is relaxed.
    pub(super) fn fills(&self, entry: &Entry, placeholder: &str, name: &Name) -> bool {
        let is_canonical = !placeholder.contains(|it: char| it.is_ascii_uppercase() || it == '_');
        entry.key == placeholder
            || is_canonical && self.binds(entry, name)
            || self.is_variable(entry) && entry.key == name.variables[1].to_ascii_uppercase()
    }

    /// Its entries, from the highest precedence to the lowest.
    pub(super) fn found(self) -> impl Iterator<Item = Found<'a>> {
        self.entries.iter().rev().map(move |entry| (self, entry))
    }
}

/// The name of a property in the forms in which keys and variables have it.
pub(super) struct Name {
    relaxed: String,
    variables: [String; 2],
}

impl Name {
    pub(super) fn new(name: &str) -> Name {
        let variable = name.replace(['.', '['], "_").replace(']', "");
        Name {
            relaxed: relaxed(name),
            variables: [variable.replace('-', ""), variable.replace('-', "_")],
        }
    }
}

#[derive(Clone)]
pub(super) struct Properties<'a> {
    /// From the highest precedence to the lowest.
    pub(super) sources: Vec<Source<'a>>,
    pub(super) values: &'a Values,
}

impl<'a> Properties<'a> {
    pub(super) fn all(&self) -> impl Iterator<Item = Found<'a>> {
        self.sources.iter().flat_map(|source| source.found())
    }

    /// The entry that wins among some for the same property. Where the files don't determine that, the user is asked.
    pub(super) fn choose(
        &self,
        all: impl Iterator<Item = Found<'a>>,
    ) -> Result<Option<Found<'a>>, Stop> {
        let mut best = Vec::<Found<'a>>::new();
        for (source, entry) in all {
            if best.first().is_some_and(|(first, _)| first.rank != source.rank) {
                break;
            }
            if !best.iter().any(|(other, _)| other.group == source.group) && self.is_used(source)? {
                best.push((source, entry));
            }
        }
        if best.iter().all(|(_, entry)| entry.value == best[0].1.value) {
            let first = best.first().copied();
            if let Some((_, entry)) = first.filter(|(_, it)| it.format == Format::Option) {
                self.values.get(&entry.key);
            }
            return Ok(first);
        }
        let preferred = self.values.get(PREFER).unwrap_or_default();
        let found = best
            .iter()
            .filter_map(|it| Some((position(preferred, it.0.group)?, it)))
            .min_by_key(|(at, _)| *at)
            .map(|(_, it)| it);
        let longer = |(source, _): &Found<'_>| format!("{preferred},{}", source.group);
        let lists = best.iter().map(|it| longer(it).trim_start_matches(',').to_owned());
        found.map(|it| Some(*it)).ok_or_else(|| Question::stop(PREFER, Subject::Order, lists))
    }

    fn is_used(&self, source: Source<'_>) -> Result<bool, Stop> {
        let is_preferred =
            || self.values.get(PREFER).is_some_and(|all| position(all, source.group).is_some());
        match source.is_doubtful.then(|| self.values.get(source.group)) {
            None | Some(Some(USED)) => Ok(true),
            Some(Some(IGNORED)) => Ok(false),
            Some(_) if is_preferred() => Ok(true),
            Some(_) => Err(Question::stop(source.group, Subject::Source, [USED, IGNORED])),
        }
    }

    pub(super) fn get(&self, name: &str) -> Result<Option<&'a Entry>, Stop> {
        let name = Name::new(name);
        Ok(self
            .choose(self.all().filter(|(it, entry)| it.binds(entry, &name)))?
            .map(|(_, entry)| entry))
    }

    /// The entries of a list: one with commas, or one for each index. A list comes from a single source.
    pub(super) fn list(&self, name: &str) -> Result<Vec<&'a Entry>, Stop> {
        let item = |index: usize| Name::new(&format!("{name}[{index}]"));
        let (whole, first) = (Name::new(name), item(0));
        let starts = |(source, entry): &Found<'_>| {
            source.binds(entry, &whole) || source.binds(entry, &first)
        };
        let Some((source, entry)) = self.choose(self.all().filter(starts))? else {
            return Ok(Vec::new());
        };
        let items = (1..)
            .map(item)
            .map_while(|name| source.entries.iter().rfind(|it| source.binds(it, &name)));
        Ok([entry].into_iter().chain(items).collect())
    }

    /// The value of an entry without its placeholders, or the name of the first one that has no value.
    pub(super) fn resolve(&self, entry: &Entry) -> Result<Result<Resolved, String>, Stop> {
        let (mut resolved, mut left) = (Resolved::plain(entry), PLACEHOLDERS_MAX);
        let text = self.replace(&entry.value, &mut resolved, &mut left)?;
        Ok(text.map(|text| Resolved { text, ..resolved }))
    }

    fn replace(
        &self,
        text: &str,
        resolved: &mut Resolved,
        left: &mut u32,
    ) -> Result<Result<String, String>, Stop> {
        let Some((before, rest)) = text.split_once("${") else { return Ok(Ok(text.to_owned())) };
        let (mut depth, mut colon) = (0, None);
        let end = rest.char_indices().find(|&(index, it)| {
            depth += i32::from(it == '{') - i32::from(it == '}');
            colon = colon.or((it == ':' && depth == 0).then_some(index));
            depth < 0
        });
        let Some((end, _)) = end else { return Ok(Ok(text.to_owned())) };
        let (name, default) = (&rest[..colon.unwrap_or(end)], colon.map(|at| &rest[at + 1..end]));
        let Some(fewer) = left.checked_sub(1) else {
            return Ok(Err(printable_name(name).to_owned()));
        };
        *left = fewer;
        let name = match self.replace(name, resolved, left)? {
            Ok(name) => name,
            unknown => return Ok(unknown),
        };
        let (forms, shown) = (Name::new(&name), printable_name(&name).to_owned());
        // The `{{ name }}` of a template refers to its own key.
        let fills =
            |(source, entry): &Found<'_>| entry.value != text && source.fills(entry, &name, &forms);
        resolved.placeholders.push(shown.clone());
        let value = match (self.choose(self.all().filter(fills))?, default) {
            (Some((_, entry)), _) => {
                resolved.source = entry.clone();
                &entry.value
            }
            (None, Some(default)) => {
                resolved.defaulted.push(shown);
                default
            }
            (None, None) => return Ok(Err(shown)),
        };
        let [value, after] = [value, &rest[end + 1..]].map(|it| self.replace(it, resolved, left));
        let (value, after) = (value?, after?);
        Ok(value.and_then(|value| Ok([before, &value, &after?].concat())))
    }
}
