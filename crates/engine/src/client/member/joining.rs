//! How a consumer of the group comes to its partitions and gives them up: what it is told, and what it does about it when its
//! application polls next.

use highwater_protocol::group::assign::{Assignor, MemberClaim};
use highwater_protocol::group::{AUTO_COMMIT_INTERVAL, MemberGone};
use highwater_protocol::{ErrorCode, LeaderEpoch, Offset, PartitionId};

use super::{GroupConsumer, GroupRequest, ReadPartition};
use crate::application::Safeguard;
use crate::consumer::Validation;
use crate::event::Fact;
use crate::group::GroupConfig;
use crate::turn::Turn;

/// A partition of an assignment, with what the group has committed for it.
pub(crate) struct AssignedPartition {
    pub(crate) partition: PartitionId,
    pub(crate) committed: Option<Offset>,
    pub(crate) epoch: Option<LeaderEpoch>,
    /// How many records before that offset will never be processed.
    pub(crate) skipped: u32,
}

impl GroupConsumer {
    /// What it reports as owned when it joins. The eager sticky assignor has revoked everything by then, and reports its last
    /// assignment. Source: `StickyAssignor.onAssignment`, `memberData`.
    pub(crate) fn claim(&self) -> MemberClaim {
        let (assigned, generation) = &self.last_assignment;
        let owned = match self.config.assignor {
            Assignor::Sticky => assigned.clone(),
            Assignor::Range | Assignor::CooperativeSticky => self.reading.keys().copied().collect(),
        };
        MemberClaim { member: self.id, owned, generation: *generation }
    }

    /// Gives up what it has to, and says so.
    pub(super) fn join_again(&mut self, group: &GroupConfig, turn: &mut Turn<'_>) {
        self.drain_deadline = None;
        (self.must_join, self.commit_deadline) = (false, None);
        match self.keeps.take() {
            Some(keeps) => self.release(|id| keeps.contains(&id), turn),
            None if group.assignor.is_eager() || self.generation.is_none() => {
                self.release(|_| false, turn)
            }
            None => {}
        }
        (self.group_request, self.is_joining) = (Some(GroupRequest::Join), true);
    }

    /// The coordinator wants it to let go of all other partitions.
    pub(crate) fn keep_only(&mut self, partitions: &[PartitionId]) {
        (self.must_join, self.keeps) = (true, Some(partitions.to_vec()));
    }

    /// The coordinator has answered a heartbeat, or a commit, with an error.
    pub(crate) fn on_heartbeat(&mut self, error: ErrorCode) {
        self.must_join = true;
        if error != ErrorCode::RebalanceInProgress {
            (self.generation, self.keeps) = (None, None);
        }
    }

    /// The group still has the process before it, and refuses this one (KIP-848). Polling throws, and the application closes
    /// its consumer.
    pub(crate) fn on_unreleased(&mut self, turn: &mut Turn<'_>) {
        let (member, why) = (self.id.consumer, MemberGone::Unreleased);
        self.is_joining = false;
        turn.fact(Fact::MemberGone { member, why });
        self.abort(turn);
    }

    /// The coordinator rejects its configuration. Polling throws, and the application closes its consumer.
    pub(crate) fn on_rejected(&mut self, turn: &mut Turn<'_>) {
        (self.group_request, self.is_joining) = (None, false);
        self.abort(turn);
    }

    /// The group has a new generation, with these partitions for this member and where to begin in each. Says whether it has
    /// to join once more, because it has let go of something that somebody else waits for (KIP-429).
    pub(crate) fn on_assigned(
        &mut self,
        generation: u32,
        partitions: &[AssignedPartition],
        turn: &mut Turn<'_>,
    ) {
        let member = self.id.consumer;
        if self.generation.is_none() {
            self.beats_since = turn.now;
        }
        (self.generation, self.is_joining) = (Some(generation), false);
        self.last_assignment = (partitions.iter().map(|it| it.partition).collect(), generation);
        self.auto_commit = turn.now + AUTO_COMMIT_INTERVAL;
        let assigned = self.last_assignment.0.clone();
        self.must_join = self.reading.keys().any(|id| !assigned.contains(id));
        if self.must_join && self.application.has(Safeguard::DrainOnRevoke) {
            self.keep_only(&assigned);
        } else {
            self.release(|id| assigned.contains(&id), turn);
        }
        for AssignedPartition { partition, committed, epoch, skipped } in partitions {
            if self.reading.contains_key(partition) {
                continue;
            }
            let (position, committed) = (*committed, *committed);
            let validation = Validation::at(*epoch);
            let reading =
                ReadPartition { position, committed, validation, ..ReadPartition::default() };
            self.reading.insert(*partition, reading);
            if let Some(from) = position {
                let (partition, skipped) = (*partition, *skipped);
                turn.fact(Fact::ReadsOn { member, partition, from, skipped });
            }
        }
        self.go_on(turn);
    }
}
