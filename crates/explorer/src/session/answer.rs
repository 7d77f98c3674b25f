//! What a search says.

use crate::kafka::Assumption;
use crate::search::{Limit, Progress};

/// How a search stands.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Stage {
    /// There is more to do.
    Working,
    /// It found how it can happen.
    Violated,
    /// It saw everything within the budget of faults, and it never happens there.
    Exhausted,
    /// A bound was hit before that: nothing is certain beyond what was seen.
    LimitHit(Limit),
}

/// How far a search is.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Report {
    /// How it stands.
    pub stage: Stage,
    /// Its figures.
    pub progress: Progress,
}

/// One step of a schedule.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct StepLine {
    /// The word for what happens, and a number where one belongs to it: `lag 1`.
    pub text: String,
    /// Whether it counts as a fault.
    pub is_fault: bool,
    /// Whether it counts as an operator's operation.
    pub is_operation: bool,
}

/// The least that must go wrong.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Violation {
    /// How many of the steps are faults. No schedule has fewer,
    pub faults: u32,
    /// nor as many and fewer operations, nor as many of both and fewer steps.
    pub operations: u32,
    /// What happens, in order.
    pub steps: Vec<StepLine>,
    /// The schedule in the scenario language; `None` where the engine can't play it: of the abstract
    /// model, without a guard, or with fetches that don't bring all.
    pub scenario: Option<String>,
}

/// What came of a search.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum SearchAnswer {
    /// It can happen, and this is how.
    Violated(Violation),
    /// It can't, within the budget of faults.
    Exhausted {
        /// What is taken for granted.
        assumptions: &'static [Assumption],
    },
    /// A bound was hit before everything was seen.
    LimitHit {
        /// Which.
        limit: Limit,
    },
}
