//! Recommends a change of settings. Each candidate is replayed, and this file decides whether its run is better.
//!
//! The candidates are the cells of the grid for [`recommend`], and the [`remedies`] of a cause for [`Prevention`].

mod grid;
mod prevention;
mod remedies;

use highwater_assessment::assessment::{Assessment, Measure, OUTAGE_MS};
use highwater_assessment::comparison::Comparison;
use highwater_protocol::lag::Millis;

pub use grid::{Recommendation, recommend};
pub use prevention::Prevention;
pub use remedies::{Drawback, Remedy, down_until_writes_stop, remedies};

/// Whether another run keeps its records, and avoids a problem or most of an outage.
fn helps(problem: Measure, now: &Assessment, other: &Assessment) -> bool {
    other.keeps_records()
        && match problem {
            Measure::WithoutWrites | Measure::WithoutReads => halves_outage(now, other),
            _ => other.harm(problem).is_none(),
        }
}

/// Whether the second run of a comparison gains in a problem of the first, or in a harm that is at least as bad.
fn is_gain(problem: Measure, comparison: &Comparison) -> bool {
    let harmed = &comparison.before;
    comparison.gains().iter().any(|gain| {
        *gain == problem
            || harmed.harm(*gain).is_some() && harmed.harm(*gain) >= harmed.harm(problem)
    })
}

/// The outage to shorten. Even one that is no harm is worth a try.
fn main_outage(run: &Assessment) -> Option<Measure> {
    if run.blocks_mainly_reads() {
        return Some(Measure::WithoutReads);
    }
    (run.writes.waits_for.is_some() || run.outcome.without_writes >= OUTAGE_MS)
        .then_some(Measure::WithoutWrites)
}

/// Whether another run is worth recommending. Turning an outage of writes into one of reads does not shorten it.
fn halves_outage(now: &Assessment, other: &Assessment) -> bool {
    other.waits_for().is_none()
        && (now.waits_for().is_some() || 2 * longest_wait(other) <= longest_wait(now))
}

fn longest_wait(run: &Assessment) -> Millis {
    run.outcome.without_writes.max(run.outcome.without_reads)
}

/// The worst harm. `Lost` stands for any harm to records, and an outage for the traffic that fails in it.
pub(crate) fn harm_to_prevent(run: &Assessment) -> Option<Measure> {
    if run.harms_records() {
        return Some(Measure::Lost);
    }
    match run.worst_harm()? {
        harm @ (Measure::Rejected | Measure::Unknown) if run.is_live => {
            main_outage(run).or(Some(harm))
        }
        harm => Some(harm),
    }
}
