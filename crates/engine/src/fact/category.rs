//! The one classification of events.

/// What kind of event a [`Fact`](super::Fact) is. Match it without a wildcard, so that the compiler reports a
/// category that is not handled.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Category {
    /// A request, a response or bookkeeping. What it leads to is another event.
    Protocol,
    /// A leader appended records.
    Append,
    /// The producer learned the result of a write.
    Response,
    /// A follower appended the records that it fetched.
    Replication,
    /// A high watermark moved.
    HighWatermark,
    /// A leader told a follower where their logs diverge.
    Divergence,
    /// The consumer without a group read records, or reset its position.
    Read,
    /// A member of a group polled records, or its position or committed offset changed.
    Poll,
    /// An application processed a record, or did not.
    Processing,
    /// Retention, compaction or a reassignment deleted data.
    Cleanup,
    /// Records reached a disk.
    Flush,
    /// A setting was changed, or a client was set up.
    Configuration,
    /// A request of an operator or an application was carried out, or refused.
    Operation,
    /// A process, machine or link failed, was stopped or recovered.
    Fault,
    /// The controller ended a broker's session.
    SessionTimeout,
    /// The members of an ISR, an ELR, a replica set, a group or the quorum changed.
    Membership,
    /// A partition or the quorum has another leader, or none.
    Election,
    /// Records were truncated from a replica, or lost with the page cache.
    Truncation,
    /// An invariant was violated.
    Violation,
}
