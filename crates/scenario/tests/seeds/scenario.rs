//! Any bytes as the text of a scenario: what the fuzz target does, and the tests with every seed.
//!
//! It panics where a promise of the language is broken.

use std::rc::Rc;

use highwater_engine::Command;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::parse::is_control;
use highwater_scenario::{Action, ScenarioError, Timeline};

/// Mistakes have a place and can be shown; what is read can be written and read again, and played
/// where it is small.
pub(crate) fn any(data: &[u8]) {
    let text = String::from_utf8_lossy(data);
    match Scenario::parse(&text) {
        Err(errors) => check_errors(&text, &errors),
        Ok(scenario) => {
            check_written(&scenario);
            if is_small(&scenario) {
                check_played(scenario);
            }
        }
    }
}

fn check_errors(text: &str, errors: &[ScenarioError]) {
    assert!((1..=20).contains(&errors.len()), "{} errors", errors.len());
    for error in errors {
        let line = text.lines().nth(error.line as usize - 1).unwrap_or_default();
        let columns = 1..=line.chars().count() as u32 + 1;
        assert!(columns.contains(&error.column), "{error} in {line:?}");
        assert!(!error.to_string().contains(is_control), "{error:?}");
    }
}

fn check_written(scenario: &Scenario) {
    let written = scenario.to_string();
    assert!(!written.contains(|c| c != '\n' && is_control(c)), "{written:?}");
    let again =
        Scenario::parse(&written).unwrap_or_else(|errors| panic!("{errors:?}\nin\n{written}"));
    assert_eq!(again.to_string(), written);
}

fn check_played(scenario: Scenario) {
    let timeline = Timeline::run(Rc::new(scenario), Settings::default());
    let timeline = timeline.expect("what was read fits together");
    let middle = timeline.state_at(timeline.len() / 2);
    assert!(middle.now() <= timeline.last().now());
    let expected = timeline.model().script().iter();
    let expected = expected.filter(|statement| matches!(statement.action, Action::Expect(_)));
    assert_eq!(timeline.expectations().len(), expected.count(), "none is skipped in silence");
}

/// The most that is played, so that thousands of runs take a second.
const REPLICAS_MAX: usize = 16;
const RECORDS_MAX: u32 = 2_000;
const WAITED_MS_MAX: u64 = 900_000;
/// What happens again and again happens at most so often.
const PERIOD_MS_MIN: u64 = 100;

fn is_small(scenario: &Scenario) -> bool {
    let timings = &scenario.timings();
    let periods = [
        timings.replica_fetch_wait_max,
        timings.replica_fetch_backoff,
        timings.high_watermark_checkpoint_interval,
        timings.heartbeat_interval,
        timings.retry_backoff,
    ];
    let replicas = scenario.topics().iter();
    let replicas =
        replicas.map(|topic| topic.assignments.len() * usize::from(topic.replication_factor));
    let mut records: u32 = scenario.preloads().iter().map(|preload| preload.count).sum();
    let mut waited = 0;
    for statement in scenario.script() {
        match &statement.action {
            Action::Command(Command::Produce(produce)) => records += produce.count,
            Action::Wait(ms) => waited += ms,
            // An `until` that never holds waits for five minutes.
            Action::Until(_) => waited += 100_000,
            _ => waited += 1_000,
        }
    }
    periods.iter().all(|period| PERIOD_MS_MIN <= *period)
        && replicas.sum::<usize>() <= REPLICAS_MAX
        && records <= RECORDS_MAX
        && waited <= WAITED_MS_MAX
}
