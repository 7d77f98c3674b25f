//! The table of failures as a reader gets it: one setup or two, with the rows that differ first.

mod difference;
mod document;
mod heading;

use highwater_assessment::assessment::{Assessment, Ending, Harm, LONG_OUTAGE_MS, Measure};
use highwater_assessment::comparison::{Comparison, Tolerance};
use highwater_messages::{Lang, tradeoffs as words};
use highwater_protocol::sorting::SharedSort;
use highwater_scenario::Settings;
use highwater_scenario::failures::Failure;
use highwater_storyboard::label::{CellLabel, Severity, lacks_a_copy_for_long};

use crate::comparison::{Column, FailureScenario, failures};
use difference::Gravity;
pub use heading::Heading;

/// The names of two setups that a user compares.
pub const NAMES: [&str; 2] = ["A", "B"];

pub struct Table<'a> {
    /// One column or two, each with its name.
    pub columns: Vec<(String, Column<'a>)>,
    healthy: Row<'a>,
    /// In the order of [`Failure::COMPARED`].
    pub rows: Vec<Row<'a>>,
}

/// A failure in each column.
pub struct Row<'a> {
    /// The failure in the first column that has it.
    pub failure: &'a FailureScenario,
    pub cells: Vec<Cell>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[expect(clippy::large_enum_variant, reason = "nearly every cell has been played")]
pub enum Cell {
    /// The column does not have the row's zone.
    NoSuchZone,
    Pending,
    Played(Assessment),
}

impl Cell {
    #[must_use]
    pub fn result(&self) -> Option<&Assessment> {
        if let Cell::Played(run) = self { Some(run) } else { None }
    }

    /// `None` while it has not been played.
    #[must_use]
    pub fn label(&self, lang: Lang) -> Option<CellLabel> {
        match self {
            Cell::Pending => None,
            Cell::Played(run) => Some(CellLabel::in_sentences(run, lang)),
            Cell::NoSuchZone => Some(CellLabel {
                severity: Severity::Unknown,
                headline: words::no_such_zone(lang),
                details: Vec::new(),
            }),
        }
    }
}

impl Row<'_> {
    fn comparison(&self) -> Option<Comparison> {
        let [first, second] = &self.cells[..] else { return None };
        // Between two designs, a few records more or less only follow the moment of the fault.
        Some(Comparison::with_tolerance(first.result()?, second.result()?, Tolerance::Quarter))
    }

    /// Whether one column lacks a copy for longer, and its cell says so.
    fn has_longer_copy(&self) -> bool {
        let is_longer = self.comparison().is_some_and(|it| it.differs_in(Measure::WithFewerCopies));
        is_longer && self.cells.iter().filter_map(Cell::result).any(lacks_a_copy_for_long)
    }

    /// Whether the application blocks in one column only.
    fn blocks_only_one(&self) -> bool {
        let runs = self.cells.iter().filter_map(Cell::result);
        runs.filter(|run| run.harm(Measure::Blocked).is_some()).count() == 1
    }

    /// Whether more of the same number of partitions stop in one column.
    fn stops_more_partitions(&self) -> bool {
        self.comparison().is_some_and(|it| {
            it.before.partitions == it.now.partitions && it.differs_in(Measure::StoppedPartitions)
        })
    }

    fn differs(&self) -> bool {
        let [first, second] = &self.cells[..] else { return false };
        if self.cells.contains(&Cell::Pending) || first.label(Lang::En) == second.label(Lang::En) {
            return false;
        }
        match self.comparison() {
            _ if self.gravities().is_some_and(|[own, other]| own != other) => true,
            _ if self.blocks_only_one() || self.stops_more_partitions() => true,
            // While both wait for a repair, the script decides how much fails.
            Some(comparison) if self.both_wait_for_repair() => {
                let recovery = |run: &Assessment| match run.writes.ending {
                    Ending::Repaired { recovery, .. } => recovery,
                    _ => 0,
                };
                let goes_on_writing = |run: &Assessment| run.writes.ending == Ending::ByItself;
                comparison.differences.iter().any(|it| it.harm == Some(Harm::Records))
                    || goes_on_writing(&comparison.before) != goes_on_writing(&comparison.now)
                    || recovery(&comparison.before).abs_diff(recovery(&comparison.now))
                        >= LONG_OUTAGE_MS
            }
            Some(comparison) if comparison.not_comparable.is_none() => {
                comparison
                    .differences
                    .iter()
                    .any(|it| it.harm.is_some() || it.measure == Measure::WithoutWrites)
                    || self.has_longer_copy()
            }
            _ => true,
        }
    }
}

impl<'a> Table<'a> {
    /// `result` has no answer for a run that is still to be played.
    pub fn new(
        columns: Vec<(String, Column<'a>)>,
        result: impl Fn(&FailureScenario, &Settings) -> Option<Assessment>,
    ) -> Table<'a> {
        let mut all = Vec::from_iter(columns.iter().flat_map(|(_, column)| column.failures));
        // A cluster without zones plays the loss of one of two assumed zones, which can't stand beside real ones.
        if all.iter().any(|failure| failure.id.zone.is_some()) {
            all.retain(|it| it.id.name != Failure::ZONE_LOST.name || it.id.zone.is_some());
        }
        // The failure of a client needs that client in each column.
        all.retain(|it| {
            it.id.zone.is_some()
                || columns.iter().all(|(_, column)| column.failure(&it.id).is_some())
        });
        all.sort_shared_by_key(|failure| {
            let mut listed = Failure::COMPARED.iter().copied().chain(Failure::of_application());
            let place = listed.position(|it| it.name == failure.id.name);
            (place, failure.id.zone.clone())
        });
        all.dedup_by_key(|failure| failure.id.clone());
        let row = |failure: &'a FailureScenario| {
            let cell = |(_, column): &(String, Column<'a>)| match column.failure(&failure.id) {
                Some(own) => result(own, &column.settings).map_or(Cell::Pending, Cell::Played),
                None => Cell::NoSuchZone,
            };
            Row { failure, cells: columns.iter().map(cell).collect() }
        };
        let (healthy, rows) = (row(all[0]), all[1..].iter().copied().map(row).collect());
        Table { columns, healthy, rows }
    }

    #[must_use]
    pub fn is_complete(&self) -> bool {
        self.rows.iter().chain([&self.healthy]).all(|row| !row.cells.contains(&Cell::Pending))
    }

    /// The rows in which two columns differ, the most important first, and then the others.
    #[must_use]
    pub fn differing_and_alike(&self) -> (Vec<&Row<'a>>, Vec<&Row<'a>>) {
        let (mut differing, alike): (Vec<_>, Vec<_>) =
            self.rows.iter().partition(|row| row.differs());
        differing.sort_shared_by_key(|row| std::cmp::Reverse(row.importance()));
        (differing, alike)
    }

    /// The cells of a row in one line. Cells that read alike come once.
    #[must_use]
    pub fn line(&self, row: &Row<'_>, lang: Lang) -> String {
        let texts = Vec::from_iter(row.cells.iter().filter_map(|it| Some(it.label(lang)?.text())));
        if texts.iter().all(|text| *text == texts[0]) {
            return texts.into_iter().next().unwrap_or_default();
        }
        let named =
            self.columns.iter().zip(texts).map(|((name, _), text)| format!("({name}) {text}"));
        Vec::from_iter(named).join(" ")
    }

    /// What two columns differ in while nothing fails, each with its title and its two values.
    #[must_use]
    pub fn standing_costs(&self, lang: Lang) -> Vec<(String, [String; 2])> {
        let Some(comparison) = self.healthy.comparison() else { return Vec::new() };
        let runs = [&comparison.before, &comparison.now];
        let copies = runs.map(|run| words::copies(lang, run.number(Measure::Storage)));
        let ack_times = runs.map(|run| run.figure(Measure::AckTime, lang));
        let rows = [
            (Measure::Storage, words::row_storage(lang), copies),
            (Measure::AckTime, words::row_ack_time(lang), ack_times),
        ];
        let differing = rows.into_iter().filter(|(measure, ..)| comparison.differs_in(*measure));
        differing.map(|(_, title, values)| (title, values)).collect()
    }
}

/// What stands for the rows that are alike. A harm that both columns have must not pass for none.
#[must_use]
pub fn alike_summary(rows: &[&Row<'_>], lang: Lang) -> Option<String> {
    let count = |gravity| {
        let is_in_both =
            |row: &&&Row<'_>| row.cells.iter().all(|it| Gravity::of(it) == Some(gravity));
        Some(rows.iter().filter(is_in_both).count()).filter(|count| *count > 0)
    };
    let losses = count(Gravity::Loss).map(|count| words::alike_losses(lang, count));
    let repairs = count(Gravity::Repair).map(|count| match losses {
        Some(_) => words::alike_repairs(lang, count),
        None => words::alike_only_repairs(lang, count),
    });
    let alike = words::sentence(lang, words::alike(lang, failures(rows.len(), lang)?));
    Some(Vec::from_iter([alike].into_iter().chain(losses).chain(repairs)).join(" "))
}
