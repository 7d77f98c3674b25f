//! What is above the cards: the ISR's label, partition names and offsets.

use highwater_messages::metadata;
use highwater_messages::picture;
use highwater_messages::{Label, caption};
use highwater_protocol::BrokerId;
use highwater_protocol::leader::effective_min_isr;
use highwater_protocol::produce::{Acks, admit};

use super::canvas::{Canvas, chevron, chevron_up, class, label_mark};
use super::target::{PictureTerm, TargetKind};
use super::text::{LINE, Line, text_width};
use super::{Diagram, controller_line, footer, membership};
use crate::draw::{Shape, Style, key};
use crate::focus::Replicas;
use crate::layout::Box4;
use crate::mark::Mark;
use crate::model::{MembershipView, PartitionView, ProcessView};

/// A narrower compact diagram has no room for the name of its partition.
const NAMED_WIDTH: i32 = 600;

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
    let is_short = admit(Acks::All, partition.isr.len(), minimum(diagram, partition)).is_err();
    match set {
        _ if diagram.is_forgotten(partition) => Style::Bad,
        MembershipView::Isr if is_short || partition.leader.is_none() => Style::Stalled,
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
    if diagram.is_forgotten(partition) {
        return vec![metadata::unknown_topic(lang), metadata::stray_short(lang)];
    }
    if omitted.isr {
        let is_offline = partition.leader.is_none() && !omitted.leader;
        return Vec::from_iter(is_offline.then(|| Label::NoLeaderToFollow.text(lang).to_owned()));
    }
    // If the ISR has a replica and there is no leader, the minimum would seem to be what prevents its election.
    let awaits_member = partition.leader.is_none() && !partition.isr.is_empty();
    let omits_minimum = omitted.min_isr || awaits_member && !diagram.is_detailed;
    let mut plain = match omits_minimum {
        true => vec![picture::isr_size(lang, size), format!("ISR {size}"), size.to_string()],
        false => picture::isr(lang, size, min).into(),
    };
    // The slider shows the configured minimum, which the replication factor limits.
    if diagram.is_compact && !omits_minimum && min < partition.min_isr.into() {
        plain[..2].iter_mut().for_each(|text| text.push_str(" (= RF)"));
    }
    let epoch = || leader_epoch(diagram, partition);
    let note = if partition.leader.is_none() && diagram.is_detailed {
        format!("{} · {}", Label::NoLeaderToFollow.text(diagram.locale.lang), epoch())
    } else if partition.leader.is_none() {
        Label::NoLeaderToFollow.text(diagram.locale.lang).to_owned()
    } else if diagram.has_several_partitions() && !partition.elr.is_empty() && !omitted.elr {
        let ids = partition.elr.iter().map(|id| diagram.locale.id(BrokerId(*id)));
        format!("ELR {{{}}}", Vec::from_iter(ids).join(","))
    } else if diagram.is_detailed {
        epoch()
    } else if let count @ 1.. = stalled(diagram, partition) {
        picture::stalled(diagram.locale.lang, count)
    } else {
        return plain;
    };
    let noted: Vec<String> =
        plain[..plain.len() - 1].iter().map(|text| format!("{text} · {note}")).collect();
    // A compact diagram is for newcomers, who need the words more than the note.
    let kept =
        if diagram.is_compact && !diagram.has_several_partitions() { 1 } else { noted.len() };
    noted.into_iter().take(kept).chain(plain).collect()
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
    let names_of_topic = names.clone().filter(|(other, _)| *other == topic);
    if names.all(|(other, _)| other == topic) {
        format!("P{index}")
    } else if names_of_topic.count() == 1 {
        topic.to_owned()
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
    let headings = match &canvas.diagram.scene.partitions[..] {
        [_] if canvas.diagram.is_collapsed() => Vec::new(),
        [only] => heading(canvas, only),
        _ => partition_names(canvas),
    };
    canvas.part(key::REGIONS, headings);
    canvas.part(key::AXIS, axis(canvas));
}

/// The top of the ISR's band, with its size and the partition's name.
fn heading(canvas: &mut Canvas<'_>, partition: &PartitionView) -> Vec<Shape> {
    let (diagram, area) = (canvas.diagram, canvas.frame.heading);
    let tone = tone(diagram, partition, MembershipView::Isr);
    let (y, mut room) = (area.centre().1, area.w - 12);
    let mut shapes = Vec::new();
    if membership::has_band(diagram, partition) {
        shapes.extend(membership::band(Box4 { y: area.y + 2, h: area.h - 3, ..area }, 1, tone));
    }
    let target = |x, w| Box4 { x, y: area.y, w, h: diagram.target_size() };
    if diagram.is_compact {
        let meaning = Line::first(&[picture::in_memory(diagram.locale.lang)], Style::Note, room);
        if let Some(meaning) = meaning.filter(|_| diagram.shows_flush()) {
            let w = meaning.width() + 22;
            shapes.extend(footer::record_key(Style::Committed, meaning, (area.right() - w, y)));
            room -= w;
        } else if area.w >= NAMED_WIDTH
            && let Some(name) = Line::fit(&[&partition.name], Style::Note, room / 4)
        {
            room -= name.width() + 10;
            let x = area.right() - 8 - name.width();
            shapes.push(name.at(x, y));
        }
    } else if let Some(name) = Line::fit(&[&partition.name], Style::Strong, room / 3) {
        let has_sign =
            diagram.is_interactive || diagram.subject.focus.replicas == Replicas::Expanded;
        let w = name.width() + if has_sign { 16 } else { 0 };
        let x = area.right() - 6 - w;
        shapes.extend(name_button(canvas, partition, name, (x, y), target(x - 4, w + 8)));
        room -= w + 10;
    }
    let wordings = isr_heading(diagram, partition);
    let mut free = Box4 { x: area.x + 8, w: room, ..area };
    match controller_line::own_height(diagram) {
        0 => {
            // Where only one of them fits, the ISR's label gives way to a running timeout unless the sentence needs it.
            let can_give_way = diagram.session().is_some() && !diagram.is_isr_marked;
            let has_minimum =
                |text: &&String| text.matches(char::is_alphabetic).count() > "ISR".len();
            let mut named = wordings.iter().filter(|text| text.contains("ISR"));
            let short = named.clone().rfind(|text| diagram.is_isr_marked && has_minimum(text));
            let short = short.or(named.next_back()).or(wordings.last());
            let kept =
                short.filter(|_| !can_give_way).map_or(0, |it| text_width(it, Style::Strong) + 8);
            free = controller_line::draw(diagram, partition, free, kept, &mut shapes);
        }
        h => {
            let line = Box4 { y: area.y - h + 2, h, w: area.w - 12, ..free };
            controller_line::draw(diagram, partition, line, 0, &mut shapes);
        }
    }
    let named = wordings.iter().filter(|text| text.contains("ISR") || free.x == area.x + 8);
    let Some(line) = Line::first(&Vec::from_iter(named), Style::Strong, free.w).or_else(|| {
        Line::fit(&wordings, Style::Strong, free.w).filter(|_| diagram.session().is_none())
    }) else {
        return shapes;
    };
    if let Some(broker) = partition.isr.first().or(partition.replicas.first())
        && !diagram.is_compact
    {
        let mark = Mark::Membership { broker: *broker, partition: partition.id };
        let kind = TargetKind::Region { mark, is_isr: true };
        canvas.target(kind, target(free.x - 4, line.width() + 8), || wordings[0].clone());
    }
    shapes.extend(isr_label(canvas, line.tone(tone), (free.x, y)));
    shapes
}

fn isr_label(canvas: &mut Canvas<'_>, line: Line, (x, y): (i32, i32)) -> Vec<Shape> {
    let area = line.area(x, y);
    canvas.term(PictureTerm::Isr, area);
    let mark = canvas.diagram.is_isr_marked.then(|| label_mark(area));
    mark.into_iter().chain([line.at(x, y)]).collect()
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
    if diagram.subject.focus.replicas == Replicas::Expanded && canvas.replicas_button.is_none() {
        canvas.replicas_button(target);
        let sign = (end + 12 <= target.right()).then(|| chevron_up((end + 7, y)));
        return [name.at(x, y)].into_iter().chain(sign).collect();
    }
    canvas.target(TargetKind::Partition(partition.id), target, || {
        picture::operate(diagram.locale.lang, &partition.name)
    });
    let sign =
        (diagram.is_interactive && end + 12 <= target.right()).then(|| chevron((end + 7, y)));
    [name.at(x, y)].into_iter().chain(sign).collect()
}

fn partition_names(canvas: &mut Canvas<'_>) -> Vec<Shape> {
    let (diagram, top) = (canvas.diagram, canvas.frame.heading.y);
    let y = top + LINE / 2;
    let mut shapes = Vec::new();
    for (partition, column) in diagram.scene.partitions.iter().zip(&canvas.columns.partitions) {
        let (x, room) = (column.area.x + 2, column.area.w - 2);
        let names = [partition.name.to_string(), short_name(diagram, partition)];
        let name = Line::first(&names, Style::Strong, room);
        if let Some(name) = name.or_else(|| Line::fit(&names, Style::Note, room)) {
            let target = Box4 { y: top, h: diagram.target_size().max(2 * LINE), ..column.area };
            shapes.extend(name_button(canvas, partition, name, (x, y), target));
        }
        let tone = tone(diagram, partition, MembershipView::Isr);
        let isr = Line::first(&isr_heading(diagram, partition), Style::Note, room);
        if let Some(line) = isr.filter(|_| canvas.frame.heading.h >= 2 * LINE) {
            shapes.extend(isr_label(canvas, line.tone(tone), (x, y + LINE)));
        }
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
