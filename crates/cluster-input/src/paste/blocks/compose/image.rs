//! What an image's name says: its Kafka version, and which variables it turns into settings.

use highwater_protocol::generation::Release;

/// The settings that Bitnami also accepts without `CFG_`. Source: `libkafka.sh`.
const BITNAMI_ALIASES: [&str; 8] = [
    "broker.id",
    "node.id",
    "process.roles",
    "controller.quorum.voters",
    "zookeeper.connect",
    "default.replication.factor",
    "offsets.topic.replication.factor",
    "num.partitions",
];

/// The variables that configure the JVM, or logging. Source: `KafkaDockerWrapper.ExcludeServerPropsEnv`.
const NOT_SETTINGS: [&str; 11] = [
    "VERSION",
    "HEAP_OPTS",
    "LOG4J_OPTS",
    "OPTS",
    "JMX_OPTS",
    "JVM_PERFORMANCE_OPTS",
    "GC_LOG_OPTS",
    "LOG4J_ROOT_LOGLEVEL",
    "LOG4J_LOGGERS",
    "TOOLS_LOG4J_LOGLEVEL",
    "JMX_HOSTNAME",
];

const BROKER_IMAGES: [&str; 6] =
    ["kafka", "kafka-native", "cp-kafka", "cp-server", "cp-enterprise-kafka", "confluent-local"];

#[derive(Clone, Copy, PartialEq)]
pub enum Vendor {
    Apache,
    Bitnami,
    Confluent,
    Wurstmeister,
    Other,
}

pub struct Image {
    pub vendor: Vendor,
    pub(super) is_kafka: bool,
    pub release: Option<Release>,
    pub base: BaseConfig,
}

/// The configuration that the variables are added to.
#[derive(Clone, Copy, PartialEq)]
pub enum BaseConfig {
    /// None, so Kafka's defaults apply.
    Empty,
    /// A file for a single broker, like Kafka's `config/server.properties`, which gives internal topics one replica.
    SingleBroker,
    /// Such a file, but one setting replaces all of it. Source: `KafkaDockerWrapper.prepareServerConfigs`.
    SingleBrokerUnlessConfigured,
    Unknown,
}

impl Image {
    pub(super) fn parse(reference: &str) -> Image {
        let mut path = reference.split('@').next().unwrap_or("").rsplit('/');
        let last = path.next().unwrap_or("");
        let (name, tag) = last.split_once(':').unwrap_or((last, "latest"));
        // A variable for the registry can precede the owner without a slash.
        let vendor = match path.next().and_then(|owner| owner.rsplit('}').next()) {
            Some("apache") => Vendor::Apache,
            Some("bitnami" | "bitnamilegacy") => Vendor::Bitnami,
            Some("confluentinc") if name != "confluent-local" => Vendor::Confluent,
            Some("wurstmeister") => Vendor::Wurstmeister,
            _ => Vendor::Other,
        };
        let release = match vendor {
            _ if name.starts_with("cp-") || name == "confluent-local" => {
                version(tag).and_then(of_confluent)
            }
            Vendor::Wurstmeister if tag == "latest" => Some(Release(2, 8)),
            // Scala's version comes first: 2.13-2.8.1.
            Vendor::Wurstmeister => tag.rsplit('-').find_map(version),
            Vendor::Apache | Vendor::Bitnami => {
                version(tag).or_else(|| Release::last_of(tag.split('-').next()?.parse().ok()?))
            }
            // Other tags are often the version of another product: 0.45.0-kafka-3.9.0.
            _ => reference.rsplit_once("kafka-").and_then(|(_, rest)| version(rest)),
        };
        let base = match vendor {
            Vendor::Apache => BaseConfig::SingleBrokerUnlessConfigured,
            Vendor::Confluent => BaseConfig::Empty,
            Vendor::Bitnami | Vendor::Wurstmeister => BaseConfig::SingleBroker,
            Vendor::Other if name == "confluent-local" => BaseConfig::SingleBroker,
            Vendor::Other => BaseConfig::Unknown,
        };
        Image { vendor, is_kafka: BROKER_IMAGES.contains(&name), release, base }
    }

    /// Kafka without a configuration of its own.
    pub(super) fn unconfigured(release: Option<Release>) -> Image {
        Image { vendor: Vendor::Other, is_kafka: true, release, base: BaseConfig::Empty }
    }

    /// The setting that a variable is meant for, and whether the image applies it.
    #[must_use]
    pub fn setting(&self, variable: &str) -> Option<(String, bool)> {
        let name = variable.strip_prefix("KAFKA_").filter(|name| !NOT_SETTINGS.contains(name))?;
        let has_cfg = name.starts_with("CFG_");
        let setting = name.trim_start_matches("CFG_").to_ascii_lowercase().replace('_', ".");
        let applies = match self.vendor {
            Vendor::Bitnami => has_cfg || BITNAMI_ALIASES.contains(&&*setting),
            Vendor::Other => true,
            _ => !has_cfg,
        };
        Some((setting, applies))
    }
}

fn version(tag: &str) -> Option<Release> {
    let mut numbers = tag.split(['.', '-']).map(|part| part.parse::<u8>().ok().map(u32::from));
    Some(Release(numbers.next()??, numbers.next()??))
}

/// The Kafka release in a release of Confluent Platform.
fn of_confluent(Release(major, minor): Release) -> Option<Release> {
    match major {
        ..=2 => None,
        3 => Some(Release(0, if minor < 3 { 10 } else { 11 })),
        4 | 5 => Some(Release(major - 3, minor)),
        6 => Some(Release(2, minor + 6)),
        _ => Some(Release(major - 4, minor)),
    }
}
