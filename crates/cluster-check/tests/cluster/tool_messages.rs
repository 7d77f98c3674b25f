//! What Kafka's tools print above a description. The wordings are from the tools' source, from 0.10.2 to 4.3.1.

use super::understood::{file, restart};

#[track_caller]
fn assert_passes(above: &str, passes: bool) {
    let report = restart(&format!("{above}\n{}", file("healthy.txt")), "");
    assert_eq!(report.passes, passes, "{above}\n{}", report.headline);
}

#[test]
fn the_messages_of_success_pass() {
    let messages = file("tool-successes.txt");
    assert_passes(&messages, true);
    assert_passes(&(file("routine.log") + &messages), true);
}

#[test]
fn a_failure_or_work_in_progress_does_not_pass() {
    let failures = file("tool-failures.txt");
    assert_eq!(failures.lines().count(), 25);
    for line in failures.lines() {
        assert_passes(&format!("Status of partition reassignment:\n{line}"), false);
    }
}

#[test]
fn the_current_assignment_is_no_plan() {
    let json =
        r#"{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[1,2,3]}]}"#;
    let current = format!("Current partition replica assignment\n\n{json}\n\n");
    assert_passes(&current, true);
    assert_passes(
        &format!("{current}Proposed partition reassignment configuration\n{json}"),
        false,
    );
}
