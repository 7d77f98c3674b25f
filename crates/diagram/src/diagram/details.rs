//! The details of a replica: its role and leader epoch, its epoch cache and its offsets.

use highwater_messages::{Label, caption};

use super::canvas::{Canvas, class, rect, when};
use super::columns::{Column, EPOCH_CACHE};
use super::records::twin;
use super::target::{TARGET, TargetKind};
use super::text::{LINE, Line, text_width};
use super::{Diagram, watermark};
use crate::describe;
use crate::draw::trace::trace;
use crate::draw::{Shape, Style, hue};
use crate::layout::Box4;
use crate::mark::Mark;
use crate::model::{
    BrokerView, EpochRow, Fate, Guide, GuideKind, LaneView, MembershipView, PartitionView,
    ProcessView, RoleView, Span,
};

/// Keys beside those of the records and of the high watermark's line.
const HW_LABEL: u32 = u32::MAX - 2;
const LEO_LABEL: u32 = u32::MAX - 3;
const LEO_SIGN: u32 = u32::MAX - 4;
/// The most runs of records that a fold shows.
const RUNS_MAX: usize = 6;

/// Whether a broker differs from the same one in the scene that this one is compared with.
pub(super) fn differs(diagram: &Diagram<'_>, broker: &BrokerView) -> bool {
    let Some(other) = diagram.other else { return false };
    let values = |lane: &LaneView| (lane.role, lane.membership, lane.epoch, lane.leo, lane.hw);
    let is_same = |other: &BrokerView| {
        let mut lanes = broker.lanes.iter().zip(&other.lanes);
        (broker.process, broker.fenced) == (other.process, other.fenced)
            && broker.lanes.len() == other.lanes.len()
            && lanes.all(|(a, b)| values(a) == values(b) && a.runs == b.runs)
    };
    !other.broker(broker.id).is_some_and(is_same)
}

/// Makes a value of a replica pressable.
fn target(canvas: &mut Canvas<'_>, lane: &LaneView, mark: Mark, area: Box4, text: &str) {
    let locale = &canvas.diagram.locale;
    let label = || format!("{}, {}: {text}", locale.broker(lane.broker), lane.name);
    let kind = match mark {
        Mark::HighWatermark { .. } => TargetKind::HighWatermark(mark),
        _ => TargetKind::Detail(mark),
    };
    canvas.target(kind, area, label);
}

/// The role with the leader epoch that the replica knows, and its membership with the broker's `notes`.
pub(super) fn role(
    canvas: &mut Canvas<'_>,
    view: &BrokerView,
    lane: &LaneView,
    notes: &[String],
    column: &Column,
    top: i32,
) -> Vec<Shape> {
    let (lang, broker, partition) = (canvas.diagram.locale.lang, lane.broker, lane.partition);
    let role = describe::role(view, lane, lang).to_ascii_lowercase();
    let knows_epoch = view.process == ProcessView::Running
        && matches!(
            lane.role,
            RoleView::Leader | RoleView::StaleLeader | RoleView::Follower(Some(_))
        );
    let epoch = knows_epoch.then(|| caption::epoch(lang, lane.epoch));
    let roles: Vec<String> =
        epoch.map(|epoch| format!("{role} · {epoch}")).into_iter().chain([role]).collect();
    let set = describe::membership(lane, lang);
    let mut sets: Vec<String> = notes.iter().map(|notes| format!("{set} · {notes}")).collect();
    sets.push(set.to_owned());
    sets.extend((lane.membership == MembershipView::Outside).then(|| "–".to_owned()));

    target(canvas, lane, Mark::Epoch { broker, partition }, column.role.down(top), &roles[0]);
    let mark = Mark::Membership { broker, partition };
    target(canvas, lane, mark, column.membership.down(top), &sets[0]);
    // Two lines are set closer than their targets are.
    let raised = if column.membership.y > column.role.y { 6 } else { 0 };
    let tone = when(view.process.is_down(), Style::Bad);
    let role = Line::fit(&roles, Style::Note, column.role.w)
        .map(|line| line.tone(tone).at(column.role.x, column.role.centre().1));
    let set = Line::fit(&sets, Style::Note, column.membership.w)
        .map(|line| line.at(column.membership.x, column.membership.centre().1 - raised));
    role.into_iter().chain(set).collect()
}

/// What is added to a log.
pub(super) fn log(
    canvas: &mut Canvas<'_>,
    partition: &PartitionView,
    lane: &LaneView,
    column: &Column,
    top: i32,
) -> Vec<Shape> {
    let (log, window) = (column.log, &column.window);
    let mut shapes = offsets(canvas, lane, column, top);
    if let Some(rows) = &lane.epochs {
        shapes.extend(epoch_cache(canvas, lane, rows, column, top));
    }
    if let Some(x) = partition.guide.map(|guide| window.edge(guide.offset)) {
        let beside_hw = if x == window.edge(lane.hw) { 4 } else { 0 };
        shapes.push(guide(x + beside_hw, log.y - 6, log.bottom() + 3));
    }
    for (before, now) in [(lane.leo_before, lane.leo), (lane.hw_before, lane.hw)] {
        let (from, to) = (window.edge(before.unwrap_or(now)), window.edge(now));
        shapes.extend((from != to).then(|| trail(from, to, log.bottom() + 2)));
    }
    shapes
}

/// The line at which logs diverge, or from which records are lost.
pub(super) fn guide(x: i32, top: i32, bottom: i32) -> Shape {
    Shape::line(class([Style::Guide]), (x, top), (x, bottom))
}

pub(super) fn guide_label(guide: Guide) -> Label {
    match guide.kind {
        GuideKind::Lost => Label::LostFromHere,
        GuideKind::Differs => Label::DifferFromHere,
    }
}

/// The way that an offset moved in the last step.
pub(super) fn trail(from: i32, to: i32, y: i32) -> Shape {
    Shape::path(class([Style::Trail]), trace("M# #v4M# #H#", &[from, y - 2, from, y, to]))
}

/// The sign of a log end offset, with its tip at a point.
pub(super) fn leo_sign((x, y): (i32, i32)) -> Shape {
    Shape::path(class([Style::Pointer, Style::Off]), trace("M# #l4 8h-8z", &[x, y]))
}

/// The high watermark left of its line, and the log end offset right of its sign.
fn offsets(canvas: &mut Canvas<'_>, lane: &LaneView, column: &Column, top: i32) -> Vec<Shape> {
    let (diagram, broker, partition) = (canvas.diagram, lane.broker, lane.partition);
    let (area, window, y) = (column.log, &column.window, column.log.bottom());
    let width = |text: &str| text_width(text, Style::Strong) + 8;
    let (mut names, leo) = (
        vec![watermark::own_name(diagram, lane), format!("HW {}", lane.hw)],
        format!("LEO {}", lane.leo),
    );
    let fitting = names.iter().position(|name| width(name) + width(&leo) <= area.w);
    let hw = names.swap_remove(fitting.unwrap_or(names.len() - 1));
    let (hw_width, leo_width) = (width(&hw), width(&leo));
    let leo_x = window.edge(lane.leo).max(area.x + hw_width).min(area.right() - leo_width);
    let hw_x = (window.edge(lane.hw) - hw_width).max(area.x).min(leo_x - hw_width);

    let sign = vec![leo_sign((0, y - 4))];
    let mut shapes =
        vec![Shape::group(LEO_SIGN, class([Style::Slide]), (window.edge(lane.leo), 0), sign)];
    let other = twin(diagram, lane);
    for (key, mark, text, x, w, is_changed) in [
        (
            HW_LABEL,
            Mark::HighWatermark { broker, partition },
            hw,
            hw_x,
            hw_width,
            other.is_some_and(|other| other.hw != lane.hw),
        ),
        (
            LEO_LABEL,
            Mark::Leo { broker, partition },
            leo,
            leo_x,
            leo_width,
            other.is_some_and(|other| other.leo != lane.leo),
        ),
    ] {
        target(canvas, lane, mark, Box4 { x, y: top + y, w, h: TARGET }, &text);
        let line = Line::first(&[text], Style::Strong, w);
        let text = Vec::from_iter(line.map(|line| line.centred((w / 2, y + 3 + LINE / 2))));
        let styles = [Style::FlagHw, Style::Slide, when(is_changed, Style::Changed)];
        shapes.push(Shape::group(key, styles, (x, 0), text));
    }
    shapes
}

/// Which epoch starts where, above the log.
fn epoch_cache(
    canvas: &mut Canvas<'_>,
    lane: &LaneView,
    rows: &[EpochRow],
    column: &Column,
    top: i32,
) -> Vec<Shape> {
    let (lang, log, window) = (canvas.diagram.locale.lang, column.log, &column.window);
    let entry = |row: &EpochRow| caption::epoch_start(lang, row.epoch, row.span.from);
    let all: Vec<String> = rows.iter().map(entry).collect();
    let text = format!("{} [{}]", Label::EpochRowLegend.text(lang), all.join(", "));
    let mark = Mark::EpochCache { broker: lane.broker, partition: lane.partition };
    target(canvas, lane, mark, Box4 { y: top + log.y - TARGET, h: TARGET, ..log }, &text);

    let mut shapes = Vec::new();
    for (index, row) in rows.iter().enumerate() {
        let next = rows.get(index + 1).map(|next| window.edge(next.span.from));
        let (x, end) = (window.edge(row.span.from), window.edge(row.span.to));
        // An epoch without a record in the window gives way to the next one.
        if next == Some(x) {
            continue;
        }
        let bar = Box4 { x: x + 3, y: log.y - 5, w: (end - x - 6).max(8), h: 3 };
        shapes.push(rect([Style::Epoch, hue(row.epoch, lane.first_epoch)], bar, 1));
        let wordings = [entry(row), caption::epoch(lang, row.epoch), format!("e{}", row.epoch)];
        let line = Line::first(&wordings, Style::Note, next.unwrap_or(log.right()) - bar.x);
        shapes.extend(line.map(|line| line.at(bar.x, log.y - EPOCH_CACHE + 5)));
    }
    shapes
}

/// The folded offsets around `x`, as narrow bars: one for each epoch, and for what was truncated or lost.
pub(super) fn folded(lane: &LaneView, column: &Column, fold: Span, x: i32) -> Vec<Shape> {
    let runs = lane.runs.iter().map(|run| {
        let state = if run.committed { Style::Committed } else { Style::Uncommitted };
        (run.span, state, hue(run.epoch, lane.first_epoch))
    });
    let ghosts = lane.ghosts.iter().map(|ghosts| {
        let state = if ghosts.fate == Fate::Lost { Style::Lost } else { Style::Truncated };
        (ghosts.span, state, Style::None)
    });
    let inside = |span: Span| span.from < fold.to && fold.from < span.to;
    let bars: Vec<_> = runs.chain(ghosts).filter(|(span, ..)| inside(*span)).collect();
    let bars = &bars[bars.len().saturating_sub(RUNS_MAX)..];
    let area = Box4::around((x, column.log.centre().1), column.window.fold - 4, column.log.h / 3);
    let w = area.w / bars.len().max(1) as i32;
    let bar = |(index, (_, state, hue)): (i32, &(Span, Style, Style))| {
        rect([Style::Tile, *state, *hue], Box4 { x: area.x + index * w + 1, w: w - 2, ..area }, 1)
    };
    (0..).zip(bars).map(bar).collect()
}
