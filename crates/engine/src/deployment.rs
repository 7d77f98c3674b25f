//! How a cluster is deployed: node ids, racks, process roles, log directories and topic defaults.

use std::collections::BTreeSet;
use std::rc::Rc;

use highwater_protocol::BrokerId;
use highwater_protocol::control::RackId;
use highwater_protocol::control::configs::DEFAULT_MIN_ISR;
use highwater_protocol::control::election::AUTO_LEADER_REBALANCE;
use highwater_protocol::node_ids::NodeIds;

use crate::config::ClusterConfig;

/// The most log directories of a broker.
pub const LOG_DIRS_MAX: u8 = 4;

/// The settings of a cluster's machines.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
#[non_exhaustive]
pub struct Deployment {
    /// The brokers' `node.id`.
    pub node_ids: NodeIds,
    /// `broker.rack` of the first broker and the first controller, the second ones, and so on. The list repeats.
    pub racks: Vec<Rc<str>>,
    /// `process.roles=broker,controller`: the first broker's process is also `c1`, the second `c2`, and so on.
    pub is_combined: bool,
    /// Whether the voters are fixed by `controller.quorum.voters`.
    pub has_static_quorum: bool,
    /// The number of `log.dirs` of each broker.
    pub log_dirs: u8,
    /// The cluster's `min.insync.replicas`.
    pub min_insync_replicas: u8,
    /// The topics that are created without a `min.insync.replicas` of their own.
    pub inheriting_topics: BTreeSet<Rc<str>>,
    /// `auto.leader.rebalance.enable`.
    #[doc(hidden)]
    pub auto_leader_rebalance: bool,
}

impl Default for Deployment {
    fn default() -> Deployment {
        Deployment {
            node_ids: NodeIds::default(),
            racks: Vec::new(),
            is_combined: false,
            has_static_quorum: false,
            log_dirs: 1,
            min_insync_replicas: DEFAULT_MIN_ISR as u8,
            inheriting_topics: BTreeSet::new(),
            auto_leader_rebalance: AUTO_LEADER_REBALANCE,
        }
    }
}

impl Deployment {
    /// Whether a topic that starts with this minimum inherits it. Any value but the cluster's is the topic's own.
    #[must_use]
    pub fn inherits_min_isr(&self, topic: &str, min_insync_replicas: u8) -> bool {
        min_insync_replicas == self.min_insync_replicas && self.inheriting_topics.contains(topic)
    }

    /// Each rack once, in alphabetical order.
    pub fn distinct_racks(&self) -> impl Iterator<Item = (RackId, &str)> {
        let names: BTreeSet<&str> = self.racks.iter().map(|name| &**name).collect();
        (0..).map(RackId).zip(names)
    }

    /// The rack with a name.
    #[must_use]
    pub fn rack_named(&self, name: &str) -> Option<RackId> {
        self.distinct_racks().find(|(_, other)| *other == name).map(|(id, _)| id)
    }

    /// The name of a rack.
    #[must_use]
    pub fn rack_name(&self, rack: RackId) -> &str {
        self.distinct_racks().nth(rack.0.into()).map_or("?", |(_, name)| name)
    }

    /// The rack of one of a cluster's brokers.
    #[must_use]
    pub fn rack_of_broker(&self, brokers: &[BrokerId], id: BrokerId) -> Option<RackId> {
        self.rack_at(brokers.iter().position(|other| *other == id)?)
    }

    /// The rack of a controller.
    #[must_use]
    pub fn rack_of_controller(&self, id: BrokerId) -> Option<RackId> {
        self.rack_at(id.0.checked_sub(1)?.into())
    }

    fn rack_at(&self, index: usize) -> Option<RackId> {
        self.rack_named(&self.racks[index.checked_rem(self.racks.len())?])
    }

    /// The controller in a broker's process.
    #[must_use]
    pub fn controller_of(&self, config: &ClusterConfig, broker: BrokerId) -> Option<BrokerId> {
        self.combined_nodes(config)?.find(|(id, _)| *id == broker).map(|(_, controller)| controller)
    }

    /// The broker in a controller's process.
    #[must_use]
    pub fn broker_of(&self, config: &ClusterConfig, controller: BrokerId) -> Option<BrokerId> {
        self.combined_nodes(config)?.find(|(_, id)| *id == controller).map(|(broker, _)| broker)
    }

    fn combined_nodes(
        &self,
        config: &ClusterConfig,
    ) -> Option<impl Iterator<Item = (BrokerId, BrokerId)>> {
        self.is_combined
            .then(|| config.brokers.iter().copied().zip(config.controllers.voters().iter()))
    }
}
