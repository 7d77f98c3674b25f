//! Converts a link that counts steps into one that states times.

use std::rc::Rc;

use highwater_engine::capacity::FastForward;
use highwater_engine::start::ConfigError;

use super::{Link, Note, repeat};
use crate::model::Scenario;
use crate::timeline::{Place, Timeline};

impl Link {
    /// Plays the link to find the time of each place that it states as a number of steps.
    pub(super) fn convert_steps(&mut self, scenario: &Rc<Scenario>) -> Result<(), ConfigError> {
        let actions = scenario.parse_user_actions(&self.actions).0;
        let mut places = actions.iter().map(|(place, _)| *place).chain(self.at);
        if places.all(|place| place.time().is_some()) {
            return Ok(());
        }
        let mut counted = Scenario::clone(scenario);
        counted.config.counts_steps = true;
        let counted = Rc::new(counted);
        let replay = |fast_forward| {
            let settings = self.settings.with_fast_forward(fast_forward);
            let mut timeline = Timeline::run(Rc::clone(&counted), settings)?;
            let note = repeat(&mut timeline, &self.actions);
            let position = self.at.map(|place| timeline.reach(place));
            Ok((timeline, note, position))
        };
        // The number of steps depends on what is skipped. Links have stated that since there was more than `Basic`.
        let stated = self.settings.fast_forward();
        let mut played = replay(stated)?;
        if stated.is_none() && played.0.depends_on_skipping() {
            played = replay(Some(FastForward::Basic))?;
        }
        let (timeline, note, position) = played;
        self.notes.extend(note);
        self.actions = scenario.format_user_actions(timeline.user_actions()).into();
        if let (Some(Place::Position(wanted)), Some(position)) = (self.at, position) {
            if position < wanted {
                self.notes.push(Note::of_value("at", &wanted.to_string(), &position.to_string()));
            }
            self.at = (position > 0).then(|| timeline.place_of(position));
        }
        if stated == Some(scenario.config().capacity.fast_forward) {
            self.settings = self.settings.with_fast_forward(None);
        }
        Ok(())
    }
}
