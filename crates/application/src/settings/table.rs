//! The settings that are simulated, and how their values are written.

use highwater_messages::{Lang, my_app as words};

use super::Side::{self, Consumer, Producer, Topic};

/// The value of a setting of which only the presence matters.
pub(crate) const SET: &str = "(set)";
/// Java's `Integer.MAX_VALUE`.
pub(crate) const UNLIMITED: &str = "2147483647";

#[derive(PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) struct Setting {
    pub(crate) side: Side,
    /// Kafka's name, or Spring Boot's for a setting of the listener container.
    pub(crate) name: &'static str,
    /// Spring Boot's own property below `spring.kafka.`, if it has one. Source: `KafkaProperties`.
    pub(crate) property: &'static str,
    pub(crate) kind: Kind,
    /// The values that are tried for a placeholder. Without any, no answer depends on the value.
    pub(crate) tried: &'static [&'static str],
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Kind {
    Acks,
    Boolean,
    Words(&'static [&'static str]),
    /// A number from this one on.
    Number(u64),
    /// Milliseconds, or one of Spring Boot's durations.
    Time(u64),
    /// Bytes, or one of Spring Boot's sizes.
    Size,
    Assignors,
    OffsetReset,
    /// A class, of which only matters whether it can throw.
    Deserializer,
    /// Any text, which is not kept.
    Name,
}

const BOTH: &[&str] = &["true", "false"];
const ACK_MODES: &[&str] =
    &["record", "batch", "time", "count", "count_time", "manual", "manual_immediate"];

/// The deserializers that accept any bytes, or that catch the error of another one.
const TOLERANT_DESERIALIZERS: [&str; 5] = [
    "ErrorHandlingDeserializer",
    "StringDeserializer",
    "ByteArrayDeserializer",
    "ByteBufferDeserializer",
    "BytesDeserializer",
];

macro_rules! settings {
    ($($constant:ident: $side:expr, $name:literal, $property:literal, $kind:expr, $tried:expr;)*) => {
        $(pub(crate) const $constant: &Setting = &Setting { side: $side, name: $name, property: $property, kind: $kind, tried: $tried };)*

        /// In the order in which they are listed.
        pub(crate) const ALL: &[&Setting] = &[$($constant),*];
    };
}

settings! {
    ACKS: Producer, "acks", "producer.acks", Kind::Acks, &["all", "1", "0"];
    IDEMPOTENCE: Producer, "enable.idempotence", "", Kind::Boolean, BOTH;
    RETRIES: Producer, "retries", "producer.retries", Kind::Number(0), &[UNLIMITED, "0"];
    MAX_IN_FLIGHT: Producer, "max.in.flight.requests.per.connection", "", Kind::Number(1), &["5", "6"];
    DELIVERY_TIMEOUT: Producer, "delivery.timeout.ms", "", Kind::Time(0), &[];
    REQUEST_TIMEOUT: Producer, "request.timeout.ms", "", Kind::Time(0), &[];
    LINGER: Producer, "linger.ms", "", Kind::Time(0), &[];
    RETRY_BACKOFF: Producer, "retry.backoff.ms", "", Kind::Time(0), &[];
    MAX_BLOCK: Producer, "max.block.ms", "", Kind::Time(0), &[];
    BUFFER_MEMORY: Producer, "buffer.memory", "producer.buffer-memory", Kind::Size, &[];
    TRANSACTIONAL_ID: Producer, "transactional.id", "producer.transaction-id-prefix", Kind::Name, &[];
    AUTO_COMMIT: Consumer, "enable.auto.commit", "consumer.enable-auto-commit", Kind::Boolean, BOTH;
    ACK_MODE: Consumer, "ack-mode", "listener.ack-mode", Kind::Words(ACK_MODES), &["batch", "record", "manual"];
    LISTENER_TYPE: Consumer, "listener.type", "listener.type", Kind::Words(&["single", "batch"]), &[];
    ASYNC_ACKS: Consumer, "async-acks", "listener.async-acks", Kind::Boolean, BOTH;
    RETRY_TOPICS: Consumer, "retry.topic.enabled", "retry.topic.enabled", Kind::Boolean, BOTH;
    OFFSET_RESET: Consumer, "auto.offset.reset", "consumer.auto-offset-reset", Kind::OffsetReset, &["latest", "earliest", "none"];
    MAX_POLL_RECORDS: Consumer, "max.poll.records", "consumer.max-poll-records", Kind::Number(1), &[];
    MAX_POLL_INTERVAL: Consumer, "max.poll.interval.ms", "consumer.max-poll-interval", Kind::Time(1), &[];
    SESSION_TIMEOUT: Consumer, "session.timeout.ms", "", Kind::Time(0), &[];
    HEARTBEAT_INTERVAL: Consumer, "heartbeat.interval.ms", "consumer.heartbeat-interval", Kind::Time(0), &[];
    GROUP_PROTOCOL: Consumer, "group.protocol", "", Kind::Words(&["classic", "consumer"]), &["classic", "consumer"];
    ASSIGNOR: Consumer, "partition.assignment.strategy", "", Kind::Assignors, &[];
    INSTANCE_ID: Consumer, "group.instance.id", "", Kind::Name, &[];
    ISOLATION_LEVEL: Consumer, "isolation.level", "consumer.isolation-level", Kind::Words(&["read_uncommitted", "read_committed"]), &[];
    KEY_DESERIALIZER: Consumer, "key.deserializer", "consumer.key-deserializer", Kind::Deserializer, &[];
    VALUE_DESERIALIZER: Consumer, "value.deserializer", "consumer.value-deserializer", Kind::Deserializer, &[];
    REPLICATION_FACTOR: Topic, "replication.factor", "", Kind::Number(1), &["1", "2", "3"];
    MIN_ISR: Topic, "min.insync.replicas", "", Kind::Number(1), &["1", "2", "3"];
    UNCLEAN: Topic, "unclean.leader.election.enable", "", Kind::Boolean, BOTH;
}

impl Setting {
    /// Whether a value stands for the default. Spring passes an empty `acks` or `auto.offset.reset` on, and the client rejects it.
    pub(crate) fn is_unset_by(&self, value: &str) -> bool {
        value.trim().is_empty() && ![ACKS, OFFSET_RESET].contains(&self)
    }

    /// Whether Spring's listener container has it, and the consumer does not.
    pub(crate) fn is_of_container(&self) -> bool {
        [ACK_MODE, LISTENER_TYPE, ASYNC_ACKS, RETRY_TOPICS].contains(&self)
    }

    /// Spring Boot's key for it.
    pub(crate) fn spring_key(&self) -> String {
        match self.property {
            "" => format!("spring.kafka.{}.properties.{}", self.side.name(), self.name),
            property => format!("spring.kafka.{property}"),
        }
    }

    /// The setting that a client knows by this name.
    pub(crate) fn of_client(name: &str) -> Option<&'static Setting> {
        ALL.iter().copied().find(|it| it.name == name && it.side != Topic && !it.is_of_container())
    }
}

/// The client that a key shows to exist, because only that client has it.
pub(crate) fn side_of_key(key: &str) -> Option<Side> {
    match key {
        "request.timeout.ms" | "retry.backoff.ms" => None,
        "key.serializer" | "value.serializer" | "batch.size" | "compression.type"
        | "max.request.size" | "partitioner.class" => Some(Producer),
        "group.id"
        | "auto.commit.interval.ms"
        | "fetch.min.bytes"
        | "fetch.max.wait.ms"
        | "max.partition.fetch.bytes" => Some(Consumer),
        _ => Setting::of_client(key).map(|setting| setting.side),
    }
}

/// A name as Spring Boot compares it: in lower case, and without dashes and underscores.
pub(crate) fn uniform(name: &str) -> String {
    name.chars().filter(char::is_ascii_alphanumeric).map(|it| it.to_ascii_lowercase()).collect()
}

/// The parts of a key. Brackets keep a part together.
pub(crate) fn elements(key: &str) -> impl Iterator<Item = &str> {
    let parts = key.split(['[', ']']).enumerate();
    let parts = parts.flat_map(|(index, part)| part.split(move |it| it == '.' && index % 2 == 0));
    parts.filter(|part| !part.is_empty())
}

/// A key with each of its parts in that spelling. Source: `ConfigurationPropertyName`.
pub(crate) fn relaxed(key: &str) -> String {
    Vec::from_iter(elements(key).map(uniform)).join(".")
}

/// A number with one of these units.
fn scaled(text: &str, units: &[(&str, u64)]) -> Option<u64> {
    let digits = text.trim_end_matches(char::is_alphabetic);
    let (_, factor) = units.iter().find(|(unit, _)| *unit == &text[digits.len()..])?;
    digits.trim().replace('_', "").parse::<u64>().ok()?.checked_mul(*factor)
}

fn millis(text: &str) -> Option<u64> {
    const UNITS: &[(&str, u64)] =
        &[("", 1), ("ms", 1), ("s", 1_000), ("m", 60_000), ("h", 3_600_000), ("d", 86_400_000)];
    match text.strip_prefix("pt") {
        Some(iso) => iso
            .split_inclusive(char::is_alphabetic)
            .try_fold(0, |sum: u64, part| sum.checked_add(scaled(part, UNITS)?)),
        None => scaled(text, UNITS),
    }
}

impl Kind {
    /// A value as Kafka writes it; `None` if it is not valid.
    pub(crate) fn read(self, text: &str) -> Option<String> {
        let text = text.to_ascii_lowercase();
        let word = |words: &[&str]| {
            words
                .iter()
                .find(|it| uniform(it) == uniform(&text) && !text.contains(['#', '"']))
                .map(ToString::to_string)
        };
        let at_least =
            |least, number: Option<u64>| number.filter(|it| *it >= least).map(|it| it.to_string());
        match self {
            Kind::Acks if text == "-1" => Some("all".to_owned()),
            Kind::Acks => ["all", "1", "0"].contains(&&*text).then_some(text),
            Kind::Boolean if ["true", "yes", "on"].contains(&&*text) => Some("true".to_owned()),
            Kind::Boolean => ["false", "no", "off"].contains(&&*text).then(|| "false".to_owned()),
            Kind::Words(words) => word(words),
            Kind::Number(least) => at_least(least, scaled(&text, &[("", 1)])),
            Kind::Time(least) => at_least(least, millis(&text)),
            Kind::Size => at_least(
                0,
                scaled(
                    &text,
                    &[("", 1), ("b", 1), ("kb", 1 << 10), ("mb", 1 << 20), ("gb", 1 << 30)],
                ),
            ),
            // The first assignor that every member has is used.
            Kind::Assignors => Some(
                match text.split(',').next().unwrap_or_default() {
                    first if first.contains("cooperativesticky") => "cooperative-sticky",
                    first if first.contains("sticky") => "sticky",
                    first if first.contains("roundrobin") => "roundrobin",
                    first if first.contains("range") => "range",
                    _ => SET,
                }
                .to_owned(),
            ),
            Kind::OffsetReset if text.starts_with("by_duration:") => Some("by_duration".to_owned()),
            Kind::OffsetReset => word(&["latest", "earliest", "none"]),
            Kind::Deserializer => {
                let has_name = |name: &&&str| text.contains(&name.to_ascii_lowercase());
                Some(TOLERANT_DESERIALIZERS.iter().find(has_name).unwrap_or(&SET).to_string())
            }
            Kind::Name => Some(SET.to_owned()),
        }
    }

    pub(crate) fn expected(self, lang: Lang) -> String {
        match self {
            Kind::Acks => words::one_of(lang, "all, 1, 0"),
            Kind::Boolean => words::one_of(lang, BOTH.join(", ")),
            Kind::Words(all) => words::one_of(lang, all.join(", ")),
            Kind::OffsetReset => words::one_of(lang, "latest, earliest, none"),
            Kind::Number(least) | Kind::Time(least) => words::a_number(lang, least),
            Kind::Size | Kind::Assignors | Kind::Deserializer | Kind::Name => {
                words::a_number(lang, 0)
            }
        }
    }
}
