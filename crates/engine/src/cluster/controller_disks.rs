//! Controllers that lose their disks: the election that follows, and the end of a run whose metadata is lost.

use std::rc::Rc;

use highwater_protocol::controller::MetadataRecord;
use highwater_protocol::lag::Millis;
use highwater_protocol::log::Entry;
use highwater_protocol::quorum::{
    Letter, Says, StartOrder, Voter, VoterRole, is_majority, misses_no_op,
};
use highwater_protocol::{BrokerId, BrokerSet, PartitionId};

use super::{Cluster, Handling};
use crate::command::{Node, Stop};
use crate::effects::Timer;
use crate::event::Fact;
use crate::metadata_loss::{ForgottenTopic, MetadataCopy, MetadataLoss, MetadataRace};
use crate::quorum::VoterNode;

/// The assumed time for formatting and starting a node. Emptied nodes that start closer together than this race.
const EMPTY_START: Millis = 5_000;

#[doc(hidden)]
impl Cluster {
    /// Whether too few voters of a dynamic quorum have kept their disks to ever elect a leader.
    #[must_use]
    pub fn has_lost_quorum(&self) -> bool {
        let can_win = |candidate: &Voter| {
            let intact = self.voters_that(&|voter| candidate.voters.has(voter.id, voter.disk));
            is_majority(intact.len(), candidate.voters.ids())
        };
        self.quorum.lost_disks.is_some() && self.voters_that(&can_win).is_empty()
    }

    /// The loss that has ended the run.
    #[inline]
    #[must_use]
    pub fn metadata_loss(&self) -> Option<&Rc<MetadataLoss>> {
        self.quorum.lost_disks.as_ref()?.loss.as_ref()
    }

    /// Whether a partition is part of the lost metadata.
    #[inline]
    #[must_use]
    pub fn is_forgotten(&self, partition: PartitionId) -> bool {
        self.metadata_loss().is_some_and(|loss| loss.partitions.contains(&partition))
    }

    /// The race that the voters can have once they run, or else the first that they have had.
    #[must_use]
    pub fn metadata_race(&self) -> Option<MetadataRace> {
        let earlier = self.quorum.lost_disks.as_ref()?.race;
        self.possible_race().or(earlier.filter(|_| !self.has_no_metadata_copy()))
    }

    /// Whether a running controller with all of the metadata could have won the election that has lost it.
    #[must_use]
    pub fn has_lost_race(&self) -> bool {
        self.metadata_loss().is_some_and(|loss| {
            loss.complete
                .iter()
                .any(|id| self.can_be_elected_by(id, self.config.controllers.voters()))
        })
    }

    /// Whether every controller lacks committed metadata.
    #[must_use]
    pub fn has_no_metadata_copy(&self) -> bool {
        self.quorum.lost_disks.is_some() && self.stale_voters().len() == self.voters().len()
    }

    /// How much metadata each controller has, from the first lost disk on.
    pub fn metadata_copies(&self) -> impl Iterator<Item = (BrokerId, MetadataCopy)> {
        self.voters().iter().filter(|_| self.quorum.lost_disks.is_some()).map(
            |VoterNode { voter, .. }| {
                let copy = match voter.lacks(&self.quorum.committed) {
                    true if self.is_emptied(voter) => MetadataCopy::Empty,
                    true => MetadataCopy::Stale,
                    false
                        if self
                            .possible_race()
                            .is_some_and(|race| race.stale.contains(voter.id)) =>
                    {
                        MetadataCopy::Stale
                    }
                    false => MetadataCopy::Complete,
                };
                (voter.id, copy)
            },
        )
    }
}

impl Cluster {
    /// A version without KIP-853 has no other kind of quorum.
    #[doc(hidden)]
    #[must_use]
    pub fn has_static_quorum(&self) -> bool {
        self.config().has_static_quorum || !self.kafka.changes_voters()
    }

    /// Replaces the disk of a stopped controller with an empty one.
    pub(super) fn empty_voter(&mut self, controller: BrokerId) {
        self.effects.fact(Fact::ControllerEmptied { controller });
        self.quorum.lost_disks.get_or_insert_default();
        let is_static = self.has_static_quorum();
        if let Some(node) = self.quorum.voters.iter_mut().find(|node| node.voter.id == controller) {
            if is_static {
                node.voter.replace_disk_in_static_quorum();
            } else {
                node.voter.replace_disk();
            }
        }
    }

    /// Lets an emptied controller take [`EMPTY_START`] to start, and says whether it does. That time matters only where the
    /// others can't elect a leader by themselves.
    pub(super) fn begin_empty_start(&mut self, id: BrokerId) -> bool {
        let takes_time = self.quorum.node(id).is_some_and(|node| self.is_emptied(&node.voter))
            && !self.elects_without_emptied();
        for node in self.quorum.voters.iter_mut().filter(|node| takes_time && node.voter.id == id) {
            (node.is_starting, node.due) = (true, Some(self.now + EMPTY_START));
            self.effects.timer(self.now + EMPTY_START, Timer::Voter(id));
        }
        takes_time
    }

    pub(super) fn finish_empty_start(&mut self, id: BrokerId) {
        self.greet(self.config.controllers.voters(), id);
        self.send_letters(
            id,
            self.quorum.node(id).map(|node| node.voter.discover_leader(self.kafka)),
        );
    }

    /// Notes who has the active controller's no-op records, given each fetching follower with its leader.
    pub(super) fn note_synced_voters(&mut self, served: &[(BrokerId, Option<BrokerId>)]) {
        let Some(leader) = self.active_controller() else { return };
        let followers = served.iter().filter(|(_, followed)| *followed == Some(leader.id));
        let synced = BrokerSet::from_iter(followers.map(|(id, _)| *id)).with(leader.id);
        if leader.keeps_leading(synced) {
            for node in self.quorum.voters.iter_mut().filter(|node| synced.contains(node.voter.id))
            {
                node.synced_at = self.now;
            }
        }
    }

    /// Ends the brokers that have seen committed no-op records which a new leader and its supporters lack. A running node
    /// exits rather than truncate below its high watermark. Source: `KafkaRaftClient.handleFetchResponse`.
    pub(super) fn exit_brokers_ahead_of(&mut self, leader: BrokerId, handling: &mut Handling<'_>) {
        let Some(VoterNode { voter: winner, synced_at, .. }) = self.quorum.node(leader) else {
            return;
        };
        let supporters = self.voters_that(&|voter| voter.supports(winner));
        if self.quorum.lost_disks.is_none()
            || winner.lacks(&self.quorum.committed)
            || !supporters.minus(self.outdated_voters()).is_empty()
        {
            return;
        }
        let is_ahead = |id: &BrokerId| {
            let fetched =
                self.last_metadata_fetch(Node::Broker(*id)).unwrap_or(0).min(self.worked_until());
            self.network.listening_since.get(id).is_none_or(|started| *started <= fetched)
                && misses_no_op(*synced_at, fetched)
        };
        let reached = self
            .brokers
            .iter()
            .map(|broker| broker.id)
            .filter(|id| self.network.reaches(Node::Voter(leader), *id));
        for broker in Vec::from_iter(reached.filter(is_ahead)) {
            self.effects.fact(Fact::MetadataTruncationRefused { broker });
            self.end_process(broker, Stop::Crash, handling);
        }
    }

    /// Whether a letter ends a controller's process.
    ///
    /// Formatting and starting a node take longer than an election, so a majority that kept its disks
    /// no longer names the emptied node as its leader.
    pub(super) fn must_exit(&self, id: BrokerId, letter: &Letter) -> bool {
        self.quorum.lost_disks.is_some()
            && !self.kafka.uses_zookeeper()
            && self
                .quorum
                .node(id)
                .is_some_and(|node| node.is_up && !node.is_starting && node.voter.exits_on(letter))
            && (letter.says == Says::Begin || !self.elects_without_emptied())
    }

    pub(super) fn exit_voter(&mut self, controller: BrokerId, handling: &mut Handling<'_>) {
        self.effects.fact(Fact::ControllerExited { controller });
        match self.config().broker_of(controller) {
            Some(broker) => self.end_process(broker, Stop::Crash, handling),
            None => self.stop_voter(controller, Stop::Crash),
        }
    }

    /// Notes a race, and a leader that lacks committed metadata.
    pub(super) fn judge_metadata(&mut self) {
        if self.metadata_loss().is_some() {
            return;
        }
        let race = self.possible_race().filter(|race| self.can_elect(race.stale));
        let loss = self.stale_leader().map(|leader| Rc::new(self.loss_under(leader)));
        let known = self.quorum.lost_disks.get_or_insert_default();
        if let (None, Some(race)) = (known.race, race) {
            known.race = Some(race);
            self.effects.fact(Fact::StaleMajority { voters: race.stale.iter().collect() });
        }
        if let Some(loss) = &loss {
            self.effects.fact(Fact::StaleControllerElected { controller: loss.leader });
        }
        known.loss = loss;
    }

    fn possible_race(&self) -> Option<MetadataRace> {
        let voters = self.config.controllers.voters();
        // If no voter has every no-op record, the rest of the metadata can still be saved.
        let stale = Some(self.outdated_voters())
            .filter(|outdated| *outdated != voters)
            .unwrap_or(self.stale_voters());
        let safe_order = StartOrder::of(voters, stale, self.quorum.last_active)?;
        (self.has_static_quorum() && is_majority(stale.len(), voters))
            .then_some(MetadataRace { stale, safe_order })
    }

    /// A leader of an earlier epoch also lacks records. It counts only if a majority has returned to that epoch.
    fn stale_leader(&self) -> Option<&Voter> {
        let running = self.voters().iter().filter(|node| node.is_up).map(|node| &node.voter);
        running.filter(|voter| matches!(voter.role, VoterRole::Leader { .. })).find(|leader| {
            let supporters = self.voters_that(&|voter| {
                leader.voters.has(voter.id, voter.disk) && voter.supports(leader)
            });
            leader.lacks(&self.quorum.committed)
                && (self.quorum.epoch <= leader.epoch
                    || is_majority(supporters.len(), leader.voters.ids()))
        })
    }

    fn loss_under(&self, leader: &Voter) -> MetadataLoss {
        let missing = &self.quorum.committed[self.committed_length(leader)..];
        let partitions = Vec::from_iter(self.partitions().filter(|partition| {
            self.is_emptied(leader) || missing.iter().any(|entry| self.creates(*entry, *partition))
        }));
        let mut topics: Vec<ForgottenTopic> = Vec::new();
        for &partition in &partitions {
            let Some((topic, index)) = self.config.partition(partition) else { continue };
            if topics.last().is_none_or(|last| last.name != topic.name) {
                let name = match index {
                    0 => Rc::clone(&topic.name),
                    _ => self.config.partition_name(partition).into(),
                };
                topics.push(ForgottenTopic { name, disks: BrokerSet::EMPTY });
            }
            let holders = self.brokers.iter().filter(|broker| {
                broker
                    .replica(partition)
                    .is_some_and(|replica| replica.log.local_start() < replica.log.end())
            });
            if let Some(forgotten) = topics.last_mut() {
                forgotten.disks =
                    holders.map(|broker| broker.id).fold(forgotten.disks, BrokerSet::with);
            }
        }
        let complete = self.config.controllers.voters().minus(self.stale_voters());
        MetadataLoss { leader: leader.id, complete, partitions, topics }
    }

    /// Whether an entry of the metadata log belongs to the decision that created a partition.
    fn creates(&self, entry: Entry, id: PartitionId) -> bool {
        let decision = (entry.record.0 as usize)
            .checked_sub(1)
            .and_then(|index| self.quorum.decisions.get(index));
        let mut records = decision.into_iter().flat_map(|decision| decision.update.records.iter());
        records.any(|record| matches!(record, MetadataRecord::Partition { partition, .. } if *partition == id))
    }

    /// How many of the committed entries a voter has.
    fn committed_length(&self, voter: &Voter) -> usize {
        voter
            .log
            .entries()
            .iter()
            .zip(&self.quorum.committed)
            .take_while(|(own, committed)| own == committed)
            .count()
    }

    /// Whether a voter has no metadata at all. The first entry of a log only begins an epoch.
    fn is_emptied(&self, voter: &Voter) -> bool {
        self.committed_length(voter) <= 1
    }

    fn stale_voters(&self) -> BrokerSet {
        self.voters_that(&|voter| voter.lacks(&self.quorum.committed))
    }

    /// The voters that lack committed metadata, or only no-op records. A change at that time would be missing too.
    fn outdated_voters(&self) -> BrokerSet {
        let behind =
            self.voters().iter().filter(|node| misses_no_op(node.synced_at, self.worked_until()));
        behind.map(|node| node.voter.id).fold(self.stale_voters(), BrokerSet::with)
    }

    /// The last time at which the quorum could commit a record.
    fn worked_until(&self) -> Millis {
        self.voters().iter().map(|node| node.synced_at).max().unwrap_or(0)
    }

    fn voters_that(&self, is_meant: &dyn Fn(&Voter) -> bool) -> BrokerSet {
        self.voters()
            .iter()
            .filter(|node| is_meant(&node.voter))
            .map(|node| node.voter.id)
            .collect()
    }

    fn elects_without_emptied(&self) -> bool {
        self.can_elect(self.voters_that(&|voter| !self.is_emptied(voter)))
    }

    /// Whether these voters can elect one of themselves now.
    fn can_elect(&self, voters: BrokerSet) -> bool {
        voters.iter().any(|candidate| self.can_be_elected_by(candidate, voters))
    }

    fn can_be_elected_by(&self, candidate: BrokerId, voters: BrokerSet) -> bool {
        self.quorum.node(candidate).is_some_and(|node| node.is_up)
            && self.reaches_majority_among(candidate, voters)
    }
}
