//! What members of consumer groups and their coordinator tell each other. `which` is the index of a group.
//!
//! The coordinator is the broker that leads the partition of `__consumer_offsets`. Offset commits are records there, which
//! travel and share the partition's fate; what else is said takes no time, and the memory of who belongs to the group goes
//! from one coordinator to the next. Without a group, everything here does nothing.

use highwater_protocol::group::assign::{MemberClaim, deal};
use highwater_protocol::group::shares::Shares;
use highwater_protocol::group::{
    ConsumerGroup, GroupState, HEARTBEAT_INTERVAL, METADATA_MAX_AGE, MemberId,
};
use highwater_protocol::internal_topics::Shortage;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, ErrorCode, Offset, PartitionId};

use super::offsets_expiry::OffsetsExpiry;
use super::{Cluster, Handling};
use crate::application::GroupName;
use crate::client::member::{AssignedPartition, GroupConsumer, GroupRequest};
use crate::command::Node;
use crate::consumer::LogEdge;
use crate::effects::Timer;
use crate::event::Fact;
use crate::group::GroupConfig;
use crate::ids::BatchId;
use crate::processing::Processing;
use crate::publishing::Publisher;
use crate::turn::Turn;
use crate::wait_log::Subscriber;

/// The applications: all consumers, their groups, and the producing side.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct GroupNode {
    pub(crate) members: Vec<GroupConsumer>,
    pub(crate) groups: Vec<CoordinatedGroup>,
    pub(crate) publisher: Publisher,
    coordinator: Option<BrokerId>,
}

/// A group's settings, and what its coordinator knows.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct CoordinatedGroup {
    pub(crate) name: GroupName,
    pub(crate) config: GroupConfig,
    pub(crate) group: ConsumerGroup,
    /// Of a group of the newer protocol.
    pub(super) shares: Shares,
    /// When the coordinator looks at the time next.
    alarm: Option<Millis>,
    /// Why it can't rebalance, once that has been reported.
    pub(super) shortage: Option<Shortage>,
    pub(super) expiry: OffsetsExpiry,
}

impl Cluster {
    /// Adds a group without members, and returns its index.
    pub(super) fn add_group(&mut self, name: GroupName, config: GroupConfig) -> usize {
        let (group, shares, alarm, shortage, expiry) = Default::default();
        self.group.groups.push(CoordinatedGroup {
            name,
            config,
            group,
            shares,
            alarm,
            shortage,
            expiry,
        });
        self.ledger.outside.groups.push(Processing::default());
        let index = self.group.groups.len() - 1;
        self.ledger.subscribe(Subscriber::Group(index), self.now);
        index
    }

    /// The group as it is once it has run for a while: its first consumers have their partitions.
    pub(crate) fn seat_group(&mut self) {
        let Some(config) = self.config.group else { return };
        let config = self.supported(config);
        let which = self.add_group(None, config);
        let image = self.controller.controller.image();
        let mut members: Vec<GroupConsumer> =
            (1..=self.config.room_for_consumers.max(config.consumers))
                .map(|id| GroupConsumer::new(id, config, image))
                .collect();
        for member in &mut members {
            member.configure(self.config(), &None);
        }
        let running = &mut members[..config.consumers.into()];
        let mut first = Vec::new();
        if self.offsets_shortage().is_some() || self.violated_session_limit(&config).is_some() {
            running.iter_mut().for_each(GroupConsumer::seat_without_group);
        } else {
            first.extend(running.iter().map(|member| member.id));
        }
        let (group, shares) = if self.has_shares(&config) {
            let partitions: Vec<PartitionId> = self.topic_partitions(config.topic).collect();
            ConsumerGroup::settled(&first, &partitions)
        } else {
            (self.settle_group(&config, &first), Shares::default())
        };
        let dealt = group.members.iter().map(|member| member.assigned.clone());
        for (member, partitions) in members.iter_mut().zip(dealt) {
            let begins = partitions.iter().map(|id| {
                let log = self.acting_leader(*id).map(|leader| &leader.log);
                let at = log.map_or(Offset::ZERO, |log| match config.reset {
                    LogEdge::Earliest => log.start(),
                    LogEdge::Latest => log.high_watermark(),
                });
                (*id, at)
            });
            let begins: Vec<_> = begins.collect();
            for (id, at) in &begins {
                self.ledger.outside.groups[which].note_beginning(*id, *at);
            }
            member.seat(group.generation, &begins);
        }
        self.group.members = members;
        let seated = &mut self.group.groups[which];
        (seated.group, seated.shares) = (group, shares);
        for index in 0..config.consumers {
            self.at_member(index + 1, GroupConsumer::go_on);
        }
        // Only a run that skips time gets as long as the default, and starts the check then.
        if self.config().broker_settings.offsets_retention_minutes.is_some() {
            self.schedule_offsets_expiry();
        }
        self.settle(&mut Handling::of(None, &mut Vec::new()));
    }

    fn settle_group(&self, config: &GroupConfig, members: &[MemberId]) -> ConsumerGroup {
        let mut group = ConsumerGroup::default();
        for member in members {
            let claim = MemberClaim { member: *member, owned: Vec::new(), generation: 0 };
            group.join(claim, config.is_static, 0, config.times());
        }
        while let GroupState::PreparingRebalance(until) = group.state {
            group.expire(until, config.times());
        }
        self.deal(config, &mut group);
        group.hear_all(0);
        group
    }

    /// The leader deals the partitions, if it is its turn.
    fn deal(&self, config: &GroupConfig, group: &mut ConsumerGroup) {
        let partitions: Vec<PartitionId> = self.topic_partitions(config.topic).collect();
        let claims: Vec<&MemberClaim> = group.members.iter().map(|member| &member.claim).collect();
        let dealt = deal(config.assignor, &claims, &partitions);
        if let Some(leader) = group.leader {
            // It leads the generation that it has just heard of.
            let _ = group.sync(leader, group.generation, dealt);
        }
    }

    pub(crate) fn at_member(
        &mut self,
        id: u8,
        act: impl FnOnce(&mut GroupConsumer, &mut Turn<'_>),
    ) {
        let (mut turn, nodes) = self.turn(Node::Member(id));
        if let Some(member) = nodes.members.iter_mut().find(|member| member.id.consumer == id) {
            act(member, &mut turn);
        }
    }

    /// After a turn: members and coordinator tell each other what is new.
    pub(crate) fn tend_group(&mut self) {
        if !self.group.publisher.outbox.is_empty() {
            self.relay_outbox();
        }
        if let Some(first) = self.group.groups.first() {
            self.coordinate(first.config.offsets);
        }
    }

    fn coordinate(&mut self, offsets: PartitionId) {
        let home = self.acting_leader(offsets).map(|leader| leader.broker);
        let is_new = std::mem::replace(&mut self.group.coordinator, home) != home;
        let Some(home) = home else {
            return (0..self.group.groups.len()).for_each(|which| self.report_shortage(which));
        };
        for index in 0..self.members().len() {
            let member = &mut self.group.members[index];
            let id = member.id.consumer;
            if !member.is_up {
                // A process that has ended can't send its LeaveGroup request later.
                member.group_request.take_if(|_| !self.network.reaches(Node::Member(id), home));
            } else if member.first_commit_is_due(self.now) {
                self.at_member(id, GroupConsumer::go_on);
            }
        }
        self.resume_commits(offsets, home);
        for which in 0..self.group.groups.len() {
            let config = self.group.groups[which].config;
            if is_new {
                self.group.groups[which].group.hear_all(self.now);
                self.repeat_lost_commits(which);
            }
            if self.has_shares(&config) {
                self.tend_shares(which, &config, home);
            } else if self.reject_invalid_sessions(which, home) {
                self.coordinate_classic(which, &config, home);
            }
            self.report_shortage(which);
            self.note_emptiness(which);
        }
    }

    fn coordinate_classic(&mut self, which: usize, config: &GroupConfig, home: BrokerId) {
        self.hear_members(which, home);
        if self.now.is_multiple_of(METADATA_MAX_AGE) {
            self.assign_new_partitions(which);
        }
        while self.take_requests(which, config, home) {}
        for (id, why) in self.group.groups[which].group.expire(self.now, config.times()) {
            self.effects.fact(Fact::MemberGone { member: id.consumer, why });
        }
        // The assignment is a record in `__consumer_offsets`.
        while self.group.groups[which].group.state == GroupState::CompletingRebalance
            && self.offsets_shortage().is_none()
        {
            self.begin_generation(which, config);
            while self.take_requests(which, config, home) {}
        }
        self.set_group_alarm(which, self.next_rebalance(which));
    }

    fn repeat_lost_commits(&mut self, which: usize) {
        for partition in self.group_at(which).partitions() {
            let Some((member, _)) = self.group_at(which).reader_of(partition) else { continue };
            let known = member.reading.get(&partition).and_then(|reading| reading.committed);
            if known != self.group_at(which).committed(partition) {
                self.at_member(member.id.consumer, |member, turn| {
                    member.repeat_commit(partition, turn)
                });
            }
        }
    }

    /// Members whose commits were rejected retry once the coordinator can write.
    fn resume_commits(&mut self, offsets: PartitionId, home: BrokerId) {
        while let Some(member) = self.members().iter().find(|it| it.commits_are_rejected())
            && self.broker(home).is_some_and(|it| self.admits(it, offsets, Acks::All))
        {
            self.at_member(member.id.consumer, GroupConsumer::resume_commits);
        }
    }

    /// Heartbeats go out by their rhythm; only what is answered with an error is news for a member.
    fn hear_members(&mut self, which: usize, home: BrokerId) {
        for index in 0..self.group.members.len() {
            let GroupNode { members, groups, .. } = &mut self.group;
            let group = &mut groups[which].group;
            let member = &members[index];
            let id = member.id;
            let Some(generation) = member.generation.filter(|_| member.group == which) else {
                continue;
            };
            let beat = self.now - (self.now - member.beats_since) % HEARTBEAT_INTERVAL;
            let known = group.member(id);
            let is_news = known.is_none_or(|known| known.heard < beat && !known.waits);
            if !is_news || !self.network.reaches(Node::Member(id.consumer), home) {
                continue;
            }
            if let Err(error) = group.heartbeat(id, generation, beat) {
                self.at_member(id.consumer, |member, turn| {
                    member.on_heartbeat(error);
                    member.go_on(turn);
                });
            }
        }
    }

    /// Whether the topic has partitions that the group knows nothing of.
    fn has_new_partitions(&self, which: usize) -> bool {
        let group = self.group_at(which).state();
        let dealt = group.members.iter().flat_map(|member| &member.assigned).count();
        group.state == GroupState::Stable && dealt < self.group_at(which).partitions().count()
    }

    /// If there are new partitions, the group's leader has all join again. Only it looks for them.
    pub(super) fn assign_new_partitions(&mut self, which: usize) {
        let leader = self.group_at(which).state().leader;
        let Some(leader) = leader.filter(|_| self.has_new_partitions(which)) else { return };
        self.at_member(leader.consumer, |member, turn| {
            member.on_heartbeat(ErrorCode::RebalanceInProgress);
            member.go_on(turn);
        });
    }

    /// Conveys what members want of the coordinator. Says whether there was anything.
    fn take_requests(&mut self, which: usize, config: &GroupConfig, home: BrokerId) -> bool {
        let (now, times) = (self.now, config.times());
        let mut any = false;
        for index in 0..self.group.members.len() {
            let GroupNode { members, groups, .. } = &mut self.group;
            let group = &mut groups[which].group;
            let member = &mut members[index];
            let id = member.id;
            if member.group != which || !self.network.reaches(Node::Member(id.consumer), home) {
                continue;
            }
            let Some(group_request) = member.group_request.take() else { continue };
            any = true;
            match group_request {
                GroupRequest::Join => {
                    group.join(member.claim(), config.is_static, now, times);
                    if group.state == GroupState::Stable {
                        // Nothing changes for anybody.
                        let known = group.member(id).map(|known| known.assigned.clone());
                        let generation = self.group_at(which).state().generation;
                        self.assign(which, id, generation, &known.unwrap_or_default());
                    }
                }
                GroupRequest::Leave(why) => {
                    if group.leave(id, now, times) {
                        self.effects.fact(Fact::MemberGone { member: id.consumer, why });
                    }
                }
            }
        }
        any
    }

    /// All have joined: the leader deals the partitions, and everybody hears of it.
    fn begin_generation(&mut self, which: usize, config: &GroupConfig) {
        let mut group = std::mem::take(&mut self.group.groups[which].group);
        self.deal(config, &mut group);
        let (generation, members) = (group.generation, group.members.len() as u32);
        self.group.groups[which].group = group;
        self.effects.fact(Fact::GroupRebalanced { generation, members });
        for member in self.group.groups[which].group.members.clone() {
            // A static member that has not joined in time stays in the group, but gets no response. Its next heartbeat fails.
            if self.members().iter().any(|it| it.id == member.claim.member && it.is_joining) {
                self.assign(which, member.claim.member, generation, &member.assigned);
            }
        }
    }

    /// A member hears what is its, and where to begin.
    pub(super) fn assign(
        &mut self,
        which: usize,
        id: MemberId,
        generation: u32,
        partitions: &[PartitionId],
    ) {
        let group = self.group_at(which);
        let begins = partitions.iter().map(|partition| {
            let (committed, epoch) = group.last_commit(*partition).unzip();
            let skipped = committed.map_or(0, |committed| group.skipped(*partition, committed));
            AssignedPartition { partition: *partition, committed, epoch: epoch.flatten(), skipped }
        });
        let begins: Vec<_> = begins.collect();
        self.at_member(id.consumer, |member, turn| {
            if member.has_process() && member.id == id {
                member.on_assigned(generation, &begins, turn);
            }
        });
    }

    /// When a heartbeat brings the news that all have to join again, or somebody finds new partitions.
    fn next_rebalance(&self, which: usize) -> Option<Millis> {
        let refresh = self.now - self.now % METADATA_MAX_AGE + METADATA_MAX_AGE;
        let refresh = self.has_new_partitions(which).then_some(refresh);
        let GroupNode { members, groups, .. } = &self.group;
        let group = &groups[which].group;
        let is_preparing = matches!(group.state, GroupState::PreparingRebalance(_));
        let beats = members.iter().filter(|member| {
            member.group == which
                && member.generation.is_some_and(|it| {
                    is_preparing || it != group.generation && group.member(member.id).is_some()
                })
        });
        let beats = beats.map(|member| {
            let since = (self.now - member.beats_since) % HEARTBEAT_INTERVAL;
            self.now - since + HEARTBEAT_INTERVAL
        });
        beats.chain(refresh).min()
    }

    pub(super) fn set_group_alarm(&mut self, which: usize, next: Option<Millis>) {
        let CoordinatedGroup { group, config, alarm, .. } = &mut self.group.groups[which];
        let next = next.into_iter().chain(group.due(config.times())).min();
        let next = next.map(|at| at.max(self.now + 1));
        if let Some(at) = next.filter(|at| alarm.is_none_or(|set| *at < set || set <= self.now)) {
            *alarm = Some(at);
            self.effects.timer(at, Timer::Group);
        }
    }

    /// Why the coordinator refuses an offset commit, if it does.
    pub(crate) fn refuses_commit(
        &self,
        from: Node,
        to: BrokerId,
        batch: BatchId,
    ) -> Option<ErrorCode> {
        let GroupNode { members, groups, coordinator, .. } = &self.group;
        let Node::Member(id) = from else { return None };
        let member = members.iter().find(|member| member.id.consumer == id)?;
        if *coordinator != Some(to) {
            // It says itself that it doesn't lead.
            return None;
        }
        let CoordinatedGroup { group, config, shares, .. } = &groups[member.group];
        if self.has_shares(config) {
            let (partition, epoch) = member.commit_sent(batch)?;
            return group.check_share_commit(shares, member.id, epoch, partition).err();
        }
        group.check_commit(member.id, member.generation.unwrap_or_default()).err()
    }

    /// Whether the groups will stay as they are.
    pub(crate) fn group_is_quiet(&self) -> bool {
        self.group.coordinator.is_none()
            || self
                .groups()
                .all(|group| group.is_quiet() || self.group.groups[group.index].shortage.is_some())
    }
}
