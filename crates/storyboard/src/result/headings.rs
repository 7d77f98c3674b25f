//! The few words above each of two pictures.

use highwater_assessment::assessment::{Measure, OUTAGE_MS, ResultLine, Severity, outage_periods};
use highwater_assessment::comparison::Comparison;
use highwater_engine::capacity::Amount;
use highwater_engine::obstacle::Obstacle;
use highwater_engine::{Cluster, Node};
use highwater_messages::playground::Text;
use highwater_messages::{Lang, assessment, consumers, mirror, result as words, tradeoffs};
use highwater_protocol::produce::Acks;
use highwater_scenario::Timeline;
use highwater_scenario::availability::{OutageCause, Service};
use highwater_scenario::outcome::user_partitions;

use super::{RunResult, Side};
use crate::label::{CellLabel, short_harm};
use crate::write::lost_records;

impl RunResult {
    /// What stands above the pictures before and now while they show the result, given each run and its position.
    /// The two differ only in what the comparison has found.
    #[must_use]
    pub fn headings(&self, shown: [(&Timeline, usize); 2], lang: Lang) -> [Vec<ResultLine>; 2] {
        let comparable = self.comparison().filter(|comparison| comparison.not_comparable.is_none());
        let Some((before, comparison)) = self.before().zip(comparable) else {
            return Default::default();
        };
        let sides = [before, &self.now];
        let losses_differ = comparison.differs_in(Measure::Lost);
        let groups = sides.map(|side| side.group_verdict(lang));
        if !losses_differ && groups.iter().any(Option::is_some) {
            let unharmed = || ResultLine::short(Severity::Unknown, mirror::skips_nothing(lang));
            return groups.map(|verdict| vec![verdict.unwrap_or_else(unharmed)]);
        }
        let states = shown.map(|(run, position)| availability(run, position, lang));
        let are_states_typical = are_typical(&states, comparison);
        [0, 1].map(|run| {
            let state = are_states_typical.then(|| states[run].clone());
            let records = sides[run].records_heading(shown[run].0, comparison, lang);
            // A loss is shown at the moment of an election, when whether writes work says little.
            let writes = sides[run]
                .writes_heading(comparison, lang)
                .or(state)
                .filter(|_| !losses_differ || records.is_none());
            writes.into_iter().chain(records).collect()
        })
    }
}

const OUTAGES: [Measure; 4] = [
    Measure::WithoutWrites,
    Measure::WithoutReads,
    Measure::WithoutLeader,
    Measure::StoppedPartitions,
];

/// Whether the states of one moment agree with the comparison of the whole runs.
fn are_typical([before, now]: &[ResultLine; 2], comparison: &Comparison) -> bool {
    let explains = |measure| {
        comparison.difference(measure).is_some_and(|difference| {
            let worse = if difference.is_worse_now { now } else { before };
            worse.severity == Severity::Outage
        })
    };
    before == now || OUTAGES.into_iter().chain([Measure::Rejected]).any(explains)
}

impl Side {
    /// What sets the writes or the groups apart, unless that is an outage.
    fn writes_heading(&self, comparison: &Comparison, lang: Lang) -> Option<ResultLine> {
        let run = &self.assessment;
        if OUTAGES.into_iter().any(|outage| comparison.differs_in(outage)) {
            return None;
        }
        self.unsuccessful_writes(lang).or_else(|| self.group_heading(comparison, lang)).or_else(
            || {
                let text = match run.setup.acks {
                    Acks::None => words::no_ack(lang),
                    _ => words::ack(lang, run.figure(Measure::AckTime, lang)),
                };
                comparison
                    .differs_in(Measure::AckTime)
                    .then(|| ResultLine::short(Severity::Unknown, text))
            },
        )
    }

    fn group_heading(&self, comparison: &Comparison, lang: Lang) -> Option<ResultLine> {
        let run = &self.assessment;
        let text = match run.group_delay().filter(|_| !run.harms_records())? {
            Measure::GroupStopped => consumers::short_stopped(lang),
            _ if comparison.differs_in(Measure::LongestWait) => {
                short_harm(run, Measure::LongestWait, lang)
            }
            Measure::GroupFallsBehind => consumers::short_behind(lang),
            _ => return None,
        };
        Some(ResultLine::short(Severity::Outage, text))
    }

    fn unsuccessful_writes(&self, lang: Lang) -> Option<ResultLine> {
        let run = &self.assessment;
        let harm = [Measure::Rejected, Measure::Unknown]
            .into_iter()
            .find(|harm| run.harm(*harm).is_some())?;
        Some(ResultLine::short(Severity::Outage, short_harm(run, harm, lang)))
    }

    /// Whether the run loses records, but none in the partition that its picture shows alone.
    fn loses_only_elsewhere(&self, timeline: &Timeline) -> bool {
        let (end, outcome) = (timeline.last(), &self.assessment.outcome);
        let is_here = |record| {
            let batch = end.ledger().batch_of(record).map(|(id, _)| end.ledger().batch(id));
            batch.is_some_and(|batch| batch.partition == self.subject.partition)
        };
        outcome.lost > 0
            && self.assessment.partitions > 1
            && !outcome.has_failed_over()
            && !lost_records(end, Measure::Lost).any(is_here)
    }

    fn records_heading(
        &self,
        timeline: &Timeline,
        comparison: &Comparison,
        lang: Lang,
    ) -> Option<ResultLine> {
        let run = &self.assessment;
        let text = match &self.record {
            Some(record) if record.is_lost && run.amount(Measure::Lost) == Amount::Records(1) => {
                words::record_lost(lang, &record.name)
            }
            _ if self.loses_only_elsewhere(timeline) => tradeoffs::lost_elsewhere(lang),
            _ if run.harms_records() => CellLabel::of(run, lang).headline,
            _ if !run.keeps_records() || !comparison.differs_in(Measure::Lost) => return None,
            None if run.outcome.acknowledged == 0
                && let Some(writes) = self.unsuccessful_writes(lang) =>
            {
                return Some(writes);
            }
            _ if run.fails_over_without_loss() => {
                return Some(ResultLine::short(
                    Severity::Unknown,
                    mirror::none_lost_this_time(lang),
                ));
            }
            Some(_) if comparison.before.outcome.lost.max(comparison.now.outcome.lost) > 1 => {
                words::all_kept(lang)
            }
            Some(record) => words::record_kept(lang, &record.name),
            None => run.short_loss(lang),
        };
        Some(ResultLine::short(run.records_severity(), text))
    }
}

/// Whether a run with traffic serves its clients at a position.
#[must_use]
pub fn write_state(run: &Timeline, position: usize, lang: Lang) -> Option<ResultLine> {
    (run.is_live() && run.clusters_at(position).active().producer().is_up())
        .then(|| availability(run, position, lang))
}

/// Whether any run would serve its clients at a position.
#[must_use]
pub fn availability(run: &Timeline, position: usize, lang: Lang) -> ResultLine {
    let clusters = run.clusters_at(position);
    let state = clusters.active();
    let service = Service::of(state, run.acks());
    let (stopped, total) = (service.stopped_partitions as usize, user_partitions(state).count());
    // A write that only waits for the next message succeeds.
    let noticeable = |outage: fn(&Service) -> Option<OutageCause>| {
        outage(&service).filter(|cause| {
            matches!(cause, OutageCause::NoLeader | OutageCause::BelowMinimum)
                || lasts(run, state, outage)
        })
    };
    let text = match noticeable(|service| service.write_outage) {
        Some(_) if stopped < total => words::some_stopped(lang, stopped, total),
        Some(OutageCause::NoLeader) if lists_all_leaders(state) => words::leader_down(lang),
        Some(OutageCause::NoLeader) => Text::NoLeader.text(lang).to_owned(),
        Some(_) => words::blocked(lang),
        None if writes_to_former_leader(state) => words::at_former_leader(lang),
        None if noticeable(|service| service.read_outage).is_some() => assessment::no_reads(lang),
        None => return ResultLine::short(Severity::Unknown, Text::Writable.text(lang).to_owned()),
    };
    ResultLine::short(Severity::Outage, text)
}

/// Whether the outage in this state is long enough to count, or goes on until the run ends.
fn lasts(run: &Timeline, state: &Cluster, outage: fn(&Service) -> Option<OutageCause>) -> bool {
    let periods = Vec::from_iter(run.service(run.last().now() + OUTAGE_MS));
    outage_periods(&periods, outage)
        .iter()
        .any(|period| period.contains(&state.now()) && period.end - period.start >= OUTAGE_MS)
}

/// Whether every partition still has a leader in the controller's metadata.
fn lists_all_leaders(state: &Cluster) -> bool {
    user_partitions(state)
        .filter_map(|id| state.registration(id))
        .all(|partition| partition.leader.is_some())
}

/// Such writes can be acknowledged, and the new leader never gets them.
fn writes_to_former_leader(state: &Cluster) -> bool {
    let mut obstacles =
        state.traffic().running().filter_map(|flow| state.obstacle(flow.partition, flow.acks));
    obstacles
        .any(|obstacle| matches!(obstacle, Obstacle::FormerLeader { client: Node::Producer, .. }))
}
