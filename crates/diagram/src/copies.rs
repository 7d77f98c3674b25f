//! What the picture shows of copies outside the ISR: remote storage, and the other cluster of a pair.

use highwater_engine::backlog::MirrorBacklog;
use highwater_engine::mirror::Site;
use highwater_engine::pair::MirrorState;
use highwater_protocol::Offset;
use highwater_protocol::mirror::OffsetPair;

use crate::model::Cell;

/// A card below the brokers. Its records stand at their own offsets.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct CopyRow {
    pub(crate) holder: Holder,
    pub(crate) is_down: bool,
    /// By partition.
    pub(crate) lanes: Vec<(u16, Vec<Cell>)>,
    /// The records that the target lacks, where this row has another record at their offset; each with its partition.
    pub(crate) covered: Vec<(u16, Cell)>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) enum Holder {
    RemoteStorage,
    Cluster {
        site: Site,
        has_leader: bool,
        replicas: usize,
        min_isr: u8,
        mirror: MirrorState,
        backlog: MirrorBacklog,
    },
}

/// A group's offsets in a partition that it has yet to read in the target.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub(crate) struct MirroredOffsets {
    pub(crate) source: Option<Offset>,
    pub(crate) checkpoint: Option<OffsetPair>,
    pub(crate) target: Option<Offset>,
}
