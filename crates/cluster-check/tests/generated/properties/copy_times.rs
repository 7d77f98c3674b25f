//! More data, more writes or a lower throttle never shorten a copy.

use super::steady_request;
use crate::generated::MB;
use crate::generated::answer::Answer;
use crate::generated::case::{Case, Question};
use crate::generated::failures::Failures;
use crate::generated::faults::Fault;
use crate::generated::random::seeds;
use crate::generated::state::{History, State};

#[test]
fn more_data_never_shortens_a_copy() {
    assert_never_shorter("more data", |case, state, factor| {
        let topic = case.topics[case.seed % 2].name;
        state.resize(|partition, size| if partition.topic == topic { size * factor } else { size });
    });
}

#[test]
fn more_writes_never_shorten_a_copy() {
    assert_never_shorter("more writes", |case, state, factor| {
        case.topics.iter_mut().for_each(|topic| topic.write_rate *= factor);
        state.partitions.iter_mut().for_each(|partition| partition.write_rate *= factor);
    });
}

#[test]
fn a_lower_throttle_never_shortens_a_copy() {
    assert_never_shorter("a lower throttle", |case, _, factor| match &mut case.set_throttle {
        Some(throttle) => throttle.rate /= factor,
        None => case.plan.throttle = Some(case.plan.throttle.unwrap_or(160 * MB) / factor),
    });
}

/// Adds to the burden of each copy in steps, and compares each step with the previous one.
fn assert_never_shorter(burden: &str, add: impl Fn(&mut Case, &mut State, u64)) {
    let mut failures = Failures::default();
    let seeds = seeds(2 * Fault::ALL.len());
    let mut longer = 0;
    for mut case in
        seeds.clone().map(Case::generate).filter(|case| case.question != Question::Restart)
    {
        let mut state = History::of(&case).current;
        let mut previous = steady_request(&case, &state).ask();
        for factor in [2, 8, 4] {
            add(&mut case, &mut state, factor);
            let request = steady_request(&case, &state);
            let answer = request.ask();
            let (before, after) = (times(&previous), times(&answer));
            if after.0 < before.0 || after.1 < before.1 {
                failures.add(
                    &case,
                    &format!("shorter with {burden}"),
                    &format!("{previous}{request}{answer}"),
                );
                break;
            }
            longer += usize::from(after > before);
            previous = answer;
        }
    }
    failures.assert_none();
    assert!(longer >= seeds.len() / Fault::ALL.len(), "only {longer} copies got longer");
}

/// The least and the most seconds. A copy without a time may never end.
fn times(answer: &Answer) -> (u64, u64) {
    (answer.min_seconds().unwrap_or(u64::MAX), answer.max_seconds().unwrap_or(u64::MAX))
}
