//! Plays a scenario, either to be watched or only for its outcome. Both use the same script runner.

use std::rc::Rc;

use highwater_engine::start::ConfigError;
use highwater_protocol::lag::Millis;

use super::Timeline;
use super::pending::at_once;
use crate::branches::{BranchId, Branches};
use crate::budget::Exhaustion;
use crate::fit::Fit;
use crate::generations::Generations;
use crate::long_run::can_be_shorter;
use crate::model::Scenario;
use crate::outcome::RunOutcome;
use crate::recording::{Keep, Recording};
use crate::run;
use crate::settings::Settings;

impl Timeline {
    /// Plays a scenario to the end of its script, and on until the cluster is quiet. Under settings that the
    /// text was not written for, it goes on past lines that can't be done: see [`Timeline::deviations`].
    ///
    /// # Errors
    /// A [`ConfigError`] for a scenario that was put together by hand and does not fit; one that
    /// was read from text always does.
    pub fn run(scenario: Rc<Scenario>, settings: Settings) -> Result<Timeline, ConfigError> {
        at_once(Timeline::play_fitted(scenario, settings, Keep::Frames))
    }

    /// As [`Timeline::run`], but keeps only the last state and the outcome. Its digests differ.
    ///
    /// # Errors
    /// As [`Timeline::run`].
    #[doc(hidden)]
    pub fn run_to_end(scenario: Rc<Scenario>, settings: Settings) -> Result<Timeline, ConfigError> {
        at_once(Timeline::play_fitted(scenario, settings, Keep::Outcome))
    }

    /// Plays a scenario as if these were its own settings: a line that can't be done ends the script.
    ///
    /// # Errors
    /// As [`Timeline::run`].
    pub fn run_strict(scenario: Rc<Scenario>, settings: Settings) -> Result<Timeline, ConfigError> {
        at_once(Timeline::play_as(scenario, settings, Fit::Authored, Keep::Frames))
    }

    /// As [`Timeline::run_strict`], but keeps only the last state and the outcome.
    ///
    /// # Errors
    /// As [`Timeline::run`].
    #[doc(hidden)]
    pub fn run_strict_to_end(
        scenario: Rc<Scenario>,
        settings: Settings,
    ) -> Result<Timeline, ConfigError> {
        at_once(Timeline::play_as(scenario, settings, Fit::Authored, Keep::Outcome))
    }

    /// The part of [`crate::budget::WORK_MAX`] that the script has used.
    #[doc(hidden)]
    #[must_use]
    pub fn work(&self) -> u32 {
        self.original.work
    }

    /// Whether another `fast.forward` can give the selected branch other positions.
    pub(crate) fn depends_on_skipping(&self) -> bool {
        self.last_clusters().has_sizes() || self.last().node_time() < self.last().now()
    }

    /// The end of each skip after which a copy or a log recovery was still in progress.
    #[doc(hidden)]
    #[must_use]
    pub fn skips_in_rebuilds(&self) -> &[Millis] {
        &self.recording().skips_in_rebuilds
    }

    /// The limit that has ended the selected branch, and what used it.
    #[doc(hidden)]
    #[must_use]
    pub fn exhaustion(&self) -> Option<Exhaustion> {
        self.recording().is_full().then(|| Exhaustion::of(self.last_clusters()))
    }

    pub(super) async fn play_fitted(
        scenario: Rc<Scenario>,
        settings: Settings,
        keep: Keep,
    ) -> Result<Timeline, ConfigError> {
        let fit = scenario.fit(&settings);
        let run = Timeline::play_as(Rc::clone(&scenario), settings, fit, keep).await?;
        if run.fit() == Fit::OtherGeneration && !run.tells_the_same_story()? {
            return Timeline::play_as(scenario, settings, Fit::Changed, keep).await;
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
        let own = Timeline::run_strict_to_end(Rc::clone(&self.scenario), own)?;
        Ok(RunOutcome::of_records(own.last()) == RunOutcome::of_records(self.last())
            && own.pair().map(|it| it.counts()) == self.pair().map(|it| it.counts()))
    }

    async fn play_as(
        scenario: Rc<Scenario>,
        settings: Settings,
        fit: Fit,
        keep: Keep,
    ) -> Result<Timeline, ConfigError> {
        let attempt = async |scenario: &Scenario| {
            let mut recording = Recording::new(settings.start_clusters(scenario)?, keep);
            let played = run::play(scenario, &settings, fit, &mut recording).await;
            Ok((recording, played))
        };
        let (mut recording, mut played) = attempt(&scenario).await?;
        if can_be_shorter(&recording, &played.end) {
            (recording, played) = attempt(&scenario.as_long_run()).await?;
        }
        let script_duration = recording.head().now();
        // An overloaded cluster never becomes quiet.
        if !(played.ends_with_wait() && recording.head().active().lacks_capacity()) {
            recording.settle(None);
        }
        recording.write_due_records();
        let end = recording.len();
        Ok(Timeline {
            scenario,
            settings,
            played,
            script_duration,
            original: recording,
            other: None,
            branches: Branches::new(end),
            selected: BranchId(0),
            actions: Vec::new(),
            undone: Vec::new(),
            shown: None,
        })
    }
}
