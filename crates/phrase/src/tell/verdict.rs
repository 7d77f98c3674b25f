//! What a broken invariant means for a reader: the card and the sentence.

use highwater_engine::Node;
use highwater_engine::event::RemovedBy;
use highwater_engine::ledger::Ledger;
use highwater_engine::verdict::{Loss, LostBy, Verdict};
use highwater_protocol::follower::CutRule;
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, BrokerSet, RecordId};

use super::reason::{LossCause, short_log};
use super::{Sentence, Teller};
use crate::Locale;
use crate::argument::List;
use crate::capacity;
use crate::caption::acks;
use crate::compose::{TextValue, said, sentence, template, text};
use crate::keys::Key;

/// A verdict as a card: a title, rows of term and text.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Card {
    /// The title.
    pub title: String,
    /// Terms and texts.
    pub rows: Vec<(String, String)>,
}

impl Teller<'_> {
    /// A verdict as a sentence and why.
    pub(super) fn verdict(&self, verdict: &Verdict) -> Sentence {
        let locale = self.locale;
        match verdict {
            Verdict::AckedRecordLost(loss) if self.is_commit(loss) => {
                sentence!(locale, VerdictCommitLost { records: self.lost(loss) })
            }
            Verdict::AckedRecordLost(loss) => {
                let (broker, by) = self.loser(loss);
                let what = match loss.acks {
                    Acks::None => text!(locale, VerdictSentLost { records: self.lost(loss) }),
                    _ => text!(
                        locale,
                        VerdictLost { acks: acks(loss.acks), records: self.lost(loss) }
                    ),
                };
                let mut why = match LossCause::of(self.cluster.ledger(), loss, by) {
                    LossCause::Truncated(rule) => {
                        text!(locale, WhyLostCut { broker, rule: cut_short(rule) })
                    }
                    LossCause::PowerCut => text!(locale, WhyLostPowerCut { broker }),
                    LossCause::EmptyLog => text!(locale, WhyLostEmptyLog { broker }),
                    LossCause::Retried => text!(locale, WhyLostRetried { broker }),
                    LossCause::NeverHad => text!(locale, WhyLostNeverHad { broker }),
                    LossCause::NotAppended => {
                        return Sentence::new(what, text!(locale, WhyLostUnappended { broker }));
                    }
                };
                why.push(' ');
                why.push_str(&match ids(loss.last_copies).as_slice() {
                    [] if self.cluster.is_tiered(loss.partition) => text!(locale, TierNotRestored),
                    [] => text!(locale, NoCopyLeft),
                    // It drops it or ends its process, as its high watermark has it.
                    holders if !self.cluster.kafka().cuts_to_shorter_leader() => {
                        text!(locale, LastCopyOn { brokers: List(holders) })
                    }
                    holders => text!(locale, LastCopyDropped { brokers: List(holders) }),
                });
                Sentence::new(what, why)
            }
            Verdict::Diverged { leader, follower, offset, .. } => {
                sentence!(locale, VerdictDiverged { leader, follower, offset })
            }
            Verdict::ConsumedRecordLost { offset, leader, .. } => {
                sentence!(locale, VerdictConsumedLost { offset, leader })
            }
            Verdict::HighWatermarkWentBack { leader, from, to, .. } => {
                sentence!(locale, VerdictHwWentBack { leader, from, to })
            }
            Verdict::TransactionEndedEarly { transaction } => {
                sentence!(locale, VerdictEndedEarly { transaction })
            }
            Verdict::TombstoneMissed { broker, key, record, .. } => {
                let [record] = &self.names_of([record]);
                sentence!(locale, VerdictTombstoneMissed { broker, key, record })
            }
            Verdict::KeyOrderBroken { key, record, later } => {
                let [record, later] = &self.names_of([record, later]);
                sentence!(locale, VerdictKeyOrder { key, record, later })
            }
        }
    }

    /// A verdict as a card.
    pub(super) fn card(&self, verdict: &Verdict) -> Card {
        let locale = self.locale;
        let row = |term: Key, text: String| (said(locale.lang, term).to_owned(), text);
        let broker = |id: &BrokerId| locale.node(Node::Broker(*id));
        match verdict {
            Verdict::AckedRecordLost(loss) if self.is_commit(loss) => {
                Card { title: text!(locale, CardCommitLost), ..self.loss(loss) }
            }
            Verdict::AckedRecordLost(loss) => self.loss(loss),
            Verdict::TombstoneMissed { broker: id, key, record, .. } => {
                let [record] = self.names_of([record]);
                Card {
                    title: text!(locale, CardTombstoneMissed { key }),
                    rows: vec![(record, broker(id))],
                }
            }
            Verdict::TransactionEndedEarly { transaction } => Card {
                title: text!(locale, CardEndedEarly),
                rows: vec![row(Key::CardWhere, transaction.to_string())],
            },
            Verdict::Diverged { leader, follower, offset, .. } => Card {
                title: text!(locale, CardDiverged),
                rows: vec![
                    row(Key::CardWhere, text!(locale, AtOffset { offsets: offset })),
                    row(Key::CardLeader, broker(leader)),
                    row(Key::CardFollower, broker(follower)),
                ],
            },
            Verdict::ConsumedRecordLost { offset, leader, .. } => Card {
                title: text!(locale, CardConsumedLost),
                rows: vec![
                    row(Key::CardWhere, text!(locale, AtOffset { offsets: offset })),
                    row(Key::CardLeaderNow, broker(leader)),
                ],
            },
            Verdict::HighWatermarkWentBack { leader, from, to, .. } => Card {
                title: text!(locale, CardHwWentBack),
                rows: vec![
                    row(Key::CardNewLeader, broker(leader)),
                    (
                        "HW".to_owned(),
                        template(locale.lang, "{0} → {1}", &[from.into(), to.into()]),
                    ),
                    row(
                        Key::CardMeaning,
                        self.lost_below_hw(verdict).unwrap_or_else(|| text!(locale, CardHwMeaning)),
                    ),
                ],
            },
            Verdict::KeyOrderBroken { key, record, later } => {
                let [record, later] = self.names_of([record, later]);
                let order =
                    template(locale.lang, "{0} → {1}", &[(&later).into(), (&record).into()]);
                Card { title: text!(locale, CardKeyOrder), rows: vec![(key.to_string(), order)] }
            }
        }
    }

    fn is_commit(&self, loss: &Loss) -> bool {
        self.cluster.config().group.0.is_some_and(|group| group.offsets == loss.partition)
    }

    fn lost_below_hw(&self, verdict: &Verdict) -> Option<String> {
        let reason = short_log(self.cluster, verdict, self.removed_by)?;
        Some(reason.explain(self.locale, Sentence::default()).why)
    }

    /// What records are called.
    fn names_of<const N: usize>(&self, records: [&RecordId; N]) -> [String; N] {
        records.map(|record| crate::record_label(&self.cluster.ledger().record_name(*record)))
    }

    fn loss(&self, loss: &Loss) -> Card {
        let locale = self.locale;
        let row = |term: Key, text: String| (said(locale.lang, term).to_owned(), text);
        let count = loss.end.0.saturating_sub(loss.first.0);
        let append = self.cluster.ledger().batch(loss.batch).acked_append;
        let offsets = TextValue::Offsets(loss.first.0, loss.end.0);
        let at = match append {
            Some(append) => text!(locale, CardOffsetAndEpoch { offsets, epoch: append.epoch }),
            None => text!(locale, FateNeverAppended),
        };
        let acks = acks(loss.acks);
        let holders = ids(loss.last_copies);
        let brokers = List(&holders);
        let last_copy = match (holders.is_empty(), self.is_left(loss)) {
            (true, _) => text!(locale, Nowhere),
            (false, true) => text!(locale, CardLastCopyOn { brokers }),
            (false, false) => text!(locale, CardLastCopyGone { brokers }),
        };
        Card {
            title: match count {
                _ if let bytes @ 1.. = self.lost_bytes(loss) => {
                    let say = if loss.acks == Acks::None {
                        capacity::sent_lost
                    } else {
                        capacity::acked_lost
                    };
                    say(locale.lang, capacity::size(bytes))
                }
                _ if loss.acks == Acks::None => text!(locale, CardSentLost { count }),
                1 => text!(locale, CardLostOne { acks }),
                _ => text!(locale, CardLostMany { acks, count }),
            },
            rows: vec![
                (template(locale.lang, "{0}", &[self.lost(loss)]), at),
                row(
                    Key::CardWhoLost,
                    loss_cause(locale, self.cluster.ledger(), loss, self.loser(loss).1),
                ),
                row(Key::CardLastCopy, last_copy),
            ],
        }
    }

    /// The lost records of a batch by name.
    fn lost(&self, loss: &Loss) -> TextValue<'_> {
        let count = loss.end.0.saturating_sub(loss.first.0);
        let batch = self.cluster.ledger().batch(loss.batch);
        if let bytes @ 1.. = self.lost_bytes(loss) {
            return text!(
                self.locale,
                BytesOfBatch {
                    size: &capacity::size(bytes),
                    name: &crate::record_label(&batch.name)
                }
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

    fn lost_bytes(&self, loss: &Loss) -> u64 {
        let (ledger, batch) = (self.cluster.ledger(), self.cluster.ledger().batch(loss.batch));
        let start = batch.acked_append.map_or(loss.first, |it| it.first);
        (loss.first.0..loss.end.0)
            .map(|offset| {
                ledger.retained_size(RecordId(batch.first.0 + offset.saturating_sub(start.0)))
            })
            .sum()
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

fn ids(brokers: BrokerSet) -> Vec<u8> {
    brokers.iter().map(|id| id.0).collect()
}

/// Who lacks the records of a verdict and why, in a few words. `by` is what removed them, if anything did.
#[doc(hidden)]
#[must_use]
pub fn loss_cause(locale: &Locale, ledger: &Ledger, loss: &Loss, by: Option<RemovedBy>) -> String {
    let (LostBy::NeverHad(loser) | LostBy::Removal(loser, _)) = loss.by;
    let broker = Node::Broker(loser);
    match LossCause::of(ledger, loss, by) {
        LossCause::NotAppended => text!(locale, CardUnappended { broker }),
        LossCause::EmptyLog => text!(locale, CardEmptyLog { broker }),
        LossCause::Retried => text!(locale, CardRetried { broker }),
        LossCause::Truncated(_) | LossCause::PowerCut | LossCause::NeverHad => {
            who_lost(locale, loser, by)
        }
    }
}

/// Who lacks records, and what took them from it, in a few words.
pub(crate) fn who_lost(locale: &Locale, loser: BrokerId, by: Option<RemovedBy>) -> String {
    let broker = Node::Broker(loser);
    match by {
        Some(RemovedBy::Cut(rule)) => {
            text!(locale, CardLostByCut { broker, rule: cut_short(rule) })
        }
        Some(RemovedBy::PowerCut) => text!(locale, CardLostByPowerCut { broker }),
        None => text!(locale, CardNeverHad { broker }),
    }
}

/// The rule of a cut in a few words.
pub(crate) fn cut_short(rule: CutRule) -> Key {
    match rule {
        CutRule::OwnHighWatermark => Key::CardCutOwnHighWatermark,
        CutRule::HighWatermarkForLackOfEpoch => Key::CardCutNoEpoch,
        CutRule::EpochEndOffset => Key::CardCutEpochEnd,
        CutRule::EpochAndEndOffset => Key::CardCutEpochAndEnd,
        CutRule::DivergingEpoch => Key::CardCutDiverging,
        CutRule::OutOfRange => Key::CardCutOutOfRange,
    }
}
