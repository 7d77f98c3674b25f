//! Whether an election or a change of the ISR is still to come, whatever its result will be.
//!
//! Scripts wait for these. They compare the controller's view with what is true of processes and links.

use highwater_protocol::isr::BrokerStanding;
use highwater_protocol::lag::{FetchPace, fetch_completes, stays_in_sync};
use highwater_protocol::{BrokerId, PartitionId};

use crate::broker::{Broker, Process};
use crate::cluster::Cluster;
use crate::command::Node;

impl Cluster {
    /// Whether the partition has a leader that will stay, or has none and no replica is about to register.
    #[must_use]
    pub fn election_is_decided(&self, partition: PartitionId) -> bool {
        let Some(state) = self.registration(partition) else { return true };
        match state.leader {
            Some(leader) => self.is_active(leader) && !self.is_stalled(leader, partition),
            None if self.unclean_recovery(partition).is_some() => false,
            None => {
                // With unclean election enabled, the controller's periodic task is still going to elect an active replica.
                let waits = !(self.elects_uncleanly(partition) && self.kafka.has_unclean_task())
                    || self.recovery_strategy(partition).is_some();
                state
                    .replicas
                    .iter()
                    .all(|id| !self.will_run(*id, partition) || waits && self.is_active(*id))
            }
        }
    }

    /// Whether the election is decided, and the leader, if there is one, has taken over.
    #[must_use]
    pub fn failover_is_done(&self, partition: PartitionId) -> bool {
        let leader = self.registration(partition).and_then(|state| state.leader);
        self.election_is_decided(partition)
            && (leader.is_none() || self.acting_leader(partition).is_some())
    }

    /// Whether the election is decided, and no follower is going to join or leave the ISR.
    #[must_use]
    pub fn isr_is_settled(&self, partition: PartitionId) -> bool {
        let Some(state) = self.registration(partition) else { return true };
        if !self.election_is_decided(partition) {
            return false;
        }
        let Some(leader) = state.leader.and_then(|id| self.broker(id)) else { return true };
        state
            .replicas
            .iter()
            .all(|id| self.keeps_membership(partition, leader, *id, state.isr.contains(id)))
    }

    /// Whether a replica stays inside or outside the ISR.
    fn keeps_membership(
        &self,
        partition: PartitionId,
        leader: &Broker,
        id: BrokerId,
        is_member: bool,
    ) -> bool {
        let Some(follower) = self.broker(id).filter(|_| id != leader.id) else { return true };
        if !self.will_run(id, partition) || self.awaits_remote_storage(id, partition) {
            !is_member
        } else if self.is_falling_behind(id, partition) {
            !is_member && !self.is_rebuilding()
        } else if self.keeps_up(leader, follower) {
            is_member && self.is_active(id)
        } else {
            !is_member || self.misses_nothing(partition, leader, id)
        }
    }

    /// Whether leader and ISR stay as they are until a copy, a log recovery or a periodic election ends.
    pub(crate) fn waits_only_for_bytes(&self, partition: PartitionId) -> bool {
        let Some(state) = self.registration(partition).filter(|_| !self.is_frozen()) else {
            return true;
        };
        let recovers = |id: &BrokerId| self.log_recovery_left(*id).is_some();
        let Some(leader) = state.leader.and_then(|id| self.broker(id)) else {
            return state
                .replicas
                .iter()
                .all(|id| recovers(id) || !self.will_run(*id, partition) || self.is_active(*id));
        };
        let copies = |id: &BrokerId| {
            self.hosts.storage.transfer(*id, partition).is_some_and(|it| it.flow.is_behind)
        };
        self.failover_is_done(partition)
            && (self.kafka.equal_end_is_caught_up()
                || state.isr.iter().all(|id| self.replicates(leader, partition, *id)))
            && state.replicas.iter().all(|id| {
                let is_member = state.isr.contains(id);
                !is_member && (recovers(id) || copies(id))
                    || self.keeps_membership(partition, leader, *id, is_member)
                        && !self.may_lag_at_times(partition, leader, *id)
                        && (is_member || !self.reaches_high_watermark(partition, leader, *id))
            })
    }

    /// Even a follower that is too slow to stay in the ISR joins it while the high watermark stands still.
    fn reaches_high_watermark(
        &self,
        partition: PartitionId,
        leader: &Broker,
        id: BrokerId,
    ) -> bool {
        let is_written = self.hosts.storage.appends.contains_key(&(leader.id, partition));
        (!is_written || self.holds_records(partition))
            && self.will_run(id, partition)
            && !self.awaits_remote_storage(id, partition)
            && self.broker(id).is_some_and(|it| self.fetches_complete(leader, it))
    }

    /// Whether a follower's fetches are so far apart that its membership depends on when the leader checks it.
    fn may_lag_at_times(&self, partition: PartitionId, leader: &Broker, id: BrokerId) -> bool {
        let timings = &self.config.timings;
        let round_trip =
            2 * (timings.network_delay + self.extra_delay(leader.node(), Node::Broker(id)));
        let has_new_records =
            leader.replica(partition).is_some_and(|it| it.log.high_watermark() < it.log.end());
        let pace = FetchPace { round_trip, wait_max: timings.replica_fetch_wait_max };
        let lag = if self.has_traffic() || has_new_records {
            pace.longest_lag_with_writes(leader.fetch_times.get(&(partition, id)))
        } else {
            pace.longest_idle_lag(self.kafka)
        };
        id != leader.id
            && self.replicates(leader, partition, id)
            && !stays_in_sync(lag, timings.replica_lag_time_max)
    }

    /// With traffic a cluster is never idle. It is steady when the ISRs have settled and no backlog is left that can drain.
    pub(crate) fn is_steady(&self) -> bool {
        let is_changing = |broker: &Broker| {
            matches!(broker.process, Process::Starting | Process::ShuttingDown)
                || broker.starts_again
        };
        let has_settled = !self.brokers.iter().any(is_changing)
            && self.partitions().all(|id| self.isr_is_settled(id) && self.failover_is_done(id));
        (has_settled || self.is_frozen())
            && self.producer.pending.iter().all(|(id, pending)| {
                let batch = self.ledger.batch(*id);
                let is_new = pending.attempt == 1 && pending.to.is_some();
                batch.is_traffic() && (is_new || !self.accepts_writes(batch.partition, batch.acks))
            })
    }

    /// Whether a broker runs, reaches the controller and is unfenced.
    fn is_active(&self, id: BrokerId) -> bool {
        self.broker(id).is_some_and(|broker| broker.process == Process::Running)
            && self.beats(id)
            && matches!(self.standing(id), BrokerStanding::Active(_))
    }

    /// Whether a broker is active, or on its way there.
    fn will_run(&self, id: BrokerId, partition: PartitionId) -> bool {
        let runs = |broker: &Broker| {
            matches!(broker.process, Process::Running | Process::Starting) || broker.starts_again
        };
        // A restart brings a repaired directory back.
        let is_restarting = self.broker(id).is_some_and(|it| it.starts_again)
            && self.hosts.disk_faults(id).next().is_none();
        self.broker(id).is_some_and(runs)
            && (is_restarting || !self.is_stalled(id, partition))
            && !self.is_cut(Node::Broker(id), Node::Controller)
    }

    /// Whether a follower's fetches make their round trip within `replica.lag.time.max.ms`, and before they time out.
    pub(crate) fn keeps_up(&self, leader: &Broker, follower: &Broker) -> bool {
        let round_trip = 2 * self.extra_delay(leader.node(), follower.node());
        stays_in_sync(round_trip, self.config.timings.replica_lag_time_max)
            && self.fetches_complete(leader, follower)
    }

    fn fetches_complete(&self, leader: &Broker, follower: &Broker) -> bool {
        let round_trip = 2 * self.extra_delay(leader.node(), follower.node());
        !self.is_cut(leader.node(), follower.node()) && fetch_completes(round_trip, self.kafka)
    }

    /// Whether a follower that does not fetch stays in the ISR, since nothing is written.
    fn misses_nothing(&self, partition: PartitionId, leader: &Broker, follower: BrokerId) -> bool {
        let Some(replica) = leader.acting_leader(partition) else { return false };
        let fetched = replica.leadership().and_then(|state| state.remote(follower)?.log_end);
        let traffic = self.traffic().running().map(|traffic| (traffic.partition, traffic.acks));
        let pending = self.producer.pending.keys().map(|id| self.ledger.batch(*id));
        let mut writes = traffic.chain(pending.map(|batch| (batch.partition, batch.acks)));
        fetched == Some(replica.log.end())
            && !writes.any(|(to, acks)| to == partition && self.admits(leader, partition, acks))
    }
}
