//! The places of an interactive diagram over which a page lays its buttons.

use highwater_engine::Node;
use highwater_protocol::node_ids::NodeIds;

use crate::layout::Box4;
use crate::mark::Mark;

/// The least width and height of a target, from WCAG 2.2, criterion 2.5.8.
pub(super) const TARGET: i32 = 24;

/// The same for a finger.
pub(super) const TOUCH_TARGET: i32 = 40;

/// A label that names one of Kafka's terms.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PictureTerm {
    Isr,
    Elr,
    HighWatermark,
    /// The producer's status.
    Ack,
}

/// Something that can be pressed.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Target {
    /// What it is.
    pub kind: TargetKind,
    /// Where it is in the picture; at least 24 px each way.
    pub area: Box4,
    /// Its accessible name.
    pub label: String,
}

/// What a target stands for.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TargetKind {
    /// The power button of a broker, a controller of a quorum or a group member.
    Power { node: Node, is_up: bool },
    /// The menu button of a broker.
    Menu(u8),
    /// The link between two nodes, with `a < b`.
    Link { a: Node, b: Node, is_cut: bool },
    /// A record. `is_lost` also holds for one that took the offset of a lost record.
    Record { mark: Mark, is_lost: bool },
    /// A replica's high watermark.
    HighWatermark(Mark),
    /// Another value of a replica, in a detailed diagram.
    Detail(Mark),
    /// The heading of the ISR or the ELR, with the mark of one of its members.
    Region { mark: Mark, is_isr: bool },
    /// The menu of the producer or a consumer.
    ClientMenu(Node),
    /// A partition's name.
    Partition(u16),
    /// A partition's column in the map.
    OpenPartition(u16),
    /// The button that opens or closes the replicas of a collapsed row.
    Replicas,
}

impl Target {
    /// An identifier that does not change with the target's state or position.
    #[must_use]
    pub fn id(&self, ids: &NodeIds) -> String {
        match self.kind {
            TargetKind::Power { node, .. } => format!("power-{}", node.name(ids)),
            TargetKind::Menu(broker) => format!("menu-{broker}"),
            TargetKind::ClientMenu(node) => format!("menu-{}", node.name(ids)),
            TargetKind::Partition(id) => format!("partition-{id}"),
            TargetKind::OpenPartition(id) => format!("map-{id}"),
            TargetKind::Replicas => "replicas".to_owned(),
            TargetKind::Region { is_isr, .. } => {
                if is_isr { "region-isr" } else { "region-elr" }.to_owned()
            }
            TargetKind::Link { a, b, .. } => format!("link-{}-{}", a.name(ids), b.name(ids)),
            TargetKind::Record { mark, .. }
            | TargetKind::HighWatermark(mark)
            | TargetKind::Detail(mark) => mark.name(ids),
        }
    }
}
