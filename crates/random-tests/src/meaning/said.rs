//! An event in its step, and the longer predicates of `facts`.

use std::rc::Rc;

use highwater_engine::Cluster;
use highwater_engine::event::{ElectedFrom, HeldBack};
use highwater_engine::pair::Pair;
use highwater_engine::{Event, Fact, PartitionId};
use highwater_protocol::{BrokerId, Offset};
use highwater_scenario::FrameCause;

use super::evidence::Evidence;
use super::state::State;

/// An event with the state after its step.
pub(super) struct Said<'a> {
    pub(super) evidence: &'a Evidence<'a>,
    pub(super) state: State<'a>,
    pub(super) event: &'a Event,
    /// Whether a reason takes the place of the usual explanation.
    pub(super) has_reason: bool,
}

impl Said<'_> {
    pub(super) fn position(&self) -> usize {
        self.evidence.run.position_of(self.event.id).unwrap_or_default()
    }

    pub(super) fn before(&self) -> Rc<Cluster> {
        self.evidence.run.state_at(self.position() - 1)
    }

    pub(super) fn of_pair<T>(&self, read: impl Fn(Pair<'_>) -> T) -> Option<T> {
        self.evidence.run.clusters_at(self.position()).pair().map(read)
    }

    pub(super) fn is_commanded(&self) -> bool {
        self.evidence
            .run
            .frame(self.position() - 1)
            .is_some_and(|it| matches!(it.cause, FrameCause::Command(_)))
    }

    /// Whether such a fact comes later in the same step.
    pub(super) fn is_followed_by(&self, is_meant: impl Fn(&Fact) -> bool) -> bool {
        self.evidence
            .run
            .events_at(self.position())
            .iter()
            .any(|it| it.id > self.event.id && is_meant(&it.fact))
    }

    /// Whether the controller changes the same field again in this step, so that the state no longer shows the event.
    pub(super) fn is_superseded(&self) -> bool {
        let field = |fact: &Fact| match fact {
            Fact::IsrChanged { .. } | Fact::ElrChanged { .. } => "isr",
            Fact::LeaderElected { .. } | Fact::WentOffline { .. } => "leader",
            Fact::ReplicasChanged { .. } | Fact::PartitionCreated { .. } => "replicas",
            other => other.name(),
        };
        let own = &self.event.fact;
        self.is_followed_by(|it| (it.partition(), field(it)) == (own.partition(), field(own)))
    }

    pub(super) fn has_min(&self, topic: Option<PartitionId>, value: u8) -> Option<bool> {
        Some(
            self.is_commanded()
                || self.is_superseded()
                || self.state.min_insync_replicas(topic?) == value,
        )
    }

    /// Whether every topic without its own minimum has this one.
    pub(super) fn is_inherited_min(&self, value: u8) -> bool {
        let state = self.state;
        let mut inheriting = state.partitions().filter(|id| state.inherits_min_isr(*id));
        self.is_followed_by(|fact| matches!(fact, Fact::ClusterMinIsrSet { .. }))
            || inheriting.all(|id| state.min_insync_replicas(id) == value)
    }

    pub(super) fn is_lowered_by_elr(&self, from: u8, to: u8) -> bool {
        let state = self.state;
        state.kafka().has_elr()
            && !state.initial_kafka().has_elr()
            && state.config().min_insync_replicas == from
            && to < from
            && self.is_inherited_min(to)
    }

    pub(super) fn is_flushed(&self, broker: BrokerId) -> Option<bool> {
        let mut replicas = self.state.broker(broker)?.replicas.iter();
        Some(replicas.all(|(id, it)| {
            it.log.entries().is_empty()
                || it.log.on_disk() == it.log.end()
                || self.state.has_disk_fault(broker, *id)
        }))
    }

    pub(super) fn is_elected(
        &self,
        id: PartitionId,
        leader: BrokerId,
        from: ElectedFrom,
    ) -> Option<bool> {
        let (state, before) = (self.state, self.before());
        let new = state.registration(id)?;
        // The same step can have created the partition.
        let old = before.registration(id).unwrap_or(new);
        let has_other = |brokers: &[BrokerId]| {
            brokers.iter().any(|it| {
                *it != leader && State(&before).is_available(*it, id) && state.is_available(*it, id)
            })
        };
        let is_explained = match from {
            ElectedFrom::Isr => {
                let mut earlier = new
                    .replicas
                    .iter()
                    .take_while(|it| **it != leader)
                    .filter(|it| !new.removing.contains(it));
                state.has_process(leader)
                    && !state.is_frozen(leader)
                    && (self.is_followed_by(|it| {
                        matches!(it, Fact::ReplicasChanged { .. } | Fact::IsrChanged { .. })
                            && it.partition() == Some(id)
                    }) || earlier
                        .all(|it| !new.isr.contains(it) || !state.is_available(*it, id)))
            }
            ElectedFrom::Elr => state.kafka().has_elr() && !has_other(&old.isr),
            ElectedFrom::LastKnownLeader => !has_other(&old.isr) && !has_other(&old.elr),
            ElectedFrom::AnyReplica => {
                let was_proposed = |it: &Event| {
                    matches!(
                        &it.fact,
                        Fact::IsrChangeProposed { isr, .. }
                            if isr.contains(&leader) && old.adding.contains(&leader)
                    )
                };
                let proposal = self.evidence.last(|it| {
                    it.partition() == Some(id) && matches!(it, Fact::IsrChangeProposed { .. })
                });
                let is_reassigned = proposal.is_some_and(was_proposed)
                    && old.leader.is_some_and(|it| state.is_available(it, id));
                !is_reassigned && !has_other(&old.isr)
            }
        };
        Some(new.leader == Some(leader) && (self.has_reason || is_explained))
    }
}

/// Whether a leader's high watermark stays at an offset for this reason.
pub(super) fn is_held(
    state: State<'_>,
    broker: BrokerId,
    id: PartitionId,
    at: Offset,
    why: HeldBack,
) -> Option<bool> {
    let replica = state.replica(broker, id)?;
    let leadership = replica.leadership()?;
    let is_reason = match why {
        HeldBack::BelowMinIsr { isr, min_isr } => {
            isr < min_isr && leadership.isr.committed().len() == usize::from(isr)
        }
        HeldBack::Unknown { replica } => {
            leadership.remote(replica).is_none_or(|it| it.log_end.is_none())
        }
    };
    Some(is_reason && replica.log.high_watermark() == at)
}
