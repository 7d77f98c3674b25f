//! What a broken invariant means for a reader: the card and the sentence.

use highwater_engine::Node;
use highwater_engine::event::RemovedBy;
use highwater_engine::ledger::Ledger;
use highwater_engine::verdict::{Loss, LostBy, Verdict};
use highwater_protocol::follower::CutRule;
use highwater_protocol::{BrokerId, RecordId};

use super::reason::{LossCause, short_log};
use super::{Sentence, Teller};
use crate::Locale;
use crate::compose::{said, sentence, template, text};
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
            Verdict::AckedRecordLost(loss) => self.loss_sentence(&[loss]),
            Verdict::MetadataLost(loss) => crate::metadata::loss(self.cluster, loss, locale.lang),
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
            Verdict::AckedRecordLost(loss) => self.loss_card(&[loss]),
            Verdict::MetadataLost(_) => {
                let Sentence { what, why } = self.verdict(verdict);
                Card { title: what, rows: vec![row(Key::CardMeaning, why)] }
            }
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

    fn lost_below_hw(&self, verdict: &Verdict) -> Option<String> {
        let reason = short_log(self.cluster, verdict, self.removed_by)?;
        Some(reason.explain(self.locale, Sentence::default()).why)
    }

    /// What records are called.
    pub(super) fn names_of<const N: usize>(&self, records: [&RecordId; N]) -> [String; N] {
        records.map(|record| crate::record_label(&self.cluster.ledger().record_name(*record)))
    }
}

/// Who lacks the records of a verdict and why, in a few words. `by` is what removed them, if anything did.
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
