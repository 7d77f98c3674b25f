//! Finds the time zone of each log whose times have none. In doubt, a line counts as newer.

use std::cmp::Reverse;
use std::collections::BTreeMap;

use super::patterns::writer;
use super::timestamp::{HOUR, MINUTE, Timestamp};
use crate::paste::blocks::lines::Line;
use crate::paste::harmless::is_typed;

/// No time zone is further behind UTC.
const WESTERNMOST: i64 = -12 * HOUR;

/// Half the distance to the next time zone.
const NEAR: i64 = 30 * MINUTE;

/// What is known about the time zone of a log whose times have none.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum Zone {
    /// The log has one moment both in its own time and since 1970.
    Known {
        offset: i64,
        at: i64,
    },
    /// Read as UTC, the log ends close to the snapshot.
    AssumedUtc,
    Unknown,
}

impl Zone {
    /// The latest moment in UTC that a time can mean.
    pub(super) fn latest(self, time: Timestamp) -> i64 {
        let offset = match self {
            Zone::Known { offset: 0, .. } | Zone::AssumedUtc => 0,
            Zone::Known { offset, at } if (time.seconds - at).abs() < 24 * HOUR => offset,
            // Summer time may have ended meanwhile.
            Zone::Known { offset, .. } => offset - HOUR,
            Zone::Unknown => WESTERNMOST,
        };
        time.seconds - time.offset.unwrap_or(offset)
    }
}

/// The start of a process. Of several starts, the least is the westernmost, which makes the lines newest.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Start {
    offset: i64,
    at: Reverse<i64>,
}

impl Start {
    fn zone(self) -> Zone {
        Zone::Known { offset: self.offset, at: self.at.0 }
    }
}

/// What one log reveals about its zone. A client's lines between a broker's may be in another zone.
#[derive(Default)]
struct Clock {
    first_line: usize,
    /// The id of the first node that the log names as its writer.
    node: Option<u32>,
    start: Option<Start>,
    end: i64,
    last_server_time: Option<i64>,
    has_server_start: bool,
    has_client: bool,
}

impl Clock {
    fn read(&mut self, text: &str, seconds: i64, is_from_server: bool) {
        const CLIENTS: [&str; 3] = ["[Producer clientId=", "[Consumer clientId=", "Config values:"];
        self.end = self.end.max(seconds);
        if let Some(offset) = start_offset(text, seconds) {
            self.start =
                self.start.into_iter().chain([Start { offset, at: Reverse(seconds) }]).min();
            self.has_server_start |=
                self.last_server_time.is_some_and(|time| (seconds - time).abs() < MINUTE);
        }
        if is_from_server {
            self.last_server_time = Some(seconds);
            self.node = self.node.or_else(|| writer(text));
        } else {
            self.has_client |= CLIENTS.iter().any(|mark| text.contains(mark));
        }
    }

    fn start_and_end(&self) -> (Option<Start>, i64) {
        match self.last_server_time {
            Some(end) if self.has_client && !self.has_server_start => (None, end),
            _ => (self.start, self.end),
        }
    }

    fn zone(&self, servers: &ServerStarts, taken_at: i64) -> Zone {
        let (start, end) = self.start_and_end();
        if let Some(start) = start.or_else(|| servers.by_node.get(&self.node?).copied()) {
            return start.zone();
        }
        let ends_at_snapshot = |offset: i64| (end - offset - taken_at).abs() <= NEAR;
        match servers.westernmost.filter(|_| self.last_server_time.is_some()) {
            Some(start) if ends_at_snapshot(start.offset) => start.zone(),
            Some(start) if start.offset < 0 => Zone::Unknown,
            _ if ends_at_snapshot(0) => Zone::AssumedUtc,
            _ => Zone::Unknown,
        }
    }
}

/// The logs of one input. Each pod or service has its own, and another begins after a command or where the time goes back.
#[derive(Default)]
pub(super) struct Clocks {
    by_source: BTreeMap<String, Vec<Clock>>,
    /// The line of the latest command or file heading.
    boundary: usize,
}

impl Clocks {
    /// Less than the distance between any two time zones, and more than threads log out of order.
    const MAX_STEP_BACK: i64 = 10 * MINUTE;

    /// `time` is the one that the logger has written.
    pub(super) fn read(&mut self, line: &Line<'_>, time: Option<Timestamp>, is_from_server: bool) {
        if Timestamp::of_container(line).is_some() {
            return;
        }
        let Some(Timestamp { seconds, offset: None }) = time else {
            if !self.by_source.is_empty() && (line.text.starts_with("==> ") || is_typed(line.text))
            {
                self.boundary = line.number;
            }
            return;
        };
        let clocks = self.by_source.entry(line.source.to_owned()).or_default();
        let current = clocks.pop_if(|clock| {
            clock.first_line > self.boundary && clock.end - seconds <= Clocks::MAX_STEP_BACK
        });
        let mut clock = current.unwrap_or(Clock { first_line: line.number, ..Clock::default() });
        clock.read(line.text, seconds, is_from_server);
        clocks.push(clock);
    }

    pub(super) fn zone(
        &self,
        source: &str,
        line: usize,
        servers: &ServerStarts,
        taken_at: i64,
    ) -> Zone {
        let clocks = self.by_source.get(source).map_or(&[][..], Vec::as_slice);
        let begun = &clocks[..clocks.partition_point(|clock| clock.first_line <= line)];
        begun.last().map_or(Zone::Unknown, |clock| clock.zone(servers, taken_at))
    }
}

/// The starts of brokers and controllers in all inputs. A node writes several files, of which only one shows its zone.
#[derive(Default)]
pub(super) struct ServerStarts {
    by_node: BTreeMap<u32, Start>,
    westernmost: Option<Start>,
}

impl ServerStarts {
    pub(super) fn of<'a>(inputs: impl Iterator<Item = &'a Clocks>) -> ServerStarts {
        let mut starts = ServerStarts::default();
        let clocks = inputs.flat_map(|clocks| clocks.by_source.values().flatten());
        for clock in clocks.filter(|clock| clock.last_server_time.is_some()) {
            let (Some(start), _) = clock.start_and_end() else { continue };
            starts.westernmost = starts.westernmost.into_iter().chain([start]).min();
            if let Some(node) = clock.node {
                let known = starts.by_node.entry(node).or_insert(start);
                *known = start.min(*known);
            }
        }
        starts
    }
}

/// Brokers and Java clients log when they started (`AppInfoParser`).
fn start_offset(line: &str, logged_at: i64) -> Option<i64> {
    const STEP: i64 = 15 * MINUTE;
    const LABEL: &str = "Kafka startTimeMs: ";
    // `contains` is much faster than a search for the place.
    if !line.contains(LABEL) {
        return None;
    }
    let millis: i64 = line.split_once(LABEL)?.1.split(' ').next()?.parse().ok()?;
    let difference = logged_at - millis / 1_000;
    let delay = difference.rem_euclid(STEP);
    (delay < MINUTE && difference.abs() < 15 * HOUR).then_some(difference - delay)
}
