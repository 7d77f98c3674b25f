//! The search of one model in slices, and what it says of that model.

use std::num::NonZeroUsize;

use crate::kafka::{AnyOrder, Assumption, Kafka, Step};
use crate::reference::{Reference, ReferenceAction};
use crate::search::{Budget, FaultLimits, Model, ParallelModel, Schedule, Status, Walk};
use crate::session::answer::{Report, SearchAnswer, Stage, StepLine, Violation};

/// So many states are expanded between two looks at how many successors there were.
const EXPANSIONS: usize = 64;

/// The same for a parallel search, which needs enough work to share.
const PARALLEL_EXPANSIONS: usize = 1 << 15;

/// A model that can be spoken of.
pub trait SearchSubject: Model + Sized {
    /// What is taken for granted of it.
    fn assumptions(&self) -> &'static [Assumption];

    /// A schedule as lines, with the scenario that plays it where there is one.
    fn violation(&self, trace: &Schedule<Self>, budget: &Budget) -> Option<Violation>;
}

impl SearchSubject for Kafka {
    fn assumptions(&self) -> &'static [Assumption] {
        Kafka::assumptions(self)
    }

    fn violation(&self, trace: &Schedule<Kafka>, budget: &Budget) -> Option<Violation> {
        self.as_violation(&trace.actions(), (trace.faults, trace.operations), budget)
    }
}

impl SearchSubject for AnyOrder {
    fn assumptions(&self) -> &'static [Assumption] {
        self.kafka().assumptions()
    }

    /// `None` also for what does not happen in the order of Kafka.
    fn violation(&self, trace: &Schedule<AnyOrder>, budget: &Budget) -> Option<Violation> {
        self.kafka().as_violation(
            &self.as_in_kafka(trace)?,
            (trace.faults, trace.operations),
            budget,
        )
    }
}

impl Kafka {
    fn as_violation(
        &self,
        steps: &[Step],
        (faults, operations): (u32, u32),
        budget: &Budget,
    ) -> Option<Violation> {
        let slug = format!("found-{}", self.question().name());
        let scenario =
            if self.settings().can_be_played() { Some(self.scenario(&slug, steps)?) } else { None };
        let line = |step: &Step| {
            let costs =
                |limits: &FaultLimits| matches!(step, Step::Fault(f) if !limits.is_free(f.kind()));
            let is_operation = self.is_operation(*step) && costs(&budget.operations);
            let is_fault = !self.is_operation(*step) && costs(&budget.faults);
            StepLine { text: step.to_string(), is_fault, is_operation }
        };
        let steps = steps.iter().map(line).collect();
        Some(Violation { faults, operations, steps, scenario })
    }
}

impl SearchSubject for Reference {
    fn assumptions(&self) -> &'static [Assumption] {
        &[]
    }

    fn violation(&self, trace: &Schedule<Reference>, _: &Budget) -> Option<Violation> {
        let line = |action: &ReferenceAction| StepLine {
            text: action.to_string(),
            is_fault: false,
            is_operation: false,
        };
        let steps = trace.actions().iter().map(line).collect();
        Some(Violation { faults: 0, operations: 0, steps, scenario: None })
    }
}

/// A search of one model under way.
pub struct SearchRun<M: SearchSubject> {
    search: Walk<M>,
    stage: Stage,
}

impl<M: SearchSubject> SearchRun<M> {
    /// A search that has looked at nothing yet.
    #[must_use]
    pub fn new(model: M, budget: Budget) -> SearchRun<M> {
        SearchRun { search: Walk::new(model, budget), stage: Stage::Working }
    }

    /// Goes on until about so many successors more were computed, or to the end, and says how far it
    /// is. How many follow from a state differs widely, so it is they that make slices even.
    pub fn run(&mut self, successors: u64) -> Report {
        self.run_with(successors, |search| search.run(EXPANSIONS))
    }

    /// [`SearchRun::run`] on up to `threads` threads. Slices are larger, and the final result is the same.
    pub fn run_parallel(&mut self, successors: u64, threads: NonZeroUsize) -> Report
    where
        M: ParallelModel,
    {
        if threads.get() == 1 {
            return self.run(successors);
        }
        self.run_with(successors, |search| search.run_parallel(PARALLEL_EXPANSIONS, threads))
    }

    fn run_with(&mut self, successors: u64, run: impl Fn(&mut Walk<M>) -> Status) -> Report {
        let until = self.report().progress.generated.saturating_add(successors);
        loop {
            let report = self.report();
            if report.stage != Stage::Working || until <= report.progress.generated {
                return report;
            }
            self.stage = match run(&mut self.search) {
                Status::Working => Stage::Working,
                Status::Violated(_) => Stage::Violated,
                Status::Exhausted => Stage::Exhausted,
                Status::LimitHit(limit) => Stage::LimitHit(limit),
            };
        }
    }

    /// How far it is.
    #[must_use]
    pub fn report(&self) -> Report {
        Report { stage: self.stage, progress: self.search.progress() }
    }

    /// The schedule that was found, if one was.
    #[must_use]
    pub fn trace(&self) -> Option<Schedule<M>> {
        self.search.violation(0)
    }

    /// What came of it; `None` while there is more to do.
    #[must_use]
    pub fn answer(&self) -> Option<SearchAnswer> {
        Some(match self.stage {
            Stage::Working => return None,
            Stage::LimitHit(limit) => SearchAnswer::LimitHit { limit },
            Stage::Exhausted => {
                SearchAnswer::Exhausted { assumptions: self.search.model().assumptions() }
            }
            Stage::Violated => SearchAnswer::Violated(
                self.search.model().violation(&self.trace()?, self.search.budget())?,
            ),
        })
    }
}
