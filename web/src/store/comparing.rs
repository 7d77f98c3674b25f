//! The run under the settings before a change.

use std::rc::Rc;

use highwater_answers::changed::Change;
use highwater_playground::alternatives::alternatives;
use highwater_playground::result::RunResult;
use highwater_scenario::failures::{Failure, HEALTHY};
use highwater_scenario::{BranchId, Settings, Timeline};

use super::Store;

impl Store {
    /// What the last change of a setting did.
    #[must_use]
    pub fn change(&self) -> Option<&Change> {
        self.change.as_deref()
    }

    /// The run that is drawn as "Before".
    #[must_use]
    pub fn before_run(&self) -> Option<&Timeline> {
        self.result()?.before().and(self.compared_with.as_ref())
    }

    pub(super) fn before_settings(&self) -> Option<Settings> {
        self.before_run().map(|run| *run.settings())
    }

    /// Plays the script under other settings, for a second picture or only for a sentence. [`Store::new_run`] must follow.
    pub(super) fn compare_with(&mut self, settings: Option<Settings>, is_shown: bool) {
        let play = if is_shown { Timeline::run } else { Timeline::run_to_end };
        let settings = settings.filter(|it| *it != self.overrides);
        self.compared_with = settings.and_then(|it| play(Rc::clone(&self.scenario), it).ok());
        self.shows_before = is_shown;
    }

    /// Compares with the second run of a link. Without one, it can compare with the scenario's own settings.
    pub(super) fn compare_as_linked(&mut self, before: Option<Settings>, or_usual: bool) {
        self.compare_with(before.or(or_usual.then(|| self.usual_settings())), before.is_some());
    }

    pub(super) fn update_change(&mut self) {
        // A run with sizes records the wait that makes it as long as the other.
        let has_only_waited = self.timeline.is_live() && self.timeline.selected() == BranchId(0);
        let is_scripted = self.timeline.deeds().is_empty() || has_only_waited;
        let before = self
            .compared_with
            .as_mut()
            .filter(|it| *it.settings() != self.overrides && is_scripted);
        let Some(before) = before else {
            self.change = None;
            return self.set_result(None);
        };
        // Playback records a live run beyond its script. An outage that never ends must count alike in both.
        if self.shows_before {
            before.extend_until(self.timeline.last().now());
            self.timeline.extend_until(before.last().now());
        }
        let change = Rc::new(Change::new(before, &self.timeline));
        self.change = Some(Rc::clone(&change));
        let of_both =
            self.shows_before.then(|| RunResult::of_change(before, &self.timeline, change));
        self.set_result(of_both.flatten());
    }

    /// Takes the result of two runs, or else that of the failure that is shown.
    fn set_result(&mut self, of_both: Option<RunResult>) {
        let has_result = self.failure.is_some_and(|name| name != HEALTHY)
            || self.timeline.is_live() && self.outcome.has_failed_over();
        self.result =
            of_both.or_else(|| has_result.then(|| RunResult::of(&self.timeline)).flatten());
        self.result_speed.take();
    }

    /// Applies the user's actions to the run before as well. They become part of the script, which both runs play.
    pub(super) fn act_on_before(&mut self, before: Settings) {
        self.adopt_history();
        let run = Timeline::run(Rc::clone(&self.scenario), self.overrides);
        let (Some(_), Ok(run)) = (&self.history, run) else { return };
        let time = self.timeline.time_at(self.position);
        self.timeline = run;
        self.compare_with(Some(before), true);
        self.new_run();
        // With sizes, the script skips time that playback went through step by step.
        if self.timeline.time_at(self.position) == time {
            self.go_to(self.position);
        } else {
            self.go_to_time(time);
        }
    }

    /// What the present settings can be compared with, by name.
    #[must_use]
    pub fn alternatives(&self) -> Vec<(String, Settings)> {
        let failure = self.failure.and_then(|it| self.failure_named(it));
        let usual =
            failure.map_or_else(|| self.usual_settings(), |it| it.settings(&self.reference()));
        alternatives(
            &self.timeline,
            usual,
            self.compared_with.as_ref().map(|it| *it.settings()),
            self.lang,
        )
    }

    /// Shows two runs, unless they are shown already: with the previous settings, or else with the first alternative.
    pub(super) fn start_comparing(&mut self) {
        let previous = self.compared_with.as_ref().map(|it| *it.settings());
        let previous = previous.filter(|it| !self.scenario.plays_alike(it, &self.overrides));
        let first = || self.alternatives().first().map(|(_, it)| *it);
        if self.before_run().is_none()
            && let Some(settings) = previous.or_else(first)
        {
            self.show_beside(settings);
        }
    }

    /// Shows the run under other settings as "Before". If nothing has failed, both play a failure.
    pub(super) fn show_beside(&mut self, before: Settings) {
        if self.failure == Some(HEALTHY) || self.is_finding() {
            let failure = self.clearer_failure().map_or(Failure::COMPARED[0].name, |it| it.name);
            let before = self.scenario.effective_settings(&before);
            return self.open_failure_beside(failure, self.dial_settings(), Some(before));
        }
        self.undo_stack.push(self.snapshot());
        self.act_on_before(before);
        self.show_change();
    }

    pub(super) fn close_before(&mut self) {
        self.undo_stack.push(self.snapshot());
        self.forget_before();
    }

    pub(super) fn forget_before(&mut self) {
        let was_held = self.is_held();
        (self.last_set, self.compared_with) = (None, None);
        self.update_change();
        self.update_least_height();
        if was_held {
            self.go_to_result();
        }
    }
}
