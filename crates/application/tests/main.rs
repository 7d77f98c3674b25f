//! The integration tests, as one binary.

mod accounts;
mod answers;
mod changes;
mod forms;
mod generated;
mod mentions;
mod order;
mod planted;
mod recorded;
mod refusals;
mod secrets;
mod spring;

use highwater_application::{
    Answer, Input, Options, Outcome, Part, Report, Request, Verdict, answer,
};
use highwater_cluster_check::cluster;
use highwater_messages::Lang;
use highwater_scenario::Settings;

/// `options` is `name=value` pairs, separated by spaces. Those with the name `settings` are as in a link, and `+` marks a typed name.
fn answer_for(files: &[(&str, &str)], options: &str, cluster: &cluster::Options) -> Answer {
    let pairs = options.split_whitespace().map(|pair| pair.split_once('=').unwrap());
    let (settings, values): (Vec<_>, Vec<_>) = pairs.partition(|(name, _)| *name == "settings");
    let owned = |(name, value): &(&str, &str)| {
        (name.trim_start_matches('+').to_owned(), (*value).to_owned())
    };
    let options = Options {
        overrides: settings
            .first()
            .map_or(Settings::NONE, |(_, text)| Settings::read(text).unwrap()),
        values: values.iter().filter(|(name, _)| !name.starts_with('+')).map(owned).collect(),
        typed: values.iter().filter(|(name, _)| name.starts_with('+')).map(owned).collect(),
        lacks_folders: options.contains("browser=true"),
        ..Options::default()
    };
    let inputs = Vec::from_iter(files.iter().map(|(name, text)| Input::new(name, text)));
    answer(
        &inputs,
        Request { part: Some(Part::Application), cluster, application: &options, lang: Lang::En },
        &mut |_| {},
    )
}

fn try_files(files: &[(&str, &str)], options: &str) -> Result<Report, String> {
    let answer = answer_for(files, options, &cluster::Options::default());
    answer.report()?;
    Ok(answer.application.unwrap().unwrap())
}

/// The files of a text in which `==> PATH` begins each.
fn files_of(text: &str) -> Vec<(&str, &str)> {
    text.split("==> ").skip(1).map(|file| file.split_once('\n').unwrap()).collect()
}

#[track_caller]
fn given(files: &str, options: &str) -> Report {
    try_files(&files_of(files), options).unwrap()
}

/// What `kafka-topics.sh --describe` prints for a topic with one partition.
fn topic(name: &str, replicas: &str, isr: &str, configs: &str) -> String {
    let rf = replicas.split(',').count();
    format!(
        "Topic: {name}\tTopicId: x\tPartitionCount: 1\tReplicationFactor: {rf}\tConfigs: {configs}\n\
         \tTopic: {name}\tPartition: 0\tLeader: 1\tReplicas: {replicas}\tIsr: {isr}\n"
    )
}

#[track_caller]
fn pasted(text: &str, options: &str) -> Report {
    try_files(&[("", text)], options).unwrap()
}

/// A letter for each row: yes, no, `?` for not known, and `-` for a client that the files lack.
fn letters(report: &Report) -> String {
    String::from_iter(Outcome::ALL.map(|outcome| match report.verdict(outcome) {
        Verdict::Yes => 'y',
        Verdict::No => 'n',
        Verdict::NotKnown => '?',
        Verdict::NoClient => '-',
    }))
}

fn value<'a>(report: &'a Report, name: &str) -> &'a str {
    report
        .settings
        .iter()
        .find(|it| it.name == name)
        .and_then(|it| it.value.as_deref())
        .unwrap_or_default()
}

/// Applies the hunks of a diff that have no lines of context. It is as strict about line endings as `patch` is.
fn patched(text: &str, diff: &str) -> String {
    let mut lines = Vec::from_iter(text.split_inclusive('\n'));
    let (diff, mut at) = (diff.replace("\n\\ No newline at end of file\n", "\0"), 0);
    for line in diff
        .split_inclusive(['\n', '\0'])
        .filter(|line| !line.starts_with("--- ") && !line.starts_with("+++ "))
    {
        match line.trim_end_matches('\0').split_at(1) {
            ("@", head) => {
                at = head
                    .split_once('+')
                    .unwrap()
                    .1
                    .split([',', ' '])
                    .next()
                    .unwrap()
                    .parse::<usize>()
                    .unwrap()
                    - 1
            }
            ("-", old) => assert_eq!(lines.remove(at), old, "{diff}\n{text}"),
            (_, new) => {
                lines.insert(at, new);
                at += 1;
            }
        }
    }
    lines.concat()
}
