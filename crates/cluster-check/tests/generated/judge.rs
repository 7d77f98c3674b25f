//! The engine judges the answers of My cluster.

use std::collections::BTreeSet;

use super::case::{Case, Question};
use super::failures::Failures;
use super::faults::Fault;
use super::play::{Harm, Played, play};
use super::print::request;
use super::random::seeds;
use super::state::History;

const SEEDS: usize = 12 * Fault::ALL.len();

#[test]
fn an_all_clear_is_never_followed_by_harm() {
    let mut failures = Failures::default();
    let mut all_clears = 0;
    for case in seeds(SEEDS).map(Case::generate) {
        let history = History::of(&case);
        let request = request(&case, &history);
        let answer = request.ask();
        // A refusal would hide a wrong answer, so it needs an invalid plan or sources that disagree.
        if answer.is_refused
            && case.gap.is_none()
            && !case.plan.is_rejected_by_tool(&history.current)
        {
            failures.add(&case, "valid input is refused", &format!("{request}{answer}"));
        }
        let is_marked_safe =
            case.question == Question::Restart && answer.safe_restarts.contains(&case.subject);
        if !answer.passes && !is_marked_safe {
            continue;
        }
        all_clears += usize::from(answer.passes);
        let Played { harm, scenario } = play(&case, &history.current, answer.max_seconds());
        // A broker's mark is a `Risk`, which covers only writes, records and the quorum.
        let is_ruled_out = |harm: &Harm| {
            answer.passes
                || matches!(harm, Harm::StoppedWrites | Harm::LostRecords | Harm::LostQuorum)
        };
        if let Some(harm) = harm.filter(is_ruled_out) {
            let details = format!("{request}{answer}--- scenario\n{scenario}");
            failures.add(&case, &format!("{harm:?} after an all-clear"), &details);
        }
    }
    failures.assert_none();
    // A short range of seeds, as for repeating a failure, need not have any all-clear.
    let expected = seeds(SEEDS).len() / Fault::ALL.len() * 5;
    assert!(all_clears >= expected, "only {all_clears} all-clears were played");
}

#[test]
fn a_healthy_cluster_with_room_passes() {
    let mut failures = Failures::default();
    let cases = seeds(3 * SEEDS).map(Case::generate);
    let healthy: Vec<_> = cases.filter(|case| case.fault == Fault::Healthy).collect();
    let expected = seeds(3 * SEEDS).len() / Fault::ALL.len();
    assert!(healthy.len() >= expected, "only {} clusters are healthy", healthy.len());
    for case in healthy {
        let request = request(&case, &History::of(&case));
        let answer = request.ask();
        if !answer.passes {
            failures.add(&case, "no all-clear", &format!("{request}{answer}"));
        } else if case.question != Question::Restart && answer.max_seconds().is_none() {
            failures.add(&case, "no time for the copy", &format!("{request}{answer}"));
        }
    }
    failures.assert_none();
}

mod large {
    use super::*;

    /// This test is about the default seeds, so it ignores `GENERATED_SEEDS`.
    #[test]
    fn every_kind_of_fault_does_harm_in_some_seed() {
        let mut harmless = BTreeSet::from_iter(Fault::ALL.iter().copied());
        harmless.remove(&Fault::Healthy);
        for case in (0..SEEDS).map(Case::generate) {
            if harmless.contains(&case.fault)
                && play(&case, &History::of(&case).current, None).harm.is_some()
            {
                harmless.remove(&case.fault);
            }
        }
        assert!(harmless.is_empty(), "no harm came from {harmless:?}");
    }
}
