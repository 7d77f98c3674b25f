//! Released functions that the product no longer uses. They are re-exported at their old paths.
#![expect(deprecated, reason = "adapters for released callers")]

use highwater_protocol::control::PartitionRegistration;
use highwater_protocol::node_ids::NodeIds;

/// A partition's state as a line of a recording.
#[deprecated(note = "writes brokers with the ids that are selected for the thread")]
#[must_use]
pub fn state(registration: &PartitionRegistration, leader_epoch: u32) -> String {
    crate::witness::state_line(registration, leader_epoch, &NodeIds::selected())
}
