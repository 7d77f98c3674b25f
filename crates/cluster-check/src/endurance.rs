//! What each single event does to a partition as it stands.

use highwater_protocol::BrokerId;

use crate::event_kind::EventKind;
use crate::harm::Toll;

/// Something that can happen, with the brokers for which it comes to the same.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Blow {
    /// What happens.
    pub kind: EventKind,
    /// To one of these.
    pub brokers: Vec<BrokerId>,
    /// Whether it could happen to no other broker.
    pub is_any: bool,
    /// Whether the partition takes writes until it is mended.
    pub takes_writes: bool,
    /// What is lost when all is mended.
    pub toll: Toll,
}

/// What was found out of a partition.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Endurance {
    /// Whether it takes writes now.
    pub takes_writes: bool,
    /// What is lost though nothing happens.
    pub anyway: Toll,
    /// Everything that can happen.
    pub blows: Vec<Blow>,
    /// How many brokers die until writes stop; `None` if there are too many to try.
    pub until_blocked: Option<u8>,
}
