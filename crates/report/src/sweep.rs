//! The outcome of one scenario at every position of the three main settings.

use std::rc::Rc;

use highwater_assessment::assessment::{Assessment, SetupSummary};
use highwater_engine::start::ConfigError;
use highwater_scenario::RunOutcome;
use highwater_scenario::model::Scenario;
use highwater_scenario::sweep::Position;
use highwater_scenario::{Settings, Timeline};
use serde::Serialize;

use crate::version::Version;
use crate::{json, run_to_end};

/// The structure of `sweep --json`. Field names are a public interface.
#[derive(Serialize)]
pub struct SweepReport<'a> {
    pub(crate) scenario: &'a str,
    #[serde(flatten)]
    pub(crate) version: Version,
    /// In the order of [`Position::all`].
    pub positions: Vec<SweepRow>,
}

/// One run of a sweep.
#[derive(Serialize)]
pub struct SweepRow {
    /// Its settings.
    #[serde(flatten)]
    pub at: Position,
    script: json::schema::Script,
    /// Its result.
    pub outcome: RunOutcome,
    #[doc(hidden)]
    #[serde(serialize_with = "crate::json::assessment::serialize")]
    pub assessment: Assessment,
    deviations: Vec<json::outcome::DeviationEntry>,
}

/// Runs a scenario at every position, with the other settings taken from `base`.
///
/// # Errors
/// As [`run`](crate::run).
pub fn sweep_positions<'a>(
    scenario: &'a Rc<Scenario>,
    base: &Settings,
) -> Result<SweepReport<'a>, ConfigError> {
    sweep_with_progress(scenario, base, &mut |_, _| {})
}

/// As [`sweep_positions`]. Before each position, `on_progress` gets how many of how many positions are done.
#[doc(hidden)]
pub fn sweep_with_progress<'a>(
    scenario: &'a Rc<Scenario>,
    base: &Settings,
    on_progress: &mut dyn FnMut(usize, usize),
) -> Result<SweepReport<'a>, ConfigError> {
    let mut positions = Vec::new();
    let mut previous: Option<Timeline> = None;
    for at in Position::all() {
        on_progress(positions.len(), Position::all().count());
        let settings = at.apply(scenario, base);
        let run = match previous {
            Some(run) if run.is_same_with_unclean_election(&settings) => run,
            _ => run_to_end(scenario, settings)?,
        };
        // A deviation is described by the state at its position, which needs the frames.
        let deviations = if run.deviations().next().is_some() {
            json::outcome::deviations(&crate::run(scenario, settings)?)
        } else {
            Vec::new()
        };
        let script = json::script(run.script_end(), scenario);
        let outcome = run.outcome();
        let mut assessment = Assessment::with_outcome(&run, outcome);
        assessment.setup = SetupSummary::of(&run, &settings);
        positions.push(SweepRow { at, script, outcome, assessment, deviations });
        previous = Some(run);
    }
    Ok(SweepReport { scenario: scenario.slug(), version: base.kafka(scenario).into(), positions })
}
