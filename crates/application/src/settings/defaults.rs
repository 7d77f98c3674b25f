//! Gives every setting its default, and finds the combinations with which a client would not start.

use highwater_engine::group::GroupConfig;
use highwater_messages::{Lang, my_app as words};
use highwater_protocol::client_config::{
    IdempotenceSettings, ONLY_CLASSIC_PROTOCOL, Obstacle, allows_heartbeat,
};
use highwater_protocol::client_library::ClientLibrary;
use highwater_protocol::produce::Acks;
use highwater_protocol::{KafkaVersion, PartitionId, batching, buffer, group, sender};

use super::*;

/// Two settings that exclude each other.
type Conflict = [&'static Setting; 2];

impl Configuration {
    /// # Errors
    /// A sentence that names the two settings because of which a client would not start.
    pub(crate) fn complete(&mut self, kafka: KafkaVersion, lang: Lang) -> Result<(), String> {
        for side in Side::CLIENTS {
            let conflict = match side {
                _ if !self.has(side) => None,
                Side::Producer => self.complete_producer(kafka),
                _ => self.complete_consumer(),
            };
            // A log has the defaults too, and those don't conflict.
            if let Some(conflict) =
                conflict.filter(|it| !self.is_logged(side) || it[0].is_of_container())
            {
                let [first, second] = conflict.map(|setting| self.cite(setting, lang));
                return Err(match side {
                    Side::Producer if !self.is_set(IDEMPOTENCE) && conflict[1] == MAX_IN_FLIGHT => {
                        words::in_flight_conflict(lang, second)
                    }
                    Side::Producer => words::producer_conflict(lang, first, second),
                    _ => words::consumer_conflict(lang, first, second),
                });
            }
        }
        Ok(())
    }

    fn is_set(&self, setting: &Setting) -> bool {
        self.values
            .get(setting)
            .is_some_and(|it| matches!(it.origin, Origin::File(_) | Origin::Given))
    }

    fn or_default(&mut self, setting: &'static Setting, text: impl ToString, origin: Origin) {
        let value = self.values.entry(setting).or_insert(Value::new(String::new(), origin));
        if value.text.is_empty() {
            value.text = text.to_string();
        }
    }

    pub(crate) fn acks(&self) -> Acks {
        match self.text(ACKS) {
            "0" => Acks::None,
            "1" => Acks::Leader,
            _ => Acks::All,
        }
    }

    fn complete_producer(&mut self, kafka: KafkaVersion) -> Option<Conflict> {
        let java = ClientLibrary::Java.defaults_in(kafka);
        // With transactions, Spring turns idempotence on (`DefaultKafkaProducerFactory`), and so does a client before 3.0.
        let is_transactional = self.is_set(TRANSACTIONAL_ID);
        let is_enabled = self
            .is_set(IDEMPOTENCE)
            .then(|| self.is_on(IDEMPOTENCE))
            .or(is_transactional.then_some(true));
        let waits_for_all = java.acks == Acks::All || is_enabled == Some(true);
        self.or_default(ACKS, if waits_for_all { "all" } else { "1" }, Origin::Default);
        self.or_default(RETRIES, UNLIMITED, Origin::Default);
        self.or_default(MAX_IN_FLIGHT, sender::MAX_IN_FLIGHT, Origin::Default);
        self.or_default(REQUEST_TIMEOUT, java.request_timeout, Origin::Default);
        self.or_default(
            LINGER,
            if kafka.lingers_by_default() { batching::LINGER } else { 0 },
            Origin::Default,
        );
        self.or_default(RETRY_BACKOFF, java.backoff, Origin::Default);
        self.or_default(MAX_BLOCK, buffer::MAX_BLOCK, Origin::Default);
        self.or_default(BUFFER_MEMORY, buffer::BUFFER_MEMORY, Origin::Default);
        let least = sender::least_delivery_timeout(
            self.number(LINGER).min(1 << 31),
            self.number(REQUEST_TIMEOUT).min(1 << 31),
        );
        self.or_default(
            DELIVERY_TIMEOUT,
            java.delivery_timeout.unwrap_or_default().max(least),
            Origin::Default,
        );

        // The producer logs the default before it raises it.
        if self.is_logged(Side::Producer) && self.number(DELIVERY_TIMEOUT) < least {
            self.values.entry(DELIVERY_TIMEOUT).and_modify(|value| value.text = least.to_string());
        }

        let settings = IdempotenceSettings {
            is_enabled,
            acks: self.acks(),
            retries: self.number(RETRIES).try_into().unwrap_or(u32::MAX),
            max_in_flight: self.number(MAX_IN_FLIGHT).try_into().unwrap_or(usize::MAX),
        };
        let setting_of = |obstacle| match obstacle {
            Obstacle::Acks => ACKS,
            Obstacle::Retries => RETRIES,
            Obstacle::MaxInFlight => MAX_IN_FLIGHT,
        };
        let result = settings.is_idempotent(kafka);
        let implied_by = settings.obstacle().map(setting_of).filter(|_| java.is_idempotent);
        let origin = implied_by
            .or(is_transactional.then_some(TRANSACTIONAL_ID))
            .map_or(Origin::Default, Origin::Implied);
        self.or_default(IDEMPOTENCE, result.unwrap_or(true), origin);
        let has_guess = [LINGER, REQUEST_TIMEOUT]
            .iter()
            .any(|it| matches!(self.values[it].origin, Origin::Unresolved(_)));
        match result {
            Err(obstacle) => Some([
                if self.is_set(IDEMPOTENCE) || !is_transactional {
                    IDEMPOTENCE
                } else {
                    TRANSACTIONAL_ID
                },
                setting_of(obstacle),
            ]),
            Ok(false) if is_transactional => Some([TRANSACTIONAL_ID, IDEMPOTENCE]),
            _ if self.number(DELIVERY_TIMEOUT) >= least || has_guess => None,
            _ if self.number(DELIVERY_TIMEOUT) < self.number(REQUEST_TIMEOUT) => {
                Some([DELIVERY_TIMEOUT, REQUEST_TIMEOUT])
            }
            // The default of `linger.ms` was 0 before 4.0, so such a file starts with those clients.
            _ => self.is_set(LINGER).then_some([DELIVERY_TIMEOUT, LINGER]),
        }
    }

    fn complete_consumer(&mut self) -> Option<Conflict> {
        let defaults = GroupConfig::new(PartitionId(0), PartitionId(0));
        // Source: `KafkaMessageListenerContainer.determineAutoCommit`, `ContainerProperties`.
        if self.has_container {
            self.or_default(AUTO_COMMIT, false, Origin::SpringDefault);
            self.or_default(ACK_MODE, "batch", Origin::SpringDefault);
            self.or_default(KEY_DESERIALIZER, "StringDeserializer", Origin::SpringDefault);
            self.or_default(VALUE_DESERIALIZER, "StringDeserializer", Origin::SpringDefault);
        }
        self.or_default(AUTO_COMMIT, true, Origin::Default);
        self.or_default(OFFSET_RESET, "latest", Origin::Default);
        self.or_default(MAX_POLL_RECORDS, group::POLL_RECORDS_MAX, Origin::Default);
        self.or_default(MAX_POLL_INTERVAL, defaults.max_poll_interval, Origin::Default);
        self.or_default(GROUP_PROTOCOL, "classic", Origin::Default);
        self.or_default(ISOLATION_LEVEL, "read_uncommitted", Origin::Default);
        // Source: the constructor of `KafkaMessageListenerContainer.ListenerConsumer`.
        if self.text(ACK_MODE).starts_with("manual") && self.is_on(AUTO_COMMIT) {
            return Some([ACK_MODE, AUTO_COMMIT]);
        }
        if self.text(ACK_MODE) == "record" && self.text(LISTENER_TYPE) == "batch" {
            return Some([ACK_MODE, LISTENER_TYPE]);
        }
        if self.text(GROUP_PROTOCOL) == "consumer" {
            let mut classic = ONLY_CLASSIC_PROTOCOL.into_iter().filter_map(Setting::of_client);
            return classic.find(|it| self.values.contains_key(it)).map(|it| [GROUP_PROTOCOL, it]);
        }
        self.or_default(SESSION_TIMEOUT, defaults.session_timeout, Origin::Default);
        self.or_default(HEARTBEAT_INTERVAL, group::HEARTBEAT_INTERVAL, Origin::Default);
        self.or_default(ASSIGNOR, "range", Origin::Default);
        let has_guess = [SESSION_TIMEOUT, HEARTBEAT_INTERVAL]
            .iter()
            .any(|it| matches!(self.values[it].origin, Origin::Unresolved(_)));
        let starts = has_guess
            || allows_heartbeat(self.number(HEARTBEAT_INTERVAL), self.number(SESSION_TIMEOUT));
        (!starts).then_some([HEARTBEAT_INTERVAL, SESSION_TIMEOUT])
    }
}
