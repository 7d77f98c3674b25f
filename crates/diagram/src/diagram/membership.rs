//! A replica's piece of the ISR's band, and the label of a member of the ELR.

use highwater_messages::picture;

use super::canvas::{Canvas, rect};
use super::columns::Column;
use super::frame::PADDING;
use super::target::{PictureTerm, TargetKind};
use super::text::Line;
use super::{Diagram, headings};
use crate::draw::{Shape, Style};
use crate::layout::Box4;
use crate::mark::Mark;
use crate::model::{LaneView, MembershipView, PartitionView, ProcessView};

/// The width of the shortest label of a member of the ELR.
pub(super) const ELR_WIDTH: i32 = 30;

/// Whether the ISR's members are tinted. A compact diagram of traffic does that only when they are not all replicas.
pub(super) fn has_band(diagram: &Diagram<'_>, partition: &PartitionView) -> bool {
    let is_plain = diagram.is_compact && diagram.subject.has_traffic;
    !diagram.subject.omitted.isr && (!is_plain || partition.isr.len() < partition.replicas.len())
}

/// A tint over a row, and a bar beside it that reaches across the gap to the next row.
pub(super) fn band(row: Box4, gap: i32, tone: Style) -> [Shape; 2] {
    let bar = Box4 { x: row.x - PADDING, w: PADDING, h: row.h + gap, ..row };
    [rect([Style::Region, tone, Style::Isr], row, 4), rect([Style::Gauge, tone], bar, 0)]
}

/// What is behind a replica's records.
pub(super) fn background(
    canvas: &Canvas<'_>,
    partition: &PartitionView,
    lane: &LaneView,
    column: &Column,
) -> Vec<Shape> {
    let (diagram, frame) = (canvas.diagram, canvas.frame);
    let (omitted, tone) =
        (diagram.subject.omitted, headings::tone(diagram, partition, lane.membership));
    match (lane.membership, diagram.has_several_partitions()) {
        // The outline still shows which partitions a broker has.
        (_, true) if omitted.isr => vec![rect([Style::Peer], column.area.grown(-3), 6)],
        (MembershipView::Outside, _) => Vec::new(),
        (_, true) => vec![rect([Style::Region, tone], column.area.grown(-1), 6)],
        (MembershipView::Isr, false) if has_band(diagram, partition) => {
            band(frame.card, frame.gap, tone).into()
        }
        (_, false) => Vec::new(),
    }
}

/// The label of a member of the ELR, at the right end of `free`, which it shortens. The card is at the height `top`.
pub(super) fn elr_label(
    canvas: &mut Canvas<'_>,
    partition: &PartitionView,
    lane: &LaneView,
    free: &mut Box4,
    top: i32,
) -> Option<Shape> {
    let (diagram, lang) = (canvas.diagram, canvas.diagram.locale.lang);
    let omitted = diagram.subject.omitted;
    if lane.membership != MembershipView::Elr
        || omitted.elr
        || omitted.isr
        || diagram.has_several_partitions()
    {
        return None;
    }
    // The controller lists a broker whose disk has failed until it registers again.
    let has_disk = diagram.scene.broker(lane.broker)?.process != ProcessView::DiskFailed;
    let long = if has_disk { picture::eligible(lang) } else { picture::formerly_in_sync(lang) };
    let line = Line::first(&[&long, "ELR"], Style::Strong, free.w.max(ELR_WIDTH))?;
    let (x, y) = (free.right() - line.width(), free.centre().1);
    free.w -= line.width() + 8;
    let area = line.area(x, y + top);
    canvas.term(PictureTerm::Elr, area);
    if !diagram.is_compact && partition.elr.first() == Some(&lane.broker) {
        let mark = Mark::Membership { broker: lane.broker, partition: partition.id };
        canvas.target(TargetKind::Region { mark, is_isr: false }, area, || long);
    }
    Some(line.tone(Style::Eligible).at(x, y))
}
