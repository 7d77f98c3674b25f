//! The mark of a record in a consumer's lane.

use std::collections::BTreeSet;

use highwater_engine::Node;
use highwater_messages::{Lang, marks};

use crate::consumers::{Work, WorkMark};
use crate::diagram::canvas::{class, rect, when};
use crate::diagram::text::Line;
use crate::diagram::{Diagram, records};
use crate::draw::{Shape, Style};
use crate::layout::Box4;

pub(super) fn of(diagram: &Diagram<'_>, mark: &WorkMark, place: Box4) -> Shape {
    let own = Box4 { x: 0, y: 0, ..place };
    // A compact diagram has no legend to explain a check mark, so its consumer shows the record that it has read.
    let is_read = mark.consumer == Node::Consumer && mark.work == Work::Processed;
    let leader = diagram.scene.leader(mark.partition).filter(|_| is_read && diagram.is_compact);
    let cell = leader.and_then(|lane| lane.cells.iter().find(|cell| cell.offset == mark.offset));
    let shapes = match cell.and_then(|cell| records::name(&cell.name, own, Style::Healthy)) {
        Some(name) => vec![rect([Style::Tile, Style::Healthy], own, 4), name],
        None => shapes(&mark.work, own),
    };
    Shape::group(mark.offset, class([Style::Slide, Style::Consumer]), (place.x, place.y), shapes)
}

fn shapes(work: &Work, area: Box4) -> Vec<Shape> {
    let (signs, tone) = match work {
        Work::Polled => (vec!["…".to_owned()], Style::None),
        Work::Processed => (vec!["✓".to_owned()], Style::Healthy),
        Work::Repeated(times) => (vec![format!("×{times}")], Style::Bad),
        Work::Skipped => (vec!["✗".to_owned()], Style::Bad),
        Work::Filtered => (vec!["–".to_owned()], Style::Truncated),
        Work::Failed(times) => (vec![format!("! ×{times}"), "!".to_owned()], Style::Stalled),
        Work::DeadLetter => (vec!["DLQ".to_owned(), "↓".to_owned()], Style::Stalled),
        Work::Vanished(name) => (vec![name.to_string(), "✗".to_owned()], Style::Lost),
    };
    let mut shapes =
        vec![rect([Style::Tile, tone, when(*work == Work::Polled, Style::Uncommitted)], area, 4)];
    shapes.extend((tone == Style::Lost).then(|| records::slash(area, Style::Bad)));
    let sign = Line::first(&signs, Style::Strong, area.w + 2);
    shapes.extend(sign.map(|line| line.tone(tone).centred(area.centre())));
    shapes
}

/// What a mark means.
pub(super) fn meaning(mark: &WorkMark, lang: Lang) -> String {
    match &mark.work {
        Work::Polled => marks::polled(lang),
        // The consumer without a group does nothing with its records.
        Work::Processed if mark.consumer == Node::Consumer => marks::read(lang),
        Work::Processed => marks::processed(lang),
        Work::Repeated(_) => marks::repeated(lang),
        Work::Skipped => marks::skipped(lang),
        Work::Filtered => marks::aborted(lang),
        Work::Failed(_) => marks::failed(lang),
        Work::DeadLetter => marks::dead_letters(lang).to_ascii_lowercase(),
        Work::Vanished(name) => marks::not_in_log(lang, name),
    }
}

/// A sample of each of these marks in `area`, with its meaning.
pub(in crate::diagram) fn legend(
    marks: &[WorkMark],
    area: Box4,
    lang: Lang,
) -> Vec<(Vec<Shape>, String)> {
    let mut entries: Vec<(Vec<Shape>, String)> = Vec::new();
    for mark in
        marks.iter().filter(|mark| !matches!(mark.work, Work::Vanished(_) | Work::DeadLetter))
    {
        let text = meaning(mark, lang);
        if entries.iter().all(|(_, other)| *other != text) {
            entries.push((shapes(&mark.work, area), text));
        }
    }
    entries
}

/// Each kind of mark with its offsets, such as "processed 0–2, 5".
pub(super) fn describe(marks: &[WorkMark], lang: Lang) -> Vec<String> {
    let mut kinds: Vec<(String, BTreeSet<u32>)> = Vec::new();
    for mark in marks {
        let text = meaning(mark, lang);
        match kinds.iter_mut().find(|(other, _)| *other == text) {
            Some((_, offsets)) => _ = offsets.insert(mark.offset),
            None => kinds.push((text, [mark.offset].into())),
        }
    }
    let sentence = |(text, offsets): (String, BTreeSet<u32>)| {
        let offsets = Vec::from_iter(offsets);
        let ranges = offsets.chunk_by(|one, next| one + 1 == *next).map(|run| match run {
            [first, .., last] => format!("{first}–{last}"),
            _ => run[0].to_string(),
        });
        format!("{text} {}", Vec::from_iter(ranges).join(", "))
    };
    kinds.into_iter().map(sentence).collect()
}
