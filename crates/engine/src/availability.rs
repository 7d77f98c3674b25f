//! Whether a partition could take a write or commit it at this moment.

use highwater_protocol::leader::Leadership;
use highwater_protocol::leader::effective_min_isr;
use highwater_protocol::produce::{Acks, admit};
use highwater_protocol::{BrokerId, PartitionId};

use crate::broker::Broker;
use crate::cluster::Cluster;
use crate::command::Node;

impl Cluster {
    /// Whether a write to the leader would be acknowledged without an election, an ISR change or a repair first.
    #[must_use]
    pub fn accepts_writes(&self, partition: PartitionId, acks: Acks) -> bool {
        self.elected_leader(partition).is_some_and(|id| self.acknowledges(id, partition, acks))
    }

    /// Whether the run's producer gets its writes acknowledged. A leader that the controller has replaced may still
    /// acknowledge them, and writes may still wait there, or back off, when the partition accepts them again.
    /// Writes that wait for more than `acks` are left out.
    #[doc(hidden)]
    #[must_use]
    pub fn serves_producer(&self, partition: PartitionId, acks: Acks) -> bool {
        let known = self.producer.metadata.leader(partition).and_then(|known| known.leader);
        let mut leaders = self.elected_leader(partition).into_iter().chain(known);
        let serving = leaders.find(|id| self.acknowledges(*id, partition, acks));
        // A backlog with sizes takes a while to drain, and is acknowledged meanwhile.
        let is_draining = self.has_sizes()
            && (self.traffic().awaiting_leader.contains(&partition)
                || self.producer.pending.iter().any(|(id, it)| {
                    it.to == serving && self.ledger.batch(*id).partition == partition
                }));
        serving.is_some()
            && !(acks != Acks::None && self.traffic().is_expiring(partition))
            && self.producer.pending.iter().all(|(id, pending)| {
                let batch = self.ledger.batch(*id);
                batch.partition != partition
                    || batch.acks > acks
                    || match pending.to {
                        Some(to) if Some(to) == serving => true,
                        Some(to) => self.acknowledges(to, partition, batch.acks),
                        None => {
                            is_draining || pending.attempt == 0 && pending.hindered_by.is_none()
                        }
                    }
            })
    }

    /// Whether the leader rejects writes with `acks=all` because its ISR is too small.
    #[doc(hidden)]
    #[must_use]
    pub fn is_below_minimum(&self, partition: PartitionId) -> bool {
        let leader = self.acting_leader(partition).and_then(|replica| self.broker(replica.broker));
        leader.is_some_and(|leader| !self.admits(leader, partition, Acks::All))
    }

    /// Whether the leader's high watermark stays because its ISR is below the minimum.
    #[doc(hidden)]
    #[must_use]
    pub fn holds_records(&self, partition: PartitionId) -> bool {
        self.kafka().gates_high_watermark() && self.is_below_minimum(partition)
    }

    /// Whether the leader's high watermark stays, because of the minimum or of a follower that can't fetch.
    #[doc(hidden)]
    #[must_use]
    pub fn cannot_commit(&self, partition: PartitionId) -> bool {
        let Some(replica) = self.acting_leader(partition) else { return false };
        self.holds_records(partition)
            || self.broker(replica.broker).zip(replica.leadership()).is_some_and(
                |(leader, leadership)| !self.followers_keep_up(leader, leadership, partition),
            )
    }

    /// Whether every follower that the high watermark waits for gets the leader's records.
    pub(crate) fn followers_keep_up(
        &self,
        leader: &Broker,
        leadership: &Leadership,
        partition: PartitionId,
    ) -> bool {
        let keeps_up = |member| {
            self.replicates(leader, partition, member) && !self.is_far_behind(member, partition)
        };
        leadership.isr.committed().iter().all(keeps_up)
            && !self.awaits_outsider(leader.id, partition)
    }

    pub(crate) fn elected_leader(&self, partition: PartitionId) -> Option<BrokerId> {
        self.registration(partition)?.leader
    }

    /// Whether a broker would acknowledge a write of the producer.
    fn acknowledges(&self, id: BrokerId, partition: PartitionId, acks: Acks) -> bool {
        let Some(leader) = self.broker(id) else { return false };
        let Some(leadership) = leader.acting_leader(partition).and_then(|it| it.leadership())
        else {
            return false;
        };
        self.admits(leader, partition, acks)
            && !self.is_stalled(id, partition)
            && !self.is_cut(leader.node(), Node::Producer)
            && (acks != Acks::All || self.followers_keep_up(leader, leadership, partition))
    }

    /// Whether a member of the ISR is the leader, or gets the leader's records.
    pub(crate) fn replicates(
        &self,
        leader: &Broker,
        partition: PartitionId,
        member: BrokerId,
    ) -> bool {
        let fetches = |follower: &Broker| {
            let follows = || {
                let following = follower.replica(partition).and_then(|it| it.following());
                following.is_some_and(|it| it.leader == Some(leader.id))
            };
            follower.is_up()
                && !self.is_stalled(follower.id, partition)
                && self.keeps_up(leader, follower)
                && (self.elected_leader(partition) == Some(leader.id) || follows())
        };
        member == leader.id || self.broker(member).is_some_and(fetches)
    }

    /// Whether the controller has no leader, or an ISR that is too small for `acks=all`.
    #[must_use]
    pub fn is_under_min_isr(&self, partition: PartitionId) -> bool {
        self.registration(partition).is_some_and(|state| {
            let configured = self.min_insync_replicas(partition).into();
            let min_isr = effective_min_isr(configured, state.replicas.len(), self.kafka());
            state.leader.is_none() || admit(Acks::All, state.isr.len(), min_isr).is_err()
        })
    }

    /// Whether fewer online replicas are in the ISR than the partition has replicas, apart from those being added.
    #[doc(hidden)]
    #[must_use]
    pub fn lacks_copies(&self, partition: PartitionId) -> bool {
        self.registration(partition).is_some_and(|state| {
            // Without ELR the last member stays in the ISR, even if its log directory is offline.
            let is_online = |id: &&BrokerId| {
                self.network.listening.contains(**id) && !self.hosts.is_offline(**id, partition)
            };
            state.isr.iter().filter(is_online).count() + state.adding.len() < state.replicas.len()
        })
    }

    /// Whether a leader would append a write.
    pub(crate) fn admits(&self, leader: &Broker, partition: PartitionId, acks: Acks) -> bool {
        leader.replica(partition).is_some_and(|replica| {
            replica.admit_write(acks, leader.min_insync(partition), self.kafka()).is_ok()
        })
    }
}
