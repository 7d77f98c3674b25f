//! The binary as scripts use it: outputs and exit codes.

use std::process::Output;

use serde_json::Value;

use crate::binary;
use crate::binary::{code, file, highwater};

const GENERATIONS: [&str; 6] = ["hw", "kip101", "kip279", "kip320", "strict", "elr"];

pub(crate) fn stdout(output: &Output) -> &str {
    std::str::from_utf8(&output.stdout).expect("it prints UTF-8")
}

pub(crate) fn stderr(output: &Output) -> &str {
    std::str::from_utf8(&output.stderr).expect("it prints UTF-8")
}

pub(crate) fn json(arguments: &[&str]) -> Value {
    let output = highwater(arguments);
    assert_eq!(code(&output), 0, "{arguments:?}: {}{}", stdout(&output), stderr(&output));
    serde_json::from_str(stdout(&output)).expect("it prints JSON")
}

fn of_kind<'a>(report: &'a Value, kind: &str) -> Vec<&'a Value> {
    let verdicts = report["verdicts"].as_array().expect("a list");
    verdicts.iter().filter(|verdict| verdict["kind"] == kind).collect()
}

#[test]
fn the_lost_record_is_reported_where_it_is_lost() {
    let report = json(&["run", "kip101-loss", "--generation", "hw", "--json"]);
    let lost = of_kind(&report, "acked-record-lost");
    assert_eq!(lost.len(), 1);
    assert_eq!(lost[0]["records"], serde_json::json!(["m2"]));
    assert_eq!(lost[0]["lostBy"]["broker"], 0);
    assert_eq!(lost[0]["lastCopies"], serde_json::json!([1]));
    assert_eq!(report["producer"]["acked"][0]["name"], "m2");
    // What it says was its end is an event of the run.
    let event = &report["events"][lost[0]["lostBy"]["event"].as_u64().expect("a number") as usize];
    assert_eq!((&event["kind"], &event["fields"]["broker"]), (&"removed".into(), &0.into()));
}

#[test]
fn no_lost_record_is_reported_where_none_is_lost() {
    for generation in &GENERATIONS[1..] {
        let report = json(&["run", "kip101-loss", "--generation", generation, "--json"]);
        assert_eq!(of_kind(&report, "acked-record-lost").len(), 0, "{generation}");
        assert_eq!(report["partitions"][0]["leader"], 0, "{generation}");
        let log = &report["brokers"][0]["replicas"][0]["log"];
        assert_eq!(log[1]["record"], "m2", "{generation}");
    }
}

#[test]
fn a_report_has_all_its_parts() {
    let report = json(&["run", "last-replica-standing", "--json"]);
    assert_eq!(report["scenario"], "last-replica-standing");
    assert_eq!(report["generation"], "elr");
    assert_eq!(report["script"]["end"], "finished");
    assert_eq!(report["digest"].as_str().map(str::len), Some(16));
    let partition = &report["partitions"][0];
    for key in ["leader", "leaderEpoch", "partitionEpoch", "isr", "elr", "lastKnownElr", "replicas"]
    {
        assert!(!partition[key].is_null(), "{key}");
    }
    let replica = &report["brokers"][0]["replicas"][0];
    for key in ["leo", "hw", "lso", "logStart", "epochs", "log"] {
        assert!(!replica[key].is_null(), "{key}");
    }
    let metrics = report["metrics"].as_array().expect("a list");
    let elections = metrics.iter().find(|metric| {
        let name = metric["name"].as_str().unwrap_or_default();
        name.ends_with("UncleanLeaderElectionsPerSec")
    });
    assert_eq!(elections.map(|metric| &metric["value"]), Some(&Value::from(0)));
    let events = report["events"].as_array().expect("a list");
    for (number, event) in events.iter().enumerate() {
        assert_eq!(event["id"], number);
        assert_ne!(event["kind"], "other");
        assert!(event["cause"].is_null() || event["cause"].as_u64() < Some(number as u64));
    }
    for expectation in report["expectations"].as_array().expect("a list") {
        assert!(expectation["held"] == "yes" || expectation["held"] == "not-for-this-generation");
    }
}

#[test]
fn the_same_run_has_the_same_digest() {
    let digest =
        |source: &str| json(&["run", source, "--generation", "kip320", "--json"])["digest"].clone();
    assert_eq!(digest("kip101-loss"), digest("kip101-loss"));
    // A twin is its original under another name.
    assert_eq!(digest("rolling-restart-hw"), digest("rolling-restart-epoch"));
}

#[test]
fn the_list_has_every_scenario_in_both_languages() {
    let list = json(&["list", "--json"]);
    let list = list.as_array().expect("a list");
    assert!(7 <= list.len());
    let output = highwater(&["list"]);
    for entry in list {
        let slug = entry["scenario"].as_str().expect("a name");
        assert!(stdout(&output).contains(&format!("{slug} ")), "{slug} stands by itself");
        assert_ne!(entry["title"]["ko"], entry["title"]["en"], "{slug}");
        assert_ne!(entry["about"]["ko"], entry["about"]["en"], "{slug}");
    }
}

#[test]
fn the_list_prints_one_language_and_can_be_searched() {
    let list = |arguments: &[&str]| stdout(&highwater(&[&["list"], arguments].concat())).to_owned();
    let all = json(&["list", "--json"]);
    for (lang, other) in [("en", "ko"), ("ko", "en")] {
        let text = list(&["--lang", lang]);
        assert_eq!(text.lines().count(), all.as_array().expect("a list").len());
        let has_title =
            |lang: &str| text.contains(all[0]["title"][lang].as_str().expect("a title"));
        assert!(has_title(lang) && !has_title(other), "{text}");
    }
    let found = list(&["KIP101", "loss"]);
    assert!(found.contains("kip101-loss ") && !found.contains("two-crashes"), "{found}");
    assert_eq!(
        json(&["list", "KIP101", "loss", "--json"]).as_array().expect("a list").len(),
        found.lines().count()
    );
    let none = highwater(&["list", "two-crahses"]);
    assert_eq!((code(&none), stdout(&none)), (0, ""));
    assert!(stderr(&none).contains("did you mean `two-crashes`"), "{}", stderr(&none));
}

#[test]
fn every_scenario_passes_its_check_under_every_generation() {
    let list = json(&["list", "--json"]);
    let slugs = list.as_array().expect("a list").iter();
    let slugs: Vec<&str> = slugs.filter_map(|entry| entry["scenario"].as_str()).collect();
    let mut arguments = vec!["check", "--generation", "all"];
    arguments.extend(&slugs);
    let output = highwater(&arguments);
    assert_eq!(code(&output), 0, "{}", stdout(&output));
    assert_eq!(stdout(&output).lines().count(), slugs.len() * GENERATIONS.len());
}

#[test]
fn a_run_is_told_in_the_wanted_language() {
    let korean = highwater(&["run", "kip101-loss", "--lang", "ko", "--trace"]);
    assert!(stdout(&korean).contains("ack까지 받은 m2가 유실됐습니다"), "{}", stdout(&korean));
    let english = highwater(&["run", "kip101-loss", "--lang=en", "--trace"]);
    assert!(stdout(&english).contains("The acknowledged m2 is lost"));
    assert!(!stdout(&english).contains("브로커"));
    let quiet = highwater(&["run", "kip101-loss"]);
    assert!(stdout(&quiet).lines().count() < stdout(&english).lines().count());
}

pub(crate) const SMALL: &str = "\
scenario small
cluster brokers=2 generation=strict
topic orders rf=2
produce m
until acked m
";

#[test]
fn a_failing_expectation_is_named() {
    let source = file("failing.hw", &format!("{SMALL}expect leo 0 = 2\nexpect leo 1 = 1\n"));
    let output = highwater(&["check", &source]);
    assert_eq!(code(&output), 1);
    let expected = format!("{source}:6: expected leo 0 = 2, found leo 0 = 1 (strict)\n");
    assert_eq!(stdout(&output), expected);
    let output = highwater(&["run", &source]);
    assert_eq!(code(&output), 1);
    assert!(stdout(&output).contains(":6: expected leo 0 = 2, found leo 0 = 1"));
    let output = highwater(&["run", &source, "--json"]);
    assert_eq!(code(&output), 1);
    let report: Value = serde_json::from_str(stdout(&output)).expect("it prints JSON");
    assert_eq!(report["expectations"][0]["found"], "leo 0 = 1");
}

#[test]
fn a_script_that_gets_stuck_or_is_refused_fails() {
    let stuck = file("stuck.hw", &format!("{SMALL}until leo 0 = 9\n"));
    let output = highwater(&["check", &stuck]);
    assert_eq!(code(&output), 1);
    assert_eq!(stdout(&output), format!("{stuck}:6: leo 0 = 9 never holds (strict)\n"));
    let refused = file("refused.hw", &format!("{SMALL}start 0\n"));
    let output = highwater(&["run", &refused, "--json"]);
    assert_eq!(code(&output), 1);
    let report: Value = serde_json::from_str(stdout(&output)).expect("it prints JSON");
    assert_eq!(report["script"]["end"], "refused");
    assert_eq!(report["script"]["line"], 6);
}

#[test]
fn a_bad_text_is_pointed_at() {
    let source = file("bad.hw", &format!("{SMALL}stpo 1 crash\nexpect leo 7 = 1\n"));
    for command in ["run", "check", "describe"] {
        let output = highwater(&[command, &source]);
        assert_eq!(code(&output), 2, "{command}");
        assert_eq!(stdout(&output), "", "{command}");
        let errors = stderr(&output);
        let mut lines = errors.lines();
        let first = lines.next().unwrap_or_default();
        assert!(first.starts_with(&format!("{source}:6:1: unknown statement")), "{first}");
        assert!(first.ends_with("did you mean `stop`?"), "{first}");
        let second = lines.next().unwrap_or_default();
        assert!(second.starts_with(&format!("{source}:7:12: there is no such broker")), "{second}");
    }
}

#[test]
fn one_bad_file_does_not_hide_the_others() {
    let bad = file("bad-too.hw", "nonsense\n");
    let output = highwater(&["check", &bad, "kip101-loss", "no-such"]);
    assert_eq!(code(&output), 2);
    assert!(stdout(&output).contains("kip101-loss under hw"));
    assert!(stderr(&output).contains("there is no scenario `no-such`"));
}

#[test]
fn a_command_line_that_makes_no_sense_is_refused() {
    let cases: [&[&str]; 12] = [
        &[],
        &["play"],
        &["run"],
        &["run", "kip101-loss", "acks-min-isr"],
        &["run", "kip101-loss", "--generation"],
        &["run", "kip101-loss", "--generation", "kip1"],
        &["run", "kip101-loss", "--generation", "all"],
        &["run", "kip101-loss", "--lang", "fr"],
        &["run", "kip101-loss", "--loud"],
        &["describe", "kip101-loss", "--at", "soon"],
        &["list", "--loud"],
        &["check"],
    ];
    for arguments in cases {
        let output = highwater(arguments);
        assert_eq!(code(&output), 2, "{arguments:?}");
        assert!(stderr(&output).contains("--help"), "{arguments:?}");
    }
    let help = highwater(&["--help"]);
    assert_eq!(code(&help), 0);
    assert!(stdout(&help).contains("\n  describe "));
}

#[test]
fn why_tells_a_chain_of_causes() {
    let output =
        highwater(&["why", "kip101-loss", "--generation", "hw", "--event", "#14", "--lang", "ko"]);
    assert_eq!(code(&output), 0, "{}", stderr(&output));
    let text = stdout(&output);
    assert!(text.contains("1. 브로커 0이 m2(오프셋 1)를 잘랐습니다. (9.11초)"), "{text}");
    assert!(text.contains("시나리오에 따라 브로커 0을 켰습니다."), "{text}");
    assert!(text.contains("Kafka 0.8 – 0.10"), "{text}");
}

#[test]
fn the_numbers_of_a_trace_can_be_asked_about() {
    let trace = highwater(&["run", "kip101-loss", "--trace"]);
    let numbers = stdout(&trace).split('#').skip(1);
    let numbers = numbers.filter_map(|rest| rest.split(' ').next());
    let last = numbers.last().expect("a trace numbers its events");
    let output = highwater(&["why", "kip101-loss", "--event", last]);
    assert_eq!(code(&output), 0, "{}", stderr(&output));
    assert!(stdout(&output).contains("\n1. "), "{}", stdout(&output));
}

#[test]
fn why_answers_for_a_mark_at_a_time() {
    let ask = |at| highwater(&["why", "kip101-loss", "--generation=hw", "--mark=hw-1-0", at]);
    let (early, late) = (ask("--at=20ms"), ask("--at=30ms"));
    assert!(stdout(&early).starts_with("Why broker 1's HW is 1\n"), "{}", stdout(&early));
    assert!(stdout(&late).starts_with("Why broker 1's HW is 2\n"), "{}", stdout(&late));
}

#[test]
fn the_record_command_names_loser_and_last_holder() {
    let output = highwater(&["record", "kip101-loss", "m2", "--generation", "hw"]);
    assert_eq!(code(&output), 0, "{}", stderr(&output));
    assert!(stdout(&output).contains("Who lost it: broker 0"), "{}", stdout(&output));
    assert!(stdout(&output).contains("Last copy: broker 1"), "{}", stdout(&output));
    let all = highwater(&["record", "kip101-loss", "--generation", "hw"]);
    assert!(stdout(&all).contains("m2 | broker 1, offset 1, epoch 5"), "{}", stdout(&all));
}

#[test]
fn what_can_not_be_asked_is_bad_input() {
    let cases: [(&[&str], &str); 7] = [
        (&["why", "kip101-loss"], "<--event <N>|--mark <MARK>>"),
        (&["why", "kip101-loss", "--event", "1", "--mark", "hw-1-0"], "cannot be used with"),
        (&["why", "kip101-loss", "--event", "one"], "invalid value 'one' for '--event"),
        (&["why", "kip101-loss", "--event", "9999"], "there is no event 9999"),
        (&["why", "kip101-loss", "--mark", "hw-7-0"], "there is no `hw-7-0`"),
        (&["record", "kip101-loss", "nobody"], "there is no record `nobody`"),
        (&["record"], "<SCENARIO>"),
    ];
    for (arguments, wanted) in cases {
        let output = highwater(arguments);
        assert_eq!(code(&output), 2, "{arguments:?}");
        assert!(stderr(&output).contains(wanted), "{arguments:?}: {}", stderr(&output));
        assert_eq!(stdout(&output), "", "{arguments:?}");
    }
}

/// What a command says when its output goes to `to`, and its exit code.
#[cfg(target_os = "linux")]
fn told_of_writing_to(to: std::process::Stdio, arguments: &[&str]) -> (i32, String) {
    let output = binary::command(arguments).stdout(to).output().expect("the binary was built");
    (code(&output), stderr(&output).to_owned())
}

/// `/dev/full` is a disk without room.
#[cfg(target_os = "linux")]
#[test]
fn output_that_can_not_be_written_is_a_failure() {
    let commands: [&[&str]; 12] = [
        &["help"],
        &["list"],
        &["list", "--json"],
        &["run", "kip101-loss", "--json"],
        &["run", "kip101-loss"],
        &["check", "kip101-loss"],
        &["describe", "kip101-loss", "--show", "topics"],
        &["why", "kip101-loss", "--event", "13"],
        &["record", "kip101-loss"],
        &["inspect", "kip101-loss"],
        &["explore", "--generation", "hw", "--rf", "2", "--quiet"],
        &["explore", "--map", "--generation", "hw", "--rf", "1", "--faults", "1", "--quiet"],
    ];
    for arguments in commands {
        let full = std::fs::File::options().write(true).open("/dev/full").expect("Linux has it");
        let (code, errors) = told_of_writing_to(full.into(), arguments);
        assert_eq!(code, 3, "{arguments:?}: {errors}");
        assert!(errors.starts_with("the output can't be written: No space left"), "{errors}");
    }
}

#[cfg(target_os = "linux")]
#[test]
fn whoever_closes_the_pipe_has_read_enough() {
    for arguments in [&["run", "kip101-loss", "--json"][..], &["list"]] {
        let (reader, writer) = std::io::pipe().expect("a pipe");
        drop(reader);
        assert_eq!(told_of_writing_to(writer.into(), arguments), (0, String::new()));
    }
}

#[test]
fn no_text_of_a_scenario_is_obeyed_by_a_terminal() {
    let setup = "cluster brokers=1 generation=hw\ntopic t rf=1\n";
    let wrong = file("wrong.hw", &format!("scenario x\ntitle en \"\u{1b}[2J\u{7}\"\n{setup}"));
    for command in ["run", "check", "describe"] {
        let output = highwater(&[command, &wrong]);
        assert_eq!((code(&output), stdout(&output)), (2, ""));
        let expected = "wrong.hw:2:11: control characters are not allowed: found `U+001B`\n";
        assert!(stderr(&output).ends_with(expected), "{}", stderr(&output));
    }
    // Whether a file is called so is not up to the scenario.
    let missing = highwater(&["run", "no/\u{1b}[2J.hw"]);
    assert!(stderr(&missing).starts_with(r"no/\u001b[2J.hw: "), "{}", stderr(&missing));
}

#[test]
fn a_title_is_one_line() {
    let text = "scenario x\ntitle en \"One\\nverdict: fine\"\n\
                cluster brokers=1 generation=hw\ntopic t rf=1\n";
    let output = highwater(&["run", &file("two-lines.hw", text)]);
    assert!(stdout(&output).starts_with("x: One verdict: fine\n"), "{}", stdout(&output));
}
