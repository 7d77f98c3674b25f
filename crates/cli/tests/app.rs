//! `highwater app`: its exit codes and its JSON.

use serde_json::{Value, json};

use crate::binary::{code, command, file, highwater, unwrapped};

#[test]
fn the_exit_code_and_the_json_follow_the_outcomes() {
    let profiles = "spring.kafka.producer.acks: all\n---\nspring.config.activate.on-profile: prod\n---\nspring.config.activate.on-profile: dev\nspring.kafka.producer.acks: 1\n";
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
            vec![
                &producer,
                "--profile",
                "prod",
                "--set",
                "auto.offset.reset=earliest",
                "--set",
                "enable.auto.commit=false",
                "--failed-record",
                "stop",
            ],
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

#[test]
fn patch_applies_the_diff_of_a_file_with_carriage_returns() {
    let folder = tempfile::tempdir().unwrap();
    let (path, diff) =
        (folder.path().join("application.properties"), folder.path().join("answer.txt"));
    std::fs::write(
        &path,
        "\u{feff}spring.kafka.producer.acks=1\r\nspring.kafka.producer.retries=0",
    )
    .unwrap();
    let app = || command(&["app", "application.properties"]).current_dir(&folder).output().unwrap();
    std::fs::write(&diff, app().stdout).unwrap();
    let mut patch = std::process::Command::new("patch");
    let output = patch.args(["-p0", "-i", "answer.txt"]).current_dir(&folder).output().unwrap();
    assert!(output.status.success(), "{output:?}");
    assert_eq!(code(&app()), 0);
    assert!(std::fs::read_to_string(&path).unwrap().contains("acks=all\r\n"));
}

#[test]
fn a_file_for_another_command_names_that_command() {
    let application = file("app-other.yml", "spring.kafka.producer.acks: all\n");
    let producer = file("producer.properties", "bootstrap.servers=a:9092\nacks=1\n");
    let topics =
        file("app-topics.txt", include_str!("../../cluster-check/tests/cases/healthy.txt"));
    let scenario = file("app-story.hw", "scenario story\n");
    for (given, path, right) in [
        ("run", &application, "app"),
        ("run", &producer, "app"),
        ("before", &application, "app"),
        ("before", &scenario, "run"),
        ("app", &topics, "before"),
        ("app", &scenario, "run"),
    ] {
        let output = highwater(&[given, path]);
        assert_eq!(code(&output), 2, "{given} {path}");
        assert!(unwrapped(&output.stderr).contains(&format!("highwater {right} ")), "{output:?}");
    }
}

#[test]
fn both_commands_put_the_worst_finding_first() {
    let [safe, weak] = ["all", "1"].map(|it| {
        file(&format!("app-acks-{it}.yml"), &format!("spring.kafka.producer.acks: {it}\n"))
    });
    let log = file(
        "app-server.log",
        highwater_cluster_check::files::examples::LOG.lines().next().unwrap(),
    );
    for command in ["app", "before"] {
        let text = |path| unwrapped(&highwater(&[command, path, &log]).stdout);
        assert!(text(&weak).starts_with("This application can lose a record"), "{command}");
        let text = text(&safe);
        assert!(
            text.find("orders-1").unwrap() < text.find("In everyday failures").unwrap(),
            "{text}"
        );
        assert!(
            text.contains("used for the cluster") && text.contains("used for the application"),
            "{text}"
        );
    }
}
