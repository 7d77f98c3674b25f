//! Finds the records that stand for the writes of a skipped time.

use std::ops::Range;

use highwater_protocol::bandwidth::{LimitedBy, bytes_in};
use highwater_protocol::fetch::FetchReply;
use highwater_protocol::lag::Millis;
use highwater_protocol::log::ReplicaLog;
use highwater_protocol::{BrokerId, Offset, PartitionId, RecordId};

use crate::capacity::FastForward;
use crate::cluster::Cluster;
use crate::command::Node;
use crate::ledger::{Batch, BatchId, ProduceOutcome};
use crate::network::Message;
use crate::traffic::Load;
use crate::wait_log::Subscriber;

/// How long after a change a producer's backlog may still delay its writes.
const BACKLOG_MAX: Millis = 120_000;

/// How far back a log is searched for a record that can stand for skipped writes.
pub(super) const TYPICAL_RECORDS_MAX: usize = 1_000;

/// How many of a partition's earlier acks show its usual time to acknowledge.
const RECENT_ACKS: usize = 2;

/// The writes to a partition during a skip.
pub(crate) struct SkippedWrites {
    pub(crate) partition: PartitionId,
    pub(crate) rate: u64,
    /// The record that stands for them.
    pub(crate) record: RecordId,
    /// Its leader and offset, unless the writes fail.
    pub(crate) place: Option<(BrokerId, Offset)>,
    /// The record whose time to acknowledge they have.
    pub(crate) newest: RecordId,
    /// The partition's later records; see [`Cluster::find_later_records`].
    pub(crate) later: Vec<RecordId>,
}

impl SkippedWrites {
    pub(crate) fn bytes_in(&self, time: Millis) -> u64 {
        bytes_in(self.rate, time)
    }
}

/// Who writes to a partition. After a failover, both can.
#[derive(Clone, Copy, PartialEq, Eq)]
pub(crate) enum Writer {
    Producer,
    Mirror,
}

/// Chooses one of a partition's [`Cluster::typical_offsets`].
type Choice<'a> = &'a dyn Fn(PartitionId, Range<Offset>) -> Option<Offset>;

impl Cluster {
    /// The writes of all loads; `None` if one of them is not steady.
    pub(crate) fn skipped_writes(&self, choose: Choice<'_>) -> Option<Vec<SkippedWrites>> {
        let loads = self.traffic().loads().filter(|load| load.rate > 0);
        loads.map(|load| self.skipped_writes_of(load, choose)).collect()
    }

    /// The same, each with the newest record that can stand for it.
    pub(crate) fn newest_skipped_writes(&self) -> Option<Vec<SkippedWrites>> {
        self.skipped_writes(&|partition, offsets| {
            let entries = self.acting_leader(partition)?.log.range(offsets.start, offsets.end);
            let index = entries
                .iter()
                .rposition(|entry| self.writer_of(entry.record) == Writer::Producer)?;
            Some(offsets.start.plus(index as u32))
        })
    }

    fn skipped_writes_of(&self, load: Load, choose: Choice<'_>) -> Option<SkippedWrites> {
        let Load { partition, acks, rate, .. } = load;
        let completed = self.last_completed(partition)?;
        let newest = completed.first;
        let failed = SkippedWrites {
            partition,
            rate,
            record: newest,
            place: None,
            newest,
            later: Vec::new(),
        };
        let mut appends = self.hosts.storage.appends.keys();
        let Some(&(leader, _)) = appends.find(|(_, id)| *id == partition) else {
            let has_failed = completed.appends.is_empty() && self.ledger.size_of(newest) > 0;
            // The batches that were in flight when the outage began have an unknown result, and later ones usually don't.
            let is_typical = matches!(completed.outcome, ProduceOutcome::Refused(_))
                || self.hosts.storage.changed_at + 2 * BACKLOG_MAX < self.now
                || self.fast_forward() == FastForward::Basic;
            return (has_failed && is_typical && !self.accepts_writes(partition, acks))
                .then_some(failed);
        };
        let log = &self.acting_leader(partition).filter(|replica| replica.broker == leader)?.log;
        let offset = choose(partition, self.typical_offsets(partition, Writer::Producer)?)?;
        let record = log.entry(offset)?.record;
        let pending = self.producer.pending.keys().map(|id| self.ledger.batch(*id));
        let batch = self.ledger.batch_of(record)?.0;
        let is_acked = matches!(self.ledger.batch(batch).outcome, ProduceOutcome::Acked(_));
        let has_usual_result = if self.traffic().is_expiring(partition) {
            !is_acked && self.accepts_writes(partition, acks)
        } else {
            is_acked && self.has_steady_latency(partition) && self.serves_producer(partition, acks)
        };
        // New writes would get the timestamps of a record from before a gap in the traffic.
        let since = (log.end().0 - offset.0) as Millis * load.interval;
        let written = self.ledger.sizes.time_of(record, u64::MAX)?;
        // The wait of a consumer that is behind follows from the times of the bytes, which are even within a record.
        let has_other_rate = !self.hosts.storage.reads.is_empty()
            && self.traffic().running_sources().any(|source| {
                self.ledger.sent_at(record) < source.started_at()
                    && source.partitions().any(|id| id == partition)
            });
        let is_steady = has_usual_result
            && !has_other_rate
            && self.run_time().since(written) <= since + BACKLOG_MAX
            && self.is_plain_traffic(record)
            // A follower gets a batch as a whole, so retention could overtake it in the records before this one.
            && (self.ledger.batch(batch).count == 1 || self.config.counts_steps)
            && pending.filter(|batch| batch.partition == partition).count() <= 2
            && completed.count == 1;
        is_steady.then_some(SkippedWrites { record, place: Some((leader, offset)), ..failed })
    }

    pub(super) fn writer_of(&self, record: RecordId) -> Writer {
        let is_copy =
            self.ledger.batch_of(record).is_some_and(|(id, _)| self.ledger.is_external(id));
        if is_copy { Writer::Mirror } else { Writer::Producer }
    }

    /// Whether a record of a load was appended once, and was acknowledged or has expired.
    pub(crate) fn is_plain_traffic(&self, record: RecordId) -> bool {
        self.ledger.batch_of(record).is_some_and(|(id, _)| {
            let batch = self.ledger.batch(id);
            batch.is_traffic()
                && batch.appends.len() == 1
                && batch.lost_in.is_none()
                && self.ledger.outside.event_of(record) == record
                && matches!(batch.outcome, ProduceOutcome::Acked(_) | ProduceOutcome::Unknown(_))
                && self.ledger.size_of(record) > 0
        })
    }

    /// The records of the leader's log that have fared as new writes will, if there are any. They are on the disk of every
    /// replica that keeps up, and no other replica has them. The same holds for groups and remote storage.
    pub(crate) fn typical_offsets(
        &self,
        partition: PartitionId,
        writer: Writer,
    ) -> Option<Range<Offset>> {
        let log = &self.acting_leader(partition)?.log;
        let Range { mut start, mut end } = self.replicated_offsets(partition)?;
        let is_basic = self.fast_forward() == FastForward::Basic;
        if is_basic || self.is_remote_storage_down() {
            start = start.max(self.hosts.remote.uploaded(partition, log).0);
        }
        if !is_basic && self.has_traffic() && !self.holds_records(partition) {
            // New writes follow those of earlier skips.
            let newest = log.entries().iter().rev().take(TYPICAL_RECORDS_MAX);
            let later = newest
                .take_while(|entry| {
                    self.ledger.sizes.added(entry.record) == 0
                        || [writer, self.writer_of(entry.record)].contains(&Writer::Mirror)
                })
                .count();
            start = start.max(Offset(log.end().0.saturating_sub(later as u32 + 1)));
            let of_groups = self.subscribers(partition).map(|group| {
                self.unfetched_offsets(Subscriber::Group(group.index), partition)
                    .unwrap_or_else(|| group.typical_offsets(partition, log, writer))
            });
            for offsets in of_groups.chain(self.unfetched_offsets(Subscriber::Consumer, partition))
            {
                (start, end) = (start.max(offsets.start), end.min(offsets.end));
            }
        }
        (start < end).then_some(start..end)
    }

    /// The same for the replicas alone. The range can be empty.
    fn replicated_offsets(&self, partition: PartitionId) -> Option<Range<Offset>> {
        let leader = self.acting_leader(partition)?;
        let log = &leader.log;
        let has_writeback = self.kafka.has_writeback()
            && self.config().broker_settings.has_writeback
            && !self.writes_back_in_skips();
        let (mut start, mut end) = if self.holds_records(partition) {
            (log.high_watermark(), log.end())
        } else {
            (log.local_start(), log.high_watermark())
        };
        for replica in self.brokers.iter().filter_map(|broker| broker.replica(partition)) {
            let transfer = self.hosts.storage.transfer(replica.broker, partition);
            if replica.broker == leader.broker
                || transfer.is_some_and(|copy| copy.share.limited_by == LimitedBy::Writes)
            {
                end =
                    end.min(if has_writeback { replica.log.on_disk() } else { replica.log.end() });
            } else {
                start =
                    start.max(replica.log.end()).max(self.end_in_flight(replica.broker, partition));
            }
        }
        Some(start..end)
    }

    /// Whether a skip writes logs back, and so does not have to wait until a typical record is on disk.
    fn writes_back_in_skips(&self) -> bool {
        self.config.saves_steps() && !self.config.capacity.has_power_cut
    }

    /// Whether the replicas and the producer have dealt with a record as they will with new ones.
    pub(crate) fn has_typical_record(&self, partition: PartitionId) -> bool {
        let is_written = |offsets: Range<Offset>| {
            let end = self.acting_leader(partition).map(|leader| leader.log.end());
            !offsets.is_empty() || Some(offsets.start) < end
        };
        self.replicated_offsets(partition).is_some_and(is_written)
            && self
                .last_completed(partition)
                .is_some_and(|batch| batch.count == 1 && self.is_plain_traffic(batch.first))
            && self.has_steady_latency(partition)
    }

    /// The first offset after this one at which the log of a replica ends, or at which readers stand. Up to there, records have fared alike.
    pub(crate) fn next_boundary(&self, partition: PartitionId, offset: Offset) -> Offset {
        let ends =
            self.brokers.iter().filter_map(|broker| Some(broker.replica(partition)?.log.end()));
        ends.filter(|end| offset < *end).fold(self.next_read_boundary(partition, offset), Ord::min)
    }

    /// The same for the high watermark, for where a group stands or has restarted, and for where uploads or acks have stopped.
    pub(crate) fn next_read_boundary(&self, partition: PartitionId, offset: Offset) -> Offset {
        let uploaded = self
            .uploaded_end(partition)
            .filter(|_| self.is_remote_storage_down())
            .map(Offset::next);
        let groups = self.subscribers(partition).filter_map(|group| group.committed(partition));
        let committed = self.acting_leader(partition).map(|leader| leader.log.high_watermark());
        let changes = self.subscribers(partition).filter_map(|group| {
            let log = &self.acting_leader(partition)?.log;
            first_change(log, offset, &|record| group.times_done(record))
        });
        let results = self.acting_leader(partition).and_then(|leader| {
            let is_acked = |record| {
                self.ledger
                    .batch_of(record)
                    .map(|(id, _)| self.ledger.batch(id).acked_append.is_some())
            };
            first_change(&leader.log, offset, &|record| u32::from(is_acked(record) == Some(true)))
        });
        let boundaries = groups.chain(uploaded).chain(changes).chain(results).chain(committed);
        boundaries.filter(|boundary| offset < *boundary).min().unwrap_or(offset)
    }

    /// The end of the records that are on their way to a follower.
    fn end_in_flight(&self, follower: BrokerId, partition: PartitionId) -> Offset {
        let messages = self.network.in_flight.values().filter(|it| it.to == Node::Broker(follower));
        let parts = messages.flat_map(|it| match &it.message {
            Message::FetchAnswer(parts) => &parts[..],
            _ => &[],
        });
        let ends = parts.filter_map(|(id, request, reply)| match reply {
            FetchReply::Records { entries, .. } if *id == partition => {
                Some(Offset(request.offset.0 + entries.len() as u32))
            }
            _ => None,
        });
        ends.max().unwrap_or_default()
    }

    /// Skipped writes count with the latest time to acknowledge, which must not be that of a backlog.
    fn has_steady_latency(&self, partition: PartitionId) -> bool {
        let mut latencies = self.ledger.ack_latencies_of(partition).rev();
        let (newest, former) = (latencies.next(), latencies.next());
        // A long run does not wait for two equal times. Other partitions of the same fetch make them differ a little.
        let is_usual = || {
            let others = former.into_iter().chain(latencies.take(RECENT_ACKS));
            newest <= others.chain(newest).min().map(|least| 2 * least)
        };
        newest == former
            || self.config.saves_steps() && is_usual()
            || self.hosts.storage.changed_at + BACKLOG_MAX < self.now
    }

    /// The newest batch of a partition's traffic that has its result.
    fn last_completed(&self, partition: PartitionId) -> Option<&Batch> {
        let ids = (0..self.ledger.batch_count()).rev().map(|id| BatchId(id as u16));
        ids.filter(|id| !self.ledger.is_external(*id)).map(|id| self.ledger.batch(id)).find(
            |batch| {
                batch.partition == partition
                    && batch.is_traffic()
                    && batch.outcome != ProduceOutcome::Pending
            },
        )
    }

    /// Lists the records whose times a skip moves.
    pub(crate) fn find_later_records(&self, all: &mut [SkippedWrites]) {
        for SkippedWrites { partition, record, later, .. } in all {
            let is_in_partition = |other: &RecordId| {
                self.ledger
                    .batch_of(*other)
                    .is_some_and(|(id, _)| self.ledger.batch(id).partition == *partition)
            };
            *later = (record.0 + 1..self.ledger.record_count())
                .map(RecordId)
                .filter(is_in_partition)
                .collect();
        }
    }

    /// Appends bytes whose timestamps span a time. The followers have yet to fetch them.
    pub(crate) fn add_writes(&mut self, writes: &SkippedWrites, bytes: u64, time: Millis) {
        self.ledger.sizes.extend(writes.record, bytes, time, &writes.later);
        self.ledger.sizes.add_weight(writes.newest, bytes);
        let Some((leader, offset)) = writes.place else { return };
        let writes_back = self.writes_back_in_skips() && self.config.broker_settings.has_writeback;
        let replicas = self.brokers.iter_mut().filter_map(|it| it.replica_mut(writes.partition));
        for replica in replicas.filter(|replica| offset < replica.log.end()) {
            if writes_back && replica.log.on_disk() <= offset {
                replica.log.write_back();
            }
            let log = self.hosts.storage.log_mut(replica.broker, writes.partition);
            if replica.broker == leader {
                log.stored += bytes
            } else {
                log.received -= bytes as i64
            }
        }
    }
}

/// The first record after an offset that has another value than the record there.
fn first_change(
    log: &ReplicaLog,
    offset: Offset,
    value: &dyn Fn(RecordId) -> u32,
) -> Option<Offset> {
    let mut values = log.range(offset, log.end()).iter().map(|entry| value(entry.record));
    let first = values.next()?;
    Some(offset.plus(1 + values.position(|other| other != first)? as u32))
}
