//! What is said about two runs of one script: gain and cost, and the differences of their last states.

use std::rc::Rc;

use highwater_assessment::Moment;
use highwater_assessment::assessment::{Harm, Measure, Role};
use highwater_assessment::changed::Change;
use highwater_assessment::compare::{Columns, side_by_side};
use highwater_assessment::comparison::{Comparison, Length, Risk, Statement, Weight};
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::{Cluster, Fact, PartitionId};
use highwater_messages::Lang;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_scenario::differences::{self, BatchFate, ProduceAnswer};
use highwater_scenario::own_cluster::ProducerSetup;
use highwater_scenario::{Difference, Timeline};
use highwater_storyboard::result::RunResult;

use super::evidence::Evidence;
use super::measures::{Measured, is_harm};
use super::results::{self, TOLERANCE_MS, has_steady_traffic};
use super::state::records;
use super::{Report, causes, claims_nothing, histories, moments};

pub(super) fn check(report: &mut Report, before: &Evidence<'_>, now: &Evidence<'_>) {
    let (old, new) = (Measured::of(before), Measured::of(now));
    let (state, change) = (new.state, Rc::new(Change::new(before.run, now.run)));
    let comparison = &change.comparison;
    old.check(report, &comparison.before);
    new.check(report, &comparison.now);
    let swapped = Comparison::new(&comparison.now, &comparison.before);
    let are_swapped = (swapped.not_comparable, swapped.costs(), swapped.gains())
        == (comparison.not_comparable, comparison.gains(), comparison.costs());
    report.check(state, &("The swapped comparison", &swapped.differences), are_swapped);
    if comparison.not_comparable.is_none() {
        check_measures(report, [&old, &new], comparison);
        check_statements(report, [&old, &new], comparison);
    }
    for difference in differences::differences(before.run, now.run) {
        report.check(state, &difference, difference_holds([&old, &new], &difference));
    }
    let moment = Moment { timeline: now.run, position: now.run.len() / 4, lang: Lang::En };
    let table = side_by_side(
        moment,
        &[*before.run.settings(), *now.run.settings()],
        &mut Columns::default(),
    );
    histories::check_names(report, state, &table);
    let Some(result) = RunResult::of_change(before.run, now.run, change) else { return };
    causes::check(report, Some(before), now, &result);
    moments::check(report, Some(before.run), now.run, &result);
    for (evidence, side) in
        [now, before].into_iter().zip([&result.now].into_iter().chain(result.before()))
    {
        results::check_side(report, evidence, side);
    }
}

/// Whether a harm that only one run has must be a difference. "Two runs" and `clusterMetadataLost` in docs/outcomes.md
/// have the reasons for the exceptions.
fn is_compared(runs: [&Measured<'_>; 2], measure: Measure) -> bool {
    let in_both = |other| runs.iter().all(|run| run.value(other) > 0);
    let in_either = |other| runs.iter().any(|run| run.value(other) > 0);
    let [first, second] = runs;
    let (spared, harmed) =
        if first.value(measure) == 0 { (first, second) } else { (second, first) };
    let spares_weaker_run = || {
        Risk::all(&spared.stated, &harmed.stated)
            .into_iter()
            .any(|risk| is_weaker(harmed.evidence.run, spared.evidence.run, risk))
    };
    match measure {
        Measure::MetadataLost => true,
        _ if in_either(Measure::MetadataLost) => false,
        Measure::ConsumedRecordLost => !(in_both(Measure::Lost) && spares_weaker_run()),
        // The delay begins with an ack that has not waited for the ISR.
        Measure::ReadDelay => spared.evidence.run.last().ledger().batches().any(|(_, batch)| {
            batch.acks != Acks::All && matches!(batch.outcome, ProduceOutcome::Acked(_))
        }),
        Measure::OneSided => spared.evidence.run.is_live() || !spares_weaker_run(),
        // A run in which no record has reached a consumer has no wait to compare.
        Measure::LongestWait => in_both(measure),
        _ => true,
    }
}

/// Each listed difference is real, and each clear difference is listed.
fn check_measures(report: &mut Report, [old, new]: [&Measured<'_>; 2], comparison: &Comparison) {
    for measure in Measure::by_importance() {
        let (before, now) = (old.value(measure), new.value(measure));
        let Some(difference) = comparison.difference(measure) else {
            let is_omitted = is_compared([old, new], measure)
                && (before == 0) != (now == 0)
                && is_harm(measure, before.max(now));
            report.check(new.state, &("No difference in", measure, before, now), !is_omitted);
            continue;
        };
        let (better, worse) = if difference.is_worse_now { (old, new) } else { (new, old) };
        report.check(new.state, &(difference, before, now), is_better(better, worse, measure));
        if let Weight::CoveredBy(other) = difference.weight {
            report.check(new.state, &difference, comparison.differs_in(other));
        }
    }
}

fn is_better(better: &Measured<'_>, worse: &Measured<'_>, measure: Measure) -> bool {
    let is_less = better.value(measure) < worse.value(measure);
    let paused = |run: &Measured<'_>| run.tally.pauses(run.state.now()).iter().sum::<Millis>();
    let is_repaired = worse.stated.outages(measure).is_some_and(|it| it.ending.repair().is_some());
    match measure {
        // An outage that waits for a repair is as long as the script makes it.
        _ if is_repaired => results::has_repair(worse.evidence) && worse.value(measure) > 0,
        // The loss of a whole log is worse than that of any part.
        Measure::Lost => {
            is_less
                || worse
                    .tally
                    .lost
                    .first()
                    .is_some_and(|first| Some(first) < better.tally.lost.first())
        }
        Measure::WithoutWrites => {
            worse.ends_without(measure)
                || is_less
                    && (!has_steady_traffic(better.evidence)
                        || paused(better) < paused(worse) + TOLERANCE_MS)
        }
        Measure::WithoutReads => is_less || worse.ends_without(measure),
        Measure::AckTime => {
            better.ack_times().into_iter().zip(worse.ack_times()).any(|(fast, slow)| fast < slow)
        }
        _ => is_less,
    }
}

/// Each clause of the two lines is true, and the lines leave out no harm of the worst kind and no weaker `acks`.
fn check_statements(report: &mut Report, [old, new]: [&Measured<'_>; 2], comparison: &Comparison) {
    let (gains, costs) =
        (comparison.gain_statements(Length::Short), comparison.cost_statements(Length::Short));
    let all = [&gains[..], &costs].concat();
    for statement in &all {
        let holds = match *statement {
            Statement::Differs(measure) => comparison.differs_in(measure),
            Statement::OneCopy => new.times.one_copy > old.times.one_copy,
            Statement::AvoidsOneCopy => new.times.one_copy < old.times.one_copy,
            Statement::Risk(risk) => is_weaker(old.evidence.run, new.evidence.run, risk),
            Statement::UnmirroredAtRisk => {
                new.failed_over().is_some() && new.value(Measure::Lost) == 0
            }
            Statement::InBothRuns(measure) => old.value(measure).min(new.value(measure)) > 0,
            Statement::OnlyNow(measure) => old.value(measure) == 0 && new.value(measure) > 0,
            Statement::Undecided => claims_nothing("it says that the run does not show the answer"),
        };
        report.check(new.state, statement, holds);
    }
    let names = |measure| {
        all.contains(&Statement::Differs(measure)) || all.contains(&Statement::InBothRuns(measure))
    };
    let has_loss = new.value(Measure::Lost) > 0;
    report.check(
        new.state,
        &("The loss is among", &all),
        !has_loss || names(Measure::Lost) || names(Measure::MetadataLost),
    );
    for measure in Measure::by_importance()
        .filter(|measure| is_compared([old, new], *measure))
        .filter(|measure| old.value(*measure) == 0 && is_harm(*measure, new.value(*measure)))
    {
        let is_named = |statement: &Statement| match *statement {
            Statement::Differs(named) => {
                named == measure
                    || named.role() == Role::RecordHarm
                        && comparison.now.harm(measure) != Some(Harm::Records)
                    || comparison
                        .difference(measure)
                        .is_some_and(|difference| difference.weight == Weight::CoveredBy(named))
            }
            _ => false,
        };
        report.check(
            new.state,
            &("The new harm", measure, "is among", &costs),
            costs.iter().any(is_named),
        );
    }
    let acks = new.evidence.run.acks();
    let needs_risk = acks < old.evidence.run.acks()
        && comparison.now.setup.topic.rf > 1
        && !comparison.now.harms_records();
    report.check(
        new.state,
        &("The risk is among", &costs),
        !needs_risk || costs.contains(&Statement::Risk(Risk::WeakerAcks(acks))),
    );
}

fn is_weaker(before: &Timeline, now: &Timeline, risk: Risk) -> bool {
    let [old, new] = [before, now].map(|run| run.state_at(0));
    let in_some_partition = |holds: &dyn Fn(PartitionId) -> bool| new.partitions().any(holds);
    let replicas =
        |state: &Cluster, id| state.registration(id).map(|partition| partition.replicas.len());
    match risk {
        Risk::WeakerAcks(acks) => [Timeline::acks, Timeline::weakest_acks]
            .iter()
            .any(|acks_of| acks == acks_of(now) && acks < acks_of(before)),
        Risk::FewerReplicas(count) => in_some_partition(&|id| {
            replicas(&new, id) == Some(count.into()) && replicas(&new, id) < replicas(&old, id)
        }),
        Risk::LowerMinimum(count) => in_some_partition(&|id| {
            new.min_insync_replicas(id) == count && count < old.min_insync_replicas(id)
        }),
        Risk::UncleanElection => {
            in_some_partition(&|id| new.elects_uncleanly(id) && !old.elects_uncleanly(id))
        }
        Risk::RemoteStorage => {
            new.config().has_tiered_topics() && !old.config().has_tiered_topics()
        }
        Risk::WeakerTarget => before
            .pair()
            .zip(now.pair())
            .is_some_and(|(old, new)| old.target.config().topics != new.target.config().topics),
        Risk::FewerRacks => {
            let racks = |state: &Cluster| {
                (state.config().distinct_racks().count(), state.config().racks.len())
            };
            let ((all, of_brokers), (all_before, of_brokers_before)) = (racks(&new), racks(&old));
            all < all_before || of_brokers < of_brokers_before
        }
        Risk::FewerControllers(count) => {
            new.voters().len() == usize::from(count) && new.voters().len() < old.voters().len()
        }
        Risk::FewerRetries => {
            let [old, new] =
                [before, now].map(|run| ProducerSetup::of(run.model()).retries.unwrap_or(u32::MAX));
            new < old
        }
        Risk::NoIdempotence => {
            now.last().ledger().batches().all(|(_, batch)| batch.numbered.is_none())
        }
    }
}

fn difference_holds(runs: [&Measured<'_>; 2], difference: &Difference) -> bool {
    fn both<T: PartialEq>(
        [old, new]: [&Measured<'_>; 2],
        change: &differences::Change<T>,
        holds: impl Fn(&Measured<'_>, &T) -> bool,
    ) -> bool {
        change.before != change.after && holds(old, &change.before) && holds(new, &change.after)
    }
    match difference {
        Difference::End(change) => {
            both(runs, change, |run, end| run.evidence.run.script_end() == end)
        }
        Difference::Fate(name, change) => both(runs, change, |run, fate| {
            let state = run.state;
            let Some(batch) = state.ledger().by_name(name).map(|id| state.0.ledger().batch(id))
            else {
                return *fate == BatchFate::Absent;
            };
            let is_kept = state
                .acting_leader(batch.partition)
                .is_some_and(|leader| records(batch).all(|it| state.holds(leader.broker, it)));
            match fate {
                BatchFate::Kept => is_kept,
                BatchFate::Lost => records(batch).any(|it| run.evidence.lost(state).contains(&it)),
                BatchFate::Elsewhere => !is_kept && !state.holders(batch).is_empty(),
                BatchFate::Absent => state.holders(batch).is_empty(),
            }
        }),
        Difference::Answer(name, change) => both(runs, change, |run, answer| {
            let outcome =
                run.state.ledger().by_name(name).map(|id| run.state.ledger().batch(id).outcome);
            match *answer {
                ProduceAnswer::NotSent => outcome.is_none(),
                ProduceAnswer::Pending => outcome == Some(ProduceOutcome::Pending),
                ProduceAnswer::Acked => matches!(outcome, Some(ProduceOutcome::Acked(_))),
                ProduceAnswer::Refused(error) => outcome == Some(ProduceOutcome::Refused(error)),
                ProduceAnswer::Unknown(error) => outcome == Some(ProduceOutcome::Unknown(error)),
            }
        }),
        Difference::Leader(id, change) => {
            both(runs, change, |run, it| run.state.leader(*id) == *it)
        }
        Difference::LeaderEpoch(id, change) => both(runs, change, |run, epoch| {
            run.state.registration(*id).is_some_and(|it| it.leader_epoch == *epoch)
        }),
        Difference::Isr(id, change) => both(runs, change, |run, it| run.state.isr(*id) == *it),
        Difference::LogEnd(id, broker, change) => {
            both(runs, change, |run, it| run.state.log(*broker, *id).map(|log| log.end()) == *it)
        }
        Difference::HighWatermark(id, broker, change) => both(runs, change, |run, it| {
            run.state.log(*broker, *id).map(|log| log.high_watermark()) == *it
        }),
        Difference::Consumed(change) => {
            both(runs, change, |run, at| run.state.consumer().map(|it| it.position) == *at)
        }
        Difference::Verdicts(change) => both(runs, change, |run, count| {
            run.count(|it| matches!(it, Fact::Broken(it) if it.breaks_a_promise()))
                - run.count(|it| matches!(it, Fact::Restored { .. }))
                == *count as usize
        }),
        Difference::UncleanElections(change) => both(runs, change, |run, count| {
            *count as usize <= run.count(|it| matches!(it, Fact::LeaderElected { .. }))
        }),
    }
}
