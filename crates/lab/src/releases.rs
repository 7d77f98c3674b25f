//! Which Kafka is played for which generation or minor release: the one place where versions stand.

use highwater_protocol::{Generation, KafkaVersion};

/// A release of Kafka with what it needs to run on a present Java.
#[derive(Clone, PartialEq, Eq, Debug, serde::Serialize, serde::Deserialize)]
pub(crate) struct Release {
    /// Kafka's version.
    pub(crate) version: String,
    /// Maven's names of all that belongs on its class path.
    pub(crate) artifacts: Vec<String>,
    uses_zookeeper: bool,
}

/// The newest 3.x: its clients speak to every release with ZooKeeper.
const CLIENTS_FOR_ZOOKEEPER: &str = "org.apache.kafka:kafka-clients:3.9.1";

/// Where Scala 2.13 began.
const SCALA_2_13: [u32; 2] = [2, 4];

/// Where the command-line tools got an artifact of their own.
const OWN_TOOLS: [u32; 2] = [3, 5];

/// Where the program that describes topics went there, and the one that prints logs.
const OWN_TOPICS: [u32; 2] = [3, 7];
const OWN_DUMP: [u32; 2] = [4, 3];

/// From here on the lab's clients run on the release's own jars.
pub(crate) const OWN_CLIENTS: [u32; 2] = [2, 8];

/// From here on KRaft is ready for use.
const KRAFT: [u32; 2] = [3, 3];

/// From here on a format names the levels of features.
const FEATURES: [u32; 2] = [4, 0];

/// The patch release that is played for each minor release.
const PATCH_RELEASES: &[&str] = &[
    "0.10.2.2", "0.11.0.3", "1.0.2", "1.1.1", "2.0.1", "2.1.1", "2.2.2", "2.3.1", "2.4.1", "2.5.1",
    "2.6.3", "2.7.2", "2.8.2", "3.0.2", "3.1.2", "3.2.3", "3.3.2", "3.4.1", "3.5.2", "3.6.2",
    "3.7.2", "3.8.1", "3.9.1", "4.0.1", "4.1.1", "4.2.0", "4.3.1", "4.4.0",
];

impl Release {
    /// The release that stands for a version.
    pub(crate) fn of(kafka: impl Into<KafkaVersion>) -> Release {
        let kafka = kafka.into();
        let minor = kafka.release().map(|release| [release.0, release.1]);
        let patch = PATCH_RELEASES.iter().find(|version| Some(number(version)) == minor);
        Release::numbered_for(patch.unwrap_or(&Release::version_of(kafka.generation())), kafka)
    }

    /// A release by its version, in the metadata mode of `kafka`. For a generation it is in its own default mode.
    pub(crate) fn numbered_for(version: &str, kafka: KafkaVersion) -> Release {
        let release = Release::numbered(version);
        let uses_zookeeper =
            kafka.release().map_or(release.uses_zookeeper, |_| kafka.uses_zookeeper());
        Release { uses_zookeeper, ..release }
    }

    fn version_of(generation: Generation) -> &'static str {
        match generation {
            Generation::Hw => "0.10.2.2",
            Generation::Kip101 => "0.11.0.3",
            // 2.0.1 has a rule of 2.1 already: a new leader notes its epoch before it has written anything (KAFKA-7415).
            Generation::Kip279 => "2.0.0",
            // KRaft instead of ZooKeeper, as in the engine. 3.5 and 3.6 have rules that the engine counts from 3.7 on.
            Generation::Kip320 => "3.4.1",
            Generation::Strict | Generation::Elr => "4.4.0",
        }
    }

    /// A release by its version.
    pub(crate) fn numbered(version: &str) -> Release {
        let number = number(version);
        let scala = if SCALA_2_13 <= number { "2.13" } else { "2.12" };
        let mut artifacts = vec![format!("org.apache.kafka:kafka_{scala}:{version}")];
        if OWN_TOOLS <= number {
            artifacts.push(format!("org.apache.kafka:kafka-tools:{version}"));
        }
        if FEATURES <= number {
            // What a node logs says which controller leads, and from 4.0 on the library that writes it isn't among Kafka's jars.
            artifacts.push("org.apache.logging.log4j:log4j-slf4j-impl:2.25.5".to_owned());
        }
        if (OWN_CLIENTS..OWN_TOOLS).contains(&number) {
            // Without it a node logs nothing.
            artifacts.push("org.slf4j:slf4j-reload4j:1.7.36".to_owned());
        }
        if number < KRAFT {
            // Java 9 took it away, and ZooKeeper's servers still ask for it.
            artifacts.push("javax.xml.bind:jaxb-api:2.3.1".to_owned());
        }
        if number == [2, 0] {
            // Its own ZooKeeper, 3.4.13, can't resolve addresses on Java 17.
            artifacts.push("org.apache.zookeeper:zookeeper:3.4.10".to_owned());
            artifacts.push("log4j:log4j:1.2.17".to_owned());
        }
        Release { version: version.to_owned(), artifacts, uses_zookeeper: number < KRAFT }
    }

    /// Whether its clients are of the same release. Older brokers get those of [`Release::clients`].
    pub(crate) fn runs_own_clients(&self) -> bool {
        OWN_CLIENTS <= number(&self.version)
    }

    /// The jars that the lab's clients are compiled with.
    pub(crate) fn clients(&self) -> Release {
        if !self.uses_zookeeper() {
            return self.clone();
        }
        let version = CLIENTS_FOR_ZOOKEEPER.rsplit(':').next().unwrap_or_default();
        Release {
            version: format!("{version}-clients"),
            artifacts: vec![
                CLIENTS_FOR_ZOOKEEPER.to_owned(),
                "org.slf4j:slf4j-nop:1.7.36".to_owned(),
            ],
            uses_zookeeper: true,
        }
    }

    /// Whether its cluster is played with ZooKeeper.
    pub(crate) fn uses_zookeeper(&self) -> bool {
        self.uses_zookeeper
    }

    /// Whether ELR can be switched on and off.
    pub(crate) fn has_features(&self) -> bool {
        FEATURES <= number(&self.version)
    }

    /// Kafka's program that prints a log.
    pub(crate) fn dump_tool(&self) -> &'static str {
        if OWN_DUMP <= number(&self.version) {
            "org.apache.kafka.tools.DumpLogSegments"
        } else {
            "kafka.tools.DumpLogSegments"
        }
    }

    /// The class behind `kafka-features.sh`.
    pub(crate) fn feature_tool(&self) -> &'static str {
        if OWN_TOOLS <= number(&self.version) {
            "org.apache.kafka.tools.FeatureCommand"
        } else {
            "kafka.admin.FeatureCommand"
        }
    }

    /// Kafka's program that describes topics.
    pub(crate) fn topic_tool(&self) -> &'static str {
        if OWN_TOPICS <= number(&self.version) {
            "org.apache.kafka.tools.TopicCommand"
        } else {
            "kafka.admin.TopicCommand"
        }
    }
}

/// The first two numbers of a version.
pub(crate) fn number(version: &str) -> [u32; 2] {
    let mut parts = version.split('.').map(|part| part.parse().unwrap_or(0));
    [parts.next().unwrap_or(0), parts.next().unwrap_or(0)]
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn every_generation_has_a_release_with_the_rules_it_is_named_for() {
        let versions = Generation::ALL.map(|generation| Release::of(generation).version);
        assert_eq!(versions, ["0.10.2.2", "0.11.0.3", "2.0.0", "3.4.1", "4.4.0", "4.4.0"]);
        let zookeeper = Generation::ALL.map(|generation| Release::of(generation).uses_zookeeper());
        assert_eq!(zookeeper, Generation::ALL.map(Generation::uses_zookeeper));
    }

    #[test]
    fn every_release_is_played_by_its_own_jars_in_its_mode() {
        for kafka in KafkaVersion::all_releases() {
            let (release, minor) = (Release::of(kafka), kafka.release().unwrap());
            assert_eq!(
                (number(&release.version), release.uses_zookeeper()),
                ([minor.0, minor.1], kafka.uses_zookeeper())
            );
        }
    }

    #[test]
    fn programs_are_where_each_release_has_them() {
        let tools = ["3.6.2", "3.9.1", "4.3.1"].map(|version| {
            let release = Release::numbered(version);
            [release.topic_tool(), release.dump_tool()].map(|tool| tool.starts_with("org.apache."))
        });
        assert_eq!(tools, [[false, false], [true, false], [true, true]]);
    }
}
