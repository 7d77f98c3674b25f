//! Plays one failure under two values of `min.insync.replicas`, with the supported API only:
//! `cargo run -p highwater-scenario --example minimum`.
#![expect(clippy::print_stdout, reason = "it prints its result")]

use std::error::Error;
use std::rc::Rc;

use highwater_scenario::model::Scenario;
use highwater_scenario::{Settings, Timeline};

const LAST_COPY: &str = "scenario last-copy
cluster brokers=3 generation=elr
topic orders rf=3
stop followers clean as others
wait 15s
produce payment
wait 1s
stop leader power-cut as last
replace-disk last
wait 15s
start others
wait 30s
elect unclean
wait 30s
";

fn main() -> Result<(), Box<dyn Error>> {
    let scenario = Rc::new(Scenario::parse(LAST_COPY).map_err(|errors| errors[0].to_string())?);
    for minimum in [1, 2] {
        let settings = Settings::NONE.with_min_insync_replicas(Some(minimum));
        let outcome = Timeline::run(Rc::clone(&scenario), settings)?.outcome();
        println!("{}: {} lost, {} rejected", settings.write(), outcome.lost, outcome.rejected);
    }
    Ok(())
}
