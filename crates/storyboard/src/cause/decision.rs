//! What a leader, the controller or the producer decided, as read from an event or a state.

use std::rc::Rc;

use highwater_engine::event::ElectedFrom;
use highwater_engine::{Cluster, Event, Fact, PartitionId};
use highwater_protocol::lag::Millis;
use highwater_protocol::leader::effective_min_isr;
use highwater_protocol::produce::{Acks, admit};
use highwater_protocol::{BrokerId, BrokerSet};
use highwater_scenario::Timeline;

use crate::write::{Write, is_ack, is_append, is_retry};

/// A decision in one run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Decision {
    pub kind: DecisionKind,
    pub partition: PartitionId,
    /// The position whose state shows the decision.
    pub position: usize,
    /// The record that the decision is about, or the first of many.
    pub record: Option<Rc<str>>,
    /// How that record was then kept or lost, if the decision does not say so.
    pub consequence: Option<Box<Decision>>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum DecisionKind {
    /// The producer uses `acks=0`.
    NoAckRequested,
    /// The leader responded while no follower had the record.
    AckedBeforeCopy,
    /// The leader responded when its whole ISR, of so many replicas, had the record.
    AckedAfterCopies {
        copies: usize,
    },
    /// The producer retried until it got an ack.
    SentAgain,
    NeverAcked,
    /// The high watermark waited for these followers.
    WaitedFor(BrokerSet),
    Accepted(IsrSize),
    Rejected(IsrSize),
    HighWatermarkHeld(IsrSize),
    /// A member of the ISR was elected.
    Elected(BrokerId),
    ElectedFromElr(BrokerId),
    /// Another replica was elected.
    ElectedStale(BrokerId),
    /// The elected broker lacked the record, which another broker still had.
    ElectedWithout(BrokerId),
    /// There was no leader, and none of the running replicas was in the ISR or the ELR.
    NotEligible {
        running: BrokerSet,
    },
    /// The leader was down, and the controller had not replaced it yet.
    FailureUnnoticed(BrokerId),
    /// The same, and no running replica could have been elected.
    NoSuccessor(BrokerId),
    /// The producer still used a leader that had been replaced.
    WroteToFormerLeader(BrokerId),
    /// Only these brokers had the record, and they lost their disks.
    DisksLost(BrokerSet),
    /// Only these brokers had the record, and they lost power before they flushed it.
    Unflushed(BrokerSet),
    /// These brokers had the record too.
    AlsoOn(BrokerSet),
    Stored {
        replicas: usize,
    },
    /// No write was rejected for too few in-sync replicas.
    NoneRejected,
    /// No write used `acks=all`.
    MinimumUnused,
    NoUncleanElection,
    /// The release does not act on `unclean.leader.election.enable`.
    UncleanSettingIgnored,
    /// The producer counted the record as written, and the clients failed over before the target had it.
    NotMirrored,
    /// The group found no offset in the target, and used `auto.offset.reset`.
    NoSyncedOffset,
    /// The group resumed at the offset that MirrorMaker had committed for it.
    SyncedOffset,
    /// This controller was elected, and lacked committed metadata.
    ElectedWithoutMetadata(BrokerId),
    /// The running controllers that lacked committed metadata were a majority.
    StaleMajority,
    /// The leader accepted a write with an ISR below `former`, the minimum until an upgrade was finalized.
    AcceptedAfterFinalizing {
        isr: IsrSize,
        former: u8,
    },
}

/// What a decision is about.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Topic {
    /// When the leader acknowledged.
    Ack,
    /// Whether the ISR met the minimum.
    Minimum,
    /// Who could be elected.
    Election,
    /// Where copies existed.
    Copies,
    /// What MirrorMaker had copied before a failover.
    Mirror,
    /// Which controller could be elected.
    Quorum,
}

impl DecisionKind {
    #[must_use]
    pub fn topic(self) -> Topic {
        match self {
            Self::NoAckRequested
            | Self::AckedBeforeCopy
            | Self::AckedAfterCopies { .. }
            | Self::SentAgain
            | Self::NeverAcked
            | Self::WaitedFor(_) => Topic::Ack,
            Self::Accepted(_)
            | Self::AcceptedAfterFinalizing { .. }
            | Self::Rejected(_)
            | Self::HighWatermarkHeld(_)
            | Self::NoneRejected
            | Self::MinimumUnused => Topic::Minimum,
            Self::Elected(_)
            | Self::ElectedFromElr(_)
            | Self::NoSuccessor(_)
            | Self::UncleanSettingIgnored
            | Self::ElectedStale(_)
            | Self::ElectedWithout(_)
            | Self::NotEligible { .. }
            | Self::FailureUnnoticed(_)
            | Self::WroteToFormerLeader(_)
            | Self::NoUncleanElection => Topic::Election,
            Self::NotMirrored | Self::NoSyncedOffset | Self::SyncedOffset => Topic::Mirror,
            Self::ElectedWithoutMetadata(_) | Self::StaleMajority => Topic::Quorum,
            Self::DisksLost(_) | Self::Unflushed(_) | Self::AlsoOn(_) | Self::Stored { .. } => {
                Topic::Copies
            }
        }
    }

    /// The brokers that the decision's sentence names.
    #[must_use]
    pub fn brokers(self) -> BrokerSet {
        match self {
            Self::Elected(broker)
            | Self::ElectedFromElr(broker)
            | Self::NoSuccessor(broker)
            | Self::ElectedStale(broker)
            | Self::ElectedWithout(broker)
            | Self::FailureUnnoticed(broker)
            | Self::WroteToFormerLeader(broker) => BrokerSet::of(broker),
            Self::WaitedFor(brokers)
            | Self::NotEligible { running: brokers }
            | Self::DisksLost(brokers)
            | Self::Unflushed(brokers)
            | Self::AlsoOn(brokers) => brokers,
            _ => BrokerSet::default(),
        }
    }
}

/// The size of an ISR, and the minimum that applies to it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct IsrSize {
    pub size: usize,
    pub minimum: usize,
}

impl IsrSize {
    /// The ISR as the controller has it, and as the picture shows it.
    pub(crate) fn listed(state: &Cluster, id: PartitionId) -> Option<IsrSize> {
        let partition = state.registration(id)?;
        let minimum = effective_min_isr(
            state.min_insync_replicas(id).into(),
            partition.replicas.len(),
            state.kafka(),
        );
        Some(IsrSize { size: partition.isr.len(), minimum })
    }

    /// The same if the leader agrees, since the leader decides by its own.
    pub(super) fn of(state: &Cluster, id: PartitionId) -> Option<IsrSize> {
        let size = state.acting_leader(id)?.leadership()?.isr.committed().len();
        IsrSize::listed(state, id).filter(|isr| isr.size == size)
    }

    #[must_use]
    pub fn is_below_minimum(self) -> bool {
        admit(Acks::All, self.size, self.minimum).is_err()
    }
}

impl Decision {
    pub(super) fn new(kind: DecisionKind, partition: PartitionId, position: usize) -> Decision {
        Decision { kind, partition, position, record: None, consequence: None }
    }

    pub(super) fn followed_by(self, consequence: Option<Decision>) -> Decision {
        Decision { consequence: consequence.map(Box::new), ..self }
    }

    pub(super) fn of_whole_run(
        run: &Timeline,
        partition: PartitionId,
        kind: DecisionKind,
    ) -> Decision {
        Decision::new(kind, partition, run.len())
    }

    pub(super) fn about(write: &Write<'_>, position: usize, kind: DecisionKind) -> Decision {
        Decision {
            kind,
            partition: write.batch.partition,
            position,
            record: Some(Rc::clone(&write.name)),
            consequence: None,
        }
    }

    /// What the ack of a write waited for.
    pub(super) fn of_ack(write: &Write<'_>) -> Option<Decision> {
        let run = write.run;
        let Some(ack) = write.events(is_ack).next() else {
            // A preloaded record has no events.
            return write
                .batch
                .acked_append
                .is_none()
                .then(|| Decision::about(write, run.len(), DecisionKind::NeverAcked));
        };
        match write.batch.acks {
            Acks::None => {
                Some(Decision::about(write, run.position_of(ack.id)?, DecisionKind::NoAckRequested))
            }
            Acks::Leader => {
                let position = run
                    .position_of(write.events(is_append).rfind(|append| append.id < ack.id)?.id)?;
                let state = run.state_at(position);
                let has_followers = state.registration(write.batch.partition)?.replicas.len() > 1;
                let kind = if has_followers {
                    DecisionKind::AckedBeforeCopy
                } else {
                    DecisionKind::AckedAfterCopies { copies: 1 }
                };
                (write.holders(&state).len() == 1).then(|| Decision::about(write, position, kind))
            }
            Acks::All => {
                let position = run.position_of(ack.id)?;
                let state = run.state_at(position);
                let copies = IsrSize::of(&state, write.batch.partition)?.size;
                (copies <= write.holders(&state).len()).then(|| {
                    Decision::about(write, position, DecisionKind::AckedAfterCopies { copies })
                })
            }
        }
    }

    /// The retry that led to a write's ack, if it needed one.
    pub(super) fn of_retry(write: &Write<'_>) -> Option<Decision> {
        let retry = write.events(is_ack).next().and(write.events(is_retry).next_back())?;
        Some(Decision::about(write, write.run.position_of(retry.id)?, DecisionKind::SentAgain))
    }

    /// The ISR with which a leader appended a write or rejected it, given that event.
    pub(crate) fn of_minimum(write: &Write<'_>, event: &Event) -> Option<Decision> {
        let position = write.run.position_of(event.id)?;
        let state = write.run.state_at(position);
        let isr = IsrSize::of(&state, write.batch.partition)?;
        let kind = match event.fact {
            Fact::Appended { broker, partition, .. } => {
                // A former leader, or one with an older configuration, decides by other numbers.
                let is_current = state.registration(partition)?.leader == Some(broker)
                    && !(isr.is_below_minimum() && write.batch.acks == Acks::All);
                is_current.then_some(DecisionKind::Accepted(isr))?
            }
            _ => isr.is_below_minimum().then_some(DecisionKind::Rejected(isr))?,
        };
        Some(Decision::about(write, position, kind))
    }

    /// How a partition came to have its leader at a time, or why it has none. `None` while the first leader works.
    pub(super) fn of_leadership(
        run: &Timeline,
        partition: PartitionId,
        time: Millis,
    ) -> Option<Decision> {
        let position = run.position_at(time);
        let state = run.state_at(position);
        if state.registration(partition)?.leader.is_none_or(|leader| !is_running(&state, leader)) {
            return Some(Decision::new(leaderless(&state, partition)?, partition, position));
        }
        run.events().rev().filter(|event| event.at <= time).find_map(|event| match event.fact {
            Fact::LeaderElected { partition: id, leader, from, .. } if id == partition => {
                let kind = match from {
                    ElectedFrom::Isr => DecisionKind::Elected(leader),
                    ElectedFrom::Elr => DecisionKind::ElectedFromElr(leader),
                    ElectedFrom::LastKnownLeader | ElectedFrom::AnyReplica => {
                        DecisionKind::ElectedStale(leader)
                    }
                };
                Some(Decision::new(kind, partition, run.position_of(event.id)?))
            }
            _ => None,
        })
    }
}

/// Why a partition has no running leader. `None` if it has one, or if only the controller holds up an election.
pub(crate) fn leaderless(state: &Cluster, id: PartitionId) -> Option<DecisionKind> {
    let partition = state.registration(id)?;
    let running: BrokerSet =
        partition.replicas.iter().copied().filter(|replica| is_running(state, *replica)).collect();
    let candidates = partition.leader_candidates(state.elects_uncleanly(id));
    let has_controller = state.voters().is_empty() || state.active_controller().is_some();
    match (partition.leader, running.iter().any(|replica| candidates.contains(replica))) {
        (Some(leader), _) if is_running(state, leader) || !has_controller => None,
        (Some(leader), true) => Some(DecisionKind::FailureUnnoticed(leader)),
        (Some(leader), false) => Some(DecisionKind::NoSuccessor(leader)),
        (None, true) => None,
        (None, false) => Some(DecisionKind::NotEligible { running }),
    }
}

fn is_running(state: &Cluster, id: BrokerId) -> bool {
    state.broker(id).is_some_and(|broker| broker.has_process())
}
