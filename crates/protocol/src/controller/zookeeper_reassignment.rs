//! Reassignments with ZooKeeper. The controller takes several steps where KRaft writes one record, and each step bumps the
//! leader epoch. Source: `KafkaController.onPartitionReassignment`, `ReplicaAssignment.reassignTo`.

use super::{Controller, MetadataRecord};
use crate::control::reassignment::without;
use crate::control::{ApiError, LeaderField, PartitionChange, PartitionRegistration};
use crate::error::ErrorCode;
use crate::ids::{BrokerId, BrokerList, PartitionId};

/// The replicas of a partition, with those that a reassignment adds and removes.
#[derive(Clone)]
struct Assignment {
    replicas: BrokerList,
    adding: BrokerList,
    removing: BrokerList,
}

impl Assignment {
    fn of(partition: &PartitionRegistration) -> Assignment {
        let PartitionRegistration { replicas, adding, removing, .. } = partition.clone();
        Assignment { replicas, adding, removing }
    }

    /// A new reassignment starts from the original replicas, and replaces one that is in progress.
    fn to(partition: &PartitionRegistration, target: &[BrokerId]) -> Assignment {
        let original = partition.original_replicas();
        let removing = without(&original, target);
        let replicas = [target, &removing].concat();
        Assignment { replicas, adding: without(target, &original), removing }
    }

    fn completed(&self) -> Assignment {
        let replicas = without(&self.replicas, &self.removing);
        Assignment { replicas, adding: Vec::new(), removing: Vec::new() }
    }
}

/// The leader and the ISR after each step.
struct Steps<'a> {
    partition: &'a PartitionRegistration,
    taken: Vec<(Option<BrokerId>, BrokerList)>,
}

impl Steps<'_> {
    fn last(&self) -> (Option<BrokerId>, BrokerList) {
        self.taken
            .last()
            .cloned()
            .unwrap_or_else(|| (self.partition.leader, self.partition.isr.clone()))
    }

    /// Source: `ReplicaStateMachine.doRemoveReplicasFromIsr`.
    fn remove_from_isr(&mut self, replicas: &[BrokerId]) {
        for replica in replicas {
            let (leader, isr) = self.last();
            if isr.contains(replica) {
                self.taken.push((leader.filter(|it| it != replica), without(&isr, &[*replica])));
            }
        }
    }
}

impl Controller {
    /// Rejects a target that adds a broker without a session. Source: `KafkaController.validateReplicas`.
    pub(super) fn check_added_brokers(
        &self,
        partition: &PartitionRegistration,
        target: &[BrokerId],
    ) -> Result<(), ApiError> {
        let is_down = |id: &BrokerId| self.image.brokers.get(*id).is_none_or(|it| it.fenced);
        if self.reassigns_to_live_brokers
            && Assignment::to(partition, target).adding.iter().any(is_down)
        {
            let message = "Replica assignment has brokers that are not alive.";
            return Err(ApiError::new(ErrorCode::InvalidReplicaAssignment, message));
        }
        Ok(())
    }

    /// The records of a request to reassign a partition, or with `None` to cancel its reassignment. There are none for
    /// KRaft's rules, which also decide a request that would remove every in-sync replica at once.
    pub(super) fn reassign_in_steps(
        &self,
        id: PartitionId,
        target: Option<&[BrokerId]>,
    ) -> Option<Vec<MetadataRecord>> {
        let partition = self.partition(id).filter(|_| self.reassigns_in_steps)?;
        let assignment =
            Assignment::to(partition, target.unwrap_or(&partition.original_replicas()));
        let keeps_isr = partition.isr.iter().any(|broker| assignment.replicas.contains(broker));
        keeps_isr.then(|| self.advance_reassignment(id, partition, &assignment))
    }

    /// Adds the next steps of the reassignments that `resumes` selects, once these records are applied.
    pub(super) fn resume_reassignments(
        &self,
        records: &mut Vec<MetadataRecord>,
        resumes: impl Fn(PartitionId, &PartitionRegistration) -> bool,
    ) {
        if !self.reassigns_in_steps || !self.image.existing().any(|(_, it)| it.is_reassigning()) {
            return;
        }
        let mut after = self.clone();
        records.iter().for_each(|record| after.apply(record));
        for (id, partition) in after.image.existing() {
            if partition.is_reassigning() && resumes(id, partition) {
                records.extend(after.advance_reassignment(
                    id,
                    partition,
                    &Assignment::of(partition),
                ));
            }
        }
    }

    fn advance_reassignment(
        &self,
        id: PartitionId,
        partition: &PartitionRegistration,
        assignment: &Assignment,
    ) -> Vec<MetadataRecord> {
        let mut steps = Steps { partition, taken: Vec::new() };
        steps.remove_from_isr(&without(&partition.replicas, &assignment.replicas));
        let (leader, isr) = steps.last();
        let completed = assignment.completed();
        let target = &completed.replicas;
        let is_complete = assignment.adding.is_empty() && assignment.removing.is_empty()
            || target.iter().all(|broker| isr.contains(broker));
        if is_complete {
            let acceptable = self.context(id).acceptable;
            let can_lead =
                |it: &BrokerId| target.contains(it) && isr.contains(it) && acceptable.contains(*it);
            let leader = leader.filter(can_lead).or_else(|| target.iter().copied().find(can_lead));
            steps.taken.extend(leader.map(|_| (leader, isr)));
            steps.remove_from_isr(&assignment.removing);
        } else {
            steps.taken.push((leader, isr));
        }

        let step = |(leader, isr): (Option<BrokerId>, BrokerList)| {
            let fits = isr.iter().all(|broker| assignment.replicas.contains(broker));
            let change = PartitionChange {
                leader: LeaderField::Set(leader),
                isr: Some(isr),
                ..PartitionChange::default()
            };
            if fits { with_assignment(change, assignment) } else { change }
        };
        let mut changes: Vec<_> = steps.taken.into_iter().map(step).collect();
        if is_complete {
            let last = changes.pop().unwrap_or_default();
            changes.push(with_assignment(last, &completed));
        }
        changes
            .into_iter()
            .map(|change| MetadataRecord::PartitionChange { partition: id, change })
            .collect()
    }
}

fn with_assignment(change: PartitionChange, assignment: &Assignment) -> PartitionChange {
    let Assignment { replicas, adding, removing } = assignment.clone();
    PartitionChange {
        replicas: Some(replicas),
        adding: Some(adding),
        removing: Some(removing),
        ..change
    }
}
