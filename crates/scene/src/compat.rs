//! Released functions that the product no longer uses. They are re-exported at their old paths.
//!
//! Each calls its counterpart with the broker ids that are selected for the thread.
#![expect(deprecated, reason = "adapters for released callers")]

use highwater_phrase::{Lang, Locale};
use highwater_protocol::node_ids::NodeIds;

use crate::describe::{self, DescriptionTable};
use crate::diagram::Target;
use crate::draw::{self, Clock, Picture, Shape};
use crate::layout::Layout;
use crate::mark::Mark;
use crate::model::{BrokerView, Scene};
use crate::svg::{self, PictureHead};

fn selected(lang: Lang) -> Locale {
    Locale::new(lang, &NodeIds::selected())
}

impl Mark {
    /// Its text form: a word and numbers with hyphens between them.
    #[deprecated(note = "writes brokers with the ids that are selected for the thread")]
    #[must_use]
    pub fn text(self) -> String {
        self.name(&NodeIds::selected())
    }

    /// The mark of this text form; `None` for any other text.
    #[deprecated(note = "writes brokers with the ids that are selected for the thread")]
    #[must_use]
    pub fn parse(text: &str) -> Option<Mark> {
        Mark::named(text, &NodeIds::selected())
    }
}

impl Target {
    /// An identifier that does not change with the target's state or position.
    #[deprecated(note = "writes brokers with the ids that are selected for the thread")]
    #[must_use]
    pub fn key(&self) -> String {
        self.id(&NodeIds::selected())
    }
}

/// A whole picture as SVG, with `extra` shapes on top.
#[deprecated(note = "writes brokers with the ids that are selected for the thread")]
#[must_use]
pub fn write(figure: &Picture, extra: &[Shape], head: PictureHead<'_>) -> String {
    svg::document(figure, extra, head, &NodeIds::selected())
}

/// One shape as SVG.
#[deprecated(note = "writes brokers with the ids that are selected for the thread")]
#[must_use]
pub fn shape(shape: &Shape) -> String {
    svg::element(shape, &NodeIds::selected())
}

/// The table that equals the picture.
#[deprecated(note = "writes brokers with the ids that are selected for the thread")]
#[must_use]
pub fn table(scene: &Scene, lang: Lang) -> DescriptionTable {
    describe::scene_table(scene, &selected(lang))
}

/// A broker in one line, as assistive technology reads it.
#[deprecated(note = "writes brokers with the ids that are selected for the thread")]
#[must_use]
pub fn broker(scene: &Scene, broker: &BrokerView, lang: Lang) -> String {
    describe::broker_line(scene, broker, &selected(lang))
}

/// Links of a broker that are cut.
#[deprecated(note = "writes brokers with the ids that are selected for the thread")]
#[must_use]
pub fn cut_notes(scene: &Scene, broker: &BrokerView, lang: Lang) -> Vec<String> {
    describe::cut_links(scene, broker, &selected(lang))
}

/// The detailed view without the messages in transit.
#[deprecated(note = "writes brokers with the ids that are selected for the thread")]
#[must_use]
pub fn picture(scene: &Scene, layout: &Layout, lang: Lang) -> Picture {
    draw::detailed_picture(scene, layout, &selected(lang))
}

/// The messages in transit at a moment.
#[deprecated(note = "writes brokers with the ids that are selected for the thread")]
#[must_use]
pub fn messages(scene: &Scene, layout: &Layout, clock: Clock, lang: Lang) -> Vec<Shape> {
    draw::message_shapes(scene, layout, clock, &selected(lang))
}
