//! Places the producer, the brokers and the rows below them.

use highwater_engine::Node;
use highwater_protocol::BrokerId;
use highwater_protocol::sorting::SharedSort;

use super::heights::Heights;
use super::{FOOTER, Frame, HEADING, PADDING, names_height};
use crate::diagram::lanes::{self, OFFSETS_ROW, Row};
use crate::diagram::panels::PANEL;
use crate::diagram::target::TARGET;
use crate::diagram::text::LINE;
use crate::diagram::timeouts::TIMEOUT_ROW;
use crate::diagram::{Diagram, controller_line, hosts, map, racks};
use crate::layout::Box4;
use crate::model::{BrokerView, MembershipView};

impl Frame {
    pub(super) fn place_cards(&mut self, diagram: &Diagram<'_>) {
        let (scene, centre) = (diagram.scene, self.centre);
        // On a touch screen, the buttons and the name are above the logs.
        let beside = match (diagram.is_touch && !diagram.is_map, diagram.is_interactive) {
            (true, _) => 0,
            (false, true) => 2 * TARGET + 44,
            (false, false) => 44,
        };
        let column = if diagram.is_map { map::COLUMN_MIN } else { 50 };
        self.partitions =
            scene.partitions.len().min(((centre.w - beside) / column).max(1) as usize);
        let is_plain = diagram.has_several_partitions()
            && racks::regions(diagram).is_empty()
            && !diagram.is_collapsed();
        let inset = if is_plain { 0 } else { PADDING };
        let width = centre.w - 2 * inset;
        let heights =
            Heights::new(diagram, width, centre.h, self.partitions < scene.partitions.len());
        (self.hidden_brokers, self.hidden_members) =
            (heights.hidden_brokers, heights.hidden_members);
        (self.gap, self.omits_rows) = (heights.gap, heights.omits_rows);
        self.card_line = if heights.has_broker_lines { LINE } else { 0 };
        self.card = Box4 { x: centre.x + inset, y: 0, w: width, h: heights.step - heights.gap };
        // The rows of two runs begin at the same height.
        if diagram.aligned.is_none() {
            self.centre.y += heights.unused / if diagram.is_collapsed() { 3 } else { 2 };
        }
        let y = self.place_producer(&heights, self.centre.y);
        let y = self.place_logs(diagram, &heights, y);
        let y = self.place_lanes(diagram, &heights, y);
        self.place_last_rows(diagram, &heights, y);
    }

    /// A row as wide as the cards.
    fn row(&self, y: i32, h: i32) -> Box4 {
        Box4 { y, h, ..self.card }
    }

    fn place_producer(&mut self, heights: &Heights, top: i32) -> i32 {
        let mut y = top + heights.producer;
        if heights.producer > 0 {
            self.nodes.push((Node::Producer, self.row(top, heights.producer_card)));
        }
        if heights.has_producer_line {
            self.exchange_lines.push((Node::Producer, self.row(top + heights.producer_card, LINE)));
            y += LINE;
        }
        y
    }

    /// Places the headings, the brokers and the rows that describe their records.
    fn place_logs(&mut self, diagram: &Diagram<'_>, heights: &Heights, mut y: i32) -> i32 {
        // The offsets are below the names of several partitions, and above the ISR's band.
        let (names, axis) = (names_height(diagram), if heights.has_axis { LINE } else { 0 });
        let controller = controller_line::own_height(diagram);
        let (names_top, axis_top) = if diagram.has_several_partitions() {
            (y, y + names)
        } else {
            (y + axis + controller, y)
        };
        self.heading = self.row(names_top, names);
        self.axis = heights.has_axis.then_some(axis_top + LINE / 2 - 1);
        y += names + axis + controller;
        if diagram.is_collapsed() {
            let row = self.card.down(y);
            self.collapsed = Some(row);
            let brokers = diagram.scene.brokers.iter();
            self.nodes.extend(brokers.map(|broker| (Node::Broker(BrokerId(broker.id)), row)));
            y += heights.step;
        } else {
            y = self.place_brokers(diagram, y, heights.step);
        }
        self.watermark = (heights.watermark > 0).then_some(self.row(y, heights.watermark));
        y += heights.watermark;
        let top = names_top - controller;
        let bottom = y - if heights.watermark > 0 { 1 } else { (self.gap - 2).max(0) };
        self.cluster = Box4 { y: top, h: bottom - top, ..self.centre };
        for _ in 0..heights.notes {
            self.notes.push(self.row(y, LINE));
            y += LINE;
        }
        y
    }

    fn place_lanes(&mut self, diagram: &Diagram<'_>, heights: &Heights, mut y: i32) -> i32 {
        for row in lanes::rows(diagram, diagram.subject.members.len() - heights.hidden_members) {
            let has_line =
                heights.has_member_lines && matches!(row, Row::Consumer(Node::Member(_)));
            let (step, gap) = match row {
                Row::Offsets(_) => (OFFSETS_ROW, 0),
                _ => (heights.lane + if has_line { LINE } else { 0 }, 2),
            };
            let area = self.row(y, step - gap);
            self.lanes.push((row, area));
            if let Row::Consumer(node) = row {
                self.nodes.push((node, area));
                self.exchange_lines
                    .extend(has_line.then_some((node, self.row(area.bottom() - LINE, LINE))));
            }
            y += step;
        }
        y
    }

    fn place_last_rows(&mut self, diagram: &Diagram<'_>, heights: &Heights, mut y: i32) {
        for row in diagram.copies() {
            y += row.heading_height();
            self.copies.push(self.card.down(y));
            y += heights.step;
        }
        for _ in 0..heights.panels {
            self.panels.push(self.row(y + 1, PANEL - 3));
            y += PANEL;
        }
        if heights.has_timeout {
            self.timeout = Some(self.row(y + 2, TIMEOUT_ROW - 3));
            y += TIMEOUT_ROW;
        }
        self.footer = heights.has_footer.then_some(self.row(y, FOOTER));
    }

    /// Stacks the cards from `y` down, rack by rack, and returns where they end.
    fn place_brokers(&mut self, diagram: &Diagram<'_>, mut y: i32, step: i32) -> i32 {
        let brokers = shown_brokers(diagram, self.hidden_brokers);
        let racks = racks::regions(diagram);
        for rack in &racks {
            let is_in = |it: &&&BrokerView| {
                hosts::rack(diagram, Node::Broker(BrokerId(it.id))) == Some(rack)
            };
            let area = self.place_region(brokers.iter().filter(is_in), &mut y, step);
            self.racks.push(area);
        }
        if racks.is_empty() {
            self.stack(brokers.iter(), &mut y, step);
        }
        y
    }

    fn stack<'a>(
        &mut self,
        brokers: impl Iterator<Item = &'a &'a BrokerView>,
        y: &mut i32,
        step: i32,
    ) {
        for broker in brokers {
            let (node, card) = (Node::Broker(BrokerId(broker.id)), self.card.down(*y));
            self.nodes.push((node, card));
            if self.card_line > 0 {
                self.exchange_lines
                    .push((node, self.row(card.bottom() - self.card_line - 1, self.card_line)));
            }
            *y += step;
        }
    }

    /// Stacks cards below a heading, and returns the area of both.
    fn place_region<'a>(
        &mut self,
        brokers: impl Iterator<Item = &'a &'a BrokerView>,
        y: &mut i32,
        step: i32,
    ) -> Box4 {
        let top = *y;
        *y += HEADING;
        self.stack(brokers, y, step);
        let h = if *y > top + HEADING { *y - top - step + self.card.h + PADDING } else { HEADING };
        *y += PADDING;
        Box4 { y: top, h, ..self.centre }
    }
}

/// The brokers that get a card. Leaders are the last to be hidden, after failed brokers and replicas.
fn shown_brokers<'a>(diagram: &Diagram<'a>, hidden: usize) -> Vec<&'a BrokerView> {
    let scene = diagram.scene;
    let mut brokers: Vec<&BrokerView> = scene.brokers.iter().map(AsRef::as_ref).collect();
    brokers.sort_shared_by_key(|broker| {
        let leads = scene.partitions.iter().any(|partition| partition.leader == Some(broker.id));
        let is_eligible = broker.lanes.iter().any(|lane| lane.membership == MembershipView::Elr);
        (!leads, !broker.process.is_down(), !is_eligible, broker.lanes.is_empty())
    });
    brokers.truncate(brokers.len().saturating_sub(hidden));
    scene
        .brokers
        .iter()
        .map(AsRef::as_ref)
        .filter(|broker| brokers.iter().any(|shown| shown.id == broker.id))
        .collect()
}
