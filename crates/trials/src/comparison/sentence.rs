//! What settings survive, gain and cost over all failures.

use highwater_assessment::assessment::{Assessment, Details, Measure};
use highwater_assessment::changed::long_differences;
use highwater_assessment::comparison::Comparison;
use highwater_messages::metadata;
use highwater_messages::{Lang, assessment, capacity, result, tradeoffs as words};
use highwater_scenario::failures::{Failure, FailureClass};
use highwater_scenario::outcome::ByteOutcome;

use super::{FailureResults, Row};

impl FailureResults<'_> {
    /// [`FailureResults::survival`] and [`FailureResults::gain_and_cost`] as one text.
    #[must_use]
    pub fn sentence(&self, lang: Lang) -> String {
        [vec![self.survival(lang)], self.gain_and_cost(lang)].concat().join(" ")
    }

    /// How many failures of each class lose nothing.
    #[must_use]
    pub fn survival(&self, lang: Lang) -> String {
        if self.healthy.cell.outcome.acknowledged == 0 {
            return result::rejects_all(lang);
        }
        if is_overloaded(&self.healthy.cell) {
            return capacity::overloaded(lang);
        }
        let is_of_client = |row: &Row<'_>| {
            Failure::named(row.failure.id.name).is_some_and(Failure::is_of_application)
        };
        let losing = || self.rows.iter().filter(|row| row.cell.harms_records());
        let everyday = losing().filter(|row| row.failure.class == FailureClass::Everyday).count();
        let counts = match (losing().count(), self.rows.len()) {
            (0, total) => words::no_losses(lang, total),
            (count, total) if everyday == 0 => words::losses(lang, count, total),
            (count, total) if losing().any(is_of_client) => {
                let everyday = words::everyday_losses_with_clients(lang, everyday);
                format!("{} {everyday}", words::losses(lang, count, total))
            }
            (count, total) => {
                let everyday = words::everyday_losses(lang, everyday);
                format!("{} {everyday}", words::losses(lang, count, total))
            }
        };
        let of_one_broker = || {
            self.rows
                .iter()
                .filter(|row| row.failure.class == FailureClass::Everyday && !is_of_client(row))
        };
        // Otherwise a minimum that equals the replication factor would look best.
        let failing = of_one_broker().filter(|row| row.cell.outcome.rejected > 0);
        let sentence = match failing.count() {
            0 => counts,
            count => format!("{counts} {}", result::everyday_writes_fail(lang, count)),
        };
        let blocking = of_one_broker().filter(|row| row.cell.blocks_mainly_reads());
        let sentence = match blocking.count() {
            0 => sentence,
            count => format!("{sentence} {}", assessment::everyday_reads_stop(lang, count)),
        };
        self.with_reservations(sentence, lang)
    }

    /// The same, followed by the failures that lose records if they are few enough to name.
    #[must_use]
    pub fn survival_and_losses(&self, lang: Lang) -> String {
        let lost =
            self.rows.iter().filter(|row| row.cell.outcome.lost > 0 || row.cell.loses_metadata());
        let titles: Vec<String> =
            lost.map(|row| format!("“{}”", row.failure.title(lang))).collect();
        match titles.len() {
            1..=2 => {
                format!("{} {}", self.survival(lang), result::not_survived(lang, titles.join(", ")))
            }
            _ => self.survival(lang),
        }
    }

    /// A line for the gain and one for the cost, or one that says that there is neither. Equal columns have no lines.
    #[must_use]
    pub fn gain_and_cost(&self, lang: Lang) -> Vec<String> {
        if self.own.plays_like(self.reference) {
            return Vec::new();
        }
        let settings = long_differences(&self.reference.setup(), &self.own.setup(), lang);
        let (healthy, rows) =
            (self.healthy.comparison(), Vec::from_iter(self.rows.iter().map(Row::comparison)));
        let [gains, costs] = [Comparison::gains, Comparison::drawbacks]
            .map(|measures| phrases(&healthy, &rows, measures, lang));
        let list = |phrases: &[String]| {
            if phrases.is_empty() {
                words::none_in_these(lang)
            } else {
                assessment::join(lang, phrases.to_vec())
            }
        };
        let mut lines = if gains.is_empty() && costs.is_empty() {
            vec![words::no_difference(lang, settings)]
        } else {
            vec![words::gain_with(lang, settings, list(&gains)), words::cost(lang, list(&costs))]
        };
        if rows.iter().all(|row| !row.risks().is_empty()) {
            let risks =
                assessment::join(lang, healthy.risks().into_iter().map(|risk| risk.text(lang)));
            lines.push(format!("{} {risks}.", assessment::risk(lang)));
        }
        let not_compared =
            failures(rows.iter().filter(|row| row.not_comparable.is_some()).count(), lang);
        lines.extend(not_compared.map(|failures| assessment::not_compared_in(lang, failures)));
        lines
    }

    /// A sentence, followed by what its counts of losses leave out.
    fn with_reservations(&self, sentence: String, lang: Lang) -> String {
        let unharmed = || self.rows.iter().map(|row| &row.cell).filter(|it| !it.harms_records());
        let commits = failures(unharmed().filter(|it| it.outcome.lost_commits > 0).count(), lang);
        let open = Some(
            unharmed().filter(|cell| !cell.keeps_records() && !cell.depends_on_timing()).count(),
        )
        .filter(|count| *count > 0);
        let races =
            failures(self.rows.iter().filter(|row| row.cell.depends_on_timing()).count(), lang);
        let sentences = [
            Some(sentence),
            commits.map(|it| words::commits_lost(lang, it)),
            races.map(|failures| metadata::races(lang, failures)),
            open.map(|it| words::no_verdict(lang, it)),
            self.healthy.cell.outcome.mirror.map(|_| highwater_messages::mirror::source_only(lang)),
        ];
        sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
    }
}

/// Whether a healthy cluster can't keep up with its load.
pub(crate) fn is_overloaded(healthy: &Assessment) -> bool {
    let is_behind =
        |bytes: ByteOutcome| bytes.ends_with_fewer_copies || healthy.writes.waits_for.is_some();
    healthy.outcome.bytes.is_some_and(is_behind) || healthy.number(Measure::WriteRateDrop) > 0
}

/// The gains or the costs: each with the number of its failures, and then those of a healthy cluster.
fn phrases(
    healthy: &Comparison,
    rows: &[Comparison],
    measures: fn(&Comparison) -> Vec<Measure>,
    lang: Lang,
) -> Vec<String> {
    let of_healthy = measures(healthy);
    let mut counts: Vec<(RowDifference, usize)> = Vec::new();
    for measure in Measure::by_importance().filter(|measure| !of_healthy.contains(measure)) {
        for row in rows.iter().filter(|row| measures(row).contains(&measure)) {
            let difference = RowDifference::of(row, measure);
            match counts.iter_mut().find(|(known, _)| *known == difference) {
                Some((_, count)) => *count += 1,
                None => counts.push((difference, 1)),
            }
        }
    }
    let counted = counts
        .into_iter()
        .filter_map(|(difference, count)| Some(difference.text(failures(count, lang)?, lang)));
    counted
        .chain(
            of_healthy.iter().map(|measure| healthy.describe(*measure, Details::default(), lang)),
        )
        .collect()
}

/// What is counted over the failures.
#[derive(Clone, Copy, PartialEq, Eq)]
enum RowDifference {
    NewLoss,
    AvoidedLoss,
    AvoidedLossByWaiting,
    Less(Measure),
    More(Measure),
}

impl RowDifference {
    fn of(row: &Comparison, measure: Measure) -> RowDifference {
        match (measure, row.before.number(measure), row.now.number(measure)) {
            (Measure::Lost, 0, _) => RowDifference::NewLoss,
            (Measure::Lost, _, 0) if row.costs().contains(&Measure::WithoutWrites) => {
                RowDifference::AvoidedLossByWaiting
            }
            (Measure::Lost, _, 0) => RowDifference::AvoidedLoss,
            _ if row.gains().contains(&measure) => RowDifference::Less(measure),
            _ => RowDifference::More(measure),
        }
    }

    fn text(self, failures: String, lang: Lang) -> String {
        match self {
            RowDifference::NewLoss => words::adds_loss(lang, failures),
            RowDifference::AvoidedLoss => words::avoids_loss(lang, failures),
            RowDifference::AvoidedLossByWaiting => words::avoids_loss_by_waiting(lang, failures),
            RowDifference::Less(Measure::Lost) => words::smaller_loss(lang, failures),
            RowDifference::More(Measure::Lost) => words::larger_loss(lang, failures),
            RowDifference::Less(Measure::Rejected) => words::avoids_failed_writes(lang, failures),
            RowDifference::More(Measure::Rejected) => words::adds_failed_writes(lang, failures),
            RowDifference::Less(Measure::Unknown) => assessment::fewer_unknown_in(lang, failures),
            RowDifference::More(Measure::Unknown) => assessment::more_unknown_in(lang, failures),
            RowDifference::Less(Measure::WithoutWrites) => words::shorter_writes(lang, failures),
            RowDifference::More(Measure::WithoutWrites) => words::longer_writes(lang, failures),
            RowDifference::Less(Measure::WithoutReads) => words::shorter_reads(lang, failures),
            RowDifference::More(Measure::WithoutReads) => words::longer_reads(lang, failures),
            RowDifference::Less(Measure::WithoutLeader) => words::leader_sooner(lang, failures),
            RowDifference::More(Measure::WithoutLeader) => words::leader_later(lang, failures),
            RowDifference::Less(Measure::AckTime) => words::faster_acks(lang, failures),
            RowDifference::More(Measure::AckTime) => words::slower_acks(lang, failures),
            RowDifference::Less(measure) => {
                assessment::less_in(lang, measure.label(lang), failures)
            }
            RowDifference::More(measure) => {
                assessment::more_in(lang, measure.label(lang), failures)
            }
        }
    }
}

/// `2 failures`; `None` for none.
pub(crate) fn failures(count: usize, lang: Lang) -> Option<String> {
    match count {
        0 => None,
        1 => Some(words::one_failure(lang)),
        count => Some(words::some_failures(lang, count)),
    }
}
