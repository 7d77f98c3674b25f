//! Puts the brokers that roles stand for into commands and conditions.

use highwater_engine::broker::Process;
use highwater_engine::mirror::Site;
use highwater_engine::pair::Clusters;
use highwater_engine::{Cluster, Command, Node, Refusal};
use highwater_protocol::{BrokerId, BrokerList};

use super::{BrokerRef, Names, Role, Selector};
use crate::condition::{Claim, Condition, Polarity};
use crate::prediction::Subject;

/// Resolves the selectors of one line, from left to right.
pub(crate) struct Binder<'a> {
    clusters: &'a Clusters,
    /// The one whose roles are meant.
    cluster: &'a Cluster,
    names: &'a Names,
    selectors: std::slice::Iter<'a, Selector>,
    /// The brokers of the last selector.
    pub(crate) selected: BrokerList,
    /// Whether a place that needs a broker got none.
    pub(crate) is_incomplete: bool,
    /// The brokers that a `start` leaves out because they are still shutting down.
    pub(crate) not_started: BrokerList,
    /// The role that nobody filled there.
    pub(crate) unfilled: Option<Role>,
}

impl<'a> Binder<'a> {
    pub(crate) fn new(
        clusters: &'a Clusters,
        site: Site,
        names: &'a Names,
        selectors: &'a [Selector],
    ) -> Self {
        let selectors = selectors.iter();
        Binder {
            clusters,
            cluster: clusters.get(site),
            names,
            selectors,
            selected: Vec::new(),
            is_incomplete: false,
            not_started: Vec::new(),
            unfilled: None,
        }
    }

    /// The next selector, in a place that needs a broker.
    pub(crate) fn brokers(&mut self) -> BrokerList {
        let role = self.next_role();
        let brokers = self.list();
        self.require(role);
        brokers
    }

    /// The next selector, as a list that may be empty.
    fn list(&mut self) -> BrokerList {
        let cluster = self.cluster;
        self.select(&|id| cluster.broker(id).is_some_and(|it| it.process == Process::Running))
    }

    fn select(&mut self, applies: &dyn Fn(BrokerId) -> bool) -> BrokerList {
        let resolve = |selector: &Selector| selector.resolve(self.cluster, self.names, applies);
        self.selected = self.selectors.next().map(resolve).unwrap_or_default();
        self.selected.clone()
    }

    fn next_role(&self) -> Option<Role> {
        self.selectors.as_slice().first()?.required_role()
    }

    fn require(&mut self, role: Option<Role>) {
        if self.selected.is_empty() {
            self.is_incomplete = true;
            self.unfilled = self.unfilled.or(role);
        }
    }

    /// A command for each broker, or pair of brokers, that is meant.
    pub(crate) fn commands(&mut self, template: &Command) -> Vec<Command> {
        let cluster = self.cluster;
        let for_broker = |id| {
            let mut command = template.clone();
            *broker_of_command(&mut command)? = id;
            Some(command)
        };
        match template {
            Command::CutLink(a, b) => self.links(*a, *b, Command::CutLink),
            Command::HealLink(a, b) => self.links(*a, *b, Command::HealLink),
            Command::Reassign(partition, _) => {
                let replicas = Some(self.brokers()).filter(|replicas| !replicas.is_empty());
                replicas
                    .map(|replicas| Command::Reassign(*partition, replicas))
                    .into_iter()
                    .collect()
            }
            // A batch is written once.
            Command::Produce(_) => {
                self.brokers().into_iter().take(1).filter_map(for_broker).collect()
            }
            Command::Slow(..) | Command::Flush(_) => {
                self.brokers().into_iter().filter_map(for_broker).collect()
            }
            _ => {
                let role = self.next_role();
                self.select(&|id| for_broker(id).is_some_and(|it| cluster.check(&it).is_ok()));
                self.require(role);
                self.selected.iter().copied().filter_map(for_broker).collect()
            }
        }
    }

    /// The same, without the commands for brokers and links that are in that state already.
    pub(crate) fn needed_commands(&mut self, template: &Command) -> Vec<Command> {
        let role = self.next_role();
        let controllers = self.rack_controllers().into_iter().filter_map(|id| match template {
            Command::Stop(_, how) => Some(Command::StopController(id, *how)),
            Command::Start(_) => Some(Command::StartController(id)),
            _ => None,
        });
        let mut commands = self.commands(template);
        commands.extend(controllers);
        if matches!(template, Command::Start(_)) {
            let brokers = self.selected.iter().filter_map(|id| self.cluster.broker(*id));
            let stopping = brokers
                .filter(|broker| broker.process == Process::ShuttingDown && !broker.starts_again);
            self.not_started = stopping.map(|broker| broker.id).collect();
        }
        commands.retain(|command| self.is_needed(command));
        if matches!(template, Command::Stop(..) | Command::Restart(..) | Command::Start(_)) {
            let affected = commands.iter_mut().filter_map(broker_of_command);
            self.selected = affected.map(|id| *id).collect();
            self.require(role);
        }
        commands
    }

    /// The dedicated controllers in the racks that the next selector names. They share the fate of its brokers.
    fn rack_controllers(&self) -> BrokerList {
        let config = self.cluster.config();
        let named = self.selectors.as_slice().first().map_or(&[][..], |it| &it.include);
        let dedicated =
            config.controllers.voters().iter().filter(|id| config.broker_of(*id).is_none());
        dedicated
            .filter(|id| {
                config
                    .rack_of_controller(*id)
                    .is_some_and(|rack| named.contains(&BrokerRef::Rack(rack)))
            })
            .collect()
    }

    fn is_needed(&self, command: &Command) -> bool {
        !matches!(
            self.cluster.check(command),
            Err(Refusal::NotRunning(_)
                | Refusal::AlreadyStopping(_)
                | Refusal::AlreadyRunning(_)
                | Refusal::HostUnchanged(_)
                | Refusal::ControllerUnchanged(_)
                | Refusal::LinkUnchanged(..))
        )
    }

    fn links(&mut self, a: Node, b: Node, change: fn(Node, Node) -> Command) -> Vec<Command> {
        let mut nodes = |node| match node {
            Node::Broker(_) => self.brokers().into_iter().map(Node::Broker).collect(),
            other => vec![other],
        };
        each_link(&nodes(a), &nodes(b), change)
    }

    /// The brokers of the next selector, and the dedicated controllers in its racks.
    fn nodes(&mut self) -> Vec<Node> {
        let controllers = self.rack_controllers();
        let role = self.next_role().filter(|_| controllers.is_empty());
        let brokers = self.list();
        if controllers.is_empty() {
            self.require(role);
        }
        brokers
            .into_iter()
            .map(Node::Broker)
            .chain(controllers.into_iter().map(Node::Voter))
            .collect()
    }

    /// Changes the links between the next selector and the one after it, or else the rest of the cluster.
    pub(crate) fn cluster_links(&mut self, change: fn(Node, Node) -> Command) -> Vec<Command> {
        if self.selectors.len() > 1 {
            let (near, selected) = (self.nodes(), self.selected.clone());
            let mut commands = each_link(&near, &self.nodes(), change);
            commands.retain(|command| self.is_needed(command));
            self.selected = selected;
            return commands;
        }
        let controllers: Vec<Node> = self.rack_controllers().into_iter().map(Node::Voter).collect();
        let selected: Vec<Node> = self.brokers().into_iter().map(Node::Broker).collect();
        let brokers = self.cluster.brokers().iter().map(|broker| broker.node());
        let others: Vec<Node> = brokers.clone().chain([Node::Controller]).collect();
        let mut commands = each_link(&selected, &others, change);
        let voters = self.cluster.voters().iter().map(|node| Node::Voter(node.voter.id));
        commands.extend(each_link(
            &controllers,
            &brokers.chain(voters).collect::<Vec<_>>(),
            change,
        ));
        commands.retain(|command| self.is_needed(command));
        commands
    }

    /// A condition about several brokers holds if it holds for each. The leader has to be one of them.
    pub(crate) fn condition(&mut self, template: &Condition) -> Condition {
        let mut condition = template.clone();
        let polarity = template.polarity;
        match &mut condition.claim {
            Claim::All(parts) | Claim::Any(parts) => {
                parts.iter_mut().for_each(|part| *part = self.condition(part));
                // A part about nobody is left out: it neither fulfills an `or` nor blocks an `and`.
                parts.retain(|part| !part.parts().is_empty());
            }
            Claim::OnTarget(claim) => {
                let source = std::mem::replace(&mut self.cluster, self.clusters.get(Site::Target));
                let bound = self.condition(&Condition { polarity, claim: (**claim).clone() });
                self.cluster = source;
                return bound.on_target();
            }
            Claim::Isr(_, set) | Claim::Elr(_, set) if !set.is_empty() => {
                *set = self.list().into_iter().collect();
            }
            Claim::IsrOrder(_, list) | Claim::Replicas(_, _, list) if !list.is_empty() => {
                *list = self.list();
            }
            Claim::CommandRefused(command, error) => {
                let commands = self.commands(command).into_iter();
                let claims = commands.map(|command| Claim::CommandRefused(command, *error));
                return Condition::all(claims.map(|claim| Condition { polarity, claim }).collect());
            }
            claim => {
                if broker_of_claim(claim).is_some() {
                    return self.for_each_broker(template);
                }
            }
        }
        condition
    }

    fn for_each_broker(&mut self, template: &Condition) -> Condition {
        let for_broker = |id| {
            let mut condition = template.clone();
            *broker_of_claim(&mut condition.claim)? = id;
            Some(condition)
        };
        let parts: Vec<Condition> = self.brokers().into_iter().filter_map(for_broker).collect();
        let names_one = matches!(template.claim, Claim::Leader(..) | Claim::LastKnownLeader(..));
        if names_one && template.polarity == Polarity::Is && !parts.is_empty() {
            Condition::any(parts)
        } else {
            Condition::all(parts)
        }
    }

    /// A question is about one broker: the first that is meant.
    pub(crate) fn subject(&mut self, template: &Subject) -> Option<Subject> {
        let Subject::HighWatermark(_, partition) = template else { return Some(template.clone()) };
        Some(Subject::HighWatermark(*self.brokers().first()?, *partition))
    }
}

/// A command for each link between two sets of nodes, once.
fn each_link(from: &[Node], to: &[Node], change: fn(Node, Node) -> Command) -> Vec<Command> {
    let mut commands = Vec::new();
    for (a, b) in from.iter().flat_map(|a| to.iter().map(|b| (*a, *b))) {
        if a != b && !commands.contains(&change(b, a)) {
            commands.push(change(a, b));
        }
    }
    commands
}

fn broker_of_command(command: &mut Command) -> Option<&mut BrokerId> {
    match command {
        Command::Stop(id, _)
        | Command::Start(id)
        | Command::Restart(id, _)
        | Command::Slow(id, _)
        | Command::Host(id, _)
        | Command::Flush(id)
        | Command::Unregister(id)
        | Command::RetireBroker(id)
        | Command::ReplaceDisk(id) => Some(id),
        Command::Produce(produce) => produce.at.as_mut(),
        _ => None,
    }
}

fn broker_of_claim(claim: &mut Claim) -> Option<&mut BrokerId> {
    match claim {
        Claim::Has(id, _)
        | Claim::IsrHas(_, id)
        | Claim::Leo(_, id, _)
        | Claim::Lso(_, id, _)
        | Claim::LocalStart(_, id, _)
        | Claim::Hw(_, id, _)
        | Claim::Epochs(_, id, _)
        | Claim::Log(_, id, _)
        | Claim::Fetching(_, id)
        | Claim::Backlog(_, id, _)
        | Claim::DiskUsed(id, _)
        | Claim::FallingBehind(_, id)
        | Claim::Up(id)
        | Claim::Down(id)
        | Claim::Fenced(id) => Some(id),
        Claim::Leader(_, id) | Claim::LastKnownLeader(_, id) => id.as_mut(),
        Claim::Compare(_, claim) => broker_of_claim(claim),
        _ => None,
    }
}
