//! What was done to processes, links and settings in a step.

use highwater_engine::table::SmallMap;
use highwater_engine::{Category, Cluster, Event, EventId, Fact, Node, Stop};
use highwater_messages::step::Clause;
use highwater_protocol::control::UncleanElection;

use super::{Rank, Step, grouped};

/// What became of a process.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Change {
    ShuttingDown,
    Stopped(Stop),
    Halted,
    Started,
    Restarted,
    Slowed,
    NoLongerSlow,
}

impl<'a> Step<'a> {
    /// Returns the faults for which there is no clause.
    pub(super) fn describe_nodes(&mut self) -> Vec<&'a Event> {
        let mut faults = Vec::new();
        for &event in self.events {
            match event.fact.category() {
                Category::Fault => faults.push(event),
                Category::Configuration | Category::Operation => self.operation(event),
                // These are described with their records, partitions and applications.
                Category::Append
                | Category::Response
                | Category::Replication
                | Category::HighWatermark
                | Category::Read
                | Category::Poll
                | Category::Processing
                | Category::Membership
                | Category::Election
                | Category::Truncation
                | Category::Violation => {}
                // These are described only in a step in which nothing else happens.
                Category::Protocol
                | Category::Divergence
                | Category::Cleanup
                | Category::Flush
                | Category::SessionTimeout => {}
            }
        }
        // That a broker halts for its disk says more than that it has started or crashed.
        let halt_of = |id| {
            let is_halt = |fact: &Fact| matches!(*fact, Fact::HaltedByLogDir { broker, .. } | Fact::MetadataTruncationRefused { broker } if broker == id);
            self.events.iter().rfind(|event| is_halt(&event.fact)).map(|event| event.id)
        };
        let has_exit_at = |time| {
            self.events.iter().any(|event| {
                event.at == time && matches!(event.fact, Fact::ControllerExited { .. })
            })
        };
        faults.retain(|event| match event.fact {
            Fact::Stopped { .. } | Fact::ControllerStopped { .. } if has_exit_at(event.at) => false,
            Fact::Stopped { broker, .. } => halt_of(broker).is_none(),
            Fact::Started { broker } => halt_of(broker).is_none_or(|halt| halt < event.id),
            _ => true,
        });
        self.processes(&mut faults);
        self.hosts(&mut faults);
        self.links(&mut faults);
        let is_election =
            |fact: &Fact| fact.category() == Category::Election && fact.is_about_controllers();
        if let Some(event) = self.events.iter().rfind(|event| is_election(&event.fact)) {
            let active = self.after.active_controller().map(|voter| voter.id);
            self.add(Rank::Result, event.id, Clause::ActiveController(active));
        }
        faults
    }

    fn processes(&mut self, faults: &mut Vec<&Event>) {
        let mut changes: SmallMap<Node, (Change, EventId)> = SmallMap::new();
        for (id, (node, change)) in take(faults, process_change) {
            let net = match (changes.get(&node).copied(), change) {
                (Some((Change::Halted, _)), Change::Stopped(_))
                | (Some(_), Change::Slowed | Change::NoLongerSlow) => {
                    continue;
                }
                (Some((Change::ShuttingDown, at)), Change::Stopped(_)) => (change, at),
                (Some((Change::Stopped(_), at)), Change::Started) => (Change::Restarted, at),
                _ => (change, id),
            };
            changes.insert(node, net);
        }
        // Brokers that start before and after an election are told apart, so that the sentence keeps the order.
        let election =
            self.events.iter().rfind(|event| matches!(event.fact, Fact::LeaderElected { .. }));
        let is_late =
            |change, at| change == Change::Started && election.is_some_and(|event| event.id < at);
        let keyed = changes
            .iter()
            .map(|(node, (change, at))| ((*change, is_late(*change, *at)), *at, *node));
        for ((change, _), last, nodes) in grouped(keyed) {
            // A rack stops node by node, controllers last. That comes before what it causes.
            let is_rack = matches!(
                (change, &nodes[..]),
                (Change::Stopped(_), [Node::Broker(_), .., Node::Voter(_)])
            );
            let at = nodes
                .iter()
                .filter_map(|node| Some(changes.get(node)?.1))
                .min()
                .filter(|_| is_rack)
                .unwrap_or(last);
            let (rank, clause) = match change {
                Change::ShuttingDown => (Rank::Cause, Clause::ShuttingDown(nodes)),
                Change::Stopped(how) => (Rank::Cause, Clause::Stopped(nodes, how)),
                Change::Halted => (Rank::Cause, Clause::Halted(nodes)),
                Change::Started => (Rank::Result, Clause::Started(nodes)),
                Change::Restarted => (Rank::Cause, Clause::Restarted(nodes)),
                Change::NoLongerSlow => (Rank::Context, Clause::NoLongerSlow(nodes)),
                Change::Slowed => (Rank::Context, Clause::Slowed(nodes)),
            };
            self.add(rank, at, clause);
        }
    }

    fn hosts(&mut self, faults: &mut Vec<&Event>) {
        let changes = take(faults, |fact| match *fact {
            Fact::HostChanged { broker, action } => Some((action, Node::Broker(broker))),
            _ => None,
        });
        let changes = changes.into_iter().map(|(at, (action, node))| (action, at, node));
        for (action, at, nodes) in grouped(changes) {
            let rank = if action.is_repair() { Rank::Result } else { Rank::Cause };
            self.add(rank, at, Clause::Host(nodes, action));
        }
    }

    fn links(&mut self, faults: &mut Vec<&Event>) {
        let (before, after) = (self.before, self.after);
        let mut links = take(faults, |fact| match *fact {
            Fact::LinkCut { a, b } | Fact::LinkHealed { a, b } => Some((a, b)),
            _ => None,
        });
        self.rack_links(&mut links);
        let changed = links.into_iter().filter_map(|(at, (a, b))| {
            // The node with the most cut links is the subject.
            let cuts = |node| {
                before
                    .cut_links()
                    .chain(after.cut_links())
                    .filter(|(a, b)| [*a, *b].contains(&node))
                    .count()
            };
            let (a, b) = if cuts(b) > cuts(a) { (b, a) } else { (a, b) };
            let is_cut = after.is_cut(a, b);
            (is_cut != before.is_cut(a, b)).then_some(((a, is_cut), at, b))
        });
        for ((node, is_cut), at, others) in grouped(changed) {
            let is_running = |cluster: &Cluster| match node {
                Node::Broker(id) => cluster.broker(id).is_some_and(|broker| broker.is_up()),
                _ => true,
            };
            if is_cut {
                self.add(Rank::Result, at, Clause::Disconnected(node, others));
            } else if is_running(before) && is_running(after) {
                self.add(Rank::Context, at, Clause::Reconnected(node, others));
            }
        }
    }

    /// Takes the links that are all those between two racks, if they are several and have changed alike.
    fn rack_links(&mut self, links: &mut Vec<(EventId, (Node, Node))>) {
        let (before, after) = (self.before, self.after);
        let rack = |node| after.config().rack_of(node);
        let racks = |(a, b): (Node, Node)| {
            let (a, b) = (rack(a)?, rack(b)?);
            (a != b).then(|| [a.min(b), a.max(b)])
        };
        let nodes = || {
            let voters = after.voters().iter().map(|it| Node::Voter(it.voter.id));
            after.brokers().iter().map(|it| it.node()).chain(voters)
        };
        let crossing = links.iter().filter_map(|(at, link)| Some((racks(*link)?, *at, *link)));
        for (pair, at, changed) in grouped(crossing) {
            let is_cut = after.is_cut(changed[0].0, changed[0].1);
            let mut all = nodes()
                .flat_map(|a| nodes().map(move |b| (a, b)))
                .filter(|link| racks(*link) == Some(pair));
            let has_changed = changed.iter().all(|(a, b)| before.is_cut(*a, *b) != is_cut);
            if changed.len() > 1 && has_changed && all.all(|(a, b)| after.is_cut(a, b) == is_cut) {
                links.retain(|(_, link)| racks(*link) != Some(pair));
                let racks = pair.map(|id| after.config().rack_name(id).to_owned());
                self.add(Rank::Cause, at, Clause::RackLink { racks, is_cut });
            }
        }
    }

    fn operation(&mut self, event: &Event) {
        let (rank, clause) = match event.fact {
            Fact::MinInsyncReplicasSet { value, .. } => {
                (Rank::Cause, Clause::Configured("min.insync.replicas", value.to_string()))
            }
            Fact::ClusterMinIsrSet { value } | Fact::InheritedMinIsrLowered { to: value, .. }
                if self.after.inherits_min_isr(highwater_engine::PartitionId(0)) =>
            {
                (Rank::Cause, Clause::ClusterConfigured("min.insync.replicas", value.to_string()))
            }
            Fact::Finalized { kafka } if let Some(level) = kafka.finalized() => {
                (Rank::Cause, Clause::ClusterConfigured("metadata.version", level.to_string()))
            }
            Fact::UncleanElectionSet { value, .. } => {
                let value = (value == UncleanElection::Enabled).to_string();
                (Rank::Cause, Clause::Configured("unclean.leader.election.enable", value))
            }
            Fact::ReadReplicaChosen { broker, .. } if self.after.read_replica() == Some(broker) => {
                (Rank::Result, Clause::ReadReplica(broker))
            }
            _ => return,
        };
        self.add(rank, event.id, clause);
    }
}

/// Removes the events that `read` understands, and returns what it read.
fn take<T>(events: &mut Vec<&Event>, read: impl Fn(&Fact) -> Option<T>) -> Vec<(EventId, T)> {
    let mut taken = Vec::new();
    events.retain(|event| read(&event.fact).map(|value| taken.push((event.id, value))).is_none());
    taken
}

fn process_change(fact: &Fact) -> Option<(Node, Change)> {
    Some(match *fact {
        Fact::ShutdownStarted { broker } => (Node::Broker(broker), Change::ShuttingDown),
        Fact::Stopped { broker, how } => (Node::Broker(broker), Change::Stopped(how)),
        Fact::CutRefused { broker, .. } => (Node::Broker(broker), Change::Halted),
        Fact::Started { broker } => (Node::Broker(broker), Change::Started),
        Fact::Slowed { broker, extra: 0 } => (Node::Broker(broker), Change::NoLongerSlow),
        Fact::MemberSlowed { member, extra: 0 } => (Node::Member(member), Change::NoLongerSlow),
        Fact::Slowed { broker, extra: 1.. } => (Node::Broker(broker), Change::Slowed),
        Fact::ControllerStopped { controller, how } => {
            (Node::Voter(controller), Change::Stopped(how))
        }
        Fact::ControllerStarted { controller } => (Node::Voter(controller), Change::Started),
        Fact::MemberStopped { member, how } => (Node::Member(member), Change::Stopped(how)),
        Fact::ProducerCrashed => (Node::Producer, Change::Stopped(Stop::Crash)),
        Fact::ProducerStarted => (Node::Producer, Change::Started),
        Fact::MemberStarted { member } => (Node::Member(member), Change::Started),
        Fact::MemberSlowed { member, extra: 1.. } => (Node::Member(member), Change::Slowed),
        _ => return None,
    })
}
