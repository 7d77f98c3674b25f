//! Decides whether a snapshot shows what became of a logged event. In doubt, the line counts as newer.

use highwater_protocol::KafkaVersion;
use highwater_protocol::lag::shrink_check_period;

use super::Message;
use super::timestamp::{HOUR, MINUTE, Timestamp};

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

/// What the times without a zone in a log reveal about it.
#[derive(Clone, Copy, Default)]
pub(super) struct Clock {
    /// The offset from UTC at a start, and that start's time.
    start: Option<(i64, i64)>,
    end: Option<i64>,
}

/// Reads the times of one input. A client's log that is pasted beside a broker's may be in another zone.
#[derive(Default)]
pub(super) struct Times {
    all: Clock,
    last_server_line: Option<i64>,
    has_server_start: bool,
    has_client: bool,
}

impl Times {
    pub(super) fn read(&mut self, line: &str, is_from_server: bool) {
        const CLIENTS: [&str; 3] = ["[Producer clientId=", "[Consumer clientId=", "Config values:"];
        let Some(Timestamp { seconds, offset: None }) = Timestamp::of_line(line) else { return };
        let start = start_offset(line, seconds).map(|offset| (offset, seconds));
        self.all = self.all.merge(Clock { start, end: Some(seconds) });
        self.has_server_start |= start.is_some()
            && self.last_server_line.is_some_and(|it| (seconds - it).abs() < MINUTE);
        if is_from_server {
            self.last_server_line = Some(seconds);
        } else {
            self.has_client |= CLIENTS.iter().any(|mark| line.contains(mark));
        }
    }

    pub(super) fn clock(&self) -> Clock {
        match self.last_server_line {
            end @ Some(_) if self.has_client && !self.has_server_start => {
                Clock { start: None, end }
            }
            _ => self.all,
        }
    }
}

impl Clock {
    pub(super) fn merge(self, other: Clock) -> Clock {
        // Of several zones, the westernmost makes the lines newest.
        let start =
            self.start.into_iter().chain(other.start).min_by_key(|(offset, at)| (*offset, -at));
        Clock { start, end: self.end.max(other.end) }
    }

    pub(super) fn zone(self, taken_at: i64) -> Zone {
        match (self.start, self.end) {
            (Some((offset, at)), _) => Zone::Known { offset, at },
            (_, Some(end)) if (end - taken_at).abs() <= NEAR => Zone::AssumedUtc,
            _ => Zone::Unknown,
        }
    }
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

/// Brokers and Java clients log when they started (`AppInfoParser`).
fn start_offset(line: &str, logged_at: i64) -> Option<i64> {
    const STEP: i64 = 15 * MINUTE;
    let millis: i64 = line.split_once("Kafka startTimeMs: ")?.1.split(' ').next()?.parse().ok()?;
    let difference = logged_at - millis / 1_000;
    let delay = difference.rem_euclid(STEP);
    (delay < MINUTE && difference.abs() < 15 * HOUR).then_some(difference - delay)
}

/// How many seconds an event can take to show in the metadata, with the longest default timeouts of any release.
#[derive(Clone, Copy)]
pub(super) struct Delays {
    isr_shrink: i64,
    session: i64,
}

impl Delays {
    /// For a change that the controller has made to reach the brokers.
    const PROPAGATION: i64 = 2;

    pub(super) fn new() -> Delays {
        let longest = |default: fn(KafkaVersion) -> u64| {
            KafkaVersion::all_releases().map(default).max().unwrap_or_default()
        };
        let lag = longest(KafkaVersion::default_replica_lag_time);
        let millis =
            [lag + shrink_check_period(lag), longest(KafkaVersion::default_broker_session_timeout)];
        let [isr_shrink, session] = millis.map(|it| (it / 1_000).cast_signed());
        Delays { isr_shrink, session }
    }

    pub(super) fn of(self, line: &str, message: Option<&Message>) -> i64 {
        let has = |words: &[&str]| words.iter().any(|word| line.contains(word));
        // A new partition's follower can be ahead of its leader.
        let is_fetch_error = has(&["[ReplicaFetcher"])
            && has(&["WARN", "ERROR", "Error"])
            && !has(&["UNKNOWN_TOPIC"]);
        match message {
            _ if is_fetch_error => self.isr_shrink,
            Some(Message::FetcherFailed | Message::LogDirFailed) => self.isr_shrink,
            Some(
                Message::FatalError
                | Message::NoMajority
                | Message::HeartbeatTimedOut
                | Message::ControlledShutdown { .. }
                | Message::BrokerLeaving
                | Message::IsrUpdateRejected,
            ) => self.session,
            None | Some(Message::CoordinatorChanged | Message::LogCreated)
                if has(&["ERROR", "FATAL"]) =>
            {
                self.session
            }
            None | Some(Message::BrokerStarting | Message::CoordinatorChanged) => 0,
            Some(_) => Delays::PROPAGATION,
        }
    }
}
