//! What is said about remote storage.

use std::ops::Range;

use highwater_engine::PartitionId;
use highwater_protocol::{BrokerId, Offset};

use super::state::State;

/// Whether remote storage has a replica's records at these offsets, as far as they are still in its log.
pub(super) fn is_uploaded(
    state: State<'_>,
    broker: BrokerId,
    id: PartitionId,
    offsets: Range<Offset>,
) -> Option<bool> {
    let log = state.log(broker, id)?;
    let mut kept = (offsets.start.max(log.start()).0..offsets.end.0).map(Offset);
    Some(kept.all(|at| state.remote_segments(id).any(|it| it.entry(at) == log.entry(at))))
}
