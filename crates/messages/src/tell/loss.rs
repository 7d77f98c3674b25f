//! The sentence and the card of one loss, which can span many batches. Every slice of losses here has at least one.

use highwater_engine::capacity::Amount;
use highwater_engine::event::RemovedBy;
use highwater_engine::verdict::{Loss, LostBy};
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, BrokerSet, RecordId};

use super::reason::LossCause;
use super::verdict::{Card, cut_short, loss_cause};
use super::{Sentence, Teller};
use crate::argument::List;
use crate::compose::{TextValue, said, sentence, template, text};
use crate::keys::Key;
use crate::{capacity, caption, grouped, outcome};

/// A loss of more batches than this does not list their names.
const NAMES_MAX: usize = 4;

impl Teller<'_> {
    pub(super) fn loss_sentence(&self, losses: &[&Loss]) -> Sentence {
        let (locale, acks) = (self.locale, &self.acks_of(losses));
        let is_part_of_load =
            |loss| self.lost_bytes(loss) > 0 && self.cluster.ledger().record_unit().is_some();
        let what = match losses {
            [loss] if self.is_commit(loss) => {
                return sentence!(locale, VerdictCommitLost { records: self.lost(loss) });
            }
            [loss] if !is_part_of_load(loss) && loss.acks == Acks::None => {
                text!(locale, VerdictSentLost { records: self.lost(loss) })
            }
            [loss] if !is_part_of_load(loss) => {
                text!(locale, VerdictLost { acks, records: self.lost(loss) })
            }
            _ => {
                let (amount, period) = (&self.amount(losses), &self.period(losses));
                if self.is_commit(losses[0]) {
                    text!(locale, LossCommits { count: record_count(losses), period })
                } else if are_acknowledged(losses) {
                    text!(locale, LossAcked { acks, amount, period })
                } else {
                    text!(locale, LossSent { acks, amount, period })
                }
            }
        };
        Sentence::new(what, self.why_lost(losses))
    }

    /// Why the leader lacks the records, and where their last copies are.
    fn why_lost(&self, losses: &[&Loss]) -> String {
        let (locale, (broker, _)) = (self.locale, self.loser(losses[0]));
        let cause_of = |loss: &Loss| LossCause::of(self.cluster.ledger(), loss, self.loser(loss).1);
        let cause = match distinct(losses, cause_of)[..] {
            [LossCause::Truncated(rule)] => {
                text!(locale, WhyLostCut { broker, rule: cut_short(rule) })
            }
            [LossCause::PowerCut] => text!(locale, WhyLostPowerCut { broker }),
            [LossCause::EmptyLog] => text!(locale, WhyLostEmptyLog { broker }),
            [LossCause::Retried] => text!(locale, WhyLostRetried { broker }),
            [LossCause::NeverHad] => text!(locale, WhyLostNeverHad { broker }),
            [LossCause::NotAppended] => return text!(locale, WhyLostUnappended { broker }),
            _ => text!(locale, LossLeaderLacks { broker }),
        };
        let all_copies: BrokerSet =
            losses.iter().flat_map(|loss| loss.last_copies.iter()).collect();
        let copies = match ids(all_copies).as_slice() {
            [] if losses.iter().any(|loss| self.cluster.is_tiered(loss.partition)) => {
                text!(locale, TierNotRestored)
            }
            [] => text!(locale, NoCopyLeft),
            holders if losses.iter().any(|loss| loss.last_copies != all_copies) => {
                text!(locale, LossPartsOn { brokers: List(holders) })
            }
            // Such a follower truncates the records or halts, depending on its high watermark.
            holders if !self.cluster.kafka().cuts_to_shorter_leader() => {
                text!(locale, LastCopyOn { brokers: List(holders) })
            }
            holders => text!(locale, LastCopyDropped { brokers: List(holders) }),
        };
        format!("{cause} {copies}")
    }

    pub(super) fn loss_card(&self, losses: &[&Loss]) -> Card {
        let (locale, ledger) = (self.locale, self.cluster.ledger());
        let row =
            |term: Key, texts: Vec<String>| (said(locale.lang, term).to_owned(), texts.join("; "));
        let what = if let [loss] = losses {
            let offsets = TextValue::Offsets(loss.first.0, loss.end.0);
            let place = match ledger.batch(loss.batch).acked_append {
                Some(append) => text!(locale, CardOffsetAndEpoch { offsets, epoch: append.epoch }),
                None => text!(locale, FateNeverAppended),
            };
            (self.name(loss), place)
        } else {
            (self.amount(losses), text!(locale, LossWritten { period: &self.period(losses) }))
        };
        let causes = distinct(losses, |loss| loss_cause(locale, ledger, loss, self.loser(loss).1));
        let mut copies = distinct(losses, |loss| match ids(loss.last_copies).as_slice() {
            [] => text!(locale, Nowhere),
            holders if self.is_left(loss) => {
                text!(locale, CardLastCopyOn { brokers: List(holders) })
            }
            holders => text!(locale, CardLastCopyGone { brokers: List(holders) }),
        });
        if copies.len() > 1 {
            copies = copies.iter().map(|copies| text!(locale, LossCardPart { copies })).collect();
        }
        Card {
            title: self.loss_title(losses),
            rows: vec![what, row(Key::CardWhoLost, causes), row(Key::CardLastCopy, copies)],
        }
    }

    fn loss_title(&self, losses: &[&Loss]) -> String {
        let (locale, acks, amount) = (self.locale, &self.acks_of(losses), self.lost_amount(losses));
        let (count, bytes) = match amount {
            Amount::Records(count) => (count, 0),
            Amount::Bytes(bytes) => (record_count(losses).into(), bytes),
        };
        let are_only_sent = losses.iter().all(|loss| loss.acks == Acks::None);
        match bytes {
            _ if self.is_commit(losses[0]) && count == 1 => text!(locale, CardCommitLost),
            _ if self.is_commit(losses[0]) => text!(locale, LossCardCommits { count }),
            0 if are_only_sent => text!(locale, CardSentLost { count }),
            bytes if are_only_sent => capacity::sent_lost(locale.lang, capacity::size(bytes)),
            _ if !are_acknowledged(losses) => {
                text!(locale, LossCard { amount: &self.amount(losses) })
            }
            0 if count == 1 => text!(locale, CardLostOne { acks }),
            0 => text!(locale, CardLostMany { acks, count }),
            bytes => capacity::acked_lost(locale.lang, capacity::size(bytes)),
        }
    }

    fn acks_of(&self, losses: &[&Loss]) -> String {
        let names = distinct(losses, |loss| caption::acks(loss.acks).to_owned()).into_iter();
        names
            .reduce(|first, second| {
                text!(self.locale, LossEither { first: &first, second: &second })
            })
            .unwrap_or_default()
    }

    /// What is lost, in the unit of the run.
    fn lost_amount(&self, losses: &[&Loss]) -> Amount {
        let bytes = losses.iter().map(|loss| self.lost_bytes(loss)).sum();
        Amount::in_unit(record_count(losses).into(), bytes, self.cluster.ledger().record_unit())
    }

    fn plain_amount(&self, losses: &[&Loss]) -> String {
        match self.lost_amount(losses) {
            Amount::Records(1) => text!(self.locale, PairOneRecord),
            Amount::Records(count) => text!(self.locale, LossRecords { count: &grouped(count) }),
            Amount::Bytes(bytes) => capacity::size(bytes),
        }
    }

    /// The lost bytes or records of several batches, with their names if a script wrote them and they are few.
    fn amount(&self, losses: &[&Loss]) -> String {
        let amount = self.plain_amount(losses);
        let is_traffic = |loss: &&Loss| self.cluster.ledger().batch(loss.batch).is_traffic();
        if losses.len() > NAMES_MAX || losses.iter().any(is_traffic) {
            return amount;
        }
        format!("{amount} ({})", distinct(losses, |loss| self.name(loss)).join(", "))
    }

    /// When the lost records were written.
    fn period(&self, losses: &[&Loss]) -> String {
        let (lang, ledger) = (self.locale.lang, self.cluster.ledger());
        let records = losses.iter().flat_map(|loss| self.lost_records(loss));
        let (first, last) = records
            .filter_map(|record| ledger.write_period(record))
            .reduce(|(first, last), (from, to)| (first.min(from), last.max(to)))
            .unwrap_or_default();
        let [from, to] = &[first, last].map(|time| outcome::duration(lang, time));
        if first == last {
            text!(lang, LossAt { time: from })
        } else if from == to {
            // Rounding would hide the length of the period.
            let [from, to] = &[first, last].map(|time| caption::time(lang, time));
            text!(lang, LossBetween { from, to })
        } else {
            text!(lang, LossBetween { from, to })
        }
    }

    fn name(&self, loss: &Loss) -> String {
        template(self.locale.lang, "{0}", &[self.lost(loss)])
    }

    fn is_commit(&self, loss: &Loss) -> bool {
        self.cluster.config().group.is_some_and(|group| group.offsets == loss.partition)
    }

    /// The lost records of a batch by name.
    fn lost(&self, loss: &Loss) -> TextValue<'_> {
        let count = loss.end.0.saturating_sub(loss.first.0);
        let batch = self.cluster.ledger().batch(loss.batch);
        if self.lost_bytes(loss) > 0 {
            let size = &self.plain_amount(&[loss]);
            return text!(
                self.locale,
                BytesOfBatch { size, name: &crate::record_label(&batch.name) }
            )
            .into();
        }
        let Some(append) = batch.acked_append.filter(|_| count < batch.count) else {
            return TextValue::Records(&batch.name, count);
        };
        let at = |offset: u32| RecordId(batch.first.0 + offset.saturating_sub(append.first.0));
        let [first, last] = self.names_of([&at(loss.first.0), &at(loss.end.0 - 1)]);
        let name = if count == 1 { first } else { format!("{first}–{last}") };
        template(self.locale.lang, "{0}", &[TextValue::Records(&name, count)]).into()
    }

    fn lost_records(&self, loss: &Loss) -> impl Iterator<Item = RecordId> {
        let batch = self.cluster.ledger().batch(loss.batch);
        let start = batch.acked_append.map_or(loss.first, |append| append.first);
        (loss.first.0..loss.end.0)
            .map(move |offset| RecordId(batch.first.0 + offset.saturating_sub(start.0)))
    }

    fn lost_bytes(&self, loss: &Loss) -> u64 {
        self.lost_records(loss).map(|record| self.cluster.ledger().retained_size(record)).sum()
    }

    /// Whether any copy of the lost records is still in a log.
    fn is_left(&self, loss: &Loss) -> bool {
        let batch = self.cluster.ledger().batch(loss.batch);
        let records = batch.first.0..batch.first.0 + batch.count;
        let holds = |broker: BrokerId| {
            let log = self.cluster.replica(broker, loss.partition).map(|replica| &replica.log);
            log.and_then(|log| log.entry(loss.first)).is_some_and(|e| records.contains(&e.record.0))
        };
        loss.last_copies.iter().any(holds)
    }

    /// Who lacks the records, and what took them from it; nothing did if it never had them.
    fn loser(&self, loss: &Loss) -> (BrokerId, Option<RemovedBy>) {
        match loss.by {
            LostBy::NeverHad(id) => (id, None),
            LostBy::Removal(id, event) => {
                (id, Some((self.removed_by)(event).unwrap_or(RemovedBy::PowerCut)))
            }
        }
    }
}

fn record_count(losses: &[&Loss]) -> u32 {
    losses.iter().map(|loss| loss.end.0.saturating_sub(loss.first.0)).sum()
}

fn are_acknowledged(losses: &[&Loss]) -> bool {
    losses.iter().all(|loss| loss.acks != Acks::None)
}

/// The different values of the losses, in the order in which they first occur.
fn distinct<T: PartialEq>(losses: &[&Loss], value_of: impl Fn(&Loss) -> T) -> Vec<T> {
    let mut values = Vec::new();
    for value in losses.iter().map(|loss| value_of(loss)) {
        if !values.contains(&value) {
            values.push(value);
        }
    }
    values
}

fn ids(brokers: BrokerSet) -> Vec<u8> {
    brokers.iter().map(|id| id.0).collect()
}
