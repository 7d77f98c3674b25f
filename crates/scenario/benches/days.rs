//! What long runs cost, as ratios to short ones.
//!
//! `cargo bench --profile native -p highwater-scenario --bench days`

use std::rc::Rc;
use std::time::Instant;

use highwater_protocol::KafkaVersion;
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::{ScriptEnd, Settings, Timeline};
use peak_alloc::PeakAlloc;

#[global_allocator]
static HEAP: PeakAlloc = PeakAlloc;

const ROUNDS: usize = 11;

/// An ordinary cluster that loses a disk on its fourth day.
fn ordinary(days: u64) -> String {
    format!(
        "cluster kafka=4.4 brokers=6 network.speed=125MB/s
        topic orders partitions=12 rf=3 min.insync.replicas=2 retention.ms=86400000
        group orders consumers=3;mirror;traffic 10MB/s to orders
        wait 3d;stop 2 crash;replace-disk 2;wait 30s;start 2;wait {}d",
        days - 3
    )
}

/// A day in which the group processes 6,000 records a second, and a broker is down for ten minutes.
fn lagging_day(rate: u64) -> String {
    format!(
        "cluster kafka=4.4 brokers=6 network.speed=125MB/s
        topic orders partitions=12 rf=3 min.insync.replicas=2
        group orders consumers=3 workers=2 each=1ms;traffic {rate}/s to orders keys=1000
        wait 12h;stop 2 crash;wait 10min;start 2;wait 710min"
    )
}

fn healthy_group(minutes: u64) -> String {
    format!(
        "cluster kafka=4.4 brokers=3;topic t rf=3;group t consumers=1;traffic 5/s;wait {minutes}min"
    )
}

/// The microseconds and the peak heap of a run with its frames and its outcome.
fn measure(scenario: &Rc<Scenario>) -> (u128, usize) {
    HEAP.reset_peak_usage();
    let (used, began) = (HEAP.current_usage(), Instant::now());
    let run = Timeline::run(Rc::clone(scenario), Settings::of_kafka(KafkaVersion::latest()))
        .expect("it starts");
    assert_eq!((run.script_end(), run.outcome().lost), (&ScriptEnd::Finished, 0));
    (began.elapsed().as_micros(), HEAP.peak_usage() - used)
}

fn main() {
    let parse = |lines: String| {
        Scenario::parse(&format!("scenario s;{lines}").replace(';', "\n")).expect("it parses")
    };
    let disk_dies = Failure::named("disk-dies").expect("it exists").scenario();
    let comparisons = [
        ("7 days against disk-dies", [parse(ordinary(7)), disk_dies]),
        ("30 days against 7", [30, 7].map(ordinary).map(parse)),
        ("a lagging day against 7 days", [lagging_day(10_000), ordinary(7)].map(parse)),
        ("that day at ten times the rate", [100_000, 10_000].map(lagging_day).map(parse)),
        ("a healthy group's hour against 6 minutes", [60, 6].map(healthy_group).map(parse)),
    ];
    for (name, scenarios) in comparisons {
        let [long, short] = scenarios.map(Rc::new);
        // The short run is repeated, so that it does not pay for the caches that the long one has emptied.
        let round = |_| (measure(&long), measure(&short).min(measure(&short)).0);
        let mut rounds = Vec::from_iter((0..ROUNDS).map(round));
        rounds.sort_by_key(|((long, _), short)| 1_000 * long / short);
        let ((long, heap), short) = rounds[ROUNDS / 2];
        eprintln!(
            "{name}: {long} µs / {short} µs = {} %, {} MB of heap",
            100 * long / short,
            heap / 1_000_000
        );
    }
}
