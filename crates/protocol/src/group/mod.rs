//! A consumer group as its coordinator has it: who belongs to it, in which generation, and who may commit offsets.
//!
//! It is the classic protocol: members join, one of them deals the partitions ([`assign`]), and all hear of it. Time is an
//! argument, and nobody is told anything here: a member's heartbeat or commit is answered, and whoever keeps the group looks
//! at what has become of it. A group of the newer protocol (KIP-848) has the same members, and comes to its partitions
//! otherwise ([`shares`]). Source: `ClassicGroup`, `GroupMetadataManager`, `AbstractCoordinator` (4.3).

pub mod assign;
pub mod polling;
pub mod position;
pub mod progress;
pub mod shares;

use crate::error::ErrorCode;
use crate::ids::PartitionId;
use crate::lag::Millis;
use assign::MemberClaim;

/// A member as the coordinator knows it: a consumer, and which of its processes. A process that starts gets a new id.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct MemberId {
    /// The consumer. A static member has it as its `group.instance.id`.
    pub consumer: u8,
    /// Counts its processes.
    pub process: u32,
}

/// Where a group stands.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum GroupState {
    /// It has no members.
    #[default]
    Empty,
    /// It waits until this time for its members to join (again).
    PreparingRebalance(Millis),
    /// All have joined, and the leader deals the partitions.
    CompletingRebalance,
    /// Everybody knows what is theirs.
    Stable,
    /// Members come to their new shares, one by one.
    Reconciling,
}

/// `group.protocol`
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum GroupProtocol {
    /// Members join together, and one of them deals the partitions. Kafka's default.
    #[default]
    Classic,
    /// The coordinator deals them, and nobody waits for everybody ([`shares`], KIP-848, 4.0).
    Consumer,
}

/// Why somebody is no member any more.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum MemberGone {
    /// It was closed and said so.
    Left,
    /// It said so itself: it had not polled for longer than `max.poll.interval.ms`.
    PolledTooLate,
    /// It was not heard for `session.timeout.ms`.
    SessionExpired,
    /// It did not join again in time.
    NotRejoined,
    /// It never became one: the group still has the process before it, and both have one `group.instance.id`.
    Unreleased,
}

/// Default of `heartbeat.interval.ms`, of the classic protocol
pub const HEARTBEAT_INTERVAL: Millis = 3_000;
/// Default of `metadata.max.age.ms`: so often a consumer looks whether its topic has got new partitions.
pub const METADATA_MAX_AGE: Millis = 300_000;
/// Default of the consumer's `request.timeout.ms`
pub const REQUEST_TIMEOUT: Millis = 30_000;
/// Default of `auto.commit.interval.ms`
pub const AUTO_COMMIT_INTERVAL: Millis = 5_000;
/// Default of `fetch.max.wait.ms`: a consumer's fetch then returns, even without records. No further fetch is sent for
/// a paused partition. Source: `SubscriptionState.fetchablePartitions`.
#[doc(hidden)]
pub const FETCH_WAIT_MAX: Millis = 500;
/// Default of `default.api.timeout.ms`: how long `commitSync` retries. Source: `ConsumerCoordinator.commitOffsetsSync`.
pub const COMMIT_TIMEOUT: Millis = 60_000;
/// How long `close` waits for the last auto-commit. Source: `ConsumerUtils.DEFAULT_CLOSE_TIMEOUT_MS`.
pub const CLOSE_TIMEOUT: Millis = 30_000;
/// Default of `max.poll.records`
pub const POLL_RECORDS_MAX: u32 = 500;

/// How long a group waits for its members.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct GroupTimes {
    /// `session.timeout.ms`
    pub session_timeout: Millis,
    /// How long a rebalance waits for members that work: their `max.poll.interval.ms`.
    pub rebalance_timeout: Millis,
    /// `group.initial.rebalance.delay.ms`
    pub initial_delay: Millis,
}

/// A member of a group.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct GroupMember {
    /// Who it is, and what it had when it joined.
    pub claim: MemberClaim,
    /// Whether it has a `group.instance.id`, with which a new process takes the place of the old one (KIP-345).
    pub is_static: bool,
    /// When it was last heard.
    pub heard: Millis,
    /// Whether it has asked to join and waits for the others.
    pub waits: bool,
    /// Its partitions.
    pub assigned: Vec<PartitionId>,
}

/// A group.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct ConsumerGroup {
    /// Where it stands.
    pub state: GroupState,
    /// How often its members were counted anew.
    pub generation: u32,
    /// Its members, by id.
    pub members: Vec<GroupMember>,
    /// Who deals the partitions.
    pub leader: Option<MemberId>,
    /// Whether it had no members before those that it waits for: then it waits in any case.
    is_new: bool,
    /// Whether somebody came meanwhile.
    has_grown: bool,
}

/// Whether a member that works for so long has polled too late and leaves its group. Source: `Heartbeat.pollTimeoutExpired`.
#[must_use]
pub fn polls_too_late(polled: Millis, now: Millis, max_poll_interval: Millis) -> bool {
    polled + max_poll_interval < now
}

impl ConsumerGroup {
    /// A member.
    #[must_use]
    pub fn member(&self, id: MemberId) -> Option<&GroupMember> {
        self.members.iter().find(|member| member.claim.member == id)
    }

    fn member_mut(&mut self, id: MemberId) -> Option<&mut GroupMember> {
        self.members.iter_mut().find(|member| member.claim.member == id)
    }

    /// Somebody asks to join, for the first time or again, with what it has.
    ///
    /// A static member's new process gets what the old one had, without a rebalance. So does a member that asks though
    /// nothing has changed, unless it is the leader: that one asks because it knows of something new.
    pub fn join(&mut self, claim: MemberClaim, is_static: bool, now: Millis, times: GroupTimes) {
        let id = claim.member;
        let is_stable = self.state == GroupState::Stable;
        let twin = self.members.iter_mut().find(|other| {
            other.is_static && is_static && other.claim.member.consumer == id.consumer
        });
        if let Some(twin) = twin.filter(|twin| twin.claim.member != id) {
            if self.leader == Some(twin.claim.member) {
                self.leader = Some(id);
            }
            (twin.claim.member, twin.heard) = (id, now);
            if is_stable {
                return;
            }
        }
        let is_leader = self.leader == Some(id);
        match self.member_mut(id) {
            Some(known) => {
                known.heard = now;
                if is_stable && !is_leader && known.claim.owned == claim.owned {
                    return;
                }
                (known.claim, known.waits) = (claim, true);
            }
            None => {
                let member =
                    GroupMember { claim, is_static, heard: now, waits: true, assigned: Vec::new() };
                let place = self.members.iter().take_while(|other| other.claim.member < id).count();
                self.members.insert(place, member);
                self.has_grown = self.is_new;
            }
        }
        self.leader.get_or_insert(id);
        if self.state == GroupState::Empty {
            self.is_new = true;
            self.state = GroupState::PreparingRebalance(now + times.initial_delay);
        } else {
            self.rebalance(now, times);
        }
    }

    /// Members have to join again.
    fn rebalance(&mut self, now: Millis, times: GroupTimes) {
        if !matches!(self.state, GroupState::PreparingRebalance(_)) {
            self.state = GroupState::PreparingRebalance(now + times.rebalance_timeout);
        }
        if !self.is_new && self.members.iter().all(|member| member.waits) {
            self.count_members(now);
        }
    }

    /// Ends the wait: whoever is there makes the next generation. Static members stay, there or not.
    fn count_members(&mut self, now: Millis) -> Vec<MemberId> {
        let stays = |member: &GroupMember| member.waits || member.is_static;
        let gone = self.members.iter().filter(|member| !stays(member));
        let gone = gone.map(|member| member.claim.member).collect();
        self.members.retain(stays);
        // Who has waited for an answer was not silent.
        let waiting = self.members.iter_mut().filter(|member| member.waits);
        waiting.for_each(|member| member.heard = now);
        self.generation += 1;
        self.is_new = false;
        let leads = |id: &MemberId| self.member(*id).is_some_and(|member| member.waits);
        let lowest = || self.members.iter().find(|member| member.waits);
        self.leader =
            self.leader.filter(leads).or_else(|| lowest().map(|member| member.claim.member));
        self.state = match self.leader {
            Some(_) => GroupState::CompletingRebalance,
            None => GroupState::Empty,
        };
        gone
    }

    /// The leader has dealt the partitions: one list for each member, in their order.
    ///
    /// # Errors
    /// As [`ConsumerGroup::heartbeat`], for one that leads no more.
    pub fn sync(
        &mut self,
        id: MemberId,
        generation: u32,
        dealt: Vec<Vec<PartitionId>>,
    ) -> Result<(), ErrorCode> {
        self.check(id, generation)?;
        if self.state == GroupState::CompletingRebalance {
            for (member, partitions) in self.members.iter_mut().zip(dealt) {
                (member.assigned, member.waits) = (partitions, false);
            }
            self.state = GroupState::Stable;
        }
        Ok(())
    }

    /// Whether this is a member of the present generation.
    fn check(&self, id: MemberId, generation: u32) -> Result<(), ErrorCode> {
        let is_twin =
            |other: &GroupMember| other.is_static && other.claim.member.consumer == id.consumer;
        if self.member(id).is_none() {
            let is_replaced = self.members.iter().any(is_twin);
            return Err(if is_replaced {
                ErrorCode::FencedInstanceId
            } else {
                ErrorCode::UnknownMemberId
            });
        }
        if generation == self.generation { Ok(()) } else { Err(ErrorCode::IllegalGeneration) }
    }

    /// A member says that it is there. Source: `GroupMetadataManager.classicGroupHeartbeat`.
    ///
    /// # Errors
    /// `REBALANCE_IN_PROGRESS` if it has to join again; `UNKNOWN_MEMBER_ID`, `ILLEGAL_GENERATION` or `FENCED_INSTANCE_ID`
    /// if it has lost its partitions.
    pub fn heartbeat(
        &mut self,
        id: MemberId,
        generation: u32,
        now: Millis,
    ) -> Result<(), ErrorCode> {
        self.check(id, generation)?;
        if let Some(member) = self.member_mut(id) {
            member.heard = now;
        }
        match self.state {
            GroupState::PreparingRebalance(_) => Err(ErrorCode::RebalanceInProgress),
            _ => Ok(()),
        }
    }

    /// Whether a member may commit an offset: also while the others are waited for, which is what lets it commit before it
    /// gives its partitions up. Which partition it is, nobody asks. Source: `ClassicGroup.validateOffsetCommit`.
    ///
    /// # Errors
    /// As [`ConsumerGroup::heartbeat`]; `REBALANCE_IN_PROGRESS` while partitions are dealt.
    pub fn check_commit(&self, id: MemberId, generation: u32) -> Result<(), ErrorCode> {
        self.check(id, generation)?;
        match self.state {
            GroupState::CompletingRebalance => Err(ErrorCode::RebalanceInProgress),
            _ => Ok(()),
        }
    }

    /// A member leaves. Says whether it was one.
    pub fn leave(&mut self, id: MemberId, now: Millis, times: GroupTimes) -> bool {
        let before = self.members.len();
        self.members.retain(|member| member.claim.member != id);
        let was_there = self.members.len() < before;
        if was_there {
            self.rebalance(now, times);
        }
        was_there
    }

    /// Everybody counts as heard now: another broker has taken the group over, and its members can't have known.
    pub fn hear_all(&mut self, now: Millis) {
        self.members.iter_mut().for_each(|member| member.heard = now);
    }

    /// Notes that a member was heard at a time. Says whether that is news.
    pub fn hears(&mut self, id: MemberId, at: Millis) -> bool {
        let Some(known) = self.member_mut(id) else { return true };
        let is_news = known.heard < at;
        known.heard = known.heard.max(at);
        is_news
    }

    /// When the group has waited long enough for something, if nothing happens until then.
    #[must_use]
    pub fn due(&self, times: GroupTimes) -> Option<Millis> {
        let silent = self.members.iter().filter(|member| !member.waits);
        let sessions = silent.map(|member| member.heard + times.session_timeout);
        let wait = match self.state {
            GroupState::PreparingRebalance(until) => Some(until),
            _ => None,
        };
        sessions.chain(wait).min()
    }

    /// Does what is due, and says who is no member any more.
    pub fn expire(&mut self, now: Millis, times: GroupTimes) -> Vec<(MemberId, MemberGone)> {
        let is_silent =
            |member: &&GroupMember| !member.waits && member.heard + times.session_timeout <= now;
        let silent = self.members.iter().filter(is_silent);
        let mut gone: Vec<_> =
            silent.map(|member| (member.claim.member, MemberGone::SessionExpired)).collect();
        for (id, _) in &gone {
            self.leave(*id, now, times);
        }
        let GroupState::PreparingRebalance(until) = self.state else { return gone };
        if now < until {
            return gone;
        }
        if std::mem::take(&mut self.has_grown) {
            self.state = GroupState::PreparingRebalance(now + times.initial_delay);
        } else if !self.members.is_empty() && !self.members.iter().any(|member| member.waits) {
            self.state = GroupState::PreparingRebalance(now + times.rebalance_timeout);
        } else {
            let late = self.count_members(now).into_iter();
            gone.extend(late.map(|id| (id, MemberGone::NotRejoined)));
        }
        gone
    }
}
