//! The timings of a scenario, whose defaults depend on the release.

use highwater_engine::config::Timings;
use highwater_protocol::Generation;
use highwater_protocol::lag::Millis;

use crate::model::Scenario;
use crate::settings::{Field, Setting};

/// A row of the table that is a timing.
#[derive(Clone, Copy)]
pub(crate) struct Timing {
    pub(crate) setting: Setting,
    pub(crate) get: fn(&Timings) -> Millis,
    pub(crate) set: fn(&mut Timings, Millis),
}

/// All of them, in the order in which a scenario is written.
pub(crate) fn all() -> impl Iterator<Item = Timing> {
    Setting::ALL.iter().filter_map(|&setting| match setting.row().field {
        Field::Timing(get, set) => Some(Timing { setting, get, set }),
        _ => None,
    })
}

impl Scenario {
    /// Its timings under a generation. The defaults of an old release do not carry over to a newer one. A text for a
    /// newer release keeps its timings under an older one, since the positions in its links depend on them.
    #[doc(hidden)]
    #[must_use]
    pub fn timings_in(&self, generation: Generation) -> Timings {
        let mut timings = self.timings;
        let defaults = Timings::defaults_in(generation.max(self.generation));
        for timing in all().filter(|timing| !self.sets_timing(timing)) {
            (timing.set)(&mut timings, (timing.get)(&defaults));
        }
        timings
    }

    /// Whether its text needs a `set` line for a timing.
    pub(crate) fn sets_timing(&self, timing: &Timing) -> bool {
        (timing.get)(&self.timings) != (timing.get)(&Timings::defaults_in(self.generation))
            || self.kept_timings.contains(&timing.setting)
    }

    /// Gives it the timings of a text's `set` lines, and the defaults of its generation for the others.
    pub(crate) fn set_timings(&mut self, given: impl Fn(Setting) -> Option<Millis>) {
        let (defaults, latest) = (Timings::defaults_in(self.generation), Timings::defaults());
        self.timings = defaults;
        for timing in all() {
            let Some(ms) = given(timing.setting) else { continue };
            (timing.set)(&mut self.timings, ms);
            if ms == (timing.get)(&defaults) && ms != (timing.get)(&latest) {
                self.kept_timings.insert(timing.setting);
            }
        }
    }
}
