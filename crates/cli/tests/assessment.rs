//! What the commands print about a run and about two runs.

use serde_json::{Value, json};

use crate::binary::highwater;

/// The output of a call, in which `@` stands for the folder of this file's scenarios.
fn output(call: &str) -> String {
    let call = call.replace('@', "tests/assessment/");
    let output = highwater(&Vec::from_iter(call.split(' ')));
    assert!(output.status.success(), "{call}: {output:?}");
    String::from_utf8(output.stdout).unwrap()
}

#[test]
fn a_command_says_what_the_clients_experienced() {
    for (call, expected, wrong) in [
        ("compare @no-copy-left.hw |rf=3", "1 acknowledged record is lost", "All guarantees"),
        ("compare mirror-lag |rf=2", "the target lacks 2 records", "All guarantees"),
        ("compare mirror-lag |rf=2", "less storage", "when I upgrade"),
        (
            "run @held-records.hw --min-isr 3",
            "Cost: the minimum blocks reads until broker 2 returns",
            "reads 0 s",
        ),
        ("failures --min-isr 3 --acks 1", "Reads stop until broker 0 returns.", "Cost: none"),
        ("run settings-by-workload --rf 1", "can’t be compared", "less storage"),
        ("run metrics-in-failure --min-isr 3", "can’t be compared", "instead of"),
        ("run @rebuild.hw --min-isr 3", "return, and for 2 h 47 min", "in this run) (before"),
        (
            "run rolling-restart --rf 5 --min-isr 5",
            "Cost: writes stop until a repair in 5 cases",
            "for 51 s",
        ),
        (
            "run kip101-loss --min-isr 2",
            "Cost: the topic can’t take writes until broker 1 returns",
            "No difference",
        ),
        ("run elr-membership --acks all", "1 write has an unknown result", "write fails"),
        ("run epoch-ends --acks 1", "Cost: 2 acknowledged records are lost", "known result"),
    ] {
        let text = output(call);
        assert!(text.contains(expected) && !text.contains(wrong), "{call}:\n{text}");
    }
}

#[test]
fn a_sweep_prints_each_value_below_its_heading() {
    let text = output("sweep @timed-out-transaction.hw");
    let cells = |line: &str| {
        Vec::from_iter(
            line.split("  ").map(|cell| cell.trim().to_owned()).filter(|cell| !cell.is_empty()),
        )
    };
    let rows = Vec::from_iter(text.lines().skip(2).map(cells));
    let row = rows.iter().find(|row| row[..2] == ["2", "2"]).unwrap();
    let below = |heading| &*row[rows[0].iter().position(|name| name == heading).unwrap()];
    let headings =
        ["aborted by a transaction timeout", "without writes", "without a leader", "storage"];
    assert_eq!(headings.map(below), ["1", "120.6 s", "0 s", "2×"]);
}

#[test]
fn the_json_follows_the_clients_and_keeps_the_outcome_of_the_source() {
    let report: Value = serde_json::from_str(&output("run mirror-lag --json")).unwrap();
    let assessment = &report["assessment"];
    assert_eq!(report["outcome"]["lost"], 0);
    assert_eq!(assessment["measures"]["lost"], json!({ "value": 2, "unit": "records" }));
    assert_eq!([&assessment["status"], &assessment["harms"][0]], ["harmed", "lost"]);

    let run: Value = serde_json::from_str(&output("run disk-dies --json")).unwrap();
    let sweep: Value = serde_json::from_str(&output("sweep disk-dies --json")).unwrap();
    let failures: Value = serde_json::from_str(&output("failures --json")).unwrap();
    assert_eq!(run["assessment"]["status"], "clear");
    assert_eq!(sweep["positions"][8]["assessment"], run["assessment"]);
    assert_eq!(failures["failures"][1]["assessment"], run["assessment"]);
}

#[test]
fn the_offered_command_shows_the_risk() {
    for flag in ["--acks 1", "--rf 2", "--min-isr 1", "--unclean true"] {
        let text = output(&format!("run slow-replication {flag}"));
        let offered =
            text.lines().find_map(|line| line.split_once("risk: highwater ")).expect(&text).1;
        let report: Value = serde_json::from_str(&output(&format!("{offered} --json"))).unwrap();
        assert!(offered.ends_with(flag) && report["outcome"]["lost"] != 0, "{offered}");
    }
}

#[test]
fn every_command_prints_the_version_that_it_played() {
    let of_scenario = [
        "run",
        "check",
        "sweep",
        "record",
        "inspect",
        "danger",
        "windows",
        "compare",
        "why --event 1",
    ];
    let calls = of_scenario.map(|command| format!("{command} @no-copy-left.hw"));
    for call in calls.iter().map(String::as_str).chain(["failures", "stress --incidents 1"]) {
        assert!(output(&format!("{call} --kafka 3.9")).contains("3.9 KRaft"), "{call}");
    }
    assert_eq!(
        highwater(&["svg", "disk-dies", "--scene", "1", "--kafka", "3.9"]).stderr,
        b"Kafka 3.9 KRaft\n"
    );
    assert!(output("stress --incidents 1").contains("generation elr"));
}
