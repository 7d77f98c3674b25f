//! The first of two passes over the inputs. A line's age depends on a snapshot and a time zone, which can come after it.

use highwater_input::{cleaned, is_log, strip_markup};

use super::patterns::may_be_message;
use super::stern::Stern;
use super::tails::Tails;
use super::timestamp::Timestamp;
use super::zones::Clocks;
use super::{Entry, is_tool_output};
use crate::paste::blocks::error::Parsed;
use crate::paste::blocks::flood::Flood;
use crate::paste::blocks::lines::Line;
use crate::paste::blocks::{Input, MAX_BYTES};
use crate::paste::snapshot_time::SnapshotTime;
use crate::paste::{Paste, count_line_breaks, has_topic_data, routine};

/// What one input contains.
#[derive(Default)]
pub(crate) struct Summary {
    /// The size of its decoded text.
    pub(crate) bytes: usize,
    /// Whether some line has a log level or a time.
    pub(crate) has_log_format: bool,
    pub(super) has_tool_output: bool,
    has_topic_data: bool,
    may_have_message: bool,
    has_message: bool,
    pub(crate) is_server_log: bool,
    /// Whether some line is not one of Kafka's routine lines.
    has_other_lines: bool,
    lines: usize,
    pub(super) clocks: Clocks,
    pub(super) tails: Tails,
    pub(super) stern: Stern,
    /// Of its latest snapshot.
    taken_at: Option<i64>,
}

impl Summary {
    pub(crate) fn of(input: &Input<'_>) -> Parsed<Summary> {
        let mut summary = Summary::default();
        let (mut time, mut flood) = (SnapshotTime::default(), Flood::default());
        input.for_each_chunk(&mut |chunk| {
            summary.bytes += chunk.len();
            let chunk = cleaned(chunk);
            if flood.read(&chunk, summary.lines)? {
                summary.read(&chunk);
            } else {
                summary.lines += count_line_breaks(&chunk);
            }
            time.read(&chunk);
            Ok(())
        })?;
        summary.tails.end();
        summary.stern.end_run();
        summary.taken_at = time.latest.as_deref().and_then(utc);
        Ok(summary)
    }

    /// Whether the input is a log in its own right, unlike the errors of a tool that failed.
    fn is_log(&self) -> bool {
        self.has_message
            || self.has_edges_of_log()
            || self.has_log_format && (self.is_server_log || !self.has_other_lines)
    }

    /// Whether the input has lines that only the first pass can tell to be the beginning or the end of a log.
    fn has_edges_of_log(&self) -> bool {
        !self.tails.is_empty() || self.stern.has_ends()
    }

    fn read(&mut self, chunk: &str) {
        // Searching a whole chunk is much faster than searching each of its lines.
        let (may_have_topics, may_be_server) =
            (has_topic_data(chunk), routine::is_from_server(chunk));
        for raw in chunk.lines() {
            self.lines += 1;
            if raw.len() < "isrs".len() && !self.tails.may_begin() {
                continue;
            }
            let raw = strip_markup(raw);
            let Some(prefixed) = Line::new(self.lines, &raw) else { continue };
            let line = prefixed.text;
            if is_tool_output(line) {
                self.has_tool_output = true;
                self.tails.read_output();
                continue;
            }
            let time = Timestamp::of_line(line);
            self.tails.read(&prefixed, time);
            if time.is_none() {
                self.stern.read(self.lines, line);
            }
            let has_level_or_time = || time.is_some() || is_log(line);
            if may_have_topics && !self.has_topic_data {
                self.has_topic_data =
                    !has_level_or_time() && !may_be_message(line) && has_topic_data(line);
            }
            if line.len() < "00:00:00".len() {
                continue;
            }
            self.has_log_format =
                self.has_log_format || prefixed.container_time.is_some() || has_level_or_time();
            let is_from_server = may_be_server && routine::is_from_server(line);
            self.is_server_log |= is_from_server;
            self.has_other_lines = self.has_other_lines || !routine::is_routine(line);
            if !self.has_message && !super::lists_directories(line) && may_be_message(line) {
                self.may_have_message = true;
                self.has_message = Entry::parse(0, line).is_some();
            }
            self.clocks.read(&prefixed, time, is_from_server);
        }
    }
}

/// What all inputs together show.
#[derive(Clone, Copy, PartialEq, Default)]
pub(crate) struct Context {
    /// Whether logs are read. A tool's few log lines without a known message are left to the reader of topics.
    is_expected: bool,
    /// Whether some input is a log, and none describes topics.
    pub(super) is_alone: bool,
    /// The time of a snapshot.
    pub(super) snapshot: Option<i64>,
}

impl Context {
    pub(crate) fn of(inputs: &[Summary]) -> Context {
        let has_log = inputs.iter().any(Summary::is_log);
        let taken_at = inputs.iter().filter_map(|it| it.taken_at).max();
        Context {
            is_expected: has_log
                || taken_at.is_some()
                || inputs.iter().any(|it| it.bytes > MAX_BYTES || it.is_server_log),
            is_alone: has_log && !inputs.iter().any(|it| it.has_tool_output || it.has_topic_data),
            snapshot: taken_at,
        }
    }

    /// What holds if the inputs turn out to have these topics.
    pub(crate) fn beside(self, paste: &Paste) -> Context {
        let taken_at = paste.taken_at.as_deref().and_then(utc);
        let snapshot = self.snapshot.filter(|assumed| taken_at == Some(*assumed));
        Context { is_alone: false, snapshot, ..self }
    }

    /// Whether an input has lines that are read as a log.
    pub(crate) fn has_log(self, input: &Summary) -> bool {
        self.is_expected
            && (input.has_log_format || input.may_have_message || input.has_edges_of_log())
    }
}

/// The seconds since 1970 of a time with a zone, such as `2027-01-05T02:30:00Z`.
#[must_use]
pub fn utc(text: &str) -> Option<i64> {
    Timestamp::of_line(text)?.utc()
}
