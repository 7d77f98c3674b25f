//! `highwater explore`: its texts letter by letter, its exit codes, and that what it finds can be
//! played.

use std::process::Output;

use serde_json::Value;

use crate::binary::{code, file, highwater};

fn explore(arguments: &[&str]) -> Output {
    let mut all = vec!["explore"];
    all.extend(arguments);
    highwater(&all)
}

fn text(bytes: &[u8]) -> &str {
    std::str::from_utf8(bytes).expect("it prints UTF-8")
}

fn json(arguments: &[&str]) -> Value {
    let output = explore(arguments);
    assert_eq!(code(&output), 0, "{arguments:?}: {}", text(&output.stderr));
    serde_json::from_slice(&output.stdout).expect("it prints JSON")
}

const IN_ORDER: [&str; 8] =
    ["--limit", "crash=0", "--limit", "power-cut=0", "--limit", "lag=0", "--limit", "isolation=0"];

#[test]
fn what_was_found_is_told_step_by_step() {
    let mut arguments = vec!["--generation", "hw", "--rf", "3", "--faults", "2"];
    arguments.extend(IN_ORDER);
    let output = explore(&arguments);
    assert_eq!(code(&output), 0);
    let expected = "\
question: an acknowledged record is lost (acked-record-lost)
settings: generation=hw rf=3 min.insync.replicas=2 acks=all unclean.leader.election.enable=false \
records=2 preloaded=1
bounds: 2 faults (crash 0, power-cut 0, lag 0, isolation 0, blackout 0, reconfiguration 0), \
2,000,000 states, 64 steps, 256 MiB

violated: 2 faults, 7 steps
   1         The producer writes the next record.
   2         Broker 1 fetches from its leader and handles the response.
   3         Broker 1 fetches from its leader and handles the response.
   4         Broker 2 fetches from its leader and handles the response.
   5         Broker 2 fetches from its leader and handles the response.
   6  fault  Broker 0 does a controlled shutdown.
   7  fault  Broker 1 does a controlled shutdown.

2,879 distinct states of 6,406 generated, depth 7
";
    assert_eq!(text(&output.stdout), expected);
    arguments.extend(["--lang", "ko"]);
    let korean = explore(&arguments);
    let told = "
가능함: 장애 2개, 7단계
   1         프로듀서가 다음 레코드를 씁니다.
   2         브로커 1이 리더에게 Fetch를 보내고 응답을 받습니다.
   3         브로커 1이 리더에게 Fetch를 보내고 응답을 받습니다.
   4         브로커 2가 리더에게 Fetch를 보내고 응답을 받습니다.
   5         브로커 2가 리더에게 Fetch를 보내고 응답을 받습니다.
   6  장애   브로커 0을 정상 종료합니다.
   7  장애   브로커 1을 정상 종료합니다.
";
    assert!(text(&korean.stdout).contains(told), "{}", text(&korean.stdout));
}

/// The least that is known to lose records of today's Kafka, with the bounds that hold where none are given.
#[test]
fn with_elr_an_operator_loses_a_record_without_any_fault() {
    let output = explore(&["--generation", "elr", "--rf", "3", "--min-isr", "2", "--quiet"]);
    assert_eq!(code(&output), 0);
    let expected = "\
question: an acknowledged record is lost (acked-record-lost)
settings: generation=elr rf=3 min.insync.replicas=2 acks=all unclean.leader.election.enable=false \
records=2 preloaded=1
bounds: 0 faults, 3 admin operations (reconfiguration 0), 2,000,000 states, 64 steps, 256 MiB

violated: no fault, 3 admin operations, 4 steps
   1         The producer writes the next record.
   2  admin  An operator reassigns the partition to replicas 0.
   3  admin  An operator reassigns the partition to replicas 1.
   4  admin  Broker 0 does a controlled shutdown.
";
    let told = text(&output.stdout);
    assert!(told.starts_with(expected), "{told}");
    let korean = explore(&["--generation", "elr", "--quiet", "--lang", "ko"]);
    let told = "
가능함: 장애 없음, 운영 작업 3번, 4단계
   1         프로듀서가 다음 레코드를 씁니다.
   2  운영   운영자가 파티션의 레플리카를 0으로 재할당합니다.
   3  운영   운영자가 파티션의 레플리카를 1로 재할당합니다.
   4  운영   브로커 0을 정상 종료합니다.
";
    assert!(text(&korean.stdout).contains(told), "{}", text(&korean.stdout));
}

#[test]
fn what_an_operator_does_plays_as_a_scenario_with_the_same_verdict() {
    let cases: [(&[&str], &str); 4] = [
        (&["--generation", "elr"], "lost r1"),
        (
            &[
                "--generation",
                "elr",
                "--question",
                "unrecoverable",
                "--faults",
                "1",
                "--deeds",
                "1",
            ],
            "not acked probe",
        ),
        (&["--generation", "hw", "--question", "consumed-record-lost"], "not verdicts = 0"),
        (&["--generation", "hw", "--question", "diverged", "--deeds", "2"], "diverged t-1"),
    ];
    for (arguments, expected) in cases {
        let mut all = arguments.to_vec();
        all.extend(["--scenario", "--quiet"]);
        let output = explore(&all);
        assert_eq!(code(&output), 0, "{arguments:?}: {}", text(&output.stderr));
        assert!(text(&output.stdout).contains("\nreassign t-1 = "), "{arguments:?}");
        let source = file("operated.hw", text(&output.stdout));
        let run = highwater(&["run", &source, "--json"]);
        assert_eq!(code(&run), 0, "{arguments:?}");
        let report: Value = serde_json::from_slice(&run.stdout).expect("it prints JSON");
        assert_eq!(report["expectations"][0]["text"], expected, "{arguments:?}");
        assert_eq!(report["expectations"][0]["held"], "yes", "{arguments:?}");
    }
}

/// Without bounds three searches follow each other; with any, there is one, as it was asked for.
#[test]
fn what_was_searched_before_is_told() {
    let diverged = ["--rf", "2", "--question", "diverged"];
    let report = json(&[&diverged[..], &["--json"]].concat());
    assert_eq!(report["answer"], "exhausted");
    assert_eq!(report["before"][0]["budget"]["deeds"]["total"], 3);
    assert_eq!(report["before"][0]["budget"]["faults"]["total"], 0);
    assert_eq!(report["before"][1]["budget"]["deeds"]["total"], 0);
    assert_eq!(report["before"][1]["budget"]["faults"]["total"], 2);
    assert_eq!(report["budget"]["deeds"]["total"], 1);
    let told = explore(&diverged);
    let before =
        "\nearlier search: 0 faults, 3 admin operations (reconfiguration 0): no violation in ";
    assert!(text(&told.stdout).contains(before), "{}", text(&told.stdout));
    let asked = json(&["--rf", "2", "--faults", "1", "--json"]);
    assert_eq!(
        (&asked["before"], &asked["budget"]["deeds"]["total"]),
        (&Value::Array(vec![]), &0.into())
    );
}

#[test]
fn a_certificate_says_what_it_takes_for_granted() {
    let output = explore(&["--rf", "2", "--faults", "1"]);
    assert_eq!(code(&output), 0);
    let expected = "\
question: an acknowledged record is lost (acked-record-lost)
settings: generation=strict rf=2 min.insync.replicas=2 acks=all \
unclean.leader.election.enable=false records=2 preloaded=1
bounds: 1 fault (blackout 0, reconfiguration 0), 2,000,000 states, 64 steps, 256 MiB

exhausted: no violation within these bounds
assumptions:
  - There is one partition, with one replica on each broker.
  - There is one controller, which is always available and sees every change immediately. It shares no process with a broker.
  - The producer writes one record at a time and never retries.
  - Consumers immediately read everything that the leader exposes, and never read from a follower.
  - All running brokers can reach each other; a follower that doesn't fetch is only slow. No broker freezes, no disk fills up or fails, and zones are not considered.
  - New metadata reaches a broker immediately, unless it is disconnected from the controller.
  - Nothing happens between a follower's request and the response.
  - A leader's ISR change request gets an immediate response, unless the leader is disconnected.
  - Only a controlled shutdown flushes the log; a power failure loses everything unflushed.
  - Only a controlled shutdown checkpoints the high watermark.
  - A follower outside the ISR was caught up too long ago to hold the HW back.
  - Sessions expire in any order.

337 distinct states of 524 generated, depth 13
";
    assert_eq!(text(&output.stdout), expected);
    assert_eq!(text(&output.stderr), "", "progress is for terminals only");
    let quiet = explore(&["--rf", "2", "--faults", "1", "--quiet"]);
    assert_eq!((quiet.stderr, quiet.stdout), (Vec::new(), output.stdout));
}

#[test]
fn a_limit_is_neither_a_violation_nor_a_certificate() {
    let arguments = ["--rf", "2", "--faults", "2", "--states", "100"];
    let output = explore(&arguments);
    assert_eq!(code(&output), 0);
    let told = text(&output.stdout);
    let limit = "\nlimit hit (states): no violation so far, but the search is incomplete\n";
    assert!(told.contains(limit), "{told}");
    assert!(told.ends_with("\n100 distinct states of 151 generated, depth 5\n"), "{told}");
    let report = json(&["--rf", "2", "--depth", "3", "--json"]);
    assert_eq!((&report["answer"], &report["limit"]), (&"limit-hit".into(), &"depth".into()));
    assert_eq!((&report["violation"], &report["assumptions"]), (&Value::Null, &Value::Null));
}

#[test]
fn a_violation_fails_only_where_that_is_asked_for() {
    let arguments = ["--generation", "hw", "--rf", "2", "--faults", "2", "--fail-on-violation"];
    assert_eq!(code(&explore(&arguments[..6])), 0);
    assert_eq!(code(&explore(&arguments)), 1);
    assert_eq!(code(&explore(&["--rf", "2", "--faults", "1", "--fail-on-violation"])), 0);
}

#[test]
fn the_json_has_the_question_the_bounds_and_the_answer() {
    let report = json(&["--generation", "hw", "--rf", "2", "--faults", "2", "--json"]);
    assert_eq!(report["request"]["question"], "acked-record-lost");
    assert_eq!(report["budget"]["faults"]["total"], 2);
    assert_eq!(report["budget"]["faults"]["blackout"], 0);
    assert_eq!(report["answer"], "violated");
    let steps = report["violation"]["steps"].as_array().expect("a list");
    let words: Vec<&str> = steps.iter().filter_map(|step| step["step"].as_str()).collect();
    assert_eq!(
        words,
        ["write", "exchange 1", "exchange 1", "clean-stop 0", "power-cut 1", "fence 1", "start 1",]
    );
    let faults: Vec<&Value> = steps.iter().filter(|step| step["fault"] == true).collect();
    assert_eq!(faults.len() as u64, report["violation"]["faults"].as_u64().expect("a number"));
    assert_eq!(report["progress"]["distinct"], 1_754);
}

#[test]
fn divergence_and_what_no_repair_helps_play_as_well() {
    let cases: [(&[&str], &str); 2] = [
        (&["--generation", "kip279", "--min-isr", "1", "--question", "diverged"], "diverged"),
        (
            &["--generation", "elr", "--question", "unrecoverable", "--limit", "reconfiguration=1"],
            "not acked probe",
        ),
    ];
    for (arguments, expected) in cases {
        let mut all = arguments.to_vec();
        all.extend(["--rf", "2", "--faults", "3", "--scenario", "--quiet"]);
        let output = explore(&all);
        assert_eq!(code(&output), 0, "{arguments:?}: {}", text(&output.stderr));
        let source = file("played.hw", text(&output.stdout));
        let run = highwater(&["run", &source, "--json"]);
        let report: Value = serde_json::from_slice(&run.stdout).expect("it prints JSON");
        let expectation = &report["expectations"][0];
        assert_eq!(expectation["text"], expected, "{arguments:?}");
        assert_eq!(expectation["held"], "yes", "{arguments:?}");
    }
}

#[test]
fn a_found_scenario_is_narrated_in_both_languages() {
    let output =
        explore(&["--generation", "hw", "--rf", "2", "--faults", "2", "--scenario", "--quiet"]);
    let source = file("narrated.hw", text(&output.stdout));
    let korean = highwater(&["run", &source, "--lang", "ko"]);
    assert!(text(&korean.stdout).contains("> 브로커 1의 전원이 나갑니다."));
    let english = highwater(&["run", &source, "--lang", "en"]);
    assert!(text(&english.stdout).contains("> Broker 1 loses power"));
}

#[test]
fn without_anything_found_there_is_no_scenario() {
    let output = explore(&["--rf", "2", "--faults", "1", "--scenario", "--quiet"]);
    assert_eq!(code(&output), 1);
    assert_eq!(text(&output.stdout), "");
    let why = "nothing was found: everything within the bounds was seen\n";
    assert_eq!(text(&output.stderr), why);
    let output = explore(&["--reference", "hw", "--replicas", "2", "--scenario", "--quiet"]);
    assert_eq!(code(&output), 1);
    assert!(text(&output.stderr).starts_with("what was found can't be played"));
}

#[test]
fn a_scenario_lends_its_settings() {
    let report = json(&["kip101-loss", "--faults", "0", "--json"]);
    let request = &report["request"];
    assert_eq!((&request["generation"], &request["rf"]), (&"hw".into(), &2.into()));
    assert_eq!(request["min.insync.replicas"], 1);
    assert_eq!(request["unclean.leader.election.enable"], false);
    let other = json(&["kip101-loss", "--faults", "0", "--json", "--generation", "elr"]);
    assert_eq!(other["request"]["generation"], "elr");
}

#[test]
fn the_abstract_model_is_explored_by_name() {
    let output = explore(&["--reference", "hw", "--replicas", "2", "--quiet"]);
    assert_eq!(code(&output), 0);
    let expected = "\
model: reference=hw claim=strong replicas=2 log=2 records=2 epochs=2
bounds: 6,000,000 states, 1,024 MiB

violated: 9 steps
   1         elect-leader 0
   2         elect-leader 1
   3         elect-leader 0
   4         become-leader epoch 0
   5         write 0
   6         become-follower 1 epoch 0
   7         replicate 1 from 0
   8         raise-high-watermark 0
   9         become-follower 1 epoch 2

1,789 distinct states of 3,927 generated, depth 9
";
    assert_eq!(text(&output.stdout), expected);
}

/// What TLC counts, in the bounds that are small enough for code that isn't optimized.
#[test]
fn the_abstract_model_has_as_many_states_as_tlc_counts() {
    let rows: [(&[&str], u64); 4] = [
        (&["--reference", "kip279", "--replicas", "2"], 9_027),
        (&["--reference", "kip320", "--replicas", "2"], 5_973),
        (&["--reference", "kip320", "--replicas", "2", "--claim", "weak"], 5_973),
        (&["--reference=kip279", "--replicas=2", "--log=3", "--records=3", "--epochs=2"], 32_713),
    ];
    for (arguments, distinct) in rows {
        let mut all = arguments.to_vec();
        all.push("--json");
        let report = json(&all);
        assert_eq!(report["answer"], "exhausted", "{arguments:?}");
        assert_eq!(report["progress"]["distinct"], distinct, "{arguments:?}");
        assert_eq!(report["request"]["model"], "reference");
    }
    let violated = json(&["--reference", "kip101", "--json"]);
    assert_eq!(violated["violation"]["steps"].as_array().map(Vec::len), Some(10));
}

#[test]
fn a_request_that_makes_no_sense_is_refused_with_what_would_do() {
    let cases: [(&[&str], &str); 10] = [
        (&["--rf", "9"], "the replication factor is 1 to 5 here\n"),
        (&["--rf", "many"], "invalid value 'many' for '--rf"),
        (&["--generation", "5.0"], "possible values: hw, kip101,"),
        (&["--limit", "sneeze=1"], "the kinds are blackout, clean-stop, crash,"),
        (&["--question", "what"], "possible values: acked-record-lost,"),
        (&["--reference", "kip966"], "hw, kip101, kip279, kip320]"),
        (&["--reference", "hw", "--rf", "2"], "cannot be used with '--rf"),
        (&["--reference", "hw", "--replicas", "6"], "bounds are 1 to 5 replicas"),
        (&["no-such"], "there is no scenario `no-such`"),
        (&["--loud", "1"], "unexpected argument '--loud'"),
    ];
    for (arguments, expected) in cases {
        let output = explore(arguments);
        assert_eq!(code(&output), 2, "{arguments:?}");
        let said = text(&output.stderr);
        assert!(said.contains(expected), "{arguments:?}: {said}");
    }
}

#[test]
fn the_map_is_a_table() {
    let output = explore(&["--map", "--generation", "hw", "--rf", "2", "--faults", "2", "--quiet"]);
    assert_eq!(code(&output), 0, "{}", text(&output.stderr));
    let expected = "\
Maximum faults: 2. Records produced: 1. Each cell has these four values; `>2` means more than 2.
  lose              the fewest faults that lose an acknowledged record
  lose-one-unclean  the same, with at most one unclean shutdown
  lose-disks-kept   the same, if no unflushed data is lost
  block             the fewest faults that block writes until one is fixed

rf                              1            2            2
min.insync.replicas             1            1            2
hw      acks=all unclean=false  1/1/>2 1     2/2/>2 2     2/2/>2 1
hw      acks=1   unclean=false  1/1/>2 1     1/1/1 2      1/1/1 2
hw      acks=all unclean=true   1/1/>2 1     2/2/2 2      2/2/2 1
hw      acks=1   unclean=true   1/1/>2 1     1/1/1 2      1/1/1 2
";
    assert_eq!(text(&output.stdout), expected);
    let report = json(&["--map", "--generation", "elr", "--rf", "2", "--json"]);
    let cells = report.as_array().expect("a list");
    assert_eq!(cells.len(), 12);
    let expected = serde_json::json!({
        "generation": "elr", "rf": 2, "min.insync.replicas": 2, "acks": "all",
        "unclean.leader.election.enable": false,
        "lose": "2", "lose-one-unclean": ">3", "lose-disks-kept": ">3", "block": "1",
    });
    assert_eq!(cells[2], expected);
    let bad = explore(&["--map", "--acks", "all"]);
    assert_eq!(code(&bad), 2);
    assert!(text(&bad.stderr).contains("'--map' cannot be used with '--acks"));
    let bad = explore(&["--map", "--rf", "6"]);
    assert_eq!((code(&bad), text(&bad.stderr)), (2, "with `--map`, `--rf` takes 1 to 5, not 6\n"));
}

#[test]
fn a_guard_is_shown_by_what_happens_without_it() {
    let with = json(&["--exhibit", "divergence-check", "--json"]);
    assert_eq!(with["answer"], "exhausted");
    let without = json(&["--without", "divergence-check", "--json"]);
    assert_eq!(without["answer"], "violated");
    assert_eq!(without["request"]["without"], "divergence-check");
    assert_eq!(without["request"]["question"], with["request"]["question"]);
    assert_eq!(without["violation"]["scenario"], Value::Null);
    let told = explore(&["--without", "divergence-check", "--question", "acked-record-lost"]);
    let told = text(&told.stdout);
    let guard = "\ndisabled guard: A fetch carries the epoch of its last record, and a follower whose \
                 log diverges truncates it. (divergence-check, KIP-595, after KIP-101)\n";
    assert!(told.contains(guard), "{told}");
    assert!(told.contains("\nviolated: 1 fault, 6 steps\n"), "{told}");
    let fewer = json(&["--faults", "0", "--exhibit", "divergence-check", "--json"]);
    assert_eq!(fewer["budget"]["faults"]["total"], 0);
    assert_eq!(fewer["request"]["rf"], 2);
    let bad = explore(&["--without", "luck"]);
    assert_eq!(code(&bad), 2);
    assert!(text(&bad.stderr).contains("possible values: broker-epoch,"));
}

#[test]
fn how_many_controllers_may_fail_is_computed() {
    let output = explore(&["--controllers", "3", "--lang", "en"]);
    assert_eq!(code(&output), 0);
    let said = text(&output.stdout);
    assert!(said.starts_with("A quorum of 3: any 1 may fail at any time"), "{said}");
    assert!(said.contains("controller 1 fails, controller 2 fails."), "{said}");
    for wrong in [&["--controllers", "0"][..], &["--controllers", "3", "--rf", "3"]] {
        assert_eq!(code(&explore(wrong)), 2, "{wrong:?}");
    }
}

mod large {
    use super::*;

    /// Every question that has an answer in so small a cluster, in every generation.
    #[test]
    fn what_is_found_plays_as_a_scenario_with_the_same_verdict() {
        let mut played = 0;
        for generation in ["hw", "kip101", "kip279", "kip320", "strict", "elr"] {
            for question in [
                "acked-record-lost",
                "consumed-record-lost",
                "high-watermark-went-back",
                "write-blocked",
            ] {
                let output = explore(&[
                    "--generation",
                    generation,
                    "--question",
                    question,
                    "--rf",
                    "2",
                    "--min-isr",
                    "1",
                    "--scenario",
                    "--quiet",
                ]);
                let context = format!("{generation} {question}: {}", text(&output.stderr));
                assert_eq!(code(&output), 0, "{context}");
                let source =
                    file(&format!("found-{generation}-{question}.hw"), text(&output.stdout));
                let run = highwater(&["run", &source, "--json"]);
                assert_eq!(code(&run), 0, "{context}{}", text(&run.stdout));
                let report: Value = serde_json::from_slice(&run.stdout).expect("it prints JSON");
                assert_eq!(report["script"]["end"], "finished", "{context}");
                let verdicts = report["verdicts"].as_array().expect("a list");
                let said = verdicts.iter().any(|verdict| verdict["kind"] == question);
                assert_eq!(said, question != "write-blocked", "{context}");
                assert!(!report["expectations"].as_array().expect("a list").is_empty());
                played += 1;
            }
        }
        assert_eq!(played, 24);
    }

    #[test]
    fn the_usual_bounds_have_as_many_states_as_tlc_counts() {
        let report = json(&["--reference", "kip320", "--json"]);
        assert_eq!(report["progress"]["distinct"], 737_794);
        let report = json(&["--reference", "kip320", "--log", "3", "--records", "3", "--json"]);
        assert_eq!(report["progress"]["distinct"], 4_093_531);
    }
}
