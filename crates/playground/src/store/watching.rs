//! Watching a cell or a remedy. Its run has other settings, and the controls and the table keep the user's own.

use highwater_assessment::changed::differing_settings;
use highwater_engine::mirror::Site;
use highwater_protocol::KafkaVersion;
use highwater_protocol::produce::Acks;
use highwater_scenario::Settings;
use highwater_scenario::settings::Setting;
use highwater_scenario::sweep::Position;
use highwater_storyboard::runs::Drawn;

use super::Store;
use super::grid::EXAMPLE;
use crate::pair;

impl Store {
    /// Whether the run is that of a cell or a remedy.
    #[must_use]
    pub fn is_watching(&self) -> bool {
        self.choices.own_settings.is_some() && !self.choices.is_finding
    }

    /// The settings in which that run differs from the user's own, by their names.
    #[must_use]
    pub fn watched_settings(&self) -> Option<String> {
        let (scenario, own, shown) =
            (&self.choices.scenario, self.own_overrides(), &self.choices.settings);
        let differs = self.is_watching() && !scenario.plays_alike(&own, shown);
        differs.then(|| differing_settings(scenario, &own, shown, self.lang))
    }

    /// The settings that the controls put in the place of the scenario's own.
    #[must_use]
    pub fn own_overrides(&self) -> Settings {
        let shown = self.choices.settings;
        let Some(own) = self.choices.own_settings.filter(|_| self.is_watching()) else {
            return shown;
        };
        // The writes of a script can have `acks` of their own, which only a control replaces.
        let has_own_acks = own.acks() == self.derived.explicit_settings.acks();
        let acks = if has_own_acks { shown.acks() } else { Some(own.acks().unwrap_or(Acks::All)) };
        own.without_defaults(&self.choices.scenario).with_acks(acks)
    }

    /// Where the sliders stand.
    #[must_use]
    pub fn own_position(&self) -> Position {
        let run = &self.runs.now;
        match self.is_watching() && run.shown() == Site::Source {
            true => self.stress_position(),
            false => pair::slider_position(run),
        }
    }

    /// The version that the controls show.
    #[must_use]
    pub fn own_kafka(&self) -> KafkaVersion {
        self.own_overrides().kafka(&self.choices.scenario)
    }

    /// Plays the grid's history under these settings.
    pub(super) fn watch(&mut self, settings: Settings) {
        let (own, is_remedy) = (self.dial_settings(), self.prevention().is_some());
        if self.derived.grid.example.is_some() {
            self.open_failure(&EXAMPLE.into(), settings, None);
        } else {
            self.rerun(settings, Setting::Acks, Drawn::Always);
            self.last_set = None;
            if is_remedy { self.show_change() } else { self.play_from_first_fault() }
        }
        self.keep_own_settings(own);
    }

    /// Leaves the controls and the table at these settings, which they had before the present run was opened.
    pub(super) fn keep_own_settings(&mut self, own: Settings) {
        self.choices.own_settings = Some(own).filter(|own| *own != self.derived.explicit_settings);
    }

    /// Returns to the run that the user had. A page that has opened on the watched run plays that in the user's settings.
    pub(super) fn stop_watching(&mut self) {
        while self.is_watching() && self.undo_stack.depth() > 0 {
            self.undo();
        }
        self.replay_in_own_settings();
    }

    /// A control changes the user's own settings, so the watched script is played in those first.
    pub(super) fn replay_in_own_settings(&mut self) {
        if self.is_watching() {
            self.rerun(self.own_overrides(), Setting::Acks, Drawn::Never);
            self.forget_before();
        }
    }

    /// Makes the watched settings the user's own.
    pub(super) fn use_watched_settings(&mut self) {
        self.undo_stack.push(self.snapshot());
        self.choices.own_settings = None;
    }
}
