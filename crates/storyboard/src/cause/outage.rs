//! The decision by which writes or reads stopped, and the one by which another run went on.

use std::cmp::Reverse;
use std::ops::Range;

use highwater_assessment::assessment::{Measure, OUTAGE_MS};
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::obstacle::Obstacle;
use highwater_engine::read_obstacle::ReadObstacle;
use highwater_engine::{Node, PartitionId};
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_protocol::sorting::SharedSort;
use highwater_scenario::Timeline;
use highwater_scenario::availability::{OutageCause, Service, merged};
use highwater_scenario::outcome::{is_data, user_partitions};

use super::{Decision, DecisionKind, IsrSize, Question, differ, election, group, retry};
use crate::alignment::Alignment;
use crate::same_partition;
use crate::write::{Write, is_append, is_rejection};

pub(super) type Period = Range<Millis>;

/// Each period or write that is examined replays a part of the runs.
const EXAMINED_MAX: usize = 6;

pub(super) fn of_run(run: &Timeline, measure: Measure, preferred: PartitionId) -> Option<Decision> {
    if measure == Measure::ReadDelay {
        let (partition, wait) = longest_commit(run)?;
        return obstacle(run, partition, &wait);
    }
    let longest = outages(run, measure).into_iter().max_by_key(length)?;
    partitions(run, preferred).find_map(|partition| {
        let of_reader = if is_about_reads(measure) {
            reader_obstacle(run, partition, middle(&longest))
        } else {
            None
        };
        of_reader.or_else(|| obstacle(run, partition, &longest))
    })
}

/// The decisions of the better and the worse run, in a long period in which only the worse one has an outage.
pub(super) fn of_change(
    better: &Timeline,
    worse: &Timeline,
    measure: Measure,
    preferred: PartitionId,
) -> Option<[Decision; 2]> {
    let alignment = Alignment::new(worse, better);
    let (shared, mut periods) = (outages(better, measure), outages(worse, measure));
    let [shorter, longer] =
        [&shared, &periods].map(|periods| periods.iter().map(length).sum::<Millis>());
    for other in shared.into_iter().flat_map(|period| alignment.in_own(period)) {
        let parts = periods.iter().flat_map(|own| {
            [own.start..own.end.min(other.start), own.start.max(other.end)..own.end]
        });
        periods = parts.filter(|part| !part.is_empty()).collect();
    }
    periods.sort_shared_by_key(|period| Reverse(length(period)));
    periods.truncate(EXAMINED_MAX);
    // A much shorter period does not explain the difference.
    let least = length(periods.first()?).min(longer.abs_diff(shorter)) / 2;
    let explain = |period: &Period| {
        let same = alignment.in_other(period.start)..alignment.in_other(period.end - 1) + 1;
        partitions(worse, preferred).find_map(|id| during([better, worse], id, [&same, period]))
    };
    let longest = periods.iter().filter(|period| length(period) >= least).find_map(explain)?;
    let is_without_write = matches!(
        longest[1].kind,
        DecisionKind::BelowMinimum(_) | DecisionKind::HighWatermarkHeld(_)
    );
    if !is_without_write || longest[0].kind == DecisionKind::HighWatermarkNotHeld {
        return Some(longest);
    }
    // A script without traffic can write nothing in the longest period. Its last rejected write explains more.
    let is_rejected =
        |[_, obstacle]: &[Decision; 2]| matches!(obstacle.kind, DecisionKind::Rejected(_));
    let last = periods
        .iter()
        .filter_map(explain)
        .filter(is_rejected)
        .max_by_key(|[_, obstacle]| obstacle.position);
    last.or_else(|| of_changed_write(better, worse, Measure::Rejected).filter(is_rejected))
        .or(Some(longest))
}

/// The quorums of two clusters, if only the worse one loses its majority, and does so in its longest outage.
/// That outage then outlasts the other run's, since fencing and elections begin only once the majority is back.
pub(super) fn of_changed_quorum(
    better: &Timeline,
    worse: &Timeline,
    measure: Measure,
    partition: PartitionId,
) -> Option<[Decision; 2]> {
    let longest = outages(worse, measure).into_iter().max_by_key(length)?;
    let lost = obstacle(worse, partition, &longest)
        .filter(|obstacle| matches!(obstacle.kind, DecisionKind::NoMajority { .. }))?;
    let position = better.position_at(Alignment::new(worse, better).in_other(middle(&longest)));
    let state = better.state_at(position);
    let kept = if state.voters().is_empty() {
        DecisionKind::ControllerAlwaysUp
    } else {
        election::quorum(&state).filter(|quorum| matches!(quorum, DecisionKind::Majority { .. }))?
    };
    Some([Decision::new(kept, same_partition(worse, partition, better), position), lost])
}

/// The longest time between a record's ack and its commit.
fn longest_commit(run: &Timeline) -> Option<(PartitionId, Period)> {
    let end = run.last();
    let waits = end.ledger().batches().filter(|(_, batch)| batch.acks != Acks::All).filter_map(
        |(_, batch)| {
            let appended = end.ledger().run_time(batch.acked_append?.at);
            let committed =
                batch.committed_at.map_or(end.now(), |time| end.ledger().run_time(time));
            (appended < committed).then_some((batch.partition, appended..committed))
        },
    );
    waits.max_by_key(|(_, wait)| length(wait))
}

pub(super) fn of_changed_commit(better: &Timeline, worse: &Timeline) -> Option<[Decision; 2]> {
    let (partition, wait) = longest_commit(worse)?;
    let same = Alignment::new(worse, better).in_other(middle(&wait));
    during([better, worse], partition, [&(same..same + 1), &wait])
}

/// The writes without an ack that a measure counts.
fn failed_writes(run: &Timeline, measure: Measure) -> impl Iterator<Item = Write<'_>> {
    let batches = run.last().ledger().batches().filter(move |(_, batch)| match batch.outcome {
        _ if !is_data(run.last(), batch) => false,
        ProduceOutcome::Acked(_) => false,
        ProduceOutcome::Refused(_) => measure == Measure::Rejected,
        ProduceOutcome::Unknown(_) | ProduceOutcome::Pending => measure == Measure::Unknown,
    });
    batches.filter_map(|(_, batch)| Write::of_record(run, batch.first))
}

pub(super) fn of_failed_write(run: &Timeline, measure: Measure) -> Option<Decision> {
    let write = failed_writes(run, measure).next()?;
    match write.events(is_rejection).next_back() {
        Some(rejection) => Decision::of_minimum(&write, rejection),
        None => obstacle(run, write.batch.partition, &write.period()),
    }
}

/// The decisions about a write that fails only in the worse run.
pub(super) fn of_changed_write(
    better: &Timeline,
    worse: &Timeline,
    measure: Measure,
) -> Option<[Decision; 2]> {
    failed_writes(worse, measure).take(EXAMINED_MAX).find_map(|failed| {
        let acked = failed
            .in_run(better)
            .filter(|write| matches!(write.batch.outcome, ProduceOutcome::Acked(_)))?;
        of_same_write(&acked, &failed)
    })
}

/// The decisions about a write that one run accepts, and another rejects.
pub(super) fn of_rejection(accepted: &Write<'_>, rejected: &Write<'_>) -> Option<[Decision; 2]> {
    let append = Decision::of_minimum(accepted, accepted.events(is_append).next_back()?)?;
    let rejection = Decision::of_minimum(rejected, rejected.events(is_rejection).next_back()?)?;
    differ([accepted.run, rejected.run], [append, rejection])
}

/// Why a write was acknowledged in one run, and later or never in another.
fn of_same_write(acked: &Write<'_>, delayed: &Write<'_>) -> Option<[Decision; 2]> {
    let runs = [acked.run, delayed.run];
    let append = acked.events(is_append).next_back();

    let by_obstacle = || {
        during(runs, delayed.batch.partition, [&(append?.at..append?.at + 1), &delayed.period()])
    };
    let by_acks = || {
        if acked.batch.acks >= delayed.batch.acks {
            return None;
        }
        Some([Decision::of_ack(acked)?, Decision::of_ack(delayed)?])
    };
    retry::of_changed_limit(acked, delayed)
        .or_else(|| of_rejection(acked, delayed))
        .or_else(by_obstacle)
        .or_else(by_acks)
}

/// What holds up the worse run in its period, and what the better run does instead in its own.
fn during(
    runs: [&Timeline; 2],
    partition: PartitionId,
    [same, period]: [&Period; 2],
) -> Option<[Decision; 2]> {
    let [better, worse] = runs;
    let mut obstacle = obstacle(worse, partition, period)?;
    let (in_worse, partition) = (partition, same_partition(worse, partition, better));
    // Both runs can reject a write at first, and only one of them stay below the minimum.
    if let DecisionKind::Rejected(isr) = obstacle.kind
        && obstacle.is_also_in(worse, better)
    {
        obstacle = Decision::new(DecisionKind::BelowMinimum(isr), in_worse, obstacle.position);
    }
    let position = better.position_at(middle(same));
    let state = better.state_at(position);
    let in_state = |kind| Decision::new(kind, partition, position);
    let accepted = || {
        // A run's own outage ends with an ack, shortly after that append.
        let write =
            obstacle.record.as_ref().and_then(|name| Write::named(worse, name)?.in_run(better));
        let append = write.as_ref().and_then(|write| {
            write.events(is_append).find(|append| same.start <= append.at + OUTAGE_MS)
        });
        let first = || {
            Write::first(better, partition, same.start, is_append)
                .filter(|(_, append)| append.at < same.end)
        };
        write.zip(append).or_else(first)
    };
    let has_weaker_acks = better.acks() < worse.acks();
    let answer = match (obstacle.kind, obstacle.kind.question()) {
        (DecisionKind::HighWatermarkHeld(isr), _)
            if !state.kafka().gates_high_watermark()
                && state.min_insync_replicas(partition) as usize >= isr.minimum =>
        {
            in_state(DecisionKind::HighWatermarkNotHeld)
        }
        (_, Question::Minimum) => {
            let of_write =
                accepted().and_then(|(write, append)| Decision::of_minimum(&write, append));
            let of_state = || match IsrSize::of(&state, partition)? {
                isr if !isr.is_below_minimum() => Some(in_state(DecisionKind::MetMinimum(isr))),
                _ => has_weaker_acks.then(|| in_state(DecisionKind::MinimumUnused)),
            };
            // A write from before the ISR shrank says nothing about the period.
            let is_typical = |decision: &Decision| {
                let same = decision
                    .record
                    .as_ref()
                    .and_then(|name| Write::named(better, name)?.in_run(worse));
                let is_earlier = same.is_some_and(|write| {
                    write.events(is_append).any(|append| append.at < period.start)
                });
                let has_shrunk = IsrSize::listed(&better.state_at(decision.position), partition)
                    != IsrSize::listed(&state, partition);
                !(is_earlier && has_shrunk || decision.is_also_in(better, worse))
            };
            of_write.filter(is_typical).or_else(of_state)?
        }
        (DecisionKind::FailureUnnoticed(broker), _)
            if state.config().timings.session_timeout
                < worse.last().config().timings.session_timeout =>
        {
            obstacle = election::detection(worse, in_worse, broker, period.end)?;
            election::detection(better, partition, broker, same.start)?
        }
        // An election in the other run does not explain the wait for a session timeout.
        (DecisionKind::FailureUnnoticed(_) | DecisionKind::WroteToFormerLeader(_), _) => {
            return None;
        }
        (_, Question::Election) => election::leadership(better, partition, middle(same))?,
        (_, Question::Ack) => {
            let of_write = accepted().and_then(|(write, _)| Decision::of_ack(&write));
            of_write.or_else(|| has_weaker_acks.then(|| in_state(DecisionKind::DidNotWait)))?
        }
        (_, Question::Quorum) => match election::quorum(&state)? {
            kind @ DecisionKind::Majority { .. } => in_state(kind),
            // Both runs lack a controller, and only one of them needs it.
            _ if has_weaker_acks => {
                obstacle = partition_obstacle(worse, in_worse, period)?;
                in_state(DecisionKind::DidNotWait)
            }
            _ => return None,
        },
        _ => return None,
    };
    differ(runs, [answer, obstacle])
}

fn partitions(run: &Timeline, first: PartitionId) -> impl Iterator<Item = PartitionId> {
    [first].into_iter().chain(user_partitions(run.last()).filter(move |id| *id != first))
}

fn is_about_reads(measure: Measure) -> bool {
    matches!(measure, Measure::WithoutReads | Measure::ReadDelay | Measure::LongestWait)
}

/// A run's periods with the outage that a measure stands for. A period ends where its kind of cause does.
fn outages(run: &Timeline, measure: Measure) -> Vec<Period> {
    let outage = |service: Service| match measure {
        Measure::WithoutLeader => {
            service.write_outage.filter(|cause| *cause == OutageCause::NoLeader)
        }
        _ if is_about_reads(measure) => service.read_outage,
        _ => service.write_outage,
    };
    let periods =
        merged(run.service(run.last().now()).map(|(period, service)| (period, outage(service))));
    periods.into_iter().filter_map(|(period, outage)| outage.and(Some(period))).collect()
}

fn length(period: &Period) -> Millis {
    period.end - period.start
}

pub(super) fn middle(period: &Period) -> Millis {
    period.start.midpoint(period.end)
}

/// What holds up a consumer while the partition commits records.
pub(super) fn reader_obstacle(
    run: &Timeline,
    partition: PartitionId,
    time: Millis,
) -> Option<Decision> {
    let position = run.position_at(time);
    let state = run.state_at(position);
    let kind = match state.read_obstacle(partition)? {
        ReadObstacle::OpenTransaction => DecisionKind::TransactionOpen,
        ReadObstacle::BlockedCommit => DecisionKind::Group(
            state.groups().find_map(|status| group::coordinator(&state, status))?,
        ),
        ReadObstacle::Connection => {
            DecisionKind::Group(group::GroupDecision::FetchedFromFormerLeader(
                state.former_leader_with_reader(partition)?,
            ))
        }
        _ => return None,
    };
    Some(Decision::new(kind, partition, position))
}

/// What holds the clients up in the middle of an outage.
pub(super) fn obstacle(
    run: &Timeline,
    partition: PartitionId,
    period: &Period,
) -> Option<Decision> {
    if !run.last().voters().is_empty() {
        let position = run.position_at(middle(period));
        let state = run.state_at(position);
        if let Some(kind @ DecisionKind::NoMajority { .. }) = election::quorum(&state)
            && matches!(
                state.obstacle(partition, Acks::All)?,
                Obstacle::LeaderDown(_) | Obstacle::StalledFollowers(_)
            )
        {
            return Some(Decision::new(kind, partition, position));
        }
    }
    partition_obstacle(run, partition, period)
}

fn partition_obstacle(run: &Timeline, partition: PartitionId, period: &Period) -> Option<Decision> {
    let position = run.position_at(middle(period));
    let state = run.state_at(position);
    let kind = match state.obstacle(partition, Acks::All)? {
        Obstacle::NoLeader if let Some(kind) = election::recovery(run, &state, partition) => kind,
        Obstacle::NoLeader | Obstacle::LeaderDown(_) => {
            election::leaderless(&state, partition)?;
            return election::leadership(run, partition, middle(period));
        }
        Obstacle::TooFewInSync { .. } => return below_minimum(run, partition, period),
        Obstacle::StalledFollowers(followers) if !state.accepts_writes(partition, Acks::All) => {
            DecisionKind::WaitedFor(followers.into_iter().collect())
        }
        Obstacle::FormerLeader { client: Node::Producer, former, .. } => {
            DecisionKind::WroteToFormerLeader(former)
        }
        Obstacle::LeaderUnreachable { client: Node::Producer, leader } => {
            DecisionKind::LeaderUnreachable(leader)
        }
        _ => return None,
    };
    Some(Decision::new(kind, partition, position))
}

/// What a leader does in a period in which its ISR is below the minimum: it rejects a write, or holds its high watermark.
pub(super) fn below_minimum(
    run: &Timeline,
    partition: PartitionId,
    period: &Period,
) -> Option<Decision> {
    if let Some((write, rejection)) = Write::first(run, partition, period.start, is_rejection)
        && period.contains(&rejection.at)
        && let Some(decision) = Decision::of_minimum(&write, rejection)
    {
        return Some(decision);
    }
    let position = run.position_at(middle(period));
    let state = run.state_at(position);
    let isr = IsrSize::of(&state, partition).filter(|isr| isr.is_below_minimum())?;
    let log = &state.acting_leader(partition)?.log;
    // A new leader's high watermark can be behind records that were committed long ago.
    let last = log.entries().last().and_then(|entry| state.ledger().batch_of(entry.record));
    let awaits_commit = last.is_some_and(|(id, _)| state.ledger().batch(id).committed_at.is_none());
    let rejects = run.acks() == Acks::All;
    let kind = if state.kafka().gates_high_watermark() && (!rejects || awaits_commit) {
        DecisionKind::HighWatermarkHeld(isr)
    } else if rejects {
        DecisionKind::BelowMinimum(isr)
    } else {
        return None;
    };
    Some(Decision::new(kind, partition, position))
}
