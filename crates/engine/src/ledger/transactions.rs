//! Which transaction a record belongs to, and what that means for its consumers.

use highwater_protocol::RecordId;
use highwater_protocol::transactions::{Belonging, is_delivered};

use super::{Batch, Ledger, ProduceOutcome};
use crate::ids::TransactionId;
use crate::transactions::{EndedBy, Transaction, TransactionEnd, TransactionLog, TransactionPart};

impl Ledger {
    /// The transactions.
    #[must_use]
    pub fn transactions(&self) -> &TransactionLog {
        &self.transactions
    }

    /// Whether there ever was a transaction.
    #[must_use]
    pub fn has_transactions(&self) -> bool {
        !self.transactions.is_empty()
    }

    /// What a record has to do with transactions.
    #[must_use]
    pub fn part_of(&self, record: RecordId) -> TransactionPart {
        self.batch_of(record).map_or(TransactionPart::None, |(id, _)| self.batch(id).part)
    }

    /// The transaction in which a record was written.
    #[doc(hidden)]
    #[must_use]
    pub fn transaction_of(&self, record: RecordId) -> Option<&Transaction> {
        let TransactionPart::Of(id) = self.part_of(record) else { return None };
        Some(&self.transactions.get(id).transaction)
    }

    /// Whether an application can get a record: it is no gap in a log, and no end of a transaction.
    #[must_use]
    pub(crate) fn is_data(&self, record: RecordId) -> bool {
        let batch = self.batch_of(record).map(|(id, _)| self.batch(id));
        batch.is_some_and(|batch| !matches!(batch.part, TransactionPart::Marker(..)))
    }

    /// Whether a record belongs to a transaction that was aborted.
    #[doc(hidden)]
    #[must_use]
    pub fn is_aborted(&self, record: RecordId) -> bool {
        let TransactionPart::Of(id) = self.part_of(record) else { return false };
        self.transactions.get(id).transaction.ended == Some(TransactionEnd::Abort)
    }

    /// Whether a consumer hands a fetched record to its application, given the aborted transactions of the response.
    pub(crate) fn is_delivered(&self, record: RecordId, aborted: &[TransactionId]) -> bool {
        let belonging = match self.part_of(record) {
            TransactionPart::Of(id) if aborted.contains(&id) => Belonging::Aborted,
            TransactionPart::None | TransactionPart::Of(_) => Belonging::Plain,
            TransactionPart::Marker(..) => Belonging::Marker,
        };
        is_delivered(belonging) && record != RecordId::GAP
    }

    /// Whether a transaction has not been ended.
    pub(crate) fn is_open(&self, id: TransactionId) -> bool {
        self.transactions.get(id).ended_by.is_none()
    }

    /// Whether a batch was acknowledged, and then aborted because its transaction timed out.
    #[doc(hidden)]
    #[must_use]
    pub fn is_aborted_by_timeout(&self, batch: &Batch) -> bool {
        matches!((batch.part, batch.outcome), (TransactionPart::Of(id), ProduceOutcome::Acked(_)) if self.transactions.get(id).ended_by == Some(EndedBy::Timeout))
    }
}
