//! The measures of consumers and applications in words.

use highwater_engine::capacity::Amount;
use highwater_messages::assessment::{for_time, join};
use highwater_messages::{Lang, consumers as words, mirror};
use highwater_protocol::group::COMMIT_TIMEOUT;
use highwater_scenario::availability::OutageCause;

use super::{Assessment, Measure, short_duration};

impl Assessment {
    /// `m2`, `m1 and m2`, `3 records` or `15 MB`
    pub(crate) fn subject(&self, measure: Measure, lang: Lang) -> String {
        match (self.effects.names(measure), self.amount(measure)) {
            (Some(names), Amount::Records(count)) if count == names.count() => names.text(lang),
            (_, amount) => mirror::amount(lang, amount),
        }
    }

    /// Whether a clause about a measure begins with the name of a record or a method, which keeps its case in a sentence.
    #[must_use]
    pub fn starts_with_name(&self, measure: Measure, lang: Lang) -> bool {
        if measure == Measure::WithoutReads {
            return self.reads.cause == Some(OutageCause::BlockedCommit);
        }
        self.effects.names(measure).is_some_and(|names| {
            self.describe(measure, lang).starts_with(&format!("{} ", names.text(lang)))
        })
    }

    /// What the applications have done with the records that a measure counts; `None` for a measure of something else.
    pub(super) fn describe_effect(&self, measure: Measure, lang: Lang) -> Option<String> {
        use Amount::{Bytes, Records};
        let subject = self.subject(measure, lang);
        let (copies, repeats) = (self.effects.most_copies, self.effects.most_repeats);
        Some(match (measure, self.amount(measure)) {
            (Measure::Unprocessed, Records(0)) => words::none_skipped(lang),
            (Measure::Unprocessed, _) if let Some(group) = self.effects.skipping_group => {
                words::group_skips(lang, subject, group.text(lang))
            }
            (Measure::Unprocessed, Records(1) | Bytes(_)) => words::one_skipped(lang, subject),
            (Measure::Unprocessed, _) => words::many_skipped(lang, subject),
            (Measure::Reprocessed, Records(0)) => words::none_repeated(lang),
            (Measure::Reprocessed, Records(1) | Bytes(_)) if repeats > 2 => {
                words::one_repeated_often(lang, subject, repeats)
            }
            (Measure::Reprocessed, _) if repeats > 2 => {
                words::many_repeated_often(lang, subject, repeats)
            }
            (Measure::Reprocessed, Records(1) | Bytes(_)) => words::one_repeated(lang, subject),
            (Measure::Reprocessed, _) => words::many_repeated(lang, subject),
            (Measure::DeadLettered, Records(0)) => words::no_dead_letter(lang),
            (Measure::DeadLettered, Records(1) | Bytes(_)) => words::one_dead_letter(lang, subject),
            (Measure::DeadLettered, _) => words::many_dead_letters(lang, subject),
            (Measure::Duplicated, Records(0)) => words::none_duplicated(lang),
            (Measure::Duplicated, Records(1) | Bytes(_)) if copies > 2 => {
                words::one_duplicated_often(lang, subject, copies)
            }
            (Measure::Duplicated, _) if copies > 2 => {
                words::many_duplicated_often(lang, subject, copies)
            }
            (Measure::Duplicated, Records(1) | Bytes(_)) => words::one_duplicated(lang, subject),
            (Measure::Duplicated, _) => words::many_duplicated(lang, subject),
            (Measure::AbortedProcessed, Records(0)) => words::no_aborted_processed(lang),
            (Measure::AbortedProcessed, _) => words::processes_aborted(lang, subject),
            (Measure::HeldAtGate, Records(0)) => words::none_held(lang),
            (Measure::HeldAtGate, _) => words::gate_holds(lang, subject),
            (Measure::OneSided, Records(0)) => words::none_one_sided(lang),
            (Measure::OneSided, _) => match self.effects.incomplete_topic {
                Some(topic) => words::topic_lacks(lang, topic, subject),
                None => words::one_topic_lacks(lang, subject),
            },
            _ => return None,
        })
    }

    /// What this run has done with the events that another run has left in only one topic.
    pub(crate) fn describe_relayed(&self, other: &Assessment, lang: Lang) -> String {
        let subject = other.subject(Measure::OneSided, lang);
        match other.effects.incomplete_topic {
            _ if !self.effects.has_published_all => words::still_sending(lang, subject),
            Some(topic) => words::topic_gets(lang, topic, subject),
            None => words::none_one_sided(lang),
        }
    }

    /// The clause of a measure that follows from the records' waits; `None` for a measure of something else.
    pub(super) fn describe_wait(&self, measure: Measure, lang: Lang) -> Option<String> {
        let waits = &self.waits;
        Some(match measure {
            Measure::LongestWait => {
                let slowest = waits.slowest?;
                // A group that skips its backlog has not caught up.
                let skips = self.harm(Measure::Unprocessed).is_some();
                if slowest.has_lag()
                    || skips
                    || self.waits_for().is_some()
                    || self.harm(measure).is_none()
                {
                    slowest.text(lang)
                } else {
                    words::catches_up(lang, slowest.text(lang))
                }
            }
            Measure::GroupFallsBehind => match waits.behind {
                Some(group) => group.text(lang),
                None => words::none_behind(lang),
            },
            Measure::GroupStopped => match waits.stopped {
                Some(_) if waits.stopped_count > 1 => {
                    words::several_stopped(lang, waits.stopped_count)
                }
                Some(group) if waits.slowest == Some(group) => {
                    words::stopped(lang, group.reader(lang))
                }
                Some(group) => {
                    join(lang, [words::stopped(lang, group.reader(lang)), group.text(lang)])
                }
                None if waits.has_empty_group => words::none_left_waiting(lang),
                None => words::none_stopped(lang),
            },
            _ => return None,
        })
    }

    /// The wait for a second group that does not keep up. The measures describe only the slowest.
    #[must_use]
    pub fn describe_second_group(&self, lang: Lang) -> Option<String> {
        Some(self.waits.also_behind?.text(lang))
    }

    /// The outage of reads of an application that waits for its coordinator.
    pub(super) fn describe_blocked_commit(&self, lang: Lang) -> String {
        let total = short_duration(lang, self.outcome.without_reads);
        let extent = match self.reads.waits_for {
            Some(waits_for) => waits_for.text(lang),
            None => for_time(lang, total),
        };
        let clause = words::commit_blocks(lang, extent);
        if self.reads.longest < COMMIT_TIMEOUT {
            return clause;
        }
        words::commit_throws(lang, clause, short_duration(lang, COMMIT_TIMEOUT))
    }
}
