//! Checks that what is said and drawn about a run is true of it, and that no harm is left out.
//!
//! Sentences are typed values before they are worded. Each kind has a predicate over logs, ledger and events, which
//! does not call the code that chose the sentence. No match over kinds has a wildcard. A predicate returns `None` if
//! something that the sentence names does not exist, and that counts as false.

mod causes;
mod clauses;
mod comparisons;
mod evidence;
mod facts;
mod group_decisions;
mod groups;
mod histories;
mod measures;
mod metadata;
mod moments;
mod pair;
mod picture;
mod producers;
mod reasons;
mod results;
mod said;
mod sizes;
mod state;
mod status;
mod tiers;
mod times;
mod waits;
mod why;

use std::collections::BTreeMap;
use std::fmt::Debug;

use highwater_assessment::Moment;
use highwater_engine::mirror::Site;
use highwater_engine::{Category, Weight};
use highwater_messages::Lang;
use highwater_scenario::Timeline;

use crate::failure::{Failure, Property};
use evidence::Evidence;
use state::State;

/// The state is checked at about so many evenly spaced times, and after as many notable events.
const MOMENTS: usize = 16;

/// Questions replay parts of a run, so they are asked at one of so many of those moments.
const ASK_EVERY: usize = 8;

/// The explanations of so many events of each kind are checked.
const EXPLAINED_OF_A_KIND: usize = 2;

/// The result of a check.
#[derive(Default)]
pub struct Report {
    /// How many statements were checked.
    pub checked: usize,
    /// How many comparisons had different outcomes, and how many of those had no cause.
    pub differing: usize,
    pub without_cause: usize,
    /// The false statements.
    pub failures: Vec<Failure>,
}

impl Report {
    #[track_caller]
    fn check(&mut self, state: State<'_>, statement: &dyn Debug, holds: impl Into<Option<bool>>) {
        self.checked += 1;
        if holds.into() != Some(true) {
            let message = format!("{statement:?} is false at {} ms", state.now());
            self.failures.push(Failure::new(Property::Meaning, message));
        }
    }
}

/// The predicate of a kind that states nothing which a run could contradict.
fn claims_nothing(_reason: &str) -> bool {
    true
}

/// Checks every event of a run, its state at many moments, and its result.
#[must_use]
pub fn of_run(run: &Timeline) -> Report {
    let mut report = Report::default();
    for site in run.last_clusters().sites() {
        check_cluster(&mut report, &run.showing(*site));
    }
    report
}

fn check_cluster(report: &mut Report, run: &Timeline) {
    let mut evidence = Evidence::at_start(run);
    let moments = moments(run);
    let mut seen: BTreeMap<&str, usize> = BTreeMap::new();
    for position in 1..=run.len() {
        let (events, index) = (run.events_at(position), moments.binary_search(&position));
        if events.is_empty() && index.is_err() {
            continue;
        }
        let cluster = run.state_at(position);
        let (state, moment) = (State(&cluster), Moment { timeline: run, position, lang: Lang::En });
        evidence.add(state, events);
        for event in events {
            facts::check(report, &evidence, state, event);
            let count = seen.entry(event.fact.name()).or_default();
            *count += 1;
            if event.fact.weight() > Weight::Detail && *count <= EXPLAINED_OF_A_KIND {
                why::check_event(report, &evidence, moment, event);
            }
        }
        let Ok(index) = index else { continue };
        status::check(report, &evidence, state);
        picture::check(report, &evidence, state);
        if run.shown() == Site::Source {
            results::check_counts(report, &evidence, moment);
        }
        pair::check(report, moment);
        clauses::check(
            report,
            &evidence,
            index.checked_sub(1).map_or(0, |it| moments[it]),
            position,
        );
        if (moments.len() - 1 - index).is_multiple_of(ASK_EVERY) {
            histories::check(report, &evidence, moment);
            why::check_marks(report, &evidence, moment);
        }
    }
    if run.shown() == Site::Source {
        results::check(report, &evidence);
    }
}

/// Checks what is said about the difference between two runs of one script.
#[must_use]
pub fn of_change(before: &Timeline, now: &Timeline) -> Report {
    let mut report = Report::default();
    // The page shows live runs that are equally long.
    let end = before.last().now().max(now.last().now());
    let [before, now] = [before, now].map(|run| {
        let mut run = run.clone();
        run.extend_until(end);
        run
    });
    comparisons::check(&mut report, &Evidence::at_end(&before), &Evidence::at_end(&now));
    report
}

/// The positions at which the state is checked, ascending. The last is the end of the run.
fn moments(run: &Timeline) -> Vec<usize> {
    let notable = run.events().filter(|it| {
        matches!(
            it.fact.category(),
            Category::Fault | Category::Election | Category::Membership | Category::Violation
        )
    });
    let notable: Vec<_> = notable.map(|it| it.at).collect();
    let even = (1..=MOMENTS as u64).map(|index| run.last().now() * index / MOMENTS as u64);
    let times = notable.iter().copied().step_by(notable.len() / MOMENTS + 1).chain(even);
    let mut positions: Vec<usize> =
        times.map(|at| run.position_at(at)).chain([run.len()]).collect();
    positions.sort_unstable();
    positions.dedup();
    positions
}
