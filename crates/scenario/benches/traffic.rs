//! What an event costs late in a run with steady traffic, against early in the same run.
//!
//! `cargo bench -p highwater-scenario --bench traffic`

use std::rc::Rc;
use std::time::Instant;

use highwater_scenario::Settings;
use highwater_scenario::Timeline;
use highwater_scenario::model::Scenario;

const TEXT: &str =
    "scenario s\ncluster brokers=3 generation=elr\ntopic t rf=3\nconsume\ntraffic 10/s\nwait 18min";

fn main() {
    let scenario = Rc::new(Scenario::parse(TEXT).expect("the text is valid"));
    let run = Timeline::run(scenario, Settings::NONE).expect("the text is valid");
    // From the third minute on, the timers of `delivery.timeout.ms` are among the steps.
    let states = [2, 18].map(|minute| run.state_at(run.position_at(minute * 60_000)));
    let mut best = [u128::MAX; 2];
    for _ in 0..30 {
        for (best, state) in best.iter_mut().zip(&states) {
            let (mut cluster, mut events) = ((**state).clone(), Vec::with_capacity(100_000));
            cluster.run_until(cluster.now() + 1_000, &mut Vec::new());
            let began = Instant::now();
            cluster.run_until(cluster.now() + 60_000, &mut events);
            *best = (*best).min(began.elapsed().as_nanos() / events.len() as u128);
        }
    }
    for (ns, state) in best.iter().zip(&states) {
        let batches = state.ledger().batch_count();
        eprintln!("after {batches} batches: {ns} ns per event, {} %", 100 * ns / best[0]);
    }
}
