//! Durations, and what a change of settings did to the lines of a script.

use highwater_engine::Refusal;
use highwater_protocol::KafkaVersion;
use highwater_protocol::lag::Millis;

use crate::Locale;
use crate::capacity;
use crate::caption;
use crate::compose::text;
use crate::lang::Lang;
use crate::step::Clause;

/// A length of time, from a second on to the nearest tenth.
#[must_use]
pub fn duration(lang: Lang, ms: Millis) -> String {
    match ms {
        0 => text!(lang, Seconds { seconds: "0" }),
        capacity::LONG_MS.. => capacity::long_duration(lang, ms),
        1..1_000 => caption::time(lang, ms),
        _ => caption::time(lang, (ms + 50) / 100 * 100),
    }
}

/// What a minimum above the replication factor does in a version; `None` if it is not above.
#[must_use]
pub fn min_above_rf(
    lang: Lang,
    kafka: impl Into<KafkaVersion>,
    min_isr: u8,
    rf: u8,
) -> Option<String> {
    (min_isr > rf).then(|| {
        if kafka.into().caps_min_isr() {
            text!(lang, MinAboveRfCapped { min_isr, rf })
        } else {
            text!(lang, MinAboveRfRejects { min_isr, rf })
        }
    })
}

/// An expectation that does not hold.
#[must_use]
pub fn failed(lang: Lang, line: u32, expected: &str, found: &str) -> String {
    text!(lang, ExpectationFailed { line, expected, found })
}

impl Locale {
    /// A command that the cluster refused, or else that the reader's setting has replaced.
    #[must_use]
    pub fn skipped_command(&self, line: u32, command: &str, why: Option<&Refusal>) -> String {
        match why {
            Some(why) => text!(self, SkippedRefused { line, command, why: &self.refusal(why) }),
            None => text!(self, SkippedOverridden { line, command }),
        }
    }

    /// A wait that was given up, and what is so instead.
    #[must_use]
    pub fn abandoned_wait(&self, line: u32, condition: &str, instead: Option<&Clause>) -> String {
        match instead {
            Some(instead) => {
                text!(self, WaitGivenUpInstead { line, condition, instead: &instead.say(self) })
            }
            None => text!(self, WaitGivenUp { line, condition }),
        }
    }
}
