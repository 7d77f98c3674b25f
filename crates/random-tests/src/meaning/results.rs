//! The score at a moment, and the result of a run.

use std::collections::BTreeSet;
use std::ops::Range;

use highwater_assessment::Moment;
use highwater_assessment::assessment::{Measure, RecordsResult, WaitsFor};
use highwater_engine::Fact;
use highwater_engine::event::ElectedFrom;
use highwater_engine::ledger::ProduceOutcome;
use highwater_engine::mirror::Site;
use highwater_engine::pair::Pair;
use highwater_messages::record_label;
use highwater_playground::strip;
use highwater_protocol::RecordId;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_storyboard::result::{RunResult, Side, WritesResult};

use super::evidence::Evidence;
use super::state::State;
use super::{Report, causes, claims_nothing, moments};

/// A write that was sent less than so long ago is in flight, and need not be counted as waiting.
const IN_FLIGHT_MS: Millis = 1_000;

/// Pauses between acknowledgements differ from an outage by the time between two records and by a backoff.
pub(super) const TOLERANCE_MS: Millis = 2_500;

/// The producer's records, counted from the events.
#[derive(Default)]
pub(super) struct Tally {
    pub(super) acknowledged: u32,
    pub(super) rejected: u32,
    pub(super) unknown: u32,
    pub(super) lost: BTreeSet<RecordId>,
    /// The times of the acknowledgements of batches that were appended.
    ack_times: Vec<Millis>,
    pub(super) rejected_bytes: u64,
    acknowledged_bytes: u64,
    /// The skips, in which acknowledgements go on if they did before.
    skips: Vec<Range<Millis>>,
    /// The times that a leader needs for batches with sizes. Such a batch is appended at once, and the next one waits.
    appends: Vec<Range<Millis>>,
}

impl Tally {
    pub(super) fn of(evidence: &Evidence<'_>, state: State<'_>) -> Tally {
        let mut tally = Tally { lost: evidence.lost(state), ..Tally::default() };
        tally.lost.retain(|it| state.batch_of(*it).is_some_and(|it| state.is_data(it)));
        for event in &evidence.events {
            if let Fact::TimeSkipped { time } = event.fact {
                tally.skips.push(event.at - time..event.at);
            }
            let Some(batch) = event
                .fact
                .batch()
                .filter(|id| !state.ledger().is_external(*id))
                .map(|id| state.0.ledger().batch(id))
                .filter(|it| state.is_data(it))
            else {
                continue;
            };
            match event.fact {
                Fact::Acked { .. } => {
                    tally.acknowledged += batch.count;
                    tally.acknowledged_bytes += state.ledger().unexpired_size(batch);
                    tally.ack_times.extend(batch.acked_append.map(|it| it.at.max(event.at)));
                    if let Some(append) =
                        batch.acked_append.filter(|_| state.ledger().batch_size(batch) > 0)
                    {
                        // It stands for many requests, which are acknowledged while it is copied.
                        let copy = state.ledger().run_time(append.at)..event.at;
                        let speed = super::sizes::append_speed(state, append.broker);
                        let size = state.ledger().batch_size(batch);
                        // The leader's speed is shared by its two followers.
                        let seconds = speed.map_or(0, |speed| (2 * size).div_ceil(speed));
                        let parts = seconds.max(batch.count.into());
                        let step = (copy.end.saturating_sub(copy.start) / parts).max(1_000);
                        let times = copy.rev().step_by(step as usize);
                        tally.ack_times.extend(times.take(parts as usize));
                        if let Some(speed) = speed {
                            // A skip adds to the size, and a record has a second of writes without it.
                            let time = (size * 1_000 / speed).min(u64::from(batch.count) * 1_000);
                            tally.appends.push(event.at..event.at + time + 1_000);
                        }
                    }
                }
                Fact::Refused { .. } => {
                    tally.rejected += batch.count;
                    tally.rejected_bytes += state.ledger().batch_size(batch);
                }
                Fact::Unknown { .. } => tally.unknown += batch.count,
                _ => {}
            }
        }
        tally.ack_times.sort_unstable();
        tally
    }

    /// At the end of a run. The writes include those after a failover; the losses are the source's.
    pub(super) fn for_clients(evidence: &Evidence<'_>) -> Tally {
        let mut tally = Tally::of(evidence, State(evidence.run.last()));
        if evidence.run.pair().is_some_and(Pair::has_failed_over) {
            let run = evidence.run.showing(Site::Target);
            let target = Tally::of(&Evidence::at_end(&run), State(run.last()));
            tally.acknowledged += target.acknowledged;
            tally.rejected += target.rejected;
            tally.rejected_bytes += target.rejected_bytes;
            tally.unknown += target.unknown;
            tally.ack_times.extend(target.ack_times);
            tally.ack_times.sort_unstable();
        }
        tally
    }

    /// The long pauses between acknowledgements, up to the end of a run.
    pub(super) fn pauses(&self, end: Millis) -> Vec<Millis> {
        let times: Vec<Millis> = [&[0][..], &self.ack_times, &[end]].concat();
        let skipped = |from, to| -> Millis {
            self.skips
                .iter()
                .filter(|it| from <= it.start && it.end <= to)
                .map(|it| it.end - it.start)
                .sum()
        };
        times
            .windows(2)
            .filter(|it| it[1] - it[0] > TOLERANCE_MS + skipped(it[0], it[1]))
            .filter(|gap| {
                !self.appends.iter().any(|time| time.start == gap[0] && gap[1] <= time.end)
            })
            .map(|it| it[1] - it[0])
            .collect()
    }
}

/// Whether a run's pauses show its outages: it has one partition, with traffic from start to end.
pub(super) fn has_steady_traffic(evidence: &Evidence<'_>) -> bool {
    let run = evidence.run;
    State(run.last()).data_partitions().count() == 1
        && run.last_clusters().active().has_traffic()
        && run.clusters_at(run.position_at(0)).active().has_traffic()
        && !evidence.has(|it| *it == Fact::ProducerCrashed)
}

/// Every record that was sent is in exactly one count.
pub(super) fn check_counts(report: &mut Report, evidence: &Evidence<'_>, moment: Moment<'_>) {
    let (cluster, score) = (moment.cluster(), evidence.run.score_at(moment.position));
    let state = State(&cluster);
    let tally = Tally::of(evidence, state);
    let answered = [score.acknowledged, score.rejected, strip::timed_out(&state)];
    report.check(
        state,
        &("The answered records", answered),
        answered == [tally.acknowledged, tally.rejected, tally.unknown].map(u64::from),
    );
    report.check(state, &("The lost records", score.lost), score.lost as usize == tally.lost.len());
    if let Some(bytes) = score.bytes {
        let lost = super::sizes::size_of(state, tally.lost.iter().copied());
        report.check(
            state,
            &bytes,
            [bytes.acknowledged, bytes.rejected, bytes.lost]
                == [tally.acknowledged_bytes, tally.rejected_bytes, lost],
        );
    }
    let (mut overdue, mut in_flight) = (state.traffic().buffered(), 0);
    for (id, batch) in state
        .ledger()
        .batches()
        .filter(|(_, it)| it.outcome == ProduceOutcome::Pending && state.is_data(it))
    {
        let is_new = evidence.sent.get(&id).is_none_or(|at| {
            state.ledger().run_time(state.node_time().saturating_sub(IN_FLIGHT_MS)) < *at
                || state.now() < at + IN_FLIGHT_MS
        });
        *(if is_new { &mut in_flight } else { &mut overdue }) += batch.count;
    }
    let waiting = strip::waiting(&state);
    report.check(
        state,
        &("The waiting records", waiting),
        (overdue..=overdue + in_flight).contains(&waiting),
    );
}

pub(super) fn check(report: &mut Report, evidence: &Evidence<'_>) {
    if let Some(result) = RunResult::of(evidence.run) {
        check_side(report, evidence, &result.now);
        causes::check(report, None, evidence, &result);
        moments::check(report, None, evidence.run, &result);
    }
}

pub(super) fn check_side(report: &mut Report, evidence: &Evidence<'_>, side: &Side) {
    let state = State(evidence.run.last());
    let tally = Tally::for_clients(evidence);
    let (records, writes) = (side.records_result(), side.writes_result());
    report.check(state, &writes, writes_hold(evidence, &tally, writes));
    for (harm, count) in [(Measure::Rejected, tally.rejected), (Measure::Unknown, tally.unknown)] {
        report.check(
            state,
            &("The result names", harm),
            count == 0 || side.further_harms().any(|named| named == harm),
        );
    }
    if let Some(pair) = evidence.run.pair().filter(|it| it.has_failed_over()) {
        return report.check(state, &records, hold_after_failover(pair, records));
    }
    report.check(state, &records, records_hold(evidence, &tally, records));
    if let Some(record) = &side.record {
        let is_lost = tally
            .lost
            .iter()
            .any(|it| *record.name == record_label(&state.ledger().record_name(*it)));
        report.check(state, record, record.is_lost == is_lost);
    }
    if let Some(copies) = side.copies {
        report.check(state, &copies, super::sizes::copies_hold(evidence, copies));
    }
}

fn records_hold(evidence: &Evidence<'_>, tally: &Tally, result: RecordsResult) -> bool {
    let (state, lost) = (State(evidence.run.last()), &tally.lost);
    let lost_acks = || lost.iter().filter_map(|it| state.batch_of(*it)).map(|it| it.acks);
    let oldest = || {
        let of = |id| {
            evidence
                .committed
                .iter()
                .find(|it| state.batch_of(**it).is_some_and(|it| it.partition == id))
        };
        state.data_partitions().filter_map(of)
    };
    let is_all_lost = !lost.is_empty() && oldest().all(|it| lost.contains(it));
    match result {
        RecordsResult::NothingLost => {
            lost.is_empty()
                && !evidence.has(|fact| {
                    matches!(fact, Fact::StaleMajority { .. } | Fact::StaleControllerElected { .. })
                })
                && state.data_partitions().all(|id| state.leader(id).is_some())
                && evidence
                    .run
                    .pair()
                    .is_none_or(|it| super::pair::lacking(it).contains(&it.counts().lag))
        }
        RecordsResult::MetadataLost => {
            super::metadata::is_lost(evidence, state)
                || evidence.run.pair().is_some_and(|pair| pair.target.metadata_loss().is_some())
        }
        RecordsResult::NoneWritten => tally.acknowledged == 0,
        RecordsResult::Undecided => claims_nothing("it says that the run does not show the answer"),
        RecordsResult::OtherHarm(_) => {
            lost.is_empty()
                && (state.groups().next().is_some()
                    || state.ledger().has_transactions()
                    || state.one_sided_events().next().is_some()
                    || evidence.run.pair().is_some_and(|it| {
                        *super::pair::lacking(it).end() > 0 || !it.target.verdicts().is_empty()
                    })
                    || evidence.has(|it| matches!(it, Fact::Broken(_))))
        }
        RecordsResult::Lost(count) => {
            count as usize == lost.len() && lost_acks().all(|it| it != Acks::None)
        }
        RecordsResult::SentLost(count) => {
            count as usize == lost.len() && lost_acks().any(|it| it == Acks::None)
        }
        RecordsResult::MissingInTarget(_) => false,
        RecordsResult::PartitionLost => oldest().any(|it| lost.contains(it)),
        RecordsResult::LogLost => is_all_lost,
        RecordsResult::EmptyLastLeader => {
            is_all_lost
                && evidence.has(|it| {
                    matches!(it, Fact::LeaderElected { from: ElectedFrom::LastKnownLeader, .. })
                })
        }
    }
}

/// What counts then is what the target has.
fn hold_after_failover(pair: Pair<'_>, result: RecordsResult) -> bool {
    let (lacking, lag) = (super::pair::lacking(pair), pair.counts().lag);
    let lost_there: u32 = pair.target.lost_records().values().sum();
    match result {
        RecordsResult::MetadataLost => {
            pair.source.metadata_loss().or(pair.target.metadata_loss()).is_some()
        }
        RecordsResult::NothingLost => lacking.contains(&0),
        RecordsResult::OtherHarm(_) | RecordsResult::NoneWritten => lacking.contains(&lag),
        RecordsResult::Undecided => claims_nothing("it says that the run does not show the answer"),
        RecordsResult::MissingInTarget(count) => lacking.contains(&(count as u32 + lag)),
        RecordsResult::Lost(count) | RecordsResult::SentLost(count) => {
            (*lacking.start()..=lacking.end() + lost_there).contains(&(count as u32 + lag))
        }
        RecordsResult::PartitionLost | RecordsResult::LogLost | RecordsResult::EmptyLastLeader => {
            lacking.end() + lost_there > 0
        }
    }
}

fn writes_hold(evidence: &Evidence<'_>, tally: &Tally, result: WritesResult) -> bool {
    let (end, failed) = (evidence.run.last().now(), tally.rejected + tally.unknown);
    let (pauses, is_steady) = (tally.pauses(end), has_steady_traffic(evidence));
    let pause_for = |ms: Millis| {
        !is_steady || ms.abs_diff(pauses.iter().sum()) <= TOLERANCE_MS * pauses.len().max(1) as u64
    };
    match result {
        WritesResult::WentOn => failed == 0 && pause_for(0),
        WritesResult::Slowed(ms) => {
            failed == 0 && evidence.run.last().ledger().ack_latencies().any(|(_, it)| it == ms)
        }
        WritesResult::Waited(ms) | WritesResult::Paused(ms) => failed == 0 && pause_for(ms),
        WritesResult::WaitedForRepair(ms) => failed == 0 && pause_for(ms) && has_repair(evidence),
        WritesResult::NotAttempted => failed == 0 && !evidence.run.is_live(),
        WritesResult::WaitsGrew(ms) => {
            failed == 0 && evidence.run.last().ledger().ack_latencies().any(|(_, time)| time == ms)
        }
        WritesResult::Stopped(ms) => {
            let unsent = super::producers::value(evidence.run, Measure::NeverSent);
            (failed > 0 || unsent > 0) && pause_for(ms)
        }
        WritesResult::UntilFailover(ms) => {
            pause_for(ms)
                && evidence.events.iter().any(|it| {
                    matches!(it.fact, Fact::FailedOver { .. })
                        && evidence
                            .run
                            .clusters_at(
                                evidence
                                    .run
                                    .position_at(it.at - ms)
                                    .min(evidence.run.position_of(it.id).unwrap_or(0)),
                            )
                            .source()
                            .brokers()
                            .iter()
                            .all(|it| !it.is_up())
                })
        }
        WritesResult::StillStopped(WaitsFor::LowerWriteRate) => {
            super::sizes::is_overloaded(State(evidence.run.last_clusters().active()))
        }
        WritesResult::StillStopped(WaitsFor::FasterLeader) => {
            super::producers::has_saturated_leader(State(evidence.run.last_clusters().active()))
        }
        WritesResult::StillStopped(_) => {
            !is_steady || tally.ack_times.last().is_none_or(|at| at + IN_FLIGHT_MS < end)
        }
        WritesResult::NotSimulated => evidence.run.last_clusters().next_at().is_none(),
        WritesResult::NeverWork => tally.acknowledged == 0,
    }
}

/// Whether a node or a link has come back in a run.
pub(super) fn has_repair(evidence: &Evidence<'_>) -> bool {
    evidence.has(|fact| {
        matches!(
            fact,
            Fact::Started { .. } | Fact::ControllerStarted { .. } | Fact::LinkHealed { .. }
        )
    })
}
