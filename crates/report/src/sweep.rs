//! The outcome of one scenario at every position of the three main settings.

use std::rc::Rc;

use highwater_engine::start::ConfigError;
use highwater_scenario::sweep::Position;
use highwater_scenario::{Overrides, RunOutcome, Scenario};
use serde::Serialize;

use crate::{json, play, summarize};

/// The structure of `sweep --json`. Field names are a public interface.
#[derive(Serialize)]
pub struct SweepReport<'a> {
    scenario: &'a str,
    generation: &'static str,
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
    deviations: Vec<json::outcome::DeviationEntry>,
}

/// Runs a scenario at every position, with the other settings taken from `base`.
///
/// # Errors
/// As [`play`].
pub fn sweep<'a>(
    scenario: &'a Rc<Scenario>,
    base: &Overrides,
) -> Result<SweepReport<'a>, ConfigError> {
    let mut positions = Vec::new();
    for at in Position::all() {
        let settings = at.settings(scenario, base);
        let run = summarize(scenario, settings)?;
        // A deviation is described by the state at its position, which only a timeline has.
        let deviations = if run.has_deviations {
            json::outcome::deviations(&play(scenario, settings)?)
        } else {
            Vec::new()
        };
        let script = json::script(&run.script_end, scenario);
        positions.push(SweepRow { at, script, outcome: run.outcome, deviations });
    }
    let generation = base.generation.unwrap_or(scenario.generation).name();
    Ok(SweepReport { scenario: &scenario.slug, generation, positions })
}
