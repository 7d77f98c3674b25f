//! Short scripts, and their assessments.

use std::rc::Rc;

use highwater_assessment::assessment::{Assessment, Measure};
use highwater_assessment::comparison::Comparison;
use highwater_messages::Lang::En;
use highwater_scenario::Timeline;
use highwater_scenario::link::Link;
use highwater_scenario::model::Scenario;

pub(crate) const TOPIC: &str = "topic t rf=3 min.insync.replicas=2";

/// The group's offsets are on broker 1 alone, and its records on the other brokers.
pub(crate) const SEPARATE_COORDINATOR: &str = "topic t rf=2 min.insync.replicas=1 unclean=true;assign t-0 = 0,2;\
    topic __consumer_offsets rf=1 min.insync.replicas=1;assign __consumer_offsets-0 = 1";

pub(crate) fn script(lines: &str) -> Scenario {
    let text = format!("scenario s;cluster kafka=4.4 brokers=3;{lines};").replace(';', "\n");
    Scenario::parse(&text).expect(lines)
}

pub(crate) fn play(scenario: &Scenario, settings: &str) -> Timeline {
    Timeline::run(Rc::new(scenario.clone()), Link::read(&format!("s?{settings}")).settings).unwrap()
}

pub(crate) fn assess(lines: &str) -> Assessment {
    Assessment::of(&play(&script(lines), ""))
}

pub(crate) fn compare(scenario: &Scenario, before: &str, now: &str) -> Comparison {
    Comparison::of_runs(&play(scenario, before), &play(scenario, now))
}

#[track_caller]
pub(crate) fn assert_seconds(run: &Assessment, measure: Measure, seconds: u64) {
    let time = run.number(measure);
    assert!(
        time.abs_diff(1_000 * seconds) <= 2_000,
        "{measure:?} is {time} ms: {}",
        run.summary(En)
    );
}
