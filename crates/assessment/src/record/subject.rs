//! Which records are asked about, and the look-ups around them.

use std::ops::Range;
use std::rc::Rc;

use highwater_diagram::mark::Mark;
use highwater_engine::ledger::{Batch, BatchId, Removal};
use highwater_engine::{Cluster, Event, EventId, PartitionId};
use highwater_messages::Lang;
use highwater_messages::Locale;
use highwater_messages::record_label;
use highwater_protocol::log::Entry;
use highwater_protocol::{BrokerId, Offset, RecordId};

use super::replicas::When;
use crate::moment::Moment;
use crate::why::past::Past;

/// A batch, or one record of it, at a moment.
pub(super) struct RecordSubject<'a> {
    pub(super) moment: Moment<'a>,
    pub(super) past: Past<'a>,
    pub(super) state: Rc<Cluster>,
    pub(super) batch: BatchId,
    /// Which of the batch's records, by place.
    places: Range<u32>,
}

impl<'a> RecordSubject<'a> {
    /// By the name of a batch or record, or by the mark of a record in the picture.
    pub(super) fn find(moment: Moment<'a>, name: &str) -> Option<RecordSubject<'a>> {
        let locale = &moment.locale();
        let state = moment.cluster();
        let (batch, places) = match Mark::named(name, &locale.ids) {
            Some(Mark::Record { partition, offset, broker })
                if state.ledger().by_name(name).is_none() =>
            {
                let copy = (BrokerId(broker), PartitionId(partition));
                let (batch, place) = state.ledger().batch_of(at(&state, copy, Offset(offset))?)?;
                (batch, place..place + 1)
            }
            _ => named(&state, name)?,
        };
        Some(RecordSubject { moment, past: Past::of(moment), state, batch, places })
    }

    pub(super) fn locale(&self) -> Locale {
        self.moment.locale()
    }

    pub(super) fn lang(&self) -> Lang {
        self.moment.lang
    }

    /// The ledger's page of the batch.
    pub(super) fn ledger(&self) -> &Batch {
        self.state.ledger().batch(self.batch)
    }

    pub(super) fn partition(&self) -> PartitionId {
        self.ledger().partition
    }

    /// Whether it is one record of several.
    pub(super) fn is_a_part(&self) -> bool {
        self.places.len() < self.ledger().count as usize
    }

    /// Whether any of the records is lost.
    pub(super) fn is_lost(&self) -> bool {
        self.places.clone().any(|place| self.state.is_lost(self.batch, place))
    }

    /// What a reader calls it.
    pub(super) fn name(&self) -> String {
        if self.is_a_part() {
            let record = RecordId(self.ledger().first.0 + self.places.start);
            return record_label(&self.state.ledger().record_name(record));
        }
        record_label(&self.ledger().name)
    }

    /// A text, with the partition before it where there are several.
    pub(super) fn titled(&self, title: String) -> String {
        let config = self.state.config();
        if config.partition_count() < 2 {
            return title;
        }
        format!("[{}] {title}", config.partition_name(self.partition()))
    }

    /// Where an append put the records.
    pub(super) fn offsets(&self, first: Offset) -> Range<u32> {
        first.0 + self.places.start..first.0 + self.places.end
    }

    /// Whether an entry is one of the records.
    pub(super) fn is(&self, entry: &Entry) -> bool {
        self.contains(entry.record)
    }

    pub(super) fn contains(&self, record: RecordId) -> bool {
        let first = self.ledger().first.0;
        (first + self.places.start..first + self.places.end).contains(&record.0)
    }

    /// The last of the records.
    pub(super) fn is_last(&self, entry: &Entry) -> bool {
        self.is(entry) && entry.record.0 + 1 == self.ledger().first.0 + self.places.end
    }

    /// Where a copy holds the records at the moment, ascending.
    pub(super) fn held(&self, broker: BrokerId) -> Vec<u32> {
        held(self, &self.state, broker)
    }

    /// The same at another position.
    pub(super) fn held_at(&self, position: usize, broker: BrokerId) -> Vec<u32> {
        held(self, &self.moment.timeline.state_at(position), broker)
    }

    /// Whether the run began with the records.
    pub(super) fn is_preloaded(&self) -> bool {
        self.state.config().preloads.iter().any(|preload| preload.name == self.ledger().name)
    }

    pub(super) fn when(&self, event: EventId) -> When {
        When { position: self.past.position_of(event), event: Some(event) }
    }

    /// Who holds any of the records at the moment.
    pub(super) fn holders(&self) -> Vec<u8> {
        let ids = self.state.brokers().iter().map(|broker| broker.id);
        let is_local = |id, at: &u32| {
            self.state.replica(id, self.partition()).is_some_and(|it| it.log.local_start().0 <= *at)
        };
        ids.filter(|id| self.held(*id).iter().any(|at| is_local(*id, at))).map(|id| id.0).collect()
    }

    /// What took the records from copies, oldest first.
    pub(super) fn removals(&self) -> impl DoubleEndedIterator<Item = &Removal> {
        let removals = self.state.ledger().removals.iter();
        removals.filter(|removal| {
            removal.partition == self.partition()
                && removal.entries.iter().any(|entry| self.is(entry))
        })
    }

    /// What has happened, oldest first.
    pub(super) fn events(&self) -> impl DoubleEndedIterator<Item = &'a Event> + use<'a> {
        let past = self.past;
        past.timeline.events_before(past.until)
    }

    /// Whether a leader appended one of the records in a range. This needs no replay.
    pub(super) fn was_appended_in(&self, range: Range<u32>) -> bool {
        let mut appended = self.ledger().appends.iter().map(|it| self.offsets(it.first));
        appended.any(|offsets| offsets.start < range.end && range.start < offsets.end)
    }

    /// Whether a broker's log had one of the records in a range right after an event.
    pub(super) fn was_in(&self, event: EventId, broker: BrokerId, range: Range<u32>) -> bool {
        self.was_appended_in(range.clone())
            && self
                .held_at(self.past.position_of(event), broker)
                .iter()
                .any(|it| range.contains(it))
    }
}

fn held(subject: &RecordSubject<'_>, state: &Cluster, broker: BrokerId) -> Vec<u32> {
    let Some(replica) = state.replica(broker, subject.partition()) else { return Vec::new() };
    let entries = replica.log.entries().iter().zip(replica.log.start().0..);
    entries.filter(|(entry, _)| subject.is(entry)).map(|(_, offset)| offset).collect()
}

/// The record at an offset of a copy: what is there, or what was removed there; of several that were,
/// one that had been promised, or else the last.
fn at(
    state: &Cluster,
    (broker, partition): (BrokerId, PartitionId),
    offset: Offset,
) -> Option<RecordId> {
    if let Some(entry) = state.replica(broker, partition)?.log.entry(offset) {
        return Some(entry.record);
    }
    state.ledger().missed_at((broker, partition), offset).map(|(record, _)| record)
}

/// A batch or a record by its name or its label.
fn named(state: &Cluster, name: &str) -> Option<(BatchId, Range<u32>)> {
    by_name(state, name).or_else(|| {
        let ledger = state.ledger();
        let batches = ledger.batches().map(|(_, batch)| batch.name.to_string());
        let records = (0..ledger.record_count()).map(|id| ledger.record_name(RecordId(id)));
        by_name(state, &batches.chain(records).find(|known| record_label(known) == name)?)
    })
}

/// A batch by its name, or a record by the batch's name with its place behind it.
fn by_name(state: &Cluster, name: &str) -> Option<(BatchId, Range<u32>)> {
    let ledger = state.ledger();
    if let Some(id) = ledger.by_name(name) {
        return Some((id, 0..ledger.batch(id).count));
    }
    ledger.batches().find_map(|(id, batch)| {
        let place: u32 = name.strip_prefix(&*batch.name)?.parse().ok()?;
        (1 < batch.count && place < batch.count).then_some((id, place..place + 1))
    })
}
