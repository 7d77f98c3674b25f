//! One record's way through a run, for causes, moments and sequence diagrams.

use std::ops::Range;
use std::rc::Rc;

use highwater_assessment::assessment::Measure;
use highwater_diagram::find_record;
use highwater_engine::event::RemovedBy;
use highwater_engine::ledger::{Batch, BatchId, ProduceOutcome};
use highwater_engine::{Category, Cluster, Event, Fact, PartitionId};
use highwater_messages::record_label;
use highwater_protocol::lag::Millis;
use highwater_protocol::{BrokerId, BrokerSet, ErrorCode, Offset, RecordId};
use highwater_scenario::Timeline;
use highwater_scenario::outcome::is_data;

use crate::correspondence::Correspondence;

/// A record of the producer, with the events of its batch.
pub(crate) struct Write<'a> {
    pub(crate) run: &'a Timeline,
    /// Its name in this run.
    pub(crate) name: Rc<str>,
    pub(crate) id: BatchId,
    /// The batch at the end of the run.
    pub(crate) batch: &'a Batch,
    index: u32,
    events: Vec<&'a Event>,
}

impl<'a> Write<'a> {
    fn new(run: &'a Timeline, id: BatchId, index: u32) -> Write<'a> {
        Write {
            run,
            name: label(run.last(), (id, index)).into(),
            id,
            batch: run.last().ledger().batch(id),
            index,
            events: run.events().filter(|event| event.fact.batch() == Some(id)).collect(),
        }
    }

    pub(crate) fn named(run: &'a Timeline, name: &str) -> Option<Write<'a>> {
        Write::of_record(run, find_record(run.last(), name)?)
    }

    pub(crate) fn of_record(run: &'a Timeline, record: RecordId) -> Option<Write<'a>> {
        let (id, index) = run.last().ledger().batch_of(record)?;
        Some(Write::new(run, id, index))
    }

    /// The write that corresponds to this one in another run.
    pub(crate) fn in_run<'b>(&self, other: &'b Timeline) -> Option<Write<'b>> {
        if std::ptr::eq(self.run, other) {
            return Some(Write::new(other, self.id, self.index));
        }
        Write::of_record(other, Correspondence::new(self.run, other).of(self.record())?)
    }

    /// The first event of a kind that concerns a write to a partition, from a time on, with that write.
    pub(crate) fn first(
        run: &'a Timeline,
        partition: PartitionId,
        from: Millis,
        is_meant: fn(&Fact) -> bool,
    ) -> Option<(Write<'a>, &'a Event)> {
        let ledger = run.last().ledger();
        run.events().filter(|event| from <= event.at && is_meant(&event.fact)).find_map(|event| {
            let id = event.fact.batch().filter(|id| !ledger.is_external(*id))?;
            let batch = ledger.batch(id);
            (batch.partition == partition && is_data(run.last(), batch))
                .then(|| (Write::new(run, id, 0), event))
        })
    }

    pub(crate) fn events(
        &self,
        is_meant: fn(&Fact) -> bool,
    ) -> impl DoubleEndedIterator<Item = &'a Event> {
        self.events.iter().copied().filter(move |event| is_meant(&event.fact))
    }

    pub(crate) fn record(&self) -> RecordId {
        RecordId(self.batch.first.0 + self.index)
    }

    /// The time from `send` to the last response, or to the end of a run in which there is none.
    pub(crate) fn period(&self) -> Range<Millis> {
        let end = self.run.last();
        let sent = end.ledger().run_time(end.ledger().sent_at(self.record()));
        let response = self.events(|fact| fact.category() == Category::Response).next_back();
        sent..response.map_or(end.now(), |response| response.at).max(sent) + 1
    }

    /// Whether some log has the record twice at the end of the run.
    pub(crate) fn is_duplicated(&self) -> bool {
        let mut replicas = self
            .run
            .last()
            .brokers()
            .iter()
            .filter_map(|broker| broker.replicas.get(&self.batch.partition));
        replicas.any(|replica| {
            replica.log.entries().iter().filter(|entry| entry.record == self.record()).count() > 1
        })
    }

    /// What the producer knows in a state; `None` before the record exists.
    pub(crate) fn outcome(&self, state: &Cluster) -> Option<ProduceOutcome> {
        (u32::from(self.id.0) < state.ledger().batch_count())
            .then(|| state.ledger().batch(self.id).outcome)
    }

    /// Whether the record is lost at the end of the run.
    pub(crate) fn is_lost(&self) -> bool {
        self.is_lost_in(self.run.last())
    }

    pub(crate) fn is_lost_in(&self, state: &Cluster) -> bool {
        state.is_lost(self.id, self.index)
    }

    /// The offsets at which leaders append the record, in the order of time.
    pub(crate) fn offsets(&self) -> impl Iterator<Item = Offset> {
        self.batch.appends.iter().map(|append| append.first.plus(self.index))
    }

    /// The record's offset in a broker's log.
    pub(crate) fn offset_on(&self, state: &Cluster, broker: BrokerId) -> Option<Offset> {
        let log = &state.replica(broker, self.batch.partition)?.log;
        let record = self.record();
        self.offsets().find(|offset| log.entry(*offset).is_some_and(|entry| entry.record == record))
    }

    /// The brokers that have the record, running or not.
    pub(crate) fn holders(&self, state: &Cluster) -> BrokerSet {
        let brokers = state.brokers().iter().map(|broker| broker.id);
        brokers.filter(|broker| self.offset_on(state, *broker).is_some()).collect()
    }

    /// The events that take the record from a broker's log.
    pub(crate) fn removals(&self) -> impl Iterator<Item = (BrokerId, &'a Event)> {
        self.run.events().filter_map(|event| {
            let broker = match event.fact {
                Fact::CopyDeleted { broker, .. } => broker,
                Fact::Removed { broker, from, to, .. }
                    if self.offsets().any(|offset| (to..from).contains(&offset)) =>
                {
                    broker
                }
                _ => return None,
            };
            event.fact.partition().filter(|partition| *partition == self.batch.partition)?;
            let before = self.run.state_at(self.run.position_of(event.id)?.checked_sub(1)?);
            self.offset_on(&before, broker).map(|_| (broker, event))
        })
    }
}

/// The applications' records, each as its batch and its index in that.
pub(crate) fn records(state: &Cluster) -> impl Iterator<Item = (BatchId, u32)> {
    let batches = state.ledger().batches().filter(|(_, batch)| is_data(state, batch));
    batches.flat_map(|(id, batch)| (0..batch.count).map(move |index| (id, index)))
}

/// The lost offset commits for that measure, and the lost records of applications for any other.
pub(crate) fn lost_records(state: &Cluster, measure: Measure) -> impl Iterator<Item = RecordId> {
    let batches = state.ledger().batches().filter(move |(_, batch)| match measure {
        Measure::LostCommits => state.ledger().commit_in(batch.first).is_some(),
        _ => is_data(state, batch),
    });
    batches.flat_map(move |(id, batch)| {
        let lost = (0..batch.count).filter(move |index| state.is_lost(id, *index));
        lost.map(|index| RecordId(batch.first.0 + index))
    })
}

/// The records that a run loses, and another does not.
pub(crate) fn lost_only_in<'a>(
    run: &'a Timeline,
    other: &'a Timeline,
    measure: Measure,
) -> impl Iterator<Item = RecordId> {
    let (correspondence, ledger) = (Correspondence::new(run, other), other.last().ledger());
    lost_records(run.last(), measure).filter(move |record| {
        let same = correspondence.of(*record).and_then(|same| ledger.batch_of(same));
        !same.is_some_and(|(id, index)| other.last().is_lost(id, index))
    })
}

pub(crate) fn label(state: &Cluster, (id, index): (BatchId, u32)) -> String {
    record_name(state, RecordId(state.ledger().batch(id).first.0 + index))
}

pub(crate) fn record_name(state: &Cluster, record: RecordId) -> String {
    record_label(&state.ledger().record_name(record))
}

pub(crate) fn is_append(fact: &Fact) -> bool {
    matches!(fact, Fact::Appended { .. })
}

pub(crate) fn is_ack(fact: &Fact) -> bool {
    matches!(fact, Fact::Acked { .. })
}

pub(crate) fn is_retry(fact: &Fact) -> bool {
    matches!(fact, Fact::ProduceSent { attempt: 2.., .. })
}

/// Whether the producer learns that the ISR is below the minimum.
pub(crate) fn is_rejection(fact: &Fact) -> bool {
    matches!(fact, Fact::WillRetry { error, .. } | Fact::Refused { error, .. } if *error == ErrorCode::NotEnoughReplicas)
}

pub(crate) fn is_power_loss(fact: &Fact) -> bool {
    matches!(fact, Fact::Removed { by: RemovedBy::PowerCut, .. })
}
