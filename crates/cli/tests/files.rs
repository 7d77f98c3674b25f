//! `highwater before` on checkpoints and Docker Compose files.

use highwater_cluster_check::files::examples::{COMPOSE, EPOCHS};
use serde_json::Value;

use crate::binary::{code, command, file, highwater};

#[test]
fn a_compose_file_is_saved_as_a_scenario_that_runs() {
    let compose = file("files-compose.yaml", COMPOSE);
    let folder = format!("{compose}.out");
    let _ = std::fs::remove_dir_all(&folder);
    let save = || highwater(&["before", "--describe", &compose, "--out", &folder]);
    assert_eq!([code(&save()), code(&save())], [0, 3]);
    assert_eq!(code(&highwater(&["run", &format!("{folder}/cluster-1.hw")])), 0);
}

#[test]
fn an_explanation_does_not_pass_a_check() {
    let epochs = file("files-epochs.txt", EPOCHS);
    for flag in ["--restart=1", "--fail-on-violation", "--set=min.insync.replicas=2"] {
        let output = highwater(&["before", "--describe", &epochs, flag]);
        assert_eq!(code(&output), 2);
        assert!(String::from_utf8_lossy(&output.stderr).contains("kafka-topics.sh --describe"));
    }
}

#[test]
fn a_compose_file_gives_the_voters_and_minimums_for_the_topics() {
    let paste = include_str!("../../cluster-check/tests/cases/sole-voter.txt");
    let dynamic = paste.replace("QUORUM_VOTERS: 1@", "QUORUM_BOOTSTRAP_SERVERS: ");
    let stricter =
        paste.replace("NODE_ID: 3\n", "NODE_ID: 3\n      KAFKA_MIN_INSYNC_REPLICAS: 3\n");
    for (index, (text, option, exit, reason)) in [
        (paste, "--restart=1", 1, "Broker 1 is the only voter"),
        (paste, "--restart=2", 0, "Broker 2 can be restarted now"),
        (&dynamic, "--restart=1", 1, "Broker 1 is the only voter"),
        (&stricter, "--restart=2", 1, "Broker 3 has min.insync.replicas=3"),
    ]
    .into_iter()
    .enumerate()
    {
        let path = file(&format!("files-voters-{index}.txt"), text);
        let output = highwater(&["before", "--describe", &path, "--all-topics", option]);
        let said = String::from_utf8_lossy(&output.stdout);
        assert!(code(&output) == exit && said.contains(reason), "{index}: {said}");
    }
}

#[test]
fn topics_in_the_same_paste_are_still_checked() {
    let topic = "Topic: t Partition: 0 Leader: 1 Replicas: 1 Isr: 1";
    let paste = file("files-mixed.txt", &format!("{EPOCHS}{topic}"));
    let output = highwater(&["before", "--describe", &paste, "--json", "--restart=1"]);
    let json: Value = serde_json::from_slice(&output.stdout).unwrap();
    assert_eq!(code(&output), 1);
    assert_eq!(json["partitions"][0]["partition"], "t-0");
    assert_eq!(json["explanation"]["sections"][0]["kind"], "epochs");
}

#[test]
fn a_damaged_topic_keeps_its_line_number_and_the_explanation() {
    let paste =
        file("files-damaged.txt", "0\n1\n0 0\nTopic: t Partition: x Leader: 1 Replicas: 1 Isr: 1");
    let output = highwater(&["before", "--describe", &paste, "--lang=en"]);
    assert_eq!(code(&output), 2);
    assert!(String::from_utf8_lossy(&output.stderr).contains("line 4"));
    assert!(String::from_utf8_lossy(&output.stdout).contains("epoch 0 from offset 0"));
}

#[test]
fn standard_input_is_named_beside_a_file() {
    let topics =
        concat!(env!("CARGO_MANIFEST_DIR"), "/../cluster-check/tests/cases/any-broker.txt");
    let log = file("files-stdin.log", "\nERROR the disk is full\n");
    let output = command(&["before", "--describe", topics, "--describe", "-", "--restart=7"])
        .stdin(std::fs::File::open(log).unwrap())
        .output()
        .unwrap();
    let report = String::from_utf8_lossy(&output.stdout);
    assert_eq!(code(&output), 1, "{report}");
    assert!(report.contains("stdin: Line 2 (\"ERROR …\")"), "{report}");
}

#[test]
fn an_input_over_the_limit_is_refused() {
    let log = file("files-too-large.log", "");
    std::fs::File::create(&log).unwrap().set_len((128 << 20) + 1).unwrap();
    let output = highwater(&["before", "--describe", &log]);
    assert_eq!(code(&output), 2);
    assert!(String::from_utf8_lossy(&output.stderr).contains(".log: larger than 128 MiB"));
}

mod large {
    use super::*;

    #[test]
    fn a_large_log_is_read_from_a_file_or_stdin_also_without_a_temporary_folder() {
        let topics =
            concat!(env!("CARGO_MANIFEST_DIR"), "/../cluster-check/tests/cases/any-broker.txt");
        let routine = format!("[2026-12-28 10:00:00,000] INFO {}\n", "a".repeat(2_000));
        let log = file("files-large.log", &(routine.repeat(600) + "ERROR the disk is full"));
        let folder = env!("CARGO_TARGET_TMPDIR");
        for (name, folder) in [(&*log, folder), ("-", folder), ("-", &format!("{folder}/absent"))] {
            let output = command(&[
                "before",
                "--describe",
                topics,
                "--describe",
                name,
                "--restart=7",
                "--all",
            ])
            .stdin(std::fs::File::open(&log).unwrap())
            .env("TMPDIR", folder)
            .output()
            .unwrap();
            let report = String::from_utf8_lossy(&output.stdout);
            assert!(report.contains("Line 601 (\"ERROR …\")"), "{name}: {output:?}");
        }
    }
}
