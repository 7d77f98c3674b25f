//! The timeouts and backoff of a producer instance: its library's defaults, unless they are set.

use highwater_protocol::client_library::{ClientLibrary, ProducerDefaults};
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::client_backoff;

use super::accumulator::ProducerInstance;
use crate::cluster::Cluster;
use crate::config::ClusterConfig;
use crate::ids::BatchId;
use crate::turn::Turn;

impl ProducerInstance {
    pub(super) fn request_timeout(&self, config: &ClusterConfig) -> Millis {
        config.request_timeout(self.client)
    }

    /// `None` if only the number of retries is limited.
    pub(super) fn delivery_timeout(&self, turn: &Turn<'_>) -> Option<Millis> {
        turn.config.delivery_timeout(self.client)
    }

    pub(super) fn backoff(&self, failures: u32, turn: &Turn<'_>) -> Millis {
        let is_release = turn.kafka().release().is_some();
        let library = self.client.filter(|client| !(is_release && *client == ClientLibrary::Java));
        let Some(defaults) = library.map(|client| client.defaults()) else {
            return client_backoff(turn.config.timings.retry_backoff, failures, turn.kafka());
        };
        let backoff = turn.config.producer_timeouts.backoff.unwrap_or(defaults.backoff);
        ProducerDefaults { backoff, ..defaults }.backoff_after(failures)
    }

    /// Whether a failure to reach the leader uses up a retry.
    pub(super) fn counts_failed_connections(&self) -> bool {
        self.client.is_some_and(|client| client.defaults().retries.is_some())
    }
}

impl Cluster {
    /// The delivery timeout of a batch that the producer holds.
    pub(crate) fn delivery_timeout_of(&self, batch: BatchId) -> Option<Millis> {
        let mut queues = self.producer.accumulator.queues.iter();
        let queue =
            queues.find(|queue| queue.queued.contains(&batch) || queue.sent(batch).is_some())?;
        self.config.delivery_timeout(queue.instance.client)
    }

    /// The request timeout of a batch that is in flight.
    #[doc(hidden)]
    #[must_use]
    pub fn request_timeout_of(&self, batch: BatchId) -> Option<Millis> {
        let queue =
            self.producer.accumulator.queues.iter().find(|queue| queue.sent(batch).is_some())?;
        Some(queue.instance.request_timeout(&self.config))
    }
}
