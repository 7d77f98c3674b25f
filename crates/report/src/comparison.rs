//! Every failure of the playground under some settings, beside replication factor 3, minimum 2 and `acks=all`.

use highwater_phrase::Lang;
use highwater_playground::comparison::{Comparison, FailureResult, FailureScenario, baseline};
use highwater_playground::grid::{Cell, slider_position};
use highwater_protocol::produce::Acks;
use highwater_scenario::RunOutcome;
use highwater_scenario::Settings;
use highwater_scenario::sweep::Position;
use serde::Serialize;

use crate::version::Version;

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
    #[serde(flatten)]
    run: Run,
    baseline: Run,
}

#[derive(Serialize)]
struct Run {
    result: FailureResult,
    applies: bool,
    outcome: RunOutcome,
}

impl Run {
    fn of(cell: &Cell) -> Run {
        Run { result: FailureResult::of(cell), applies: !cell.is_partial, outcome: cell.outcome }
    }
}

/// Plays [`Comparison::scenarios`] under the settings and under the baseline.
///
/// # Errors
/// If the settings describe no valid cluster.
pub fn compare<'a>(
    scenarios: &'a [FailureScenario],
    settings: &Settings,
) -> Result<Comparison<'a>, String> {
    Comparison::new(scenarios, *settings, baseline(settings), FailureScenario::play)
        .ok_or_else(|| format!("no cluster can be started with `{}`", settings.write()))
}

/// The output of `highwater failures --json`.
///
/// # Errors
/// As [`compare`].
pub fn json(settings: &Settings) -> Result<String, String> {
    let scenarios = Comparison::scenarios(None);
    let comparison = compare(&scenarios, settings)?;
    let failures = comparison.rows.iter().map(|row| Entry {
        scenario: row.failure.name,
        title: row.failure.title(Lang::En),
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
