//! What became of a run where a reader took over: branches, and what was done to make each.
//!
//! A branch is kept as its deeds, which are few, and not as its states.

use std::rc::Rc;

use highwater_engine::command::Command;
use highwater_protocol::lag::Millis;

use crate::recording::Recording;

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

/// Something a reader did to a run, with the position at which it was done.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Deed {
    /// The position.
    pub position: usize,
    /// What was done there.
    pub act: DeedAct,
}

/// What a reader can do to a run.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum DeedAct {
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
    /// Which of all deeds was the last in it; see [`Branches::deeds`].
    last: usize,
}

/// Every branch, by number, and what was done in them.
#[derive(Clone)]
pub(crate) struct Branches {
    all: Vec<Branch>,
    /// Each deed with the one before it, as branches share their past. They are counted from 1, and 0 is
    /// none.
    deeds: Vec<(Deed, usize)>,
}

impl Branches {
    /// The scenario itself, which ends at this position.
    pub(crate) fn new(end: usize) -> Branches {
        let all = vec![Branch { origin: None, end: Some(end), last: 0 }];
        Branches { all, deeds: Vec::new() }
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
    pub(crate) fn begin(&mut self, origin: Origin, end: Option<usize>) -> BranchId {
        let (position, act) = (origin.position, DeedAct::Command(Rc::clone(&origin.command)));
        // What the parent went through only later is not part of this branch.
        let mut before = self.all[origin.parent.0].last;
        while 0 < before && position <= self.deeds[before - 1].0.position {
            before = self.deeds[before - 1].1;
        }
        self.deeds.push((Deed { position, act }, before));
        self.all.push(Branch { origin: Some(origin), end, last: self.deeds.len() });
        BranchId(self.all.len() - 1)
    }

    /// Notes that a branch was made longer, and where it ends now.
    pub(crate) fn extend(&mut self, id: BranchId, deed: Deed, end: usize) {
        let branch = &mut self.all[id.0];
        self.deeds.push((deed, branch.last));
        (branch.end, branch.last) = (Some(end), self.deeds.len());
    }

    /// What was done since the scenario itself to make a branch, in order.
    pub(crate) fn deeds(&self, id: BranchId) -> Vec<Deed> {
        let mut deeds = Vec::new();
        let mut last = self.all[id.0].last;
        while 0 < last {
            let (deed, before) = &self.deeds[last - 1];
            deeds.push(deed.clone());
            last = *before;
        }
        deeds.reverse();
        deeds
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

/// Which of some deeds was the first that made a branch.
pub(crate) fn first_command(deeds: &[Deed]) -> Option<usize> {
    deeds.iter().position(|deed| matches!(deed.act, DeedAct::Command(_)))
}

/// The recording of a branch that these deeds make; none for the scenario itself.
pub(crate) fn made_again(original: &Recording, deeds: &[Deed]) -> Option<Recording> {
    // Up to the first command everything is in the scenario's own recording.
    let deeds = &deeds[first_command(deeds)?..];
    let mut recording = original.fork(deeds[0].position);
    for (index, deed) in deeds.iter().enumerate() {
        recording.extend_to(deed.position);
        if deed.position < recording.len() {
            recording = recording.fork(deed.position);
        }
        match &deed.act {
            DeedAct::Advance(ms) => recording.go_on(*ms),
            DeedAct::Command(command) => {
                // It was accepted in this very state.
                let _ = recording.command(Command::clone(command));
                recording.settle(wanted_until(deeds, index));
            }
        }
    }
    Some(recording)
}

/// Up to which position a run is wanted after one of some deeds: the next one may have been done before
/// all was quiet again.
pub(crate) fn wanted_until(deeds: &[Deed], index: usize) -> usize {
    match deeds.get(index + 1) {
        Some(Deed { position, act: DeedAct::Command(_) }) => *position,
        _ => usize::MAX,
    }
}
