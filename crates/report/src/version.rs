//! The version of Kafka in a JSON report.

use highwater_protocol::KafkaVersion;
use serde::Serialize;

/// Field names are a public interface.
#[derive(Serialize)]
pub(crate) struct Version {
    /// For a release, the generation that spans it.
    generation: &'static str,
    /// The release; `null` for a generation.
    kafka: Option<String>,
    metadata: &'static str,
    elr: bool,
}

impl From<KafkaVersion> for Version {
    fn from(kafka: KafkaVersion) -> Version {
        Version {
            generation: kafka.generation().name(),
            kafka: kafka.release().map(|release| release.to_string()),
            metadata: kafka.mode().name(),
            elr: kafka.has_elr(),
        }
    }
}
