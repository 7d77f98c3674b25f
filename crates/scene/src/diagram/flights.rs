//! The paths of requests and responses through a diagram. Timing is left to the caller.

use highwater_engine::Node;

use super::canvas::{class, rect};
use super::text::Line;
use super::{Diagram, Drawing};
use crate::draw::{Shape, Style, hue};
use crate::layout::Box4;
use crate::model::Span;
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

impl Drawing {
    /// Where a node is, if it is drawn.
    #[must_use]
    pub fn node(&self, node: Node) -> Option<Box4> {
        self.frame.node(node)
    }

    /// The path between two nodes, if both are drawn. At a broker it ends on the record at `offset`;
    /// without an offset, and at other nodes, on the edge that faces the other end.
    #[must_use]
    pub fn route(
        &self,
        from: Node,
        to: Node,
        partition: u16,
        offset: Option<u32>,
    ) -> Option<Route> {
        let column = self.columns.partition(partition)?;
        let area = |node| {
            let area = self.node(node)?;
            let (Node::Broker(_), Some(offset)) = (node, offset) else { return Some(area) };
            let x = column.cell(offset).map_or(column.window.edge(offset), |cell| cell.centre().0);
            Some(Box4::around((x, area.y + column.log.centre().1), 0, 0))
        };
        let facing = |area: Box4, other: Box4| {
            let (x, y) = other.centre();
            let is_beside = other.right() < area.x || area.right() < other.x;
            let y = if is_beside { area.centre().1 } else { y.min(area.bottom()).max(area.y) };
            (x.min(area.right()).max(area.x), y)
        };
        let (from, to) = (area(from)?, area(to)?);
        Some(Route { from: facing(from, to), to: facing(to, from) })
    }

    /// A dot for records of a leader epoch, or a ring for an acknowledgement.
    #[must_use]
    pub fn packet(&self, key: u32, at: (i32, i32), epoch: Option<u32>) -> Shape {
        let first = self.columns.partitions.first().map_or(0, |column| column.first_epoch);
        let tone = epoch.map_or(Style::Healthy, |epoch| hue(epoch, first));
        let dot = Shape::Circle { class: class([Style::Packet, tone]), cx: 0, cy: 0, r: 7 };
        Shape::group(key, class([Style::Diagram]), at, vec![dot])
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
        let last = column.window.offsets().last();
        let (text, offset, fill, tone) = match &travel.freight {
            Freight::Records(span, epoch) => {
                let names = self.record_names(travel.partition, *span);
                let offset = Some(span.to.saturating_sub(1));
                (names, offset, self.hue(*epoch, column.first_epoch), Style::Committed)
            }
            Freight::HighWatermark(at) => (format!("HW {at}"), Some(*at), Style::Off, Style::None),
            Freight::Word(text, News::Good) => (text.clone(), last, Style::Healthy, Style::Healthy),
            Freight::Word(text, News::Bad) => (text.clone(), last, Style::Bad, Style::Bad),
            Freight::Word(text, News::Plain) => (text.clone(), last, Style::Off, Style::None),
        };
        let route = drawing.route(travel.from, travel.to, travel.partition, offset)?;
        let line = Line::fit(&[text], Style::Strong, self.size.width / 2)?;
        let w = line.width() + 20;
        let inside = |x: i32| x.min(self.size.width - w / 2 - 2).max(w / 2 + 2);
        let (start, end) = (inside(route.from.0), inside(route.to.0));
        let pill = rect([Style::Packet, fill], Box4::around((0, 0), w, 24), 12);
        let shapes = vec![pill, line.tone(tone).centred((0, 0))];
        // The inner group is animated, so that the outer one keeps the starting point.
        let moving = Shape::group(0, class([Style::Fly]), (0, 0), shapes);
        let shape = Shape::group(key, class([Style::Diagram]), (start, route.from.1), vec![moving]);
        Some(Flight { shape, by: (end - start, route.to.1 - route.from.1) })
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
