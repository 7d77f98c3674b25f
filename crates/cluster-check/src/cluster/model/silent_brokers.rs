//! Finds the brokers that have stopped fetching metadata. Such a broker can stay in its ISRs until the controller fences it.

use highwater_cluster_input::paste::Doubt;

use super::{Model, Node};
use crate::cluster::BrokerState;

impl Model {
    /// Counts the silent brokers as down, and notes what the quorum leaves in doubt.
    pub(super) fn mark_silent_brokers(&mut self) {
        let mut silent = self.ids(Node::is_running);
        silent.retain(|id| self.quorum.is_silent(*id));
        for id in &silent {
            self.node(*id).state = BrokerState::Down;
        }
        silent.retain(|id| self.brokers[id].replicas > 0);
        if !silent.is_empty() {
            self.doubts.insert(Doubt::NotFetching(silent));
        }
        if self.may_have_silent_voter() {
            self.doubts.insert(Doubt::UnnamedLaggingVoter);
        }
        if self.quorum.lacks_controller {
            self.doubts.insert(Doubt::NoController);
        }
    }

    /// Whether the lag in `--status` may be that of a broker with replicas. A voter that is known to be down explains the lag.
    fn may_have_silent_voter(&self) -> bool {
        let quorum = &self.quorum;
        let followers = quorum.voters.iter().filter(|id| quorum.controller != Some(**id));
        let brokers = Vec::from_iter(followers.filter_map(|id| self.brokers.get(id)));
        quorum.has_unnamed_lagging_voter
            && quorum.stale_voters.is_empty()
            && brokers.iter().all(|broker| broker.is_running())
            && brokers.iter().any(|broker| broker.replicas > 0)
    }
}
