//! Every failure of the playground under some settings, beside replication factor 3, minimum 2 and `acks=all`.

use std::cell::RefCell;

use highwater_assessment::assessment::Assessment;
use highwater_messages::Lang;
use highwater_protocol::produce::Acks;
use highwater_scenario::RunOutcome;
use highwater_scenario::Settings;
use highwater_scenario::failures::{Failure, FailureClass};
use highwater_scenario::sweep::Position;
use highwater_trials::comparison::{
    Column, FailureResult, FailureResults, FailureScenario, baseline,
};
use highwater_trials::grid::slider_position;
use serde::Serialize;

use crate::version::Version;

/// The failures that the JSON lists after those of the table, each with its `replacedBy`.
const REPLACED: [(&str, &str); 8] = [
    ("crash-mid-write", "crash-before-copy"),
    ("stale-replica-returns", "stale-and-empty-return"),
    ("two-disks-die", "first-two-disks-die"),
    ("long-maintenance", "first-broker-maintenance"),
    ("last-copy-dies", "two-down-disk-dies"),
    ("disks-die-in-maintenance", "one-down-two-disks-die"),
    ("slow-broker", "slow-replication"),
    ("zone-lost", "zone-power-cut"),
];

/// The structure of `failures --json`. Field names are a public interface.
#[derive(Serialize)]
struct Report {
    #[serde(flatten)]
    version: Version,
    #[serde(flatten)]
    at: Position,
    acks: &'static str,
    summary: String,
    failures: Vec<Entry>,
}

#[derive(Serialize)]
struct Entry {
    scenario: &'static str,
    title: String,
    class: FailureClass,
    #[serde(rename = "replacedBy", skip_serializing_if = "Option::is_none")]
    replaced_by: Option<&'static str>,
    #[serde(flatten)]
    run: Run,
    baseline: Run,
}

#[derive(Serialize)]
struct Run {
    result: FailureResult,
    applies: bool,
    outcome: RunOutcome,
    #[serde(serialize_with = "crate::json::assessment::serialize")]
    assessment: Assessment,
}

impl Run {
    fn of(cell: &Assessment) -> Run {
        Run {
            result: FailureResult::of(cell),
            applies: !cell.is_partial,
            outcome: cell.outcome,
            assessment: *cell,
        }
    }
}

/// Plays [`FailureResults::scenarios`] under the settings and under the baseline. Before each run, `on_progress` gets how
/// many of how many runs are done.
///
/// # Errors
/// If the settings describe no valid cluster.
pub fn compare<'a>(
    scenarios: &'a [FailureScenario],
    settings: &Settings,
    on_progress: &mut dyn FnMut(usize, usize),
) -> Result<FailureResults<'a>, String> {
    let reference = baseline(settings);
    let count = if reference == *settings { scenarios.len() } else { 2 * scenarios.len() };
    let progress = RefCell::new((0, on_progress));
    let play = |failure: &FailureScenario, settings: &Settings| {
        let (done, on_progress) = &mut *progress.borrow_mut();
        on_progress(*done, count);
        *done += 1;
        failure.play(settings)
    };
    let own = Column::new(scenarios, *settings);
    FailureResults::new(own, own.with(reference), play)
        .ok_or_else(|| format!("no cluster can be started with `{}`", settings.write()))
}

/// The output of `highwater failures --json`.
///
/// # Errors
/// As [`compare`].
pub fn json(settings: &Settings) -> Result<String, String> {
    json_with_progress(settings, &mut |_, _| {})
}

/// As [`json`], with the `on_progress` of [`compare`].
///
/// # Errors
/// As [`compare`].
pub fn json_with_progress(
    settings: &Settings,
    on_progress: &mut dyn FnMut(usize, usize),
) -> Result<String, String> {
    let replacement = |name| REPLACED.iter().find(|(old, _)| *old == name).map(|(_, new)| *new);
    let replaced = Failure::all().filter(|it| replacement(it.name).is_some());
    let mut scenarios = FailureResults::scenarios(None);
    scenarios.extend(replaced.map(|it| FailureScenario::new(it, None)));
    let mut comparison = compare(&scenarios, settings, on_progress)?;
    let rows = comparison.rows.clone();
    comparison.rows.retain(|row| replacement(row.failure.name).is_none());
    let failures = rows.iter().map(|row| Entry {
        scenario: row.failure.name,
        title: row.failure.title(Lang::En),
        class: row.failure.class,
        replaced_by: replacement(row.failure.name),
        run: Run::of(&row.cell),
        baseline: Run::of(&row.reference),
    });
    let cluster = &scenarios[0].scenario;
    Ok(crate::pretty(&Report {
        version: settings.kafka(cluster).into(),
        at: slider_position(cluster, settings),
        acks: cluster.effective_settings(settings).acks().unwrap_or(Acks::All).name(),
        summary: comparison.sentence(Lang::En),
        failures: failures.collect(),
    }))
}
