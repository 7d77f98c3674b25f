//! The switches of the controller's rules, and what it knows when it decides about a partition.
//!
//! Only [`ControllerRules::of`] asks the version; every rule beside it asks a switch.

use crate::generation::{IsrChange, QuickRestart};
use crate::ids::BrokerSet;
use crate::version::KafkaVersion;

/// Whether the controller keeps eligible leader replicas (`eligible.leader.replicas.version`).
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ElrFeature {
    /// Level 0: the ISR is never written empty.
    Off,
    /// Level 1 (KIP-966).
    On,
}

/// What an ISR shrink that keeps the leader does to the leader epoch.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ShrinkEpoch {
    /// Nothing (metadata.version 3.6-IV0 and later, KAFKA-15021).
    Keeps,
    /// The record carries the same leader again, so the epoch grows (before).
    Bumps,
}

/// When a reassignment counts as complete.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ReassignmentCompletion {
    /// As soon as the added replicas are in the ISR; the surviving ones too only where the
    /// replication factor shrinks (4.3, KAFKA-19975).
    AddedInSync,
    /// Only when every replica of the new list is in the ISR (with ZooKeeper, and 3.8 to 4.2).
    AllInSync,
    /// As soon as the added replicas, and at least one target replica, are in the ISR (KRaft up to 3.7).
    AnyTargetInSync,
    /// Never within another change: ZooKeeper's controller completes it afterwards.
    #[doc(hidden)]
    InSeparateSteps,
}

/// `unclean.leader.election.enable`, as it holds for the topic.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum UncleanElection {
    /// A partition without an eligible leader waits.
    Disabled,
    /// The first live replica may lead, whatever its log holds.
    Enabled,
}

/// When a broker that stops in order may end its process.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum ShutdownGrant {
    /// As soon as others lead what it led (`KafkaController.shutdownBroker`).
    LeadershipsMoved,
    /// When every active broker has heard of that, too (`BrokerHeartbeatManager.calculateNextBrokerState`). One that has
    /// just died counts as active until its session ends.
    AllHaveHeard,
}

/// Which of the controller's rules are in force.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct ControllerRules {
    /// Whether ELR is kept.
    pub elr: ElrFeature,
    /// What an ISR shrink does to the leader epoch.
    pub shrink_epoch: ShrinkEpoch,
    /// When a reassignment is complete.
    pub completion: ReassignmentCompletion,
    /// How leaders change the ISR: through the controller or past it.
    pub isr_change: IsrChange,
    /// What is made of a broker that is back before its session ran out.
    pub quick_restart: QuickRestart,
}

impl ControllerRules {
    /// The rules of a generation or a release.
    #[must_use]
    pub fn of(kafka: impl Into<KafkaVersion>) -> ControllerRules {
        let kafka: KafkaVersion = kafka.into();
        ControllerRules {
            elr: if kafka.has_elr() { ElrFeature::On } else { ElrFeature::Off },
            shrink_epoch: if kafka.keeps_epoch_on_shrink() {
                ShrinkEpoch::Keeps
            } else {
                ShrinkEpoch::Bumps
            },
            completion: if kafka.completes_with_all_targets() {
                ReassignmentCompletion::AllInSync
            } else if kafka.shrinks_with_all_targets() {
                ReassignmentCompletion::AddedInSync
            } else {
                ReassignmentCompletion::AnyTargetInSync
            },
            isr_change: kafka.isr_change(),
            quick_restart: kafka.quick_restart(),
        }
    }

    /// What a controlled shutdown waits for: ZooKeeper's controller knows no broker's offset of the metadata.
    #[must_use]
    pub fn shutdown_grant(&self) -> ShutdownGrant {
        match self.isr_change {
            IsrChange::ZooKeeperWrite | IsrChange::ZooKeeperController => {
                ShutdownGrant::LeadershipsMoved
            }
            IsrChange::AlterPartition => ShutdownGrant::AllHaveHeard,
        }
    }

    /// Whether each step of a reassignment gives the leader another epoch, though it stays. ZooKeeper's controller tells
    /// the replicas of their new list in that way (`KafkaController.updateLeaderEpochAndSendRequest`). Each replica that
    /// leaves costs one more epoch there, which only a release models.
    #[must_use]
    pub fn moves_raise_epoch(&self) -> bool {
        self.isr_change != IsrChange::AlterPartition
    }
}

/// What the controller knows when it decides about one partition, beside the registration.
///
/// It knows no offset: nothing here says how much of the log a replica holds.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct PartitionContext {
    /// The rules in force.
    pub rules: ControllerRules,
    /// The effective minimum ISR, see [`crate::control::effective_min_isr`].
    pub min_isr: usize,
    /// Brokers that may lead: active ones whose directory with this partition is online. Source:
    /// `ReplicationControlManager.LeaderAcceptor`.
    pub acceptable: BrokerSet,
    /// Whether an unclean election is allowed for the topic.
    // A sweep relies on the list of rules that read this field, in `scenario/src/timeline/unclean.rs`.
    pub unclean: UncleanElection,
}
