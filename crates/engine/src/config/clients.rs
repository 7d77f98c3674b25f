//! The defaults of the clients.

use highwater_protocol::batching::{LINGER, Pipeline, RoundTrips};
use highwater_protocol::buffer::SendMode;
use highwater_protocol::client_library::{ClientLibrary, ProducerDefaults};
use highwater_protocol::keyless::scaled;
use highwater_protocol::lag::Millis;
use highwater_protocol::{KafkaVersion, sender};

use super::ClusterConfig;
use crate::command::Produce;
use crate::group::{CommitTime, GroupConfig};
use crate::traffic::{Producers, TrafficPlan};

#[doc(hidden)]
impl ClusterConfig {
    /// Whether the clients have Kafka's defaults. A generation keeps simpler clients, because stored texts name it.
    #[must_use]
    pub fn has_default_clients(&self) -> bool {
        self.kafka.release().is_some() && !self.counts_steps
    }

    /// The version with the rules of these clients.
    #[must_use]
    pub fn kafka_with_clients(&self) -> KafkaVersion {
        let counted = self.kafka.release().filter(|_| self.counts_steps);
        self.client_release.or(counted).map_or(self.kafka, |client| self.kafka.with_client(client))
    }

    /// The defaults of a library, or of the Java producer.
    #[must_use]
    pub fn producer_defaults(&self, client: Option<ClientLibrary>) -> ProducerDefaults {
        let client = client.unwrap_or(ClientLibrary::Java);
        match self.client_release {
            Some(_) => client.defaults_in(self.kafka_with_clients()),
            None => client.defaults(),
        }
    }

    /// The `retries` of a write, and whether it is idempotent unless `enable.idempotence` is set.
    #[must_use]
    pub fn retries_and_idempotence(
        &self,
        write: &Produce,
        client: Option<ClientLibrary>,
    ) -> (u32, bool) {
        if client.is_none() && !self.has_default_clients() {
            return (write.retries.unwrap_or(0), false);
        }
        let defaults = self.producer_defaults(client);
        let retries = write.retries.or(defaults.retries).unwrap_or(u32::MAX);
        let allows_it = retries > 0 && sender::is_idempotent_by_default(write.acks, self.kafka);
        (retries, defaults.is_idempotent && allows_it)
    }

    /// `linger.ms`
    #[must_use]
    pub fn linger(&self) -> Millis {
        let lingers = self.has_default_clients() && self.kafka_with_clients().lingers_by_default();
        self.producer_buffer.linger.unwrap_or(if lingers { LINGER } else { 0 })
    }

    /// The `request.timeout.ms` of a library, or of the Java producer.
    #[must_use]
    pub fn request_timeout(&self, client: Option<ClientLibrary>) -> Millis {
        match client {
            None | Some(ClientLibrary::Java) => self.timings.request_timeout,
            Some(client) => {
                self.producer_timeouts.request.unwrap_or(client.defaults().request_timeout)
            }
        }
    }

    /// Its `delivery.timeout.ms`; `None` if only the number of retries is limited.
    #[must_use]
    pub fn delivery_timeout(&self, client: Option<ClientLibrary>) -> Option<Millis> {
        let default = match client {
            None | Some(ClientLibrary::Java) => {
                Some(self.timings.delivery_timeout).max(self.least_delivery_timeout())
            }
            Some(client) => client.defaults().delivery_timeout,
        };
        self.producer_timeouts.delivery.or(default)
    }

    /// The least `delivery.timeout.ms` with which the Java producer starts. A generation has no such limit.
    #[must_use]
    pub fn least_delivery_timeout(&self) -> Option<Millis> {
        let least = || sender::least_delivery_timeout(self.linger(), self.timings.request_timeout);
        self.has_default_clients().then(least)
    }

    /// That least value, if the Java producer is given a lower one.
    #[must_use]
    pub fn missed_delivery_timeout(&self) -> Option<Millis> {
        let is_java = self.client.is_none_or(|client| client == ClientLibrary::Java);
        let given = self.producer_timeouts.delivery.filter(|_| is_java)?;
        self.least_delivery_timeout().filter(|least| given < *least)
    }

    /// Whether traffic has so many producers that they keep their rate, and have room for every write.
    #[must_use]
    pub fn has_unlimited_producers(&self, plan: TrafficPlan) -> bool {
        let is_unlimited =
            plan.producers.map_or(!self.has_default_clients(), |it| it == Producers::UNLIMITED);
        is_unlimited && self.producer_buffer.mode == SendMode::Async
    }

    /// How traffic to a topic with so many partitions is batched. Unlimited producers batch as one does.
    #[must_use]
    pub fn pipeline(&self, plan: TrafficPlan, partitions: u32) -> Pipeline {
        let pipeline = Pipeline {
            producers: plan
                .producers
                .filter(|it| *it != Producers::UNLIMITED)
                .unwrap_or(Producers::ONE),
            record_bytes: plan.record_bytes(),
            linger: self.linger(),
            max_in_flight: sender::MAX_IN_FLIGHT as u64,
            awaits_ack: self.producer_buffer.mode != SendMode::Async,
        };
        if plan.producers.is_some() || !self.has_default_clients() {
            return pipeline;
        }
        let keys = plan.keys_by_partition(partitions).into_iter().map(u64::from);
        let busiest = scaled(plan.byte_rate(), keys.clone().fold(0, Ord::max), keys.sum());
        pipeline.with_producers_for(plan.byte_rate(), busiest, self.usual_round_trips(plan))
    }

    /// The most that a record waits in its producer and behind other requests while no broker is slow.
    pub(crate) fn usual_wait(&self, plan: TrafficPlan, pipeline: Pipeline) -> Millis {
        let trips = self.usual_round_trips(plan);
        match pipeline.wait(plan.byte_rate(), trips) {
            wait if wait > pipeline.linger && self.has_default_clients() => {
                wait + pipeline.cycle(trips) / 1_000
            }
            _ => pipeline.linger,
        }
    }

    /// The round trips of a write while no broker is slow.
    pub(crate) fn usual_round_trips(&self, plan: TrafficPlan) -> RoundTrips {
        let topic = self.partition(plan.traffic.partition);
        let is_alone = topic.is_some_and(|(topic, number)| topic.assignments[number].len() == 1);
        let delay = self.timings.network_delay;
        let commit = if is_alone { 0 } else { 2 * (delay + self.rack_delay) };
        RoundTrips { leader: 2 * delay, commit }.with(plan.traffic.acks)
    }

    /// A group with the default of `commit`, unless it has a value.
    #[must_use]
    pub fn with_default_commit(&self, group: GroupConfig) -> GroupConfig {
        // Source: `ConsumerConfig.ENABLE_AUTO_COMMIT_CONFIG`.
        let default = if self.has_default_clients() { CommitTime::Auto } else { CommitTime::After };
        GroupConfig { commit: group.commit.or(Some(default)), ..group }
    }
}
