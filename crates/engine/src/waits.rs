//! How long records wait for each group and for the consumer, including the records that are still waiting.
//!
//! A record waits from its `send` until the application starts the attempt that finishes it. The wait therefore includes
//! outages, rebalances, earlier records and failed attempts, but not the record's own processing time.

use highwater_protocol::lag::Millis;
use highwater_protocol::log::ReplicaLog;
use highwater_protocol::read::Isolation;
use highwater_protocol::{Offset, PartitionId, RecordId};

use crate::application::GroupName;
use crate::cluster::Cluster;
use crate::consumer::{Consumer, LogEdge, Seeking};
use crate::group_status::GroupStatus;
use crate::ledger::Ledger;
use crate::pair::Clusters;
use crate::processing::RATE_WINDOW;
use crate::reads::ReadBefore;
use crate::table::SmallMap;
use crate::wait_log::{FinishedRecord, Subscriber};

/// The waits of the records for one group, or for the consumer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Waits {
    /// The group; `None` for the consumer that has no group.
    pub group: Option<GroupName>,
    pub longest: Millis,
    /// The longest part of a wait that followed the record's commit, and that no outage of writes explains.
    pub longest_after_commit: Millis,
    /// The sum of the waits of `count` records.
    pub total: Millis,
    pub count: u64,
    /// The longest time for which a record has been committed and is still waiting, if there is such a record.
    pub backlog_age: Option<Millis>,
    /// By how many records the backlog has lately grown or shrunk; 0 if it is steady.
    pub backlog_change: i64,
    /// Whether the group has no running member.
    pub is_stopped: bool,
    /// Whether a member is processing a record.
    pub is_processing: bool,
}

impl Waits {
    fn add(&mut self, record: RecordId, wait: Millis, ledger: &Ledger) {
        if self.longest_after_commit < wait
            && let Some(committed_at) = ledger.committed_at(record)
        {
            let until_commit = ledger
                .run_time(committed_at)
                .saturating_sub(ledger.run_time(ledger.sent_at(record)));
            self.longest_after_commit =
                self.longest_after_commit.max(wait.saturating_sub(until_commit));
        }
        self.longest = self.longest.max(wait);
        self.total += wait;
        self.count += 1;
    }
}

/// The records that a subscriber has yet to finish, each with its wait so far.
type Backlog = SmallMap<RecordId, Millis>;

#[doc(hidden)]
impl Clusters {
    /// The waits in the cluster that the clients use. After a failover they include what the group finished in the source.
    #[must_use]
    pub fn waits(&self) -> Vec<Waits> {
        let cluster = self.active();
        let mut all = Vec::from_iter(cluster.groups().map(GroupStatus::waits));
        if let Some(pair) = self.pair().filter(|pair| pair.has_failed_over())
            && let Some(waits) = all.first_mut()
        {
            for finished in pair.source.finished_records(Subscriber::Group(0)) {
                waits.add(finished.record, finished.wait, &pair.source.ledger);
            }
        }
        all.extend(cluster.consumer().map(|consumer| cluster.consumer_waits(consumer)));
        all
    }
}

#[doc(hidden)]
impl GroupStatus<'_> {
    /// The committed records that the group has yet to process, without those that it has skipped.
    #[must_use]
    pub fn committed_backlog(self) -> Vec<RecordId> {
        let is_committed = |record: &RecordId| self.cluster.ledger.committed_at(*record).is_some();
        self.backlog().keys().copied().filter(is_committed).collect()
    }

    /// The wait of each record that the group has processed or has yet to process.
    #[must_use]
    pub fn record_waits(self) -> Vec<(RecordId, Millis)> {
        let finished = self.cluster.finished_records(Subscriber::Group(self.index));
        let mut waits = Vec::from_iter(finished.iter().map(|entry| (entry.record, entry.wait)));
        waits.extend(self.backlog().iter().map(|(record, wait)| (*record, *wait)));
        waits
    }

    fn backlog(self) -> Backlog {
        let (cluster, subscriber) = (self.cluster, Subscriber::Group(self.index));
        let wait = |partition, record| cluster.wait_so_far(subscriber, partition, record);
        let mut backlog = Backlog::new();
        for partition in self.partitions() {
            for record in cluster.records_from(partition, self.next_offset(partition)) {
                if self.has_to_process(record) {
                    backlog.insert(record, wait(partition, record));
                }
            }
        }
        let tasks = self.members().flat_map(|member| &member.work);
        for task in tasks.filter(|task| self.has_to_process(task.record)) {
            let age = wait(task.partition, task.record);
            let so_far = match task.wait {
                None if let Some(before) = task.part.and_then(|part| part.before) => cluster
                    .ledger
                    .wait_so_far(subscriber, task.partition, task.record, before, cluster.now),
                None => age,
                Some(at_start) if cluster.ledger.records_in(task.record) > 1 => at_start,
                // A member that is stuck in a record may never finish it.
                Some(at_start) => at_start.max(age.saturating_sub(self.config().each)),
            };
            backlog.insert(task.record, so_far);
        }
        backlog
    }

    fn waits(self) -> Waits {
        let (cluster, subscriber) = (self.cluster, Subscriber::Group(self.index));
        let backlog = self.backlog();
        // Workers can finish their records together.
        let running = self.members().filter(|member| member.is_up).count();
        let noise = self.partitions().count() + running * usize::from(self.config().workers - 1);
        Waits {
            group: Some(self.name().clone()),
            is_processing: self
                .members()
                .flat_map(|member| &member.work)
                .any(|task| task.wait.is_some()),
            is_stopped: self.members().all(|member| !member.has_process()),
            backlog_change: cluster.backlog_change(subscriber, &backlog, noise),
            ..cluster.sum_waits(subscriber, &backlog)
        }
    }

    /// Where the group continues to read a partition.
    fn next_offset(self, partition: PartitionId) -> Offset {
        let position = self.reader_of(partition).map(|(_, position)| position);
        let began = self.results().began.get(&partition).copied();
        match position.or_else(|| self.committed(partition)).or(began) {
            Some(offset) => offset,
            None if self.config().reset == LogEdge::Earliest => Offset::ZERO,
            None => {
                let preloads = self.cluster.config.preloads.iter();
                let own = preloads.filter(|preload| preload.partition == partition);
                Offset(own.map(|preload| preload.count).sum())
            }
        }
    }
}

impl Cluster {
    fn consumer_waits(&self, consumer: &Consumer) -> Waits {
        let (subscriber, partition) = (Subscriber::Consumer, consumer.partition);
        let next_offset = match (consumer.seeking, consumer.reset) {
            (Seeking::Done, _) => consumer.position,
            (_, LogEdge::Earliest) => Offset::ZERO,
            (_, LogEdge::Latest) => {
                self.longest_log(partition).map_or(Offset::ZERO, ReplicaLog::end)
            }
        };
        let mut backlog = Backlog::new();
        for record in self.records_from(partition, next_offset) {
            let is_hidden =
                consumer.isolation == Isolation::ReadCommitted && self.ledger.is_aborted(record);
            if self.ledger.is_data(record) && !is_hidden && !consumer.has_read(record, &self.ledger)
            {
                backlog.insert(record, self.wait_so_far(subscriber, partition, record));
            }
        }
        Waits {
            backlog_change: self.backlog_change(subscriber, &backlog, 1),
            ..self.sum_waits(subscriber, &backlog)
        }
    }

    fn wait_so_far(
        &self,
        subscriber: Subscriber,
        partition: PartitionId,
        record: RecordId,
    ) -> Millis {
        let read = self.hosts.storage.reads.get(&(subscriber, partition));
        let before = ReadBefore {
            bytes: read.map_or(0, |read| read.progress(record)),
            longest_wait: read.map_or(0, |read| read.longest_wait),
            ..ReadBefore::default()
        };
        self.ledger.wait_so_far(subscriber, partition, record, before, self.now)
    }

    /// By how many records a subscriber's backlog changes in a minute, if it does not keep up with records that have sizes.
    /// A partition that falls behind counts even if others catch up.
    fn change_at_read_rates(&self, subscriber: Subscriber) -> Option<i64> {
        let reads = self.hosts.storage.reads.iter();
        let behind =
            reads.filter(|((other, _), read)| *other == subscriber && read.limit.is_some());
        let changes = behind.map(|(_, read)| {
            let record_bytes = self.ledger.sizes.record_bytes(read.next).cast_signed();
            60 * (read.write_rate.cast_signed() - read.rate.cast_signed()) / record_bytes
        });
        let growth: i64 = changes.clone().map(|change| change.max(0)).sum();
        if growth > 0 { Some(growth) } else { changes.reduce(|sum, change| sum + change) }
    }

    fn finished_records(&self, subscriber: Subscriber) -> &[FinishedRecord] {
        self.ledger.waits.get(&subscriber).map_or(&[], |log| &log.finished)
    }

    fn longest_log(&self, partition: PartitionId) -> Option<&ReplicaLog> {
        self.deciding_logs(partition).max_by_key(|log| log.end())
    }

    /// The records of a partition from an offset on, followed by those that the producer is still sending.
    fn records_from(&self, partition: PartitionId, from: Offset) -> impl Iterator<Item = RecordId> {
        let entries = self.longest_log(partition).map_or(&[][..], |log| log.range(from, log.end()));
        let pending = self.producer.pending.keys().map(|id| self.ledger.batch(*id));
        let unwritten = pending
            .filter(move |batch| batch.partition == partition && batch.committed_at.is_none())
            .flat_map(|batch| (batch.first.0..batch.first.0 + batch.count).map(RecordId));
        entries.iter().map(|entry| entry.record).chain(unwritten)
    }

    fn sum_waits(&self, subscriber: Subscriber, backlog: &Backlog) -> Waits {
        let ages = backlog.iter().filter_map(|(record, wait)| {
            let committed_at = self.ledger.run_time(self.ledger.committed_at(*record)?);
            Some((self.now() - committed_at).min(*wait))
        });
        let mut waits = Waits {
            group: None,
            longest: 0,
            longest_after_commit: 0,
            is_processing: false,
            total: 0,
            count: 0,
            backlog_age: ages.max(),
            backlog_change: 0,
            is_stopped: false,
        };
        for finished in self.finished_records(subscriber) {
            waits.add(finished.record, finished.wait, &self.ledger);
        }
        for (record, wait) in backlog {
            waits.add(*record, *wait, &self.ledger);
        }
        let in_part = self.ledger.waits.get(&subscriber).map_or(0, |log| log.longest_in_part);
        let forgotten = in_part.saturating_sub(waits.longest);
        waits.longest += forgotten;
        waits.longest_after_commit += forgotten;
        waits
    }

    /// The records that the traffic sent minus those that were finished, in the shortest recent period in which the two differ
    /// by more than `noise`. The period lies in the second half of the run, because every backlog has grown since its start.
    fn backlog_change(&self, subscriber: Subscriber, backlog: &Backlog, noise: usize) -> i64 {
        if let Some(change) = self.change_at_read_rates(subscriber) {
            return change;
        }
        let finished = self.finished_records(subscriber);
        let is_traffic = |record| {
            self.ledger.batch_of(record).is_some_and(|(id, _)| self.ledger.batch(id).is_traffic())
        };
        let mut period = RATE_WINDOW;
        while !backlog.is_empty() && period <= RATE_WINDOW.max(self.now / 2) {
            let start = self.now.saturating_sub(period);
            let recent = &finished[finished.partition_point(|done| done.finished_at <= start)..];
            let records = recent.iter().map(|done| done.record).chain(backlog.keys().copied());
            let sent = records
                .filter(|record| start < self.ledger.sent_at(*record) && is_traffic(*record))
                .count();
            let worked_off = recent.len();
            if sent == 0 && worked_off == 0 {
                break;
            }
            let change = sent as i64 - worked_off as i64;
            if change.abs() > noise as i64 {
                return change;
            }
            period *= 2;
        }
        0
    }
}
