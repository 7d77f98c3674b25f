//! `highwater app`: its exit codes and its JSON.

use serde_json::{Value, json};

use crate::binary::{code, file, highwater, unwrapped};

#[test]
fn the_exit_code_and_the_json_follow_the_outcomes() {
    let profiles = "spring.kafka.producer.acks: all\n---\nspring.config.activate.on-profile: dev\nspring.kafka.producer.acks: 1\n";
    let (producer, both) =
        (file("app-producer.yml", profiles), file("app-both.yml", highwater_application::EXAMPLE));
    for (arguments, exit, expected) in [
        (vec![&*both], 1, json!([true, true, true, true, true])),
        (vec![&producer], 1, json!([null, true, null, null, null])),
        (
            vec![&producer, "--profile", "prod", "--kafka", "3.6"],
            0,
            json!([false, true, false, null, null]),
        ),
        (
            vec![&producer, "--profile", "prod", "--rf", "1", "--min-isr", "1"],
            1,
            json!([true, true, false, null, null]),
        ),
        (
            vec![&producer, "--profile", "prod", "--with-consumer", "--failed-record", "stop"],
            0,
            json!([false, true, false, false, true]),
        ),
    ] {
        let output = highwater(&[&["app", "--json"], &arguments[..]].concat());
        let report: Value = serde_json::from_slice(&output.stdout).unwrap();
        let keys = ["lost", "notWritten", "writtenTwice", "neverProcessed", "processedTwice"];
        let possible = json!(keys.map(|key| &report["outcomes"][key]["possible"]));
        assert_eq!((code(&output), possible), (exit, expected), "{arguments:?}");
    }
}

#[test]
fn a_client_that_would_not_start_is_bad_input() {
    let output =
        highwater(&["app", &file("app-conflict.properties", "acks=1\nenable.idempotence=true\n")]);
    assert_eq!(code(&output), 2);
    assert!(unwrapped(&output.stderr).contains("conflicts with acks=1"));
}

#[test]
fn a_long_line_of_the_diff_is_not_wrapped() {
    let key = format!("{}spring.kafka.producer.acks", " ".repeat(60));
    let output = highwater(&["app", &file("app-long.properties", &format!("{key} = 1\n"))]);
    assert!(String::from_utf8(output.stdout).unwrap().contains(&format!("\n+{key} = all\n")));
}
