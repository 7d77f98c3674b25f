//! Sizes and speeds: what a cluster is given, and what its disks hold. State only; `cluster/transfers.rs` moves the bytes.

use std::collections::BTreeMap;
use std::ops::Range;
use std::rc::Rc;

use highwater_protocol::backpressure::{SlowestReplica, Workload};
use highwater_protocol::bandwidth::{Flow, LimitedBy, Resources, Share};
use highwater_protocol::lag::Millis;
use highwater_protocol::log_dirs::Dir;
use highwater_protocol::segments::TopicSizes;
use highwater_protocol::{BrokerId, PartitionId, RecordId};

use crate::clock::RunTime;
use crate::config::ClusterConfig;
use crate::reads::{Read, ReadDemand};
use crate::table::SmallMap;
use crate::wait_log::Subscriber;

/// The highest write rate and the highest speed, in bytes per second. It is that of a 400 Gbit/s link.
pub const WRITE_RATE_MAX: u64 = 50_000_000_000;

/// Which time a run skips.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum FastForward {
    /// Any time in which every component is steady.
    #[default]
    Full,
    /// No retention check, and no time with a mirror, a stopped group or without sizes. Stored links count their steps so.
    Basic,
    Off,
}

/// A limit of a broker, in bytes or in bytes per second.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Limit {
    /// In each direction.
    NetworkSpeed,
    /// For reads and writes together.
    DiskSpeed,
    /// Of each log directory.
    DiskSize,
    /// `leader.replication.throttled.rate`
    LeaderThrottle,
    /// `follower.replication.throttled.rate`
    FollowerThrottle,
}

impl Limit {
    pub const ALL: [Limit; 5] = [
        Limit::NetworkSpeed,
        Limit::DiskSpeed,
        Limit::DiskSize,
        Limit::LeaderThrottle,
        Limit::FollowerThrottle,
    ];

    /// Its statement in a scenario.
    #[must_use]
    pub const fn name(self) -> &'static str {
        match self {
            Limit::NetworkSpeed => "network-speed",
            Limit::DiskSpeed => "disk-speed",
            Limit::DiskSize => "disk-size",
            Limit::LeaderThrottle => "leader-throttle",
            Limit::FollowerThrottle => "throttle",
        }
    }

    #[must_use]
    pub fn is_throttle(self) -> bool {
        matches!(self, Limit::LeaderThrottle | Limit::FollowerThrottle)
    }
}

/// The value of a limit.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct LimitValue {
    pub bytes: u64,
    /// The only topic whose replicas a throttle lists.
    pub topic: Option<PartitionId>,
}

/// The sizes and speeds that a cluster starts with.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Capacity {
    /// Of every broker.
    pub limits: SmallMap<Limit, u64>,
    pub topics: BTreeMap<Rc<str>, TopicSizes>,
    /// The size of each preload that has one.
    pub preloads: SmallMap<Rc<str>, u64>,
    /// The time before the run over which a preload was written, where that is given.
    pub preload_periods: SmallMap<Rc<str>, Millis>,
    /// Whether the network delay was chosen, although it has its default. The default only makes messages visible, and is far
    /// longer than that of a data center, so it does not limit copies.
    pub is_delay_chosen: bool,
    pub fast_forward: FastForward,
    /// Whether the consumers that run at the start have had the time to read the preloads, as in a user's running cluster.
    pub has_read_preloads: bool,
    /// Whether traffic in records has sizes too, so that limits apply to it and its time can be skipped.
    pub sizes_all_traffic: bool,
    /// Whether traffic in records has no sizes at any rate, so that a test can compare a load with its single records.
    pub simulates_each_record: bool,
    /// Whether the script is too long or its cluster too large for the budget of a run. The run then skips more time, and
    /// takes fewer steps between skips.
    pub is_long_run: bool,
    /// Whether the script cuts a broker's power, so that it matters when logs are written back.
    pub has_power_cut: bool,
}

impl ClusterConfig {
    /// Whether this is a long run. Links that count steps were made without its savings.
    #[doc(hidden)]
    #[must_use]
    pub fn saves_steps(&self) -> bool {
        self.capacity.is_long_run && !self.counts_steps
    }

    pub(crate) fn topic_sizes(&self, partition: PartitionId) -> TopicSizes {
        self.partition(partition)
            .and_then(|(topic, _)| self.capacity.topics.get(&topic.name))
            .copied()
            .unwrap_or_default()
    }
}

/// A follower that is behind its leader, or is falling behind.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct CatchUp {
    pub partition: PartitionId,
    pub follower: BrokerId,
    pub is_in_sync: bool,
    /// What it lacks of the leader's log.
    pub backlog: u64,
    /// The size of the leader's log.
    pub size: u64,
    pub rate: u64,
    pub write_rate: u64,
    pub limited_by: LimitedBy,
    /// `None` if it never catches up at these rates.
    pub time_left: Option<Millis>,
}

impl CatchUp {
    /// How much of the leader's log it has. It is below 100.
    #[must_use]
    pub fn percent(&self) -> u8 {
        (u128::from(self.size.saturating_sub(self.backlog)) * 100 / u128::from(self.size.max(1)))
            .min(99) as u8
    }
}

/// What a run has used, in bytes.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Usage {
    /// What followers have fetched.
    pub replicated: u64,
    /// The part of it that crossed racks.
    pub between_racks: u64,
    /// The most that a log directory has held.
    pub peak_disk: u64,
}

/// The bytes of one replica.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct LogBytes {
    /// The size of its segments. They can begin inside its first entry.
    pub(crate) stored: u64,
    /// What it has fetched beyond its last entry. It is negative while that entry's period of traffic is still arriving.
    pub(crate) received: i64,
    /// The record that those bytes begin.
    pub(crate) next: Option<RecordId>,
    /// What was appended between the last checkpoint of the recovery point and the end of the process.
    pub(crate) since_checkpoint: u64,
}

impl LogBytes {
    pub(crate) fn receive(&mut self, bytes: i64) {
        self.received += bytes;
        self.stored = self.stored.saturating_add_signed(bytes);
    }
}

/// A follower that fetches a partition.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Transfer {
    pub(crate) partition: PartitionId,
    pub(crate) flow: Flow,
    pub(crate) share: Share,
    pub(crate) crosses_racks: bool,
}

/// The steady writes of a client that is simulated outside the cluster.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Inflow {
    pub(crate) partition: PartitionId,
    pub(crate) leader: BrokerId,
    pub(crate) rate: u64,
    pub(crate) record_size: u64,
}

/// Segments that were deleted, and whose files are still there.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub(crate) struct DeletedFiles {
    pub(crate) dir: (BrokerId, Dir),
    pub(crate) bytes: u64,
    pub(crate) until: RunTime,
}

#[derive(PartialEq, Eq, Hash, Debug)]
pub(crate) struct WriteLimits {
    pub(crate) workload: Workload,
    pub(crate) slowest: SmallMap<PartitionId, SlowestReplica>,
}

/// The bytes of a cluster, and the rates at which they move.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Storage {
    /// The limits that were set or removed during the run.
    pub(crate) limits: SmallMap<(BrokerId, Limit), Option<LimitValue>>,
    pub(crate) logs: SmallMap<(BrokerId, PartitionId), LogBytes>,
    pub(crate) deleted: Vec<DeletedFiles>,
    /// When in the run each log recovery begins and ends. One that is interrupted stays listed.
    pub(crate) recoveries: SmallMap<BrokerId, Range<RunTime>>,
    /// Ordered by follower and partition.
    pub(crate) transfers: Vec<Transfer>,
    /// What producers and consumers leave to the followers.
    pub(crate) resources: Resources,
    pub(crate) reads: SmallMap<(Subscriber, PartitionId), Read>,
    /// The reads that are under way.
    pub(crate) read_demands: Vec<ReadDemand>,
    /// The rate at which each leader appends.
    pub(crate) appends: SmallMap<(BrokerId, PartitionId), u64>,
    /// The sizes of records that can still be in flight after traffic has changed, stopped or been divided, and the time of that.
    pub(crate) former_record_sizes: (Millis, SmallMap<PartitionId, u64>),
    /// The leaders that would append traffic, even if the producer has yet to learn of them, and since when.
    pub(crate) admitting_leaders: SmallMap<PartitionId, (BrokerId, Millis)>,
    /// The size of the records of each partition's traffic.
    pub(crate) record_sizes: SmallMap<PartitionId, u64>,
    /// What MirrorMaker writes to each partition.
    pub(crate) inflows: Vec<Inflow>,
    /// Whether records are, or are about to be, old enough for the default of `retention.ms`.
    pub(crate) has_old_records: bool,
    /// What is left of the first burst of each leader's quota, and when it ends.
    pub(crate) bursts: SmallMap<BrokerId, (u64, Millis)>,
    pub(crate) usage: Usage,
    /// Up to when bytes have been moved.
    pub(crate) updated_at: Millis,
    /// When something last happened that is not part of steady traffic.
    pub(crate) changed_at: Millis,
    /// The last workload of producers that can slow down, and the limits that follow from it.
    pub(crate) write_limits: Option<Rc<WriteLimits>>,
    /// Whether traffic with `acks=all` that does not name its producers has left a member of the ISR behind.
    pub(crate) assumes_many_producers: bool,
    /// Whether such traffic, with any `acks`, has buffered more than one producer can.
    pub(crate) assumes_large_buffers: bool,
    /// Whether the producer has discarded its metadata after the assumed time.
    pub(crate) assumes_rebootstrap: bool,
    /// Whether a consumer that waited at an isolated broker has asked another one for metadata.
    pub(crate) assumes_fresh_metadata: bool,
}

impl Storage {
    /// What a leader has left of its limit for a producer's backlog, while it keeps up as a follower.
    pub(crate) fn rate_for_backlog(&self, leader: BrokerId, limit: u64) -> u64 {
        let fetches = self
            .transfers
            .iter()
            .filter(|copy| copy.flow.follower == leader && copy.flow.is_in_sync);
        let fetched: u64 = fetches.map(|copy| copy.share.rate.min(copy.flow.write_rate)).sum();
        let own = self.appends.iter().filter(|((broker, _), _)| *broker == leader);
        // Appends that need all of the rest would never work off a backlog.
        let steady: u64 = own.map(|(_, rate)| rate).sum();
        limit.saturating_sub(fetched).max(steady * 5 / 4).clamp(1, limit.max(1))
    }

    pub(crate) fn admitting_leader(&self, partition: PartitionId) -> Option<BrokerId> {
        self.admitting_leaders.get(&partition).map(|(leader, _)| *leader)
    }

    pub(crate) fn log(&self, broker: BrokerId, partition: PartitionId) -> LogBytes {
        self.logs.get(&(broker, partition)).copied().unwrap_or_default()
    }

    pub(crate) fn log_mut(&mut self, broker: BrokerId, partition: PartitionId) -> &mut LogBytes {
        self.logs.get_or_insert_with((broker, partition), LogBytes::default)
    }

    pub(crate) fn transfer(&self, follower: BrokerId, partition: PartitionId) -> Option<&Transfer> {
        let key = |it: &Transfer| (it.flow.follower, it.partition);
        self.transfers
            .binary_search_by_key(&(follower, partition), key)
            .ok()
            .map(|at| &self.transfers[at])
    }

    /// The most that a member of the ISR has yet to receive of the records in its log.
    pub(crate) fn arriving(&self, partition: PartitionId) -> u64 {
        let members = self
            .transfers
            .iter()
            .filter(|transfer| transfer.partition == partition && transfer.flow.is_in_sync);
        members
            .map(|transfer| self.log(transfer.flow.follower, partition).received)
            .fold(0, Ord::min)
            .unsigned_abs()
    }

    /// The rate at which a replica grows.
    pub(crate) fn growth(&self, broker: BrokerId, partition: PartitionId) -> u64 {
        self.appends
            .get(&(broker, partition))
            .copied()
            .or_else(|| Some(self.transfer(broker, partition)?.share.rate))
            .unwrap_or(0)
    }

    /// Traffic changes or stops while its last records can be in flight.
    pub(crate) fn keep_record_sizes(&mut self, now: Millis) {
        self.former_record_sizes = (now, self.record_sizes.clone());
    }

    /// How many bytes a member of the ISR may get before they have been transferred. A record of the traffic stands for many
    /// small writes, none of which waits for the transfer of the whole.
    pub(crate) fn tolerance(&self, partition: PartitionId) -> u64 {
        let (changed_at, former) = &self.former_record_sizes;
        let former = former.get(&partition).filter(|_| self.updated_at < changed_at + 1_000);
        self.record_sizes.get(&partition).max(former).map_or(0, |size| size * 3 / 2)
    }
}

/// How much was written, lost or rejected.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Amount {
    Records(u64),
    Bytes(u64),
}

impl Amount {
    /// The bytes, unless these records have no size.
    #[must_use]
    pub fn of(records: u64, bytes: u64) -> Amount {
        if bytes > 0 { Amount::Bytes(bytes) } else { Amount::Records(records) }
    }

    /// The same, but bytes count as records of a size, if that is given.
    #[must_use]
    pub fn in_unit(records: u64, bytes: u64, record_size: Option<u64>) -> Amount {
        match record_size.filter(|_| bytes > 0) {
            Some(size) => Amount::Records(((bytes + size / 2) / size).max(1)),
            None => Amount::of(records, bytes),
        }
    }
}
