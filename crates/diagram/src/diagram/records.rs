//! A replica's log: its records.
//!
//! A committed record is filled and an uncommitted one is outlined. An unflushed one has a folded
//! corner, a truncated one is struck through, and a lost one carries a cross.

use highwater_messages::Label;
use highwater_messages::picture::Term;

use super::canvas::{Canvas, class, cross, rect, when};
use super::columns::Column;
use super::target::TargetKind;
use super::text::{Line, text_width};
use super::{Diagram, details, notes};
use crate::draw::trace::trace;
use crate::draw::{Shape, Style, pattern};
use crate::layout::Box4;
use crate::mark::Mark;
use crate::model::{Cell, Fate, LaneView};
use crate::records::TransactionState;

pub(super) fn state(diagram: &Diagram<'_>, cell: &Cell) -> Style {
    match cell.fate {
        Fate::Lost => Style::Lost,
        Fate::Cut => Style::Truncated,
        Fate::Here if cell.committed || diagram.subject.omitted.high_watermark => Style::Committed,
        Fate::Here => Style::Uncommitted,
    }
}

/// The shape of a record, without its name.
pub(super) fn tile(area: Box4, state: Style, hue: Style, is_unflushed: bool) -> Vec<Shape> {
    let Box4 { x, y, w, h } = area;
    let styles = [Style::Tile, state, hue];
    if is_unflushed {
        let fold = (h.min(w) / 4).clamp(5, 9);
        let outline = trace(
            "M# #H#l# #V#q0 4 -4 4H#q-4 0 -4 -4V#q0 -4 4 -4z",
            &[x + 4, y, x + w - fold, fold, fold, y + h - 4, x + 4, y + 4],
        );
        let corner = trace("M# #v#h#z", &[x + w - fold, y, fold, fold]);
        return vec![
            Shape::path(styles, outline),
            Shape::path(class([Style::Corner, hue]), corner),
        ];
    }
    let mut shapes = vec![rect(styles, area, 4)];
    match state {
        Style::Truncated => shapes.push(slash(area, Style::None)),
        Style::Lost => shapes.extend(lost_sign(area)),
        _ => {}
    }
    shapes
}

/// The shape of a record below the high watermark that a `read_committed` consumer does not get, and the tone of its name.
fn transactional_tile(area: Box4, state: TransactionState) -> Option<(Vec<Shape>, Style)> {
    Some(match state {
        TransactionState::Committed => return None,
        TransactionState::Open => {
            (vec![rect([Style::Tile, Style::Stalled, Style::Waiting], area, 4)], Style::Stalled)
        }
        TransactionState::Aborted => (
            vec![rect([Style::Tile, Style::Aborted], area, 4), slash(area, Style::None)],
            Style::Truncated,
        ),
        TransactionState::Marker => {
            (vec![rect([Style::Tile, Style::Marker], area, area.h / 2)], Style::None)
        }
    })
}

/// The edge of a lost record, showing from behind the one that took its offset.
pub(super) fn replaced(area: Box4) -> Shape {
    rect([Style::Tile, Style::Lost], Box4 { x: area.x - 2, y: area.y - 3 - area.h / 6, ..area }, 4)
}

pub(super) fn slash(area: Box4, tone: Style) -> Shape {
    let area = area.grown(-2);
    Shape::line(class([Style::Slash, tone]), (area.x, area.bottom()), (area.right(), area.y))
}

fn lost_sign(area: Box4) -> [Shape; 2] {
    cross((area.right() - 3, area.y + 2), 6, Style::Bad)
}

/// The sign of records that are left out, centred on a point.
pub(super) fn dots((x, y): (i32, i32)) -> Shape {
    Shape::path(class([Style::Fold]), trace("M# #h0m4 0h0m4 0h0", &[x - 4, y]))
}

/// An opening bracket before the first record of a segment.
pub(super) fn segment_sign(x: i32, top: i32, bottom: i32) -> Shape {
    Shape::path(class([Style::Segment]), trace("M# #h-7V#h7", &[x + 7, top, bottom]))
}

/// The empty set, for a record without a value.
pub(super) fn tombstone_sign((x, y): (i32, i32)) -> Shape {
    let outline =
        trace("M# #a5 5 0 1 0 10 0a5 5 0 1 0 -10 0M# #l12 -12", &[x - 5, y, x - 6, y + 6]);
    Shape::path(class([Style::Tombstone]), outline)
}

/// A replica's log, in a card at the height `top`.
pub(super) fn log(
    canvas: &mut Canvas<'_>,
    lane: &LaneView,
    column: &Column,
    top: i32,
) -> Vec<Shape> {
    let mut shapes = Vec::new();
    for (fold, x) in &column.window.folds {
        let is_lost_in_fold =
            |cell: &Cell| cell.fate == Fate::Lost && (fold.from..fold.to).contains(&cell.offset);
        if canvas.diagram.is_detailed {
            shapes.extend(details::folded(lane, column, *fold, *x));
        } else if fold.from.max(lane.start) < fold.to.min(lane.leo)
            || lane.cells.iter().any(is_lost_in_fold)
        {
            shapes.push(dots((*x, column.log.centre().1)));
        }
    }
    for offset in column.window.offsets() {
        let Some(area) = column.cell(offset) else { continue };
        if let Some(cell) = lane.cells.iter().find(|cell| cell.offset == offset) {
            shapes.push(record(canvas, lane, cell, area, top));
        } else if is_deleted(canvas.diagram, lane, offset) {
            let lang = canvas.diagram.locale.lang;
            let (deleted, sign) = if canvas.diagram.is_remote(lane.partition, offset) {
                (highwater_messages::tiers::storage_short(lang).to_ascii_lowercase(), "↓")
            } else {
                (Term::Deleted.text(lang), "–")
            };
            let line = Line::first(&[&deleted, sign], Style::Note, area.w);
            shapes.extend(line.map(|line| line.centred(area.centre())));
        } else if offset < lane.leo {
            shapes.push(dots(area.centre()));
        }
    }
    let log = column.log;
    let bases =
        canvas.diagram.applications.and_then(|it| it.segments.get(&(lane.broker, lane.partition)));
    let firsts = bases.into_iter().flatten().filter_map(|base| column.cell(*base));
    shapes.extend(firsts.map(|cell| segment_sign(cell.x - 3, log.y - 3, log.bottom() + 3)));
    shapes
}

/// Whether a deleted record is drawn as a dash, because its column is too narrow for the word.
pub(super) fn has_deletion_sign(canvas: &Canvas<'_>) -> bool {
    let diagram = canvas.diagram;
    let word = text_width(&Term::Deleted.text(diagram.locale.lang), Style::Note);
    let mut narrow =
        canvas.columns.partitions.iter().filter(|column| column.window.cell_width() < word);
    narrow.any(|column| {
        let Some(lane) = diagram.scene.leader(column.partition) else { return false };
        column.window.offsets().any(|offset| {
            lane.cells.iter().all(|cell| cell.offset != offset)
                && is_deleted(diagram, lane, offset)
                && !diagram.is_remote(lane.partition, offset)
        })
    })
}

/// Whether retention or compaction removed the record at an offset that has no cell.
fn is_deleted(diagram: &Diagram<'_>, lane: &LaneView, offset: u32) -> bool {
    // A scene has cells for only some of the records, and elsewhere a missing one proves nothing.
    let has_all_cells = diagram.applications.map_or(lane.runs.is_empty(), |snapshot| {
        snapshot.spans.iter().any(|span| (span.from..span.to).contains(&offset))
    });
    offset < lane.start || (offset < lane.leo && has_all_cells)
}

/// The same replica in the scene that this one is compared with.
pub(super) fn twin<'a>(diagram: &Diagram<'a>, lane: &LaneView) -> Option<&'a LaneView> {
    let lanes = &diagram.other?.broker(lane.broker)?.lanes;
    lanes.iter().map(AsRef::as_ref).find(|twin| twin.partition == lane.partition)
}

fn record(canvas: &mut Canvas<'_>, lane: &LaneView, cell: &Cell, area: Box4, top: i32) -> Shape {
    let (diagram, lang) = (canvas.diagram, canvas.diagram.locale.lang);
    let (state, own) = (state(diagram, cell), tile_area(cell, area));
    let is_here = cell.fate == Fate::Here;
    let omitted = diagram.subject.omitted;
    let is_unflushed = is_here && !cell.on_disk && diagram.shows_flush();
    let hue = diagram.hue(cell.epoch, lane.first_epoch);
    let transaction = diagram.transaction(&cell.name).filter(|_| state == Style::Committed);
    let special = transaction.and_then(|transaction| transactional_tile(own, transaction));
    let ink = special.as_ref().map_or(state, |(_, ink)| *ink);
    let mut shapes =
        special.map_or_else(|| tile(own, state, hue, is_unflushed), |(shapes, _)| shapes);
    let weave = pattern(cell.epoch, lane.first_epoch);
    if is_here && weave != Style::None && diagram.colours_epochs() {
        shapes.push(rect([Style::Weave, weave], own, 4));
    }
    if cell.fate == Fate::Lost && cell.offset >= lane.leo {
        shapes.insert(1, slash(own, Style::Bad));
    }
    // A lost record that this log still has keeps the colour of its epoch, where epochs are named.
    let has_hue =
        cell.fate == Fate::Lost && cell.offset < lane.leo && !omitted.epoch && !diagram.is_compact;
    if has_hue {
        shapes.insert(1, rect([Style::Tile, Style::Committed, hue], own.grown(-3), 2));
    }
    shapes.extend(name(&cell.name, own, if has_hue { Style::Committed } else { ink }));
    if cell.scar {
        shapes.insert(0, replaced(own));
    }
    if is_here && diagram.applications.is_some_and(|it| it.tombstones.contains(&cell.name)) {
        shapes.push(tombstone_sign((6, own.y + 3)));
    }

    let mark = Mark::Record { partition: lane.partition, offset: cell.offset, broker: lane.broker };
    let is_lost = cell.scar || cell.fate == Fate::Lost;
    let label = || {
        let state = match state {
            Style::Lost => diagram.lost_text(),
            Style::Truncated => Term::Truncated.text(lang),
            _ if let Some(transaction) = transaction => notes::transaction_text(transaction, lang),
            _ if cell.scar => Term::ReplacedLost.text(lang),
            Style::Committed => Label::Committed.text(lang).to_owned(),
            _ => Label::Uncommitted.text(lang).to_owned(),
        };
        diagram.locale.record_button(&cell.name, lane.broker, cell.offset, &state)
    };
    let has_room = !diagram.is_touch || area.w.min(area.h) >= diagram.target_size();
    if has_room && !canvas.columns.is_menu {
        canvas.target(TargetKind::Record { mark, is_lost }, area.down(top), label);
    }
    let is_same = |other: &Cell| {
        (other.offset, &other.name, other.fate) == (cell.offset, &cell.name, cell.fate)
    };
    let differs = diagram.other.is_some()
        && !twin(diagram, lane).is_some_and(|twin| twin.cells.iter().any(is_same));
    let is_marked = diagram.highlight == Some(mark) || diagram.marked == Some(&*cell.name);
    let changed = when(differs || is_marked, Style::Changed);
    let styles = [Style::Record, when(cell.fresh, Style::Fresh), changed];
    Shape::group(cell.offset, styles, (area.x, area.y), shapes).marked(mark)
}

/// A tile within its place. It leaves room for a lost record behind it.
pub(super) fn tile_area(cell: &Cell, place: Box4) -> Box4 {
    let y = if cell.scar { place.h / 7 } else { 0 };
    Box4 { x: 0, y, h: place.h - y, ..place }
}

pub(super) fn name(label: &str, own: Box4, state: Style) -> Option<Shape> {
    let name = match label.strip_prefix('#') {
        // The first letters of a label say nothing about the record.
        Some(letters) => Line::first(&[label, letters], Style::Strong, own.w + 3),
        None => Line::fit_name(&[label, short_name(label)], Style::Strong, own.w),
    };
    name.map(|line| line.tone(state).centred(own.centre()))
}

/// The part of a record's name that a narrow tile keeps: a label's letters, or the end that a transaction's marker stands for.
pub(super) fn short_name(name: &str) -> &str {
    match name.rsplit_once('-') {
        Some((_, end @ ("abort" | "commit"))) => end,
        _ => name.trim_start_matches('#'),
    }
}
