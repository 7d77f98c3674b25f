//! Combined nodes: a broker and a controller that share a process, a disk and a network interface.

use highwater_protocol::BrokerId;

use super::Cluster;
use crate::broker::Process;
use crate::command::{Command, Node, Stop};

impl Cluster {
    /// The controller in a broker's process.
    pub(super) fn controller_of(&self, broker: BrokerId) -> Option<BrokerId> {
        self.config().controller_of(broker)
    }

    /// A command for the controller of a combined node is one for its broker.
    pub(super) fn for_combined_node(&self, command: &Command) -> Option<Command> {
        let broker = |id| self.config().broker_of(id);
        Some(match *command {
            Command::StopController(id, how) => Command::Stop(broker(id)?, how),
            Command::StartController(id) => Command::Start(broker(id)?),
            Command::ReplaceControllerDisk(id) => Command::ReplaceDisk(broker(id)?),
            _ => return None,
        })
    }

    /// The controller starts with the process, and stops only after the broker has (`KafkaRaftServer`). While the
    /// process is frozen, its controller counts as crashed.
    pub(super) fn sync_controller(&mut self, broker: BrokerId) {
        let Some(id) = self.controller_of(broker) else { return };
        let stopped = match self.broker(broker).map(|broker| broker.process) {
            Some(Process::Down(how)) => Some(how),
            _ => self.network.frozen.contains(broker).then_some(Stop::Crash),
        };
        match (stopped, self.quorum.node(id).is_some_and(|node| node.is_up)) {
            (Some(how), true) => self.stop_voter(id, how),
            (None, false) => self.start_voter(id),
            _ => {}
        }
    }

    /// A link, and with it the links of the controllers on the same two machines.
    pub(super) fn machine_links(&self, a: Node, b: Node) -> Vec<(Node, Node)> {
        let (Node::Broker(a), Node::Broker(b)) = (a, b) else { return vec![(a, b)] };
        let nodes =
            |id| [Node::Broker(id)].into_iter().chain(self.controller_of(id).map(Node::Voter));
        nodes(a).flat_map(|a| nodes(b).map(move |b| (a, b))).collect()
    }
}
