//! MirrorMaker as a consumer of the source. It is assumed to know each elected leader.

use highwater_protocol::bandwidth::time_for;
use highwater_protocol::buffer::BUFFER_MEMORY;
use highwater_protocol::group::position::{PositionCheck, validate_position};
use highwater_protocol::lag::Millis;
use highwater_protocol::log::{Entry, ReplicaLog};
use highwater_protocol::read::{self, Isolation, ReaderKind};
use highwater_protocol::replica::Replica;
use highwater_protocol::{BrokerId, LeaderEpoch, Offset, RecordId};

use super::state::{Pair, PairTurn, Process, Response, Task};
use crate::event::Fact;
use crate::mirror::{Bandwidth, Site};
use crate::stable;
use crate::transactions::TransactionPart;

/// A response on a limited link ends with the batch that takes it past this time.
const RESPONSE_TIME: Millis = 1_000;

impl<'a> Pair<'a> {
    /// The leader, if it can serve the task's next read.
    pub(super) fn source_leader(self, task: &Task) -> Option<&'a Replica> {
        let leader = self.source.serving_leader(task.partition)?;
        (!self.source.hosts.remote.withholds(&leader.log, self.position_in(task, &leader.log).0))
            .then_some(leader)
    }

    /// Where a task continues in a log. It finds a truncation only if it has an epoch, and starts over if its offset is out of range.
    pub(super) fn position_in(
        self,
        task: &Task,
        log: &ReplicaLog,
    ) -> (Offset, Option<LeaderEpoch>) {
        let valid = task.memory.position.or(task.stored.map(|it| (it, None))).and_then(
            |(offset, epoch)| {
                let Some(read) = epoch.filter(|_| self.source.kafka.validates_positions()) else {
                    return Some((offset, epoch));
                };
                match validate_position(offset, log.epochs().end_of(read, log.end())) {
                    PositionCheck::Valid => Some((offset, epoch)),
                    PositionCheck::Diverged(at) => Some((at.end, Some(at.epoch))),
                    PositionCheck::Unknown => None,
                }
            },
        );
        valid
            .filter(|(offset, _)| (log.start()..=log.end()).contains(offset))
            .unwrap_or((log.start(), None))
    }

    /// The entries from an offset on, with a gap for each that the consumer does not deliver.
    fn read(self, task: &Task, log: &ReplicaLog, from: Offset) -> Vec<Entry> {
        let (ledger, isolation) = (&self.source.ledger, self.config().settings.isolation);
        let mut entries = read::readable(
            log,
            stable::last_stable(ledger, log),
            ReaderKind::Consumer(isolation),
            from,
        )
        .unwrap_or_default();
        if let Some(unfinished) = self.unfinished_record(task) {
            entries = &entries[..entries.len().min(unfinished.0.saturating_sub(from.0) as usize)];
        }
        if let Some(size) = self.response_size(task) {
            let count = ledger.sizes.count_within(entries.iter(), size).max(1);
            entries = &entries[..entries.len().min(count as usize)];
        }
        if self.config().bandwidth.is_some() {
            let batches = entries.chunk_by(|a, b| self.continues_batch(a.record, b.record));
            let fitting = batches.scan(0, |time, batch| {
                (std::mem::replace(time, *time + self.transfer_time(batch)) < RESPONSE_TIME)
                    .then_some(batch.len())
            });
            entries = &entries[..fitting.sum()];
        }
        let aborted = if isolation == Isolation::ReadCommitted && !entries.is_empty() {
            stable::aborted(ledger, log)
        } else {
            Vec::new()
        };
        let is_delivered = |record| {
            ledger.is_data(record)
                && !matches!(ledger.part_of(record), TransactionPart::Of(id) if aborted.contains(&id))
        };
        entries
            .iter()
            .map(
                |it| {
                    if is_delivered(it.record) {
                        *it
                    } else {
                        Entry { record: RecordId::GAP, ..*it }
                    }
                },
            )
            .collect()
    }

    /// How long entries occupy a link whose speed is given in records.
    fn transfer_time(self, entries: &[Entry]) -> Millis {
        match self.config().bandwidth {
            Some(Bandwidth::RecordsPerMinute(rate)) => {
                60_000 / Millis::from(rate.max(1)) * entries.len() as Millis
            }
            Some(Bandwidth::BytesPerSecond(_)) | None => 0,
        }
    }

    /// Whether a task waits for room in its producer's buffer. While the target takes no writes, it is assumed to do so at once.
    fn is_buffer_full(self, task: &Task) -> bool {
        let ledger = &self.target.ledger;
        let sizes =
            || task.memory.writes.iter().map(|write| ledger.batch_size(ledger.batch(write.batch)));
        ledger.has_sizes()
            && match self.target_leader(task.partition) {
                // The first batch is in flight.
                Some(_) => sizes().skip(1).sum::<u64>() >= BUFFER_MEMORY,
                None => sizes().any(|bytes| bytes > 0),
            }
    }

    pub(super) fn continues_batch(self, record: RecordId, next: RecordId) -> bool {
        self.source
            .ledger
            .batch_of(next)
            .is_some_and(|(_, index)| index > 0 && record.0 == next.0 - 1)
    }
}

impl PairTurn<'_> {
    /// The source responds to a fetch request as soon as it has records.
    pub(super) fn fetch(&mut self, index: usize) {
        let (pair, now) = (self.view(), self.source.now);
        let task @ Task { memory, .. } = &pair.maker.tasks[index];
        let is_ready = pair.maker.process == Process::Running
            && memory.response.is_none()
            && memory.fetch_at.max(pair.maker.link_free_at) <= now
            && !pair.is_buffer_full(task);
        // The stored position is in the target.
        if !is_ready
            || !pair.reaches(Site::Source)
            || memory.position.is_none() && !pair.reaches(Site::Target)
        {
            return;
        }
        self.split_next_record(index);
        let pair = self.view();
        let task @ Task { partition, memory, .. } = &pair.maker.tasks[index];
        let Some(leader) = pair.source_leader(task) else { return };
        let position @ (first, _) = pair.position_in(task, &leader.log);
        let reset = memory
            .position
            .map(|it| it.0)
            .or(task.stored)
            .filter(|from| *from != first)
            .map(|from| Fact::MirrorPositionReset { partition: *partition, from, to: first });
        let entries = if first < leader.log.high_watermark() {
            pair.read(task, &leader.log, first)
        } else {
            Vec::new()
        };
        if !entries.is_empty()
            && let Some(from) = pair.connection(Site::Source, leader.broker)
        {
            let sent = now + pair.transfer_time(&entries);
            let bytes =
                entries.iter().map(|entry| pair.source.ledger.retained_size(entry.record)).sum();
            // A limited rate includes the round trip.
            let cycle = task.limited_rate().and_then(|rate| time_for(bytes, rate)).unwrap_or(0);
            let due = sent + self.delay() + cycle.saturating_sub(2 * self.delay());
            (self.maker.link_free_at, self.maker.next_reader) = (sent, index + 1);
            self.maker.tasks[index].memory.response = Some(Response { from, due, first, entries });
        }
        self.maker.tasks[index].memory.position = Some(position);
        if let Some(reset) = reset {
            self.announce(reset);
        }
    }

    /// A response arrives, unless its connection has broken.
    pub(super) fn receive(&mut self, index: usize) {
        let (pair, now) = (self.view(), self.source.now);
        let Some(Response { from, due, .. }) = pair.maker.tasks[index].memory.response else {
            return;
        };
        let is_connected = pair.maker.process == Process::Running
            && pair.reaches(Site::Source)
            && pair.connection(Site::Source, from.0) == Some(from);
        if is_connected && now < due {
            return;
        }
        let fetch_at = now + self.delay();
        let Task { partition, ref mut memory, .. } = self.maker.tasks[index];
        let Some(Response { first, entries, .. }) = memory.response.take().filter(|_| is_connected)
        else {
            self.maker.link_free_at = now;
            return;
        };
        let to = first.plus(entries.len() as u32);
        (memory.position, memory.fetch_at) =
            (Some((to, entries.last().map(|it| it.epoch))), fetch_at);
        let [_, cause] = self.announce(Fact::MirrorFetched { partition, from: first, to });
        self.enqueue(index, first, &entries, cause);
    }

    /// Each task that keeps up with a leader gets the response that is on its way, and then what the leader has committed.
    pub(super) fn fetch_at_once(&mut self, leader: BrokerId) {
        let now = self.source.now;
        for index in 0..self.maker.tasks.len() {
            let task = &self.maker.tasks[index];
            let is_led = self.view().source_leader(task).is_some_and(|it| it.broker == leader);
            if !is_led || task.limited_rate().is_some() {
                continue;
            }
            for _ in 0..2 {
                self.maker.tasks[index].memory.fetch_at = now;
                self.fetch(index);
                if let Some(response) = &mut self.maker.tasks[index].memory.response {
                    response.due = now;
                }
                self.receive(index);
            }
        }
    }

    fn delay(&self) -> Millis {
        self.source.config.timings.network_delay + self.maker.config.delay
    }
}
