//! Released functions that the product no longer uses. They are re-exported at their old paths.
#![expect(deprecated, reason = "adapters for released callers")]

use std::rc::Rc;

use highwater_protocol::Generation;
use highwater_protocol::control::PartitionRegistration;
use highwater_protocol::node_ids::NodeIds;
use highwater_scenario::{Overrides, Scenario, Timeline};

use crate::page::{comparison, title};
use crate::witness::Witness;
use crate::{engine, resolve};

/// A partition's state as a line of a recording.
#[deprecated(note = "writes brokers with the ids that are selected for the thread")]
#[must_use]
pub fn state(registration: &PartitionRegistration, leader_epoch: u32) -> String {
    crate::witness::state_line(registration, leader_epoch, &NodeIds::selected())
}

/// Plays a scenario in the engine as the lab is asked to; `is_second` takes the second side of its contrast.
///
/// # Errors
/// Why the scenario can't be played.
#[deprecated(note = "takes the released `Overrides` or `Scenario`, which can't grow")]
pub fn play(
    scenario: &Rc<Scenario>,
    generation: Generation,
    settings: Overrides,
    is_second: bool,
) -> Result<Timeline, String> {
    engine::run(&Rc::new((&**scenario).into()), generation, settings.into(), is_second)
}

/// Plays a scenario in the engine and tells what it did.
///
/// # Errors
/// Why the scenario can't be played.
#[deprecated(note = "takes the released `Overrides` or `Scenario`, which can't grow")]
pub fn witness(scenario: &Rc<Scenario>, generation: Generation) -> Result<Witness, String> {
    engine::record(&Rc::new((&**scenario).into()), generation)
}

/// A scenario as it is under the second of the settings that it compares; `None` where it compares nothing.
#[must_use]
#[deprecated(note = "takes the released `Overrides` or `Scenario`, which can't grow")]
pub fn second_side(scenario: &Scenario) -> Option<Scenario> {
    engine::other_side(&scenario.into()).as_ref().map(Scenario::from)
}

/// The script of a run without roles, loops and restrictions, with the run's settings as its own.
#[must_use]
#[deprecated(note = "takes the released `Overrides` or `Scenario`, which can't grow")]
pub fn resolved(run: &Timeline) -> Scenario {
    Scenario::from(&resolve::without_roles(run))
}

/// The page of a recording; `others` are releases on which all came out alike.
#[must_use]
pub fn page(real: &Witness, engine: &Witness, others: &[&str]) -> String {
    let (title, comparison) = (title(real), comparison(real, engine, others));
    format!(
        "<!doctype html>\n<html lang=\"ko\"><meta charset=\"utf-8\">\
         <meta name=\"viewport\" content=\"width=device-width\"><title>{title}</title>\
         <link rel=\"icon\" href=\"../icon.svg\"><link rel=\"stylesheet\" href=\"../played.css\">\n\
         <h1>{title}</h1>\n{comparison}"
    )
}
