//! Finds duplicate keys. Derived types notice them only among their own fields, and `serde_json::Value` not at all.

use std::collections::BTreeSet;
use std::fmt;

use serde::Deserialize;
use serde::de::{Deserializer, MapAccess, Visitor};
use serde_json::value::RawValue;

/// The first key at any depth that repeats within its object: decoded, and as it is written.
pub(super) fn first_duplicate(value: &RawValue) -> serde_json::Result<Option<(String, &RawValue)>> {
    let mut children = Vec::new();
    if value.get().starts_with('[') {
        children = Vec::deserialize(value)?;
    } else if value.get().starts_with('{') {
        let mut seen = BTreeSet::new();
        for (key, child) in value.deserialize_map(Entries)? {
            if let Some(name) = seen.replace(String::deserialize(key)?) {
                return Ok(Some((name, key)));
            }
            children.push(child);
        }
    }
    children.into_iter().find_map(|child| first_duplicate(child).transpose()).transpose()
}

/// Collects an object's entries, duplicates included.
struct Entries;

impl<'de> Visitor<'de> for Entries {
    type Value = Vec<(&'de RawValue, &'de RawValue)>;

    fn expecting(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str("an object")
    }

    fn visit_map<A: MapAccess<'de>>(self, mut map: A) -> Result<Self::Value, A::Error> {
        std::iter::from_fn(|| map.next_entry().transpose()).collect()
    }
}
