//! What becomes of work in progress when a member gives up partitions.
//!
//! A member that still has its generation revokes them, and can commit first. Otherwise they are lost.
//! Source: `ConsumerCoordinator.onJoinPrepare`, `onLeavePrepare`.

use highwater_protocol::PartitionId;
use highwater_protocol::lag::Millis;

use super::{GroupConsumer, PolledRecord};
use crate::application::{DRAIN_TIMEOUT, Safeguard};
use crate::event::Fact;
use crate::group::GroupConfig;
use crate::processing::Handover;
use crate::turn::Turn;

impl PolledRecord {
    /// Whether it was polled under an assignment that has ended.
    #[must_use]
    pub fn is_late(&self) -> bool {
        self.is_late
    }

    /// Whether a rebalance takes its partition away, given those that the coordinator lets the member keep.
    fn is_revoked(&self, keeps: &Option<Vec<PartitionId>>, config: &GroupConfig) -> bool {
        match keeps {
            _ if self.is_late => false,
            Some(keeps) => !keeps.contains(&self.partition),
            None => config.assignor.is_eager(),
        }
    }
}

impl GroupConsumer {
    /// Gives up the partitions that it doesn't keep. Its workers are not interrupted.
    pub(super) fn release(&mut self, keeps: impl Fn(PartitionId) -> bool, turn: &mut Turn<'_>) {
        let member = self.id.consumer;
        for &partition in self.reading.keys().filter(|id| !keeps(**id)) {
            let (handover, fact) = match self.generation {
                Some(_) => (Handover::Revoked, Fact::PartitionRevoked { member, partition }),
                None => (Handover::Lost, Fact::PartitionLost { member, partition }),
            };
            turn.ledger.outside.groups[self.group].handovers.insert(member, handover);
            if self.application.has_listener() {
                turn.fact(fact);
            }
        }
        self.reading.retain(|id, _| keeps(*id));
        self.work.iter_mut().for_each(|task| task.is_late |= !keeps(task.partition));
    }

    /// Whether the result of this work will be discarded.
    pub(super) fn discards(&self, task: &PolledRecord) -> bool {
        task.is_late && self.application.has(Safeguard::DiscardLate)
    }

    /// Drops the queued work of partitions that are being revoked, and says whether it still waits for running work.
    /// Positions go back to the first unfinished record, so that no commit passes it.
    pub(super) fn drains(&mut self, now: Millis) -> bool {
        let is_revoking = self.must_join && self.generation.is_some() && !self.is_processing();
        if !is_revoking || !self.application.has(Safeguard::DrainOnRevoke) {
            return false;
        }
        let has_timed_out = *self.drain_deadline.get_or_insert(now + DRAIN_TIMEOUT) <= now;
        let is_revoked = |task: &PolledRecord| task.is_revoked(&self.keeps, &self.config);
        for task in self.work.iter().filter(|task| is_revoked(task)) {
            if (has_timed_out || task.done_at.is_none())
                && let Some(reading) = self.reading.get_mut(&task.partition)
                && reading.position > Some(task.offset)
            {
                reading.seek(task.offset);
            }
        }
        self.work.retain(|task| !is_revoked(task) || task.done_at.is_some());
        self.is_draining(now)
    }

    /// Whether the polling thread waits for running work before it revokes partitions.
    pub(super) fn is_draining(&self, now: Millis) -> bool {
        self.drain_deadline.is_some_and(|deadline| now < deadline)
            && self.work.iter().any(|task| task.is_revoked(&self.keeps, &self.config))
    }
}
