//! Finalizing an upgrade, and its effect on the minimum that topics inherit.
//!
//! In a cluster that starts without ELR, the cluster's minimum comes from the brokers' properties. Only the controller
//! of a combined node shares them. The cluster-wide value is the one that a record has set.

use std::rc::Rc;

use highwater_protocol::control::configs::DEFAULT_MIN_ISR;
use highwater_protocol::controller::MetadataRecord;
use highwater_protocol::version::{LevelError, Release, Rule};
use highwater_protocol::{KafkaVersion, PartitionId};

use super::Cluster;
use crate::controller::ControllerNode;
use crate::event::{Fact, IsrChangedBy};

#[doc(hidden)]
impl Cluster {
    /// The version that the run started with, before any `finalize`.
    #[must_use]
    pub fn initial_kafka(&self) -> KafkaVersion {
        self.config.kafka
    }

    /// Whether a partition's topic has no `min.insync.replicas` of its own.
    #[must_use]
    pub fn inherits_min_isr(&self, partition: PartitionId) -> bool {
        let topic = self.controller.controller.image().topic_of(partition);
        topic.is_some_and(|(_, topic)| topic.min_insync_replicas.is_none())
    }

    /// The inherited minimum before and after finalizing to a version, if that would lower it.
    #[must_use]
    pub fn minimum_lowered_by(&self, kafka: KafkaVersion) -> Option<(u8, u8)> {
        let from = self.deciding_controller().controller.image().cluster_min_insync_replicas?;
        let to = last_cluster_minimum(&self.feature_records(kafka))?;
        (to < from).then_some((from, to))
    }

    /// The controller with the records that it has not committed yet.
    fn deciding_controller(&self) -> &ControllerNode {
        self.controller_states().last().unwrap_or(&self.controller)
    }

    /// The version that finalizing to a level would give.
    pub(super) fn finalized_version(
        &self,
        level: Option<Release>,
    ) -> Result<KafkaVersion, LevelError> {
        let written = self.deciding_controller().log.iter().rev().find_map(|record| match record {
            MetadataRecord::FeatureLevels(kafka) => Some(*kafka),
            _ => None,
        });
        written.unwrap_or(self.kafka).finalize(level)
    }

    fn feature_records(&self, kafka: KafkaVersion) -> Vec<MetadataRecord> {
        let (node, config) = (self.deciding_controller(), self.config());
        let is_combined = self
            .active_controller()
            .map_or(config.is_combined, |voter| config.broker_of(voter.id).is_some());
        let controller_file =
            if is_combined { config.min_insync_replicas } else { DEFAULT_MIN_ISR as u8 };
        node.controller.update_features(kafka, last_cluster_minimum(&node.log), controller_file)
    }

    pub(super) fn finalize(&mut self, level: Option<Release>) {
        let Ok(kafka) = self.finalized_version(level) else { return };
        let (records, lowered) = (self.feature_records(kafka), self.minimum_lowered_by(kafka));
        let (node, effects) = self.control();
        effects.fact(Fact::Finalized { kafka });
        if let Some((from, to)) = lowered {
            effects.fact(Fact::InheritedMinIsrLowered { from, to });
        }
        node.write(records, IsrChangedBy::Controller, effects);
        effects.publish();
    }

    pub(super) fn set_cluster_min_isr(&mut self, value: u8) {
        let (node, effects) = self.control();
        effects.fact(Fact::ClusterMinIsrSet { value });
        node.write(node.controller.alter_cluster_min_isr(value), IsrChangedBy::Controller, effects);
        effects.publish();
    }

    /// Switches to the rules of a level that the controllers have committed.
    #[cold]
    pub(super) fn apply_finalized(&mut self, kafka: KafkaVersion) {
        let was_static = self.config().has_static_quorum || self.kafka.rejects(Rule::DynamicQuorum);
        Rc::make_mut(&mut self.config).has_static_quorum =
            was_static && !kafka.upgrades_static_quorum();
        if !self.kafka.bumps_epoch_per_transaction() {
            for id in self.ledger.transactions.ids() {
                let entry = self.ledger.transactions.get_mut(id);
                entry.has_kept_epoch = entry.ended_by.is_some();
            }
        }
        self.kafka = kafka;
    }
}

fn last_cluster_minimum(records: &[MetadataRecord]) -> Option<u8> {
    records.iter().rev().find_map(|record| match record {
        MetadataRecord::ClusterMinIsr(value) => Some(*value),
        _ => None,
    })
}
