//! What becomes of the controllers' quorum: letters and time limits reach voters, and the log happens as far as it is
//! committed.
//!
//! A follower's fetch that brings nothing new is no message here: it waits at the leader as long as both run and reach
//! each other, and from then on each has its time limit. Without a quorum, everything here does nothing.

use std::mem::discriminant;
use std::rc::Rc;

use highwater_protocol::control::heartbeat::MetadataOffset;
use highwater_protocol::lag::Millis;
use highwater_protocol::quorum::{
    LEADER_CHANGE, Letter, Letters, STATIC_QUORUM_ERROR, Says, Voter, VoterChange, VoterRole,
    VoterSet, is_majority,
};
use highwater_protocol::{BrokerId, BrokerSet, LeaderEpoch, RecordId};

use super::{Cluster, Handling};
use crate::command::{Node, Stop};
use crate::controller::ControllerNode;
use crate::effects::{Effect, Effects, Timer};
use crate::event::Fact;
use crate::network::Message;
use crate::quorum::{ActiveController, Decision, VoterNode};

impl Cluster {
    /// Tells the controller that decides when it has heard a broker, and how far that one was.
    pub(crate) fn hear(&mut self, id: BrokerId, offset: MetadataOffset, heard: Millis) {
        let node = acting(&mut self.controller, &mut self.quorum.active);
        node.controller.hear(id, offset, heard);
    }

    /// The controller that decides, and what it does.
    pub(crate) fn control(&mut self) -> (&mut ControllerNode, &mut Effects) {
        self.quorum.is_asked = true;
        (acting(&mut self.controller, &mut self.quorum.active), &mut self.effects)
    }

    /// The committed state of the controller, and that of an active one with its uncommitted records.
    pub(super) fn controller_states(&self) -> impl Iterator<Item = &ControllerNode> {
        [&self.controller].into_iter().chain(self.quorum.active.as_ref().map(|it| &it.node))
    }

    /// The controllers that vote on which of them is active; none if there is only one.
    #[must_use]
    pub fn voters(&self) -> &[VoterNode] {
        &self.quorum.voters
    }

    /// Which of several controllers is active.
    #[must_use]
    pub fn active_controller(&self) -> Option<&Voter> {
        let active = self.quorum.active.as_ref().map(|active| active.id);
        let id = self.metadata_loss().map(|loss| loss.leader).or(active)?;
        self.quorum.node(id).map(|node| &node.voter)
    }

    /// When a broker or a voter last fetched the metadata log from the active controller, if it ever did.
    #[must_use]
    pub fn last_metadata_fetch(&self, node: Node) -> Option<Millis> {
        let is_fetching = match node {
            Node::Broker(id) => self.beats(id),
            Node::Voter(id) => self.quorum.node(id).is_some_and(|node| self.is_served(node)),
            _ => false,
        };
        if is_fetching { Some(self.now) } else { self.quorum.last_fetches.get(&node).copied() }
    }

    /// Whether there is no controller that could decide anything.
    pub(crate) fn is_headless(&self) -> bool {
        !self.quorum.voters.is_empty() && self.quorum.active.is_none()
    }

    /// Whether nothing that needs a controller will happen by itself.
    pub(crate) fn is_frozen(&self) -> bool {
        let voters = &self.quorum.voters;
        let leader_stays = !voters.is_empty() && !self.kafka().checks_quorum();
        (self.is_headless() || leader_stays)
            && !voters.iter().any(|node| self.reaches_majority(node.voter.id))
    }

    /// The quorum as it is once it has run for a while: the first controller leads, and all have the whole log.
    pub(crate) fn seat_voters(&mut self) {
        let everybody = self.config.controllers.voters();
        let mut voters: Vec<Voter> = everybody.iter().map(|id| Voter::new(id, everybody)).collect();
        let Some(id) = voters.first().map(|first| first.id) else { return };
        let records = self.controller.controller.image().offset as usize;
        for is_elected in [false, true] {
            let first = &mut voters[0];
            let letters = if is_elected {
                first.append(LEADER_CHANGE, records)
            } else {
                first.time_out(self.kafka)
            };
            let mut said = vec![(id, letters)];
            while let Some((from, letters)) = said.pop() {
                for (to, letter) in letters {
                    let heard = voters.iter_mut().find(|voter| voter.id == to);
                    said.extend(heard.map(|voter| (to, voter.take(from, letter))));
                }
            }
        }
        (self.quorum.committed, self.quorum.last_active) =
            (voters[0].log.entries().to_vec(), Some(id));
        let node = |voter: Voter| {
            let waits_as = (LeaderEpoch(0), discriminant(&voter.role));
            VoterNode { voter, is_up: true, due: None, synced_at: 0, is_starting: false, waits_as }
        };
        self.quorum.voters = voters.into_iter().map(node).collect();
        let node = self.controller.clone();
        self.quorum.active = Some(ActiveController { id, node, written: records as u32 });
    }

    /// A voter that runs.
    fn voter_mut(&mut self, id: BrokerId) -> Option<&mut Voter> {
        let node = self
            .quorum
            .voters
            .iter_mut()
            .find(|node| node.voter.id == id && node.is_up && !node.is_starting);
        node.map(|node| &mut node.voter)
    }

    pub(super) fn send_letters(&mut self, from: BrokerId, letters: Option<Letters>) {
        for (to, letter) in letters.into_iter().flatten() {
            self.effects.send(Node::Voter(from), Node::Voter(to), Message::Letter(letter));
        }
    }

    /// A letter reaches a voter.
    pub(crate) fn deliver_letter(
        &mut self,
        from: BrokerId,
        to: BrokerId,
        letter: Letter,
        handling: &mut Handling<'_>,
    ) {
        if self.must_exit(to, &letter) {
            return self.exit_voter(to, handling);
        }
        let letters = self.voter_mut(to).map(|voter| voter.take(from, letter));
        let is_elected = letters.iter().flatten().any(|(_, letter)| letter.says == Says::Begin);
        self.send_letters(to, letters);
        if is_elected {
            self.exit_brokers_ahead_of(to, handling);
        }
    }

    /// A voter has waited long enough, if it still waits.
    pub(crate) fn voter_timed_out(&mut self, id: BrokerId) {
        let (now, kafka) = (self.now, self.kafka);
        let mut nodes = self.quorum.voters.iter_mut();
        if let Some(node) = nodes.find(|node| node.voter.id == id && node.due == Some(now)) {
            if matches!(node.voter.role, VoterRole::Leader { .. }) && !kafka.checks_quorum() {
                return;
            }
            node.due = None;
            if std::mem::take(&mut node.is_starting) {
                return self.finish_empty_start(id);
            }
            let letters = node.voter.time_out(kafka);
            self.send_letters(id, Some(letters));
        }
    }

    /// A controller's process ends.
    pub(crate) fn stop_voter(&mut self, id: BrokerId, how: Stop) {
        self.effects.fact(Fact::ControllerStopped { controller: id, how });
        self.network.lose_all_of(Node::Voter(id));
        for node in &mut self.quorum.voters {
            node.voter.lose(id);
            if node.voter.id == id {
                (node.is_up, node.is_starting, node.due) = (false, false, None);
            }
        }
    }

    /// A controller's process begins; whoever leads tells it so.
    pub(crate) fn start_voter(&mut self, id: BrokerId) {
        self.effects.fact(Fact::ControllerStarted { controller: id });
        for node in self.quorum.voters.iter_mut().filter(|node| node.voter.id == id) {
            node.is_up = true;
            node.voter.restart();
        }
        if !self.begin_empty_start(id) {
            self.greet(self.config.controllers.voters(), id);
        }
    }

    /// Asks the active controller for another set of voters.
    pub(crate) fn change_voters(&mut self, controller: BrokerId, change: VoterChange) {
        if self.config().has_static_quorum {
            return self
                .effects
                .fact(Fact::VotersRefused { controller, error: STATIC_QUORUM_ERROR });
        }
        let kafka = self.kafka;
        let Some(active) = self.quorum.active.as_ref().map(|active| active.id) else { return };
        let leader = self.voter_mut(active);
        match leader.map(|leader| leader.change_voters(controller, change, kafka)) {
            Some(Err(error)) => self.effects.fact(Fact::VotersRefused { controller, error }),
            answer => self.send_letters(active, answer.and_then(Result::ok)),
        }
    }

    /// A link between two voters is cut.
    pub(crate) fn part_voters(&mut self, a: BrokerId, b: BrokerId) {
        for (id, other) in [(a, b), (b, a)] {
            if let Some(voter) = self.voter_mut(id) {
                voter.lose(other);
            }
        }
    }

    /// A link between two voters is whole again.
    pub(crate) fn join_voters(&mut self, a: BrokerId, b: BrokerId) {
        self.greet(BrokerSet::of(a), b);
        self.greet(BrokerSet::of(b), a);
    }

    pub(super) fn greet(&mut self, from: BrokerSet, to: BrokerId) {
        for id in from.iter() {
            let letters = self.voter_mut(id).map(|voter| voter.greet(BrokerSet::of(to)));
            self.send_letters(id, letters);
        }
    }

    /// After a turn: what the active controller wrote goes into its log, what a majority has happens, and everybody whom
    /// something has changed for finds out.
    pub(crate) fn tend_quorum(&mut self) {
        let is_asked = std::mem::take(&mut self.quorum.is_asked);
        if self.quorum.voters.is_empty() {
            return;
        }
        self.write_down(is_asked);
        if self.quorum.lost_disks.is_some() {
            self.judge_metadata();
        }
        if self.metadata_loss().is_some() {
            return;
        }
        self.change_active();
        self.set_time_limits();
        self.find_controller();
    }

    fn write_down(&mut self, is_asked: bool) {
        let Some(active) = &mut self.quorum.active else { return };
        let update = active.node.records_since(active.written);
        let count = update.records.len();
        if count == 0 {
            if is_asked {
                self.defer_isr_responses();
            }
            return;
        }
        active.written += count as u32;
        let id = active.id;
        // A leader that writes to ZooKeeper speaks for itself.
        let mut effects = vec![Effect::Publish(None)];
        if is_asked {
            let all = std::mem::take(&mut self.effects.0).into_iter();
            let timers;
            (timers, effects) = all.partition(|effect| matches!(effect, Effect::Timer(..)));
            self.effects.0 = timers.into();
        }
        self.quorum.decisions.push(Rc::new(Decision { update, effects }));
        let record = RecordId(self.quorum.decisions.len() as u32);
        let letters = self.voter_mut(id).map(|voter| voter.append(record, count));
        self.send_letters(id, letters);
    }

    /// Lets happen what is committed, and has whoever leads now take over.
    fn change_active(&mut self) {
        let leads =
            |node: &&VoterNode| node.is_up && matches!(node.voter.role, VoterRole::Leader { .. });
        let leaders = self.quorum.voters.iter().filter(leads);
        let leader = leaders.max_by_key(|node| node.voter.epoch).map(|node| &node.voter);
        let before = self.quorum.active.as_ref().map(|active| active.id);
        let is_left = before.filter(|id| !self.quorum.node(*id).is_some_and(|node| leads(&node)));
        // One that was replaced and hasn't noticed is followed by nobody any more.
        let newest = self.quorum.epoch;
        let Some(leader) = leader.filter(|leader| leader.is_active() && newest <= leader.epoch)
        else {
            if let Some(controller) = is_left {
                self.quorum.active = None;
                self.effects.fact(Fact::ControllerLost { controller });
            }
            return;
        };
        let (id, epoch, end) = (leader.id, leader.epoch, leader.log.high_watermark());
        let mut newest = LEADER_CHANGE;
        for entry in leader.log.range(self.quorum.committed_end(), end).to_vec() {
            self.quorum.committed.push(entry);
            if entry.record == newest || entry.record == LEADER_CHANGE {
                continue;
            }
            if let Some(voters) = VoterSet::named_by(entry.record) {
                let voters = voters.ids().iter().collect();
                self.effects.fact(Fact::VotersChanged { voters });
                continue;
            }
            newest = entry.record;
            let decision = Rc::clone(&self.quorum.decisions[newest.0 as usize - 1]);
            self.controller.learn(&decision.update);
            if let Some(active) = &self.quorum.active {
                self.controller.counters = active.node.counters;
            }
            // Whoever asked an earlier controller hears nothing of it any more.
            let is_meant =
                |effect: &&Effect| entry.epoch == epoch || !matches!(effect, Effect::Send { .. });
            self.effects.0.extend(decision.effects.iter().filter(is_meant).cloned());
        }
        (self.quorum.last_active, self.quorum.epoch) = (Some(id), epoch);
        if before == Some(id) && is_left.is_none() {
            return;
        }
        // Nobody finds the earlier one any more.
        self.quorum.active = None;
        self.find_controller();
        self.quorum.last_fetches.clear();
        let mut node = self.controller.clone();
        node.controller = node.controller.activated(self.now);
        let written = node.controller.image().offset;
        self.quorum.active = Some(ActiveController { id, node, written });
        self.effects.fact(Fact::ControllerElected { controller: id, epoch });
        for index in 0..self.brokers.len() {
            if !self.beats(self.brokers[index].id) {
                let session = self.session_clock();
                ControllerNode::remind_of_session(self.now, session, &mut self.effects);
            }
        }
    }

    /// Whether a follower's fetch waits at its leader.
    fn is_served(&self, node: &VoterNode) -> bool {
        let leader = node.voter.leader.and_then(|leader| self.quorum.node(leader));
        node.is_up
            && matches!(node.voter.role, VoterRole::Follower { .. })
            && leader.is_some_and(|leader| {
                let (us, them) = (Node::Voter(node.voter.id), Node::Voter(leader.voter.id));
                leader.is_up
                    && leader.voter.epoch == node.voter.epoch
                    && matches!(leader.voter.role, VoterRole::Leader { .. })
                    && !self.is_cut(us, them)
            })
    }

    fn set_time_limits(&mut self) {
        let round_trip = 2 * self.longest_delay();
        let served = self.quorum.voters.iter().filter(|node| self.is_served(node));
        let served: Vec<_> = served.map(|node| (node.voter.id, node.voter.leader)).collect();
        for (id, _) in &served {
            self.quorum.last_fetches.insert(Node::Voter(*id), self.now);
        }
        self.note_synced_voters(&served);
        for node in self.quorum.voters.iter_mut().filter(|node| node.is_up && !node.is_starting) {
            let voter = &node.voter;
            let followers = served.iter().filter(|(_, leader)| *leader == Some(voter.id));
            let is_content = match voter.role {
                VoterRole::Leader { .. } => {
                    voter.keeps_leading(followers.map(|(id, _)| *id).collect())
                }
                _ => served.iter().any(|(id, _)| *id == voter.id),
            };
            let waits_as = (voter.epoch, discriminant(&voter.role));
            if is_content {
                node.due = None;
            } else if node.due.is_none() || node.waits_as != waits_as {
                let due = self.now + voter.patience_on(round_trip);
                (node.due, node.waits_as) = (Some(due), waits_as);
                self.effects.timer(due, Timer::Voter(voter.id));
            }
        }
    }

    /// Whether a voter waits for something of which an election can come, or the end of its own work.
    pub(crate) fn awaits_change(&self, id: BrokerId) -> bool {
        let waits = self.quorum.node(id).is_some_and(|node| node.due.is_some());
        let is_active = self.quorum.active.as_ref().is_some_and(|active| active.id == id);
        waits && (is_active || self.reaches_majority(id))
    }

    fn reaches_majority(&self, id: BrokerId) -> bool {
        self.reaches_majority_among(id, self.config.controllers.voters())
    }

    /// Whether the running controllers among `candidates` that a voter reaches are a majority.
    pub(super) fn reaches_majority_among(&self, id: BrokerId, candidates: BrokerSet) -> bool {
        let known = self.quorum.node(id).map(|node| node.voter.voters).unwrap_or_default();
        let reached = self.quorum.voters.iter().filter(|node| {
            let other = &node.voter;
            node.is_up
                && candidates.contains(other.id)
                && known.has(other.id, other.disk)
                && !self.is_cut(Node::Voter(id), Node::Voter(other.id))
        });
        is_majority(reached.count(), known.ids())
    }
}

/// The controller that decides: the active one of several, or the only one.
pub(crate) fn acting<'a>(
    only: &'a mut ControllerNode,
    active: &'a mut Option<ActiveController>,
) -> &'a mut ControllerNode {
    active.as_mut().map_or(only, |active| &mut active.node)
}
