//! A line that an answer shows as its evidence.

use crate::paste::routine;

/// Enough for the context and the first sentence of Kafka's messages.
const MAX_CHARACTERS: usize = 160;

/// A line's number and beginning. Quotes are ordered by their lines.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Quote {
    /// From 1.
    pub line: usize,
    /// A log line is quoted from its level on.
    pub text: String,
}

impl Quote {
    pub(crate) fn new(line: usize, text: &str) -> Quote {
        let start = routine::level(text).and_then(|word| text.find(word)).unwrap_or(0);
        let mut chars = text[start..].trim().chars().map(|c| if c.is_control() { ' ' } else { c });
        let mut text: String = chars.by_ref().take(MAX_CHARACTERS).collect();
        text.extend(chars.next().map(|_| '…'));
        Quote { line, text }
    }
}
