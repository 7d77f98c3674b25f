//! Finds the brokers that have stopped fetching metadata. Such a broker can stay in its ISRs until the controller fences it.

use highwater_kafka_text::paste::Doubt;
use highwater_kafka_text::paste::inventory::ClusterFact;

use super::{Model, Node};
use crate::cluster::BrokerState;

impl Model {
    /// Whether any description of the quorum shows that a node does not fetch.
    pub(super) fn is_silent(&self, id: u32) -> bool {
        self.paste.inventory.cluster.iter().any(
            |entry| matches!(&entry.fact, ClusterFact::FetchingNodes(ids) if !ids.contains(&id)),
        )
    }

    /// Counts the silent brokers as down. If one of them has replicas, the ISRs may be out of date.
    pub(super) fn mark_silent_brokers(&mut self) {
        let mut silent = self.ids(Node::is_running);
        silent.retain(|id| self.is_silent(*id));
        for id in &silent {
            self.node(*id).state = BrokerState::Down;
        }
        silent.retain(|id| self.brokers[id].replicas > 0);
        if !silent.is_empty() {
            self.paste.doubts.insert(Doubt::NotFetching(silent));
        }
        if self.may_have_silent_voter() {
            self.paste.doubts.insert(Doubt::UnnamedLaggingVoter);
        }
    }

    /// Whether the lag in `--status` may be that of a broker with replicas. A voter that is known to be down explains the lag.
    fn may_have_silent_voter(&self) -> bool {
        let paste = &self.paste;
        let followers = paste.voters.iter().filter(|id| paste.controller != Some(**id));
        let brokers = Vec::from_iter(followers.filter_map(|id| self.brokers.get(id)));
        paste.has_unnamed_lagging_voter
            && paste.stale_voters.is_empty()
            && brokers.iter().all(|broker| broker.is_running())
            && brokers.iter().any(|broker| broker.replicas > 0)
    }
}
