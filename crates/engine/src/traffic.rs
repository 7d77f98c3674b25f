//! Steady traffic: an application that writes records at a fixed rate. State only; `client/traffic.rs` sends.

#[doc(hidden)]
pub use highwater_protocol::backpressure::Producers;
use highwater_protocol::bandwidth::LimitedBy;
use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::lag::Millis;
use highwater_protocol::partitioner::partition_of_key;
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, PartitionId};

use crate::send_buffer::SendBuffer;
#[doc(hidden)]
pub use crate::send_buffer::Shortfall;
use crate::table::{Rare, SmallMap};

/// The highest rate, in records per second.
pub const RATE_MAX: u32 = 100;

/// What the names of its batches begin with. No scenario can give a record such a name.
pub(crate) const NAME_PREFIX: char = '#';

/// What to write, and how fast.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Traffic {
    /// Where to.
    pub partition: PartitionId,
    /// Records per second, from 1 to [`RATE_MAX`].
    pub rate: u32,
    /// What the producer waits for.
    pub acks: Acks,
}

/// How traffic to a whole topic chooses a partition for each record.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Partitioning {
    /// The partitions in turn.
    RoundRobin,
    /// By the hash of a key. The records have the keys `key-1` up to this number in turn.
    Keys(u32),
}

impl Partitioning {
    /// The most keys.
    pub const KEYS_MAX: u32 = 100;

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
    /// Who writes those bytes. `None` stands for so many producers that they keep their rate.
    pub producers: Option<Producers>,
}

/// The traffic in bytes that reaches one partition.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Load {
    pub partition: PartitionId,
    pub acks: Acks,
    /// Bytes per second.
    pub rate: u64,
    pub record_size: u64,
    /// The time between two records.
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
    /// Whether every write reaches `delivery.timeout.ms`.
    pub is_expiring: bool,
}

/// The traffic of a run.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct TrafficState {
    pub(crate) streams: SmallMap<PartitionId, Stream>,
    /// How many batches of the ledger are traffic.
    pub batches: u32,
    /// How many records those have.
    pub records: u32,
    /// Whether it ended because the run has no room for more records.
    pub is_full: bool,
    /// How many records the application wrote elsewhere before. Names continue after them.
    pub(crate) earlier: Rare<u32>,
    /// A partition has a buffer from when its producers slow down until they have caught up.
    pub(crate) buffers: Rare<SmallMap<PartitionId, SendBuffer>>,
    pub(crate) shortfall: Rare<Shortfall>,
}

impl TrafficState {
    /// The traffic that has been started and not stopped. That to a topic is listed for each partition that it reaches.
    pub fn running(&self) -> impl Iterator<Item = Traffic> {
        let running = self.streams.values().filter(|stream| stream.is_running);
        running.flat_map(|stream| {
            stream.reached().iter().map(|id| Traffic { partition: *id, ..stream.settings })
        })
    }

    /// The settings of the traffic that was started last for a partition or its topic, even if it has stopped.
    #[doc(hidden)]
    #[must_use]
    pub fn plan(&self, partition: PartitionId) -> Option<TrafficPlan> {
        let stream = self.streams.get(&partition)?;
        let partitioning = stream.spread.0.as_ref().map(|spread| spread.partitioning);
        Some(TrafficPlan {
            traffic: stream.settings,
            retries: stream.retries,
            partitioning,
            bytes: stream.bytes.0,
            producers: stream.producers.0,
        })
    }

    /// How many records wait in the producer's buffer, and are not in the ledger yet.
    #[must_use]
    pub fn buffered(&self) -> u32 {
        self.streams.values().map(|stream| stream.buffered).sum()
    }

    /// The size of those records, and of what slowed producers hold.
    #[doc(hidden)]
    #[must_use]
    pub fn buffered_bytes(&self) -> u64 {
        let held = self.buffers.0.values().map(SendBuffer::bytes);
        self.streams.values().map(|stream| stream.buffered_bytes.0).chain(held).sum()
    }

    /// A brief slowdown that is over and that the buffers have absorbed leaves no shortfall. It has only delayed some acks.
    #[doc(hidden)]
    #[must_use]
    pub fn shortfall(&self) -> Shortfall {
        const BRIEF_MS: Millis = 5_000;
        let Shortfall { time, expired, never_sent, .. } = self.shortfall.0;
        let is_absorbed =
            time <= BRIEF_MS && expired + never_sent == 0 && self.slowdowns().next().is_none();
        if is_absorbed { Shortfall::default() } else { self.shortfall.0 }
    }

    #[doc(hidden)]
    pub fn slowdowns(&self) -> impl Iterator<Item = Slowdown> {
        self.buffers.0.iter().filter_map(|(&partition, buffer)| {
            let slowest = buffer.slowest.filter(|_| buffer.is_slowed())?;
            Some(Slowdown {
                partition,
                broker: slowest.broker,
                rate: buffer.rates.sent,
                offered: buffer.rates.offered,
                limited_by: slowest.share.limited_by,
                is_leader: slowest.is_leader,
                is_expiring: buffer.expires_every_write(),
            })
        })
    }

    /// Whether every write to a partition waits in the buffer until it is too late for an ack.
    pub(crate) fn is_expiring(&self, partition: PartitionId) -> bool {
        self.buffers.0.get(&partition).is_some_and(SendBuffer::expires_every_write)
    }

    /// Whether the writes of slowed producers will go on faring as the last ones did.
    pub(crate) fn has_steady_buffers(&self) -> bool {
        self.buffers.0.values().all(SendBuffer::is_steady)
    }

    /// Counts what slowed producers fail to send in a skipped time.
    pub(crate) fn skip_buffers(&mut self, time: Millis) {
        if self.slowdowns().next().is_some() {
            self.shortfall.0.time += time;
        }
        self.buffers.0.values().for_each(|buffer| buffer.skip(time, &mut self.shortfall.0));
    }

    /// The traffic in bytes, at the rates at which the producers send it.
    #[doc(hidden)]
    pub fn loads(&self) -> impl Iterator<Item = Load> {
        let buffered = self.buffers.0.iter().map(|(&partition, buffer)| Load {
            partition,
            acks: buffer.acks,
            rate: buffer.rates.sent,
            record_size: buffer.record_size,
            interval: buffer.interval,
            producers: buffer.producers,
        });
        self.offered_loads()
            .filter(|load| !self.buffers.0.contains_key(&load.partition))
            .chain(buffered)
    }

    /// The running traffic in bytes, at the rates at which the application wants to write.
    #[doc(hidden)]
    pub fn offered_loads(&self) -> impl Iterator<Item = Load> {
        let sized = self
            .streams
            .values()
            .filter(|it| it.is_running)
            .filter_map(|it| Some((it, it.record_size()?)));
        sized.flat_map(|(stream, record_size)| {
            let rate = (record_size * u64::from(stream.settings.rate))
                .div_ceil(stream.reached().len().max(1) as u64);
            stream.reached().iter().map(move |&partition| Load {
                partition,
                acks: stream.settings.acks,
                rate,
                record_size,
                producers: stream.producers.0,
                interval: (1_000 * stream.reached().len() as Millis)
                    .div_ceil(stream.settings.rate.max(1).into()),
            })
        })
    }

    /// The partitions that have buffered records.
    pub(crate) fn buffering(&self) -> Vec<PartitionId> {
        self.streams.iter().filter(|(_, stream)| stream.buffered > 0).map(|(id, _)| *id).collect()
    }
}

/// What the stream of a topic's first partition knows when it writes to the whole topic.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Spread {
    pub(crate) partitioning: Partitioning,
    /// How many partitions the producer knows.
    pub(crate) known: u32,
    /// Those that get records.
    pub(crate) reached: Vec<PartitionId>,
}

impl Spread {
    pub(crate) fn new(partitioning: Partitioning, first: PartitionId, known: u32) -> Spread {
        if known == 0 {
            // Records wait in the first partition's buffer until the producer knows the topic.
            return Spread { partitioning, known, reached: [first].into_iter().collect() };
        }
        let period = if let Partitioning::Keys(count) = partitioning { count } else { known };
        let is_reached =
            |number: &u32| (0..period).any(|index| partitioning.partition(index, known) == *number);
        let reached = (0..known).filter(is_reached).map(|it| PartitionId(first.0 + it as u16));
        Spread { partitioning, known, reached: reached.collect() }
    }
}

/// The traffic to one partition, and that partition's buffer.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Stream {
    pub(crate) settings: Traffic,
    pub(crate) client: Option<ClientLibrary>,
    pub(crate) retries: Option<u32>,
    pub(crate) spread: Rare<Option<Spread>>,
    pub(crate) is_running: bool,
    pub(crate) started_at: Millis,
    /// Records written since then.
    pub(crate) written: u32,
    /// Records in the batch that is still being filled, and when it was created.
    pub(crate) buffered: u32,
    pub(crate) buffered_since: Millis,
    /// When the latest record was written.
    pub(crate) written_at: Millis,
    /// The bytes per second, if its records have sizes.
    pub(crate) bytes: Rare<Option<u64>>,
    pub(crate) buffered_bytes: Rare<u64>,
    pub(crate) producers: Rare<Option<Producers>>,
}

impl Stream {
    pub(crate) fn new(settings: Traffic) -> Stream {
        Stream {
            settings,
            client: None,
            retries: None,
            spread: Rare(None),
            is_running: false,
            started_at: 0,
            written: 0,
            buffered: 0,
            buffered_since: 0,
            written_at: 0,
            bytes: Rare(None),
            buffered_bytes: Rare(0),
            producers: Rare(None),
        }
    }

    fn reached(&self) -> &[PartitionId] {
        self.spread
            .0
            .as_ref()
            .map_or(std::slice::from_ref(&self.settings.partition), |it| &it.reached)
    }

    pub(crate) fn record_size(&self) -> Option<u64> {
        self.bytes.0.map(|it| it.div_ceil(self.settings.rate.into()))
    }

    /// When the application writes its next record.
    pub(crate) fn next_at(&self) -> Millis {
        self.started_at + Millis::from(self.written) * 1_000 / Millis::from(self.settings.rate)
    }
}
