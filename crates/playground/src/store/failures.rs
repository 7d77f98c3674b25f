//! The playground's failures: opening one, and comparing all of them in two setups.

use highwater_scenario::model::Scenario;
use std::rc::Rc;

use highwater_assessment::assessment::Assessment;
use highwater_messages::{Lang, tradeoffs as words};
use highwater_scenario::failures::{Failure, HEALTHY};
use highwater_scenario::link::{Link, OWN_TEXT};
use highwater_scenario::{Settings, Setup, Text, block};
use highwater_storyboard::moments::script::has_authored_moments;
use highwater_trials::comparison::{Column, FailureId, FailureResults, FailureScenario, baseline};
use highwater_trials::table::{NAMES, Table};

use super::choices::own_cluster;
use super::{Store, Which};
use crate::steps::Step;

/// A setup that stays as it is while the user changes the present one.
#[derive(Clone)]
pub(super) struct Pinned {
    /// The rows of the table on its cluster.
    pub(super) failures: Rc<[FailureScenario]>,
    settings: Settings,
    /// Whether it is the first column. A setup keeps its column when the user goes on to edit the other.
    is_first: bool,
}

impl Pinned {
    pub(super) fn column(&self) -> Column<'_> {
        Column::new(&self.failures, self.settings)
    }
}

impl Store {
    /// The healthy run, then the failures of the table.
    #[must_use]
    pub fn compared_failures(&self) -> &[FailureScenario] {
        &self.derived.table_failures
    }

    /// The failure with this name.
    #[must_use]
    pub fn failure_named(&self, name: &str) -> Option<&FailureScenario> {
        self.derived.failures().find(|it| it.id.name == name && it.id.zone.is_none())
    }

    /// The failure that is shown, if the user has not acted in it.
    #[must_use]
    pub fn shown_failure(&self) -> Option<&FailureScenario> {
        let id = FailureId { name: self.derived.failure?, zone: self.derived.failed_zone.clone() };
        self.derived.failures().find(|failure| failure.id == id)
    }

    /// The run as a text for figures and pictures. A figure of a script with captions has its result only if the text says so.
    #[must_use]
    pub fn shared_text(&self) -> Option<Rc<str>> {
        let (text, run) = (self.titled_text()?, &self.runs.now);
        let lacks_result = self.is_held()
            && self.before_run().is_none()
            && has_authored_moments(run)
            && !run.model().shows_result();
        Some(if lacks_result { block::with_setup_line(&text, "show result").into() } else { text })
    }

    /// A failure on the user's cluster has the failure's title.
    fn titled_text(&self) -> Option<Rc<str>> {
        let is_untitled =
            |it: &&FailureScenario| it.scenario.is_own_cluster() && it.id.name != HEALTHY;
        let Some(failure) = self.shown_failure().filter(is_untitled) else {
            return self.derived.history.clone();
        };
        let [ko, en] = [Lang::Ko, Lang::En].map(|lang| Some(failure.title(lang).into()));
        Some(Scenario::clone(&failure.scenario).with_title(Text { ko, en }).to_string().into())
    }

    /// The column of the table that has the present setup.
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

    /// The index of the table's column that the controls change.
    #[must_use]
    pub fn edited_column(&self) -> usize {
        self.pinned.as_ref().map_or(0, |pinned| pinned.is_first.into())
    }

    /// The name that a run's setup has in the table, if the two runs are those of its columns.
    #[must_use]
    pub fn column_name(&self, which: Which) -> Option<&'static str> {
        let (pinned, before) = (self.pinned.as_ref()?, self.before_setup()?);
        let is_pinned = |it: &FailureScenario| it.setup(&pinned.settings).plays_like(&before);
        let column =
            if which == Which::Now { self.edited_column() } else { 1 - self.edited_column() };
        pinned.failures.iter().any(is_pinned).then_some(NAMES[column])
    }

    /// The table of failures, with the results that are known.
    #[must_use]
    pub fn table(&self) -> Table<'_> {
        let mut columns = vec![self.own_column()];
        if self.is_pinned() || !columns[0].plays_like(self.reference()) {
            columns.insert(1 - self.edited_column(), self.reference());
        }
        let names = match self.is_pinned() {
            true => NAMES.map(str::to_owned),
            false => [words::yours(self.lang), words::usual(self.lang)],
        };
        let result = |failure: &FailureScenario, it: &Settings| self.failure_cell(failure, it);
        Table::new(names.into_iter().zip(columns).collect(), result)
    }

    /// Opens the table of a link that has a pin. Any other link leaves the pin as it is.
    pub(super) fn take_pin(&mut self, link: &Link) {
        if let Some(setup) = &link.pinned {
            let failures = FailureResults::scenarios(setup.cluster.as_deref()).into();
            let is_first = !link.page.edits_first_column;
            self.pinned = Some(Pinned { failures, settings: setup.settings, is_first });
            self.is_table_open = true;
        }
    }

    pub(super) fn toggle_pin(&mut self) {
        self.pinned = self.pinned.is_none().then(|| self.present_setup(true));
        if self.is_pinned() {
            // The next change is then drawn beside the pinned setup, and not beside an earlier one.
            self.forget_before();
            self.is_table_open = true;
        }
    }

    fn present_setup(&self, is_first: bool) -> Pinned {
        let failures = Rc::clone(&self.derived.table_failures);
        Pinned { failures, settings: self.dial_settings(), is_first }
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

    /// Opens a failure on the present cluster, with a second run under other settings if there are any.
    pub(super) fn open_failure(
        &mut self,
        id: &FailureId,
        settings: Settings,
        before: Option<Settings>,
    ) {
        let Some(failure) = self.derived.failures().find(|it| it.id == *id).cloned() else {
            return;
        };
        let (before, cluster) = (before.map(|it| failure.setup(&it)), self.choices.cluster.clone());
        self.show_failure(&failure, settings, before, cluster);
    }

    /// Opens a row of the table in both of its columns.
    pub(super) fn watch_both(&mut self, id: &FailureId) {
        let (own, other) = (self.own_column(), self.reference());
        let Some((failure, before)) = own.failure(id).cloned().zip(other.failure(id)) else {
            return;
        };
        let before = Some(before.setup(&other.settings));
        self.show_failure(&failure, own.settings, before, self.choices.cluster.clone());
    }

    /// Plays a failure from shortly before its first fault. The other failures are then played on `cluster`.
    fn show_failure(
        &mut self,
        failure: &FailureScenario,
        settings: Settings,
        before: Option<Setup>,
        cluster: Option<Rc<Scenario>>,
    ) {
        let text = failure.scenario.is_own_cluster().then(|| Rc::clone(&failure.text));
        let slug = if text.is_some() { OWN_TEXT } else { failure.id.name }.to_owned();
        let before = before.map(|before| before.written_beside(&failure.scenario));
        let link =
            Link { slug, text, settings: failure.settings(&settings), before, ..Link::default() };
        self.show_on_cluster(&link, cluster);
        self.is_playing |= failure.id.name != HEALTHY;
        self.show_change();
    }

    /// The controls move to the reference, so the setup that they had becomes the reference.
    pub(super) fn edit_reference(&mut self, id: &FailureId) {
        let (reference, own) = (self.reference(), self.present_setup(self.edited_column() == 0));
        let Some(failure) = reference.failure(id).cloned() else { return };
        let (settings, cluster) =
            (reference.settings, own_cluster(&reference.failures[0].scenario));
        // The results of both columns are kept while the run is replaced.
        let pinned = self.pinned.replace(own.clone());
        self.show_failure(&failure, settings, None, cluster);
        self.undo_stack.restore_pin_on_undo(pinned);
        self.pinned = Some(own);
    }
}
