//! Which committed records Kafka may lose, and why.
//!
//! Kafka elects only replicas that have every committed record. So no fault excuses a loss by itself. An excuse arises
//! when a replica leads although Kafka does not guarantee its log, and it applies only to the earlier records of that
//! partition which this replica lacks. This file tracks eligibility from events, and never reads the controller's ELR.

use std::collections::BTreeMap;

use highwater_engine::command::Election;
use highwater_engine::event::{ElectedFrom, RemovedBy};
use highwater_engine::{Cluster, Command, Event, Fact, PartitionId};
use highwater_protocol::control::PreviousShutdown;
use highwater_protocol::log::{Entry, ReplicaLog};
use highwater_protocol::{BrokerId, BrokerSet, LeaderEpoch, Offset};

/// Why Kafka does not guarantee that an acknowledged record survives.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub(crate) enum Excuse {
    /// The producer did not wait for the ISR.
    WeakAcks,
    /// Truncation can remove a committed record in the versions before KIP-320.
    BeforeFetchFencing,
    /// A topic's settings or an operator allowed a replica outside the ISR and the ELR to lead.
    UncleanElection,
    /// An operator cancelled a reassignment while only added replicas were in sync. If the topic allows unclean
    /// elections, its first original replica then becomes the ISR. Source: `PartitionReassignmentRevert`.
    UncleanCancellation,
    /// Without ELR, the last member of the ISR leads again after it has lost data. Source: KIP-966, "Motivation".
    LastReplicaStanding,
    /// With ELR, every eligible replica had an unclean shutdown, so the last leader leads again after it has lost data.
    /// That takes min ISR unclean shutdowns, unless an operator has emptied the ELR. The controller can't tell which of
    /// them lost data. Source: KIP-966, `PartitionChangeBuilder.canElectLastKnownLeader`.
    NoEligibleReplica,
    /// A reassignment removed a replica, which stayed eligible and was added again: hazards 1 and 3 of docs/hazards.md.
    RemovedReplicaElected,
    /// A leader is elected again, and counts on a record that a follower has truncated: hazard 5 of docs/hazards.md.
    StaleFollowerState,
    /// Before KIP-380, a broker that restarts quickly keeps its place in the ISR although it has lost data.
    UnnoticedRestart,
    /// After one of the other losses, a tiered replica truncates below its local log start offset, and so forgets the
    /// remote segments before that. Source: `UnifiedLog.truncateTo`.
    RemoteSegmentsForgotten,
}

/// A log that Kafka treats as complete, although it may lack records of the epochs before `epoch`.
struct AcceptedLog {
    log: ReplicaLog,
    epoch: LeaderEpoch,
    excuse: Excuse,
}

#[derive(Default)]
struct Partition {
    /// The last ISR of at least the minimum size and those who joined it later, without those that had an unclean shutdown.
    eligible: BrokerSet,
    /// The brokers that lost data to a power cut or a deleted log, and have not caught up or led since.
    damaged: BrokerSet,
    /// The brokers that a reassignment removed, and that have not caught up or led since.
    removed: BrokerSet,
    replicas: BrokerSet,
    has_elr: bool,
    has_unclean_request: bool,
    /// Whether a reassignment was cancelled since the last change of the ISR.
    has_cancel_request: bool,
    accepted: Vec<AcceptedLog>,
}

/// The excuses of a cluster's partitions.
pub(super) struct Durability(BTreeMap<PartitionId, Partition>);

impl Durability {
    pub(super) fn new(cluster: &Cluster) -> Durability {
        Durability(cluster.partitions().map(|id| (id, Partition::new(cluster, id))).collect())
    }

    /// Why a committed record may be lost; `None` if it has to survive.
    pub(super) fn excuse(&self, id: PartitionId, offset: Offset, entry: Entry) -> Option<Excuse> {
        let lacks_record = |accepted: &&AcceptedLog| {
            // A replica that has forgotten remote segments still fetches everything from its log start offset.
            let is_fetched = accepted.excuse == Excuse::RemoteSegmentsForgotten
                && accepted.log.start() <= offset;
            !is_fetched
                && entry.epoch < accepted.epoch
                && accepted.log.entry(offset).is_none_or(|held| held.record != entry.record)
        };
        self.0.get(&id)?.accepted.iter().find(lacks_record).map(|accepted| accepted.excuse)
    }

    /// The excuses that have arisen in any partition.
    pub(super) fn excuses(&self) -> impl Iterator<Item = Excuse> {
        self.0.values().flat_map(|partition| &partition.accepted).map(|accepted| accepted.excuse)
    }

    pub(super) fn note_command(&mut self, command: &Command) {
        if let Command::Elect(id, Election::Unclean) = command
            && let Some(partition) = self.0.get_mut(id)
        {
            partition.has_unclean_request = true;
        }
        if let Command::CancelReassignment(id) = command
            && let Some(partition) = self.0.get_mut(id)
        {
            partition.has_cancel_request = true;
        }
    }

    /// Notes an event, given all events of its step and the state after them.
    pub(super) fn note(&mut self, cluster: &Cluster, event: &Event, step: &[Event]) {
        if let Fact::PartitionCreated { partition: id, .. } = event.fact {
            self.0.insert(id, Partition::new(cluster, id));
        }
        let concerned = event.fact.partition();
        for (id, partition) in &mut self.0 {
            partition.note_cluster_event(cluster, *id, &event.fact);
            if concerned == Some(*id) {
                partition.note_own_event(cluster, *id, &event.fact, step);
            }
        }
    }
}

impl Partition {
    fn new(cluster: &Cluster, id: PartitionId) -> Partition {
        let replicas =
            cluster.registration(id).map_or(BrokerSet::EMPTY, |state| set(&state.replicas));
        Partition {
            eligible: isr(cluster, id),
            replicas,
            has_elr: cluster.kafka().has_elr(),
            ..Partition::default()
        }
    }

    fn note_cluster_event(&mut self, cluster: &Cluster, id: PartitionId, fact: &Fact) {
        match *fact {
            Fact::Registered { broker, previous: PreviousShutdown::Unclean, .. } => {
                self.eligible = self.eligible.without(broker);
            }
            // Setting the minimum empties the topic's ELRs: hazard 4 of docs/hazards.md.
            Fact::MinInsyncReplicasSet { ref topic, .. }
                if cluster.config().partition(id).is_some_and(|(own, _)| *own.name == **topic) =>
            {
                self.eligible = isr(cluster, id);
            }
            Fact::ClusterMinIsrSet { .. } => self.eligible = isr(cluster, id),
            // The ELR starts empty.
            Fact::Finalized { kafka } if kafka.has_elr() && !self.has_elr => {
                (self.has_elr, self.eligible) = (true, isr(cluster, id))
            }
            // The replicas of a topic's first partition cap the minimum of all its partitions.
            Fact::ReplicasChanged { .. } => self.note_isr(cluster, id, isr(cluster, id)),
            Fact::RestartUnnoticed { broker } if self.damaged.contains(broker) => {
                if let Some(state) = cluster.registration(id) {
                    self.accept(
                        cluster,
                        id,
                        broker,
                        state.leader_epoch.next(),
                        Excuse::UnnoticedRestart,
                    );
                }
            }
            _ => {}
        }
    }

    fn note_own_event(&mut self, cluster: &Cluster, id: PartitionId, fact: &Fact, step: &[Event]) {
        match *fact {
            Fact::Removed { broker, by: RemovedBy::PowerCut, .. }
            | Fact::CopyDeleted { broker, .. } => {
                self.damaged = self.damaged.with(broker);
            }
            Fact::ReplicasChanged { ref replicas, .. } => {
                self.removed = self.removed.union(self.replicas.minus(set(replicas)));
                self.replicas = set(replicas);
            }
            // An election from outside the ISR changes the ISR first, and is judged by the state before that.
            Fact::IsrChanged { ref from, ref to, .. } if !elects_outside_isr(id, step) => {
                if let [first] = to[..]
                    && let Some(state) = cluster.registration(id)
                    && cluster.elects_uncleanly(id)
                    && !from.is_empty()
                    && from.iter().all(|member| !state.replicas.contains(member))
                    && step.iter().any(|event| matches!(event.fact, Fact::ReplicasChanged { partition, .. } if partition == id))
                    && self.has_cancel_request
                {
                    self.accept(cluster, id, first, state.leader_epoch, Excuse::UncleanCancellation);
                }
                self.has_cancel_request = false;
                // A broker can lose data while the request to add it is on its way.
                let is_running =
                    |id: &BrokerId| cluster.broker(*id).is_some_and(|broker| broker.is_up());
                self.note_complete(set(to).minus(set(from)).iter().filter(is_running).collect());
                self.note_isr(cluster, id, set(to));
            }
            Fact::LogStartReset { broker, .. } if !self.accepted.is_empty() => {
                if let Some(state) = cluster.registration(id) {
                    self.accept(
                        cluster,
                        id,
                        broker,
                        state.leader_epoch,
                        Excuse::RemoteSegmentsForgotten,
                    );
                }
            }
            Fact::ElectionRefused { .. } => self.has_unclean_request = false,
            Fact::LeaderElected { leader, epoch, from, .. } => {
                if let Some(excuse) = self.election_excuse(cluster, id, leader, from) {
                    self.accept(cluster, id, leader, epoch, excuse);
                }
                if matches!(from, ElectedFrom::LastKnownLeader | ElectedFrom::AnyReplica) {
                    self.eligible = BrokerSet::EMPTY;
                    self.has_unclean_request = false;
                }
                self.note_isr(cluster, id, isr(cluster, id));
            }
            Fact::BecameLeader { broker, epoch, .. } => {
                self.note_complete(BrokerSet::of(broker));
                for follower in stale_followers(cluster, id, broker, step).iter() {
                    self.accept(cluster, id, follower, epoch, Excuse::StaleFollowerState);
                }
            }
            _ => {}
        }
    }

    /// Why the winner of an election may lack committed records.
    fn election_excuse(
        &self,
        cluster: &Cluster,
        id: PartitionId,
        leader: BrokerId,
        from: ElectedFrom,
    ) -> Option<Excuse> {
        let is_damaged = self.damaged.contains(leader);
        let allows_unclean = self.has_unclean_request
            || cluster.elects_uncleanly(id)
            || cluster.recovery_strategy(id).is_some();
        match from {
            ElectedFrom::Isr => {
                let is_last = isr(cluster, id) == BrokerSet::of(leader);
                (is_damaged && is_last && !cluster.kafka().has_elr())
                    .then_some(Excuse::LastReplicaStanding)
            }
            ElectedFrom::Elr => {
                self.removed.contains(leader).then_some(Excuse::RemovedReplicaElected)
            }
            ElectedFrom::LastKnownLeader if self.eligible.is_empty() => {
                is_damaged.then_some(Excuse::NoEligibleReplica)
            }
            ElectedFrom::LastKnownLeader | ElectedFrom::AnyReplica => {
                allows_unclean.then_some(Excuse::UncleanElection)
            }
        }
    }

    fn note_isr(&mut self, cluster: &Cluster, id: PartitionId, isr: BrokerSet) {
        let is_enough = isr.len() >= cluster.controller_min_isr(id);
        self.eligible = if is_enough { isr } else { self.eligible.union(isr) };
    }

    /// Notes that these brokers have every record that has to survive.
    fn note_complete(&mut self, brokers: BrokerSet) {
        self.damaged = self.damaged.minus(brokers);
        self.removed = self.removed.minus(brokers);
    }

    fn accept(
        &mut self,
        cluster: &Cluster,
        id: PartitionId,
        broker: BrokerId,
        epoch: LeaderEpoch,
        excuse: Excuse,
    ) {
        let log =
            cluster.replica(broker, id).map(|replica| replica.log.clone()).unwrap_or_default();
        self.accepted.push(AcceptedLog { log, epoch, excuse });
    }
}

fn set(brokers: &[BrokerId]) -> BrokerSet {
    brokers.iter().copied().collect()
}

fn isr(cluster: &Cluster, id: PartitionId) -> BrokerSet {
    cluster.registration(id).map_or(BrokerSet::EMPTY, |state| set(&state.isr))
}

fn elects_outside_isr(id: PartitionId, step: &[Event]) -> bool {
    step.iter().any(|event| {
        matches!(event.fact, Fact::LeaderElected { partition, from, .. } if partition == id && from != ElectedFrom::Isr)
    })
}

/// The followers that have truncated an uncommitted record which a leader that was elected again still counts on.
fn stale_followers(
    cluster: &Cluster,
    id: PartitionId,
    broker: BrokerId,
    step: &[Event],
) -> BrokerSet {
    let Some(leader) = cluster.replica(broker, id) else { return BrokerSet::EMPTY };
    // With a smaller ISR, the election itself commits that record.
    let advanced_from = step.iter().find_map(|event| match event.fact {
        Fact::HighWatermarkMoved { partition, broker: on, from, .. }
            if (partition, on) == (id, broker) =>
        {
            Some(from)
        }
        _ => None,
    });
    let committed = advanced_from.unwrap_or(leader.log.high_watermark());
    let remotes = leader.leadership().into_iter().flat_map(|leadership| &leadership.remotes);
    let stale = remotes.filter(|remote| {
        let uncommitted = remote.log_end.filter(|end| committed < *end);
        uncommitted.zip(cluster.replica(remote.id, id)).is_some_and(|(end, follower)| {
            let last = Offset(end.0 - 1);
            follower.log.entry(last) != leader.log.entry(last)
        })
    });
    stale.map(|remote| remote.id).collect()
}
