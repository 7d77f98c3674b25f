//! The last line of a diagram.

use highwater_messages::picture::{self, Term};
use highwater_messages::{Label, hosts, marks, result};

use super::canvas::{Canvas, class};
use super::records::{replaced, segment_sign, tile, tombstone_sign};
use super::text::Line;
use super::{details, map};
use crate::draw::{Shape, Style, key};
use crate::layout::Box4;

pub(super) fn draw(canvas: &mut Canvas<'_>) {
    canvas.part(key::LEGEND, footer(canvas));
}

/// A sample of a record's shape with its meaning, starting at a point. A committed sample is unflushed.
pub(super) fn record_key(state: Style, meaning: Line, (x, y): (i32, i32)) -> Vec<Shape> {
    let sample = Box4 { x, y: y - 6, w: 15, h: 13 };
    let mut shapes = tile(sample, state, Style::None, state == Style::Committed);
    shapes.push(meaning.at(sample.right() + 5, y));
    shapes
}

/// Says what did not fit into the picture, or else explains the records' shapes.
fn footer(canvas: &Canvas<'_>) -> Vec<Shape> {
    let (diagram, frame, lang) = (canvas.diagram, canvas.frame, canvas.diagram.locale.lang);
    let Some(area) = frame.footer else { return Vec::new() };
    let (mut x, y) = (area.x + 4, area.centre().1);
    let partitions = diagram.scene.partitions.len() - frame.partitions;
    let members =
        (frame.hidden_members > 0).then(|| marks::hidden_consumers(lang, frame.hidden_members));
    let hidden = picture::hidden(lang, frame.hidden_brokers as u32, partitions as u32)
        .into_iter()
        .chain(members);
    if let Some(text) = hidden.reduce(|left, right| format!("{left} · {right}")) {
        return Vec::from_iter(Line::fit(&[text], Style::Note, area.w).map(|line| line.at(x, y)));
    }
    if diagram.subject.is_unreleased {
        let note = hosts::unreleased(lang);
        let line =
            Line::fit(&[format!("unclean.recovery.strategy: {note}"), note], Style::Strong, area.w);
        return Vec::from_iter(line.map(|line| line.at(x, y)));
    }
    if diagram.is_map {
        let (wordings, tone) = map::summary(diagram);
        return Vec::from_iter(
            Line::first(&wordings, Style::Strong, area.w).map(|line| line.tone(tone).at(x, y)),
        );
    }
    let lanes = || diagram.scene.brokers.iter().flat_map(|broker| &broker.lanes);
    let has = |state| {
        let mut cells = lanes().flat_map(|lane| &lane.cells);
        diagram.is_interactive && !diagram.is_collapsed()
            || cells.any(|cell| super::records::state(diagram, cell) == state)
    };
    let has_unflushed = diagram.shows_flush()
        && (diagram.is_interactive || lanes().any(|lane| lane.disk < lane.leo));
    // A power cut leaves the same outline as a truncation.
    let truncated = if diagram.subject.flush {
        marks::no_longer_in_log(lang)
    } else {
        Term::Truncated.text(lang)
    };
    let entries = [
        (has_unflushed, Style::Committed, Term::Unflushed.text(lang)),
        (has(Style::Uncommitted), Style::Uncommitted, Label::Uncommitted.text(lang).to_owned()),
        (has(Style::Lost), Style::Lost, Label::LostRecord.text(lang).to_owned()),
        (has(Style::Truncated), Style::Truncated, truncated),
    ];
    let mut shapes = Vec::new();
    let guide = diagram.scene.partitions.iter().find_map(|partition| partition.guide);
    if let Some(guide) = guide.filter(|_| diagram.is_detailed)
        && let Some(line) =
            Line::first(&[details::guide_label(guide).text(lang)], Style::Note, area.w)
    {
        let width = line.width();
        shapes.extend([details::guide(x, y - 8, y + 8), line.tone(Style::Bad).at(x + 6, y)]);
        x += width + 18;
    }
    let shows_replaced = lanes().any(|lane| {
        let column = canvas.columns.partition(lane.partition);
        lane.cells.iter().any(|cell| {
            cell.scar && column.is_some_and(|column| column.cell(cell.offset).is_some())
        })
    });
    if shows_replaced
        && let Some(line) =
            Line::first(&[Term::ReplacedLost.text(lang)], Style::Note, area.right() - x - 20)
    {
        let sample = Box4 { x, y: y - 3, w: 15, h: 11 };
        shapes.push(replaced(sample));
        shapes.extend(tile(sample, Style::Committed, Style::None, false));
        x += line.width() + 30;
        shapes.push(line.at(sample.right() + 5, y));
    }
    let cleanup = diagram.applications.into_iter().flat_map(|it| {
        let segment = (!it.segments.is_empty()).then(|| (picture::segment(lang), false));
        segment
            .into_iter()
            .chain((!it.tombstones.is_empty()).then(|| (picture::tombstone(lang), true)))
    });
    for (text, is_tombstone) in cleanup {
        let Some(line) = Line::first(&[text], Style::Note, area.right() - x - 16) else { break };
        let width = line.width();
        shapes.push(if is_tombstone {
            tombstone_sign((x + 6, y))
        } else {
            segment_sign(x + 4, y - 7, y + 7)
        });
        shapes.push(line.at(x + 16, y));
        x += width + 26;
    }
    if super::records::has_deletion_sign(canvas)
        && let Some(line) =
            Line::first(&[format!("– {}", Term::Deleted.text(lang))], Style::Note, area.right() - x)
    {
        let width = line.width();
        shapes.push(line.at(x, y));
        x += width + 12;
    }
    let work = diagram.work_marks();
    let sample = Box4 { x: 0, y: 0, w: 22, h: 16 };
    for (key, (sign, text)) in (0..).zip(super::lanes::legend(&work, sample, lang)) {
        let Some(line) = Line::first(&[text], Style::Note, area.right() - x - sample.w - 4) else {
            break;
        };
        let width = line.width();
        shapes.extend([
            Shape::group(key, class([]), (x, y - 7), sign),
            line.at(x + sample.w + 4, y + 1),
        ]);
        x += sample.w + width + 14;
    }
    for (_, state, text) in entries.into_iter().filter(|(is_used, ..)| *is_used) {
        let Some(line) = Line::first(&[text], Style::Note, area.right() - x - 20) else { break };
        let width = line.width();
        shapes.extend(record_key(state, line, (x, y)));
        x += width + 30;
    }
    if diagram.is_interactive && lanes().any(|lane| lane.epoch != lane.first_epoch) {
        let line = Line::first(&[result::epoch_colours(lang)], Style::Note, area.right() - x);
        shapes.extend(line.map(|line| line.at(x, y)));
    }
    shapes
}
