//! What the tools of a version print.

use super::{KafkaVersion, Release};
use crate::generation::Generation;

impl Release {
    /// Up to 2.1, `kafka-topics.sh` takes only `--zookeeper`, which the tools of all 2.x releases accept (KIP-377).
    #[doc(hidden)]
    pub const LAST_WITH_ZOOKEEPER_ONLY_TOOLS: Release = Release(2, 1);
}

impl KafkaVersion {
    /// Whether topics have ids.
    #[doc(hidden)]
    #[must_use]
    pub fn has_topic_ids(self) -> bool {
        self.is_since(Release::FIRST_WITH_TOPIC_IDS, Generation::Kip320)
    }

    /// Whether `kafka-topics.sh --describe` prints `Elr` and `LastKnownElr`.
    #[doc(hidden)]
    #[must_use]
    pub fn has_elr_columns(self) -> bool {
        self.is_since(Release::FIRST_WITH_ELR_COLUMNS, Generation::Strict)
    }

    fn is_since(self, release: Release, generation: Generation) -> bool {
        self.release().map_or(generation <= self.generation(), |it| release <= it)
    }
}
