//! The playground's failures: opening one, and comparing all of them under two settings.

use std::rc::Rc;

use highwater_assessment::assessment::Assessment;
use highwater_scenario::Settings;
use highwater_scenario::failures::{Failure, HEALTHY};
use highwater_scenario::link::{Link, OWN_TEXT};
use highwater_trials::comparison::{FailureResults, FailureScenario, baseline};

use super::Store;
use crate::steps::Step;

impl Store {
    /// The healthy run, then the failures of the table.
    #[must_use]
    pub fn compared_failures(&self) -> &[FailureScenario] {
        &self.derived.failures[..=Failure::COMPARED.len()]
    }

    /// The failure with this name.
    #[must_use]
    pub fn failure_named(&self, name: &str) -> Option<&FailureScenario> {
        self.derived.failures.iter().find(|failure| failure.name == name)
    }

    /// The settings that the table compares the current ones with.
    #[must_use]
    pub fn reference(&self) -> Settings {
        self.pinned.unwrap_or_else(|| baseline(&self.dial_settings()))
    }

    /// The result of a failure under these settings, once it is known.
    #[must_use]
    pub fn failure_cell(
        &self,
        failure: &FailureScenario,
        settings: &Settings,
    ) -> Option<Assessment> {
        self.cells.cell(&failure.text, &failure.settings(settings))
    }

    /// The current settings beside others, once every run is known.
    #[must_use]
    pub fn comparison(&self, reference: Settings) -> Option<FailureResults<'_>> {
        let result = |failure: &FailureScenario, it: &Settings| self.failure_cell(failure, it);
        FailureResults::new(self.compared_failures(), self.dial_settings(), reference, result)
    }

    /// The runs of a comparison of these settings.
    pub(super) fn failure_runs(
        &self,
        settings: &[Settings],
    ) -> impl Iterator<Item = (&str, Settings)> {
        let failures = self.compared_failures().iter();
        failures.flat_map(move |failure| {
            settings.iter().map(move |side| (&*failure.text, failure.settings(side)))
        })
    }

    /// A failure in which the last change of a setting makes more of a difference than in this run.
    #[must_use]
    pub fn clearer_failure(&self) -> Option<&FailureScenario> {
        let (before, now) = (self.dial_settings_before()?, self.dial_settings());
        let clearer = self.comparison(before)?.clearer_failure(&self.change()?.comparison)?;
        // If the change is that of a step, the step's failure shows it with a single cause.
        let is_step = |failure: &&FailureScenario| {
            self.choices.cluster.is_none()
                && Step::showing(failure, &now).is_some()
                && failure.plays_alike(&before, &baseline(&now))
        };
        Failure::OF_STEPS
            .iter()
            .filter_map(|failure| self.failure_named(failure.name))
            .find(is_step)
            .or(Some(clearer))
    }

    /// Opens a failure shortly before its first fault.
    pub(super) fn open_failure(&mut self, name: &str, settings: Settings) {
        self.open_failure_beside(name, settings, None);
    }

    /// The same with a second run under other settings.
    pub(super) fn open_failure_beside(
        &mut self,
        name: &str,
        settings: Settings,
        before: Option<Settings>,
    ) {
        let Some(failure) = self.failure_named(name) else { return };
        let text = failure.scenario.is_own_cluster().then(|| Rc::clone(&failure.text));
        let slug = if text.is_some() { OWN_TEXT } else { name }.to_owned();
        let (settings, before) =
            (failure.settings(&settings), before.map(|it| failure.settings(&it)));
        self.show_on_same_cluster(&Link { slug, text, settings, before, ..Link::default() });
        self.is_playing |= name != HEALTHY;
        self.show_change();
    }

    /// The controls move to the reference, so the settings that they had become the reference.
    pub(super) fn open_reference_failure(&mut self, name: &str) {
        let (own, reference) = (self.dial_settings(), self.reference());
        self.open_failure(name, reference);
        let healthy = &self.derived.failures[0];
        let is_usual = healthy.settings(&own) == healthy.settings(&baseline(&reference));
        self.pinned = (!is_usual).then_some(own);
    }

    pub(super) fn open_clearer_failure(&mut self, name: &str) {
        self.open_failure_beside(name, self.dial_settings(), self.dial_settings_before());
    }
}
