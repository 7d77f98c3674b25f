//! What the playground's `disk-dies` costs with a load, against the same failure without one.
//!
//! `cargo bench -p highwater-scenario --bench rebuild`

use std::rc::Rc;
use std::time::Instant;

use highwater_protocol::KafkaVersion;
use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::own_cluster::{ClusterChange, Load};
use highwater_scenario::{Settings, Timeline};
use peak_alloc::PeakAlloc;

#[global_allocator]
static HEAP: PeakAlloc = PeakAlloc;

const TERABYTES: [u64; 3] = [0, 1, 10];
const ROUNDS: usize = 101;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
struct Cost {
    micros: u128,
    heap: usize,
    simulated_seconds: u64,
}

fn measure(scenario: &Rc<Scenario>, settings: Settings) -> Cost {
    HEAP.reset_peak_usage();
    let (used, began) = (HEAP.current_usage(), Instant::now());
    let run = Timeline::run(Rc::clone(scenario), settings).expect("it starts");
    assert!(run.outcome().bytes.is_none_or(|it| !it.ends_with_fewer_copies));
    Cost {
        micros: began.elapsed().as_micros(),
        heap: HEAP.peak_usage() - used,
        simulated_seconds: run.last().now() / 1_000,
    }
}

fn main() {
    let settings = Settings::of_kafka(KafkaVersion::latest());
    let failure = Failure::named("disk-dies").expect("it exists").scenario();
    let scenarios = TERABYTES.map(|size| {
        let load = (size > 0).then_some(Load { size: size * 1_000_000_000_000, ..Load::MEDIUM });
        let changed = failure.on_changed_cluster(Some(ClusterChange::Load(load)), &settings);
        Rc::new(changed.expect("it can be changed").scenario)
    });
    let mut rounds: Vec<_> =
        (0..ROUNDS).map(|_| scenarios.each_ref().map(|it| measure(it, settings))).collect();
    for (index, size) in TERABYTES.iter().enumerate() {
        rounds.sort_by_key(|it| it[index]);
        let Cost { micros, heap, simulated_seconds } = rounds[ROUNDS / 2][index];
        eprintln!("{size} TB, {simulated_seconds} s: {micros} µs, {} kB of heap", heap / 1_000);
    }
}
