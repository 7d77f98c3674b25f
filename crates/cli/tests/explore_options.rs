//! `highwater explore --threads` and `--no-reduction`.

use serde_json::Value;

use crate::binary::{code, highwater};

fn explore(options: &[&str]) -> Value {
    let output =
        highwater(&[&["explore", "--rf", "3", "--faults", "1", "--json"], options].concat());
    assert_eq!(code(&output), 0, "{options:?}");
    serde_json::from_slice(&output.stdout).expect("it prints JSON")
}

#[test]
fn the_unreduced_search_visits_more_states_for_the_same_answer() {
    let (reduced, full) = (explore(&[]), explore(&["--no-reduction"]));
    assert_eq!([&reduced["answer"], &full["answer"]], ["exhausted"; 2]);
    assert!(reduced["progress"]["distinct"].as_u64() < full["progress"]["distinct"].as_u64());
}

#[test]
fn the_output_does_not_depend_on_the_number_of_threads() {
    let with = |threads| explore(&["--no-reduction", "--threads", threads]);
    assert_eq!(with("1"), with("3"));
}

#[test]
fn invalid_options_are_rejected() {
    for options in [["--threads", "0"], ["--threads", "33"], ["--no-reduction", "--card"]] {
        let output = highwater(&["explore", options[0], options[1]]);
        assert_eq!(code(&output), 2, "{options:?}");
        assert!(String::from_utf8_lossy(&output.stderr).contains(options[0]));
    }
}
