//! What `kafka-reassign-partitions.sh --list` prints. Source: `ReassignPartitionsCommand` (4.x).

use highwater_engine::Cluster;
use highwater_protocol::control::PartitionRegistration;

use crate::topics::{list_of, partitions_in_order};

/// `--list`: every partition that the controller is moving.
#[must_use]
pub fn list(cluster: &Cluster) -> String {
    let mut lines = Vec::new();
    for (topic, number, id) in partitions_in_order(cluster) {
        let known = cluster.registration(id).filter(|known| known.is_reassigning());
        if let Some(known) = known {
            lines.push(line(cluster, &format!("{topic}-{number}"), known));
        }
    }
    if lines.is_empty() {
        return "No partition reassignments found.\n".to_owned();
    }
    format!("Current partition reassignments:\n{}", lines.concat())
}

fn line(cluster: &Cluster, name: &str, known: &PartitionRegistration) -> String {
    let mut text = format!("{name}: replicas: {}.", list_of(cluster, &known.replicas));
    for (word, brokers) in [("adding", &known.adding), ("removing", &known.removing)] {
        if !brokers.is_empty() {
            text.push_str(&format!(" {word}: {}.", list_of(cluster, brokers)));
        }
    }
    text.push('\n');
    text
}
