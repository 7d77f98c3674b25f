//! The stress test: the same random incidents at every position of the settings.

mod estimate;
mod incident;
mod mix;

use std::ops::Range;
use std::rc::Rc;

use highwater_assessment::assessment::Assessment;
use highwater_engine::capacity::Amount;
use highwater_protocol::lag::Millis;
use highwater_scenario::model::Scenario;
use highwater_scenario::settings::{Scope, Setting};
use highwater_scenario::sweep::Position;
use highwater_scenario::{Settings, Timeline};
use serde::{Deserialize, Serialize};

pub use estimate::Estimate;
pub use incident::{BROKERS, Incidents, describe_timing};
pub use mix::{Fault, Mix, WEIGHT_MAX};

/// The most incidents of one test.
pub const INCIDENTS_MAX: u32 = 10_000;

/// What one incident did at one position.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default, Serialize, Deserialize)]
pub struct Trial {
    /// How many acknowledged records were lost.
    pub lost: u64,
    /// The size of the lost records; 0 unless the run counts in bytes.
    pub lost_bytes: u64,
    /// The time without writes.
    pub without_writes: Millis,
    /// Whether the run shows neither a loss nor that there is none.
    pub is_undecided: bool,
    /// Whether the run has ended with the loss of the cluster metadata.
    pub loses_metadata: bool,
    /// Whether the same incident can keep the cluster metadata or lose it.
    pub depends_on_timing: bool,
}

impl Trial {
    /// Whether records or the cluster metadata were lost.
    #[must_use]
    pub fn has_loss(&self) -> bool {
        self.lost > 0 || self.loses_metadata
    }
}

/// Plays one incident at each position. The other settings are those of `base`.
#[must_use]
pub fn play(
    incidents: &Incidents,
    number: u32,
    positions: &[Position],
    base: &Settings,
) -> Vec<Trial> {
    play_scenario(incidents.scenario(number), positions, base)
}

/// Plays the scenario of an incident at each position.
#[must_use]
pub fn play_scenario(scenario: Scenario, positions: &[Position], base: &Settings) -> Vec<Trial> {
    let scenario = Rc::new(scenario);
    let mut run: Option<Timeline> = None;
    let trial = |position: &Position| {
        let settings = position.apply(&scenario, base);
        if !run.as_ref().is_some_and(|previous| previous.is_same_with_unclean_election(&settings)) {
            run = Timeline::run_to_end(Rc::clone(&scenario), settings).ok();
        }
        match run.as_ref().map(Assessment::of) {
            Some(cell) => Trial {
                lost: match cell.outcome.amounts().lost {
                    Amount::Records(count) => count,
                    Amount::Bytes(_) => cell.outcome.lost,
                },
                lost_bytes: match cell.outcome.amounts().lost {
                    Amount::Records(_) => 0,
                    Amount::Bytes(bytes) => bytes,
                },
                without_writes: cell.outcome.without_writes,
                is_undecided: cell.outcome.lost == 0
                    && !cell.loses_metadata()
                    && !cell.keeps_records(),
                loses_metadata: cell.loses_metadata(),
                depends_on_timing: cell.depends_on_timing(),
            },
            None => Trial { is_undecided: true, ..Trial::default() },
        }
    };
    positions.iter().map(trial).collect()
}

/// The settings of a user that apply to every position.
#[must_use]
pub fn base_settings(settings: &Settings) -> Settings {
    settings.filter(|setting, _| {
        // The positions set the topic except for its tiers, and an incident has its own brokers and no group.
        let is_of_topic = setting.row().scope == Scope::Topic && setting != Setting::RemoteStorage;
        setting != Setting::Brokers && !is_of_topic && !setting.is_of_group()
    })
}

/// A request to a worker.
#[derive(Clone, PartialEq, Eq, Debug, Serialize, Deserialize)]
pub struct Request {
    /// The seed and the mix.
    pub incidents: Incidents,
    /// Which incidents to play.
    pub numbers: Range<u32>,
    /// Where.
    pub positions: Vec<Position>,
    /// The other settings, as in a link.
    pub settings: String,
    /// The text of the user's cluster, in place of five brokers.
    #[serde(default)]
    pub cluster: Option<String>,
}

impl Request {
    /// The trials of each incident.
    ///
    /// # Errors
    /// If the settings or the cluster can't be read.
    pub fn run(&self) -> Result<Vec<Vec<Trial>>, String> {
        let base = Settings::read(&self.settings)
            .map_err(|_| format!("invalid settings `{}`", self.settings))?;
        let cluster = self.cluster.as_deref().map(Scenario::parse).transpose();
        let cluster = cluster.map_err(|_| "invalid cluster".to_owned())?;
        let scenarios =
            self.numbers.clone().map(|it| self.incidents.scenario_on(cluster.as_ref(), it));
        Ok(scenarios.map(|it| play_scenario(it, &self.positions, &base)).collect())
    }
}
