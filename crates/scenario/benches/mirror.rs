//! What the playground's compared failures cost with a mirror, against without one.
//!
//! `cargo bench --profile native -p highwater-scenario --bench mirror`

use std::rc::Rc;
use std::time::Instant;

use highwater_scenario::failures::Failure;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, Timeline};

const ROUNDS: usize = 51;

fn main() {
    let sides = ["\ntopic ", "\nmirror link.delay.ms=40\ntopic "].map(|lines| {
        let texts = Failure::COMPARED.iter().map(|it| it.text().replacen("\ntopic ", lines, 1));
        Vec::from_iter(texts.map(|it| Rc::new(Scenario::parse(&it).expect("the text is valid"))))
    });
    let time = |scenarios: &Vec<Rc<Scenario>>| {
        let began = Instant::now();
        for scenario in scenarios {
            std::hint::black_box(
                Timeline::run(Rc::clone(scenario), Settings::NONE).expect("it starts").outcome(),
            );
        }
        began.elapsed().as_micros()
    };
    let mut rounds = Vec::from_iter((0..ROUNDS).map(|_| sides.each_ref().map(time)));
    rounds.sort_by_key(|[one, pair]| 1_000 * pair / one);
    let [one, pair] = rounds[ROUNDS / 2];
    eprintln!("one cluster {one} µs, a pair {pair} µs: {} %", 100 * pair / one);
}
