//! The moments of a run that stand out from its steady traffic.

use highwater_engine::event::IsrChangedBy;
use highwater_engine::{EventId, Fact};
use highwater_phrase::playground::Text;
use highwater_protocol::lag::Millis;
use highwater_scenario::Timeline;

/// Events within this time of the first belong to one milestone.
const MERGE_MS: Millis = 150;

/// A fault, a repair, or the cluster's reaction to one.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
#[non_exhaustive]
pub struct Milestone {
    /// The time of its first event.
    pub at: Millis,
    /// The position before its first event.
    pub from: usize,
    /// The position after its last event.
    pub to: usize,
    /// Its last event.
    pub event: EventId,
    /// What a countdown to it is called.
    pub wait: Text,
}

/// Appends the milestones after a position.
pub fn extend(milestones: &mut Vec<Milestone>, run: &Timeline, after: usize) {
    let is_violation =
        |id| run.event(id).is_some_and(|event| matches!(event.fact, Fact::Broken(_)));
    for to in after + 1..=run.len() {
        for event in run.events_at(to) {
            let Some(wait) = wait_for(&event.fact) else { continue };
            match milestones.last_mut() {
                Some(last) if event.at <= last.at + MERGE_MS => {
                    (last.to, last.event) = (to, event.id);
                    if last.wait == Text::NextEvent && event.at == last.at {
                        last.wait = wait;
                    }
                }
                // A deposed leader loses a record with every write. Playback stops for the first.
                Some(last) if is_violation(event.id) && is_violation(last.event) => {}
                _ => milestones.push(Milestone {
                    at: event.at,
                    from: to - 1,
                    to,
                    event: event.id,
                    wait,
                }),
            }
        }
    }
}

fn wait_for(fact: &Fact) -> Option<Text> {
    match fact {
        Fact::Fenced { .. } => Some(Text::SessionTimeout),
        Fact::IsrChanged { from, to, by: IsrChangedBy::Leader, .. } if to.len() < from.len() => {
            Some(Text::LagCheck)
        }
        Fact::ShutdownStarted { .. }
        | Fact::Stopped { .. }
        | Fact::Started { .. }
        | Fact::LinkCut { .. }
        | Fact::LinkHealed { .. }
        | Fact::Slowed { .. }
        | Fact::Flushed { .. }
        | Fact::IsrChanged { .. }
        | Fact::LeaderElected { .. }
        | Fact::BecameLeader { .. }
        | Fact::WentOffline { .. }
        | Fact::ElectionRefused { .. }
        | Fact::Removed { .. }
        | Fact::Broken(_) => Some(Text::NextEvent),
        _ => None,
    }
}
