//! The shell commands with which an operator does on a real cluster what a simulated one is asked to do.

mod membership;

use highwater_engine::command::Election;
use highwater_engine::{Cluster, Command, PartitionId};
use highwater_protocol::KafkaVersion;
use highwater_protocol::control::UncleanElection;
use highwater_protocol::version::Release;

/// The option that names a broker.
pub const BOOTSTRAP_SERVER: &str = "--bootstrap-server localhost:9092";
const ZOOKEEPER: &str = "--zookeeper localhost:2181";

/// One word for a POSIX shell.
#[must_use]
pub fn shell_quote(text: &str) -> String {
    format!("'{}'", text.replace('\'', r"'\''"))
}

/// The release whose tools are meant. For a generation it is the newest one.
#[must_use]
pub fn release_of(kafka: KafkaVersion) -> Release {
    let is_of_generation = |release: &Release| {
        KafkaVersion::new(*release, None, None)
            .is_ok_and(|it| it.generation() == kafka.generation())
    };
    let newest = || Release::ALL.iter().copied().rfind(is_of_generation);
    kafka.release().or_else(newest).unwrap_or(Release::LATEST)
}

/// The command that describes every topic.
#[must_use]
pub fn describe(kafka: KafkaVersion, topic: &str) -> String {
    format!("{} --describe --topic {}", topics_tool(release_of(kafka)), shell_quote(topic))
}

/// `kafka-topics.sh` with the cluster's address.
#[must_use]
pub fn topics_tool(release: Release) -> String {
    format!("kafka-topics.sh {}", address(release, Release::FIRST_WITH_TOPICS_BY_BROKER))
}

/// `kafka-configs.sh` with the cluster's address.
#[must_use]
pub fn configs_tool(release: Release) -> String {
    format!("kafka-configs.sh {}", address(release, Release::FIRST_WITH_CONFIGS_BY_BROKER))
}

/// `kafka-reassign-partitions.sh` with the cluster's address and a plan.
#[must_use]
pub fn reassign_tool(release: Release, file: &str) -> String {
    let address = address(release, Release::FIRST_WITH_REASSIGN_BY_BROKER);
    format!("kafka-reassign-partitions.sh {address} --reassignment-json-file {file}")
}

/// The command that gives a topic a setting, written as `name=value`.
#[must_use]
pub fn alter_topic(release: Release, topic: &str, setting: &str) -> String {
    let (tool, topic) = (configs_tool(release), shell_quote(topic));
    format!("{tool} --alter --entity-type topics --entity-name {topic} --add-config {setting}")
}

/// The command that sets the default of all brokers, written as `name=value`.
#[must_use]
pub fn alter_cluster(setting: &str) -> String {
    format!(
        "kafka-configs.sh {BOOTSTRAP_SERVER} --alter --entity-type brokers --entity-default --add-config {setting}"
    )
}

/// The command that finalizes an upgrade to a version.
#[must_use]
pub fn finalize(kafka: KafkaVersion) -> String {
    let release = release_of(kafka);
    let option = if release < Release::FIRST_WITH_RELEASE_VERSION {
        "--metadata"
    } else {
        "--release-version"
    };
    let level = kafka.finalized().unwrap_or(release);
    format!("kafka-features.sh {BOOTSTRAP_SERVER} upgrade {option} {level}")
}

/// The command that creates a topic.
#[must_use]
pub fn create_topic(
    release: Release,
    topic: &str,
    partitions: u32,
    replication_factor: u8,
) -> String {
    let (tool, topic) = (topics_tool(release), shell_quote(topic));
    format!(
        "{tool} --create --topic {topic} --partitions {partitions} --replication-factor {replication_factor}"
    )
}

/// The lines for an administrator's command; `None` if the release's tools can't do it.
#[must_use]
pub fn of(cluster: &Cluster, command: &Command) -> Option<String> {
    let release = release_of(cluster.kafka());
    let name =
        |id: &PartitionId| cluster.config().partition(*id).map(|(it, number)| (&*it.name, number));
    let configure = |id, setting: String| Some(alter_topic(release, name(id)?.0, &setting));
    let reassign = |id, replicas: &[_], action: &str| {
        let replicas =
            format!(r#","replicas":[{}]"#, cluster.node_ids().join(replicas.iter().copied()));
        let file = write_file("plan.json", name(id)?, &replicas);
        Some(format!("{file}\n{} {action}", reassign_tool(release, "plan.json")))
    };
    let has_new_reassign_tool = release >= Release::FIRST_WITH_REASSIGN_BY_BROKER;
    match command {
        Command::SetMinInsyncReplicas(id, value) => {
            configure(id, format!("min.insync.replicas={value}"))
        }
        Command::SetUncleanElection(id, value) => configure(
            id,
            format!("unclean.leader.election.enable={}", *value == UncleanElection::Enabled),
        ),
        Command::Finalize(level) => cluster.kafka().finalize(*level).ok().map(finalize),
        Command::SetClusterMinIsr(value) => {
            Some(alter_cluster(&format!("min.insync.replicas={value}")))
        }
        Command::Grow(id, count) => {
            let (tool, topic) = (topics_tool(release), shell_quote(name(id)?.0));
            Some(format!("{tool} --alter --topic {topic} --partitions {count}"))
        }
        Command::CreateTopic { topic, partitions, replication_factor } => {
            Some(create_topic(release, name(topic)?.0, *partitions, *replication_factor))
        }
        Command::AddBroker(id, _) => Some(membership::add(cluster, *id)),
        Command::RetireBroker(id) => membership::retire(cluster, *id),
        Command::Elect(id, election) => elect(release, name(id)?, *election),
        Command::Reassign(id, replicas) => reassign(id, replicas, execute(cluster)?),
        Command::CancelReassignment(id) if has_new_reassign_tool => {
            reassign(id, &cluster.registration(*id)?.replicas, "--cancel")
        }
        _ => None,
    }
}

/// The options that start a reassignment. `None` if one is in progress, and the release's tool can't add another.
fn execute(cluster: &Cluster) -> Option<&'static str> {
    if !cluster.partitions().any(|id| cluster.is_reassigning(id)) {
        return Some("--execute");
    }
    (release_of(cluster.kafka()) >= Release::FIRST_WITH_REASSIGN_BY_BROKER)
        .then_some("--execute --additional")
}

/// The option by which a release's tool finds the cluster, given the first release in which it asks a broker.
#[must_use]
pub fn address(release: Release, first_by_broker: Release) -> &'static str {
    if release < first_by_broker { ZOOKEEPER } else { BOOTSTRAP_SERVER }
}

fn elect(release: Release, (topic, number): (&str, usize), election: Election) -> Option<String> {
    if release >= Release::FIRST_WITH_ELECTION_TOOL {
        let (kind, topic) = (crate::election::kind(election), shell_quote(topic));
        return Some(format!(
            "kafka-leader-election.sh {BOOTSTRAP_SERVER} --election-type {kind} --topic {topic} --partition {number}"
        ));
    }
    let file = write_file("partitions.json", (topic, number), "");
    (election == Election::Preferred).then(|| {
        format!("{file}\nkafka-preferred-replica-election.sh {ZOOKEEPER} --path-to-json-file partitions.json")
    })
}

/// The command that writes a file with one partition, which can have further JSON members.
fn write_file(file: &str, (topic, number): (&str, usize), members: &str) -> String {
    write_partitions(file, &[partition_entry(topic, number, members)])
}

/// The command that writes a file with these entries.
fn write_partitions(file: &str, entries: &[String]) -> String {
    let json = format!(r#"{{"version":1,"partitions":[{}]}}"#, entries.join(","));
    format!("echo {} > {file}", shell_quote(&json))
}

fn partition_entry(topic: &str, number: usize, members: &str) -> String {
    let topic = serde_json::to_string(topic).unwrap_or_default();
    format!(r#"{{"topic":{topic},"partition":{number}{members}}}"#)
}
