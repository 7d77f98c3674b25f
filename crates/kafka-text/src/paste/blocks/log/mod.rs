//! Finds the messages about replication in the logs of brokers, controllers and clients.

mod age;
mod clients;
mod messages;
mod patterns;
mod reader;
mod servers;
mod timeline;
mod timestamp;

use std::collections::BTreeSet;

use highwater_input::{clean, is_log, strip_colours, strip_markup, unquote};

use super::{Input, MAX_BYTES};
use crate::paste::other_lines::OtherLines;
use crate::paste::{Paste, has_topic_data, routine, snapshot, topics};
pub use age::Zone;
pub use messages::Message;
use patterns::may_be_message;
pub(super) use reader::{Reader, Use};
use timestamp::Timestamp;

/// The logs of all inputs.
#[derive(Default)]
pub struct Log {
    /// In the order of their times.
    pub entries: Vec<Entry>,
    /// The number of lines that are not blank, without stack frames.
    pub lines: usize,
    /// How many of them have no known message.
    pub unrecognized: usize,
    pub(super) ages: Ages,
    pub(super) context: Context,
    /// What the lines that the reader of topics doesn't get say against an all-clear.
    other_lines: OtherLines,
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
    /// The broker that wrote it.
    pub broker: Option<u32>,
    /// As `orders-0`.
    pub partition: Option<String>,
    /// Whether a snapshot shows the cluster after this event.
    pub is_outdated: bool,
    /// Counted through all inputs.
    line: usize,
}

/// What a first look at all inputs shows.
#[derive(Clone, Copy, PartialEq, Default)]
pub(super) struct Context {
    /// Whether logs are read. A tool's few log lines without a known message are left to the reader of topics.
    is_expected: bool,
    /// Whether some input has a known message, and none describes topics.
    is_alone: bool,
    /// The time of a snapshot, and the time zone of the brokers' logs.
    snapshot: Option<(i64, Zone)>,
}

impl Context {
    pub(super) fn of(inputs: &[Input<'_>]) -> Context {
        let texts = || inputs.iter().map(|input| input.text);
        let has_message = texts()
            .flat_map(candidates)
            .any(|line| may_be_message(line) && Entry::parse(0, &clean(line)).is_some());
        let is_data = |line| is_tool_output(line) || has_topic_data(line) && !is_log_line(line);
        let snapshot = texts().filter_map(snapshot::taken_at).max().and_then(utc).map(|taken_at| {
            let logs = texts().filter(|text| is_server_log(text));
            (taken_at, Zone::of(logs.flat_map(plain_lines), taken_at))
        });
        Context {
            is_expected: has_message
                || snapshot.is_some()
                || texts().any(|it| it.len() > MAX_BYTES || is_server_log(it)),
            is_alone: has_message && !texts().flat_map(str::lines).any(is_data),
            snapshot,
        }
    }

    /// What holds if the inputs turn out to have these topics.
    pub(super) fn beside(self, paste: &Paste) -> Context {
        let taken_at = paste.taken_at.as_deref().and_then(utc);
        let snapshot = self.snapshot.filter(|(assumed, _)| taken_at == Some(*assumed));
        Context { is_alone: false, snapshot, ..self }
    }

    /// Whether a text has lines that are read as a log.
    pub(super) fn has_log(self, text: &str) -> bool {
        self.is_expected && candidates(text).any(is_log_line)
    }

    /// A broker writes several files, of which only one shows the time zone.
    fn zone_of(self, text: &str) -> Zone {
        let Some((taken_at, of_servers)) = self.snapshot else { return Zone::Unknown };
        match Zone::of(plain_lines(text), taken_at) {
            Zone::AssumedUtc | Zone::Unknown if is_server_log(text) => of_servers,
            own => own,
        }
    }
}

impl Log {
    pub(super) fn new(context: Context) -> Log {
        Log { context, ..Log::default() }
    }

    /// Orders the entries, and returns what the reader of topics has to know.
    pub(super) fn finish(&mut self) -> OtherLines {
        timeline::merge(&mut self.entries);
        let is_loss = |it: &&Entry| matches!(it.message, Message::TruncatedCommitted { .. });
        for entry in self.entries.iter().filter(is_loss).filter(|it| !it.is_outdated) {
            self.other_lines.add_fault(entry.line);
        }
        std::mem::take(&mut self.other_lines)
    }
}

fn utc(text: &str) -> Option<i64> {
    let time = Timestamp::of_line(text)?;
    Some(time.seconds - time.offset?)
}

pub(super) fn has_log_format(text: &str) -> bool {
    candidates(text).any(has_level_or_time)
}

fn has_level_or_time(line: &str) -> bool {
    is_log(&strip_colours(line)) || Timestamp::of_line(line).is_some()
}

fn is_log_line(line: &str) -> bool {
    has_level_or_time(line) || may_be_message(line)
}

fn is_server_log(text: &str) -> bool {
    candidates(text).any(routine::is_from_server)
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

/// The lines that may be from a log.
fn candidates(text: &str) -> impl Iterator<Item = &str> {
    // None is shorter than a time of day.
    text.lines().filter(|line| line.len() >= 8 && !is_tool_output(line))
}

fn plain_lines(text: &str) -> impl Iterator<Item = String> {
    candidates(text).map(|line| unquote(&strip_markup(&clean(line))).trim().to_owned())
}
