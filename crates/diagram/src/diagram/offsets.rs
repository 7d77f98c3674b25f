//! The last stable offset and the log end offset of a figure's replica, on either side of its high watermark.

use super::canvas::{Canvas, class};
use super::columns::Column;
use super::details::leo_sign;
use super::text::{LINE, Line, text_width};
use super::{Diagram, watermark};
use crate::draw::{Shape, Style};
use crate::layout::Box4;
use crate::model::{LaneView, RoleView};

/// The space around a label.
const GAP: i32 = 6;

fn last_stable(diagram: &Diagram<'_>, lane: &LaneView) -> Option<u32> {
    let offset = diagram.applications?.last_stable.get(&lane.partition).copied();
    offset.filter(|_| lane.role == RoleView::Leader)
}

pub(super) fn describe(diagram: &Diagram<'_>) -> impl Iterator<Item = String> {
    let lanes = diagram.scene.brokers.iter().flat_map(|broker| &broker.lanes);
    lanes
        .filter(|_| diagram.added().lso)
        .filter_map(|lane| Some(format!("{}: LSO {}", lane.name, last_stable(diagram, lane)?)))
}

/// Returns the marks with their labels, and the room between those for the high watermark's label.
pub(super) fn draw(
    canvas: &mut Canvas<'_>,
    lane: &LaneView,
    column: &Column,
) -> (Vec<Shape>, Box4) {
    let (diagram, added, log) = (canvas.diagram, canvas.columns.added, column.log);
    let row = Box4 { y: log.bottom() + 2, h: LINE, ..column.area };
    if !added.has_offsets() {
        return (Vec::new(), row);
    }
    let label = |name, offset| {
        Some((
            Line::first(&[format!("{name} {offset}")], Style::Strong, i32::MAX)?,
            column.window.edge(offset),
        ))
    };
    let lso =
        last_stable(diagram, lane).filter(|_| added.lso).and_then(|offset| label("LSO", offset));
    let leo = label("LEO", lane.leo).filter(|_| added.leo);
    let [lso_width, leo_width] =
        [&lso, &leo].map(|label| label.as_ref().map_or(0, |(line, _)| line.width() + GAP));
    let hw_width = text_width(&watermark::own_name(diagram, lane), Style::Strong) + GAP;
    if row.w < lso_width + hw_width + leo_width {
        canvas.omits_details = true;
        return (Vec::new(), row);
    }
    let (mut shapes, mut left, mut right, y) = (Vec::new(), row.x, row.right(), row.centre().1);
    if let Some((line, x)) = leo {
        right = x.clamp(left + lso_width + hw_width, right - leo_width);
        shapes.extend([leo_sign((x, log.bottom() - 4)), line.at(right + GAP, y)]);
    }
    if let Some((line, x)) = lso {
        left = x.clamp(left + lso_width, right - hw_width);
        let mark = Shape::line(class([Style::Watermark, Style::Off]), (x, log.y - 2), (x, row.y));
        shapes.extend([mark, line.at(left - lso_width + GAP / 2, y)]);
    }
    (shapes, Box4 { x: left, w: right - left, ..row })
}
