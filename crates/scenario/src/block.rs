//! The lines of a text that concern its figure. They are read and changed as text, which keeps comments and formatting.

use crate::error::{Problem, ScenarioError};
use crate::format::quoted;
use crate::{library, near};

/// Each statement as its line number, its first word and the rest. A `#` in a caption also ends that rest.
fn statements(text: &str) -> impl Iterator<Item = (u32, &str, &str)> {
    text.lines().zip(1..).filter_map(|(line, number)| {
        let statement = line.split('#').next()?.trim();
        let (head, rest) = statement.split_once([' ', '\t']).unwrap_or((statement, ""));
        (!head.is_empty()).then_some((number, head, rest.trim()))
    })
}

/// The numbers of the lines that begin with this word.
pub fn lines_of(text: &str, word: &str) -> impl Iterator<Item = u32> {
    statements(text).filter(move |(_, head, _)| *head == word).map(|(number, ..)| number)
}

/// The number of the first line that begins with this word.
#[must_use]
pub fn line_of(text: &str, word: &str) -> Option<u32> {
    lines_of(text, word).next()
}

/// The text without some lines, and with a new one before the line `place`, or after the last.
#[must_use]
pub fn with_lines_replaced(
    text: &str,
    removed: &[u32],
    place: u32,
    mut new: Option<&str>,
) -> String {
    let mut lines = Vec::new();
    for (line, number) in text.split('\n').zip(1..) {
        lines.extend(new.take_if(|_| number == place));
        if !removed.contains(&number) {
            lines.push(line);
        }
    }
    lines.extend(new);
    lines.join("\n")
}

/// The text with one more statement in its setup.
#[must_use]
pub fn with_setup_line(text: &str, statement: &str) -> String {
    with_lines_replaced(text, &[], line_of(text, "cluster").unwrap_or(1), Some(statement))
}

/// The text with these controls in place of its own. An empty list removes them.
#[must_use]
pub fn with_controls(text: &str, names: &str) -> String {
    let (own, statement) = (line_of(text, "controls"), format!("controls {names}"));
    let Some(place) = own.or(line_of(text, "cluster")) else { return text.to_owned() };
    with_lines_replaced(text, own.as_slice(), place, (!names.is_empty()).then_some(&statement))
}

/// The text with this title for every language. An empty one removes the title.
#[must_use]
pub fn with_title(text: &str, title: &str) -> String {
    let (own, statement) =
        (Vec::from_iter(lines_of(text, "title")), format!("title {}", quoted(title)));
    let place = own.first().copied().unwrap_or(line_of(text, "scenario").unwrap_or(0) + 1);
    with_lines_replaced(text, &own, place, (!title.is_empty()).then_some(&statement))
}

/// A text that names a figure of the library: `scenario NAME`, and optionally a `controls` line.
pub struct Reference<'a> {
    /// The name, which the library may not have.
    pub name: &'a str,
    /// The controls that replace those of the library's text.
    pub controls: Option<&'a str>,
}

impl Reference<'_> {
    /// Returns `None` for a text with any other statement.
    #[must_use]
    pub fn read(text: &str) -> Option<Reference<'_>> {
        match Vec::from_iter(statements(text).take(3))[..] {
            [(_, "scenario", name)] => Some(Reference { name, controls: None }),
            [(_, "scenario", name), (_, "controls", names)] if !names.is_empty() => {
                Some(Reference { name, controls: Some(names) })
            }
            _ => None,
        }
    }

    /// The text to play, given the library's text.
    #[must_use]
    pub fn resolve(&self, library_text: &str) -> String {
        self.controls
            .map_or_else(|| library_text.to_owned(), |names| with_controls(library_text, names))
    }
}

/// The error for a reference whose name is nearly that of a library figure.
pub(crate) fn misspelled_reference(text: &str) -> Option<ScenarioError> {
    let name =
        Reference::read(text).filter(|reference| library::entry(reference.name).is_none())?.name;
    let suggestion = Some(near::nearest(name, library::slugs())?);
    let line = line_of(text, "scenario")?;
    let column =
        text.lines().nth(line as usize - 1)?.split(name).next()?.chars().count() as u32 + 1;
    let mut error = ScenarioError::new(line, column, Problem::Unexpected).found(Some(name));
    error.suggestion = suggestion;
    Some(error)
}
