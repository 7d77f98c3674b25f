//! Settings on the command line, `sweep`, and what a reader is told under them.

use serde_json::Value;

use crate::binary::{code, file, highwater};

fn output(call: &str, exit: i32) -> String {
    let output = highwater(&call.split(' ').collect::<Vec<_>>());
    assert_eq!(code(&output), exit, "{call}: {output:?}");
    String::from_utf8([output.stdout, output.stderr].concat()).unwrap()
}

#[track_caller]
fn prints(call: &str, exit: i32, expected: &str) {
    let text = output(call, exit);
    assert!(text.contains(expected), "{call}:\n{text}");
}

#[test]
fn one_line_says_what_a_setting_changed() {
    for (call, sentence) in [
        (
            "acks-all-alone --min-isr 2",
            "replicas=2. Gain: no record is lost (before: 1 lost). Cost: 1 write fails; in both runs writes stop until broker 0 returns.",
        ),
        (
            "acks-all-alone --min-isr 2 --lang ko",
            "이점: 유실된 레코드가 없습니다(이전: 유실 1건). 대가: 쓰기 1건이 실패합니다",
        ),
        (
            "two-crashes --rf 2",
            // Without a third replica, no link is cut.
            "These settings change which faults happen",
        ),
        ("wait-or-lose --unclean true", "Cost: 1 acknowledged record is lost"),
        ("offsets-lost --unclean true", "Cost: 2 offset commits are lost"),
        ("lag-zero --rf 4", "in both runs 4 records are never processed."),
        ("two-crashes --rf 1", "this version rejects every acks=all write"),
        ("two-crashes --rf 1 --generation elr", "Since Kafka 3.7 it counts as 1; earlier"),
    ] {
        prints(&format!("run {call}"), 0, sentence);
    }
}

#[test]
fn the_engine_narrates_where_a_caption_may_be_false() {
    let text = output("run two-crashes --rf 2", 0);
    assert!(!text.contains("three logs"), "{text}");
    assert!(text.contains("an ack for record m2 (stored on brokers 0 and 1)"), "{text}");
    assert!(text.contains("> Broker 1 started and became the leader."), "{text}");
    prints("run two-crashes --rf 5 --lang ko", 0, "브로커 2, 3, 4가 m2를 잘라냈고");
    prints("run two-crashes --rf 1", 0, "! A step about a follower was skipped");
}

#[test]
fn a_sweep_equals_its_runs() {
    let json = |call: &str| serde_json::from_str::<Value>(&output(call, 0)).unwrap();
    let sweep = json("sweep wait-or-lose --acks 1 --json");
    let positions = sweep["positions"].as_array().unwrap();
    assert_eq!(positions.len(), 30);
    for at in positions {
        let (rf, min, unclean) = (&at["rf"], &at["minIsr"], &at["unclean"]);
        let run = json(&format!(
            "run wait-or-lose --acks 1 --rf {rf} --min-isr {min} --unclean {unclean} --json"
        ));
        assert_eq!(run["outcome"], at["outcome"]);
        assert_eq!(at["outcome"]["lost"], u8::from(*rf != 1 && *unclean == true));
    }
    assert_eq!(output("sweep wait-or-lose", 0).lines().count(), 33);
}

#[test]
fn every_command_takes_the_settings() {
    prints("describe one-beat-late --rf 5 --show topics", 0, "Replicas: 0,1,2,3,4");
    prints("svg acks-min-isr --min-isr 3 --scene 1", 0, "min.insync.replicas=3");
    prints("svg wait-or-lose --min-isr 2 --scene 2", 0, "rejected");
    prints("run two-crashes --rf 0", 2, "1 to 9");
    prints("run two-crashes --rf 5 --brokers 3", 2, "needs 5 brokers");
    prints("sweep two-crashes --rf 2", 2, "--rf");
}

#[test]
fn a_text_with_fixed_numbers_says_what_went_differently() {
    let setup = "scenario s\ncluster brokers=3 generation=elr\ntopic t rf=3\nproduce m\n";
    let mine = file("fixed.hw", &format!("{setup}until has 2 m\nuntil acked m\nexpect has 1 m\n"));
    prints(&format!("check {mine} --rf 2"), 1, "but with these settings broker 2 has no replica.");
    prints(&format!("run {mine} --rf 2"), 0, "Some steps did not apply");
    prints(&format!("check {mine} --rf 1"), 1, ":7: expected has 1 m");

    for (line, warning) in
        [("until lost m", "stopped at line 5"), ("expect acked m", "Line 5 expects")]
    {
        let wrong = file("wrong-figure.hw", &format!("{setup}{line}\n"));
        prints(&format!("check {wrong} --rf 3"), 1, ":5: ");
        prints(&format!("svg {wrong} --scene 1"), 0, warning);
    }
}

fn json(call: &str) -> Value {
    serde_json::from_str(&output(call, 0)).expect(call)
}

#[test]
fn each_of_the_failures_is_a_scenario_that_run_plays_with_the_same_outcome() {
    let flags = "--rf 2 --min-isr 1 --unclean true --acks 1 --json";
    let report = json(&format!("failures {flags}"));
    let failures = report["failures"].as_array().unwrap();
    assert_eq!((failures.len(), &report["rf"], &report["acks"]), (19, &2.into(), &"1".into()));
    for failure in failures {
        let name = failure["scenario"].as_str().unwrap();
        assert_eq!(failure["outcome"], json(&format!("run {name} {flags}"))["outcome"], "{name}");
    }
    assert_eq!([&failures[0]["result"], &failures[0]["baseline"]["result"]], ["lost", "survived"]);
    prints("failures --rf 1 --min-isr 1", 0, "The whole log is lost.");
    prints("failures --rf 4 --brokers 3", 2, "needs 4 brokers");
}

#[test]
fn stress_counts_the_incidents_that_it_can_print() {
    let call = "stress --seed 5 --mix lost-disk=10,lag=0 --max-faults 4";
    let output = highwater(&format!("{call} --incidents 4 --json").split(' ').collect::<Vec<_>>());
    assert!(output.stderr.is_empty(), "progress is for terminals only");
    let report: Value = serde_json::from_slice(&output.stdout).unwrap();
    let positions = report["positions"].as_array().unwrap();
    assert_eq!((positions.len(), &report["mix"]["lost-disk"]), (30, &10.into()));
    let with_loss: Vec<u32> = (1..=4)
        .filter(|number| {
            let text = self::output(&format!("{call} --print-incident {number}"), 0);
            let path = file(&format!("incident-{number}.hw"), &text);
            json(&format!("run {path} --rf 1 --min-isr 1 --json"))["outcome"]["lost"] != 0
        })
        .collect();
    assert!(!with_loss.is_empty());
    assert_eq!(positions[0]["incidentsWithLoss"], with_loss.len());
    assert_eq!(positions[0]["lossIncidents"], Value::from(with_loss));
}

#[test]
fn stress_refuses_what_it_cannot_play() {
    prints("stress --incidents 0", 2, "1..=10000");
    prints("stress --mix disk=1", 2, "unknown fault `disk`; expected crash, power-cut, lost-disk");
    prints("stress --mix crash", 2, "such as `lost-disk=3`");
    prints("stress --max-faults 6", 2, "from 1 to 5");
    prints("stress --data-size 500", 2, "such as `500GB`");
    prints("stress --data-size 1GB --copy-speed 0MB/s", 2, "from 1kB/s");
    prints("stress --producers 3", 2, "--data-size");
}

#[test]
fn stress_with_a_load_counts_bytes() {
    let call = "stress --data-size 1GB --mix lost-disk=10 --max-faults 5 --seed 5";
    let path = file("loaded-incident.hw", &output(&format!("{call} --print-incident 1"), 0));
    let lost = &json(&format!("run {path} --rf 1 --min-isr 1 --json"))["outcome"]["bytes"]["lost"];
    assert!(lost.as_u64() > Some(1_000_000_000));
    assert_eq!(json(&format!("{call} --incidents 1 --json"))["positions"][0]["lostBytes"], *lost);
}

#[test]
fn a_loss_is_explained_by_its_cause() {
    prints(
        "run power-cut --trace",
        0,
        "A power failure removed the end of its log. Committed records lost: 3.",
    );
    prints("run disk-dies --rf 1", 0, "started again with an empty log");
    prints("record power-cut #8 --acks 0", 0, "did not append it");
    prints("run lag-zero", 0, "never processed 4, not processed yet 0");
}
