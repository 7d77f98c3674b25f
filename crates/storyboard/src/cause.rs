//! Why a run has its result, and which decision a setting has changed.

mod backpressure;
mod copy;
mod decision;
mod election;
pub(crate) mod failover;
mod first;
pub(crate) mod group;
mod kind;
mod loss;
mod measure;
pub(crate) mod metadata;
mod outage;
mod producer;
pub(crate) mod release;
mod retry;
mod sequence;
mod transaction;
mod truncation;
mod wording;

use highwater_assessment::assessment::{
    Assessment, Harm, Measure, OUTAGE_MS, SetupSummary, WaitsFor,
};
use highwater_assessment::comparison::{Comparison, Difference, Weight};
use highwater_engine::event::ElectedFrom;
use highwater_engine::mirror::Site;
use highwater_engine::{Fact, PartitionId};
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_scenario::Timeline;

use crate::runs::Which;
use crate::same_partition;
use crate::write::{is_append, is_rejection};
pub use decision::{Decision, IsrSize};
pub(crate) use election::leaderless;
pub use group::GroupDecision;
pub use kind::{DecisionKind, Question, Unclean};
pub use producer::ProducerDecision;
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
        let Some(mut decision) = of_run(run, assessment, scope) else {
            return Cause::Unknown([None, None]);
        };
        let is_about_outage =
            matches!(assessment.worst_harm(), Some(Measure::WithoutWrites | Measure::Rejected));
        if is_about_outage
            && decision.consequence.is_none()
            && has_clients(run)
            && decision.kind.question() != Question::Backpressure
        {
            decision = decision.followed_by(backpressure::of_block(run, scope.partition));
        }
        Cause::Single(decision)
    }

    pub(crate) fn of_change(runs: [&Timeline; 2], comparison: &Comparison, scope: Scope) -> Cause {
        let assessments = [&comparison.before, &comparison.now];
        let scopes = runs
            .map(|run| Scope { partition: same_partition(runs[1], scope.partition, run), ..scope });
        let separately = || [0, 1].map(|run| of_run(runs[run], assessments[run], scopes[run]));
        let shared = || match separately() {
            [Some(before), Some(now)] if before.kind.is_like(now.kind) => {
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
            let is_one_cluster = runs.iter().all(|run| run.pair().is_none());
            changed(runs, comparison, scope)
                .or_else(|| is_one_cluster.then(|| first::difference(runs))?.map(Cause::Changed))
        } else if comparison.differences.is_empty()
            && let Some(cause) = ignored_setting(runs, scope)
        {
            Some(cause)
        } else if comparison.now.harms_records()
            || comparison.now.stalled_group().is_some()
            || matches!(
                comparison.now.worst_harm(),
                Some(Measure::Reprocessed | Measure::Duplicated)
            )
            || !runs.into_iter().all(has_clients)
        {
            shared()
        } else {
            changed(runs, comparison, scope)
                .or_else(|| unused_setting(runs, comparison, scope))
                .or_else(shared)
        };
        // Each run's decision follows the words for its main measure, so it has to explain that measure.
        let of_main_measure = |run: usize| match main_measure(Some(comparison), assessments[run]) {
            Some(main)
                if comparison.changes_outcome()
                    && has_clients(runs[run])
                    && Some(main) != assessments[run].worst_harm() =>
            {
                assessments[run].harm(main)?;
                measure::of_run(runs[run], main, scopes[run])
            }
            _ => of_run(runs[run], assessments[run], scopes[run]),
        };
        cause.unwrap_or_else(|| Cause::Unknown([0, 1].map(of_main_measure)))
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

    /// The question that explains the result, if one is known.
    #[must_use]
    pub fn question(&self) -> Option<Question> {
        match self {
            Cause::Single(decision)
            | Cause::Changed([decision, _])
            | Cause::Shared([decision, _]) => Some(decision.kind.question()),
            Cause::Unknown(_) => None,
        }
    }

    /// Whether a consumer group decides the result.
    #[must_use]
    pub fn is_about_group(&self) -> bool {
        self.decisions().any(|decision| matches!(decision.kind, DecisionKind::Group(_)))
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
    if !has_clients(run) && assessment.worst_harm() != Some(Measure::OnlyInTarget) {
        return failover::of_run(run, assessment.worst_harm()?);
    }
    match assessment.worst_harm() {
        Some(Measure::WithoutWrites)
            if assessment.writes.waits_for.is_some_and(WaitsFor::is_overload)
                && run.last().traffic().slowdowns().any(|slowdown| slowdown.is_expiring) =>
        {
            backpressure::of_slowdown(run)
        }
        Some(Measure::WithoutWrites)
            if assessment.writes.waits_for == Some(WaitsFor::LowerWriteRate)
                && let Some(decision) = backpressure::of_slow_follower(run) =>
        {
            Some(decision)
        }
        // The outage is only the beginning of a group's wait.
        Some(Measure::WithoutReads)
            if assessment.harm(Measure::LongestWait).is_some()
                && assessment.number(Measure::LongestWait)
                    > 2 * assessment.number(Measure::WithoutReads) =>
        {
            measure::of_run(run, Measure::LongestWait, scope)
        }
        Some(harm) => measure::of_run(run, harm, scope),
        None if assessment.outcome.without_writes >= OUTAGE_MS => {
            outage::of_run(run, Measure::WithoutWrites, scope.partition)
        }
        // The minimum says nothing about a script in which only consumers act.
        None if run.last().groups().next().is_some()
            && !run.events().any(|event| matches!(event.fact, Fact::IsrChanged { .. })) =>
        {
            None
        }
        None => unused_minimum(run).map(|kind| Decision::of_whole_run(run, scope.partition, kind)),
    }
}

/// Storage differs in any script, so it is the subject only if nothing else differs.
fn main_difference(comparison: &Comparison) -> Option<&Difference> {
    comparison.differences.iter().min_by_key(|difference| difference.measure == Measure::Storage)
}

/// The decisions behind the most important difference.
fn changed(runs: [&Timeline; 2], comparison: &Comparison, scope: Scope) -> Option<Cause> {
    let main = main_difference(comparison)?;
    // A run that skips a record or stops its group can't process the record out of order or twice, so the skip or the
    // stop explains both differences.
    let difference = match main.weight {
        Weight::HiddenInOtherRun if main.measure != Measure::Lost => comparison
            .differences
            .iter()
            .find(|other| {
                other.weight == Weight::Counts
                    && (other.harm == Some(Harm::Records) || other.measure == Measure::GroupStopped)
            })
            .unwrap_or(main),
        _ => main,
    };
    let [better, worse] = if difference.is_worse_now { runs } else { [runs[1], runs[0]] };
    let scope = Scope { partition: same_partition(runs[1], scope.partition, worse), ..scope };
    let mut decisions = match difference.measure {
        measure if !runs.into_iter().all(has_clients) && measure != Measure::OnlyInTarget => {
            [failover::of_run(better, measure)?, failover::of_run(worse, measure)?]
        }
        _ => measure::of_change([better, worse], difference, scope)?,
    };
    // The better run can have fewer partitions.
    if better.last().config().partition_name(decisions[0].partition)
        != worse.last().config().partition_name(decisions[0].partition)
        && decisions[0].record.is_none()
    {
        decisions[0].partition = same_partition(worse, decisions[0].partition, better);
    }
    if !difference.is_worse_now {
        decisions.reverse();
    }
    differ(runs, decisions).map(Cause::Changed)
}

/// The decisions of two runs, if they answer one question, and neither run makes the other's decision too.
fn differ(runs: [&Timeline; 2], decisions: [Decision; 2]) -> Option<[Decision; 2]> {
    let [first, second] = &decisions;
    let is_difference = first.kind != second.kind
        && first.kind.question() == second.kind.question()
        && !first.is_also_in(runs[0], runs[1])
        && !second.is_also_in(runs[1], runs[0]);
    is_difference.then_some(decisions)
}

/// The reason why the changed setting has decided nothing in either run.
fn unused_setting(runs: [&Timeline; 2], comparison: &Comparison, scope: Scope) -> Option<Cause> {
    let [before, now]: [SetupSummary; 2] = [comparison.before.setup, comparison.now.setup];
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

/// The measure that says what happened in a run: the one in which the outcomes differ, or else its worst harm.
/// Runs that can't be compared have none, since they did not meet the same faults.
pub(crate) fn main_measure(comparison: Option<&Comparison>, run: &Assessment) -> Option<Measure> {
    if comparison.is_some_and(|comparison| comparison.not_comparable.is_some()) {
        return None;
    }
    let difference =
        comparison.filter(|comparison| comparison.changes_outcome()).and_then(main_difference);
    let measure = difference.map(|difference| difference.measure);
    // The absence of the other run's harm must not be all that is said about a stalled group.
    measure
        .filter(|measure| run.harm(*measure).is_some())
        .or(run.stalled_group())
        .or(measure)
        .or_else(|| run.worst_harm())
        .or(Some(Measure::Lost))
}
