//! Arrows in the column of a record, and lines that leave a gap for each label in their way.

use std::ops::RangeInclusive;

use highwater_engine::Node;

use super::canvas::{class, when};
use super::columns::Column;
use super::frame::Frame;
use super::text::{LINE, text_width};
use crate::draw::trace::trace;
use crate::draw::{Anchor, Part, Shape, Style};
use crate::layout::Box4;
use crate::model::MessageShape;

/// An arrow between two records needs this length for its head.
const LENGTH_MIN: i32 = 10;

/// An arrow from one row to another.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) struct Arrow {
    pub(super) from: Box4,
    pub(super) to: Box4,
    /// Where its vertical line is. The line runs beside the records if it has to pass those of other rows.
    pub(super) x: i32,
}

impl Arrow {
    /// The arrow between the places that two nodes have for the record at an offset.
    pub(super) fn new(
        frame: &Frame,
        column: &Column,
        (from, to): (Node, Node),
        offset: u32,
    ) -> Option<Arrow> {
        let [start, end] = [from, to].map(|node| {
            let row = frame.node(node)?;
            Some(match node {
                Node::Broker(_) => place(column, offset).down(row.y),
                _ => in_row(column, offset, row),
            })
        });
        Some(Arrow::between(frame, (from, to), start?, end?))
    }

    /// The arrow between two places of one column.
    pub(super) fn between(frame: &Frame, nodes: (Node, Node), from: Box4, to: Box4) -> Arrow {
        let (top, bottom) = (from.bottom().min(to.bottom()), from.y.max(to.y));
        let passes_row = frame.nodes.iter().any(|(node, row)| {
            matches!(node, Node::Broker(_) | Node::Member(_))
                && top <= row.y
                && row.bottom() <= bottom
        });
        let x = match nodes {
            // Only the leader has a record that is being written, so its column is empty in the other rows.
            (Node::Producer, _) | (_, Node::Producer) => to.centre().0,
            _ if !passes_row && bottom - top >= LENGTH_MIN => to.centre().0,
            // The high watermark is left of a record that is being replicated, and right of one that is read.
            (Node::Broker(_), Node::Broker(_)) => to.right() + 3,
            _ => to.x - 3,
        };
        Arrow { from, to, x }
    }

    pub(super) fn reversed(self) -> Arrow {
        Arrow { from: self.to, to: self.from, ..self }
    }

    /// The area that labels have to leave free.
    pub(super) fn area(self) -> Box4 {
        let (top, bottom) = (self.from.centre().1, self.to.centre().1);
        Box4 { x: self.x - 6, y: top.min(bottom), w: 12, h: (bottom - top).abs() }
    }

    /// Whether the line runs beside the records, and where it starts and ends.
    fn ends(self) -> (bool, i32, i32) {
        let Arrow { from, to, x } = self;
        let sign = (to.y - from.y).signum();
        let edge = |place: Box4, sign: i32| place.centre().1 + sign * (place.h / 2 + 1);
        match x != to.centre().0 {
            true => (true, from.centre().1, edge(to, -sign) + sign * to.h / 3),
            false => (false, edge(from, sign), edge(to, -sign)),
        }
    }

    fn is_clear_of(self, obstacles: &[Box4]) -> bool {
        let (is_beside, start, end) = self.ends();
        let line = Box4 { x: self.x - 2, y: start.min(end), w: 4, h: (end - start).abs() };
        let head = Box4::around((self.x, end + 3 * (start - end).signum()), 10, 8);
        let foot = Box4::around((self.x, start), if is_beside { 10 } else { 0 }, 2);
        !obstacles.iter().any(|it| [line, head, foot].iter().any(|part| part.overlaps(*it)))
    }

    /// The same arrow, or the first one within `room` that meets no obstacle if this one does.
    pub(super) fn avoiding(self, obstacles: &[Box4], room: RangeInclusive<i32>) -> Arrow {
        let at = |x| {
            let [from, to] = [self.from, self.to].map(|it| Box4::around((x, it.centre().1), 0, 0));
            Arrow { from, to, x }
        };
        let mut candidates = [self].into_iter().chain(room.step_by(2).map(at));
        candidates.find(|it| it.is_clear_of(obstacles)).unwrap_or(self)
    }

    /// Its line and its head. That of a request is dashed.
    pub(super) fn draw(self, shape: MessageShape, labels: &[Box4]) -> Vec<Shape> {
        let (Arrow { from, to, x }, (is_beside, start, end)) = (self, self.ends());
        let sign = (to.y - from.y).signum();
        let mut line = vertical(x, start.min(end), start.max(end), labels);
        if is_beside {
            line += &trace("M# #H#", &[x, start, x.clamp(from.x, from.right())]);
        }
        let head = trace("M# #l4 #l4 #", &[x - 4, end - 6 * sign, 6 * sign, -6 * sign]);
        let dashed = when(shape == MessageShape::Request, Style::Ask);
        vec![
            Shape::path(class([Style::TrackLine, dashed]), line),
            Shape::path(class([Style::TrackLine, Style::Head]), head),
        ]
    }
}

/// The place of an offset in a card, also if the window has folded it.
fn place(column: &Column, offset: u32) -> Box4 {
    column.cell(offset).unwrap_or_else(|| {
        let w = column.window.cell_width();
        Box4 { x: (column.window.edge(offset) + 3).min(column.log.right() - w), w, ..column.log }
    })
}

/// The place of an offset in a row that is not a broker's.
pub(super) fn in_row(column: &Column, offset: u32, row: Box4) -> Box4 {
    let h = (row.h - 6).min(34);
    Box4 { y: row.centre().1 - h / 2, h, ..place(column, offset) }
}

/// A vertical path with a gap for each label that it would cross.
pub(super) fn vertical(x: i32, mut top: i32, bottom: i32, labels: &[Box4]) -> String {
    let mut path = String::new();
    while top < bottom {
        let crossed = labels.iter().filter(|label| {
            (label.x - 1..=label.right() + 1).contains(&x)
                && top < label.bottom()
                && label.y < bottom
        });
        let next = crossed.min_by_key(|label| label.y);
        let end = next.map_or(bottom, |label| label.y);
        if top < end {
            path += &trace("M# #V#", &[x, top, end]);
        }
        top = next.map_or(bottom, |label| label.bottom());
    }
    path
}

/// The areas of the texts in some parts of a picture.
pub(super) fn labels<'a>(parts: impl IntoIterator<Item = &'a std::rc::Rc<Part>>) -> Vec<Box4> {
    let mut areas = Vec::new();
    for part in parts {
        add_labels(&part.shapes, (0, 0), &mut areas);
    }
    areas
}

pub(super) fn add_labels(shapes: &[Shape], (left, top): (i32, i32), areas: &mut Vec<Box4>) {
    for shape in shapes {
        match shape {
            Shape::Text { class, anchor, x, y, text } => {
                let w = text_width(text, class[0]);
                let before = match anchor {
                    Anchor::Start => 0,
                    Anchor::Middle => w / 2,
                    Anchor::End => w,
                };
                areas.push(Box4 { x: left + x - before, y: top + y - 5 - LINE / 2, w, h: LINE });
            }
            Shape::Group(group) => {
                add_labels(&group.shapes, (left + group.at.0, top + group.at.1), areas);
            }
            _ => {}
        }
    }
}
