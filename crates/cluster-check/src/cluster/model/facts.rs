//! Passes each kind of fact in the inventory to the part of the model that uses it.
//!
//! The matches have no wildcard, so a new kind of fact does not compile until it has a use or a reason.

use highwater_cluster_input::paste::Doubt;
use highwater_cluster_input::paste::inventory::{
    BrokerFact, ClusterFact, Entry, Log, PartitionFact,
};
use highwater_protocol::KafkaVersion;
use highwater_protocol::throttle::settings::applies_default_rate;

use super::contradictions::Sightings;
use super::{Model, Node};

/// What all sources say about one partition. Each value follows its line.
#[derive(Default)]
pub(in crate::cluster) struct PartitionFacts {
    pub(super) described_on: Option<usize>,
    pub(super) has_offset: bool,
    pub(super) offline: Vec<(usize, u32)>,
    pub(super) logs: Vec<(usize, Log)>,
    pub(in crate::cluster) write_rate: Option<u64>,
}

impl PartitionFacts {
    pub(super) fn new(entries: &[Entry<PartitionFact>]) -> PartitionFacts {
        let mut facts = PartitionFacts::default();
        for &Entry { line, ref fact } in entries {
            match *fact {
                PartitionFact::Replicas { .. } => facts.described_on = Some(line),
                PartitionFact::Offset => facts.has_offset = true,
                PartitionFact::Offline(broker) => facts.offline.push((line, broker)),
                PartitionFact::Log(log) => facts.logs.push((line, log)),
                PartitionFact::WriteRate(rate) => facts.write_rate = Some(rate),
            }
        }
        facts
    }

    /// A broker's current or future log, from each source that lists it.
    pub(in crate::cluster) fn logs_on(
        &self,
        broker: u32,
        is_future: bool,
    ) -> impl Iterator<Item = (usize, Log)> {
        self.logs
            .iter()
            .copied()
            .filter(move |(_, log)| log.broker == broker && log.is_future == is_future)
    }

    /// The largest size that a source gives a broker's log.
    pub(in crate::cluster) fn size_on(&self, broker: u32) -> Option<u64> {
        self.logs_on(broker, false).map(|(_, log)| log.size).max()
    }

    pub(in crate::cluster) fn has_future_log(&self) -> bool {
        self.logs.iter().any(|(_, log)| log.is_future)
    }
}

impl Model {
    pub(in crate::cluster) fn facts(&self, topic: usize, partition: u32) -> PartitionFacts {
        let record = self.inventory.topics.get(&self.topics[topic].name);
        PartitionFacts::new(
            record.and_then(|record| record.partitions.get(&partition)).map_or(&[], Vec::as_slice),
        )
    }

    pub(super) fn read_inventory(&mut self, versions: &[KafkaVersion]) {
        let (inventory, mut sightings) = (&self.inventory, Sightings::default());
        let (running, mut partial_list, mut pools) = (self.ids(Node::is_running), None, Vec::new());
        for &Entry { line, ref fact } in &inventory.cluster {
            match *fact {
                ClusterFact::RunningBrokers(ref ids) => sightings.complete_lists.push((line, ids)),
                ClusterFact::AnsweringBrokers(ref ids) => {
                    sightings.answered.extend(ids);
                    sightings.answered_on = Some(line);
                }
                // A list of unknown origin that names only some of the running brokers may be ZooKeeper's.
                ClusterFact::UnexplainedList(ref ids) => {
                    let lacking =
                        Vec::from_iter(running.iter().copied().filter(|id| !ids.contains(id)));
                    if (1..running.len()).contains(&lacking.len()) {
                        partial_list.get_or_insert(Doubt::MayListBrokers(line, lacking));
                    }
                }
                ClusterFact::Doubt(ref doubt) => _ = self.doubts.insert(doubt.clone()),
                ClusterFact::Gap(ref text) => self.gap = Some((line, text.clone())),
                ClusterFact::TopicCount(count) => {
                    self.announced_topics = self.announced_topics.max(count)
                }
                ClusterFact::ServerLog => self.has_server_log = true,
                ClusterFact::RacksListed => self.lists_racks = true,
                // `Inventory::quorum` has combined these.
                ClusterFact::Quorum(_)
                | ClusterFact::QuorumFailed
                | ClusterFact::Voters(_)
                | ClusterFact::Controller(_) => {}
                // `against_options` compares this with the typed voters.
                ClusterFact::CombinedNodes => {}
                // `Inventory::release` has combined these.
                ClusterFact::Mode(_)
                | ClusterFact::Version(_)
                | ClusterFact::ConfiguredVersion(_)
                | ClusterFact::Releases(_)
                | ClusterFact::Feature(_)
                | ClusterFact::Format(_) => {}
                // `Inventory::settings` has combined these.
                ClusterFact::Setting(..) | ClusterFact::SettingsListed => {}
                // `find_outdated` has compared these with the description.
                ClusterFact::Changed(..) | ClusterFact::Stopped(_) => {}
                ClusterFact::Volumes { are_of_brokers, ref volumes } => {
                    pools.push((are_of_brokers, volumes.clone()))
                }
                ClusterFact::DefaultThrottle(throttle, rate) => {
                    if versions.iter().copied().any(applies_default_rate) {
                        self.throttles.add_rate(None, throttle, (rate, line));
                    }
                }
                ClusterFact::PlannedThrottle(throttle, rate) => {
                    self.throttles.in_commands.push((throttle, rate))
                }
            }
        }
        let mut growth = Vec::new();
        for (&id, entries) in &inventory.brokers {
            for &Entry { line, ref fact } in entries {
                match *fact {
                    BrokerFact::Running => _ = sightings.running.entry(id).or_insert(line),
                    BrokerFact::Fenced => _ = sightings.fenced.entry(id).or_insert(line),
                    // The tool's own network can be the cause, so this contradicts no source. `set_states` counts the broker as down.
                    BrokerFact::Unreachable => {}
                    BrokerFact::LeftIsr => _ = sightings.left_isr.insert(id, line),
                    // `set_racks` and `Inventory::settings` have combined these.
                    BrokerFact::Rack(_) | BrokerFact::Setting(_) => {}
                    BrokerFact::Volumes(ref volumes) => {
                        _ = self.volumes.insert(id, volumes.clone())
                    }
                    BrokerFact::Directories(ref listed) => {
                        self.disks.entry(id).or_default().add_listing(line, listed)
                    }
                    BrokerFact::Growth(ref rates) => growth.push((id, line, rates)),
                    BrokerFact::Cordoned(ref paths) => {
                        self.cordons.extend(paths.split(',').map(|path| (id, path.to_owned())))
                    }
                    BrokerFact::SettingsListed => _ = self.throttles.known_brokers.insert(id),
                    BrokerFact::Throttle(throttle, rate) => {
                        self.throttles.add_rate(Some(id), throttle, (rate, line))
                    }
                }
            }
        }
        for (id, line, rates) in growth {
            self.disks.entry(id).or_default().add_growth(line, rates);
        }
        self.doubts.extend(partial_list);
        self.lists_all_brokers |= sightings.answered_on.is_some();
        self.contradictions.extend(self.find_contradictions(sightings));
        self.assign_volumes(&pools);
        self.count_logs();
        self.mark_cordons();
    }
}
