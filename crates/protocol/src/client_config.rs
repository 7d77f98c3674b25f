//! The combinations of settings with which a Java client does not start.

use crate::client_library::ClientLibrary;
use crate::lag::Millis;
use crate::produce::Acks;
use crate::sender::{MAX_IN_FLIGHT, allows_idempotence, is_idempotent_by_default};
use crate::version::KafkaVersion;

/// The settings that decide whether a producer is idempotent.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct IdempotenceSettings {
    /// `enable.idempotence`, if it is set.
    pub is_enabled: Option<bool>,
    /// `acks`
    pub acks: Acks,
    /// `retries`
    pub retries: u32,
    /// `max.in.flight.requests.per.connection`
    pub max_in_flight: usize,
}

/// A setting whose value rules out idempotence.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Obstacle {
    /// `acks` is not `all`.
    Acks,
    /// `retries` is 0.
    Retries,
    /// `max.in.flight.requests.per.connection` is above 5.
    MaxInFlight,
}

impl IdempotenceSettings {
    /// The first setting that rules out idempotence.
    #[must_use]
    pub fn obstacle(self) -> Option<Obstacle> {
        if !allows_idempotence(Acks::All, Some(self.retries)) {
            Some(Obstacle::Retries)
        } else if !allows_idempotence(self.acks, None) {
            Some(Obstacle::Acks)
        } else {
            (self.max_in_flight > MAX_IN_FLIGHT).then_some(Obstacle::MaxInFlight)
        }
    }

    /// Whether the producer is idempotent. Source: `ProducerConfig.postProcessAndValidateIdempotenceConfigs`.
    ///
    /// # Errors
    /// The setting because of which the producer does not start.
    pub fn is_idempotent(self, kafka: KafkaVersion) -> Result<bool, Obstacle> {
        match self.is_enabled {
            Some(true) => self.obstacle().map_or(Ok(true), Err),
            Some(false) => Ok(false),
            None if self.max_in_flight > MAX_IN_FLIGHT && kafka.limits_requests_by_default() => {
                Err(Obstacle::MaxInFlight)
            }
            None => Ok(ClientLibrary::Java.defaults_in(kafka).is_idempotent
                && is_idempotent_by_default(self.acks, kafka)
                && self.obstacle().is_none()),
        }
    }
}

/// Whether a consumer of the classic protocol starts with these times. Source: the constructor of `Heartbeat`.
#[must_use]
pub fn allows_heartbeat(interval: Millis, session_timeout: Millis) -> bool {
    interval < session_timeout
}

/// The settings with which a consumer does not start if `group.protocol` is `consumer`.
/// Source: `ConsumerConfig.CONSUMER_PROTOCOL_UNSUPPORTED_CONFIGS`.
pub const ONLY_CLASSIC_PROTOCOL: [&str; 3] =
    ["partition.assignment.strategy", "heartbeat.interval.ms", "session.timeout.ms"];
