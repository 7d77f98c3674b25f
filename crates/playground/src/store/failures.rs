//! The playground's failures: opening one, and comparing all of them in two setups.

use std::rc::Rc;

use highwater_assessment::assessment::Assessment;
use highwater_scenario::Settings;
use highwater_scenario::failures::{Failure, HEALTHY};
use highwater_scenario::link::{Link, OWN_TEXT};
use highwater_scenario::model::Scenario;
use highwater_trials::comparison::{Column, FailureResults, FailureScenario, baseline};

use super::Store;
use crate::steps::Step;

/// A cluster and its settings, which stay as they are while the user changes the present ones.
#[derive(Clone)]
pub(super) struct Pinned {
    /// `None` for the cluster of the failures' own files.
    cluster: Option<Rc<Scenario>>,
    /// Every failure on that cluster.
    pub(super) failures: Rc<[FailureScenario]>,
    settings: Settings,
}

impl Pinned {
    fn column(&self) -> Column<'_> {
        Column::new(&self.failures[..=Failure::COMPARED.len()], self.settings)
    }
}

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

    /// The column of the table that has the present cluster and settings.
    #[must_use]
    pub fn own_column(&self) -> Column<'_> {
        Column::new(self.compared_failures(), self.dial_settings())
    }

    /// The column that the table compares with: the pinned one, or else the usual settings on the present cluster.
    #[must_use]
    pub fn reference(&self) -> Column<'_> {
        self.pinned.as_ref().map_or_else(|| self.usual_column(), Pinned::column)
    }

    fn usual_column(&self) -> Column<'_> {
        self.own_column().with(baseline(&self.dial_settings()))
    }

    #[must_use]
    pub fn is_pinned(&self) -> bool {
        self.pinned.is_some()
    }

    pub(super) fn toggle_pin(&mut self) {
        self.pinned = self.pinned.is_none().then(|| self.present_setup());
    }

    fn present_setup(&self) -> Pinned {
        Pinned {
            cluster: self.choices.cluster.clone(),
            failures: Rc::clone(&self.derived.failures),
            settings: self.dial_settings(),
        }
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

    /// The present column beside another, once every run is known.
    #[must_use]
    pub fn comparison<'a>(&'a self, reference: Column<'a>) -> Option<FailureResults<'a>> {
        let result = |failure: &FailureScenario, it: &Settings| self.failure_cell(failure, it);
        FailureResults::new(self.own_column(), reference, result)
    }

    /// A failure in which the last change of a setting makes more of a difference than in this run.
    #[must_use]
    pub fn clearer_failure(&self) -> Option<&FailureScenario> {
        let (before, now) = (self.dial_settings_before()?, self.dial_settings());
        let table = self.comparison(self.own_column().with(before))?;
        let clearer = table.clearer_failure(&self.change()?.comparison)?;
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
        self.open_failure_in(name, &Pinned { settings, ..self.present_setup() }, before);
    }

    fn open_failure_in(&mut self, name: &str, setup: &Pinned, before: Option<Settings>) {
        let Some(failure) = setup.failures.iter().find(|it| it.name == name) else { return };
        let text = failure.scenario.is_own_cluster().then(|| Rc::clone(&failure.text));
        let slug = if text.is_some() { OWN_TEXT } else { name }.to_owned();
        let (settings, before) =
            (failure.settings(&setup.settings), before.map(|it| failure.settings(&it)));
        let link = Link { slug, text, settings, before, ..Link::default() };
        self.show_on_cluster(&link, setup.cluster.clone());
        self.is_playing |= name != HEALTHY;
        self.show_change();
    }

    /// The controls move to the reference, so the setup that they had becomes the reference.
    pub(super) fn open_reference_failure(&mut self, name: &str) {
        let (own, settings) = (self.present_setup(), self.reference().settings);
        let pinned = self.pinned.replace(own.clone());
        self.open_failure_in(name, &pinned.unwrap_or(Pinned { settings, ..own.clone() }), None);
        self.pinned = (!own.column().plays_like(self.usual_column())).then_some(own);
    }

    pub(super) fn open_clearer_failure(&mut self, name: &str) {
        self.open_failure_beside(name, self.dial_settings(), self.dial_settings_before());
    }
}
