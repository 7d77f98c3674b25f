//! What an answer repeats of a line. Any value can be a secret, so a quote ends before the first word that may be one.

use highwater_input::is_prompt;

use super::is_name;
use crate::paste::fields::FIELDS;
use crate::paste::{commands, routine};

const MAX_WORDS: usize = 12;
const MAX_WORD_BYTES: usize = 100;

/// A line's number and its [`quote`]. Quotes are ordered by their lines.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Quote {
    /// From 1.
    pub line: usize,
    /// It can be empty.
    pub text: String,
}

impl Quote {
    pub(crate) fn new(line: usize, text: &str) -> Quote {
        Quote { line, text: quote(text) }
    }
}

/// The beginning of a line, as far as it has only a log level, an exception's class, a program with its subcommand, a field of
/// `kafka-topics.sh`, or the name of a setting. Every text about a line of the input goes through this function.
#[must_use]
pub fn quote(line: &str) -> String {
    let text = match routine::level(line).and_then(|level| line.find(level)) {
        Some(start) => &line[start..],
        None if is_prompt(line) => commands::without_prompt(line.trim()),
        None => line.trim_start().trim_start_matches("Caused by: "),
    };
    let (mut shown, mut words) = (Vec::new(), text.split_whitespace().peekable());
    while let Some(word) =
        words.next_if(|word| shown.len() < MAX_WORDS && is_public(word, shown.last().copied()))
    {
        shown.push(word);
    }
    match words.next() {
        None => shown.join(" "),
        Some(word) if shown.is_empty() => {
            setting_name(word).map_or_else(String::new, |name| format!("{name}=…"))
        }
        Some(_) => format!("{} …", shown.join(" ").trim_end_matches(':')),
    }
}

fn is_public(word: &str, previous: Option<&str>) -> bool {
    let is_field = |word: &str| FIELDS.iter().any(|(_, name)| *name == word);
    let is_id = |digits: &str| digits.len() <= 5 && digits.bytes().all(|it| it.is_ascii_digit());
    let is_option = |word: &str| {
        let name = word.strip_prefix("--").unwrap_or_default();
        !name.is_empty() && name.bytes().all(|byte| byte.is_ascii_lowercase() || byte == b'-')
    };
    match previous {
        _ if word.len() > MAX_WORD_BYTES => false,
        Some(option) if is_option(option) => is_option(word),
        Some("Topic:") => is_name(word),
        Some(level) if routine::level(level).is_some() => is_exception_class(word),
        Some(class) if is_exception_class(class) => false,
        Some(field) if is_field(field) => is_field(word) || word.split([',', '-']).all(is_id),
        Some(_) => is_field(word) || is_option(word) || commands::is_public(word, false),
        None => {
            highwater_input::is_level(word)
                || ["FATAL", "...", "…", "^C", "Killed"].contains(&word)
                || is_exception_class(word)
                || is_field(word)
                || word.split([',', '-']).all(is_id)
                || commands::is_public(word, true)
        }
    }
}

/// `java.io.IOException`, which a colon may follow.
fn is_exception_class(word: &str) -> bool {
    let class = word.trim_end_matches(':');
    (class.ends_with("Exception") || class.ends_with("Error"))
        && class.contains('.')
        && class.chars().all(|c| c.is_ascii_alphanumeric() || ".$".contains(c))
}

/// The name in `name=value`. Base64 has `=` only at its end.
fn setting_name(word: &str) -> Option<&str> {
    let (name, value) = word.split_once('=')?;
    let is_name = (1..=MAX_WORD_BYTES).contains(&name.len())
        && name.bytes().all(|byte| byte.is_ascii_alphabetic() || b"._-".contains(&byte));
    (is_name && !value.is_empty() && !value.starts_with('=')).then_some(name)
}
