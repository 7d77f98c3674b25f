//! The sizes and times of what was written.

use highwater_protocol::keyless::scaled;
use highwater_protocol::lag::Millis;
use highwater_protocol::{PartitionId, RecordId};

use super::{Batch, Ledger, ProduceOutcome};
use crate::traffic::TrafficPlan;

/// The unit in which traffic was given.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(super) enum TrafficUnit {
    #[default]
    None,
    /// Records of this size.
    Records(u64),
    /// Bytes, or records of several sizes.
    Bytes,
}

#[doc(hidden)]
impl Ledger {
    pub(crate) fn note_traffic(&mut self, plan: TrafficPlan) {
        let records = TrafficUnit::Records(plan.record_bytes());
        // Preloaded data has a size in bytes.
        let is_first = self.traffic_unit == TrafficUnit::None && !self.has_sizes();
        let is_same = plan.bytes.is_none() && (is_first || self.traffic_unit == records);
        self.traffic_unit = if is_same { records } else { TrafficUnit::Bytes };
    }

    /// The size of a record, if all traffic was given in such records. Amounts are then reported in records.
    #[must_use]
    pub fn record_unit(&self) -> Option<u64> {
        match self.traffic_unit {
            TrafficUnit::Records(size) => Some(size),
            TrafficUnit::None | TrafficUnit::Bytes => None,
        }
    }

    /// Whether any record has a size.
    #[inline]
    #[must_use]
    pub fn has_sizes(&self) -> bool {
        !self.sizes.is_empty()
    }

    /// The bytes that a record stands for; 0 if it has no size.
    #[must_use]
    pub fn size_of(&self, record: RecordId) -> u64 {
        self.sizes.of(record)
    }

    /// The bytes of one of Kafka's records in a record; 0 if it has no size.
    #[must_use]
    pub fn size_of_one(&self, record: RecordId) -> u64 {
        self.size_of(record).min(self.sizes.record_bytes(Some(record)))
    }

    /// How many of Kafka's records so many bytes of a record are, in thousandths. A record without a size is one.
    pub(crate) fn thousandths_of_records(&self, record: RecordId, bytes: u64) -> u64 {
        if self.size_of(record) == 0 {
            return 1_000;
        }
        scaled(bytes, 1_000, self.sizes.record_bytes(Some(record)))
    }

    /// The bytes that the records of a batch stand for.
    #[must_use]
    pub fn batch_size(&self, batch: &Batch) -> u64 {
        (0..batch.count).map(|index| self.size_of(RecordId(batch.first.0 + index))).sum()
    }

    /// The bytes that a batch's outcome applies to. A part that has expired in a log has an outcome of its own.
    #[must_use]
    pub fn unexpired_size(&self, batch: &Batch) -> u64 {
        let expired = self.expired_parts.get(&batch.first).copied().unwrap_or(0);
        self.batch_size(batch).saturating_sub(expired)
    }

    /// How many records a run would have had in place of this one if it had skipped no time.
    #[must_use]
    pub fn records_in(&self, record: RecordId) -> u32 {
        self.sizes.records_in(record)
    }

    /// How long the load that wrote a record took for so many of its bytes; 0 for a preload.
    #[must_use]
    pub fn time_to_write(&self, record: RecordId, bytes: u64) -> Millis {
        self.sizes.time_to_write(record, bytes)
    }

    /// The bytes of a record that retention has not deleted.
    #[must_use]
    pub fn retained_size(&self, record: RecordId) -> u64 {
        self.sizes.retained(record)
    }

    /// The times of the run between which an acknowledged record was written, without the part that retention has deleted.
    #[must_use]
    pub fn write_period(&self, record: RecordId) -> Option<(Millis, Millis)> {
        let batch = self.batch(self.batch_of(record)?.0);
        let ProduceOutcome::Acked(acked_at) = batch.outcome else { return None };
        let written_at = self.run_time(batch.appended_at().unwrap_or(acked_at));
        let period = self.sizes.retained_period(record);
        Some(
            period.map_or((written_at, written_at), |(first, last)| {
                (first.elapsed(), last.elapsed())
            }),
        )
    }

    /// A time of a node, a message or a batch as a time of the run, which includes what was skipped before it.
    #[must_use]
    pub fn run_time(&self, at: Millis) -> Millis {
        self.clock.run_time(at).elapsed()
    }

    /// For each acknowledged record of the producer, oldest first: when the application sent it, and how long it waited for
    /// the acknowledgement. Buffering and retries are part of that time.
    pub fn ack_latencies(&self) -> impl DoubleEndedIterator<Item = (Millis, Millis)> {
        self.acked_records().map(|(_, sent_at, latency)| (self.run_time(sent_at), latency))
    }

    /// The same waits on the nodes' clock, which stands still while time is skipped.
    #[doc(hidden)]
    pub fn ack_latencies_in_node_time(&self) -> impl Iterator<Item = (Millis, Millis)> {
        self.acked_records().map(|(_, sent_at, latency)| (sent_at, latency))
    }

    /// The same waits, each with the bytes that waited so long.
    pub fn ack_latencies_with_sizes(&self) -> impl Iterator<Item = (Millis, u64)> {
        self.acked_records().map(|(record, _, latency)| (latency, self.sizes.weight(record)))
    }

    pub(crate) fn ack_latencies_of(
        &self,
        partition: PartitionId,
    ) -> impl DoubleEndedIterator<Item = Millis> {
        self.acked_records_of(Some(partition)).map(|(.., latency)| latency)
    }

    /// Each acknowledged record, with its send time on the nodes' clock and its wait for the ack.
    pub fn acked_records(&self) -> impl DoubleEndedIterator<Item = (RecordId, Millis, Millis)> {
        self.acked_records_of(None)
    }

    /// The same for one partition, or for all.
    fn acked_records_of(
        &self,
        partition: Option<PartitionId>,
    ) -> impl DoubleEndedIterator<Item = (RecordId, Millis, Millis)> {
        let acked = self.send_times.iter().filter_map(move |(id, times)| {
            let batch =
                Some(self.batch(*id)).filter(|it| partition.is_none_or(|id| id == it.partition))?;
            let ProduceOutcome::Acked(at) = batch.outcome else { return None };
            Some((batch, *times, at))
        });
        acked.flat_map(move |(batch, times, acked_at)| {
            (0..batch.count).map(move |index| {
                let sent_at = send_time(batch, times, index);
                let record = RecordId(batch.first.0 + index);
                (record, sent_at, acked_at - sent_at + self.sizes.wait(record))
            })
        })
    }
}

/// When a record of a batch was sent, given the times of the batch's first and last record.
pub(super) fn send_time(batch: &Batch, (first, last): (Millis, Millis), index: u32) -> Millis {
    first + (last - first) * Millis::from(index) / Millis::from(batch.count - 1).max(1)
}
