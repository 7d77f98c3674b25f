//! Undo and redo of everything that changes the run: an action, a setting, or another scenario.

use std::rc::Rc;

use highwater_engine::mirror::Site;
use highwater_playground::comparison::FailureScenario;
use highwater_playground::playback::Playback;
use highwater_scenario::model::Scenario;
use highwater_scenario::timeline::Deed;
use highwater_scenario::{BranchId, Settings, Timeline};

use super::{Source, Store};

/// What is needed to show a moment of a run again. The run itself is replayed.
pub(super) struct Snapshot {
    source: Source,
    text: Rc<str>,
    scenario: Rc<Scenario>,
    settings: Settings,
    before: Option<Settings>,
    searched_from: Option<Settings>,
    failures: Rc<[FailureScenario]>,
    deeds: Vec<Deed>,
    branch: BranchId,
    position: usize,
    clock: Playback,
    is_finding: bool,
    shown: Site,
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
        !self.undo_stack.past.is_empty() || self.timeline.selected() != BranchId(0)
    }

    /// Whether there is a change to redo.
    #[must_use]
    pub fn can_redo(&self) -> bool {
        !self.undo_stack.future.is_empty()
    }

    pub(super) fn snapshot(&self) -> Snapshot {
        Snapshot {
            source: self.source.clone(),
            text: Rc::clone(&self.text),
            scenario: Rc::clone(&self.scenario),
            settings: self.overrides,
            before: self.before_settings(),
            searched_from: self.searched_from,
            failures: Rc::clone(&self.failures),
            deeds: self.timeline.deeds().to_vec(),
            branch: self.timeline.selected(),
            position: self.position,
            clock: self.clock,
            is_finding: self.stops_at_captions,
            shown: self.timeline.shown(),
        }
    }

    pub(super) fn undo(&mut self) {
        let now = self.snapshot();
        if let Some(before) = self.undo_stack.past.pop() {
            self.restore(before);
        } else if let Some(position) = self.timeline.undo() {
            self.notice = None;
            self.new_run();
            self.go_to(position);
        } else {
            return;
        }
        self.undo_stack.future.push(now);
    }

    pub(super) fn redo(&mut self) {
        if let Some(after) = self.undo_stack.future.pop() {
            self.undo_stack.past.push(self.snapshot());
            self.restore(after);
        }
    }

    fn restore(&mut self, snapshot: Snapshot) {
        // Within one timeline, selecting the branch keeps the other branches.
        let is_same =
            Rc::ptr_eq(&snapshot.scenario, &self.scenario) && snapshot.settings == self.overrides;
        if is_same {
            self.timeline.select(snapshot.branch);
        }
        if !is_same || self.timeline.deeds() != snapshot.deeds {
            let Ok(timeline) = Timeline::run(Rc::clone(&snapshot.scenario), snapshot.settings)
            else {
                return;
            };
            self.timeline = timeline;
            self.timeline.repeat(&snapshot.deeds);
            self.guesses.forget();
        }
        self.forget_search();
        (self.source, self.text, self.scenario) =
            (snapshot.source, snapshot.text, snapshot.scenario);
        (self.overrides, self.searched_from) = (snapshot.settings, snapshot.searched_from);
        (self.failures, self.selected) = (snapshot.failures, Some(snapshot.shown));
        (self.notice, self.last_set) = (None, None);
        (self.plays_finding, self.stops_at_captions) = (false, snapshot.is_finding);
        self.compare_with(snapshot.before, true);
        self.new_run();
        self.timeline.extend_to(snapshot.position);
        self.go_to(snapshot.position);
        self.clock = snapshot.clock;
    }
}
