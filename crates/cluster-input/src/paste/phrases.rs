//! Searches a line for many phrases in one pass.

use std::sync::OnceLock;

use aho_corasick::MatchKind;
use aho_corasick::automaton::Automaton;
use aho_corasick::dfa::DFA;

/// A list of phrases. Its automaton is built when a line first needs it.
pub(super) struct Phrases {
    lists: &'static [&'static [&'static str]],
    automaton: OnceLock<DFA>,
}

impl Phrases {
    pub(super) const fn new(lists: &'static [&'static [&'static str]]) -> Phrases {
        Phrases { lists, automaton: OnceLock::new() }
    }

    /// Whether a text contains one of the phrases.
    pub(super) fn occur_in(&self, text: &str) -> bool {
        let automaton = self.automaton.get_or_init(|| {
            // Only a search for the leftmost match uses the processor's vector instructions.
            let mut builder = DFA::builder();
            builder
                .match_kind(MatchKind::LeftmostFirst)
                .build(self.lists.concat())
                .expect("the phrases are few")
        });
        automaton
            .try_find(&text.into())
            .expect("the automaton supports an unanchored search")
            .is_some()
    }
}

/// The rest of a line after `start`. Most lines differ in their first byte, which is quicker to compare.
pub(super) fn after_start<'a>(line: &'a str, start: &str) -> Option<&'a str> {
    if start.is_empty() || line.as_bytes().first() == start.as_bytes().first() {
        line.strip_prefix(start)
    } else {
        None
    }
}
