//! `offsets.retention.minutes`: the coordinator forgets committed offsets.

use highwater_protocol::internal_topics::{
    default_offsets_retention_minutes, offset_retained_since,
};
use highwater_protocol::lag::Millis;
use highwater_protocol::{Offset, PartitionId};

use super::{Cluster, CoordinatedGroup};
use crate::clock::RunTime;
use crate::effects::Timer;
use crate::event::Fact;
use crate::group::CommitTime;
use crate::ids::BatchId;
use crate::table::SmallMap;

/// What the expiry of a group's offsets depends on.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct OffsetsExpiry {
    empty_since: Option<RunTime>,
    /// The last commit of each partition that has expired. It stands for the tombstone in `__consumer_offsets`.
    expired: SmallMap<PartitionId, BatchId>,
}

impl CoordinatedGroup {
    pub(crate) fn has_expired(&self, partition: PartitionId, commit: BatchId) -> bool {
        self.expiry.expired.get(&partition).is_some_and(|last| commit <= *last)
    }
}

/// A committed offset that will expire.
pub(super) struct ExpiringOffset {
    group: usize,
    partition: PartitionId,
    commit: (BatchId, Offset),
    pub(super) at: RunTime,
}

impl Cluster {
    pub(super) fn schedule_offsets_expiry(&mut self) {
        let interval = self.config().broker_settings.offsets_retention_check_interval;
        self.effects.timer(self.now + interval - self.now() % interval, Timer::OffsetsRetention);
    }

    pub(super) fn note_emptiness(&mut self, which: usize) {
        let now = self.run_time();
        let CoordinatedGroup { group, expiry, .. } = &mut self.group.groups[which];
        expiry.empty_since = group.members.is_empty().then(|| expiry.empty_since.unwrap_or(now));
    }

    pub(super) fn expiring_offsets(&self) -> Vec<ExpiringOffset> {
        let minutes = self.config().broker_settings.offsets_retention_minutes;
        let minutes = minutes.unwrap_or(default_offsets_retention_minutes(self.kafka));
        let mut offsets = Vec::new();
        for (group, CoordinatedGroup { config, expiry, .. }) in self.group.groups.iter().enumerate()
        {
            // Auto-commit keeps an unchanged offset fresh, although those commits are not simulated.
            if config.commit() == CommitTime::Auto && expiry.empty_since.is_none() {
                continue;
            }
            offsets.extend(self.group_at(group).partitions().filter_map(|partition| {
                if self.is_offset_renewed(group, partition) {
                    return None;
                }
                let commit = self.group_at(group).commit_record(partition)?;
                let committed_at = self.ledger.written_at(self.ledger.batch(commit.0).first);
                // A group that never has members, as in a mirror's target, keeps what was committed for it since.
                let empty_since = expiry.empty_since.map(|since| since.max(committed_at));
                let since = offset_retained_since(committed_at, empty_since, self.kafka)?;
                Some(ExpiringOffset {
                    group,
                    partition,
                    commit,
                    at: since + Millis::from(minutes) * 60_000,
                })
            }));
        }
        offsets
    }

    /// Whether consumers or MirrorMaker keep committing an offset under a load, also during skipped time.
    fn is_offset_renewed(&self, group: usize, partition: PartitionId) -> bool {
        let storage = &self.hosts.storage;
        storage.inflows.iter().any(|inflow| inflow.partition == partition)
            || storage.appends.keys().any(|(_, id)| *id == partition)
                && self.group_at(group).reader_of(partition).is_some()
    }

    pub(super) fn expire_offsets(&mut self) {
        self.schedule_offsets_expiry();
        for ExpiringOffset { group, partition, commit: (batch, offset), at } in
            self.expiring_offsets()
        {
            if at <= self.run_time() {
                self.group.groups[group].expiry.expired.insert(partition, batch);
                self.effects.fact(Fact::OffsetExpired { partition, offset });
            }
        }
    }
}
