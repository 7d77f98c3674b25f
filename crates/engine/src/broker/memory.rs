//! What a copy of a partition remembers of idempotent producers (KIP-98).
//!
//! Whether a batch is a repetition or out of order is decided in `highwater_protocol::producer_state`; a follower decides
//! nothing and remembers what it copies.

use highwater_protocol::producer_state::{Admission, FirstContact, ProducerEpoch, ProducerStates};
use highwater_protocol::transactions::verify_partition;
use highwater_protocol::{ErrorCode, Offset, PartitionId};

use super::state::Broker;
use crate::ids::BatchId;
use crate::ledger::Ledger;
use crate::transactions::TransactionPart;
use crate::turn::Turn;

/// Asks the transaction coordinator whether a batch may be appended.
pub(super) fn verify_transaction(batch: BatchId, turn: &Turn<'_>) -> Result<(), ErrorCode> {
    let batch = turn.ledger.batch(batch);
    let TransactionPart::Of(id) = batch.part else { return Ok(()) };
    let entry = turn.ledger.transactions().get(id);
    let is_added = entry.is_ongoing() && entry.transaction.partitions.contains(&batch.partition);
    verify_partition(entry.is_fenced(), is_added, turn.kafka())
}

impl Broker {
    /// Whether the coordinator decides on a batch before the ISR is checked: its transaction is not open in this log.
    /// Source: `UnifiedLog.maybeStartTransactionVerification`.
    pub(super) fn is_verified_first(&self, batch: BatchId, turn: &Turn<'_>) -> bool {
        let ledger = &*turn.ledger;
        let batch = ledger.batch(batch);
        let TransactionPart::Of(id) = batch.part else { return false };
        // With `transaction.version=2` it responds with the retriable `CONCURRENT_TRANSACTIONS` until its markers are written.
        if turn.kafka().bumps_epoch_per_transaction()
            && ledger.transactions().get(id).unacked_markers > 0
        {
            return false;
        }
        let entries = self.replica(batch.partition).map_or(&[][..], |it| it.log.entries());
        let has_ended = entries.iter().rev().find_map(|entry| match ledger.part_of(entry.record) {
            TransactionPart::Of(other) if other == id => Some(false),
            TransactionPart::Marker(other, ..) if other == id => Some(true),
            _ => None,
        });
        has_ended.unwrap_or(true)
    }

    /// What a leader makes of a batch's numbers: the first offset of the earlier append if it is a repetition.
    pub(super) fn recognize(
        &self,
        partition: PartitionId,
        batch: BatchId,
        ledger: &Ledger,
    ) -> Result<Option<Offset>, ErrorCode> {
        let Some(numbered) = ledger.batch(batch).numbered else { return Ok(None) };
        let unknown = ProducerStates::default();
        let states = self.producers.get(&partition).unwrap_or(&unknown);
        match states.admit(&numbered, FirstContact::AnySequence)? {
            Admission::Append => Ok(None),
            Admission::Duplicate(stored) => Ok(Some(stored.first_offset)),
        }
    }

    /// Notes the batches that end in `[from, to)` of a log, just appended.
    pub(super) fn note_numbers(
        &mut self,
        partition: PartitionId,
        (from, to): (Offset, Offset),
        ledger: &Ledger,
    ) {
        let Some(replica) = self.replicas.get(&partition) else { return };
        let mut fenced = Vec::new();
        for (index, entry) in replica.log.range(from, to).iter().enumerate() {
            let Some((id, place)) = ledger.batch_of(entry.record) else { continue };
            let batch = ledger.batch(id);
            if let (Some(numbered), true) = (batch.numbered, place + 1 == batch.count) {
                let last = from.plus(index as u32);
                let states = self.producers.get_or_insert_with(partition, Default::default);
                states.note_append(&numbered, Offset(last.0.saturating_sub(place)));
            } else if let TransactionPart::Marker(id, _) = batch.part
                && ledger.transactions().get(id).is_fenced()
            {
                fenced.push(id.producer());
            }
        }
        // A transaction is written in epoch 0, and a marker that fences its producer has the next one.
        for producer in fenced {
            let states = self.producers.get_or_insert_with(partition, Default::default);
            states.note_marker(producer, ProducerEpoch(1));
        }
    }

    /// Rebuilds what a copy remembers from its log, after a cut or when its process ended. With the snapshot of a clean
    /// shutdown, it is what that keeps.
    pub(super) fn rebuild_numbers(
        &mut self,
        partition: PartitionId,
        has_snapshot: bool,
        ledger: &Ledger,
    ) {
        let Some(before) = self.producers.remove(&partition) else { return };
        if has_snapshot {
            self.producers.insert(partition, before.snapshot());
            return;
        }
        let Some(log) = self.replica(partition).map(|replica| &replica.log) else { return };
        let all = (log.start(), log.end());
        self.note_numbers(partition, all, ledger);
    }
}
