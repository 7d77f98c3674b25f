//! Finds `server.properties` in a paste.

use std::collections::BTreeMap;

use super::compose::{Service, Value};
use super::lines::{Line, excerpt, is_name};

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

/// A key and its value. As in Kafka, the separator is `=`, `:` or white space.
fn entry(text: &str) -> Option<(&str, &str)> {
    let end = text.find(|c: char| !c.is_ascii_alphanumeric() && !"._-".contains(c));
    let (key, rest) = text.split_at(end.unwrap_or(text.len()));
    if !key.starts_with(|c: char| c.is_ascii_lowercase()) {
        return None;
    }
    let value = match rest.trim_start().split_at_checked(1) {
        Some(("=", value)) => value.trim(),
        Some((":", value)) => Some(value.trim()).filter(|it| is_setting(key, it))?,
        _ if rest.starts_with([' ', '\t']) => Some(rest.trim()).filter(|it| is_setting(key, it))?,
        _ => return None,
    };
    // The output of `kafka-configs.sh` looks the same, but for its `sensitive=`, and so does a log in logfmt.
    (!text.contains(" sensitive=") && !text.contains(" msg=")).then_some((key, value))
}

/// Tells a setting without `=` from a command, a caption, an exception, a sentence, YAML and the output of a tool.
fn is_setting(key: &str, value: &str) -> bool {
    const FILES: [&str; 7] = ["sh", "bat", "cmd", "exe", "ps1", "py", "properties"];
    let Some((_, last)) = key.rsplit_once('.') else {
        return key == "listeners" && value.contains("://");
    };
    let is_number = |text: &str| text.parse::<i64>().is_ok();
    // `host:9092 (id: 1 rack: a)` and `topic:partition:offset`
    let is_output =
        value.contains(" (id: ") || value.contains(':') && value.split(':').all(is_number);
    // `broker.id is not set`
    let is_sentence = SERVER_KEYS.contains(&key)
        && value.replace(", ", ",").contains(' ')
        && !value.contains(['/', '\\', '#']);
    !last.starts_with(char::is_uppercase) && !FILES.contains(&last) && !is_output && !is_sentence
}

/// Whether a line opens a mapping of YAML, such as Strimzi's `config`, whose entries look like properties.
fn opens_mapping(text: &str) -> bool {
    text.strip_suffix(':').is_some_and(|key| is_name(key) && !key.contains('.'))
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
    /// The last line of a mapping of YAML.
    yaml_until: usize,
}

impl Finder {
    /// The file that begins at the first line, and its number of lines.
    pub(super) fn find(&mut self, lines: &[Line<'_>], name: &str) -> Option<(Service, usize)> {
        if lines[0].number <= self.checked_until {
            return None;
        }
        let first = &lines[0];
        if first.number > self.yaml_until && opens_mapping(first.text) {
            let nested = lines[1..].iter().take_while(|line| line.indent() > first.indent());
            self.yaml_until = nested.last().unwrap_or(first).number;
        }
        entry(first.text)?;
        if first.number <= self.yaml_until && !first.text.contains('=') {
            return None;
        }
        let (mut settings, mut length) = (BTreeMap::<String, Value>::new(), 0);
        let mut rest = lines.iter().enumerate();
        while let Some((index, line)) = rest.next() {
            let Some((key, value)) = entry(line.text) else {
                // A key alone has an empty value, which is usual only for TLS. Another word may be the caption of the next file.
                let is_key = is_name(line.text) && line.text.starts_with("ssl.");
                if is_comment(line.text) || is_key { continue } else { break }
            };
            // Another id is another broker's file.
            if IDS.contains(&key) && settings.get(key).is_some_and(|known| known.text != value) {
                break;
            }
            let mut value = value.to_owned();
            length = index + 1;
            while (value.len() - value.trim_end_matches('\\').len()) % 2 == 1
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
