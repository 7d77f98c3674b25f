//! Racks as regions around their brokers' cards.

use highwater_engine::Node;
use highwater_messages::{hosts, picture};
use highwater_protocol::BrokerId;

use super::Diagram;
use super::canvas::{Canvas, cross, rect, when};
use super::frame::HEADING;
use super::hosts::{brokers, rack};
use super::text::{Line, prefixes};
use crate::draw::{Style, key};

/// The height that a diagram needs for each broker and rack, and for all else, to have room for regions.
const ROW: i32 = 26;
const REST: i32 = 80;

/// The racks that get a region: none if there is only one, or if the picture is too low.
pub(super) fn regions<'a>(diagram: &'a Diagram<'_>) -> Vec<&'a str> {
    if diagram.is_collapsed() {
        return Vec::new();
    }
    let all = diagram.subject.config.distinct_racks().map(|(_, name)| name);
    let brokers = diagram.scene.brokers.iter().map(|it| Node::Broker(BrokerId(it.id)));
    let nodes = brokers.chain(voters(diagram));
    let used: Vec<&str> =
        all.filter(|name| nodes.clone().any(|it| rack(diagram, it) == Some(name))).collect();
    let needed = (diagram.scene.brokers.len() + used.len()) as i32 * ROW + REST;
    let has_room = diagram.is_detailed || needed <= diagram.size.height;
    let has_brokers = !diagram.subject.config.racks.is_empty();
    if used.len() > 1 && has_room && has_brokers { used } else { Vec::new() }
}

fn voters(diagram: &Diagram<'_>) -> impl Iterator<Item = Node> + Clone {
    diagram.scene.controllers.iter().map(|it| Node::Voter(BrokerId(it.id)))
}

/// The brokers and controllers of a rack.
fn nodes(diagram: &Diagram<'_>, name: &str) -> Vec<Node> {
    let brokers = brokers(diagram).into_iter().map(Node::Broker);
    brokers.chain(voters(diagram)).filter(|it| rack(diagram, *it) == Some(name)).collect()
}

/// Whether every link between two racks is cut.
fn are_cut(diagram: &Diagram<'_>, a: &str, b: &str) -> bool {
    let (near, far) = (nodes(diagram, a), nodes(diagram, b));
    let mut links = near.iter().flat_map(|a| far.iter().map(move |b| (*a.min(b), *a.max(b))));
    a != b && links.all(|link| diagram.scene.cuts.contains(&link))
}

/// The cut links that are drawn one by one. A cut between two whole racks is in their headings instead.
pub(super) fn single_cuts(diagram: &Diagram<'_>) -> Vec<(Node, Node)> {
    let mut cuts = diagram.scene.cuts.clone();
    if !cuts.is_empty() && !regions(diagram).is_empty() {
        cuts.retain(|(a, b)| {
            !rack(diagram, *a).zip(rack(diagram, *b)).is_some_and(|(a, b)| are_cut(diagram, a, b))
        });
    }
    cuts
}

pub(super) fn draw(canvas: &mut Canvas<'_>) {
    let (diagram, lang) = (canvas.diagram, canvas.diagram.locale.lang);
    let (all, mut shapes) = (regions(diagram), Vec::new());
    for (name, area) in all.iter().copied().zip(&canvas.frame.racks) {
        let ids = diagram.scene.controllers.iter().map(|it| it.id);
        let own = ids.filter(|id| rack(diagram, Node::Voter(BrokerId(*id))) == Some(name));
        let own: Vec<String> = own.map(|id| id.to_string()).collect();
        let mut notes = vec![hosts::rack(lang, name)];
        notes.extend((!own.is_empty()).then(|| picture::rack_controllers(lang, own.join(", "))));
        let cut_off = all
            .iter()
            .filter(|other| are_cut(diagram, name, other))
            .map(|other| hosts::rack(lang, other));
        let cut = cut_off
            .reduce(|a, b| format!("{a}, {b}"))
            .map(|names| picture::no_link_to(lang, names));
        shapes.push(rect([Style::Rack, when(cut.is_some(), Style::Stalled)], *area, 10));
        let (y, mut room) = (area.y + HEADING / 2, area.w - 20);
        if let Some(line) =
            cut.and_then(|text| Line::fit(&[text], Style::Strong, room * 2 / 3 - 20))
        {
            let x = area.right() - 10 - line.width();
            room -= line.width() + 28;
            shapes.extend(cross((x - 11, y), 7, Style::Stalled));
            shapes.push(line.tone(Style::Stalled).at(x, y));
        }
        shapes.extend(
            Line::fit(&prefixes(&notes), Style::Strong, room).map(|line| line.at(area.x + 12, y)),
        );
    }
    if !shapes.is_empty() {
        canvas.part(key::RACKS, shapes);
    }
}
