//! The main difference between two setups, and what the other one has in its favour.

use highwater_assessment::assessment::{Assessment, Ending, Measure};
use highwater_messages::{Lang, step, tradeoffs as words};
use highwater_protocol::BrokerSet;
use highwater_protocol::sorting::SharedSort;
use highwater_scenario::failures::FailureClass;
use highwater_scenario::outcome::LostLogs;
use highwater_storyboard::label::blames_last_leader;

use super::{Cell, Row, Table};
use crate::comparison::is_overloaded;

/// What a failure does to a setup, the worst last.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(super) enum Gravity {
    Recovers,
    Repair,
    Loss,
}

impl Gravity {
    /// `None` if the cell does not show it.
    pub(super) fn of(cell: &Cell) -> Option<Gravity> {
        let run = cell.result()?;
        match run {
            _ if run.harms_records() || run.outcome.metadata.is_some() => Some(Gravity::Loss),
            _ if run.needs_repair() => Some(Gravity::Repair),
            _ => run.keeps_records().then_some(Gravity::Recovers),
        }
    }
}

/// A failure that a design is expected to survive comes before a disaster, and within each a loss before an outage.
type Importance = (bool, Gravity);

/// A sentence about a failure, the worse column and the better one.
type Wording<'a> = fn(Lang, String, &'a str, &'a str) -> String;

impl Row<'_> {
    fn is_expected(&self) -> bool {
        self.failure.class == FailureClass::Everyday || self.failure.id.zone.is_some()
    }

    /// An outage that lasts until the repair is not better for the chance that it might have ended later by itself.
    pub(super) fn both_wait_for_repair(&self) -> bool {
        let runs = || self.cells.iter().filter_map(Cell::result);
        runs().any(Assessment::needs_repair)
            && runs().all(|run| run.needs_repair() || run.writes.ending == Ending::WithRepair)
    }

    pub(super) fn gravities(&self) -> Option<[Gravity; 2]> {
        let least = if self.both_wait_for_repair() { Gravity::Repair } else { Gravity::Recovers };
        let own = [Gravity::of(self.cells.first()?)?, Gravity::of(self.cells.get(1)?)?];
        Some(own.map(|gravity| gravity.max(least)))
    }

    /// The worse column and what happens in it, if the other one is spared that.
    fn worse(&self) -> Option<(usize, Gravity)> {
        let [first, second] = self.gravities()?;
        (first != second).then_some((usize::from(first < second), first.max(second)))
    }

    pub(super) fn importance(&self) -> Option<Importance> {
        self.worse().map(|(_, gravity)| (self.is_expected(), gravity))
    }

    /// The sentence for what a column has more of: lost records, or else any other harm.
    fn greater_amount<'a>(&self, worse: usize, is_loss: bool) -> Option<Wording<'a>> {
        let comparison = self.comparison().filter(|it| it.not_comparable.is_none())?;
        let (harms, run, other) = match worse {
            0 => (comparison.gains(), &comparison.before, &comparison.now),
            _ => (comparison.costs(), &comparison.now, &comparison.before),
        };
        if is_loss {
            let wording: Wording<'a> = match run.lost_logs {
                _ if other.outcome.lost == 0 => words::only_one_loses,
                LostLogs::All if blames_last_leader(run) && !blames_last_leader(other) => {
                    words::may_lose_all
                }
                LostLogs::All => words::loses_all,
                LostLogs::Some | LostLogs::None => words::loses_more,
            };
            return harms.contains(&Measure::Lost).then_some(wording);
        }
        // Where both lose records, the one that has lost more has less to copy, and is back sooner.
        if self.gravities() == Some([Gravity::Loss; 2]) {
            return None;
        }
        // What the other column gains by losing records is no advantage.
        if other.outcome.lost > 0 {
            return harms.contains(&Measure::WithoutWrites).then_some(words::waits_instead);
        }
        if self.blocks_only_one() && harms.contains(&Measure::Blocked) {
            return Some(words::only_one_blocks);
        }
        harms.into_iter().find_map(|harm| match harm {
            Measure::WithoutWrites => Some(words::stops_longer as Wording<'a>),
            Measure::StoppedPartitions if self.stops_more_partitions() => Some(words::stops_more),
            Measure::Rejected if !self.both_wait_for_repair() => Some(words::fails_more),
            Measure::WithFewerCopies if self.has_longer_copy() => Some(words::copies_longer),
            _ => None,
        })
    }
}

/// A reason against one column.
struct Reason {
    worse: usize,
    importance: Importance,
    sentence: String,
}

impl Table<'_> {
    /// The main difference, followed by the main one in the other direction. Empty until two columns have been played.
    #[must_use]
    pub fn main_differences(&self, lang: Lang) -> Vec<String> {
        let [(_, first), (_, second)] = &self.columns[..] else { return Vec::new() };
        if !self.is_complete() {
            return Vec::new();
        }
        if first.plays_like(*second) {
            return vec![words::same_setups(lang)];
        }
        let unusable = Vec::from_iter([0, 1].into_iter().filter_map(|it| self.unusable(it, lang)));
        if !unusable.is_empty() {
            return unusable;
        }
        let (of_zones, shared) = self.of_zones(lang);
        let of_rows = self.rows.iter().filter_map(|row| self.reason(row, lang));
        // Of equally important reasons, `max_by_key` takes the last.
        let reasons = Vec::from_iter(of_rows.rev().chain(of_zones));
        let main = reasons.iter().max_by_key(|reason| reason.importance);
        let others = reasons.iter().filter(|it| main.is_some_and(|main| main.worse != it.worse));
        let opposite = others.max_by_key(|reason| reason.importance);
        let lesser = [0, 1].into_iter().filter(|it| reasons.iter().all(|other| other.worse != *it));
        let lesser = lesser.flat_map(|worse| self.greater_amounts(worse, lang));
        let is_main_expected = main.is_some_and(|reason| reason.importance.0);
        let main = main.map_or_else(|| words::same_harms(lang), |it| it.sentence.clone());
        let opposite = opposite.map(|reason| match reason.importance {
            (false, _) if is_main_expected => {
                format!("{} {}", reason.sentence, words::needs_disaster(lang))
            }
            _ => reason.sentence.clone(),
        });
        let workload = (!first.has_workload_of(*second)).then(|| words::other_workload(lang));
        let others = opposite.into_iter().chain(lesser).chain(shared).chain(workload);
        [main].into_iter().chain(others).chain(self.unused_brokers(lang)).collect()
    }

    /// The reason that a row gives, with the other failures that are as important and give the same one.
    fn reason(&self, row: &Row<'_>, lang: Lang) -> Option<Reason> {
        let rank = |row: &Row<'_>| {
            row.failure.id.zone.is_none().then_some((row.worse()?.0, row.importance()?))
        };
        let (worse, importance @ (_, gravity)) = rank(row)?;
        let text =
            if gravity == Gravity::Loss { words::only_one_loses } else { words::only_one_stops };
        let mut sentence =
            text(lang, row.failure.title(lang), self.name(worse), self.name(1 - worse));
        let others =
            self.rows.iter().filter(|it| it.failure.id != row.failure.id && rank(it) == rank(row));
        let titles = Vec::from_iter(others.map(|it| format!("“{}”", it.failure.title(lang))));
        if !titles.is_empty() {
            sentence = format!("{sentence} {}", words::also_in(lang, step::list(lang, &titles)));
        }
        Some(Reason { worse, importance, sentence })
    }

    /// Where a column has a harm for longer or in more places, and where it loses more records. A failure that a design
    /// is expected to survive comes first.
    fn greater_amounts(&self, worse: usize, lang: Lang) -> Vec<String> {
        let mut rows = self.differing_and_alike().0;
        rows.sort_shared_by_key(|row| !row.is_expected());
        let first = |is_loss: bool| {
            rows.iter().find_map(|row| {
                let wording = row.greater_amount(worse, is_loss)?;
                Some(wording(lang, row.failure.title(lang), self.name(worse), self.name(1 - worse)))
            })
        };
        [false, true].into_iter().filter_map(first).collect()
    }

    /// More brokers make no difference while they have no replicas.
    fn unused_brokers(&self, lang: Lang) -> Option<String> {
        let [first, second] = [0, 1].map(|column| {
            let setup = self.columns[column].1.setup();
            let config = setup.settings.config(&setup.scenario);
            let replicas =
                config.topics.iter().flat_map(|topic| topic.assignments.iter().flatten());
            (config.brokers.len(), BrokerSet::from_iter(replicas.copied()).len(), column)
        });
        let (count, used, column) = first.max(second);
        (first.0 != second.0 && used < count)
            .then(|| words::unused_brokers(lang, self.name(column), used, count))
    }

    fn name(&self, column: usize) -> &str {
        &self.columns[column].0
    }

    fn unusable(&self, column: usize, lang: Lang) -> Option<String> {
        let healthy: &Assessment = self.healthy.cells[column].result()?;
        if healthy.outcome.acknowledged == 0 {
            return Some(words::never_writes(lang, self.name(column)));
        }
        is_overloaded(healthy).then(|| words::overloaded(lang, self.name(column)))
    }

    /// Each column is judged by its worst zone, since the zones of two clusters need not correspond. Without a
    /// difference, there is a sentence if both are harmed.
    fn of_zones(&self, lang: Lang) -> (Option<Reason>, Option<String>) {
        let [first, second] = [0, 1].map(|column| self.worst_zone(column, lang));
        let gravities = [&first, &second].map(|it| it.as_ref().map(|(gravity, _)| *gravity));
        let text = |own: &Option<(Gravity, String)>, column| match own {
            Some((_, sentence)) => sentence.clone(),
            None => words::zones_unset(lang, self.name(column)),
        };
        let mut sentences = [text(&first, 0), text(&second, 1)];
        // Without zones, Kafka does nothing to keep the replicas apart.
        let [own, other] = gravities.map(|gravity| gravity.unwrap_or(Gravity::Repair));
        if own == other {
            let is_harmed = gravities.iter().flatten().any(|it| *it > Gravity::Recovers);
            return (None, is_harmed.then(|| sentences.join(" ")));
        }
        let worse = usize::from(own < other);
        if own.min(other) == Gravity::Repair && gravities[1 - worse].is_some() {
            sentences[1 - worse] = words::zones_keep_records(lang, self.name(1 - worse));
        }
        let sentence = format!("{} {}", sentences[1 - worse], sentences[worse]);
        (Some(Reason { worse, importance: (true, own.max(other)), sentence }), None)
    }

    fn worst_zone(&self, column: usize, lang: Lang) -> Option<(Gravity, String)> {
        let zones = self.rows.iter().filter_map(|row| {
            Some((row.failure.id.zone.as_deref()?, Gravity::of(&row.cells[column])?))
        });
        let zones = Vec::from_iter(zones);
        let worst = zones.iter().map(|(_, gravity)| *gravity).max()?;
        let mut names =
            Vec::from_iter(zones.iter().filter(|(_, it)| *it == worst).map(|(zone, _)| *zone));
        let (name, is_any, last) = (self.name(column), names.len() == zones.len(), names.pop()?);
        let zone = if names.is_empty() {
            last.to_owned()
        } else {
            words::one_of(lang, names.join(", "), last)
        };
        let sentence = match worst {
            Gravity::Recovers => words::zones_keep_writing(lang, name),
            Gravity::Repair if is_any => words::zones_stop_all(lang, name),
            Gravity::Repair => words::zones_stop(lang, name, zone),
            Gravity::Loss => words::zones_lose(lang, name, zone),
        };
        Some((worst, sentence))
    }
}
