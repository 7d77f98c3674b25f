//! Released functions that the product does not use. They are re-exported at their old paths.
#![expect(deprecated, reason = "adapters for released callers")]

use highwater_protocol::BrokerId;
use highwater_protocol::node_ids::NodeIds;

use crate::reassignment::{Assignment, Moving, PartitionStanding, reassignments, sorted};

fn list_of(brokers: &[BrokerId]) -> String {
    NodeIds::selected().join(brokers.iter().copied())
}

/// The file of `--reassignment-json-file`: compact, partitions in order.
#[deprecated(note = "writes brokers with the ids that are selected for the thread")]
#[must_use]
pub fn json(assignments: &[Assignment]) -> String {
    let entry = |assignment: &Assignment| {
        let any = vec!["\"any\""; assignment.replicas.len()].join(",");
        format!(
            "{{\"topic\":\"{}\",\"partition\":{},\"replicas\":[{}],\"log_dirs\":[{any}]}}",
            assignment.topic,
            assignment.partition,
            list_of(&assignment.replicas)
        )
    };
    let entries: Vec<String> = sorted(assignments).into_iter().map(entry).collect();
    format!("{{\"version\":1,\"partitions\":[{}]}}", entries.join(","))
}

/// `--generate`: what there is, and what the tool proposes.
#[deprecated(note = "writes brokers with the ids that are selected for the thread")]
#[must_use]
pub fn generated(current: &[Assignment], proposed: &[Assignment]) -> String {
    format!(
        "Current partition replica assignment\n{}\n\n\
         Proposed partition reassignment configuration\n{}\n",
        json(current),
        json(proposed)
    )
}

/// `--execute`: what there was, for a way back, and what was started.
#[deprecated(note = "writes brokers with the ids that are selected for the thread")]
#[must_use]
pub fn executed(current: &[Assignment]) -> String {
    let started: Vec<String> = sorted(current).into_iter().map(Assignment::name).collect();
    format!(
        "{}Successfully started partition {} for {}\n",
        way_back(current),
        reassignments(started.len()),
        started.join(",")
    )
}

/// `--execute` where the controller refused partitions: the name of each and its message.
#[deprecated(note = "writes brokers with the ids that are selected for the thread")]
#[must_use]
pub fn refused(current: &[Assignment], refusals: &[(String, String)]) -> String {
    let mut lines: Vec<String> =
        refusals.iter().map(|(name, message)| format!("{name}: {message}")).collect();
    lines.sort();
    format!("{}Error reassigning partition(s):\n{}\n", way_back(current), lines.join("\n"))
}

fn way_back(current: &[Assignment]) -> String {
    format!(
        "Current partition replica assignment\n\n{}\n\n\
         Save this to use as the --reassignment-json-file option during rollback\n",
        json(current)
    )
}

/// `--verify`: how each partition stands. `brokers` are those whose throttles the tool clears once
/// nothing is moving any more; it asks all that it knows.
#[deprecated(note = "writes brokers with the ids that are selected for the thread")]
#[must_use]
pub fn verified(standings: &[PartitionStanding], brokers: &[BrokerId]) -> String {
    let mut standings: Vec<&PartitionStanding> = standings.iter().collect();
    standings.sort_by(|a, b| a.target.cmp(&b.target));
    let mut text = "Status of partition reassignment:\n".to_owned();
    for standing in &standings {
        text.push_str(&status(standing));
        text.push('\n');
    }
    if standings.iter().all(|standing| standing.moving == Moving::No) {
        let mut topics: Vec<&str> = standings.iter().map(|s| s.target.topic.as_str()).collect();
        topics.dedup();
        let (broker, topic) = (plural("broker", brokers.len()), plural("topic", topics.len()));
        text.push_str(&format!(
            "Clearing broker-level throttles on {broker} {}\n\
             Clearing topic-level throttles on {topic} {}\n",
            list_of(brokers),
            topics.join(",")
        ));
    }
    text
}

fn plural(word: &str, count: usize) -> String {
    if count == 1 { word.to_owned() } else { format!("{word}s") }
}

fn status(standing: &PartitionStanding) -> String {
    let name = standing.target.name();
    if standing.moving == Moving::Yes {
        format!("Reassignment of partition {name} is still in progress.")
    } else if standing.current == standing.target.replicas {
        format!("Reassignment of partition {name} is completed.")
    } else {
        format!(
            "There is no active reassignment of partition {name}, but replica set is {} rather \
             than {}.",
            list_of(&standing.current),
            list_of(&standing.target.replicas)
        )
    }
}
