//! Reads the log lines of one input, one at a time.

use std::collections::{BTreeMap, BTreeSet};

use highwater_input::{is_fence, is_log, is_prompt};

use super::delays::Delays;
use super::exits::Exits;
use super::remainder::{Kind, Remainder};
use super::timestamp::Timestamp;
use super::zones::Zone;
use super::{Entry, Log, Message, Summary, Unrecognized, is_tool_output};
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

/// `ReplicaManager` logs this for any failed write. The exception below it is the message.
const FAILED_APPEND: &str = "Error processing append operation on partition";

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
    /// Whether its first line lacks the logger's name, with which Kafka's default layout ends a message.
    is_open: bool,
}

/// The message that the next line of a log may continue.
#[derive(Default)]
struct Position {
    event: Option<Event>,
    /// The latest line with a log level, if an exception can follow it. That has its time and partition.
    above: String,
    is_listing_settings: bool,
    is_in_traceback: bool,
}

pub(crate) struct Reader<'a> {
    log: &'a mut Log,
    name: &'a str,
    /// The number of lines in the inputs before this one.
    lines_before: usize,
    has_log: bool,
    has_tool_output: bool,
    input: &'a Summary,
    delays: Delays,
    exits: Exits,
    /// The pod or service that the latest prefix has named.
    source: String,
    position: Position,
    /// The positions in the logs of the other pods and services, whose lines can alternate within a message.
    other_positions: BTreeMap<String, Position>,
    /// The first line of each remainder that may be newer than the description.
    current_remainders: BTreeSet<usize>,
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
            input,
            delays: Delays::new(),
            exits: Exits::default(),
            name,
            source: String::new(),
            position: Position::default(),
            other_positions: BTreeMap::new(),
            current_remainders: BTreeSet::new(),
            shared: 0,
            log,
        }
    }

    /// Whether a line may belong to the settings that a broker or a client logs whenever it starts.
    pub(crate) fn is_listing_settings(&self, line: &Line<'_>) -> bool {
        if self.is_from_other_source(line) {
            self.other_positions
                .get(line.source)
                .is_some_and(|position| position.is_listing_settings)
        } else {
            self.position.is_listing_settings
        }
    }

    /// Whether a line belongs to a message whose beginning a tail has cut off.
    pub(crate) fn is_cut_off(&self, line: &Line<'_>) -> bool {
        self.input.tails.remainder(line.number).is_some()
    }

    pub(crate) fn read(&mut self, line: &Line<'_>) -> Use {
        let (text, number) = (line.text, self.lines_before + line.number);
        if self.is_from_other_source(line) {
            self.change_source(line.source, number);
        }
        let was_listing = self.position.is_listing_settings;
        self.position.is_listing_settings = harmless::lists_settings(text, was_listing);
        if let Some(remainder) = self.input.tails.remainder(line.number) {
            self.read_remainder(line, remainder);
            return Use::Log;
        }
        if self.input.stern.is_end(line.number) {
            self.log.lines += 1;
            return Use::Log;
        }
        if !self.has_log
            || text.is_empty()
            || is_tool_output(text)
            || is_fence(text)
            || super::lists_directories(text)
        {
            return Use::Other;
        }
        // stern puts its prefix before an empty line too. A single word may be the name of a topic.
        if (text == self.source || self.other_positions.contains_key(text)) && text.contains(' ') {
            return Use::Log;
        }
        if harmless::is_typed(text) {
            self.exits.end_log();
            return Use::Other;
        }
        let time = Timestamp::of_line(text);
        let adjacent = self.position.event.take().filter(|event| event.last_line + 1 == number);
        let adjacent = adjacent.map(|event| Event { last_line: number, ..event });
        self.position.is_in_traceback = adjacent.is_some()
            && time.is_none()
            && (text.starts_with("Traceback (")
                || self.position.is_in_traceback && line.indent() > 1);
        if self.position.is_in_traceback
            || gaps::is_stack_frame(text)
            || gaps::is_elided_frames(text)
        {
            self.position.event = adjacent;
            return self.read_frame(line);
        }
        let continued = adjacent.filter(|event| time.is_none() && self.continues(*event, line));
        self.read_message(line, time, continued)
    }

    /// Reads the first line of a message, or a line that continues an event. `time` is the one that the logger has written.
    fn read_message(
        &mut self,
        line: &Line<'_>,
        time: Option<Timestamp>,
        continued: Option<Event>,
    ) -> Use {
        let (text, number) = (line.text, self.lines_before + line.number);
        let mut entry = Entry::parse(number, text);
        let message = entry.as_ref().map(|it| &it.message);
        let has_level = is_log(text);
        let is_exception = time.is_none() && gaps::begins_with_exception(text);
        let may_have_exception = (has_level || time.is_some()) && may_have_exception(text, message);
        let time = Timestamp::of_container(line).or(time);
        let is_outdated = time.map(|time| {
            let delay = self.delays.of(text, message);
            self.is_outdated(text, time, line.source, line.number, delay)
        });
        self.position.event = match continued {
            Some(event) => Some(Event {
                is_outdated: event.is_outdated && is_outdated != Some(false),
                ..event
            }),
            None => is_outdated.map(|is_outdated| Event {
                first_line: line.number,
                last_line: number,
                is_outdated,
                may_be_from_tool: self.has_tool_output && !routine::is_from_server(text),
                may_have_exception: may_have_exception || is_exception,
                is_open: routine::has_default_layout(text) && !routine::ends_with_logger(text),
            }),
        };
        let is_unknown = entry.is_none() && !has_level && self.position.event.is_none();
        if is_unknown && (is_prompt(text) || self.concerns_topics(text, false)) {
            return Use::Other;
        }
        if has_level {
            self.position.above.clear();
            self.position.above.push_str(if may_have_exception { text } else { "" });
        } else {
            entry = entry.map(|it| {
                if it.time.is_none() { it.with_context(&self.position.above) } else { it }
            });
        }
        let is_outdated = self.position.event.is_some_and(|it| it.is_outdated);
        // The message's first line has been checked.
        let is_detail = continued.is_some()
            && entry.is_none()
            && !self.position.is_listing_settings
            && !is_exception
            && !routine::suggests_fault(text);
        let used = if is_outdated || is_detail {
            Use::Log
        } else {
            self.check(number, text, entry.as_ref())
        };
        self.log.lines += 1;
        match continued {
            Some(event) if is_exception => {
                if entry.is_none() && self.position.above.contains(FAILED_APPEND) {
                    self.count_unrecognized(line);
                }
                self.exits.read_exception(&mut self.log.entries, line, event.first_line)
            }
            None if entry.is_none()
                && !text.contains(FAILED_APPEND)
                && !routine::is_below_warning(text)
                && !harmless::is_noise(text) =>
            {
                self.count_unrecognized(line)
            }
            _ => {}
        }
        self.log.ages.outdated += usize::from(is_outdated);
        if let Some(entry) = entry {
            self.add_entry(Entry { is_outdated, ..entry }, line, time);
        }
        used
    }

    fn add_entry(&mut self, mut entry: Entry, line: &Line<'_>, time: Option<Timestamp>) {
        entry.time = entry.time.or_else(|| Timestamp::text_in(line.container_time?));
        entry.utc = time.and_then(Timestamp::utc);
        self.log.entries.push(entry);
        self.exits.read_entry(&mut self.log.entries, self.name, line, time);
    }

    fn read_frame(&mut self, line: &Line<'_>) -> Use {
        match self.position.event {
            Some(event) if event.may_be_from_tool => self.share_frame(),
            // The tail of another log begins here, and the time of its exception is unknown.
            Some(event) if !event.may_have_exception && !self.position.is_in_traceback => {
                self.log.other_lines.add_unknown(event.last_line, line.text);
                self.log.lines += 1;
                self.count_unrecognized(line);
                self.position.event =
                    Some(Event { may_have_exception: true, is_outdated: false, ..event });
                Use::Log
            }
            Some(_) => Use::Log,
            None => self.share_frame(),
        }
    }

    /// Reads a line of a message whose beginning is missing. That message may have reported any fault.
    fn read_remainder(&mut self, line: &Line<'_>, remainder: &Remainder) {
        let (text, number) = (line.text, self.lines_before + line.number);
        let time = Timestamp::of_container(line);
        let delay = if remainder.kind == Kind::Unknown { self.delays.longest() } else { 0 };
        let entry = Entry::parse(number, text);
        let delay = delay.max(self.delays.of(text, entry.as_ref().map(|entry| &entry.message)));
        let is_outdated = match (time, &remainder.next) {
            (Some(time), _) => self.is_outdated(text, time, line.source, line.number, delay),
            (None, Some(next)) => self.is_outdated(text, next.time, &next.source, next.line, delay),
            (None, None) => false,
        };
        let (first_line, is_unknown) = (remainder.lines[0], remainder.kind == Kind::Unknown);
        if is_unknown && entry.is_none() && line.number == first_line {
            self.count_unrecognized(line);
        }
        if !is_outdated {
            let is_first_to_count = self.current_remainders.insert(first_line);
            if entry.is_some() {
                self.log.other_lines.add(number, text, entry.as_ref());
            } else if is_unknown && is_first_to_count {
                self.log.other_lines.add_unknown(number, text);
            } else if remainder.kind == Kind::Settings {
                self.log.other_lines.add_setting(number, text);
            }
        }
        self.log.lines += 1;
        self.log.ages.outdated += usize::from(is_outdated);
        self.position = Position::default();
        if let Some(entry) = entry {
            self.add_entry(Entry { is_outdated, ..entry }, line, time);
        }
    }

    /// A line without a prefix continues the log above it.
    fn is_from_other_source(&self, line: &Line<'_>) -> bool {
        !line.source.is_empty() && line.source != self.source
    }

    /// Continues the log of another pod or service on the line with this number.
    fn change_source(&mut self, source: &str, number: usize) {
        let (source, mut position) = self
            .other_positions
            .remove_entry(source)
            .unwrap_or_else(|| (source.to_owned(), Position::default()));
        if let Some(event) = &mut position.event {
            event.last_line = number - 1;
        }
        self.position.event.take_if(|event| event.last_line + 1 != number);
        let former_source = std::mem::replace(&mut self.source, source);
        self.other_positions.insert(former_source, std::mem::replace(&mut self.position, position));
    }

    fn count_unrecognized(&mut self, line: &Line<'_>) {
        self.log.unrecognized += 1;
        let (first, is_error) = (&mut self.log.first_unrecognized, routine::is_error(line.text));
        if first.as_ref().is_none_or(|known| is_error && !known.is_error) {
            let quote = Quote::new(line.number, line.text);
            *first = Some(Unrecognized { input: self.name.to_owned(), quote, is_error });
        }
    }

    fn continues(&self, event: Event, line: &Line<'_>) -> bool {
        let text = line.text;
        let is_data = || {
            has_topic_data(text) || configs::mentions_setting(text) || text.contains(" sensitive=")
        };
        self.position.is_listing_settings
            || harmless::is_logger_name(text)
            || event.may_have_exception && gaps::begins_with_exception(text)
            || routine::is_routine_detail(text)
            || event.is_open && !event.may_be_from_tool && line.is_indented && !is_data()
    }

    /// Whether a text is older than the snapshot by `delay` seconds. `time` is from the line `number` of the log of `source`.
    fn is_outdated(
        &mut self,
        text: &str,
        time: Timestamp,
        source: &str,
        number: usize,
        delay: i64,
    ) -> bool {
        let Some(taken_at) = self.log.context.snapshot else { return false };
        let zone = self.input.clocks.zone(source, number, &self.log.starts, taken_at);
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
        let may_be_from_tool = self.position.event.is_none_or(|it| it.may_be_from_tool);
        if self.position.is_listing_settings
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
        } else if self.position.is_listing_settings {
            text.ends_with("KafkaConfig values:") || configs::mentions_setting(text)
        } else {
            is_message
                || !routine::is_routine(text)
                || has_topic_data(text)
                || text.contains(" sensitive=")
        }
    }
}

/// An exception below any other line was pasted there, and its time is unknown.
fn may_have_exception(text: &str, message: Option<&Message>) -> bool {
    message.is_none() && routine::suggests_fault(text)
        || ["WARN", "ERROR", "FATAL", "DEBUG", "TRACE", "Error"]
            .iter()
            .any(|word| text.contains(word))
}
