//! Whether the input is complete and current enough for an all-clear.

use highwater_cluster_input::paste::Doubt;
use highwater_protocol::internal_topics::InternalTopic;

use super::{Coverage, Model, Topic};
use crate::cluster::Options;

impl Model {
    /// A description that may be filtered gives no yes about brokers. A change concerns only the topics that are described.
    pub(super) fn doubt_completeness(&mut self, options: &Options) {
        let has_offsets =
            self.topics.iter().any(|topic| topic.name == InternalTopic::Offsets.name());
        let is_about_topics = options.plan.is_some() || options.set_min_isr.is_some();
        let is_whole = has_offsets || options.has_all_topics || self.release.is_from_snapshot;
        if !is_whole
            && !is_about_topics
            && !self.has_gap()
            && self.topics.iter().any(Topic::has_state)
        {
            self.doubts.insert(Doubt::MayBeFiltered);
        }
        self.doubts.extend(options.unread.iter().cloned().map(Doubt::Unread));
    }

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
