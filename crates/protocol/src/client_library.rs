//! The producer defaults of common client libraries. Nothing else of a library is modelled.

use crate::lag::Millis;
use crate::produce::{Acks, RETRY_BACKOFF_MAX};
use crate::version::KafkaVersion;

/// A client library.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
#[expect(missing_docs, reason = "named as the libraries")]
pub enum ClientLibrary {
    Java,
    Librdkafka,
    Sarama,
    KafkaGo,
    KafkaJs,
    Aiokafka,
}

/// What a producer does unless it is configured otherwise.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct ProducerDefaults {
    /// The version of the library that has these defaults.
    pub version: &'static str,
    /// `acks`
    pub acks: Acks,
    /// `enable.idempotence`
    pub is_idempotent: bool,
    /// How often it retries, where the number is limited. A failure to reach the leader then uses up a retry.
    pub retries: Option<u32>,
    /// How long it waits for a response.
    pub request_timeout: Millis,
    /// When it gives a record up, where the time is limited.
    pub delivery_timeout: Option<Millis>,
    /// The first backoff.
    pub backoff: Millis,
    /// The backoff doubles up to this.
    pub backoff_max: Millis,
}

impl ClientLibrary {
    /// All of them.
    pub const ALL: [ClientLibrary; 6] =
        [Self::Java, Self::Librdkafka, Self::Sarama, Self::KafkaGo, Self::KafkaJs, Self::Aiokafka];
    /// Their names, in the same order.
    pub const NAMES: [&str; 6] =
        ["java", "librdkafka", "sarama", "kafka-go", "kafkajs", "aiokafka"];

    /// Its name in scenarios, links and flags.
    #[must_use]
    pub fn name(self) -> &'static str {
        Self::NAMES[self as usize]
    }

    /// Its defaults, where those of the Java producer follow the version of the clients.
    #[must_use]
    pub fn defaults_in(self, kafka: KafkaVersion) -> ProducerDefaults {
        if self == Self::Java && !kafka.has_durable_java_producer() {
            return ProducerDefaults {
                acks: Acks::Leader,
                is_idempotent: false,
                ..self.defaults()
            };
        }
        self.defaults()
    }

    /// The defaults of its newest version.
    #[must_use]
    pub fn defaults(self) -> ProducerDefaults {
        // `ProducerConfig`
        let java = ProducerDefaults {
            version: "4.4",
            acks: Acks::All,
            is_idempotent: true,
            retries: None,
            request_timeout: 30_000,
            delivery_timeout: Some(120_000),
            backoff: 100,
            backoff_max: RETRY_BACKOFF_MAX,
        };
        let plain = ProducerDefaults { is_idempotent: false, ..java };
        match self {
            Self::Java => java,
            // `CONFIGURATION.md`
            Self::Librdkafka => {
                ProducerDefaults { version: "2.15", delivery_timeout: Some(300_000), ..plain }
            }
            // `NewConfig` in `config.go`
            Self::Sarama => ProducerDefaults {
                version: "1.45.2",
                acks: Acks::Leader,
                retries: Some(3),
                request_timeout: 10_000,
                delivery_timeout: None,
                backoff_max: 100,
                ..plain
            },
            // `Writer` in `writer.go`
            Self::KafkaGo => ProducerDefaults {
                version: "0.4.48",
                acks: Acks::None,
                retries: Some(9),
                request_timeout: 10_000,
                delivery_timeout: None,
                ..plain
            },
            // `src/producer/index.js`, `src/retry/defaults.js`
            Self::KafkaJs => ProducerDefaults {
                version: "2.2.4",
                retries: Some(5),
                delivery_timeout: None,
                backoff: 300,
                backoff_max: 30_000,
                ..plain
            },
            // `AIOKafkaProducer.__init__`
            Self::Aiokafka => ProducerDefaults {
                version: "0.15.0",
                acks: Acks::Leader,
                request_timeout: 40_000,
                delivery_timeout: Some(40_000),
                backoff_max: 100,
                ..plain
            },
        }
    }
}

impl ProducerDefaults {
    /// The backoff after `failures` earlier failures.
    #[must_use]
    pub fn backoff_after(&self, failures: u32) -> Millis {
        self.backoff.saturating_mul(1 << failures.min(16)).min(self.backoff_max.max(self.backoff))
    }
}
