//! A node's turn: it is told something, may look at the time, the settings and the network, and lists what it does.
//!
//! Nobody sees into another node. The one thing that is answered within a turn is a write to ZooKeeper, which a leader
//! waited for before 2.7.

use highwater_protocol::lag::Millis;
use highwater_protocol::{BrokerId, KafkaVersion};

use crate::clock::RunTime;
use crate::command::Node;
use crate::config::ClusterConfig;
use crate::controller::ControllerNode;
use crate::effects::{ClientTimer, Effects, Timer};
use crate::event::Fact;
use crate::host::Hosts;
use crate::ledger::Ledger;
use crate::network::{IsrReply, IsrRequest, Message, Network, waits_for_link};
use crate::pool::FetchBuffers;

/// What a node has at hand while it is its turn.
pub(crate) struct Turn<'a> {
    /// Whose turn it is.
    pub(crate) node: Node,
    pub(crate) now: Millis,
    pub(crate) config: &'a ClusterConfig,
    pub(crate) kafka: &'a KafkaVersion,
    pub(crate) network: &'a Network,
    /// What is in a batch. Only clients write into it.
    pub(crate) ledger: &'a mut Ledger,
    pub(crate) hosts: &'a mut Hosts,
    pub(crate) effects: &'a mut Effects,
    pub(crate) buffers: &'a mut FetchBuffers,
    pub(crate) zookeeper: &'a mut ControllerNode,
}

/// Brokers have run for long when the time here begins, so that "never" is not a moment ago.
const BEFORE_THE_START: Millis = 1 << 40;

/// The clock that leaders judge their followers by, in ms.
pub(crate) fn wall_clock(now: Millis) -> Millis {
    BEFORE_THE_START + now
}

impl Turn<'_> {
    /// The time of the run, which the age of records is measured in.
    pub(crate) fn run_time(&self) -> RunTime {
        self.ledger.clock.present(self.now)
    }

    pub(crate) fn kafka(&self) -> KafkaVersion {
        *self.kafka
    }

    #[inline]
    pub(crate) fn fact(&mut self, fact: Fact) {
        self.effects.fact(fact);
    }

    /// Sends a message, unless the link is cut and nothing waits for it; says whether it is whole.
    #[inline]
    pub(crate) fn send(&mut self, to: Node, message: Message) -> bool {
        let is_whole = !self.network.is_cut(self.node, to);
        if is_whole || waits_for_link(self.node, to) {
            self.effects.send(self.node, to, message);
        }
        is_whole
    }

    pub(crate) fn reaches(&self, broker: BrokerId) -> bool {
        self.network.reaches(self.node, broker)
    }

    /// A consumer that has learned of a new leader stops waiting for the former one, if that has not learned of it.
    pub(crate) fn leave_isolated_broker(&mut self, waits_for: &mut Option<BrokerId>) {
        let is_isolated = |broker: &mut BrokerId| {
            self.config.has_default_clients()
                && self.network.is_cut(Node::Broker(*broker), Node::Controller)
        };
        self.hosts.storage.assumes_fresh_metadata |= waits_for.take_if(is_isolated).is_some();
    }

    /// A client will have something to do.
    pub(crate) fn remind(&mut self, at: Millis, timer: ClientTimer) {
        self.effects.timer(at, Timer::Client(self.node, timer));
    }

    /// Writes an ISR to ZooKeeper, where the controller's rules for it are applied at once.
    pub(crate) fn write_to_zookeeper(&mut self, leader: BrokerId, request: IsrRequest) -> IsrReply {
        self.zookeeper.change_isr(leader, Default::default(), request, self.effects)
    }
}
