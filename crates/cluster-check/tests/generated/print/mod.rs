//! Prints a cluster in a supported format. The case's sources supply the facts that the format lacks.

mod brokers;
mod configs;
mod definitions;
mod kcat;
mod log_dirs;
mod quorum;
mod snapshot;
mod topics;
mod transcript;

use serde_json::{Value, json};

use super::answer::Request;
use super::case::{Case, Gap, Metadata, Mistake, OTHER, Question, Topic};
use super::disks::{disk_size, new_disk_size};
use super::sources::Source;
use super::state::{Dir, History, State};

/// The start of every run: 2026-01-01T00:00:00Z.
const START_MILLIS: u64 = 1_767_225_600_000;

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
    let is_partial = case.gap.is_some_and(|gap| {
        matches!(gap, Gap::TopicCreated | Gap::TopicOnlyInOffsets | Gap::Ellipsis)
            || gaps.contains(&gap)
    });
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
        Some(Gap::OnlyBrokersAreNew | Gap::OldOutputs | Gap::OneTopicDescribedAgain) => {
            (earlier, earlier)
        }
        _ => (current, current),
    };
    let with_sizes = covered_topics(case, &[Gap::TopicOnlyInConfigs, Gap::TopicWithoutSizes]);
    let with_configs = covered_topics(case, &[Gap::TopicOnlyInLogDirs]);
    let mut files = vec![
        (
            "topics.txt",
            describe(described, &described_topics(case))
                + &transcript::below_description(case, current),
        ),
        ("configs.txt", configs::print(case, described, &with_configs)),
        ("log-dirs.txt", log_dirs::print(measured, &with_sizes)),
    ];
    if case.gap == Some(Gap::OnlyBrokersAreNew) {
        files.push(("brokers.txt", kcat::text(current, &[])));
    }
    files.extend(other_files(case, described, current));
    files
}

/// The files of the case's sources, apart from the description.
fn other_files(case: &Case, described: &State, current: &State) -> Vec<(&'static str, String)> {
    let (sources, has_quorum) = (case.sources, case.metadata != Metadata::ZooKeeper);
    // The input has to show the racks that a mistyped option contradicts.
    let shows_racks =
        case.mistake == Some(Mistake::DistinctRacks) && sources.racks == Source::Typed;
    let lists_brokers = sources.liveness == Source::ApiVersions
        || sources.racks == Source::ApiVersions && !case.racks.is_empty();
    let lists_endpoints = sources.liveness == Source::Endpoints
        || sources.racks == Source::Endpoints && !case.racks.is_empty();
    let mut with_racks = case.clone();
    with_racks.sources.racks = Source::ApiVersions;
    let all = [
        (
            has_quorum && sources.uses(Source::QuorumTable),
            "quorum.txt",
            quorum::table(case, described),
        ),
        (
            has_quorum && sources.uses(Source::QuorumStatus),
            "status.txt",
            quorum::status(case, described),
        ),
        (lists_brokers, "api-versions.txt", brokers::api_versions(case, described)),
        (shows_racks, "racks.txt", brokers::api_versions(&with_racks, described)),
        (lists_endpoints, "endpoints.txt", brokers::endpoints(case, described)),
        (sources.uses(Source::Features), "features.txt", brokers::features(case)),
        (
            sources.uses(Source::ZooKeeperShell),
            "zookeeper.txt",
            format!(
                "$ zookeeper-shell.sh zk.example:2181 ls /brokers/ids\n{}",
                brokers::registered(described)
            ),
        ),
        (sources.uses(Source::BareList), "list.txt", brokers::registered(current)),
        (sources.uses(Source::Properties), "properties.txt", definitions::properties(case)),
        (sources.uses(Source::Compose), "compose.yaml", definitions::compose(case)),
        (sources.uses(Source::Strimzi), "kafka.yaml", definitions::strimzi(case, current)),
    ];
    all.into_iter().filter(|(is_used, ..)| *is_used).map(|(_, name, text)| (name, text)).collect()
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
        add_typed_facts(case, &mut options);
    }
    match case.mistake {
        Some(Mistake::AllBrokersVote) => options["controllers"] = json!(case.brokers),
        Some(Mistake::NoBrokerVotes) => options["controllers"] = json!([]),
        Some(Mistake::DistinctRacks) => {
            let racks = case.brokers.iter().map(|broker| format!("{broker}=rack-{broker}"));
            options["racks"] = json!(Vec::from_iter(racks).join(","));
        }
        None => {}
    }
    options
}

fn add_typed_facts(case: &Case, options: &mut Value) {
    let sources = case.sources;
    if sources.release == Source::Typed {
        options["kafka"] = json!(case.release());
        options["elr"] = json!(case.has_elr);
    }
    if sources.mode == Source::Typed {
        options["metadata"] =
            json!(if case.metadata == Metadata::ZooKeeper { "zookeeper" } else { "kraft" });
    }
    if sources.quorum == Source::Typed {
        let is_combined = matches!(case.metadata, Metadata::Combined(_));
        options["controllers"] = json!(if is_combined { case.voters() } else { Vec::new() });
    }
    if sources.racks == Source::Typed {
        let racks = case.racks.iter().map(|(broker, rack)| format!("{broker}={rack}"));
        options["racks"] = json!(Vec::from_iter(racks).join(","));
    }
    if sources.minimum == Source::Typed {
        options["minIsr"] = json!(case.inherited_minimum);
    }
}

/// The free space in the subject's fullest directory, unless a snapshot shows it.
fn free_space(case: &Case, current: &State) -> Option<u64> {
    let used = current.broker(case.subject).dirs.iter().map(Dir::used).max()?;
    let free = disk_size(case, current, case.subject) - used;
    let is_needed = Format::TOOLS.contains(&case.format)
        && case.question != Question::Restart
        && case.sources.disk_size == Source::Typed;
    new_disk_size(case, current).or(is_needed.then_some(free))
}
