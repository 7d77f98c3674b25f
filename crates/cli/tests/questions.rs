//! The questions of `highwater before`: their exit codes, and an answer that fits one screen.

use highwater_test_support::sample;
use std::fs;
use std::path::PathBuf;
use std::process::Output;

use crate::binary::{assert_fits, code, command, unwrapped};

/// Each folder has its arguments in the released form. A phrase that begins with `!` must not occur in the whole answer.
const CASES: [(&str, i32, &str); 28] = [
    ("silent-broker", 1, "Broker 3 is listed as running, but does not fetch metadata"),
    ("silent-broker-snapshot", 1, "Do not restart broker 1 now"),
    ("silent-combined-node", 1, "Do not restart broker 2 now"),
    ("missing-observer", 1, "does not fetch metadata"),
    ("racks-in-compose", 1, "a power loss in zone az1 stops writes"),
    ("racks-in-properties", 1, "a power loss in zone az1 stops writes"),
    ("racks-in-configs", 1, "a power loss in zone az1 stops writes"),
    (
        "typed-voters",
        1,
        "disagree about the voters of the quorum (in0.txt, line 11; --controllers)|!3 of 3",
    ),
    ("typed-racks", 1, "two different zones|Correct --racks"),
    ("minimum-raised-later", 1, "Line 18 (|changes the cluster"),
    ("topic-created-later", 1, "Line 18 (|changes the cluster"),
    ("line-below-settings", 1, "Line 13 was not understood"),
    ("out-of-sync", 1, "Do not replace broker 1 now|Get node 3 running and in sync"),
    ("plan-to-silent-broker", 1, "The plan names broker 4, which appears to be down"),
    ("kcat-no-controller", 1, "no active controller"),
    ("strimzi-volume", 1, "Do not make this change as planned|136.9 GB"),
    ("strimzi-ephemeral", 0, "starts with an empty disk|metadata log is deleted"),
    ("unrelated-topic", 0, "Broker 1 can be replaced now|Already true without it|scratch-0"),
    ("zookeeper-known", 0, "Broker 1 can be restarted now|!majority"),
    ("quorum-twice", 0, "caught up: 3 of 3"),
    ("throttle-raised", 0, "throttle of 90 MB/s|!throttle of 1 MB/s"),
    ("described-twice", 0, "Broker 2 can be restarted now|!Under-replicated"),
    ("empty-broker", 0, "Broker 4 can be restarted now"),
    ("controller-down", 1, "Do not restart controller 102 now"),
    ("default-throttle", 0, "Broker 3 can be replaced now|!never finishes"),
    ("log-tail", 0, "Broker 1 can be restarted now|brokers 3 (kafka-topics.sh)"),
    ("stern-end", 0, "Broker 1 can be restarted now"),
    ("verify-output", 0, "Broker 1 can be restarted now|!may report a fault"),
];

fn folder(case: &str) -> PathBuf {
    [env!("CARGO_MANIFEST_DIR"), "../cluster-check/tests/transcripts", case].iter().collect()
}

/// Asks at the time of the folder's snapshot, if it has one.
fn before(case: &str, arguments: &str) -> Output {
    let snapshot = fs::read_to_string(folder(case).join("in0.json")).unwrap_or_default();
    let snapshot: serde_json::Value = serde_json::from_str(&snapshot).unwrap_or_default();
    let now = snapshot["takenAt"].as_str().into_iter().flat_map(|time| ["--now", time]);
    let words = Vec::from_iter(
        ["before"]
            .into_iter()
            .chain(arguments.split_whitespace())
            .chain(now)
            .chain(arguments.contains("in0").then_some("--all-topics")),
    );
    command(&words).env_remove("NO_COLOR").current_dir(folder(case)).output().unwrap()
}

fn released_form(case: &str) -> String {
    fs::read_to_string(folder(case).join("args")).unwrap()
}

/// The same question as a command, with plain files.
fn command_form(case: &str) -> String {
    let arguments =
        released_form(case).replace("--describe ", "").replace("--fail-on-violation", "");
    let mut words = Vec::from_iter(arguments.split_whitespace());
    let flag = words
        .iter()
        .position(|word| ["--restart", "--replace", "--reassign"].contains(word))
        .unwrap();
    let question = Vec::from_iter(words.drain(flag..flag + 2)).join(" ");
    format!("{} {}", &question[2..], words.join(" "))
}

fn text(output: &Output) -> String {
    String::from_utf8(output.stdout.clone()).unwrap()
}

#[test]
fn a_question_exits_with_0_only_if_the_answer_is_yes() {
    for (case, exit, expected) in CASES {
        let output = before(case, &format!("{} --all", command_form(case)));
        let said = Vec::from_iter(text(&output).split_whitespace()).join(" ");
        assert_eq!((code(&output), &output.stderr[..]), (exit, &b""[..]), "{case}: {said}");
        for phrase in expected.split('|') {
            assert_eq!(
                said.contains(phrase.trim_start_matches('!')),
                !phrase.starts_with('!'),
                "{case}: {phrase}\n{said}"
            );
        }
    }
}

#[test]
fn the_flags_give_the_same_answer_and_it_fits_one_screen() {
    for (case, ..) in sample(CASES) {
        for lang in ["en", "ko"] {
            let [new, released] = [command_form(case), released_form(case)]
                .map(|form| text(&before(case, &format!("{form} --lang {lang}"))));
            assert_eq!(new, released, "{case}");
            assert_fits(&new, 80);
            assert!(new.lines().count() <= 22 && !new.contains('\u{1b}'), "{new}");
            assert!(new.contains(if lang == "en" { "\nNext: " } else { "\n다음 조치: " }), "{new}");
        }
    }
}

#[test]
fn a_no_exits_with_1_in_every_form() {
    for arguments in [
        "--describe in0.json --replace 1",
        "in0.json --set min.insync.replicas=3 --quiet",
        "in0.json --replace 1 --json",
        "in0.json --restart 1 --markdown",
        "set min.insync.replicas=3 in0.json",
        "in0.json",
    ] {
        assert_eq!(code(&before("out-of-sync", arguments)), 1, "{arguments}");
    }
    assert_eq!(code(&before("out-of-sync", "in0.json --replace 3")), 0);
}

#[test]
fn quiet_prints_only_failed_checks_and_warnings() {
    for (broker, exit, expected) in [(1, 1, "[failed] Replicas: "), (3, 0, "[warning] Replicas: ")]
    {
        let output = before("out-of-sync", &format!("restart {broker} in0.json -q"));
        let said = unwrapped(&output.stderr);
        assert_eq!((code(&output), output.stdout.len()), (exit, 0));
        assert!(said.starts_with(expected) && !said.contains("passed"), "{said}");
    }
}

#[test]
fn a_snapshot_is_compared_with_the_clock() {
    let mut call = command(&["before", "restart", "3", "in0.json"]);
    let output = call.current_dir(folder("out-of-sync")).output().unwrap();
    assert!(code(&output) == 1 && text(&output).contains("not known  Input: The snapshot"));
}

#[test]
fn a_mistaken_question_is_never_answered() {
    for (arguments, expected) in [
        ("restart 1,2 in0.json", "`--down`"),
        ("--describe in0.json --restart 1,2", "`--down`"),
        ("restrat 1 in0.json", "`highwater before restart`"),
        ("--kafka 4.1 replace 1 in0.json", "`highwater before replace`"),
        ("restart 1 2 in0.json", "A question takes one node id"),
        ("restart 1", "<FILE>"),
        ("restart 1 in0.json --replace 2", "--replace"),
        ("restart 7 in0.json", "node 7 has no replicas, and is neither a voter nor an observer"),
    ] {
        let output = before("out-of-sync", arguments);
        assert!(
            code(&output) == 2 && unwrapped(&output.stderr).contains(expected),
            "{arguments}: {output:?}"
        );
    }
}

#[test]
fn the_empty_output_of_a_tool_is_never_a_yes() {
    let directory = tempfile::tempdir().unwrap();
    for (name, question, expected) in [
        ("quorum.txt", "restart 1", 2),
        ("errors.log", "restart 1", 0),
        ("quorum.txt", "--restart 1", 2),
    ] {
        let path = directory.path().join(name);
        fs::write(&path, "").unwrap();
        let output = before("verify-output", &format!("{question} in0.txt {}", path.display()));
        assert_eq!(code(&output), expected, "{question} {name}: {output:?}");
        assert_eq!(unwrapped(&output.stderr).contains("may have failed"), expected == 2);
    }
}

#[test]
fn a_log_alone_is_explained_but_answers_no_question() {
    assert_eq!(code(&before("log-tail", "server.log")), 0);
    assert_eq!(code(&before("log-tail", "restart 1 server.log")), 2);
}
