//! Undo and redo of everything that changes the run: an action, a setting, or another scenario.

use highwater_scenario::BranchId;
use highwater_scenario::link::View;

use super::failures::Pinned;
use super::{Choices, Store};
use crate::playback::Playback;

/// What is needed to show a moment of a run again. The run itself is replayed.
pub(super) struct Snapshot {
    choices: Choices,
    /// The pin, if the change has exchanged it with the present setup.
    pinned: Option<Option<Pinned>>,
    position: usize,
    view: View,
    clock: Playback,
}

/// The moments before each change, and those that were undone. The nearest comes last.
#[derive(Default)]
pub(super) struct UndoStack {
    past: Vec<Snapshot>,
    future: Vec<Snapshot>,
}

impl UndoStack {
    pub(super) fn depth(&self) -> usize {
        self.past.len()
    }

    /// Makes one change of those since it had this depth.
    pub(super) fn merge_since(&mut self, depth: usize) {
        self.past.truncate(depth + 1);
    }

    /// Makes this pin part of the moment before the last change.
    pub(super) fn restore_pin_on_undo(&mut self, pinned: Option<Pinned>) {
        if let Some(last) = self.past.last_mut() {
            last.pinned = Some(pinned);
        }
    }

    /// Notes the moment before a change.
    pub(super) fn push(&mut self, before: Snapshot) {
        self.past.push(before);
        self.future.clear();
    }
}

impl Store {
    /// Whether there is a change to undo. The actions that came with a link count too.
    #[must_use]
    pub fn can_undo(&self) -> bool {
        !self.undo_stack.past.is_empty() || self.runs.now.selected() != BranchId(0)
    }

    /// Whether there is a change to redo.
    #[must_use]
    pub fn can_redo(&self) -> bool {
        !self.undo_stack.future.is_empty()
    }

    pub(super) fn snapshot(&self) -> Snapshot {
        Snapshot {
            choices: self.choices.clone(),
            pinned: None,
            position: self.position,
            view: self.view,
            clock: self.clock,
        }
    }

    pub(super) fn undo(&mut self) {
        let mut now = self.snapshot();
        if let Some(before) = self.undo_stack.past.pop() {
            now.pinned = before.pinned.as_ref().map(|_| self.pinned.clone());
            self.restore(before);
        } else if let Some(position) = self.runs.now.undo() {
            self.notice = None;
            self.derive();
            self.go_to(position);
        } else {
            return;
        }
        self.undo_stack.future.push(now);
    }

    pub(super) fn redo(&mut self) {
        if let Some(after) = self.undo_stack.future.pop() {
            let pinned = after.pinned.as_ref().map(|_| self.pinned.clone());
            self.undo_stack.past.push(Snapshot { pinned, ..self.snapshot() });
            self.restore(after);
        }
    }

    fn restore(&mut self, snapshot: Snapshot) {
        self.forget_search();
        (self.notice, self.last_set, self.plays_finding) = (None, None, false);
        if let Some(pinned) = snapshot.pinned {
            self.pinned = pinned;
        }
        self.choose(snapshot.choices);
        self.runs.record(|run| _ = run.extend_to(snapshot.position));
        self.go_to(snapshot.position);
        (self.clock, self.view) = (snapshot.clock, snapshot.view);
    }
}
