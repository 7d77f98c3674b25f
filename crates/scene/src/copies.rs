//! What the picture shows of copies outside the ISR: remote storage, and the other cluster of a pair.

use highwater_engine::mirror::Site;
use highwater_engine::pair::{MirrorCounts, MirrorState};

use crate::model::Cell;

/// A card below the brokers. Its records stand at their own offsets.
#[derive(Clone, PartialEq, Eq, Debug)]
pub(crate) struct CopyRow {
    pub(crate) holder: Holder,
    pub(crate) is_down: bool,
    /// By partition.
    pub(crate) lanes: Vec<(u16, Vec<Cell>)>,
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
        counts: MirrorCounts,
    },
}
