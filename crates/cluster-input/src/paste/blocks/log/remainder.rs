//! Decides whether lines without a time are what remains of a logged message, and what kind of message that was.

use highwater_input::is_log;

use super::timestamp::Timestamp;
use crate::paste::blocks::lines::Line;
use crate::paste::{gaps, harmless, routine};

/// No message has more lines. A broker has about 400 settings.
const MAX_LINES: usize = 5_000;

/// The lines of a message whose beginning a tail has cut off.
pub(super) struct Remainder {
    /// Their numbers.
    pub(super) lines: Vec<usize>,
    pub(super) kind: Kind,
    /// The next message of the same log, which is not older.
    pub(super) next: Option<NextMessage>,
}

#[derive(Clone, Copy, PartialEq)]
pub(super) enum Kind {
    Settings,
    Routine,
    /// A stack trace, or other lines whose message may have reported a fault.
    Unknown,
}

pub(super) struct NextMessage {
    pub(super) source: String,
    pub(super) line: usize,
    pub(super) time: Timestamp,
}

/// What a line can be in a log.
#[derive(Clone, Copy, PartialEq)]
pub(super) enum Shape {
    /// The first line of a message.
    Message,
    /// `name = value`
    Setting,
    /// The first line of a stack trace.
    Exception,
    /// Any later line of a stack trace.
    Frame,
    /// A line of a routine message that has several.
    Detail,
    /// In Kafka's default layout, a message ends with the name of its logger.
    LastLine,
    Indented,
    Other,
}

impl Shape {
    pub(super) fn of(line: &Line<'_>) -> Shape {
        let text = line.text;
        if setting_name(text).is_some() {
            Shape::Setting
        } else if gaps::is_stack_frame(text) && !ends_with_kafka_logger(text)
            || gaps::is_elided_frames(text)
            || ["Caused by: ", "Suppressed: "].iter().any(|start| text.starts_with(start))
        {
            Shape::Frame
        } else if gaps::begins_with_exception(text) {
            Shape::Exception
        } else if is_log(text) {
            Shape::Message
        } else if ends_with_kafka_logger(text) {
            Shape::LastLine
        } else if routine::is_routine_detail(text) {
            Shape::Detail
        } else if line.is_indented {
            Shape::Indented
        } else {
            Shape::Other
        }
    }
}

/// Consecutive lines of one log, which may turn out to be a remainder.
#[derive(Default)]
pub(super) struct Run {
    lines: Vec<usize>,
    /// Whether some line can only be from a log.
    is_logged: bool,
    /// Whether the first line could also have been pasted above a log, as an exception often is.
    may_be_pasted: bool,
    /// Whether the first line can be the end of a setting, or of the heading above the settings.
    may_precede_settings: bool,
    has_heading: bool,
    has_trace: bool,
    /// Whether a logger's name has ended the message.
    is_closed: bool,
    /// Whether that logger is the one of a server's settings.
    is_servers_config: bool,
    settings: Option<Settings>,
    words: Words,
}

/// What tells logged settings from a `server.properties` with spaces around `=`.
#[derive(Default)]
struct Settings {
    last_name: String,
    is_unsorted: bool,
    /// Whether a setting is indented, or has a value such as `null` or `[hidden]`.
    has_logged_form: bool,
}

/// What the words of the lines say.
#[derive(Default)]
struct Words {
    /// Whether some line is neither routine nor the mere name of a logger.
    has_unknown_line: bool,
    suggest_fault: bool,
    name_routine_work: bool,
}

impl Run {
    pub(super) fn new(line: &Line<'_>, shape: Shape) -> Run {
        let may_be_pasted = !matches!(shape, Shape::Frame | Shape::Setting | Shape::Detail);
        let mut run = Run { may_be_pasted, ..Run::default() };
        run.add(line, shape);
        run
    }

    /// Begins with a line that may lack its beginning. `is_cut` says that a command has cut the log by bytes.
    pub(super) fn from_cut(line: &Line<'_>, is_cut: bool) -> Run {
        let text = line.text;
        let shape = match Shape::of(line) {
            shape @ (Shape::Setting | Shape::Frame | Shape::Exception | Shape::Detail) => shape,
            _ if ends_frame(text) => Shape::Frame,
            _ if ends_with_kafka_logger(text) => Shape::LastLine,
            _ => Shape::Other,
        };
        let mut run = Run::new(line, shape);
        run.has_heading = text.ends_with("values:") || "values:".ends_with(text);
        run.may_precede_settings = run.has_heading || ends_setting(text);
        // Docker's JSON ends with a time, and stern's with a name or with labels.
        let ends_json = text.ends_with('}') && !text.starts_with('{') && text.contains('"');
        run.is_logged |= is_cut || ends_json || ends_logger_name(text) || has_end_of_layout(text);
        run
    }

    pub(super) fn is_logged(&self) -> bool {
        self.is_logged
    }

    pub(super) fn has_trace(&self) -> bool {
        self.has_trace
    }

    /// Adds a line if it can continue the message, and returns whether it can.
    pub(super) fn extend(&mut self, line: &Line<'_>, shape: Shape) -> bool {
        // The cleaner's `dirty section = [0, 1]` can be cut to look like a setting.
        if shape == Shape::Detail && self.lines.len() == 1 {
            self.settings = None;
        }
        let has_settings = self.settings.is_some();
        let continues = match shape {
            Shape::Message | Shape::Other => false,
            Shape::Exception | Shape::Frame => !has_settings,
            _ if self.is_closed => false,
            Shape::Setting => has_settings || self.lines.len() == 1 && self.may_precede_settings,
            Shape::LastLine => !has_settings || harmless::is_logger_name(line.text),
            Shape::Detail | Shape::Indented => !has_settings,
        };
        // A remark above a log is followed by a message, and never by a logger's name alone.
        let is_below_remark = shape == Shape::LastLine
            && !self.is_logged
            && !has_settings
            && !line.is_indented
            && !harmless::is_logger_name(line.text);
        let is_added = continues && !is_below_remark && self.lines.len() < MAX_LINES;
        if is_added {
            self.add(line, shape);
        }
        is_added
    }

    fn add(&mut self, line: &Line<'_>, shape: Shape) {
        let text = line.text;
        self.lines.push(line.number);
        self.is_logged |= matches!(shape, Shape::Frame | Shape::Detail | Shape::LastLine);
        self.has_trace |= matches!(shape, Shape::Exception | Shape::Frame);
        if shape == Shape::LastLine {
            self.is_closed = true;
            self.is_servers_config =
                text.ends_with(".KafkaConfig)") || text.ends_with(".AbstractConfig)");
        }
        if let Some(name) = setting_name(text) {
            let settings = self.settings.get_or_insert_default();
            // The first name may be cut.
            settings.is_unsorted |= self.lines.len() > 2 && *name <= *settings.last_name;
            name.clone_into(&mut settings.last_name);
            settings.has_logged_form |=
                line.is_indented || text.ends_with(" null") || text.ends_with(']');
        } else {
            let is_known = shape == Shape::Detail
                || harmless::is_logger_name(text)
                || !text.contains(' ')
                || routine::is_routine(text)
                || routine::has_routine_phrase(text);
            self.words.has_unknown_line |= !is_known;
            self.words.suggest_fault |=
                !is_known && (routine::suggests_fault(text) || is_log(text));
            self.words.name_routine_work |=
                shape == Shape::Detail || routine::names_routine_work(text);
        }
    }

    /// The remainder, if the lines are one. `next` is the first line of the message below them, with its time.
    pub(super) fn end(self, next: Option<(&Line<'_>, Timestamp)>) -> Option<Remainder> {
        let follows_directly = |line: &Line<'_>| {
            !line.source.is_empty() || self.lines.last().is_some_and(|last| last + 1 == line.number)
        };
        let next = next.filter(|(line, _)| {
            !self.may_be_pasted || self.settings.is_some() || follows_directly(line)
        });
        let kind = match (&self.settings, next) {
            (Some(_), None) if self.has_heading || !self.is_closed => return None,
            // A server that has logged nothing after its settings may be starting.
            (Some(_), None) if self.is_servers_config => Kind::Unknown,
            (Some(_), _) if self.is_closed => Kind::Settings,
            // Other layouts have no logger's name below the settings.
            (Some(settings), Some((line, _)))
                if settings.has_logged_form
                    && !settings.is_unsorted
                    && !routine::ends_with_logger(line.text) =>
            {
                Kind::Settings
            }
            (Some(_), _) => return None,
            (None, None) if self.has_trace && !self.may_be_pasted => Kind::Unknown,
            (None, None) => return None,
            _ if self.has_trace => Kind::Unknown,
            _ if !self.is_logged => return None,
            _ if self.words.are_routine() => Kind::Routine,
            _ => Kind::Unknown,
        };
        let next = next.map(|(line, time)| NextMessage {
            source: line.source.to_owned(),
            line: line.number,
            time,
        });
        Some(Remainder { lines: self.lines, kind, next })
    }
}

impl Words {
    fn are_routine(&self) -> bool {
        !self.has_unknown_line || self.name_routine_work && !self.suggest_fault
    }
}

/// Kafka logs a setting as `name = value`. The value can be empty.
fn setting_name(text: &str) -> Option<&str> {
    let (name, rest) = text.split_once(' ')?;
    let is_name =
        || name.bytes().all(|byte| byte.is_ascii_alphanumeric() || b"._-".contains(&byte));
    ((rest == "=" || rest.starts_with("= ")) && is_name()).then_some(name)
}

/// Whether a text can be what remains of a setting. Only a list has spaces in its value.
fn ends_setting(text: &str) -> bool {
    text.split(' ').any(|word| word == "=") || !text.replace(", ", ",").contains([' ', '='])
}

/// Whether a text is the end of a stack frame, or of `... 12 more`.
fn ends_frame(text: &str) -> bool {
    const PLACES: [&str; 6] = [".java:", ".scala:", " Method)", " Source)", ".jar:", "?]"];
    let is_line_number =
        |word: &str| word.ends_with(|c: char| c.is_ascii_digit()) && !word.contains(' ');
    text.ends_with([')', ']'])
        && PLACES.iter().any(|place| text.contains(place))
        && !ends_with_kafka_logger(text)
        || text.strip_suffix(')').is_some_and(is_line_number)
        || "more".ends_with(text)
        || text
            .strip_suffix(" more")
            .is_some_and(|rest| rest.ends_with(|c: char| c.is_ascii_digit()))
}

fn ends_with_kafka_logger(text: &str) -> bool {
    let name = text.rfind('(').map(|start| &text[start..]);
    text.ends_with(')')
        && name.is_some_and(|name| !name.contains(' ') && routine::has_kafka_logger(name))
}

/// `og.LocalLog)`
fn ends_logger_name(text: &str) -> bool {
    text.strip_suffix(')')
        .is_some_and(|name| name.chars().all(|c| c.is_ascii_alphabetic() || ".$".contains(c)))
}

/// Whether a text has the last parts that a layout puts before a message, as in `0,118] INFO …` or `calLog:66 - …`.
fn has_end_of_layout(text: &str) -> bool {
    let is_place = |(before, _): (&str, &str)| {
        let place = before.rsplit(' ').next().and_then(|word| word.split_once(':'));
        place.is_some_and(|(class, line)| {
            class.contains(char::is_uppercase) && line.parse::<u16>().is_ok()
        })
    };
    routine::is_below_warning(text)
        || routine::has_warning(text)
        || text.split_once(" - ").is_some_and(is_place)
}
