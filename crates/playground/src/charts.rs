//! The charts on the timeline: ISR size against the minimum, time to acknowledge, and consumer lag.
//!
//! ISR and lag are sampled, as a dashboard would. A live run is laid out by time, and a scripted one by position.

use std::fmt::Write;

use highwater_assessment::outcome::ack_latency;
use highwater_engine::Cluster;
use highwater_engine::age::Unfinished;
use highwater_engine::capacity::Amount;
use highwater_messages::{Label, Lang};
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_protocol::sorting::SharedSort;
use highwater_scenario::Timeline;
use highwater_scenario::outcome::user_partitions;
use highwater_scenario::own_cluster::ProducerSetup;

use crate::strip;

/// The width of every chart's coordinates.
pub const WIDTH: u64 = 1_000;
/// Their height.
pub const HEIGHT: u64 = 100;

/// The time between two samples of a live run.
const SAMPLE_MS: Millis = 500;
/// The most samples of a scripted run.
const SAMPLES_MAX: usize = 200;

/// The least that the top of a chart stands for, so that the values of a healthy cluster are drawn low.
const LATENCY_TOP_MS: Millis = 100;
const LAG_TOP: u64 = 5;

/// The values of the charts in one state.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Sample {
    /// The ISR size of the partition that is nearest to its minimum.
    pub isr: u64,
    /// That minimum.
    pub min_isr: u64,
    /// That partition's number of replicas.
    replicas: u64,
    /// The lag of the groups, or of the consumer without one; `None` without a consumer or a leader.
    pub lag: Option<Amount>,
}

impl Sample {
    /// Reads a state.
    #[must_use]
    pub fn of(state: &Cluster) -> Sample {
        let sizes = user_partitions(state).filter_map(|id| {
            let known = state.registration(id)?;
            Some(
                [known.isr.len(), state.controller_min_isr(id), known.replicas.len()]
                    .map(|it| it as u64),
            )
        });
        let [isr, min_isr, replicas] =
            sizes.min_by_key(|[isr, min, _]| *isr as i64 - *min as i64).unwrap_or_default();
        let own_lag = || {
            let consumer = state.consumer()?;
            let end = state.acting_leader(consumer.partition)?.log.high_watermark();
            state.total_lag([(consumer.partition, end.0.saturating_sub(consumer.position.0))])
        };
        Sample { isr, min_isr, replicas, lag: state.lag_of_groups().or_else(own_lag) }
    }
}

/// One chart as SVG path data.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct Chart {
    /// The values.
    pub line: String,
    /// The limit that they are held against, or nothing.
    pub limit: String,
    /// The value at its top.
    pub top: u64,
}

/// The samples of a run, each with its place on the timeline.
#[derive(Clone, Default, Debug)]
pub struct Charts(Vec<(u64, Sample)>);

impl Charts {
    /// Samples what has been recorded since the last call. Another run needs a new value.
    pub fn extend(&mut self, run: &Timeline) {
        let (first, step) = match run.is_live() {
            // Traffic is written at round times, and a record in flight is no lag.
            true => (SAMPLE_MS / 2, SAMPLE_MS),
            false => (0, run.len().div_ceil(SAMPLES_MAX).max(1) as u64),
        };
        let mut at = self.0.last().map_or(first, |(at, _)| at + step);
        while at <= end(run) {
            let position = if run.is_live() { run.position_at(at) } else { at as usize };
            self.0.push((at, Sample::of(&run.state_at(position))));
            // One sample covers a skipped time, which can last for days.
            let has_next = run.is_live() && position < run.len();
            let unchanged = if has_next { run.time_at(position + 1).saturating_sub(at) } else { 0 };
            at += unchanged.max(1).next_multiple_of(step);
        }
    }

    /// The ISR size, with the minimum as its limit.
    #[must_use]
    pub fn isr(&self, run: &Timeline) -> Chart {
        let top = self.0.iter().map(|(_, it)| it.replicas.max(it.min_isr)).max().unwrap_or(0);
        let path = |value: fn(&Sample) -> u64| {
            steps(self.0.iter().map(|(at, it)| (*at, Some(value(it)))), end(run), top)
        };
        Chart { line: path(|it| it.isr), limit: path(|it| it.min_isr), top }
    }

    /// The consumer lag; `None` if nothing consumes.
    #[must_use]
    pub fn lag(&self, run: &Timeline) -> Option<Chart> {
        let lags = || self.0.iter().map(|(at, sample)| (*at, sample.lag.map(Amount::number)));
        // A record of a load stands for a second of writes.
        let record = ProducerSetup::of(run.model()).write_rate.unwrap_or(1);
        let top = lags().filter_map(|(_, lag)| lag).max()?.max(LAG_TOP * record);
        let line = steps(lags(), end(run), top);
        Some(Chart { line, limit: String::new(), top })
    }
}

/// The time to acknowledge of each record, at the time when it was sent; `None` if none was acknowledged.
#[must_use]
pub fn latency(run: &Timeline) -> Option<Chart> {
    let latencies = || run.last().ledger().ack_latencies();
    let top = latencies()
        .map(|(_, ms)| ms)
        .max()
        .filter(|_| run.acks() != Acks::None)?
        .max(LATENCY_TOP_MS);
    let place = |time| if run.is_live() { time } else { run.position_at(time) as u64 };
    let mut points: Vec<_> = latencies().map(|(sent, ms)| (place(sent), Some(ms))).collect();
    points.sort_shared();
    Some(Chart { line: steps(points.into_iter(), end(run), top), limit: String::new(), top })
}

/// The time to acknowledge of the newest acknowledged record.
#[must_use]
pub fn latest_latency(state: &Cluster) -> Option<Millis> {
    state.ledger().ack_latencies().next_back().map(|(_, ms)| ms)
}

/// The value of that chart in a state. While writes wait longer than the last one did, it is not known yet.
#[must_use]
pub fn latency_label(state: &Cluster, lang: Lang) -> String {
    let waited = user_partitions(state).filter_map(|id| state.oldest(Unfinished::Writes, id)).max();
    match latest_latency(state) {
        latest if latest < waited && strip::waiting(state) > 0 => {
            Label::Pending.text(lang).to_owned()
        }
        Some(ms) if ms > 0 => ack_latency(lang, ms),
        _ => "–".to_owned(),
    }
}

fn end(run: &Timeline) -> u64 {
    if run.is_live() { run.last().now() } else { run.len() as u64 }
}

/// A line that holds each value until the next one, with a gap where there is none.
fn steps(points: impl Iterator<Item = (u64, Option<u64>)>, end: u64, top: u64) -> String {
    let (mut path, mut last) = (String::new(), None);
    for (at, value) in points {
        let (x, y) = (at * WIDTH / end.max(1), value.map(|it| HEIGHT - it * HEIGHT / top.max(1)));
        // Writing to a string can't fail.
        let _ = match (last, y) {
            (None, Some(y)) => write!(path, "M{x} {y}"),
            (Some(_), None) => write!(path, "H{x}"),
            (Some(last), Some(y)) if last != y => write!(path, "H{x}V{y}"),
            _ => Ok(()),
        };
        last = y;
    }
    if last.is_some() { format!("{path}H{WIDTH}") } else { path }
}
