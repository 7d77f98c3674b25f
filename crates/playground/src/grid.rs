//! One history under many settings.

use std::rc::Rc;

use highwater_answers::outcome::reservation;
use highwater_engine::capacity::Amount;
use highwater_engine::start::ConfigError;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;
use highwater_protocol::{Generation, KafkaVersion};
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::outcome::LostLogs;
use highwater_scenario::sweep::Position;
use highwater_scenario::timeline::Summary;
use highwater_scenario::{RunOutcome, Timeline};
use serde::{Deserialize, Serialize};

#[expect(deprecated, reason = "released at this path")]
pub use crate::compat::{candidates, position};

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
    /// Whether traffic is still running at the end.
    #[serde(skip_serializing_if = "std::ops::Not::not", default)]
    pub(crate) is_live: bool,
    /// Whether only brokers without a replica have failed.
    #[serde(skip_serializing_if = "std::ops::Not::not", default)]
    pub(crate) spares_replicas: bool,
    /// The records that failed and may have been written.
    #[serde(skip_serializing_if = "is_default", default)]
    pub(crate) timed_out: u32,
    #[serde(skip_serializing_if = "is_default", default)]
    pub(crate) lost_logs: LostLogs,
}

fn is_default<T: Default + PartialEq>(value: &T) -> bool {
    *value == T::default()
}

impl Cell {
    /// The result of a run.
    #[doc(hidden)]
    #[must_use]
    pub fn of_run(run: &Timeline) -> Cell {
        Cell::of_summary(&run.summary())
    }

    /// Plays a scenario for its result alone.
    ///
    /// # Errors
    /// If the scenario and settings describe no valid cluster.
    #[doc(hidden)]
    pub fn play(scenario: &Rc<Scenario>, settings: Settings) -> Result<Cell, ConfigError> {
        Ok(Cell::of_summary(&Summary::play(scenario, settings)?))
    }

    fn of_summary(summary: &Summary) -> Cell {
        let Summary {
            outcome,
            is_partial,
            ends_stopped,
            is_live,
            spares_replicas,
            timed_out,
            lost_logs,
            ..
        } = *summary;
        Cell {
            outcome: outcome.for_clients(),
            is_partial,
            ends_stopped,
            is_live,
            spares_replicas,
            timed_out,
            lost_logs,
        }
    }

    /// The writes that the producer gave up.
    pub(crate) fn failed(&self) -> u32 {
        self.outcome.rejected + self.timed_out
    }

    /// The same in bytes, where they have sizes.
    pub(crate) fn failed_amount(&self) -> Amount {
        Amount::of(self.failed(), self.outcome.bytes.map_or(0, |it| it.rejected + it.timed_out))
    }

    /// Orders losses by size. Everything is the same size, however many records had been written.
    pub(crate) fn loss_size(&self) -> (LostLogs, Option<Amount>) {
        (self.lost_logs, (self.lost_logs != LostLogs::All).then(|| self.outcome.amounts().lost))
    }

    /// The records that a group has left unprocessed. While traffic runs, a backlog is not among them.
    pub(crate) fn unprocessed(&self) -> u32 {
        if self.is_live { self.outcome.skipped } else { self.outcome.unprocessed }
    }

    /// Whether records were lost, aborted by a timeout or left unprocessed, or replicas diverged. Lost offset commits count too, unless the
    /// run is about its traffic.
    #[must_use]
    pub fn is_harmed(&self) -> bool {
        let RunOutcome { lost, lost_commits, diverged, .. } = self.outcome;
        lost + self.unprocessed() + self.outcome.aborted_by_timeout > 0
            || diverged
            || self.outcome.mirror.is_some_and(|it| it.missing + it.extra > 0 || it.diverged)
            || lost_commits > 0 && !self.is_live
    }

    /// Whether the run shows that the whole failure loses nothing.
    #[must_use]
    pub fn is_clear(&self) -> bool {
        let awaits_mirror =
            self.outcome.mirror.is_some_and(|it| it.failover.is_some() && it.lag > 0);
        !awaits_mirror
            && !self.is_harmed()
            && !self.is_partial
            && reservation(&self.outcome).is_none()
    }
}

/// Where the three main controls stand.
#[must_use]
#[doc(hidden)]
pub fn slider_position(scenario: &Scenario, settings: &Settings) -> Position {
    let settings = scenario.effective_settings(&settings.in_force(scenario));
    Position {
        rf: settings.replication_factor().unwrap_or(1),
        min_isr: settings.min_insync_replicas().unwrap_or(1),
        unclean: settings.unclean() == Some(UncleanElection::Enabled),
    }
}

/// The settings that the grid and its advice need, the visible ones first.
#[must_use]
#[doc(hidden)]
pub fn settings_to_play(scenario: &Scenario, current: &Settings) -> Vec<Settings> {
    let unclean = slider_position(scenario, current).unclean;
    let mut positions: Vec<Position> = Position::all().collect();
    positions.sort_by_key(|position| position.unclean != unclean);
    let newest = match current.kafka(scenario).release() {
        Some(_) => current.with_kafka(KafkaVersion::latest()).with_shortest_kafka(scenario),
        None => current.with_generation(Some(Generation::Elr)),
    };
    let all = current.with_acks(Some(Acks::All));
    // Neither helps alone against a leader that acknowledges by itself.
    let here = slider_position(scenario, current);
    let all_of_two =
        Position { min_isr: here.min_isr.max(2).min(here.rf), ..here }.apply(scenario, &all);
    let others = [*current, all, all_of_two, newest];
    positions.into_iter().map(|position| position.apply(scenario, current)).chain(others).collect()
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
        let scenario = Scenario::parse(&self.text)
            .map_err(|errors| errors.first().map(ToString::to_string).unwrap_or_default())?;
        let scenario = Rc::new(scenario);
        let play = |settings: &String| {
            Settings::read(settings)
                .ok()
                .and_then(|it| Cell::play(&scenario, it).ok())
                .ok_or_else(|| format!("invalid settings `{settings}`"))
        };
        self.settings.iter().map(play).collect()
    }
}
