//! Searches any text for what can change an answer, in any spelling. It knows no language and no format.

use std::collections::BTreeSet;
use std::ops::Range;
use std::sync::LazyLock;

use aho_corasick::AhoCorasick;

use crate::choices::CLIENT_VERSION;
use crate::doubts::{Cause, Doubt};
use crate::files::{Entry, Place};
use crate::settings::*;

/// What a text is. Each scope is searched for the terms of the earlier ones too.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(crate) enum Scope {
    /// What the readers of a cluster understand. It has topics' settings, and the names of classes in stack traces.
    Output,
    Text,
    /// A text or a key that names Kafka or a client, so that a common word is likely to be about those.
    AboutKafka,
}

use Scope::{AboutKafka, Output, Text};

const DEFAULT_REPLICAS: &str = "default.replication.factor";
/// A factory that the code makes has none of the settings in Spring's files, unless the code asks for them.
const OWN_FACTORY: &str = "DefaultKafkaConsumerFactory";

/// Names, separated by spaces, with what they can change. A name without a cause hides the shorter ones within it.
const TERMS: &[(&str, Scope, Option<Cause>)] = &[
    ("acks requiredacks produceracks kafkaacks", Output, Some(Cause::Setting(ACKS))),
    ("producer.ack kafka.ack ack.level required.ack", Output, Some(Cause::Setting(ACKS))),
    ("LeaderAck NoAck WaitForLocal RequireOne RequireNone", AboutKafka, Some(Cause::Setting(ACKS))),
    ("offsets.commit.required.acks kafka.ack.mode", Output, None),
    ("idempotence enableidempotence", Output, Some(Cause::Setting(IDEMPOTENCE))),
    ("idempotent", AboutKafka, Some(Cause::Setting(IDEMPOTENCE))),
    ("producer.retries message.send.max.retries", Output, Some(Cause::Setting(RETRIES))),
    ("retries", AboutKafka, Some(Cause::Setting(RETRIES))),
    ("max.in.flight", Text, Some(Cause::Setting(MAX_IN_FLIGHT))),
    ("transaction.id.prefix", Output, Some(Cause::Setting(TRANSACTIONAL_ID))),
    ("transactional.id", Text, Some(Cause::Setting(TRANSACTIONAL_ID))),
    ("transactional.id.expiration", Output, None),
    ("enable.auto.commit", Output, Some(Cause::Setting(AUTO_COMMIT))),
    ("auto.commit", AboutKafka, Some(Cause::Setting(AUTO_COMMIT))),
    ("auto.commit.interval", Output, None),
    ("ack.mode", Output, Some(Cause::Setting(ACK_MODE))),
    ("async.acks", Output, Some(Cause::Setting(ASYNC_ACKS))),
    ("kafka.listener.type setBatchListener", Output, Some(Cause::Setting(LISTENER_TYPE))),
    ("retry.topic.enabled", Output, Some(Cause::Setting(RETRY_TOPICS))),
    ("auto.offset.reset", Output, Some(Cause::Setting(OFFSET_RESET))),
    ("offset.reset", AboutKafka, Some(Cause::Setting(OFFSET_RESET))),
    ("replication.factor", AboutKafka, Some(Cause::Setting(REPLICATION_FACTOR))),
    ("TopicBuilder NewTopic", Text, Some(Cause::Setting(REPLICATION_FACTOR))),
    (DEFAULT_REPLICAS, Output, Some(Cause::Setting(REPLICATION_FACTOR))),
    (OWN_FACTORY, Text, Some(Cause::Setting(OFFSET_RESET))),
    ("Async", AboutKafka, Some(Cause::Threads)),
    ("env_file envFrom", Output, Some(Cause::Variables)),
    ("spring.cloud.config.uri PropertySource setAdditionalProfiles", Text, Some(Cause::Source)),
    ("offsets.topic.replication.factor state.log.replication.factor", Output, None),
    ("min.insync.replicas", Text, Some(Cause::Setting(MIN_ISR))),
    ("unclean.leader.election", Text, Some(Cause::Setting(UNCLEAN))),
    (
        "DeadLetterPublishingRecoverer DefaultErrorHandler CommonErrorHandler CommonContainerStoppingErrorHandler \
         SeekToCurrentErrorHandler KafkaListenerErrorHandler RetryableTopic RetryTopicConfiguration DltHandler",
        Text,
        Some(Cause::ErrorHandler),
    ),
    (
        "KafkaTemplate KafkaProducer ProducerFactory spring.kafka.producer",
        Text,
        Some(Cause::Client(Side::Producer)),
    ),
    (
        "KafkaListener KafkaConsumer ConsumerFactory spring.kafka.consumer",
        Text,
        Some(Cause::Client(Side::Consumer)),
    ),
    ("spring.profiles.active", Output, Some(Cause::Profiles)),
    (
        "spring.profiles.include spring.profiles.group spring.profiles.default spring.config.import spring.config.location \
         spring.config.additional-location spring.config.name spring.application.json",
        Output,
        Some(Cause::Source),
    ),
    ("interceptor.classes", AboutKafka, Some(Cause::Interceptor)),
    ("spring.cloud.stream mp.messaging", Text, Some(Cause::Framework)),
    (
        "kafkajs sarama kafka-go franz-go aiokafka confluent-kafka kafka-python from.kafka.import rdkafka librdkafka",
        Text,
        Some(Cause::Framework),
    ),
    ("io.confluent.kafka", Output, None),
];

/// Lines in which a term is only a topic's name, an import, or a client's remark on the values that it has logged.
const NOT_SETTINGS: [&str; 3] = ["Topic: ", "Idempotence will be disabled", "were supplied but"];

type Term = (&'static str, Scope, Option<Cause>);

static SEARCH: LazyLock<(Vec<Term>, AhoCorasick)> = LazyLock::new(|| {
    let terms = TERMS.iter().flat_map(|(names, scope, cause)| {
        names.split_whitespace().map(|name| (name, *scope, *cause))
    });
    let terms = Vec::from_iter(terms);
    let search = AhoCorasick::builder()
        .ascii_case_insensitive(true)
        .kind(Some(aho_corasick::AhoCorasickKind::NoncontiguousNFA))
        .build(terms.iter().map(|(name, ..)| letters(name)));
    (terms, search.expect("valid patterns"))
});

/// The letters and the line feeds of a text. Exactly the first letter of each word is a capital.
fn letters(text: &str) -> Vec<u8> {
    let bytes = text.as_bytes();
    let mut letters = Vec::with_capacity(bytes.len());
    let mut before = [b' '; 2];
    for (index, &byte) in bytes.iter().enumerate() {
        if byte.is_ascii_alphabetic() {
            let is_capital = byte.is_ascii_uppercase()
                && (before[1].is_ascii_lowercase()
                    || bytes.get(index + 1).is_some_and(u8::is_ascii_lowercase));
            let begins_word = is_capital
                || !before[1].is_ascii_alphabetic()
                || matches!(&before, b"-D" | b"\\n" | b"\\t");
            letters.push(if begins_word {
                byte.to_ascii_uppercase()
            } else {
                byte.to_ascii_lowercase()
            });
        } else if byte == b'\n' {
            letters.push(byte);
        }
        before = [before[1], byte];
    }
    letters
}

fn has_whole_words(letters: &[u8], range: &Range<usize>) -> bool {
    letters[range.start].is_ascii_uppercase()
        && !letters.get(range.end).is_some_and(u8::is_ascii_lowercase)
}

/// The terms in a text, each with the index of its line.
fn terms(text: &str, scope: Scope) -> Vec<(usize, &'static str, Cause)> {
    let ((terms, search), letters) = (&*SEARCH, letters(text));
    let matches =
        search.find_overlapping_iter(&letters).map(|it| (it.range(), terms[it.pattern()]));
    let mut matches = Vec::from_iter(
        matches.filter(|(range, term)| term.1 <= scope && has_whole_words(&letters, range)),
    );
    matches.sort_by_key(|(range, _)| (range.start, usize::MAX - range.end));
    let (mut found, mut line, mut counted, mut covered) = (Vec::new(), 0, 0, 0);
    for (range, (name, _, cause)) in matches {
        line += letters[counted..range.start].iter().filter(|it| **it == b'\n').count();
        counted = range.start;
        let is_within_another = range.end <= covered;
        found.extend(cause.filter(|_| !is_within_another).map(|cause| (line, name, cause)));
        covered = covered.max(range.end);
    }
    found
}

/// Where a build file or a log names a Java client before 3.0, or Spring Boot up to 2.5, which has such a client.
fn old_release(text: &str) -> Option<usize> {
    let names = [
        ("kafka-clients", (3, 0)),
        ("Kafka version", (3, 0)),
        ("spring-boot-starter-parent", (2, 6)),
        ("org.springframework.boot", (2, 6)),
    ];
    names.into_iter().find_map(|(name, first_new)| {
        text.match_indices(name).map(|(at, _)| at).find(|at| {
            let words = text[at + name.len()..].split(|it: char| !it.is_alphanumeric()).filter(|it| !it.is_empty());
            let mut numbers = words.skip_while(|it| ["artifactId", "version"].contains(it)).map(str::parse::<u8>);
            matches!((numbers.next(), numbers.next()), (Some(Ok(major)), Some(Ok(minor))) if (major, minor) < first_new)
        })
    })
}

/// The number of the first line of a text that has a name, in any spelling.
pub(crate) fn line_of(text: &str, name: &str) -> Option<usize> {
    let (letters, name) = (letters(text), Some(letters(name)).filter(|it| !it.is_empty())?);
    let mut windows = letters.windows(name.len()).enumerate();
    let (start, _) = windows.find(|(start, window)| {
        window.eq_ignore_ascii_case(&name)
            && has_whole_words(&letters, &(*start..start + name.len()))
    })?;
    Some(1 + letters[..start].iter().filter(|it| **it == b'\n').count())
}

/// What a key mentions that no client gets from Spring. A value can have settings too, as in `acks=1;linger.ms=5`.
pub(crate) fn in_entry(entry: &Entry) -> Vec<Doubt> {
    let key = uniform(&entry.key);
    if key.starts_with("logging") || key.ends_with("topic") {
        return Vec::new();
    }
    let names_client = ["kafka", "producer", "consumer"].iter().any(|it| key.contains(it));
    let scope = if names_client { AboutKafka } else { Text };
    let of_key = terms(&entry.key, scope).into_iter().map(|(_, name, cause)| match cause {
        // One name stands for all keys of a framework.
        Cause::Framework => Doubt { subject: name.to_owned(), ..Doubt::in_entry(cause, entry) },
        _ => Doubt::in_entry(cause, entry),
    });
    let is_name = ["topic", "group", "destination", "queue"].iter().any(|it| key.contains(it));
    let has_settings = !is_name || entry.value.contains('=');
    let of_value = terms(if has_settings { &entry.value } else { "" }, scope);
    let of_value = of_value
        .into_iter()
        .map(|(.., cause)| Doubt { value: None, ..Doubt::in_entry(cause, entry) });
    // The names of classes are also the names of metrics and loggers.
    let is_setting = |it: &Doubt| {
        !matches!(
            it.cause,
            Cause::Client(_) | Cause::ErrorHandler | Cause::Threads | Cause::Variables
        )
    };
    of_key.chain(of_value).filter(is_setting).collect()
}

/// The search of one input, which can come in chunks of whole lines.
pub(crate) struct Search<'a> {
    start: Place,
    scope: Scope,
    /// The numbers of the lines that a reader has explained.
    explained: &'a BTreeSet<usize>,
    /// The first mention of each cause.
    pub(crate) found: Vec<Doubt>,
}

impl<'a> Search<'a> {
    pub(crate) fn new(start: &Place, scope: Scope, explained: &'a BTreeSet<usize>) -> Search<'a> {
        Search { start: start.clone(), scope, explained, found: Vec::new() }
    }

    pub(crate) fn add(&mut self, chunk: &str) {
        let lines = Vec::from_iter(chunk.lines());
        for (index, name, cause) in terms(chunk, self.scope) {
            let (line, number) = (lines[index], self.start.line + index);
            let is_harmless = match name {
                _ if line.starts_with("import ") => cause != Cause::Framework,
                DEFAULT_REPLICAS => {
                    line.trim_end_matches(['"', '\'', ' ']).ends_with(['2', '3', '4', '5'])
                }
                OWN_FACTORY => chunk.contains("buildConsumerProperties"),
                "Async" => !line.contains("@Async") || !chunk.contains("@KafkaListener"),
                _ => self.scope == Output && NOT_SETTINGS.iter().any(|it| line.contains(it)),
            };
            let is_known =
                self.explained.contains(&number) || self.found.iter().any(|it| it.cause == cause);
            let name = match cause {
                Cause::Setting(setting) if !name.starts_with(char::is_uppercase) => setting.name,
                _ => name,
            };
            self.found.extend(
                (!is_harmless && !is_known)
                    .then(|| Doubt::in_text(cause, name, self.start.at(number))),
            );
        }
        if let Some(at) =
            old_release(chunk).filter(|_| self.found.iter().all(|it| it.cause != Cause::OldClient))
        {
            let place = self.start.at(self.start.line + chunk[..at].matches('\n').count());
            self.found.push(Doubt::in_text(Cause::OldClient, CLIENT_VERSION, place));
        }
        self.start.line += lines.len();
    }
}
