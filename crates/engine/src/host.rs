//! The machines that brokers run on: the state of their disks, and their replication quotas.

use highwater_protocol::backpressure::append_limit;
use highwater_protocol::bandwidth::Share;
use highwater_protocol::control::RackId;
use highwater_protocol::lag::Millis;
use highwater_protocol::log_dirs::{self, Dir};
use highwater_protocol::retention::{DEFAULT_TIME, Retention};
use highwater_protocol::throttle::Quota;
use highwater_protocol::{BrokerId, PartitionId};

use crate::capacity::{Limit, LimitValue, LogBytes, Storage, Usage};
use crate::config::ClusterConfig;
use crate::remote_storage::RemoteStorage;
use crate::table::{SmallMap, SmallSet};

/// Something that is done to a broker's machine.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum HostAction {
    /// Suspends the process, as a long GC pause does. Its connections stay open.
    Freeze,
    /// Lets it continue.
    Resume,
    /// Fills the disk of a log directory. The broker notices at its next write.
    FillDisk(Dir),
    /// Makes a log directory fail with an I/O error.
    FailDisk(Dir),
    /// Makes all disks usable again, with their data. Offline directories stay offline until a restart.
    RepairDisk,
    /// Limits its replicas outside the ISR to so many records per minute; `None` removes all its replication quotas.
    Throttle(Option<u32>),
    /// Sets a speed, a size or a quota in bytes; `None` removes it.
    #[doc(hidden)]
    Limit(Limit, Option<LimitValue>),
}

impl HostAction {
    /// Its statement in a scenario.
    #[must_use]
    pub fn name(self) -> &'static str {
        match self {
            HostAction::Freeze => "freeze",
            HostAction::Resume => "resume",
            HostAction::FillDisk(_) => "fill-disk",
            HostAction::FailDisk(_) => "fail-disk",
            HostAction::RepairDisk => "repair-disk",
            HostAction::Throttle(_) => "throttle",
            HostAction::Limit(limit, _) => limit.name(),
        }
    }

    /// Whether it ends a fault.
    #[must_use]
    pub fn is_repair(self) -> bool {
        matches!(
            self,
            HostAction::Resume
                | HostAction::RepairDisk
                | HostAction::Throttle(None)
                | HostAction::Limit(_, None)
        )
    }
}

/// Why a log directory can't be written.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum DiskFault {
    /// No space is left.
    Full,
    /// I/O fails.
    Failed,
}

/// The machines of a cluster.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Hosts {
    /// The number of `log.dirs` of each broker.
    pub(crate) log_dirs: u8,
    /// The limits of a broker for which no command has set one.
    pub(crate) initial_limits: SmallMap<Limit, u64>,
    pub(crate) faults: SmallMap<(BrokerId, Dir), DiskFault>,
    /// The directories that a running process has stopped using.
    pub(crate) offline: SmallSet<(BrokerId, Dir)>,
    pub(crate) dirs: SmallMap<(BrokerId, PartitionId), Dir>,
    pub(crate) quotas: SmallMap<BrokerId, Quota>,
    /// The logs that wait for the operating system's writeback.
    pub(crate) dirty: SmallSet<(BrokerId, PartitionId)>,
    /// When a broker last flushed a log by itself.
    pub(crate) flushed_at: SmallMap<(BrokerId, PartitionId), Millis>,
    /// The incarnation of each broker when its disk was last replaced.
    pub(crate) new_disks: SmallMap<BrokerId, u32>,
    /// The `client.rack` in the fetches of the consumer without a group.
    pub(crate) client_rack: Option<RackId>,
    pub(crate) storage: Storage,
    pub(crate) remote: RemoteStorage,
}

impl Hosts {
    /// The log directory of a replica.
    #[must_use]
    pub fn dir_of(&self, broker: BrokerId, partition: PartitionId) -> Dir {
        self.dirs.get(&(broker, partition)).copied().unwrap_or(1)
    }

    /// Whether a replica is in a directory that its running broker has taken offline.
    #[must_use]
    pub fn is_offline(&self, broker: BrokerId, partition: PartitionId) -> bool {
        self.dirs
            .get(&(broker, partition))
            .is_some_and(|dir| self.offline.contains(&(broker, *dir)))
    }

    /// A broker's directories that can't be written.
    pub fn disk_faults(&self, broker: BrokerId) -> impl Iterator<Item = (Dir, DiskFault)> {
        let own = self.faults.iter().filter(move |((id, _), _)| *id == broker);
        own.map(|((_, dir), fault)| (*dir, *fault))
    }

    /// A broker's replication quota, in records per minute.
    #[must_use]
    pub fn throttle(&self, broker: BrokerId) -> Option<u32> {
        self.quotas.get(&broker).map(|quota| quota.per_minute())
    }

    /// Whether a replica is offline, or will be at its next write.
    pub(crate) fn is_unwritable(&self, broker: BrokerId, partition: PartitionId) -> bool {
        let is_healthy = self.offline.is_empty() && self.faults.is_empty();
        !is_healthy
            && (self.is_offline(broker, partition)
                || self.faults.contains_key(&(broker, self.dir_of(broker, partition))))
    }

    pub(crate) fn online_dirs(&self, broker: BrokerId) -> impl Iterator<Item = Dir> {
        (1..=self.log_dirs).filter(move |dir| !self.offline.contains(&(broker, *dir)))
    }

    /// Gives a replica a directory, unless it has one.
    pub(crate) fn place(&mut self, broker: BrokerId, partition: PartitionId) {
        if self.log_dirs == 1 || self.dirs.contains_key(&(broker, partition)) {
            return;
        }
        let replicas = |dir| {
            self.dirs.iter().filter(|((id, _), other)| (*id, **other) == (broker, dir)).count()
        };
        if let Some(dir) = log_dirs::place(self.online_dirs(broker), replicas) {
            self.dirs.insert((broker, partition), dir);
        }
    }
}

#[doc(hidden)]
impl Hosts {
    /// A limit of a broker.
    #[must_use]
    pub fn limit(&self, broker: BrokerId, limit: Limit) -> Option<LimitValue> {
        let initial =
            || self.initial_limits.get(&limit).map(|&bytes| LimitValue { bytes, topic: None });
        self.storage.limits.get(&(broker, limit)).copied().unwrap_or_else(initial)
    }

    /// The most that a broker can append, if its network or its disk has a speed.
    pub(crate) fn append_limit(&self, broker: BrokerId) -> Option<Share> {
        let [network, disk] = [Limit::NetworkSpeed, Limit::DiskSpeed]
            .map(|limit| self.limit(broker, limit).map(|value| value.bytes));
        append_limit(broker, network, disk)
    }

    /// Whether a broker has any replication quota.
    #[must_use]
    pub fn is_throttled(&self, broker: BrokerId) -> bool {
        self.throttle(broker).is_some()
            || self
                .limit(broker, Limit::LeaderThrottle)
                .or(self.limit(broker, Limit::FollowerThrottle))
                .is_some()
    }

    /// The size of a replica's segments.
    #[must_use]
    pub fn log_size(&self, broker: BrokerId, partition: PartitionId) -> u64 {
        self.storage.log(broker, partition).stored
    }

    /// What the files in all log directories of a broker take.
    #[must_use]
    pub fn disk_used(&self, broker: BrokerId) -> u64 {
        (1..=self.log_dirs).map(|dir| self.dir_used(broker, dir)).sum()
    }

    /// The same for one of them.
    #[must_use]
    pub fn dir_used(&self, broker: BrokerId, dir: Dir) -> u64 {
        let deleted =
            self.storage.deleted.iter().filter(|it| it.dir == (broker, dir)).map(|it| it.bytes);
        self.logs_in(broker, dir).map(|(_, log)| log.stored).chain(deleted).sum()
    }

    /// How full a broker's fullest log directory is, if that has a size.
    #[must_use]
    pub fn percent_full(&self, broker: BrokerId) -> Option<u8> {
        let size = self.limit(broker, Limit::DiskSize)?.bytes;
        let fullest = (1..=self.log_dirs).map(|dir| self.dir_used(broker, dir)).max()?;
        Some((fullest.min(size) * 100 / size.max(1)) as u8)
    }

    /// What the run has used so far.
    #[must_use]
    pub fn usage(&self) -> Usage {
        self.storage.usage
    }

    /// Whether a partition's retention works on bytes. Compaction and limits in records work on entries.
    pub(crate) fn retains_bytes(&self, config: &ClusterConfig, partition: PartitionId) -> bool {
        let Some((topic, _)) = config.partition(partition) else { return false };
        let counted = topic.retention;
        let tiering = config.tiering_of(partition);
        counted.size.or(counted.segment).or(tiering.and_then(|it| it.local_records)).is_none()
            && !counted.policy.compacts()
    }

    /// How much a partition keeps, with the default of `retention.ms`. `__consumer_offsets` has no such limit.
    pub(crate) fn retention(config: &ClusterConfig, partition: PartitionId) -> Retention {
        let own = config.partition(partition).map(|(topic, _)| topic.retention).unwrap_or_default();
        let default = (!config.is_internal(partition)).then_some(DEFAULT_TIME);
        Retention { time: own.time.or(default), ..own }
    }

    /// `segment.ms`
    pub(crate) fn roll_time(&self, config: &ClusterConfig, partition: PartitionId) -> Millis {
        config.topic_sizes(partition).roll_time()
    }

    pub(crate) fn logs_in(
        &self,
        broker: BrokerId,
        dir: Dir,
    ) -> impl Iterator<Item = (PartitionId, &LogBytes)> {
        let logs = self.storage.logs.iter();
        logs.filter(move |((id, partition), _)| {
            *id == broker && self.dir_of(broker, *partition) == dir
        })
        .map(|(key, log)| (key.1, log))
    }
}
