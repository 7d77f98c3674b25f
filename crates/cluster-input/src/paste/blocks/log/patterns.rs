//! Matches a line against the known messages.

use std::sync::{LazyLock, OnceLock};

use aho_corasick::automaton::Automaton;
use aho_corasick::dfa::DFA;
use regex_lite::Captures;

use super::pattern::Pattern;
use super::timestamp::Timestamp;
use super::{Entry, Message, clients, metadata, servers, starts};
use crate::paste::routine::has_warning;

/// Words of the line, a pattern that must match too, and the message. The first row that matches counts.
pub(super) type Row = (&'static str, &'static str, Reading);
pub(super) type Reading = fn(&Groups<'_>) -> Message;

/// Kafka's messages have their facts early, and can go on for very long.
const MAX_LENGTH: usize = 2_000;

pub(super) struct Groups<'a>(Vec<Captures<'a>>);

impl Groups<'_> {
    pub(super) fn has(&self, name: &str) -> bool {
        self.0.iter().any(|groups| groups.name(name).is_some())
    }

    /// A group without its spaces, such as numbers between commas.
    pub(super) fn list(&self, name: &str) -> String {
        self.text(name).replace(' ', "")
    }

    pub(super) fn text(&self, name: &str) -> &str {
        self.0.iter().find_map(|groups| groups.name(name)).map_or("", |group| group.as_str())
    }

    pub(super) fn offset(&self, name: &str) -> u64 {
        self.text(name).parse().unwrap_or(u64::MAX)
    }

    fn partition(&self) -> Option<String> {
        self.has("topic").then(|| format!("{}-{}", self.list("topic"), self.list("number")))
    }
}

struct Patterns {
    /// Finds the words of all rows in one pass.
    words: DFA,
    /// A pattern is compiled when a line first needs it.
    rows: Vec<(Row, OnceLock<Pattern>)>,
}

static PATTERNS: LazyLock<Patterns> = LazyLock::new(|| {
    let errors = clients::ERRORS
        .iter()
        .flat_map(|(all, reading)| all.iter().map(|words| (*words, "", *reading)));
    let rows =
        metadata::ROWS.iter().chain(servers::ROWS).chain(clients::ROWS).copied().chain(errors);
    // A line that also reports a fault counts as that fault.
    let steps =
        starts::STEPS.iter().map(|words| -> Row { (words, "", |_| Message::BrokerStarting) });
    let rows = rows.chain(starts::ROWS.iter().copied()).chain(steps);
    let rows = Vec::from_iter(rows.map(|row| (row, OnceLock::new())));
    let words = rows.iter().map(|((words, ..), _)| words);
    let words = DFA::new(words).expect("the words are few");
    Patterns { words, rows }
});

/// As Kafka, aiokafka and librdkafka name a partition, each after words that it needs.
static PARTITIONS: LazyLock<[(&str, Pattern); 3]> = LazyLock::new(|| {
    [
        ("artition", Pattern::new(r"artition[ =]{P}")),
        ("(topic='", Pattern::new(r"topic='(?<topic>[\w.-]+)', partition=(?<number>\d+)")),
        ("[thrd:", Pattern::new(r" (?<topic>[\w.-]+) \[(?<number>\d+)\]")),
    ]
});

/// The first broker that a line names as the one that logs it.
fn broker(text: &str) -> Option<u32> {
    const LABELS: [&str; 7] = [
        "broker=",
        "Broker id=",
        "BrokerLifecycleManager id=",
        "BrokerServer id=",
        "replicaId=",
        "Thread controllerId=",
        "] on broker ",
    ];
    let bytes = text.as_bytes();
    let mut numbers = (1..bytes.len())
        .filter(|at| bytes[*at].is_ascii_digit() && matches!(bytes[at - 1], b'=' | b' '));
    let start = numbers.find(|at| LABELS.iter().any(|label| text[..*at].ends_with(label)))?;
    text[start..].split(|c: char| !c.is_ascii_digit()).next()?.parse().ok()
}

/// The indices of the rows whose words a text has.
fn candidates(text: &str) -> impl Iterator<Item = usize> {
    let found = PATTERNS.words.try_find_overlapping_iter(text.into());
    found.expect("the default automaton finds overlapping words").map(|it| it.pattern().as_usize())
}

pub(super) fn may_be_message(text: &str) -> bool {
    candidates(text).next().is_some()
}

/// The node that a line's context names, as in `[Broker id=1]` or `[Partition orders-0 broker=1]`.
pub(super) fn writer(text: &str) -> Option<u32> {
    const KEYS: [&str; 4] = [" id", " nodeId", " broker", " replicaId"];
    text.match_indices('=').take(2).find_map(|(at, _)| {
        KEYS.iter().find(|key| text[..at].ends_with(**key))?;
        text[at + 1..].split([']', ',', ' ']).next()?.parse().ok()
    })
}

impl Entry {
    pub(crate) fn parse(line: usize, text: &str) -> Option<Entry> {
        let text = &text[..text.floor_char_boundary(MAX_LENGTH)];
        let mut rows = Vec::from_iter(candidates(text));
        rows.sort_unstable();
        rows.dedup();
        let (mut message, partition) = rows.into_iter().find_map(|index| {
            let ((_, pattern, reading), regex) = &PATTERNS.rows[index];
            let groups = Groups(regex.get_or_init(|| Pattern::new(pattern)).captures(text)?);
            Some((reading(&groups), groups.partition()))
        })?;
        // A warning or an error about a step of the start says more than that a broker starts.
        if message == Message::BrokerStarting && has_warning(text) {
            return None;
        }
        // Both exceptions have the same text.
        if text.contains("NotEnoughReplicasAfterAppendException") {
            message = Message::NotEnoughReplicasAfterAppend;
        }
        Some(
            Entry {
                message,
                partition,
                line,
                time: None,
                utc: None,
                exit: None,
                broker: None,
                is_outdated: false,
            }
            .with_context(text),
        )
    }

    /// Takes the time, the broker and the partition from a line, where the entry has none.
    pub(super) fn with_context(mut self, text: &str) -> Entry {
        let text = &text[..text.floor_char_boundary(MAX_LENGTH)];
        self.time = self.time.or_else(|| Timestamp::text_in(text));
        self.broker = self.broker.or_else(|| broker(text));
        self.partition = self.partition.or_else(|| {
            let mut patterns = PARTITIONS.iter().filter(|(words, _)| text.contains(words));
            patterns.find_map(|(_, regex)| Groups(regex.captures(text)?).partition())
        });
        self
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn each_row_is_found_by_its_words_and_compiles() {
        assert!(PATTERNS.rows.len() > 100);
        for (index, ((words, pattern, _), _)) in PATTERNS.rows.iter().enumerate() {
            assert!(candidates(words).any(|it| it == index), "{words}");
            assert_eq!(
                Pattern::new(pattern).captures("").is_some(),
                pattern.is_empty(),
                "{pattern}"
            );
        }
    }
}
