//! The controllers where there are several: each one's vote and log, and what waits until a majority has it.
//!
//! One of them is active and decides as a single controller does, with a `ControllerNode` of its own. What it writes, and
//! what it would say of that, is a `Decision`, which happens once it is committed. Who votes for whom and what is committed
//! is decided in `highwater_protocol::quorum`; who is told what, and when, in `cluster::quorum`.

use std::mem::Discriminant;
use std::rc::Rc;

use highwater_protocol::lag::Millis;
use highwater_protocol::log::Entry;
use highwater_protocol::quorum::{Voter, VoterRole};
use highwater_protocol::{BrokerId, LeaderEpoch, Offset};

use crate::command::Node;
use crate::controller::ControllerNode;
use crate::effects::Effect;
use crate::metadata_loss::LostDisks;
use crate::network::MetadataUpdate;
use crate::table::SmallMap;

/// One controller of several.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct VoterNode {
    /// Its vote, its log and its role.
    pub voter: Voter,
    /// Whether its process runs.
    pub is_up: bool,
    /// When it will have waited long enough, if it waits for something.
    pub(crate) due: Option<Millis>,
    /// When it last had the whole log of a working quorum. No-op records are not in the log, so this time stands for them.
    pub(crate) synced_at: Millis,
    /// Whether its process is still starting from an empty disk, until `due`.
    pub(crate) is_starting: bool,
    /// In which epoch and role it began to wait.
    pub(crate) waits_as: (LeaderEpoch, Discriminant<VoterRole>),
}

/// The active controller, with all that it has decided, committed or not.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct ActiveController {
    pub(crate) id: BrokerId,
    pub(crate) node: ControllerNode,
    /// How many records it has given to its voter.
    pub(crate) written: u32,
}

/// What the active controller wrote at once.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct Decision {
    pub(crate) update: MetadataUpdate,
    /// What comes of it.
    pub(crate) effects: Vec<Effect>,
}

/// The controllers, if there are several.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct ControllerQuorum {
    /// The last fetch of the metadata log by nodes that have stopped fetching.
    pub(crate) last_fetches: SmallMap<Node, Millis>,
    pub(crate) voters: Vec<VoterNode>,
    pub(crate) active: Option<ActiveController>,
    /// Everything that was ever written: the decision of record `n` in a voter's log has the place before `n`.
    pub(crate) decisions: Vec<Rc<Decision>>,
    /// The newest epoch in which a controller was active.
    pub(crate) epoch: LeaderEpoch,
    /// The controller that was active last.
    pub(crate) last_active: Option<BrokerId>,
    /// The committed part of the metadata log. Its decisions have taken effect.
    pub(crate) committed: Vec<Entry>,
    pub(crate) lost_disks: Option<LostDisks>,
    /// Whether the active controller was asked something in this turn.
    pub(crate) is_asked: bool,
}

impl ControllerQuorum {
    pub(crate) fn committed_end(&self) -> Offset {
        Offset(self.committed.len() as u32)
    }

    pub(crate) fn node(&self, id: BrokerId) -> Option<&VoterNode> {
        self.voters.iter().find(|node| node.voter.id == id)
    }
}
