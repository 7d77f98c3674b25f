//! What somebody has to bring back before a stopped partition can work again. No timeout ends such an outage.

use highwater_engine::{Cluster, Node, PartitionId};
use highwater_protocol::BrokerSet;
use highwater_protocol::control::RackId;
use highwater_protocol::leader::effective_min_isr;
use highwater_protocol::produce::{Acks, admit};
use highwater_protocol::quorum::is_majority;

/// What has to return.
#[doc(hidden)]
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Repair {
    /// A rack in which every node is down. It can hold the majority of the controllers, and replicas that a partition
    /// needs for its minimum.
    Rack { rack: RackId, holds_majority: bool, is_below_minimum: bool },
    /// A majority of the controllers.
    Quorum,
    /// So many of these brokers.
    Brokers { down: BrokerSet, needed: usize },
    /// The connection of a broker that is running.
    Network,
}

impl Repair {
    /// What some stopped partitions need, given the `acks` that they have to serve. `None` if they can recover as they are.
    #[must_use]
    pub fn of(cluster: &Cluster, stopped: &[PartitionId], acks: Acks) -> Option<Repair> {
        stopped.first()?;
        let needs = |is_away: &dyn Fn(Node) -> bool| needs(cluster, stopped, acks, is_away);
        let Some(repair) = needs(&|node| is_down(cluster, node)) else {
            cluster.cut_links().next()?;
            let leaders = stopped.iter().filter_map(|id| cluster.registration(*id)?.leader);
            let others = Vec::from_iter(leaders.map(Node::Broker).chain([Node::Controller]));
            let is_cut_off =
                |node| is_down(cluster, node) || others.iter().any(|it| cluster.is_cut(node, *it));
            return needs(&is_cut_off).map(|_| Repair::Network);
        };
        let config = cluster.config();
        let is_enough = |rack: &RackId| {
            let is_inside = |node: &Node| config.rack_of(*node) == Some(*rack);
            let inside = Vec::from_iter(nodes(cluster).filter(is_inside));
            inside.len() > 1
                && inside.iter().all(|node| is_down(cluster, *node))
                && needs(&|node| is_down(cluster, node) && !is_inside(&node)).is_none()
        };
        let rack = config.distinct_racks().map(|(rack, _)| rack).find(is_enough);
        let Some(rack) = rack else { return Some(repair) };
        let holds_majority = repair == Repair::Quorum;
        let is_below_minimum = stopped.iter().any(|id| {
            let down = replicas_away(cluster, *id, &|node| is_down(cluster, node));
            missing_for_minimum(cluster, *id, acks, down) > Some(0)
        });
        Some(Repair::Rack { rack, holds_majority, is_below_minimum })
    }

    /// This repair, or an earlier one of the same outage that needed all of these brokers and more. Naming only the
    /// broker that returns last would make the stricter setting look like the one that needs fewer.
    #[must_use]
    pub fn with_earlier(self, earlier: Repair) -> Repair {
        match (self, earlier) {
            (Repair::Brokers { down, .. }, Repair::Brokers { down: all, needed })
                if needed == all.len() && down.minus(all).is_empty() =>
            {
                earlier
            }
            _ => self,
        }
    }
}

fn nodes(cluster: &Cluster) -> impl Iterator<Item = Node> {
    let voters = cluster.voters().iter().map(|voter| Node::Voter(voter.voter.id));
    cluster.brokers().iter().map(|broker| broker.node()).chain(voters)
}

fn is_down(cluster: &Cluster, node: Node) -> bool {
    match node {
        Node::Broker(id) => cluster.broker(id).is_none_or(|broker| !broker.has_process()),
        Node::Voter(id) => cluster.voters().iter().any(|it| it.voter.id == id && !it.is_up),
        _ => false,
    }
}

fn needs(
    cluster: &Cluster,
    stopped: &[PartitionId],
    acks: Acks,
    is_away: &dyn Fn(Node) -> bool,
) -> Option<Repair> {
    let running = cluster.voters().iter().filter(|it| !is_away(Node::Voter(it.voter.id))).count();
    if !cluster.voters().is_empty() && !is_majority(running, cluster.config().controllers.voters())
    {
        return Some(Repair::Quorum);
    }
    let lacks =
        |id: &PartitionId| brokers(cluster, *id, acks, replicas_away(cluster, *id, is_away));
    let all = Vec::from_iter(stopped.iter().filter_map(lacks));
    // A broker that one partition can't do without says more than a choice for another.
    let without_choice = all.iter().filter(|(down, needed)| down.len() == *needed);
    let down = without_choice.map(|(down, _)| *down).fold(BrokerSet::default(), BrokerSet::union);
    let (down, needed) = if down.is_empty() { *all.first()? } else { (down, down.len()) };
    Some(Repair::Brokers { down, needed })
}

fn replicas_away(cluster: &Cluster, id: PartitionId, is_away: &dyn Fn(Node) -> bool) -> BrokerSet {
    let replicas = cluster.registration(id).map_or(&[][..], |partition| &partition.replicas);
    replicas.iter().copied().filter(|id| is_away(Node::Broker(*id))).collect()
}

/// The brokers that a partition lacks for its minimum or for an election, and how many of them it needs.
fn brokers(
    cluster: &Cluster,
    id: PartitionId,
    acks: Acks,
    down: BrokerSet,
) -> Option<(BrokerSet, usize)> {
    if down.is_empty() {
        return None;
    }
    let for_minimum = missing_for_minimum(cluster, id, acks, down)?;
    let candidates = cluster.registration(id)?.leader_candidates(cluster.elects_uncleanly(id));
    if for_minimum <= 1 && !candidates.is_empty() && candidates.minus(down).is_empty() {
        return Some((candidates, 1));
    }
    (for_minimum > 0).then_some((down, for_minimum))
}

/// How many replicas have to return before a partition can accept writes. `None` if all of them are too few.
fn missing_for_minimum(
    cluster: &Cluster,
    id: PartitionId,
    acks: Acks,
    down: BrokerSet,
) -> Option<usize> {
    let (replicas, down) = (&cluster.registration(id)?.replicas, down.len());
    let minimum = cluster.min_insync_replicas(id).into();
    let minimum = effective_min_isr(minimum, replicas.len(), cluster.kafka());
    (0..=down).find(|more| admit(acks, replicas.len() - down + more, minimum).is_ok())
}
