//! The minor releases of Kafka, and the metadata modes that they support.

use std::fmt;

use crate::generation::Generation;

/// A major and a minor version of Kafka. It stands for its last patch release.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Release(pub u32, pub u32);

/// Where a cluster keeps its metadata.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum MetadataMode {
    /// In ZooKeeper. One broker is the controller.
    ZooKeeper,
    /// In the log of a controller quorum (KIP-500).
    KRaft,
}

macro_rules! releases {
    ($($major:literal: $($minor:literal)*;)*) => {
        /// The releases that are modelled, oldest first.
        pub const ALL: &[Release] = &[$($(Release($major, $minor),)*)*];
        /// Their names, in the same order.
        pub const NAMES: &[&str] = &[$($(concat!($major, ".", $minor),)*)*];
    };
}

impl Release {
    /// The release whose MirrorMaker [`crate::mirror`] models.
    #[doc(hidden)]
    pub const MIRROR_MAKER: Release = Release(4, 3);

    releases! {
        0: 10 11;
        1: 0 1;
        2: 0 1 2 3 4 5 6 7 8;
        3: 0 1 2 3 4 5 6 7 8 9;
        4: 0 1 2 3 4;
    }

    /// The newest one.
    pub const LATEST: Release = Release::ALL[Release::ALL.len() - 1];
    /// KRaft came as early access in 2.8 (KIP-500).
    pub const FIRST_WITH_KRAFT: Release = Release(2, 8);
    /// ZooKeeper mode was removed in 4.0 (KIP-833).
    pub const LAST_WITH_ZOOKEEPER: Release = Release(3, 9);
    /// ELR can be enabled from 4.0 on (KIP-966).
    pub const FIRST_WITH_ELR: Release = Release(4, 0);

    /// `kafka-topics.sh --describe` prints topic ids from 2.8 on (KIP-516).
    pub const FIRST_WITH_TOPIC_IDS: Release = Release(2, 8);
    /// It prints the columns `Elr` and `LastKnownElr` from 3.8 on. Source: `TopicCommand.PartitionDescription`.
    pub const FIRST_WITH_ELR_COLUMNS: Release = Release(3, 8);

    /// `kafka-topics.sh` takes `--bootstrap-server` from 2.2 on (KIP-377).
    #[doc(hidden)]
    pub const FIRST_WITH_TOPICS_BY_BROKER: Release = Release(2, 2);
    /// `kafka-leader-election.sh` replaces `kafka-preferred-replica-election.sh` in 2.4 (KIP-460).
    #[doc(hidden)]
    pub const FIRST_WITH_ELECTION_TOOL: Release = Release(2, 4);
    /// `kafka-configs.sh` takes `--bootstrap-server` for topics from 2.5 on. Source: `ConfigCommand`.
    #[doc(hidden)]
    pub const FIRST_WITH_CONFIGS_BY_BROKER: Release = Release(2, 5);
    /// `kafka-reassign-partitions.sh` needs no ZooKeeper from 2.6 on, and has `--cancel` and `--additional` (KIP-455).
    #[doc(hidden)]
    pub const FIRST_WITH_REASSIGN_BY_BROKER: Release = Release(2, 6);
    /// `kafka-metadata-quorum.sh` and `kafka-features.sh describe` exist from 3.3 on, and need KRaft (KIP-836, KIP-778).
    #[doc(hidden)]
    pub const FIRST_WITH_KRAFT_TOOLS: Release = Release(3, 3);
    /// `DescribeLogDirs` gives the size and the free space of a volume (KIP-827).
    #[doc(hidden)]
    pub const FIRST_WITH_FREE_SPACE: Release = Release(3, 3);
    /// `kafka-configs.sh` takes `--bootstrap-controller` from 3.7 on (KIP-919).
    #[doc(hidden)]
    pub const FIRST_WITH_CONFIGS_BY_CONTROLLER: Release = Release(3, 7);

    /// The modelled release of a version such as `3.6` or `3.6.2`.
    #[must_use]
    pub fn parse(version: &str) -> Option<Release> {
        let parts: Vec<u32> = version.split('.').map(str::parse).collect::<Result<_, _>>().ok()?;
        match parts[..] {
            [major, minor] | [major, minor, _] | [major @ 0, minor, _, _] => {
                Some(Release(major, minor)).filter(|release| Release::ALL.contains(release))
            }
            _ => None,
        }
    }

    /// The name of a modelled release, such as `3.6`.
    #[doc(hidden)]
    #[must_use]
    pub fn name(self) -> &'static str {
        Release::ALL
            .iter()
            .position(|known| *known == self)
            .map_or("", |index| Release::NAMES[index])
    }

    /// The modelled release that is closest to it.
    #[must_use]
    pub fn nearest(self) -> Release {
        Release::ALL.iter().copied().rfind(|known| *known <= self).unwrap_or(Release::ALL[0])
    }

    /// The last release of major version 2 or 3. Source: the upgrade notes in Kafka's documentation.
    #[must_use]
    pub fn last_of(major: u32) -> Option<Release> {
        match major {
            2 => Some(Release(2, 8)),
            3 => Some(Release::LAST_WITH_ZOOKEEPER),
            _ => None,
        }
    }

    /// Whether it can run without ZooKeeper.
    #[must_use]
    pub fn supports_kraft(self) -> bool {
        self >= Release::FIRST_WITH_KRAFT
    }

    /// Whether it can run with ZooKeeper.
    #[must_use]
    pub fn supports_zookeeper(self) -> bool {
        self.0 <= Release::LAST_WITH_ZOOKEEPER.0
    }

    /// Whether it can run in a mode.
    #[must_use]
    pub fn supports(self, mode: MetadataMode) -> bool {
        match mode {
            MetadataMode::ZooKeeper => self.supports_zookeeper(),
            MetadataMode::KRaft => self.supports_kraft(),
        }
    }

    /// Whether ELR can be enabled.
    #[must_use]
    pub fn supports_elr(self) -> bool {
        self >= Release::FIRST_WITH_ELR
    }

    /// The mode that is assumed if none is stated. KRaft has been ready for production since 3.3 (KIP-833).
    #[must_use]
    pub fn default_mode(self) -> MetadataMode {
        if self >= Release(3, 3) { MetadataMode::KRaft } else { MetadataMode::ZooKeeper }
    }

    /// Whether `__consumer_offsets` is created only when there are `offsets.topic.replication.factor` brokers.
    #[must_use]
    pub fn enforces_offsets_replication_factor(self) -> bool {
        super::Rule::OffsetsTopicNeedsReplicas.applies_to(self, self.default_mode())
    }

    /// The generation of a cluster that it creates.
    #[must_use]
    pub fn generation(self) -> Generation {
        Generation::of_new_cluster(self.0, self.1)
    }
}

impl MetadataMode {
    /// Both modes.
    pub const ALL: [MetadataMode; 2] = [MetadataMode::ZooKeeper, MetadataMode::KRaft];
    /// Their names in scenarios, links and flags, in the same order.
    pub const NAMES: [&str; 2] = ["zookeeper", "kraft"];

    /// Its name in scenarios, links and flags.
    #[must_use]
    pub fn name(self) -> &'static str {
        MetadataMode::NAMES[self as usize]
    }
}

impl fmt::Display for Release {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{}.{}", self.0, self.1)
    }
}

impl fmt::Display for MetadataMode {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        f.write_str(match self {
            MetadataMode::ZooKeeper => "ZooKeeper",
            MetadataMode::KRaft => "KRaft",
        })
    }
}
