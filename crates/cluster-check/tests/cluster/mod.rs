//! The analysis of a cluster, through its public interface.

mod advice;
mod all_clears;
mod any_paste;
mod any_plan;
mod cases;
mod checks;
mod copies;
mod elr_minimum;
mod evidence;
mod finalized;
mod formats;
mod log_ages;
mod log_prefixes;
mod log_tails;
mod logs;
mod metadata_logs;
mod next_actions;
mod pastes;
mod playground;
mod properties;
mod real_cluster;
mod restarts;
mod scenarios;
mod several_inputs;
mod silent_brokers;
mod snapshots;
mod stops;
mod streams;
mod tool_messages;
mod transcripts;
mod understood;
mod undescribed;
mod versions;
mod voters;
mod warnings;

use std::rc::Rc;

use highwater_cluster_check::cluster::{Analysis, Error, Options, Report, analyze};
use highwater_cluster_check::files::{Explanation, Input};
use highwater_cluster_check::inputs::{Checked, check};
use highwater_messages::Lang;
use highwater_scenario::Settings;
use highwater_scenario::model::Scenario;
use highwater_scenario::{Held, ScriptEnd, Timeline};
use serde_json::{Value, json};

const FOLDER: &str = env!("CARGO_MANIFEST_DIR");

fn read(path: &str) -> String {
    highwater_input::decode(&std::fs::read(format!("{FOLDER}/{path}")).expect(path))
}

/// Three healthy combined nodes of Kafka 4.4, of which node 2 is the active controller.
fn healthy_snapshot() -> Value {
    serde_json::from_str(&read("logs/4.4/snapshot.json")).unwrap()
}

/// Most tests are not about the quorum, so an input that says nothing about one gets separate controllers.
/// `"controllers": null` leaves the voters unknown. The description has all topics, unless the options deny that.
fn options_for(texts: &[&str], mut options: Value) -> Options {
    let signs = [
        "oters",
        "VOTERS",
        "Follower",
        "process.roles",
        "PROCESS_ROLES",
        "kind: Kafka\n",
        "KafkaNodePool",
        "takenAt",
    ];
    if !texts.iter().any(|text| signs.iter().any(|sign| text.contains(sign))) {
        options.as_object_mut().unwrap().entry("controllers").or_insert(json!([]));
    }
    options.as_object_mut().unwrap().entry("hasAllTopics").or_insert(json!(true));
    serde_json::from_value(options).unwrap()
}

fn analysis(text: &str, options: Value) -> Result<Analysis, Error> {
    analyze(text, &options_for(&[text], options), &mut |_| {})
}

fn report(text: &str, options: Value) -> Report {
    analysis(text, options).expect(text).report(Lang::En)
}

/// What the command prints for these inputs, and whether a check passes.
fn answer(texts: &[&str], options: Value) -> (String, Option<bool>) {
    let inputs: Vec<_> = texts.iter().map(|text| Input::new("", text)).collect();
    let explained = |it: &Explanation| it.to_text(Lang::En, true);
    match check(&inputs, &options_for(texts, options), Lang::En, &mut |_| {}) {
        Ok(Checked::Files(explanation)) => (explained(&explanation), None),
        Ok(Checked::Topics { analysis: Ok(analysis), explanation }) => {
            let report = analysis.report(Lang::En);
            let explanation = explanation.as_ref().map(explained).unwrap_or_default();
            (report.to_text(Lang::En, true) + &explanation, Some(report.passes))
        }
        Ok(Checked::Topics { analysis: Err(error), .. }) => (error.error.say(Lang::En), None),
        Err(error) => (error.to_string(), None),
    }
}

/// `expected` has phrases between `|`. One that begins with `!` must not occur.
#[track_caller]
fn assert_answer(text: &str, options: Value, passes: Option<bool>, expected: &str) {
    let (said, passed) = answer(&[text], options);
    assert_eq!(passed, passes, "{said}");
    for phrase in expected.split('|') {
        assert_eq!(
            said.contains(phrase.trim_start_matches('!')),
            !phrase.starts_with('!'),
            "{phrase}\n{said}"
        );
    }
}

/// The report, after checking that the scenario of each finding plays and meets its expectations.
fn played(text: &str, options: Value) -> Report {
    let analysis = analysis(text, options).expect(text);
    let report = analysis.report(Lang::En);
    for (index, finding) in report.findings.iter().enumerate() {
        let script = analysis.scenario(index, Lang::ALL[index % 2]);
        let script = script.unwrap_or_else(|| panic!("no scenario: {}\n{text}", finding.text));
        let run = Timeline::run(Rc::new(Scenario::parse(&script).expect(&script)), Settings::NONE)
            .expect(&script);
        assert_eq!(*run.script_end(), ScriptEnd::Finished, "{script}");
        let held: Vec<_> = run.expectations().iter().map(|one| one.held).collect();
        assert!(held.contains(&Held::Yes) && !held.contains(&Held::No), "{script}");
    }
    report
}

/// A topic whose partitions are written as `replicas/isr`, led by the first of the ISR.
fn topic(name: &str, min_isr: usize, partitions: &[impl AsRef<str>]) -> String {
    let lists: Vec<_> =
        partitions.iter().map(|one| one.as_ref().split_once('/').unwrap()).collect();
    let (count, replicas) = (lists.len(), lists[0].0.split(',').count());
    let mut text = format!(
        "Topic: {name}\tTopicId: c2FtcGxlLXRvcGljLWlkMQ\tPartitionCount: {count}\tReplicationFactor: {replicas}\t\
         Configs: cleanup.policy=compact,delete,min.insync.replicas={min_isr},unclean.leader.election.enable=false\n"
    );
    for (number, (replicas, isr)) in lists.into_iter().enumerate() {
        let leader = isr.split(',').next().unwrap();
        text += &format!(
            "\tTopic: {name}\tPartition: {number}\tLeader: {leader}\tReplicas: {replicas}\tIsr: {isr}\tElr: \tLastKnownElr: \n"
        );
    }
    text
}
