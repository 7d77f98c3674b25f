//! The calls of the command that the manual shows keep their exit codes and their JSON keys.

use std::collections::BTreeSet;
use std::process::Command;

use highwater_test_support::sample;
use rayon::prelude::*;
use serde_json::Value;

const FOLDER: &str = concat!(env!("CARGO_MANIFEST_DIR"), "/../../stored-data/calls");

/// The arguments, the exit code and the JSON keys of each call.
fn calls() -> Vec<Vec<&'static str>> {
    let rows = include_str!("../../../stored-data/calls/cli.txt").lines().skip(1);
    rows.map(|row| row.split('\t').collect()).collect()
}

fn collect_keys(value: &Value, path: &str, keys: &mut BTreeSet<String>) {
    for (key, value) in value.as_object().into_iter().flatten() {
        let path = format!("{path}.{key}");
        collect_keys(value, &path, keys);
        keys.insert(path);
    }
    for item in value.as_array().into_iter().flatten() {
        collect_keys(item, &format!("{path}[]"), keys);
    }
}

#[test]
fn calls_keep_their_exit_codes_and_json_keys() {
    sample(calls()).par_iter().for_each(|row| {
        let (call, temporary) = (row[0], tempfile::tempdir().expect("a folder"));
        let argument = |word: &str| word.replace("$TMP", &temporary.path().to_string_lossy());
        let mut command = Command::new(env!("CARGO_BIN_EXE_highwater"));
        let output =
            command.args(call.split(' ').map(argument)).current_dir(FOLDER).output().expect(call);
        assert_eq!(output.status.code(), row[1].parse().ok(), "{call}");
        let Some(pinned) = row.get(2) else { return };
        let mut keys = BTreeSet::new();
        collect_keys(&serde_json::from_slice(&output.stdout).expect(call), "", &mut keys);
        let missing: Vec<&str> = pinned.split(' ').filter(|key| !keys.contains(*key)).collect();
        assert!(missing.is_empty(), "{call}: {missing:?}");
    });
}

#[test]
fn every_option_on_the_page_of_the_command_has_a_call() {
    let calls = calls();
    let used: BTreeSet<&str> = calls.iter().flat_map(|row| row[0].split(' ')).collect();
    let words = include_str!("../../../docs/cli.md").split(['`', ' ', '\n', ',', '=']);
    let is_option =
        |word: &&str| word.strip_prefix("--").is_some_and(|it| it.starts_with(char::is_alphabetic));
    let options: BTreeSet<&str> = words.filter(is_option).collect();
    assert!(options.len() > 30);
    let of_cargo_or_examples = ["--locked", "--path", "--git", "--flag", "--min.insync.replicas"];
    let missing =
        Vec::from_iter(options.difference(&used).filter(|it| !of_cargo_or_examples.contains(it)));
    assert!(missing.is_empty(), "{missing:?}");
}
