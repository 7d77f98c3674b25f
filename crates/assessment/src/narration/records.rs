//! What became of records in a step.

use std::collections::BTreeSet;

use highwater_engine::event::RemovedBy;
use highwater_engine::ledger::{Batch, BatchId, ProduceOutcome};
use highwater_engine::table::SmallMap;
use highwater_engine::verdict::Verdict;
use highwater_engine::{Cluster, EventId, Fact, Node};
use highwater_messages::record_label;
use highwater_messages::step::{Clause, Records};
use highwater_protocol::RecordId;
use highwater_protocol::produce::Acks;
use highwater_protocol::sorting::InsertAll;
use highwater_scenario::outcome::is_data;

use super::{AT_END, Rank, Step, grouped};

/// More records than these are counted, not named.
const NAMED_MAX: usize = 3;

impl Step<'_> {
    pub(super) fn describe_records(&mut self) {
        let has_writes = self.writes();
        self.removals();
        self.losses();
        let fetched = self.events.iter().filter_map(|event| match event.fact {
            Fact::Replicated { broker, .. } if !has_writes => {
                Some(((), event.id, Node::Broker(broker)))
            }
            _ => None,
        });
        for ((), at, nodes) in grouped(fetched) {
            self.add(Rank::Background, at, Clause::Fetched(nodes));
        }
    }

    /// The writes that were answered or are still waiting; says whether there are any.
    fn writes(&mut self) -> bool {
        let after = self.after;
        let pending =
            after.producer().pending.keys().filter(|id| !after.ledger().batch(**id).is_traffic());
        let mut batches: SmallMap<BatchId, EventId> = pending.map(|id| (*id, AT_END)).collect();
        for event in self.events {
            if let Fact::Acked { batch }
            | Fact::Refused { batch, .. }
            | Fact::Unknown { batch, .. } = event.fact
            {
                batches.insert(batch, event.id);
            }
        }
        let batches = batches.iter().map(|(&id, &at)| (after.ledger().batch(id), at));
        let groups =
            grouped(batches.filter(|(batch, _)| is_data(after, batch)).map(|(batch, at)| {
                let (result, holders) = match batch.outcome {
                    ProduceOutcome::Acked(_) => (ProduceOutcome::Acked(0), holders(after, batch)),
                    ProduceOutcome::Pending => (batch.outcome, holders(after, batch)),
                    failed => (failed, Vec::new()),
                };
                let is_unconfirmed =
                    batch.acks == Acks::None && matches!(result, ProduceOutcome::Acked(_));
                ((result, holders, is_unconfirmed), at, batch)
            }));
        let has_writes = !groups.is_empty();
        for ((result, holders, is_unconfirmed), at, batches) in groups {
            // The size includes what retention has deleted since, as that of the processed records does.
            let records = match batches.iter().map(|batch| after.ledger().batch_size(batch)).sum() {
                0 => records(after, batches.into_iter().flat_map(ids)),
                bytes => Records::Sized(bytes, after.ledger().record_unit()),
            };
            let clause = if is_unconfirmed {
                Clause::SentWithoutAck(records)
            } else {
                Clause::Written { records, result, holders }
            };
            self.add(Rank::Result, at, clause);
        }
        has_writes
    }

    /// Records that left a log and have not come back to it.
    fn removals(&mut self) {
        let after = self.after;
        let removed = self.events.iter().filter_map(|event| {
            let Fact::Removed { broker, partition, by, .. } = event.fact else { return None };
            let removal =
                after.ledger().removals.iter().rfind(|removal| removal.event == event.id)?;
            let log = after.replica(broker, partition)?.log.entries();
            let held: BTreeSet<RecordId> = log.iter().map(|entry| entry.record).insert_all();
            let is_written = |record| {
                after
                    .ledger()
                    .batch_of(record)
                    .is_some_and(|(id, _)| is_data(after, after.ledger().batch(id)))
            };
            let gone = removal.entries.iter().map(|entry| entry.record);
            let gone: Vec<RecordId> =
                gone.filter(|record| !held.contains(record) && is_written(*record)).collect();
            (!gone.is_empty()).then_some((
                (gone, by == RemovedBy::PowerCut),
                event.id,
                Node::Broker(broker),
            ))
        });
        for ((gone, is_power_cut), at, nodes) in grouped(removed) {
            let clause = if is_power_cut { Clause::Unflushed } else { Clause::Truncated };
            self.add(Rank::Result, at, clause(nodes, records(after, gone)));
        }
    }

    fn losses(&mut self) {
        let after = self.after;
        let (mut lost, mut diverged) = (Vec::new(), None);
        for event in self.events {
            match &event.fact {
                Fact::Restored { batch, .. }
                    if self
                        .before
                        .ledger()
                        .batches()
                        .any(|(id, it)| id == *batch && it.lost_in.is_some())
                        && after.ledger().batch(*batch).lost_in.is_none() =>
                {
                    let restored =
                        records(after, ids(after.ledger().batch(*batch)).collect::<Vec<_>>());
                    self.add(Rank::Loss, event.id, Clause::Restored(restored));
                }
                Fact::Broken(Verdict::AckedRecordLost(loss))
                    if after.ledger().batch(loss.batch).lost_in == Some(event.id) =>
                {
                    let batch = after.ledger().batch(loss.batch);
                    let is_commit = after.ledger().commit_in(batch.first).is_some();
                    let is_lost =
                        |it: &RecordId| after.has_loss_verdict(loss.batch, it.0 - batch.first.0);
                    lost.extend(
                        ids(batch)
                            .filter(is_lost)
                            .map(|record| ((is_commit, loss.acks == Acks::None), event.id, record)),
                    );
                }
                Fact::Broken(Verdict::MetadataLost(_)) => {
                    self.add(Rank::Loss, event.id, Clause::MetadataLost)
                }
                Fact::Broken(Verdict::Diverged { offset, .. }) => {
                    diverged = Some((event.id, *offset))
                }
                Fact::Broken(Verdict::TombstoneMissed { broker, key, .. }) => self.add(
                    Rank::Loss,
                    event.id,
                    Clause::TombstoneMissed(*broker, key.to_string()),
                ),
                _ => {}
            }
        }
        for ((is_commit, has_no_ack), at, lost) in grouped(lost) {
            let clause = if has_no_ack { Clause::SentLost } else { Clause::Lost };
            self.add(
                Rank::Loss,
                at,
                if is_commit { Clause::LostCommit } else { clause(records(after, lost)) },
            );
        }
        if let Some((at, offset)) = diverged {
            self.add(Rank::Loss, at, Clause::Diverged(offset));
        }
    }
}

fn ids(batch: &Batch) -> impl Iterator<Item = RecordId> {
    (batch.first.0..batch.first.0 + batch.count).map(RecordId)
}

/// The brokers whose log has a batch. Traffic is too much to list.
fn holders(cluster: &Cluster, batch: &Batch) -> Vec<Node> {
    let last = RecordId(batch.first.0 + batch.count - 1);
    let replicas = cluster.brokers().iter().filter_map(|broker| broker.replica(batch.partition));
    let holding = replicas.filter(|replica| {
        !batch.is_traffic() && replica.log.entries().iter().rev().any(|entry| entry.record == last)
    });
    holding.map(|replica| Node::Broker(replica.broker)).collect()
}

fn records(cluster: &Cluster, ids: impl IntoIterator<Item = RecordId>) -> Records {
    let ids: Vec<RecordId> = ids.into_iter().collect();
    if let bytes @ 1.. = ids.iter().map(|id| cluster.ledger().retained_size(*id)).sum() {
        return Records::Sized(bytes, cluster.ledger().record_unit());
    }
    if ids.len() > NAMED_MAX {
        return Records::Counted(ids.len() as u32);
    }
    Records::Named(
        ids.into_iter().map(|id| record_label(&cluster.ledger().record_name(id))).collect(),
    )
}
