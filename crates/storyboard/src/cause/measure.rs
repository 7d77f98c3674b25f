//! Which question explains each measure.

use highwater_assessment::assessment::Measure;
use highwater_assessment::comparison::Difference;
use highwater_engine::Fact;
use highwater_protocol::produce::Acks;
use highwater_scenario::Timeline;

use super::{
    Decision, DecisionKind, Question, Scope, backpressure, copy, election, group, loss, outage,
    producer, retry, transaction, truncation,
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
    Slowdown,
    Block,
    Storage,
    Copy,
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
        WriteRateDrop | Expired => Subject::Slowdown,
        Blocked | NeverSent | SendTimeouts | SourceWait => Subject::Block,
        Storage => Subject::Storage,
        WithFewerCopies | EndsWithFewerCopies => Subject::Copy,
        QuorumLost => Subject::Quorum,
        Unprocessed | Reprocessed | DeadLettered | KeyOrderBroken => Subject::GroupEffect,
        GroupStopped | LongestWait | MeanWait | GroupFallsBehind | Rebalancing => {
            Subject::GroupWait
        }
        // The loss of metadata ends a run, and is explained before any measure.
        MetadataLost => return None,
        // The result's own sentence names the gate or the stopped mirror.
        HeldAtGate | MirrorStopped => return None,
        // Rates decide this, and no single event. A run's remarks name the bottleneck.
        MirrorFallsBehind => return None,
        // A mirror's target has a cause only after a failover.
        MissingInTarget | DuplicatedInTarget | TargetStorage => return None,
        // These are reported, and not judged.
        Acknowledged | Waiting | AckP50 | AckP99 | DiskUsed | PeakDiskUsed | Replicated
        | BetweenRacks | MissingTime | MirrorLag | Backlog | Skipped | Lag | AchievedRate
        | OfferedRate | Keys | LagRecords | LagTime | InSource => return None,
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
        // Requests that time out on a healthy cluster fail only after their retries have been appended.
        Subject::FailedWrite => producer::of_crash(run, partition)
            .or_else(|| outage::of_failed_write(run, measure))
            .or_else(|| retry::of_duplicate(run)),
        Subject::Outage => outage::of_run(run, measure, partition).or_else(|| {
            (measure == Measure::WithoutReads).then(|| group::waits::of_obstacle(run, partition))?
        }),
        Subject::Slowdown => backpressure::of_slowdown(run),
        Subject::Block => {
            backpressure::of_block(run, partition).or_else(|| backpressure::of_slowdown(run))
        }
        Subject::AckTime => {
            backpressure::of_slowdown(run).or_else(|| Decision::of_ack(&first_write(run, scope)?))
        }
        Subject::Storage => {
            let replicas = run.last().registration(partition)?.replicas.len();
            Some(Decision::of_whole_run(run, partition, DecisionKind::Stored { replicas }))
        }
        // The time of a copy is long or short only beside another.
        Subject::Copy => None,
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
        _ if let Some(decisions) = producer::of_change([better, worse], measure, partition) => {
            Some(decisions)
        }
        Subject::FailedWrite | Subject::Block
            if let Some(decisions) =
                backpressure::of_changed_producer([better, worse], partition) =>
        {
            Some(decisions)
        }
        Subject::LostRecord => loss::of_change(better, worse, measure),
        Subject::Divergence => truncation::of_changed_divergence(better, worse),
        Subject::Duplicate => retry::of_changed_duplicate(better, worse),
        Subject::PublishedEvent => retry::of_changed_one_sided(better, worse),
        Subject::Transaction => transaction::of_change(better, worse, measure, partition),
        Subject::FailedWrite => outage::of_changed_write(better, worse, measure)
            .or_else(|| outage::of_change(better, worse, measure, partition)),
        Subject::Outage => outage::of_change(better, worse, measure, partition)
            .or_else(|| match measure {
                Measure::WithoutReads => group::waits::of_change(better, worse, measure, partition)
                    .filter(|[answer, _]| answer.kind.question() == Question::Coordinator),
                Measure::ReadDelay => outage::of_changed_commit(better, worse),
                Measure::WithoutLeader => election::of_changed_election(better, worse, partition),
                _ => None,
            })
            .or_else(|| outage::of_changed_quorum(better, worse, measure, partition))
            // A script can repair so soon that only the wait for a leader sets the outages apart.
            .or_else(|| {
                outage::of_change(better, worse, Measure::WithoutLeader, partition)
                    .or_else(|| election::of_changed_election(better, worse, partition))
                    .filter(|_| measure == Measure::WithoutWrites)
            }),
        // Each run has a cause of its own, because the better one has made no decision instead.
        Subject::Slowdown | Subject::Block => None,
        // The writes wait for the leader or for their own batches, under any `acks`.
        Subject::AckTime if has_limit_besides_isr(worse) => None,
        Subject::AckTime => {
            // Without harm, the compared times are those of a healthy write.
            let from = if difference.harm.is_some() {
                scope.from
            } else {
                scope.from.saturating_sub(LEAD_MS)
            };
            let write = first_write(worse, Scope { from, ..scope })?;
            let writes = [write.in_run(better)?, write];
            across_racks(&writes)
                .or_else(|| Some([Decision::of_ack(&writes[0])?, Decision::of_ack(&writes[1])?]))
        }
        Subject::Copy => copy::of_change(better, worse),
        Subject::Quorum if better.last().voters().is_empty() => {
            let kept = Decision::of_whole_run(better, partition, DecisionKind::ControllerAlwaysUp);
            Some([kept, of_run(worse, measure, scope)?])
        }
        Subject::Storage | Subject::Quorum => {
            Some([of_run(better, measure, scope)?, of_run(worse, measure, scope)?])
        }
        Subject::GroupEffect => group::effects::of_change(better, worse, measure),
        Subject::GroupWait => group::waits::of_change(better, worse, measure, partition),
    }
}

/// The acks of a faster and a slower write, if both waited for other racks and the slower one for more distant racks.
fn across_racks([fast, slow]: &[Write<'_>; 2]) -> Option<[Decision; 2]> {
    let ack = |write: &Write<'_>| {
        let decision = Decision::of_ack(write).filter(|_| write.batch.acks == Acks::All)?;
        let state = write.run.state_at(decision.position);
        let (config, _brokers) = (state.config(), &state.config().brokers);
        let isr = &state.registration(decision.partition)?.isr;
        let mut racks = isr.iter().map(|broker| config.rack_of_broker(*broker));
        let (first, delay) = (racks.next()?, config.rack_delay);
        let kind = DecisionKind::AckedAcrossRacks(delay);
        racks.any(|rack| rack != first).then_some((Decision { kind, ..decision }, delay))
    };
    let [(fast, short), (slow, long)] = [ack(fast)?, ack(slow)?];
    (short < long).then_some([fast, slow])
}

fn first_write(run: &Timeline, scope: Scope) -> Option<Write<'_>> {
    Write::first(run, scope.partition, scope.from, is_append).map(|(write, _)| write)
}

fn has_limit_besides_isr(run: &Timeline) -> bool {
    run.events().any(|event| {
        matches!(event.fact, Fact::LeaderSaturated { .. } | Fact::ProducersLimited { .. })
    })
}
