//! Spring's properties: relaxed names and placeholders. Source: `ConfigurationPropertyName`, `PlaceholderParser`.

use std::cell::{Cell, RefCell};
use std::collections::{BTreeMap, BTreeSet};

use super::uniform;
use crate::choices::Values;
use crate::files::{Entry, Format};

/// Placeholders can refer to each other, so one value may take only so many of them.
const PLACEHOLDERS_MAX: u32 = 50;

/// The parts of a key. Brackets keep a part together, and a variable has underscores in place of dots.
pub(super) fn elements(entry: &Entry) -> Vec<String> {
    if entry.format == Format::Environment {
        return entry.key.split('_').map(str::to_ascii_lowercase).collect();
    }
    let (dotted, bracketed) = entry.key.split_once('[').unwrap_or((&entry.key, ""));
    let parts = dotted.split('.').chain(bracketed.split(['[', ']']));
    parts.filter(|part| !part.is_empty()).map(str::to_owned).collect()
}

/// The entries of the active documents, of which later ones take precedence.
pub(super) struct Properties<'a> {
    by_name: BTreeMap<String, &'a Entry>,
    values: &'a Values,
    /// The uniform names to which a placeholder has referred.
    referred: RefCell<BTreeSet<String>>,
}

impl<'a> Properties<'a> {
    pub(super) fn new(
        entries: impl Iterator<Item = &'a Entry>,
        values: &'a Values,
    ) -> Properties<'a> {
        let mut by_name = BTreeMap::new();
        by_name.extend(entries.map(|entry| (uniform(&entry.key), entry)));
        Properties { by_name, values, referred: RefCell::default() }
    }

    pub(super) fn get(&self, name: &str) -> Option<&'a Entry> {
        self.by_name.get(&uniform(name)).copied()
    }

    pub(super) fn is_referred_to(&self, entry: &Entry) -> bool {
        self.referred.borrow().contains(&uniform(&entry.key))
    }

    /// A text without its placeholders, or the name of the first one that has no value.
    pub(super) fn resolve(&self, text: &str) -> Result<String, String> {
        self.resolve_within(text, &Cell::new(PLACEHOLDERS_MAX))
    }

    fn resolve_within(&self, text: &str, left: &Cell<u32>) -> Result<String, String> {
        let Some((before, rest)) = text.split_once("${") else { return Ok(text.to_owned()) };
        let mut depth = 0;
        let end = rest.find(|it| {
            depth += i32::from(it == '{') - i32::from(it == '}');
            depth < 0
        });
        let Some(end) = end else { return Ok(text.to_owned()) };
        let (name, default) =
            rest[..end].split_once(':').map_or((&rest[..end], None), |(name, it)| (name, Some(it)));
        let unknown = || {
            String::from_iter(
                name.chars()
                    .take_while(|it| it.is_ascii_alphanumeric() || "._-".contains(*it))
                    .take(60),
            )
        };
        left.set(left.get().checked_sub(1).ok_or_else(unknown)?);
        self.referred.borrow_mut().insert(uniform(name));
        // `acks: ${ACKS}` refers to a variable, and `app.acks: ${APP_ACKS}` does not refer to itself.
        let entry = self.get(name).filter(|entry| entry.value != text);
        let value = match self.values.get(name).or(entry.map(|it| &*it.value)).or(default) {
            Some(value) => self.resolve_within(value, left)?,
            None => return Err(unknown()),
        };
        Ok([before, &value, &self.resolve_within(&rest[end + 1..], left)?].concat())
    }
}
