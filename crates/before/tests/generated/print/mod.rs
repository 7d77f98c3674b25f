//! Prints a cluster in a supported format. Options supply the facts that the format lacks.

mod configs;
mod kcat;
mod log_dirs;
mod snapshot;
mod topics;

use serde_json::{Value, json};

use super::answer::Request;
use super::case::{Case, Gap, OTHER, Question, Topic};
use super::disks::{disk_size, new_disk_size};
use super::state::{Dir, History, State};

/// The source of the partitions. A tool's output comes with `kafka-log-dirs.sh` and `kafka-configs.sh`.
#[derive(Clone, Copy, PartialEq, Debug)]
pub(super) enum Format {
    Topics,
    Kcat,
    KcatJson,
    Snapshot,
    TwoSnapshots,
}

impl Format {
    pub(super) const ALL: &[Format] =
        &[Format::Topics, Format::Kcat, Format::KcatJson, Format::Snapshot, Format::TwoSnapshots];
    pub(super) const TOOLS: &[Format] = &[Format::Topics, Format::Kcat, Format::KcatJson];
    pub(super) const SNAPSHOTS: &[Format] = &[Format::Snapshot, Format::TwoSnapshots];
}

pub(super) fn comma_separated(brokers: &[u32]) -> String {
    Vec::from_iter(brokers.iter().map(u32::to_string)).join(",")
}

pub(super) fn request(case: &Case, history: &History) -> Request {
    let History { earlier, current } = history;
    let snapshot = |state| snapshot::print(case, state, current);
    let mut files = match case.format {
        Format::Topics => {
            tool_files(case, history, |state, topics| topics::print(case, state, topics))
        }
        Format::Kcat => tool_files(case, history, kcat::text),
        Format::KcatJson => tool_files(case, history, kcat::json),
        Format::Snapshot => vec![("cluster.json", snapshot(current))],
        Format::TwoSnapshots => {
            vec![("earlier.json", snapshot(earlier)), ("later.json", snapshot(current))]
        }
    };
    if let Some(rate) = case.plan.throttle.filter(|_| case.plan.is_throttle_pasted) {
        let command = format!(
            "$ kafka-reassign-partitions.sh --bootstrap-server localhost:9092 \
             --reassignment-json-file plan.json --execute --throttle {rate}\n"
        );
        files.push(("command.txt", command));
    }
    Request { files, options: options(case, current) }
}

/// The topics of a source that lacks the second topic under these gaps.
fn covered_topics<'a>(case: &'a Case, gaps: &[Gap]) -> Vec<&'a Topic> {
    let is_partial = case.gap.is_some_and(|gap| gaps.contains(&gap));
    case.topics.iter().filter(|topic| !is_partial || topic.name != OTHER).collect()
}

fn described_topics(case: &Case) -> Vec<&Topic> {
    covered_topics(case, &[Gap::TopicOnlyInLogDirs, Gap::TopicOnlyInConfigs])
}

fn tool_files(
    case: &Case,
    history: &History,
    describe: impl Fn(&State, &[&Topic]) -> String,
) -> Vec<(&'static str, String)> {
    let History { earlier, current } = history;
    let (described, measured) = match case.gap {
        Some(Gap::OldTopics) => (earlier, current),
        Some(Gap::OnlyBrokersAreNew) => (earlier, earlier),
        _ => (current, current),
    };
    let with_sizes = covered_topics(case, &[Gap::TopicOnlyInConfigs, Gap::TopicWithoutSizes]);
    let with_configs = covered_topics(case, &[Gap::TopicOnlyInLogDirs]);
    let mut files = vec![
        ("topics.txt", describe(described, &described_topics(case))),
        ("configs.txt", configs::print(case, described, &with_configs)),
        ("log-dirs.txt", log_dirs::print(measured, &with_sizes)),
    ];
    if case.gap == Some(Gap::OnlyBrokersAreNew) {
        files.push(("brokers.txt", kcat::text(current, &[])));
    }
    files
}

fn options(case: &Case, current: &State) -> Value {
    let mut options = match case.question {
        Question::Restart => json!({"restart": case.subject}),
        Question::Replace => json!({"replace": case.subject}),
        Question::Reassign => json!({"plan": case.plan.to_json()}),
    };
    let per_second = |bytes: u64| format!("{bytes}B/s");
    let typed_throttle = case.plan.throttle.filter(|_| !case.plan.is_throttle_pasted);
    options["throttle"] = json!(typed_throttle.map(per_second));
    options["bandwidth"] = json!(case.bandwidth.map(per_second));
    options["freeSpace"] = json!(free_space(case, current).map(|bytes| format!("{bytes}B")));
    if case.format != Format::TwoSnapshots {
        let rate = |topic: &Topic| format!("{}={}B/s", topic.name, topic.total_write_rate());
        options["writeRates"] =
            json!(Vec::from_iter(described_topics(case).into_iter().map(rate)).join(","));
    }
    if Format::TOOLS.contains(&case.format) {
        options["kafka"] = json!(case.release());
        options["metadata"] = json!("kraft");
        options["elr"] = json!(case.has_elr);
        options["controllers"] = json!([]);
    }
    options
}

/// The free space in the subject's fullest directory, unless a snapshot shows it.
fn free_space(case: &Case, current: &State) -> Option<u64> {
    let used = current.broker(case.subject).dirs.iter().map(Dir::used).max()?;
    let free = disk_size(case, current, case.subject) - used;
    let is_needed = Format::TOOLS.contains(&case.format) && case.question != Question::Restart;
    new_disk_size(case, current).or(is_needed.then_some(free))
}
