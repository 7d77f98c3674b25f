//! The rack of each node, and the controllers that share a process with a broker.

use std::collections::BTreeSet;
use std::rc::Rc;

use highwater_protocol::BrokerId;
use highwater_protocol::control::RackId;
use highwater_protocol::sorting::InsertAll;

use super::ClusterConfig;
use crate::command::Node;

impl ClusterConfig {
    /// Each rack once, in alphabetical order.
    pub fn distinct_racks(&self) -> impl Iterator<Item = (RackId, &str)> {
        let names = self.racks.iter().chain(&self.controller_racks);
        let names: BTreeSet<&str> = names.map(|name| &**name).insert_all();
        (0..).map(RackId).zip(names)
    }

    /// The rack with a name.
    #[must_use]
    pub fn rack_named(&self, name: &str) -> Option<RackId> {
        self.distinct_racks().find(|(_, other)| *other == name).map(|(id, _)| id)
    }

    /// The name of a rack.
    #[must_use]
    pub fn rack_name(&self, rack: RackId) -> &str {
        self.distinct_racks().nth(rack.0.into()).map_or("?", |(_, name)| name)
    }

    /// The rack of one of a cluster's brokers.
    #[must_use]
    pub fn rack_of_broker(&self, id: BrokerId) -> Option<RackId> {
        let initial =
            || self.rack_at(&self.racks, self.initial_brokers().position(|other| other == id)?);
        self.added.get(&id).copied().unwrap_or_else(initial)
    }

    fn initial_brokers(&self) -> impl Iterator<Item = BrokerId> {
        self.brokers.iter().copied().filter(|id| !self.added.contains_key(id))
    }

    /// The rack of a controller.
    #[must_use]
    pub fn rack_of_controller(&self, id: BrokerId) -> Option<RackId> {
        let own = &self.controller_racks;
        self.rack_at(if own.is_empty() { &self.racks } else { own }, id.0.checked_sub(1)?.into())
    }

    /// The rack of a broker or of one of several controllers. Clients have none.
    #[doc(hidden)]
    #[must_use]
    pub fn rack_of(&self, node: Node) -> Option<RackId> {
        match node {
            Node::Broker(id) => self.rack_of_broker(id),
            Node::Voter(id) => self.rack_of_controller(id),
            Node::Controller | Node::Producer | Node::Consumer | Node::Member(_) => None,
        }
    }

    pub(crate) fn rack_at(&self, racks: &[Rc<str>], index: usize) -> Option<RackId> {
        self.rack_named(&racks[index.checked_rem(racks.len())?])
    }

    /// The controller in a broker's process.
    #[must_use]
    pub fn controller_of(&self, broker: BrokerId) -> Option<BrokerId> {
        self.combined_nodes()?.find(|(id, _)| *id == broker).map(|(_, controller)| controller)
    }

    /// The broker in a controller's process.
    #[must_use]
    pub fn broker_of(&self, controller: BrokerId) -> Option<BrokerId> {
        self.combined_nodes()?.find(|(_, id)| *id == controller).map(|(broker, _)| broker)
    }

    fn combined_nodes(&self) -> Option<impl Iterator<Item = (BrokerId, BrokerId)>> {
        self.is_combined.then(|| self.initial_brokers().zip(self.controllers.voters().iter()))
    }
}
