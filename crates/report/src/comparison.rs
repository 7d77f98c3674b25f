//! Every failure of the playground in one setup, beside another or beside the usual settings.

use highwater_assessment::assessment::Assessment;
use highwater_messages::Lang;
use highwater_protocol::produce::Acks;
use highwater_scenario::RunOutcome;
use highwater_scenario::failures::{Failure, FailureClass};
use highwater_scenario::sweep::Position;
use highwater_scenario::{Settings, Setup};
use highwater_trials::comparison::{
    Column, FailureResult, FailureResults, FailureScenario, baseline,
};
use highwater_trials::grid::slider_position;
use highwater_trials::table::Table;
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
    /// The zone that fails. Only one of two clusters may have it.
    #[serde(skip_serializing_if = "Option::is_none")]
    zone: Option<String>,
    #[serde(flatten)]
    run: Option<Run>,
    baseline: Option<Run>,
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

/// The runs of two columns.
pub struct Results<'a> {
    own: Column<'a>,
    reference: Column<'a>,
    /// Each by its text and its settings.
    runs: Vec<((&'a str, Settings), Assessment)>,
}

impl<'a> Results<'a> {
    /// Plays both columns. Before each run, `on_progress` gets how many of how many runs are done.
    ///
    /// # Errors
    /// If the settings describe no valid cluster.
    pub fn play(
        own: Column<'a>,
        reference: Column<'a>,
        on_progress: &mut dyn FnMut(usize, usize),
    ) -> Result<Results<'a>, String> {
        let mut needed: Vec<(&FailureScenario, Settings)> = Vec::new();
        for column in [own, reference] {
            for failure in column.failures {
                let settings = failure.settings(&column.settings);
                if !needed.iter().any(|(other, it)| (&other.text, *it) == (&failure.text, settings))
                {
                    needed.push((failure, settings));
                }
            }
        }
        let runs = needed.iter().enumerate().map(|(done, (failure, settings))| {
            on_progress(done, needed.len());
            let error = || format!("no cluster can be started with `{}`", own.settings.write());
            Ok(((&*failure.text, *settings), failure.play(settings).ok_or_else(error)?))
        });
        Ok(Results { own, reference, runs: runs.collect::<Result<_, String>>()? })
    }

    fn result(&self, failure: &FailureScenario, settings: &Settings) -> Option<Assessment> {
        let wanted = (&*failure.text, failure.settings(settings));
        self.runs.iter().find(|(run, _)| *run == wanted).map(|(_, result)| *result)
    }

    /// The first column beside the second.
    ///
    /// # Panics
    /// Never: every run has been played.
    #[must_use]
    pub fn comparison(&self) -> FailureResults<'a> {
        let result =
            |failure: &FailureScenario, settings: &Settings| self.result(failure, settings);
        FailureResults::new(self.own, self.reference, result).expect("every run has been played")
    }

    /// The table of these columns, in this order.
    #[must_use]
    pub fn table(&self, columns: Vec<(String, Column<'a>)>) -> Table<'a> {
        Table::new(columns, |failure, settings| self.result(failure, settings))
    }

    /// The output of `highwater failures --json`.
    #[must_use]
    pub fn json(&self) -> String {
        let mut comparison = self.comparison();
        comparison.rows.retain(|row| replacement(row.failure.id.name).is_none());
        let only_in_reference =
            self.reference.failures.iter().filter(|it| self.own.failure(&it.id).is_none());
        let failures = self.own.failures[1..].iter().chain(only_in_reference).map(|failure| {
            let run = |column: Column<'_>| {
                Some(Run::of(&self.result(column.failure(&failure.id)?, &column.settings)?))
            };
            Entry {
                scenario: failure.id.name,
                title: failure.title(Lang::En),
                class: failure.class,
                replaced_by: replacement(failure.id.name),
                zone: failure.id.zone.as_deref().map(str::to_owned),
                run: run(self.own),
                baseline: run(self.reference),
            }
        });
        let Setup { scenario, settings } = self.own.setup();
        crate::pretty(&Report {
            version: settings.kafka(&scenario).into(),
            at: slider_position(&scenario, &settings),
            acks: settings.acks().unwrap_or(Acks::All).name(),
            summary: comparison.sentence(Lang::En),
            failures: failures.collect(),
        })
    }
}

fn replacement(name: &str) -> Option<&'static str> {
    REPLACED.iter().find(|(old, _)| *old == name).map(|(_, new)| *new)
}

/// The JSON of some settings beside the usual ones, on the failures' own cluster.
///
/// # Errors
/// As [`Results::play`].
pub fn json(settings: &Settings) -> Result<String, String> {
    json_with_progress(settings, &mut |_, _| {})
}

/// As [`json`], with the `on_progress` of [`Results::play`].
///
/// # Errors
/// As [`Results::play`].
pub fn json_with_progress(
    settings: &Settings,
    on_progress: &mut dyn FnMut(usize, usize),
) -> Result<String, String> {
    let replaced = Failure::all().filter(|it| replacement(it.name).is_some());
    let mut scenarios = FailureResults::scenarios(None);
    scenarios.extend(replaced.map(|it| FailureScenario::new(it, None)));
    let own = Column::new(&scenarios, *settings);
    Ok(Results::play(own, own.with(baseline(settings)), on_progress)?.json())
}
