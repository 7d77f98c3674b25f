//! The run before a change of the setup.

use highwater_scenario::own_cluster::Load;
use std::rc::Rc;

use highwater_assessment::changed::Change;
use highwater_messages::playground::Text;
use highwater_scenario::failures::{Failure, HEALTHY};
use highwater_scenario::{Settings, Setup, Timeline};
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

    /// The setup of that run.
    #[must_use]
    pub fn before_setup(&self) -> Option<Setup> {
        self.before_run().map(|run| Setup::new(run.model(), user_settings(run)))
    }

    /// The setup that the next change is drawn beside. Another load or a mirror would hide the effect of that change.
    pub(super) fn lasting_before(&self) -> Option<Setup> {
        let (before, now) = (self.before_run()?, &self.runs.now);
        let is_alike = Load::of(before.model()) == Load::of(now.model())
            && before.pair().is_some() == now.pair().is_some();
        self.before_setup().filter(|_| is_alike)
    }

    /// The run that the present one is compared with, drawn or not, if only their settings differ.
    pub(super) fn previous_run_of_cluster(&self) -> Option<&Timeline> {
        self.runs.before().filter(|run| run.model().has_cluster_of(&self.choices.scenario))
    }

    /// Applies the user's actions to the run before as well. They become part of the script, which both runs play.
    pub(super) fn act_on_before(&mut self, before: Setup) {
        self.choices.before = Some(Before::drawn(before));
        self.replay_as_script();
    }

    /// Shows the present moment of a script that has the user's actions, and a minute after the last of them.
    pub(super) fn replay_as_script(&mut self) {
        let Some(choices) = self.with_actions_in_script() else {
            self.choices.before = None;
            return self.notice = Some(Notice::Text(Text::NoHistory));
        };
        let time = self.runs.now.time_at(self.position);
        self.choose(choices);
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
        let previous = self.previous_run_of_cluster().map(user_settings);
        alternatives(&self.runs.now, usual, previous, self.lang)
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
            let failure = self.clearer_failure().map_or(Failure::COMPARED[0].name, |it| it.id.name);
            let before = self.choices.scenario.effective_settings(&before);
            return self.open_failure(&failure.into(), self.dial_settings(), Some(before));
        }
        self.undo_stack.push(self.snapshot());
        self.act_on_before(self.choices.setup().with(before));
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
