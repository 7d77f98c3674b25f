//! What the controller wrote and refused, and what brokers made of it: ISR, leaders, replicas, roles.

use highwater_protocol::control::UncleanElection;
use highwater_protocol::sorting::SharedSort;
use highwater_protocol::{BrokerId, BrokerList, BrokerSet};

use super::value::{Field, Value};
use super::{Before, Explanation, Fact, Ground, Root};
use crate::config::PartitionId;
use crate::event::EventId;

/// Who changed an ISR.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum IsrChangedBy {
    /// The leader, by lag or by a follower that caught up.
    Leader,
    /// The controller, because a broker was fenced, stopped or registered anew.
    Controller,
    /// A move of the partition that is over, or was cancelled.
    Reassignment,
}

/// How a leader was chosen.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ElectedFrom {
    /// It is a member of the ISR.
    Isr,
    /// It is an eligible leader replica; the ISR was empty (KIP-966).
    Elr,
    /// It led last; nobody else was eligible (KIP-966). Counts as unclean.
    LastKnownLeader,
    /// It is merely alive: an unclean election.
    AnyReplica,
}

macro_rules! control {
    ($next:ident $($rest:ident)*; $($before:tt)*) => { $next! { $($rest)*; $($before)* { past;

    /// A leader asks for another ISR.
    IsrChangeProposed { partition: PartitionId, leader: BrokerId, isr: BrokerList } => {
        name: "isr-change-proposed",
        category: Category::Protocol,
        weight: Detail,
        rule: match past.kafka().isr_change() {
            IsrChange::AlterPartition | IsrChange::ZooKeeperController => Rule::AlterPartition,
            IsrChange::ZooKeeperWrite if past.isr_before(*partition).len() < isr.len() => Rule::IsrGrow,
            IsrChange::ZooKeeperWrite => Rule::IsrShrink,
        },
        because: past.by_leader(*partition, &past.isr_before(*partition), isr),
    }
    /// The controller refused it.
    IsrChangeRefused { partition: PartitionId, leader: BrokerId, error: ErrorCode } => {
        name: "isr-change-refused",
        category: Category::Protocol,
        weight: Meaningful,
        rule: match past.kafka().isr_change() {
            IsrChange::AlterPartition | IsrChange::ZooKeeperController => Rule::AlterPartition,
            IsrChange::ZooKeeperWrite => Rule::IsrConflictZk,
        },
        because: past.missed(*partition),
    }
    /// The controller wrote another ISR (and, with KIP-966, another ELR).
    IsrChanged {
        partition: PartitionId,
        from: BrokerList,
        to: BrokerList,
        elr: BrokerList,
        by: IsrChangedBy,
    } => {
        name: "isr-changed",
        category: Category::Membership,
        weight: Meaningful,
        rule: Rule::of_changed_isr(past.kafka(), from, to, *by),
        because: match by {
            IsrChangedBy::Leader => past.by_leader(*partition, from, to),
            IsrChangedBy::Reassignment => past.found(past.moved(*partition)),
            IsrChangedBy::Controller => past.departed(),
        },
    }
    /// The ELR alone changed.
    ElrChanged { partition: PartitionId, from: BrokerList, to: BrokerList } => {
        name: "elr-changed",
        category: Category::Membership,
        weight: Meaningful,
        rule: Rule::Elr,
        because: past.caused(),
    }
    /// The controller wrote a leader.
    LeaderElected {
        partition: PartitionId,
        leader: BrokerId,
        before: Option<BrokerId>,
        epoch: LeaderEpoch,
        from: ElectedFrom,
        recovery: LeaderRecoveryState,
    } => {
        name: "leader-elected",
        category: Category::Election,
        weight: Landmark,
        rule: match from {
            ElectedFrom::Isr => Rule::of_election(past.kafka()),
            ElectedFrom::Elr | ElectedFrom::LastKnownLeader => Rule::Elr,
            ElectedFrom::AnyReplica => Rule::Unclean,
        },
        because: past.elected(*partition, *leader, *from),
    }
    /// The controller found nobody to lead.
    WentOffline {
        partition: PartitionId,
        before: Option<BrokerId>,
        epoch: LeaderEpoch,
    } => {
        name: "went-offline",
        category: Category::Election,
        weight: Landmark,
        rule: if past.allows_unclean(*partition) || past.kafka().unclean_election_default() {
            Rule::Unclean
        } else {
            Rule::CleanByDefault
        },
        because: past.departed().with(past.isr_changed(*partition)),
    }
    /// The controller wrote another replica list, or which of them come and go.
    ReplicasChanged {
        partition: PartitionId,
        replicas: BrokerList,
        adding: BrokerList,
        removing: BrokerList,
    } => {
        name: "replicas-changed",
        category: Category::Membership,
        weight: Meaningful,
        rule: Rule::Reassignment,
        because: past.caused(),
    }
    /// The controller created a partition of a topic that grew.
    PartitionCreated { partition: PartitionId, replicas: BrokerList } => {
        name: "partition-created",
        category: Category::Operation,
        weight: Meaningful,
        rule: Rule::Growth,
        because: past.caused(),
    }
    /// A broker deleted a copy that it is no longer to keep.
    CopyDeleted { partition: PartitionId, broker: BrokerId } => {
        name: "copy-deleted",
        category: Category::Cleanup,
        weight: Meaningful,
        rule: if past.command().is_some() { Rule::Load } else { Rule::Reassignment },
        because: if past.command().is_some() { past.asked() } else { past.found(past.moved(*partition)) },
    }
    /// The controller refused a request about partitions' replicas or number.
    RequestRefused { partition: PartitionId, error: ErrorCode } => {
        name: "request-refused",
        category: Category::Operation,
        weight: Meaningful,
        rule: match past.command() {
            Some(Command::Grow(..)) => Rule::Growth,
            _ if *error == ErrorCode::InvalidConfig => Rule::Retention,
            Some(Command::Application(_)) => Rule::Nobodys,
            _ => Rule::Reassignment,
        },
        because: past.caused(),
    }
    /// An asked-for election was refused.
    ElectionRefused { partition: PartitionId, error: ErrorCode } => {
        name: "election-refused",
        category: Category::Operation,
        weight: Meaningful,
        rule: Rule::ElectLeaders,
        because: past.caused(),
    }
    /// A broker learned that it leads.
    BecameLeader {
        partition: PartitionId,
        broker: BrokerId,
        epoch: LeaderEpoch,
        log_end as "leo": Offset,
        high_watermark as "hw": Offset,
    } => {
        name: "became-leader",
        category: Category::Election,
        weight: Meaningful,
        rule: Rule::of_new_leader(past.kafka()),
        because: past.began_to_lead(*partition, *broker),
    }
    /// A broker learned whom to follow.
    BecameFollower {
        partition: PartitionId,
        broker: BrokerId,
        leader: Option<BrokerId>,
        epoch: LeaderEpoch,
        log_end as "leo": Offset,
    } => {
        name: "became-follower",
        category: Category::Protocol,
        weight: Meaningful,
        rule: Rule::MakeFollower,
        because: past.began_to_follow(*partition, *broker),
    }

    } } };
}

impl Before<'_> {
    /// The ISR that a leader's proposal is to replace.
    pub(super) fn isr_before(&self, id: PartitionId) -> BrokerList {
        let state = self.history.state_before(self.event.id);
        state.registration(id).map(|known| known.isr.clone()).unwrap_or_default()
    }

    /// Why a leader wants another ISR: what let a replica catch up, or what keeps one from it.
    pub(super) fn by_leader(
        &self,
        id: PartitionId,
        from: &BrokerList,
        to: &BrokerList,
    ) -> Explanation {
        let set = |list: &BrokerList| list.iter().copied().collect::<BrokerSet>();
        let (from, to) = (set(from), set(to));
        if let Some(joined) = to.minus(from).iter().next() {
            return self.joined(id, joined);
        }
        let left = from.minus(to);
        let mut hindered: Vec<EventId> =
            left.iter().filter_map(|replica| self.hindrance(id, replica)).collect();
        hindered.sort_shared();
        match hindered.pop() {
            Some(id) => Explanation { main: Ground::Event(id), sides: hindered, is_plain: false },
            None => Explanation::new(Ground::Root(Root::Time)),
        }
    }

    fn joined(&self, id: PartitionId, replica: BrokerId) -> Explanation {
        let enabled = self.enabled(id, replica);
        let told = self.last(|fact| match fact {
            Fact::FetchNoted { partition, follower, .. }
            | Fact::Replicated { partition, broker: follower, .. }
            | Fact::FollowerSettled { partition, broker: follower, .. } => {
                (*partition, *follower) == (id, replica)
            }
            _ => false,
        });
        match (told.filter(|told| enabled <= Some(*told)), enabled) {
            (told, Some(enabled)) => Explanation::new(Ground::Event(enabled)).with(told),
            (Some(told), None) => Explanation::new(Ground::Event(told)),
            (None, None) => self.caused(),
        }
    }

    /// What a leader had missed whose request was refused, and why it asks only now.
    pub(super) fn missed(&self, id: PartitionId) -> Explanation {
        let caused = self.caused();
        match (self.leadership(id), caused.main) {
            (Some(id), Ground::Event(cause)) => {
                Explanation::new(Ground::Event(id)).with(Some(cause))
            }
            (Some(id), Ground::Root(_)) => Explanation::new(Ground::Event(id)),
            (None, _) => caused,
        }
    }

    /// What made the controller act: a broker that left or came, not the other records it wrote.
    pub(super) fn departed(&self) -> Explanation {
        let main = self
            .cause_but(|fact| matches!(fact, Fact::IsrChanged { .. } | Fact::ElrChanged { .. }));
        Explanation::new(match main {
            Ground::Root(Root::Time) => Ground::Root(Root::UncleanTask),
            main => main,
        })
    }

    /// Whether anybody alive might have led.
    pub(super) fn allows_unclean(&self, id: PartitionId) -> bool {
        let state = self.history.state_after(self.event.id);
        let config = state.config();
        let topic = config.partition(id).map(|(topic, _)| config.unclean(topic));
        topic == Some(UncleanElection::Enabled) && self.kafka().supports_unclean_setting()
    }

    pub(super) fn isr_changed(&self, id: PartitionId) -> Option<EventId> {
        self.last(|fact| matches!(fact, Fact::IsrChanged { partition, .. } if *partition == id))
    }

    /// The last time that a partition's replicas changed.
    pub(super) fn moved(&self, id: PartitionId) -> Option<EventId> {
        self.last(
            |fact| matches!(fact, Fact::ReplicasChanged { partition, .. } if *partition == id),
        )
    }

    pub(super) fn elected(
        &self,
        id: PartitionId,
        leader: BrokerId,
        from: ElectedFrom,
    ) -> Explanation {
        let explanation = match (self.departed(), from) {
            // Nobody left: it is the task that looks for preferred leaders.
            (Explanation { main: Ground::Root(Root::UncleanTask), .. }, ElectedFrom::Isr) => {
                Explanation::new(Ground::Root(Root::PreferredTask))
            }
            (explanation, _) => explanation,
        };
        let offline = self
            .leadership(id)
            .filter(|id| matches!(self.fact(*id), Some(Fact::WentOffline { .. })));
        let eligible = match from {
            ElectedFrom::Isr => None,
            ElectedFrom::Elr => self.last(|fact| {
                matches!(fact, Fact::IsrChanged { partition, from, elr, .. }
                    if *partition == id && from.contains(&leader) && elr.contains(&leader))
            }),
            ElectedFrom::LastKnownLeader | ElectedFrom::AnyReplica => {
                self.last(|fact| matches!(fact, Fact::UncleanElectionSet { .. }))
            }
        };
        explanation.with(offline).with(eligible)
    }

    pub(super) fn began_to_lead(&self, id: PartitionId, home: BrokerId) -> Explanation {
        let elected = self.last(|fact| {
            matches!(fact, Fact::LeaderElected { partition, leader, .. }
                if (*partition, *leader) == (id, home))
        });
        let earlier = self.role(id, home);
        // Metadata can tell a leader of its own election again, in another epoch.
        self.found(elected.max(self.created(id)).filter(|elected| earlier < Some(*elected)))
    }

    fn created(&self, id: PartitionId) -> Option<EventId> {
        self.last(
            |fact| matches!(fact, Fact::PartitionCreated { partition, .. } if *partition == id),
        )
    }

    pub(super) fn began_to_follow(&self, id: PartitionId, home: BrokerId) -> Explanation {
        let elected = self.leadership(id).max(self.created(id));
        let earlier = self.role(id, home);
        let started = self.last(|fact| matches!(fact, Fact::Started { broker } if *broker == home));
        let news = |found: Option<EventId>| found.filter(|found| earlier < Some(*found));
        match (news(elected), news(started)) {
            (Some(elected), started) => Explanation::new(Ground::Event(elected)).with(started),
            (None, Some(started)) => Explanation::new(Ground::Event(started)),
            (None, None) => self.caused(),
        }
    }
}

impl Field for IsrChangedBy {
    fn value(&self) -> Value<'_> {
        Value::Word(match self {
            IsrChangedBy::Leader => "leader",
            IsrChangedBy::Controller => "controller",
            IsrChangedBy::Reassignment => "reassignment",
        })
    }
}

impl Field for ElectedFrom {
    fn value(&self) -> Value<'_> {
        Value::Word(match self {
            ElectedFrom::Isr => "isr",
            ElectedFrom::Elr => "elr",
            ElectedFrom::LastKnownLeader => "last-known-leader",
            ElectedFrom::AnyReplica => "any-replica",
        })
    }
}
