//! Runs, checks and sweeps scenarios, and reports the results as JSON.
//!
//! The `highwater` command and the npm package both call this crate, so their results are equal.
#![warn(missing_docs)]

mod check;
#[doc(hidden)]
pub mod comparison;
mod json;
#[doc(hidden)]
pub mod stress;
mod sweep;
mod version;

use std::io;
use std::rc::Rc;

use highwater_engine::start::ConfigError;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Fit, Timeline};

pub use check::{applicable_failures, early_end, failures};
pub use json::pretty;
#[doc(hidden)]
pub use json::storyboard::compare_json;
#[doc(hidden)]
pub use sweep::sweep_with_progress;
pub use sweep::{SweepReport, SweepRow, sweep_positions};

/// Runs a scenario. Changing only the version leaves the script as strict as under its own.
///
/// # Errors
/// If the scenario and settings describe no valid cluster.
pub fn run(scenario: &Rc<Scenario>, settings: Settings) -> Result<Timeline, ConfigError> {
    let overrides = settings.without_defaults(scenario);
    if scenario.fit(&overrides) == Fit::Changed {
        Timeline::run(Rc::clone(scenario), overrides)
    } else {
        Timeline::run_strict(Rc::clone(scenario), overrides)
    }
}

/// As [`run`], but keeps only the last state and the outcome.
fn run_to_end(scenario: &Rc<Scenario>, settings: Settings) -> Result<Timeline, ConfigError> {
    let overrides = settings.without_defaults(scenario);
    if scenario.fit(&overrides) == Fit::Changed {
        Timeline::run_to_end(Rc::clone(scenario), overrides)
    } else {
        Timeline::run_strict_to_end(Rc::clone(scenario), overrides)
    }
}

/// The output of `highwater run --json`.
#[must_use]
pub fn run_json(timeline: &Timeline) -> String {
    serde_json::to_string_pretty(&json::of(timeline)).expect("reports have only string keys") + "\n"
}

/// Writes the text of [`run_json`] without holding it in memory.
///
/// # Errors
/// Those of the writer.
#[doc(hidden)]
pub fn write_run_json(timeline: &Timeline, mut out: impl io::Write) -> io::Result<()> {
    serde_json::to_writer_pretty(&mut out, &json::of(timeline))?;
    writeln!(out)
}
