//! Small plots of a run so far, along the same line as the film: what an operator has on a dashboard.
//!
//! The values are the engine's; here they are only drawn.

use std::fmt::Write as _;

use highwater_assessment::document::Block;
use highwater_assessment::moment::Moment;
use highwater_engine::Cluster;
use highwater_engine::age::Unfinished;
use highwater_engine::capacity::Amount;
use highwater_messages::{Label, capacity};
use highwater_protocol::group::progress::Distance;
use highwater_scenario::Direction;

/// What is plotted by Kafka's own names. Behind it comes what an application measures.
const SERIES: [&str; 3] = ["UnderReplicatedPartitions", "OfflinePartitionsCount", "LAG"];

const WIDTH: usize = 340;
/// How high a plot is; its name stands above it.
const HEIGHT: i64 = 26;
const ROW: i64 = 52;

/// A plot of each value that was ever more than zero; nothing where there is none.
#[must_use]
pub fn plots(moment: Moment<'_>) -> Option<Block> {
    let timeline = moment.timeline;
    let mut stops = vec![0];
    while let Some(last) = stops.last().copied().filter(|last| *last < moment.position) {
        let next = timeline.step_meaningful(last, Direction::Forward);
        stops.push(next.clamp(last + 1, moment.position));
    }
    let values: Vec<[i64; 5]> =
        stops.iter().map(|position| measured(&timeline.state_at(*position))).collect();
    let along = |position: usize| position * WIDTH / timeline.len().max(1);
    let (mut drawn, mut height, mut spoken) = (String::new(), 0, Vec::new());
    let [replicas, offline, lag] = SERIES;
    let own = |label: Label| label.text(moment.lang);
    let (work, writes) = (own(Label::OldestInFlight), own(Label::OldestUnanswered));
    for (series, name) in [replicas, offline, lag, work, writes].iter().enumerate() {
        let most = values.iter().map(|at| at[series]).max().unwrap_or_default();
        if most <= 0 {
            continue;
        }
        let foot = height + ROW - 6;
        let mut path = format!("M0 {foot}");
        for (position, at) in stops.iter().zip(&values) {
            // Writing to a string can't fail.
            let _ =
                write!(path, "H{}V{}", along(*position), foot - at[series].max(0) * HEIGHT / most);
        }
        let is_in_bytes = *name == lag && timeline.last().has_sizes();
        let most = if is_in_bytes { capacity::size(most as u64) } else { most.to_string() };
        let _ = write!(
            drawn,
            "<text y=\"{}\">{name} ≤ {most}</text><path d=\"{path}V{foot}z\"/>",
            height + 14
        );
        spoken.push(format!("{name} ≤ {most}"));
        height += ROW;
    }
    if drawn.is_empty() {
        return None;
    }
    let svg = format!(
        "<svg class=\"plots\" viewBox=\"0 0 {WIDTH} {height}\" role=\"img\" aria-label=\"{}\">{drawn}</svg>",
        spoken.join(", ")
    );
    Some(Block::Figure { caption: Label::Metrics.text(moment.lang).into(), svg, notes: Vec::new() })
}

fn measured(cluster: &Cluster) -> [i64; 5] {
    let metrics = cluster.metrics();
    let sum = |name: &str| {
        let known = metrics.iter().filter(|metric| metric.name.rsplit('=').next() == Some(name));
        known.map(|metric| metric.value).sum()
    };
    let lags = cluster.group_partitions().filter_map(|id| cluster.progress(id));
    let lag = match cluster.lag_of_groups() {
        Some(Amount::Bytes(bytes)) => bytes as i64,
        _ => lags.filter_map(|progress| progress.distance(Distance::Lag)).sum(),
    };
    let seconds = |what| {
        let ages = cluster.partitions().filter_map(|id| cluster.oldest(what, id));
        ages.max().unwrap_or_default() as i64 / 1_000
    };
    let (work, writes) = (seconds(Unfinished::Work), seconds(Unfinished::Writes));
    [sum(SERIES[0]), sum(SERIES[1]), lag, work, writes]
}
