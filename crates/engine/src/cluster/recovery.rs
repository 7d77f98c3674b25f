//! When the controller runs an unclean recovery (KIP-966, not released).
//!
//! `GetReplicaLogInfo` is no message here: after its round trip, the logs of the reachable brokers are read directly.

use highwater_protocol::PartitionId;
use highwater_protocol::controller::MetadataRecord;
use highwater_protocol::unclean_recovery::{RecoveryStrategy, ReplicaLogInfo};

use super::Cluster;
use crate::effects::Timer;
use crate::event::{Fact, IsrChangedBy};
use crate::table::SmallSet;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Recoveries {
    /// Whether any topic has a strategy.
    is_enabled: bool,
    /// The partitions whose replicas are being asked.
    running: SmallSet<PartitionId>,
}

impl Cluster {
    /// `unclean.recovery.strategy` of a partition's topic, if it has one.
    #[must_use]
    pub fn recovery_strategy(&self, partition: PartitionId) -> Option<RecoveryStrategy> {
        self.controller.controller.recovery_strategy(partition)
    }

    pub(super) fn set_recovery_strategy(&mut self, topic: PartitionId, strategy: RecoveryStrategy) {
        let Some((config, _)) = self.config.partition(topic) else { return };
        self.recoveries.is_enabled = true;
        let fact = Fact::RecoveryStrategySet { topic: config.name.clone(), value: strategy };
        self.write_record(fact, MetadataRecord::RecoveryStrategy { topic, strategy });
    }

    /// Whom an unclean recovery would elect now.
    pub(crate) fn unclean_recovery(
        &self,
        partition: PartitionId,
    ) -> Option<(ReplicaLogInfo, MetadataRecord)> {
        let node = self.quorum.active.as_ref().map_or(&self.controller, |active| &active.node);
        node.controller.recover_uncleanly(partition, |broker| {
            let log = &self.replica(broker, partition).filter(|_| self.beats(broker))?.log;
            let last_epoch = log.entries().last().map(|entry| entry.epoch);
            Some(ReplicaLogInfo { broker, last_epoch, log_end: log.end() })
        })
    }

    pub(super) fn start_recoveries(&mut self) {
        if !self.recoveries.is_enabled {
            return;
        }
        for id in self.partitions() {
            if let Some(strategy) = self.recovery_strategy(id)
                && self.unclean_recovery(id).is_some()
                && self.recoveries.running.insert(id)
            {
                let due = self.now + 2 * self.longest_delay() + strategy.wait();
                self.effects.timer(due, Timer::UncleanRecovery(id));
            }
        }
    }

    pub(super) fn finish_recovery(&mut self, partition: PartitionId) {
        self.recoveries.running.remove(&partition);
        if let Some((ReplicaLogInfo { broker, log_end, .. }, record)) =
            self.unclean_recovery(partition)
        {
            self.write_record(Fact::UncleanRecovery { partition, broker, log_end }, record);
        }
    }

    fn write_record(&mut self, fact: Fact, record: MetadataRecord) {
        let (controller, effects) = self.control();
        effects.fact(fact);
        controller.write(vec![record], IsrChangedBy::Controller, effects);
        effects.publish();
    }
}
