//! Finds the messages about replication in the logs of brokers, controllers and clients.

mod messages;

use highwater_input::{clean, is_fence, is_log, is_prompt};

use super::lines::Line;
use super::{Input, MAX_BYTES};
use crate::paste::{configs, harmless, has_topic_data, routine, topics};
pub use messages::Message;
pub(crate) use messages::{Patterns, may_be_message};

/// The logs of all inputs.
#[derive(Default)]
pub struct Log {
    pub entries: Vec<Entry>,
    /// The number of lines that are not blank, without stack frames.
    pub lines: usize,
    /// How many of them have no known message.
    pub unrecognized: usize,
    /// Whether some input has a known message.
    is_expected: bool,
    /// Whether, beyond that, no input describes topics.
    is_alone: bool,
    /// Compiled when a line first needs them.
    patterns: Option<Patterns>,
}

/// A line with a known message.
pub struct Entry {
    pub message: Message,
    /// As `2025-03-04 09:12:40.118`, or without the date.
    pub time: Option<String>,
    /// The broker that wrote it.
    pub broker: Option<u32>,
    /// As `orders-0`.
    pub partition: Option<String>,
}

impl Log {
    /// An empty log that is about to read these inputs.
    pub(super) fn of(inputs: &[Input<'_>]) -> Log {
        let mut log = Log::default();
        let texts = inputs.iter().map(|input| input.text);
        let mut lines = texts.clone().filter(|text| text.len() <= MAX_BYTES).flat_map(candidates);
        log.is_expected = lines.any(|line| log.patterns().entry(&clean(line)).is_some());
        let is_data = |line| {
            topics::is_output(line)
                || !is_log(line) && !may_be_message(line) && has_topic_data(line)
        };
        log.is_alone = log.is_expected && !texts.flat_map(str::lines).any(is_data);
        log
    }

    pub(super) fn has_entries(&self) -> bool {
        !self.entries.is_empty()
    }

    /// The log with which to read the inputs again, if this one assumed that they have no topics.
    pub(super) fn beside_topics(&self) -> Option<Log> {
        self.is_alone.then(|| Log { is_expected: true, ..Log::default() })
    }

    fn patterns(&mut self) -> &Patterns {
        self.patterns.get_or_insert_with(Patterns::new)
    }
}

/// Whether a text may have a known message.
pub(super) fn has_message(text: &str) -> bool {
    candidates(text).next().is_some()
}

/// Whether a log begins in the part of a text that is within the limit.
pub(super) fn begins(text: &str) -> bool {
    let start = &text[..text.floor_char_boundary(MAX_BYTES)];
    may_be_message(start) || start.lines().any(is_log)
}

/// The lines that may have a known message. Those of partitions, which can be very many, are not searched.
fn candidates(text: &str) -> impl Iterator<Item = &str> {
    const PARTITIONS: [&str; 3] = ["Topic:", "partition ", "{\"partition\":"];
    let is_partition = |line: &str| PARTITIONS.iter().any(|start| line.starts_with(start));
    text.lines().filter(move |line| !is_partition(line.trim_start()) && may_be_message(line))
}

/// Reads one input.
pub(super) struct Reader<'a> {
    log: &'a mut Log,
    /// Whether the input has log lines, and some input has a known message. Otherwise log lines are noise.
    is_log: bool,
    /// The latest line with a log level, unless it is a message by itself. An exception below it has its time and partition.
    above: String,
    is_listing_settings: bool,
}

impl<'a> Reader<'a> {
    pub(super) fn new(log: &'a mut Log, lines: &[Line<'_>]) -> Reader<'a> {
        let is_log_line = |line: &Line<'_>| is_log(line.text) || may_be_message(line.text);
        let has_log = log.is_expected && lines.iter().any(is_log_line);
        Reader { log, is_log: has_log, above: String::new(), is_listing_settings: false }
    }

    /// Whether the reader of topics must see the latest line too: it can prevent an all-clear.
    pub(super) fn concerns_topics(&self, text: &str) -> bool {
        let is_routine = routine::is_routine(text)
            && !may_be_message(text)
            && !has_topic_data(text)
            && !text.contains(" sensitive=");
        let matters = if self.is_listing_settings {
            text.ends_with("KafkaConfig values:") || configs::mentions_setting(text)
        } else {
            !is_routine
        };
        !self.log.is_alone && matters
    }

    /// Whether the next line may belong to the settings that a broker or a client logs whenever it starts.
    pub(super) fn is_listing_settings(&self) -> bool {
        self.is_listing_settings
    }

    /// Returns whether the line belongs to the log.
    pub(super) fn read(&mut self, line: &Line<'_>) -> bool {
        let text = line.text;
        self.is_listing_settings = harmless::lists_settings(text, self.is_listing_settings);
        if !self.is_log || is_fence(text) {
            return false;
        }
        if text.starts_with("at ") || text.starts_with("... ") {
            return true;
        }
        let may_be_other_output = self.concerns_topics(text);
        let (patterns, has_level) = (self.log.patterns(), is_log(text));
        let mut entry = may_be_message(text).then(|| patterns.entry(text)).flatten();
        if entry.is_none() && !has_level && (is_prompt(text) || may_be_other_output) {
            return false;
        }
        if has_level {
            self.above = if entry.is_none() { text.to_owned() } else { String::new() };
        } else if let Some(entry) = entry.as_mut().filter(|entry| entry.time.is_none()) {
            patterns.add_context(entry, &self.above);
        }
        self.log.lines += 1;
        self.log.unrecognized += usize::from(entry.is_none());
        self.log.entries.extend(entry);
        true
    }
}
