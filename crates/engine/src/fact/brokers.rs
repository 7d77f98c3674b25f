//! What became of brokers' processes, of links between nodes, of settings and of feature levels.

use highwater_protocol::BrokerId;

use super::{Before, Explanation, Fact};
use crate::command::Node;
use crate::host::HostAction;

macro_rules! brokers {
    ($next:ident $($rest:ident)*; $($before:tt)*) => { $next! { $($rest)*; $($before)* { past;

    /// A broker began its controlled shutdown.
    ShutdownStarted { broker: BrokerId } => {
        name: "shutdown-started",
        category: Category::Fault,
        weight: Meaningful,
        rule: Rule::Shutdown,
        because: past.asked(),
    }
    /// The controller accepted it and moved the broker's leaderships.
    ShutdownAccepted { broker: BrokerId } => {
        name: "shutdown-accepted",
        category: Category::Protocol,
        weight: Detail,
        rule: Rule::Nobodys,
        because: past.caused(),
    }
    /// A broker's process ended.
    Stopped { broker: BrokerId, how: Stop } => {
        name: "stopped",
        category: Category::Fault,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.ended(),
    }
    /// A broker's process started.
    Started { broker: BrokerId } => {
        name: "started",
        category: Category::Fault,
        weight: Meaningful,
        rule: Rule::Load,
        because: past.asked(),
    }
    /// The controller registered a broker's new process.
    Registered {
        broker: BrokerId,
        epoch: BrokerEpoch,
        previous as "previousShutdown": PreviousShutdown,
    } => {
        name: "registered",
        category: Category::Protocol,
        weight: Meaningful,
        rule: Rule::of_registration(past.kafka(), *previous),
        because: past.caused(),
    }
    /// The controller took a broker out of the cluster.
    Unregistered { broker: BrokerId } => {
        name: "unregistered",
        category: Category::Operation,
        weight: Meaningful,
        rule: Rule::Register,
        because: past.asked(),
    }
    /// The controller took a quick restart for the process it knew (before 2.2).
    RestartUnnoticed { broker: BrokerId } => {
        name: "restart-unnoticed",
        category: Category::Protocol,
        weight: Meaningful,
        rule: Rule::UnseenRestart,
        because: past.caused(),
    }
    /// The controller refused a registration.
    RegistrationRefused { broker: BrokerId, error: ErrorCode } => {
        name: "registration-refused",
        category: Category::Protocol,
        weight: Detail,
        rule: if past.zk() { Rule::RegisterZk } else { Rule::Register },
        because: past.stopped(*broker),
    }
    /// The controller fenced a broker.
    Fenced { broker: BrokerId } => {
        name: "fenced",
        category: Category::SessionTimeout,
        weight: Meaningful,
        rule: match past.cause() {
            // It was let go in order; no session ran out.
            Some(Fact::ShutdownAccepted { .. }) => Rule::Shutdown,
            _ if past.zk() => Rule::SessionZk,
            _ => Rule::Session,
        },
        because: past.silenced(*broker),
    }
    /// The controller unfenced a broker.
    Unfenced { broker: BrokerId } => {
        name: "unfenced",
        category: Category::Protocol,
        weight: Meaningful,
        rule: if past.zk() { Rule::RegisterZk } else { Rule::Heartbeat },
        because: past.caused(),
    }
    /// A broker applied newer metadata.
    MetadataApplied { broker: BrokerId } => {
        name: "metadata-applied",
        category: Category::Protocol,
        weight: Detail,
        rule: Rule::Nobodys,
        because: past.caused(),
    }

    /// A link was cut.
    LinkCut { a as "between": Node, b as "between": Node } => {
        name: "link-cut",
        category: Category::Fault,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.asked(),
    }
    /// A link was mended.
    LinkHealed { a as "between": Node, b as "between": Node } => {
        name: "link-healed",
        category: Category::Fault,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.asked(),
    }
    /// A broker replicates slowly, or no longer does (0 ms).
    Slowed { broker: BrokerId, extra as "ms": Millis } => {
        name: "slowed",
        category: Category::Fault,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.asked(),
    }
    /// `min.insync.replicas` was set.
    MinInsyncReplicasSet { topic: Rc<str>, value: u8 } => {
        name: "config-set",
        setting: "min.insync.replicas",
        category: Category::Configuration,
        weight: Meaningful,
        rule: Rule::MinIsr,
        because: past.asked(),
    }
    /// `unclean.leader.election.enable` was set.
    UncleanElectionSet { topic: Rc<str>, value: UncleanElection } => {
        name: "config-set",
        setting: "unclean.leader.election.enable",
        category: Category::Configuration,
        weight: Meaningful,
        rule: Rule::Unclean,
        because: past.asked(),
    }
    /// The producer's `enable.idempotence` was set.
    IdempotenceSet { value: Idempotence } => {
        name: "config-set",
        setting: "enable.idempotence",
        category: Category::Configuration,
        weight: Meaningful,
        rule: Rule::ExactlyOnce,
        because: past.asked(),
    }
    /// A broker's logs were flushed.
    Flushed { broker: BrokerId } => {
        name: "flushed",
        category: Category::Operation,
        weight: Meaningful,
        rule: Rule::Nobodys,
        because: past.asked(),
    }

/// The controllers have committed new feature levels, and the cluster now has the rules of this version.
#[doc(hidden)]
Finalized { kafka as "level": highwater_protocol::KafkaVersion } => {
    name: "finalized",
    category: Category::Configuration,
    weight: Landmark,
    rule: Rule::Features,
    because: past.asked(),
}
/// Enabling ELR has replaced the brokers' `min.insync.replicas` with the active controller's lower value.
#[doc(hidden)]
InheritedMinIsrLowered { from: u8, to: u8 } => {
    name: "inherited-min-isr-lowered",
    category: Category::Configuration,
    weight: Landmark,
    rule: Rule::Elr,
    because: past.caused(),
}
/// The cluster-wide `min.insync.replicas` was set.
#[doc(hidden)]
ClusterMinIsrSet { value: u8 } => {
    name: "cluster-config-set",
    setting: "min.insync.replicas",
    category: Category::Configuration,
    weight: Meaningful,
    rule: Rule::MinIsr,
    because: past.asked(),
}
    } } };
}

impl Before<'_> {
    /// Why the controller hears no more from a broker: it let it go, its process ended, its link was cut.
    pub(super) fn silenced(&self, home: BrokerId) -> Explanation {
        if let Some(Fact::ShutdownAccepted { .. }) = self.cause() {
            return self.caused();
        }
        self.found(self.last(|fact| match fact {
            Fact::Stopped { broker, .. }
            | Fact::HostChanged { broker, action: HostAction::Freeze } => *broker == home,
            Fact::LinkCut { a, b } => {
                [*a, *b].contains(&Node::Controller) && [*a, *b].contains(&Node::Broker(home))
            }
            _ => false,
        }))
    }

    /// The end of the process whose session still stands.
    pub(super) fn stopped(&self, home: BrokerId) -> Explanation {
        self.found(
            self.last(|fact| matches!(fact, Fact::Stopped { broker, .. } if *broker == home)),
        )
    }
}
