//! Every failure in two setups, side by side.

mod sentence;

use std::collections::BTreeSet;
use std::rc::Rc;

use highwater_assessment::assessment::{Assessment, Harm};
use highwater_assessment::changed::short_differences;
use highwater_assessment::comparison::Comparison;
use highwater_messages::{Lang, tradeoffs};
use highwater_protocol::control::UncleanElection;
use highwater_protocol::produce::Acks;
use highwater_protocol::sorting::InsertAll;
use highwater_scenario::Settings;
use highwater_scenario::failures::{Failure, FailureClass};
use highwater_scenario::model::Scenario;
use highwater_scenario::own_cluster::Load;
use serde::Serialize;

/// A failure on a particular cluster.
#[derive(Clone, Debug)]
pub struct FailureScenario {
    /// The failure's name.
    pub name: &'static str,
    /// Whether it hits one broker or several.
    pub class: FailureClass,
    title: highwater_scenario::Text,
    /// The scenario.
    pub scenario: Rc<Scenario>,
    /// Its text.
    pub text: Rc<str>,
}

impl FailureScenario {
    /// A failure on a user's cluster, or on that of its own file.
    #[must_use]
    pub fn new(failure: Failure, cluster: Option<&Scenario>) -> FailureScenario {
        let own = failure.scenario();
        let title = own.title().clone();
        let scenario = cluster.map_or(own, |cluster| failure.on(cluster));
        let text =
            if cluster.is_some() { scenario.to_string().into() } else { failure.text().into() };
        FailureScenario {
            name: failure.name,
            class: failure.class(),
            title,
            scenario: Rc::new(scenario),
            text,
        }
    }

    /// The failure's title, which for a zone counts those of the cluster.
    #[must_use]
    pub fn title(&self, lang: Lang) -> String {
        let racks = &self.scenario.config().racks;
        match racks.iter().take(self.scenario.brokers().len()).insert_all::<BTreeSet<_>>().len() {
            1 if self.name == Failure::ZONE_LOST.name => tradeoffs::only_zone_lost(lang),
            count if self.name == Failure::ZONE_LOST.name && count != 2 => {
                tradeoffs::one_zone_lost(lang, count)
            }
            _ => lang.pick(self.title.korean(), self.title.english()).to_owned(),
        }
    }

    /// The title of a row that has this failure on two clusters, whose numbers of zones can differ.
    #[must_use]
    pub fn title_beside(&self, other: &FailureScenario, lang: Lang) -> String {
        let title = self.title(lang);
        if title == other.title(lang) { title } else { tradeoffs::any_zone_lost(lang) }
    }

    /// These settings without those that the scenario has anyway, so that equal runs have equal settings.
    #[must_use]
    pub fn settings(&self, settings: &Settings) -> Settings {
        let mut fewest = settings.without_defaults(&self.scenario);
        // `without_defaults` has shortened any other choice of a version.
        if fewest.generation().is_some() {
            fewest = fewest.with_shortest_kafka(&self.scenario);
        }
        fewest.with_acks(settings.acks().filter(|it| {
            *it != Acks::All || settings.client().or(self.scenario.config().client).is_some()
        }))
    }

    /// Whether two settings give the same run.
    #[must_use]
    pub fn plays_alike(&self, a: &Settings, b: &Settings) -> bool {
        a == b || self.settings(&self.with_acks(*a)) == self.settings(&self.with_acks(*b))
    }

    /// These settings with the `acks` that their client has by default, unless they name one.
    fn with_acks(&self, settings: Settings) -> Settings {
        settings.with_acks(self.scenario.effective_settings(&settings).acks())
    }

    /// Plays it for its result.
    #[must_use]
    pub fn play(&self, settings: &Settings) -> Option<Assessment> {
        Assessment::play(&self.scenario, self.settings(settings)).ok()
    }
}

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
        let [own, other] = [self, other].map(Column::played);
        short_differences((other.0, &other.1), (own.0, &own.1), lang)
    }

    /// Whether both columns write the same records, so that their amounts can be compared.
    #[must_use]
    pub fn has_workload_of(self, other: Column<'_>) -> bool {
        let [own, theirs] = [self, other].map(|column| &*column.healthy().scenario);
        let write_rate = |scenario| Load::of(scenario).map(|load| load.write_rate);
        self.has_cluster_of(other)
            || own.has_comparable_cluster(theirs) && write_rate(own) == write_rate(theirs)
    }

    pub(crate) fn has_cluster_of(self, other: Column<'_>) -> bool {
        self.healthy().text == other.healthy().text
    }

    pub(crate) fn healthy(self) -> &'a FailureScenario {
        &self.failures[0]
    }

    /// The healthy scenario, and the settings with the `acks` that are in force.
    fn played(self) -> (&'a Scenario, Settings) {
        let settings = self.healthy().with_acks(self.settings);
        (&self.healthy().scenario, settings.with_acks(settings.acks().or(Some(Acks::All))))
    }
}

/// One failure in both columns.
#[derive(Clone, Copy, Debug)]
pub struct Row<'a> {
    /// The failure on the cluster in question.
    pub failure: &'a FailureScenario,
    /// Its result in the column in question.
    pub cell: Assessment,
    /// Its result in the other column.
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
    /// The scenarios that a column needs: the healthy run, then [`Failure::COMPARED`].
    #[must_use]
    pub fn scenarios(cluster: Option<&Scenario>) -> Vec<FailureScenario> {
        let failures = [&Failure::NONE].into_iter().chain(Failure::COMPARED);
        failures.map(|failure| FailureScenario::new(*failure, cluster)).collect()
    }

    /// Compares two columns with the same failures; `None` while `result` lacks a run.
    pub fn new(
        own: Column<'a>,
        reference: Column<'a>,
        result: impl Fn(&FailureScenario, &Settings) -> Option<Assessment>,
    ) -> Option<FailureResults<'a>> {
        let is_same = own.has_cluster_of(reference) && own.settings == reference.settings;
        let mut rows = own.failures.iter().zip(reference.failures).map(|(failure, other)| {
            let cell = result(failure, &own.settings)?;
            let reference = if is_same { cell } else { result(other, &reference.settings)? };
            Some(Row { failure, cell, reference })
        });
        let healthy = rows.next()??;
        Some(FailureResults { own, reference, healthy, rows: rows.collect::<Option<_>>()? })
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
