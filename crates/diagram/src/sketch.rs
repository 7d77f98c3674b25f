//! The size of a picture, text that fits it, and what moves in it.

pub mod travel;

use crate::draw::measure::{break_long_words, wrapped};

/// A text in lines that fit into so many pixels, at a font size.
#[must_use]
pub fn lines(text: &str, size: i32, room: i32) -> Vec<String> {
    wrapped(&break_long_words(text, size, room), size, room)
}

/// How much room there is, in pixels.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct PictureSize {
    /// From side to side.
    pub width: i32,
    /// From top to bottom.
    pub height: i32,
}
