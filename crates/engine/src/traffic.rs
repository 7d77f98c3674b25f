//! Steady traffic: an application that writes records at a fixed rate. State only; `client/traffic.rs` sends.

mod blocking;
mod source;

#[doc(hidden)]
use std::cmp::Reverse;

pub use highwater_protocol::backpressure::Producers;
use highwater_protocol::bandwidth::LimitedBy;
use highwater_protocol::batching::Pipeline;
use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::lag::Millis;
use highwater_protocol::partitioner::partition_of_key;
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, PartitionId};

use crate::ids::BatchId;
use crate::send_buffer::SendBuffer;
#[doc(hidden)]
pub use crate::shortfall::{Block, BlockCause, Shortfall};
use crate::table::{SmallMap, SmallSet};
#[doc(hidden)]
pub use blocking::BufferUse;
pub(crate) use source::{Conditions, Congestion, Part, PartitionQueue, Source, Write};

/// The highest rate at which a run can simulate each record, in records per second.
pub const RATE_MAX: u32 = 2_000;
/// The highest rate, in records per second.
#[doc(hidden)]
pub const RECORD_RATE_MAX: u32 = 1_000_000;
/// The size of a record, unless the traffic states one.
#[doc(hidden)]
pub const RECORD_SIZE: u32 = 1_000;
/// The largest record. Above 1 MiB, `max.request.size` and `message.max.bytes` are assumed to have been raised.
#[doc(hidden)]
pub const RECORD_SIZE_MAX: u32 = 16 << 20;

/// More keys are assumed to give all partitions equal shares.
const HASHED_KEYS_MAX: u32 = 10_000;

/// What the names of its batches begin with. No scenario can give a record such a name.
pub(crate) const NAME_PREFIX: char = '#';

/// What to write, and how fast.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Traffic {
    /// Where to.
    pub partition: PartitionId,
    /// Records per second, from 1 to a million.
    pub rate: u32,
    /// What the producer waits for.
    pub acks: Acks,
}

/// How traffic to a whole topic chooses a partition for each record.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Partitioning {
    /// The records have no keys. They use the partitions in turn, as far as those take writes.
    RoundRobin,
    /// By the hash of a key. The records have the keys `key-1` up to this number in turn.
    Keys(u32),
}

impl Partitioning {
    /// The most keys.
    pub const KEYS_MAX: u32 = 1_000_000_000;

    /// The key of the record with this index.
    #[must_use]
    pub fn key(self, index: u32) -> Option<String> {
        match self {
            Partitioning::RoundRobin => None,
            Partitioning::Keys(count) => Some(format!("key-{}", index.checked_rem(count)? + 1)),
        }
    }

    /// The number of that record's partition, of so many.
    #[must_use]
    pub fn partition(self, index: u32, partitions: u32) -> u32 {
        let keyed = self.key(index).and_then(|key| partition_of_key(key.as_bytes(), partitions));
        keyed.or(index.checked_rem(partitions)).unwrap_or(0)
    }
}

/// All settings of a `traffic` statement.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct TrafficPlan {
    /// With a partitioning, its partition is the topic's first, and its rate is that of the whole topic.
    pub traffic: Traffic,
    /// The limit on the retries of each batch, in place of the client's default.
    pub retries: Option<u32>,
    /// `None` for traffic to one partition.
    pub partitioning: Option<Partitioning>,
    /// The bytes per second, in place of the rate in records.
    pub bytes: Option<u64>,
    /// The size of each record, if it is stated.
    pub record_size: Option<u32>,
    /// Who writes the records. Without them a release assumes a few, and a generation [`Producers::UNLIMITED`].
    pub producers: Option<Producers>,
}

impl TrafficPlan {
    /// The bytes of each record. Traffic has at least one record a second.
    #[must_use]
    pub fn record_bytes(&self) -> u64 {
        let default = self.bytes.unwrap_or(u64::MAX).min(RECORD_SIZE.into());
        self.record_size.map_or(default, u64::from)
    }

    /// How many keys each of so many partitions gets. Without keys, each partition that is used gets 1.
    pub(crate) fn keys_by_partition(&self, partitions: u32) -> Vec<u32> {
        let mut keys = vec![0; partitions.max(1) as usize];
        match self.partitioning {
            Some(by_key @ Partitioning::Keys(count @ ..=HASHED_KEYS_MAX)) => {
                (0..count)
                    .for_each(|index| keys[by_key.partition(index, partitions) as usize] += 1);
            }
            Some(_) => keys.fill(1),
            None => keys[0] = 1,
        }
        keys
    }

    /// The bytes per second.
    #[must_use]
    pub fn byte_rate(&self) -> u64 {
        self.bytes.unwrap_or_else(|| u64::from(self.traffic.rate) * self.record_bytes())
    }

    /// Whether the traffic needs sizes in any run. Otherwise a short run simulates each of its records.
    #[must_use]
    pub fn needs_sizes(&self) -> bool {
        self.bytes.is_some() || self.producers.is_some() || self.traffic.rate > RATE_MAX
    }
}

/// The traffic with sizes that reaches one partition.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Load {
    pub partition: PartitionId,
    pub acks: Acks,
    /// Bytes per second.
    pub rate: u64,
    /// The bytes per second that the application gets into the buffer, on average.
    pub(crate) accepted: u64,
    /// The size of a simulated record.
    pub record_size: u64,
    /// The time between two simulated records.
    pub(crate) interval: Millis,
    pub producers: Option<Producers>,
}

impl Load {
    /// Its producers, if they wait for a slow follower.
    pub(crate) fn waiting_producers(&self) -> Option<Producers> {
        self.producers.filter(|_| self.acks == Acks::All)
    }
}

/// A member of the ISR that holds the producers of a partition below their rate.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Slowdown {
    pub partition: PartitionId,
    pub broker: BrokerId,
    /// The bytes per second that the leader appends.
    pub rate: u64,
    pub offered: u64,
    pub limited_by: LimitedBy,
    /// Whether the broker is the leader, and can't append any faster.
    pub is_leader: bool,
    /// Whether no broker is slow, and the producers' batches are too few or too small for the usual round trips.
    pub is_of_producers: bool,
    /// Whether every write reaches `delivery.timeout.ms`.
    pub is_expiring: bool,
}

/// The traffic of a run.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct TrafficState {
    /// Each `traffic` statement is an application of its own, and is found by its first partition.
    pub(crate) sources: SmallMap<PartitionId, Source>,
    pub(crate) open_batches: SmallMap<PartitionId, OpenBatch>,
    /// How many batches of the ledger are traffic.
    pub batches: u32,
    /// How many records those have.
    pub records: u32,
    /// Whether it ended because the run has no room for more records.
    pub is_full: bool,
    /// How many records the application wrote elsewhere before. Names continue after them.
    pub(crate) earlier: u32,
    /// A partition has a buffer from when its producers slow down until they have caught up.
    pub(crate) buffers: SmallMap<PartitionId, SendBuffer>,
    pub(crate) shortfall: Shortfall,
    /// The bytes without keys that went to partitions that took no writes, and what equal shares would have been.
    pub(crate) stalled_shares: (u64, u64),
    /// Until when the network or the disk of each leader is busy with the batches that it was sent.
    pub(crate) busy_until: SmallMap<BrokerId, Millis>,
    /// The last of those batches in each partition.
    pub(crate) last_reserved: SmallMap<PartitionId, (BrokerId, BatchId)>,
    /// The partitions whose next batch waits for its leader.
    pub(crate) awaiting_leader: SmallSet<PartitionId>,
}

impl TrafficState {
    /// The traffic that has been started and not stopped. That to a topic is listed for each partition that it reaches.
    pub fn running(&self) -> impl Iterator<Item = Traffic> {
        self.running_sources().flat_map(|source| {
            source.partitions().map(|partition| Traffic { partition, ..source.plan.traffic })
        })
    }

    /// The settings of the traffic that was started last for a partition or its topic, even if it has stopped.
    #[doc(hidden)]
    #[must_use]
    pub fn plan(&self, partition: PartitionId) -> Option<TrafficPlan> {
        Some(self.sources.get(&partition)?.plan)
    }

    /// The settings of all traffic that was started, even if it has stopped.
    #[doc(hidden)]
    pub fn plans(&self) -> impl Iterator<Item = TrafficPlan> {
        self.sources.values().map(|source| source.plan)
    }

    /// The producers of the traffic that names none.
    #[doc(hidden)]
    pub fn assumed_producers(&self) -> impl Iterator<Item = Producers> {
        let unnamed = self.sources.values().filter(|source| source.plan.producers.is_none());
        unnamed.filter_map(Source::producers)
    }

    /// The most that a record waits in its producer and behind other requests while no broker is slow.
    #[doc(hidden)]
    #[must_use]
    pub fn usual_wait(&self) -> Millis {
        self.sources.values().map(|source| source.usual_wait).fold(0, Ord::max)
    }

    /// The bytes that are due, and that the applications have yet to read from sources that wait.
    #[doc(hidden)]
    #[must_use]
    pub fn bytes_in_sources(&self) -> u64 {
        self.sources.values().filter(|it| it.waits).map(|source| source.blocking.backlog).sum()
    }

    /// Whether the producer has sent most records without keys elsewhere while a partition took no writes.
    #[doc(hidden)]
    #[must_use]
    pub fn has_avoided_partition(&self) -> bool {
        let (actual, equal) = self.stalled_shares;
        2 * actual < equal
    }

    /// Whether some running traffic is simulated record by record.
    #[doc(hidden)]
    #[must_use]
    pub fn has_single_records(&self) -> bool {
        self.running_sources().any(|source| !source.has_sizes)
    }

    pub(crate) fn running_sources(&self) -> impl Iterator<Item = &Source> {
        self.sources.values().filter(|source| source.is_running)
    }

    /// How many records wait in the producer's buffer, and are not in the ledger yet.
    #[must_use]
    pub fn buffered(&self) -> u32 {
        self.open_batches.values().map(|batch| batch.count).sum()
    }

    /// The size of those records, and of what slowed producers hold.
    #[doc(hidden)]
    #[must_use]
    pub fn buffered_bytes(&self) -> u64 {
        let held = self.buffers.values().map(SendBuffer::bytes);
        self.open_batches.values().map(|batch| batch.bytes).chain(held).sum()
    }

    /// A brief slowdown that is over and that the buffers have absorbed leaves no shortfall. It has only delayed some acks.
    #[doc(hidden)]
    #[must_use]
    pub fn shortfall(&self) -> Shortfall {
        const BRIEF_MS: Millis = 5_000;
        let Shortfall { time, expired, never_sent, timed_out, source_wait, .. } = self.shortfall;
        let is_absorbed = time <= BRIEF_MS
            && expired + never_sent + timed_out + source_wait == 0
            && self.slowdowns().next().is_none();
        if is_absorbed { Shortfall::default() } else { self.shortfall }
    }

    #[doc(hidden)]
    pub fn slowdowns(&self) -> impl Iterator<Item = Slowdown> {
        self.buffers.iter().filter_map(|(&partition, buffer)| {
            let slowest = buffer.slowest.filter(|_| buffer.is_slowed())?;
            Some(Slowdown {
                partition,
                broker: slowest.broker,
                rate: buffer.rates.sent,
                offered: buffer.rates.offered,
                limited_by: slowest.share.limited_by,
                is_leader: buffer.saturates_leader,
                is_of_producers: buffer.is_limited_by_producers,
                is_expiring: buffer.expires_every_write(),
            })
        })
    }

    /// The first partition whose producers are furthest below their rate.
    #[doc(hidden)]
    #[must_use]
    pub fn worst_slowdown(&self) -> Option<Slowdown> {
        self.slowdowns().min_by_key(|slowdown| Reverse(slowdown.offered - slowdown.rate))
    }

    /// Whether every write to a partition waits in the buffer until it is too late for an ack.
    pub(crate) fn is_expiring(&self, partition: PartitionId) -> bool {
        self.buffers.get(&partition).is_some_and(SendBuffer::expires_every_write)
    }

    /// The bytes per second that the applications want to write, and by how many of them slow replicas hold them back.
    pub(crate) fn offered_and_missing_rate(&self) -> (u64, u64) {
        let limit = |partition| {
            let buffer = self.buffers.get(&partition).filter(|buffer| buffer.is_slowed())?;
            Some(buffer.rates.sent)
        };
        let (mut offered, mut missing) = (0, 0);
        for source in self.running_sources().filter(|source| source.has_sizes) {
            offered += source.steady_rate();
            if source.partitions().any(|partition| limit(partition).is_some()) {
                // What an outage keeps out of the buffer is no part of the slowdown.
                let has_outage = source.stalled().next().is_some();
                let sent = |load: Load| {
                    let written = if has_outage { load.rate } else { load.accepted };
                    written.min(limit(load.partition).unwrap_or(u64::MAX))
                };
                missing += source.steady_rate().saturating_sub(source.loads().map(sent).sum());
            }
        }
        (offered, missing)
    }

    /// The traffic with sizes, at the rates at which the producers send it.
    #[doc(hidden)]
    pub fn loads(&self) -> impl Iterator<Item = Load> {
        let buffered = self.buffers.iter().map(|(&partition, buffer)| Load {
            partition,
            acks: buffer.acks,
            rate: buffer.send_rate(),
            accepted: buffer.inflow,
            record_size: buffer.record_size,
            interval: buffer.interval,
            producers: buffer.producers,
        });
        self.offered_loads()
            .filter(|load| !self.buffers.contains_key(&load.partition))
            .map(|load| Load { rate: load.accepted, ..load })
            .chain(buffered)
    }

    /// The running traffic with sizes, at the rates at which the application wants to write.
    #[doc(hidden)]
    pub fn offered_loads(&self) -> impl Iterator<Item = Load> {
        self.running_sources().filter(|source| source.has_sizes).flat_map(Source::loads)
    }

    /// The partitions that have buffered records.
    pub(crate) fn buffering(&self) -> Vec<PartitionId> {
        self.open_batches.iter().filter(|(_, batch)| batch.count > 0).map(|(id, _)| *id).collect()
    }
}

/// The batch of a partition that is still being filled, and the settings of its traffic.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct OpenBatch {
    pub(crate) acks: Acks,
    pub(crate) client: Option<ClientLibrary>,
    pub(crate) retries: Option<u32>,
    pub(crate) pipeline: Pipeline,
    /// With sizes, how much longer than the simulated record Kafka's records wait for their acks.
    pub(crate) wait: Millis,
    pub(crate) count: u32,
    /// The size of its records; 0 if they have no sizes.
    pub(crate) bytes: u64,
    /// When the first record and the latest one were written.
    pub(crate) written: (Millis, Millis),
}

impl OpenBatch {
    /// When the batch has waited for `linger.ms`. A record with a size stands for batches that have done so already.
    pub(crate) fn ready_at(&self) -> Millis {
        self.written.0 + if self.bytes == 0 { self.pipeline.linger } else { 0 }
    }
}
