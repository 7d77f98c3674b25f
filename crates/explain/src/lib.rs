//! Explains checkpoint files, Docker Compose files and the output of `kafka-consumer-groups.sh --describe`.
//!
//! They can be separate inputs or parts of one paste. Each line is read, listed as skipped, left for
//! `highwater-before`, or an error. The caller enables `embedded` of `highwater-phrase`, or loads a catalogue.

mod checkpoint;
mod compose;
pub mod examples;
mod group;
mod lines;
mod view;

use highwater_input::{clean, is_noise, strip_markup};
use highwater_phrase::{Lang, before, files as text};

use lines::{Line, Parsed, excerpt, has_topics};
pub use view::{Bar, Error, Explanation, Fill, Finding, Kind, Link, NodeCard, Section, Segment};

/// The largest total size of the inputs that contain such files.
pub const MAX_BYTES: usize = 4 << 20;

/// A file or a paste.
#[derive(Clone, Copy, Debug)]
pub struct Input<'a> {
    name: &'a str,
    text: &'a str,
}

impl<'a> Input<'a> {
    /// The name is a path, or empty for a paste.
    #[must_use]
    pub fn new(name: &'a str, text: &'a str) -> Self {
        Input { name, text }
    }

    /// Rules out large texts and topic descriptions without copying them.
    fn is_candidate(&self) -> bool {
        const MARKS: [&str; 4] = ["CURRENT-OFFSET", "CURRENT OFFSET", "services:", "environment:"];
        let text = self.text.trim_start_matches('\u{feff}');
        let is_version = |line: &str| {
            let rest = line.trim_start().strip_prefix('0');
            rest.is_some_and(|rest| rest.chars().next().is_none_or(char::is_whitespace))
        };
        text.len() <= MAX_BYTES && (!has_topics(text) || text.contains("-checkpoint"))
            || MARKS.iter().any(|mark| text.contains(mark))
            || text.lines().any(is_version)
    }
}

/// Explains the inputs; `None` if they have none of these files.
#[must_use]
pub fn explain(inputs: &[Input<'_>], lang: Lang) -> Option<Result<Explanation, Error>> {
    let mut found = Found::default();
    let mut remainders = Vec::new();
    for input in inputs {
        match input.is_candidate().then(|| found.read(input, lang)).transpose() {
            Ok(remainder) => remainders.push(remainder),
            Err(error) => return Some(Err(error.located(input.name, lang))),
        }
    }
    let mut sections = found.clusters;
    sections.extend(checkpoint::sections(&found.checkpoints, lang));
    sections.extend(found.groups.iter().map(|table| group::section(table, lang)));
    if sections.is_empty() {
        return None;
    }
    // Of several similar sections, only the last explains the format.
    for index in 1..sections.len() {
        if sections[index - 1].background == sections[index].background {
            sections[index - 1].background.clear();
            sections[index - 1].related.clear();
        }
    }
    let mut explanation =
        Explanation { sections, skipped: None, rest: Vec::new(), broker_settings: Vec::new() };
    if remainders.iter().any(|remainder| remainder.as_deref().is_none_or(has_topics)) {
        explanation.broker_settings = found.broker_settings;
        let rest = remainders.into_iter().zip(inputs);
        explanation.rest =
            rest.map(|(rest, input)| rest.unwrap_or_else(|| input.text.into())).collect();
    } else if !found.skipped.is_empty() {
        explanation.skipped = Some(before::skipped(lang, view::list(found.skipped, lang)));
    }
    Some(Ok(explanation))
}

#[derive(Default)]
struct Found {
    clusters: Vec<Section>,
    broker_settings: Vec<(u32, String, String)>,
    checkpoints: Vec<checkpoint::File>,
    groups: Vec<group::Table>,
    skipped: Vec<String>,
    bytes: usize,
}

impl Found {
    /// Returns the text with the lines that were read left empty.
    fn read(&mut self, input: &Input<'_>, lang: Lang) -> Parsed<String> {
        let too_large = || Error::new(0, text::too_large(lang, MAX_BYTES >> 20));
        if input.text.len() > MAX_BYTES {
            return Err(too_large());
        }
        let cleaned: String = clean(input.text).split_inclusive('\n').map(strip_markup).collect();
        let lines = Line::all(&cleaned);
        let mut compose = compose::Finder::default();
        let mut checkpoints = checkpoint::Reader::new(input.name, has_topics(&cleaned));
        let mut groups = group::Reader::default();
        let mut remainder = vec![""; cleaned.split('\n').count()];
        let mut rest = &lines[..];
        while let Some(line) = rest.first() {
            let length = if let Some(document) = compose.find(rest) {
                self.clusters.extend(compose::sections(
                    &document,
                    &mut self.broker_settings,
                    lang,
                )?);
                document.length
            } else if let Some(length) = groups.read(rest, lang)? {
                length
            } else if let Some((file, length)) = checkpoints.read(rest, lang)? {
                self.checkpoints.push(file);
                length
            } else {
                if !checkpoints.note_source(line.text) {
                    remainder[line.number - 1] = line.raw;
                    self.skip(input.name, line, lang);
                }
                rest = &rest[1..];
                continue;
            };
            self.bytes += rest[..length].iter().map(|line| line.raw.len()).sum::<usize>();
            rest = &rest[length..];
        }
        self.groups.extend(groups.finish(lang)?);
        if self.bytes > MAX_BYTES { Err(too_large()) } else { Ok(remainder.join("\n")) }
    }

    fn skip(&mut self, file: &str, line: &Line<'_>, lang: Lang) {
        let is_error = line.text.contains("ERROR");
        if is_error || !(is_noise(line.text) || ["", "---", "EOF"].contains(&line.text)) {
            let place = before::skipped_line(lang, line.number, excerpt(line.text));
            self.skipped.push(format!("{file} {place}").trim().into());
        }
    }
}
