//! The totals of a run with traffic, and their lines in a recording.
//!
//! Which record meets a fault differs from run to run, so such a run is compared by its totals.

pub(crate) mod tolerance;
pub(crate) mod trace;

use std::fmt;
use std::time::Duration;

use crate::witness::Witness;

/// A part of a run. Its start is counted from the start of the traffic.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct Period {
    pub start: Duration,
    pub length: Duration,
}

/// What became of the records of a run, and how long its clients waited. A consumer group counts as one consumer, which
/// receives a record when a member has processed it.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Totals {
    pub acknowledged: u32,
    /// Acknowledged records that the leader lacks at the end.
    pub lost: u32,
    /// Records that were rejected, or whose result is unknown.
    pub failed: u32,
    pub duplicated: u32,
    /// Acknowledged records of the traffic that some consumer never received.
    pub unread: u32,
    /// The most brokers that store one partition at the end.
    pub replicas: u32,
    /// The shortest time from `send` to an ack. A busy machine changes it less than any other ack.
    pub fastest_ack: Duration,
    /// The longest time without an ack.
    pub producer_wait: Period,
    /// The longest time in which a consumer received no new record.
    pub consumer_wait: Period,
    /// The longest time from `send` until a consumer received an acknowledged record.
    pub delay: Period,
    /// The time from the start of the traffic to the end of the script.
    pub duration: Duration,
    /// Each start of a real broker, from the launch of its process until it served clients.
    pub broker_starts: Vec<Period>,
}

// Each name has a space, which the name of a record can't have.
const ACKNOWLEDGED: &str = "acknowledged records";
const LOST: &str = "lost records";
const FAILED: &str = "failed records";
const DUPLICATED: &str = "duplicated records";
const UNREAD: &str = "unread records";
const REPLICAS: &str = "stored replicas";
const FASTEST_ACK: &str = "fastest ack";
const PRODUCER_WAIT: &str = "longest wait of the producer";
const CONSUMER_WAIT: &str = "longest wait of a consumer";
const DELAY: &str = "longest time from send to receipt";
const DURATION: &str = "duration of the script";
const BROKER_START: &str = "start of a broker";

impl Totals {
    /// The totals in a recording; `None` if one of them is missing or malformed.
    #[must_use]
    pub fn read(recording: &Witness) -> Option<Totals> {
        let values = |wanted: &'static str| {
            let lines = recording.heard.iter().filter(move |(name, _)| name == wanted);
            lines.map(|(_, value)| value.as_str())
        };
        let count = |name| values(name).next()?.parse().ok();
        let time = |name| parse_time(values(name).next()?);
        let period = |name| Period::parse(values(name).next()?);
        Some(Totals {
            acknowledged: count(ACKNOWLEDGED)?,
            lost: count(LOST)?,
            failed: count(FAILED)?,
            duplicated: count(DUPLICATED)?,
            unread: count(UNREAD)?,
            replicas: count(REPLICAS)?,
            fastest_ack: time(FASTEST_ACK)?,
            producer_wait: period(PRODUCER_WAIT)?,
            consumer_wait: period(CONSUMER_WAIT)?,
            delay: period(DELAY)?,
            duration: time(DURATION)?,
            broker_starts: values(BROKER_START).map(Period::parse).collect::<Option<_>>()?,
        })
    }

    /// The name and the value of each total.
    pub(crate) fn lines(&self) -> Vec<(String, String)> {
        let mut lines = Vec::from(self.counts().map(|(name, count)| (name, count.to_string())));
        lines.push((REPLICAS, self.replicas.to_string()));
        lines.push((FASTEST_ACK, format!("{} µs", self.fastest_ack.as_micros())));
        lines.extend(self.waits().map(|(name, wait)| (name, wait.to_string())));
        lines.push((DURATION, format!("{} ms", self.duration.as_millis())));
        lines.extend(self.broker_starts.iter().map(|start| (BROKER_START, start.to_string())));
        lines.into_iter().map(|(name, value)| (name.to_owned(), value)).collect()
    }

    /// Puts the totals into a recording, in place of everything that it has about single records.
    pub(crate) fn replace_records(&self, recording: Witness) -> Witness {
        let Witness { played, states, .. } = recording;
        Witness { played, states, heard: self.lines(), ..Witness::default() }
    }

    fn counts(&self) -> [(&'static str, u32); 5] {
        [
            (ACKNOWLEDGED, self.acknowledged),
            (LOST, self.lost),
            (FAILED, self.failed),
            (DUPLICATED, self.duplicated),
            (UNREAD, self.unread),
        ]
    }

    fn waits(&self) -> [(&'static str, Period); 3] {
        [
            (PRODUCER_WAIT, self.producer_wait),
            (CONSUMER_WAIT, self.consumer_wait),
            (DELAY, self.delay),
        ]
    }
}

impl Period {
    pub(crate) fn between(start: Duration, end: Duration) -> Period {
        Period { start, length: end.saturating_sub(start) }
    }

    fn contains(self, time: Duration) -> bool {
        (self.start..self.start + self.length).contains(&time)
    }

    fn parse(text: &str) -> Option<Period> {
        let (length, start) = text.split_once(" from ")?;
        Some(Period { start: parse_time(start)?, length: parse_time(length)? })
    }
}

impl fmt::Display for Period {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{} ms from {} ms", self.length.as_millis(), self.start.as_millis())
    }
}

fn parse_time(text: &str) -> Option<Duration> {
    match text.split_once(' ')? {
        (number, "ms") => number.parse().ok().map(Duration::from_millis),
        (number, "µs") => number.parse().ok().map(Duration::from_micros),
        _ => None,
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn totals_come_back_from_a_recording() {
        let period = |start| Period::between(Duration::from_millis(start), Duration::from_secs(9));
        let totals = Totals {
            acknowledged: 6,
            lost: 5,
            failed: 4,
            duplicated: 3,
            unread: 2,
            replicas: 1,
            fastest_ack: Duration::from_micros(6_250),
            producer_wait: period(1),
            consumer_wait: period(2),
            delay: period(3),
            duration: Duration::from_secs(30),
            broker_starts: vec![period(4), period(5)],
        };
        let text = totals.replace_records(Witness::default()).to_string();
        let read = |text: &str| Totals::read(&Witness::read(text).unwrap());
        assert_eq!(read(&text), Some(totals));
        assert_eq!(read(&text.replace("from 5 ms", "from 5")), None);
    }
}
