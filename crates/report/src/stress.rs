//! The same random incidents at every position of the three main settings.

use std::collections::BTreeMap;

use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_protocol::sorting::InsertAll;
use highwater_scenario::Settings;
use highwater_scenario::own_cluster::Load;
use highwater_scenario::sweep::Position;
use highwater_trials::stress;
use highwater_trials::stress::{Estimate, Fault, INCIDENTS_MAX, Incidents, Trial};
use serde::Serialize;

use crate::version::Version;

/// The structure of `stress --json`. Field names are a public interface.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct StressReport {
    seed: u64,
    incidents: u32,
    #[serde(flatten)]
    version: Version,
    acks: &'static str,
    mix: BTreeMap<&'static str, u8>,
    max_faults: u8,
    #[serde(skip_serializing_if = "Option::is_none")]
    load: Option<Load>,
    /// In the order of [`Position::all`].
    pub positions: Vec<StressRow>,
}

/// The result at one position.
#[derive(Serialize)]
#[serde(rename_all = "camelCase")]
pub struct StressRow {
    /// Its settings.
    #[serde(flatten)]
    pub at: Position,
    /// Its figures.
    #[serde(skip)]
    pub estimate: Estimate,
    incidents_with_loss: u32,
    incidents_undecided: u32,
    /// What all incidents lost together, if they have a load.
    #[serde(skip_serializing_if = "Option::is_none")]
    pub lost_bytes: Option<u64>,
    loss_percent_interval: (u32, u32),
    mean_without_writes_ms: Millis,
    without_writes_margin_ms: Millis,
    /// The numbers of the incidents that lost records.
    pub loss_incidents: Vec<u32>,
}

/// Plays the first `count` incidents, and calls `on_progress` with the number of each one that is done.
///
/// # Errors
/// If `count` is out of range.
pub fn run(
    incidents: &Incidents,
    load: Option<Load>,
    count: u32,
    base: &Settings,
    mut on_progress: impl FnMut(u32),
) -> Result<StressReport, String> {
    if !(1..=INCIDENTS_MAX).contains(&count) {
        return Err(format!("the number of incidents must be from 1 to {INCIDENTS_MAX}"));
    }
    let positions: Vec<Position> = Position::all().collect();
    let mut trials: Vec<Vec<Trial>> = Vec::new();
    for number in 1..=count {
        trials.push(stress::play_scenario(incidents.scenario_with(load, number), &positions, base));
        on_progress(number);
    }
    let row = |(index, at): (usize, &Position)| {
        let trials = trials.iter().map(|incident| incident[index]);
        let estimate = Estimate::of(trials.clone())?;
        Some(StressRow {
            at: *at,
            estimate,
            incidents_with_loss: estimate.with_loss,
            incidents_undecided: estimate.undecided,
            lost_bytes: load.map(|_| estimate.lost_bytes),
            loss_percent_interval: estimate.loss_interval,
            mean_without_writes_ms: estimate.without_writes,
            without_writes_margin_ms: estimate.without_writes_margin,
            loss_incidents: (1..)
                .zip(trials)
                .filter(|(_, it)| it.lost > 0)
                .map(|(at, _)| at)
                .collect(),
        })
    };
    Ok(StressReport {
        seed: incidents.seed,
        incidents: count,
        version: base.kafka(&incidents.scenario(1)).into(),
        acks: base
            .acks()
            .or(base.client().map(|it| it.defaults().acks))
            .unwrap_or(Acks::All)
            .name(),
        mix: Fault::ALL
            .map(|fault| (fault.name(), incidents.mix.weight(fault)))
            .into_iter()
            .insert_all(),
        max_faults: incidents.mix.max_faults(),
        load,
        positions: positions.iter().enumerate().filter_map(row).collect(),
    })
}
