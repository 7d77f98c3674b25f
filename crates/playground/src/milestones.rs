//! The moments of a run that stand out from its steady traffic.

use highwater_engine::event::IsrChangedBy;
use highwater_engine::{Category, Event, EventId, Fact};
use highwater_messages::playground::Text;
use highwater_protocol::lag::Millis;
use highwater_scenario::Timeline;
use highwater_scenario::outcome::is_data;
use highwater_storyboard::faults::is_lost_disk;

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
        |id| run.event(id).is_some_and(|event| event.fact.category() == Category::Violation);
    for to in after + 1..=run.len() {
        for event in run.events_at(to) {
            let Some(wait) = wait_for(event, run) else { continue };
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

/// What a countdown to an event is called. `None` for the events of steady traffic, which are no milestones.
pub(crate) fn wait_for(event: &Event, run: &Timeline) -> Option<Text> {
    let end = run.last();
    let is_named_write = || {
        let batch = event.fact.batch().map(|id| end.ledger().batch(id));
        batch.is_some_and(|batch| !batch.is_traffic() && is_data(end, batch))
    };
    match event.fact.category() {
        Category::Cleanup if is_lost_disk(event, run) => Some(Text::NextEvent),
        Category::SessionTimeout => Some(Text::SessionTimeout),
        Category::Membership if is_shrink_for_lag(&event.fact) => Some(Text::LagCheck),
        Category::Fault
        | Category::Operation
        | Category::Membership
        | Category::Election
        | Category::Truncation
        | Category::Violation => Some(Text::NextEvent),
        // What a script configures before time starts is part of its set-up.
        Category::Configuration => (event.at > 0).then_some(Text::NextEvent),
        Category::Append | Category::Response => is_named_write().then_some(Text::NextEvent),
        Category::Protocol
        | Category::Replication
        | Category::HighWatermark
        | Category::Divergence
        | Category::Read
        | Category::Poll
        | Category::Processing
        | Category::Cleanup
        | Category::Flush => None,
    }
}

pub(crate) fn is_shrink_for_lag(fact: &Fact) -> bool {
    matches!(fact, Fact::IsrChanged { from, to, by: IsrChangedBy::Leader, .. } if to.len() < from.len())
}
