//! `offsets.retention.minutes`: the coordinator forgets committed offsets.

use highwater_protocol::PartitionId;
use highwater_protocol::internal_topics::is_offset_expired;
use highwater_protocol::lag::Millis;

use super::{Cluster, CoordinatedGroup};
use crate::effects::Timer;
use crate::event::Fact;
use crate::group::CommitTime;
use crate::ids::BatchId;
use crate::table::SmallMap;

/// What the expiry of a group's offsets depends on.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct OffsetsExpiry {
    empty_since: Option<Millis>,
    /// The last commit of each partition that has expired. It stands for the tombstone in `__consumer_offsets`.
    expired: SmallMap<PartitionId, BatchId>,
}

impl CoordinatedGroup {
    pub(crate) fn has_expired(&self, partition: PartitionId, commit: BatchId) -> bool {
        self.expiry.expired.get(&partition).is_some_and(|last| commit <= *last)
    }
}

impl Cluster {
    pub(super) fn schedule_offsets_expiry(&mut self) {
        let settings = &self.deployment().brokers;
        if settings.offsets_retention_minutes.is_some() {
            let at = self.now + settings.offsets_retention_check_interval;
            self.effects.timer(at, Timer::OffsetsRetention);
        }
    }

    pub(super) fn note_emptiness(&mut self, which: usize) {
        let CoordinatedGroup { group, expiry, .. } = &mut self.group.0.groups[which];
        expiry.empty_since =
            group.members.is_empty().then(|| expiry.empty_since.unwrap_or(self.now));
    }

    pub(super) fn expire_offsets(&mut self) {
        self.schedule_offsets_expiry();
        let Some(minutes) = self.deployment().brokers.offsets_retention_minutes else { return };
        for which in 0..self.group.0.groups.len() {
            let CoordinatedGroup { config, expiry, .. } = &self.group.0.groups[which];
            let empty_since = expiry.empty_since;
            // Auto-commit keeps an unchanged offset fresh, although those commits are not simulated.
            if config.commit == CommitTime::Auto && empty_since.is_none() {
                continue;
            }
            for partition in self.group_at(which).partitions() {
                let Some((batch, offset)) = self.group_at(which).commit_record(partition) else {
                    continue;
                };
                let committed_at = self.ledger.written_at(self.ledger.batch(batch).first);
                let retention = Millis::from(minutes) * 60_000;
                if is_offset_expired((committed_at, empty_since), retention, self.now, self.kafka) {
                    self.group.0.groups[which].expiry.expired.insert(partition, batch);
                    self.effects.fact(Fact::OffsetExpired { partition, offset });
                }
            }
        }
    }
}
