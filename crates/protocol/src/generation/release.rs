//! What changed between releases of Kafka, apart from the replication rules that define a generation.

use super::Generation;

/// A major and a minor version of Kafka.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub struct Release(pub u32, pub u32);

impl Release {
    /// ZooKeeper mode was removed in 4.0 (KIP-833).
    pub const LAST_WITH_ZOOKEEPER: Release = Release(3, 9);

    /// The last release of major version 2 or 3. Source: the upgrade notes in Kafka's documentation.
    #[must_use]
    pub fn last_of(major: u32) -> Option<Release> {
        match major {
            2 => Some(Release(2, 8)),
            3 => Some(Release::LAST_WITH_ZOOKEEPER),
            _ => None,
        }
    }

    /// Whether it can run without ZooKeeper (KIP-500, early access in 2.8).
    #[must_use]
    pub fn supports_kraft(self) -> bool {
        self >= Release(2, 8)
    }

    /// Whether it can run with ZooKeeper (KIP-833).
    #[must_use]
    pub fn supports_zookeeper(self) -> bool {
        self.0 <= Release::LAST_WITH_ZOOKEEPER.0
    }

    /// Whether `__consumer_offsets` is created only when there are `offsets.topic.replication.factor` brokers
    /// (KIP-115, 0.11). Earlier releases create it with fewer replicas.
    #[must_use]
    pub fn enforces_offsets_replication_factor(self) -> bool {
        self >= Release(0, 11)
    }

    /// The generation of a cluster that it creates.
    #[must_use]
    pub fn generation(self) -> Generation {
        Generation::of_new_cluster(self.0, self.1)
    }
}
