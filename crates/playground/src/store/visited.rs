//! The runs of the settings that the user has just left, so that a slider that returns to them replays nothing.

use std::collections::VecDeque;
use std::rc::Rc;

use highwater_scenario::budget::WORK_MAX;

use super::{Choices, Derived};
use crate::runs::Runs;

/// With the present one, these cover a slider of nine positions.
const VISITS_MAX: usize = 8;
/// The most work of the kept present runs together, since a run's memory grows with its work. The run before is not
/// counted: it is the same for all visits.
const TOTAL_WORK_MAX: u32 = WORK_MAX / 2;

/// Choices, and everything that was computed from them.
pub(super) struct Visit {
    pub choices: Choices,
    pub runs: Runs,
    pub derived: Derived,
}

/// The latest visits come last. All have the same scenario and the same run before.
#[derive(Default)]
pub(super) struct Visits(VecDeque<Visit>);

impl Visits {
    /// Removes and returns the visit with the runs of these choices.
    pub(super) fn take(&mut self, choices: &Choices) -> Option<Visit> {
        let index =
            self.0.iter().position(|visit| visit.choices.has_same_scripted_runs(choices))?;
        self.0.remove(index)
    }

    /// Keeps a visit unless the user has acted in it, and drops the oldest ones beyond the limits.
    pub(super) fn keep(&mut self, visit: Visit) {
        if visit.derived.is_script_only && visit.runs.now().branches().len() == 1 {
            self.take(&visit.choices);
            self.0.push_back(visit);
        }
        while self.0.len() > VISITS_MAX || self.work() > TOTAL_WORK_MAX {
            self.0.pop_front();
        }
    }

    pub(super) fn retain_comparable_with(&mut self, choices: &Choices) {
        self.0.retain(|visit| {
            Rc::ptr_eq(&visit.choices.scenario, &choices.scenario)
                && visit.choices.before == choices.before
        });
    }

    fn work(&self) -> u32 {
        self.0.iter().map(|visit| visit.runs.now().work()).sum()
    }
}
