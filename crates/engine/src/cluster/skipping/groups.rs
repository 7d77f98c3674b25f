//! How long consumer groups stay steady: each keeps up with the traffic, has no running consumer, or reads at
//! a constant rate (see `reads.rs`).

use std::ops::Range;

use highwater_protocol::group::MemberId;
use highwater_protocol::lag::Millis;
use highwater_protocol::log::ReplicaLog;
use highwater_protocol::produce::Acks;
use highwater_protocol::{Offset, PartitionId};

use super::component::{Activity, CHECK_LEAD, Steady, SteadyTime};
use super::writes::{SkippedWrites, TYPICAL_RECORDS_MAX, Writer};
use crate::capacity::FastForward;
use crate::client::member::GroupConsumer;
use crate::cluster::Cluster;
use crate::cluster::GroupNode;
use crate::command::Node;
use crate::effects::Timer;
use crate::group::GroupConfig;
use crate::group_status::GroupStatus;

impl Steady for GroupNode {
    const ACTIVITY: Activity = Activity::Groups;

    fn steady_for(cluster: &Cluster, _: &[SkippedWrites]) -> SteadyTime {
        let is_behind = cluster.members().iter().any(|member| cluster.is_behind(member));
        let is_busy = !cluster.has_traffic() && !is_behind && !cluster.group_is_quiet();
        if is_busy || !cluster.groups().all(|group| cluster.is_group_steady(group)) {
            return SteadyTime::NONE;
        }
        let next_check = cluster.time_to_offsets_check();
        if cluster.fast_forward() == FastForward::Basic {
            return SteadyTime::unlimited_if(next_check.is_none());
        }
        let expiry = cluster.time_to_offset_expiry();
        SteadyTime::until_task(expiry.max(next_check.unwrap_or(CHECK_LEAD)))
    }

    fn advance(cluster: &mut Cluster, _: Millis) {
        if cluster.fast_forward() == FastForward::Full
            && cluster.time_to_offsets_check().is_none()
            && cluster.time_to_offset_expiry() <= CHECK_LEAD
        {
            cluster.schedule_offsets_expiry();
        }
    }
}

impl GroupStatus<'_> {
    fn is_stopped(self) -> bool {
        // Without a coordinator no session expires.
        let has_coordinator = self.cluster.acting_leader(self.config().offsets).is_some();
        (self.state().members.is_empty() || !has_coordinator)
            && self.members().all(|member| !member.has_process())
    }

    /// The newest records that the group has dealt with as it will with new ones: not at all, or once. A copy counts twice
    /// if the group had processed its record before a failover.
    pub(super) fn typical_offsets(
        self,
        partition: PartitionId,
        log: &ReplicaLog,
        writer: Writer,
    ) -> Range<Offset> {
        let committed = self.committed(partition).unwrap_or_default();
        let is_stopped = self.is_stopped();
        let commits = !is_stopped && self.cluster.accepts_writes(self.config().offsets, Acks::All);
        let processed = self.reader_of(partition).map_or(log.end(), |(member, position)| {
            Offset(position.0.saturating_sub(member.work.len() as u32))
        });
        let (start, end) =
            if commits { (log.start(), committed.min(processed)) } else { (committed, processed) };
        let newest = log.range(start, end).iter().rev().take(TYPICAL_RECORDS_MAX);
        let times = newest.map(|entry| {
            (self.cluster.writer_of(entry.record) == writer).then(|| self.times_done(entry.record))
        });
        let usual = match writer {
            Writer::Producer => Some(u32::from(!is_stopped)),
            Writer::Mirror => times.clone().flatten().next(),
        };
        let alike = times.take_while(|times| times.is_none() || *times == usual).count();
        // Retention has to pass the position of a stopped group before it deletes any of the skipped writes.
        Offset(end.0 - alike as u32 + u32::from(is_stopped))..end
    }
}

impl Cluster {
    fn time_to_offsets_check(&self) -> Option<Millis> {
        let check = self.agenda.tasks().find(|(_, timer)| *timer == Timer::OffsetsRetention);
        check.map(|(at, _)| at - self.now)
    }

    fn time_to_offset_expiry(&self) -> Millis {
        let first = self.expiring_offsets().iter().map(|offset| offset.at).min();
        first.map_or(Millis::MAX, |at| at.since(self.run_time()))
    }

    fn is_group_steady(&self, group: GroupStatus<'_>) -> bool {
        if group.is_stopped() && self.fast_forward() == FastForward::Full {
            return true;
        }
        let is_read = |id| {
            self.acting_leader(id).is_none_or(|leader| {
                group.reader_of(id).is_some_and(|(member, position)| {
                    member.is_up
                        && (leader.log.high_watermark() <= position.next()
                            || self.is_behind(member))
                })
            })
        };
        // The group finds a new partition at its next metadata refresh, which a skip would postpone.
        let is_assigned = |id| self.acting_leader(id).is_none() || group.reader_of(id).is_some();
        let coordinator = self.elected_leader(group.config().offsets);
        let heartbeats = |id: MemberId| {
            group
                .members()
                .any(|member| member.id == id && member.is_up && member.generation.is_some())
                && coordinator
                    .is_none_or(|broker| self.network.reaches(Node::Member(id.consumer), broker))
        };
        let members = &group.state().members;
        members.iter().all(|member| heartbeats(member.claim.member))
            && (members.is_empty() || group.partitions().all(is_assigned))
            && group
                .members()
                .all(|member| !member.is_up || self.member_is_steady(member, group.config()))
            && (!self.has_traffic() && !group.members().any(|member| self.is_behind(member))
                || !group.is_rebalancing()
                    && self.has_fetching_isr(group.config().offsets)
                    && group.partitions().all(is_read))
    }

    /// A follower that does not fetch stays in the ISR only until the group commits.
    fn has_fetching_isr(&self, offsets: PartitionId) -> bool {
        let leader = self.elected_leader(offsets).and_then(|id| self.broker(id));
        leader.zip(self.registration(offsets)).is_none_or(|(leader, state)| {
            state.isr.iter().all(|id| self.replicates(leader, offsets, *id))
        })
    }

    /// Whether it only processes the traffic, as fast as that arrives or at a constant rate. Other work ends, and a commit
    /// times out, even without a coordinator.
    fn member_is_steady(&self, member: &GroupConsumer, config: &GroupConfig) -> bool {
        let is_written = |id| self.hosts.storage.appends.keys().any(|(_, it)| *it == id);
        let is_behind = self.is_behind(member);
        let mut positions = member.reading.iter().filter(|(id, _)| is_behind || is_written(**id));
        let failing = &self.ledger.outside.groups[member.group].failing;
        let will_fail = config.poison.at.is_some_and(|at| {
            positions.any(|(id, reading)| match failing.get(id) {
                Some(record) => member.work.iter().any(|task| task.record == *record),
                None => self.has_sizes() || reading.position <= Some(at.next()),
            })
        });
        let keeps_up =
            member.work.len() <= 1 && member.work.iter().all(|it| is_written(it.partition));
        (keeps_up || is_behind) && !will_fail && !member.retries_commit(self.now)
    }
}
