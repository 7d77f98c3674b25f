//! What ends a transaction, and who reads the records of an aborted one.

use highwater_assessment::assessment::Measure;
use highwater_engine::ledger::Batch;
use highwater_engine::mirror::Site;
use highwater_engine::{Fact, PartitionId};
use highwater_protocol::read::Isolation;
use highwater_scenario::Timeline;

use super::{Decision, DecisionKind, outage};
use crate::write::Write;

pub(super) fn of_run(run: &Timeline, measure: Measure, partition: PartitionId) -> Option<Decision> {
    let run = &*run.showing(Site::Source);
    let end = run.last();
    let first = |is_meant: &dyn Fn(&Batch) -> bool, kind| {
        let (_, batch) = end.ledger().batches().find(|(_, batch)| is_meant(batch))?;
        Some(Decision::about(&Write::of_record(run, batch.first)?, run.len(), kind))
    };
    match measure {
        Measure::Aborted => first(
            &|batch| end.ledger().is_aborted_by_timeout(batch),
            DecisionKind::TransactionTimedOut,
        ),
        Measure::TransactionEndedEarly => {
            delayed_end(run, partition, DecisionKind::DelayedEndApplied)
        }
        Measure::AbortedProcessed => first(
            &|batch| {
                end.ledger().is_aborted(batch.first)
                    && end.groups().any(|group| group.has_applied(batch.first))
            },
            DecisionKind::ReadAborted,
        ),
        Measure::OnlyInTarget => {
            let extra = run.pair()?.records().into_iter().find(|record| record.is_extra)?.record;
            let write = Write::of_record(run, extra)?;
            end.ledger()
                .is_aborted(extra)
                .then(|| Decision::about(&write, run.len(), DecisionKind::ReadAborted))
        }
        _ => None,
    }
}

pub(super) fn of_change(
    better: &Timeline,
    worse: &Timeline,
    measure: Measure,
    partition: PartitionId,
) -> Option<[Decision; 2]> {
    let harmful = of_run(worse, measure, partition)?;
    let better = &*better.showing(Site::Source);
    if harmful.kind == DecisionKind::DelayedEndApplied {
        return Some([delayed_end(better, partition, DecisionKind::DelayedEndIgnored)?, harmful]);
    }
    if measure == Measure::Aborted {
        return of_rejected_write(better, worse);
    }
    let write =
        Write::named(&worse.showing(Site::Source), harmful.record.as_ref()?)?.in_run(better)?;
    let reads_committed = match measure {
        Measure::OnlyInTarget => {
            better.pair()?.config().settings.isolation == Isolation::ReadCommitted
        }
        Measure::AbortedProcessed => {
            better.last().groups().all(|group| group.ignores(write.record()))
        }
        _ => false,
    };
    (reads_committed && better.last().ledger().is_aborted(write.record()))
        .then(|| [Decision::about(&write, better.len(), DecisionKind::SkippedAborted), harmful])
}

/// A timeout aborts fewer records in a run that has rejected some of them.
fn of_rejected_write(better: &Timeline, worse: &Timeline) -> Option<[Decision; 2]> {
    let ledger = worse.last().ledger();
    ledger.batches().filter(|(_, batch)| ledger.is_aborted_by_timeout(batch)).find_map(
        |(_, batch)| {
            let aborted = Write::of_record(worse, batch.first)?;
            let rejected = aborted.in_run(better).filter(|write| write.batch.appends.is_empty())?;
            let [append, rejection] = outage::of_rejection(&aborted, &rejected)?;
            let timeout = Decision::about(&aborted, worse.len(), DecisionKind::TransactionTimedOut);
            Some([rejection, append.followed_by(Some(timeout))])
        },
    )
}

fn delayed_end(run: &Timeline, partition: PartitionId, kind: DecisionKind) -> Option<Decision> {
    let event = run.events().find(|event| match event.fact {
        Fact::DelayedEndApplied { .. } => kind == DecisionKind::DelayedEndApplied,
        Fact::DelayedEndIgnored { .. } => kind == DecisionKind::DelayedEndIgnored,
        _ => false,
    })?;
    Some(Decision::new(kind, partition, run.position_of(event.id)?))
}
