//! Whether a consumer's position survived a leader change (KIP-320).

use crate::epoch_cache::EpochEnd;
use crate::ids::{LeaderEpoch, Offset};

/// The result of validating a position.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum PositionCheck {
    /// The leader has everything that the consumer has read.
    Valid,
    /// The log diverges here. The consumer resumes at this offset, with `earliest` and `latest` alike.
    Diverged(EpochEnd),
    /// The leader doesn't know the epoch, so `auto.offset.reset` decides.
    Unknown,
}

/// Compares a position with the end of the epoch of the last consumed record, as the leader reports it.
/// Source: `SubscriptionState.maybeCompleteValidation`.
#[must_use]
pub fn validate_position(position: Offset, epoch_end: Option<EpochEnd>) -> PositionCheck {
    match epoch_end {
        None => PositionCheck::Unknown,
        Some(found) if found.end < position => PositionCheck::Diverged(found),
        Some(_) => PositionCheck::Valid,
    }
}

/// Where the offsets of a commit come from.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum OffsetSource {
    /// The consumer's positions: auto-commit, or `commitSync()` without arguments.
    Positions,
    /// The application builds them with `new OffsetAndMetadata(offset)`.
    Application,
}

/// The leader epoch that a commit stores, given that of the last consumed record. Without one, the next consumer can't
/// validate its position. Source: `SubscriptionState.allConsumed`.
#[doc(hidden)]
#[must_use]
pub fn committed_epoch(consumed: Option<LeaderEpoch>, source: OffsetSource) -> Option<LeaderEpoch> {
    match source {
        OffsetSource::Positions => consumed,
        OffsetSource::Application => None,
    }
}

/// Whether a commit also covers the assigned partitions that have had no new record.
/// Source: `SubscriptionState.allConsumed`.
#[doc(hidden)]
#[must_use]
pub fn commits_idle_partitions(source: OffsetSource) -> bool {
    source == OffsetSource::Positions
}
