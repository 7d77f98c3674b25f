//! A reader changes a figure's settings.

use std::rc::Rc;

use highwater_answers::changed::Change;
use highwater_phrase::Lang;
use highwater_scenario::Settings;
use highwater_scenario::settings::Setting;

use crate::Figure;

impl Figure {
    /// Whether one of these controls changes the same setting as the switch.
    #[must_use]
    #[doc(hidden)]
    pub fn contrast_is_among(&self, controls: &[Setting]) -> bool {
        let Some([side, _]) = self.scenario.contrast() else { return false };
        controls.iter().any(|control| side.get(*control).is_some())
    }

    /// Replays the scenario with `changed` on top of the current settings, and says in one sentence what that does.
    /// Returns `None` and changes nothing if the scenario can't start with them.
    pub fn change_settings(&mut self, changed: Settings, lang: Lang) -> Option<String> {
        let before = self.take()?.timeline();
        let settings = changed.over(before.settings()).without_defaults(&self.scenario);
        let figure = Figure::new(Rc::clone(&self.scenario), settings);
        let now = figure.take()?.timeline();
        let sentence = Change::new(before, now).headline(lang);
        *self = figure;
        Some(sentence)
    }
}
