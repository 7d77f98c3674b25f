//! What is amiss after an incident: producers' answers, the leader's log and the work that was done outside, compared record
//! by record.
//!
//! A record of which the producer doesn't know whether it exists is never missing: nobody was promised it.

use std::collections::BTreeSet;
use std::rc::Rc;

use highwater_protocol::log::ReplicaLog;
use highwater_protocol::sorting::InsertAll;
use highwater_protocol::{PartitionId, RecordId};

use crate::cluster::Cluster;
use crate::group_status::GroupStatus;
use crate::ledger::{Batch, BatchId};
use crate::processing::KeyValues;
use crate::publishing::Delivery;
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
    /// The records of a partition on which there is such a disagreement, oldest first; `None` while nobody leads.
    #[must_use]
    pub fn discrepancies(&self, id: PartitionId, kind: Discrepancy) -> Option<Vec<RecordId>> {
        self.discrepancies_of(self.groups().next(), id, kind)
    }

    /// The same, with the work of this group.
    #[must_use]
    pub fn discrepancies_of(
        &self,
        group: Option<GroupStatus<'_>>,
        id: PartitionId,
        kind: Discrepancy,
    ) -> Option<Vec<RecordId>> {
        let log = &self.acting_leader(id)?.log;
        if kind == Discrepancy::Undone {
            let committed =
                log.range(log.start(), log.high_watermark()).iter().map(|entry| entry.record);
            return Some(match group {
                Some(group) => group.undone(id).map(|(_, record)| record).collect(),
                None => committed.filter(|record| self.ledger.is_data(*record)).collect(),
            });
        }
        let event = |record| self.ledger.outside.event_of(record);
        let held: BTreeSet<RecordId> =
            log.entries().iter().map(|entry| event(entry.record)).insert_all();
        let duplicated = self.duplicated_records(id);
        let is_amiss = |(batch_id, batch): (BatchId, &Batch), place: u32| {
            let record = RecordId(batch.first.0 + place);
            let is_so = match kind {
                Discrepancy::Missing => {
                    self.is_lost(batch_id, place) && !held.contains(&event(record))
                }
                Discrepancy::Repeated => duplicated.contains(&event(record)),
                Discrepancy::Undone | Discrepancy::Redone => {
                    group.is_some_and(|group| 1 < group.times_done(record))
                }
            };
            is_so.then_some(record)
        };
        let ours = self.ledger().batches().filter(|(_, batch)| batch.partition == id);
        Some(
            ours.flat_map(|it| (0..it.1.count).filter_map(move |place| is_amiss(it, place)))
                .collect(),
        )
    }
}

impl Cluster {
    /// Whether nothing is on its way to a topic, and its groups have processed and committed all of it.
    #[must_use]
    pub fn is_drained(&self, topic: PartitionId) -> bool {
        self.topic_partitions(topic).all(|id| {
            let Some(log) = self.acting_leader(id).map(|leader| &leader.log) else { return false };
            let has_finished = |group: GroupStatus<'_>| {
                let resumes_at = group.committed(id).or(group.results().began.get(&id).copied());
                resumes_at.unwrap_or_default() >= log.end()
                    && group.undone(id).next().is_none()
                    && group.members().all(|member| member.work.is_empty())
            };
            log.high_watermark() == log.end()
                && self
                    .producer
                    .pending
                    .keys()
                    .all(|batch| self.ledger.batch(*batch).partition != id)
                && self.traffic().running().all(|traffic| traffic.partition != id)
                && self.subscribers(id).all(has_finished)
        })
    }

    /// Whether every acknowledged record of a topic is in its log once, and each of its groups has processed every record once
    /// and each key in order. A record before the offset at which a group began counts as unprocessed, unless it was preloaded.
    #[must_use]
    pub fn is_reconciled(&self, topic: PartitionId) -> bool {
        self.topic_partitions(topic).all(|id| {
            let has_none = |group, kind| self.discrepancies_of(group, id, kind) == Some(Vec::new());
            let is_here = |record| self.ledger.batch_of(record).is_some_and(|(batch, _)| self.ledger.batch(batch).partition == id);
            let is_reordered = |verdict: &Verdict| matches!(verdict, Verdict::KeyOrderBroken { record, .. } if is_here(*record));
            let preloaded = RecordId(self.config.preloads.iter().map(|preload| preload.count).sum());
            let mut written = self.published_records(topic).filter(|record| *record >= preloaded && is_here(*record));
            has_none(None, Discrepancy::Missing)
                && has_none(None, Discrepancy::Repeated)
                && !self.verdicts().iter().any(|(_, verdict)| is_reordered(verdict))
                && written.all(|record| self.subscribers(id).all(|group| group.has_applied(record) || group.ignores(record)))
                && self.subscribers(id).all(|group| has_none(Some(group), Discrepancy::Redone) && has_none(Some(group), Discrepancy::Undone))
        })
    }

    /// The groups that read a partition.
    pub fn subscribers(&self, id: PartitionId) -> impl Iterator<Item = GroupStatus<'_>> {
        self.groups().filter(move |group| group.partitions().any(|read| read == id))
    }

    /// The records that were ever committed to a topic, in the order in which they were produced.
    pub(crate) fn published_records(&self, topic: PartitionId) -> impl Iterator<Item = RecordId> {
        let partitions: Vec<_> = self.topic_partitions(topic).collect();
        let batches = self.ledger.batches().map(|(_, batch)| batch);
        batches
            .filter(move |batch| {
                batch.committed_at.is_some() && partitions.contains(&batch.partition)
            })
            .flat_map(|batch| (batch.first.0..batch.first.0 + batch.count).map(RecordId))
            .filter(|record| self.ledger.is_data(*record))
    }

    /// The state of the system that writes a topic: what its records say, however many of them Kafka has deleted since.
    pub(crate) fn source_values(&self, topic: PartitionId) -> KeyValues {
        let mut values = KeyValues::new();
        for record in self.published_records(topic) {
            match self.ledger.key_of(record) {
                Some(key) if key.is_tombstone => _ = values.remove(&key.name),
                Some(key) => _ = values.insert(Rc::clone(&key.name), record),
                None => {}
            }
        }
        values
    }

    /// Whether the outbox or the producer is still sending an event to a partition.
    #[doc(hidden)]
    #[must_use]
    pub fn is_publishing(&self, event: &str, partition: PartitionId) -> bool {
        let is_meant =
            |delivery: &&Delivery| *delivery.event == *event && delivery.partition == partition;
        let deliveries = self.publisher().deliveries.iter().filter(is_meant);
        let mut attempts = deliveries.flat_map(|delivery| &delivery.attempts);
        self.publisher().unsent().any(|delivery| is_meant(&delivery))
            || attempts.any(|batch| self.producer.pending.contains_key(batch))
    }

    /// The published events that only one of their two partitions has, each with the partition that lacks it.
    pub fn one_sided_events(&self) -> impl Iterator<Item = (&Rc<str>, PartitionId)> {
        let is_stored = |id: &BatchId| {
            let batch = self.ledger.batch(*id);
            let has_it = |log: &ReplicaLog| {
                let mut committed =
                    batch.appends.iter().filter(|at| at.first < log.high_watermark());
                committed
                    .any(|at| log.entry(at.first).is_some_and(|entry| entry.record == batch.first))
            };
            (batch.acked_append.is_some() && !self.is_gone(*id, 0))
                || self.acting_leader(batch.partition).is_some_and(|leader| has_it(&leader.log))
        };
        self.publisher().deliveries.as_chunks::<2>().0.iter().filter_map(move |sides| {
            let mut lacking = sides.iter().filter(|side| !side.attempts.iter().any(is_stored));
            let side = lacking.next()?;
            lacking.next().is_none().then_some((&side.event, side.partition))
        })
    }
}

impl GroupStatus<'_> {
    /// The keys for which its cache differs from the source.
    #[must_use]
    pub fn stale_keys(self) -> BTreeSet<Rc<str>> {
        let (source, cache) =
            (self.cluster.source_values(self.config().topic), &self.results().cache);
        source
            .keys()
            .chain(cache.keys())
            .filter(|key| source.get(*key) != cache.get(*key))
            .cloned()
            .insert_all()
    }
}
