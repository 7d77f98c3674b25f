//! A replica's log: its records and its high watermark.
//!
//! A committed record is filled and an uncommitted one is outlined. An unflushed one has a folded
//! corner, a truncated one is struck through, and a lost one carries a cross.

use highwater_phrase::picture::{self, Term};
use highwater_phrase::{Label, Lang, figure};

use super::canvas::{Canvas, class, cross, rect, when};
use super::columns::{Column, HwLabel};
use super::target::{TARGET, TargetKind};
use super::text::{LINE, Line};
use super::{Diagram, details};
use crate::draw::trace::trace;
use crate::draw::{Shape, Style, pattern};
use crate::layout::Box4;
use crate::mark::Mark;
use crate::model::{Cell, Fate, LaneView, ProcessView, RoleView};

/// Keys beside those of the records, which are their offsets.
const HW_LINE: u32 = u32::MAX;
const HW_LABEL: u32 = u32::MAX - 1;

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

/// The edge of a lost record, showing from behind the one that took its offset.
pub(super) fn replaced(area: Box4) -> Shape {
    rect([Style::Tile, Style::Lost], Box4 { x: area.x - 2, y: area.y - 3 - area.h / 6, ..area }, 4)
}

fn slash(area: Box4, tone: Style) -> Shape {
    let area = area.grown(-2);
    Shape::line(class([Style::Slash, tone]), (area.x, area.bottom()), (area.right(), area.y))
}

fn lost_sign(area: Box4) -> [Shape; 2] {
    cross((area.right() - 3, area.y + 2), 6, Style::Bad)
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
            let dots = trace("M# #h0m4 0h0m4 0h0", &[x - 4, column.log.centre().1]);
            shapes.push(Shape::path(class([Style::Fold]), dots));
        }
    }
    for offset in column.window.offsets() {
        let Some(area) = column.cell(offset) else { continue };
        if let Some(cell) = lane.cells.iter().find(|cell| cell.offset == offset) {
            shapes.push(record(canvas, lane, cell, area, top));
        } else if is_deleted(canvas.diagram, lane, offset) {
            let lang = canvas.diagram.locale.lang;
            let (deleted, sign) = if canvas.diagram.is_remote(lane.partition, offset) {
                (highwater_phrase::tiers::storage_short(lang).to_lowercase(), "↓")
            } else {
                (Term::Deleted.text(lang), "–")
            };
            let line = Line::first(&[&deleted, sign], Style::Note, area.w);
            shapes.extend(line.map(|line| line.centred(area.centre())));
        }
    }
    let (x, log) = (column.window.edge(lane.hw), column.log);
    let bases =
        canvas.diagram.applications.and_then(|it| it.segments.get(&(lane.broker, lane.partition)));
    let firsts = bases.into_iter().flatten().filter_map(|base| column.cell(*base));
    shapes.extend(firsts.map(|cell| segment_sign(cell.x - 3, log.y - 3, log.bottom() + 3)));
    let omitted = canvas.diagram.subject.omitted;
    let process = canvas.diagram.scene.broker(lane.broker).map(|it| it.process);
    let has_no_log = lane.leo == 0 && process == Some(ProcessView::DiskFailed);
    let is_unlabelled = canvas.diagram.is_compact && column.hw_label == HwLabel::Hidden;
    if has_no_log
        || is_unlabelled
        || omitted.high_watermark
        || omitted.flush && lane.role == RoleView::Down
    {
        return shapes;
    }
    let line = Shape::line(class([Style::Watermark]), (0, log.y - 2), (0, log.bottom() + 2));
    shapes.push(Shape::group(HW_LINE, class([Style::Slide]), (x, 0), vec![line]));
    shapes.extend(hw_label(canvas, lane, column, top));
    shapes
}

/// Whether retention or compaction removed the record at an offset that has no cell.
fn is_deleted(diagram: &Diagram<'_>, lane: &LaneView, offset: u32) -> bool {
    // `Scene::of` has cells for only some of the records in a window, so a missing one proves nothing.
    let has_all_cells = diagram.applications.is_some() || lane.runs.is_empty();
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
    let is_unflushed = is_here && !cell.on_disk && !omitted.flush;
    let mut shapes = tile(own, state, diagram.hue(cell.epoch, lane.first_epoch), is_unflushed);
    let weave = pattern(cell.epoch, lane.first_epoch);
    if is_here && weave != Style::None && !omitted.epoch {
        shapes.push(rect([Style::Weave, weave], own, 4));
    }
    if cell.fate == Fate::Lost && cell.offset >= lane.leo {
        shapes.insert(1, slash(own, Style::Bad));
    }
    shapes.extend(name(cell, own, state));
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

/// The labels of a high watermark, the longest first. That of a stopped broker is its checkpoint.
pub(super) fn hw_names(lane: &LaneView, lang: Lang) -> Vec<String> {
    let checkpoint = (lane.role == RoleView::Down).then(|| picture::checkpoint(lang, lane.hw));
    checkpoint.into_iter().chain([format!("HW {}", lane.hw)]).collect()
}

fn hw_label(canvas: &mut Canvas<'_>, lane: &LaneView, column: &Column, top: i32) -> Option<Shape> {
    let (diagram, lang) = (canvas.diagram, canvas.diagram.locale.lang);
    let room = match column.hw_label {
        HwLabel::Below => Box4 { y: column.log.bottom() + 2, h: LINE, ..column.area },
        HwLabel::Fixed(area) => area,
        HwLabel::Hidden => return None,
    };
    let mark = Mark::HighWatermark { broker: lane.broker, partition: lane.partition };
    let is_asked = diagram.highlight == Some(mark);
    let mut names = hw_names(lane, lang);
    // A figure's caption says what a stopped broker's high watermark is. In the playground nothing would.
    if diagram.is_interactive && !is_asked {
        names.truncate(1);
    }
    let mut wordings = Vec::new();
    for text in &names {
        if is_asked {
            wordings
                .extend([format!("{text} · {}", figure::why(lang, lane.hw)), format!("{text}?")]);
        } else {
            wordings.push(text.clone());
        }
    }
    wordings.extend(names.last().cloned());
    let line = Line::first(&wordings, Style::Strong, room.w - 6)?;
    let w = line.width() + 6;
    let x = match column.hw_label {
        HwLabel::Below => (column.window.edge(lane.hw) - w / 2).clamp(room.x, room.right() - w),
        _ => room.right() - w,
    };
    let own = Box4 { x: 0, y: room.centre().1 - LINE / 2, w, h: LINE };
    // Below the records, the target grows downwards so as not to cover them.
    let above = if column.hw_label == HwLabel::Below { 2 } else { (TARGET - LINE) / 2 };
    let touch = Box4 { y: own.y - above, h: TARGET, ..own };
    let label = || format!("{}, {}: {}", diagram.locale.broker(lane.broker), lane.name, names[0]);
    if !(diagram.is_compact || diagram.is_touch && diagram.has_several_partitions()) {
        canvas.target(TargetKind::HighWatermark(mark), Box4 { x, ..touch }.down(top), label);
    }

    let mut shapes = Vec::from_iter(is_asked.then(|| rect([Style::Asked], own, LINE / 2)));
    shapes.extend([line.centred(own.centre()), rect([Style::Touch], touch, 4)]);
    let changed = when(twin(diagram, lane).is_some_and(|twin| twin.hw != lane.hw), Style::Changed);
    Some(
        Shape::group(HW_LABEL, [Style::FlagHw, Style::Slide, changed], (x, 0), shapes).marked(mark),
    )
}

/// A tile within its place. It leaves room for a lost record behind it.
pub(super) fn tile_area(cell: &Cell, place: Box4) -> Box4 {
    let y = if cell.scar { place.h / 7 } else { 0 };
    Box4 { x: 0, y, h: place.h - y, ..place }
}

pub(super) fn name(cell: &Cell, own: Box4, state: Style) -> Option<Shape> {
    let name = match cell.name.strip_prefix('#') {
        // The first letters of a label say nothing about the record.
        Some(letters) => Line::first(&[&cell.name, letters], Style::Strong, own.w),
        None => Line::fit(&[&cell.name], Style::Strong, own.w),
    };
    name.map(|line| line.tone(state).centred(own.centre()))
}
