//! A group's committed offset and its lag, marked where they are in the log.

use highwater_engine::capacity::Amount;
use highwater_messages::{Label, capacity, marks};

use super::{Row, names};
use crate::diagram::Diagram;
use crate::diagram::canvas::{Canvas, class, rect};
use crate::diagram::columns::Column;
use crate::diagram::text::Line;
use crate::draw::trace::trace;
use crate::draw::{Shape, Style};
use crate::layout::Box4;
use crate::model::{GroupLane, PartitionView};

/// The distance between the pointer and its label.
const INDENT: i32 = 7;

fn lane<'a>(diagram: &Diagram<'a>, group: usize, partition: u16) -> Option<&'a GroupLane> {
    diagram.groups().nth(group)?.1.lanes.iter().find(|lane| lane.partition == partition)
}

fn lag(diagram: &Diagram<'_>, group: usize, partition: u16) -> Option<Amount> {
    diagram.applications?.consumers.lags.get(&(group, partition)).copied()
}

/// The longest wording comes first.
fn wordings(diagram: &Diagram<'_>, group: usize, partition: &PartitionView) -> Vec<String> {
    let lang = diagram.locale.lang;
    let Some(lane) = lane(diagram, group, partition.id) else {
        return diagram.mirrored_offsets(partition.id).unwrap_or_default();
    };
    let Some(offset) = lane.committed else {
        // Kafka's tool has no lag to show before the first commit.
        return vec![marks::nothing_committed(lang), marks::no_commit(lang), "–".to_owned()];
    };
    // A compact diagram has no offsets that a number could refer to.
    let committed = if diagram.is_compact && !diagram.has_several_partitions() {
        Label::CommittedAt.text(lang).to_owned()
    } else {
        marks::committed(lang, offset)
    };
    let Some(lag) = lag(diagram, group, partition.id) else { return vec![committed] };
    // The number alone is the lag, as the name of a row with several partitions says.
    let named = capacity::lag(lang, lag);
    vec![format!("{committed} · {named}"), named, capacity::amount(lag)]
}

pub(super) fn describe(diagram: &Diagram<'_>, group: usize) -> Vec<String> {
    let sentence = |partition: &PartitionView| {
        let mut text = wordings(diagram, group, partition).into_iter().next()?;
        if let Some(lane) = lane(diagram, group, partition.id) {
            text = format!(
                "{text} · {} {}",
                Label::ReadingAt.text(diagram.locale.lang),
                lane.position
            );
        }
        Some(format!("{}: {text}", partition.name))
    };
    diagram.scene.partitions.iter().filter_map(|partition| sentence(partition)).collect()
}

pub(super) fn draw(canvas: &Canvas<'_>, group: usize, row: Box4) -> Vec<Shape> {
    let (diagram, columns) = (canvas.diagram, canvas.columns);
    let y = row.centre().1 + 3;
    let start = columns.partitions.first().map_or(row.right(), |column| column.area.x);
    let mut names = names(diagram, Row::Offsets(group));
    if diagram.is_map {
        names = vec![marks::group_lag(diagram.locale.lang)];
    } else if diagram.has_several_partitions() {
        let lag = marks::group_lag(diagram.locale.lang).to_ascii_lowercase();
        names.splice(..0, Vec::from_iter(names.iter().map(|name| format!("{name} {lag}"))));
    }
    let name = Line::fit(&names, Style::Note, start - row.x - 10);
    let name_end = row.x + 12 + name.as_ref().map_or(0, Line::width);
    let mut shapes = Vec::from_iter(name.map(|line| line.at(row.x + 8, y)));
    for (partition, column) in diagram.scene.partitions.iter().zip(&columns.partitions) {
        let wordings = wordings(diagram, group, partition);
        let room = if diagram.has_several_partitions() {
            Box4 { w: column.area.w + 2, ..column.area }
        } else {
            Box4 { x: name_end, w: row.right() - name_end, ..row }
        };
        let committed = lane(diagram, group, partition.id).and_then(|lane| lane.committed);
        if diagram.is_map {
            let lag = lag(diagram, group, partition.id).map(capacity::amount);
            let line = Line::first(lag.as_slice(), Style::Note, column.area.w);
            shapes.extend(line.map(|line| line.centred((column.area.centre().0, y))));
        } else if let Some(offset) = committed {
            shapes.extend(marks(diagram, column, offset, row));
            shapes.extend(label_beside(&wordings, column.window.edge(offset), room, y));
        } else {
            let line = Line::first(&wordings, Style::Note, room.right() - column.log.x);
            shapes.extend(line.map(|line| line.at(column.log.x, y)));
        }
    }
    shapes
}

/// The pointer at the committed offset, and a bar under the records of the lag.
fn marks(diagram: &Diagram<'_>, column: &Column, offset: u32, row: Box4) -> Vec<Shape> {
    let x = column.window.edge(offset);
    let leader = diagram.scene.leader(column.partition);
    let end = leader.map_or(x, |lane| column.window.after(lane.hw));
    let bar = (x < end).then(|| {
        rect([Style::Gauge, Style::Stalled], Box4 { x, y: row.y + 2, w: end - x, h: 3 }, 1)
    });
    let pointer = Shape::path(class([Style::Pointer]), trace("M# #l5 12h-10z", &[x, row.y + 2]));
    bar.into_iter().chain([pointer]).collect()
}

/// The longest wording that fits on either side of the pointer.
fn label_beside(wordings: &[String], x: i32, room: Box4, y: i32) -> Option<Shape> {
    wordings.iter().find_map(|text| {
        if let Some(line) = Line::first(&[text], Style::Strong, room.right() - x - INDENT) {
            return Some(line.at(x + INDENT, y));
        }
        let line = Line::first(&[text], Style::Strong, x - INDENT - room.x)?;
        let left = x - INDENT - line.width();
        Some(line.at(left, y))
    })
}
