//! The requests and responses in flight, beside the cards of a detailed diagram.

use highwater_engine::Node;

use super::canvas::{class, rect, when};
use super::flights::Route;
use super::frame::Frame;
use super::text::{Line, text_width};
use super::{Diagram, Drawing};
use crate::draw::trace::trace;
use crate::draw::{Shape, Style, hue};
use crate::layout::Box4;
use crate::model::{MessageShape, MessageView};

/// The height of a request's label.
const HEIGHT: i32 = 20;
/// The distance between the lines of two brokers' requests.
const PITCH: i32 = 10;
/// A label stays this many thousandths of its route away from both ends.
const MARGIN: u64 = 150;

#[derive(Clone, PartialEq, Eq, Debug)]
pub(super) struct Request {
    id: u32,
    route: Route,
    /// When it was sent and when it arrives, in µs.
    times: (u64, u64),
    text: String,
    shape: MessageShape,
    /// The hue of its records' epoch.
    hue: Style,
}

pub(super) fn in_flight(diagram: &Diagram<'_>, frame: &Frame) -> Vec<Request> {
    let scene = diagram.scene;
    let first_epoch = scene.partitions.first().map_or(0, |partition| partition.first_epoch);
    let request = |message: &MessageView| {
        Some(Request {
            id: message.id,
            route: route(frame, message.from, message.to)?,
            times: (message.sent * 1_000, message.due * 1_000),
            text: message.word.short_text(&diagram.locale),
            shape: message.shape,
            hue: message.epoch.map_or(Style::None, |epoch| hue(epoch, first_epoch)),
        })
    };
    scene.messages.iter().filter(|_| diagram.is_detailed).filter_map(|it| request(it)).collect()
}

fn route(frame: &Frame, from: Node, to: Node) -> Option<Route> {
    let (area, ends) = (frame.requests, [frame.node(from)?, frame.node(to)?]);
    let is_broker = |node| matches!(node, Node::Broker(_));
    let is_vertical = frame.is_narrow || (is_broker(from) && is_broker(to));
    // Longer routes are further from the cards, so that no line covers another.
    let rows = (ends[0].y - ends[1].y).abs() / frame.card.h.max(1);
    let away = (8 + rows % 4 * PITCH) * if frame.is_narrow { 1 } else { -1 };
    let x = area.centre().0 + away - away.signum() * 2 * PITCH;
    let point = |node, own: Box4| match (is_vertical, is_broker(node)) {
        (true, _) => (x, own.centre().1),
        (false, true) => (area.right(), own.centre().1),
        (false, false) => (area.x, own.centre().1),
    };
    Some(Route { from: point(from, ends[0]), to: point(to, ends[1]) })
}

/// The line of a request, which is dashed, or of a response.
pub(super) fn arrow(Route { from, to }: Route, shape: MessageShape) -> [Shape; 2] {
    let (dx, dy) = (to.0 - from.0, to.1 - from.1);
    let length = (dx * dx + dy * dy).isqrt().max(1);
    let (back_x, back_y) = (to.0 - 7 * dx / length, to.1 - 7 * dy / length);
    let (side_x, side_y) = (4 * dy / length, -4 * dx / length);
    let head = [back_x + side_x, back_y + side_y, to.0, to.1, back_x - side_x, back_y - side_y];
    let dashed = when(shape == MessageShape::Request, Style::Ask);
    [
        Shape::line(class([Style::TrackLine, dashed]), from, to),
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

impl Drawing {
    /// The requests and responses of a detailed diagram, at a simulated time in µs.
    #[doc(hidden)]
    #[must_use]
    pub fn requests(&self, micros: u64) -> Vec<Shape> {
        let (mut lines, mut labels, mut taken) = (Vec::new(), Vec::new(), Vec::new());
        for request in &self.requests {
            let area = self.free_place(request, micros, &taken);
            taken.push(area);
            let arrow = arrow(request.route, request.shape).into();
            lines.push(Shape::group(request.id, class([]), (0, 0), arrow));
            let tone = when(request.shape == MessageShape::Refusal, Style::Bad);
            let text = Line::first(&[&request.text], Style::Strong, area.w);
            let mut shapes =
                vec![outline(Box4::around((0, 0), area.w, area.h), request.shape, request.hue)];
            shapes.extend(text.map(|line| line.tone(tone).centred((0, 0))));
            labels.push(Shape::group(request.id, class([Style::Msg]), area.centre(), shapes));
        }
        vec![
            Shape::group(0, class([Style::Diagram]), (0, 0), lines),
            Shape::group(1, class([Style::Diagram]), (0, 0), labels),
        ]
    }

    /// Whether some offsets are folded.
    #[doc(hidden)]
    #[must_use]
    pub fn has_folds(&self) -> bool {
        self.columns.partitions.iter().any(|column| !column.window.folds.is_empty())
    }

    /// Where a label is on its route, moved up or down until it covers no other.
    fn free_place(&self, request: &Request, micros: u64, taken: &[Box4]) -> Box4 {
        let (sent, due) = request.times;
        let elapsed = micros.clamp(sent, due) - sent;
        let progress = MARGIN + elapsed * (1_000 - 2 * MARGIN) / (due - sent).max(1);
        let (x, y) = request.route.at(progress as i32);
        let (room, w) = (self.frame.requests, text_width(&request.text, Style::Strong) + 10);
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
