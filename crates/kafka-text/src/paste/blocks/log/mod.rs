//! Finds the messages about replication in the logs of brokers, controllers and clients.

mod messages;

use highwater_input::{is_fence, is_log, is_prompt};

use super::lines::Line;
use crate::paste::{has_topic_data, topics};
pub use messages::Message;
use messages::{Patterns, may_be_message};

/// The logs of all inputs.
#[derive(Default)]
pub struct Log {
    pub entries: Vec<Entry>,
    /// The number of lines that are not blank, without stack frames.
    pub lines: usize,
    /// How many of them have no known message.
    pub unrecognized: usize,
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
    pub(super) fn has_entries(&self) -> bool {
        !self.entries.is_empty()
    }

    /// Whether it shows that a replica or a broker has dropped out.
    pub(super) fn has_fault(&self) -> bool {
        use Message::{
            ControlledShutdown, Fenced, IsrShrank, IsrUpdated, LogDirFailed, NotEnoughReplicas,
            NotEnoughReplicasAfterAppend, TruncationRefused,
        };
        self.entries.iter().any(|entry| {
            matches!(
                entry.message,
                IsrShrank { .. }
                    | IsrUpdated { is_under_min: true, .. }
                    | Fenced { .. }
                    | ControlledShutdown { .. }
                    | LogDirFailed
                    | TruncationRefused
                    | NotEnoughReplicas { .. }
                    | NotEnoughReplicasAfterAppend
            )
        })
    }

    fn patterns(&mut self) -> &Patterns {
        self.patterns.get_or_insert_with(Patterns::new)
    }
}

/// Whether a text may have a known message.
pub(super) fn has_message(text: &str) -> bool {
    may_be_message(text)
}

/// Reads one input.
pub(super) struct Reader<'a> {
    log: &'a mut Log,
    /// Whether the input has a known message. Otherwise its log lines are noise.
    is_log: bool,
    is_alone: bool,
    /// The latest line with a log level, unless it is a message by itself. An exception below it has its time and partition.
    above: String,
    is_listing_settings: bool,
}

impl<'a> Reader<'a> {
    pub(super) fn new(log: &'a mut Log, lines: &[Line<'_>]) -> Reader<'a> {
        let mut candidates = lines.iter().filter(|line| may_be_message(line.text));
        let has_message = candidates.any(|line| log.patterns().entry(line.text).is_some());
        let is_data = |text| {
            topics::is_output(text)
                || !is_log(text) && !may_be_message(text) && has_topic_data(text)
        };
        let is_alone = has_message && !lines.iter().any(|line| is_data(line.text));
        Reader {
            log,
            is_log: has_message,
            is_alone,
            above: String::new(),
            is_listing_settings: false,
        }
    }

    /// Whether the input describes no topics.
    pub(super) fn is_alone(&self) -> bool {
        self.is_alone
    }

    /// Whether the next line may belong to the settings that a broker or a client logs whenever it starts.
    pub(super) fn is_listing_settings(&self) -> bool {
        self.is_listing_settings
    }

    /// Returns whether the line belongs to the log.
    pub(super) fn read(&mut self, line: &Line<'_>) -> bool {
        let text = line.text;
        if !self.is_log || is_fence(text) {
            return false;
        }
        self.is_listing_settings =
            text.ends_with("Config values:") || self.is_listing_settings && text.contains(" =");
        if text.starts_with("at ") || text.starts_with("... ") {
            return true;
        }
        let (patterns, has_level) = (self.log.patterns(), is_log(text));
        let mut entry = may_be_message(text).then(|| patterns.entry(text)).flatten();
        if entry.is_none() && !has_level && (is_prompt(text) || !self.is_alone) {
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
