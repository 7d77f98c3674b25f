//! What becomes of a write, and why.

use highwater_engine::ledger::BatchId;
use highwater_engine::transactions::{EndedBy, TransactionEnd};
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, ErrorCode};

use super::{Sentence, Teller};
use crate::capacity::traffic_rate;
use crate::caption::acks;
use crate::compose::{said, sentence, text};
use crate::keys::Key;
use crate::outcome::duration;

impl Teller<'_> {
    pub(super) fn limited(&self, rate: u64, offered: u64) -> Sentence {
        let (offered, rate) = (&self.rate(offered), &self.rate(rate));
        sentence!(self.locale, ProducersLimited { offered, rate })
    }

    pub(super) fn rate(&self, bytes: u64) -> String {
        traffic_rate(bytes, self.cluster.ledger().record_unit())
    }

    pub(super) fn sent_by_application(&self, batch: BatchId, time: u64) -> Sentence {
        let time = &duration(self.locale.lang, time);
        sentence!(self.locale, SentByApplication { records: self.records(batch), time })
    }

    pub(super) fn sent(&self, batch: BatchId, to: BrokerId, attempt: u32) -> Sentence {
        let (locale, records) = (self.locale, self.records(batch));
        if let Some(from) = self.marker_sender(batch) {
            return sentence!(locale, MarkerSent { from, records, to });
        }
        let what = match attempt {
            0 | 1 => text!(locale, Sent { records, to }),
            _ => text!(locale, SentAgain { records, to, attempt }),
        };
        let why = match self.cluster.ledger().batch(batch).acks {
            Acks::None => Key::SentAcksNone,
            Acks::Leader => Key::SentAcksLeader,
            Acks::All => Key::SentAcksAll,
        };
        Sentence::new(what, said(locale.lang, why))
    }

    pub(super) fn acked(&self, batch: BatchId) -> Sentence {
        let waited_for = self.cluster.ledger().batch(batch).acks;
        let (locale, records) = (self.locale, self.records(batch));
        if self.marker_sender(batch).is_some() {
            return sentence!(locale, MarkerAcked { records });
        }
        let why = match waited_for {
            Acks::None => Key::AckedAcksNone,
            Acks::Leader => Key::AckedAcksLeader,
            Acks::All => Key::AckedAcksAll,
        };
        Sentence::new(
            text!(locale, WriteAcked { records, acks: acks(waited_for) }),
            said(locale.lang, why),
        )
    }

    pub(super) fn refused(&self, batch: BatchId, error: ErrorCode) -> Sentence {
        let locale = self.locale;
        if !self.cluster.producer().is_up() {
            return sentence!(locale, WriteUnsentAtCrash { records: self.records(batch) });
        }

        Sentence::new(
            text!(locale, WriteRefused { records: self.records(batch), error: self.error(error) }),
            text!(locale, RefusedNothingWritten),
        )
    }

    pub(super) fn unknown(&self, batch: BatchId, error: ErrorCode) -> Sentence {
        let (locale, records) = (self.locale, self.records(batch));
        if self.cluster.producer().is_up() {
            sentence!(locale, WriteUnknown { records, error: self.error(error) })
        } else {
            sentence!(locale, WriteUnansweredAtCrash { records })
        }
    }

    pub(super) fn will_retry(&self, batch: BatchId, error: ErrorCode) -> Sentence {
        let (locale, records, error) = (self.locale, self.records(batch), self.error(error));
        match self.marker_sender(batch) {
            Some(_) => sentence!(locale, MarkerWillRetry { records, error }),
            None => sentence!(locale, WillRetry { records, error }),
        }
    }

    pub(super) fn ended(&self, transaction: &str, end: TransactionEnd) -> Sentence {
        let locale = self.locale;
        match (end, self.cluster.ledger().transactions().ended_by(transaction)) {
            (TransactionEnd::Commit, _) => sentence!(locale, TransactionCommitted { transaction }),
            (_, Some(EndedBy::Timeout)) => sentence!(locale, TransactionTimedOut { transaction }),
            (_, Some(EndedBy::Restart)) => {
                sentence!(locale, TransactionAbortedByRestart { transaction })
            }
            _ => sentence!(locale, TransactionAborted { transaction }),
        }
    }

    fn marker_sender(&self, batch: BatchId) -> Option<BrokerId> {
        self.cluster.ledger().transactions().marker_sender(batch)
    }

    pub(super) fn withheld(&self, broker: BrokerId, error: ErrorCode) -> Sentence {
        let why = match error {
            ErrorCode::OffsetNotAvailable => Key::WithheldByKip207,
            _ => Key::WithheldForNow,
        };
        let what = text!(self.locale, OffsetWithheld { broker, error });
        Sentence::new(what, said(self.locale.lang, why))
    }
}
