//! When, in a run, one fault would have been enough.

use highwater_engine::Weight;
use highwater_scenario::{Timeline, budget};

use super::fault::Fault;
use super::trial::{Trial, Until};

/// How many engine steps are spent on the windows of one run, fewer in a large cluster. What was not
/// looked at then counts as neither dangerous nor safe.
pub const WINDOW_STEPS_MAX: u32 = 1_000_000;

/// What they may cost, in the units of [`budget`].
const WORK_MAX: u32 = 50_000_000;

/// The windows of a run.
#[derive(Clone, PartialEq, Eq, Debug, Default)]
pub struct Windows {
    /// From which position to which, both included, one fault breaks a promise or has an unknown outcome.
    pub ranges: Vec<(usize, usize)>,
    /// For each of them a fault that does so at its beginning.
    pub examples: Vec<Fault>,
    /// Up to which position it was looked at.
    pub until: usize,
    /// How many engine steps that took.
    pub steps: u32,
    /// How many it could take.
    pub steps_max: u32,
}

/// The ranges of positions in which some single fault breaks a promise that is kept without it. It is
/// looked at wherever something on the stage has changed, and taken to stay so until the next such
/// position. Where no fault does, but the outcome of one is unknown, that is a range of its own.
#[must_use]
pub fn windows(timeline: &Timeline) -> Windows {
    windows_with_progress(timeline, &mut |_, _| {})
}

/// As [`windows`]. Before each position, `on_progress` gets how many of how many positions are done.
pub fn windows_with_progress(
    timeline: &Timeline,
    on_progress: &mut dyn FnMut(usize, usize),
) -> Windows {
    let steps_max = (WORK_MAX / budget::step(timeline.last())).min(WINDOW_STEPS_MAX);
    let mut found = Windows { until: timeline.len(), steps_max, ..Windows::default() };
    let (mut open, mut last) = (None, None);
    let count = stops(timeline).count();
    for (done, position) in stops(timeline).enumerate() {
        on_progress(done, count);
        if steps_max <= found.steps {
            found.until = position - 1;
            break;
        }
        let (worst, steps) = worst_fault(timeline, position, last);
        found.steps += steps;
        if worst.map(|(_, risk)| risk) != open.map(|(_, risk)| risk) {
            found.ranges.extend(open.map(|(from, _)| (from, position - 1)));
            found.examples.extend(worst.map(|(fault, _)| fault));
            open = worst.map(|(_, risk)| (position, risk));
        }
        last = worst.map(|(fault, _)| fault).or(last);
    }
    found.ranges.extend(open.map(|(from, _)| (from, found.until)));
    found
}

/// The positions that are looked at: the start, and each that a change on the stage led to.
fn stops(timeline: &Timeline) -> impl Iterator<Item = usize> {
    let changed = timeline.frames().map(|frame| Weight::Meaningful <= frame.weight);
    let changed = changed.zip(1..).filter(|(changed, _)| *changed).map(|(_, position)| position);
    std::iter::once(0).chain(changed)
}

/// Why a position is not safe.
#[derive(Clone, Copy, PartialEq, Eq)]
enum Risk {
    Undecided,
    Dangerous,
}

/// A fault that breaks a promise at a position, or else one whose outcome is unknown, and how many steps it took
/// to find it or to know that there is none.
fn worst_fault(
    timeline: &Timeline,
    position: usize,
    last: Option<Fault>,
) -> (Option<(Fault, Risk)>, u32) {
    let state = timeline.state_at(position);
    let mut faults = Fault::possible(&state);
    // What was dangerous a moment ago most likely still is.
    if let Some(place) = faults.iter().position(|fault| Some(*fault) == last) {
        faults.swap(0, place);
    }
    let quiet = Trial::without_fault(&state);
    let (mut steps, mut undecided) = (quiet.steps, None);
    for fault in faults {
        let trial = Trial::play(&state, &quiet, fault, Until::Broken);
        steps += trial.steps;
        if trial.is_dangerous() {
            return (Some((fault, Risk::Dangerous)), steps);
        }
        undecided = undecided.or(trial.is_undecided().then_some((fault, Risk::Undecided)));
    }
    (undecided, steps)
}
