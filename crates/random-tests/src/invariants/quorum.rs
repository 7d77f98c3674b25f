//! Agreement among the controllers.

use std::collections::BTreeMap;

use highwater_engine::verdict::Verdict;
use highwater_engine::{Cluster, Event, Fact};
use highwater_protocol::log::Entry;
use highwater_protocol::quorum::{Voter, VoterRole, VoterSet, is_majority};
use highwater_protocol::{BrokerId, BrokerSet, LeaderEpoch};
use highwater_scenario::outcome::MetadataOutcome;

use crate::failure::{Checked, ensure};

#[derive(Default)]
pub(super) struct Quorum {
    /// The metadata records that any controller has seen committed.
    committed: Vec<Entry>,
    /// The voters that committed the last of them. A change of voters counts as soon as it is in the leader's log.
    /// Source: `LeaderState.updateLocalState`.
    electorate: Option<BrokerSet>,
    /// Who led in each epoch, even if no other controller has heard of it.
    leaders: BTreeMap<LeaderEpoch, BrokerId>,
    has_replaced_disk: bool,
    /// Whether a voter has lost its disk and still votes, as in a static quorum.
    has_forgetful_voter: bool,
}

impl Quorum {
    pub(super) fn check(&mut self, cluster: &Cluster, events: &[Event]) -> Checked {
        let voters = || cluster.voters().iter().map(|node| &node.voter);
        for event in events {
            if let Fact::ControllerEmptied { controller } = event.fact
                && voters().any(|voter| voter.id == controller && voter.votes())
            {
                self.has_forgetful_voter = true;
            }
        }
        let lacks_committed = |voter: &Voter| !voter.log.entries().starts_with(&self.committed);
        let has_stale_leader = cluster.active_controller().is_some_and(lacks_committed);
        let is_lost = cluster
            .verdicts()
            .iter()
            .any(|(_, verdict)| matches!(verdict, Verdict::MetadataLost(_)));
        ensure!(
            has_stale_leader == is_lost,
            QuorumAgreement,
            "a stale active controller: {has_stale_leader}, its verdict: {is_lost}"
        );
        let stale = voters().filter(|voter| voter.votes() && lacks_committed(voter)).count();
        let is_at_risk =
            self.has_forgetful_voter && is_majority(stale, cluster.config().controllers.voters());
        ensure!(
            !is_at_risk || MetadataOutcome::of(cluster).is_some(),
            QuorumAgreement,
            "a stale majority counts as safe"
        );
        if is_lost {
            ensure!(
                self.has_forgetful_voter,
                QuorumAgreement,
                "metadata is lost without an emptied voter"
            );
            return Ok(());
        }
        for voter in voters() {
            let committed = &voter.log.entries()[..voter.log.high_watermark().0 as usize];
            let common = committed.len().min(self.committed.len());
            let agrees = committed[..common] == self.committed[..common];
            ensure!(agrees, QuorumAgreement, "c{} has committed other records", voter.id.0);
            if common < committed.len() {
                self.committed.extend_from_slice(&committed[common..]);
                let mut newest_first = voter.log.entries().iter().rev();
                let changed = newest_first.find_map(|it| VoterSet::named_by(it.record));
                self.electorate = Some(changed.map_or(voter.founders, VoterSet::ids));
            }
            // An emptied voter can vote twice in an epoch. Source: `KafkaRaftClient.handleVoteRequest`.
            if matches!(voter.role, VoterRole::Leader { .. }) && !self.has_forgetful_voter {
                let first = *self.leaders.entry(voter.epoch).or_insert(voter.id);
                ensure!(first == voter.id, QuorumAgreement, "two leaders in epoch {}", voter.epoch);
            }
        }
        // The next leader needs the vote of a controller that has them. A replaced disk takes its copy away.
        self.has_replaced_disk |=
            events.iter().any(|event| matches!(event.fact, Fact::ControllerEmptied { .. }));
        let Some(electorate) = self.electorate.filter(|_| !self.has_replaced_disk) else {
            return Ok(());
        };
        let holders = voters().filter(|it| {
            electorate.contains(it.id) && it.log.entries().starts_with(&self.committed)
        });
        let is_kept = is_majority(holders.count(), electorate);
        ensure!(is_kept, QuorumAgreement, "committed metadata is not on a majority");
        Ok(())
    }
}
