//! Chooses the moment at which playback holds: a loss if there is one, or else an outage, or else an acknowledgement.

use std::ops::Range;

use highwater_assessment::assessment::{LONG_OUTAGE_MS, Measure, OUTAGE_MS, outage_periods};
use highwater_assessment::comparison::Comparison;
use highwater_engine::Fact;
use highwater_engine::table::SmallSet;
use highwater_messages::capacity::LONG_MS;
use highwater_protocol::lag::Millis;
use highwater_scenario::availability::{OutageCause, merged};
use highwater_scenario::outcome::user_partitions;
use highwater_scenario::{RunOutcome, Timeline};

use super::failover;
use super::record::{MarkedRecord, first_lost};
use super::{LEAD_MS, Side};
use crate::Which;
use crate::cause::{Cause, DecisionKind, IsrSize, metadata};
use crate::write::Write;

/// Long enough for the records that have waited to be replicated.
const SETTLE_MS: Millis = 400;
/// Long enough for an election after a crash.
const FAILOVER_MS: Millis = 11_000;
/// So long before the end of an outage, its repair has not begun.
const REPAIR_MS: Millis = 3_000;

/// Each run at the decisive moment. The last run is the present one. Without a `start`, that moment is the end.
pub(super) fn decisive<const N: usize>(
    runs: [&Timeline; N],
    comparison: &Comparison,
    start: Option<Millis>,
) -> [Side; N] {
    let assessments = [comparison.before, comparison.now];
    let mut sides: [Side; N] = std::array::from_fn(|run| Side::at_end(runs[run], assessments[run]));
    let lost_more_before =
        comparison.difference(Measure::Lost).is_some_and(|loss| !loss.is_worse_now);
    let (worse, better) = if lost_more_before { (0, N - 1) } else { (N - 1, 0) };
    let write = first_lost(runs[worse], runs[better]);
    let time = start.map(|start| {
        let only_outages_differ = !comparison.differs_in(Measure::Lost)
            && [Measure::WithoutWrites, Measure::WithoutReads]
                .into_iter()
                .any(|outage| comparison.differs_in(outage));
        let lost = sides[worse].assessment.outcome.lost;
        let without_reads =
            (0..N).rev().find(|run| assessments[*run].blocks_mainly_reads()).map(|run| runs[run]);
        if let Some(time) =
            runs.iter().rev().find_map(|run| Some(run.time_at(metadata::decisive_position(run)?)))
        {
            time
        } else if let Some(time) = failover::time(runs[N - 1]) {
            time
        } else if only_outages_differ && let Some(period) = longest_difference(runs[0], runs[N - 1])
        {
            before_repair(period)
        } else if lost > 0 {
            of_loss(&runs, runs[worse], lost, write.as_ref().map(|write| &*write.name))
        } else if let Some(period) =
            without_reads.and_then(|run| read_outages(run).into_iter().max_by_key(length))
        {
            before_repair(period)
        } else if let Some(time) = of_rebuild(runs[N - 1]) {
            time
        } else {
            let time = of_outage(runs[N - 1])
                .unwrap_or_else(|| before_last_stop(runs[N - 1]).max(start) + FAILOVER_MS);
            let acks_differ = comparison.differs_in(Measure::AckTime);
            next_ack(&runs, time).filter(|_| acks_differ).unwrap_or(time)
        }
    });
    for (side, run) in sides.iter_mut().zip(runs) {
        side.hold_at(run, time.map_or(run.len(), |time| run.position_at(time)), write.as_ref());
    }
    sides
}

impl Side {
    fn hold_at(&mut self, run: &Timeline, position: usize, write: Option<&Write<'_>>) {
        let state = run.state_at(position);
        self.position = position;
        self.stopped =
            user_partitions(&state).filter(|id| !state.serves_producer(*id, run.acks())).collect();
        self.record = if self.assessment.outcome.has_failed_over() {
            failover::first_missing(run)
        } else {
            write.and_then(|write| MarkedRecord::shown(run, position, &write.in_run(run)?.name))
        };
    }
}

/// Moves the result to a picture that shows its cause.
pub(super) fn hold_for_cause(sides: &mut [(Which, &Timeline, &mut Side)], cause: &Cause) {
    let earlier =
        sides.iter().find_map(|(which, run, side)| before_isr_recovers(cause, *which, run, side));
    if let Some((time, record)) = earlier {
        for (_, run, side) in sides.iter_mut() {
            side.hold_at(run, run.position_at(time), Some(&record));
        }
    }
    hold_for_quorum(sides, cause);
    hold_for_group(sides, cause);
}

/// Moves the result of an outage to a time without a majority. The controllers can return long before the outage ends.
fn hold_for_quorum(sides: &mut [(Which, &Timeline, &mut Side)], cause: &Cause) {
    if sides.iter().any(|(_, run, side)| side.record.is_some() || !run.is_live()) {
        return;
    }
    let time = sides.iter().find_map(|(which, run, side)| {
        let decision = cause.decision(*which)?;
        let has_recovered = run.state_at(side.position).active_controller().is_some();
        (matches!(decision.kind, DecisionKind::NoMajority { .. }) && has_recovered)
            .then(|| run.time_at(decision.position))
    });
    let Some(time) = time else { return };
    for (_, run, side) in sides {
        side.hold_at(run, run.position_at(time), None);
    }
}

/// The last time at which a picture shows both a lost record and the small ISR that its cause names, with that record.
/// `None` if the ISR is still that small where the result holds.
fn before_isr_recovers<'a>(
    cause: &Cause,
    which: Which,
    run: &'a Timeline,
    side: &Side,
) -> Option<(Millis, Write<'a>)> {
    let record = side.record.as_ref().filter(|record| record.is_lost && run.is_live())?;
    let decision = cause.decision(which).filter(|decision| {
        matches!(
            decision.kind,
            DecisionKind::Accepted(_)
                | DecisionKind::AcceptedAfterFinalizing { .. }
                | DecisionKind::ElectedWithout(_)
        )
    })?;
    let size = |position| Some(IsrSize::listed(&run.state_at(position), record.partition)?.size);
    let decided = size(decision.position)?;
    if size(side.position)? <= decided {
        return None;
    }
    let held = run.time_at(side.position);
    let recovery = run.events().rfind(|event| {
        event.at <= held
            && matches!(&event.fact, Fact::IsrChanged { partition, from, to, .. }
                if *partition == record.partition && from.len() <= decided && to.len() > decided)
    })?;
    let time = recovery.at.checked_sub(1)?;
    let position = run.position_at(time);
    let has_all_losses =
        RunOutcome::of_records(&run.state_at(position)).lost == side.assessment.outcome.lost;
    MarkedRecord::shown(run, position, &record.name)
        .filter(|_| has_all_losses)
        .and_then(|record| Some((time, Write::named(run, &record.name)?)))
}

/// Moves the result to the decision of a group, which can come long after the brokers have recovered.
fn hold_for_group(sides: &mut [(Which, &Timeline, &mut Side)], cause: &Cause) {
    let times = sides.iter().filter_map(|(which, run, _)| {
        let decision = cause.decision(*which).filter(|decision| decision.group.is_some())?;
        Some(run.time_at(decision.position))
    });
    let Some(time) = times.max() else { return };
    for (_, run, side) in sides.iter_mut().filter(|(.., side)| side.record.is_none()) {
        side.position = side.position.max(run.position_at(time));
    }
}

/// A time at which a run has lost all that it will. If the lost record is still drawn when writes resume, it is then.
fn of_loss(runs: &[&Timeline], run: &Timeline, lost: u64, name: Option<&str>) -> Millis {
    let positions: Vec<usize> = (0..=run.len()).collect();
    let is_earlier =
        |position: &usize| RunOutcome::of_records(&run.state_at(*position)).lost < lost;
    let complete = run.time_at(positions.partition_point(is_earlier));
    let ends = runs.iter().flat_map(|run| outages(run)).map(|outage| outage.end);
    let resumed: SmallSet<Millis> =
        ends.filter(|end| (complete..complete + LONG_OUTAGE_MS).contains(end)).collect();
    let times = resumed.iter().copied().rev().chain([complete]).map(|time| time + SETTLE_MS);
    let is_shown = |time: &Millis| {
        name.is_none_or(|name| MarkedRecord::shown(run, run.position_at(*time), name).is_some())
    };
    times.chain([complete, complete.saturating_sub(REPAIR_MS)]).find(is_shown).unwrap_or(complete)
}

/// Halfway through the copies of a run with sizes, or at its end if one never finishes.
fn of_rebuild(run: &Timeline) -> Option<Millis> {
    if run.last().catch_ups().iter().any(|it| it.time_left.is_none()) {
        return Some(run.last().now());
    }
    let times = run.skips_in_rebuilds();
    times.get(times.len().checked_sub(1)? / 2).map(|at| at + SETTLE_MS)
}

/// Just after a failover, or within a longer outage.
fn of_outage(run: &Timeline) -> Option<Millis> {
    let outage =
        outages(run).into_iter().max_by_key(length).filter(|it| length(it) >= OUTAGE_MS)?;
    Some(if length(&outage) < LONG_OUTAGE_MS {
        outage.end + SETTLE_MS
    } else {
        before_repair(outage)
    })
}

/// Shortly before the last broker stops, or 0 if none does.
fn before_last_stop(run: &Timeline) -> Millis {
    let stop = run.events().rfind(|event| matches!(event.fact, Fact::Stopped { .. }));
    stop.map_or(0, |stop| stop.at.saturating_sub(LEAD_MS))
}

/// When the faster run acknowledges the next record.
fn next_ack(runs: &[&Timeline], after: Millis) -> Option<Millis> {
    let acks = runs.iter().flat_map(|run| run.last().ledger().ack_latencies());
    acks.filter(|(sent, _)| *sent >= after).map(|(sent, latency)| sent + latency).min()
}

/// The longest time in which only one run accepts writes, or else in which only one has a leader.
fn longest_difference(a: &Timeline, b: &Timeline) -> Option<Range<Millis>> {
    let end = a.last().now().min(b.last().now());
    // A period ends where its cause does, so the producer's backoff after a repair is not part of it.
    let [own, others] = [a, b].map(|run| {
        merged(run.service(end).map(|(period, service)| (period, service.write_outage)))
    });
    let lacks_leader =
        |outage: Option<OutageCause>| outage.map(|cause| cause == OutageCause::NoLeader);
    let overlaps = own.iter().flat_map(|(own, state)| {
        others.iter().filter(move |(_, other)| lacks_leader(*other) != lacks_leader(*state)).map(
            move |(period, other)| {
                let overlap = own.start.max(period.start)..own.end.min(period.end);
                let is_about_writes = state.is_none() || other.is_none();
                (is_about_writes && length(&overlap) >= OUTAGE_MS, overlap)
            },
        )
    });
    let (_, longest) =
        overlaps.max_by_key(|(is_about_writes, it)| (*is_about_writes, length(it)))?;
    Some(longest).filter(|period| length(period) >= OUTAGE_MS)
}

fn outages(run: &Timeline) -> Vec<Range<Millis>> {
    outage_periods(&Vec::from_iter(run.service(run.last().now())), |service| service.write_outage)
}

fn read_outages(run: &Timeline) -> Vec<Range<Millis>> {
    outage_periods(&Vec::from_iter(run.service(run.last().now())), |service| service.read_outage)
}

fn before_repair(period: Range<Millis>) -> Millis {
    // So long an outage waits for a copy, whose progress shows best halfway.
    if length(&period) >= LONG_MS {
        return period.start.midpoint(period.end);
    }
    period.end - REPAIR_MS.min(length(&period).div_ceil(2))
}

fn length(period: &Range<Millis>) -> Millis {
    period.end.saturating_sub(period.start)
}
