//! Conditions on a mirrored pair.

use highwater_engine::pair::MirrorCounts;
use highwater_protocol::{Offset, PartitionId};

#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum MirrorClaim {
    Count(MirrorCount, u32),
    /// The source offset that MirrorMaker has stored.
    Position(PartitionId, Offset),
    /// The group's translated offset.
    Checkpoint(PartitionId, Offset),
}

/// A field of [`MirrorCounts`].
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum MirrorCount {
    Lag,
    Missing,
    Duplicated,
    Extra,
    Skipped,
    Repeated,
}

impl MirrorCount {
    pub(crate) const NAMES: [(&str, MirrorCount); 6] = [
        ("lag", MirrorCount::Lag),
        ("missing", MirrorCount::Missing),
        ("duplicated", MirrorCount::Duplicated),
        ("extra", MirrorCount::Extra),
        ("skipped", MirrorCount::Skipped),
        ("repeated", MirrorCount::Repeated),
    ];

    pub(crate) fn of(self, counts: MirrorCounts) -> u32 {
        match self {
            MirrorCount::Lag => counts.lag,
            MirrorCount::Missing => counts.missing,
            MirrorCount::Duplicated => counts.duplicated,
            MirrorCount::Extra => counts.extra,
            MirrorCount::Skipped => counts.skipped,
            MirrorCount::Repeated => counts.repeated,
        }
    }
}
