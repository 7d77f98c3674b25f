//! Looking back from an event: what there is to search in, and searches that several facts share.
//!
//! The engine's own cause says what set an event off, mostly a message. That leads through endless
//! rounds of fetches. An explanation names the news that counts: a high watermark moved because of what a
//! fetch told, which was so because the follower had copied, because the leader had appended.

use std::rc::Rc;

use highwater_protocol::control::PartitionRegistration;
use highwater_protocol::replica::Replica;
use highwater_protocol::{BrokerId, KafkaVersion};

use super::Fact;
use crate::command::{Command, Node};
use crate::config::{ClusterConfig, PartitionId};
use crate::consumer::Consumer;
use crate::event::{Event, EventId};
use crate::ledger::Ledger;

/// The cluster at one time, as far as explanations look at it.
pub trait Snapshot {
    /// What it was started with, and settings changed since.
    fn config(&self) -> &ClusterConfig;

    /// The version whose rules are in force.
    #[doc(hidden)]
    fn kafka(&self) -> KafkaVersion {
        self.config().kafka
    }

    /// The version that the run started with.
    #[doc(hidden)]
    fn initial_kafka(&self) -> KafkaVersion {
        self.kafka()
    }

    /// Whether a partition's topic has no `min.insync.replicas` of its own.
    #[doc(hidden)]
    fn inherits_min_isr(&self, _partition: PartitionId) -> bool {
        false
    }

    /// What producers were told.
    fn ledger(&self) -> &Ledger;

    /// The consumer, if it was started.
    fn consumer(&self) -> Option<&Consumer>;

    /// A partition as the controller has it.
    fn registration(&self, partition: PartitionId) -> Option<&PartitionRegistration>;

    /// A broker's copy of a partition.
    fn replica(&self, broker: BrokerId, partition: PartitionId) -> Option<&Replica>;
}

/// A run that can be looked back on, as far as it has happened.
pub trait History {
    /// An event that has happened.
    fn event(&self, id: EventId) -> Option<&Event>;

    /// The cluster at the end of the run: for names and settings, which stay.
    fn latest(&self) -> &dyn Snapshot;

    /// The cluster before the step that an event happened in.
    fn state_before(&self, id: EventId) -> Rc<dyn Snapshot>;

    /// The cluster after an event.
    fn state_after(&self, id: EventId) -> Rc<dyn Snapshot>;

    /// The command that an event happened in, with the position it was given at.
    fn command_of(&self, id: EventId) -> Option<(usize, &Command)>;

    /// The position of the last command before an event that `is_meant`.
    fn last_command(&self, before: EventId, is_meant: &dyn Fn(&Command) -> bool) -> Option<usize>;

    /// The last event before another one that `is_meant`.
    fn last(&self, before: EventId, is_meant: &dyn Fn(&Fact) -> bool) -> Option<EventId> {
        let earlier = (0..before.0).rev().filter_map(|id| self.event(EventId(id)));
        earlier.into_iter().find(|event| is_meant(&event.fact)).map(|event| event.id)
    }
}

/// Where an explanation begins, if no event says so.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Root {
    /// With the command that was given at this position.
    Command(usize),
    /// With a time that had come.
    Time,
    /// With the controller's task that looks for preferred leaders.
    PreferredTask,
    /// With the controller's task that looks for partitions without a leader.
    UncleanTask,
    /// With one fetch of many.
    Fetching,
}

/// What an event stands on.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Ground {
    /// An earlier event.
    Event(EventId),
    /// It begins here.
    Root(Root),
}

/// What explains an event.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Explanation {
    /// What it stands on.
    pub main: Ground,
    /// What else has to be known.
    pub sides: Vec<EventId>,
    /// Whether the event is the plain fact of the command that it stands on: to tell both would say it twice.
    pub is_plain: bool,
}

impl Explanation {
    pub(super) fn new(main: Ground) -> Explanation {
        Explanation { main, sides: Vec::new(), is_plain: false }
    }

    pub(super) fn with(mut self, side: Option<EventId>) -> Explanation {
        self.sides.extend(side);
        self
    }

    /// Of an event that says no more than what was commanded, if nothing came between.
    pub(super) fn plainly(mut self, event: &Event) -> Explanation {
        self.is_plain =
            event.cause.is_none() && matches!(self.main, Ground::Root(Root::Command(_)));
        self
    }
}

/// An event with what was before it.
#[derive(Clone, Copy)]
pub struct Before<'a> {
    pub(super) history: &'a dyn History,
    pub(super) event: &'a Event,
}

impl<'a> Before<'a> {
    /// What was before an event of this history.
    #[must_use]
    pub fn new(history: &'a dyn History, event: &'a Event) -> Before<'a> {
        Before { history, event }
    }

    pub(super) fn last(&self, is_meant: impl Fn(&Fact) -> bool) -> Option<EventId> {
        self.history.last(self.event.id, &is_meant)
    }

    pub(super) fn fact(&self, id: EventId) -> Option<&'a Fact> {
        self.history.event(id).map(|event| &event.fact)
    }

    /// The fact that set this one off.
    pub(super) fn cause(&self) -> Option<&'a Fact> {
        self.fact(self.event.cause?)
    }

    /// The command that it happened in.
    pub(super) fn command(&self) -> Option<&'a Command> {
        self.history.command_of(self.event.id).map(|(_, command)| command)
    }

    pub(super) fn kafka(&self) -> KafkaVersion {
        let initial = self.history.latest().initial_kafka();
        if initial == self.history.latest().kafka() {
            return initial;
        }
        match self.last(|fact| matches!(fact, Fact::Finalized { .. })).and_then(|id| self.fact(id))
        {
            Some(Fact::Finalized { kafka }) => *kafka,
            _ => initial,
        }
    }

    /// Whether ZooKeeper is where brokers and controller meet.
    pub(super) fn zk(&self) -> bool {
        self.kafka().uses_zookeeper()
    }

    /// The engine's cause, where that says enough.
    pub(super) fn caused(&self) -> Explanation {
        Explanation::new(self.cause_but(|_| false))
    }

    /// The command that it is the plain fact of, or the engine's cause.
    pub(super) fn asked(&self) -> Explanation {
        self.caused().plainly(self.event)
    }

    /// What ended a process: its own refusal right before, or a command.
    pub(super) fn ended(&self) -> Explanation {
        let before = self.event.id.0.checked_sub(1).map(EventId);
        let refusal = before.filter(|id| {
            matches!(
                self.fact(*id),
                Some(
                    Fact::CutRefused { .. }
                        | Fact::HaltedByLogDir { .. }
                        | Fact::ControllerExited { .. }
                        | Fact::MetadataTruncationRefused { .. }
                        | Fact::BrokerTimedOut { .. }
                )
            )
        });
        refusal.map_or_else(|| self.asked(), |id| Explanation::new(Ground::Event(id)))
    }

    /// An event if there is one, or else the engine's cause.
    pub(super) fn found(&self, id: Option<EventId>) -> Explanation {
        id.map_or_else(|| self.caused(), |id| Explanation::new(Ground::Event(id)))
    }

    /// The nearest of the engine's causes that says something and isn't to be skipped.
    pub(super) fn cause_but(&self, is_skipped: impl Fn(&Fact) -> bool) -> Ground {
        let mut at = self.event;
        let mut fetched = false;
        while let Some(cause) = at.cause.and_then(|id| self.history.event(id)) {
            let is_fetch = matches!(
                cause.fact,
                Fact::FetchSent { .. } | Fact::FetchAnswered { .. } | Fact::EpochAsked { .. }
            );
            fetched |= is_fetch;
            if !is_fetch && !passes_on(&cause.fact) && !is_skipped(&cause.fact) {
                // What a fetch stands on is one of many rounds before.
                return if fetched {
                    Ground::Root(Root::Fetching)
                } else {
                    Ground::Event(cause.id)
                };
            }
            at = cause;
        }
        match self.history.command_of(at.id) {
            Some((index, _)) => Ground::Root(Root::Command(index)),
            None if fetched => Ground::Root(Root::Fetching),
            None => Ground::Root(Root::Time),
        }
    }

    /// The last time that somebody, or nobody, was made the leader of a partition.
    pub(super) fn leadership(&self, id: PartitionId) -> Option<EventId> {
        self.last(|fact| match fact {
            Fact::LeaderElected { partition, .. } | Fact::WentOffline { partition, .. } => {
                *partition == id
            }
            _ => false,
        })
    }

    /// The last time that a broker learned whom to follow.
    pub(super) fn follows(&self, id: PartitionId, home: BrokerId) -> Option<EventId> {
        self.last(|fact| {
            matches!(fact, Fact::BecameFollower { partition, broker, .. }
                if (*partition, *broker) == (id, home))
        })
    }

    /// The last time that a broker learned its role.
    pub(super) fn role(&self, id: PartitionId, home: BrokerId) -> Option<EventId> {
        self.last(|fact| match fact {
            Fact::BecameFollower { partition, broker, .. }
            | Fact::BecameLeader { partition, broker, .. } => (*partition, *broker) == (id, home),
            _ => false,
        })
    }

    /// The last event that let a replica copy: it came back, or so did its link or its speed.
    pub(super) fn enabled(&self, id: PartitionId, replica: BrokerId) -> Option<EventId> {
        self.last(|fact| match fact {
            Fact::Unfenced { broker } | Fact::Slowed { broker, extra: 0 } => *broker == replica,
            Fact::HostChanged { broker, action } => *broker == replica && action.is_repair(),
            Fact::LinkHealed { a, b } => [*a, *b].contains(&Node::Broker(replica)),
            Fact::BecameFollower { partition, broker, .. } => {
                (*partition, *broker) == (id, replica)
            }
            Fact::ReplicasChanged { partition, .. } => *partition == id,
            _ => false,
        })
    }

    /// What made the ISR smaller than its minimum: a change of either.
    pub(super) fn small_isr(&self, id: PartitionId) -> Option<EventId> {
        let config = self.history.latest().config();
        let topic = config.partition(id).map(|(topic, _)| topic.name.clone());
        let inherits = self.history.latest().inherits_min_isr(id);
        self.last(|fact| match fact {
            Fact::IsrChanged { partition, .. } => *partition == id,
            Fact::MinInsyncReplicasSet { topic: set, .. } => topic.as_ref() == Some(set),
            Fact::ClusterMinIsrSet { .. } | Fact::InheritedMinIsrLowered { .. } => inherits,
            _ => false,
        })
    }

    pub(super) fn hindrance(&self, id: PartitionId, replica: BrokerId) -> Option<EventId> {
        hindrance(self.history, self.event.id, id, replica)
    }
}

/// Whether an event only passes on what others say.
fn passes_on(fact: &Fact) -> bool {
    matches!(
        fact,
        Fact::MetadataApplied { .. }
            | Fact::ShutdownAccepted { .. }
            | Fact::RegistrationRefused { .. }
    )
}

/// What keeps a replica from copying, if something does: its process, its link to the leader, its
/// slowness, a refusal.
#[must_use]
pub fn hindrance(
    history: &dyn History,
    before: EventId,
    partition: PartitionId,
    replica: BrokerId,
) -> Option<EventId> {
    let last = |is_meant: &dyn Fn(&Fact) -> bool| history.last(before, is_meant);
    let stopped = last(
        &|fact| matches!(fact, Fact::Stopped { broker, .. } | Fact::Started { broker } if *broker == replica),
    );
    let link = last(&|fact| match fact {
        Fact::LinkCut { a, b } | Fact::LinkHealed { a, b } => joins(*a, *b, replica),
        _ => false,
    });
    let slowed = last(&|fact| matches!(fact, Fact::Slowed { broker, .. } if *broker == replica));
    let host = last(&|fact| matches!(fact, Fact::HostChanged { broker, .. } if *broker == replica));
    let refused = last(&|fact| {
        matches!(fact, Fact::FetchRefused { partition: p, follower, .. }
            if (*p, *follower) == (partition, replica))
    });
    let copied = last(&|fact| {
        matches!(fact, Fact::Replicated { partition: p, broker, .. }
            if (*p, *broker) == (partition, replica))
    });
    let stands = |id: &EventId| match history.event(*id).map(|event| &event.fact) {
        Some(Fact::Stopped { .. } | Fact::LinkCut { .. }) => true,
        Some(Fact::HostChanged { action, .. }) => !action.is_repair(),
        Some(Fact::Slowed { extra, .. }) => 0 < *extra,
        Some(Fact::FetchRefused { .. }) => copied < Some(*id),
        _ => false,
    };
    [stopped, link, slowed, host, refused].into_iter().flatten().filter(stands).max()
}

/// Whether a link is one between a replica and another broker.
fn joins(a: Node, b: Node, replica: BrokerId) -> bool {
    let me = Node::Broker(replica);
    matches!((a, b), (Node::Broker(_), Node::Broker(_))) && (a == me || b == me)
}
