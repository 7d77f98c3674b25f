//! Every failure in two setups, side by side.

mod failure;
mod sentence;

use std::rc::Rc;

use highwater_assessment::assessment::{Assessment, Harm};
use highwater_assessment::changed::short_differences;
use highwater_assessment::comparison::Comparison;
use highwater_messages::Lang;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;
use highwater_scenario::failures::{Failure, FailureClass};
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, Setup, WrittenSetup};
use serde::Serialize;

pub use failure::{FailureId, FailureScenario};
pub(crate) use sentence::{failures, is_overloaded};

/// Replication factor 3, minimum 2, unclean election off and `acks=all`, on the same cluster and release.
#[must_use]
pub fn baseline(settings: &Settings) -> Settings {
    settings
        .with_brokers(settings.brokers().map(|count| count.max(3)))
        .with_replication_factor(Some(3))
        .with_min_insync_replicas(Some(2))
        .with_unclean(Some(UncleanElection::Disabled))
        .with_acks(Some(Acks::All))
}

/// What became of the records in one failure.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "kebab-case")]
pub enum FailureResult {
    /// The whole failure was played, and nothing was lost.
    Survived,
    /// Records were lost.
    Lost,
    /// Part of the failure needs a broker that these settings don't have.
    NotApplicable,
    /// The run ended early or without a leader.
    Undecided,
    /// This run kept the cluster metadata, and another one can lose it.
    DependsOnTiming,
}

impl FailureResult {
    /// The result of a run.
    #[must_use]
    pub fn of(cell: &Assessment) -> FailureResult {
        if cell.harms_records() {
            FailureResult::Lost
        } else if cell.is_partial {
            FailureResult::NotApplicable
        } else if cell.depends_on_timing() {
            FailureResult::DependsOnTiming
        } else if cell.keeps_records() {
            FailureResult::Survived
        } else {
            FailureResult::Undecided
        }
    }
}

/// One column of the table: the failures on a cluster, and the settings under which they are played.
#[derive(Clone, Copy, Debug)]
pub struct Column<'a> {
    /// The healthy run, and then the failures.
    pub failures: &'a [FailureScenario],
    pub settings: Settings,
}

impl<'a> Column<'a> {
    #[must_use]
    pub fn new(failures: &'a [FailureScenario], settings: Settings) -> Column<'a> {
        Column { failures, settings }
    }

    /// The same cluster under other settings.
    #[must_use]
    pub fn with(self, settings: Settings) -> Column<'a> {
        Column { settings, ..self }
    }

    /// The text and the settings of the run in a row.
    #[must_use]
    pub fn run(self, row: usize) -> Option<(&'a str, Settings)> {
        self.failures.get(row).map(|failure| (&*failure.text, failure.settings(&self.settings)))
    }

    /// Whether both columns have the same runs.
    #[must_use]
    pub fn plays_like(self, other: Column<'_>) -> bool {
        self.has_cluster_of(other) && self.healthy().plays_alike(&self.settings, &other.settings)
    }

    /// What this column has and the other one does not, as a heading.
    #[must_use]
    pub fn title(self, other: Column<'_>, lang: Lang) -> String {
        short_differences(&other.setup(), &self.setup(), lang)
    }

    /// Whether both columns write the same records, so that their amounts can be compared.
    #[must_use]
    pub fn has_workload_of(self, other: Column<'_>) -> bool {
        let traffic = |column: Column<'_>| {
            let mut script = column.healthy().scenario.script().iter();
            let plan = script.find_map(|statement| statement.action.command()?.traffic_plan())?;
            Some(plan.bytes.ok_or(plan.traffic.rate))
        };
        traffic(self) == traffic(other)
    }

    /// The failure of a row, unless its zone is not one of this column's.
    #[must_use]
    pub fn failure(self, id: &FailureId) -> Option<&'a FailureScenario> {
        self.failures.iter().find(|failure| failure.id == *id)
    }

    pub(crate) fn has_cluster_of(self, other: Column<'_>) -> bool {
        self.healthy().text == other.healthy().text
    }

    pub(crate) fn healthy(self) -> &'a FailureScenario {
        &self.failures[0]
    }

    /// Its settings with every one that its cluster implies.
    #[must_use]
    pub fn explicit_settings(self) -> Settings {
        let scenario = &self.healthy().scenario;
        let brokers = scenario.is_own_cluster().then(|| scenario.brokers().len() as u8);
        self.settings.with_brokers(self.settings.brokers().or(brokers))
    }

    /// Its setup, with the `acks` that are in force.
    #[must_use]
    pub fn setup(self) -> Setup {
        let scenario = &self.healthy().scenario;
        // A link leaves out the settings that the cluster has anyway, and must open with the same headings.
        let settings = self.healthy().with_acks(self.healthy().settings(&self.settings));
        let mut script = scenario.script().iter();
        let scripted =
            script.find_map(|it| Some(it.action.command()?.traffic_plan()?.traffic.acks));
        Setup::new(scenario, settings.with_acks(settings.acks().or(scripted)))
    }

    /// Its setup as the pin of a link. Without a cluster, it has that of the failures' own files.
    #[must_use]
    pub fn written(self) -> WrittenSetup {
        let cluster = Some(Rc::clone(&self.healthy().scenario)).filter(|it| it.is_own_cluster());
        WrittenSetup { settings: self.healthy().settings(&self.settings), cluster }
    }
}

/// One failure in both columns.
#[derive(Clone, Copy, Debug)]
pub struct Row<'a> {
    /// The failure on the cluster in question.
    pub failure: &'a FailureScenario,
    /// Its result in the column in question.
    pub cell: Assessment,
    /// Its result in the other column, or its own again if that does not have the zone.
    pub reference: Assessment,
}

/// The healthy run and every compared failure in two columns.
#[derive(Clone, Debug)]
pub struct FailureResults<'a> {
    pub(crate) own: Column<'a>,
    pub(crate) reference: Column<'a>,
    pub(crate) healthy: Row<'a>,
    /// In the order of [`Failure::COMPARED`].
    pub rows: Vec<Row<'a>>,
}

impl<'a> FailureResults<'a> {
    /// The scenarios that a column needs: the healthy run, then [`Failure::in_table`].
    #[must_use]
    pub fn scenarios(cluster: Option<&Scenario>) -> Vec<FailureScenario> {
        let failures = [Failure::NONE].into_iter().chain(Failure::in_table(cluster));
        failures.flat_map(|failure| FailureScenario::rows(failure, cluster)).collect()
    }

    /// Those of one class.
    #[must_use]
    pub fn scenarios_of(class: FailureClass, cluster: &Scenario) -> Vec<FailureScenario> {
        let failures = [Failure::NONE].into_iter().chain(Failure::in_table(Some(cluster)));
        let failures = failures.filter(|failure| failure.class() == class);
        failures.flat_map(|failure| FailureScenario::rows(failure, Some(cluster))).collect()
    }

    /// Compares a column with another; `None` while `result` lacks a run.
    pub fn new(
        own: Column<'a>,
        reference: Column<'a>,
        result: impl Fn(&FailureScenario, &Settings) -> Option<Assessment>,
    ) -> Option<FailureResults<'a>> {
        let is_same = own.has_cluster_of(reference) && own.settings == reference.settings;
        let mut rows = own.failures.iter().map(|failure| {
            let cell = result(failure, &own.settings)?;
            let other = reference.failure(&failure.id).filter(|_| !is_same);
            let reference = other.map_or(Some(cell), |other| result(other, &reference.settings))?;
            Some(Row { failure, cell, reference })
        });
        let healthy = rows.next()??;
        Some(FailureResults { own, reference, healthy, rows: rows.collect::<Option<_>>()? })
    }

    /// The column in question.
    #[must_use]
    pub fn own(&self) -> Column<'a> {
        self.own
    }

    /// A failure that tells the two settings apart better than the one that is shown.
    #[must_use]
    pub fn clearer_failure(&self, shown: &Comparison) -> Option<&'a FailureScenario> {
        // Of equally clear failures, `max_by_key` takes the last.
        let rows = self.rows.iter().rev().map(|row| (row.failure, Clarity::of(&row.comparison())));
        let (failure, clarity) = rows.max_by_key(|(_, clarity)| *clarity)?;
        let is_clear_enough = Clarity::of(shown) == Clarity::AvoidedLoss
            && shown.risks().is_empty()
            || shown.now.harms_records() && !shown.before.harms_records();
        (clarity > Clarity::of(shown) && !is_clear_enough).then_some(failure)
    }
}

impl Row<'_> {
    /// The settings in question against the reference.
    #[must_use]
    pub fn comparison(&self) -> Comparison {
        Comparison::new(&self.reference, &self.cell)
    }
}

/// How much a failure shows about two settings, the least first.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
enum Clarity {
    Nothing,
    OtherOutcome,
    AvoidedLoss,
    NewLoss,
}

impl Clarity {
    fn of(comparison: &Comparison) -> Clarity {
        let harm = comparison.differences.first().and_then(|difference| difference.harm);
        match harm {
            Some(Harm::Records) if comparison.before.keeps_records() => Clarity::NewLoss,
            Some(Harm::Records) if comparison.now.keeps_records() => Clarity::AvoidedLoss,
            _ if comparison.changes_outcome() => Clarity::OtherOutcome,
            _ => Clarity::Nothing,
        }
    }
}
