//! Plays a scenario, either to be watched or only for its outcome. Both use the same script runner.

use std::rc::Rc;

use highwater_engine::start::ConfigError;

use super::Timeline;
use crate::availability::Availability;
use crate::branches::{BranchId, Branches};
use crate::deviation::DeviationKind;
use crate::fit::Fit;
use crate::generations::Generations;
use crate::model::Scenario;
use crate::outcome::{LostLogs, RunOutcome, timed_out};
use crate::recording::{Keep, Recording};
use crate::run::{self, ScriptEnd};
use crate::settings::Settings;

impl Timeline {
    /// Plays a scenario to the end of its script, and on until the cluster is quiet. Under settings that the
    /// text was not written for, it goes on past lines that can't be done: see [`Timeline::deviations`].
    ///
    /// # Errors
    /// A [`ConfigError`] for a scenario that was put together by hand and does not fit; one that
    /// was read from text always does.
    pub fn run(scenario: Rc<Scenario>, settings: Settings) -> Result<Timeline, ConfigError> {
        Timeline::play_fitted(scenario, settings, Keep::Frames)
    }

    /// As [`Timeline::run`], but keeps only the last state and the outcome.
    ///
    /// # Errors
    /// As [`Timeline::run`].
    #[doc(hidden)]
    pub fn run_to_end(scenario: Rc<Scenario>, settings: Settings) -> Result<Timeline, ConfigError> {
        Timeline::play_fitted(scenario, settings, Keep::Outcome)
    }

    /// Plays a scenario as if these were its own settings: a line that can't be done ends the script.
    ///
    /// # Errors
    /// As [`Timeline::run`].
    pub fn run_strict(scenario: Rc<Scenario>, settings: Settings) -> Result<Timeline, ConfigError> {
        Timeline::play_as(scenario, settings, Fit::Authored, Keep::Frames)
    }

    /// What the selected branch came to.
    #[doc(hidden)]
    #[must_use]
    pub fn summary(&self) -> Summary {
        Summary {
            outcome: self.outcome(),
            script_end: self.script_end().clone(),
            has_deviations: self.deviations().next().is_some(),
            is_partial: self
                .deviations()
                .any(|it| !matches!(it.kind, DeviationKind::Overridden(_)))
                || self.skipped_user_actions().next().is_some(),
            is_live: self.last_clusters().active().has_traffic(),
            timed_out: timed_out(self.source()) + self.pair().map_or(0, |it| timed_out(it.target)),
            lost_logs: if self.is_live() && !self.pair().is_some_and(|it| it.has_failed_over()) {
                LostLogs::of(self.source())
            } else {
                LostLogs::None
            },
            spares_replicas: self.spares_replicas(),
            ends_stopped: Availability::of(self.last_clusters().active(), self.acks())
                != Availability::Writable
                || self.ends_overloaded(),
        }
    }

    fn play_fitted(
        scenario: Rc<Scenario>,
        settings: Settings,
        keep: Keep,
    ) -> Result<Timeline, ConfigError> {
        let fit = scenario.fit(&settings);
        let run = Timeline::play_as(Rc::clone(&scenario), settings, fit, keep)?;
        if run.fit() == Fit::OtherGeneration && !run.tells_the_same_story()? {
            return Timeline::play_as(scenario, settings, Fit::Changed, keep);
        }
        Ok(run)
    }

    /// Whether the captions can be trusted under another Kafka version: the script held, and either its author
    /// has told versions apart or the records fare as under its own.
    fn tells_the_same_story(&self) -> Result<bool, ConfigError> {
        let tells_apart =
            self.scenario.script.iter().any(|line| line.generations != Generations::ALL);
        if tells_apart || !self.played.is_as_expected() {
            return Ok(self.played.is_as_expected());
        }
        let own = self.settings.without_version();
        let own = Timeline::play_as(Rc::clone(&self.scenario), own, Fit::Authored, Keep::Outcome)?;
        Ok(RunOutcome::of_records(own.last()) == RunOutcome::of_records(self.last())
            && own.pair().map(|it| it.counts()) == self.pair().map(|it| it.counts()))
    }

    fn play_as(
        scenario: Rc<Scenario>,
        settings: Settings,
        fit: Fit,
        keep: Keep,
    ) -> Result<Timeline, ConfigError> {
        let start = settings.start_clusters(&scenario)?;
        let mut recording = Recording::new(start, keep);
        let played = run::play(&scenario, &settings, fit, &mut recording);
        recording.settle(usize::MAX);
        let end = recording.len();
        Ok(Timeline {
            scenario,
            settings,
            released: Default::default(),
            played,
            original: recording,
            other: None,
            branches: Branches::new(end),
            selected: BranchId(0),
            deeds: Vec::new(),
            undone: Vec::new(),
            shown: None,
        })
    }
}

/// The result of a run that nobody watches. Playing for it keeps no frames, events or earlier states.
#[doc(hidden)]
#[derive(Clone, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Summary {
    /// The outcome.
    pub outcome: RunOutcome,
    /// How the script ended.
    pub script_end: ScriptEnd,
    /// Whether any line went differently.
    pub has_deviations: bool,
    /// Whether a step or a user's action did not apply, which makes it a different failure.
    pub is_partial: bool,
    /// Whether writes are stopped at the end.
    pub ends_stopped: bool,
    /// Whether traffic is still running at the end.
    pub is_live: bool,
    /// Whether the script has faults, and all are on brokers without a replica.
    pub spares_replicas: bool,
    /// The records that failed and may have been written.
    pub timed_out: u32,
    /// Whether whole logs were lost, in a run with traffic. A script without it writes too few records to say so.
    pub lost_logs: LostLogs,
}

impl Summary {
    /// The summary of [`Timeline::run`].
    ///
    /// # Errors
    /// As [`Timeline::run`].
    pub fn play(scenario: &Rc<Scenario>, settings: Settings) -> Result<Summary, ConfigError> {
        Ok(Timeline::run_to_end(Rc::clone(scenario), settings)?.summary())
    }

    /// The summary of [`Timeline::run_strict`].
    ///
    /// # Errors
    /// As [`Timeline::run`].
    pub fn play_strict(
        scenario: &Rc<Scenario>,
        settings: Settings,
    ) -> Result<Summary, ConfigError> {
        let run = Timeline::play_as(Rc::clone(scenario), settings, Fit::Authored, Keep::Outcome)?;
        Ok(run.summary())
    }
}
