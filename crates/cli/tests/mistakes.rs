//! Mistyped names, files for other commands, and files that are too large.

use std::io::Write;
use std::process::Stdio;

use highwater_cluster_check::files::examples::{COMPOSE, EPOCHS};

use crate::binary::{assert_fits, code, command, file, highwater, unwrapped};

/// Every command that takes a scenario, with the flags that it requires.
const SCENARIO_COMMANDS: [&str; 12] = [
    "run",
    "sweep",
    "check",
    "describe",
    "why --event 1",
    "record",
    "inspect",
    "danger",
    "windows",
    "compare",
    "svg --animated",
    "explore",
];

const TOPICS: &str = include_str!("../../cluster-check/tests/cases/any-broker.txt");

/// The error of a call that is made in the folder of [`file`].
#[track_caller]
fn error(call: &str) -> String {
    let arguments = Vec::from_iter(call.split(' '));
    let output = command(&arguments).current_dir(env!("CARGO_TARGET_TMPDIR")).output().unwrap();
    let errors = String::from_utf8_lossy(&output.stderr);
    assert_eq!(code(&output), 2, "{call}: {errors}");
    assert_fits(&errors, 80);
    unwrapped(&output.stderr)
}

#[test]
fn every_command_suggests_the_nearest_scenario() {
    for command in SCENARIO_COMMANDS {
        let error = error(&format!("{command} two-crash"));
        assert!(
            error.contains("did you mean `two-crashes`") && error.len() < 240,
            "{command}: {error}"
        );
    }
}

#[test]
fn a_mistyped_name_gets_the_nearest_one() {
    file("rolling-restart-of-ours.hw", "");
    for (call, expected) in [
        ("run Two_Crashes", "did you mean `two-crashes`?"),
        ("run two-crashes.hw", "`two-crashes`"),
        ("run kip101", "`kip101-loss`"),
        ("run lose-or-wait", "`wait-or-lose`"),
        ("run rolling-restart-of-ours", "did you mean `rolling-restart-of-ours.hw`"),
        ("run zzzz", "there is no scenario `zzzz`\n`highwater list`"),
        ("rnu two-crashes", "'run'"),
        ("two-crash", "`highwater run two-crashes`"),
        ("inspect kip101-loss brokr-1", "did you mean `broker-1`?"),
        ("help swep", "'sweep'"),
        ("two-crashes", "`highwater run two-crashes`"),
        ("run two-crashes --kafka 3.10", "did you mean `3.9`?"),
        ("run two-crashes --kafka v3.6", "did you mean `3.6`?"),
        ("failures --kafka 4.4 --finalized 39", "did you mean `3.9`?"),
        ("sweep two-crashes --kafka 3.6-zk", "did you mean `3.6 --metadata zookeeper`?"),
        ("run two-crashes --kafka strict", "did you mean `--generation strict`?"),
        ("upgrade 3.6-zookeper", "did you mean `3.6-zookeeper`?"),
        ("upgrade 3.6 4.9", "did you mean `4.4`?"),
        ("compare two-crashes 3.6,4.9", "did you mean `4.4`?"),
        ("compare two-crashes hw,strikt", "did you mean `strict`?"),
        ("compare two-crashes rf=2|min-isr=2", "did you mean `min=2`?"),
        ("compare two-crashes rf=2|kafak=3.10", "did you mean `kafka=3.9`?"),
        ("run two-crashes --min.insync.replicas=2", "'--min-isr'"),
        ("run two-crashes --replication-factor 2", "'--rf'"),
        ("run two-crashes --retention.ms 5", "retention.ms has no flag"),
        ("sweep two-crashes --rf 2", "`sweep` does not take '--rf'"),
        ("stress --mix lost-dsk=3", "did you mean `lost-disk`?"),
        ("explore --limit crsh=1", "did you mean `crash`"),
        ("explore --without luck", "possible values: broker-epoch,"),
    ] {
        let error = error(call);
        assert!(error.contains(expected), "{call}: {error}");
    }
}

#[test]
fn a_file_for_another_command_names_that_command() {
    const BEFORE: &str = "highwater before";
    let plan = r#"{"version":1,"partitions":[{"topic":"t","partition":0,"replicas":[1,2]}]}"#;
    let log = "[2026-12-28 10:00:00,000] INFO Kafka version: 3.9.0 (org.apache.kafka.common.utils.AppInfoParser)\n";
    let snapshot = std::fs::read_to_string(concat!(
        env!("CARGO_MANIFEST_DIR"),
        "/../../stored-data/06841c04/snapshots/broker-down.json"
    ))
    .unwrap();
    for (name, text, expected) in [
        ("other-topics.txt", TOPICS, BEFORE),
        ("other-snapshot.json", &snapshot, BEFORE),
        ("other-cut.json", &snapshot[..snapshot.len() / 2], BEFORE),
        (
            "other-quorum.txt",
            include_str!("../../cluster-check/tests/five-brokers/status.txt"),
            BEFORE,
        ),
        ("other-trace.log", include_str!("../../cluster-check/tests/logs/4.4/disk.log"), BEFORE),
        ("other-plan.json", plan, BEFORE),
        ("other-server.log", log, BEFORE),
        ("other-large.log", &log.repeat(20_000), BEFORE),
        ("other-compose.yaml", COMPOSE, BEFORE),
        ("other-checkpoint", EPOCHS, BEFORE),
        ("other.properties", "security.protocol=SSL\n", "--command-config"),
        (
            "other.md",
            "# Title\n\nSome words.\n\n```hw\nscenario two-crashes\n```\n",
            "npx highwater check",
        ),
    ] {
        file(name, text);
        for call in [format!("run {name}"), format!("check {name}"), name.to_owned()] {
            let error = error(&call);
            assert!(error.contains(&format!("{expected} {name}")), "{call}: {error}");
        }
    }
    for command in SCENARIO_COMMANDS {
        let error = error(&format!("{command} other-topics.txt"));
        assert!(
            error.ends_with("highwater before other-topics.txt\n") && !error.contains("statement"),
            "{error}"
        );
    }
}

#[test]
fn a_scenario_with_mistakes_is_no_file_for_another_command() {
    let wrong = format!("{}\nfrobnicate\n", "x".repeat(5_000));
    file(
        "mistaken.hw",
        &format!("scenario s\ncluster brokers=3 kafka=4.4\ntopic t rf=3\n# WARN\n{wrong}{TOPICS}"),
    );
    let error = error("run mistaken.hw");
    assert!(
        error.starts_with("mistaken.hw:5:1: unknown statement")
            && !error.contains("highwater before"),
        "{error}"
    );
    assert_eq!(error.matches("produce,").count(), 1, "the statements are listed once: {error}");
    file("comments.hw", "# To be written.\n");
    assert!(self::error("run comments.hw").contains("statement is missing"));
    file("prose.txt", &"Dear reader\n".repeat(30));
    assert_eq!(self::error("run prose.txt").lines().count(), 3);
}

#[test]
fn a_scenario_file_can_have_1_mib() {
    let scenario = "scenario s\ncluster brokers=1 kafka=4.4\ntopic t rf=1\n#";
    let text = scenario.to_owned() + &"-".repeat((1 << 20) - scenario.len());
    assert_eq!(code(&highwater(&["check", &file("at-limit.hw", &text)])), 0);
    file("past-limit.hw", &(text + "-"));
    for command in SCENARIO_COMMANDS {
        let error = error(&format!("{command} past-limit.hw"));
        assert_eq!(error, "past-limit.hw: larger than 1 MiB, the limit for a scenario file\n");
    }
}

#[test]
fn stdin_is_refused_before_it_is_read_whole() {
    let mut child =
        command(&["run", "-"]).stdin(Stdio::piped()).stderr(Stdio::piped()).spawn().unwrap();
    let (mut stdin, kibibyte) = (child.stdin.take().unwrap(), "some words here\n".repeat(64));
    let written = (0..8_192).take_while(|_| stdin.write_all(kibibyte.as_bytes()).is_ok()).count();
    drop(stdin);
    let output = child.wait_with_output().unwrap();
    assert!(written < 4_096, "{written} KiB were read");
    assert_eq!(unwrapped(&output.stderr), "-: larger than 1 MiB, the limit for a scenario file\n");
}
