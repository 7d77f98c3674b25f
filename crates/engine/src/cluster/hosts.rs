//! Commands that act on a broker's machine.

use highwater_protocol::node_ids::NodeIds;
use highwater_protocol::throttle::Quota;
use highwater_protocol::{BrokerId, BrokerSet, PartitionId};

use super::{Cluster, Handling};
use crate::command::Refusal;
use crate::event::Fact;
use crate::host::{DiskFault, HostAction, Hosts};

impl Cluster {
    /// The `node.id` of its brokers.
    #[doc(hidden)]
    #[must_use]
    pub fn node_ids(&self) -> &NodeIds {
        &self.config.node_ids
    }

    /// The state of the brokers' machines.
    #[must_use]
    pub fn hosts(&self) -> &Hosts {
        &self.hosts
    }

    /// The brokers whose process is suspended.
    #[must_use]
    pub fn frozen_brokers(&self) -> BrokerSet {
        self.network.frozen
    }

    /// The follower that the consumer reads from instead of the leader.
    #[must_use]
    pub fn read_replica(&self) -> Option<BrokerId> {
        self.reader.preferred.map(|(broker, _)| broker)
    }

    /// Whether a replica can neither append nor fetch, even if its process is up.
    pub(crate) fn is_stalled(&self, broker: BrokerId, partition: PartitionId) -> bool {
        self.network.frozen.contains(broker) || self.hosts.is_unwritable(broker, partition)
    }

    pub(super) fn check_host(&self, id: BrokerId, action: HostAction) -> Result<(), Refusal> {
        let broker = self.broker(id).ok_or(Refusal::NoSuchBroker(id))?;
        let changes = match action {
            HostAction::Freeze if !broker.is_up() => return Err(Refusal::NotRunning(id)),
            HostAction::Freeze => !self.network.frozen.contains(id),
            HostAction::Resume => self.network.frozen.contains(id),
            HostAction::FillDisk(dir) | HostAction::FailDisk(dir) => {
                if !(1..=self.config().log_dirs).contains(&dir) {
                    return Err(Refusal::NoSuchLogDir(dir));
                }
                !self.hosts.faults.contains_key(&(id, dir))
            }
            HostAction::RepairDisk if self.hosts.percent_full(id) == Some(100) => {
                return Err(Refusal::DiskTooSmall(id));
            }
            HostAction::RepairDisk => self.hosts.disk_faults(id).next().is_some(),
            HostAction::Throttle(None) => self.hosts.is_throttled(id),
            HostAction::Limit(limit, value) => self.hosts.limit(id, limit) != value,
            HostAction::Throttle(rate) => self.hosts.throttle(id) != rate,
        };
        if changes { Ok(()) } else { Err(Refusal::HostUnchanged(id)) }
    }

    pub(super) fn act_on_host(
        &mut self,
        broker: BrokerId,
        action: HostAction,
        handling: &mut Handling<'_>,
    ) {
        self.effects.fact(Fact::HostChanged { broker, action });
        match action {
            HostAction::Freeze => self.freeze(broker),
            HostAction::Resume => self.resume(broker),
            HostAction::FillDisk(dir) => {
                self.hosts.faults.insert((broker, dir), DiskFault::Full);
            }
            HostAction::FailDisk(dir) => {
                self.hosts.faults.insert((broker, dir), DiskFault::Failed);
                self.write_to_dir(broker, dir, handling);
            }
            HostAction::RepairDisk => self.hosts.faults.retain(|(id, _), _| *id != broker),
            HostAction::Throttle(Some(rate)) => {
                self.hosts.quotas.insert(broker, Quota::new(rate, self.now));
            }
            HostAction::Throttle(None) => {
                self.hosts.quotas.remove(&broker);
                self.hosts
                    .storage
                    .limits
                    .retain(|(id, limit), _| *id != broker || !limit.is_throttle());
            }
            HostAction::Limit(limit, value) => self.set_limit(broker, limit, value),
        }
    }
}
