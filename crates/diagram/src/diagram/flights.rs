//! The paths of requests and responses through a diagram. Timing is left to the caller.

use highwater_engine::Node;

use super::arrows::{self, Arrow};
use super::canvas::{class, rect};
use super::columns::Column;
use super::text::{LINE, Line};
use super::{Diagram, Drawing};
use crate::draw::{Shape, Style, hue};
use crate::layout::Box4;
use crate::model::{MessageShape, Span};
use crate::sketch::travel::{Flight, Freight, News, Travel};

/// A straight path.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Route {
    /// Where it starts.
    pub from: (i32, i32),
    /// Where it ends.
    pub to: (i32, i32),
}

impl Route {
    /// The point after so many thousandths of the path.
    #[must_use]
    pub fn at(&self, permille: i32) -> (i32, i32) {
        let between = |from: i32, to: i32| from + (to - from) * permille.clamp(0, 1_000) / 1_000;
        (between(self.from.0, self.to.0), between(self.from.1, self.to.1))
    }
}

/// The way of a message from one row to another.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Transfer {
    pub route: Route,
    arrow: Arrow,
}

/// What a message in transit looks like.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PacketLook {
    /// Records, in the colour of this leader epoch.
    Records(u32),
    Response(News),
}

impl Drawing {
    /// Where a node is, if it is drawn.
    #[must_use]
    pub fn node(&self, node: Node) -> Option<Box4> {
        self.frame.node(node)
    }

    /// The way of a record or a response, in the column of an offset. A record leaves and reaches the producer at its
    /// place in that lane, which also stands for a missing offset.
    #[must_use]
    pub fn transfer(
        &self,
        record: Option<u32>,
        (from, to): (Node, Node),
        partition: u16,
        offset: Option<u32>,
    ) -> Option<Transfer> {
        let column = self.columns.partition(partition)?;
        // One row has no way from a leader to its follower.
        let is_replication = from != to && matches!((from, to), (Node::Broker(_), Node::Broker(_)));
        if is_replication && self.frame.collapsed.is_some() {
            return None;
        }
        let place = self.writes.iter().find(|(id, _)| Some(*id) == record).map(|(_, place)| *place);
        let above = || {
            let is_below = |offset: &u32| column.window.cell_x(*offset) == place.map(|it| it.x);
            column.window.offsets().find(is_below)
        };
        let offset = offset.or_else(above).unwrap_or(u32::MAX);
        let arrow = Arrow::new(&self.frame, column, (from, to), offset)?;
        let centre =
            |node, own: Box4| place.filter(|_| node == Node::Producer).unwrap_or(own).centre();
        let route = Route { from: centre(from, arrow.from), to: centre(to, arrow.to) };
        Some(Transfer { route, arrow })
    }

    /// The arrow along which a message travels, with the request's name beside it if that has room.
    #[must_use]
    pub fn arrow(&self, key: u32, transfer: Transfer, name: Option<&str>) -> Shape {
        let (labels, Arrow { from, to, x }) = (arrows::labels(&self.picture.parts), transfer.arrow);
        let mut shapes = transfer.arrow.draw(MessageShape::Answer, &labels);
        let (gap, x) = (self.frame.card.h + self.frame.gap - to.h, x.max(to.right()) + 6);
        let y = if from.y < to.y { to.y - gap / 2 } else { to.bottom() + gap / 2 };
        let name = name.and_then(|name| Line::first(&[name], Style::Note, self.picture.width - x));
        let is_free = |name: &Line| labels.iter().all(|label| !label.overlaps(name.area(x, y)));
        shapes.extend(name.filter(|name| gap >= LINE && is_free(name)).map(|name| name.at(x, y)));
        Shape::group(key, class([Style::Diagram]), (0, 0), shapes)
    }

    /// A message with its text, after so many thousandths of its route.
    #[must_use]
    pub fn message(
        &self,
        key: u32,
        text: &str,
        look: PacketLook,
        route: Route,
        permille: i32,
    ) -> Option<Shape> {
        let (shapes, route) = self.pill(text, look, route, self.columns.partitions.first()?)?;
        Some(Shape::group(key, class([Style::Diagram]), route.at(permille), shapes))
    }

    /// The shapes of a message around the origin, and the part of its route on which they stay inside the picture.
    fn pill(
        &self,
        text: &str,
        look: PacketLook,
        route: Route,
        column: &Column,
    ) -> Option<(Vec<Shape>, Route)> {
        let (width, h) = (self.picture.width, column.log.h.clamp(18, 24));
        let (fill, tone, radius) = match look {
            PacketLook::Records(_) if !self.colours_epochs => (Style::E0, Style::Committed, 4),
            PacketLook::Records(epoch) => (hue(epoch, column.first_epoch), Style::Committed, 4),
            PacketLook::Response(News::Good) => (Style::Healthy, Style::Healthy, h / 2),
            PacketLook::Response(News::Bad) => (Style::Bad, Style::Bad, h / 2),
            PacketLook::Response(News::Plain) => (Style::Off, Style::None, h / 2),
        };
        let line = Line::fit(&[text], Style::Strong, width / 2)?;
        let w = line.width() + 12;
        let inside = |(x, y): (i32, i32)| (x.min(width - w / 2 - 2).max(w / 2 + 2), y);
        let outline = rect([Style::Packet, fill], Box4::around((0, 0), w, h), radius);
        let route = Route { from: inside(route.from), to: inside(route.to) };
        Some((vec![outline, line.tone(tone).centred((0, 0))], route))
    }
}

impl Diagram<'_> {
    /// Labelled shapes for what travels on the way to this scene, each with its displacement.
    #[must_use]
    pub fn flights(&self, travels: &[Travel]) -> Vec<Flight> {
        let drawing = self.draw();
        travels
            .iter()
            .zip(0..)
            .filter_map(|(travel, key)| self.flight(&drawing, travel, key))
            .collect()
    }

    fn flight(&self, drawing: &Drawing, travel: &Travel, key: u32) -> Option<Flight> {
        let column = drawing.columns.partition(travel.partition)?;
        let last = self.scene.log_end(travel.partition).saturating_sub(1);
        let (text, offset, look) = match &travel.freight {
            Freight::Records(span, epoch) => (
                self.record_names(travel.partition, *span),
                span.to.saturating_sub(1),
                PacketLook::Records(*epoch),
            ),
            Freight::HighWatermark(at) => {
                (format!("HW {at}"), *at, PacketLook::Response(News::Plain))
            }
            Freight::Word(text, news) => (text.clone(), last, PacketLook::Response(*news)),
        };
        // The text of a write and of its response begins with the record's name.
        let mut writes =
            self.applications.into_iter().flat_map(|snapshot| &snapshot.writes.records);
        let write = writes.find(|write| text.split(' ').next() == Some(&*write.name));
        let offset = write
            .filter(|_| travel.to == Node::Producer)
            .map_or(Some(offset), |write| write.offset);
        let transfer = drawing.transfer(
            write.map(|write| write.id),
            (travel.from, travel.to),
            travel.partition,
            offset,
        )?;
        let (shapes, Route { from, to }) = drawing.pill(&text, look, transfer.route, column)?;
        // The inner group is animated, so that the outer one keeps the starting point.
        let moving = Shape::group(0, class([Style::Fly]), (0, 0), shapes);
        let shape = Shape::group(key, class([Style::Diagram]), from, vec![moving]);
        let arrow = drawing.arrow(key, transfer, None);
        Some(Flight { arrow, shape, by: (to.0 - from.0, to.1 - from.1) })
    }

    /// The name of the first record and how many follow, or just their number.
    fn record_names(&self, partition: u16, span: Span) -> String {
        let lanes = self.scene.brokers.iter().flat_map(|broker| &broker.lanes);
        let cells = lanes.filter(|lane| lane.partition == partition).flat_map(|lane| &lane.cells);
        // Replicas can disagree about an offset; the record that just arrived is the one meant.
        let first = cells.filter(|cell| cell.offset == span.from).max_by_key(|cell| cell.fresh);
        match (first, span.len()) {
            (Some(cell), 0 | 1) => cell.name.to_string(),
            (Some(cell), count) => format!("{} +{}", cell.name, count - 1),
            (None, count) => format!("×{count}"),
        }
    }
}
