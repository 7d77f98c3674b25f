//! Released items that the product no longer uses. They are re-exported at their old paths.
#![expect(deprecated, reason = "adapters for released callers")]

use highwater_engine::{Cluster, Command};
use highwater_phrase::Lang;
use highwater_scenario::sweep::Position;
use highwater_scenario::{Overrides, Scenario, Timeline, history};

use crate::actions::client_commands;
use crate::advice::recommend;
use crate::grid::{Cell, settings_to_play, slider_position};
use crate::milestones::Milestone;
use crate::playback::{Motion, Pace, Playback};

impl Cell {
    /// The result of a run of this text.
    #[deprecated(note = "finds the user's actions by a comment")]
    #[must_use]
    pub fn of(text: &str, run: &Timeline) -> Cell {
        let cell = Cell::of_run(run);
        Cell { is_partial: cell.is_partial || !history::skipped(text, run).is_empty(), ..cell }
    }
}

/// Where the three main controls stand.
#[must_use]
#[deprecated(note = "takes the released `Overrides` or `Scenario`, which can't grow")]
pub fn position(scenario: &Scenario, settings: &Overrides) -> Position {
    slider_position(&scenario.into(), &(*settings).into())
}

/// The settings that the grid and its advice need, the visible ones first.
#[must_use]
#[deprecated(note = "takes the released `Overrides` or `Scenario`, which can't grow")]
pub fn candidates(scenario: &Scenario, current: &Overrides) -> Vec<Overrides> {
    settings_to_play(&scenario.into(), &(*current).into())
        .into_iter()
        .map(Overrides::from)
        .collect()
}

/// The sentence below the grid.
#[deprecated(note = "has the released `Overrides`, which can't grow")]
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Advice {
    /// The better settings, and their name, with which the sentence begins.
    pub change: Option<(Overrides, String)>,
    /// The rest of the sentence.
    pub text: String,
}

/// Compares the runs of all `candidates`; `None` while `result` lacks one.
#[deprecated(note = "takes the released `Overrides` or `Scenario`, which can't grow")]
pub fn advise(
    scenario: &Scenario,
    current: &Overrides,
    result: impl Fn(&Overrides) -> Option<Cell>,
    lang: Lang,
) -> Option<Advice> {
    let found = recommend(&scenario.into(), &(*current).into(), |it| result(&(*it).into()), lang)?;
    Some(Advice {
        change: found.change.map(|(settings, name)| (settings.into(), name)),
        text: found.text,
    })
}

impl Playback {
    /// Lets page time pass in a live run.
    #[deprecated(note = "plays only live runs")]
    pub fn advance(&mut self, run: &Timeline, milestones: &[Milestone], page_ms: u64) {
        let (position, pace) = (run.position_at(self.now()), Pace::Milestones(milestones));
        self.play(run, position, pace, Motion::Full, page_ms * 1_000);
    }
}

/// The commands for consumers and controllers that the cluster accepts now, with their labels.
#[must_use]
#[deprecated(note = "lists only a part of the playground's actions")]
pub fn available(cluster: &Cluster, lang: Lang) -> Vec<(String, Command)> {
    client_commands(cluster, lang)
}
