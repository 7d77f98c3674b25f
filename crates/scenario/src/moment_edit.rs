//! The `moment` statement, which changes one scene of a figure.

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

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum EditKind {
    /// Gives the time a scene.
    Add,
    /// Gives a scene to the request that a follower sends at the time.
    Request,
    /// Replaces the scene's caption, or without one hides the scene.
    Caption,
    /// Opens the figure on the scene.
    Open,
}

impl EditKind {
    /// The last word of a statement without a caption.
    pub(crate) fn word(self) -> &'static str {
        ["add", "request", "hide", "open"][self as usize]
    }
}

#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct MomentEdit {
    pub id: MomentId,
    pub kind: EditKind,
    /// A `say` with the line and the restriction of the edit.
    pub statement: Statement,
}

impl MomentEdit {
    /// An edit for any side of a contrast.
    #[must_use]
    pub fn new(id: MomentId, kind: EditKind, caption: Option<Text>) -> MomentEdit {
        MomentEdit { id, kind, statement: Statement::of(Action::Say(caption.unwrap_or_default())) }
    }

    /// The caption that the edit gives its scene, if any.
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
