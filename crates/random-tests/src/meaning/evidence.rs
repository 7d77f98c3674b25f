//! What has happened to each record so far, collected from the events and the logs right after them.

use highwater_engine::pair::Clusters;
use std::collections::{BTreeMap, BTreeSet};

use highwater_engine::event::HighWatermarkCause;
use highwater_engine::ledger::{BatchId, ProduceOutcome};
use highwater_engine::transactions::{EndedBy, TransactionPart};
use highwater_engine::{Event, Fact};
use highwater_protocol::lag::Millis;
use highwater_protocol::log::{Entry, ReplicaLog};
use highwater_protocol::{BrokerId, Offset, PartitionId, RecordId};
use highwater_scenario::Timeline;

use super::state::{State, records};

pub(super) struct Evidence<'a> {
    pub(super) run: &'a Timeline,
    /// The events so far, without fetch requests and responses.
    pub(super) events: Vec<&'a Event>,
    /// Each record with each broker whose log ever had it.
    pub(super) stored: BTreeSet<(RecordId, BrokerId)>,
    /// The records that a leader's high watermark has passed.
    pub(super) committed: BTreeSet<RecordId>,
    /// The records that any consumer has fetched.
    pub(super) fetched: BTreeSet<RecordId>,
    /// The acknowledged records that a leader lacked where they had been appended.
    pub(super) missed: BTreeSet<RecordId>,
    /// The records that a broker had deleted on purpose when it lost part of its log, with their offsets.
    deleted: BTreeSet<(RecordId, Offset)>,
    /// Each record with each place where a broker has stored it, unless the broker has truncated or lost it since.
    kept: BTreeSet<(RecordId, BrokerId, Offset)>,
    /// When each batch was first sent.
    pub(super) sent: BTreeMap<BatchId, Millis>,
}

impl<'a> Evidence<'a> {
    pub(super) fn at_start(run: &'a Timeline) -> Evidence<'a> {
        let (events, stored, committed, fetched, missed, deleted, kept, sent) = Default::default();
        let mut evidence =
            Evidence { run, events, stored, committed, fetched, missed, deleted, kept, sent };
        for broker in run.state_at(0).brokers() {
            for log in broker.replicas.values().map(|replica| &replica.log) {
                evidence.note_stored(broker.id, Some(log), log.start(), log.end());
                evidence.committed.extend(
                    log.range(log.start(), log.high_watermark()).iter().map(|entry| entry.record),
                );
            }
        }
        evidence
    }

    pub(super) fn at_end(run: &'a Timeline) -> Evidence<'a> {
        let mut evidence = Evidence::at_start(run);
        for position in 1..=run.len() {
            evidence.add(State(&run.state_at(position)), run.events_at(position));
        }
        evidence
    }

    /// Adds the events of the next step, given the state after it.
    pub(super) fn add(&mut self, state: State<'_>, events: &'a [Event]) {
        let range = |broker, id, from, to| {
            state
                .log(broker, id)
                .into_iter()
                .flat_map(move |log| log.range(from, to))
                .map(|it| it.record)
        };
        for event in events {
            match event.fact {
                Fact::FetchSent { .. } | Fact::FetchAnswered { .. } => continue,
                Fact::Removed { from, to, .. } if from == to => {}
                Fact::Removed { partition, broker, to, .. } => {
                    self.note_removal(event, partition, broker, to)
                }
                Fact::CopyDeleted { partition, broker } => {
                    self.note_removal(event, partition, broker, Offset(0))
                }
                Fact::ProduceSent { batch, .. } => _ = self.sent.entry(batch).or_insert(event.at),
                Fact::Appended { broker, partition, first: from, end: to, .. }
                | Fact::Replicated { broker, partition, from, to } => {
                    self.note_stored(broker, state.log(broker, partition), from, to);
                }
                Fact::RemoteSegmentsSkipped { broker, partition, to, .. } => {
                    self.note_stored(broker, state.log(broker, partition), Offset(0), to);
                }
                Fact::HighWatermarkMoved {
                    broker,
                    partition,
                    from,
                    to,
                    cause: HighWatermarkCause::LeaderMinimum { .. },
                } => {
                    self.committed.extend(range(broker, partition, from, to));
                }
                Fact::Consumed { broker, partition, from, to, .. } => {
                    {
                        // The broker can have lost the records since it responded.
                        let delivered = state
                            .consumer()
                            .into_iter()
                            .flat_map(|it| it.read.iter().rev().take((to.0 - from.0) as usize));
                        let hidden = range(broker, partition, from, to)
                            .filter(|it| state.ledger().part_of(*it) != TransactionPart::None);
                        self.fetched.extend(delivered.map(|(_, it)| it.record).chain(hidden));
                    }
                }
                Fact::Polled { member, partition, from, to }
                    if state.members().iter().any(|it| it.id.consumer == member && !it.is_up) =>
                {
                    self.fetched.extend(
                        state
                            .leader(partition)
                            .into_iter()
                            .flat_map(|it| range(it, partition, from, to)),
                    );
                }
                // Work that takes no time is done in the step of its poll.
                Fact::WorkDone { partition, offset, .. }
                | Fact::DuplicateSkipped { partition, offset, .. }
                    if polls(events, partition, offset) =>
                {
                    let batches =
                        state.ledger().batches().filter(|(_, it)| it.partition == partition);
                    let mut found = Vec::from_iter(batches.flat_map(|(_, batch)| {
                        batch.appends.iter().filter_map(|it| {
                            records(batch).nth(offset.0.checked_sub(it.first.0)? as usize)
                        })
                    }));
                    // Several records can have had that offset.
                    if matches!(event.fact, Fact::DuplicateSkipped { .. }) {
                        found.retain(|id| {
                            state.leader(partition).is_some_and(|it| {
                                range(it, partition, offset, offset.next()).any(|it| it == *id)
                            })
                        });
                    } else if found.len() > 1 {
                        let before = self
                            .run
                            .state_at(self.run.position_of(event.id).map_or(0, |it| it - 1));
                        found.retain(|id| {
                            state
                                .groups()
                                .zip(before.groups())
                                .any(|(new, old)| new.times_done(*id) > old.times_done(*id))
                        });
                    }
                    self.fetched.extend(found);
                }
                Fact::Polled { .. } => self
                    .fetched
                    .extend(state.members().iter().flat_map(|it| &it.work).map(|it| it.record)),
                Fact::BecameLeader { broker, partition, .. } => {
                    for (id, batch) in
                        state.ledger().batches().filter(|(_, it)| it.partition == partition)
                    {
                        if state.leader(partition) == Some(broker)
                            && records(batch).any(|it| self.missed.contains(&it))
                            && self.missing(state, id, &[broker]).is_empty()
                            && records(batch).all(|it| state.holds(broker, it))
                        {
                            records(batch).for_each(|it| _ = self.missed.remove(&it));
                        }
                        // A batch gets one verdict.
                        if !records(batch).any(|it| self.missed.contains(&it)) {
                            self.missed.extend(self.missing(state, id, &[broker]));
                        }
                    }
                }
                _ => {}
            }
            if let Fact::Acked { batch } | Fact::Appended { batch, .. } = event.fact
                && let Some(leader) = state.acting_leader(state.ledger().batch(batch).partition)
            {
                self.missed.extend(self.missing(state, batch, &[leader.broker]));
            }
            self.events.push(event);
        }
    }

    fn note_stored(
        &mut self,
        broker: BrokerId,
        log: Option<&ReplicaLog>,
        from: Offset,
        to: Offset,
    ) {
        for (record, offset) in log.into_iter().flat_map(|log| places(log, from, to)) {
            self.stored.insert((record, broker));
            self.kept.insert((record, broker, offset));
        }
    }

    /// Remembers the deletions that the logs show before an event shortens one. A follower deletes without an event.
    fn note_removal(&mut self, event: &Event, id: PartitionId, broker: BrokerId, from: Offset) {
        let before =
            self.run.state_at(self.run.position_of(event.id).map_or(0, |position| position - 1));
        let deleted = self.deleted_in(State(&before), id);
        self.deleted.extend(deleted);
        let log = before.replica(broker, id).map(|replica| &replica.log);
        for (record, offset) in log.into_iter().flat_map(|log| places(log, from, log.end())) {
            self.kept.remove(&(record, broker, offset));
        }
    }

    /// The records of a partition that any broker has deleted on purpose, with their offsets.
    pub(super) fn deleted_in(&self, state: State<'_>, id: PartitionId) -> Vec<(RecordId, Offset)> {
        let mut deleted = Vec::new();
        for (_, batch) in state.ledger().batches().filter(|(_, batch)| batch.partition == id) {
            for append in &batch.appends {
                let places = records(batch).zip((append.first.0..).map(Offset));
                deleted.extend(places.filter(|(record, offset)| {
                    self.is_deleted(
                        state,
                        id,
                        *offset,
                        Entry { record: *record, epoch: append.epoch },
                    )
                }));
            }
        }
        deleted
    }

    fn is_deleted(&self, state: State<'_>, id: PartitionId, offset: Offset, entry: Entry) -> bool {
        let has_deleted = |broker: BrokerId| {
            state.log(broker, id).is_some_and(|log| match log.range(offset, offset.next()) {
                [held] => log.has_gap(offset) && held.epoch == entry.epoch,
                _ => offset < log.retention_start() && self.committed.contains(&entry.record),
            }) && self.kept.contains(&(entry.record, broker, offset))
        };
        self.deleted.contains(&(entry.record, offset))
            || state.brokers().iter().any(|broker| has_deleted(broker.id))
    }

    /// The acknowledged records of a batch that none of these brokers has, unless they were deleted on purpose.
    fn missing(&self, state: State<'_>, id: BatchId, brokers: &[BrokerId]) -> Vec<RecordId> {
        let batch = state.ledger().batch(id);
        let Some(append) = batch.acked_append else { return Vec::new() };
        let is_kept = |record, offset| {
            let mut logs = brokers.iter().filter_map(|broker| state.log(*broker, batch.partition));
            logs.any(|log| log.entry(offset).is_some_and(|entry| entry.record == record))
                || self.is_deleted(
                    state,
                    batch.partition,
                    offset,
                    Entry { record, epoch: append.epoch },
                )
        };
        records(batch)
            .zip(append.first.0..)
            .filter(|(record, offset)| !is_kept(*record, Offset(*offset)))
            .map(|(record, _)| record)
            .collect()
    }

    /// The records that count as written for their producer, and that a leader has lacked or no log has.
    pub(super) fn lost(&self, state: State<'_>) -> BTreeSet<RecordId> {
        let mut lost = self.missed.clone();
        let all: Vec<BrokerId> = state.brokers().iter().map(|it| it.id).collect();
        for (id, batch) in state.ledger().batches() {
            let leader = state.acting_leader(batch.partition).map(|it| [it.broker]);
            let served = if state.is_forgotten(batch.partition) { &[] } else { &all[..] };
            lost.extend(self.missing(state, id, leader.as_ref().map_or(served, |it| it)));
            let is_in_flight = || {
                state.in_flight().any(|(_, it)| {
                    matches!(
                        it.message,
                        highwater_engine::network::Message::Produce { batch, .. }
                            if batch == id
                    )
                })
            };
            if matches!(batch.outcome, ProduceOutcome::Acked(_))
                && batch.appends.is_empty()
                && !is_in_flight()
            {
                lost.extend(records(batch));
            }
        }
        lost
    }

    pub(super) fn has_timed_out_transaction(&self, state: State<'_>) -> bool {
        let ended_by = |name: &str| state.ledger().transactions().ended_by(name);
        self.has(|it| {
            matches!(
                it,
                Fact::TransactionEnded { transaction, .. }
                    if ended_by(transaction) == Some(EndedBy::Timeout)
            )
        })
    }

    /// The last event with such a fact.
    pub(super) fn last(&self, is_meant: impl Fn(&Fact) -> bool) -> Option<&'a Event> {
        self.events.iter().rev().find(|it| is_meant(&it.fact)).copied()
    }

    /// For how long something holds in the whole run, by looking at every state.
    pub(super) fn time(&self, holds: impl Fn(&Clusters) -> bool) -> Millis {
        let run = self.run;
        let lengths = (0..run.len()).map(|at| (at, run.time_at(at + 1) - run.time_at(at)));
        lengths.filter(|(at, ms)| *ms > 0 && holds(&run.clusters_at(*at))).map(|(_, ms)| ms).sum()
    }

    pub(super) fn has(&self, is_meant: impl Fn(&Fact) -> bool) -> bool {
        self.last(is_meant).is_some()
    }
}

fn polls(events: &[Event], id: PartitionId, offset: Offset) -> bool {
    events.iter().any(|it| match it.fact {
        Fact::Polled { partition, from, to, .. } => partition == id && (from..to).contains(&offset),
        _ => false,
    })
}

/// The records of a log between two offsets, each with its offset.
fn places(log: &ReplicaLog, from: Offset, to: Offset) -> impl Iterator<Item = (RecordId, Offset)> {
    let from = from.max(log.start());
    log.range(from, to).iter().map(|entry| entry.record).zip((from.0..).map(Offset))
}
