//! Steady traffic: an application that writes records at a fixed rate. State only; `client/traffic.rs` sends.

use highwater_protocol::PartitionId;
use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;

use crate::table::SmallMap;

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
}

impl TrafficState {
    /// The traffic that has been started and not stopped.
    pub fn running(&self) -> impl Iterator<Item = Traffic> {
        self.streams.values().filter(|stream| stream.is_running).map(|stream| stream.settings)
    }

    /// How many records wait in the producer's buffer, and are not in the ledger yet.
    #[must_use]
    pub fn buffered(&self) -> u32 {
        self.streams.values().map(|stream| stream.buffered).sum()
    }

    /// The partitions that have such records.
    pub(crate) fn buffering(&self) -> Vec<PartitionId> {
        self.streams.iter().filter(|(_, stream)| stream.buffered > 0).map(|(id, _)| *id).collect()
    }
}

/// The traffic to one partition.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Stream {
    pub(crate) settings: Traffic,
    pub(crate) client: Option<ClientLibrary>,
    pub(crate) retries: Option<u32>,
    pub(crate) is_running: bool,
    pub(crate) started_at: Millis,
    /// Records written since then.
    pub(crate) written: u32,
    /// Records in the batch that is still being filled, and when it was created.
    pub(crate) buffered: u32,
    pub(crate) buffered_since: Millis,
    /// When the latest record was written.
    pub(crate) written_at: Millis,
}

impl Stream {
    pub(crate) fn new(settings: Traffic) -> Stream {
        Stream {
            settings,
            client: None,
            retries: None,
            is_running: false,
            started_at: 0,
            written: 0,
            buffered: 0,
            buffered_since: 0,
            written_at: 0,
        }
    }

    /// When the application writes its next record.
    pub(crate) fn next_at(&self) -> Millis {
        self.started_at + Millis::from(self.written) * 1_000 / Millis::from(self.settings.rate)
    }
}
