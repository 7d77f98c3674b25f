//! Retention, compaction and uploads while time is skipped. A skip runs the checks that can delete something at their times.

use highwater_protocol::bandwidth::{LimitedBy, time_for};
use highwater_protocol::compaction::{CLEANER_BACKOFF, CompactionLag};
use highwater_protocol::lag::Millis;
use highwater_protocol::replica::Replica;
use highwater_protocol::retention::{CHECK_INTERVAL, DEFAULT_TIME};
use highwater_protocol::segments::TopicSizes;
use highwater_protocol::tiers::TASK_INTERVAL;
use highwater_protocol::{BrokerId, Offset, PartitionId};

use super::SkippedWrites;
use super::component::{Activity, CHECK_LEAD, Steady, SteadyTime};
use crate::broker::Broker;
use crate::capacity::FastForward;
use crate::clock::RunTime;
use crate::cluster::Cluster;
use crate::effects::{BrokerTimer, Timer};
use crate::host::Hosts;
use crate::remote_storage::RemoteStorage;

/// The first checks of a run are not skipped, so that a reader sees a disk fill between them.
const CHECKS_SHOWN: u64 = 12;
/// The most checks in one skip, so that the budget can end a run between two skips.
const CHECKS_PER_SKIP: u64 = 10_000;

/// The brokers' retention checks and log cleaners.
pub(super) struct LogTasks;

/// What a partition keeps, on a broker's disk or in total.
#[derive(Clone, Copy)]
struct Limits {
    sizes: TopicSizes,
    time: Millis,
}

impl Steady for LogTasks {
    const ACTIVITY: Activity = Activity::Retention;

    fn steady_for(cluster: &Cluster, writes: &[SkippedWrites]) -> SteadyTime {
        let storage = &cluster.hosts.storage;
        let Some(interval) = cluster.log_tasks().map(|task| task.interval).min() else {
            let first_use = DEFAULT_TIME.saturating_sub(cluster.now()).max(CHECK_LEAD);
            return SteadyTime::until_task(if storage.has_old_records {
                Millis::MAX
            } else {
                first_use
            })
            .min(cluster.until_next_log_task());
        };
        if cluster.fast_forward() == FastForward::Basic
            || cluster.now() < interval.saturating_mul(CHECKS_SHOWN)
            || !writes.iter().all(|writes| cluster.retains(writes))
        {
            return cluster.until_next_log_task();
        }
        let copies =
            storage.transfers.iter().filter(|copy| copy.share.limited_by != LimitedBy::Writes);
        let overtaken = copies.map(|copy| {
            let limits = cluster.local_limits(copy.partition);
            cluster.until_deleted(copy.partition, limits, cluster.backlog_of(copy))
        });
        overtaken
            .chain([SteadyTime::until_task(interval.saturating_mul(CHECKS_PER_SKIP))])
            .collect()
    }

    fn advance(cluster: &mut Cluster, time: Millis) {
        // The agenda has moved each timer to its next run. Earlier checks than one that is due now have found nothing.
        for task in Vec::from_iter(cluster.log_tasks()) {
            if cluster.network.frozen.contains(task.broker) {
                continue;
            }
            let elapsed = task.interval.checked_sub(task.due_in);
            if task.timer == BrokerTimer::Retention && elapsed == Some(0) {
                cluster.at_broker(task.broker, Broker::delete_old_records);
            } else if task.timer == BrokerTimer::Cleaner
                && elapsed.is_some_and(|elapsed| elapsed < time)
            {
                cluster.at_broker(task.broker, Broker::clean_logs);
            }
        }
        if DEFAULT_TIME <= cluster.now() + CHECK_LEAD && !cluster.hosts.storage.has_old_records {
            cluster.hosts.storage.has_old_records = true;
            cluster.start_log_tasks();
        }
    }
}

impl Steady for RemoteStorage {
    const ACTIVITY: Activity = Activity::Retention;

    fn steady_for(_: &Cluster, _: &[SkippedWrites]) -> SteadyTime {
        // Uploads change no rate, and `LogTasks` reports the deletions.
        SteadyTime::UNLIMITED
    }

    fn advance(cluster: &mut Cluster, time: Millis) {
        if cluster.fast_forward() == FastForward::Basic {
            return cluster.run_remote_log_tasks();
        }
        let was_due = |(at, timer)| match timer {
            Timer::Broker { id, timer: BrokerTimer::RemoteLog, .. }
                if cluster.is_of_current_process(timer)
                    && !cluster.network.frozen.contains(id)
                    && cluster.now + cluster.upload_interval() < at + time =>
            {
                Some(id)
            }
            _ => None,
        };
        for id in Vec::from_iter(cluster.agenda.tasks().filter_map(was_due)) {
            cluster.at_broker(id, Broker::run_remote_log_task);
        }
    }
}

/// The next run of a broker's retention check or log cleaner.
struct LogTask {
    broker: BrokerId,
    timer: BrokerTimer,
    due_in: Millis,
    interval: Millis,
}

impl Cluster {
    pub(super) fn log_task_interval(&self, timer: BrokerTimer) -> Option<Millis> {
        match timer {
            BrokerTimer::Retention => Some(
                self.config().broker_settings.retention_check_interval.unwrap_or(CHECK_INTERVAL),
            ),
            BrokerTimer::Cleaner => Some(CLEANER_BACKOFF),
            _ => None,
        }
    }

    pub(super) fn upload_interval(&self) -> Millis {
        self.config().broker_settings.remote_log_task_interval.unwrap_or(TASK_INTERVAL)
    }

    fn log_tasks(&self) -> impl Iterator<Item = LogTask> {
        self.agenda.tasks().filter_map(|(at, scheduled)| {
            let Timer::Broker { id: broker, timer, .. } = scheduled else { return None };
            let task = LogTask {
                broker,
                timer,
                due_in: at - self.now,
                interval: self.log_task_interval(timer)?,
            };
            self.is_of_current_process(scheduled).then_some(task)
        })
    }

    fn times_to_file_removals(&self) -> impl Iterator<Item = Millis> {
        self.hosts.storage.deleted.iter().map(|files| files.until.since(self.run_time()))
    }

    fn until_next_log_task(&self) -> SteadyTime {
        let tasks = self.log_tasks().map(|task| task.due_in);
        tasks.chain(self.times_to_file_removals()).map(SteadyTime::until_task).collect()
    }

    fn total_limits(&self, partition: PartitionId) -> Limits {
        Limits {
            sizes: self.config().topic_sizes(partition),
            time: Hosts::retention(&self.config, partition).time.unwrap_or(Millis::MAX),
        }
    }

    fn local_limits(&self, partition: PartitionId) -> Limits {
        let total = self.total_limits(partition);
        self.config().tiering_of(partition).map_or(total, |tiering| Limits {
            sizes: tiering.local_sizes(total.sizes),
            time: tiering
                .local_retention(Hosts::retention(&self.config, partition))
                .time
                .unwrap_or(Millis::MAX),
        })
    }

    /// When data with this timestamp, and with so many bytes after it in a log that grows at a rate, passes a limit.
    fn time_to_limit(&self, limits: Limits, timestamp: Millis, later: u64, growth: u64) -> Millis {
        let by_size = limits.sizes.retention.and_then(|kept| match kept.saturating_sub(later) {
            0 => Some(0),
            room => time_for(room, growth),
        });
        let by_age = (RunTime::of_timestamp(timestamp) + limits.time).since(self.run_time());
        by_age.min(by_size.unwrap_or(Millis::MAX))
    }

    /// For how long at least the leader keeps the last so many bytes that its log has now.
    fn time_kept(&self, partition: PartitionId, limits: Limits, bytes: u64) -> Millis {
        let leader = self
            .acting_leader(partition)
            .filter(|_| self.hosts.retains_bytes(&self.config, partition));
        leader.map_or(0, |leader| {
            let spans = self.ledger.sizes.spans(leader.log.entries(), bytes);
            let oldest = spans.first().map_or(self.run_time().timestamp(), |span| span.first);
            self.time_to_limit(
                limits,
                oldest,
                bytes,
                self.hosts.storage.growth(leader.broker, partition),
            )
        })
    }

    fn until_deleted(&self, partition: PartitionId, limits: Limits, bytes: u64) -> SteadyTime {
        let next_check = self.log_tasks().map(|task| task.due_in).min().unwrap_or(Millis::MAX);
        SteadyTime::until_task(self.time_kept(partition, limits, bytes).max(next_check))
    }

    /// Until retention can delete the leader's entries from an offset on, also from remote storage.
    pub(crate) fn until_offset_is_deleted(
        &self,
        partition: PartitionId,
        offset: Offset,
    ) -> SteadyTime {
        self.until_deleted(
            partition,
            self.total_limits(partition),
            self.bytes_from(partition, offset),
        )
    }

    /// Whether the leader's entry at an offset is past retention, and stays only until its segment is.
    pub(crate) fn is_past_retention(&self, partition: PartitionId, offset: Offset) -> bool {
        self.hosts.retains_bytes(&self.config, partition)
            && self.time_kept(
                partition,
                self.total_limits(partition),
                self.bytes_from(partition, offset),
            ) == 0
    }

    fn bytes_from(&self, partition: PartitionId, offset: Offset) -> u64 {
        let leader = self.acting_leader(partition);
        leader.map_or(0, |leader| self.ledger.sizes.sum(leader.log.range(offset, leader.log.end())))
    }

    /// Whether checks leave the end of the record that stands for skipped writes. It keeps its age and its distance from the log end.
    fn retains(&self, writes: &SkippedWrites) -> bool {
        writes.place.is_none_or(|(_, offset)| {
            let later = self.bytes_from(writes.partition, offset.next());
            self.time_kept(writes.partition, self.local_limits(writes.partition), later + 1) > 0
        })
    }

    /// For how long at least a check deletes nothing of a replica.
    fn time_without_deletion(&self, partition: PartitionId, replica: &Replica) -> Millis {
        let (storage, log) = (&self.hosts.storage, &replica.log);
        let (limits, bytes) =
            (self.local_limits(partition), storage.log(replica.broker, partition));
        let growth = storage.growth(replica.broker, partition);
        if self.hosts.retains_bytes(&self.config, partition) && bytes.stored + growth > 0 {
            let spans = self.ledger.sizes.stored_spans(log.entries(), bytes);
            let (size, newest) = limits.sizes.first_segment(&spans);
            return self.time_to_limit(limits, newest, bytes.stored.saturating_sub(size), growth);
        }
        let Some((first, (topic, _))) = log.entries().first().zip(self.config.partition(partition))
        else {
            return Millis::MAX;
        };
        let retention = topic.retention;
        if retention.size.is_some()
            || self.is_tiered(partition)
            || topic.compaction_lag != CompactionLag::default()
        {
            0
        } else if retention.policy.allows_deletion() {
            (self.ledger.written_at(first.record) + limits.time).since(self.run_time())
        } else {
            Millis::MAX
        }
    }

    /// The time to the first retention check that may delete something, or to the removal of a deleted file.
    pub(crate) fn time_to_next_deletion(&self) -> Millis {
        let checks = self.log_tasks().filter(|task| task.timer == BrokerTimer::Retention);
        let checks = checks.filter_map(|task| {
            let replicas = self.broker(task.broker)?.replicas.iter();
            let idle =
                replicas.map(|(id, replica)| self.time_without_deletion(*id, replica)).min()?;
            let later = idle.saturating_sub(task.due_in).checked_next_multiple_of(task.interval)?;
            task.due_in.checked_add(later)
        });
        let next_check = self.log_tasks().map(|task| task.due_in).min().unwrap_or(Millis::MAX);
        let removal = self.times_to_file_removals().min().unwrap_or(Millis::MAX).max(1);
        if removal <= next_check { removal } else { checks.fold(removal, Ord::min) }
    }
}
