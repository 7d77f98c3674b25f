//! A search or a run that was not completed does not exit with 0.

use crate::binary::{code, highwater};

const STUCK: &str = "../../stored-data/calls/stuck.hw";
const CUT_SHORT: &str = "tests/incomplete/cut-short.hw";

#[track_caller]
fn assert_exits(call: &str, expected: i32, reason: &str) {
    let output = highwater(&Vec::from_iter(call.split(' ')));
    let text = String::from_utf8_lossy(&[&output.stdout[..], &output.stderr].concat()).into_owned();
    assert!(
        code(&output) == expected && text.contains(reason),
        "{call}: {}\n{text}",
        code(&output)
    );
}

#[test]
fn a_search_that_hits_a_limit_does_not_pass() {
    for (search, reason) in [
        ("--generation hw --rf 2 --states 10", "limit hit (states)"),
        ("--rf 2 --faults 1 --depth 2", "limit hit (depth)"),
        ("--rf 2 --faults 1 --memory 0", "limit hit (memory)"),
        ("--rf 2 --states 10 --json", "limit-hit"),
        ("--rf 2 --states 10 --scenario", "before a limit was hit"),
        ("--reference kip320 --states 10", "limit hit (states)"),
    ] {
        assert_exits(&format!("explore {search} --fail-on-violation"), 1, reason);
    }
}

#[test]
fn a_table_refuses_the_flags_that_it_would_ignore() {
    for table in ["--map --states 10", "--card --states 10", "--controllers 1"] {
        for flag in ["--fail-on-violation", "--scenario"] {
            assert_exits(&format!("explore {table} {flag}"), 2, "cannot be used with");
        }
    }
}

#[test]
fn a_check_does_not_pass_if_a_line_could_not_be_played() {
    assert_exits(&format!("check {STUCK} --rf 2"), 1, "stuck.hw:4: no verdict");
    assert_exits("check leader-down --rf 4", 0, "held");
}

#[test]
fn an_answer_about_a_run_that_ended_early_says_so() {
    let reason = "stuck.hw:4: the run ended early: leader = 1 never holds";
    for command in ["danger", "windows", "record", "inspect"] {
        assert_exits(&format!("{command} {STUCK}"), 1, reason);
    }
    for output in ["--lang=en", "--json", "--all", "--at=1s"] {
        assert_exits(&format!("compare {STUCK} rf=2|rf=3 {output}"), 1, reason);
    }
    // Only the runs of the columns count.
    assert_exits(&format!("compare {STUCK} rf=1|rf=2 --all"), 0, "No verdict");
}

#[test]
fn a_comparison_with_a_column_that_can_not_be_played_is_an_error() {
    for output in ["--lang=en", "--json", "--all"] {
        assert_exits(&format!("compare two-crashes rf=2|elr=on {output}"), 2, "elr");
    }
}

mod large {
    use super::*;

    #[test]
    fn a_limit_that_ends_a_copy_after_the_last_line_fails_the_run() {
        assert_exits(&format!("check {CUT_SHORT}"), 1, "cut-short.hw:9: the run is too long");
    }
}
