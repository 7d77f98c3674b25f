//! The caption of the position that is shown.

use std::rc::Rc;

use super::Store;
use crate::caption::{self, Caption, Level};
use crate::intent::StepMode;

impl Store {
    /// The sentence below the picture.
    #[must_use]
    pub fn now(&self) -> Rc<Caption> {
        let run = &self.runs.now;
        let level = if run.is_live() && !self.options.detailed {
            Level::Milestones
        } else if self.mode == StepMode::Event && !self.is_playing {
            Level::Events
        } else if self.options.detailed {
            Level::Changes
        } else {
            Level::Lesson
        };
        let position = if self.choices.is_finding && self.position == run.len() {
            // A finding of the explorer ends on what it has found.
            caption::last_violation(run).unwrap_or(self.position)
        } else {
            self.position
        };
        self.runs.caption(position, level, self.lang)
    }
}
