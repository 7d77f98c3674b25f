//! Who votes, and how that changes while the quorum works (KIP-853).
//!
//! The voters are a record of the metadata log, and count from when it is written, committed or not. They are disks rather
//! than controllers: one whose disk was replaced remembers neither its vote nor what it had, so it observes until it is
//! removed and added again. Who observes has the log and decides nothing.
//!
//! A controller is added or removed only by somebody who asks for it (`controller.quorum.auto.join.enable` is off).
//! Source: `VoterSet`, `AddVoterHandler`, `RemoveVoterHandler`.

use super::{Letters, Voter, VoterRole, is_majority};
use crate::error::ErrorCode;
use crate::ids::{BrokerId, BrokerSet, RecordId};
use crate::version::KafkaVersion;

/// Who votes, and with which of its disks: four bits for each controller, of which there are at most seven.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct VoterSet(u32);

/// What tells a record of voters from others.
const VOTERS: u32 = 8 << 28;

/// What can be asked of the leader.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum VoterChange {
    /// Let a controller vote (`kafka-metadata-quorum.sh add-controller`).
    Add,
    /// Let it vote no more (`remove-controller`).
    Remove,
}

/// The response to any [`VoterChange`] under `controller.quorum.voters` (`kraft.version` 0).
pub const STATIC_QUORUM_ERROR: ErrorCode = ErrorCode::UnsupportedVersion;

impl VoterSet {
    /// These controllers, with the disks that they began with.
    #[must_use]
    pub fn founded_by(ids: BrokerSet) -> VoterSet {
        ids.iter().fold(VoterSet::default(), |voters, id| voters.with(id, 0))
    }

    /// The controllers that vote.
    #[must_use]
    pub fn ids(self) -> BrokerSet {
        (0..7).map(BrokerId).filter(|id| self.without(*id) != self).collect()
    }

    /// Whether a controller votes with this disk.
    #[must_use]
    pub fn has(self, id: BrokerId, disk: u8) -> bool {
        self.0 >> (4 * id.0) & 15 == u32::from(disk) + 1
    }

    /// The voters that a record of the metadata log names, if it is for that.
    #[must_use]
    pub fn named_by(record: RecordId) -> Option<VoterSet> {
        (record.0 >> 28 == VOTERS >> 28).then_some(VoterSet(record.0 ^ VOTERS))
    }

    fn with(self, id: BrokerId, disk: u8) -> VoterSet {
        VoterSet(self.without(id).0 | (u32::from(disk) + 1) << (4 * id.0))
    }

    fn without(self, id: BrokerId) -> VoterSet {
        VoterSet(self.0 & !(15 << (4 * id.0)))
    }
}

impl Voter {
    /// Whether it votes itself.
    #[must_use]
    pub fn votes(&self) -> bool {
        self.voters.has(self.id, self.disk)
    }

    /// Whether a leader that is fetched from by these others goes on. Otherwise it resigns (check-quorum).
    #[must_use]
    pub fn keeps_leading(&self, fetching: BrokerSet) -> bool {
        let voters = self.voters.ids();
        let observes = |id: BrokerId| match &self.role {
            _ if id == self.id => !self.votes(),
            VoterRole::Leader { others, .. } => {
                others.iter().any(|known| known.id == id && !self.voters.has(id, known.disk))
            }
            _ => false,
        };
        let there = fetching.with(self.id);
        let there = there.iter().filter(|id| voters.contains(*id) && !observes(*id));
        is_majority(there.count(), voters)
    }

    /// Its disk is replaced by an empty one while its process is down. What it knows is what it was set up with.
    pub fn replace_disk(&mut self) {
        // The sixteenth disk is taken for the first one.
        let disk = (self.disk + 1) % 15;
        *self = Voter { disk, ..Voter::new(self.id, self.founders) };
    }

    /// The same in a static quorum, which knows its voters by id alone: it votes again, and remembers nothing.
    pub fn replace_disk_in_static_quorum(&mut self) {
        *self = Voter::new(self.id, self.founders);
    }

    /// Has the leader change who votes, one controller at a time. Whoever is to be added must have fetched all there is; Kafka
    /// asks whether it ever had.
    ///
    /// # Errors
    /// What the leader answers then. Nothing has changed.
    pub fn change_voters(
        &mut self,
        id: BrokerId,
        change: VoterChange,
        kafka: impl Into<KafkaVersion>,
    ) -> Result<Letters, ErrorCode> {
        let VoterRole::Leader { others, .. } = &self.role else {
            return Err(ErrorCode::NotLeaderOrFollower);
        };
        if !kafka.into().changes_voters() {
            return Err(ErrorCode::UnsupportedVersion);
        }
        let mut uncommitted = self.log.range(self.log.high_watermark(), self.log.end()).iter();
        if !self.is_active() || uncommitted.any(|entry| VoterSet::named_by(entry.record).is_some())
        {
            return Err(ErrorCode::RequestTimedOut);
        }
        let left = self.voters.without(id);
        self.voters = match change {
            VoterChange::Add if left != self.voters => return Err(ErrorCode::DuplicateVoter),
            VoterChange::Add => {
                let known = others.iter().find(|known| known.id == id && known.asked.is_some());
                let known = known.filter(|known| known.end == self.log.end());
                left.with(id, known.ok_or(ErrorCode::RequestTimedOut)?.disk)
            }
            VoterChange::Remove if left == self.voters || left == VoterSet::default() => {
                return Err(ErrorCode::VoterNotFound);
            }
            VoterChange::Remove => left,
        };
        Ok(self.append(RecordId(VOTERS | self.voters.0), 1))
    }

    /// The newest record of voters in its log counts.
    pub(super) fn learn_voters(&mut self) {
        let mut newest = self.log.entries().iter().rev();
        let named = newest.find_map(|entry| VoterSet::named_by(entry.record));
        self.voters = named.unwrap_or_else(|| VoterSet::founded_by(self.founders));
    }

    /// A leader that votes no more goes on until that is committed.
    pub(super) fn resign_if_removed(&mut self) {
        let mut uncommitted = self.log.range(self.log.high_watermark(), self.log.end()).iter();
        if !uncommitted.any(|entry| VoterSet::named_by(entry.record).is_some()) {
            self.role = VoterRole::Resigned;
        }
    }

    /// Who doesn't vote never wants to lead. It asks the voters for the leader.
    pub(super) fn look_for_leader(&mut self) -> Letters {
        (self.leader, self.role) = (None, VoterRole::Unattached);
        self.ask(self.voters.ids().without(self.id))
    }
}
