//! What the application does to its producer besides writing: it starts, configures, aborts and crashes.

use highwater_protocol::ErrorCode;
use highwater_protocol::client_library::ClientLibrary;

use super::errors::RecentErrors;
use super::metadata::ClientMetadata;
use super::producer::Producer;
use crate::event::Fact;
use crate::idempotence::Idempotence;
use crate::ids::{BatchId, TransactionId};
use crate::image::MetadataImage;
use crate::transactions::TransactionPart;
use crate::turn::Turn;

impl Producer {
    pub(crate) fn new(metadata: ClientMetadata, client: Option<ClientLibrary>) -> Producer {
        Producer { metadata, client, ..Producer::default() }
    }

    /// The library whose defaults it has, if one is named.
    #[doc(hidden)]
    #[must_use]
    pub fn client(&self) -> Option<ClientLibrary> {
        self.client
    }

    /// Whether its process is running.
    #[must_use]
    pub fn is_up(&self) -> bool {
        !self.is_down
    }

    pub(crate) fn set_max_in_flight(&mut self, value: u8, turn: &mut Turn<'_>) {
        self.accumulator.max_in_flight = value.into();
        self.traffic.sources.values_mut().for_each(|it| it.pipeline.max_in_flight = value.into());
        turn.fact(Fact::MaxInFlightSet { value });
        self.drain(turn);
    }

    /// The process is killed. Its buffer is lost, but requests that have left can still be appended.
    pub(crate) fn crash(&mut self, turn: &mut Turn<'_>) {
        turn.fact(Fact::ProducerCrashed);
        self.stop_traffic();
        self.discard_buffers();
        for partition in self.traffic.buffering() {
            self.close_batch(partition, turn);
        }
        self.accumulator.queues.clear();
        for batch in self.pending.keys().copied().collect::<Vec<_>>() {
            self.abandon(batch, ErrorCode::NetworkException, turn);
        }
        self.metadata = ClientMetadata::default();
        self.errors = RecentErrors::default();
        self.blocked_writes = None;
        self.is_down = true;
    }

    /// A new process starts with this metadata.
    pub(crate) fn start(&mut self, image: &MetadataImage) {
        self.metadata = ClientMetadata::of(image);
        self.is_down = false;
    }

    /// Takes over the settings of another producer of the same application.
    pub(crate) fn configure_like(&mut self, other: &Producer) {
        (self.client, self.accumulator.max_in_flight) =
            (other.client, other.accumulator.max_in_flight);
        self.traffic.earlier = other.traffic.records + other.traffic.buffered();
        if let Some(is_on) = other.numbering.setting() {
            self.numbering.set(if is_on { Idempotence::On } else { Idempotence::Off });
        }
    }

    /// Fails the batches of a transaction that were never sent. Source: `RecordAccumulator.abortUndrainedBatches`.
    pub(crate) fn abort_unsent(&mut self, transaction: TransactionId, turn: &mut Turn<'_>) {
        let unsent = self.pending.iter().filter(|(batch, pending)| {
            pending.attempt == 0
                && turn.ledger.batch(**batch).part == TransactionPart::Of(transaction)
        });
        for batch in unsent.map(|(batch, _)| *batch).collect::<Vec<BatchId>>() {
            self.abandon(batch, ErrorCode::OperationNotAttempted, turn);
        }
    }
}
