//! Maps shapes on which faults have the same effects to one shape, so that it is simulated once.

use std::ops::RangeInclusive;

use highwater_protocol::BrokerSet;

use super::{Layout, Possibility, Shape, intersection};

impl Shape {
    /// A shape on which the fault of one broker has the same effects.
    pub(crate) fn for_single_faults(&self) -> Shape {
        let mut shape = self.for_faults_of(BrokerSet::EMPTY);
        let Shape { layout, rules } = &mut shape;
        // Unclean election and the ELR matter only once the ISR is gone, which can't happen if two of its members
        // keep running and stay replicas.
        let staying = intersection(layout.isr, layout.future_replicas()).minus(layout.removing);
        if layout.leader.is_some() && staying.minus(layout.stopped).len() >= 2 {
            (layout.first, rules.unclean) = (None, false);
        }
        shape
    }

    /// The shape with the lowest `min.insync.replicas` at which a fault of all these brokers, or of any one broker,
    /// has the same effects. The minimum is compared with the size of the ISR, and capped at a number of replicas.
    pub(crate) fn for_faults_of(&self, brokers: BrokerSet) -> Shape {
        let Shape { layout, rules } = self;
        let sizes = layout.isr_sizes(brokers);
        // Setting the minimum to the value that it has is a case of its own.
        let new = layout.setting.and_then(|setting| setting.min_isr).map(usize::from);
        let separates = |size: usize| {
            sizes.iter().any(|range| range.contains(&size))
                || new.is_some_and(|new| new == size || new == size + 1)
        };
        let below = (0..rules.min_isr).rfind(|size| separates((*size).into()));
        Shape {
            layout: layout.clone(),
            rules: Possibility { min_isr: below.map_or(1, |size| size + 1), ..*rules },
        }
    }
}

impl Layout {
    /// The replicas once the plan, or else the reassignment in progress, is complete.
    fn future_replicas(&self) -> BrokerSet {
        self.target
            .as_ref()
            .map_or(self.replicas.minus(self.removing), |ids| ids.iter().copied().collect())
    }

    /// The sizes that the ISR can have when a write arrives or a member leaves. It passes through others only while it grows.
    fn isr_sizes(&self, failing: BrokerSet) -> Vec<RangeInclusive<usize>> {
        let all = self.replicas.union(self.new_replicas());
        // These follow a leader that is elected uncleanly.
        let stale = |replicas: BrokerSet| replicas.minus(self.complete()).minus(self.down);
        let groups = [
            BrokerSet::EMPTY,
            self.isr,
            self.complete(),
            stale(self.replicas),
            stale(all),
            self.replicas,
            self.replicas.minus(self.removing),
            all,
        ];
        let groups = groups
            .into_iter()
            .flat_map(|group| [group, intersection(group, self.future_replicas())]);
        let mut sizes = Vec::new();
        for group in groups {
            let left = group.minus(self.stopped).minus(failing).len();
            // One more broker can fail or return.
            sizes.extend([left, group.len()].map(|size| size.saturating_sub(1)..=size + 1));
            // Members leave one by one, and the minimum decides which of them enter the ELR.
            if group == self.isr || !self.stopped.is_empty() {
                sizes.push(left..=group.len());
            }
        }
        sizes
    }
}
