//! What brokers delete by themselves: old records, and those whose key has a newer one.
//!
//! What goes is decided in `highwater_protocol::{retention, compaction}`. Each broker does so with its own copies.
//!
//! Few runs need any of it. So it stays in functions of its own, which figures load when they are called.

use highwater_protocol::compaction::{
    CLEANER_BACKOFF, CompactionLag, DELETE_RETENTION, Keyed, after_cleaning, check_key,
    cleanable_to,
};
use highwater_protocol::lag::Millis;
use highwater_protocol::log::ReplicaLog;
use highwater_protocol::retention::{
    CHECK_INTERVAL, CleanupPolicy, FIRST_CHECK, Retention, Segment, UNLIMITED_TIME,
};
use highwater_protocol::{ErrorCode, Offset, PartitionId, RecordId};

use super::state::Broker;
use super::tiers::local_segments;
use crate::effects::BrokerTimer;
use crate::event::Fact;
use crate::host::Hosts;
use crate::ids::BatchId;
use crate::ledger::Ledger;
use crate::stable;
use crate::transactions::TransactionPart;
use crate::turn::Turn;

impl Broker {
    /// It has started, and will look for records to delete if a topic has such.
    pub(super) fn remind_of_old_records(&self, turn: &mut Turn<'_>) {
        let topics = &turn.config.topics;
        let cleans = topics.iter().any(|topic| topic.retention.policy.compacts());
        self.schedule_remote_log_task(turn);
        // A check that can't delete anything would only interrupt the skipping of time.
        let needs_check = |retention: Retention| {
            let time = retention.time.filter(|time| *time != UNLIMITED_TIME);
            Retention { time, ..retention } != Retention::default()
        };
        if topics.iter().any(|topic| needs_check(topic.retention))
            || turn.hosts.storage.has_old_records
            || turn.config.has_tiered_topics()
            || turn.config.capacity.topics.values().any(|it| it.retention.is_some())
        {
            self.remind(
                turn.now + turn.config.broker_settings.initial_task_delay.unwrap_or(FIRST_CHECK),
                BrokerTimer::Retention,
                turn,
            );
        }
        if cleans {
            self.remind(turn.now + CLEANER_BACKOFF, BrokerTimer::Cleaner, turn);
        }
    }

    /// A copy's records before an offset are deleted. What a leader deletes is said; its followers do so by themselves, or
    /// when they hear of it.
    pub(crate) fn delete_records(
        &mut self,
        partition: PartitionId,
        to: Offset,
        turn: &mut Turn<'_>,
    ) {
        let Some(replica) = self.replica_mut(partition) else { return };
        if to <= replica.log.high_watermark() {
            turn.ledger.note_deleted(&replica.log, (replica.log.start().0..to.0).map(Offset));
        }
        if replica.log.raise_start(to).is_ok() && replica.leadership().is_some() {
            turn.fact(Fact::RecordsDeleted { partition, broker: self.id, to });
        }
        // A consumer that waits at an open transaction can now be out of range.
        self.wake_consumers(partition, turn);
    }

    /// Deletes what its topics don't keep any longer.
    pub(crate) fn delete_old_records(&mut self, turn: &mut Turn<'_>) {
        self.delete_local_segments(turn);
        for (id, kept) in self.kept(turn) {
            if turn.hosts.log_size(self.id, id) > 0 && turn.hosts.retains_bytes(turn.config, id) {
                self.delete_old_bytes(id, kept.0.time, turn);
            } else if !kept.0.policy.compacts() {
                self.delete_old_segments(id, &kept, turn);
            }
        }
    }

    pub(super) fn schedule_retention_check(&self, turn: &mut Turn<'_>) {
        let interval =
            turn.config.broker_settings.retention_check_interval.unwrap_or(CHECK_INTERVAL);
        self.remind(turn.now + interval, BrokerTimer::Retention, turn);
    }

    fn delete_old_segments(&mut self, id: PartitionId, kept: &Kept, turn: &mut Turn<'_>) {
        let Some(log) = self.replica(id).map(|replica| &replica.log) else { return };
        if kept.0.time.is_none() && kept.0.size.is_none() {
            return;
        }
        let is_there = |at| log.entry(at).is_some();
        let segments = after_cleaning(&segments(log, kept, turn.ledger), &is_there);
        let to =
            kept.0.new_start(&segments, log.end(), log.high_watermark(), turn.run_time().elapsed());
        if log.start() < to {
            self.delete_records(id, to, turn);
        }
    }

    /// The log cleaner looks at every log that is compacted.
    pub(crate) fn clean_logs(&mut self, turn: &mut Turn<'_>) {
        for (id, kept) in self.kept(turn) {
            if kept.0.policy.compacts() {
                self.clean_log(id, &kept, turn);
                self.delete_old_segments(id, &kept, turn);
            }
        }
    }

    fn clean_log(&mut self, partition: PartitionId, kept: &Kept, turn: &mut Turn<'_>) {
        let Some(log) = self.replica(partition).map(|replica| &replica.log) else { return };
        let (start, ledger) = (log.start(), &*turn.ledger);
        let segments = segments(log, kept, ledger);
        let (retention, lag, _) = kept;
        let to = cleanable_to(
            &segments,
            stable::last_stable(ledger, log),
            *lag,
            turn.run_time().elapsed(),
        );
        let records = log.entries().iter().map(|entry| keyed(ledger, entry.record));
        let records: Vec<_> = records.collect();
        let mut cleaned = self.disk.cleaned.remove(&partition).unwrap_or_default();
        let mut gone = Vec::new();
        let is_overdue = lag.is_over(&segments, cleaned.first_dirty, turn.run_time().elapsed());
        if cleaned.is_due(start, &records, to, is_overdue) {
            let times =
                (turn.run_time().elapsed(), retention.tombstones.unwrap_or(DELETE_RETENTION));
            gone = cleaned.clean(start, &records, to, times);
        }
        self.disk.cleaned.insert(partition, cleaned);
        let Some(replica) = self.replica_mut(partition).filter(|_| !gone.is_empty()) else {
            return;
        };
        turn.ledger.note_deleted(&replica.log, gone.iter().copied());
        replica.log.compact(&gone);
        if replica.leadership().is_some() {
            let (broker, records) = (self.id, gone.len() as u32);
            turn.fact(Fact::LogCompacted { partition, broker, records });
        }
    }

    /// Its copies, and how much their topics keep.
    fn kept(&self, turn: &Turn<'_>) -> Vec<(PartitionId, Kept)> {
        let topic = |id: &PartitionId| {
            let (topic, _) =
                turn.config.partition(*id).filter(|_| turn.config.tiering_of(*id).is_none())?;
            Some((
                *id,
                (
                    Hosts::retention(turn.config, *id),
                    topic.compaction_lag,
                    turn.hosts.roll_time(turn.config, *id),
                ),
            ))
        };
        self.replicas.keys().filter_map(topic).collect()
    }
}

/// What a topic says of how long its records stay, and its `segment.ms`.
type Kept = (Retention, CompactionLag, Millis);

impl crate::Cluster {
    /// The first offset of each segment of a replica.
    #[doc(hidden)]
    #[must_use]
    pub fn segment_bases(
        &self,
        broker: highwater_protocol::BrokerId,
        partition: PartitionId,
    ) -> Vec<Offset> {
        let found = self.replica(broker, partition).zip(self.config().partition(partition));
        let Some((replica, (topic, _))) = found else { return Vec::new() };
        let kept =
            (topic.retention, topic.compaction_lag, self.hosts.roll_time(self.config(), partition));
        let segments = if self.is_tiered(partition) {
            local_segments(&replica.log, kept.0, kept.2, self.ledger())
        } else {
            segments(&replica.log, &kept, self.ledger())
        };
        segments.iter().map(|segment| segment.base).collect()
    }
}

/// The segments of a copy. A gap is taken to be as old as the record behind it.
fn segments(log: &ReplicaLog, (retention, lag, roll_time): &Kept, ledger: &Ledger) -> Vec<Segment> {
    let mut times: Vec<Millis> =
        log.entries().iter().map(|entry| ledger.written_at(entry.record).elapsed()).collect();
    for place in (1..times.len()).rev() {
        if log.entries()[place - 1].record == RecordId::GAP {
            times[place - 1] = times[place];
        }
    }
    retention.segments_rolled_after(log.start(), times.into_iter(), lag.most, *roll_time)
}

/// Whether a leader takes a batch without a key, or with one.
pub(super) fn check_batch_key(
    partition: PartitionId,
    batch: BatchId,
    turn: &Turn<'_>,
) -> Result<(), ErrorCode> {
    let topic = turn.config.partition(partition);
    let policy = topic.map_or(CleanupPolicy::Delete, |(topic, _)| topic.retention.policy);
    let ledger: &Ledger = turn.ledger;
    let is_marker = matches!(ledger.batch(batch).part, TransactionPart::Marker(..));
    // An external batch can be the copy of a preloaded one, whose keys are not modelled.
    check_key(
        policy,
        is_marker
            || ledger.is_external(batch)
            || ledger.key_of(ledger.batch(batch).first).is_some(),
    )
    .map_err(|_| turn.kafka().invalid_record_error())
}

/// A record as the cleaner sees it; `None` for gaps and for what belongs to transactions, which stays.
fn keyed(ledger: &Ledger, record: RecordId) -> Option<Keyed<&str>> {
    let (batch, _) = ledger.batch_of(record)?;
    let key = ledger.key_of(record);
    (ledger.batch(batch).part == TransactionPart::None).then(|| Keyed {
        key: key.map(|key| &*key.name),
        is_tombstone: key.is_some_and(|key| key.is_tombstone),
    })
}
