//! The decision by which writes or reads stopped, and the one by which another run went on.

use std::cmp::Reverse;
use std::ops::Range;

use highwater_answers::assessment::{Measure, OUTAGE_MS};
use highwater_engine::obstacle::Obstacle;
use highwater_engine::{Node, PartitionId};
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_protocol::sorting::SharedSort;
use highwater_scenario::Timeline;
use highwater_scenario::availability::{OutageCause, Service, merged};

use super::{Decision, DecisionKind, IsrSize, Topic};
use crate::write::{Write, is_append, is_rejection};

type Period = Range<Millis>;

pub(super) fn of_run(run: &Timeline, measure: Measure, partition: PartitionId) -> Option<Decision> {
    let outages =
        periods(run, measure)?.into_iter().filter_map(|(period, outage)| outage.and(Some(period)));
    obstacle(run, partition, &outages.max_by_key(length)?)
}

/// The decisions of the better and the worse run, in a long period in which only the worse one has an outage.
pub(super) fn of_change(
    better: &Timeline,
    worse: &Timeline,
    measure: Measure,
    partition: PartitionId,
) -> Option<[Decision; 2]> {
    let (served, stopped) = (periods(better, measure)?, periods(worse, measure)?);
    let overlaps = stopped.iter().filter(|(_, outage)| outage.is_some()).flat_map(|(own, _)| {
        let others = served.iter().filter(|(_, outage)| outage.is_none());
        others.map(|(other, _)| own.start.max(other.start)..own.end.min(other.end))
    });
    let mut overlaps = Vec::from_iter(overlaps.filter(|period| !period.is_empty()));
    overlaps.sort_shared_by_key(|period| Reverse(length(period)));
    // A much shorter period does not explain the difference.
    let least = length(overlaps.first()?) / 2;
    let mut long = overlaps.iter().filter(|period| length(period) >= least);
    let longest = long.find_map(|period| during(better, worse, partition, period))?;
    if !matches!(longest[1].kind, DecisionKind::HighWatermarkHeld(_)) {
        return Some(longest);
    }
    // A script without traffic can write nothing in the longest period. Its last rejected write explains more.
    let decisions = overlaps.iter().filter_map(|period| during(better, worse, partition, period));
    let rejections =
        decisions.filter(|[_, obstacle]| matches!(obstacle.kind, DecisionKind::Rejected(_)));
    rejections.max_by_key(|[_, obstacle]| obstacle.position).or(Some(longest))
}

fn during(
    better: &Timeline,
    worse: &Timeline,
    partition: PartitionId,
    period: &Period,
) -> Option<[Decision; 2]> {
    let obstacle = obstacle(worse, partition, period)?;
    let accepted = || {
        // A run's own outage ends with an ack, shortly after that append.
        let same = obstacle.record.as_ref().and_then(|name| Write::named(better, name));
        let append = same.as_ref().and_then(|write| {
            write.events(is_append).find(|append| period.start <= append.at + OUTAGE_MS)
        });
        same.zip(append).or_else(|| Write::first(better, partition, period.start, is_append))
    };
    let other = match obstacle.kind.topic() {
        Topic::Minimum => {
            let (write, append) = accepted()?;
            Decision::of_minimum(&write, append)?
        }
        Topic::Election => Decision::of_leadership(better, partition, middle(period))?,
        Topic::Ack => Decision::of_ack(&accepted()?.0)?,
        Topic::Copies | Topic::Mirror | Topic::Quorum => return None,
    };
    Some([other, obstacle])
}

/// A run's periods with and without the outage that a measure stands for; `None` for a measure of something else.
fn periods(run: &Timeline, measure: Measure) -> Option<Vec<(Period, Option<OutageCause>)>> {
    let outage: fn(Service) -> Option<OutageCause> = match measure {
        Measure::Rejected
        | Measure::Unknown
        | Measure::WithoutWrites
        | Measure::StoppedPartitions => |service| service.write_outage,
        Measure::WithoutLeader => {
            |service| service.write_outage.filter(|cause| *cause == OutageCause::NoLeader)
        }
        // No decision of the partition's brokers explains a wait for a transaction or for the coordinator.
        Measure::WithoutReads | Measure::ReadDelay => |service| {
            service.read_outage.filter(|cause| {
                !matches!(cause, OutageCause::OpenTransaction | OutageCause::BlockedCommit)
            })
        },
        _ => return None,
    };
    Some(merged(run.service(run.last().now()).map(|(period, service)| (period, outage(service)))))
}

fn length(period: &Period) -> Millis {
    period.end - period.start
}

fn middle(period: &Period) -> Millis {
    period.start.midpoint(period.end)
}

/// What holds the clients up in the middle of an outage.
fn obstacle(run: &Timeline, partition: PartitionId, period: &Period) -> Option<Decision> {
    let position = run.position_at(middle(period));
    let state = run.state_at(position);
    let kind = match state.obstacle(partition, Acks::All)? {
        Obstacle::NoLeader | Obstacle::LeaderDown(_) => {
            return Decision::of_leadership(run, partition, middle(period));
        }
        Obstacle::TooFewInSync { .. } => return below_minimum(run, partition, period),
        Obstacle::StalledFollowers(followers) if !state.accepts_writes(partition, Acks::All) => {
            DecisionKind::WaitedFor(followers.into_iter().collect())
        }
        Obstacle::FormerLeader { client: Node::Producer, former, .. } => {
            DecisionKind::WroteToFormerLeader(former)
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
    {
        return Decision::of_minimum(&write, rejection);
    }
    let position = run.position_at(middle(period));
    let state = run.state_at(position);
    let isr = IsrSize::of(&state, partition)
        .filter(|isr| isr.is_below_minimum() && state.kafka().gates_high_watermark())?;
    Some(Decision::new(DecisionKind::HighWatermarkHeld(isr), partition, position))
}
