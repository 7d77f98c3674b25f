//! The nodes around the brokers, and the room that they need.

use highwater_engine::Node;
use highwater_protocol::BrokerId;

use super::frame::REQUESTS_WIDTH;
use super::{Diagram, columns};

/// The width of the clients of a detailed diagram.
const DETAILED_NODE_WIDTH: i32 = 160;

/// The nodes other than brokers and the producer.
pub(super) struct Peers {
    pub(super) controllers: Vec<Node>,
    /// A single controller follows a single consumer here, so that no row moves when the controller appears.
    pub(super) consumers: Vec<Node>,
}

impl Peers {
    pub(super) fn of(diagram: &Diagram<'_>) -> Peers {
        let subject = &diagram.subject;
        let voters = diagram.scene.controllers.iter();
        let mut controllers: Vec<_> = voters.map(|voter| Node::Voter(BrokerId(voter.id))).collect();
        let mut consumers = Vec::from_iter(subject.consumer.then_some(Node::Consumer));
        consumers.extend(subject.members.iter().map(|id| Node::Member(*id)));
        if subject.controller && controllers.is_empty() {
            if consumers == [Node::Consumer] && !diagram.is_detailed {
                consumers.push(Node::Controller);
            } else {
                controllers.push(Node::Controller);
            }
        }
        Peers { controllers, consumers }
    }

    /// The consumers left and right of the brokers. All nodes whose requests are drawn are on the left.
    pub(super) fn split_consumers(&self, diagram: &Diagram<'_>) -> (&[Node], &[Node]) {
        self.consumers.split_at(usize::from(diagram.is_detailed && diagram.subject.consumer))
    }

    /// The widths of the columns left and right of the brokers; `None` if they do not fit.
    pub(super) fn side_widths(&self, diagram: &Diagram<'_>) -> Option<(i32, i32)> {
        let width = |nodes: &[Node]| match nodes.last() {
            None => 0,
            Some(Node::Voter(_) | Node::Member(_)) if diagram.is_interactive => 140,
            _ if nodes.len() > 5 => 132,
            _ => 112,
        };
        let (left, right) = if diagram.is_detailed {
            (DETAILED_NODE_WIDTH, width(self.split_consumers(diagram).1))
        } else {
            (width(&self.controllers), width(&self.consumers))
        };
        let needed = match diagram.size.height {
            _ if diagram.is_detailed => {
                2 * REQUESTS_WIDTH + columns::detailed_width(diagram).max(470)
            }
            _ if diagram.is_interactive && left.min(right) == 0 => 592,
            _ if diagram.is_interactive => 480,
            // A low picture has no height to spare for nodes above and below.
            ..220 => 270,
            _ => 400,
        };
        (diagram.size.width - left - right >= needed).then_some((left, right))
    }
}
