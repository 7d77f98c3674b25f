//! The brokers of the cluster, and whether each one runs.

use std::rc::Rc;

use highwater_cluster_input::DescribedPartition;
use highwater_cluster_input::paste::inventory::Liveness;

use super::Model;
use crate::cluster::BrokerState;

pub(in crate::cluster) struct Node {
    pub(in crate::cluster) rack: Option<Rc<str>>,
    pub(in crate::cluster) state: BrokerState,
    pub(in crate::cluster) replicas: usize,
    pub(in crate::cluster) leaders: usize,
    /// Its place in the order of appearance, which breaks ties regardless of ids.
    pub(in crate::cluster) rank: usize,
    /// Whether it is in the ISR of a partition with a leader, or listed as running.
    pub(in crate::cluster) is_seen: bool,
    /// Whether a reassignment is still copying a replica to it.
    pub(in crate::cluster) is_being_added: bool,
    is_out_of_sync: bool,
}

impl Node {
    pub(in crate::cluster) fn is_running(&self) -> bool {
        self.state < BrokerState::Down
    }
}

impl Model {
    pub(super) fn node(&mut self, id: u32) -> &mut Node {
        let rank = self.brokers.len();
        self.brokers.entry(id).or_insert(Node {
            rack: None,
            state: BrokerState::Up,
            replicas: 0,
            leaders: 0,
            rank,
            is_seen: false,
            is_being_added: false,
            is_out_of_sync: false,
        })
    }

    pub(super) fn count(&mut self, partition: &DescribedPartition) {
        for id in &partition.replicas {
            let node = self.node(*id);
            let is_in_sync = partition.leader.is_some() && partition.isr.contains(id);
            node.replicas += 1;
            node.leaders += usize::from(partition.leader == Some(*id));
            node.is_seen |= is_in_sync;
            let is_being_added = partition.leader.is_some() && partition.adding.contains(id);
            node.is_out_of_sync |= !is_in_sync && !is_being_added;
            node.is_being_added |= !is_in_sync && is_being_added;
        }
    }

    /// An observer without replicas can also be a controller, so it is a broker only if the question names it.
    pub(super) fn set_states(&mut self, named: impl Iterator<Item = u32>) {
        let Liveness { brokers, lists_running_brokers, unreachable } = self.inventory.liveness();
        for (id, listed) in &brokers {
            self.node(*id).is_seen |= listed.is_running.unwrap_or(!unreachable.contains(id));
        }
        for id in named {
            if self.quorum.observers.contains(&id)
                && !self.quorum.voters.contains(&id)
                && !self.brokers.contains_key(&id)
            {
                self.node(id).is_seen = true;
            }
        }
        for (id, node) in &mut self.brokers {
            let listed = brokers.get(id).and_then(|broker| broker.is_running);
            let seems_to_run = !lists_running_brokers && (node.is_seen || node.is_being_added);
            node.state = match listed.unwrap_or(seems_to_run) && !unreachable.contains(id) {
                false => BrokerState::Down,
                true if node.is_out_of_sync => BrokerState::Lagging,
                true => BrokerState::Up,
            };
        }
        (self.lists_all_brokers, self.unreachable) = (lists_running_brokers, unreachable);
    }

    pub(in crate::cluster) fn take_down(&mut self, ids: &[u32]) {
        for (_, node) in
            self.brokers.iter_mut().filter(|(id, node)| ids.contains(id) && node.is_running())
        {
            node.state = BrokerState::TakenDown;
        }
    }

    /// Whether a broker runs, or the input can't show that it is down. A broker that is only in the typed racks is unknown.
    pub(in crate::cluster) fn may_run(&self, id: u32) -> bool {
        let is_known = |node: &&Node| node.is_seen || node.replicas > 0 || !node.is_running();
        match self.brokers.get(&id).filter(is_known) {
            Some(node) => node.is_running(),
            None => !self.lists_all_brokers && !self.quorum.is_silent(id),
        }
    }

    pub(in crate::cluster) fn ids(&self, predicate: impl Fn(&Node) -> bool) -> Vec<u32> {
        self.brokers.iter().filter(|(_, node)| predicate(node)).map(|(id, _)| *id).collect()
    }
}
