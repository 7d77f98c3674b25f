//! The picture of a cluster that figures and the playground share.
//!
//! The applications have lanes above and below the cluster. Its brokers are cards with aligned offsets, and keep their rows. The
//! controller has a line above them. A quorum stands beside them, or above in a narrow picture. A diagram is laid out for
//! the size it is given and never scaled: with less room, labels get shorter and details are left out.
//!
//! A detailed diagram has one more layer: `details` on each replica, and the `requests` in flight.

mod arrows;
mod brokers;
mod canvas;
mod checkpoints;
mod collapsed;
mod columns;
mod controller_line;
mod controllers;
mod copies;
mod details;
mod drawing;
mod exchanges;
mod flights;
mod footer;
mod frame;
mod headings;
mod hosts;
mod lanes;
mod legend;
mod links;
mod map;
mod membership;
mod notes;
mod offsets;
mod options;
mod panels;
mod producer;
mod progress;
mod racks;
mod records;
mod remarks;
mod requests;
mod sequence;
mod subject;
mod target;
mod text;
mod timeouts;
mod watermark;
mod window;

use highwater_messages::picture::Term;
use highwater_messages::{Lang, Locale, result};
use highwater_protocol::BrokerSet;
use highwater_protocol::node_ids::NodeIds;
use highwater_protocol::produce::Acks;

use crate::application::{ApplicationPanel, ProducerError, SceneSnapshot};
use crate::describe;
use crate::draw::{Style, hue};
use crate::mark::Mark;
use crate::model::{GroupView, LaneView, PartitionView, Scene, Span};
pub use crate::sketch::PictureSize;
use canvas::Canvas;
use columns::Columns;
pub use drawing::Drawing;
pub use flights::PacketLook;
pub use flights::{Route, Transfer};
use frame::Frame;
pub use legend::legend;
pub use map::has_room_for_logs;
pub use remarks::Remark;
pub use subject::Subject;
pub use subject::{Added, Omitted};
pub use target::PictureTerm;
pub use target::{Target, TargetKind};
pub use text::text_width;
pub use watermark::Watermark;

/// The style sheet of a diagram. Colours come from custom properties of the page.
pub const STYLE: &str = include_str!("diagram.css");

/// A scene and the options for drawing it.
#[derive(Clone)]
pub struct Diagram<'a> {
    scene: &'a Scene,
    subject: Subject,
    size: PictureSize,
    locale: Locale,
    is_interactive: bool,
    is_detailed: bool,
    is_touch: bool,
    is_compact: bool,
    is_map: bool,
    has_wires: bool,
    has_menus: bool,
    has_replica_details: bool,
    marked: Option<&'a str>,
    marked_brokers: BrokerSet,
    is_isr_marked: bool,
    is_watermark_marked: bool,
    aligned: Option<&'a SceneSnapshot>,
    offsets: Option<Span>,
    highlight: Option<Mark>,
    other: Option<&'a Scene>,
    applications: Option<&'a SceneSnapshot>,
}

impl<'a> Diagram<'a> {
    /// A diagram that follows the log end.
    #[must_use]
    pub fn new(scene: &'a Scene, subject: &Subject, size: PictureSize, lang: Lang) -> Self {
        Diagram {
            scene,
            subject: subject.clone().including(scene),
            size,
            locale: Locale::new(lang, &subject.config.node_ids),
            is_interactive: false,
            is_detailed: false,
            is_touch: false,
            is_compact: false,
            is_map: false,
            has_wires: true,
            has_menus: true,
            has_replica_details: true,
            marked: None,
            marked_brokers: BrokerSet::default(),
            is_isr_marked: false,
            is_watermark_marked: false,
            aligned: None,
            offsets: None,
            highlight: None,
            other: None,
            applications: None,
        }
    }

    /// The same, with added groups and the applications' panels.
    #[must_use]
    pub fn of(
        snapshot: &'a SceneSnapshot,
        subject: &Subject,
        size: PictureSize,
        lang: Lang,
    ) -> Self {
        let mut diagram = Diagram::new(snapshot, subject, size, lang);
        diagram.subject.members.extend(snapshot.groups.iter().flat_map(|it| &it.view.running));
        if !snapshot.has_clients {
            diagram.subject.producer = false;
            diagram.subject.members.clear();
        }
        Diagram { applications: Some(snapshot), ..diagram }
    }

    /// The height that the diagram is laid out for.
    #[must_use]
    pub fn height(&self) -> i32 {
        self.size.height
    }

    /// The height at which nothing has to be compacted, at this width.
    #[must_use]
    pub fn preferred_height(&self) -> i32 {
        frame::preferred_height(self)
    }

    /// The height below which an interactive diagram has to leave something out, at this width.
    #[must_use]
    pub fn least_height(&self) -> i32 {
        frame::least_height(self)
    }

    /// The least height at which each broker of a compact diagram has a power button.
    #[must_use]
    pub fn height_for_buttons(&self) -> i32 {
        frame::height_for_buttons(self)
    }

    /// Lays the diagram out and draws it.
    #[must_use]
    pub fn draw(&self) -> Drawing {
        if self.is_detailed {
            Diagram { size: frame::required_size(self), ..self.clone() }.draw_at_size()
        } else {
            self.draw_at_size()
        }
    }

    fn draw_at_size(&self) -> Drawing {
        let frame = Frame::new(self);
        let columns = Columns::new(self, &frame);
        let mut canvas = Canvas::new(self, &frame, &columns);
        brokers::background(&mut canvas);
        racks::draw(&mut canvas);
        footer::draw(&mut canvas);
        links::draw(&mut canvas);
        if self.is_map {
            map::draw(&mut canvas);
        } else {
            headings::draw(&mut canvas);
        }
        if self.is_collapsed() {
            collapsed::draw(&mut canvas);
        } else {
            brokers::draw(&mut canvas);
            watermark::draw(&mut canvas);
        }
        let writes = producer::draw(&mut canvas);
        notes::draw(&mut canvas);
        lanes::draw(&mut canvas);
        copies::draw(&mut canvas);
        controllers::draw(&mut canvas);
        timeouts::draw(&mut canvas);
        exchanges::draw(&mut canvas);
        let omits_details =
            canvas.omits_details || frame.omits_rows || columns.added != self.added();
        let replicas_button = canvas.replicas_button;
        let (picture, targets, terms) = canvas.finish();
        let requests = requests::in_flight(self, &frame);
        Drawing {
            omits_details,
            replicas_button,
            colours_epochs: self.colours_epochs(),
            picture,
            targets,
            frame,
            columns,
            requests,
            lang: self.locale.lang,
            terms,
            writes,
        }
    }

    /// The text alternative.
    #[must_use]
    pub fn describe(&self) -> String {
        let (scene, locale) = (self.scene, &self.locale);
        let mut parts = Vec::new();
        parts.extend(
            scene
                .brokers
                .iter()
                .map(|broker| describe::broker_line(scene, broker, locale, self.subject.omitted)),
        );
        parts.extend(offsets::describe(self));
        parts.extend(checkpoints::describe(self));
        parts.extend(hosts::describe(self));
        parts.extend(headings::describe(self));
        parts.extend(progress::describe(self));
        parts.extend(if self.is_map { map::describe(self) } else { Vec::new() });
        parts.extend(remarks::describe(self));
        parts.extend(notes::describe(self));
        parts.extend(exchanges::describe(self));
        parts.extend(controller_line::describe(self));
        parts.extend(timeouts::describe(self));
        parts.extend(lanes::describe(self));
        parts.extend(panels::describe(self));
        parts.extend(copies::describe(self));
        parts.extend(controllers::describe(self));
        parts.extend(producer::describe(self));
        parts.join(". ")
    }

    /// What the heading of an ISR counts besides its size: the minimum, and the members that don't respond.
    #[must_use]
    pub fn isr_counts(&self, partition: &PartitionView) -> (usize, usize) {
        (headings::minimum(self, partition), headings::stalled(self, partition))
    }

    /// The ids that it shows for brokers.
    #[must_use]
    pub fn node_ids(&self) -> &NodeIds {
        &self.locale.ids
    }

    /// The consumer groups. The first has no name.
    fn groups(&self) -> impl Iterator<Item = (Option<&'a str>, &'a GroupView)> + use<'a> {
        let added = self.applications.into_iter().flat_map(|it| &it.groups);
        let first = self.scene.group.iter().map(|view| (None, &**view));
        first.chain(added.map(|group| (Some(&*group.name), &group.view)))
    }

    fn panels(&self) -> &'a [ApplicationPanel] {
        self.applications.map_or(&[], |it| &it.panels)
    }

    /// The error in the producer's lane. A figure has no room for it.
    fn producer_error(&self) -> Option<ProducerError> {
        self.applications.filter(|_| self.is_interactive)?.producer_error
    }

    fn has_several_partitions(&self) -> bool {
        self.scene.partitions.len() > 1
    }

    /// Whether the diagram is compact and as narrow as a phone, so that it has no margins and only the links that are cut.
    fn is_slim(&self) -> bool {
        self.is_compact && self.size.width < 480
    }

    fn shows_own_watermarks(&self) -> bool {
        let has_details = self.has_replica_details && !self.is_compact && !self.is_map;
        self.is_detailed || has_details || self.added().lso
    }

    /// The details that a figure adds. An interactive diagram has its detailed view instead.
    fn added(&self) -> Added {
        if self.is_detailed || self.is_map {
            Added::default()
        } else if self.is_interactive || self.is_compact {
            // The LSO is why a consumer waits, so it stays wherever the row has room.
            Added { lso: self.subject.added.lso && self.is_collapsed(), ..Added::default() }
        } else {
            self.subject.added
        }
    }

    fn shows_flush(&self) -> bool {
        let has_details = self.is_detailed || self.is_interactive && self.shows_own_watermarks();
        (has_details || self.subject.flush) && !self.subject.omitted.flush
    }

    /// The scene, and the one whose columns it shares.
    fn aligned_scenes(&self) -> impl Iterator<Item = &'a Scene> + use<'a> {
        [self.scene].into_iter().chain(self.aligned.map(|other| &other.scene))
    }

    /// The colour of a leader epoch.
    fn hue(&self, epoch: u32, first: u32) -> Style {
        hue(if self.colours_epochs() { epoch } else { first }, first)
    }

    /// A compact diagram has no key to the colours, so only a script's captions could explain them.
    fn colours_epochs(&self) -> bool {
        !(self.subject.omitted.epoch || self.is_compact && self.subject.has_traffic)
    }

    /// What a lost record is called. With `acks=0` it was never acknowledged.
    fn lost_text(&self) -> String {
        let writes = &self.scene.producer.batches;
        if !writes.is_empty() && writes.iter().all(|it| it.acks == Acks::None) {
            result::sent_and_lost(self.locale.lang)
        } else {
            Term::AckedAndLost.text(self.locale.lang)
        }
    }

    /// The least width and height of a button.
    fn target_size(&self) -> i32 {
        if self.is_touch { target::TOUCH_TARGET } else { target::TARGET }
    }
}

impl Scene {
    /// The replicas of a partition.
    fn replicas(&self, partition: u16) -> impl Iterator<Item = &LaneView> {
        let lanes = self.brokers.iter().flat_map(|broker| &broker.lanes);
        lanes.map(AsRef::as_ref).filter(move |lane| lane.partition == partition)
    }

    /// The replica that the controller lists as a partition's leader.
    pub(crate) fn leader(&self, partition: u16) -> Option<&LaneView> {
        let leader = self.partitions.iter().find(|view| view.id == partition)?.leader?;
        self.replicas(partition).find(|lane| lane.broker == leader)
    }

    /// Where the leader's log ends, or without a leader the longest.
    fn log_end(&self, partition: u16) -> u32 {
        let longest = || self.replicas(partition).map(|lane| lane.leo).max().unwrap_or(0);
        self.leader(partition).map_or_else(longest, |lane| lane.leo)
    }
}
