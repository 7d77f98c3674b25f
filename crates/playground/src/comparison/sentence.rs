//! What settings survive, gain and cost over all failures.

use std::cmp::Ordering;

use highwater_answers::changed::differing_settings;
use highwater_answers::outcome::ack_latency;
use highwater_phrase::{Lang, capacity, result, step, tradeoffs as words};
use highwater_scenario::failures::FailureClass;

use super::{Comparison, Row};
use crate::label::{differs, reads_compared, slow_ack};

/// Says in how many failures something is better, or worse.
type Phrase = fn(Lang, String) -> String;

/// Compares one cost of the settings with that of the reference, in one failure. Less is better.
type Measure = fn(&Row<'_>) -> Ordering;

const MEASURES: [(Measure, Phrase, Phrase); 6] = [
    (has_loss, words::avoids_loss, words::adds_loss),
    (waits_instead_of_losing, words::avoids_loss_by_waiting, words::adds_loss),
    (size_of_loss, words::smaller_loss, words::larger_loss),
    (has_failed_writes, words::avoids_failed_writes, words::adds_failed_writes),
    (write_outage, words::shorter_writes, words::longer_writes),
    (read_outage, words::shorter_reads, words::longer_reads),
];

impl Comparison<'_> {
    /// [`Comparison::survival`] and [`Comparison::gain_and_cost`] as one text.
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
        let healthy = &self.healthy.cell;
        if healthy.outcome.bytes.is_some_and(|it| it.ends_with_fewer_copies || healthy.ends_stopped)
        {
            return capacity::overloaded(lang);
        }
        let [(everyday, of_everyday), (disasters, of_disasters)] =
            [FailureClass::Everyday, FailureClass::Disaster].map(|class| {
                let rows = || self.rows.iter().filter(|row| row.failure.class == class);
                (rows().filter(|row| row.cell.is_clear()).count(), rows().count())
            });
        let counts = words::survival(lang, everyday, of_everyday, disasters, of_disasters);
        // Otherwise a minimum that equals the replication factor would look best.
        let failing = self
            .rows
            .iter()
            .filter(|row| row.failure.class == FailureClass::Everyday && row.cell.failed() > 0);
        let sentence = match failing.count() {
            0 => counts,
            count => format!("{counts} {}", result::everyday_writes_fail(lang, count)),
        };
        self.with_reservations(sentence, lang)
    }

    /// The same, followed by the failures that lose records if they are few enough to name.
    #[must_use]
    pub fn survival_and_losses(&self, lang: Lang) -> String {
        let lost = self.rows.iter().filter(|row| row.cell.outcome.lost > 0);
        let titles: Vec<String> =
            lost.map(|row| format!("“{}”", row.failure.title(lang))).collect();
        match titles.len() {
            1..=2 => {
                format!("{} {}", self.survival(lang), result::not_survived(lang, titles.join(", ")))
            }
            _ => self.survival(lang),
        }
    }

    /// A line for the gain and one for the cost, or one that says that there is neither. Equal settings have no lines.
    #[must_use]
    pub fn gain_and_cost(&self, lang: Lang) -> Vec<String> {
        let failure = self.healthy.failure;
        if failure.plays_alike(&self.settings, &self.reference) {
            return Vec::new();
        }
        let [before, now] = [self.reference, self.settings].map(|it| failure.with_acks(it));
        let settings = differing_settings(&failure.scenario, &before, &now, lang);
        let lists = [Ordering::Less, Ordering::Greater].map(|it| self.differences(it, lang));
        if lists.iter().all(Vec::is_empty) {
            return vec![words::no_difference(lang, settings)];
        }
        let [gains, costs] = lists.map(|list| {
            if list.is_empty() { words::none_in_these(lang) } else { step::list(lang, &list) }
        });
        vec![words::gain_with(lang, settings, gains), words::cost(lang, costs)]
    }

    /// A sentence, followed by what its counts of losses leave out.
    fn with_reservations(&self, sentence: String, lang: Lang) -> String {
        let unharmed = || self.rows.iter().map(|row| &row.cell).filter(|it| !it.is_harmed());
        let commits = failures(unharmed().filter(|it| it.outcome.lost_commits > 0).count(), lang);
        let open = Some(unharmed().filter(|it| !it.is_clear()).count()).filter(|count| *count > 0);
        let sentences = [
            Some(sentence),
            commits.map(|it| words::commits_lost(lang, it)),
            open.map(|it| words::no_verdict(lang, it)),
            self.healthy.cell.outcome.mirror.map(|_| highwater_phrase::mirror::source_only(lang)),
        ];
        sentences.into_iter().flatten().collect::<Vec<_>>().join(" ")
    }

    /// The costs that are less than the reference's, or those that are greater.
    fn differences(&self, direction: Ordering, lang: Lang) -> Vec<String> {
        let phrase = |(measure, better, worse): (Measure, Phrase, Phrase)| {
            let failures =
                failures(self.rows.iter().filter(|row| measure(row) == direction).count(), lang)?;
            Some(if direction == Ordering::Less { better } else { worse }(lang, failures))
        };
        let mut phrases: Vec<String> = MEASURES.into_iter().filter_map(phrase).collect();
        let (own, theirs) = (self.healthy.cell.outcome, self.healthy.reference.outcome);
        match own.ack_latency_p50.zip(theirs.ack_latency_p50) {
            Some((0, 1..)) if direction == Ordering::Less => phrases.push(words::no_wait(lang)),
            Some((own, theirs)) if own.cmp(&theirs) == direction => {
                let [own, theirs] = [own, theirs].map(|ms| ack_latency(lang, ms));
                phrases.push(words::other_latency(lang, own, theirs));
            }
            _ => phrases.extend(phrase((has_slow_acks, words::faster_acks, words::slower_acks))),
        }
        if own.storage_factor.cmp(&theirs.storage_factor) == direction {
            let storage =
                if direction == Ordering::Less { words::less_storage } else { words::more_storage };
            phrases.push(storage(lang, own.storage_factor, theirs.storage_factor));
        }
        phrases
    }
}

/// `2 failures`; `None` for none.
fn failures(count: usize, lang: Lang) -> Option<String> {
    match count {
        0 => None,
        1 => Some(words::one_failure(lang)),
        count => Some(words::some_failures(lang, count)),
    }
}

fn has_loss(row: &Row<'_>) -> Ordering {
    if row.cell.is_harmed() && !row.reference.is_harmed() {
        Ordering::Greater
    } else if avoids_loss(row) && write_outage(row) != Ordering::Greater {
        Ordering::Less
    } else {
        Ordering::Equal
    }
}

/// Never greater: [`has_loss`] counts every new loss.
fn waits_instead_of_losing(row: &Row<'_>) -> Ordering {
    let waits = avoids_loss(row) && write_outage(row) == Ordering::Greater;
    if waits { Ordering::Less } else { Ordering::Equal }
}

fn avoids_loss(row: &Row<'_>) -> bool {
    row.cell.is_clear() && row.reference.is_harmed()
}

fn size_of_loss(row: &Row<'_>) -> Ordering {
    match (row.cell.outcome.lost, row.reference.outcome.lost) {
        (1.., 1..) => where_applicable(row, row.cell.loss_size().cmp(&row.reference.loss_size())),
        _ => Ordering::Equal,
    }
}

fn has_failed_writes(row: &Row<'_>) -> Ordering {
    let order = (row.cell.failed() > 0).cmp(&(row.reference.failed() > 0));
    // With acks=0, a write that would have failed is lost instead.
    let better = if order.is_lt() { &row.cell } else { &row.reference };
    if better.is_clear() { order } else { Ordering::Equal }
}

fn write_outage(row: &Row<'_>) -> Ordering {
    let (own, theirs) = (row.cell.outcome.without_writes, row.reference.outcome.without_writes);
    if differs(own, theirs) { where_applicable(row, own.cmp(&theirs)) } else { Ordering::Equal }
}

fn read_outage(row: &Row<'_>) -> Ordering {
    where_applicable(row, reads_compared(&row.cell, &row.reference))
}

fn has_slow_acks(row: &Row<'_>) -> Ordering {
    if write_outage(row) != Ordering::Equal {
        return Ordering::Equal;
    }
    where_applicable(row, slow_ack(&row.cell).is_some().cmp(&slow_ack(&row.reference).is_some()))
}

/// The side that played only part of a failure can't be the better one.
fn where_applicable(row: &Row<'_>, order: Ordering) -> Ordering {
    let better = if order == Ordering::Less { &row.cell } else { &row.reference };
    if better.is_partial { Ordering::Equal } else { order }
}
