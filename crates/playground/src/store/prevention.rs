//! Asking what would have prevented the harm of a single run. The worker replays the remedies.

use crate::recommendation::{Remedy, remedies};
use highwater_assessment::assessment::ResultLine;
use highwater_assessment::changed::differing_settings;
use highwater_scenario::Settings;
use highwater_scenario::link::View;

use super::Store;
use crate::recommendation::{Prevention, harm_to_prevent};
use crate::steps::Step;

impl Store {
    /// Whether the result offers the question. The steps' failures lead to their steps instead, and a finding's script
    /// fits only its own settings.
    pub(super) fn can_ask_for_prevention(&self) -> bool {
        let is_of_step = Step::ALL.iter().any(|step| Some(step.failure()) == self.derived.failure);
        self.before_run().is_none()
            && harm_to_prevent(&self.derived.assessment).is_some()
            && !self.derived.assessment.loses_metadata()
            && !is_of_step
            && !self.choices.is_finding
            && !self.cells.has_failed
    }

    /// The answer, once the user has asked.
    #[must_use]
    pub fn prevention(&self) -> Option<Prevention> {
        let remedies = self.remedies()?;
        let result = |settings: &Settings| self.grid_cell(settings);
        Some(Prevention::choose(&self.choices.settings, &remedies, result))
    }

    /// The answer in words, which stand below the result.
    #[must_use]
    pub fn remedy_lines(&self) -> Option<[ResultLine; 2]> {
        let (prevention, cause) = (self.prevention()?, &self.result()?.cause);
        Some(prevention.lines(&self.runs.now, &self.choices.settings, cause, self.lang))
    }

    /// The runs that the answer needs.
    pub(super) fn prevention_runs(&self) -> Vec<(&str, Settings)> {
        let Some(remedies) = self.remedies() else { return Vec::new() };
        let settings = remedies.iter().map(|remedy| remedy.settings).chain([self.choices.settings]);
        settings.map(|settings| (&*self.derived.grid.text, settings)).collect()
    }

    fn remedies(&self) -> Option<Vec<Remedy>> {
        if self.view != View::Remedy || !self.can_ask_for_prevention() {
            return None;
        }
        Some(remedies(&self.runs.now, &self.choices.settings, &self.result()?.cause))
    }

    /// The name of what some settings change.
    pub(super) fn name_of_change(&self, settings: &Settings) -> String {
        differing_settings(&self.choices.scenario, &self.choices.settings, settings, self.lang)
    }
}
