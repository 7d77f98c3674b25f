//! Labels that fit the room they are given.

use super::canvas::class;
use crate::draw::measure::width;
use crate::draw::{Anchor, Shape, Style};
use crate::layout::Box4;

/// The distance between two lines of labels.
pub(super) const LINE: i32 = 16;

/// The width that a diagram reserves for a text whose first class is `font`.
#[must_use]
pub fn text_width(text: &str, font: Style) -> i32 {
    // Bold text is measured one size up.
    let size = match font {
        Style::Title => 16,
        Style::Strong => 14,
        _ => 13,
    };
    // Symbols and Hangul come from fallback fonts, where they can be a full em wide.
    let extra = text.chars().map(|c| match c {
        '가'..='힣' => i32::from(size == 13),
        '\u{2000}'.. => 4,
        _ => 0,
    });
    width(text, size) + extra.sum::<i32>()
}

/// A text and its style.
pub(super) struct Line {
    text: String,
    font: Style,
    tone: Style,
}

impl Line {
    /// The first of the wordings that fits into `room`.
    pub(super) fn first(wordings: &[impl AsRef<str>], font: Style, room: i32) -> Option<Line> {
        let text =
            wordings.iter().map(AsRef::as_ref).find(|text| text_width(text, font) <= room)?;
        Some(Line { text: text.to_owned(), font, tone: Style::None })
    }

    /// The first wording that fits, or else the start of the last one with an ellipsis.
    pub(super) fn fit(wordings: &[impl AsRef<str>], font: Style, room: i32) -> Option<Line> {
        Line::first(wordings, font, room).or_else(|| {
            let text = wordings.last()?.as_ref();
            let mut ends = text.char_indices().rev().map(|(end, _)| end).filter(|end| *end > 0);
            ends.find_map(|end| Line::first(&[format!("{}…", &text[..end])], font, room))
        })
    }

    /// As [`fit`](Line::fit), but a name keeps the number at its end, which tells it from the others.
    pub(super) fn fit_name(wordings: &[impl AsRef<str>], font: Style, room: i32) -> Option<Line> {
        Line::first(wordings, font, room).or_else(|| {
            let name = wordings.last()?.as_ref();
            let stem = name.trim_end_matches(|it: char| it.is_ascii_digit());
            let number = &name[stem.len()..];
            let ends = stem.char_indices().rev().filter(|(end, _)| *end > 0 || !number.is_empty());
            let shorter = Vec::from_iter(ends.map(|(end, _)| format!("{}…{number}", &stem[..end])));
            Line::first(&shorter, font, room).or_else(|| Line::fit(wordings, font, room))
        })
    }

    pub(super) fn width(&self) -> i32 {
        text_width(&self.text, self.font)
    }

    /// The area that the text takes when it is drawn [`at`](Line::at) a point.
    pub(super) fn area(&self, x: i32, y: i32) -> Box4 {
        Box4 { x, y: y - LINE / 2, w: self.width(), h: LINE }
    }

    pub(super) fn tone(self, tone: Style) -> Line {
        Line { tone, ..self }
    }

    /// Starts at `x`, vertically centred on `y`.
    pub(super) fn at(self, x: i32, y: i32) -> Shape {
        Shape::text(class([self.font, self.tone]), Anchor::Start, (x, y + 5), self.text)
    }

    pub(super) fn centred(self, (x, y): (i32, i32)) -> Shape {
        Shape::text(class([self.font, self.tone]), Anchor::Middle, (x, y + 5), self.text)
    }
}

/// Wordings of a list of notes: all of them, then fewer and fewer.
pub(super) fn prefixes(notes: &[String]) -> Vec<String> {
    (1..=notes.len()).rev().map(|count| notes[..count].join(" · ")).collect()
}
