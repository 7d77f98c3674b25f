//! Statements about the controllers and their metadata, checked against their logs and the events.

use highwater_engine::Fact;
use highwater_engine::metadata_loss::MetadataLoss;
use highwater_protocol::BrokerId;
use highwater_protocol::quorum::{LEADER_CHANGE, VoterRole, is_majority};

use super::evidence::Evidence;
use super::said::Said;
use super::state::{State, set};

impl Said<'_> {
    pub(super) fn holds_for_controllers(&self) -> Option<bool> {
        let state = self.state;
        let voter = |id| state.0.voters().iter().find(|it| it.voter.id == id);
        Some(match self.event.fact {
            Fact::StaleMajority { .. } => has_stale_majority(self.evidence, state),
            Fact::StaleControllerElected { controller } => {
                is_stale_leader(self.evidence, state, controller)?
            }
            Fact::ControllerStopped { controller, .. } | Fact::ControllerExited { controller } => {
                !voter(controller)?.is_up
            }
            Fact::ControllerStarted { controller } => voter(controller)?.is_up,
            Fact::ControllerLost { .. } => {
                state.active_controller().is_none()
                    || self.is_followed_by(|it| matches!(it, Fact::ControllerElected { .. }))
            }
            Fact::ControllerElected { controller, .. } => {
                state.active_controller()?.id == controller
            }
            Fact::VotersChanged { ref voters } => {
                state.voters().iter().any(|it| it.voter.voters.ids() == set(voters))
            }
            Fact::ControllerEmptied { controller } => {
                voter(controller)?.voter.log.entries().is_empty()
            }

            _ => return None,
        })
    }
}

/// Whether a controller lacks a record below a high watermark, be it one on a disk that is lost since.
pub(super) fn is_stale(evidence: &Evidence<'_>, state: State<'_>, id: BrokerId) -> Option<bool> {
    let own = state.voters().iter().find(|node| node.voter.id == id)?.voter.log.entries();
    let lacks_committed = |state: &highwater_engine::Cluster| {
        state.voters().iter().any(|node| {
            let log = &node.voter.log;
            !own.starts_with(&log.entries()[..log.high_watermark().0 as usize])
        })
    };
    let emptied =
        evidence.events.iter().filter(|event| matches!(event.fact, Fact::ControllerEmptied { .. }));
    let mut before_emptied =
        emptied.filter_map(|event| evidence.run.position_of(event.id)?.checked_sub(1));
    Some(
        lacks_committed(&state)
            || before_emptied.any(|position| lacks_committed(&evidence.run.state_at(position))),
    )
}

pub(super) fn has_stale_majority(evidence: &Evidence<'_>, state: State<'_>) -> bool {
    // No log shows the no-op records that a voter misses while it is stopped or cut off.
    let was_away = |id| {
        evidence.has(|fact| match *fact {
            Fact::ControllerStopped { controller, .. } => controller == id,
            Fact::LinkCut { .. } => true,
            _ => false,
        })
    };
    let stale = state.voters().iter().filter(|node| {
        node.is_up
            && (is_stale(evidence, state, node.voter.id) == Some(true) || was_away(node.voter.id))
    });
    is_majority(stale.count(), state.config().controllers.voters())
}

pub(super) fn is_stale_leader(
    evidence: &Evidence<'_>,
    state: State<'_>,
    id: BrokerId,
) -> Option<bool> {
    let node = state.voters().iter().find(|node| node.voter.id == id)?;
    Some(
        node.is_up
            && matches!(node.voter.role, VoterRole::Leader { .. })
            && is_stale(evidence, state, id)?,
    )
}

pub(super) fn is_lost(evidence: &Evidence<'_>, state: State<'_>) -> bool {
    state.active_controller().and_then(|leader| is_stale_leader(evidence, state, leader.id))
        == Some(true)
}

pub(super) fn loss_holds(
    evidence: &Evidence<'_>,
    state: State<'_>,
    loss: &MetadataLoss,
) -> Option<bool> {
    let log = state.active_controller()?.log.entries();
    let is_empty = matches!(log, [only] if only.record == LEADER_CHANGE);
    let names_disks = state.brokers().iter().all(|broker| {
        let mut logs =
            loss.partitions.iter().filter_map(|partition| state.log(broker.id, *partition));
        logs.any(|log| log.local_start() < log.end())
            == loss.topics.iter().any(|topic| topic.disks.contains(broker.id))
    });
    Some(
        is_stale_leader(evidence, state, loss.leader)?
            && (!is_empty || state.partitions().eq(loss.partitions.iter().copied()))
            && loss.complete.iter().all(|id| is_stale(evidence, state, id) == Some(false))
            && names_disks,
    )
}
