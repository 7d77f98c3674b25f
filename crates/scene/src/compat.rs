//! Released items that the product no longer uses. They are re-exported at their old paths.
//!
//! Brokers are written with the ids that are selected for the thread.
#![expect(deprecated, reason = "adapters for released callers")]

pub(crate) mod layout;

use highwater_phrase::{Lang, Locale};
use highwater_protocol::node_ids::NodeIds;

use crate::describe::{self, DescriptionTable};
use crate::diagram::{self, Diagram, PictureSize, Subject, Target};
use crate::draw::{Picture, Shape};
use crate::layout::Layout;
use crate::mark::Mark;
use crate::model::{BrokerView, Scene, Span};
use crate::sketch::travel::{Flight, Travel};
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

/// A moment in simulated time, finer than a millisecond.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Clock {
    /// Thousandths of a simulated ms.
    pub micros: u64,
}

impl Clock {
    /// The very millisecond.
    #[must_use]
    pub fn at(millis: u64) -> Clock {
        Clock { micros: millis * 1_000 }
    }
}

/// The subject of a scene whose run is not known.
fn subject(scene: &Scene) -> Subject {
    let mut subject = Subject::default();
    subject.producer = true;
    subject.consumer = scene.consumer.position.is_some();
    subject
}

fn detailed<'a>(scene: &'a Scene, layout: &Layout, lang: Lang) -> Diagram<'a> {
    let mut subject = subject(scene);
    subject.deployment.node_ids = NodeIds::selected();
    let size = PictureSize { width: layout.width, height: layout.height };
    Diagram::new(scene, &subject, size, lang).detailed()
}

/// The detailed view without the messages in transit. Its style sheet is [`diagram::STYLE`].
#[deprecated(note = "use `Diagram`")]
#[must_use]
pub fn picture(scene: &Scene, layout: &Layout, lang: Lang) -> Picture {
    detailed(scene, layout, lang).draw().picture
}

/// The messages in transit at a moment.
#[deprecated(note = "use `Diagram`")]
#[must_use]
pub fn messages(scene: &Scene, layout: &Layout, clock: Clock, lang: Lang) -> Vec<Shape> {
    detailed(scene, layout, lang).draw().requests(clock.micros)
}

/// What each sign of a scene's pictures means, in rows of this width.
#[deprecated(note = "a `Diagram` has its legend in its last line")]
#[must_use]
pub fn signs(scene: &Scene, width: i32, lang: Lang) -> Picture {
    diagram::legend(scene.generation, width, lang)
}

/// What is drawn, and how.
#[deprecated(note = "use `Diagram`")]
#[derive(Clone, Copy)]
pub struct Sketch<'a> {
    /// What there is to see.
    pub scene: &'a Scene,
    /// The offsets that the run is about: the axis of all its pictures.
    pub course: Span,
    /// How much room there is.
    pub room: PictureSize,
    /// The number that the text beside the picture is about.
    pub asked: Option<Mark>,
    /// The same moment under other rules: what differs from it is marked.
    pub other: Option<&'a Scene>,
    /// The language of names.
    pub lang: Lang,
}

impl Sketch<'_> {
    /// The picture.
    #[must_use]
    pub fn draw(&self) -> Picture {
        self.diagram().draw().picture
    }

    /// What assistive technology says of the picture.
    #[must_use]
    pub fn describe(&self) -> String {
        self.diagram().describe()
    }

    /// The ways of all that travels while the picture becomes the next one.
    #[must_use]
    pub fn ways(&self, travels: &[Travel]) -> Vec<Flight> {
        self.diagram().flights(travels)
    }

    fn diagram(&self) -> Diagram<'_> {
        Diagram::new(self.scene, &subject(self.scene), self.room, self.lang)
            .offsets(self.course)
            .highlight(self.asked)
            .compare(self.other)
    }
}
