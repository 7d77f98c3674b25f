//! A reader changes a figure's settings.

use std::rc::Rc;

use highwater_answers::outcome;
use highwater_phrase::Lang;
use highwater_scenario::{Contrast, Control, Overrides};

use crate::Figure;

impl Figure {
    /// Whether one of these controls changes the same setting as the switch.
    #[must_use]
    pub fn switch_is_among(&self, controls: &[Control]) -> bool {
        let Some(Contrast([side, _])) = &self.scenario.contrast else { return false };
        controls.iter().any(|control| control.is_set_by(side))
    }

    /// Replays the scenario with `changed` on top of the current settings, and says in one sentence what that does.
    /// Returns `None` and changes nothing if the scenario can't start with them.
    pub fn reconfigure(&mut self, changed: Overrides, lang: Lang) -> Option<String> {
        let before = self.take()?.timeline();
        let settings = changed.over(before.overrides()).without_defaults(&self.scenario);
        let figure = Figure::of(Rc::clone(&self.scenario), settings);
        let now = figure.take()?.timeline();
        let sentence = outcome::change(
            &self.scenario,
            (before.overrides(), &before.outcome()),
            (now.overrides(), &now.outcome()),
            lang,
        );
        *self = figure;
        Some(sentence)
    }
}
