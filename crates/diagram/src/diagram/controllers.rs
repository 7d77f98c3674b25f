//! The controllers, each a box with a name and a status, and a quorum's count against its majority.

use highwater_engine::Node;
use highwater_engine::metadata_loss::MetadataCopy;
use highwater_messages::picture::Term;
use highwater_messages::{Label, Lang, marks, metadata};
use highwater_protocol::BrokerId;

use super::canvas::{Canvas, cross, rect, when};
use super::frame::REQUESTS_WIDTH;
use super::text::{LINE, Line};
use super::{Diagram, columns};
use crate::application::QuorumCount;
use crate::draw::{Shape, Style, key};
use crate::layout::Box4;

/// The width of the controllers of a detailed diagram.
const DETAILED_WIDTH: i32 = 160;

/// What a controller's box says.
#[derive(Default)]
struct Status {
    /// Lines, most important first, each with its wordings and its tone.
    lines: Vec<(Vec<String>, Style)>,
    /// Whether it runs, for a controller that can be stopped.
    is_up: Option<bool>,
    is_active: bool,
}

impl Status {
    fn of(diagram: &Diagram<'_>, node: Node) -> Status {
        match node {
            Node::Voter(id) => voter(diagram, id.0),
            _ => Status { lines: Vec::from_iter(single(diagram)), ..Status::default() },
        }
    }
}

/// The controllers that are drawn.
pub(super) fn nodes(diagram: &Diagram<'_>) -> Vec<Node> {
    if diagram.scene.controllers.is_empty() {
        return Vec::from_iter(diagram.has_controller_box().then_some(Node::Controller));
    }
    diagram.scene.controllers.iter().map(|voter| Node::Voter(BrokerId(voter.id))).collect()
}

/// The width of the column left of the brokers; `None` if it does not fit.
pub(super) fn side_width(diagram: &Diagram<'_>, nodes: &[Node]) -> Option<i32> {
    let width = match nodes.last() {
        _ if diagram.is_detailed => DETAILED_WIDTH,
        None => 0,
        Some(Node::Voter(_)) if diagram.is_interactive => 140,
        _ if nodes.len() > 5 => 132,
        _ => 112,
    };
    let needed = match diagram.size.height {
        _ if diagram.is_detailed => 2 * REQUESTS_WIDTH + columns::detailed_width(diagram).max(470),
        _ if diagram.is_interactive => 592,
        // A low picture has no height to spare for controllers above the brokers.
        ..220 => 270,
        _ => 400,
    };
    (diagram.size.width - width >= needed).then_some(width)
}

/// The status of the one controller that never fails.
fn single(diagram: &Diagram<'_>) -> Option<(Vec<String>, Style)> {
    let lang = diagram.locale.lang;
    if diagram.applications.is_some_and(|snapshot| snapshot.has_missed_restart) {
        return Some((vec![marks::missed_restart(lang)], Style::Stalled));
    }
    let [partition] = &diagram.scene.partitions[..] else { return None };
    Some(match partition.leader {
        Some(leader) => (vec![diagram.locale.leader_label(leader)], Style::None),
        None => (vec![Label::NoLeaderToFollow.text(lang).to_owned()], Style::Stalled),
    })
}

fn voter(diagram: &Diagram<'_>, id: u8) -> Status {
    let lang = diagram.locale.lang;
    let Some(voter) = diagram.scene.controllers.iter().find(|voter| voter.id == id) else {
        return Status::default();
    };
    let (wordings, tone) = match (voter.is_up, voter.is_active, voter.votes) {
        (false, ..) => (vec![Term::Down.text(lang)], Style::Bad),
        (_, true, _) => (vec![Label::Active.text(lang).to_owned()], Style::Healthy),
        (_, _, true) => (vec![Term::Standby.text(lang)], Style::None),
        _ => (vec![Label::Observer.text(lang).to_owned(), Term::Observer.text(lang)], Style::None),
    };
    let mut copies =
        diagram.applications.into_iter().flat_map(|snapshot| &snapshot.metadata_copies);
    let has_stale_copy = copies.clone().any(|(_, copy)| *copy != MetadataCopy::Complete);
    let copy = copies.find(|(owner, _)| has_stale_copy && owner.0 == id).map(|(_, copy)| *copy);
    let is_standby = voter.is_up && voter.votes && !voter.is_active;
    let mut lines = vec![match copy {
        Some(copy) => with_metadata((!is_standby).then_some(&wordings[0]), copy, lang),
        None => (wordings, tone),
    }];
    let log_end = diagram.applications.and_then(|snapshot| snapshot.metadata_ends.get(&id));
    let place = super::hosts::of_controller(diagram, id);
    let more = place.or_else(|| {
        log_end
            .filter(|_| diagram.subject.focus.metadata_logs)
            .map(|end| marks::metadata_end(lang, end))
    });
    lines.extend(more.map(|text| (vec![text], Style::None)));
    Status { lines, is_up: Some(voter.is_up), is_active: voter.is_active }
}

/// A controller's role with what it has of the metadata. Without room for both, the style of its box shows the role.
fn with_metadata(role: Option<&String>, copy: MetadataCopy, lang: Lang) -> (Vec<String>, Style) {
    let (long, short, tone) = match copy {
        MetadataCopy::Complete => {
            (metadata::complete(lang), metadata::complete_short(lang), Style::Healthy)
        }
        MetadataCopy::Stale => (metadata::stale(lang), metadata::stale_short(lang), Style::Stalled),
        MetadataCopy::Empty => (metadata::empty(lang), metadata::empty_short(lang), Style::Bad),
    };
    let with_role = role.map(|role| [&long, &short].map(|text| format!("{role} · {text}")));
    (with_role.into_iter().flatten().chain([long, short]).collect(), tone)
}

/// Wordings of the quorum's count, with its tone.
fn count(diagram: &Diagram<'_>) -> Option<([String; 2], Style)> {
    let (QuorumCount { running, total, majority }, lang) =
        (diagram.applications?.quorum?, diagram.locale.lang);
    let short = marks::quorum_short(lang, running, total, majority);
    Some(if running < majority {
        ([marks::no_majority(lang, running, total, majority), short], Style::Stalled)
    } else {
        ([marks::quorum(lang, running, total, majority), short], Style::Healthy)
    })
}

pub(super) fn describe(diagram: &Diagram<'_>) -> impl Iterator<Item = String> {
    let boxes = nodes(diagram).into_iter().map(|node| {
        let mut parts = vec![diagram.locale.heading(node)];
        let lines = Status::of(diagram, node).lines.into_iter();
        parts.extend(lines.filter_map(|(wordings, _)| wordings.into_iter().next()));
        parts.join(" · ")
    });
    boxes.chain(count(diagram).map(|([text, _], _)| text))
}

pub(super) fn draw(canvas: &mut Canvas<'_>) {
    let (diagram, frame) = (canvas.diagram, canvas.frame);
    if let Some((quorum, heading)) = frame.node(Node::Controller).zip(frame.quorum_heading) {
        let mut shapes = vec![rect([Style::Quorum], quorum.grown(2), 9)];
        if let Some((counts, tone)) = count(diagram) {
            // The controllers' boxes have room only for the log's end, so the heading names that log.
            let log = (diagram.subject.focus.metadata_logs && tone == Style::Healthy)
                .then(|| marks::metadata_log(diagram.locale.lang));
            let with_log = log
                .iter()
                .flat_map(|log| counts.iter().map(move |count| format!("{log}: {count}")));
            let wordings = Vec::from_iter(with_log.chain(counts.clone()));
            let line = Line::first(&wordings, Style::Strong, heading.w);
            shapes.extend(line.map(|line| line.tone(tone).at(heading.x, heading.centre().1 - 1)));
        }
        canvas.part(key::QUORUM, shapes);
    }
    for &(node, area) in &frame.nodes {
        let key = match node {
            Node::Controller => key::CONTROLLERS,
            Node::Voter(id) => key::VOTER + u32::from(id.0),
            _ => continue,
        };
        let status = Status::of(diagram, node);
        let off = when(status.is_up == Some(false), Style::Off);
        let mut shapes =
            vec![rect([Style::Peer, off, when(status.is_active, Style::Healthy)], area, 7)];
        let mut x = area.x + if area.w < 100 { 4 } else { 8 };
        if let Some(is_up) = status.is_up.filter(|_| diagram.is_interactive) {
            let size = diagram.target_size();
            let inset = if diagram.is_touch { 0 } else { 3 };
            let button = Box4::around((area.x + inset + size / 2, area.centre().1), size, size);
            shapes.extend(canvas.power(node, is_up, button, 0));
            x = button.right() + inset;
        }
        shapes.extend(labels(diagram, node, &status, Box4 { x, w: area.right() - x - 2, ..area }));
        canvas.part(key, shapes);
    }
}

/// The name with the status below it, or after it in a low box.
fn labels(diagram: &Diagram<'_>, node: Node, status: &Status, area: Box4) -> Vec<Shape> {
    let names = [diagram.locale.heading(node), diagram.locale.short_name(node)];
    let title = Line::first(&names[..1], Style::Title, area.w - 16).filter(|_| area.h >= 44);
    let Some(name) = title.or_else(|| Line::fit(&names, Style::Strong, area.w)) else {
        return Vec::new();
    };
    let below = ((area.h - 2) / LINE - 1).clamp(0, status.lines.len() as i32);
    let y = area.centre().1 - below * LINE / 2;
    let mut x = area.x + name.width() + 4;
    let mut shapes = vec![name.at(area.x, y)];
    if status.is_up == Some(false) && x + 14 <= area.right() {
        shapes.extend(cross((x + 7, y), 6, Style::Bad));
        x += 14;
    }
    let mut lines = status.lines.clone();
    if let (1, [(first, _), (second, _)]) = (below, &mut lines[..]) {
        // The style of the box shows the role, so the second line is the one to keep.
        let joined = format!("{} · {}", first[0], second[0]);
        let is_plain = first.len() == 1 && !status.is_active;
        first.splice(..0, [joined].into_iter().chain(is_plain.then(|| second[0].clone())));
    }
    for ((wordings, tone), index) in lines.iter().zip(1..) {
        if index <= below {
            let line = Line::fit(wordings, Style::Note, area.w);
            shapes.extend(line.map(|line| line.tone(*tone).at(area.x, y + index * LINE)));
        } else if below == 0
            && let Some(line) = Line::first(wordings, Style::Note, area.right() - x - 4)
        {
            let width = line.width();
            shapes.push(line.tone(*tone).at(x + 4, y));
            x += width + 8;
        }
    }
    shapes
}
