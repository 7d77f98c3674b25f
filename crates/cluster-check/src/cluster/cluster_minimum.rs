//! Finds a cluster-wide `min.insync.replicas` that is too low for the topics that inherit it.

use highwater_cluster_input::paste::MIN_ISR;

use super::advice::Readiness;
use super::{Analysis, Question};
use crate::remedies::Remedy;

pub(super) struct LowMinimum {
    pub(super) current: u8,
    pub(super) recommended: u8,
    /// Whether the change passed the simulation on every topic that it affects.
    pub(super) is_ready: bool,
}

impl Analysis {
    pub(super) fn low_cluster_minimum(&self) -> Option<LowMinimum> {
        let (model, topics) = (&self.model, &self.model.topics);
        let mut settings = model.settings.by_node.iter();
        let (.., value) = settings.find(|(broker, name, _)| broker.is_none() && name == MIN_ISR)?;
        let current: u8 = value.parse().ok()?;
        let inheriting =
            self.advice.iter().filter(|advice| !topics[advice.topic].overrides_min_isr);
        let raised = inheriting.filter_map(|for_topic| match for_topic.advice.remedy {
            Remedy::Minimum(value) if value > current => Some((value, for_topic.readiness)),
            _ => None,
        });
        let recommended = raised.clone().map(|(value, _)| value).min()?;
        let passed = raised.filter(|change| *change == (recommended, Readiness::Ready)).count();
        // Only a snapshot has every topic. The change also empties the ELR of every partition, so all must be in sync.
        let is_ready = model.release.is_from_snapshot
            && model.is_reliable()
            && self.groups(Question::Now).next().is_none()
            && passed == topics.iter().filter(|topic| !topic.overrides_min_isr).count();
        Some(LowMinimum { current, recommended, is_ready })
    }
}
