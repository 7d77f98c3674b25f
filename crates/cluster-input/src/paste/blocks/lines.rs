//! What the readers share.

use highwater_input::prefix::{self, Prefixed};

use super::error::{Expected, FileError, Problem};
use super::quote;

/// A line that is not blank.
pub(crate) struct Line<'a> {
    /// From 1.
    pub(crate) number: usize,
    /// With its indentation.
    pub(crate) raw: &'a str,
    /// Trimmed and unquoted.
    pub(crate) text: &'a str,
    /// Whether a tab, or the spaces that replace one, are between the prefix and the text.
    pub(crate) is_indented: bool,
    /// The service, pod, host or file that a prefix names.
    pub(crate) source: &'a str,
    /// The time that a container runtime has put before the text.
    pub(crate) container_time: Option<&'a str>,
}

impl Line<'_> {
    pub(crate) fn all(text: &str) -> Vec<Line<'_>> {
        (1..).zip(text.lines()).filter_map(|(number, raw)| Line::new(number, raw)).collect()
    }

    pub(crate) fn new(number: usize, raw: &str) -> Option<Line<'_>> {
        let raw = raw.trim_start_matches('>');
        (!raw.trim().is_empty()).then(|| {
            let Prefixed { source, time, text } = prefix::split(raw);
            let is_indented = ["\t", " \t", "    "].iter().any(|start| text.starts_with(start));
            Line { number, raw, text: text.trim(), is_indented, source, container_time: time }
        })
    }

    pub(crate) fn indent(&self) -> usize {
        self.raw.len() - self.raw.trim_start().len()
    }

    pub(crate) fn expected(&self, what: Expected) -> FileError {
        Problem::Expected(what, quote(self.text)).at(self.number)
    }
}

/// Whether a word has only the characters of a topic's or a container's name.
#[must_use]
pub fn is_name(word: &str) -> bool {
    (1..=249).contains(&word.len())
        && word.chars().all(|c| c.is_ascii_alphanumeric() || "._-".contains(c))
        && !matches!(word, "." | "..")
}

/// A name or a value that Highwater uses, shortened to one line. Any other text of the input goes through `quote`.
#[must_use]
pub fn excerpt(text: &str) -> String {
    let text = text.split_whitespace().take(60).collect::<Vec<_>>().join(" ");
    let mut chars = text.chars().filter(|c| !c.is_control());
    let start: String = chars.by_ref().take(80).collect();
    if chars.next().is_some() { start + "…" } else { start }
}

/// The value of `--flag value` or `--flag=value` in a command, each time that it occurs.
pub(crate) fn arguments<'a>(command: &'a str, flag: &'a str) -> impl Iterator<Item = &'a str> {
    command.split(flag).skip(1).filter_map(|rest| {
        let mut words =
            rest.strip_prefix([' ', '=', '\n'])?.split([' ', '\n', '"', '\'', ';', '\\']);
        words.find(|word| !word.is_empty())
    })
}
