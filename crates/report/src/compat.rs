//! Released items that the product no longer uses. They are re-exported at their old paths.
#![expect(deprecated, reason = "adapters for released callers")]

use std::rc::Rc;

use highwater_engine::start::ConfigError;
use highwater_scenario::{Overrides, Scenario, Timeline};

use crate::{SweepReport, run, sweep_positions};

/// Runs a scenario. Changing only the generation leaves the script as strict as under its own.
///
/// # Errors
/// If the scenario and settings describe no valid cluster.
#[deprecated(note = "use `run`")]
pub fn play(scenario: &Rc<Scenario>, settings: Overrides) -> Result<Timeline, ConfigError> {
    run(&Rc::new((&**scenario).into()), settings.into())
}

/// Runs a scenario at every position, with the other settings taken from `base`.
///
/// # Errors
/// As `play`.
#[deprecated(note = "use `sweep_positions`")]
pub fn sweep<'a>(
    scenario: &'a Rc<Scenario>,
    base: &Overrides,
) -> Result<SweepReport<'a>, ConfigError> {
    let model = Rc::new((&**scenario).into());
    let SweepReport { version, positions, .. } = sweep_positions(&model, &(*base).into())?;
    Ok(SweepReport { scenario: &scenario.slug, version, positions })
}
