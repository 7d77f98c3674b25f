//! Refuses a large input of other text during the first pass, before the input is loaded.

use super::MAX_BYTES;
use super::error::{Parsed, Problem};
use super::log::may_have_log;
use crate::paste::{MAX_SKIPPED, has_topic_data, json};

/// Counts the lines of the chunks in which no reader would find anything.
#[derive(Default)]
pub(super) struct Flood {
    lines: usize,
    bytes: usize,
    has_known_json: bool,
    /// The number of the first line beyond the limit.
    excess: Option<usize>,
}

impl Flood {
    /// Returns whether the chunk's lines are worth searching. They aren't if it only adds to a lot of other text.
    pub(super) fn read(&mut self, chunk: &str, lines_before: usize) -> Parsed<bool> {
        // Of the formats without topics, only these can have so many lines.
        const LONG_OUTPUTS: [&str; 3] = [" sensitive=", "[usable: ", "apiVersion:"];
        self.has_known_json = self.has_known_json || json::has_known_key(chunk);
        if self.has_known_json && chunk.contains("\":")
            || has_topic_data(chunk)
            || may_have_log(chunk)
            || LONG_OUTPUTS.iter().any(|mark| chunk.contains(mark))
        {
            return Ok(true);
        }
        for (number, line) in (lines_before + 1..).zip(chunk.lines()) {
            self.lines += usize::from(!line.trim_ascii().is_empty());
            if self.lines > MAX_SKIPPED {
                self.excess.get_or_insert(number);
                break;
            }
        }
        // Within this size, the lines may be checkpoints.
        self.bytes += chunk.len();
        match self.excess {
            Some(line) if self.bytes > MAX_BYTES => Err(Problem::TooManySkipped.at(line)),
            _ => Ok(self.bytes <= MAX_BYTES),
        }
    }
}
