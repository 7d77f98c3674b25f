//! Which partitions and records of two runs correspond. Traffic numbers its records as it goes, so their names don't.

use highwater_diagram::find_record;
use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::RecordId;
use highwater_protocol::lag::Millis;
use highwater_protocol::sorting::SharedSort;
use highwater_scenario::Timeline;

use crate::alignment::Alignment;
use crate::write::{record_name, records};

/// The partition of another run with the same name, or else its first.
#[must_use]
pub fn same_partition(run: &Timeline, id: PartitionId, other: &Timeline) -> PartitionId {
    let (name, state) = (run.last().config().partition_name(id), other.last());
    state
        .partitions()
        .find(|id| state.config().partition_name(*id) == name)
        .unwrap_or(PartitionId(0))
}

/// Finds the records of one run in another.
pub(crate) struct Correspondence<'a> {
    run: &'a Timeline,
    other: &'a Timeline,
    alignment: Alignment,
    /// The other run's traffic, by partition and time.
    traffic: Vec<((PartitionId, Millis), RecordId)>,
}

impl<'a> Correspondence<'a> {
    pub(crate) fn new(run: &'a Timeline, other: &'a Timeline) -> Correspondence<'a> {
        let end = other.last();
        let mut traffic = Vec::from_iter(records(end).filter_map(|(id, index)| {
            let batch = Some(end.ledger().batch(id)).filter(|batch| batch.is_traffic())?;
            let record = RecordId(batch.first.0 + index);
            Some(((batch.partition, sent_at(end, record)), record))
        }));
        traffic.sort_shared_by_key(|(place, _)| *place);
        Correspondence { run, other, alignment: Alignment::new(run, other), traffic }
    }

    /// The record that the same line of the script has sent, or that the traffic has sent to its partition at the nearest time.
    pub(crate) fn of(&self, record: RecordId) -> Option<RecordId> {
        let end = self.run.last();
        let batch = end.ledger().batch(end.ledger().batch_of(record)?.0);
        let namesake = find_record(self.other.last(), &record_name(end, record));
        if !batch.is_traffic() {
            return namesake;
        }
        let partition = same_partition(self.run, batch.partition, self.other);
        let time = self.alignment.in_other(sent_at(end, record));
        let next = self.traffic.partition_point(|(place, _)| *place < (partition, time));
        let after = self.traffic.partition_point(|(place, _)| *place <= (partition, time));
        let near = self.traffic[next.saturating_sub(1)..self.traffic.len().min(after + 1)].iter();
        // Several flows can send in one millisecond.
        near.filter(|((own, _), _)| *own == partition)
            .min_by_key(|((_, sent), id)| (sent.abs_diff(time), Some(*id) != namesake))
            .map(|(_, id)| *id)
    }
}

fn sent_at(state: &Cluster, record: RecordId) -> Millis {
    state.ledger().run_time(state.ledger().sent_at(record))
}
