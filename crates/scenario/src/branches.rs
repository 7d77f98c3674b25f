//! What became of a run where a reader took over: branches, and what was done to make each.
//!
//! A branch is kept as its actions, which are few, and not as its states.

use std::rc::Rc;

use highwater_engine::command::Command;
use highwater_protocol::lag::Millis;

use crate::recording::Recording;
use crate::timeline::Place;

/// The number of a branch; 0 is the scenario as it was played.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct BranchId(pub usize);

/// A branch, as a list of branches shows it.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct BranchInfo {
    /// Its number.
    pub id: BranchId,
    /// Where it comes from; `None` for the scenario itself.
    pub origin: Option<Origin>,
}

/// How a branch began.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Origin {
    /// The branch it was made from.
    pub parent: BranchId,
    /// The position of the parent at which it leaves it.
    pub position: usize,
    /// The time there.
    pub at: Millis,
    /// What was done.
    pub command: Rc<Command>,
}

/// What a user did to a run, and when.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct UserAction {
    /// The position at which it was done.
    pub position: usize,
    /// That position in simulated time.
    pub at: Place,
    /// What was done there.
    pub kind: UserActionKind,
}

impl UserAction {
    /// The action as [`crate::Timeline::repeat`] takes it.
    #[must_use]
    pub fn to_repeat(&self) -> (Place, UserActionKind) {
        (self.at, self.kind.clone())
    }
}

/// What a reader can do to a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum UserActionKind {
    /// A command, which makes a branch.
    Command(Rc<Command>),
    /// The end was put off by so many ms.
    Advance(Millis),
}

/// A branch, as what made it.
#[derive(Clone)]
struct Branch {
    origin: Option<Origin>,
    /// Its last position; none where it was left before it came to rest.
    end: Option<usize>,
    /// Which of all actions was the last in it; see [`Branches::actions`].
    last: usize,
    /// Its `end` and its `last` before anything made it longer.
    at_rest: (Option<usize>, usize),
}

/// Every branch, by number, and what was done in them.
#[derive(Clone)]
pub(crate) struct Branches {
    all: Vec<Branch>,
    /// Each action with the one before it, as branches share their past. They are counted from 1, and 0 is
    /// none.
    actions: Vec<(UserAction, usize)>,
}

impl Branches {
    /// The scenario itself, which ends at this position.
    pub(crate) fn new(end: usize) -> Branches {
        let all = vec![Branch { origin: None, end: Some(end), last: 0, at_rest: (Some(end), 0) }];
        Branches { all, actions: Vec::new() }
    }

    /// Whether there is a branch of this number.
    pub(crate) fn contains(&self, id: BranchId) -> bool {
        id.0 < self.all.len()
    }

    /// How a branch began.
    pub(crate) fn origin(&self, id: BranchId) -> Option<&Origin> {
        self.all[id.0].origin.as_ref()
    }

    /// Adds a branch that a command begins, and returns its number.
    pub(crate) fn begin(
        &mut self,
        origin: Origin,
        action: UserAction,
        end: Option<usize>,
    ) -> BranchId {
        // What the parent went through only later is not part of this branch.
        let mut before = self.all[origin.parent.0].last;
        while 0 < before && origin.position <= self.actions[before - 1].0.position {
            before = self.actions[before - 1].1;
        }
        self.actions.push((action, before));
        let last = self.actions.len();
        self.all.push(Branch { origin: Some(origin), end, last, at_rest: (end, last) });
        BranchId(self.all.len() - 1)
    }

    /// Notes that a branch was made longer, and where it ends now.
    pub(crate) fn extend(&mut self, id: BranchId, action: UserAction, end: usize) {
        let branch = &mut self.all[id.0];
        self.actions.push((action, branch.last));
        (branch.end, branch.last) = (Some(end), self.actions.len());
    }

    /// The position at which a branch came to rest, unless it was left before that.
    pub(crate) fn rest(&self, id: BranchId) -> Option<usize> {
        self.all[id.0].at_rest.0
    }

    /// Forgets that a branch was made longer.
    pub(crate) fn shorten(&mut self, id: BranchId) {
        let branch = &mut self.all[id.0];
        (branch.end, branch.last) = branch.at_rest;
    }

    /// What was done since the scenario itself to make a branch, in order.
    pub(crate) fn actions(&self, id: BranchId) -> Vec<UserAction> {
        let mut actions = Vec::new();
        let mut last = self.all[id.0].last;
        while 0 < last {
            let (action, before) = &self.actions[last - 1];
            actions.push(action.clone());
            last = *before;
        }
        actions.reverse();
        actions
    }

    /// The scenario, the selected branch, and each that was not simply continued at its end.
    pub(crate) fn worth_a_choice(&self, selected: BranchId) -> Vec<BranchInfo> {
        let mut worthy = vec![true; self.all.len()];
        for origin in self.all.iter().filter_map(|branch| branch.origin.as_ref()) {
            worthy[origin.parent.0] &= self.all[origin.parent.0].end != Some(origin.position);
        }
        worthy[0] = true;
        worthy[selected.0] = true;
        let ids = (0..self.all.len()).map(BranchId).filter(|id| worthy[id.0]);
        ids.map(|id| BranchInfo { id, origin: self.all[id.0].origin.clone() }).collect()
    }
}

/// Which of some actions was the first that made a branch.
pub(crate) fn first_command(actions: &[UserAction]) -> Option<usize> {
    actions.iter().position(|action| matches!(action.kind, UserActionKind::Command(_)))
}

/// The recording of a branch that these actions make; none for the scenario itself.
pub(crate) fn made_again(original: &Recording, actions: &[UserAction]) -> Option<Recording> {
    // Up to the first command everything is in the scenario's own recording.
    let actions = &actions[first_command(actions)?..];
    let mut recording = original.fork(original.position_of(actions[0].at));
    for (index, action) in actions.iter().enumerate() {
        recording.extend_to(action.at);
        let position = recording.position_of(action.at);
        if position < recording.len() {
            recording = recording.fork(position);
        }
        match &action.kind {
            UserActionKind::Advance(ms) => recording.go_on(*ms),
            UserActionKind::Command(command) => {
                recording.wait_for(action.at);
                // It was accepted in this very state.
                let _ = recording.command(Command::clone(command));
                recording.settle(actions.get(index + 1).and_then(|it| it.kind.interrupts(it.at)));
            }
        }
    }
    Some(recording)
}

impl UserActionKind {
    /// Where this action ends the wait for a quiet cluster after the action before it.
    pub(crate) fn interrupts(&self, at: Place) -> Option<Place> {
        matches!(self, UserActionKind::Command(_)).then_some(at)
    }
}
