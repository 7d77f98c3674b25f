//! The run before a change of the settings or of the cluster.

use std::rc::Rc;

use highwater_assessment::changed::Change;
use highwater_messages::playground::Text;
use highwater_scenario::failures::{Failure, HEALTHY};
use highwater_scenario::{Settings, Timeline};
use highwater_storyboard::runs::Before;

use super::choices::user_settings;
use super::{Choices, Notice, Store};
use crate::alternatives::alternatives;

impl Store {
    /// What the last change of a setting did.
    #[must_use]
    pub fn change(&self) -> Option<&Change> {
        self.runs.change().map(Rc::as_ref)
    }

    /// The run that is drawn as "Before".
    #[must_use]
    pub fn before_run(&self) -> Option<&Timeline> {
        self.result()?.before().and(self.runs.before())
    }

    #[must_use]
    pub fn before_settings(&self) -> Option<Settings> {
        self.before_run().map(user_settings)
    }

    /// The settings and the cluster of the run that is drawn as "Before".
    pub(super) fn drawn_before(&self) -> Option<Before> {
        Some(Before {
            settings: self.before_settings()?,
            is_drawn: true,
            ..self.choices.before.clone()?
        })
    }

    /// Whether the run before has another cluster. A figure and a step compare only settings.
    #[must_use]
    pub fn compares_clusters(&self) -> bool {
        self.choices.before.as_ref().is_some_and(|before| before.cluster.is_some())
    }

    /// Applies the user's actions to the run before as well. They become part of the script, which both runs play.
    pub(super) fn act_on_before(&mut self, before: Before) {
        let Some(choices) = self.with_actions_in_script() else {
            return self.notice = Some(Notice::Text(Text::NoHistory));
        };
        let time = self.runs.now.time_at(self.position);
        self.choose(Choices { before: Some(before), ..choices });
        // With sizes, the script skips time that playback went through step by step.
        if self.runs.now.time_at(self.position) == time {
            self.go_to(self.position);
        } else {
            self.go_to_time(time);
        }
    }

    /// What the present settings can be compared with, by name.
    #[must_use]
    pub fn alternatives(&self) -> Vec<(String, Settings)> {
        let failure = self.derived.failure.and_then(|it| self.failure_named(it));
        let usual = failure.map_or_else(
            || self.choices.usual_settings(),
            |it| it.settings(&self.reference().settings),
        );
        let previous = self.runs.before().filter(|_| !self.compares_clusters());
        alternatives(&self.runs.now, usual, previous.map(user_settings), self.lang)
    }

    /// Shows two runs, unless they are shown already: with the previous settings, or else with the first alternative.
    pub(super) fn start_comparing(&mut self) {
        let previous = self.runs.before().map(user_settings);
        let previous =
            previous.filter(|it| !self.choices.scenario.plays_alike(it, &self.choices.settings));
        let first = || self.alternatives().first().map(|(_, it)| *it);
        if self.before_run().is_none()
            && let Some(settings) = previous.or_else(first)
        {
            self.show_beside(settings);
        }
    }

    /// Shows the run under other settings as "Before". If nothing has failed, both play a failure.
    pub(super) fn show_beside(&mut self, before: Settings) {
        if self.derived.failure == Some(HEALTHY) || self.is_finding() {
            let failure = self.clearer_failure().map_or(Failure::COMPARED[0].name, |it| it.name);
            let before = self.choices.scenario.effective_settings(&before);
            return self.open_failure_beside(failure, self.dial_settings(), Some(before));
        }
        self.undo_stack.push(self.snapshot());
        self.act_on_before(Before::drawn(before));
        self.show_change();
    }

    pub(super) fn close_before(&mut self) {
        self.undo_stack.push(self.snapshot());
        self.forget_before();
    }

    pub(super) fn forget_before(&mut self) {
        let (was_held, clock) = (self.is_held(), self.clock);
        self.last_set = None;
        self.choose(Choices { before: None, ..self.choices.clone() });
        self.clock = clock;
        if was_held {
            self.go_to_result();
        }
    }
}
