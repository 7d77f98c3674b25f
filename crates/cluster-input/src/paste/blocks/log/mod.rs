//! Finds the messages about replication in the logs of brokers, controllers and clients.

mod clients;
mod delays;
mod exits;
mod messages;
mod metadata;
mod pattern;
mod patterns;
mod reader;
mod remainder;
mod servers;
mod starts;
mod stern;
mod summary;
mod tails;
mod timeline;
mod timestamp;
mod zones;

use std::collections::BTreeSet;

use super::Quote;
use crate::paste::other_lines::OtherLines;
use crate::paste::{Doubt, topics};
pub use exits::Exit;
pub use messages::{Message, StrayCause};
pub(super) use reader::{Reader, Use};
pub use summary::utc;
pub(super) use summary::{Context, Summary};
use zones::ServerStarts;
pub use zones::Zone;

/// The logs of all inputs.
#[derive(Default)]
pub struct Log {
    /// In the order of their times.
    pub entries: Vec<Entry>,
    /// The number of lines that are not blank, without stack frames.
    pub lines: usize,
    /// How many of them are warnings, errors or lines without a level, and have no known message.
    pub unrecognized: usize,
    /// The first error among those, or else the first of them.
    pub first_unrecognized: Option<Unrecognized>,
    pub(super) ages: Ages,
    pub(super) context: Context,
    starts: ServerStarts,
    /// What the lines that the reader of topics doesn't get say against an all-clear.
    other_lines: OtherLines,
}

/// A line without a known message.
pub struct Unrecognized {
    pub input: String,
    /// The number counts within the input.
    pub quote: Quote,
    pub is_error: bool,
}

/// How the logs compare with a snapshot.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Ages {
    /// The number of lines that it outdates.
    pub outdated: usize,
    /// The time zones on which the age of some line depends.
    pub zones: BTreeSet<Zone>,
}

/// A line with a known message.
pub struct Entry {
    pub message: Message,
    /// As `2025-03-04 09:12:40.118`, or without the date.
    pub time: Option<String>,
    /// In seconds since 1970, if the line or its prefix has a time zone.
    utc: Option<i64>,
    /// The broker that wrote it.
    pub broker: Option<u32>,
    /// As `orders-0`.
    pub partition: Option<String>,
    /// Whether a snapshot shows the cluster after this event.
    pub is_outdated: bool,
    /// The details of a fatal error.
    pub exit: Option<Box<Exit>>,
    /// The line, counted through all inputs.
    pub line: usize,
}

impl Entry {
    /// The message is known, so an answer needs none of the line's own words.
    fn quote(&self) -> Quote {
        Quote { line: self.line, text: String::new() }
    }
}

impl Log {
    pub(super) fn new(context: Context, inputs: &[Summary]) -> Log {
        let starts = ServerStarts::of(inputs.iter().map(|input| &input.clocks));
        Log { context, starts, ..Log::default() }
    }

    /// Whether the logs get an answer of their own. Beside topics they need a known message for that.
    pub(super) fn is_explained(&self) -> bool {
        !self.entries.is_empty() || self.context.is_alone && self.lines > 0
    }

    /// Orders the entries, and returns what the reader of topics has to know.
    pub(super) fn finish(&mut self) -> OtherLines {
        timeline::merge(&mut self.entries);
        // Only the merged entries show whether a truncation is a loss, and whether a fetcher has resumed.
        let is_fault = |it: &&Entry| {
            matches!(it.message, Message::TruncatedCommitted { .. } | Message::FetcherFailed)
        };
        for entry in self.entries.iter().filter(is_fault).filter(|it| !it.is_outdated) {
            self.other_lines.note(Doubt::LoggedFault(entry.quote()));
        }
        // A later snapshot can't show whether the node still has metadata that the quorum lacks.
        for entry in self.entries.iter().filter(|entry| entry.message.is_quorum_conflict()) {
            self.other_lines.note(Doubt::QuorumConflict(entry.quote()));
        }
        std::mem::take(&mut self.other_lines)
    }
}

/// Whether some line of a text has a time, a logger of Kafka or the words of a known message.
pub(super) fn may_have_log(text: &str) -> bool {
    timestamp::Timestamp::text_in(text).is_some()
        || text.contains("kafka.")
        || text.contains("|rdkafka#")
        || patterns::may_be_message(text)
}

/// kcat prints librdkafka's errors beside its topics and partitions.
fn is_tool_output(line: &str) -> bool {
    const STARTS: [&str; 3] = ["{\"partition\":", "topic \"", "\"error\":"];
    let line = line.trim_start();
    topics::is_output(line)
        || STARTS.iter().any(|start| line.starts_with(start))
        || line.starts_with("partition ") && line.contains(", leader ")
        || line.contains("isrs:")
        || line.contains("\"isrs\"")
}

/// A snapshot and `kafka-log-dirs.sh` name the error of an offline directory, as a log does.
fn lists_directories(line: &str) -> bool {
    line.contains("\"logDirs\"")
}
