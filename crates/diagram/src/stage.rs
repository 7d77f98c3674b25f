//! How the pictures of a failure share the room: side by side, or one above the other.

use highwater_messages::Lang;

use crate::SceneSnapshot;
use crate::diagram::{Diagram, PictureSize, Subject};

/// The height of the heading above each of two pictures.
pub const HEADING: i32 = 24;
/// The height of the sentence below each of two pictures that are side by side.
const SENTENCE: i32 = 56;
/// The height of the slider below a long log, as in the style sheet.
pub const OFFSET_SLIDER: i32 = 28;
/// The space between two pictures that are side by side.
const GAP: i32 = 12;
/// In a narrower one of two pictures, the details would leave room for only a record or two.
const DETAILS_WIDTH: i32 = 480;
/// The least width for two pictures side by side.
const SIDE_BY_SIDE: i32 = 700;

/// The room for one picture or two.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Stage {
    /// Its size.
    pub size: PictureSize,
    /// Whether it shows two runs.
    pub has_two: bool,
    /// Whether the pictures have offsets, epochs and buttons for links, where there is room.
    pub has_details: bool,
}

impl Stage {
    /// Whether it has one picture above another.
    #[must_use]
    pub fn is_stacked(self) -> bool {
        self.has_two && self.size.width < SIDE_BY_SIDE
    }

    /// The width of each picture.
    #[must_use]
    pub fn picture_width(self) -> i32 {
        if self.has_two && !self.is_stacked() {
            (self.size.width - GAP) / 2
        } else {
            self.size.width
        }
    }

    /// The height that pictures with these least heights need together.
    #[must_use]
    pub fn least_height(self, [before, now]: [i32; 2]) -> i32 {
        match (self.has_two, self.is_stacked()) {
            (false, _) => now,
            (true, false) => before.max(now) + HEADING + SENTENCE,
            (true, true) => before + now + 2 * HEADING,
        }
    }

    /// The height of each picture. None gets less than it needs, even if they then exceed the room.
    #[must_use]
    pub fn heights(self, least: [i32; 2]) -> [i32; 2] {
        let spare = (self.size.height - self.least_height(least)).max(0);
        least.map(
            |own| if self.is_stacked() { own + spare / 2 } else { least[0].max(least[1]) + spare },
        )
    }

    /// One of its pictures. Stacked pictures leave out the consumer.
    #[must_use]
    pub fn diagram<'a>(
        self,
        scene: &'a SceneSnapshot,
        subject: &Subject,
        height: i32,
        lang: Lang,
    ) -> Diagram<'a> {
        let (mut subject, width) = (subject.clone(), self.picture_width());
        if scene.group.is_none() {
            subject.members.clear();
        }
        subject.consumer &= !self.is_stacked();
        let diagram =
            Diagram::of(scene, &subject, PictureSize { width, height }, lang).interactive();
        let diagram = if self.has_two { diagram.one_of_two() } else { diagram };
        if !self.has_details || self.is_stacked() || self.has_two && width < DETAILS_WIDTH {
            diagram.compact().with_map()
        } else {
            diagram.with_map()
        }
    }
}
