//! Flattens YAML into keys with dots, as Spring Boot's `YamlPropertySourceLoader` does.

use std::rc::Rc;

use highwater_cluster_input::yaml::Yaml;
use highwater_messages::{Lang, my_app as words};

use super::{Entry, Format, Place};

/// The entries of each document, in the order of their lines.
pub(super) fn read(
    text: &str,
    start: &Place,
    format: Format,
    lang: Lang,
) -> Result<Vec<Vec<Entry>>, String> {
    let documents = Yaml::load_all(text, start.line).map_err(|error| {
        let line = start.line + error.marker().line().min(text.lines().count()).max(1) - 1;
        words::invalid_yaml(lang, start.at(line).text(lang), error.info())
    })?;
    Ok(Vec::from_iter(documents.iter().map(|root| {
        let mut entries = Vec::new();
        // Spring gives a document that is no mapping this key.
        let named =
            Yaml { entries: [("document".to_owned(), Rc::clone(root))].into(), ..Yaml::default() };
        flatten(
            if root.entries.is_empty() { &named } else { root },
            "",
            &mut |key, inherited, value, line| {
                entries.push(Entry { inherited, ..Entry::new(key, value, start.at(line), format) });
            },
        );
        entries.sort_by_key(|entry| entry.place.line);
        entries
    })))
}

/// `add` gets each key, the length of its prefix, its value and its line.
fn flatten(mapping: &Yaml, prefix: &str, add: &mut dyn FnMut(String, usize, String, usize)) {
    for (name, node) in &mapping.entries {
        let key = if name.starts_with('[') {
            [prefix.trim_end_matches('.'), name].concat()
        } else {
            [prefix, name].concat()
        };
        // YAML takes the `{{ name }}` of a template for a mapping whose key is a mapping.
        let value = if node.entries.contains_key("") {
            format!("${{{key}}}")
        } else if !node.entries.is_empty() {
            flatten(node, &format!("{key}."), add);
            continue;
        } else if node.items.is_empty() {
            node.text.clone()
        } else {
            for (index, item) in node.items.iter().enumerate() {
                flatten(item, &format!("{key}[{index}]."), add);
            }
            Vec::from_iter(node.items.iter().map(|item| &*item.text)).join(",")
        };
        add(key, prefix.len(), value, node.line);
    }
}
