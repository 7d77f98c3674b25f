//! Several partitions as a map: a cell for each replica, with the leaders and the partitions that can't be written.

use highwater_messages::{Label, marks};

use super::canvas::{Canvas, class, crown, rect, when};
use super::columns::Column;
use super::producer;
use super::target::TargetKind;
use super::text::{LINE, Line};
use super::{Diagram, headings};
use crate::draw::{Shape, Style, key};
use crate::layout::Box4;
use crate::model::{LaneView, MembershipView, PartitionView};

/// The least and the greatest width of a partition's column.
pub(super) const COLUMN_MIN: i32 = 16;
pub(super) const COLUMN_MAX: i32 = 64;

/// Whether the logs of so many partitions fit side by side in a picture. Under steady traffic a log needs room for two
/// records with long names, and its card for buttons.
#[must_use]
pub fn has_room_for_logs(partitions: usize, width: i32, has_traffic: bool) -> bool {
    let count = partitions as i32;
    if has_traffic {
        count <= 2 || count * 110 + 130 <= width
    } else {
        count <= 3 || count * 60 + 50 <= width
    }
}

impl Diagram<'_> {
    fn is_writable(&self, partition: &PartitionView) -> bool {
        self.applications.is_none_or(|snapshot| !snapshot.unwritable.contains(&partition.id))
    }

    fn has_loss(&self, partition: &PartitionView) -> bool {
        self.applications.is_some_and(|snapshot| snapshot.with_losses.contains(&partition.id))
    }

    fn map_tone(&self, partition: &PartitionView) -> Style {
        when(!self.is_writable(partition), Style::Stalled)
    }
}

/// A replica's cell, in its broker's card.
pub(super) fn cell(
    diagram: &Diagram<'_>,
    partition: &PartitionView,
    lane: &LaneView,
    column: &Column,
) -> Vec<Shape> {
    let area = Box4 { x: column.area.x + 1, w: column.area.w - 2, ..column.log };
    let (x, y) = area.centre();
    let is_down = diagram.scene.broker(lane.broker).is_some_and(|broker| broker.process.is_down());
    let (tile, ink) = match lane.membership {
        MembershipView::Isr if !is_down && !diagram.is_writable(partition) => {
            ([Style::Tile, Style::Stalled, Style::Waiting], Style::Stalled)
        }
        MembershipView::Isr => ([Style::Tile, Style::Committed, Style::E0], Style::Committed),
        MembershipView::Elr | MembershipView::Outside => {
            (class([Style::Tile, Style::Uncommitted]), Style::None)
        }
    };
    let mut shapes = vec![rect(tile, area, 4)];
    if partition.leader == Some(lane.broker) {
        shapes.push(crown(x - 6, y, [ink, Style::None]));
    }
    shapes
}

/// The partitions' numbers above the brokers, and the sizes of their ISRs below.
pub(super) fn draw(canvas: &mut Canvas<'_>) {
    let (diagram, frame, columns) = (canvas.diagram, canvas.frame, canvas.columns);
    let (Some(first), Some(sizes)) = (columns.partitions.first(), frame.watermark) else { return };
    let (lang, x) = (diagram.locale.lang, frame.card.x + 8);
    let (top, bottom) = (frame.heading.centre().1, sizes.centre().1);
    let minimum = diagram.scene.partitions.first().map(|first| headings::minimum(diagram, first));
    let is_shared = diagram
        .scene
        .partitions
        .iter()
        .all(|partition| Some(headings::minimum(diagram, partition)) == minimum);
    let mut in_sync = vec![marks::in_sync_row(lang)];
    in_sync.splice(
        ..0,
        minimum.filter(|_| is_shared).map(|minimum| marks::in_sync_row_minimum(lang, minimum)),
    );
    let mut shapes = Vec::new();
    for (wordings, y) in [(vec![marks::partition(lang)], top), (in_sync, bottom)] {
        let line = Line::first(&wordings, Style::Note, first.area.x - x);
        shapes.extend(line.map(|line| line.at(x, y)));
    }
    for (partition, column) in diagram.scene.partitions.iter().zip(&columns.partitions) {
        let (middle, room) = (column.area.centre().0, column.area.w + 1);
        let name = headings::short_name(diagram, partition);
        let number = partition.name.rsplit('-').next().unwrap_or_default().to_owned();
        let (names, tone) = if diagram.has_loss(partition) {
            (vec![format!("{name} ✗"), format!("{number}✗"), "✗".to_owned()], Style::Bad)
        } else {
            (vec![name, number], Style::None)
        };
        shapes.extend(
            Line::first(&names, Style::Strong, room)
                .map(|line| line.tone(tone).centred((middle, top))),
        );
        let size = partition.isr.len().to_string();
        let size = if diagram.is_writable(partition) {
            Line::first(&[size], Style::Note, room)
        } else {
            Line::first(
                &[format!("{size} !"), format!("{size}!"), "!".to_owned()],
                Style::Strong,
                room,
            )
        };
        shapes.extend(
            size.map(|line| line.tone(diagram.map_tone(partition)).centred((middle, bottom))),
        );
        if column.area.w + 2 >= diagram.target_size() {
            let area = Box4 {
                y: frame.heading.y,
                w: column.area.w + 2,
                h: sizes.bottom() - frame.heading.y,
                ..column.area
            };
            canvas.exact_target(TargetKind::OpenPartition(partition.id), area, || {
                marks::open_partition(lang, &partition.name)
            });
        }
    }
    canvas.part(key::REGIONS, shapes);
}

/// How many partitions accept writes, which is also the key to the mark of the others.
pub(super) fn summary(diagram: &Diagram<'_>) -> (Vec<String>, Style) {
    let (lang, partitions) = (diagram.locale.lang, &diagram.scene.partitions);
    let writable = partitions.iter().filter(|partition| diagram.is_writable(partition)).count();
    let count = marks::writable(lang, writable, partitions.len());
    // A map has no lane for the producer, which can be blocked for the writable partitions too.
    let buffer = producer::buffer_wordings(diagram);
    if writable == partitions.len() && buffer.is_empty() {
        return (vec![count], Style::Healthy);
    }
    let mut counts = vec![count];
    if writable < partitions.len() {
        counts.insert(0, format!("{} (! = {})", counts[0], marks::unwritable(lang)));
    }
    if buffer.is_empty() {
        return (counts, Style::Stalled);
    }
    let wordings = buffer
        .iter()
        .flat_map(|buffer| counts.iter().map(move |count| format!("{count} · {buffer}")));
    (wordings.collect(), Style::Stalled)
}

pub(super) fn describe(diagram: &Diagram<'_>) -> Vec<String> {
    let lang = diagram.locale.lang;
    let mut sentences = Vec::from_iter(summary(diagram).0.pop());
    for partition in &diagram.scene.partitions {
        if !diagram.is_writable(partition) {
            sentences.push(format!("{}: {}", partition.name, marks::unwritable(lang)));
        }
        if diagram.has_loss(partition) {
            sentences.push(format!("{}: {}", partition.name, Label::LostRecord.text(lang)));
        }
    }
    sentences
}

/// The height of the rows above and below the brokers.
pub(super) const ROW: i32 = LINE + 2;
