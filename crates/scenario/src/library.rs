//! The scenarios that come with the project: those of `scenarios/library.txt`. What is for tests only
//! is in [`crate::conformance`].
//!
//! A page lists the library by its titles, which are words of its language (`LibraryTitles`), and fetches the text of a
//! scenario when somebody opens it, so that the library can grow without the page. Everything else has the texts at hand, by
//! the feature `texts`.
//!
//! Data only; whether they do what they say is tested, not assumed.

use crate::parse::without_trailing_notes;
#[cfg(feature = "texts")]
use crate::{model::Scenario, notes::ScenarioNotes};

/// The cluster to play with, without a script; its times are Kafka's own.
pub const FREE_PLAY: &str = "\
scenario free-play
cluster brokers=3 generation=strict
topic orders partitions=1 rf=3 min.insync.replicas=2
";

/// A scenario of the library.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LibraryEntry {
    /// Its name.
    pub slug: &'static str,
    /// Its file in `scenarios/`, without `.hw`.
    pub file: &'static str,
    /// The generation that takes the place of the file's own: another name for the same story.
    twin: Option<&'static str>,
    /// Its group's index in [`GROUPS`].
    group: usize,
    variant_of: Option<&'static str>,
    is_listed: bool,
}

/// Scenarios on one subject.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct LibraryGroup {
    /// The Korean heading.
    pub ko: &'static str,
    /// The English heading.
    pub en: &'static str,
    index: usize,
}

/// The library in reading order.
pub const ENTRIES: &[LibraryEntry] = include!(concat!(env!("OUT_DIR"), "/entries.rs"));

/// The groups of the library in reading order.
pub const GROUPS: &[LibraryGroup] = include!(concat!(env!("OUT_DIR"), "/groups.rs"));

#[cfg(feature = "texts")]
const TEXTS: &[&str] = include!(concat!(env!("OUT_DIR"), "/texts.rs"));

impl LibraryGroup {
    /// Its scenarios in reading order, without second names for the same file.
    pub fn entries(&self) -> impl Iterator<Item = &'static LibraryEntry> {
        ENTRIES.iter().filter(|entry| entry.group == self.index && entry.twin.is_none())
    }
}

impl LibraryEntry {
    /// The scenario that teaches the same and is listed in its place.
    #[doc(hidden)]
    #[must_use]
    pub fn variant_of(&self) -> Option<&'static str> {
        self.variant_of
    }

    /// Whether the library's page offers the scenario. An unlisted scenario still opens by its name.
    #[doc(hidden)]
    #[must_use]
    pub fn is_listed(&self) -> bool {
        self.is_listed
    }

    /// Its script, given the text of its file. The notes at the end are omitted, so that an edited
    /// script still fits into a link.
    #[must_use]
    pub fn text_of(&self, file: &str) -> String {
        let file = without_trailing_notes(file);
        let Some(generation) = self.twin else {
            return file.to_owned();
        };
        let mut text = String::with_capacity(file.len() + 16);
        for line in file.lines() {
            if line.starts_with("scenario ") {
                text.push_str("scenario ");
                text.push_str(self.slug);
            } else if line.starts_with("cluster ") {
                for word in line.split(' ').filter(|word| !word.starts_with("generation=")) {
                    text.push_str(word);
                    text.push(' ');
                }
                text.push_str("generation=");
                text.push_str(generation);
            } else {
                text.push_str(line);
            }
            text.push('\n');
        }
        text
    }
}

/// The scenario of this name.
#[must_use]
pub fn entry(slug: &str) -> Option<&'static LibraryEntry> {
    ENTRIES.iter().find(|entry| entry.slug == slug)
}

/// The names of the library's scenarios, in reading order.
pub fn slugs() -> impl Iterator<Item = &'static str> {
    ENTRIES.iter().map(|entry| entry.slug)
}

/// The text of a scenario of the library.
#[cfg(feature = "texts")]
#[must_use]
pub fn text(slug: &str) -> Option<String> {
    let index = ENTRIES.iter().position(|entry| entry.slug == slug)?;
    Some(ENTRIES[index].text_of(TEXTS[index]))
}

/// A scenario of the library.
#[cfg(feature = "texts")]
#[must_use]
pub fn scenario(slug: &str) -> Option<Scenario> {
    Scenario::parse(&text(slug)?).ok()
}

/// The lesson, questions and advice of a scenario of the library.
#[cfg(feature = "texts")]
#[must_use]
pub fn notes(slug: &str) -> Option<ScenarioNotes> {
    let index = ENTRIES.iter().position(|entry| entry.slug == slug)?;
    Scenario::parse_with_notes(TEXTS[index]).ok().map(|(_, notes)| notes)
}
