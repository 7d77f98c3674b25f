//! Joins JSON that a terminal has wrapped at a fixed width, also inside names and numbers.

use std::io;

use serde::Deserialize;
use serde::de::IgnoredAny;

/// No terminal is narrower.
const MIN_WIDTH: usize = 20;

/// A JSON object on one line.
#[derive(Debug)]
pub struct Joined {
    /// The object without line breaks.
    pub json: String,
    /// Where the object ends in the original text.
    pub end: usize,
}

/// Joins the lines of the object with which a text begins.
///
/// # Errors
/// The object is invalid even so. The number is the line of the error, from 1.
pub fn join_json(text: &str) -> Result<Joined, (usize, serde_json::Error)> {
    let mut reader = Unwrapping { text: text.as_bytes(), at: 0, line_start: 0, width: MIN_WIDTH };
    let result = IgnoredAny::deserialize(&mut serde_json::Deserializer::from_reader(&mut reader));
    let read = &text[..text.floor_char_boundary(reader.at)];
    match result {
        Ok(_) => Ok(Joined { json: read.replace('\n', ""), end: read.len() }),
        Err(cause) => Err((read.trim_end().lines().count(), cause)),
    }
}

/// Yields one byte at a time, so that `at` is where the parser has stopped.
struct Unwrapping<'a> {
    text: &'a [u8],
    at: usize,
    line_start: usize,
    /// The length of the longest line so far.
    width: usize,
}

impl io::Read for Unwrapping<'_> {
    fn read(&mut self, buffer: &mut [u8]) -> io::Result<usize> {
        let Some(slot) = buffer.first_mut() else { return Ok(0) };
        while let Some(&byte) = self.text.get(self.at) {
            self.at += 1;
            if byte != b'\n' || !self.end_line() {
                *slot = byte;
                return Ok(1);
            }
        }
        Ok(0)
    }
}

impl Unwrapping<'_> {
    /// Returns whether the line break can be dropped. Only a full line continues a number: after a shorter one, a comma is missing.
    fn end_line(&mut self) -> bool {
        let length = self.at - 1 - std::mem::replace(&mut self.line_start, self.at);
        self.width = self.width.max(length);
        length == self.width || !self.text.get(self.at).is_some_and(u8::is_ascii_digit)
    }
}
