//! The help of every command: its groups, its width and its examples.

use std::fs;
use std::path::PathBuf;

use crate::binary::{assert_fits, code, command, highwater};
use crate::snapshot::replay;

/// The files that the examples name.
const FILES: [(&str, &str); 5] = [
    (
        "application.yml",
        "spring.kafka.producer.acks: all\nspring.kafka.consumer.auto-offset-reset: earliest\n",
    ),
    ("my.hw", "scenario my\ncluster brokers=3 kafka=4.4\ntopic t rf=3\nproduce a\nuntil acked a\n"),
    ("topics.txt", include_str!("../../cluster-check/tests/transcripts/empty-broker/in0.txt")),
    ("quorum.txt", "LeaderId: 101\nCurrentVoters: [101,102,103]\nCurrentObservers: [1,2,3,4]\n"),
    (
        "plan.json",
        r#"{"version":1,"partitions":[{"topic":"payments","partition":0,"replicas":[1,2,4]}]}"#,
    ),
];

/// The cluster that the examples name. The test puts its own server in that place.
const ADDRESS: &str = "broker1:9092";

fn help(path: &[String]) -> String {
    let arguments = Vec::from_iter(path.iter().map(String::as_str).chain(["--help"]));
    let output = highwater(&arguments);
    assert_eq!(code(&output), 0, "{path:?}");
    String::from_utf8(output.stdout).unwrap()
}

/// The lines below each heading, without the lines that continue them.
fn sections(help: &str) -> Vec<(&str, Vec<&str>)> {
    let sections = help.split("\n\n").filter_map(|paragraph| paragraph.split_once(":\n"));
    let is_row = |line: &&str| line.starts_with("  ") && !line.starts_with("   ");
    sections
        .map(|(heading, rows)| (heading, rows.lines().filter(is_row).map(str::trim).collect()))
        .collect()
}

/// Every command and subcommand with its help, beginning with `highwater` itself.
pub(crate) fn all_helps() -> Vec<(Vec<String>, String)> {
    let (mut helps, mut paths) = (Vec::new(), vec![Vec::new()]);
    while let Some(path) = paths.pop() {
        let help = help(&path);
        for (heading, rows) in sections(&help) {
            let is_group =
                path.is_empty() && !["Options", "Examples", "Exit codes"].contains(&heading);
            if is_group || heading == "Commands" {
                let names = rows
                    .iter()
                    .filter_map(|row| row.split(' ').next())
                    .filter(|name| *name != "help");
                paths.extend(names.map(|name| [&path[..], &[name.to_owned()]].concat()));
            }
        }
        helps.push((path, help));
    }
    assert!(helps.len() >= 20, "{helps:?}");
    helps
}

#[test]
fn commands_and_options_are_grouped() {
    let overview = help(&[]);
    assert!(overview.contains("Check your own system:\n  app "), "{overview}");
    for (heading, rows) in sections(&overview) {
        assert!(rows.len() <= 6, "{heading}");
    }
    let run = help(&["run".to_owned()]);
    let sections = sections(&run);
    for (flag, expected) in
        [("--kafka", "Kafka version"), ("--rf", "Settings"), ("--json", "Output")]
    {
        let (_, rows) = run.split_once(&format!("\n{expected}:\n")).expect(&run);
        let mut rows = rows.lines().take_while(|row| row.is_empty() || row.starts_with(' '));
        assert!(rows.any(|row| row.trim_start().starts_with(flag)), "{flag}: {sections:?}");
    }
}

#[test]
fn every_help_fits_into_80_columns() {
    for (_, help) in all_helps() {
        assert_fits(&help, 80);
    }
}

#[test]
fn every_command_has_examples_that_run() {
    let folder = PathBuf::from(env!("CARGO_TARGET_TMPDIR")).join("examples");
    fs::create_dir_all(&folder).unwrap();
    for (name, text) in FILES {
        fs::write(folder.join(name), text).unwrap();
    }
    let cluster = replay("4.4-healthy", |_, reply| reply);
    let address = cluster.address(1);
    for (path, help) in all_helps() {
        let text = help
            .split_once("Examples:\n")
            .map_or("", |(_, examples)| examples)
            .replace("\\\n", " ");
        let examples =
            Vec::from_iter(text.lines().filter_map(|line| line.trim().strip_prefix("highwater ")));
        let has_own = examples.iter().any(|example| example.starts_with(&path.join(" ")));
        assert!(has_own, "{path:?} has no example");
        for example in examples {
            assert!(
                example.contains(ADDRESS) || !example.contains("--bootstrap-server"),
                "{example}"
            );
            let words = shlex::split(&example.replace(ADDRESS, &address)).expect(example);
            let words = Vec::from_iter(words.iter().map(String::as_str));
            let output = command(&words).current_dir(&folder).output().unwrap();
            assert_eq!(code(&output), 0, "{example}: {}", String::from_utf8_lossy(&output.stderr));
        }
    }
}
