//! Brokers named by their role. A role is resolved when its line runs, so a script fits any replication factor.

mod bind;
mod placement;

use std::rc::Rc;

use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::control::RackId;
use highwater_protocol::{BrokerId, BrokerList};

use crate::condition::Condition;
use crate::prediction::Subject;
use crate::script::{Action, Text};

pub(crate) use bind::Binder;
pub(crate) use placement::{PLACEMENT_NAMES, initial_names, placement};

/// What a broker is to a partition, as the controller has it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Role {
    /// The leader.
    Leader,
    /// The first follower in the assignment to which the line applies.
    Follower,
    /// The last one.
    LastFollower,
    /// Every replica but the leader.
    Followers,
}

impl Role {
    /// Every role with its word.
    pub const WORDS: [(&str, Role); 4] = [
        ("leader", Role::Leader),
        ("follower", Role::Follower),
        ("last-follower", Role::LastFollower),
        ("followers", Role::Followers),
    ];
}

/// One word of a list of brokers.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum BrokerRef {
    /// By id.
    Id(BrokerId),
    /// By role.
    Role(Role, PartitionId),
    /// Every broker of the cluster.
    All,
    /// Those that `as`, `let` or `for` gave this name.
    Name(Rc<str>),
    /// Those in a rack.
    Rack(RackId),
}

/// Brokers as a line names them: `followers`, `0,1`, `all except leader`.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Selector {
    /// Who is meant, in order.
    pub include: Vec<BrokerRef>,
    /// Who is not.
    pub except: Vec<BrokerRef>,
}

/// A statement whose brokers are known only when it runs.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Template {
    /// What is done. Broker ids in it are placeholders.
    pub kind: TemplateKind,
    /// What takes the place of each broker or list of brokers, from left to right.
    pub selectors: Vec<Selector>,
    /// The name under which the brokers are remembered.
    pub name: Option<Rc<str>>,
    /// The statement as it is written, without `in …`; of a caption, only its guard.
    pub source: Rc<str>,
}

/// What a [`Template`] does.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum TemplateKind {
    /// A command, wait, expectation or question.
    Action(Action),
    /// Cuts the links to all other brokers and the controller, or to the nodes of a second selector.
    Isolate,
    /// Heals them.
    Reconnect,
    /// Only names brokers.
    Let,
    /// Runs the lines up to [`Action::End`] for each broker.
    For,
    /// A caption for any settings under which its guard holds.
    Say(Text, Guard),
    /// The same for a question.
    Predict(Subject, Guard),
}

/// Where a caption or question holds.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Guard {
    /// Under all settings.
    Always,
    /// Where every wait and expectation before it has held.
    Expected,
    /// Where a condition holds.
    If(Condition),
}

/// The names that a script has given to brokers so far.
pub(crate) type Names = highwater_engine::table::SmallMap<Rc<str>, BrokerList>;

impl Selector {
    /// The ids, if it is no more than a list of them.
    pub(crate) fn ids(&self) -> Option<BrokerList> {
        let id = |item: &BrokerRef| match item {
            BrokerRef::Id(id) if self.except.is_empty() => Some(*id),
            _ => None,
        };
        self.include.iter().map(id).collect()
    }

    /// The role that a reader is told of if nobody is selected. What `except` leaves empty is meant to be optional.
    pub(crate) fn required_role(&self) -> Option<Role> {
        self.include.iter().find_map(|item| match item {
            BrokerRef::Role(role, _) if self.except.is_empty() => Some(*role),
            _ => None,
        })
    }

    /// Who is meant now. `follower` prefers a broker to which the line `applies`.
    pub(crate) fn resolve(
        &self,
        cluster: &Cluster,
        names: &Names,
        applies: &dyn Fn(BrokerId) -> bool,
    ) -> BrokerList {
        let mut taken = BrokerList::new();
        for item in &self.except {
            taken.extend(item.resolve(cluster, names, applies, &taken));
        }
        let excepted = taken.len();
        for item in &self.include {
            taken.extend(item.resolve(cluster, names, applies, &taken));
        }
        taken.split_off(excepted)
    }
}

impl BrokerRef {
    /// Who is meant, of those that are not taken yet.
    fn resolve(
        &self,
        cluster: &Cluster,
        names: &Names,
        applies: &dyn Fn(BrokerId) -> bool,
        taken: &[BrokerId],
    ) -> BrokerList {
        let mut brokers = match self {
            BrokerRef::Id(id) => vec![*id],
            BrokerRef::All => cluster.config().brokers.clone(),
            BrokerRef::Rack(rack) => {
                let all = &cluster.config().brokers;
                all.iter()
                    .copied()
                    .filter(|id| cluster.config().rack_of_broker(*id) == Some(*rack))
                    .collect()
            }
            BrokerRef::Name(name) => names.get(name).cloned().unwrap_or_default(),
            BrokerRef::Role(role, partition) => {
                let Some(state) = cluster.registration(*partition) else { return Vec::new() };
                let fills = |id: &BrokerId| (state.leader == Some(*id)) == (*role == Role::Leader);
                state.replicas.iter().copied().filter(fills).collect()
            }
        };
        brokers.retain(|id| !taken.contains(id));
        match self {
            BrokerRef::Role(Role::Follower, _) => {}
            BrokerRef::Role(Role::LastFollower, _) => brokers.reverse(),
            _ => return brokers,
        }
        brokers.iter().find(|id| applies(**id)).or(brokers.first()).copied().into_iter().collect()
    }
}
