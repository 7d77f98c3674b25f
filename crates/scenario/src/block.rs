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

/// The words of `show` for the sides of a switch.
const SIDES: [&str; 2] = ["first-side", "second-side"];

/// The text with one `show` for the side on which it opens, from 0. The side of its own settings needs none.
#[must_use]
pub fn with_side(text: &str, side: usize, own_side: usize) -> String {
    let shows = Vec::from_iter(statements(text).filter(|(_, head, _)| *head == "show"));
    let (replaced, others): (Vec<_>, Vec<_>) =
        shows.iter().copied().partition(|it| SIDES.contains(&it.2));
    let is_needed = side != own_side
        || others.iter().any(|(.., details)| SIDES.iter().any(|it| details.contains(it)));
    // The last `show` decides.
    let last = shows.last().map(|it| it.0).or(line_of(text, "cluster"));
    let place = last.or(statements(text).last().map(|it| it.0)).map_or(1, |line| line + 1);
    let statement = format!("show {}", SIDES[side.min(1)]);
    let replaced = Vec::from_iter(replaced.iter().map(|(line, ..)| *line));
    with_lines_replaced(text, &replaced, place, is_needed.then_some(&statement))
}

/// A text that names a figure of the library: `scenario NAME`, and optionally a `controls` line and a `show` with a side.
pub struct Reference<'a> {
    /// The name, which the library may not have.
    pub name: &'a str,
    /// The controls that replace those of the library's text.
    pub controls: Option<&'a str>,
    side: Option<&'a str>,
}

impl Reference<'_> {
    /// Returns `None` for a text with any other statement.
    #[must_use]
    pub fn read(text: &str) -> Option<Reference<'_>> {
        let mut statements = statements(text);
        let (_, "scenario", name) = statements.next()? else { return None };
        let mut reference = Reference { name, controls: None, side: None };
        for (_, head, rest) in statements {
            match head {
                "controls" if reference.controls.is_none() && !rest.is_empty() => {
                    reference.controls = Some(rest);
                }
                "show" if reference.side.is_none() && SIDES.contains(&rest) => {
                    reference.side = Some(rest);
                }
                _ => return None,
            }
        }
        Some(reference)
    }

    /// The text to play, given the library's text.
    #[must_use]
    pub fn resolve(&self, library_text: &str) -> String {
        let text = self
            .controls
            .map_or_else(|| library_text.to_owned(), |names| with_controls(library_text, names));
        match self.side {
            Some(side) => with_setup_line(&text, &format!("show {side}")),
            None => text,
        }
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
