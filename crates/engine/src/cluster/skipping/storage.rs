//! How long copies continue and disks fill at their present rates.

use highwater_protocol::bandwidth::{LimitedBy, bytes_in, catch_up_time, time_for};
use highwater_protocol::lag::Millis;

use super::SkippedWrites;
use super::component::{Activity, MARGIN, PERIOD, Steady, SteadyTime};
use crate::capacity::{Limit, Storage, Transfer};
use crate::cluster::Cluster;

/// A copy takes at least so many skips, so that its progress can be watched.
const SKIPS_PER_COPY: u64 = 10;

impl Steady for Storage {
    const ACTIVITY: Activity = Activity::Copies;

    fn steady_for(cluster: &Cluster, _: &[SkippedWrites]) -> SteadyTime {
        let storage = &cluster.hosts.storage;
        if storage.bursts.values().any(|(left, _)| *left > 0) {
            return SteadyTime::NONE;
        }
        let copies = storage.transfers.iter().map(|transfer| cluster.steady_time_of(transfer));
        let boundaries =
            storage.transfers.iter().filter_map(|transfer| cluster.time_to_boundary(transfer));
        copies
            .chain(boundaries)
            .chain(cluster.times_until_full())
            .map(SteadyTime::until_change)
            .collect()
    }

    fn advance(cluster: &mut Cluster, time: Millis) {
        cluster.move_bytes(time);
        cluster.check_disk_space();
    }
}

impl Cluster {
    fn steady_time_of(&self, transfer: &Transfer) -> Millis {
        let Transfer { partition, flow, share, .. } = *transfer;
        if share.limited_by == LimitedBy::Writes {
            return Millis::MAX;
        }
        let log = self.hosts.storage.log(flow.follower, partition);
        let is_inside_entry = log.next.is_some_and(|it| {
            log.received < (self.ledger.size_of(it) + bytes_in(share.rate, MARGIN)) as i64
        });
        let has_waited = self.ledger.clock.last_skip().is_none_or(|at| at + MARGIN <= self.now);
        if flow.is_in_sync || !(is_inside_entry || has_waited) {
            return 0;
        }
        let part = self.hosts.log_size(flow.leader, partition) / SKIPS_PER_COPY;
        let time = |bytes| catch_up_time(bytes, share.rate, flow.write_rate).unwrap_or(Millis::MAX);
        time(self.backlog_of(transfer).saturating_sub(self.hosts.storage.tolerance(partition)))
            .min(time(part).max(2 * PERIOD))
            .min(self.time_ahead_of_retention(transfer))
    }

    /// A follower's log does not grow during a skip, so retention must not delete entries whose bytes it has received.
    fn time_ahead_of_retention(&self, transfer: &Transfer) -> Millis {
        let log = self.hosts.storage.log(transfer.flow.follower, transfer.partition);
        let Some(next) = log.next.filter(|_| !self.config.counts_steps) else { return Millis::MAX };
        let left = self.ledger.size_of(next).saturating_add_signed(-log.received);
        time_for(left, transfer.share.rate)
            .map_or(Millis::MAX, |time| time.max(self.time_to_next_deletion()))
    }

    /// When a follower finds itself before the leader's log start, or reaches a high watermark that does not move and so joins the ISR.
    fn time_to_boundary(
        &self,
        &Transfer { partition, flow, share, .. }: &Transfer,
    ) -> Option<Millis> {
        let (source, end) = (
            &self.replica(flow.leader, partition)?.log,
            self.replica(flow.follower, partition)?.log.end(),
        );
        if end < source.local_start() {
            return Some(0);
        }
        if flow.is_in_sync || !flow.is_behind || !self.holds_records(partition) {
            return None;
        }
        // A follower joins by its offset, even if bytes of its last record are still arriving.
        if source.high_watermark() <= end {
            return Some(0);
        }
        let committed = self.ledger.sizes.sum(source.range(end, source.high_watermark()));
        time_for(
            committed
                .saturating_add_signed(-self.hosts.storage.log(flow.follower, partition).received),
            share.rate,
        )
    }

    fn times_until_full(&self) -> impl Iterator<Item = Millis> {
        let dirs =
            self.brokers.iter().flat_map(|it| (1..=self.config().log_dirs).map(|dir| (it.id, dir)));
        dirs.filter_map(|(broker, dir)| {
            let free = self
                .hosts
                .limit(broker, Limit::DiskSize)?
                .bytes
                .saturating_sub(self.hosts.dir_used(broker, dir));
            time_for(
                free,
                self.hosts
                    .logs_in(broker, dir)
                    .map(|(id, _)| self.hosts.storage.growth(broker, id))
                    .sum(),
            )
        })
    }
}
