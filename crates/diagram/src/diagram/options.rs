//! The options of a diagram. Each method returns the diagram with one more of them.

use highwater_protocol::BrokerSet;

use super::frame::Frame;
use super::{Diagram, columns, has_room_for_logs};
use crate::application::SceneSnapshot;
use crate::focus::Requests;
use crate::mark::Mark;
use crate::model::{Scene, Span};

impl<'a> Diagram<'a> {
    /// Adds power buttons, menu buttons and pressable links.
    #[must_use]
    pub fn interactive(self) -> Self {
        Diagram { is_interactive: true, ..self }
    }

    /// Makes the buttons large enough for a finger. What has no room for that gets no button.
    #[must_use]
    pub fn for_touch(self) -> Self {
        Diagram { is_touch: true, ..self }
    }

    /// Reduces an interactive diagram to the nodes, their records and their buttons. A small card opens its broker's menu.
    #[must_use]
    pub fn compact(self) -> Self {
        Diagram { is_compact: true, ..self }
    }

    /// Draws only the links that are cut, and those of a client that uses another broker than the leader.
    #[must_use]
    pub fn without_wires(self) -> Self {
        Diagram { has_wires: false, ..self }
    }

    /// Leaves out the menus of the brokers and the clients.
    #[must_use]
    pub fn without_menus(self) -> Self {
        Diagram { has_menus: false, ..self }
    }

    /// Draws several partitions as a map if their logs don't fit side by side.
    #[must_use]
    pub fn with_map(mut self) -> Self {
        let has_traffic = self.subject.has_traffic && self.is_interactive;
        self.is_map = !self.is_detailed
            && !has_room_for_logs(self.scene.partitions.len(), self.size.width, has_traffic);
        if self.is_map {
            self.subject.producer &= self.is_interactive && !self.is_compact;
            self.subject.consumer = false;
            self.subject.focus.notes.clear();
            self.subject.focus.requests = Requests::default();
            self.has_wires = false;
        }
        self
    }

    /// Keeps the record with this name in the picture, and outlines each copy of it.
    #[must_use]
    pub fn marking(self, marked: Option<&'a str>) -> Self {
        Diagram { marked, ..self }
    }

    /// Outlines the cards of these brokers.
    #[must_use]
    pub fn marking_brokers(self, marked_brokers: BrokerSet) -> Self {
        Diagram { marked_brokers, ..self }
    }

    /// Outlines the ISR's label.
    #[must_use]
    pub fn marking_isr(self, is_isr_marked: bool) -> Self {
        Diagram { is_isr_marked, ..self }
    }

    /// Outlines the label of the leader's high watermark.
    #[must_use]
    pub fn marking_high_watermark(self, is_watermark_marked: bool) -> Self {
        Diagram { is_watermark_marked, ..self }
    }

    /// Shows the same offsets in the same columns as the diagram of another run, if both have one width and mark the same record.
    #[must_use]
    pub fn aligned_with(self, other: Option<&'a SceneSnapshot>) -> Self {
        Diagram { aligned: other, ..self }
    }

    /// Whether each replica shows its own high watermark or checkpoint, and in an interactive diagram what it has not flushed.
    /// Otherwise, and in every compact diagram, one line shows the leader's high watermark.
    #[must_use]
    pub fn with_replica_details(self, has_replica_details: bool) -> Self {
        Diagram { has_replica_details, ..self }
    }

    /// Adds requests, log end offsets and epochs. Nothing is left out of such a diagram, so it can be
    /// larger than its size.
    #[must_use]
    pub fn detailed(mut self) -> Self {
        self.is_detailed = true;
        self.subject.controller = true;
        self
    }

    /// Keeps the axis on these offsets if they fit, so that it stands still during a run.
    #[must_use]
    pub fn offsets(self, offsets: Span) -> Self {
        Diagram { offsets: Some(offsets), ..self }
    }

    /// Puts "why?" beside a high watermark, or outlines a record.
    #[must_use]
    pub fn highlight(self, highlight: Option<Mark>) -> Self {
        Diagram { highlight, ..self }
    }

    /// Marks the records and high watermarks that differ in another scene.
    #[must_use]
    pub fn compare(self, other: Option<&'a Scene>) -> Self {
        Diagram { other, ..self }
    }

    /// Makes the diagram as much higher as the details of `Subject::added` need.
    #[must_use]
    pub fn with_room_for_details(mut self) -> Self {
        while self.added().lines() > 0
            && Frame::new(&self).card.h < columns::height_with(self.added())
        {
            self.size.height += 8;
        }
        self
    }
}
