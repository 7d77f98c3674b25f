//! Why a run has its result, and which decision a setting has changed.

mod decision;
mod failover;
mod loss;
pub(crate) mod metadata;
mod outage;
mod sequence;
mod wording;

use std::mem::discriminant;

use highwater_answers::assessment::{Assessment, Harm, Measure, OUTAGE_MS, Setup};
use highwater_answers::comparison::{Comparison, Difference};
use highwater_engine::event::ElectedFrom;
use highwater_engine::mirror::Site;
use highwater_engine::{Fact, PartitionId};
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_scenario::Timeline;

use crate::result::LEAD_MS;
use crate::runs::Which;
use crate::write::{Write, is_append, is_rejection};
pub(crate) use decision::leaderless;
pub use decision::{Decision, DecisionKind, IsrSize, Topic};
pub(crate) use sequence::sequence;
pub(crate) use wording::capitalized;

/// The explanation of a result. Two decisions are those of the runs before and now.
#[derive(Clone, PartialEq, Eq, Debug)]
pub enum Cause {
    /// The decision that explains a run alone.
    Single(Decision),
    /// The runs differ because they decided differently.
    Changed([Decision; 2]),
    /// The failure has the same outcome in both runs, for the same kind of reason.
    Shared([Decision; 2]),
    /// No single decision explains the result. Each run can still have an explanation of its own.
    Unknown([Option<Decision>; 2]),
}

/// The part of the runs that a result is about.
#[derive(Clone, Copy)]
pub(crate) struct Scope {
    pub(crate) partition: PartitionId,
    /// The time of the first fault.
    pub(crate) from: Millis,
}

impl Cause {
    pub(crate) fn of_run(run: &Timeline, assessment: &Assessment, scope: Scope) -> Cause {
        of_run(run, assessment, scope).map_or(Cause::Unknown([None, None]), Cause::Single)
    }

    pub(crate) fn of_change(runs: [&Timeline; 2], comparison: &Comparison, scope: Scope) -> Cause {
        let assessments = [&comparison.before, &comparison.now];
        let separately = || [0, 1].map(|run| of_run(runs[run], assessments[run], scope));
        let shared = || match separately() {
            [Some(before), Some(now)] if discriminant(&before.kind) == discriminant(&now.kind) => {
                Some(Cause::Shared([before, now]))
            }
            _ => None,
        };
        let cause = if comparison.not_comparable.is_some() {
            None
        } else if runs.into_iter().any(|run| metadata::decisive_position(run).is_some())
            && !comparison.differs_in(Measure::Lost)
        {
            shared().filter(|_| !comparison.changes_outcome())
        } else if comparison.changes_outcome() {
            changed(runs, comparison, scope)
        } else if comparison.differences.is_empty()
            && let Some(cause) = ignored_setting(runs, scope)
        {
            Some(cause)
        } else if comparison.now.harms_records() || !runs.into_iter().all(has_clients) {
            shared()
        } else {
            changed(runs, comparison, scope)
                .or_else(|| unused_setting(runs, comparison, scope))
                .or_else(shared)
        };
        cause.unwrap_or_else(|| Cause::Unknown(separately()))
    }

    #[must_use]
    pub fn decision(&self, which: Which) -> Option<&Decision> {
        match self {
            Cause::Single(decision) => (which == Which::Now).then_some(decision),
            Cause::Changed(decisions) | Cause::Shared(decisions) => {
                Some(&decisions[which as usize])
            }
            Cause::Unknown(decisions) => decisions[which as usize].as_ref(),
        }
    }

    pub fn decisions(&self) -> impl Iterator<Item = &Decision> {
        [Which::Now, Which::Before].into_iter().filter_map(|which| self.decision(which))
    }
}

/// Whether the clients use the shown cluster throughout. The decisions of one cluster don't explain a failover.
fn has_clients(run: &Timeline) -> bool {
    run.shown() == Site::Source && run.pair().is_none_or(|pair| !pair.has_failed_over())
}

/// The decision behind a run's worst harm, or the one that has avoided harm.
fn of_run(run: &Timeline, assessment: &Assessment, scope: Scope) -> Option<Decision> {
    if let Some(decision) = metadata::of_run(run, scope.partition) {
        return Some(decision);
    }
    if !has_clients(run) {
        return failover::of_run(run, worst_harm(assessment)?);
    }
    match worst_harm(assessment) {
        Some(Measure::Lost) => loss::of_run(run),
        _ if assessment.harms_records() => None,
        Some(Measure::AckTime) => Decision::of_ack(&first_write(run, scope)?),
        Some(measure) => outage::of_run(run, measure, scope.partition),
        None if assessment.outcome.without_writes >= OUTAGE_MS => {
            outage::of_run(run, Measure::WithoutWrites, scope.partition)
        }
        None => unused_minimum(run).map(|kind| Decision::of_whole_run(run, scope.partition, kind)),
    }
}

/// Any harm to records comes before an outage.
pub(crate) fn worst_harm(assessment: &Assessment) -> Option<Measure> {
    assessment.harms(Harm::Records).chain(assessment.harms(Harm::Service)).next()
}

/// Storage differs in any script, so it is the subject only if nothing else differs.
pub(crate) fn main_difference(comparison: &Comparison) -> Option<&Difference> {
    comparison.differences.iter().min_by_key(|difference| difference.measure == Measure::Storage)
}

/// The decisions behind the most important difference.
fn changed(runs: [&Timeline; 2], comparison: &Comparison, scope: Scope) -> Option<Cause> {
    let difference = main_difference(comparison)?;
    let [better, worse] = if difference.is_worse_now { runs } else { [runs[1], runs[0]] };
    let stored = |run: &Timeline| {
        let replicas = run.last().registration(scope.partition)?.replicas.len();
        Some(Decision::of_whole_run(run, scope.partition, DecisionKind::Stored { replicas }))
    };
    let mut decisions = match difference.measure {
        measure if !runs.into_iter().all(has_clients) => {
            [failover::of_run(better, measure)?, failover::of_run(worse, measure)?]
        }
        Measure::Lost => loss::of_change(better, worse)?,
        Measure::Storage => [stored(better)?, stored(worse)?],
        Measure::AckTime => {
            // Without harm, the compared times are those of a healthy write.
            let from = if difference.harm.is_some() {
                scope.from
            } else {
                scope.from.saturating_sub(LEAD_MS)
            };
            let write = first_write(worse, Scope { from, ..scope })?;
            [Decision::of_ack(&Write::named(better, &write.name)?)?, Decision::of_ack(&write)?]
        }
        measure => outage::of_change(better, worse, measure, scope.partition)?,
    };
    if !difference.is_worse_now {
        decisions.reverse();
    }
    (decisions[0].kind != decisions[1].kind).then_some(Cause::Changed(decisions))
}

fn first_write(run: &Timeline, scope: Scope) -> Option<Write<'_>> {
    Write::first(run, scope.partition, scope.from, is_append).map(|(write, _)| write)
}

/// The reason why the changed setting has decided nothing in either run.
fn unused_setting(runs: [&Timeline; 2], comparison: &Comparison, scope: Scope) -> Option<Cause> {
    let [before, now]: [Setup; 2] = [comparison.before.setup, comparison.now.setup];
    let unused = match (
        before.topic.min_isr != now.topic.min_isr,
        before.topic.unclean != now.topic.unclean,
    ) {
        (true, false) => unused_minimum,
        (false, true) => unused_unclean_election,
        _ => return None,
    };
    let kind = unused(runs[0]).filter(|kind| unused(runs[1]) == Some(*kind))?;
    Some(Cause::Shared(runs.map(|run| Decision::of_whole_run(run, scope.partition, kind))))
}

/// The cause of equal runs that differ in unclean election, on a release that ignores that setting.
fn ignored_setting(runs: [&Timeline; 2], scope: Scope) -> Option<Cause> {
    let [before, now] = runs.map(|run| run.last().unclean_election(scope.partition));
    let is_ignored = runs.iter().all(|run| !run.last().kafka().supports_unclean_setting());
    let decision =
        |run| Decision::of_whole_run(run, scope.partition, DecisionKind::UncleanSettingIgnored);
    (before != now && is_ignored).then(|| Cause::Shared(runs.map(decision)))
}

fn unused_minimum(run: &Timeline) -> Option<DecisionKind> {
    let has = |is_meant: fn(&Fact) -> bool| run.events().any(|event| is_meant(&event.fact));
    let kind = if run.acks() == Acks::All {
        DecisionKind::NoneRejected
    } else {
        DecisionKind::MinimumUnused
    };
    (has(is_append) && !has(is_rejection)).then_some(kind)
}

fn unused_unclean_election(run: &Timeline) -> Option<DecisionKind> {
    let is_unclean = |fact: &Fact| {
        matches!(
            fact,
            Fact::LeaderElected {
                from: ElectedFrom::AnyReplica | ElectedFrom::LastKnownLeader,
                ..
            }
        )
    };
    (!run.events().any(|event| is_unclean(&event.fact))).then_some(DecisionKind::NoUncleanElection)
}
