//! What is amiss after an incident: producers' answers, the leader's log and the work that was done outside, compared record
//! by record.
//!
//! A record of which the producer doesn't know whether it exists is never missing: nobody was promised it.

use std::collections::BTreeMap;

use highwater_protocol::log::ReplicaLog;
use highwater_protocol::{Offset, PartitionId, RecordId};

use crate::cluster::Cluster;
use crate::ledger::{Batch, BatchId, ProduceOutcome};
use crate::network::Message;
use crate::verdict::Verdict;

/// How two of the three can disagree on a record.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Discrepancy {
    /// Its producer heard of success, and the leader's log doesn't have it, though nobody deleted it.
    Missing,
    /// The leader's log has it more than once.
    Repeated,
    /// It is committed, and the consumer group has not done the work on it.
    Undone,
    /// The work on it was done more than once.
    Redone,
}

impl Cluster {
    /// The acknowledged batches with lost records, and how many those are. Beside the verdicts, which need a new leader,
    /// this counts records that only a replaced leader has, that no replica has, and that `acks=0` never got into a log.
    #[must_use]
    pub fn lost_records(&self) -> BTreeMap<BatchId, u32> {
        let mut lost = BTreeMap::new();
        for (id, batch) in self.ledger().batches() {
            if matches!(batch.outcome, ProduceOutcome::Acked(_)) {
                let gone = (0..batch.count).filter(|index| self.is_gone(id, *index)).count() as u32;
                lost.extend((gone > 0).then_some((id, gone)));
            }
        }
        for (_, verdict) in self.verdicts() {
            if let Verdict::AckedRecordLost(loss) = verdict {
                let count = lost.entry(loss.batch).or_default();
                *count = (*count).max(loss.end.0 - loss.first.0);
            }
        }
        lost
    }

    /// Whether a record is missing from the leader's log, or from every log if there is no leader. One that is on its way,
    /// or was deleted by retention or compaction, is not.
    fn is_gone(&self, id: BatchId, index: u32) -> bool {
        let batch = self.ledger().batch(id);
        let Some(append) = batch.acked_append else {
            let mut messages = self.in_flight().map(|(_, sent)| &sent.message);
            return !messages
                .any(|it| matches!(it, Message::Produce { batch, .. } if *batch == id));
        };
        let (offset, record) = (append.first.plus(index), RecordId(batch.first.0 + index));
        let replicas = self.brokers().iter().filter_map(|broker| broker.replica(batch.partition));
        let keeps = |log: &ReplicaLog| {
            offset < log.start()
                || log.has_gap(offset)
                || log.entry(offset).is_some_and(|entry| entry.record == record)
        };
        match self.acting_leader(batch.partition) {
            Some(leader) => !keeps(&leader.log),
            None => !replicas.map(|replica| &replica.log).any(keeps),
        }
    }

    /// The records of a partition on which there is such a disagreement, oldest first; `None` while nobody leads.
    #[must_use]
    pub fn discrepancies(&self, id: PartitionId, kind: Discrepancy) -> Option<Vec<RecordId>> {
        let log = &self.acting_leader(id)?.log;
        let outside = &self.ledger().outside.0;
        if kind == Discrepancy::Undone {
            let began = outside.began.get(&id).copied().unwrap_or(Offset::ZERO);
            let undone = self.undone(id, began, log.high_watermark());
            return Some(undone.filter_map(|at| Some(log.entry(at)?.record)).collect());
        }
        let mut copies = vec![0_u32; self.ledger().record_count() as usize];
        for entry in log.entries().iter().filter(|entry| entry.record != RecordId::GAP) {
            copies[entry.record.0 as usize] += 1;
        }
        let was_promised = |batch: &Batch, place: u32| {
            matches!(batch.outcome, ProduceOutcome::Acked(_))
                && batch.acked_append.is_some_and(|at| {
                    let offset = at.first.plus(place);
                    log.start() <= offset && !log.has_gap(offset)
                })
        };
        let is_amiss = |batch: &Batch, place: u32| {
            let record = RecordId(batch.first.0 + place);
            let held = copies[record.0 as usize];
            let is_so = match kind {
                Discrepancy::Missing => held == 0 && was_promised(batch, place),
                Discrepancy::Repeated => 1 < held,
                Discrepancy::Undone | Discrepancy::Redone => 1 < outside.times_done(record),
            };
            is_so.then_some(record)
        };
        let batches = self.ledger().batches().map(|(_, batch)| batch);
        let ours = batches.filter(|batch| batch.partition == id);
        Some(
            ours.flat_map(|batch| (0..batch.count).filter_map(|place| is_amiss(batch, place)))
                .collect(),
        )
    }
}
