//! The caption of the position that is shown.

use std::rc::Rc;

use highwater_phrase::Lang;
use highwater_playground::caption::{self, Caption, Level};

use super::Store;
use crate::intent::StepMode;

/// What the caption of a run depends on.
pub(super) type Key = (usize, Level, Lang);

impl Store {
    /// The sentence below the picture.
    #[must_use]
    pub fn now(&self) -> Rc<Caption> {
        let (run, milestones) = (&self.timeline, &self.live.milestones);
        let level = if run.is_live() && !self.options.detailed {
            Level::Milestones
        } else if self.mode == StepMode::Event && !self.is_playing {
            Level::Events
        } else {
            Level::Changes
        };
        let position = if level == Level::Milestones || (self.stops_at_captions && self.is_playing)
        {
            caption::last_captioned(run, milestones, self.position)
        } else {
            self.position
        };
        let key = (position, level, self.lang);
        let mut cached = self.caption.borrow_mut();
        cached.take_if(|(known, _)| *known != key);
        let choose = || (key, Rc::new(Caption::at(run, milestones, position, level, self.lang)));
        Rc::clone(&cached.get_or_insert_with(choose).1)
    }
}
