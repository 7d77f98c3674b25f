//! Draws a sequence diagram: a line for each node while it runs, and a row for each entry.

use std::rc::Rc;

use highwater_engine::Node;
use highwater_messages::Locale;

use super::canvas::{class, rect};
use super::requests::arrow;
use super::text::{LINE, Line};
use crate::draw::{Part, Picture, Shape, Style};
use crate::layout::Box4;
use crate::model::MessageShape;
use crate::sequence::{Entry, Sequence, Tone};

/// The height of the nodes' names, and of a note.
const NOTE: i32 = 22;
/// The height of an arrow with its label.
const MESSAGE: i32 = 28;

impl Sequence {
    /// The picture at a width. Its height follows from the entries.
    #[must_use]
    pub fn draw(&self, width: i32, locale: &Locale) -> Picture {
        let pitch = width / self.nodes.len() as i32;
        let column = |node: Node| self.nodes.iter().position(|other| *other == node).unwrap_or(0);
        let x = |node| column(node) as i32 * pitch + pitch / 2;
        let lifeline = |node, top, bottom| {
            Shape::line(class([Style::Link]), (x(node), top), (x(node), bottom))
        };
        let (mut lines, mut rows) = (Vec::new(), Vec::new());
        let mut running_since = vec![Some(NOTE); self.nodes.len()];
        let mut y = NOTE + 4;
        for entry in &self.entries {
            let (centre, height) = match entry.nodes()[..] {
                [from, to] => {
                    let line = y + LINE + 4;
                    rows.extend(arrow(&[(x(from), line), (x(to), line)], MessageShape::Answer));
                    (x(from).midpoint(x(to)), MESSAGE)
                }
                [node] => (x(node), NOTE),
                _ => (width / 2, NOTE),
            };
            match *entry {
                Entry::Stop { node, .. } => lines
                    .extend(running_since[column(node)].take().map(|top| lifeline(node, top, y))),
                Entry::Start { node, .. } => running_since[column(node)] = Some(y),
                _ => {}
            }
            rows.extend(label(entry, (centre, y + LINE / 2), width).into_iter().flatten());
            y += height;
        }
        for (node, since) in self.nodes.iter().zip(running_since) {
            lines.extend(since.map(|top| lifeline(*node, top, y)));
            let name =
                Line::fit(&[locale.heading(*node), locale.short_name(*node)], Style::Strong, pitch);
            rows.extend(name.map(|name| name.centred((x(*node), NOTE / 2))));
        }
        let part = Part {
            key: 0,
            class: class([Style::Diagram]),
            broker: None,
            shapes: [lines, rows].concat(),
        };
        Picture { width, height: y, parts: vec![Rc::new(part)] }
    }
}

/// An entry's text on a background that covers the lines, moved sideways as far as it has to be to fit.
fn label(entry: &Entry, (x, y): (i32, i32), width: i32) -> Option<[Shape; 2]> {
    let tone = match entry {
        Entry::Response { tone, .. } | Entry::Note { tone, .. } => *tone,
        Entry::Stop { .. } => Tone::Failure,
        Entry::Records { .. } | Entry::Start { .. } => Tone::Plain,
    };
    let (font, colour) = match tone {
        Tone::Plain if entry.nodes().is_empty() => (Style::Note, Style::None),
        Tone::Plain => (Style::Strong, Style::None),
        Tone::Success => (Style::Strong, Style::Healthy),
        Tone::Failure => (Style::Strong, Style::Stalled),
        Tone::Loss => (Style::Strong, Style::Bad),
    };
    let line = Line::fit(&[entry.text()], font, width - 4)?;
    let half = line.width() / 2 + 2;
    let centre = (x.min(width - half).max(half), y);
    Some([
        rect([Style::Peer], Box4::around(centre, 2 * half, LINE + 1), 4),
        line.tone(colour).centred(centre),
    ])
}
