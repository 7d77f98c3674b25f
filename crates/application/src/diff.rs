//! Writes a change as a diff of the user's files. It has no lines of context, since those can hold a secret.

use std::fmt::Write;
use std::sync::LazyLock;

use regex_lite::Regex;

use crate::files::{Entry, Files, Format, Place};
use crate::settings::{Configuration, Setting, side_of_key};

/// A line that has only a key, a value and perhaps a comment.
static PLAIN: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r#"^(\s*(?:export )?[\w."'\[\]-]+\s*[:=]\s*)(["']?)([^"'#]*?)["']?(\s+#.*|\s*)$"#)
        .expect("a valid pattern")
});

/// A comment that may hold a secret: it names one, or has a word that is long or mixes letters and digits.
static UNSAFE_COMMENT: LazyLock<Regex> = LazyLock::new(|| {
    Regex::new(r"(?i)pass|pwd|secret|token|key|jaas|credential|비밀|암호|://|\S{24}|[a-z]\d|\d[a-z]{3}|\d{6}").expect("a valid pattern")
});

#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct Edit {
    /// The line that is replaced, or after which lines are added.
    place: Place,
    is_addition: bool,
    old: String,
    new: Vec<String>,
}

impl Edit {
    fn addition(place: Place, new: Vec<String>) -> Edit {
        Edit { place, is_addition: true, old: String::new(), new }
    }

    /// A later document overrides the earlier ones.
    fn new_document(entry: &Entry, key: &str, value: &str) -> Edit {
        Edit::addition(
            entry.place.at(entry.last_line),
            vec!["---".to_owned(), format!("{key}: {value}")],
        )
    }

    /// The edit that gives a setting a value; `None` if no file is about its client.
    pub(crate) fn new(
        files: &Files,
        given: &Configuration,
        setting: &Setting,
        value: &str,
    ) -> Option<Edit> {
        let Some(entry) = given.entry(setting) else {
            return Edit::new_entry(files, given, setting, value);
        };
        let replacement =
            |old, new| Edit { place: entry.place.clone(), is_addition: false, old, new: vec![new] };
        if let Format::Log(_) = entry.format {
            let [old, new] =
                [given.text(setting), value].map(|value| format!("{} = {value}", entry.key));
            return Some(replacement(old, new));
        }
        Some(match plain_parts(files, entry) {
            Some((head, quote, comment)) if !UNSAFE_COMMENT.is_match(comment) => {
                // A placeholder with a default stays.
                let placeholder = entry
                    .value
                    .split_once(':')
                    .filter(|(name, rest)| name.starts_with("${") && !rest.contains('$'));
                let new =
                    placeholder.map_or(value.to_owned(), |(name, _)| format!("{name}:{value}}}"));
                // A comment is about the old value.
                replacement(
                    files.line(&entry.place).to_owned(),
                    format!("{head}{quote}{new}{quote}"),
                )
            }
            _ if entry.format == Format::Yaml => Edit::new_document(entry, &entry.key, value),
            _ => Edit::addition(entry.place.clone(), vec![format!("{}={value}", entry.key)]),
        })
    }

    /// Adds a setting beside the entry whose key is most like its own.
    fn new_entry(
        files: &Files,
        given: &Configuration,
        setting: &Setting,
        value: &str,
    ) -> Option<Edit> {
        let is_of_client = |it: &&Entry| {
            it.format == Format::Log(setting.side) || side_of_key(&it.key) == Some(setting.side)
        };
        if let Some(entry) = given.entries.iter().rfind(is_of_client) {
            let separator = if entry.format == Format::Yaml { ": " } else { "=" };
            return Some(Edit::addition(
                entry.place.clone(),
                vec![format!("{}{separator}{value}", setting.name)],
            ));
        }
        let key = match setting.property {
            "" => format!("spring.kafka.{}.properties.{}", setting.side.name(), setting.name),
            property => format!("spring.kafka.{property}"),
        };
        let mut spring =
            given.entries.iter().filter(|it| it.key.to_ascii_lowercase().starts_with("spring"));
        let fits = |it: &&Entry| {
            it.format != Format::Yaml
                || key.starts_with(&it.key[..it.inherited]) && plain_parts(files, it).is_some()
        };
        let shared = |it: &&Entry| {
            it.key.split('.').zip(key.split('.')).take_while(|(own, other)| own == other).count()
        };
        let Some(entry) = spring.clone().filter(fits).max_by_key(shared) else {
            return Some(Edit::new_document(spring.next_back()?, &key, value));
        };
        let line = files.line(&entry.place);
        let new = match entry.format {
            Format::Yaml => format!(
                "{}{}: {value}",
                &line[..line.len() - line.trim_start().len()],
                &key[entry.inherited..]
            ),
            Format::Environment => {
                format!("{}={value}", key.replace('-', "").replace('.', "_").to_ascii_uppercase())
            }
            _ => format!("{key}={value}"),
        };
        Some(Edit::addition(entry.place.clone(), vec![new]))
    }
}

/// What comes before the value of an entry that has a line to itself, the value's quotation mark, and its comment.
fn plain_parts<'a>(files: &'a Files, entry: &Entry) -> Option<(&'a str, &'a str, &'a str)> {
    let parts = PLAIN
        .captures(files.line(&entry.place))
        .filter(|parts| parts[3] == entry.value && !entry.value.is_empty())?;
    let head = parts.get(1)?.as_str();
    head.contains(entry.key[entry.inherited..].trim_start_matches('.')).then_some((
        head,
        parts.get(2)?.as_str(),
        parts.get(4)?.as_str(),
    ))
}

/// The edits in the unified format.
pub(crate) fn write(mut edits: Vec<Edit>) -> String {
    edits.sort();
    edits.dedup();
    let mut text = String::new();
    for edits in edits.chunk_by(|first, second| first.place.input == second.place.input) {
        let file = &edits[0].place.file;
        text.extend((!file.is_empty()).then(|| format!("--- {file}\n+++ {file}\n")));
        let mut added = 0;
        for Edit { place: Place { line, .. }, is_addition, old, new } in edits {
            let _ = match is_addition {
                true => writeln!(text, "@@ -{line},0 +{},{} @@", line + added + 1, new.len()),
                false => writeln!(text, "@@ -{line} +{} @@\n-{old}", line + added),
            };
            text.extend(new.iter().map(|line| format!("+{line}\n")));
            added += if *is_addition { new.len() } else { 0 };
        }
    }
    text
}
