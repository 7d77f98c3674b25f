//! What became of a partition in a step: its leader, its ISR and its offsets.

use highwater_engine::{EventId, Fact, Node, PartitionId};
use highwater_messages::step::Clause;
use highwater_protocol::BrokerList;
use highwater_protocol::control::PartitionRegistration;
use highwater_protocol::isr::BrokerStanding;
use highwater_protocol::sorting::SharedSort;

use super::{AT_END, Rank, Step, grouped};

impl Step<'_> {
    pub(super) fn describe_partition(&mut self, id: PartitionId) {
        let (Some(old), Some(new)) = (self.before.registration(id), self.after.registration(id))
        else {
            return;
        };
        self.leadership(id, new);
        let (isr, elr) = (sorted(&new.isr), sorted(&new.elr));
        if new.leader.is_some() && (isr != sorted(&old.isr) || elr != sorted(&old.elr)) {
            let at = self
                .last(id, |fact| matches!(fact, Fact::IsrChanged { .. } | Fact::ElrChanged { .. }));
            let rank = if old.leader == new.leader { Rank::Context } else { Rank::Background };
            self.add_in(id, rank, at.unwrap_or(AT_END), Clause::Isr { isr, elr });
        }
        if let Some(at) = self.last(id, |fact| matches!(fact, Fact::ReplicasChanged { .. })) {
            let rank = if sorted(&old.replicas) == sorted(&new.replicas) {
                Rank::Background
            } else {
                Rank::Cause
            };
            self.add_in(id, rank, at, Clause::Reassigned(new.replicas.clone()));
        }
        self.high_watermarks(id);
        self.consumers(id);
    }

    /// The last event of a kind in a partition.
    fn last(&self, id: PartitionId, is_meant: impl Fn(&Fact) -> bool) -> Option<EventId> {
        let mut events = self.events.iter().filter(|event| event.fact.partition() == Some(id));
        events.rfind(|event| is_meant(&event.fact)).map(|event| event.id)
    }

    fn leadership(&mut self, id: PartitionId, state: &PartitionRegistration) {
        let after = self.after;
        let is_up = |broker| after.broker(broker).is_some_and(|broker| broker.is_up());
        let Some(leader) = state.leader else {
            // A replaced or cancelled reassignment can leave an eligible replica unelected.
            let is_waiting = after.election_is_decided(id)
                && state.replicas.iter().any(|id| is_up(*id))
                && !state.isr.iter().chain(&state.elr).any(|id| {
                    is_up(*id) && matches!(after.standing(*id), BrokerStanding::Active(_))
                });
            let clause = if is_waiting { Clause::NoEligibleLeader } else { Clause::NoLeader };
            return self.add_in(id, Rank::Cause, AT_END, clause);
        };
        if !is_up(leader) {
            let is_new = self.last(id, |fact| matches!(fact, Fact::LeaderElected { .. })).is_some();
            let clause =
                if is_new { Clause::NewLeaderDown(leader) } else { Clause::AwaitingElection };
            return self.add_in(id, Rank::Result, AT_END, clause);
        }
        let election = self.events.iter().rev().find_map(|event| match event.fact {
            Fact::LeaderElected { partition, from, .. } if partition == id => {
                Some((event.id, from))
            }
            _ => None,
        });
        if let Some((at, from)) = election {
            self.add_in(id, Rank::Cause, at, Clause::Elected(leader, from));
        }
    }

    fn high_watermarks(&mut self, id: PartitionId) {
        let (before, after) = (self.before, self.after);
        let Some(leader) = after.acting_leader(id) else { return };
        let offset = leader.log.high_watermark();
        let old = |broker| before.replica(broker, id).map(|replica| replica.log.high_watermark());
        if old(leader.broker) != Some(offset) {
            return self.add_in(id, Rank::Background, AT_END, Clause::LeaderHighWatermark(offset));
        } else if offset < leader.log.end() && !after.has_traffic() {
            return self.add_in(id, Rank::Background, AT_END, Clause::HighWatermarkHeld(offset));
        }
        let followers = after.brokers().iter().filter(|broker| broker.is_up());
        let moved = followers.filter_map(|broker| {
            let offset = broker.replica(id)?.log.high_watermark();
            (old(broker.id)? < offset).then_some((offset, AT_END, Node::Broker(broker.id)))
        });
        for (offset, at, nodes) in grouped(moved) {
            self.add_in(id, Rank::Background, at, Clause::FollowerHighWatermark(nodes, offset));
        }
    }

    fn consumers(&mut self, id: PartitionId) {
        let moved = self
            .last(id, |fact| matches!(fact, Fact::Consumed { .. } | Fact::ConsumerReset { .. }));
        let consumer = self.after.consumer().filter(|consumer| consumer.partition == id);
        if let Some((at, consumer)) = moved.zip(consumer) {
            self.add(Rank::Context, at, Clause::Consumed(consumer.position));
        }
        if let Some(at) = self.last(id, |fact| matches!(fact, Fact::OffsetCommitRefused { .. })) {
            self.add(Rank::Context, at, Clause::CommitFailed);
        }
        if let Some(offset) =
            self.after.committed(id).filter(|now| self.before.committed(id) != Some(*now))
            && !self.after.has_sizes()
        {
            self.add_in(id, Rank::Context, AT_END, Clause::Committed(offset));
        }
    }
}

fn sorted(brokers: &BrokerList) -> BrokerList {
    let mut brokers = brokers.clone();
    brokers.sort_shared();
    brokers
}
