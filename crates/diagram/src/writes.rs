//! The records in the producer's lane.

use std::rc::Rc;

use highwater_engine::capacity::Amount;
use highwater_engine::traffic::{BlockCause, BufferUse};
use highwater_protocol::produce::Acks;

use crate::model::{BatchState, Scene};

/// What the producer knows about a record.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum WriteState {
    /// The record is in the producer's buffer, and has no batch yet.
    Buffered,
    /// The record has had no response.
    Waiting,
    /// An attempt did not reach a leader or got no response, and the producer tries again.
    Retrying,
    /// A broker has answered with an error, and the producer tries again.
    Rejected,
    Acked,
    /// The record was sent with `acks=0`.
    Sent,
    /// The producer has given up, and nothing was appended.
    Failed,
    /// The producer has given up, and the record may be in the log.
    Unknown,
}

impl BatchState {
    pub(crate) fn error(self) -> Option<&'static str> {
        match self {
            BatchState::Refused(name) | BatchState::Unknown(name) => Some(name),
            BatchState::Pending | BatchState::Acked | BatchState::Lost => None,
        }
    }
}

impl WriteState {
    /// Whether the producer still has the record.
    pub(crate) fn is_held(self) -> bool {
        matches!(self, Self::Buffered | Self::Waiting | Self::Retrying | Self::Rejected)
    }

    pub(crate) fn has_failed(self) -> bool {
        matches!(self, Self::Failed | Self::Unknown)
    }

    pub(crate) fn of_batch(state: BatchState, acks: Acks) -> WriteState {
        match state {
            BatchState::Pending => Self::Waiting,
            BatchState::Acked | BatchState::Lost if acks == Acks::None => Self::Sent,
            BatchState::Acked | BatchState::Lost => Self::Acked,
            BatchState::Refused(_) => Self::Failed,
            BatchState::Unknown(_) => Self::Unknown,
        }
    }
}

/// A record that the application has given to the producer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct WriteView {
    /// The record's id, which is also its place in the order of writing.
    pub id: u32,
    pub name: Rc<str>,
    pub partition: u16,
    /// Where a leader last appended the record.
    pub offset: Option<u32>,
    pub state: WriteState,
    /// Whether the record was appended again after a retry.
    pub is_resent: bool,
    /// Whether the record is lost, which the producer never learns.
    pub is_lost: bool,
    /// Whether its batch was committed, or has several records, of which the high watermark can have passed some.
    pub may_have_been_read: bool,
    pub acks: Acks,
    /// The name of the error with which the producer has given up.
    pub error: Option<&'static str>,
}

/// The producer's records that a picture can need.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Writes {
    /// In the order of writing.
    pub records: Vec<WriteView>,
    /// How many records the producer holds, listed or not.
    pub held: u32,
    /// Their size; 0 in a run without sizes.
    pub held_bytes: u64,
    /// Whether a slow member of the ISR keeps writes in the buffers, while older ones are acknowledged.
    pub is_slowed: bool,
    /// The producers' buffer, while writes wait in it.
    pub buffer: Option<BufferUse>,
    /// The size of a record, if the traffic is given in such records.
    pub record_size: Option<u64>,
}

impl Writes {
    /// What the producer holds, in the unit of its traffic.
    pub(crate) fn held_amount(&self) -> Amount {
        Amount::in_unit(self.held.into(), self.held_bytes, self.record_size)
    }

    /// How full `buffer.memory` is, if the producers use a percent of it.
    pub(crate) fn buffer_percent(&self) -> Option<u8> {
        let buffer = self.buffer?;
        // Simulated writes expire several seconds at a time, where Kafka's buffer stays full.
        match buffer.blocked_by {
            Some(BlockCause::Outage | BlockCause::SlowReplica) => return Some(100),
            Some(BlockCause::Ack) => return None,
            Some(BlockCause::NoMetadata) | None => {}
        }
        let percent = buffer.bytes.saturating_mul(100).div_ceil(buffer.memory?).min(100);
        (buffer.bytes >= buffer.memory? / 100).then_some(percent as u8)
    }

    /// The last batches of a scene that comes without a snapshot.
    pub(crate) fn of_scene(scene: &Scene) -> Writes {
        let batches = &scene.producer.batches;
        let records = (0..).zip(batches.iter().rev()).map(|(id, batch)| {
            let place = scene.brokers.iter().flat_map(|broker| &broker.lanes).find_map(|lane| {
                let cell = lane.cells.iter().find(|cell| cell.name == batch.name)?;
                Some((lane.partition, cell.offset))
            });
            WriteView {
                id,
                name: Rc::clone(&batch.name),
                partition: place.map_or(0, |(partition, _)| partition),
                offset: place.map(|(_, offset)| offset),
                state: WriteState::of_batch(batch.state, batch.acks),
                is_resent: false,
                is_lost: batch.state == BatchState::Lost,
                may_have_been_read: true,
                acks: batch.acks,
                error: batch.state.error(),
            }
        });
        let pending = batches.iter().filter(|batch| batch.state == BatchState::Pending);
        Writes {
            records: records.collect(),
            held: pending.map(|batch| batch.count).sum(),
            held_bytes: 0,
            is_slowed: false,
            buffer: None,
            record_size: None,
        }
    }
}
