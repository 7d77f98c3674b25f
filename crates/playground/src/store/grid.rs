//! The history of the run, and its results under other settings.

use std::rc::Rc;

use highwater_assessment::assessment::Assessment;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_trials::comparison::FailureScenario;
use highwater_trials::grid::settings_to_play;

use super::{Choices, Source, Store};

/// The failure that the grid shows until something has happened.
pub(super) const EXAMPLE: &str = "first-two-disks-die";

/// The history that the grid shows.
#[derive(Default)]
pub struct Grid {
    pub(super) text: Rc<str>,
    /// The history; `None` if the run cannot be written as one.
    pub scenario: Option<Rc<Scenario>>,
    /// The example that stands in for the run in the picture, if any.
    pub example: Option<FailureScenario>,
}

impl Grid {
    /// The grid of a history or an example. It keeps the scenario of this one if their texts are equal.
    pub(super) fn showing(
        &self,
        history: Option<Rc<str>>,
        example: Option<FailureScenario>,
    ) -> Grid {
        let text = example
            .as_ref()
            .map(|failure| Rc::clone(&failure.text))
            .or(history)
            .unwrap_or_default();
        let scenario = if text == self.text {
            self.scenario.clone()
        } else {
            Scenario::parse(&text).ok().map(Rc::new)
        };
        Grid { text, scenario, example }
    }
}

impl Store {
    /// The result of the grid's history under these settings, once it is known.
    #[must_use]
    pub fn grid_cell(&self, settings: &Settings) -> Option<Assessment> {
        self.cells.cell(&self.derived.grid.text, settings)
    }

    /// The runs of the grid and its advice.
    pub(super) fn grid_runs(&self) -> Vec<(&str, Settings)> {
        let settings = self
            .derived
            .grid
            .scenario
            .iter()
            .flat_map(|it| settings_to_play(it, &self.choices.settings));
        settings.map(|settings| (&*self.derived.grid.text, settings)).collect()
    }

    /// The choices with the user's actions as part of the script, which can then be played under other settings.
    /// `None` if the actions can't be written as text.
    pub(super) fn with_actions_in_script(&self) -> Option<Choices> {
        let (history, scenario) =
            self.derived.history.clone().zip(self.derived.grid.scenario.clone())?;
        let choices = self.choices.without_actions();
        Some(if history == choices.text {
            choices
        } else {
            let before = choices.before_following(&scenario);
            Choices { source: Source::OwnText, text: history, scenario, before, ..choices }
        })
    }

    pub(super) fn play_from_first_fault(&mut self) {
        match self.runs.milestones().first() {
            Some(first) => self.go_to_time(first.at.saturating_sub(400)),
            None => self.go_to(0),
        }
        self.play();
    }
}
