//! The links between nodes.
//!
//! Links that share a node, the hub, share a vertical track beside the cards. The cross of a cut link,
//! or the button that cuts it, is where the link leaves the track for its other node.

use highwater_engine::Node;
use highwater_protocol::BrokerId;
use highwater_protocol::sorting::SharedSort;

use super::Diagram;
use super::canvas::{Canvas, class, cross, when};
use super::frame::Frame;
use super::racks::single_cuts;
use super::target::{TARGET, TargetKind};
use crate::draw::trace::trace;
use crate::draw::{Shape, Style, key};
use crate::layout::Box4;
use crate::model::{LaneView, RoleView};

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(super) enum Side {
    Left,
    Right,
}

#[derive(Clone, PartialEq, Eq, Debug)]
struct Track {
    hub: Node,
    ends: Vec<Node>,
    side: Side,
    /// Its position, counted outwards from the cards.
    index: i32,
}

#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub(super) struct Tracks {
    tracks: Vec<Track>,
    pitch: i32,
}

impl Tracks {
    pub(super) fn new(diagram: &Diagram<'_>, is_narrow: bool) -> Tracks {
        let pitch = if has_buttons(diagram) { TARGET } else { 14 };
        let mut all = Tracks { tracks: Vec::new(), pitch };
        // Cut links beyond this many tracks are only named on the brokers' cards.
        let most = (diagram.size.width / 8 / pitch).max(2);
        for (hub, ends) in broker_links(diagram).into_iter().take(most as usize) {
            all.push(hub, ends, Side::Right);
        }
        for (hub, ends) in peer_links(diagram, is_narrow) {
            let is_controller = matches!(hub, Node::Controller | Node::Voter(_));
            let side = if is_controller && is_narrow { Side::Right } else { Side::Left };
            // Down to the leader and on to the consumer: one track is enough.
            let continues = |track: &Track| {
                (track.hub, hub) == (Node::Producer, Node::Consumer) && track.ends == ends
            };
            if ends.len() <= 1 && all.tracks.iter().any(continues) {
                all.tracks.push(Track { hub, ends, side, index: 0 });
            } else if all.width(side) <= most * pitch {
                all.push(hub, ends, side);
            }
        }
        all
    }

    fn push(&mut self, hub: Node, ends: Vec<Node>, side: Side) {
        self.tracks.push(Track { hub, ends, side, index: self.width(side) / self.pitch });
    }

    pub(super) fn width(&self, side: Side) -> i32 {
        let tracks = self.tracks.iter().filter(|track| track.side == side);
        tracks.map(|track| (track.index + 1) * self.pitch).max().unwrap_or(0)
    }
}

/// A finger cuts links in the brokers' menus.
pub(super) fn has_buttons(diagram: &Diagram<'_>) -> bool {
    diagram.is_interactive && diagram.has_wires && !diagram.is_touch && !diagram.is_compact
}

/// Whether one broker has a replica that follows another.
fn follows(diagram: &Diagram<'_>, follower: Node, leader: Node) -> bool {
    let (Node::Broker(follower), Node::Broker(leader)) = (follower, leader) else { return false };
    let lanes = diagram.scene.broker(follower.0).into_iter().flat_map(|it| &it.lanes);
    lanes.into_iter().any(|lane| {
        matches!(lane.role, RoleView::Follower(Some(id)) | RoleView::ReadReplica(id) | RoleView::Throttled(id, _) if id == leader.0)
    })
}

fn broker(id: u8) -> Node {
    Node::Broker(BrokerId(id))
}

/// The nodes that `links` connect to `node`.
pub(super) fn neighbours(links: &[(Node, Node)], node: Node) -> Vec<Node> {
    let touching = links.iter().filter(|(a, b)| *a == node || *b == node);
    let mut nodes: Vec<Node> = touching.map(|(a, b)| if *a == node { *b } else { *a }).collect();
    nodes.sort_shared();
    nodes.dedup();
    nodes
}

/// The links between brokers, by hub: those that are cut, and those that can be pressed.
fn broker_links(diagram: &Diagram<'_>) -> Vec<(Node, Vec<Node>)> {
    let scene = diagram.scene;
    let mut links = single_cuts(diagram);
    links.retain(|link| matches!(link, (Node::Broker(_), Node::Broker(_))));
    let first = scene.partitions.first();
    let leader = first.and_then(|partition| partition.leader).map(broker);
    let has_whole_links = diagram.is_interactive
        && diagram.has_wires
        && !diagram.is_slim()
        && !diagram.is_collapsed();
    if let (true, Some(partition), Some(leader)) = (has_whole_links, first, leader) {
        let replicas = partition.replicas.iter().map(|id| broker(*id));
        let is_whole = |node: &Node| !scene.cuts.contains(&(leader.min(*node), leader.max(*node)));
        links.extend(
            replicas.filter(|node| *node != leader).filter(is_whole).map(|node| (leader, node)),
        );
    }
    let mut hubs = Vec::new();
    while let Some(hub) = (links.iter().flat_map(|(a, b)| [*a, *b]))
        .max_by_key(|node| (neighbours(&links, *node).len(), Some(*node) == leader))
    {
        hubs.push((hub, neighbours(&links, hub)));
        links.retain(|(a, b)| *a != hub && *b != hub);
    }
    if hubs.is_empty() && (has_whole_links || diagram.subject.broker_links) {
        // An empty track keeps the cards from moving when a link appears.
        hubs.push((broker(0), Vec::new()));
    }
    hubs
}

/// The links of clients and controllers, by hub: those that are cut, and those to leaders. A client
/// that waits for a response stays with the broker that it asked.
fn peer_links(diagram: &Diagram<'_>, is_narrow: bool) -> Vec<(Node, Vec<Node>)> {
    let (scene, subject) = (diagram.scene, &diagram.subject);
    let (cuts, has_one_controller) = (single_cuts(diagram), scene.controllers.is_empty());
    let mut links = cuts.clone();
    let mut hubs = Vec::new();
    for (hub, is_linked) in [
        (Node::Producer, subject.producer),
        (Node::Consumer, subject.consumer),
        (
            Node::Controller,
            subject.controller && has_one_controller && has_buttons(diagram) && !is_narrow,
        ),
    ] {
        // Without wires, a track is kept only in a run whose client can end up at another broker than the leader.
        let needs_track = if diagram.has_wires {
            !diagram.is_slim() || subject.client_links
        } else {
            subject.client_links || !diagram.is_slim() && subject.has_strayed_client
        };
        if is_linked && needs_track {
            hubs.push(hub);
            let leaders = scene.partitions.iter().filter_map(|partition| {
                let asked =
                    diagram.applications.and_then(|it| it.requests.get(&(hub, partition.id)));
                asked.copied().or(partition.leader)
            });
            let is_read = |lane: &LaneView| {
                hub == Node::Consumer && matches!(lane.role, RoleView::ReadReplica(_))
            };
            match scene.brokers.iter().find(|it| it.lanes.iter().any(|lane| is_read(lane))) {
                Some(follower) => links.push((broker(follower.id), hub)),
                None => links.extend(leaders.map(|leader| (broker(leader), hub))),
            }
        }
    }
    for hub in cuts.iter().map(|(a, b)| *a.max(b)) {
        if !matches!(hub, Node::Broker(_)) && !hubs.contains(&hub) {
            hubs.push(hub);
        }
    }
    let ends = |hub| neighbours(&links, hub).into_iter().filter(|end| *end < hub).collect();
    hubs.into_iter().map(|hub| (hub, ends(hub))).collect()
}

/// The path from a node to the track at `x`, and the height at which it arrives.
fn branch(frame: &Frame, track: &Track, node: Node, x: i32) -> Option<(String, i32)> {
    let area = frame.node(node)?;
    let is_between = |other: &Box4| {
        other.y == area.y
            && ((x..area.x).contains(&other.x) || (area.right()..x).contains(&other.x))
    };
    if frame.nodes.iter().any(|(_, other)| is_between(other)) {
        let y = area.bottom() + 2;
        return Some((trace("M# #v2H#", &[area.centre().0, area.bottom(), x]), y));
    }
    // The tracks that meet a node share its height.
    let meeting: Vec<&Track> = (frame.tracks.tracks.iter())
        .filter(|other| other.side == track.side && !other.ends.is_empty())
        .filter(|other| other.hub == node || other.ends.contains(&node))
        .collect();
    let place = meeting.iter().position(|other| *other == track)? as i32;
    let y = area.y + area.h * (2 * place + 1) / (2 * meeting.len() as i32);
    Some((trace("M# #H#", &[x.min(area.right()).max(area.x), y, x]), y))
}

pub(super) fn draw(canvas: &mut Canvas<'_>) {
    let (diagram, frame) = (canvas.diagram, canvas.frame);
    let (mut lines, mut signs) = (Vec::new(), Vec::new());
    for track in &frame.tracks.tracks {
        let distance = track.index * frame.tracks.pitch + frame.tracks.pitch / 2;
        let x = match track.side {
            Side::Left => frame.centre.x - distance - 1,
            Side::Right => frame.centre.right() + distance + 1,
        };
        let Some((start, hub_y)) = branch(frame, track, track.hub, x) else { continue };
        let cut = neighbours(&diagram.scene.cuts, track.hub);
        let (broken, working): (Vec<Node>, Vec<Node>) =
            track.ends.iter().partition(|end| cut.contains(end));
        // Where links share the track, one that works covers one that is cut.
        for end in [broken, working].concat() {
            let Some((finish, y)) = branch(frame, track, end, x) else { continue };
            let is_cut = cut.contains(&end);
            let is_leader = diagram
                .scene
                .partitions
                .iter()
                .any(|partition| partition.leader.map(broker) == Some(end));
            if !diagram.has_wires && !is_cut && is_leader {
                continue;
            }
            let style = class([Style::Link, when(is_cut, Style::Stalled)]);
            lines.push(Shape::path(style, format!("{start}V{y}{finish}")));
            // Records flow to the follower.
            for (to, from, y) in [(end, track.hub, y), (track.hub, end, hub_y)] {
                if !is_cut && follows(diagram, to, from) {
                    signs.push(Shape::path(
                        class([Style::Arrow]),
                        trace("M# #l8 -5v10z", &[frame.card.right() - 2, y]),
                    ));
                }
            }
            // On the track that both clients share, each has its sign at its own end.
            let is_client = matches!(track.hub, Node::Producer | Node::Consumer);
            let y = if is_client && track.ends.len() == 1 { hub_y } else { y };
            // The button of the last row stays inside the picture.
            let y = y.min(diagram.size.height - TARGET / 2);
            if is_cut {
                signs.extend(cross(
                    (x, y),
                    if has_buttons(diagram) { 9 } else { 7 },
                    Style::Stalled,
                ));
            } else if has_buttons(diagram) {
                signs.push(Shape::Circle { class: class([Style::Knob]), cx: x, cy: y, r: 6 });
            }
            let (a, b) = (track.hub.min(end), track.hub.max(end));
            let label = || diagram.locale.link_button(a, b, is_cut);
            if has_buttons(diagram) {
                canvas.target(TargetKind::Link { a, b, is_cut }, Box4::around((x, y), 0, 0), label);
            }
        }
    }
    lines.append(&mut signs);
    canvas.part(key::CUTS, lines);
}
