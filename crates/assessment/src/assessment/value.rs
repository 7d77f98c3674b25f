//! A number with its unit, and when two of them differ noticeably.

use highwater_engine::capacity::Amount;
use highwater_messages::outcome::duration;
use highwater_messages::{Lang, assessment as words, capacity, grouped};
use highwater_protocol::lag::Millis;
use serde::Serialize;

use super::OUTAGE_MS;
use crate::outcome::ack_latency;

/// Outages that differ by less are the same: a producer's backoff alone can differ by a second.
const DIFFERENT_MS: Millis = 2_000;
/// From here on, [`coarse_duration`] gives minutes.
pub(super) const COARSE_MS: Millis = 300_000;

/// The names are those of the JSON reports.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
#[serde(rename_all = "lowercase")]
pub enum Unit {
    Records,
    Bytes,
    #[serde(rename = "ms")]
    Duration,
    /// The time that one write takes.
    #[serde(rename = "ms")]
    Latency,
    Copies,
    Partitions,
    /// 1 if something happened, and 0 if not.
    Boolean,
    #[serde(rename = "bytes/s")]
    Rate,
    Keys,
}

impl Unit {
    pub(super) fn of(self, number: impl Into<u64>) -> Option<Value> {
        Some(Value { number: number.into(), unit: self })
    }
}

/// The value of a measure in one run.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Serialize)]
pub struct Value {
    #[serde(rename = "value")]
    pub number: u64,
    pub unit: Unit,
}

impl From<Amount> for Value {
    fn from(amount: Amount) -> Value {
        let unit = if let Amount::Bytes(_) = amount { Unit::Bytes } else { Unit::Records };
        Value { number: amount.number(), unit }
    }
}

impl Value {
    /// `1,024`, `1.5 GB`, `9.8 s` or `3×`
    #[must_use]
    pub fn text(self, lang: Lang) -> String {
        match (self.unit, self.number) {
            (Unit::Bytes, bytes @ 1..) => capacity::size(bytes),
            (Unit::Keys, 0) => capacity::no_keys(lang),
            (Unit::Records | Unit::Partitions | Unit::Keys | Unit::Bytes, count) => grouped(count),
            (Unit::Rate, rate) => capacity::speed(rate),
            (Unit::Duration, time) => duration(lang, time),
            (Unit::Latency, time) => ack_latency(lang, time),
            (Unit::Copies, count) => format!("{count}×"),
            (Unit::Boolean, 0) => words::no(lang),
            (Unit::Boolean, _) => words::yes(lang),
        }
    }

    pub(super) fn amount(self) -> Amount {
        match self.unit {
            Unit::Bytes => Amount::of(0, self.number),
            _ => Amount::Records(self.number),
        }
    }

    /// Records without a size are single writes, so any bytes of a load are more.
    pub(crate) fn magnitude(self) -> (bool, u64) {
        (self.unit == Unit::Bytes && self.number > 0, self.number)
    }

    /// Whether a user would notice the difference.
    pub(crate) fn differs_from(self, other: Value) -> bool {
        match self.unit {
            Unit::Duration => times_differ(self.number, other.number),
            Unit::Latency => self.differs_by_a_quarter(other),
            Unit::Bytes | Unit::Rate => capacity::size(self.number) != capacity::size(other.number),
            Unit::Records | Unit::Copies | Unit::Partitions | Unit::Keys | Unit::Boolean => {
                self.number != other.number
            }
        }
    }

    pub(crate) fn differs_by_a_quarter(self, other: Value) -> bool {
        self.number.abs_diff(other.number) > self.number.max(other.number) / 4
    }
}

/// Whether two durations are noticeably different.
#[must_use]
pub fn times_differ(first: Millis, second: Millis) -> bool {
    let least = match first.min(second) {
        ..OUTAGE_MS => OUTAGE_MS,
        OUTAGE_MS..capacity::LONG_MS => DIFFERENT_MS,
        // Long times are shown to the minute.
        capacity::LONG_MS.. => 60_000,
    };
    first.abs_diff(second) >= least
}

/// A duration in whole seconds, or in minutes if it is long.
#[must_use]
pub fn short_duration(lang: Lang, ms: Millis) -> String {
    match ms {
        1..1_000 => format!("<{}", duration(lang, 1_000)),
        _ => duration(lang, (ms + 500) / 1_000 * 1_000),
    }
}

/// The time of a rebuild or a slowdown. It often stands beside hours, so it has no seconds from five minutes on.
#[must_use]
pub fn coarse_duration(lang: Lang, ms: Millis) -> String {
    if ms < COARSE_MS { short_duration(lang, ms) } else { capacity::estimate(lang, ms) }
}

/// The wait of a record. A short one keeps its fraction of a second.
pub(crate) fn wait_time(lang: Lang, ms: Millis) -> String {
    if ms < 3_000 { ack_latency(lang, ms) } else { coarse_duration(lang, ms) }
}
