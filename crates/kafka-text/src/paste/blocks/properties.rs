//! Finds `server.properties` in a paste.

use std::collections::BTreeMap;

use super::compose::{Service, Value};
use super::lines::{Line, excerpt};

const IDS: [&str; 2] = ["node.id", "broker.id"];

/// Settings that only a server has.
const SERVER_KEYS: [&str; 7] = [
    "node.id",
    "broker.id",
    "process.roles",
    "zookeeper.connect",
    "log.dirs",
    "listeners",
    "advertised.listeners",
];

/// Whether a text has a line with such a setting.
pub(super) fn has_keys(text: &str) -> bool {
    SERVER_KEYS.iter().any(|key| text.contains(key))
        && Line::all(text).iter().any(is_server_setting)
}

fn is_server_setting(line: &Line<'_>) -> bool {
    entry(line.text).is_some_and(|(key, _)| SERVER_KEYS.contains(&key))
}

/// The output of `kafka-configs.sh` looks the same, but for its `sensitive=`, and so does a log in logfmt.
fn entry(text: &str) -> Option<(&str, &str)> {
    split(text, '=').filter(|_| !text.contains(" sensitive=") && !text.contains(" msg="))
}

/// It looks like YAML, so it only continues a file.
fn entry_with_colon(text: &str) -> Option<(&str, &str)> {
    split(text, ':').filter(|(key, _)| key.contains('.') && !key.contains(char::is_uppercase))
}

fn split(text: &str, separator: char) -> Option<(&str, &str)> {
    let (key, value) = text.split_once(separator)?;
    let key = key.trim_end();
    let is_key = key.starts_with(|c: char| c.is_ascii_lowercase())
        && key.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c));
    is_key.then(|| (key, value.trim()))
}

/// A root prompt also begins with `#`.
fn is_comment(text: &str) -> bool {
    let is_command = ["cat ", "grep ", "kafka-", "bin/", "./"]
        .iter()
        .any(|it| text.trim_start_matches(['#', ' ']).starts_with(it));
    text.starts_with(['#', '!']) && !is_command
}

#[derive(Default)]
pub(super) struct Finder {
    /// The last line of a list of other settings.
    checked_until: usize,
}

impl Finder {
    /// The file that begins at the first line, and its number of lines.
    pub(super) fn find(&mut self, lines: &[Line<'_>], name: &str) -> Option<(Service, usize)> {
        if lines[0].number <= self.checked_until {
            return None;
        }
        entry(lines[0].text)?;
        let (mut settings, mut length) = (BTreeMap::<String, Value>::new(), 0);
        let mut rest = lines.iter().enumerate();
        while let Some((index, line)) = rest.next() {
            let Some((key, value)) = entry(line.text).or_else(|| entry_with_colon(line.text))
            else {
                if is_comment(line.text) { continue } else { break }
            };
            // Another id is another broker's file.
            if IDS.contains(&key) && settings.get(key).is_some_and(|known| known.text != value) {
                break;
            }
            let mut value = value.to_owned();
            length = index + 1;
            while value.ends_with('\\')
                && let Some((index, next)) = rest.next()
            {
                value.pop();
                value.push_str(next.text);
                length = index + 1;
            }
            settings.insert(key.to_owned(), Value::plain(line.number, value));
        }
        self.checked_until = lines[length - 1].number;
        if !lines[..length].iter().any(is_server_setting) {
            return None;
        }
        settings.retain(|key, value| {
            !(value.text.is_empty() || IDS.contains(&&**key) && value.text == "-1")
        });
        let name = name.rsplit(['/', '\\']).next().filter(|name| name.ends_with(".properties"));
        let name = excerpt(name.unwrap_or("server.properties"));
        Some((Service::with_settings(name, lines[0].number, None, settings), length))
    }
}
