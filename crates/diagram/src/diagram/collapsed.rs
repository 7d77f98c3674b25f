//! The one row that stands for all brokers where replication plays no part. It has each partition's leader's log.

use highwater_messages::marks;

use super::canvas::{Canvas, chevron, class, rect};
use super::text::{LINE, Line};
use super::{Diagram, headings, membership, offsets, records, watermark};
use crate::draw::{Shape, Style, key};
use crate::focus::Replicas;
use crate::layout::Box4;
use crate::model::MembershipView;

impl Diagram<'_> {
    /// The name of the button that opens or closes the replicas.
    #[must_use]
    pub fn replicas_label(&self) -> String {
        if self.is_collapsed() {
            marks::show_replicas(self.locale.lang)
        } else {
            marks::hide_replicas(self.locale.lang)
        }
    }

    pub(super) fn is_collapsed(&self) -> bool {
        self.subject.focus.replicas == Replicas::Collapsed && !self.is_detailed && !self.is_map
    }
}

pub(super) fn draw(canvas: &mut Canvas<'_>) {
    let (diagram, frame, columns) = (canvas.diagram, canvas.frame, canvas.columns);
    let (Some(row), Some(first)) = (frame.collapsed, diagram.scene.partitions.first()) else {
        return;
    };
    let mut shapes = vec![rect([Style::Card], frame.card, 4)];
    shapes.extend(membership::band(
        frame.card,
        0,
        headings::tone(diagram, first, MembershipView::Isr),
    ));
    let start = columns.partitions.first().map_or(row.right(), |column| column.area.x);
    let label = Box4 { x: row.x + 8, w: start - row.x - 10, ..columns.label };
    shapes.extend(name(diagram, label));
    canvas.replicas_button(Box4 { w: start - row.x, ..row });
    for column in &columns.partitions {
        let longest = || diagram.scene.replicas(column.partition).max_by_key(|lane| lane.leo);
        let Some(lane) = diagram.scene.leader(column.partition).or_else(longest) else { continue };
        let mut log = records::log(canvas, lane, column, row.y);
        let (labels, between) = offsets::draw(canvas, lane, column);
        log.extend(watermark::of_replica(canvas, lane, column, between, row.y));
        log.extend(labels);
        shapes.push(Shape::group(column.partition.into(), class([]), (0, 0), log));
    }
    canvas.part(key::COLLAPSED, vec![Shape::group(0, class([Style::Row]), (0, row.y), shapes)]);
}

/// The partition's name above the size of its ISR, with the sign that opens the replicas.
fn name(diagram: &Diagram<'_>, area: Box4) -> Vec<Shape> {
    let (lang, partitions) = (diagram.locale.lang, &diagram.scene.partitions);
    let title =
        if let [only] = &partitions[..] { only.name.to_string() } else { marks::logs(lang) };
    let Some(title) = Line::fit(&[title], Style::Strong, area.w - 14) else { return Vec::new() };
    let smallest = partitions.iter().map(|partition| partition.isr.len()).min().unwrap_or(0);
    let size = Line::first(&[marks::in_sync(lang, smallest)], Style::Note, area.w)
        .filter(|_| area.h >= 2 * LINE && !diagram.subject.omitted.isr);
    let y = area.centre().1 - if size.is_some() { LINE / 2 } else { 0 };
    let mut shapes = vec![chevron((area.x + title.width() + 8, y)), title.at(area.x, y)];
    shapes.extend(size.map(|line| line.at(area.x, y + LINE)));
    shapes
}
