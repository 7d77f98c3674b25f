//! One history under many settings.

use std::rc::Rc;

use highwater_assessment::assessment::Assessment;
pub use highwater_assessment::assessment::slider_position;
use highwater_protocol::produce::Acks;
use highwater_protocol::sorting::SharedSort;
use highwater_protocol::{Generation, KafkaVersion};
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::sweep::Position;
use serde::{Deserialize, Serialize};

/// The settings that the grid and its advice need, the visible ones first.
#[must_use]
pub fn settings_to_play(scenario: &Scenario, current: &Settings) -> Vec<Settings> {
    let unclean = slider_position(scenario, current).unclean;
    let mut positions: Vec<Position> = Position::all().collect();
    positions.sort_shared_by_key(|position| position.unclean != unclean);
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
    pub fn assess(&self) -> Result<Vec<Assessment>, String> {
        let scenario = Scenario::parse(&self.text)
            .map_err(|errors| errors.first().map(ToString::to_string).unwrap_or_default())?;
        let scenario = Rc::new(scenario);
        let play = |settings: &String| {
            Settings::read(settings)
                .ok()
                .and_then(|it| Assessment::play(&scenario, it).ok())
                .ok_or_else(|| format!("invalid settings `{settings}`"))
        };
        self.settings.iter().map(play).collect()
    }
}
