//! The released type of a link.

use std::rc::Rc;

use highwater_engine::start::ConfigError;

use super::{Overrides, Scenario};
use crate::link::{Link, Note};
use crate::timeline::Timeline;

/// What a link says.
#[deprecated(note = "its `Overrides` can't grow")]
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct RunLink {
    /// The scenario's name.
    pub slug: String,
    /// The settings.
    pub overrides: Overrides,
    /// The text of a scenario that the link brings along.
    pub text: Option<Rc<str>>,
    /// What was done to the run, as [`super::write_deeds`] writes it.
    pub deeds: Rc<str>,
    /// The position.
    pub at: usize,
    /// What was not taken as it stands; nothing in a link that is to be written.
    pub notes: Vec<Note>,
}

impl From<Link> for RunLink {
    fn from(Link { slug, settings, text, deeds, at, notes, .. }: Link) -> RunLink {
        RunLink { slug, overrides: settings.into(), text, deeds, at, notes }
    }
}

impl RunLink {
    fn model(&self) -> Link {
        let RunLink { slug, overrides, text, deeds, at, notes } = self.clone();
        Link {
            before_cluster: None,
            slug,
            settings: overrides.into(),
            before: None,
            shown: None,
            step: None,
            text,
            deeds,
            at,
            notes,
        }
    }

    /// The link to a position of a run.
    #[must_use]
    pub fn to(slug: &str, timeline: &Timeline, at: usize) -> RunLink {
        Link::to(slug, timeline, at).into()
    }

    /// Reads a link's part behind `#`.
    #[must_use]
    pub fn read(text: &str) -> RunLink {
        Link::read(text).into()
    }

    /// The link's part behind `#`, sealed where it has more than a name. A text that is longer than [`crate::link::TEXT_MAX`]
    /// is not in it.
    #[must_use]
    pub fn write(&self) -> String {
        self.model().write()
    }

    /// Plays a scenario under the link's settings and does to it what was done. What does not hold or could not be done as
    /// it stands is added to the notes, and becomes what does: a position behind the end becomes the end.
    ///
    /// # Errors
    /// Those of [`Timeline::play`].
    pub fn play(&mut self, scenario: Rc<Scenario>) -> Result<Timeline, ConfigError> {
        let mut link = self.model();
        let timeline = link.play(Rc::new(scenario.model()));
        *self = link.into();
        timeline
    }
}
