//! What surrounds the cards: the ISR and ELR regions, partition names, offsets and the legend.

use highwater_phrase::picture::{self, Term};
use highwater_phrase::{Label, caption, hosts, result};
use highwater_protocol::leader::effective_min_isr;

use super::canvas::{Canvas, chevron, class, rect};
use super::frame::{HEADING, touch_margin};
use super::records::{replaced, segment_sign, tile, tombstone_sign};
use super::target::TargetKind;
use super::text::{LINE, Line};
use super::{Diagram, details};
use crate::draw::{Shape, Style, key};
use crate::layout::Box4;
use crate::mark::Mark;
use crate::model::{MembershipView, PartitionView, ProcessView};

pub(super) fn minimum(diagram: &Diagram<'_>, partition: &PartitionView) -> usize {
    effective_min_isr(partition.min_isr.into(), partition.replicas.len(), diagram.scene.generation)
}

/// How many members of the ISR are down or frozen, which the controller has not noticed yet.
pub(super) fn stalled(diagram: &Diagram<'_>, partition: &PartitionView) -> usize {
    let members = partition.isr.iter().filter_map(|id| diagram.scene.broker(*id));
    members.filter(|it| it.process.is_down() || it.process == ProcessView::Frozen).count()
}

/// The style of a partition's ISR or ELR.
pub(super) fn tone(diagram: &Diagram<'_>, partition: &PartitionView, set: MembershipView) -> Style {
    let is_short = partition.isr.len() < minimum(diagram, partition);
    match set {
        MembershipView::Isr if is_short || partition.leader.is_none() => diagram.outage_tone(),
        MembershipView::Isr if stalled(diagram, partition) > 0 => Style::Stalled,
        MembershipView::Isr => Style::Healthy,
        MembershipView::Elr => Style::Eligible,
        MembershipView::Outside => Style::None,
    }
}

/// Wordings of the ISR's size against the minimum, longest first.
fn isr_heading(diagram: &Diagram<'_>, partition: &PartitionView) -> Vec<String> {
    let (size, min) = (partition.isr.len() as u32, minimum(diagram, partition) as u32);
    let (lang, omitted) = (diagram.locale.lang, diagram.subject.omitted);
    if omitted.isr {
        let is_offline = partition.leader.is_none() && !omitted.leader;
        return Vec::from_iter(is_offline.then(|| Label::NoLeaderToFollow.text(lang).to_owned()));
    }
    let plain = match omitted.min_isr {
        true => vec![picture::isr_size(lang, size), format!("ISR {size}"), size.to_string()],
        false => picture::isr(lang, size, min).into(),
    };
    let epoch = || leader_epoch(diagram, partition);
    let note = if partition.leader.is_none() && diagram.is_detailed {
        format!("{} · {}", Label::NoLeaderToFollow.text(diagram.locale.lang), epoch())
    } else if partition.leader.is_none() {
        Label::NoLeaderToFollow.text(diagram.locale.lang).to_owned()
    } else if !diagram.is_grouped_by_isr() && !partition.elr.is_empty() && !omitted.elr {
        format!("ELR {}", partition.elr.len())
    } else if diagram.is_detailed {
        epoch()
    } else if let count @ 1.. = stalled(diagram, partition) {
        picture::stalled(diagram.locale.lang, count)
    } else {
        return plain;
    };
    let noted: Vec<String> =
        plain[..plain.len() - 1].iter().map(|text| format!("{text} · {note}")).collect();
    noted.into_iter().chain(plain).collect()
}

/// Wordings of the ELR's size, longest first. The controller lists a broker whose disk has failed until it registers again.
fn elr_heading(diagram: &Diagram<'_>, partition: &PartitionView) -> Vec<String> {
    let (lang, size) = (diagram.locale.lang, partition.elr.len() as u32);
    let [eligible, short] = picture::elr(lang, size);
    if size == 0 {
        return vec![result::empty_elr(lang), short];
    }
    let mut members = partition.elr.iter().filter_map(|id| diagram.scene.broker(*id));
    let has_failed_disk = members.any(|it| it.process == ProcessView::DiskFailed);
    vec![if has_failed_disk { result::former_isr(lang, size) } else { eligible }, short]
}

/// The leader epoch that the controller has.
fn leader_epoch(diagram: &Diagram<'_>, partition: &PartitionView) -> String {
    caption::epoch(diagram.locale.lang, partition.epoch)
}

/// A partition's name without its topic, unless that would be ambiguous.
pub(super) fn short_name(diagram: &Diagram<'_>, partition: &PartitionView) -> String {
    let (topic, index) = partition.name.rsplit_once('-').unwrap_or_default();
    let others = diagram.applications.into_iter().flat_map(|it| &it.other_partitions);
    let mut names = diagram
        .scene
        .partitions
        .iter()
        .chain(others)
        .filter_map(|other| other.name.rsplit_once('-'));
    if names.all(|(other, _)| other == topic) {
        format!("P{index}")
    } else {
        partition.name.to_string()
    }
}

pub(super) fn describe(diagram: &Diagram<'_>) -> impl Iterator<Item = String> {
    let partitions = diagram.scene.partitions.iter();
    partitions.map(|partition| match isr_heading(diagram, partition).first() {
        Some(isr) => format!("{}, {isr}", partition.name),
        None => partition.name.to_string(),
    })
}

pub(super) fn draw(canvas: &mut Canvas<'_>) {
    let (diagram, frame) = (canvas.diagram, canvas.frame);
    let headings = match &diagram.scene.partitions[..] {
        [only] if diagram.is_grouped_by_isr() => {
            frame.regions.iter().map(|(set, area)| region(canvas, only, *set, *area)).collect()
        }
        [only] => {
            let area = frame.centre.down(touch_margin(diagram));
            heading(canvas, only, MembershipView::Isr, area, area.y)
        }
        _ => partition_names(canvas),
    };
    canvas.part(key::REGIONS, headings);
    canvas.part(key::AXIS, axis(canvas));
    canvas.part(key::LEGEND, footer(canvas));
}

fn region(
    canvas: &mut Canvas<'_>,
    partition: &PartitionView,
    set: MembershipView,
    area: Box4,
) -> Shape {
    let tone = tone(canvas.diagram, partition, set);
    let mut shapes = vec![rect([Style::Region, tone], Box4 { y: 0, ..area }, 10)];
    shapes.extend(heading(canvas, partition, set, area, 0));
    Shape::group(set as u32, class([Style::Slide]), (0, area.y), shapes)
}

/// The line at the top of `area`, drawn at the height `top`: the size of a set, and for the ISR the partition's name.
fn heading(
    canvas: &mut Canvas<'_>,
    partition: &PartitionView,
    set: MembershipView,
    area: Box4,
    top: i32,
) -> Vec<Shape> {
    let (diagram, is_isr) = (canvas.diagram, set == MembershipView::Isr);
    let (y, mut room) = (top + HEADING / 2, area.w - 20);
    let mut shapes = Vec::new();
    // A target grows upwards, away from those of the first card. That of an epoch cache begins above its card.
    let is_above_cache = diagram.is_detailed && diagram.is_grouped_by_isr();
    let (bottom, h) = (area.y + HEADING - 3 * i32::from(is_above_cache), diagram.target_size());
    let target = |x, w| Box4 { x, y: (bottom - h).max(0), w, h };
    if let Some(name) = Line::fit(&[&partition.name], Style::Strong, room / 3)
        .filter(|_| is_isr && !diagram.is_compact)
    {
        let w = name.width() + if diagram.is_interactive { 16 } else { 0 };
        let x = area.right() - 10 - w;
        shapes.extend(name_button(canvas, partition, name, (x, y), target(x - 4, w + 8)));
        room -= w + 10;
    }
    let (wordings, members) = if is_isr {
        (isr_heading(diagram, partition), &partition.isr)
    } else {
        (elr_heading(diagram, partition), &partition.elr)
    };
    let Some(line) = Line::fit(&wordings, Style::Strong, room) else { return shapes };
    if let Some(broker) = members.first().or(partition.replicas.first().filter(|_| is_isr))
        && !diagram.is_compact
    {
        let mark = Mark::Membership { broker: *broker, partition: partition.id };
        canvas.target(
            TargetKind::Region { mark, is_isr },
            target(area.x + 8, line.width() + 8),
            || wordings[0].clone(),
        );
    }
    shapes.push(line.tone(tone(diagram, partition, set)).at(area.x + 12, y));
    shapes
}

/// A partition's name, which opens its operations in an interactive diagram.
fn name_button(
    canvas: &mut Canvas<'_>,
    partition: &PartitionView,
    name: Line,
    (x, y): (i32, i32),
    target: Box4,
) -> Vec<Shape> {
    let (diagram, end) = (canvas.diagram, x + name.width());
    canvas.target(TargetKind::Partition(partition.id), target, || {
        picture::operate(diagram.locale.lang, &partition.name)
    });
    let sign =
        (diagram.is_interactive && end + 12 <= target.right()).then(|| chevron((end + 7, y)));
    [name.at(x, y)].into_iter().chain(sign).collect()
}

fn partition_names(canvas: &mut Canvas<'_>) -> Vec<Shape> {
    let (diagram, top) = (canvas.diagram, canvas.frame.centre.y);
    let y = top + LINE / 2;
    let mut shapes = Vec::new();
    for (partition, column) in diagram.scene.partitions.iter().zip(&canvas.columns.partitions) {
        let (x, room) = (column.area.x + 2, column.area.w - 2);
        let names = [partition.name.to_string(), short_name(diagram, partition)];
        if let Some(name) = Line::fit(&names, Style::Strong, room) {
            let target = Box4 { y: top, h: diagram.target_size().max(2 * LINE), ..column.area };
            shapes.extend(name_button(canvas, partition, name, (x, y), target));
        }
        let tone = tone(diagram, partition, MembershipView::Isr);
        let isr = Line::first(&isr_heading(diagram, partition), Style::Note, room);
        shapes.extend(isr.map(|line| line.tone(tone).at(x, y + LINE)));
    }
    shapes
}

fn axis(canvas: &Canvas<'_>) -> Vec<Shape> {
    let Some(y) = canvas.frame.axis else { return Vec::new() };
    let label = axis_label(canvas);
    let covered = label.as_ref().map_or(0, |(x, line)| x + line.width());
    let mut shapes = Vec::from_iter(label.map(|(x, line)| line.at(x, y)));
    for column in &canvas.columns.partitions {
        let number = |offset: u32| {
            let line = Line::first(&[offset.to_string()], Style::Note, column.window.pitch)?;
            let at = (column.cell(offset)?.centre().0, y);
            (covered + 2 < at.0 - line.width() / 2).then(|| {
                Shape::group(offset, class([Style::Slide]), at, vec![line.centred((0, 0))])
            })
        };
        let numbers = column.window.offsets().filter_map(number).collect();
        shapes.push(Shape::group(column.partition.into(), class([]), (0, 0), numbers));
    }
    shapes
}

/// The name of the axis, and where it begins. A figure without room beside the logs joins it to the first number.
fn axis_label(canvas: &Canvas<'_>) -> Option<(i32, Line)> {
    let (first, name) =
        (canvas.columns.partitions.first()?, Label::Offset.text(canvas.diagram.locale.lang));
    let (start, end) = (canvas.frame.card.x, first.log.x - 6);
    if let Some(line) = Line::first(&[name], Style::Note, end - start) {
        return Some((end - line.width(), line));
    }
    let (offset, cell) = first
        .window
        .offsets()
        .find_map(|it| Some((it, first.cell(it)?)))
        .filter(|_| !canvas.diagram.is_interactive)?;
    let line = Line::first(&[format!("{name} {offset}")], Style::Note, first.log.w)?;
    Some(((cell.centre().0 + 4 - line.width()).max(start - 4), line))
}

/// Says what did not fit into the picture, or else explains the records' shapes.
fn footer(canvas: &Canvas<'_>) -> Vec<Shape> {
    let (diagram, frame, lang) = (canvas.diagram, canvas.frame, canvas.diagram.locale.lang);
    let Some(area) = frame.footer else { return Vec::new() };
    let (mut x, y) = (area.x + 4, area.centre().1);
    let partitions = diagram.scene.partitions.len() - frame.partitions;
    if let Some(text) = picture::hidden(lang, frame.hidden_brokers as u32, partitions as u32) {
        return Vec::from_iter(Line::fit(&[text], Style::Note, area.w).map(|line| line.at(x, y)));
    }
    if diagram.subject.is_unreleased {
        let note = hosts::unreleased(lang);
        let line =
            Line::fit(&[format!("unclean.recovery.strategy: {note}"), note], Style::Strong, area.w);
        return Vec::from_iter(line.map(|line| line.at(x, y)));
    }
    let lanes = || diagram.scene.brokers.iter().flat_map(|broker| &broker.lanes);
    let has = |state| {
        let mut cells = lanes().flat_map(|lane| &lane.cells);
        diagram.is_interactive || cells.any(|cell| super::records::state(diagram, cell) == state)
    };
    let has_unflushed = diagram.is_interactive
        || !diagram.subject.omitted.flush && lanes().any(|lane| lane.disk < lane.leo);
    let entries = [
        (has_unflushed, Style::Committed, Term::Unflushed.text(lang)),
        (has(Style::Uncommitted), Style::Uncommitted, Label::Uncommitted.text(lang).to_owned()),
        (has(Style::Lost), Style::Lost, Label::LostRecord.text(lang).to_owned()),
        (has(Style::Truncated), Style::Truncated, Term::Truncated.text(lang)),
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
    // Beside several partitions, the group's offsets may have no room for their names.
    if diagram.scene.group.is_some() && diagram.has_several_partitions() {
        for (label, state) in [(Label::CommittedAt, Style::None), (Label::ReadingAt, Style::Off)] {
            let Some(line) = Line::first(&[label.text(lang)], Style::Note, area.right() - x - 12)
            else {
                break;
            };
            let width = line.width();
            shapes.extend([super::group::pointer(x + 4, y, state), line.at(x + 12, y)]);
            x += width + 22;
        }
    }
    for (_, state, text) in entries.into_iter().filter(|(is_used, ..)| *is_used) {
        let Some(line) = Line::first(&[text], Style::Note, area.right() - x - 20) else { break };
        let sample = Box4 { x, y: y - 6, w: 15, h: 13 };
        shapes.extend(tile(sample, state, Style::None, state == Style::Committed));
        x += line.width() + 30;
        shapes.push(line.at(sample.right() + 5, y));
    }
    if diagram.is_interactive && lanes().any(|lane| lane.epoch != lane.first_epoch) {
        let line = Line::first(&[result::epoch_colours(lang)], Style::Note, area.right() - x);
        shapes.extend(line.map(|line| line.at(x, y)));
    }
    shapes
}
