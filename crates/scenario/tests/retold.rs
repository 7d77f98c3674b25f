//! What was done to a run can be taken away as a text that does the same.

use std::rc::Rc;

use highwater_engine::Command;
use highwater_engine::command::Stop;
use highwater_protocol::Generation;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::retold::as_scenario;
use highwater_scenario::{Timeline, library};
use highwater_test_support::{at_least, sample};

/// Every event in full, with its partition's name in place of the id.
fn named_events(run: &Timeline) -> Vec<String> {
    let named = run.events().map(|event| match event.fact.partition() {
        Some(id) => {
            format!("{event:?}").replace(&format!("{id:?}"), &run.model().partition_name(id))
        }
        None => format!("{event:?}"),
    });
    named.collect()
}

#[test]
fn a_run_is_told_as_a_text_that_does_the_same() {
    let mut told = 0;
    for slug in sample(library::slugs()) {
        let scenario = Rc::new(library::scenario(slug).expect("it is in the library"));
        for generation in Generation::ALL {
            let settings = Settings::of_generation(generation);
            let mut timeline = Timeline::run(Rc::clone(&scenario), settings).expect("it starts");
            // One after the other, so that the second is done to what came of the first.
            for part in [3, 2] {
                let at = timeline.len() / part;
                let mut brokers = timeline.state_at(at).brokers().to_vec();
                brokers.retain(highwater_engine::broker::Broker::is_up);
                let Some(last) = brokers.last() else { continue };
                if timeline.act(at, Command::Stop(last.id, Stop::Crash)).is_err() {
                    continue;
                }
                let new = as_scenario(&timeline);
                // A wait that ends elsewhere skips other spans of time.
                if new.is_none() && timeline.last().node_time() < timeline.last().now() {
                    continue;
                }
                let new = new.unwrap_or_else(|| panic!("{slug} under {generation} at {at}"));
                let read = Scenario::parse(&new.to_string())
                    .unwrap_or_else(|wrong| panic!("{slug}: {wrong:?}"));
                let again = Timeline::run(Rc::new(read), Settings::default()).expect("it starts");
                let last = timeline.events().next_back().expect("a broker stopped");
                let there = again.position_of(last.id).expect("it happens again");
                let place = format!("{slug} under {generation} at {at}");
                if again.model().partition_count() == scenario.partition_count() {
                    assert_eq!(
                        again.state_at(there).events_digest(),
                        timeline.last().events_digest(),
                        "{place}"
                    );
                } else {
                    // A branch that ends before a `grow` reserves no ids for the new partitions, and digests include ids.
                    assert!(named_events(&again).starts_with(&named_events(&timeline)), "{place}");
                }
                told += 1;
            }
        }
    }
    assert!(at_least(300) < told, "{told}");
}
