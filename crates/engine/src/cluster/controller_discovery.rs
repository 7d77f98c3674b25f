//! Which brokers reach the active controller of a quorum.

use highwater_protocol::quorum::VoterRole;

use super::Cluster;
use crate::command::Node;
use crate::effects::{ControllerTimer, Timer};

impl Cluster {
    /// Who reaches the active controller, and who does no longer.
    pub(super) fn find_controller(&mut self) {
        let active = self.quorum.active.as_ref().map(|active| Node::Voter(active.id));
        for index in 0..self.brokers.len() {
            let (id, node) = (self.brokers[index].id, self.brokers[index].node());
            let headless = self.network.headless;
            let is_lost = active.is_none_or(|active| self.is_cut(node, active))
                || headless.contains(id) && self.follows_replaced_leader(node);
            if is_lost == headless.contains(id) {
                continue;
            }
            if is_lost {
                let heard = self.last_heard(id);
                self.network.headless = headless.with(id);
                self.network.lose_between(node, Node::Controller);
                self.lose_controller(id, heard);
            } else {
                self.network.headless = headless.without(id);
                self.find_controller_again(id);
                if self.kafka.follows_replaced_controller() {
                    // This broker's heartbeat may be the first that the controller gets.
                    self.effects.timer(self.now, Timer::Controller(ControllerTimer::SessionScan));
                }
            }
        }
    }

    /// Whether the active controller does not check sessions yet, because all brokers stay with its predecessor.
    pub(crate) fn awaits_first_heartbeat(&self) -> bool {
        self.kafka.scans_sessions_after_heartbeat()
            && self.brokers.iter().any(|broker| self.follows_replaced_leader(broker.node()))
            && !self.brokers.iter().any(|broker| self.beats(broker.id))
    }

    /// Whether a broker still reaches a leader that does not know of its successor, and so does not look for another.
    fn follows_replaced_leader(&self, broker: Node) -> bool {
        self.kafka.follows_replaced_controller()
            && self.quorum.voters.iter().any(|node| {
                node.is_up
                    && matches!(node.voter.role, VoterRole::Leader { .. })
                    && node.voter.epoch < self.quorum.epoch
                    && !self.is_cut(broker, Node::Voter(node.voter.id))
            })
    }
}
