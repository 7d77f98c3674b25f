//! Repairs everything that is wrong with a cluster. A loss shows only in a leader's log, so nothing is known before that.

use highwater_engine::broker::Broker;
use highwater_engine::host::HostAction;
use highwater_engine::{Cluster, Command, Node, PartitionId, Stop};
use highwater_protocol::BrokerId;
use highwater_protocol::sorting::SharedSort;

use super::injector::FaultInjector;

/// A repair can stop a broker: it lets a controlled shutdown finish. The next round starts that broker.
const MAX_ROUNDS: usize = 3;

/// The order in which the replicas of a partition that may need a new leader return. The first eligible one is elected.
#[derive(Clone, PartialEq, Eq)]
pub(super) struct RepairOrder {
    partition: PartitionId,
    brokers: Vec<BrokerId>,
}

impl RepairOrder {
    /// For each such partition: the shortest log first, and the longest first. Empty if the order can't matter.
    pub(super) fn all(cluster: &Cluster) -> Vec<RepairOrder> {
        let mut orders: Vec<RepairOrder> = Vec::new();
        for partition in cluster.partitions().filter(|id| may_need_election(cluster, *id)) {
            let replicas = cluster.registration(partition).into_iter().flat_map(|it| &it.replicas);
            let mut brokers: Vec<BrokerId> = replicas.copied().collect();
            brokers.retain(|id| !broker_repairs(cluster, *id).is_empty());
            brokers.sort_shared_by_key(|id| cluster.replica(*id, partition).map(|it| it.log.end()));
            let reversed = brokers.iter().rev().copied().collect();
            for brokers in [brokers, reversed] {
                if brokers.len() > 1 && orders.iter().all(|known| known.brokers != brokers) {
                    orders.push(RepairOrder { partition, brokers });
                }
            }
        }
        orders
    }
}

/// The partitions that no broker leads.
pub(super) fn leaderless(cluster: &Cluster) -> impl Iterator<Item = PartitionId> {
    cluster.partitions().filter(|partition| cluster.acting_leader(*partition).is_none())
}

/// Whether a partition has no leader, or may keep a failed one only because no controller can replace it.
fn may_need_election(cluster: &Cluster, partition: PartitionId) -> bool {
    cluster.acting_leader(partition).is_none_or(|leader| {
        let is_frozen = cluster.frozen_brokers().contains(leader.broker);
        is_frozen
            || cluster.is_cut(Node::Broker(leader.broker), Node::Controller)
            || cluster.voters().iter().any(|node| !node.is_up)
    })
}

impl<F: Fn(&Cluster) -> bool> FaultInjector<F> {
    /// Starts the controllers that have their own process, and restores the links between controllers.
    pub(super) fn repair_controllers(&mut self) {
        let cluster = &self.cluster;
        let stopped = cluster.voters().iter().filter(|node| !node.is_up).map(|node| node.voter.id);
        let starts = stopped
            .filter(|id| cluster.config().broker_of(*id).is_none())
            .map(Command::StartController);
        let links = cluster
            .cut_links()
            .filter(|link| matches!(link, (Node::Voter(_), Node::Voter(_))))
            .map(|(a, b)| Command::HealLink(a, b));
        self.apply(&links.chain(starts).collect::<Vec<_>>());
    }

    /// Repairs brokers one at a time, until the partition has a leader that stays.
    pub(super) fn repair_in_order(&mut self, order: &RepairOrder) {
        for id in &order.brokers {
            if may_need_election(&self.cluster, order.partition) {
                self.apply(&broker_repairs(&self.cluster, *id));
            }
        }
    }

    /// Repairs all brokers at once.
    pub(super) fn repair_brokers(&mut self) {
        for _ in 0..MAX_ROUNDS {
            let brokers = self.cluster.brokers().iter();
            let commands = brokers.flat_map(|broker| broker_repairs(&self.cluster, broker.id));
            self.apply(&commands.collect::<Vec<_>>());
        }
    }

    fn apply(&mut self, commands: &[Command]) {
        for command in commands {
            self.submit(command);
        }
        if !commands.is_empty() {
            self.settle();
        }
    }
}

/// The commands that repair a broker's links, machine and process; none if nothing is wrong with them.
fn broker_repairs(cluster: &Cluster, id: BrokerId) -> Vec<Command> {
    let links = cluster.cut_links().filter(|(a, b)| [*a, *b].contains(&Node::Broker(id)));
    let mut commands: Vec<Command> = links.map(|(a, b)| Command::HealLink(a, b)).collect();
    let host = [HostAction::RepairDisk, HostAction::Throttle(None), HostAction::Resume];
    commands.extend(host.map(|action| Command::Host(id, action)));
    commands.push(Command::Start(id));
    commands.retain(|command| cluster.check(command).is_ok());
    let broker = cluster.broker(id);
    commands.extend(broker.filter(|broker| broker.slow > 0).map(|_| Command::Slow(id, 0)));
    // A repaired log directory stays offline until the broker restarts.
    if broker.is_some_and(Broker::has_process)
        && cluster.partitions().any(|partition| cluster.hosts().is_offline(id, partition))
    {
        commands.push(Command::Restart(id, Stop::Clean));
    }
    commands
}
