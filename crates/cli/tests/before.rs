//! `highwater before`: what real clusters lost is foreseen from what their tools printed.

use std::fs;
use std::io::Write;
use std::process::{Output, Stdio};

use highwater_test_support::sample;

use serde_json::Value;

use crate::binary::{code, command, file, highwater};

const PLAN: &str =
    r#"{"version":1,"partitions":[{"topic":"orders","partition":1,"replicas":[0,1,2]}]}"#;

/// What was recorded of a real cluster.
fn recording(name: &str) -> String {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../recordings/4.4.0");
    fs::read_to_string(format!("{folder}/{name}.txt")).expect("a recording")
}

/// The topic's header as the cluster's tool printed it.
fn header(recording: &str) -> Option<&str> {
    let (_, described) = recording.split_once("kafka-topics.sh --describe\n")?;
    described.lines().next().map(str::trim)
}

/// The states that the cluster's controller recorded of a partition, as the tool prints them.
fn states(recording: &str, partition: usize) -> Vec<String> {
    let start = format!("partition orders-{partition}\n");
    let Some((_, rest)) = recording.split_once(&start) else { return Vec::new() };
    let lines = rest.lines().take_while(|line| !line.is_empty());
    lines.map(|line| state(line, partition)).collect()
}

fn state(line: &str, partition: usize) -> String {
    let words: Vec<&str> = line.split_whitespace().collect();
    let value = |name: &str| {
        let place = words.iter().position(|word| *word == name);
        place.map(|place| words[place + 1]).filter(|value| *value != "none").unwrap_or_default()
    };
    let leader = if value("leader").is_empty() { "none" } else { value("leader") };
    let mut text = format!(
        "\tTopic: orders\tPartition: {partition}\tLeader: {leader}\tReplicas: {}\tIsr: {}",
        value("replicas"),
        value("isr")
    );
    if words.contains(&"adding") || words.contains(&"removing") {
        let (adding, removing) = (value("adding"), value("removing"));
        text.push_str(&format!("\tAdding Replicas: {adding}\tRemoving Replicas: {removing}"));
    }
    format!("{text}\tElr: {}\tLastKnownElr: {}", value("elr"), value("last-known-leader"))
}

/// The state of `orders` in which the cluster was about to lose a partition.
fn reduced(generation: &str) -> String {
    let recording = recording(&format!("second-partition.{generation}"));
    let header = header(&recording).expect("a header");
    let (first, second) = (states(&recording, 0), states(&recording, 1));
    assert!(second[1].contains("Replicas: 0\t"), "{second:?}");
    format!("{header}\n{}\n{}\n", first[0], second[1])
}

/// The answer, whether it is yes or no.
fn text(output: &Output) -> String {
    assert!(
        code(output) <= 1 && output.stderr.is_empty(),
        "{}",
        String::from_utf8_lossy(&output.stderr)
    );
    String::from_utf8(output.stdout.clone()).expect("it prints UTF-8")
}

fn json(output: &Output) -> Value {
    serde_json::from_str(&text(output)).expect("it prints JSON")
}

#[test]
fn the_loss_of_a_real_cluster_is_foreseen_with_a_way_out() {
    let described = file("reduced.txt", &reduced("elr"));
    let plan = file("three.json", PLAN);
    let arguments = ["before", "--describe", &described, "--reassign", &plan, "--all"];
    let told = text(&highwater(&arguments));
    let verdict =
        "During this change, restarting broker 0 loses every acknowledged record of orders-1.";
    assert!(told.contains(&format!("\n\nDo not make this change as planned. {verdict}")), "{told}");
    assert!(told.contains("Empty the ELR before the change: "), "{told}");
    // Without the change, a restart loses nothing, as on the cluster, and a crash leaves no leader.
    assert!(told.contains("- Restarting broker 0 stops writes to orders-1.\n"), "{told}");
    assert!(told.contains("- A crash of broker 0 leaves orders-1 without a leader"), "{told}");

    let fails = [&arguments[..], &["--fail-on-violation", "--lang", "ko"]].concat();
    let output = highwater(&fails);
    assert_eq!(code(&output), 1);
    let told = String::from_utf8_lossy(&output.stdout);
    assert!(told.contains("이 변경을 하는 동안 브로커 0을 재시작하면"), "{told}");
}

#[test]
fn a_move_that_is_under_way_is_no_less_dangerous() {
    let recording = recording("second-partition.elr");
    let (first, second) = (states(&recording, 0), states(&recording, 1));
    assert!(second[2].contains("Adding Replicas: 1,2"), "{second:?}");
    let described = format!("{}\n{}\n{}\n", header(&recording).expect("one"), first[0], second[2]);
    let described = file("under-way.txt", &described);
    let plan = file("again.json", PLAN);
    let told = text(&highwater(&[
        "before",
        "reassign",
        &plan,
        &described,
        "--separate-controllers",
        "--throttle=50MB/s",
        "--all",
    ]));
    assert!(told.contains("Already true without it: "), "{told}");
    assert!(told.contains("- Restarting broker 0 loses every acknowledged record"), "{told}");
}

#[test]
fn a_plan_with_a_duplicate_key_is_refused_in_both_languages() {
    let described = file("duplicate.txt", &reduced("strict"));
    let plan = file("duplicate.json", &PLAN.replace("[0,1,2]", "[0,1,2],\n \"replicas\":[0]"));
    for (lang, reason) in [
        ("en", "line 2, column 2: expected the key \"replicas\" only once"),
        ("ko", "2번째 줄 2번째 글자에 필요한 것은 중복되지 않는 키(\"replicas\" 중복)입니다"),
    ] {
        let output =
            highwater(&["before", "--describe", &described, "--reassign", &plan, "--lang", lang]);
        assert_eq!(code(&output), 2);
        assert_eq!(String::from_utf8_lossy(&output.stderr), format!("{plan}: {reason}\n"));
    }
}

#[test]
fn without_elr_the_same_plan_only_stops_writes() {
    let plan = file("three-strict.json", PLAN);
    for (described, generation) in [(reduced("strict"), "strict"), (reduced("elr"), "strict")] {
        let described = file("reduced-strict.txt", &described);
        let arguments = [
            "before",
            "--describe",
            &described,
            "--reassign",
            &plan,
            "--generation",
            generation,
            "--unclean=off",
            "--all",
        ];
        let told = text(&highwater(&arguments));
        assert!(told.contains("\n\nDo not make this change as planned. This change by itself stops writes to orders-1. "), "{told}");
        assert!(!told.contains("During this change"), "{told}");
    }
}

#[test]
fn an_ordinary_move_is_harmless() {
    let recording = recording("second-partition.elr");
    let (_, described) = recording.split_once("kafka-topics.sh --describe\n").expect("a text");
    let described = file("ordinary.txt", described);
    let plan = file("ordinary.json", &PLAN.replace("[0,1,2]", "[1,2,1003]"));
    let arguments = ["before", "--describe", &described, "--reassign", &plan, "--json"];
    let report = json(&highwater(&[&arguments[..], &["--fail-on-violation"]].concat()));
    assert_eq!(report["addsHarm"], false, "{report:#}");
    let events = report["partitions"][0]["events"].as_array().expect("a list");
    assert!(events.iter().any(|event| event["broker"] == 1003), "{report:#}");
    assert!(events.iter().all(|event| event["during"]["lost"] == "nothing"), "{report:#}");
}

#[test]
fn a_minimum_that_is_lowered_in_an_outage_leaves_no_leader() {
    let recording = recording("min-isr-lowered.elr");
    let outage = &states(&recording, 0)[3];
    assert!(outage.contains("Leader: none") && outage.contains("Elr: 0,2"), "{outage}");
    let header = header(&recording).expect("a header").replace("replicas=1", "replicas=2");
    let mut child = command(&[
        "before",
        "--describe",
        "-",
        "--set",
        "min.insync.replicas=1",
        "--json",
        "--unclean=off",
        "--separate-controllers",
    ])
    .stdin(Stdio::piped())
    .stdout(Stdio::piped())
    .spawn()
    .expect("it runs");
    let described = format!("{header}\n{outage}\n");
    child.stdin.take().expect("a pipe").write_all(described.as_bytes()).expect("it reads");
    let report = json(&child.wait_with_output().expect("it ends"));
    let verdict = "Do not make this change as planned. This change by itself leaves orders-0 without a leader, even when every broker is back. This answer is for producers with acks=all.";
    assert_eq!(report["verdict"], verdict);
    let nothing = &report["partitions"][0]["events"][0];
    assert_eq!(nothing["withoutChange"]["leaderless"], false, "{nothing:#}");
    assert_eq!(report["partitions"][0]["precautions"][0]["kind"], "everybody-back");
}

#[test]
fn every_state_that_real_clusters_were_in_can_be_played() {
    let folder = concat!(env!("CARGO_MANIFEST_DIR"), "/../../recordings/4.4.0");
    let mut topics = Vec::new();
    for entry in fs::read_dir(folder).expect("the recordings") {
        let text = fs::read_to_string(entry.expect("a file").path()).expect("a text");
        let Some(header) = header(&text).filter(|_| text.contains("\ngeneration elr\n")) else {
            continue;
        };
        topics.extend(states(&text, 0).iter().map(|state| format!("{header}\n{state}\n")));
    }
    assert!(60 <= topics.len(), "{} states", topics.len());
    // Many differ only in the topic's id.
    let mut seen = std::collections::BTreeSet::new();
    topics
        .retain(|topic| seen.insert(topic.split_once("PartitionCount").expect(topic).1.to_owned()));
    for topic in sample(topics) {
        let described = file("state.txt", &topic);
        let arguments =
            ["before", "--describe", &described, "--set", "min.insync.replicas=2", "--json"];
        let report = json(&highwater(&arguments));
        assert_eq!(report["partitions"][0]["outcome"], "played", "{topic}");
    }
}

#[test]
fn bad_input_is_told_with_file_and_line() {
    let described = file("described.txt", &reduced("elr"));
    let plan = file("plan.json", PLAN);
    let refused = |describe: &str, plan: &str| {
        let output = highwater(&["before", "--describe", describe, "--reassign", plan]);
        assert_eq!(code(&output), 2);
        String::from_utf8_lossy(&output.stderr).into_owned()
    };
    let wrong = file("wrong.txt", &reduced("elr").replace("Leader: 0", "Leader: zero"));
    let reason = "line 3: expected a broker id or `none` after `Leader:`";
    assert_eq!(refused(&wrong, &plan), format!("{wrong}: {reason}\n"));
    let wrong = file("wrong.json", "{\"partitions\":\n[{]}");
    assert_eq!(
        refused(&described, &wrong),
        format!("{wrong}: line 2, column 3: expected a name in quotes, such as \"topic\"\n")
    );
    let other = file("other.json", &PLAN.replace("orders", "payments"));
    let reason = "payments-1 is in the plan, but not in the description\n";
    assert_eq!(refused(&described, &other), reason);

    for (arguments, reason) in [
        (
            &["--describe", "x", "--reassign", "x", "--set", "min.insync.replicas=1"][..],
            "cannot be used with '--set",
        ),
        (
            &["--describe", "x", "--without", "rain"],
            "clean-stop, crash, power-cut, isolation, empty-disk",
        ),
        (&["--set", "min.insync.replicas=1"], "<FILE>"),
        (&["--describe", "x", "--set", "retention.ms=1"], "expected min.insync.replicas=N"),
    ] {
        let output = highwater(&[&["before"], arguments].concat());
        let said = String::from_utf8_lossy(&output.stderr);
        assert_eq!((code(&output), said.contains(reason)), (2, true), "{said}");
    }
}

const CASES: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../cluster-check/tests/cases");

#[test]
fn the_exit_code_says_whether_a_broker_can_be_restarted() {
    for (case, arguments, expected) in [
        ("any-broker.txt", "--restart 7", 1),
        ("any-broker.txt", "--restart 7 --separate-controllers", 0),
        ("any-broker.txt", "--restart 1", 1),
        ("any-broker.txt", "--restart 8", 2),
        ("any-broker.txt", "--restart 1 --restart 7", 2),
        ("any-broker.txt", "--restart 7 --down 3", 1),
        ("any-broker.txt", "--restart 7 --controllers 1,7,9", 1),
        ("cut-short.txt", "--restart 1", 1),
        ("utf16.txt", "--restart 1 --kafka 3.6 --metadata zookeeper", 0),
        ("utf16.txt", "--restart 1 --kafka 3.6 --elr on", 2),
        ("kcat.txt", "--restart 1", 1),
        ("kcat.txt", "--restart 1 --min-isr 1 --separate-controllers", 0),
        ("quorum.txt", "--restart 2", 1),
        ("quorum.txt", "--restart 2 --separate-controllers", 0),
    ] {
        let mut call = command(&["before", "--describe", case]);
        let output = call
            .args(arguments.split(' '))
            .arg("--all-topics")
            .current_dir(CASES)
            .output()
            .expect("it runs");
        assert_eq!(code(&output), expected, "{case} {arguments}: {output:?}");
    }
}

#[test]
fn an_error_names_the_file_that_has_it() {
    let second = file("second.txt", "\nTopic: t Partition: 0 Leader: 1 Repl");
    let output = highwater(&[
        "before",
        "--describe",
        &format!("{CASES}/healthy.txt"),
        "--describe",
        &second,
    ]);
    assert!(output.stderr.starts_with(format!("{second}: line 2: ").as_bytes()), "{output:?}");
}

#[test]
fn the_manual_shows_the_current_output() {
    let (described, quorum) =
        (format!("{CASES}/with-offsets.txt"), format!("{CASES}/three-voters.txt"));
    for (manual, lang) in [
        (include_str!("../../../docs/my-cluster.md"), "en"),
        (include_str!("../../../docs/ko/my-cluster.md"), "ko"),
    ] {
        let output = highwater(&["before", "restart", "2", &described, &quorum, "--lang", lang]);
        let example = manual.split("```").find_map(|block| block.strip_prefix("text\n")).unwrap();
        assert_eq!(example, String::from_utf8_lossy(&output.stdout));
    }
}
