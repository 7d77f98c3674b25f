//! The `moment` statement, which gives one scene of a figure another caption or leaves it out.

use highwater_protocol::lag::Millis;

use crate::model::Statement;
use crate::script::{Action, Text};
use crate::{Fit, Timeline};

/// Names a scene by its simulated time, which stays the same when other scenes are added or left out.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct MomentId {
    pub time: Millis,
    /// Which of the scenes at that time it is, from 1.
    pub nth: u32,
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct MomentEdit {
    pub id: MomentId,
    /// A `say` with the line and the restriction of the edit. Without a text, it hides the scene.
    pub statement: Statement,
}

impl MomentEdit {
    /// An edit for any side of a contrast.
    #[must_use]
    pub fn new(id: MomentId, caption: Option<Text>) -> MomentEdit {
        MomentEdit { id, statement: Statement::of(Action::Say(caption.unwrap_or_default())) }
    }

    /// `None` if the edit hides its scene.
    #[must_use]
    pub fn caption(&self) -> Option<&Text> {
        self.statement.action.caption().filter(|text| !text.is_empty())
    }
}

impl Timeline {
    /// The edits that were written for this run. Under any other settings, the same time can show something else.
    #[doc(hidden)]
    #[must_use]
    pub fn moment_edits(&self) -> Vec<&MomentEdit> {
        let scenario = self.model();
        if scenario.moment_edits.is_empty() || self.fit() != Fit::Authored {
            return Vec::new();
        }
        let (generation, settings) =
            (self.last().generation(), scenario.effective_settings(self.settings()));
        let edits = scenario.moment_edits.iter();
        edits.filter(|edit| edit.statement.is_for(generation, &settings)).collect()
    }
}
