//! Which of two runs of a script is better, measure by measure. Every output that compares runs reads it from here.

mod direction;
mod risk;
mod statements;
mod wording;

use highwater_scenario::Timeline;

use crate::assessment::{Assessment, Harm, Measure, OUTAGE_MS};
use direction::Direction;
pub use risk::{Example, Risk};
pub use statements::{Length, Statement};

/// Two assessments, and how they differ. Swapping them swaps [`Comparison::gains`] and [`Comparison::costs`].
#[derive(Clone, Debug)]
pub struct Comparison {
    pub before: Assessment,
    pub now: Assessment,
    /// Why neither run can be called better.
    pub not_comparable: Option<NotComparable>,
    /// Every measure that differs, the worst harm first. Runs that can't be compared have none.
    pub differences: Vec<Difference>,
}

/// Why two runs can't be compared.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum NotComparable {
    /// The settings change which faults happen.
    OtherFaults,
    /// A run did not play its whole script.
    Incomplete,
    /// A script without traffic fares better with fewer spare replicas. It has then waited less before its repairs, or
    /// a fault has hit a broker that no longer holds a replica.
    OtherCourse,
}

/// A measure that is noticeably higher in one run.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Difference {
    pub measure: Measure,
    pub is_worse_now: bool,
    /// The harm that the measure shows in the worse run.
    pub harm: Option<Harm>,
    pub weight: Weight,
}

/// Whether a difference makes one run better.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Weight {
    /// It is a gain of one run, and a cost of the other.
    Counts,
    /// The difference in this other measure already describes it.
    CoveredBy(Measure),
    /// The harm is real, but the other run only hides it: that run may still lose the records, or has lost or skipped
    /// them instead.
    HiddenInOtherRun,
}

/// How much two numbers of records have to differ.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Tolerance {
    Exact,
    /// For two releases, whose timeouts differ. A smaller difference only follows the length of an outage.
    Quarter,
}

impl Comparison {
    #[must_use]
    pub fn new(before: &Assessment, now: &Assessment) -> Comparison {
        Comparison::with_tolerance(before, now, Tolerance::Exact)
    }

    /// Compares two runs. An outage that never ends must count alike in both, so a live run that ends during one is
    /// judged as if it were as long as the other.
    #[must_use]
    pub fn of_runs(before: &Timeline, now: &Timeline) -> Comparison {
        let end = before.last().now().max(now.last().now());
        let [before, now] = [before, now].map(|run| {
            let assessment = Assessment::of(run);
            if !run.is_live()
                || assessment.waits_for().is_none()
                || end - run.last().now() < OUTAGE_MS
            {
                return assessment;
            }
            let mut longer = run.clone();
            longer.extend_until(end);
            Assessment::of(&longer)
        });
        Comparison::new(&before, &now)
    }

    #[must_use]
    pub fn with_tolerance(
        before: &Assessment,
        now: &Assessment,
        tolerance: Tolerance,
    ) -> Comparison {
        let forward = Direction { better: before, worse: now, tolerance };
        let not_comparable =
            forward.not_comparable().or_else(|| forward.reversed().not_comparable());
        let difference = |measure| {
            let is_worse_now = forward.holds_for(measure);
            let direction = if is_worse_now { forward } else { forward.reversed() };
            direction.holds_for(measure).then(|| Difference {
                measure,
                is_worse_now,
                harm: direction.worse.harm(measure),
                weight: direction.weight(measure),
            })
        };
        let all = Vec::from_iter(
            Measure::by_importance().filter(|_| not_comparable.is_none()).filter_map(difference),
        );
        let with_harm =
            |harm| all.iter().copied().filter(move |difference| difference.harm == harm);
        let differences = [Some(Harm::Records), Some(Harm::Service), None]
            .into_iter()
            .flat_map(with_harm)
            .collect();
        Comparison { before: *before, now: *now, not_comparable, differences }
    }

    /// The measures that are better now.
    #[must_use]
    pub fn gains(&self) -> Vec<Measure> {
        self.measures(false, &[Weight::Counts])
    }

    /// The measures that are worse now.
    #[must_use]
    pub fn costs(&self) -> Vec<Measure> {
        self.measures(true, &[Weight::Counts])
    }

    /// What a user is told that the change costs: the costs, and the harm that the run before only hides.
    #[must_use]
    pub fn drawbacks(&self) -> Vec<Measure> {
        self.measures(true, &[Weight::Counts, Weight::HiddenInOtherRun])
    }

    #[must_use]
    pub fn difference(&self, measure: Measure) -> Option<Difference> {
        self.differences.iter().copied().find(|difference| difference.measure == measure)
    }

    /// Whether a measure differs, whatever its weight.
    #[must_use]
    pub fn differs_in(&self, measure: Measure) -> bool {
        self.difference(measure).is_some()
    }

    /// Whether the failure itself has another outcome. Storage and the time of a healthy write differ in any script.
    #[must_use]
    pub fn changes_outcome(&self) -> bool {
        self.differences.iter().any(|difference| {
            difference.harm.is_some()
                || !matches!(
                    difference.measure,
                    Measure::Storage | Measure::TargetStorage | Measure::AckTime
                )
        })
    }

    fn measures(&self, is_worse_now: bool, weights: &[Weight]) -> Vec<Measure> {
        let is_meant = |difference: &&Difference| {
            // The clause about the block says enough, unless both runs block and only one has a write that fails for it.
            let blocked = self.difference(Measure::Blocked);
            let better = if is_worse_now { &self.before } else { &self.now };
            if difference.measure == Measure::SendTimeouts
                && (better.harm(Measure::Blocked).is_none()
                    || better.number(Measure::SendTimeouts) > 0)
                && blocked.is_some_and(|blocked| blocked.is_worse_now == is_worse_now)
            {
                return false;
            }
            difference.is_worse_now == is_worse_now && weights.contains(&difference.weight)
        };
        self.differences.iter().filter(is_meant).map(|difference| difference.measure).collect()
    }
}
