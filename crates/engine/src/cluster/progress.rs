//! How far copies and log recoveries have come. Read only.

use highwater_protocol::bandwidth::{self, Flow, LimitedBy};
use highwater_protocol::lag::Millis;
use highwater_protocol::leader::Leadership;
use highwater_protocol::leader::effective_min_isr;
use highwater_protocol::produce::{Acks, admit};
use highwater_protocol::{BrokerId, PartitionId};

use super::Cluster;
use crate::capacity::{CatchUp, Transfer};
use crate::traffic::BlockCause;

#[doc(hidden)]
impl Cluster {
    /// Whether any record stands for a number of bytes.
    #[inline]
    #[must_use]
    pub fn has_sizes(&self) -> bool {
        self.ledger.has_sizes()
    }

    /// The bytes of the leader's log that a replica lacks.
    #[must_use]
    pub fn backlog(&self, broker: BrokerId, partition: PartitionId) -> Option<u64> {
        Some(self.bytes_behind(self.acting_leader(partition)?.broker, broker, partition))
    }

    pub(super) fn backlog_of(&self, transfer: &Transfer) -> u64 {
        self.bytes_behind(transfer.flow.leader, transfer.flow.follower, transfer.partition)
    }

    /// The backlog, but at most `most`, which takes less time for a follower that is far behind.
    pub(super) fn backlog_up_to(&self, transfer: &Transfer, most: u64) -> u64 {
        let Transfer { partition, flow: Flow { leader, follower, .. }, .. } = *transfer;
        let most = most.min(self.hosts.log_size(leader, partition));
        self.missing_bytes_up_to(leader, follower, partition, most as i64).max(0) as u64
    }

    fn backlog_exceeds(&self, transfer: &Transfer, bytes: u64) -> bool {
        self.backlog_up_to(transfer, bytes.saturating_add(1)) > bytes
    }

    fn bytes_behind(&self, leader: BrokerId, follower: BrokerId, partition: PartitionId) -> u64 {
        (self.missing_bytes(leader, follower, partition).max(0) as u64)
            .min(self.hosts.log_size(leader, partition))
    }

    /// The followers that fetch as fast as they can. None is listed while a throttle is about to apply.
    #[must_use]
    pub fn catch_ups(&self) -> Vec<CatchUp> {
        let storage = &self.hosts.storage;
        let is_limited = |it: &Transfer| it.share.limited_by != LimitedBy::Writes;
        // A throttle applies once the leader learns that the follower has left the ISR, which changes all rates.
        let awaits_throttle = |it @ Transfer { partition, flow, .. }: &Transfer| {
            let leadership = || self.replica(flow.leader, *partition)?.leadership();
            is_limited(it)
                && leadership().is_some_and(|it| it.isr.committed().contains(flow.follower))
                && (flow.is_listed_on_leader || flow.is_listed_on_follower)
                && self.registration(*partition).is_some_and(|it| !it.isr.contains(&flow.follower))
        };
        if !storage.transfers.iter().any(is_limited)
            || storage.transfers.iter().any(awaits_throttle)
        {
            return Vec::new();
        }
        let (flows, backlogs) =
            storage.transfers.iter().map(|it| (it.flow, self.backlog_of(it))).unzip();
        let times = bandwidth::forecast(
            flows,
            backlogs,
            &storage.resources,
            self.config().broker_settings.fetch_sizes,
        );
        storage
            .transfers
            .iter()
            .zip(times)
            .filter(|(it, _)| is_limited(it))
            .map(|(it, time_left)| CatchUp {
                partition: it.partition,
                follower: it.flow.follower,
                is_in_sync: it.flow.is_in_sync,
                backlog: self.backlog_of(it),
                size: self.hosts.log_size(it.flow.leader, it.partition),
                rate: it.share.rate,
                write_rate: it.flow.write_rate,
                limited_by: it.share.limited_by,
                time_left,
            })
            .collect()
    }

    /// Whether a follower fetches as fast as it can, and gains nothing on its leader.
    #[must_use]
    pub fn is_falling_behind(&self, follower: BrokerId, partition: PartitionId) -> bool {
        self.hosts.storage.transfer(follower, partition).is_some_and(|it| {
            it.share.limited_by != LimitedBy::Writes && it.share.rate <= it.flow.write_rate
        })
    }

    /// Whether a member of one of a leader's ISRs can't keep up with the traffic, or with what full buffers leave of it.
    pub(super) fn is_overloaded(&self, leader: BrokerId) -> bool {
        let is_blocked =
            || self.buffer_use().is_some_and(|it| it.blocked_by == Some(BlockCause::SlowReplica));
        let is_slow = |Transfer { partition, flow, share, .. }: &Transfer| {
            share.rate < flow.write_rate
                || flow.is_behind && !self.traffic().buffers.contains_key(partition) && is_blocked()
        };
        let mut transfers = self.hosts.storage.transfers.iter();
        transfers.any(|it| it.flow.leader == leader && it.flow.is_in_sync && is_slow(it))
    }

    /// Whether a follower fetches, and has not reached the ISR.
    #[doc(hidden)]
    #[must_use]
    pub fn has_follower_behind(&self) -> bool {
        self.hosts.storage.transfers.iter().any(|it| !it.flow.is_in_sync && it.flow.is_behind)
    }

    /// Whether so many followers are slower than the writes that the rest of the ISR is below the minimum, or one
    /// that stays in the ISR makes every write expire.
    #[must_use]
    pub fn outruns_minimum(&self, partition: PartitionId) -> bool {
        let Some(state) = self.registration(partition) else { return false };
        let is_slow = |id: &BrokerId| {
            self.hosts
                .storage
                .transfer(*id, partition)
                .is_some_and(|it| it.flow.write_rate > 0 && self.is_falling_behind(*id, partition))
        };
        let min_isr = effective_min_isr(
            self.min_insync_replicas(partition).into(),
            state.replicas.len(),
            self.kafka,
        );
        self.traffic()
            .slowdowns()
            .any(|slowdown| slowdown.partition == partition && slowdown.is_expiring)
            || state.replicas.iter().any(is_slow)
                && admit(Acks::All, state.isr.iter().filter(|id| !is_slow(id)).count(), min_isr)
                    .is_err()
    }

    /// Whether a write can be waiting for a follower's backlog.
    pub(super) fn may_wait_for_backlog(&self) -> bool {
        let is_awaited = |it: &Transfer| {
            it.flow.is_in_sync || self.awaits_outsider(it.flow.leader, it.partition)
        };
        self.hosts.storage.transfers.iter().any(|it| it.flow.is_behind && is_awaited(it))
    }

    /// Whether the high watermark is behind the whole ISR, because it waits for a follower that had recently caught up.
    pub(crate) fn awaits_outsider(&self, leader: BrokerId, partition: PartitionId) -> bool {
        let copies = |it: &Transfer| {
            (it.flow.leader, it.partition) == (leader, partition)
                && it.flow.is_behind
                && !it.flow.is_in_sync
        };
        if self.hosts.storage.transfers.is_empty() {
            return false;
        }
        let Some(replica) = self.replica(leader, partition) else { return false };
        let committed = replica.log.high_watermark();
        let is_ahead = |state: &Leadership| {
            let mut members = state.isr.maximal().iter().filter_map(|id| state.remote(id));
            members.all(|it| it.log_end > Some(committed))
        };
        committed < replica.log.end()
            && replica.leadership().is_some_and(is_ahead)
            && self.hosts.storage.transfers.iter().any(copies)
    }

    /// Whether a follower needs longer for its backlog than a write waits for it.
    pub(crate) fn is_far_behind(&self, follower: BrokerId, partition: PartitionId) -> bool {
        self.hosts.storage.transfer(follower, partition).is_some_and(|it| {
            it.flow.is_in_sync
                && it.flow.is_behind
                && self.backlog_exceeds(
                    it,
                    bandwidth::bytes_in(it.share.rate, self.config.timings.request_timeout),
                )
        })
    }

    /// How much longer a starting broker recovers its logs.
    #[must_use]
    pub fn log_recovery_left(&self, broker: BrokerId) -> Option<Millis> {
        let until = self.hosts.storage.recoveries.get(&broker)?.end;
        until
            .elapsed()
            .checked_sub(self.now())
            .filter(|_| self.broker(broker).is_some_and(|it| it.has_process()))
    }

    /// How much of its log recovery it has done.
    #[must_use]
    pub fn log_recovery_percent(&self, broker: BrokerId) -> Option<u8> {
        let time = self.hosts.storage.recoveries.get(&broker)?;
        Some(
            100 - (100 * self.log_recovery_left(broker)?).div_ceil(time.end.since(time.start))
                as u8,
        )
    }

    /// Whether a copy or a log recovery is in progress that will end.
    #[must_use]
    pub fn is_rebuilding(&self) -> bool {
        let storage = &self.hosts.storage;
        let gains = |it: &Transfer| {
            !it.flow.is_in_sync
                && it.share.rate > it.flow.write_rate
                && self.backlog_exceeds(it, storage.tolerance(it.partition))
        };
        storage.transfers.iter().any(gains)
            || storage.recoveries.keys().any(|id| self.log_recovery_left(*id).is_some())
    }
}
