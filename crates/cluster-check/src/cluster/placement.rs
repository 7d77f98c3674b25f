//! Chooses brokers for new replicas: running ones with room, in the least used rack, with the fewest replicas.

use std::collections::BTreeSet;
use std::rc::Rc;

use highwater_protocol::catch_up::Bytes;

use super::model::Model;
use super::space::{Volume, Volumes};

/// Ordered by preference.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Candidate {
    replicas: usize,
    rank: usize,
    id: u32,
    rack: Option<usize>,
    /// The bytes that the broker can still take.
    room: Bytes,
}

pub(super) struct Placer<'a> {
    model: &'a Model,
    racks: Vec<Rc<str>>,
    candidates: BTreeSet<Candidate>,
}

impl<'a> Placer<'a> {
    pub(super) fn new(model: &'a Model, volumes: &Volumes) -> Placer<'a> {
        let mut placer = Placer {
            model,
            racks: model.racks().into_keys().collect(),
            candidates: BTreeSet::new(),
        };
        for (&id, node) in
            model.brokers.iter().filter(|(_, node)| node.is_seen && node.is_running())
        {
            if model.is_cordoned(id) {
                continue;
            }
            let room =
                volumes.0.get(&id).map_or(Bytes::MAX, |known| known.iter().map(Volume::room).sum());
            placer.candidates.insert(Candidate {
                room,
                id,
                rack: placer.rack(id),
                replicas: node.replicas,
                rank: node.rank,
            });
        }
        placer
    }

    fn rack(&self, id: u32) -> Option<usize> {
        self.racks.binary_search(self.model.rack(id)?).ok()
    }

    /// At least `count` replicas, spread evenly over the racks; `None` with too few brokers. The preferred leader stays.
    pub(super) fn place(&mut self, current: &[u32], count: usize, size: Bytes) -> Option<Vec<u32>> {
        let mut replicas = current.to_vec();
        while replicas.len() < count {
            replicas.push(self.take(&replicas, usize::MAX, size)?);
        }
        for position in (1..replicas.len()).rev() {
            let Some(rack) = self.rack(replicas[position]) else { continue };
            let sharing = replicas.iter().filter(|id| self.rack(**id) == Some(rack)).count();
            if let Some(id) =
                sharing.checked_sub(2).and_then(|most| self.take(&replicas, most, size))
            {
                replicas[position] = id;
            }
        }
        Some(replicas)
    }

    /// The best other broker whose rack has at most so many of these replicas. An unknown rack may have them all.
    fn take(&mut self, replicas: &[u32], most: usize, size: Bytes) -> Option<u32> {
        let used: Vec<Option<usize>> = replicas.iter().map(|id| self.rack(*id)).collect();
        let sharing = |rack: Option<usize>| {
            used.iter().filter(|used| rack.is_none() || **used == rack).count()
        };
        // Of more racks than replicas, one is unused. Usually one of the first candidates is in a least used rack.
        let racks = (0..self.racks.len()).take(replicas.len() + 1);
        let least = racks.map(|rack| sharing(Some(rack))).min().unwrap_or(replicas.len());
        let others = self.candidates.iter().filter(|candidate| !replicas.contains(&candidate.id));
        // If no broker has room, the check of the plan says so.
        let has_room =
            |candidate: &&Candidate| candidate.room > size && sharing(candidate.rack) <= most;
        let is_full = others.clone().find(has_room).is_none();
        let others = others.filter(|candidate| is_full || has_room(candidate));
        let best = others.clone().find(|candidate| sharing(candidate.rack) == least);
        let best = best.or_else(|| others.min_by_key(|candidate| sharing(candidate.rack)));
        let best = *best.filter(|candidate| sharing(candidate.rack) <= most)?;
        self.candidates.remove(&best);
        self.candidates.insert(Candidate {
            replicas: best.replicas + 1,
            room: best.room.saturating_sub(size),
            ..best
        });
        Some(best.id)
    }
}
