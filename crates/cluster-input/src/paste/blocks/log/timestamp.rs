//! Reads the time at which a line was logged.

use std::ops::Range;

use highwater_input::is_log;
use time::{Date, Month};

use crate::paste::blocks::lines::Line;

pub(super) const MINUTE: i64 = 60;
pub(super) const HOUR: i64 = 60 * MINUTE;

const DATE: &str = "0000-00-00 ";
const CLOCK: &str = "00:00:00";

#[derive(Clone, Copy)]
pub(super) struct Timestamp {
    /// Since 1970, on the clock of the log's time zone.
    pub(super) seconds: i64,
    /// How many seconds that clock is ahead of UTC. Kafka's default layout doesn't say.
    pub(super) offset: Option<i64>,
}

impl Timestamp {
    /// The date and time where a logger puts them. One inside the message says nothing about the line's age.
    pub(super) fn of_line(line: &str) -> Option<Timestamp> {
        const KEYS: [&str; 6] =
            ["timestamp\":\"", "\"time\":\"", "\"ts\":\"", "time=\"", "time=", "ts="];
        // librdkafka: `%3|1798453537.927|…`
        if let [b'%', b'0'..=b'7', b'|', ..] = line.as_bytes() {
            let seconds: u32 = line[3..].split_once('.')?.0.parse().ok()?;
            return Some(Timestamp { seconds: seconds.into(), offset: Some(0) });
        }
        let range = find(line)?;
        let before = &line[..range.start];
        let is_prefix = |word: &str| word.starts_with('[') || is_log(word);
        let is_field = || {
            let is_structured = line.contains("\"level\":") || line.contains("level=");
            is_structured && KEYS.iter().any(|key| before.ends_with(key))
        };
        (before.split_whitespace().all(is_prefix) || is_field()).then_some(())?;
        let text = Some(&line[range.clone()]).filter(|text| has_shape(text.as_bytes(), DATE))?;
        let [month, day, hour, minute, second] =
            [5, 8, 11, 14, 17].map(|at| text[at..at + 2].parse().ok());
        let date =
            Date::from_calendar_date(text[..4].parse().ok()?, Month::try_from(month?).ok()?, day?);
        let seconds =
            date.ok()?.with_hms(hour?, minute?, second?).ok()?.assume_utc().unix_timestamp();
        let rest = line[range.end..].trim_start_matches(|c: char| c.is_ascii_digit());
        Some(Timestamp { seconds, offset: offset(rest) })
    }

    /// The time in a line's prefix, if that has a zone.
    pub(super) fn of_container(line: &Line<'_>) -> Option<Timestamp> {
        Timestamp::of_line(line.container_time?).filter(|time| time.offset.is_some())
    }

    /// The seconds since 1970 in UTC, if the time has a zone.
    pub(super) fn utc(self) -> Option<i64> {
        Some(self.seconds - self.offset?)
    }

    /// The times of the lines that follow a missing line break.
    pub(super) fn of_joined_lines(line: &str) -> impl Iterator<Item = Timestamp> {
        const MAX_LENGTH: usize = 40;
        let starts = memchr::memchr_iter(b'[', line.as_bytes()).filter(|at| *at > 0);
        starts.filter_map(|at| {
            Timestamp::of_line(&line[at..line.floor_char_boundary(at + MAX_LENGTH)])
        })
    }

    /// The first time in a line, as `2025-03-04 09:12:40.118` or without the date.
    pub(super) fn text_in(line: &str) -> Option<String> {
        Some(line[find(line)?].replace('T', " ").replace(',', ".").replace('/', "-"))
    }
}

/// The first time of day, with its date and milliseconds.
fn find(line: &str) -> Option<Range<usize>> {
    let bytes = line.as_bytes();
    let mut starts = memchr::memchr_iter(b':', bytes).filter_map(|colon| colon.checked_sub(2));
    let clock = starts.find(|at| has_shape(&bytes[*at..], CLOCK))?;
    let date = clock.checked_sub(DATE.len()).filter(|at| has_shape(&bytes[*at..], DATE));
    let end = clock + CLOCK.len();
    let fraction = [".000", ".00", ".0"].into_iter().find(|it| has_shape(&bytes[end..], it));
    Some(date.unwrap_or(clock)..end + fraction.map_or(0, str::len))
}

/// Whether a text begins like this, with any digits and the usual separators.
fn has_shape(text: &[u8], shape: &str) -> bool {
    let is_like = |(wanted, byte): (u8, &u8)| {
        wanted == *byte
            || matches!(
                (wanted, byte),
                (b'0', b'0'..=b'9') | (b'-', b'/') | (b' ', b'T') | (b'.', b',')
            )
    };
    text.len() >= shape.len() && shape.bytes().zip(text).all(is_like)
}

/// `Z`, `UTC`, `+09`, `+09:00` or `-0800`.
fn offset(text: &str) -> Option<i64> {
    let word = text.strip_prefix(' ').unwrap_or(text).split([' ', '\t', ']', '"']).next()?;
    if matches!(word, "Z" | "UTC" | "GMT") {
        return Some(0);
    }
    let digits = word.strip_prefix(['+', '-'])?.replace(':', "");
    let number = i64::from(digits.parse::<u16>().ok()?);
    let seconds = match digits.len() {
        2 => number * HOUR,
        4 => number / 100 * HOUR + number % 100 * MINUTE,
        _ => return None,
    };
    Some(if word.starts_with('-') { -seconds } else { seconds })
}
