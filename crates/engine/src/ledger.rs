//! What producers were told, kept apart from what logs hold.
//!
//! The ledger never looks into a replica; it notes what was sent, answered and removed.

mod deletions;
mod external;
mod measures;
mod transactions;
mod waits;

use std::collections::{BTreeMap, BTreeSet};
use std::rc::Rc;

use highwater_protocol::lag::Millis;
use highwater_protocol::log::{Entry, ReplicaLog};
use highwater_protocol::produce::Acks;
use highwater_protocol::producer_state::NumberedBatch;
use highwater_protocol::{BrokerId, ErrorCode, LeaderEpoch, Offset, RecordId};

use crate::clock::{Clock, RunTime};
use crate::command::{Node, RecordKey};
use crate::config::PartitionId;
use crate::group::{OffsetCommit, Outside};
use crate::ids::EventId;
use crate::sizes::Sizes;
use crate::table::SmallMap;
use crate::transactions::{TransactionLog, TransactionPart};
use crate::wait_log::{Subscriber, WaitLog};

pub use crate::ids::BatchId;
use external::ExternalWrites;
use measures::TrafficUnit;

/// The most records that one batch may have.
pub const BATCH_RECORDS_MAX: u32 = 1_000;

/// The most records that are written in one run, without offset commits. As each batch has one at least, and each write brings
/// one marker of a transaction at most, no [`BatchId`] is ever given twice.
pub const RECORDS_MAX: u32 = 20_000;
/// The most offset commits of one run.
#[doc(hidden)]
pub const COMMITS_MAX: u32 = 25_000;
/// Further repetitions of a record are told apart by a number.
const PRIMES_MAX: usize = 100;
const _: () = assert!(2 * RECORDS_MAX + COMMITS_MAX <= u16::MAX as u32);

/// What the producer knows of a batch.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ProduceOutcome {
    /// No answer yet.
    Pending,
    /// Success was reported (at this time).
    Acked(Millis),
    /// Nothing was appended.
    Refused(ErrorCode),
    /// It may or may not exist.
    Unknown(ErrorCode),
}

/// An append of a batch by a leader. A retry can make a second one.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Append {
    /// Who appended.
    pub broker: BrokerId,
    /// The first offset.
    pub first: Offset,
    /// Under which epoch.
    pub epoch: LeaderEpoch,
    /// When.
    pub at: Millis,
}

/// A batch and what is known of it.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Batch {
    /// Its name.
    pub name: Rc<str>,
    /// Its first record; the others follow in order.
    pub first: RecordId,
    /// How many records.
    pub count: u32,
    /// Where to.
    pub partition: PartitionId,
    /// What the producer waits for.
    pub acks: Acks,
    /// What it has to do with transactions.
    pub part: TransactionPart,
    /// Its numbers, if the producer is idempotent.
    pub numbered: Option<NumberedBatch>,
    /// What it knows.
    pub outcome: ProduceOutcome,
    /// The appends, in order.
    pub appends: Vec<Append>,
    /// The append that a success was reported for.
    pub acked_append: Option<Append>,
    /// When the leader's high watermark first passed the last record.
    pub committed_at: Option<Millis>,
    /// The event that showed that it was lost, if it was.
    pub lost_in: Option<EventId>,
}

impl Batch {
    /// When the acknowledged copy was appended. The ack can be for a later retry, which the leader took for a duplicate.
    pub(crate) fn appended_at(&self) -> Option<Millis> {
        let acked = self.acked_append?;
        Some(
            self.appends
                .iter()
                .rfind(|it| it.first == acked.first && it.at <= acked.at)
                .map_or(acked.at, |it| it.at),
        )
    }

    /// Whether steady traffic wrote it.
    #[must_use]
    pub fn is_traffic(&self) -> bool {
        self.name.starts_with(crate::traffic::NAME_PREFIX)
    }
}

/// Records that one replica lost, and in which event.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Removal {
    /// Whose copy.
    pub broker: BrokerId,
    /// Which partition.
    pub partition: PartitionId,
    /// The first offset removed.
    pub first: Offset,
    /// What was removed, in offset order.
    pub entries: Vec<Entry>,
    /// The event.
    pub event: EventId,
}

/// Every batch, by number, and every removal.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Ledger {
    /// A copy of the cluster shares the batches that don't change afterwards.
    batches: Vec<Rc<Batch>>,
    by_name: BTreeMap<Rc<str>, BatchId>,
    /// Appended batches that no leader's high watermark has passed yet.
    uncommitted: Vec<BatchId>,
    records: u32,
    pub(crate) transactions: TransactionLog,
    /// What replicas lost, oldest first.
    pub removals: Vec<Removal>,
    /// What became of a consumer group's work.
    pub outside: Outside,
    /// The keys of records, by batch.
    pub(crate) keys: SmallMap<BatchId, RecordKey>,
    /// When the application passed the first and the last record of a batch to `send`.
    pub(crate) send_times: SmallMap<BatchId, (Millis, Millis)>,
    /// When whole logs were deleted, by a new disk or a reassignment.
    pub(crate) deleted_logs: Vec<(BrokerId, PartitionId, Millis)>,
    /// The records that retention, compaction or an operator deleted from any replica, each with the offset that it had.
    deleted_records: BTreeSet<(RecordId, Offset)>,
    pub(crate) sizes: Sizes,
    /// Of the traffic that was started so far.
    traffic_unit: TrafficUnit,
    pub(crate) clock: Clock,
    pub(crate) external: ExternalWrites,
    pub(crate) waits: SmallMap<Subscriber, WaitLog>,
    /// When the application first sent a record that an outbox has sent again, or that a mirror has copied.
    pub(crate) first_send_times: SmallMap<RecordId, Millis>,
    /// The bytes of a batch that have expired after a log got it, by the batch's first record.
    pub(crate) expired_parts: SmallMap<RecordId, u64>,
}

impl Ledger {
    /// The batches, in order of production; preloaded ones first.
    pub fn batches(&self) -> impl Iterator<Item = (BatchId, &Batch)> {
        self.batches.iter().enumerate().map(|(index, batch)| (BatchId(index as u16), &**batch))
    }

    /// How many batches there are.
    #[must_use]
    pub fn batch_count(&self) -> u32 {
        self.batches.len() as u32
    }

    /// How many records they have.
    #[must_use]
    pub fn record_count(&self) -> u32 {
        self.records
    }

    /// How many of the records are offset commits.
    #[doc(hidden)]
    #[inline]
    #[must_use]
    pub fn commit_count(&self) -> u32 {
        self.outside.commits.len() as u32
    }

    /// How many of the records count against [`RECORDS_MAX`].
    pub(crate) fn written_count(&self) -> u32 {
        self.records - self.commit_count()
    }

    /// A batch.
    #[must_use]
    pub fn batch(&self, id: BatchId) -> &Batch {
        &self.batches[usize::from(id.0)]
    }

    pub(crate) fn batch_mut(&mut self, id: BatchId) -> &mut Batch {
        Rc::make_mut(&mut self.batches[usize::from(id.0)])
    }

    /// Records that the writer of a batch got a successful response.
    pub(crate) fn acknowledge(&mut self, batch: BatchId, append: Option<Append>, now: Millis) {
        let entry = self.batch_mut(batch);
        entry.outcome = ProduceOutcome::Acked(now);
        entry.acked_append = append;
    }

    /// Whether a broker's log of a batch's partition was deleted after the batch had been appended.
    #[doc(hidden)]
    #[must_use]
    pub fn was_log_deleted(&self, broker: BrokerId, batch: &Batch) -> bool {
        self.deleted_logs.iter().any(|(id, partition, at)| {
            (*id, *partition) == (broker, batch.partition)
                && batch.appended_at().is_some_and(|appended| appended <= *at)
        })
    }

    /// Whether a broker's log of a partition was ever deleted.
    #[doc(hidden)]
    #[must_use]
    pub fn has_deleted_log(&self, broker: BrokerId, partition: PartitionId) -> bool {
        self.deleted_logs.iter().any(|it| (it.0, it.1) == (broker, partition))
    }

    /// The batch of this name, or `None`.
    #[must_use]
    pub fn by_name(&self, name: &str) -> Option<BatchId> {
        self.by_name.get(name).copied()
    }

    /// The batch that a record belongs to, and its place in it.
    #[must_use]
    pub fn batch_of(&self, record: RecordId) -> Option<(BatchId, u32)> {
        // Replication mostly asks for the newest batch.
        let after = match self.batches.last() {
            Some(newest) if newest.first <= record => self.batches.len(),
            _ => self.batches.partition_point(|batch| batch.first <= record),
        };
        let id = BatchId(after.checked_sub(1)? as u16);
        let place = record.0 - self.batch(id).first.0;
        (place < self.batch(id).count).then_some((id, place))
    }

    /// The position of a record in Kafka's batch. Only sequence numbers tie the records of a write together; others count as
    /// batches of one record.
    pub(crate) fn position_in_batch(&self, record: RecordId) -> u32 {
        let numbered = self.batch_of(record).filter(|(id, _)| self.batch(*id).numbered.is_some());
        numbered.map_or(0, |(_, position)| position)
    }

    /// When a leader wrote a record: its timestamp with `message.timestamp.type=LogAppendTime`.
    pub(crate) fn written_at(&self, record: RecordId) -> RunTime {
        let append = self.batch_of(record).and_then(|(id, _)| self.batch(id).appends.last());
        append.map_or(RunTime::START, |append| self.clock.run_time(append.at))
    }

    /// A record's key, if it has one.
    #[must_use]
    pub fn key_of(&self, record: RecordId) -> Option<&RecordKey> {
        self.keys.get(&self.batch_of(record)?.0)
    }

    /// What a copy lost at an offset, and by which removal. Of several records the one that had been promised is
    /// missed most, then the last.
    #[must_use]
    pub fn missed_at(
        &self,
        (broker, partition): (BrokerId, PartitionId),
        offset: Offset,
    ) -> Option<(RecordId, &Removal)> {
        let ours = self.removals.iter().rev();
        let ours = ours.filter(|one| (one.broker, one.partition) == (broker, partition));
        let gone = ours.filter_map(|removal| {
            let place = offset.0.checked_sub(removal.first.0)?;
            Some((removal.entries.get(place as usize)?.record, removal))
        });
        let was_promised = |record| {
            let batch = self.batch_of(record);
            batch.is_some_and(|(id, _)| self.batch(id).lost_in.is_some())
        };
        gone.clone().find(|(record, _)| was_promised(*record)).or(gone.clone().next())
    }

    /// What a reader calls a record: the batch's name, with the place in it if it has several.
    #[must_use]
    pub fn record_name(&self, record: RecordId) -> String {
        match self.batch_of(record) {
            Some((id, _)) if self.batch(id).count == 1 => self.batch(id).name.to_string(),
            Some((id, place)) => format!("{}{place}", self.batch(id).name),
            None => format!("?{}", record.0),
        }
    }

    /// Opens the batch that an offset commit is, in a partition of `__consumer_offsets`; `None` once the run is full.
    pub(crate) fn open_commit(
        &mut self,
        read: &str,
        commit: OffsetCommit,
        to: PartitionId,
    ) -> Option<BatchId> {
        if COMMITS_MAX <= self.commit_count() {
            return None;
        }
        // A group that lost a commit makes it again. In a long outage it retries thousands of times.
        let name = self.unused_name(&format!("{read}={}", commit.offset));
        let batch = self.open(name.into(), 1, to, Acks::All);
        self.outside.commits.insert(batch, commit);
        Some(batch)
    }

    /// `m`, `m'`, `m''` and so on.
    pub(crate) fn unused_name(&self, plain: &str) -> String {
        let mut primed = (0..PRIMES_MAX).map(|count| plain.to_owned() + &"'".repeat(count));
        let unused = primed.find(|name| self.by_name(name).is_none());
        unused.unwrap_or_else(|| format!("{plain}'{}", self.records))
    }

    /// Opens a batch with which the application sends the records of another one again.
    pub(crate) fn open_copy(&mut self, original: BatchId, now: Millis) -> BatchId {
        let Batch { name, first, count, partition, acks, .. } = self.batch(original).clone();
        let copy = self.open(self.unused_name(&name).into(), count, partition, acks);
        for index in 0..count {
            let [record, repeated] =
                [self.batch(copy).first, first].map(|id| RecordId(id.0 + index));
            self.outside.copies.insert(record, repeated);
            self.sizes.push_like(record, repeated);
        }
        if let Some(key) = self.keys.get(&original).cloned() {
            self.keys.insert(copy, key);
        }
        self.send_times.insert(copy, (now, now));
        copy
    }

    /// The offset commit that a record is.
    #[must_use]
    pub fn commit_in(&self, record: RecordId) -> Option<&OffsetCommit> {
        let (batch, _) = self.batch_of(record)?;
        self.outside.commits.get(&batch)
    }

    /// Who wrote a batch.
    pub(crate) fn writer(&self, batch: BatchId) -> Node {
        if let Some(coordinator) = self.transactions.marker_sender(batch) {
            return Node::Broker(coordinator);
        }
        let commit = self.outside.commits.get(&batch);
        commit.map_or(Node::Producer, |commit| Node::Member(commit.by))
    }

    /// Notes that a leader appended a batch.
    pub(crate) fn note_append(&mut self, batch: BatchId, append: Append) {
        if self.batch(batch).appends.is_empty() {
            self.uncommitted.push(batch);
        }
        let entry = self.batch_mut(batch);
        entry.appends.push(append);
        if matches!(entry.outcome, ProduceOutcome::Acked(_)) && entry.acked_append.is_none() {
            entry.acked_append = Some(append);
        }
    }

    /// Notes which batches in a leader's log lie below its high watermark for the first time.
    pub(crate) fn note_committed(
        &mut self,
        partition: PartitionId,
        log: &ReplicaLog,
        to: Offset,
        now: Millis,
    ) {
        let batches = &mut self.batches;
        self.uncommitted.retain(|id| {
            let batch = &mut batches[usize::from(id.0)];
            let last = batch.count - 1;
            let is_below = |append: &Append| {
                let offset = append.first.plus(last);
                offset < to
                    && log.entry(offset).is_some_and(|it| it.record.0 == batch.first.0 + last)
            };
            let reached = batch.partition == partition && batch.appends.iter().any(is_below);
            if reached {
                Rc::make_mut(batch).committed_at = Some(now);
            }
            !reached
        });
    }

    pub(crate) fn open(
        &mut self,
        name: Rc<str>,
        count: u32,
        partition: PartitionId,
        acks: Acks,
    ) -> BatchId {
        let id = BatchId(self.batches.len() as u16);
        self.by_name.insert(Rc::clone(&name), id);
        self.batches.push(Rc::new(Batch {
            name,
            first: RecordId(self.records),
            count,
            partition,
            acks,
            part: TransactionPart::None,
            numbered: None,
            outcome: ProduceOutcome::Pending,
            appends: Vec::new(),
            acked_append: None,
            committed_at: None,
            lost_in: None,
        }));
        self.records += count;
        id
    }
}
