//! MirrorMaker as a producer to the target: `acks=all`, one request in flight, endless retries and no idempotence.

use std::rc::Rc;

use highwater_protocol::lag::Millis;
use highwater_protocol::log::Entry;
use highwater_protocol::mirror::OffsetPair;
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, Offset, PartitionId, RecordId};

use super::state::{Connection, Memory, Pair, PairTurn, Process, Write};
use crate::event::{EventId, Fact};
use crate::ids::BatchId;
use crate::ledger::{Append, RECORDS_MAX};
use crate::mirror::Site;

impl Pair<'_> {
    /// The leader, if it would append. Retries that it would reject are not simulated.
    pub(super) fn target_leader(self, partition: PartitionId) -> Option<BrokerId> {
        let leader = self.target.broker(self.target.serving_leader(partition)?.broker)?;
        (self.reaches(Site::Target) && self.target.admits(leader, partition, Acks::All))
            .then_some(leader.id)
    }

    /// Until when the leader lets the request in flight wait for its followers.
    fn expiry(self, memory: &Memory) -> Option<Millis> {
        let (leader, write) = (self.target.broker(memory.request?.0)?, memory.writes.front()?);
        leader
            .delayed_produce
            .iter()
            .find(|it| (it.batch, it.attempt) == (write.batch, write.attempt))
            .map(|it| it.expires)
    }
}

impl PairTurn<'_> {
    /// Opens batches for fetched entries. A copy has the name of its record, so part of a batch is copied record by record.
    /// So is a batch with a size.
    pub(super) fn enqueue(
        &mut self,
        index: usize,
        mut source_offset: Offset,
        entries: &[Entry],
        cause: EventId,
    ) {
        if self.target.ledger.written_count()
            + self.target.traffic().buffered()
            + entries.len() as u32
            > RECORDS_MAX
        {
            self.source.producer.traffic.is_full = true;
            return;
        }
        for run in
            Vec::from_iter(entries.chunk_by(|a, b| self.view().continues_batch(a.record, b.record)))
        {
            let ledger = &self.source.ledger;
            let whole = ledger
                .batch_of(run[0].record)
                .map(|(id, _)| ledger.batch(id))
                .filter(|it| {
                    it.count as usize == run.len() && (it.count == 1 || ledger.batch_size(it) == 0)
                })
                .map(|it| Rc::clone(&it.name));
            for part in run.chunks(if whole.is_some() { run.len() } else { 1 }) {
                if part[0].record != RecordId::GAP {
                    let name = whole
                        .clone()
                        .unwrap_or_else(|| self.source.ledger.record_name(part[0].record).into());
                    let batch = self.open_copy(self.maker.tasks[index].partition, name, part);
                    self.maker.tasks[index].memory.writes.push_back(Write {
                        batch,
                        source_offset,
                        cause,
                        attempt: 0,
                    });
                }
                source_offset = source_offset.plus(part.len() as u32);
            }
        }
    }

    /// Keys and sizes are kept. Offsets, epochs, producer ids and transactions are not.
    fn open_copy(&mut self, partition: PartitionId, name: Rc<str>, entries: &[Entry]) -> BatchId {
        let (source, target, count) =
            (&self.source.ledger, &mut self.target.ledger, entries.len() as u32);
        let batch = target.open(name, count, partition, Acks::All);
        let first = target.batch(batch).first;
        target.mark_external(batch);
        if let Some(key) = source.key_of(entries[0].record) {
            target.keys.insert(batch, key.clone());
        }
        if source.size_of(entries[0].record) > 0 {
            target.sizes.push_copy(first, &source.sizes, entries[0].record);
        }
        if let deleted @ 1.. = source.sizes.deleted(entries[0].record) {
            self.maker.shortened.insert(first, deleted);
        }
        for (entry, copy) in entries.iter().zip((first.0..).map(RecordId)) {
            self.maker.origins.insert(copy, entry.record);
            let earlier = *self.maker.first_copies.get_or_insert_with(entry.record, || copy);
            if earlier != copy {
                self.target.ledger.outside.copies.insert(copy, earlier);
            } else if self.maker.has_failed_over {
                self.carry_result(entry.record, copy);
            }
        }
        batch
    }

    /// Where a request can be sent now, if there are batches and none is in flight.
    pub(super) fn next_request(&mut self, index: usize) -> Option<Connection> {
        let (pair, now) = (self.view(), self.target.now);
        let task = &pair.maker.tasks[index];
        let is_broken =
            task.memory.request.is_some_and(|it| pair.connection(Site::Target, it.0) != Some(it));
        if task.memory.writes.is_empty() || now < task.memory.write_at && !is_broken {
            return None;
        }
        let leader =
            pair.target_leader(task.partition).and_then(|it| pair.connection(Site::Target, it));
        let expiry = pair.expiry(&task.memory).filter(|_| leader == task.memory.request);
        let memory = &mut self.maker.tasks[index].memory;
        if let Some(expiry) = expiry {
            memory.write_at = expiry;
            return None;
        }
        (memory.request, memory.write_at) = (None, now);
        leader
    }

    /// Sends all batches that are not acknowledged. A record with a size fills a request.
    pub(super) fn write(&mut self, index: usize, connection @ (leader, _): Connection) {
        let memory = &mut self.maker.tasks[index].memory;
        memory.request = Some(connection);
        memory.attempt += 1;
        memory.write_at = self.target.now + self.target.config.timings.request_timeout;
        for write in &mut memory.writes {
            write.attempt = memory.attempt;
            self.target.write_external(
                leader,
                (write.batch, write.attempt),
                Some(write.cause),
                &mut self.out[1],
            );
            if self.target.ledger.batch_size(self.target.ledger.batch(write.batch)) > 0 {
                break;
            }
        }
    }

    /// Returns whether there were any.
    pub(super) fn take_responses(&mut self) -> bool {
        if self.target.ledger.external.responses.is_empty() {
            return false;
        }
        for (batch, attempt, append) in std::mem::take(&mut self.target.ledger.external.responses) {
            if self.target.ledger.outside.commits.contains_key(&batch) {
                self.finish_group_sync(batch, append);
            } else if self.maker.process != Process::Down
                && !self.maker.is_cut[Site::Target as usize]
            {
                self.take_response(batch, attempt, append);
            }
        }
        true
    }

    fn take_response(&mut self, batch: BatchId, attempt: u32, append: Option<Append>) {
        let mut waiting =
            self.maker.tasks.iter_mut().map(|it| &mut it.memory).filter(|it| it.request.is_some());
        let Some(memory) = waiting.find(|it| {
            it.writes.front().is_some_and(|it| (it.batch, it.attempt) == (batch, attempt))
        }) else {
            return;
        };
        let now = self.target.now;
        let Some((append, write)) = append.and_then(|it| Some((it, memory.writes.pop_front()?)))
        else {
            (memory.request, memory.write_at) =
                (None, now + self.target.config.timings.retry_backoff);
            return;
        };
        if memory.writes.front().is_none_or(|it| it.attempt != attempt) {
            (memory.request, memory.write_at) = (None, now);
        }
        let bytes = self.target.ledger.batch_size(self.target.ledger.batch(batch));
        let max_lag = self.maker.config.settings.max_offset_lag_for(bytes);
        for index in 0..self.target.ledger.batch(batch).count {
            let copied = OffsetPair {
                source: write.source_offset.plus(index),
                target: append.first.plus(index),
            };
            memory.unsent_syncs.extend(memory.sync_writer.acknowledge(copied, max_lag));
        }
        self.target.ledger.acknowledge(batch, Some(append), now);
        let partition = self.target.ledger.batch(batch).partition;
        let commit = self.out[1].iter().rfind(|it| {
            matches!(it.fact, Fact::HighWatermarkMoved { .. })
                && it.fact.partition() == Some(partition)
        });
        self.target.announce(
            Fact::Acked { batch },
            Some(commit.map_or(write.cause, |it| it.id)),
            &mut self.out[1],
        );
    }
}
