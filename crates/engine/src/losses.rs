//! Which records are lost, and which are duplicated. Outcomes, conditions and explanations all ask here.

use std::collections::{BTreeMap, BTreeSet};

use highwater_protocol::log::ReplicaLog;
use highwater_protocol::sorting::InsertAll;
use highwater_protocol::{Offset, PartitionId, RecordId};

use crate::cluster::Cluster;
use crate::ids::EventId;
use crate::ledger::{BatchId, ProduceOutcome};
use crate::network::Message;
use crate::verdict::Verdict;

impl Cluster {
    /// The acknowledged batches with lost records, and how many those are.
    ///
    /// A record is lost once a verdict has said so, unless a later leader has it.
    /// A verdict needs a leader or a failed request, so a record also counts
    /// while no replica has it, and while its `acks=0` request is stuck behind a cut link or a frozen broker.
    #[must_use]
    pub fn lost_records(&self) -> BTreeMap<BatchId, u32> {
        let counts = self.ledger().batches().map(|(id, batch)| {
            (id, (0..batch.count).filter(|index| self.is_lost(id, *index)).count() as u32)
        });
        counts.filter(|(_, lost)| *lost > 0).insert_all()
    }

    /// Whether a batch's record at this index is one of the [`Cluster::lost_records`].
    #[doc(hidden)]
    #[must_use]
    pub fn is_lost(&self, id: BatchId, index: u32) -> bool {
        let batch = self.ledger().batch(id);
        matches!(batch.outcome, ProduceOutcome::Acked(_))
            && (self.has_loss_verdict(id, index) || self.is_gone(id, index))
    }

    /// Where the new leader's log ended when this event found that the high watermark went back.
    #[doc(hidden)]
    #[must_use]
    pub fn log_end_at_verdict(&self, event: EventId) -> Option<Offset> {
        self.checks.log_ends.get(&event).copied()
    }

    /// How many records between [`Cluster::log_end_at_verdict`] and the former high watermark had been deleted on purpose.
    #[doc(hidden)]
    #[must_use]
    pub fn deleted_before_verdict(&self, event: EventId) -> u32 {
        self.checks.deleted_beyond_end.get(&event).copied().unwrap_or(0)
    }

    /// Whether a verdict has found a batch's record at this index lost.
    #[doc(hidden)]
    #[must_use]
    pub fn has_loss_verdict(&self, id: BatchId, index: u32) -> bool {
        let (batch, verdicts) = (self.ledger().batch(id), self.verdicts());
        if self.is_forgotten(batch.partition)
            && matches!(batch.outcome, ProduceOutcome::Acked(_))
            && self.is_gone(id, index)
        {
            return true;
        }
        let found = batch
            .lost_in
            .and_then(|event| verdicts.binary_search_by_key(&event, |(id, _)| *id).ok());
        let Some((_, Verdict::AckedRecordLost(loss))) = found.map(|place| &verdicts[place]) else {
            return false;
        };
        batch.acked_append.is_none_or(|at| (loss.first..loss.end).contains(&at.first.plus(index)))
    }

    /// Whether a record is missing from the leader's log, or from every log if there is no leader. One that is in flight,
    /// or was deleted by retention, compaction or an operator, is not.
    pub(crate) fn is_gone(&self, id: BatchId, index: u32) -> bool {
        let batch = self.ledger().batch(id);
        let Some(append) = batch.acked_append else {
            let mut messages = self.in_flight().map(|(_, sent)| &sent.message);
            return !messages
                .any(|it| matches!(it, Message::Produce { batch, .. } if *batch == id));
        };
        let (offset, record) = (append.first.plus(index), RecordId(batch.first.0 + index));
        !self
            .deciding_logs(batch.partition)
            .any(|log| log.entry(offset).is_some_and(|entry| entry.record == record))
            && !self.ledger().was_deleted(record, offset)
    }

    /// The leader's log, or every replica's while there is no leader. No log of a forgotten partition counts.
    pub(crate) fn deciding_logs(
        &self,
        partition: PartitionId,
    ) -> impl Iterator<Item = &ReplicaLog> {
        let leader = self.acting_leader(partition);
        let brokers =
            if leader.is_some() || self.is_forgotten(partition) { &[] } else { self.brokers() };
        let replicas = brokers.iter().filter_map(move |broker| broker.replica(partition));
        leader.into_iter().chain(replicas).map(|replica| &replica.log)
    }

    /// The records that the leader's log has more than once, or some replica's while there is no leader. An event that an
    /// application published again is named by its first record. Transaction markers are not records in this sense.
    #[doc(hidden)]
    #[must_use]
    pub fn duplicated_records(&self, partition: PartitionId) -> BTreeSet<RecordId> {
        let mut duplicated = BTreeSet::new();
        for log in self.deciding_logs(partition) {
            let mut is_seen = vec![false; self.ledger().record_count() as usize];
            for entry in log.entries().iter().filter(|entry| entry.record != RecordId::GAP) {
                let event = self.ledger.outside.event_of(entry.record);
                if std::mem::replace(&mut is_seen[event.0 as usize], true)
                    && self.ledger.is_data(event)
                {
                    duplicated.insert(event);
                }
            }
        }
        duplicated
    }

    /// The most copies that the same logs have of one record.
    #[doc(hidden)]
    #[must_use]
    pub fn most_copies(&self, partition: PartitionId) -> u32 {
        let duplicated = self.duplicated_records(partition);
        let in_log = |log: &ReplicaLog| {
            let mut copies = BTreeMap::new();
            let events =
                log.entries().iter().map(|entry| self.ledger.outside.event_of(entry.record));
            for event in events.filter(|event| duplicated.contains(event)) {
                *copies.entry(event).or_insert(0) += 1;
            }
            copies.into_values().max()
        };
        self.deciding_logs(partition).filter_map(in_log).max().unwrap_or(1)
    }

    /// How many records of the traffic first appear in the leader's log after one that their producer sent later.
    #[doc(hidden)]
    #[must_use]
    pub fn reordered_records(&self, partition: PartitionId) -> u32 {
        let entries = self.acting_leader(partition).into_iter().flat_map(|it| it.log.entries());
        let mut is_seen = vec![false; self.ledger().record_count() as usize];
        let (mut newest, mut count) = (BTreeMap::new(), 0);
        for record in entries.map(|entry| entry.record).filter(|it| *it != RecordId::GAP) {
            if !std::mem::replace(&mut is_seen[record.0 as usize], true)
                && let Some(batch) = self
                    .ledger
                    .batch_of(record)
                    .filter(|(id, _)| !self.ledger.is_external(*id))
                    .map(|(id, _)| self.ledger.batch(id))
                && batch.is_traffic()
            {
                let changes = self.producer.replaced_at.partition_point(|first| *first <= record);
                let newest =
                    newest.entry((changes, batch.acks, batch.numbered.is_some())).or_insert(record);
                count += u32::from(record < *newest);
                *newest = record.max(*newest);
            }
        }
        count
    }
}
