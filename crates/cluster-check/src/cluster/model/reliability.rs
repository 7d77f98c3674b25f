//! Whether the input is complete and current enough for an all-clear.

use highwater_cluster_input::paste::Doubt;

use super::{Coverage, Model};

impl Model {
    /// Whether topics may have been cut off.
    pub(in crate::cluster) fn has_gap(&self) -> bool {
        self.is_cut_short() || self.doubts.iter().any(Doubt::is_gap)
    }

    pub(in crate::cluster) fn is_cut_short(&self) -> bool {
        self.announced_topics > self.topics.len() || self.gap.is_some()
    }

    /// Whether the ISRs may be out of date. Without a quorum none of them changes.
    pub(in crate::cluster) fn may_be_stale(&self) -> bool {
        self.quorum.error.is_some()
            || !self.doubts.iter().all(Doubt::is_gap)
            || !self.contradictions.is_empty()
    }

    /// Whether the input can support an all-clear.
    pub(in crate::cluster) fn is_reliable(&self) -> bool {
        self.is_whole() && !self.may_be_stale() && self.failed_directories().next().is_none()
    }

    /// The brokers that a tool could not reach, although the metadata has them running.
    pub(in crate::cluster) fn unreachable(&self) -> Vec<u32> {
        let is_seen = |id: &u32| self.brokers.get(id).is_some_and(|node| node.is_seen);
        self.unreachable.iter().copied().filter(is_seen).collect()
    }

    pub(in crate::cluster) fn is_whole(&self) -> bool {
        !self.has_gap() && self.topics.iter().all(|topic| topic.coverage == Coverage::Whole)
    }
}
