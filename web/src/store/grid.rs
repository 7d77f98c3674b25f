//! The history of the run, and its results under other settings.

use std::rc::Rc;

use highwater_phrase::playground::Text;
use highwater_playground::comparison::FailureScenario;
use highwater_playground::grid::{Cell, settings_to_play};
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::settings::Setting;
use highwater_scenario::{Completion, failures, history};

use super::{Notice, Source, Store};

/// The failure that the grid shows until something has happened.
const EXAMPLE: &str = "first-two-disks-die";

/// The history that the grid shows.
#[derive(Default)]
pub struct Grid {
    text: Rc<str>,
    /// The history; `None` if the run cannot be written as one.
    pub scenario: Option<Rc<Scenario>>,
    /// The example that stands in for the run in the picture, if any.
    pub example: Option<FailureScenario>,
}

impl Store {
    pub(super) fn update_history(&mut self) {
        self.history = history::write(&self.text, &self.timeline).map(Rc::from);
        self.skipped = self.timeline.skipped_user_actions().collect();
        if !self.skipped.is_empty() && self.outcome.completion == Completion::Complete {
            self.outcome.completion = Completion::Deviated;
        }
        self.failure = self.find_failure();
        let is_healthy = self.failure == Some(failures::HEALTHY);
        let example =
            self.failure_named(EXAMPLE).filter(|_| is_healthy || self.is_finding()).cloned();
        let text = example.as_ref().map(|it| Rc::clone(&it.text)).or(self.history.clone());
        let text = text.unwrap_or_default();
        if self.grid.text != text {
            self.grid =
                Grid { scenario: Scenario::parse(&text).ok().map(Rc::new), text, example: None };
        }
        self.grid.example = example;
        let texts = self.failures.iter().map(|it| &it.text).chain([&self.grid.text]);
        self.runs.keep_only(texts.cloned());
    }

    /// The result of the grid's history under these settings, once it is known.
    #[must_use]
    pub fn grid_cell(&self, settings: &Settings) -> Option<Cell> {
        self.runs.cell(&self.grid.text, settings)
    }

    /// The runs of the grid and its advice.
    pub(super) fn grid_runs(&self) -> Vec<(&str, Settings)> {
        let settings =
            self.grid.scenario.iter().flat_map(|it| settings_to_play(it, &self.overrides));
        settings.map(|settings| (&*self.grid.text, settings)).collect()
    }

    /// Makes the user's actions part of the script, before it is replayed under other settings.
    pub(super) fn adopt_history(&mut self) {
        let (Some(history), Some(scenario)) = (&self.history, &self.grid.scenario) else {
            self.notice = Some(Notice::Text(Text::NoHistory));
            return;
        };
        if *history == self.text {
            return;
        }
        (self.text, self.scenario) = (Rc::clone(history), Rc::clone(scenario));
        self.source = Source::OwnText;
    }

    /// Plays the grid's history under these settings, from just before its first fault.
    pub(super) fn watch(&mut self, settings: Settings) {
        if self.grid.example.is_some() {
            return self.open_failure(EXAMPLE, settings);
        }
        self.last_set = None;
        self.rerun(settings, Setting::Acks);
        self.last_set = None;
        self.play_from_first_fault();
    }

    pub(super) fn play_from_first_fault(&mut self) {
        match self.live.milestones.first() {
            Some(first) => self.go_to_time(first.at.saturating_sub(400)),
            None => self.go_to(0),
        }
        self.play();
    }
}
