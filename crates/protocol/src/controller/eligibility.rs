//! Replicas that can't be elected although their broker is active: those in an offline log directory, and those that
//! wait for an unclean recovery.

use std::collections::BTreeMap;
use std::rc::Rc;

use super::{Controller, MetadataRecord};
use crate::control::RegisterBroker;
use crate::control::election::{RequestedElection, elect_leader};
use crate::control::{LeaderAndIsrUpdate, PartitionContext, generate_leader_and_isr};
use crate::ids::{BrokerId, BrokerSet, PartitionId};
use crate::unclean_recovery::{RecoveryStrategy, ReplicaLogInfo};

/// Metadata of a partition that only the controller uses.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub(super) struct Eligibility {
    offline: BrokerSet,
    strategy: Option<RecoveryStrategy>,
    /// The KIP's `LastKnownELR`: replicas that were eligible until an unclean shutdown. Kafka 4.x stores only the last
    /// leader under that name.
    last_known_elr: BrokerSet,
}

pub(super) type Eligibilities = Option<Rc<BTreeMap<PartitionId, Eligibility>>>;

impl Controller {
    fn eligibility(&self, id: PartitionId) -> Eligibility {
        self.eligibility.as_ref().and_then(|all| all.get(&id)).copied().unwrap_or_default()
    }

    fn eligibility_mut(&mut self, id: PartitionId) -> &mut Eligibility {
        Rc::make_mut(self.eligibility.get_or_insert_default()).entry(id).or_default()
    }

    /// The replicas in a log directory that was reported as failed.
    #[must_use]
    pub fn offline_replicas(&self, id: PartitionId) -> BrokerSet {
        self.eligibility(id).offline
    }

    /// The topic's `unclean.recovery.strategy`, if it has one.
    #[must_use]
    pub fn recovery_strategy(&self, id: PartitionId) -> Option<RecoveryStrategy> {
        self.eligibility(id).strategy
    }

    /// Replicas that no automatic election may choose. Source: `ReplicationControlManager.LeaderAcceptor`.
    pub(super) fn ineligible(&self, id: PartitionId) -> BrokerSet {
        let Eligibility { offline, strategy, .. } = self.eligibility(id);
        match strategy.and_then(|_| self.partition(id)) {
            Some(state) if state.leader.is_none() => offline.union(self.outside_isr_and_elr(id)),
            _ => offline,
        }
    }

    fn outside_isr_and_elr(&self, id: PartitionId) -> BrokerSet {
        let Some(state) = self.partition(id) else { return BrokerSet::EMPTY };
        let is_outside = |id: &BrokerId| !state.isr.contains(id) && !state.elr.contains(id);
        state.replicas.iter().copied().filter(is_outside).collect()
    }

    /// The active brokers whose replica is not offline.
    pub(super) fn online_replicas(&self, id: PartitionId) -> BrokerSet {
        self.image.brokers.active().minus(self.offline_replicas(id))
    }

    /// Takes note of a record that is about to be applied to the image.
    pub(super) fn track_eligibility(&mut self, record: &MetadataRecord) {
        match record {
            MetadataRecord::ReplicaDirectory { partition, broker, is_offline } => {
                let offline = &mut self.eligibility_mut(*partition).offline;
                *offline =
                    if *is_offline { offline.with(*broker) } else { offline.without(*broker) };
            }
            MetadataRecord::RecoveryStrategy { topic, strategy } => {
                for id in self.image.slots_of(*topic) {
                    // Nothing was tracked so far, so any of these may have been eligible.
                    let unknown = self.outside_isr_and_elr(id);
                    let is_short = self
                        .partition(id)
                        .is_some_and(|state| state.isr.len() < self.image.effective_min_isr(id));
                    let entry = self.eligibility_mut(id);
                    if entry.strategy.replace(*strategy).is_none() && is_short {
                        entry.last_known_elr = unknown;
                    }
                }
            }
            MetadataRecord::PartitionChange { partition: id, change }
                if self.recovery_strategy(*id).is_some() =>
            {
                let Some(before) = self.partition(*id) else { return };
                let after = before.merge(change);
                let known = self.eligibility(*id).last_known_elr.iter();
                let is_short = after.isr.len() < self.image.effective_min_isr(*id);
                let left =
                    known.chain(before.isr.iter().chain(&before.elr).copied()).filter(|id| {
                        is_short
                            && after.replicas.contains(id)
                            && !after.isr.contains(id)
                            && !after.elr.contains(id)
                    });
                self.eligibility_mut(*id).last_known_elr = left.collect();
            }
            _ => {}
        }
    }

    /// A broker reports all its replicas in failed log directories. They leave the ISR, and others lead.
    ///
    /// Source: `ReplicationControlManager.handleDirectoriesOffline`; `KafkaController.onBrokerLogDirFailure`.
    #[must_use]
    pub fn report_offline_replicas(
        &self,
        broker: BrokerId,
        offline: &[PartitionId],
    ) -> Vec<MetadataRecord> {
        let mut records = Vec::new();
        for (partition, state) in self.image.existing() {
            let is_offline = offline.contains(&partition);
            if is_offline == self.offline_replicas(partition).contains(broker) {
                continue;
            }
            let update = LeaderAndIsrUpdate {
                remove: is_offline.then_some(broker),
                add: (!is_offline && self.image.brokers.is_active(broker)).then_some(broker),
                unclean: None,
            };
            let change = generate_leader_and_isr(state, &self.context(partition), update);
            records
                .extend(change.map(|change| MetadataRecord::PartitionChange { partition, change }));
            records.push(MetadataRecord::ReplicaDirectory { partition, broker, is_offline });
        }
        records
    }

    /// A broker's replicas are in the directories of a new disk. A registration from before that disk lacks those
    /// directories, so the replicas are offline until the new process is registered.
    ///
    /// Source: `ReplicationControlManager.handleAssignReplicasToDirs`.
    #[doc(hidden)]
    #[must_use]
    pub fn assign_to_new_disk(&self, process: &RegisterBroker) -> Vec<MetadataRecord> {
        let broker = process.id;
        let Some(registered) = self.image.brokers.get(broker) else { return Vec::new() };
        if registered.incarnation == process.incarnation {
            return self.report_offline_replicas(broker, &[]);
        }
        if registered.fenced {
            // A fenced broker has left the ISR, and can't be elected anyway.
            return Vec::new();
        }
        let hosted = self.image.existing().filter(|(_, state)| state.replicas.contains(&broker));
        self.report_offline_replicas(broker, &Vec::from_iter(hosted.map(|(id, _)| id)))
    }

    /// The result of an unclean recovery, if the strategy allows one now. `ask` returns a replica's response.
    pub fn recover_uncleanly(
        &self,
        partition: PartitionId,
        ask: impl Fn(BrokerId) -> Option<ReplicaLogInfo>,
    ) -> Option<(ReplicaLogInfo, MetadataRecord)> {
        let Eligibility { strategy, last_known_elr, .. } = self.eligibility(partition);
        let (strategy, state) = (strategy?, self.partition(partition)?);
        let online = self.online_replicas(partition);
        let replicas = state.replicas.iter().copied().filter(|id| online.contains(*id));
        let responses: Vec<_> = replicas.filter_map(ask).collect();
        let best = strategy.choose(state, last_known_elr, &responses)?;
        let context =
            PartitionContext { acceptable: BrokerSet::of(best.broker), ..self.context(partition) };
        let change = elect_leader(state, RequestedElection::Unclean, &context).ok()?;
        Some((best, MetadataRecord::PartitionChange { partition, change }))
    }
}
