//! The bytes that records stand for. A record with a size is a piece of a preload, or a period of traffic.

use std::ops::Range;

use highwater_protocol::RecordId;
use highwater_protocol::bandwidth::time_for;
use highwater_protocol::lag::Millis;
use highwater_protocol::log::Entry;
use highwater_protocol::segments::Span;

use crate::capacity::LogBytes;
use crate::clock::RunTime;
use crate::traffic::RECORD_SIZE;

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
struct RecordSize {
    bytes: u64,
    /// The times of the run at which its first and its last byte were written.
    written: (RunTime, RunTime),
    /// How many of its bytes a leader's retention has deleted.
    deleted: u64,
    /// The bytes that were acknowledged as fast as it was.
    weight: u64,
    /// Its size before any time was skipped.
    original: u64,
    /// The time of writes that this size stands for.
    interval: Millis,
    /// The size of each of Kafka's records in it.
    record_bytes: u64,
    /// How much longer those waited for their acks, in their batches and behind other requests.
    wait: Millis,
}

impl RecordSize {
    fn span(&self) -> Span {
        let (first, last) = self.written;
        Span { bytes: self.bytes, first: first.timestamp(), last: last.timestamp() }
    }

    fn time_of(&self, bytes: u64) -> RunTime {
        RunTime::of_timestamp(self.span().time_of(bytes))
    }
}

/// The size of each record, by id. It is empty in a run without sizes.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Sizes(Vec<RecordSize>);

impl Sizes {
    pub(crate) fn is_empty(&self) -> bool {
        self.0.is_empty()
    }

    pub(crate) fn of(&self, record: RecordId) -> u64 {
        self.0.get(record.0 as usize).map_or(0, |it| it.bytes)
    }

    pub(crate) fn sum(&self, entries: &[Entry]) -> u64 {
        entries.iter().map(|it| self.of(it.record)).sum()
    }

    /// How many of these entries fit into so many bytes.
    pub(crate) fn count_within<'a>(
        &self,
        entries: impl Iterator<Item = &'a Entry>,
        bytes: u64,
    ) -> u32 {
        entries
            .scan(bytes, |left, it| left.checked_sub(self.of(it.record)).map(|rest| *left = rest))
            .count() as u32
    }

    /// Divides bytes, and the period in which they were written, among the records of the newest batch.
    pub(crate) fn push(&mut self, first: RecordId, count: u32, bytes: u64, period: Range<RunTime>) {
        let count = u64::from(count);
        let time = |index| period.start + period.end.since(period.start) * index / count;
        self.0.resize(first.0 as usize, RecordSize::default());
        self.0.extend((0..count).map(|index| {
            let (bytes, written) = ((bytes + index) / count, (time(index), time(index + 1)));
            let record_bytes = RECORD_SIZE.into();
            RecordSize {
                bytes,
                written,
                deleted: 0,
                weight: bytes,
                original: bytes,
                interval: 0,
                record_bytes,
                wait: 0,
            }
        }));
    }

    /// Notes how often a load wrote the records of the newest batch, and how large Kafka's records in them are.
    pub(crate) fn note_load(
        &mut self,
        first: RecordId,
        interval: Millis,
        record_bytes: u64,
        wait: Millis,
    ) {
        for size in &mut self.0[first.0 as usize..] {
            (size.interval, size.record_bytes, size.wait) = (interval, record_bytes, wait);
        }
    }

    /// How much longer than a record Kafka's records in it waited for their acks.
    pub(crate) fn wait(&self, record: RecordId) -> Millis {
        self.0.get(record.0 as usize).map_or(0, |size| size.wait)
    }

    pub(crate) fn add_wait(&mut self, record: RecordId, time: Millis) {
        self.0.get_mut(record.0 as usize).into_iter().for_each(|size| size.wait += time);
    }

    /// The time of writes that a record stood for when it was written; 0 for a preload.
    pub(crate) fn interval(&self, record: RecordId) -> Millis {
        self.0.get(record.0 as usize).map_or(0, |size| size.interval)
    }

    /// Gives the newest record the size of another one, if that has a size.
    pub(crate) fn push_like(&mut self, newest: RecordId, other: RecordId) {
        if let Some(&size) = self.0.get(other.0 as usize).filter(|size| size.bytes > 0) {
            self.0.resize(newest.0 as usize, RecordSize::default());
            self.0.push(size);
        }
    }

    /// Makes the newest record so many bytes of another one.
    pub(crate) fn push_part(&mut self, newest: RecordId, other: RecordId, bytes: u64) {
        self.push_like(newest, other);
        self.resize(newest, bytes);
    }

    /// Moves bytes from the records of a batch that no log has to the newest record.
    pub(crate) fn split_off(&mut self, first: RecordId, count: u32, newest: RecordId, bytes: u64) {
        let records = (first.0..first.0 + count).map(RecordId);
        let rest = records.clone().map(|id| self.of(id)).sum::<u64>() - bytes;
        self.push_part(newest, first, bytes);
        records.zip(0..).for_each(|(id, index)| self.resize(id, (rest + index) / u64::from(count)));
    }

    fn resize(&mut self, record: RecordId, bytes: u64) {
        let size = &mut self.0[record.0 as usize];
        (size.bytes, size.weight, size.original) = (bytes, bytes, bytes);
    }

    /// The size of each of Kafka's records in a record.
    pub(crate) fn record_bytes(&self, record: Option<RecordId>) -> u64 {
        let size =
            record.and_then(|record| self.0.get(record.0 as usize)).filter(|size| size.bytes > 0);
        size.map_or(RECORD_SIZE.into(), |size| size.record_bytes)
    }

    /// When the byte after so many of a record was written.
    pub(crate) fn time_of(&self, record: RecordId, bytes: u64) -> Option<RunTime> {
        let size = self.0.get(record.0 as usize)?;
        Some(size.time_of(bytes.max(size.deleted).min(size.bytes)))
    }

    pub(crate) fn time_to_write(&self, record: RecordId, bytes: u64) -> Millis {
        let size = self.0.get(record.0 as usize).copied().unwrap_or_default();
        time_for(bytes, size.original).map_or(0, |thousandths| thousandths * size.interval / 1_000)
    }

    /// Gives the newest record the retained bytes of a record of another cluster.
    pub(crate) fn push_copy(&mut self, copy: RecordId, source: &Sizes, record: RecordId) {
        let size = source.0[record.0 as usize];
        self.push(copy, 1, source.retained(record), size.time_of(size.deleted)..size.written.1);
        self.0[copy.0 as usize].original = size.original;
        self.0[copy.0 as usize].record_bytes = size.record_bytes;
    }

    /// The bytes that skipped time has added to a record.
    pub(crate) fn added(&self, record: RecordId) -> u64 {
        self.0.get(record.0 as usize).map_or(0, |size| size.bytes.saturating_sub(size.original))
    }

    /// How many records of its original size a record stands for.
    pub(crate) fn records_in(&self, record: RecordId) -> u32 {
        let original = self.0.get(record.0 as usize).map_or(0, |size| size.original);
        1 + self.added(record).checked_div(original).unwrap_or(0) as u32
    }

    /// Removes the first bytes of a record, and returns for how long they were written.
    pub(crate) fn take_first(&mut self, record: RecordId, bytes: u64) -> Millis {
        let size = &mut self.0[record.0 as usize];
        let time = size.time_of(bytes).since(size.written.0);
        size.bytes -= bytes;
        size.written.0 += time;
        time
    }

    /// Moves deleted bytes of a record to an earlier one, which is deleted too.
    pub(crate) fn move_deleted(&mut self, from: RecordId, to: RecordId, bytes: u64) {
        self.take_first(from, bytes);
        self.0[from.0 as usize].deleted -= bytes;
        self.0[to.0 as usize].bytes += bytes;
        self.0[to.0 as usize].deleted += bytes;
    }

    /// Moves the last bytes of a record, with their times, to the next record.
    pub(crate) fn move_to_next(&mut self, record: RecordId, next: RecordId, bytes: u64) {
        let size = &mut self.0[record.0 as usize];
        size.written.1 = size.time_of(size.bytes - bytes);
        self.0[next.0 as usize].written.0 = size.written.1.min(self.0[next.0 as usize].written.0);
        self.0[record.0 as usize].bytes -= bytes;
        self.0[next.0 as usize].bytes += bytes;
    }

    /// Lets a record stand for the writes of a skipped time as well. The `later` ones are as recent as before the skip.
    pub(crate) fn extend(
        &mut self,
        record: RecordId,
        bytes: u64,
        time: Millis,
        later: &[RecordId],
    ) {
        let size = &mut self.0[record.0 as usize];
        size.bytes += bytes;
        size.written.1 += time;
        for record in later {
            if let Some(RecordSize { written, .. }) = self.0.get_mut(record.0 as usize) {
                *written = (written.0 + time, written.1 + time);
            }
        }
    }

    pub(crate) fn weight(&self, record: RecordId) -> u64 {
        self.0.get(record.0 as usize).map_or(0, |it| it.weight)
    }

    pub(crate) fn add_weight(&mut self, record: RecordId, bytes: u64) {
        if let Some(size) = self.0.get_mut(record.0 as usize) {
            size.weight += bytes;
        }
    }

    pub(crate) fn retained(&self, record: RecordId) -> u64 {
        self.0.get(record.0 as usize).map_or(0, |it| it.bytes.saturating_sub(it.deleted))
    }

    /// When the first and the last retained byte of a record were written; `None` if the record has no size.
    pub(crate) fn retained_period(&self, record: RecordId) -> Option<(RunTime, RunTime)> {
        let size = self.0.get(record.0 as usize)?;
        Some((size.time_of(size.deleted), size.written.1))
    }

    pub(crate) fn deleted(&self, record: RecordId) -> u64 {
        self.of(record) - self.retained(record)
    }

    /// Notes that retention has deleted the first bytes of these entries.
    pub(crate) fn delete(&mut self, entries: &[Entry], mut bytes: u64) {
        for entry in entries {
            if let Some(size) = self.0.get_mut(entry.record.0 as usize) {
                size.deleted = bytes.min(size.bytes);
                bytes -= size.deleted;
            }
        }
    }

    /// The last so many bytes of these entries.
    pub(crate) fn spans(&self, entries: &[Entry], mut bytes: u64) -> Vec<Span> {
        let mut spans = Vec::with_capacity(entries.len() + 1);
        for span in entries.iter().rev().filter_map(|entry| self.span(entry.record)) {
            if bytes > 0 {
                spans.push(span.after(span.bytes.saturating_sub(bytes)));
                bytes = bytes.saturating_sub(span.bytes);
            }
        }
        // A follower learns the leader's log start offset before its own retention deletes the segments.
        if let Some(&Span { first, .. }) = spans.last().filter(|_| bytes > 0) {
            spans.push(Span { bytes, first, last: first });
        }
        spans.reverse();
        spans
    }

    pub(crate) fn span(&self, record: RecordId) -> Option<Span> {
        self.0.get(record.0 as usize).filter(|size| size.bytes > 0).map(RecordSize::span)
    }

    /// The bytes that a replica stores.
    pub(crate) fn stored_spans(&self, entries: &[Entry], log: LogBytes) -> Vec<Span> {
        let mut spans = self.spans(entries, log.stored.saturating_add_signed(-log.received));
        let mut missing = log.received.min(0).unsigned_abs();
        while let Some(last) = spans.pop_if(|last| last.bytes <= missing) {
            missing -= last.bytes;
        }
        spans.last_mut().into_iter().for_each(|last| last.bytes -= missing);
        let rest = log.stored.saturating_sub(spans.iter().map(|span| span.bytes).sum());
        if rest > 0 {
            // These bytes begin the next entry, or belong to none any more.
            let next = log.next.and_then(|record| self.span(record));
            let received = log.received.max(0) as u64;
            let time = |bytes| next.map_or(0, |span| span.time_of(bytes));
            spans.push(Span {
                bytes: rest,
                first: time(received.saturating_sub(rest)),
                last: time(received),
            });
        }
        spans
    }
}
