//! A scenario in time: played, stepped forwards and backwards, changed in the past.
//!
//! Positions are between frames: position 0 is the start, position `len()` the end. Acting makes a
//! branch of its own that shares the past; every earlier branch stays as it was and can be
//! selected again. Only the scenario itself and the selected branch are kept whole; any other one is
//! made again from what was done. Nothing here knows how a position is shown.

mod faults;
mod live;
mod mixed;
mod pair;
pub(crate) mod pending;
mod place;
mod play;
mod unclean;

#[doc(hidden)]
pub use faults::Faults;
#[doc(hidden)]
pub use place::Place;

use highwater_engine::mirror::Site;
use std::rc::Rc;

use highwater_engine::command::Command;
use highwater_engine::{Cluster, Event, EventId, Fact, Refusal, Weight};
use highwater_protocol::lag::Millis;

use crate::branches::{self, Branches};
pub use crate::branches::{BranchId, BranchInfo, Origin, UserAction, UserActionKind};
use crate::captions::Caption;
use crate::deviation::Deviation;
use crate::fit::Fit;
use crate::model::Scenario;
use crate::prediction::Prediction;
use crate::recording::{Frame, FrameCause, Recording};
use crate::run::{Executed, Expectation, Played, ScriptEnd};
use crate::script::Text;
use crate::settings::Settings;

/// Which way to step.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Direction {
    /// To later positions.
    Forward,
    /// To earlier positions.
    Backward,
}

/// A played scenario and everything that was tried on it.
#[derive(Clone)]
pub struct Timeline {
    scenario: Rc<Scenario>,
    settings: Settings,
    pub(crate) played: Played,
    /// When the script ended.
    script_duration: Millis,
    /// The scenario itself.
    original: Recording,
    /// The selected branch, if it is another one.
    other: Option<Recording>,
    branches: Branches,
    selected: BranchId,
    /// What was done since the scenario itself to make the selected branch, in order.
    actions: Vec<UserAction>,
    /// Branches that were undone, the latest last.
    undone: Vec<BranchId>,
    /// See [`Timeline::show`].
    shown: Option<Site>,
}

impl Timeline {
    /// The scenario.
    #[must_use]
    pub fn model(&self) -> &Rc<Scenario> {
        &self.scenario
    }

    /// The settings it was played under.
    #[must_use]
    pub fn settings(&self) -> &Settings {
        &self.settings
    }

    /// How the script ended.
    #[must_use]
    pub fn script_end(&self) -> &ScriptEnd {
        &self.played.end
    }

    /// What came of the script's expectations, in order.
    #[must_use]
    pub fn expectations(&self) -> &[Expectation] {
        &self.played.expectations
    }

    /// Whether the text was written for these settings.
    #[must_use]
    pub fn fit(&self) -> Fit {
        self.played.fit
    }

    /// The lines that went differently on the selected branch, in order.
    pub fn deviations(&self) -> impl Iterator<Item = &Deviation> {
        let until = self.told_until();
        self.played.deviations.iter().filter(move |deviation| deviation.position <= until)
    }

    /// What the script did, in order.
    #[must_use]
    pub fn executed(&self) -> &[Executed] {
        &self.played.executed
    }

    /// The steps of the story on the selected branch, with the author's text where it holds.
    pub fn captions(&self) -> impl DoubleEndedIterator<Item = &Caption> {
        let until = self.told_until();
        self.played.captions.iter().filter(move |caption| caption.position <= until)
    }

    pub(crate) fn recording(&self) -> &Recording {
        self.other.as_ref().unwrap_or(&self.original)
    }

    /// How many frames the selected branch has; the last position.
    #[must_use]
    #[expect(clippy::len_without_is_empty, reason = "position 0 always exists")]
    pub fn len(&self) -> usize {
        self.recording().len()
    }

    /// The frame that leads from position `index` to position `index + 1`.
    #[must_use]
    pub fn frame(&self, index: usize) -> Option<&Frame> {
        self.recording().frames(self.shown()).frame(index)
    }

    /// Whether the frame at an index divides a load before a command.
    pub(crate) fn prepares(&self, index: usize) -> bool {
        self.frame(index).is_some_and(|frame| matches!(frame.cause, FrameCause::Prepare(_)))
    }

    /// The index of the frame that carries out a command which was given at a position.
    #[doc(hidden)]
    #[must_use]
    pub fn command_frame(&self, position: usize) -> usize {
        (position..).find(|index| !self.prepares(*index)).unwrap_or(position)
    }

    /// Every frame of the selected branch.
    pub fn frames(&self) -> impl DoubleEndedIterator<Item = &Frame> {
        self.recording().frames(self.shown()).frames()
    }

    /// Every event of the selected branch.
    pub fn events(&self) -> impl DoubleEndedIterator<Item = &Event> {
        self.recording().frames(self.shown()).events()
    }

    /// The events that happened on the way to this position from the one before.
    #[must_use]
    pub fn events_at(&self, position: usize) -> &[Event] {
        position
            .checked_sub(1)
            .map_or(&[], |index| self.recording().frames(self.shown()).events_of(index))
    }

    /// The events with a lower number. This is much faster than looking up each of them.
    #[doc(hidden)]
    pub fn events_before(&self, end: EventId) -> impl DoubleEndedIterator<Item = &Event> {
        self.recording().frames(self.shown()).events_before(end)
    }

    /// An event of the selected branch.
    #[must_use]
    pub fn event(&self, id: EventId) -> Option<&Event> {
        self.recording().frames(self.shown()).event(id)
    }

    /// The first position at which an event has happened.
    #[must_use]
    pub fn position_of(&self, id: EventId) -> Option<usize> {
        self.recording().frames(self.shown()).position_of(id)
    }

    /// The time at a position.
    #[must_use]
    pub fn time_at(&self, position: usize) -> Millis {
        let index = position.min(self.len()).checked_sub(1);
        index.and_then(|index| self.frame(index)).map_or(0, |frame| frame.at)
    }

    /// The last position that is not later than this time.
    #[must_use]
    pub fn position_at(&self, at: Millis) -> usize {
        self.recording().frames(self.shown()).position_at(at)
    }

    /// The cluster at a position.
    #[must_use]
    pub fn state_at(&self, position: usize) -> Rc<Cluster> {
        Rc::clone(self.clusters_at(position).get(self.shown()))
    }

    /// The cluster at the end of the selected branch.
    #[must_use]
    pub fn last(&self) -> &Cluster {
        self.last_clusters().get(self.shown())
    }

    /// Up to which position the selected branch is the scenario as it was played.
    #[must_use]
    fn told_until(&self) -> usize {
        branches::first_command(&self.actions)
            .map_or(usize::MAX, |first| self.actions[first].position)
    }

    /// The texts of the script that hold on the selected branch, each with the position it is shown from.
    pub fn narrations(&self) -> impl DoubleEndedIterator<Item = (usize, &Text)> {
        self.captions().filter_map(|caption| Some((caption.position, caption.text.as_deref()?)))
    }

    /// What the script asks the reader on the selected branch, in order: only where the answer belongs to
    /// the branch, too.
    pub fn predictions(&self) -> impl Iterator<Item = &Prediction> {
        let until = self.told_until();
        self.played.asked.all.iter().filter(move |asked| asked.revealed_at <= until)
    }

    /// What is told at a position. Where a reader has taken over, the script has nothing to say.
    #[must_use]
    pub fn narration_at(&self, position: usize) -> Option<&Text> {
        if self.told_until() < position {
            return None;
        }
        self.captions().rfind(|caption| caption.position <= position)?.text.as_deref()
    }

    /// The nearest position at which something on the stage changed or something new is told.
    #[must_use]
    pub fn step_meaningful(&self, position: usize, direction: Direction) -> usize {
        let told: Vec<usize> = self.captions().map(|caption| caption.position).collect();
        self.nearest(position, direction, |to| {
            let frame = to.checked_sub(1).and_then(|index| self.frame(index));
            frame.is_some_and(|frame| Weight::Meaningful <= frame.weight)
                || told.binary_search(&to).is_ok()
        })
    }

    /// The nearest position at which a leader has just answered a fetch.
    #[must_use]
    pub fn step_round(&self, position: usize, direction: Direction) -> usize {
        self.nearest(position, direction, |to| {
            let events = self.events_at(to);
            events.iter().any(|event| matches!(event.fact, Fact::FetchAnswered { .. }))
        })
    }

    /// The nearest position in a direction that is a stop, or the end that lies there.
    fn nearest(
        &self,
        position: usize,
        direction: Direction,
        is_stop: impl Fn(usize) -> bool,
    ) -> usize {
        let position = position.min(self.len());
        match direction {
            Direction::Forward => {
                (position + 1..=self.len()).find(|to| is_stop(*to)).unwrap_or(self.len())
            }
            Direction::Backward => (0..position).rev().find(|to| is_stop(*to)).unwrap_or(0),
        }
    }

    /// Does something at a position, on a new branch that becomes the selected one, and lets the
    /// cluster run until it is quiet. Returns the position right after the command.
    ///
    /// # Errors
    /// The cluster's [`Refusal`], or [`Refusal::Full`] where the run has cost all that it may; then
    /// there is no new branch.
    pub fn act(&mut self, position: usize, command: Command) -> Result<usize, Refusal> {
        self.act_until(Place::Position(position), command, None)
    }

    /// Acts at a place. The run is not recorded beyond `next`, where another action follows.
    fn act_until(
        &mut self,
        place: Place,
        command: Command,
        next: Option<Place>,
    ) -> Result<usize, Refusal> {
        let fork = self.reach(place);
        let mut recording = self.recording().fork(fork);
        recording.wait_for(place);
        let (position, at) = (recording.len(), recording.head().now());
        recording.command(command.clone())?;
        let after = recording.len();
        let command = Rc::new(command);
        let kind = UserActionKind::Command(Rc::clone(&command));
        let action = UserAction { position, at: recording.place_of(position), kind };
        let end = recording.settle(next).then_some(recording.len());
        let origin = Origin { parent: self.selected, position: fork, at, command };
        self.selected = self.branches.begin(origin, action, end);
        self.actions = self.branches.actions(self.selected);
        self.other = Some(recording);
        self.undone.clear();
        Ok(after)
    }

    /// Whether a command could be carried out at a position.
    ///
    /// # Errors
    /// The [`Refusal`] that [`Timeline::act`] would give.
    pub fn check(&self, position: usize, command: &Command) -> Result<(), Refusal> {
        self.clusters_at(position).check(command)
    }

    /// Lets the selected branch go on for so many simulated ms. Returns its new last position.
    ///
    /// # Errors
    /// [`Refusal::Full`] where the run has cost all that it may.
    pub fn advance(&mut self, ms: Millis) -> Result<usize, Refusal> {
        let recording = self.other.as_mut().unwrap_or(&mut self.original);
        if recording.is_full() {
            return Err(Refusal::Full);
        }
        let position = recording.len();
        let action = UserAction {
            position,
            at: recording.place_of(position),
            kind: UserActionKind::Advance(ms),
        };
        recording.go_on(ms);
        self.branches.extend(self.selected, action, recording.len());
        self.actions = self.branches.actions(self.selected);
        Ok(self.len())
    }

    /// What was done to the scenario to make the selected branch, in order.
    #[must_use]
    pub fn user_actions(&self) -> &[UserAction] {
        &self.actions
    }

    /// A number that stands for the selected branch: all that happened in it, and in how many frames. Where it is the
    /// same, so is the run.
    #[must_use]
    pub fn fingerprint(&self) -> u64 {
        self.last_clusters().events_digest().wrapping_add(self.len() as u64)
    }

    /// Repeats what was done to another run of the same scenario, and returns the number of actions that were done.
    /// It stops at an action that is refused or is earlier than the one before it.
    #[doc(hidden)]
    pub fn repeat(&mut self, actions: &[(Place, UserActionKind)]) -> usize {
        for (done, (place, kind)) in actions.iter().enumerate() {
            let next = actions.get(done + 1);
            let result = match kind {
                UserActionKind::Advance(ms) => self.repeat_wait(*place, *ms),
                UserActionKind::Command(command) => {
                    let next = next.and_then(|(place, kind)| kind.interrupts(*place));
                    self.act_until(*place, Command::clone(command), next)
                }
            };
            if result.is_err() || next.is_some_and(|(next, _)| next.undoes(*place)) {
                return done + usize::from(result.is_ok());
            }
        }
        actions.len()
    }

    /// Waits until `ms` after a place, or after the end of the run if the place has no time.
    fn repeat_wait(&mut self, place: Place, ms: Millis) -> Result<usize, Refusal> {
        // Links that count steps have recorded no more of a run without sizes than their actions needed.
        if place.time().is_some() || self.source().has_sizes() {
            self.reach(place);
        }
        let now = self.recording().head().now();
        match place.time().unwrap_or(now).saturating_add(ms).checked_sub(now) {
            Some(rest) => self.advance(rest),
            None => Ok(self.len()),
        }
    }

    /// The branches that are worth a choice: the scenario, the selected one, and each that was not
    /// simply continued at its end.
    #[must_use]
    pub fn branches(&self) -> Vec<BranchInfo> {
        self.branches.worth_a_choice(self.selected)
    }

    /// Makes a branch the selected one.
    fn take(&mut self, id: BranchId) {
        self.selected = id;
        self.actions = self.branches.actions(id);
        self.other = branches::made_again(&self.original, &self.actions);
    }

    /// The selected branch.
    #[must_use]
    pub fn selected(&self) -> BranchId {
        self.selected
    }

    /// Selects a branch, if there is one of this number.
    pub fn select(&mut self, branch: BranchId) {
        if self.branches.contains(branch) {
            self.take(branch);
            self.undone.clear();
        }
    }

    /// Goes back to where the selected branch was made from. Returns the position there, or
    /// `None` on the scenario itself.
    pub fn undo(&mut self) -> Option<usize> {
        let origin = self.branches.origin(self.selected)?;
        let (parent, position) = (origin.parent, origin.position);
        self.undone.push(self.selected);
        self.take(parent);
        Some(position)
    }

    /// Takes the last undo back. Returns the position right after the command.
    pub fn redo(&mut self) -> Option<usize> {
        let branch = self.undone.pop()?;
        self.take(branch);
        self.branches.origin(branch).map(|origin| self.command_frame(origin.position) + 1)
    }
}
