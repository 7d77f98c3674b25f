//! The same facts give the same answer.

use crate::generated::answer::Answer;
use crate::generated::case::Case;
use crate::generated::failures::Failures;
use crate::generated::faults::Fault;
use crate::generated::print::{Format, request};
use crate::generated::random::seeds;
use crate::generated::state::History;

const SEEDS: usize = 2 * Fault::ALL.len();

#[test]
fn another_file_order_gives_the_same_answer() {
    let mut failures = Failures::default();
    for case in seeds(SEEDS).map(Case::generate) {
        let mut request = request(&case, &History::of(&case));
        let expected = request.ask();
        request.files.reverse();
        for _ in 1..request.files.len() {
            let answer = request.ask();
            if answer.copy != expected.copy || difference(&expected, &answer).is_some() {
                failures.add(&case, "the order matters", &format!("{expected}{request}{answer}"));
                break;
            }
            request.files.rotate_left(1);
        }
    }
    failures.assert_none();
}

#[test]
fn another_format_gives_the_same_answer() {
    let mut failures = Failures::default();
    for case in seeds(SEEDS).map(Case::generate) {
        let history = History::of(&case);
        let history = if case.gap.is_some() { history } else { History::steady(history.current) };
        let first = request(&case, &history);
        let expected = first.ask();
        for format in other_formats(&case) {
            let second = request(&Case { format, ..case.clone() }, &history);
            let answer = second.ask();
            if let Some(part) = difference(&expected, &answer) {
                let details = format!("{first}{expected}{second}{answer}");
                failures.add(&case, &format!("the format changes {part}"), &details);
                break;
            }
        }
    }
    failures.assert_none();
}

#[test]
fn a_pasted_throttle_gives_the_same_answer_as_a_typed_one() {
    let mut failures = Failures::default();
    for mut case in seeds(SEEDS).map(Case::generate).filter(|case| case.plan.throttle.is_some()) {
        let history = History::of(&case);
        case.plan.is_throttle_pasted = false;
        let expected = request(&case, &history).ask();
        case.plan.is_throttle_pasted = true;
        let pasted = request(&case, &history);
        let answer = pasted.ask();
        if let Some(part) = difference(&expected, &answer) {
            failures.add(
                &case,
                &format!("pasting changes {part}"),
                &format!("{expected}{pasted}{answer}"),
            );
        }
    }
    failures.assert_none();
}

/// The formats that have the same facts as the case's format.
///
/// The tools and a snapshot have different facts in two cases (`docs/cluster-input.md`). Only a
/// snapshot has the size of each disk, and `kafka-log-dirs.sh` does not say why it omits a broker.
/// Two snapshots lack the offsets of a leader that did not answer, and so its write rates.
fn other_formats(case: &Case) -> impl Iterator<Item = Format> {
    let is_down =
        matches!(case.fault, Fault::BrokerDown | Fault::VoterDown | Fault::ZooKeeperBrokerDown);
    let has_extra_facts = case.small_disk.is_some() || is_down;
    let is_snapshot = |format| Format::SNAPSHOTS.contains(&format);
    case.fault.formats().iter().copied().filter(move |format| {
        *format != case.format
            && !matches!(case.fault, Fault::BrokerNotFencedYet | Fault::VoterNotFencedYet)
            && (!has_extra_facts || is_snapshot(*format) == is_snapshot(case.format))
    })
}

/// The part in which two answers differ. Times may differ by 1%, since write rates are rounded.
fn difference(first: &Answer, second: &Answer) -> Option<&'static str> {
    let is_close = |seconds: fn(&Answer) -> Option<u64>| match (seconds(first), seconds(second)) {
        (Some(first), Some(second)) => first.abs_diff(second) <= first.div_ceil(100),
        (first, second) => first == second,
    };
    let copy = |answer: &Answer| answer.copy.as_ref().map(|copy| (copy.bytes, copy.finishes));
    let parts = [
        ("the verdict", first.passes == second.passes),
        ("the safe restarts", first.safe_restarts == second.safe_restarts),
        ("the copy", copy(first) == copy(second)),
        ("the time", is_close(Answer::min_seconds) && is_close(Answer::max_seconds)),
    ];
    parts.into_iter().find(|(_, is_same)| !is_same).map(|(part, _)| part)
}
