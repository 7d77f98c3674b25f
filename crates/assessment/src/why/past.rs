//! Looking back: a run as far as it had happened at the moment that is asked about.
//!
//! Only searches; what explains an event is said where the fact is, in `highwater_engine::fact`.

use std::rc::Rc;

use highwater_engine::command::Command;
use highwater_engine::fact::{self, History, Snapshot};
use highwater_engine::{Cluster, Event, EventId, Fact, PartitionId};
use highwater_protocol::BrokerId;
use highwater_scenario::{FrameCause, Timeline, UserActionKind};

use crate::moment::Moment;

/// What has happened up to the moment that is asked about.
#[derive(Clone, Copy)]
pub(crate) struct Past<'a> {
    pub(crate) timeline: &'a Timeline,
    /// The number of the first event that has not happened yet.
    pub(crate) until: EventId,
}

impl<'a> Past<'a> {
    pub(crate) fn of(moment: Moment<'a>) -> Past<'a> {
        let next = moment.past().next().map_or(0, |(_, event)| event.id.0 + 1);
        Past { timeline: moment.timeline, until: EventId(next) }
    }

    /// An event that has happened.
    pub(crate) fn event(&self, id: EventId) -> Option<&'a Event> {
        self.timeline.event(id).filter(|event| event.id < self.until)
    }

    /// The last event before `before` that `is_meant`.
    pub(crate) fn last(
        &self,
        before: EventId,
        is_meant: impl Fn(&Fact) -> bool,
    ) -> Option<EventId> {
        History::last(self, before, &is_meant)
    }

    /// The position that an event led to.
    pub(crate) fn position_of(&self, id: EventId) -> usize {
        self.timeline.position_of(id).unwrap_or_default()
    }

    /// The cluster after an event.
    pub(crate) fn after(&self, id: EventId) -> Rc<Cluster> {
        self.timeline.state_at(self.position_of(id))
    }

    /// The cluster before the step that an event happened in.
    pub(crate) fn before(&self, id: EventId) -> Rc<Cluster> {
        self.timeline.state_at(self.position_of(id).saturating_sub(1))
    }

    /// The command that an event happened in, with the position it was given at.
    pub(crate) fn command_of(&self, id: EventId) -> Option<(usize, &'a Command)> {
        let index = self.position_of(id).checked_sub(1)?;
        Some((index, self.command_at(index)?))
    }

    /// The command that was given at a position.
    pub(crate) fn command_at(&self, index: usize) -> Option<&'a Command> {
        match &self.timeline.frame(index)?.cause {
            FrameCause::Command(command) => Some(command),
            _ => None,
        }
    }

    /// Whether a reader gave the command at a position, not the script.
    pub(crate) fn is_by_reader(&self, index: usize) -> bool {
        self.timeline.user_actions().iter().any(|action| {
            self.timeline.command_frame(action.position) == index
                && matches!(action.kind, UserActionKind::Command(_))
        })
    }

    /// What keeps a replica from copying, if something does.
    pub(crate) fn hindrance(&self, id: PartitionId, replica: BrokerId) -> Option<EventId> {
        fact::hindrance(self, self.until, id, replica)
    }
}

impl History for Past<'_> {
    fn event(&self, id: EventId) -> Option<&Event> {
        Past::event(self, id)
    }

    fn latest(&self) -> &dyn Snapshot {
        self.timeline.last()
    }

    fn state_before(&self, id: EventId) -> Rc<dyn Snapshot> {
        self.before(id)
    }

    fn state_after(&self, id: EventId) -> Rc<dyn Snapshot> {
        self.after(id)
    }

    fn command_of(&self, id: EventId) -> Option<(usize, &Command)> {
        Past::command_of(self, id)
    }

    fn last(&self, before: EventId, is_meant: &dyn Fn(&Fact) -> bool) -> Option<EventId> {
        self.timeline
            .events_before(before.min(self.until))
            .rfind(|it| is_meant(&it.fact))
            .map(|it| it.id)
    }

    fn last_command(&self, before: EventId, is_meant: &dyn Fn(&Command) -> bool) -> Option<usize> {
        let mut indices = (0..self.position_of(before)).rev();
        indices.find(|index| self.command_at(*index).is_some_and(is_meant))
    }
}
