//! The consumers' lanes: what each has polled, processed, repeated and skipped, in the columns of the log.

mod offsets;
mod status;
mod tiles;

use std::borrow::Cow;

use highwater_engine::Node;
use highwater_messages::picture::{self, Term};

use super::canvas::{Canvas, application_icon, class, cross, rect, when};
use super::columns::{self, Column};
use super::target::TargetKind;
use super::text::{LINE, Line};
use super::{Diagram, records};
use crate::consumers::{Work, WorkMark};
use crate::draw::{Shape, Style, key};
use crate::layout::Box4;
use crate::model::WorkView;
use status::Status;
pub(super) use tiles::legend;

/// The height of the row with a group's committed offset.
pub(super) const OFFSETS_ROW: i32 = 23;
/// The height of a lane whose status is below its name, with the gap below it.
pub(super) const TWO_LINES: i32 = 2 * LINE + 3;
/// The height of the marks in a lane that has its name above them.
const MARKS_BELOW: i32 = 24;
/// With less room than this left of the log, a lane's name takes the place of its first marks.
const NAME_MIN: i32 = 24;
const NAME_OVER_LOG: i32 = 96;

/// A row below the logs.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Row {
    Consumer(Node),
    /// The committed offsets of the group with this index.
    Offsets(usize),
    /// One lane for all members of the group with this index.
    Group(usize),
}

/// The rows from top to bottom. At most `limit` of them are members, and the idle members are the first to be left out.
pub(super) fn rows(diagram: &Diagram<'_>, limit: usize) -> Vec<Row> {
    let mut members = Vec::from_iter(diagram.subject.members.iter().copied());
    while members.len() > limit {
        let idle = members.iter().rposition(|id| status::is_idle(diagram, *id));
        members.remove(idle.unwrap_or(members.len() - 1));
    }
    let mut rows =
        Vec::from_iter(diagram.subject.consumer.then_some(Row::Consumer(Node::Consumer)));
    let groups = diagram.groups().count();
    for index in 0..groups.max(1) {
        rows.extend((index < groups).then_some(Row::Offsets(index)));
        let own = members.iter().filter(|id| group_of(diagram, **id) == index);
        rows.extend(own.map(|id| Row::Consumer(Node::Member(*id))));
        if rows.last() == Some(&Row::Offsets(index)) && !diagram.is_map {
            rows.push(Row::Group(index));
        }
    }
    rows
}

/// The index of a member's group. A member whose group has not been added yet stands in the last one.
pub(super) fn group_of(diagram: &Diagram<'_>, id: u8) -> usize {
    let known = diagram.applications.and_then(|snapshot| snapshot.consumers.groups.get(&id));
    known.copied().unwrap_or(usize::MAX).min(diagram.groups().count().saturating_sub(1))
}

/// Whether a lane has its name above its marks, as the brokers' cards then have.
fn has_header(diagram: &Diagram<'_>, card_width: i32) -> bool {
    !diagram.is_map
        && (diagram.is_touch || diagram.is_detailed && columns::has_header(diagram, card_width))
}

/// The least height of a lane with the gap below it.
pub(super) fn least_height(diagram: &Diagram<'_>, card_width: i32) -> i32 {
    let own = if diagram.is_interactive { diagram.target_size() } else { LINE + 2 };
    own + 2 + if has_header(diagram, card_width) { MARKS_BELOW } else { 0 }
}

impl<'a> Diagram<'a> {
    /// What each consumer has done with the records.
    #[must_use]
    pub fn work_marks(&self) -> Cow<'a, [WorkMark]> {
        if let Some(snapshot) = self.applications {
            return Cow::Borrowed(&snapshot.consumers.marks);
        }
        // A scene without a snapshot knows only what the whole group has done.
        let mut marks = Vec::new();
        for lane in self.scene.group.iter().flat_map(|group| &group.lanes) {
            let Some(member) = lane.reader.or(self.subject.members.first().copied()) else {
                continue;
            };
            marks.extend(lane.work.iter().map(|cell| WorkMark {
                consumer: Node::Member(member),
                partition: lane.partition,
                offset: cell.offset,
                work: match cell.state {
                    WorkView::InHand => Work::Polled,
                    WorkView::Done(1) => Work::Processed,
                    WorkView::Done(times) => Work::Repeated(times),
                    WorkView::Never => Work::Skipped,
                },
            }));
        }
        Cow::Owned(marks)
    }
}

/// The marks of a lane in the drawn partitions. Where several members have one at an offset, a group's lane has the latest.
fn marks_of(diagram: &Diagram<'_>, row: Row) -> Vec<WorkMark> {
    let is_own = |mark: &WorkMark| match (row, mark.consumer) {
        (Row::Group(index), Node::Member(id)) => group_of(diagram, id) == index,
        _ => row == Row::Consumer(mark.consumer),
    };
    let mut marks: Vec<WorkMark> = Vec::new();
    for mark in diagram.work_marks().iter().filter(|mark| is_own(mark)) {
        let is_drawn =
            diagram.scene.partitions.iter().any(|partition| partition.id == mark.partition);
        let place = (mark.partition, mark.offset);
        if is_drawn && marks.iter().all(|other| (other.partition, other.offset) != place) {
            marks.push(mark.clone());
        }
    }
    marks
}

pub(super) fn describe(diagram: &Diagram<'_>) -> Vec<String> {
    // The text has room for what a compact picture leaves out.
    let diagram = &Diagram { is_compact: false, ..diagram.clone() };
    let mut sentences = Vec::new();
    for row in rows(diagram, usize::MAX) {
        let mut parts = vec![names(diagram, row).swap_remove(0)];
        match row {
            Row::Offsets(index) => parts.extend(offsets::describe(diagram, index)),
            Row::Consumer(node) => {
                parts.extend(Status::of(diagram, node).texts());
                let limits =
                    status::read_limits(diagram).into_iter().filter(|_| node == Node::Consumer);
                parts.extend(limits.map(|(mut wordings, _)| wordings.swap_remove(0)));
            }
            Row::Group(_) => {}
        }
        parts.extend(tiles::describe(&marks_of(diagram, row), diagram.locale.lang));
        sentences.push(parts.join(" · "));
    }
    sentences
}

/// The longest name comes first.
fn names(diagram: &Diagram<'_>, row: Row) -> Vec<String> {
    let lang = diagram.locale.lang;
    match row {
        Row::Consumer(node) => vec![diagram.locale.heading(node), node.name(&diagram.locale.ids)],
        Row::Offsets(index) | Row::Group(index) => match diagram.groups().nth(index) {
            Some((Some(name), _)) => {
                vec![format!("{} {name}", Term::Group.text(lang)), name.to_owned()]
            }
            _ if row == Row::Group(index) => {
                vec![Term::ConsumerGroup.text(lang), Term::Group.text(lang)]
            }
            _ => vec![Term::Group.text(lang)],
        },
    }
}

pub(super) fn draw(canvas: &mut Canvas<'_>) {
    let mut of_groups = Vec::new();
    for &(row, area) in &canvas.frame.lanes {
        match row {
            Row::Offsets(index) => of_groups.extend(offsets::draw(canvas, index, area)),
            Row::Group(_) => of_groups.extend(lane(canvas, row, area)),
            Row::Consumer(node) => {
                let shapes = lane(canvas, row, area);
                let key = if let Node::Member(id) = node {
                    key::MEMBER + u32::from(id)
                } else {
                    key::CONSUMER
                };
                canvas.part(key, shapes);
            }
        }
    }
    of_groups.extend(super::panels::shapes(canvas));
    if !of_groups.is_empty() {
        canvas.part(key::GROUP, of_groups);
    }
}

fn lane(canvas: &mut Canvas<'_>, row: Row, card: Box4) -> Vec<Shape> {
    let (diagram, columns) = (canvas.diagram, canvas.columns);
    let node = if let Row::Consumer(node) = row { Some(node) } else { None };
    let status = node.map(|node| Status::of(diagram, node)).unwrap_or_default();
    let mut shapes =
        vec![rect([Style::Application, when(status.is_up == Some(false), Style::Off)], card, 4)];
    let line = node.and_then(|node| canvas.frame.exchange_line(node));
    let area = Box4 { h: card.h - line.map_or(0, |line| line.h), ..card };
    let (mut head, body) = if has_header(diagram, card.w) {
        let head = Box4 { h: area.h - MARKS_BELOW, ..area };
        (head, Box4 { y: head.bottom(), h: MARKS_BELOW - 3, ..area })
    } else {
        let h = (area.h - 4).min(if diagram.is_compact { 38 } else { 28 });
        let start = columns.partitions.first().map_or(area.right(), |column| column.area.x);
        let w = if start < area.x + NAME_MIN { NAME_OVER_LOG } else { start - area.x };
        (Box4 { w, ..area }, Box4 { y: area.centre().1 - h / 2, h, x: area.x + w, w: area.w - w })
    };
    if let Some(node) = node.filter(|_| diagram.is_interactive) {
        shapes.extend(buttons(canvas, node, status.is_up, area, &mut head));
    }
    if let Some(x) = columns.icon.filter(|_| head.x == area.x) {
        shapes.push(application_icon((x, head.centre().1)));
        let taken = columns.label.x - 8 - head.x;
        head = Box4 { x: head.x + taken, w: head.w - taken, ..head };
    }
    let (labels, has_status) =
        label(diagram, row, &status, Box4 { x: head.x + 8, w: head.w - 10, ..head });
    shapes.extend(labels);

    let marks = marks_of(diagram, row);
    for column in &columns.partitions {
        if diagram.has_several_partitions() && status.partitions.contains(&column.partition) {
            let area = Box4 { y: body.y - 1, h: body.h + 2, ..column.area };
            shapes.push(rect([Style::Region, Style::Healthy], area, 4));
        }
        let own = marks.iter().filter(|mark| mark.partition == column.partition);
        let tiles = own.clone().filter_map(|mark| {
            let place = Box4 { y: body.y + 1, h: body.h - 2, ..column.cell(mark.offset)? };
            (body.x <= place.x).then(|| tiles::of(diagram, mark, place))
        });
        shapes.push(Shape::group(column.partition.into(), class([]), (0, 0), tiles.collect()));
        // An unmarked gap between two records would look like a record that was never read.
        for (fold, x) in &column.window.folds {
            let mut drawn = own.clone().filter(|mark| column.cell(mark.offset).is_some());
            if drawn.clone().any(|it| it.offset < fold.from) && drawn.any(|it| fold.to <= it.offset)
            {
                shapes.push(records::dots((*x, body.centre().1)));
            }
        }
    }
    if let [only] = &columns.partitions[..] {
        let mut notes = status.notes(diagram, node, only.partition, &marks);
        if !has_status {
            notes.splice(..0, status.lines.first().cloned());
        }
        shapes.extend(first_note(&notes, &marks, only, body));
    }
    shapes
}

/// The power button and the menu of a lane. The button takes its room from `head`.
fn buttons(
    canvas: &mut Canvas<'_>,
    node: Node,
    is_up: Option<bool>,
    area: Box4,
    head: &mut Box4,
) -> Vec<Shape> {
    let (diagram, y) = (canvas.diagram, head.centre().1);
    let mut shapes = Vec::new();
    if let Some(is_up) = is_up {
        let size = diagram.target_size().max(canvas.columns.power.w.min(head.h));
        let button =
            Box4::around((head.x + 4 + canvas.columns.power.w.max(size) / 2, y), size, size);
        shapes.extend(canvas.power(node, is_up, button, 0));
        let taken = button.right() - 4 - head.x;
        *head = Box4 { x: head.x + taken, w: head.w - taken, ..*head };
    }
    let left = head.x + if is_up.is_some() { 4 } else { 0 };
    shapes.extend(canvas.menu(
        TargetKind::ClientMenu(node),
        (canvas.columns.menu.centre().0, y),
        Box4 { x: left, w: area.right() - left, ..area },
        || picture::client_menu(diagram.locale.lang, diagram.locale.heading(node)),
    ));
    head.w = head.w.min(canvas.columns.menu.x - head.x);
    shapes
}

/// The name with the status below or after it, and whether the status had room.
fn label(diagram: &Diagram<'_>, row: Row, status: &Status, area: Box4) -> (Vec<Shape>, bool) {
    let Some(name) = Line::fit(&names(diagram, row), Style::Strong, area.w) else {
        return (Vec::new(), false);
    };
    let (wordings, tone) = status.summary();
    let (mut after, middle) = (area.x + name.width() + 4, area.centre().1);
    let below = Line::first(&wordings, Style::Note, area.w).filter(|_| area.h >= 2 * LINE);
    let y = middle - if below.is_some() { LINE / 2 - 1 } else { 0 };
    let mut shapes = vec![name.at(area.x, y)];
    if status.has_failed && after + 14 <= area.right() {
        shapes.extend(cross((after + 7, y), 6, Style::Bad));
        after += 17;
    }
    let line = match below {
        Some(line) => Some(line.tone(tone).at(area.x, y + LINE - 1)),
        None => Line::first(&wordings, Style::Note, area.right() - after)
            .map(|line| line.tone(tone).at(after, y)),
    };
    let has_status = line.is_some();
    shapes.extend(line);
    (shapes, has_status)
}

/// The first note that fits after the marks.
fn first_note(
    notes: &[(Vec<String>, Style)],
    marks: &[WorkMark],
    column: &Column,
    body: Box4,
) -> Option<Shape> {
    let ends = marks.iter().filter_map(|mark| Some(column.cell(mark.offset)?.right()));
    let x = ends.max().map_or(column.log.x + 3, |end| end + 8).max(body.x);
    notes.iter().find_map(|(wordings, tone)| {
        let line = Line::first(wordings, Style::Note, column.log.right() - x)?;
        Some(line.tone(*tone).at(x, body.centre().1))
    })
}
