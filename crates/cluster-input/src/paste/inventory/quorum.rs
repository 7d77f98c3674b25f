//! The descriptions of the controller quorum, and what they show together.

use std::collections::{BTreeMap, BTreeSet};

use highwater_protocol::sorting::InsertAll;
use highwater_protocol::version::MetadataMode;

use super::{ClusterFact, Inventory};

/// One answer of the quorum's leader.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Quorum {
    pub leader: Option<u32>,
    pub voters: Vec<Member>,
    /// `None` if the input lacks that list.
    pub observers: Option<Vec<Member>>,
    /// `--status` only says how far the slowest voter is.
    pub slowest_voter: Option<Progress>,
}

#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Progress {
    CaughtUp,
    Behind,
    Stopped,
}

/// A voter or an observer.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Member {
    pub id: u32,
    pub directory: Option<String>,
    /// The milliseconds since its last fetch, unless the input has no fetch.
    pub fetch_age: Option<u64>,
    /// `--status` has no times, but the leader drops a silent observer after `OBSERVER_SESSION_TIMEOUT`.
    pub may_fetch: bool,
    /// `None` in `--status`.
    pub progress: Option<Progress>,
}

impl Quorum {
    #[must_use]
    pub fn voter_ids(&self) -> BTreeSet<u32> {
        self.voters.iter().map(|voter| voter.id).insert_all()
    }

    fn has_rows(&self) -> bool {
        self.voters.iter().any(|voter| voter.progress.is_some())
    }

    /// The id and the old directory id of each voter whose node has come back with a new directory id, and is therefore listed
    /// as an observer too. Source: `LeaderState.getReplicaState`.
    ///
    /// After the repair, the old directory is listed as an observer for up to five minutes
    /// (`LeaderState.clearInactiveObservers`). The entry that fetched last is therefore the node.
    fn replaced(&self) -> impl Iterator<Item = (u32, Option<String>)> {
        let followers = self.voters.iter().filter(|voter| self.leader != Some(voter.id));
        let voters: BTreeMap<_, _> = followers.map(|voter| (voter.id, voter)).insert_all();
        self.observers.iter().flatten().filter_map(move |observer| {
            let voter = voters.get(&observer.id)?;
            let directories = voter.directory.as_ref().zip(observer.directory.as_ref());
            let differs = directories.map(|(old, new)| old != new);
            let is_replaced = match (voter.fetch_age, observer.fetch_age) {
                (None, None) => differs == Some(true),
                (Some(_), None) => false,
                (old, Some(new)) => differs != Some(false) && old.is_none_or(|old| new < old),
            };
            is_replaced.then(|| (voter.id, voter.directory.clone()))
        })
    }
}

/// What all sources say about the controllers.
#[derive(Default)]
pub struct QuorumState {
    /// The voters that the quorum itself lists.
    pub voters: BTreeSet<u32>,
    pub observers: BTreeSet<u32>,
    /// Each list of voters in the nodes' settings.
    pub configured_voters: BTreeSet<BTreeSet<u32>>,
    pub typed_voters: Option<BTreeSet<u32>>,
    pub controller: Option<u32>,
    /// Whether some broker knows no controller.
    pub lacks_controller: bool,
    /// The line on which the quorum failed to answer, or had no leader.
    pub error: Option<usize>,
    /// Whether the input says how far the voters are behind.
    pub has_voter_lag: bool,
    /// The voters that have stopped fetching.
    pub stale_voters: BTreeSet<u32>,
    /// The voters that fetch, but have not caught up.
    pub lagging_voters: BTreeSet<u32>,
    /// The stale voters whose node has a new directory id, each with its old directory id if the input has that.
    pub replaced_voters: BTreeMap<u32, Option<String>>,
    /// Whether a voter is behind, and the input doesn't say which.
    pub has_unnamed_lagging_voter: bool,
    /// For each description that lists all members, those that fetch.
    fetching: Vec<BTreeSet<u32>>,
}

impl QuorumState {
    /// Whether any description shows that a node does not fetch metadata.
    #[must_use]
    pub fn is_silent(&self, id: u32) -> bool {
        self.fetching.iter().any(|ids| !ids.contains(&id))
    }

    /// `has_recovered` says that a later `--status` has every voter caught up.
    fn add(&mut self, quorum: &Quorum, has_recovered: bool) {
        self.voters.extend(quorum.voter_ids());
        self.controller = quorum.leader.or(self.controller);
        self.has_voter_lag |= quorum.has_rows() || quorum.slowest_voter.is_some();
        if let Some(observers) = quorum.observers.as_ref().filter(|_| !quorum.voters.is_empty()) {
            self.observers.extend(observers.iter().map(|observer| observer.id));
            let voters = quorum.voters.iter().filter(|voter| voter.may_fetch || has_recovered);
            let members = voters.chain(observers.iter().filter(|observer| observer.may_fetch));
            self.fetching.push(members.map(|member| member.id).insert_all());
        }
        if has_recovered || !quorum.has_rows() {
            return;
        }
        for voter in &quorum.voters {
            match voter.progress {
                Some(Progress::Stopped) => _ = self.stale_voters.insert(voter.id),
                Some(Progress::Behind) => _ = self.lagging_voters.insert(voter.id),
                Some(Progress::CaughtUp) | None => {}
            }
        }
        self.replaced_voters.extend(quorum.replaced());
    }
}

impl Inventory {
    /// Each description of the quorum, after its line.
    pub fn quorums(&self) -> impl Iterator<Item = (usize, &Quorum)> {
        self.cluster.iter().filter_map(|entry| {
            let ClusterFact::Quorum(quorum) = &entry.fact else { return None };
            Some((entry.line, quorum))
        })
    }

    #[must_use]
    pub fn quorum(&self) -> QuorumState {
        let mut state = QuorumState::default();
        let uses_zookeeper = self.release().mode == Some(MetadataMode::ZooKeeper);
        for entry in &self.cluster {
            match &entry.fact {
                ClusterFact::Voters(ids) if self.is_typed(entry.line) => {
                    state.typed_voters = Some(ids.clone())
                }
                ClusterFact::Voters(ids) => _ = state.configured_voters.insert(ids.clone()),
                ClusterFact::Controller(None) => state.lacks_controller = true,
                ClusterFact::Controller(id) if uses_zookeeper => state.controller = *id,
                ClusterFact::QuorumFailed => _ = state.error.get_or_insert(entry.line),
                _ => {}
            }
        }
        for (line, quorum) in self.quorums() {
            let has_recovered = self.quorums().any(|(later, status)| {
                status.slowest_voter == Some(Progress::CaughtUp) && self.precedes(line, later)
            });
            state.add(quorum, has_recovered);
        }
        // `--status` doesn't say who is behind. `--replication` does, if it lists every voter and is newer or names one.
        let names_one = !state.stale_voters.is_empty() || !state.lagging_voters.is_empty();
        for (line, status) in self.quorums().filter(|(_, quorum)| !quorum.has_rows()) {
            let is_settled = self.quorums().any(|(later, table)| {
                table.has_rows()
                    && table.voter_ids() == state.voters
                    && (names_one || self.precedes(line, later))
            });
            // If no voter is behind, the observer in `--status` is what a repair has left.
            if !is_settled && status.slowest_voter != Some(Progress::CaughtUp) {
                state.has_unnamed_lagging_voter |= status.slowest_voter.is_some();
                state.replaced_voters.extend(status.replaced());
            }
        }
        state.stale_voters.extend(state.replaced_voters.keys());
        state
    }
}
