//! Which question explains each measure.

use highwater_answers::assessment::Measure;
use highwater_answers::comparison::Difference;
use highwater_scenario::Timeline;

use super::{
    Decision, DecisionKind, Question, Scope, election, group, loss, outage, retry, transaction,
    truncation,
};
use crate::result::LEAD_MS;
use crate::write::{Write, is_append};

/// The part of a run in which a measure is decided.
enum Subject {
    LostRecord,
    Divergence,
    Duplicate,
    PublishedEvent,
    Transaction,
    FailedWrite,
    Outage,
    AckTime,
    Storage,
    Quorum,
    GroupEffect,
    GroupWait,
}

fn subject(measure: Measure) -> Option<Subject> {
    use Measure::*;
    Some(match measure {
        Lost | LostCommits | ConsumedRecordLost => Subject::LostRecord,
        Diverged => Subject::Divergence,
        Duplicated => Subject::Duplicate,
        OneSided => Subject::PublishedEvent,
        Aborted | TransactionEndedEarly | AbortedProcessed | OnlyInTarget => Subject::Transaction,
        Rejected | Unknown => Subject::FailedWrite,
        WithoutWrites | StoppedPartitions | WithoutLeader | WithoutReads | ReadDelay => {
            Subject::Outage
        }
        AckTime => Subject::AckTime,
        Storage => Subject::Storage,
        QuorumLost => Subject::Quorum,
        Unprocessed | Reprocessed | DeadLettered | KeyOrderBroken => Subject::GroupEffect,
        GroupStopped | LongestWait | MeanWait | GroupFallsBehind | Rebalancing => {
            Subject::GroupWait
        }
        // The loss of metadata ends a run, and is explained before any measure.
        MetadataLost => return None,
        // The result's own sentence names the gate or the stopped mirror.
        HeldAtGate | MirrorStopped => return None,
        // Rates decide these, and no single event. A run's remarks name the bottleneck.
        WithFewerCopies | EndsWithFewerCopies | MirrorFallsBehind | WriteRateDrop | Expired
        | NeverSent => return None,
        // A mirror's target has a cause only after a failover.
        MissingInTarget | DuplicatedInTarget | TargetStorage => return None,
        // These are reported, and not judged.
        Acknowledged | Waiting | AckP50 | AckP99 | DiskUsed | PeakDiskUsed | Replicated
        | BetweenRacks | MissingTime | MirrorLag | Backlog | Skipped | Lag | AchievedRate
        | OfferedRate => return None,
    })
}

/// The decision behind a measure of one run.
pub(super) fn of_run(run: &Timeline, measure: Measure, scope: Scope) -> Option<Decision> {
    let partition = scope.partition;
    match subject(measure)? {
        Subject::LostRecord => loss::of_run(run, measure),
        Subject::Divergence => truncation::of_divergence(run),
        Subject::Duplicate => retry::of_duplicate(run),
        Subject::PublishedEvent => retry::of_one_sided(run),
        Subject::Transaction => transaction::of_run(run, measure, partition),
        Subject::FailedWrite => outage::of_failed_write(run, measure),
        Subject::Outage => outage::of_run(run, measure, partition).or_else(|| {
            (measure == Measure::WithoutReads).then(|| group::waits::of_obstacle(run, partition))?
        }),
        Subject::AckTime => Decision::of_ack(&first_write(run, scope)?),
        Subject::Storage => {
            let replicas = run.last().registration(partition)?.replicas.len();
            Some(Decision::of_whole_run(run, partition, DecisionKind::Stored { replicas }))
        }
        Subject::Quorum => {
            Some(Decision::of_whole_run(run, partition, election::quorum(run.last())?))
        }
        Subject::GroupEffect => group::effects::of_run(run, measure),
        Subject::GroupWait => group::waits::of_run(run, measure, partition),
    }
}

/// The decisions of the better and the worse run behind a difference.
pub(super) fn of_change(
    [better, worse]: [&Timeline; 2],
    difference: &Difference,
    scope: Scope,
) -> Option<[Decision; 2]> {
    let (measure, partition) = (difference.measure, scope.partition);
    match subject(measure)? {
        Subject::LostRecord => loss::of_change(better, worse, measure),
        Subject::Divergence => truncation::of_changed_divergence(better, worse),
        Subject::Duplicate => retry::of_changed_duplicate(better, worse),
        Subject::PublishedEvent => retry::of_changed_one_sided(better, worse),
        Subject::Transaction => transaction::of_change(better, worse, measure, partition),
        Subject::FailedWrite => outage::of_changed_write(better, worse, measure)
            .or_else(|| outage::of_change(better, worse, measure, partition)),
        Subject::Outage => {
            outage::of_change(better, worse, measure, partition).or_else(|| match measure {
                Measure::WithoutReads => group::waits::of_change(better, worse, measure, partition)
                    .filter(|[answer, _]| answer.kind.question() == Question::Coordinator),
                Measure::ReadDelay => outage::of_changed_commit(better, worse),
                Measure::WithoutLeader => election::of_changed_election(better, worse, partition),
                _ => None,
            })
        }
        Subject::AckTime => {
            // Without harm, the compared times are those of a healthy write.
            let from = if difference.harm.is_some() {
                scope.from
            } else {
                scope.from.saturating_sub(LEAD_MS)
            };
            let write = first_write(worse, Scope { from, ..scope })?;
            Some([
                Decision::of_ack(&Write::named(better, &write.name)?)?,
                Decision::of_ack(&write)?,
            ])
        }
        Subject::Storage | Subject::Quorum => {
            Some([of_run(better, measure, scope)?, of_run(worse, measure, scope)?])
        }
        Subject::GroupEffect => group::effects::of_change(better, worse, measure),
        Subject::GroupWait => group::waits::of_change(better, worse, measure, partition),
    }
}

fn first_write(run: &Timeline, scope: Scope) -> Option<Write<'_>> {
    Write::first(run, scope.partition, scope.from, is_append).map(|(write, _)| write)
}
