//! The runs of the settings that the user has just left or is about to reach, so that a slider that moves there replays nothing.

use std::collections::VecDeque;
use std::rc::Rc;

use highwater_scenario::Settings;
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

#[derive(Default)]
pub(super) struct Visits {
    /// The latest visits come last. All have the same scenario.
    kept: VecDeque<Visit>,
    /// The settings that were prepared beside the present run. Their runs may not start, or may have been dropped.
    attempts: Vec<Settings>,
}

impl Visits {
    /// Removes and returns the visit with the runs of these choices.
    pub(super) fn take(&mut self, choices: &Choices) -> Option<Visit> {
        let index =
            self.kept.iter().position(|visit| visit.choices.has_same_scripted_runs(choices))?;
        self.kept.remove(index)
    }

    /// Keeps a visit unless the user has acted in it, and drops the oldest ones beyond the limits.
    pub(super) fn keep(&mut self, visit: Visit) {
        if visit.derived.is_script_only && visit.runs.now().branches().len() == 1 {
            self.take(&visit.choices);
            self.kept.push_back(visit);
        }
        while self.kept.len() > VISITS_MAX || self.work() > TOTAL_WORK_MAX {
            self.kept.pop_front();
        }
    }

    /// Whether the runs of these choices are neither kept nor known to be in vain.
    pub(super) fn lacks(&self, choices: &Choices) -> bool {
        !self.attempts.contains(&choices.settings)
            && self.kept.iter().all(|visit| !visit.choices.has_same_scripted_runs(choices))
    }

    pub(super) fn note_attempt(&mut self, settings: Settings) {
        self.attempts.push(settings);
    }

    /// Whether two runs of this work could be kept, as both neighbours of a slider need.
    pub(super) fn can_keep_two(work: u32) -> bool {
        work <= TOTAL_WORK_MAX / 2
    }

    pub(super) fn retain_comparable_with(&mut self, choices: &Choices) {
        self.attempts.clear();
        self.kept.retain(|visit| {
            Rc::ptr_eq(&visit.choices.scenario, &choices.scenario)
                && visit.choices.before == choices.before
        });
    }

    fn work(&self) -> u32 {
        self.kept.iter().map(|visit| visit.runs.now().work()).sum()
    }
}
