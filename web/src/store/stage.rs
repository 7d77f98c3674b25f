//! How the picture is drawn, and how much room it needs.

use highwater_playground::caption::has_controller_acted;
use highwater_scene::diagram::{Diagram, PictureSize};
use highwater_scene::{SceneSnapshot, View};

use super::Store;

/// A narrower picture is assumed to be on a phone.
const TOUCH_WIDTH: i32 = 520;
/// A detailed picture that is higher scrolls within its frame.
const DETAILED_HEIGHT_MAX: i32 = 460;

impl Store {
    /// The diagram of a scene of this run, at a height.
    #[must_use]
    pub fn diagram<'a>(&self, scene: &'a SceneSnapshot, height: i32) -> Diagram<'a> {
        let mut subject = self.subject.clone();
        subject.controller |= !self.options.embed
            && has_controller_acted(&self.timeline, &self.live.milestones, self.position);
        let size = PictureSize { width: self.size.0, height };
        let diagram = Diagram::of(scene, &subject, size, self.lang).interactive();
        if self.options.detailed {
            diagram.detailed()
        } else if size.width < TOUCH_WIDTH && !self.options.embed {
            diagram.for_touch()
        } else {
            diagram
        }
    }

    pub(super) fn update_least_height(&mut self) {
        let last = self.timeline.last();
        self.least_height = if self.options.detailed {
            let scene = SceneSnapshot::detailed(last, View::default());
            self.diagram(&scene, 0).preferred_height().min(DETAILED_HEIGHT_MAX)
        } else {
            self.diagram(&SceneSnapshot::of(last, &[]), 0).least_height()
        };
    }
}
