//! What a run can fail with.

use std::fmt;
use std::panic::{AssertUnwindSafe, Location, catch_unwind};

/// What every run must have.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Property {
    /// Nothing panics.
    NoPanic,
    /// Formatted commands can be parsed.
    ValidText,
    /// The text gives the same run on a timeline.
    Deterministic,
    /// Time goes forward, events are numbered in order, and causes come first.
    EventOrder,
    /// The offsets and epochs of each replica are in order.
    ValidLog,
    /// A leader's high watermark does not fall within an epoch.
    MonotonicHighWatermark,
    /// No record that was acknowledged with `acks=all` is lost.
    NoLoss,
    /// Replicas agree below the high watermark.
    NoDivergence,
    /// An idempotent producer writes each batch once.
    NoDuplicate,
    /// Only a delayed request before `transaction.version=2` ends another transaction.
    TransactionIsolation,
    /// The controllers have one leader in each epoch, and agree on what is committed.
    QuorumAgreement,
    /// A partition has one owner in a group.
    OneOwner,
    /// A group that commits after processing skips no record.
    AtLeastOnce,
    /// After the repairs, every partition has a leader and a full ISR.
    ReplicasRecover,
    /// After the repairs, the clients write and read again.
    ClientsRecover,
    /// Every event has a sentence and an explanation in each language.
    Worded,
    /// Every event can be drawn.
    Drawn,
    /// What is said and drawn about a run is true of it.
    Meaning,
    /// Followers get no more bytes than networks and disks can carry, and no record without its bytes.
    WithinCapacity,
    /// Every committed record reaches the target of a mirror, and a translated offset skips none.
    Mirrored,
}

/// A property that does not hold.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Failure {
    /// Which one.
    pub property: Property,
    /// What was found.
    pub message: String,
    /// A condition that should hold and does not, if the scenario language has one.
    pub expectation: Option<String>,
    /// The check that found it. Shrinking keeps a text only if the same check fails.
    pub(crate) check: &'static Location<'static>,
}

/// The result of a check.
pub(crate) type Checked = Result<(), Failure>;

impl Failure {
    #[track_caller]
    pub(crate) fn new(property: Property, message: impl Into<String>) -> Failure {
        Failure { property, message: message.into(), expectation: None, check: Location::caller() }
    }

    pub(crate) fn expecting(self, condition: String) -> Failure {
        Failure { expectation: Some(condition), ..self }
    }
}

impl fmt::Display for Failure {
    fn fmt(&self, f: &mut fmt::Formatter<'_>) -> fmt::Result {
        write!(f, "{:?}: {}", self.property, self.message)
    }
}

/// Returns a [`Failure`] of this property, with a formatted message, unless the condition holds.
macro_rules! ensure {
    ($holds:expr, $property:ident, $($message:tt)+) => {
        if !$holds {
            let property = $crate::failure::Property::$property;
            return Err($crate::failure::Failure::new(property, format!($($message)+)));
        }
    };
}
pub(crate) use ensure;

/// Turns a panic into a failure, so that it can be shrunk like any other.
pub(crate) fn catch_panic<T>(check: impl FnOnce() -> Result<T, Failure>) -> Result<T, Failure> {
    catch_unwind(AssertUnwindSafe(check)).unwrap_or_else(|payload| {
        let formatted = payload.downcast_ref::<String>().map(String::as_str);
        let message = formatted.or(payload.downcast_ref::<&str>().copied());
        Err(Failure::new(Property::NoPanic, message.unwrap_or("a panic without a message")))
    })
}
