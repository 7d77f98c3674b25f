//! What a diagram costs late in a run with steady traffic, against early in the same run.
//!
//! `cargo bench -p highwater-diagram --bench diagram`

use std::hint::black_box;
use std::rc::Rc;
use std::time::Instant;

use highwater_diagram::Scene;
use highwater_diagram::diagram::{Diagram, PictureSize, Subject};
use highwater_messages::Lang;
use highwater_scenario::Settings;
use highwater_scenario::Timeline;
use highwater_scenario::model::Scenario;

const TEXT: &str =
    "scenario s\ncluster brokers=5 generation=elr\ntopic t rf=5\nconsume\ntraffic 10/s\nwait 10min";
const SIZE: PictureSize = PictureSize { width: 950, height: 440 };

fn main() {
    let scenario = Rc::new(Scenario::parse(TEXT).expect("the text is valid"));
    let run = Timeline::run(scenario, Settings::NONE).expect("the text is valid");
    let subject = Subject::of(run.last(), run.events());
    let states = [30, 600].map(|second| run.state_at(run.position_at(second * 1_000)));
    let mut best = [u128::MAX; 2];
    for _ in 0..300 {
        for (best, state) in best.iter_mut().zip(&states) {
            let began = Instant::now();
            let scene = Scene::tail(state, &[]);
            black_box(Diagram::new(&scene, &subject, SIZE, Lang::En).interactive().draw());
            *best = (*best).min(began.elapsed().as_micros());
        }
    }
    for (micros, state) in best.iter().zip(&states) {
        let records = state.ledger().record_count();
        eprintln!("after {records} records: {micros} µs, {} %", 100 * micros / best[0]);
    }
}
