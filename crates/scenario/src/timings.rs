//! The timings of a scenario, whose defaults depend on the release.

use std::rc::Rc;

use highwater_engine::config::ProducerTimeouts;
use highwater_engine::config::Timings;
use highwater_protocol::KafkaVersion;
use highwater_protocol::lag::Millis;

use crate::model::Scenario;
use crate::settings::{Field, Setting};
use crate::{Fit, Held, ScriptEnd, Timeline};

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
    /// Its timings under a version: what the text sets, and that version's defaults. A text for a generation keeps its
    /// timings under an older one, since the positions in its links depend on them.
    #[doc(hidden)]
    #[must_use]
    pub fn timings_in(&self, kafka: impl Into<KafkaVersion>) -> Timings {
        let kafka: KafkaVersion = kafka.into();
        let defaults = match kafka.release().or(self.kafka().release()) {
            Some(_) => Timings::defaults_in(kafka),
            None => Timings::defaults_in(kafka.generation().max(self.config.kafka.generation())),
        };
        let mut timings = self.config.timings;
        let applies = |it: &Timing| self.sets_timing(it) && (it.setting.row().is_in)(kafka);
        for timing in all().filter(|timing| !applies(timing)) {
            (timing.set)(&mut timings, (timing.get)(&defaults));
        }
        timings
    }

    /// Whether its text needs a `set` line for a timing.
    pub(crate) fn sets_timing(&self, timing: &Timing) -> bool {
        (timing.get)(&self.config.timings) != (timing.get)(&Timings::defaults_in(self.kafka()))
            || self.kept_timings.contains(&timing.setting)
    }

    /// The producer's timeouts that its text sets.
    pub(crate) fn producer_timeouts(&self) -> ProducerTimeouts {
        let value = |setting| {
            let Field::Timing(get, set) = Setting::row(setting).field else { return None };
            self.sets_timing(&Timing { setting, get, set }).then(|| get(&self.config.timings))
        };
        ProducerTimeouts {
            request: value(Setting::RequestTimeout),
            delivery: value(Setting::DeliveryTimeout),
            backoff: value(Setting::RetryBackoff),
        }
    }

    /// Gives it the timings of a text's `set` lines, and the defaults of its version for the others.
    pub(crate) fn set_timings(&mut self, given: impl Fn(Setting) -> Option<Millis>) {
        let defaults = Timings::defaults_in(self.kafka());
        self.config.timings = defaults;
        for timing in all() {
            let Some(ms) = given(timing.setting) else { continue };
            (timing.set)(&mut self.config.timings, ms);
            if ms == (timing.get)(&defaults) {
                self.kept_timings.insert(timing.setting);
            }
        }
    }
}

/// The session timeout that Highwater `fdaeafd` assumed in every generation.
const FORMER_SESSION_TIMEOUT: Millis = 9_000;

impl Timeline {
    /// A `set` line with which a failing text passes, if it fails because a default has been corrected since it was written.
    #[doc(hidden)]
    #[must_use]
    pub fn restoring_line(&self) -> Option<String> {
        let passes = |run: &Timeline| {
            *run.script_end() == ScriptEnd::Finished
                && run.expectations().iter().all(|it| it.held != Held::No)
        };
        let (scenario, setting) = (self.model(), Setting::BrokerSessionTimeout);
        let is_set = all().any(|timing| timing.setting == setting && scenario.sets_timing(&timing));
        let was_corrected =
            scenario.kafka().release().is_none() && scenario.kafka().uses_zookeeper();
        if passes(self) || is_set || !was_corrected || self.fit() == Fit::Changed {
            return None;
        }
        let mut former = Scenario::clone(scenario);
        former.config.timings.session_timeout = FORMER_SESSION_TIMEOUT;
        let run = Timeline::run_strict(Rc::new(former), *self.settings()).ok()?;
        passes(&run).then(|| format!("set {}={FORMER_SESSION_TIMEOUT}", setting.row().name))
    }
}
