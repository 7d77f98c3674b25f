//! Partitions that change: ISR changes of leaders, elections, moves to other brokers.
//!
//! Source: `ReplicationControlManager`.

use super::{Controller, ControllerResult, MetadataRecord};
use crate::control::alter_partition::{
    AlterPartitionReply, AlterPartitionRequest, Applied, alter_partition, check_broker_epoch,
};
use crate::control::election::{self, RequestedElection};
use crate::control::reassignment::{self, Reassign, ReplicationFactorChange};
use crate::control::{
    ApiError, PartitionChange, PartitionContext, PartitionRegistration, ShrinkEpoch,
};
use crate::error::ErrorCode;
use crate::generation::IsrChange;
use crate::ids::{BrokerEpoch, BrokerId, PartitionId};
use crate::isr::AlteredPartition;
use crate::lag::Millis;

/// A partition as a client names it, and what there is of that name.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct NamedPartition<'a> {
    /// The topic's name.
    pub topic: &'a str,
    /// The partition's number.
    pub number: u32,
    /// What there is.
    pub place: NameLookup,
}

/// What there is of a name.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NameLookup {
    /// This partition.
    Partition(PartitionId),
    /// The topic, but no partition of this number.
    NoPartition,
    /// No such topic.
    NoTopic,
}

/// When a periodic election is to run again.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum TaskPause {
    /// After a whole period.
    Period,
    /// After this many ms, since there is more to do than fits one batch.
    Short(Millis),
}

type ChangeOf = fn(&PartitionRegistration, &PartitionContext) -> Option<PartitionChange>;

impl Controller {
    /// `AlterPartition`, one partition's part: a leader wants another ISR. Before 2.7 it writes to ZooKeeper, which
    /// comes to the same but leaves the leader's own epoch alone.
    ///
    /// # Errors
    /// `STALE_BROKER_EPOCH`, `UNKNOWN_TOPIC_OR_PARTITION`, those of [`alter_partition`], and `NEW_LEADER_ELECTED` where the
    /// change was made and took the leadership from the sender.
    #[must_use]
    pub fn alter_partition(
        &self,
        id: PartitionId,
        request: &AlterPartitionRequest,
        sender_epoch: BrokerEpoch,
    ) -> ControllerResult<Result<AlteredPartition, ErrorCode>> {
        match self.check_isr_change(id, request, sender_epoch) {
            Err(error) => ControllerResult::without_records(Err(error)),
            Ok(Applied { change, partition, reply }) => {
                let mut records = change.into_iter().map(|change| record(id, change)).collect();
                self.resume_reassignments(&mut records, |other, partition| {
                    other == id && partition.is_completing_reassignment()
                });
                let response = match reply {
                    AlterPartitionReply::NewLeaderElected => Err(ErrorCode::NewLeaderElected),
                    AlterPartitionReply::Success => Ok(AlteredPartition {
                        isr: partition.isr,
                        leader_epoch: partition.leader_epoch,
                        partition_epoch: partition.partition_epoch,
                    }),
                };
                ControllerResult { records, response }
            }
        }
    }

    fn check_isr_change(
        &self,
        id: PartitionId,
        request: &AlterPartitionRequest,
        sender_epoch: BrokerEpoch,
    ) -> Result<Applied, ErrorCode> {
        let partition = self.partition(id).ok_or(ErrorCode::UnknownTopicOrPartition)?;
        let mut context = self.context(id);
        match self.rules.isr_change {
            IsrChange::AlterPartition => {
                check_broker_epoch(&self.image.brokers, request.sender, sender_epoch)?;
            }
            IsrChange::ZooKeeperController => {
                check_broker_epoch(&self.image.brokers, request.sender, sender_epoch)?;
                context.rules.shrink_epoch = ShrinkEpoch::Keeps;
            }
            IsrChange::ZooKeeperWrite => context.rules.shrink_epoch = ShrinkEpoch::Keeps,
        }
        if let Some(leader) = self.remaining_leader(id) {
            // ZooKeeper takes the write of a leader that is shutting down.
            let brokers = self.image.brokers.iter().cloned().map(|mut broker| {
                broker.in_controlled_shutdown &= broker.id != leader;
                broker
            });
            return alter_partition(partition, request, &brokers.collect(), &context);
        }
        alter_partition(partition, request, &self.image.brokers, &context)
    }

    /// `ElectLeaders`: somebody asks for an election. The error of an election that changes nothing has no sentence.
    #[must_use]
    pub fn elect_leaders(
        &self,
        asked: NamedPartition<'_>,
        requested: RequestedElection,
    ) -> ControllerResult<Result<(), ApiError>> {
        let NamedPartition { topic, number, place } = asked;
        let result = match place {
            NameLookup::NoTopic => Err(election::no_such_topic(topic)),
            NameLookup::NoPartition => Err(election::no_such_partition(topic, number)),
            NameLookup::Partition(id) => match self.partition(id) {
                None => Err(election::no_such_partition(topic, number)),
                Some(partition) => {
                    let mut context = self.context(id);
                    if requested == RequestedElection::Unclean {
                        // An operator does not wait for an unclean recovery.
                        context.acceptable = self.online_replicas(id);
                    }
                    election::elect_leader(partition, requested, &context)
                        .map(|change| Some((id, change)))
                        .map_err(|code| ApiError::new(code, ""))
                }
            },
        };
        settled(result)
    }

    /// `AlterPartitionReassignments`: a partition is to move to other replicas, or with `None` its move is to end where
    /// it stands.
    #[must_use]
    pub fn alter_partition_reassignments(
        &self,
        asked: NamedPartition<'_>,
        target: Option<&[BrokerId]>,
    ) -> ControllerResult<Result<(), ApiError>> {
        let NamedPartition { topic, number, place } = asked;
        let (id, partition) = match place {
            NameLookup::NoTopic => return settled(Err(reassignment::no_such_topic(topic))),
            NameLookup::Partition(id) if let Some(partition) = self.partition(id) => {
                (id, partition)
            }
            NameLookup::Partition(_) | NameLookup::NoPartition => {
                return settled(Err(reassignment::no_such_partition(topic, number)));
            }
        };
        let context = self.context(id);
        let change = match target {
            None => reassignment::cancel(partition, &context, topic, number),
            Some(target) => {
                let replication_factor = ReplicationFactorChange::Allowed;
                let request = Reassign { target, replication_factor };
                self.check_added_brokers(partition, target).and_then(|()| {
                    reassignment::reassign(partition, request, &self.image.brokers, &context)
                })
            }
        };
        match change.is_ok().then(|| self.reassign_in_steps(id, target)).flatten() {
            Some(records) => ControllerResult { response: Ok(()), records },
            None => settled(change.map(|change| change.map(|change| (id, change)))),
        }
    }

    /// The periodic election for partitions without a leader that allow an unclean one.
    #[must_use]
    pub fn elect_unclean_leaders(&self) -> ControllerResult<TaskPause> {
        self.periodic(election::elect_unclean)
    }

    /// The periodic move of leadership to preferred replicas (`auto.leader.rebalance.enable`).
    #[must_use]
    pub fn balance_partition_leaders(&self) -> ControllerResult<TaskPause> {
        self.periodic(|partition, context| {
            let is_balanced = partition.has_preferred_leader();
            if is_balanced { None } else { election::balance(partition, context) }
        })
    }

    fn periodic(&self, change_of: ChangeOf) -> ControllerResult<TaskPause> {
        let change = |(id, partition): (PartitionId, &PartitionRegistration)| {
            Some(record(id, change_of(partition, &self.context(id))?))
        };
        let mut changes = self.image.existing().filter_map(change);
        let records = changes.by_ref().take(election::TASK_RECORDS_MAX).collect();
        let response = match changes.next() {
            Some(_) => TaskPause::Short(election::TASK_AGAIN_DELAY),
            None => TaskPause::Period,
        };
        ControllerResult { response, records }
    }
}

fn record(partition: PartitionId, change: PartitionChange) -> MetadataRecord {
    MetadataRecord::PartitionChange { partition, change }
}

fn settled(
    result: Result<Option<(PartitionId, PartitionChange)>, ApiError>,
) -> ControllerResult<Result<(), ApiError>> {
    match result {
        Ok(change) => ControllerResult {
            response: Ok(()),
            records: change.into_iter().map(|(id, change)| record(id, change)).collect(),
        },
        Err(error) => ControllerResult::without_records(Err(error)),
    }
}
