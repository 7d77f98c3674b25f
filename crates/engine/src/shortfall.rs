//! What an application could not write, and why.

use highwater_protocol::bandwidth::LimitedBy;
use highwater_protocol::lag::Millis;

/// What `send()` waits for.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum BlockCause {
    /// `buffer.memory` is full of writes that a partition does not acknowledge.
    Outage,
    /// `buffer.memory` is full of writes that a partition takes too slowly.
    SlowReplica,
    /// The producer reaches no broker, and has no metadata.
    NoMetadata,
    /// The application waits for the ack of its last record.
    Ack,
}

/// When `send()` began to block.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Block {
    /// What it waited for.
    pub cause: BlockCause,
    /// The time since writes began to wait.
    pub after: Millis,
}

/// What slowed or blocked producers have failed to write during a run.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Shortfall {
    /// The bytes that reached `delivery.timeout.ms` in a buffer.
    pub expired: u64,
    /// The bytes that did not fit into a buffer, or were in it when the producer crashed.
    pub never_sent: u64,
    /// The bytes for which `send()` reached `max.block.ms`.
    pub timed_out: u64,
    /// The records that those are.
    pub timeouts: u64,
    /// For how long `send()` was blocked.
    pub blocked: Millis,
    /// The longest time for which a record stayed in a source that waits.
    pub source_wait: Millis,
    /// When and why `send()` began to block.
    pub first_block: Option<Block>,
    /// The rate that all traffic achieved when it was furthest below the offered rate.
    pub achieved_rate: u64,
    /// The offered rate at that time.
    pub offered_rate: u64,
    /// What limited the slowest partition at that time.
    pub limited_by: Option<LimitedBy>,
    /// For how long the producers of some partition were slowed.
    pub time: Millis,
    /// The node time up to which `time` is counted.
    pub(crate) counted_until: Millis,
    /// The same for `blocked`.
    pub(crate) blocked_until: Millis,
}

impl Shortfall {
    /// Adds a time in which `send()` blocks from now on, unless it blocks for another application too.
    pub(crate) fn count_blocked(&mut self, now: Millis, time: Millis) {
        self.blocked += (now + time).saturating_sub(self.blocked_until.max(now));
        self.blocked_until = self.blocked_until.max(now + time);
    }
}
