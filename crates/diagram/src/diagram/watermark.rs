//! High watermarks: one line for the leader's, or one in each replica for its own.

use highwater_engine::Node;
use highwater_messages::{figure, picture};
use highwater_protocol::BrokerId;

use super::canvas::{Canvas, class, label_mark, rect, when};
use super::columns::{Column, HwLabel};
use super::records::twin;
use super::target::{PictureTerm, TARGET, TargetKind};
use super::text::{LINE, Line};
use super::{Diagram, arrows};
use crate::draw::{Shape, Style, key};
use crate::layout::Box4;
use crate::mark::Mark;
use crate::model::{Fate, LaneView, ProcessView, RoleView};

/// Keys beside those of the records, which are their offsets.
const HW_LINE: u32 = u32::MAX;
const HW_LABEL: u32 = u32::MAX - 1;

/// The line through all replicas of a partition.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Watermark {
    /// The leader serves the records below this offset.
    Readable(u32),
    /// The records below this offset are committed, but the consumer may not get them all now.
    Committed(u32),
}

impl Diagram<'_> {
    /// The leader's high watermark, or without an acting leader the end of the committed records.
    #[must_use]
    pub fn watermark(&self, partition: u16) -> Option<Watermark> {
        let leader = self.scene.leader(partition).filter(|lane| lane.role == RoleView::Leader);
        let Some(leader) = leader else {
            let end = *self.applications?.committed_ends.get(&partition)?;
            // A line before the records that a log has lost would say that they were never committed.
            let mut cells = self.scene.replicas(partition).flat_map(|lane| &lane.cells);
            let has_lost_end = cells.any(|cell| cell.fate == Fate::Lost && cell.offset >= end);
            return (!has_lost_end).then_some(Watermark::Committed(end));
        };
        let is_held_back = self.scene.broker(leader.broker)?.process == ProcessView::Frozen
            || self.applications.is_some_and(|snapshot| snapshot.blocking_lso.is_some())
            || self
                .scene
                .replicas(partition)
                .any(|lane| matches!(lane.role, RoleView::ReadReplica(_)));
        Some(if is_held_back {
            Watermark::Committed(leader.hw)
        } else {
            Watermark::Readable(leader.hw)
        })
    }

    fn has_one_watermark(&self) -> bool {
        let is_hidden = self.subject.omitted.high_watermark || self.is_collapsed() || self.is_map;
        !self.shows_own_watermarks() && !is_hidden
    }
}

/// The height of the label below the brokers.
pub(super) fn label_height(diagram: &Diagram<'_>) -> i32 {
    match diagram.has_one_watermark() {
        // The map has the sizes of the ISRs there.
        false if diagram.is_map => super::map::ROW,
        false => 0,
        true if diagram.is_interactive && !diagram.is_compact => diagram.target_size(),
        true => LINE,
    }
}

/// Draws the leader's high watermark in each partition.
pub(super) fn draw(canvas: &mut Canvas<'_>) {
    let (diagram, columns) = (canvas.diagram, canvas.columns);
    let shown = columns.partitions.iter().filter(|_| diagram.has_one_watermark());
    let shapes = shown.filter_map(|column| of_partition(canvas, column)).collect();
    canvas.part(key::WATERMARK, shapes);
}

fn of_partition(canvas: &mut Canvas<'_>, column: &Column) -> Option<Shape> {
    let (diagram, frame, lang) = (canvas.diagram, canvas.frame, canvas.diagram.locale.lang);
    let watermark = diagram.watermark(column.partition)?;
    let (Watermark::Readable(offset) | Watermark::Committed(offset)) = watermark;
    // A compact diagram has no offsets that a number could refer to.
    let name = if diagram.is_compact { "HW".to_owned() } else { format!("HW {offset}") };
    let leader =
        diagram.scene.leader(column.partition).filter(|lane| lane.role == RoleView::Leader);
    // A new leader begins with the high watermark that it had as a follower.
    let is_behind = leader
        .is_some_and(|lane| lane.cells.iter().any(|cell| cell.committed && cell.offset >= offset));
    let (sentence, state) = match watermark {
        Watermark::Readable(_) if is_behind => {
            (picture::watermark_behind(lang, &name), Style::None)
        }
        Watermark::Readable(_) => (picture::readable(lang, &name), Style::None),
        Watermark::Committed(_) => (picture::committed_end(lang, &name), Style::Off),
    };
    let is_log_end = offset == diagram.scene.log_end(column.partition);
    let x = if is_log_end { column.window.after(offset) } else { column.window.edge(offset) };
    // A stub of the line above and below a note in a log would still seem to cut that note.
    let with_log = |label: Box4| {
        let mut logs = frame.nodes.iter().map(|(_, card)| column.log.down(card.y));
        let log = logs.find(|log| (log.y..log.bottom()).contains(&label.centre().1));
        log.map_or(label, |log| Box4 { y: log.y - LINE / 2, h: log.h + LINE, ..label })
    };
    // The line slides, so its path is relative to its place.
    let labels = canvas.labels().into_iter().map(with_log);
    let labels = Vec::from_iter(labels.map(|it| Box4 { x: it.x - x, ..it }));
    let line = pieces(canvas, column).into_iter().map(|(top, bottom)| {
        Shape::path(class([Style::Watermark, state]), arrows::vertical(0, top, bottom, &labels))
    });
    let mut shapes = vec![Shape::group(HW_LINE, class([Style::Slide]), (x, 0), line.collect())];
    if let Some(row) = frame.watermark {
        let across = if diagram.has_several_partitions() { column.area } else { row };
        let place =
            LabelPlace { room: Box4 { y: row.y, h: LINE, ..across }, x, target_y: row.y, top: 0 };
        shapes.extend(label(canvas, leader, &[sentence, name], place));
    }
    Some(Shape::group(column.partition.into(), class([]), (0, 0), shapes))
}

/// The top and bottom of each piece of the line through the cards. It has a gap for a progress bar and for a request's line.
fn pieces(canvas: &Canvas<'_>, column: &Column) -> Vec<(i32, i32)> {
    let (diagram, frame) = (canvas.diagram, canvas.frame);
    let pieces = diagram.scene.brokers.iter().filter_map(|broker| {
        let card = frame.node(Node::Broker(BrokerId(broker.id)))?;
        let lane = broker.lanes.iter().find(|lane| lane.partition == column.partition);
        let (top, bottom) = (
            card.y + if column.area.y > 0 { column.log.y - 2 } else { 0 },
            if frame.card_line > 0 {
                card.bottom() - frame.card_line - 1
            } else {
                card.bottom() + frame.gap
            },
        );
        let log = column.log.down(card.y);
        Some(match lane.is_some_and(|lane| diagram.has_bar(lane)) {
            true => vec![(top, log.y), (log.bottom(), bottom)],
            false => vec![(top, bottom)],
        })
    });
    let mut pieces: Vec<_> = pieces.flatten().collect();
    pieces.dedup_by(|next, kept| {
        let continues = kept.1 == next.0;
        if continues {
            kept.1 = next.1;
        }
        continues
    });
    pieces
}

/// The label of a replica's own high watermark. That of a stopped broker is its checkpoint.
pub(super) fn own_name(diagram: &Diagram<'_>, lane: &LaneView) -> String {
    // After a power cut, the checkpoint can be beyond the log's end.
    let on_disk = diagram
        .applications
        .and_then(|snapshot| snapshot.checkpoints.get(&(lane.broker, lane.partition)));
    match lane.role {
        RoleView::Down => {
            picture::checkpoint(diagram.locale.lang, on_disk.copied().unwrap_or(lane.hw))
        }
        _ => format!("HW {}", lane.hw),
    }
}

/// A replica's own high watermark, in a card at the height `top`. `below` is the room for a label below the log.
pub(super) fn of_replica(
    canvas: &mut Canvas<'_>,
    lane: &LaneView,
    column: &Column,
    below: Box4,
    top: i32,
) -> Vec<Shape> {
    let (diagram, log) = (canvas.diagram, column.log);
    let (omitted, is_down) = (diagram.subject.omitted, lane.role == RoleView::Down);
    let process = diagram.scene.broker(lane.broker).map(|broker| broker.process);
    let has_no_log = lane.leo == 0 && process == Some(ProcessView::DiskFailed);
    if !diagram.shows_own_watermarks()
        || has_no_log
        || omitted.high_watermark
        || omitted.flush && is_down
    {
        return Vec::new();
    }
    let x = column.window.edge(lane.hw);
    let place = match column.hw_label {
        HwLabel::Below => Some(LabelPlace { room: below, x, target_y: log.bottom(), top }),
        HwLabel::Fixed(room) => {
            let target_y = room.centre().1 - diagram.target_size() / 2;
            Some(LabelPlace { room, x: room.right(), target_y, top })
        }
        HwLabel::Hidden => None,
    };
    let names = [own_name(diagram, lane)];
    let label = place.and_then(|place| label(canvas, Some(lane), &names, place));
    // Without its label, a checkpoint would pass for a high watermark.
    if is_down && label.is_none() && !diagram.is_detailed {
        return Vec::new();
    }
    let line = Shape::line(class([Style::Watermark]), (0, log.y - 2), (0, log.bottom() + 2));
    [Shape::group(HW_LINE, class([Style::Slide]), (x, 0), vec![line])]
        .into_iter()
        .chain(label)
        .collect()
}

/// Where a label goes, in a group whose origin is at the height `top`.
#[derive(Clone, Copy)]
struct LabelPlace {
    room: Box4,
    /// The label's middle, as far as the room allows.
    x: i32,
    /// The upper edge of the label's target.
    target_y: i32,
    top: i32,
}

/// The first of the names that fits. The label can be pressed if it shows a replica's value.
fn label(
    canvas: &mut Canvas<'_>,
    lane: Option<&LaneView>,
    names: &[String],
    place: LabelPlace,
) -> Option<Shape> {
    let (diagram, room) = (canvas.diagram, place.room);
    let mark_of =
        |lane: &LaneView| Mark::HighWatermark { broker: lane.broker, partition: lane.partition };
    let asked = lane.filter(|lane| diagram.highlight == Some(mark_of(lane)));
    let mut wordings = Vec::new();
    if let Some(lane) = asked {
        let why = figure::why(diagram.locale.lang, lane.hw);
        wordings.extend(names.iter().map(|name| format!("{name} · {why}")));
        wordings.extend(names.last().map(|name| format!("{name} ›")));
    }
    wordings.extend_from_slice(names);
    let line = Line::first(&wordings, Style::Strong, room.w - 6)?;
    let w = line.width() + 6;
    let x = (place.x - w / 2).clamp(room.x, room.right() - w);
    let own = Box4 { x: 0, y: room.centre().1 - LINE / 2, w, h: LINE };

    let mut shapes = Vec::from_iter(asked.map(|_| rect([Style::Asked], own, LINE / 2)));
    if lane.is_none_or(|lane| lane.role == RoleView::Leader) {
        canvas.term(PictureTerm::HighWatermark, Box4 { x, ..own }.down(place.top));
        shapes.extend(diagram.is_watermark_marked.then(|| label_mark(own)));
    }
    shapes.push(line.centred(own.centre()));
    let Some(lane) = lane else {
        return Some(Shape::group(HW_LABEL, class([Style::Slide]), (x, 0), shapes));
    };
    if !(diagram.is_compact || diagram.is_touch && diagram.has_several_partitions()) {
        let target = Box4 { x, y: place.top + place.target_y, w, h: diagram.target_size() };
        canvas.target(TargetKind::HighWatermark(mark_of(lane)), target, || {
            format!("{}, {}: {}", diagram.locale.broker(lane.broker), lane.name, names[0])
        });
    }
    shapes.push(rect([Style::Touch], Box4 { y: place.target_y, h: TARGET, ..own }, 4));
    let changed = when(twin(diagram, lane).is_some_and(|twin| twin.hw != lane.hw), Style::Changed);
    Some(
        Shape::group(HW_LABEL, [Style::FlagHw, Style::Slide, changed], (x, 0), shapes)
            .marked(mark_of(lane)),
    )
}
