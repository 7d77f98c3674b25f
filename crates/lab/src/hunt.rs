//! Looks for schedules in which Kafka loses records or never writes again, and has a real cluster say whether it does.
//!
//! The explorer finds them and this module only asks, with bounds that differ in what an operator does and what goes wrong.
//! Nobody believes a find before a real cluster did the same.

use std::collections::BTreeSet;
use std::fs;
use std::path::{Path, PathBuf};

use highwater_engine::Command;
use highwater_engine::config::Timings;
use highwater_explorer::kafka::{Disturbance, Forbidden, Settings};
use highwater_explorer::search::{Budget, FaultLimits};
use highwater_explorer::session::{
    KafkaRequest, SearchAnswer, SearchRequest, SearchSession, Stage, Violation,
};
use highwater_protocol::Generation;
use highwater_protocol::lag::Millis;
use highwater_scenario::Action;
use highwater_scenario::model::Scenario;

use crate::failure::{LabFailure, LabResult};

/// So many successors are computed at a time.
const SLICE: u64 = 1_000_000;

/// The shortest pause in which a real cluster gets something done, and the longest that it needs, in ms.
const PAUSE: Millis = 1_500;
const PAUSE_MAX: Millis = 20_000;

/// Something to play.
pub(crate) struct Find {
    /// What the explorer says of it.
    pub(crate) told: String,
    /// The scenario for a real cluster.
    pub(crate) file: PathBuf,
}

/// Every request, the mildest accidents first.
pub(crate) fn requests() -> impl Iterator<Item = KafkaRequest> {
    let generations = [Generation::Elr, Generation::Strict];
    // Faults and operations.
    let bounds = [(0, 2), (0, 3), (1, 1), (2, 0), (1, 2), (2, 1)];
    let settings = [(3, 2), (2, 1), (2, 2), (3, 1)];
    let questions = [Forbidden::AckedRecordLost, Forbidden::Unrecoverable];
    bounds.into_iter().flat_map(move |bounds| {
        settings.into_iter().flat_map(move |settings| {
            generations.into_iter().flat_map(move |generation| {
                questions.map(|question| request(generation, settings, question, bounds))
            })
        })
    })
}

fn request(
    generation: Generation,
    (replicas, min_isr): (u8, u8),
    question: Forbidden,
    (faults, operations): (u8, u8),
) -> KafkaRequest {
    let usual = KafkaRequest::default();
    let settings = Settings {
        replication_factor: replicas,
        min_insync_replicas: min_isr,
        ..Settings::usual(generation)
    };
    let mut budget: Budget = usual.budget;
    budget.faults.total = faults;
    budget.operations = FaultLimits::of_any_kind(operations);
    // A disk that forgets loses what one copy held: no find. And a follower that is behind takes half a minute to show.
    budget.faults = budget.faults.with(Disturbance::POWER_CUT, 0).with(Disturbance::LAG, 0);
    KafkaRequest { settings, question, budget }
}

/// Searches, and writes down what is found unless it is known.
pub(crate) fn search(
    request: &KafkaRequest,
    known: &mut BTreeSet<String>,
    folder: &Path,
) -> LabResult<Option<Find>> {
    let asked = SearchRequest::Kafka(*request);
    let mut session =
        SearchSession::start(&asked).map_err(LabFailure::while_to("search for a schedule"))?;
    while session.run(SLICE).stage == Stage::Working {}
    let Some(SearchAnswer::Violated(violation)) = session.answer() else { return Ok(None) };
    let told = told(request, &violation);
    let Some(text) = violation.scenario.filter(|_| known.insert(told.clone())) else {
        return Ok(None);
    };
    let scenario = Scenario::parse(&text)
        .map_err(|_| LabFailure::new("the explorer's scenario has mistakes"))?;
    let file = folder.join(format!("find-{}.hw", known.len()));
    fs::create_dir_all(folder)
        .and_then(|()| fs::write(&file, at_real_pace(scenario).to_string()))
        .map_err(LabFailure::while_to("keep a find"))?;
    Ok(Some(Find { told, file }))
}

fn told(request: &KafkaRequest, violation: &Violation) -> String {
    let settings = &request.settings;
    let steps: Vec<&str> = violation.steps.iter().map(|step| step.text.as_str()).collect();
    format!(
        "{} rf={} min={} {}: {}",
        settings.generation,
        settings.replication_factor,
        settings.min_insync_replicas,
        request.question.name(),
        steps.join(", ")
    )
}

/// The explorer's scenarios are for the engine, which has no time to lose. Real processes need some.
fn at_real_pace(scenario: Scenario) -> Scenario {
    let mut scenario =
        scenario.with_timings(Timings { replica_lag_time_max: 10_000, ..Timings::defaults() });
    // The first pause is for the engine's followers, who begin with a debt.
    scenario.script_mut().remove(0);
    for statement in scenario.script_mut() {
        match &mut statement.action {
            Action::Wait(ms) => *ms = (*ms).clamp(PAUSE, PAUSE_MAX),
            // It is the leader, whom a producer finds by itself.
            Action::Command(Command::Produce(produce)) => produce.at = None,
            _ => {}
        }
    }
    scenario
}
