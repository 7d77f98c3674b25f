//! Flattens YAML into keys with dots, as Spring Boot's `YamlPropertySourceLoader` does.

use highwater_cluster_input::yaml::Yaml;
use highwater_messages::{Lang, my_app as words};

use super::Entry;

/// The entries of each document, in the order of their lines.
pub(super) fn read(text: &str, template: &Entry, lang: Lang) -> Result<Vec<Vec<Entry>>, String> {
    let start = &template.place;
    let documents = Yaml::load_all(text, start.line).map_err(|error| {
        let line = (start.line + error.marker().line() - 1).min(template.last_line);
        words::invalid_yaml(lang, start.at(line).text(lang), error.info())
    })?;
    Ok(Vec::from_iter(documents.iter().map(|root| {
        let mut entries = Vec::new();
        flatten(root, "", template, &mut entries);
        entries.sort_by_key(|entry| entry.place.line);
        entries
    })))
}

fn flatten(mapping: &Yaml, prefix: &str, template: &Entry, entries: &mut Vec<Entry>) {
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
            flatten(node, &format!("{key}."), template, entries);
            continue;
        } else if node.items.is_empty() {
            node.text.clone()
        } else {
            Vec::from_iter(node.items.iter().map(|item| &*item.text)).join(",")
        };
        let place = template.place.at(node.line);
        entries.push(Entry { key, inherited: prefix.len(), value, place, ..template.clone() });
    }
}
