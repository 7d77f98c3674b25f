//! What a member's time for each record means for simulated records that stand for many.

use highwater_protocol::keyless::scaled;
use highwater_protocol::lag::Millis;
use highwater_protocol::{Offset, PartitionId, RecordId};

use super::{GroupConsumer, PolledRecord};
use crate::application::Safeguard;
use crate::reads::{ReadBefore, ReadLimit};
use crate::turn::Turn;
use crate::wait_log::Subscriber;

/// The work of one record. Work is counted in thousandths of it.
const RECORD: u64 = 1_000;

/// The part of a record with a size that a task processes.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Part {
    /// How many of Kafka's records it has, in thousandths.
    records: u64,
    pub(crate) before: Option<ReadBefore>,
    /// The bytes of the task, if it is one poll from the middle of the record.
    pub(super) inner_bytes: Option<u64>,
}

impl PolledRecord {
    pub(super) fn new(
        subscriber: Subscriber,
        partition: PartitionId,
        offset: Offset,
        record: RecordId,
        turn: &mut Turn<'_>,
    ) -> PolledRecord {
        let size = turn.ledger.size_of(record);
        let read = turn.hosts.storage.reads.get_mut(&(subscriber, partition));
        let keeps_up = read.as_ref().is_none_or(|read| read.limit.is_none());
        let before = read.map(|read| read.poll(offset, size));
        let mut left = size - before.map_or(0, |before| before.bytes);
        // A member that keeps up has processed the older writes of a long round as they came.
        if let interval @ 1_001.. = turn.ledger.sizes.interval(record)
            && keeps_up
        {
            left = scaled(left, 1_000, interval);
        }
        let records = turn.ledger.thousandths_of_records(record, left);
        let part = (size > 0).then_some(Part { records, before, inner_bytes: None });
        PolledRecord::of_part(partition, offset, record, part, turn.now)
    }

    fn of_part(
        partition: PartitionId,
        offset: Offset,
        record: RecordId,
        part: Option<Part>,
        now: Millis,
    ) -> PolledRecord {
        PolledRecord {
            partition,
            offset,
            record,
            since: now,
            done_at: None,
            wait: None,
            failed: 0,
            is_late: false,
            part,
        }
    }

    fn records(&self) -> u64 {
        self.part.map_or(RECORD, |part| part.records)
    }

    /// How many records of `max.poll.records` it uses.
    pub(super) fn polled_records(&self) -> usize {
        self.records().div_ceil(RECORD) as usize
    }

    /// How long so many microseconds for each record take these workers.
    pub(super) fn time(&self, each: u64, workers: u64) -> Millis {
        let records = self.records();
        scaled(each, records.min(RECORD) + records.saturating_sub(RECORD) / workers, 1_000 * RECORD)
    }

    /// Leaves the work of one of Kafka's records, which is tried again.
    pub(super) fn keep_one_record(&mut self) {
        self.part.iter_mut().for_each(|part| part.records = part.records.min(RECORD));
    }
}

impl GroupConsumer {
    pub(crate) fn micros_per_record(&self) -> u64 {
        1_000 * (self.config.each + self.slow) + u64::from(self.config.each_micros)
    }

    pub(crate) fn workers(&self) -> u64 {
        self.config.workers.into()
    }

    pub(crate) fn poll_limit(&self) -> u32 {
        self.poll_limit
    }

    /// How long `max.poll.records` records take.
    pub(super) fn poll_time(&self) -> Millis {
        self.micros_per_record() * u64::from(self.poll_limit).div_ceil(self.workers()) / 1_000
    }

    /// Whether a member that is behind misses `max.poll.interval.ms`.
    pub(crate) fn full_poll_is_too_slow(&self) -> bool {
        self.config.queue.is_none() && self.poll_time() > self.config.max_poll_interval
    }

    /// Whether the application gets on with its records: none fails, and no commit blocks it.
    pub(crate) fn can_read(&self, now: Millis) -> bool {
        self.work.iter().all(|task| task.failed == 0) && !self.retries_commit(now)
    }

    /// Polls from the middle of a record that is larger than a poll, if each poll has to be simulated.
    pub(super) fn poll_part(&mut self, turn: &Turn<'_>) -> bool {
        let readings = self.reading.iter().filter(|(_, reading)| !reading.is_paused);
        let task = readings.into_iter().find_map(|(&partition, reading)| {
            let read = turn.hosts.storage.reads.get(&(Subscriber::Group(self.group), partition))?;
            let record = read.next.filter(|_| read.limit == Some(ReadLimit::PollInterval))?;
            let is_larger =
                turn.ledger.size_of(record) > read.lead.saturating_add_signed(read.ahead);
            let records = u64::from(self.poll_limit) * RECORD;
            let part = Part { records, before: None, inner_bytes: Some(read.lead) };
            (is_larger && reading.position == Some(read.offset)).then(|| {
                PolledRecord::of_part(partition, read.offset, record, Some(part), turn.now)
            })
        });
        self.work.extend(task);
        task.is_some()
    }

    /// Ends a poll from the middle of a record. If the member has left its group meanwhile, another one repeats that poll.
    pub(super) fn finish_part(&self, task: &PolledRecord, bytes: u64, turn: &mut Turn<'_>) {
        let read =
            turn.hosts.storage.reads.get_mut(&(Subscriber::Group(self.group), task.partition));
        let Some(read) = read.filter(|read| read.offset == task.offset) else { return };
        let position = (read.offset, read.ahead);
        if self.generation.is_some() {
            read.ahead += bytes.cast_signed();
        } else if read.repeated_at.replace(position) != Some(position) && self.applies_duplicates()
        {
            turn.ledger.outside.groups[self.group].repeated_bytes += bytes;
        }
    }

    pub(crate) fn applies_duplicates(&self) -> bool {
        !self.application.has(Safeguard::Inbox)
    }

    /// For how long the member is busy with what it has polled, and stays in or out of its group.
    pub(crate) fn time_in_poll(&self, now: Millis) -> Millis {
        let time = |task: &PolledRecord| match task.done_at {
            Some(at) => at.saturating_sub(now),
            None => task.time(self.micros_per_record(), self.workers()),
        };
        let busy = self.work.iter().map(time).sum::<Millis>() / self.workers();
        let in_group =
            self.busy_for(now).map(|time| self.config.max_poll_interval.saturating_sub(time));
        busy.min(in_group.unwrap_or(Millis::MAX))
    }

    /// Spends a skipped time on the records that the member has polled.
    pub(crate) fn work_through(&mut self, time: Millis, turn: &mut Turn<'_>) {
        let (each, workers, mut left) = (self.micros_per_record(), self.workers(), time);
        for task in &mut self.work {
            let needed =
                task.done_at.map_or(task.time(each, workers), |at| at.saturating_sub(turn.now));
            let spent = needed.min(left);
            left -= spent;
            if let Some(done_at) = &mut task.done_at {
                *done_at -= spent;
            } else if let Some(part) = &mut task.part {
                part.records = scaled(part.records, needed - spent, needed);
            }
        }
        // With time to spare, the member has polled again.
        (self.polled, self.skipped_since_poll) =
            if left > 0 { (turn.now, 0) } else { (self.polled, self.skipped_since_poll + time) };
        self.go_on(turn);
    }
}
