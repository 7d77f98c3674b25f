//! The consumer group's card: what was processed, its position and its committed offset.

use highwater_phrase::Label;
use highwater_phrase::picture::Term;

use super::Diagram;
use super::canvas::{Canvas, class, rect};
use super::columns::Column;
use super::text::{LINE, Line};
use crate::describe;
use crate::draw::trace::trace;
use crate::draw::{Shape, Style, key};
use crate::layout::Box4;
use crate::model::{GroupLane, GroupView, WorkView};

pub(super) fn describe(diagram: &Diagram<'_>) -> Vec<String> {
    let consumer = Label::Consumer.text(diagram.locale.lang);
    let mut parts = Vec::new();
    for (name, group) in diagram.groups() {
        parts.extend(name.map(|name| format!("{} {name}", Term::Group.text(diagram.locale.lang))));
        let lines = describe::group_lanes(diagram.scene, &group.lanes, diagram.locale.lang);
        parts.extend(lines.iter().map(|line| format!("{consumer} {line}")));
        parts.extend(
            diagram
                .scene
                .partitions
                .iter()
                .filter_map(|it| diagram.mirrored_offsets(it.id)?.into_iter().next()),
        );
        let work = group.lanes.iter().flat_map(|lane| &lane.work);
        parts.extend(work.map(|cell| format!("{} {}", cell.offset, describe::work(cell.state))));
    }
    parts
}

pub(super) fn draw(canvas: &mut Canvas<'_>) {
    let cards = canvas.diagram.groups().zip(&canvas.frame.groups);
    let mut shapes: Vec<_> =
        cards.flat_map(|((name, group), area)| card(canvas, name, group, *area)).collect();
    shapes.extend(super::panels::shapes(canvas));
    if !shapes.is_empty() {
        canvas.part(key::GROUP, shapes);
    }
}

fn card(canvas: &Canvas<'_>, name: Option<&str>, group: &GroupView, card: Box4) -> Vec<Shape> {
    let (diagram, columns) = (canvas.diagram, canvas.columns);
    let mut shapes = vec![rect([Style::Peer], card, 7)];
    let names = match name {
        Some(name) => {
            [format!("{} {name}", Term::Group.text(diagram.locale.lang)), name.to_owned()]
        }
        None => [Term::ConsumerGroup, Term::Group].map(|term| term.text(diagram.locale.lang)),
    };
    // Where the name is above a single log, the offsets follow it on the same line.
    let is_inline = matches!(&columns.partitions[..], [only] if only.area.y > 0);
    let name = Line::fit(
        &names[usize::from(is_inline)..],
        Style::Strong,
        columns.label.right() - card.x - 8,
    );
    let y = card.y + columns.label.centre().1;
    let inline = name.as_ref().filter(|_| is_inline).map(|name| (card.x + name.width() + 16, y));
    shapes.extend(name.map(|line| line.at(card.x + 8, y)));
    for (partition, column) in diagram.scene.partitions.iter().zip(&columns.partitions) {
        let area = Box4 { h: card.h - column.area.y, ..column.area }.down(card.y);
        if let Some(lane) = group.lanes.iter().find(|lane| lane.partition == partition.id) {
            shapes.extend(progress(diagram, lane, column, area, inline));
        } else if let Some(wordings) = diagram.mirrored_offsets(partition.id) {
            let line = Line::first(&wordings, Style::Note, area.right() - column.log.x);
            shapes.extend(line.map(|line| line.at(column.log.x, area.centre().1)));
        } else if partition.leader.is_none() {
            let line = Line::first(
                &[Label::NoLeaderToFollow.text(diagram.locale.lang)],
                Style::Note,
                column.log.w,
            );
            shapes.extend(line.map(|line| line.at(column.log.x, area.centre().1)));
        }
    }
    shapes
}

/// The sign of the committed offset, or with [`Style::Off`] of the position.
pub(super) fn pointer(x: i32, y: i32, state: Style) -> Shape {
    let rise = if state == Style::Off { -8 } else { 8 };
    Shape::path(class([Style::Pointer, state]), trace("M# #l4 #h-8z", &[x, y - rise / 2, rise]))
}

fn progress(
    diagram: &Diagram<'_>,
    lane: &GroupLane,
    column: &Column,
    area: Box4,
    inline: Option<(i32, i32)>,
) -> Vec<Shape> {
    let is_below = inline.is_none() && area.h >= 2 * LINE;
    let h = (area.h - 6 - if is_below { LINE - 1 } else { 0 }).min(36);
    let y = area.y + 3;
    let mut shapes = Vec::new();
    for work in &lane.work {
        let Some(cell) = column.cell(work.offset) else { continue };
        let cell = Box4 { y, h, ..cell };
        let mut wordings = vec![describe::work(work.state)];
        let tone = match work.state {
            WorkView::InHand => Style::None,
            WorkView::Done(1) => Style::Healthy,
            WorkView::Done(times) => {
                wordings.push(format!("×{times}"));
                Style::Bad
            }
            WorkView::Never => Style::Bad,
        };
        shapes.push(rect([Style::Card], cell, 4));
        let line = Line::first(&wordings, Style::Strong, column.window.pitch);
        shapes.extend(line.map(|line| line.tone(tone).centred(cell.centre())));
    }
    // Each offset has a pointer at the records, and the same pointer before its number.
    let offsets = [
        (Label::CommittedAt, lane.committed, Style::None, y + h - 4),
        (Label::ReadingAt, Some(lane.position), Style::Off, y + 4),
    ];
    let (mut x, line_y) = inline.unwrap_or((area.x + 4, y + h + LINE / 2 + 1));
    for (label, offset, state, pointer_y) in offsets {
        let Some(offset) = offset else { continue };
        shapes.push(pointer(column.window.edge(offset), pointer_y, state));
        let wordings =
            [format!("{} {offset}", label.text(diagram.locale.lang)), offset.to_string()];
        let line = Line::first(&wordings, Style::Note, area.right() - x - 11);
        if let Some(line) = line.filter(|_| is_below || inline.is_some()) {
            let width = line.width();
            shapes.extend([pointer(x + 4, line_y, state), line.at(x + 11, line_y)]);
            x += width + 19;
        }
    }
    shapes
}
