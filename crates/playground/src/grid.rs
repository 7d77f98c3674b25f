//! One history under many settings.

use std::rc::Rc;

use highwater_answers::outcome::reservation;
use highwater_engine::start::ConfigError;
use highwater_protocol::Generation;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;
use highwater_scenario::sweep::Position;
use highwater_scenario::timeline::Summary;
use highwater_scenario::{Overrides, RunOutcome, Scenario, Timeline, parse};
use serde::{Deserialize, Serialize};

/// The result of one run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize, Deserialize)]
#[non_exhaustive]
pub struct Cell {
    /// What `highwater sweep` reports.
    pub outcome: RunOutcome,
    /// Whether a step or a user's action did not apply, which makes it a different failure.
    pub is_partial: bool,
    /// Whether writes are stopped at the end.
    pub ends_stopped: bool,
}

impl Cell {
    /// The result of a run of this text.
    #[must_use]
    pub fn of(text: &str, run: &Timeline) -> Cell {
        Cell::of_summary(&run.summary(text))
    }

    /// Plays a scenario for its result alone. `text` is as for [`Summary::play`].
    ///
    /// # Errors
    /// If the scenario and settings describe no valid cluster.
    #[doc(hidden)]
    pub fn play(
        scenario: &Rc<Scenario>,
        text: &str,
        settings: Overrides,
    ) -> Result<Cell, ConfigError> {
        Ok(Cell::of_summary(&Summary::play(scenario, text, settings)?))
    }

    fn of_summary(summary: &Summary) -> Cell {
        let Summary { outcome, is_partial, ends_stopped, .. } = *summary;
        Cell { outcome, is_partial, ends_stopped }
    }

    /// Whether records or offset commits were lost or left unprocessed, or replicas diverged.
    #[must_use]
    pub fn is_harmed(&self) -> bool {
        let RunOutcome { lost, lost_commits, unprocessed, diverged, .. } = self.outcome;
        lost + lost_commits + unprocessed > 0 || diverged
    }

    /// Whether the run shows that the whole failure loses nothing.
    #[must_use]
    pub fn is_clear(&self) -> bool {
        !self.is_harmed() && !self.is_partial && reservation(&self.outcome).is_none()
    }
}

/// Where the three main controls stand.
#[must_use]
pub fn position(scenario: &Scenario, settings: &Overrides) -> Position {
    let settings = scenario.settings(&settings.in_force(scenario));
    Position {
        rf: settings.replication_factor.unwrap_or(1),
        min_isr: settings.min_insync_replicas.unwrap_or(1),
        unclean: settings.unclean == Some(UncleanElection::Enabled),
    }
}

/// The settings that the grid and its advice need, the visible ones first.
#[must_use]
pub fn candidates(scenario: &Scenario, current: &Overrides) -> Vec<Overrides> {
    let unclean = position(scenario, current).unclean;
    let mut positions: Vec<Position> = Position::all().collect();
    positions.sort_by_key(|position| position.unclean != unclean);
    let others = [
        *current,
        Overrides { acks: Some(Acks::All), ..*current },
        Overrides { generation: Some(Generation::Elr), ..*current },
    ];
    positions
        .into_iter()
        .map(|position| position.settings(scenario, current))
        .chain(others)
        .collect()
}

/// A request to the grid's worker.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Request {
    /// The history.
    pub text: String,
    /// The settings of each run, as in a link.
    pub settings: Vec<String>,
}

impl Request {
    /// Plays the runs.
    ///
    /// # Errors
    /// What is wrong with the text or the settings.
    pub fn run(&self) -> Result<Vec<Cell>, String> {
        let scenario = parse(&self.text)
            .map_err(|errors| errors.first().map(ToString::to_string).unwrap_or_default())?;
        let scenario = Rc::new(scenario);
        let play = |settings: &String| {
            Overrides::read(settings)
                .ok()
                .and_then(|it| Cell::play(&scenario, &self.text, it).ok())
                .ok_or_else(|| format!("invalid settings `{settings}`"))
        };
        self.settings.iter().map(play).collect()
    }
}
