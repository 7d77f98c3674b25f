//! What members of a group of the newer protocol (KIP-848) and its coordinator tell each other: heartbeats, and nothing else.
//!
//! Who gets what is decided in `highwater_protocol::group::shares`. Heartbeats that bring nothing new are taken as heard.

use highwater_protocol::group::GroupState;
use highwater_protocol::group::assign::MemberClaim;
use highwater_protocol::group::shares::HEARTBEAT_INTERVAL;
use highwater_protocol::lag::Millis;
use highwater_protocol::{BrokerId, ErrorCode, PartitionId};

use super::{Cluster, CoordinatedGroup, GroupNode};
use crate::client::member::{GroupConsumer, GroupRequest};
use crate::command::Node;
use crate::event::Fact;
use crate::group::GroupConfig;

impl Cluster {
    /// Whether the group has the newer protocol: it asks for it, and the brokers know it.
    pub(super) fn has_shares(&self, config: &GroupConfig) -> bool {
        config.has_shares(self.kafka())
    }

    /// After a turn: whoever has something to say, or whose heartbeat is due, hears what is new for it.
    pub(super) fn tend_shares(&mut self, which: usize, config: &GroupConfig, home: BrokerId) {
        let partitions: Vec<PartitionId> = self.topic_partitions(config.topic).collect();
        let mut index = 0;
        while index < self.group.members.len() {
            let is_heard = self.hear_member(which, index, config, home, &partitions);
            // What it says can make it say more, and others wait for what it lets go of.
            index = if is_heard { 0 } else { index + 1 };
        }
        let CoordinatedGroup { group, shares, .. } = &mut self.group.groups[which];
        for (id, why) in group.dismiss(shares, self.now, config.times()) {
            self.effects.fact(Fact::MemberGone { member: id.consumer, why });
        }
        let next = self.next_heartbeat(which, partitions.len());
        self.set_group_alarm(which, next);
    }

    /// Conveys what a member says now, if it says anything.
    fn hear_member(
        &mut self,
        which: usize,
        index: usize,
        config: &GroupConfig,
        home: BrokerId,
        partitions: &[PartitionId],
    ) -> bool {
        // A new member is a record in `__consumer_offsets`.
        if self.members()[index].group_request == Some(GroupRequest::Join)
            && self.offsets_shortage().is_some()
        {
            return false;
        }
        let GroupNode { members, groups, .. } = &mut self.group;
        let CoordinatedGroup { group, shares, .. } = &mut groups[which];
        let member = &mut members[index];
        let id = member.id;
        if member.group != which || !self.network.reaches(Node::Member(id.consumer), home) {
            return false;
        }
        match member.group_request.take() {
            Some(GroupRequest::Join) => member.beats_since = self.now,
            Some(GroupRequest::Leave(why)) => {
                if config.is_static {
                    group.leave_for_a_while(shares, id);
                } else if group.resign(shares, id) {
                    self.effects.fact(Fact::MemberGone { member: id.consumer, why });
                }
                return true;
            }
            None if member.generation.is_none() => return false,
            None => {
                let beat = self.now - (self.now - member.beats_since) % HEARTBEAT_INTERVAL;
                if !group.hears(id, beat) || beat < self.now {
                    return false;
                }
            }
        }
        let owned = member.reading.keys().copied().collect();
        let generation = member.generation.unwrap_or_default();
        let claim = MemberClaim { member: id, owned, generation };
        let before = shares.epoch();
        let (is_static, times) = (config.is_static, config.times());
        let answer = group.beat(shares, &claim, is_static, partitions, self.now, times);
        if before < shares.epoch() {
            let (generation, members) = (shares.epoch(), group.members.len() as u32);
            self.effects.fact(Fact::GroupRebalanced { generation, members });
        }
        match answer {
            Ok(()) => self.tell_share(which, &claim),
            Err(ErrorCode::UnreleasedInstanceId) => {
                self.at_member(id.consumer, GroupConsumer::on_unreleased);
            }
            Err(error) => self.at_member(id.consumer, |member, turn| {
                member.on_heartbeat(error);
                member.go_on(turn);
            }),
        }
        true
    }

    /// A member hears what it is to let go of, or else what it has got.
    fn tell_share(&mut self, which: usize, claim: &MemberClaim) {
        let Some(known) = self.group_at(which).state().member(claim.member).cloned() else {
            return;
        };
        let (epoch, given) = (known.claim.generation, known.assigned);
        if claim.owned.iter().any(|partition| !given.contains(partition)) {
            self.at_member(claim.member.consumer, |member, turn| {
                member.keep_only(&given);
                member.go_on(turn);
            });
        } else if epoch != claim.generation || claim.owned.len() < given.len() {
            self.assign(which, claim.member, epoch, &given);
        }
    }

    /// When a heartbeat can bring something new.
    fn next_heartbeat(&self, which: usize, partitions: usize) -> Option<Millis> {
        let GroupNode { members, groups, .. } = &self.group;
        let CoordinatedGroup { group, shares, .. } = &groups[which];
        let is_settled = group.state == GroupState::Stable && shares.partitions() == partitions;
        let waits = members.iter().filter(|member| member.group == which).filter(|member| {
            member.generation.is_some() && (!is_settled || group.member(member.id).is_none())
        });
        let next = waits.map(|member| {
            let since = (self.now - member.beats_since) % HEARTBEAT_INTERVAL;
            self.now - since + HEARTBEAT_INTERVAL
        });
        next.chain(shares.due()).min()
    }
}
