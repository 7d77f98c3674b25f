//! What a leader, the controller or the producer decided, as read from an event or a state.

use std::rc::Rc;

use highwater_engine::application::GroupName;
use highwater_engine::{Cluster, Event, Fact, PartitionId};
use highwater_protocol::leader::effective_min_isr;
use highwater_protocol::produce::{Acks, admit};
use highwater_scenario::Timeline;

use super::{DecisionKind, Question, election};
use crate::write::{Write, is_ack, is_append, is_rejection, is_retry};

/// A decision in one run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Decision {
    pub kind: DecisionKind,
    pub partition: PartitionId,
    /// The position whose state shows the decision.
    pub position: usize,
    /// The record that the decision is about, or the first of many.
    pub record: Option<Rc<str>>,
    /// Whether that record is a group's offset commit.
    pub is_offset_commit: bool,
    /// The consumer group that has decided.
    pub group: Option<GroupName>,
    /// How that record was then kept or lost, if the decision does not say so.
    pub consequence: Option<Box<Decision>>,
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
        Decision {
            kind,
            partition,
            position,
            record: None,
            is_offset_commit: false,
            group: None,
            consequence: None,
        }
    }

    pub(super) fn with_record(self, name: &Rc<str>) -> Decision {
        Decision { record: Some(Rc::clone(name)), ..self }
    }

    /// The decision about a write in an event.
    pub(super) fn at(write: &Write<'_>, event: &Event, kind: DecisionKind) -> Option<Decision> {
        Some(Decision::about(write, write.run.position_of(event.id)?, kind))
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
        let partition = write.batch.partition;
        let is_offset_commit =
            write.run.last().groups().any(|group| group.config().offsets == partition);
        Decision {
            is_offset_commit,
            ..Decision::new(kind, partition, position).with_record(&write.name)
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

    /// Whether another run makes this decision of a run too, about the same record or at least as often.
    pub(super) fn is_also_in(&self, run: &Timeline, other: &Timeline) -> bool {
        let write = || Write::named(run, self.record.as_ref()?)?.in_run(other);
        let is_same = |decision: Option<Decision>| {
            decision.is_some_and(|decision| decision.kind == self.kind)
        };
        match self.kind {
            DecisionKind::Elected(_)
            | DecisionKind::ElectedFromElr(_)
            | DecisionKind::ElectedStale(_) => {
                let count = |run: &Timeline| {
                    run.events()
                        .filter(|event| {
                            election::of_event(event, self.partition) == Some(self.kind)
                        })
                        .count()
                };
                count(run) <= count(other)
            }
            // A retry that succeeds after a repair does not undo a rejection.
            DecisionKind::Accepted(_) | DecisionKind::Rejected(_) => write().is_some_and(|write| {
                let first = write.events(|fact| is_append(fact) || is_rejection(fact)).next();
                is_same(first.and_then(|event| Decision::of_minimum(&write, event)))
            }),
            DecisionKind::SentAgain => {
                write().is_some_and(|write| is_same(Decision::of_retry(&write)))
            }
            kind if kind.question() == Question::Ack => {
                write().is_some_and(|write| is_same(Decision::of_ack(&write)))
            }
            _ => false,
        }
    }
}
