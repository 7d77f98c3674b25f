//! Keeps the bytes on each disk in step with the logs, and notices when a disk is full.

use highwater_protocol::bandwidth::{Flow, bytes_in};
use highwater_protocol::segments::RECOVERY_CHECKPOINT_INTERVAL;
use highwater_protocol::{BrokerId, Offset, PartitionId};

use super::Cluster;
use crate::capacity::{Limit, LimitValue, LogBytes, Transfer};
use crate::effects::LostRecords;
use crate::event::Fact;
use crate::fact::Category;
use crate::host::DiskFault;
use crate::ledger::{Batch, ProduceOutcome};

impl Cluster {
    pub(super) fn account_for(&mut self, fact: &Fact) {
        if !is_routine(fact) {
            self.hosts.storage.changed_at = self.now;
        }
        match *fact {
            Fact::Appended { broker, partition, first, end, .. } => {
                self.hosts.storage.log_mut(broker, partition).stored +=
                    self.bytes_between(broker, partition, first, end);
                self.flush_rolled_segments(broker, partition);
            }
            Fact::Replicated { broker, partition, from, to } => {
                let bytes = self.bytes_between(broker, partition, from, to);
                let log = self.hosts.storage.log_mut(broker, partition);
                (log.received, log.next) = (log.received - bytes as i64, None);
                self.flush_rolled_segments(broker, partition);
            }
            Fact::CopyDeleted { broker, partition } => {
                _ = self.hosts.storage.logs.remove(&(broker, partition))
            }
            Fact::BecameLeader { broker, partition, .. } => {
                self.keep_partial_entry(broker, partition)
            }
            Fact::RecordsDeleted { partition, to, .. }
                if !self.hosts.retains_bytes(&self.config, partition) =>
            {
                self.free_records_before(partition, to)
            }
            Fact::Stopped { broker, .. }
                if !self.hosts.storage.recoveries.contains_key(&broker) =>
            {
                let time = self.now() % RECOVERY_CHECKPOINT_INTERVAL;
                for partition in self.partitions() {
                    let storage = &mut self.hosts.storage;
                    let bytes = bytes_in(storage.growth(broker, partition), time);
                    if let Some(log) = storage.logs.get_mut(&(broker, partition)) {
                        log.since_checkpoint = bytes;
                    }
                }
            }
            _ => {}
        }
    }

    /// Frees the space of records that are deleted by their offset.
    pub(super) fn free_records_before(&mut self, partition: PartitionId, offset: Offset) {
        for id in self.config.brokers.clone() {
            let kept = self.bytes_between(id, partition, offset, Offset(u32::MAX));
            let log = self.hosts.storage.log_mut(id, partition);
            log.stored = log.stored.min(kept.saturating_add_signed(log.received));
        }
    }

    pub(super) fn account_for_removal(&mut self, removal: &LostRecords) {
        let log = self.hosts.storage.log_mut(removal.broker, removal.partition);
        if removal.from < removal.to {
            *log = LogBytes::default();
        } else if removal.to < removal.from {
            let kept = log
                .stored
                .saturating_add_signed(-log.received)
                .saturating_sub(self.ledger.sizes.sum(&removal.entries));
            // Bytes of the remaining entries can still be on their way.
            log.stored = log.stored.min(kept);
            log.received = log.stored as i64 - kept as i64;
        }
    }

    fn bytes_between(
        &self,
        broker: BrokerId,
        partition: PartitionId,
        from: Offset,
        to: Offset,
    ) -> u64 {
        self.replica(broker, partition)
            .map_or(0, |it| self.ledger.sizes.sum(it.log.range(from, to)))
    }

    /// An entry that ends in the active segment counts as flushed only if it is larger than a segment and than a record of the traffic.
    fn flush_rolled_segments(&mut self, broker: BrokerId, partition: PartitionId) {
        let Some(log) = self.replica(broker, partition).map(|it| &it.log) else { return };
        let bytes = self.hosts.storage.log(broker, partition);
        let size = bytes.stored.saturating_add_signed(-bytes.received);
        let topic = self.config().topic_sizes(partition);
        let (active, unflushed) = (topic.active(size), log.range(log.recovery_point(), log.end()));
        let inside = self.ledger.sizes.count_within(unflushed.iter().rev(), active);
        let straddles = unflushed
            .iter()
            .rev()
            .nth(inside as usize)
            .map(|it| self.ledger.size_of(it.record))
            .is_some_and(|it| {
                topic.active(it) == it || it <= self.hosts.storage.tolerance(partition)
            });
        let rolled = Offset(log.end().0 - inside - u32::from(straddles));
        // A broker recognizes a retry only by a whole batch.
        let is_retriable =
            |batch: &Batch| batch.numbered.is_some() && batch.outcome == ProduceOutcome::Pending;
        let split = log
            .entry(rolled)
            .and_then(|it| self.ledger.batch_of(it.record))
            .filter(|(id, _)| is_retriable(self.ledger.batch(*id)));
        let rolled = Offset(rolled.0.saturating_sub(split.map_or(0, |(_, index)| index)));
        if active < size
            && log.recovery_point() < rolled
            && let Some(replica) = self.broker_mut(broker).and_then(|it| it.replica_mut(partition))
        {
            replica.log.flush_to(rolled);
        }
    }

    /// A replica that is elected in the middle of a copy keeps what it has of the next entry, as part of its last one.
    fn keep_partial_entry(&mut self, broker: BrokerId, partition: PartitionId) {
        let last = self
            .replica(broker, partition)
            .and_then(|it| it.log.entries().last())
            .map(|it| it.record);
        // A record has one size, so one that a retry has duplicated can't take them.
        let last = last.filter(|it| {
            self.ledger
                .batch_of(*it)
                .is_some_and(|(id, _)| self.ledger.batch(id).appends.len() <= 1)
        });
        let (storage, sizes) = (&mut self.hosts.storage, &mut self.ledger.sizes);
        if let Some((next, last)) = storage.log(broker, partition).next.zip(last)
            && sizes.of(last) > 0
            && sizes.of(next) > 0
        {
            let copying = storage.logs.values().filter(|it| it.next == Some(next));
            let common = copying
                .map(|it| it.received)
                .min()
                .unwrap_or(0)
                .clamp(0, sizes.of(next) as i64 - 1);
            // A replica that ends with the same entry, and has not begun the next, now lacks those bytes.
            let replicas = self.brokers.iter().filter_map(|it| it.replica(partition));
            for replica in
                replicas.filter(|it| it.log.entries().last().is_some_and(|it| it.record == last))
            {
                storage.log_mut(replica.broker, partition).received -= common;
            }
            let time = sizes.take_first(next, common as u64);
            sizes.extend(last, common as u64, time, &[]);
        }
        let log = storage.log_mut(broker, partition);
        log.receive(-log.received);
        log.next = None;
    }

    /// By how much retention has overtaken a follower inside the leader's first entry, where offsets don't show it.
    pub(super) fn deleted_ahead_of(&self, transfer: &Transfer) -> Option<i64> {
        let Transfer { partition, flow: Flow { leader, follower, is_in_sync, .. }, .. } = *transfer;
        if is_in_sync
            || self.replica(leader, partition)?.log.local_start()
                != self.replica(follower, partition)?.log.end()
        {
            return None;
        }
        Some(
            self.missing_bytes(leader, follower, partition)
                - self.hosts.log_size(leader, partition) as i64,
        )
        .filter(|it| *it > 0)
    }

    pub(super) fn restart_overtaken_followers(&mut self) {
        for index in 0..self.hosts.storage.transfers.len() {
            let transfer = self.hosts.storage.transfers[index];
            if let Some(gap) = self.deleted_ahead_of(&transfer) {
                let (partition, follower) = (transfer.partition, transfer.flow.follower);
                let log = self.hosts.storage.log_mut(follower, partition);
                if log.received > 0 {
                    self.effects.fact(Fact::Overtaken { partition, broker: follower });
                }
                (log.stored, log.received) = (0, log.received + gap);
            }
        }
    }

    pub(super) fn check_disk_space(&mut self) {
        for broker in self.brokers.iter().map(|it| it.id) {
            let size = self.hosts.limit(broker, Limit::DiskSize).map_or(u64::MAX, |it| it.bytes);
            for dir in 1..=self.config.log_dirs {
                let used = self.hosts.dir_used(broker, dir);
                let peak = &mut self.hosts.storage.usage.peak_disk;
                *peak = used.min(size).max(*peak);
                if used >= size && !self.hosts.faults.contains_key(&(broker, dir)) {
                    self.hosts.faults.insert((broker, dir), DiskFault::Full);
                    self.effects.fact(Fact::DiskFilled { broker, dir, size });
                    if !self.config.counts_steps {
                        self.refinement.note_filled_disk(broker);
                    }
                }
            }
        }
        let now = self.run_time();
        self.hosts.storage.deleted.retain(|it| now < it.until);
    }

    pub(super) fn set_limit(&mut self, broker: BrokerId, limit: Limit, value: Option<LimitValue>) {
        self.hosts.storage.limits.insert((broker, limit), value);
        if limit == Limit::FollowerThrottle {
            self.hosts.quotas.remove(&broker);
        }
        for dir in 1..=self.config().log_dirs {
            let has_room = limit == Limit::DiskSize
                && value.is_none_or(|it| self.hosts.dir_used(broker, dir) < it.bytes);
            if has_room {
                self.hosts
                    .faults
                    .retain(|key, fault| (*key, *fault) != ((broker, dir), DiskFault::Full));
            }
        }
    }
}

/// Whether a fact is part of steady traffic, whether or not its writes succeed.
pub(crate) fn is_routine(fact: &Fact) -> bool {
    match fact.category() {
        _ if matches!(
            fact,
            Fact::MetadataApplied { .. }
                | Fact::IsrChangeProposed { .. }
                | Fact::CopyDeleted { .. }
        ) =>
        {
            false
        }
        Category::Protocol
        | Category::Append
        | Category::Response
        | Category::Replication
        | Category::HighWatermark
        | Category::Read
        | Category::Poll
        | Category::Processing
        | Category::Cleanup
        | Category::Flush
        | Category::Violation => true,
        Category::Divergence
        | Category::Configuration
        | Category::Operation
        | Category::Fault
        | Category::SessionTimeout
        | Category::Membership
        | Category::Election
        | Category::Truncation => false,
    }
}
