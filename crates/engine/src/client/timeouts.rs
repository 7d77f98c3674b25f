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
        let Some(client) = self.client else { return config.timings.request_timeout };
        config.producer_timeouts.request.unwrap_or(client.defaults().request_timeout)
    }

    /// `None` if only the number of retries is limited.
    pub(super) fn delivery_timeout(&self, turn: &Turn<'_>) -> Option<Millis> {
        delivery_timeout(self.client, turn)
    }

    pub(super) fn backoff(&self, failures: u32, turn: &Turn<'_>) -> Millis {
        let Some(defaults) = self.client.map(|client| client.defaults()) else {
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

pub(super) fn delivery_timeout(client: Option<ClientLibrary>, turn: &Turn<'_>) -> Option<Millis> {
    delivery_timeout_in(client, turn.config)
}

fn delivery_timeout_in(client: Option<ClientLibrary>, config: &ClusterConfig) -> Option<Millis> {
    let Some(client) = client else { return Some(config.timings.delivery_timeout) };
    config.producer_timeouts.delivery.or(client.defaults().delivery_timeout)
}

impl Cluster {
    /// The delivery timeout of traffic from a library.
    pub(crate) fn delivery_timeout_for(&self, client: Option<ClientLibrary>) -> Option<Millis> {
        delivery_timeout_in(client, &self.config)
    }

    /// The delivery timeout of a batch that the producer holds.
    pub(crate) fn delivery_timeout_of(&self, batch: BatchId) -> Option<Millis> {
        let mut queues = self.producer.accumulator.queues.iter();
        let queue =
            queues.find(|queue| queue.queued.contains(&batch) || queue.sent(batch).is_some())?;
        delivery_timeout_in(queue.instance.client, &self.config)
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
