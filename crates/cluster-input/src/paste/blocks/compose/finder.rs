//! Finds a Compose file in a paste, and restores indentation that a web page has dropped.

use highwater_input::{is_fence, is_prompt};

use crate::paste::blocks::lines::{Line, is_name};

/// The keys of a service that are read.
const READ_KEYS: &str =
    "image environment command entrypoint env_file hostname container_name scale";
const OTHER_KEYS: &str = "build ports expose networks volumes depends_on restart healthcheck deploy user links labels platform profiles logging extra_hosts network_mode ulimits";

/// Whether a text has one of the keys by which [`Finder`] recognizes a file.
pub(crate) fn has_keys(text: &str) -> bool {
    text.contains("services:") || text.contains("environment:")
}

pub(crate) struct Document {
    /// The number of lines that are not blank.
    pub(crate) length: usize,
    pub(super) first_line: usize,
    pub(super) yaml: String,
    pub(super) was_flat: bool,
}

#[derive(Default)]
pub(crate) struct Finder {
    /// The last line of other YAML.
    checked_until: usize,
}

impl Finder {
    /// The Compose file, or list of services, that begins at the first line.
    pub(crate) fn find(&mut self, lines: &[Line<'_>]) -> Option<Document> {
        let first = &lines[0];
        if first.number <= self.checked_until {
            return None;
        }
        if !is_top_level_key(first) {
            // What is nested in a Kubernetes resource is no Compose file either.
            let nested = lines[1..]
                .iter()
                .take_while(|line| is_kubernetes(first) && line.indent() > first.indent());
            self.checked_until = nested.last().unwrap_or(first).number;
            return None;
        }
        let is_nested =
            |line: &Line<'_>| line.indent() > first.indent() && key(line) != Some("Topic");
        let belongs = |(index, line): &(usize, &Line<'_>)| {
            // A damaged line between nested ones is left for the YAML parser to report.
            let is_inside =
                lines.get(index + 1).is_some_and(|next| is_nested(next) && is_yaml(next));
            is_nested(line)
                || is_top_level_key(line)
                || line.text.starts_with(['#', '-']) && line.text != "---"
                || is_inside && !is_end(line)
        };
        let block = &lines[..lines.iter().enumerate().take_while(belongs).count()];
        let block = &block[..=block.iter().rposition(|line| !line.text.starts_with('#'))?];
        self.checked_until = block.last()?.number;
        let position = |name| block.iter().position(|line| key(line) == Some(name));
        let services =
            block.iter().position(|line| key(line) == Some("services") && !is_nested(line));
        if let (None, Some(nested)) = (services, position("services")) {
            // The file is indented under a caption such as `compose.yaml:`.
            self.checked_until = block[..nested].iter().rfind(|line| !is_nested(line))?.number;
            return None;
        }
        services.or(position("environment").and(position("image")))?;

        let was_flat = !block.iter().any(is_nested);
        let texts = if was_flat {
            indent(lines, services.map_or(0, |at| at + 1))
        } else {
            block.iter().map(|line| line.raw[line.indent().min(first.indent())..].into()).collect()
        };
        let (mut yaml, mut number) = (String::new(), first.number);
        for (line, text) in lines.iter().zip(&texts) {
            yaml += &("\n".repeat(line.number - number) + text);
            number = line.number;
        }
        Some(Document { length: texts.len().max(1), first_line: first.number, yaml, was_flat })
    }
}

/// The services from `start` on, indented by what their keys mean. Lines that don't matter are left empty.
fn indent(lines: &[Line<'_>], start: usize) -> Vec<String> {
    let is_in = |keys: &str, name| keys.split(' ').any(|key| key == name);
    let service_key =
        |line| key(line).filter(|name| is_in(READ_KEYS, *name) || is_in(OTHER_KEYS, *name));
    let mut texts = vec![String::new(); start];
    let mut parent = "";
    for (index, line) in lines.iter().enumerate().skip(start) {
        let text = line.raw.trim();
        let next = lines[index + 1..].iter().take(20).find(|next| !next.text.starts_with('#'));
        let is_inside = ["command", "entrypoint"].contains(&parent) || next.is_some_and(is_yaml);
        if !is_yaml(line) && (is_end(line) || !is_inside) {
            break;
        }
        let depth = if let Some(name) = service_key(line) {
            parent = name;
            is_in(READ_KEYS, name).then_some(1)
        } else if text.ends_with(':') && next.and_then(service_key).is_some() {
            Some(0)
        } else {
            ["environment", "command", "entrypoint", "env_file"].contains(&parent).then_some(2)
        };
        texts.push(depth.map(|depth| " ".repeat(depth) + text).unwrap_or_default());
    }
    texts
}

fn key<'a>(line: &Line<'a>) -> Option<&'a str> {
    let (key, value) = line.raw.trim().split_once(':')?;
    let key = key.trim_end().trim_matches(['"', '\'']);
    (is_name(key) && (value.is_empty() || value.starts_with([' ', '\t']))).then_some(key)
}

fn is_top_level_key(line: &Line<'_>) -> bool {
    key(line).is_some_and(|key| !key.starts_with(char::is_uppercase)) && !is_kubernetes(line)
}

fn is_kubernetes(line: &Line<'_>) -> bool {
    matches!(key(line), Some("apiVersion" | "kind" | "metadata" | "spec" | "items"))
}

fn is_yaml(line: &Line<'_>) -> bool {
    key(line).is_some_and(|key| key != "Topic") || line.raw.trim().starts_with(['-', '#', '<'])
}

fn is_end(line: &Line<'_>) -> bool {
    is_fence(line.text)
        || is_prompt(line.text)
        || ["EOF", "==>", "Topic:"].iter().any(|it| line.text.starts_with(it))
}
