//! Finds the time of the latest snapshot without parsing or copying any. The ages of log lines depend on that time.

use highwater_protocol::sorting::InsertAll;
use std::collections::BTreeMap;

use memchr::memmem;

use crate::snapshot::FORMAT;

/// The places of a word, each with the text that follows the word.
/// A terminal may have wrapped a line within a word, but not within both of the word's halves.
fn find_wrapped(text: &str, word: &str) -> Vec<(usize, String)> {
    /// Enough for a time after its key.
    const FOLLOWING: usize = 80;
    let (first, second) = word.split_at(word.len() / 2);
    let places =
        [first, second].into_iter().flat_map(|half| memmem::find_iter(text.as_bytes(), half));
    places
        .filter_map(|at| {
            let [start, end] = [at.saturating_sub(word.len()), at + FOLLOWING]
                .map(|at| text.floor_char_boundary(at));
            Some((at, text[start..end].replace('\n', "").split_once(word)?.1.to_owned()))
        })
        .collect()
}

#[derive(Default)]
pub(super) struct SnapshotTime {
    pub(super) latest: Option<String>,
    /// Whether a snapshot has begun, and its time has not been read yet.
    is_awaited: bool,
}

impl SnapshotTime {
    /// Reads a text, or its next chunk.
    pub(super) fn read(&mut self, text: &str) {
        let starts = find_wrapped(text, &format!("\"{FORMAT}\""));
        if starts.is_empty() && !self.is_awaited {
            return;
        }
        let times =
            find_wrapped(text, "\"takenAt\"").into_iter().map(|(at, rest)| (at, Some(rest)));
        let found: BTreeMap<_, _> =
            starts.into_iter().map(|(at, _)| (at, None)).chain(times).insert_all();
        for after_key in found.into_values() {
            if let Some(rest) = after_key.as_ref().filter(|_| self.is_awaited) {
                self.latest = self.latest.take().max(rest.split('"').nth(1).map(str::to_owned));
            }
            self.is_awaited = after_key.is_none();
        }
    }
}
