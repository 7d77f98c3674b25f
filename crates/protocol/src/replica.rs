//! One broker's copy of a partition with its role: the unit that a cluster is made of.
//!
//! Everything a replica does on metadata, fetches and answers is a method here that calls the
//! rules of its neighbours in Kafka's order. It never talks to anyone.

mod fetching;

use crate::control::PartitionRegistration;
use crate::error::ErrorCode;
use crate::follower::{self, Cut, FollowPhase, Following};
use crate::generation::Truncation;
use crate::ids::{BrokerId, BrokerSet, LeaderEpoch, Offset, PartitionEpoch, RecordId};
use crate::isr::{IsrAnswer, IsrOutcome};
use crate::leader::{HighWatermarkRule, Leadership};
use crate::log::{Entry, ReplicaLog};
use crate::recovery::Shutdown;
use crate::version::KafkaVersion;

/// What a replica is at the moment.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub enum Role {
    /// Loaded, and no metadata applied yet.
    Idle,
    /// It leads.
    Leader(Leadership),
    /// It follows.
    Follower(Following),
}

/// What the metadata says of a partition, as far as a replica uses it.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct PartitionMetadata<'a> {
    /// Assigned replicas, those being added included.
    pub replicas: &'a [BrokerId],
    /// The ISR.
    pub isr: &'a [BrokerId],
    /// The leader, if there is one.
    pub leader: Option<BrokerId>,
    /// The leader epoch.
    pub leader_epoch: LeaderEpoch,
    /// The partition epoch.
    pub partition_epoch: PartitionEpoch,
}

impl<'a> PartitionMetadata<'a> {
    /// What a registration says.
    #[must_use]
    pub fn of(registration: &'a PartitionRegistration) -> PartitionMetadata<'a> {
        PartitionMetadata {
            replicas: &registration.replicas,
            isr: &registration.isr,
            leader: registration.leader,
            leader_epoch: registration.leader_epoch,
            partition_epoch: registration.partition_epoch,
        }
    }
}

/// One broker's copy of a partition. Source: `Partition`, `UnifiedLog`.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct Replica {
    /// Whose copy it is.
    pub broker: BrokerId,
    /// The log.
    pub log: ReplicaLog,
    /// The leader epoch of the last applied metadata.
    pub leader_epoch: Option<LeaderEpoch>,
    /// The partition epoch of the last applied metadata or ISR change.
    pub partition_epoch: Option<PartitionEpoch>,
    /// The role.
    pub role: Role,
}

/// A leader's high watermark after it was looked at.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct HighWatermarkStep {
    /// What the rule said.
    pub rule: HighWatermarkRule,
    /// Before.
    pub from: Offset,
    /// After; never less.
    pub to: Offset,
}

impl HighWatermarkStep {
    /// Whether it moved.
    #[must_use]
    pub fn moved(&self) -> bool {
        self.from < self.to
    }
}

/// What applying metadata made of a replica.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum RoleChange {
    /// The metadata was older than what the replica knows, and was ignored.
    Stale,
    /// It leads a new leader epoch.
    LeaderOfNewEpoch {
        /// Whether it led just before, too.
        led_before: bool,
    },
    /// It leads on in the same epoch with new replicas or ISR.
    LeaderContinues,
    /// It follows from the start: its fetcher begins anew.
    FollowerStarts {
        /// What was cut at once.
        cut: Option<Cut>,
    },
    /// It follows on undisturbed.
    FollowerContinues,
}

impl Replica {
    /// A replica with an empty log that no metadata has reached.
    #[must_use]
    pub fn new(broker: BrokerId) -> Replica {
        Replica {
            broker,
            log: ReplicaLog::default(),
            leader_epoch: None,
            partition_epoch: None,
            role: Role::Idle,
        }
    }

    /// The leadership, if the replica leads.
    #[must_use]
    pub fn leadership(&self) -> Option<&Leadership> {
        match &self.role {
            Role::Leader(leadership) => Some(leadership),
            _ => None,
        }
    }

    /// The leadership, to change it.
    pub fn leadership_mut(&mut self) -> Option<&mut Leadership> {
        match &mut self.role {
            Role::Leader(leadership) => Some(leadership),
            _ => None,
        }
    }

    /// The state as a follower, if the replica follows.
    #[must_use]
    pub fn following(&self) -> Option<Following> {
        match self.role {
            Role::Follower(following) => Some(following),
            _ => None,
        }
    }

    /// Whether this is what the replica has applied already; a process that has just begun has applied nothing.
    #[must_use]
    pub fn knows(&self, metadata: PartitionMetadata<'_>) -> bool {
        self.partition_epoch == Some(metadata.partition_epoch) && self.role != Role::Idle
    }

    /// Takes the metadata without a role: a broker that is about to stop doesn't begin to follow.
    /// Source: `ReplicaManager.applyLocalFollowersDelta`.
    pub fn stand_by(&mut self, metadata: PartitionMetadata<'_>) {
        self.role = Role::Idle;
        self.leader_epoch = Some(metadata.leader_epoch);
        self.partition_epoch = Some(metadata.partition_epoch);
    }

    /// Whether a follower that has just begun has a log that ends where its leader wants it to end. From 2.7 on only the
    /// leader's first answer tells.
    #[must_use]
    pub fn begins_settled(&self, kafka: impl Into<KafkaVersion>) -> bool {
        let fetches = self.following().is_some_and(|f| f.phase == FollowPhase::Fetching);
        fetches && kafka.into().truncation() != Truncation::OnFetch
    }

    /// Applies metadata. Source: `Partition.makeLeader`, `Partition.makeFollower`.
    pub fn apply(
        &mut self,
        metadata: PartitionMetadata<'_>,
        kafka: impl Into<KafkaVersion>,
    ) -> RoleChange {
        let kafka: KafkaVersion = kafka.into();
        if self.partition_epoch.is_some_and(|known| metadata.partition_epoch < known) {
            return RoleChange::Stale;
        }
        self.partition_epoch = Some(metadata.partition_epoch);
        if metadata.leader == Some(self.broker) {
            self.lead(metadata, kafka)
        } else {
            self.follow(metadata, kafka)
        }
    }

    fn lead(&mut self, metadata: PartitionMetadata<'_>, kafka: KafkaVersion) -> RoleChange {
        let new_epoch = self.leader_epoch.is_none_or(|known| known < metadata.leader_epoch);
        let led_before = self.leadership().is_some();
        if new_epoch && kafka.writes_epoch_at_election() {
            self.log.start_epoch(metadata.leader_epoch, kafka.assign_rule());
        }
        self.leader_epoch = Some(metadata.leader_epoch);
        let epoch_start = self.log.end();
        match &mut self.role {
            Role::Leader(leadership) => {
                leadership.assign(self.broker, metadata.replicas);
                leadership.isr.commit(metadata.isr);
                if new_epoch {
                    leadership.epoch_start = epoch_start;
                }
            }
            _ => {
                self.role = Role::Leader(Leadership::begin(
                    self.broker,
                    metadata.replicas,
                    metadata.isr,
                    epoch_start,
                ));
            }
        }
        if new_epoch || !led_before {
            RoleChange::LeaderOfNewEpoch { led_before }
        } else {
            RoleChange::LeaderContinues
        }
    }

    fn follow(&mut self, metadata: PartitionMetadata<'_>, kafka: KafkaVersion) -> RoleChange {
        let before = self.following();
        let same_leader = before.is_some_and(|following| following.leader == metadata.leader);
        let same_epoch = self.leader_epoch == Some(metadata.leader_epoch);
        self.leader_epoch = Some(metadata.leader_epoch);
        let undisturbed = same_leader && (same_epoch || !kafka.restarts_fetcher_on_epoch());
        if undisturbed {
            return RoleChange::FollowerContinues;
        }
        let Some(leader) = metadata.leader else {
            self.role = Role::Follower(Following { leader: None, phase: FollowPhase::NoLeader });
            return RoleChange::FollowerStarts { cut: None };
        };
        let (phase, cut) = follower::start_following(&mut self.log, kafka);
        self.role = Role::Follower(Following { leader: Some(leader), phase });
        RoleChange::FollowerStarts { cut }
    }

    /// Appends a record as the leader.
    ///
    /// # Errors
    /// `NOT_LEADER_OR_FOLLOWER` when the replica doesn't lead. Note that no epoch is checked: a
    /// produce request carries none.
    pub fn append(
        &mut self,
        record: RecordId,
        kafka: impl Into<KafkaVersion>,
    ) -> Result<Offset, ErrorCode> {
        let (Some(_), Some(epoch)) = (self.leadership(), self.leader_epoch) else {
            return Err(ErrorCode::NotLeaderOrFollower);
        };
        let offset = self.log.end();
        self.log.append(Entry { epoch, record }, kafka.into().assign_rule());
        Ok(offset)
    }

    /// Looks at the leader's high watermark and raises it if the rule allows.
    pub fn advance_high_watermark(
        &mut self,
        min_insync: usize,
        outsiders: BrokerSet,
        kafka: impl Into<KafkaVersion>,
    ) -> Option<HighWatermarkStep> {
        let from = self.log.high_watermark();
        let rule =
            self.leadership()?.high_watermark_rule(self.log.end(), min_insync, outsiders, kafka);
        if let HighWatermarkRule::At { offset, .. } = rule {
            // The minimum includes the leader's own end, so the log can't refuse it.
            let _ = self.log.raise_high_watermark(offset);
        }
        Some(HighWatermarkStep { rule, from, to: self.log.high_watermark() })
    }

    /// Takes the controller's answer to the ISR change in flight.
    ///
    /// Source: `Partition.submitAlterPartition`, `handleAlterPartitionUpdate`,
    /// `handleAlterPartitionError`.
    pub fn accept_isr_answer(&mut self, answer: &IsrAnswer) -> IsrOutcome {
        let (leader_epoch, partition_epoch) = (self.leader_epoch, self.partition_epoch);
        let Some(leadership) = self.leadership_mut() else { return IsrOutcome::Overridden };
        leadership.isr.note_answer();
        let Some(pending) = leadership.isr.pending() else { return IsrOutcome::Overridden };
        if partition_epoch != Some(answer.asked_at) {
            return IsrOutcome::Overridden;
        }
        match &answer.result {
            Err(error) => IsrOutcome::Refused(leadership.isr.fail(*error)),
            Ok(after) => {
                let stale = leader_epoch != Some(after.leader_epoch)
                    || after.partition_epoch < answer.asked_at;
                if stale {
                    return IsrOutcome::Stale;
                }
                leadership.isr.commit(&after.isr);
                self.partition_epoch = Some(after.partition_epoch);
                IsrOutcome::Committed(pending)
            }
        }
    }

    /// Forgets what only the process knew: role and epochs go, the log is loaded again with the
    /// checkpointed high watermark.
    pub fn reload(
        &mut self,
        checkpointed_high_watermark: Offset,
        ended: Shutdown,
        kafka: impl Into<KafkaVersion>,
    ) {
        self.role = Role::Idle;
        self.leader_epoch = None;
        self.partition_epoch = None;
        self.log.reload(checkpointed_high_watermark, ended, kafka.into().assign_rule());
    }
}
