//! What `kafka-reassign-partitions.sh` prints, and the file that it reads and writes.
//!
//! The functions take what the tool knows at that moment as values: partitions with their lists,
//! targets, and who was refused. Only [`list`] looks at a cluster. What a reassignment does is
//! decided by the controller's rules, never here. Source: `ReassignPartitionsCommand` (4.x).

use highwater_engine::{Cluster, PartitionId};
use highwater_protocol::BrokerId;
use highwater_protocol::control::PartitionRegistration;

#[expect(deprecated, reason = "released at this path")]
pub use crate::compat::{executed, generated, json, refused, verified};
use crate::topics::{list_of, partitions_in_order};

/// A partition and the replicas that it has or shall have.
#[derive(Clone, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub struct Assignment {
    /// The topic.
    pub topic: String,
    /// The partition's number in it.
    pub partition: u32,
    /// The replicas, in order.
    pub replicas: Vec<BrokerId>,
}

impl Assignment {
    pub(crate) fn name(&self) -> String {
        format!("{}-{}", self.topic, self.partition)
    }
}

/// How a partition stands that was asked about.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub struct PartitionStanding {
    /// The partition with its target.
    pub target: Assignment,
    /// The replicas that it has now.
    pub current: Vec<BrokerId>,
    /// Whether the controller is moving it at this moment.
    pub moving: Moving,
}

/// Whether a partition is being moved.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Moving {
    /// It is.
    Yes,
    /// It isn't.
    No,
}

pub(crate) fn sorted(assignments: &[Assignment]) -> Vec<&Assignment> {
    let mut sorted: Vec<&Assignment> = assignments.iter().collect();
    sorted.sort_by(|a, b| (&a.topic, a.partition).cmp(&(&b.topic, b.partition)));
    sorted
}

pub(crate) fn reassignments(count: usize) -> &'static str {
    if count == 1 { "reassignment" } else { "reassignments" }
}

/// `--execute` without `--additional` while partitions are being moved.
pub const ALREADY_MOVING: &str = "Cannot execute because there is an existing partition \
assignment.  Use --additional to override this and create a new partition assignment in addition \
to the existing one. The --additional flag can also be used to change the throttle by resubmitting \
the current reassignment.\n";

/// `--cancel`: the partitions whose reassignment was taken back. The tool ends its last line, about
/// moves between log directories, without a line break.
#[must_use]
pub fn cancelled(partitions: &[Assignment]) -> String {
    let names: Vec<String> = sorted(partitions).into_iter().map(Assignment::name).collect();
    let first = if names.is_empty() {
        "None of the specified partition reassignments are active.".to_owned()
    } else {
        let what = reassignments(names.len());
        format!("Successfully cancelled partition {what} for: {}", names.join(","))
    };
    format!("{first}\nNone of the specified partition moves are active.")
}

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

/// The assignment of every partition of a cluster, as `--generate` and `--execute` show the present
/// one.
#[must_use]
pub fn assignments(cluster: &Cluster) -> Vec<Assignment> {
    let order = partitions_in_order(cluster).into_iter();
    let found = |(topic, number, id): (String, usize, PartitionId)| {
        let replicas = cluster.registration(id)?.replicas.to_vec();
        Some(Assignment { topic, partition: number as u32, replicas })
    };
    order.filter_map(found).collect()
}

/// Former name of [`PartitionStanding`].
#[deprecated(note = "use `PartitionStanding`")]
pub type Standing = PartitionStanding;
