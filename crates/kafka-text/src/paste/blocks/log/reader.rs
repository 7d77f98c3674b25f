//! Reads the log lines of one input, one at a time.

use highwater_input::{is_fence, is_log, is_prompt};

use super::delays::Delays;
use super::exits::Exits;
use super::timestamp::Timestamp;
use super::zones::{Clocks, Zone};
use super::{Entry, Log, Message, Summary, is_tool_output};
use crate::paste::blocks::Quote;
use crate::paste::blocks::lines::Line;
use crate::paste::{configs, gaps, harmless, has_topic_data, routine};

/// A tool logs fewer lines than this.
const MAX_SHARED: usize = 10_000;

/// Who reads a line.
#[derive(PartialEq)]
pub(crate) enum Use {
    Log,
    /// The reader of topics gets it too, since it may be a tool's warning or error.
    Shared,
    Other,
}

/// A line with a time. Its exception or list of settings follows on lines without one.
#[derive(Clone, Copy)]
struct Event {
    /// Counted within the input.
    first_line: usize,
    /// Counted through all inputs.
    last_line: usize,
    is_outdated: bool,
    may_be_from_tool: bool,
    may_have_exception: bool,
}

pub(crate) struct Reader<'a> {
    log: &'a mut Log,
    name: &'a str,
    /// The number of lines in the inputs before this one.
    lines_before: usize,
    has_log: bool,
    has_tool_output: bool,
    clocks: &'a Clocks,
    delays: Delays,
    exits: Exits,
    event: Option<Event>,
    /// The latest line with a log level, if an exception can follow it. That has its time and partition.
    above: String,
    is_listing_settings: bool,
    is_in_traceback: bool,
    shared: usize,
}

impl<'a> Reader<'a> {
    pub(crate) fn new(
        log: &'a mut Log,
        name: &'a str,
        input: &'a Summary,
        lines_before: usize,
    ) -> Reader<'a> {
        Reader {
            lines_before,
            has_log: log.context.has_log(input),
            has_tool_output: log.context.snapshot.is_none() && input.has_tool_output,
            clocks: &input.clocks,
            delays: Delays::new(),
            exits: Exits::default(),
            name,
            event: None,
            above: String::new(),
            is_listing_settings: false,
            is_in_traceback: false,
            shared: 0,
            log,
        }
    }

    /// Whether the next line may belong to the settings that a broker or a client logs whenever it starts.
    pub(crate) fn is_listing_settings(&self) -> bool {
        self.is_listing_settings
    }

    pub(crate) fn read(&mut self, line: &Line<'_>) -> Use {
        let (text, number) = (line.text, self.lines_before + line.number);
        self.is_listing_settings = harmless::lists_settings(text, self.is_listing_settings);
        if !self.has_log
            || text.is_empty()
            || is_tool_output(text)
            || is_fence(text)
            || super::lists_directories(text)
        {
            return Use::Other;
        }
        if harmless::is_typed(text) {
            self.exits.end_log();
            return Use::Other;
        }
        let time = Timestamp::of_line(text);
        let adjacent = self.event.take().filter(|it| it.last_line + 1 == number);
        let adjacent = adjacent.map(|event| Event { last_line: number, ..event });
        self.is_in_traceback = adjacent.is_some()
            && time.is_none()
            && (text.starts_with("Traceback (") || self.is_in_traceback && line.indent() > 1);
        if self.is_in_traceback || gaps::is_stack_frame(text) || gaps::is_elided_frames(text) {
            self.event = adjacent;
            return if adjacent.is_some_and(|it| !it.may_be_from_tool) {
                Use::Log
            } else {
                self.share_frame()
            };
        }
        let mut entry = Entry::parse(number, text);
        let message = entry.as_ref().map(|it| &it.message);
        let has_level = is_log(text);
        let may_have_exception = (has_level || time.is_some()) && may_have_exception(text, message);
        let continued = adjacent.filter(|event| time.is_none() && self.continues(*event, text));
        let time = Timestamp::of_container(line).or(time);
        let is_outdated = time.map(|time| self.is_outdated(time, line, message));
        self.event = match continued {
            Some(event) => Some(Event {
                is_outdated: event.is_outdated && is_outdated != Some(false),
                ..event
            }),
            None => is_outdated.map(|is_outdated| Event {
                first_line: line.number,
                last_line: number,
                is_outdated,
                may_be_from_tool: self.has_tool_output && !routine::is_from_server(text),
                may_have_exception,
            }),
        };
        let is_unknown = entry.is_none() && !has_level && self.event.is_none();
        if is_unknown && (is_prompt(text) || self.concerns_topics(text, false)) {
            return Use::Other;
        }
        if has_level {
            self.above = if may_have_exception { text.to_owned() } else { String::new() };
        } else {
            entry =
                entry.map(|it| if it.time.is_none() { it.with_context(&self.above) } else { it });
        }
        let is_outdated = self.event.is_some_and(|it| it.is_outdated);
        let used = if is_outdated { Use::Log } else { self.check(number, text, entry.as_ref()) };
        self.log.lines += 1;
        match continued {
            Some(event) if is_exception(text) => {
                self.exits.read_exception(&mut self.log.entries, line, event.first_line)
            }
            None if entry.is_none()
                && !routine::is_below_warning(text)
                && !harmless::is_noise(text) =>
            {
                self.count_unrecognized(line)
            }
            _ => {}
        }
        self.log.ages.outdated += usize::from(is_outdated);
        if let Some(mut entry) = entry {
            entry.time = entry.time.or_else(|| Timestamp::text_in(line.container_time?));
            self.log.entries.push(Entry {
                is_outdated,
                utc: time.and_then(Timestamp::utc),
                ..entry
            });
            self.exits.read_entry(&mut self.log.entries, self.name, line, time);
        }
        used
    }

    fn count_unrecognized(&mut self, line: &Line<'_>) {
        self.log.unrecognized += 1;
        self.log
            .first_unrecognized
            .get_or_insert_with(|| (self.name.to_owned(), Quote::new(line.number, line.text)));
    }

    fn continues(&self, event: Event, text: &str) -> bool {
        self.is_listing_settings
            || harmless::is_logger_name(text)
            || event.may_have_exception && is_exception(text)
    }

    fn is_outdated(&mut self, time: Timestamp, line: &Line<'_>, message: Option<&Message>) -> bool {
        let Some(taken_at) = self.log.context.snapshot else { return false };
        let (text, zone) = (line.text, self.clocks.zone(line, &self.log.starts, taken_at));
        let delay = self.delays.of(text, message);
        let times = Vec::from_iter(Timestamp::of_joined_lines(text).chain([time]));
        let is_outdated_in =
            |zone: Zone| times.iter().all(|it| zone.latest(*it) + delay < taken_at);
        if time.offset.is_none()
            && !is_outdated_in(Zone::Unknown)
            && (zone == Zone::Unknown || is_outdated_in(zone))
        {
            self.log.ages.zones.insert(zone);
        }
        is_outdated_in(zone)
    }

    /// Notes what a line that may be current says against an all-clear, or leaves that to the reader of topics.
    fn check(&mut self, number: usize, text: &str, entry: Option<&Entry>) -> Use {
        // `Log::finish` sees whether it resumes.
        let is_failed_fetcher = entry.is_some_and(|it| it.message == Message::FetcherFailed);
        if is_failed_fetcher || !self.concerns_topics(text, entry.is_some()) {
            return Use::Log;
        }
        let may_be_from_tool = self.event.is_none_or(|it| it.may_be_from_tool);
        if self.is_listing_settings
            || text.contains(" sensitive=")
            || may_be_from_tool && self.shared < MAX_SHARED
        {
            self.shared += 1;
            return Use::Shared;
        }
        self.log.other_lines.add(number, text, entry);
        Use::Log
    }

    /// The reader of topics needs the frames of a tool's exception to see where that ends.
    fn share_frame(&mut self) -> Use {
        self.shared += 1;
        if self.log.context.is_alone || self.shared > MAX_SHARED { Use::Log } else { Use::Shared }
    }

    /// Whether a line can prevent an all-clear.
    fn concerns_topics(&self, text: &str, is_message: bool) -> bool {
        if self.log.context.is_alone {
            false
        } else if self.is_listing_settings {
            text.ends_with("KafkaConfig values:") || configs::mentions_setting(text)
        } else {
            is_message
                || !routine::is_routine(text)
                || has_topic_data(text)
                || text.contains(" sensitive=")
        }
    }
}

fn is_exception(text: &str) -> bool {
    let class = text.trim_start_matches("Caused by: ").trim_start_matches("Suppressed: ");
    let class = class.split(' ').next().unwrap_or_default();
    class.contains(['.', ':']) && gaps::is_exception(class)
}

/// An exception below any other line was pasted there, and its time is unknown.
fn may_have_exception(text: &str, message: Option<&Message>) -> bool {
    message.is_none() && routine::suggests_fault(text)
        || ["WARN", "ERROR", "FATAL", "DEBUG", "TRACE", "Error"]
            .iter()
            .any(|word| text.contains(word))
}
