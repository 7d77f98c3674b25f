//! The time to acknowledge in words.

use highwater_messages::outcome::duration;
use highwater_messages::{Lang, caption};
use highwater_protocol::lag::Millis;

/// A time to acknowledge. Unlike an outage, none at all is given in milliseconds.
#[must_use]
pub fn ack_latency(lang: Lang, ms: Millis) -> String {
    if ms == 0 { caption::time(lang, 0) } else { duration(lang, ms) }
}
