//! The requests and responses in flight, beside the cards of a detailed diagram.

use std::collections::BTreeSet;

use highwater_engine::Node;
use highwater_messages::picture;
use highwater_protocol::BrokerId;
use highwater_protocol::sorting::InsertAll;

use super::canvas::{class, rect, when};
use super::flights::Route;
use super::frame::Frame;
use super::target::TargetKind;
use super::text::{Line, text_width};
use super::{Diagram, Drawing};
use crate::draw::trace::trace;
use crate::draw::{Shape, Style, hue};
use crate::layout::Box4;
use crate::model::{BrokerView, MessageShape, MessageView};

/// The height of a request's label.
const HEIGHT: i32 = 20;
/// The distance between the lines of two brokers' requests.
const PITCH: i32 = 10;
/// A label stays this many thousandths of its route away from both ends.
const MARGIN: u64 = 150;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Request {
    id: u32,
    line: RequestLine,
    /// When it was sent and when it arrives, in µs. `None` for a fetch that waits at the leader.
    times: Option<(u64, u64)>,
    text: String,
    shape: MessageShape,
    /// The hue of its records' epoch.
    hue: Style,
}

#[derive(Clone, PartialEq, Eq, Debug)]
struct RequestLine {
    /// Its corners, from the sender to the receiver.
    points: Vec<(i32, i32)>,
    /// The part along which the label moves.
    route: Route,
    /// The room for the label.
    area: Box4,
}

pub(super) fn in_flight(diagram: &Diagram<'_>, frame: &Frame) -> Vec<Request> {
    if !diagram.is_detailed {
        return Vec::new();
    }
    let scene = diagram.scene;
    let first_epoch = scene.partitions.first().map_or(0, |partition| partition.first_epoch);
    let request = |message: &MessageView| {
        Some(Request {
            id: message.id,
            line: line(frame, message.from, message.to)?,
            times: Some((message.sent * 1_000, message.due * 1_000)),
            text: message.word.short_text(&diagram.locale),
            shape: message.shape,
            hue: message.epoch.map_or(Style::None, |epoch| hue(epoch, first_epoch)),
        })
    };
    let waiting = scene.brokers.iter().flat_map(|leader| waiting_at(diagram, frame, leader));
    scene.messages.iter().filter_map(|it| request(it)).chain(waiting).collect()
}

/// The fetch requests that a leader holds until it has something to return, one for each follower.
fn waiting_at(diagram: &Diagram<'_>, frame: &Frame, leader: &BrokerView) -> Vec<Request> {
    let parked = leader.lanes.iter().flat_map(|lane| &lane.parked);
    let followers: BTreeSet<u8> = parked.map(|(follower, _)| *follower).insert_all();
    let request = |follower: u8| {
        let [from, to] = [follower, leader.id].map(|id| Node::Broker(BrokerId(id)));
        Some(Request {
            // The ids of messages count from 0.
            id: u32::MAX - u32::from(u16::from_be_bytes([leader.id, follower])),
            line: line(frame, from, to)?,
            times: None,
            text: picture::fetch_waits(diagram.locale.lang),
            shape: MessageShape::Request,
            hue: Style::None,
        })
    };
    followers.into_iter().filter_map(request).collect()
}

fn line(frame: &Frame, from: Node, to: Node) -> Option<RequestLine> {
    let (sender, receiver) = (frame.node(from)?, frame.node(to)?);
    let has_row = |node| !matches!(node, Node::Controller | Node::Voter(_));
    if !(frame.is_narrow || (has_row(from) && has_row(to))) {
        let area = frame.requests_left;
        let end =
            |node, own: Box4| (if has_row(node) { area.right() } else { area.x }, own.centre().1);
        let route = Route { from: end(from, sender), to: end(to, receiver) };
        return Some(RequestLine { points: vec![route.from, route.to], route, area });
    }
    // Longer lines are further from the cards, so that none covers another.
    let area = frame.requests_right;
    let rows = (sender.y - receiver.y).abs() / frame.card.h.max(1) % 3;
    let x = area.right() - 4 * PITCH + rows * PITCH;
    // A line meets a card above or below its link, on the side of the other end.
    let y = |own: Box4, other: Box4| own.centre().1 + (other.y - own.y).signum() * own.h / 3;
    let route = Route { from: (x, y(sender, receiver)), to: (x, y(receiver, sender)) };
    let at_card = |node, (_, y)| has_row(node).then_some((frame.card.right(), y));
    let points =
        [at_card(from, route.from), Some(route.from), Some(route.to), at_card(to, route.to)];
    Some(RequestLine { points: points.into_iter().flatten().collect(), route, area })
}

/// The line of a request, which is dashed, or of a response.
pub(super) fn arrow(points: &[(i32, i32)], shape: MessageShape) -> Vec<Shape> {
    let [.., from, to] = points else { return Vec::new() };
    let (dx, dy) = (to.0 - from.0, to.1 - from.1);
    let length = (dx * dx + dy * dy).isqrt().max(1);
    let (back_x, back_y) = (to.0 - 7 * dx / length, to.1 - 7 * dy / length);
    let (side_x, side_y) = (4 * dy / length, -4 * dx / length);
    let head = [back_x + side_x, back_y + side_y, to.0, to.1, back_x - side_x, back_y - side_y];
    let corners: Vec<String> = points.iter().map(|(x, y)| format!("{x} {y}")).collect();
    let dashed = when(shape == MessageShape::Request, Style::Ask);
    vec![
        Shape::path(class([Style::TrackLine, dashed]), format!("M{}", corners.join("L"))),
        Shape::path(class([Style::TrackLine]), trace("M# #L# #L# #", &head)),
    ]
}

/// The outline of a label. What the controller sends has square corners.
pub(super) fn outline(area: Box4, shape: MessageShape, hue: Style) -> Shape {
    let (style, radius) = match shape {
        MessageShape::Request => (Style::Ask, area.h / 2),
        MessageShape::Answer => (Style::Answer, area.h / 2),
        MessageShape::Refusal => (Style::Bad, area.h / 2),
        MessageShape::Metadata => (Style::Metadata, 1),
    };
    rect([Style::Pill, style, hue], area, radius)
}

impl Request {
    fn font(&self) -> Style {
        if self.times.is_some() { Style::Strong } else { Style::Note }
    }
}

impl Drawing {
    /// The requests and responses of a detailed diagram, at a simulated time in µs.
    #[must_use]
    pub fn requests(&self, micros: u64) -> Vec<Shape> {
        let links = self.targets.iter().filter(|it| matches!(it.kind, TargetKind::Link { .. }));
        let mut taken: Vec<Box4> = links.map(|link| link.area.grown(-3)).collect();
        let (mut lines, mut labels) = (Vec::new(), Vec::new());
        for request in &self.requests {
            let area = self.free_place(request, micros, &taken);
            taken.push(area);
            let state = when(request.times.is_none(), Style::Waiting);
            let arrow = arrow(&request.line.points, request.shape);
            lines.push(Shape::group(request.id, class([state]), (0, 0), arrow));
            let tone = when(request.shape == MessageShape::Refusal, Style::Bad);
            let text = Line::first(&[&request.text], request.font(), area.w);
            let mut shapes =
                vec![outline(Box4::around((0, 0), area.w, area.h), request.shape, request.hue)];
            shapes.extend(text.map(|line| line.tone(tone).centred((0, 0))));
            labels.push(Shape::group(
                request.id,
                class([Style::Msg, state]),
                area.centre(),
                shapes,
            ));
        }
        vec![
            Shape::group(0, class([Style::Diagram]), (0, 0), lines),
            Shape::group(1, class([Style::Diagram]), (0, 0), labels),
        ]
    }

    /// Whether some offsets are folded.
    #[must_use]
    pub fn has_folds(&self) -> bool {
        self.columns.partitions.iter().any(|column| !column.window.folds.is_empty())
    }

    /// Where a label is on its route, moved up or down until it covers no other label and no button.
    fn free_place(&self, request: &Request, micros: u64, taken: &[Box4]) -> Box4 {
        let progress = request.times.map_or(MARGIN, |(sent, due)| {
            let elapsed = micros.clamp(sent, due) - sent;
            MARGIN + elapsed * (1_000 - 2 * MARGIN) / (due - sent).max(1)
        });
        let (x, y) = request.line.route.at(progress as i32);
        let (room, w) = (request.line.area, text_width(&request.text, request.font()) + 10);
        let x = (x - w / 2).max(room.x).min(room.right() - w);
        let area = Box4 { x, y: y - HEIGHT / 2, w, h: HEIGHT };
        let shifts = (0..=taken.len() as i32).flat_map(|by| [by, -by]);
        let mut places = shifts.map(|by| area.down(by * (HEIGHT + 1)));
        let is_free = |place: &Box4| {
            (0..=self.picture.height - HEIGHT).contains(&place.y)
                && !taken.iter().any(|other| other.overlaps(*place))
        };
        places.find(is_free).unwrap_or(area)
    }
}
