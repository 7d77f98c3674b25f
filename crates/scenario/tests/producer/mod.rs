//! The producer, transactions, and behavior that depends on the release. Each file in `cases` states Kafka's result.

mod order;

use std::fs;
use std::rc::Rc;

use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Held, ScriptEnd, Timeline};

#[test]
fn every_case_holds_before_and_after_formatting() {
    let mut failures = Vec::new();
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/producer/cases");
    let files = Vec::from_iter(fs::read_dir(folder).unwrap());
    assert!(files.len() >= 37);
    for file in files {
        let text = fs::read_to_string(file.unwrap().path()).unwrap();
        let scenario = Rc::new(Scenario::parse(&text).expect(&text));
        let formatted = Rc::new(Scenario::parse(&scenario.to_string()).expect(&text));
        for side in scenario.contrast().map_or(vec![Settings::NONE], |sides| sides.into()) {
            let run = Timeline::run_strict(scenario.clone(), side).unwrap();
            let failed: Vec<_> =
                run.expectations().iter().filter(|it| it.held == Held::No).collect();
            if !failed.is_empty() || *run.script_end() != ScriptEnd::Finished {
                failures.push(format!("{}: {:?} {failed:?}", scenario.slug(), run.script_end()));
            }
            let again = Timeline::run_strict(formatted.clone(), side).unwrap();
            assert_eq!(again.fingerprint(), run.fingerprint(), "{text}");
        }
    }
    assert!(failures.is_empty(), "{}", failures.join("\n"));
}
