//! The metadata as of one point of its log: what everybody knows who has applied the same records.
//!
//! It changes by records alone and decides nothing. Its parts are shared between copies, since a copy is made
//! wherever a record is applied: at the controller and at every broker. Source: `MetadataImage`.

use std::rc::Rc;

use crate::control::configs::{ConfigLayers, DEFAULT_MIN_ISR, clear_elr};
use crate::control::{
    BrokerRegistration, Brokers, PartitionRegistration, UncleanElection, effective_min_isr,
};
use crate::controller::records::{MetadataRecord, RegistrationChange, TopicConfigValue};
use crate::ids::{BrokerId, PartitionId};
use crate::isr::BrokerStanding;

/// A topic, without its name: who asks for a topic names it by its first partition.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct TopicImage {
    /// How many partitions it has or has room for.
    pub slots: u16,
    /// Its own `min.insync.replicas`, if it has one.
    pub min_insync_replicas: Option<u8>,
    /// Its `unclean.leader.election.enable`.
    pub unclean: UncleanElection,
}

/// Everything that the metadata log has told so far.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct MetadataImage {
    /// How many records led to it.
    pub offset: u32,
    /// The topics, in order of their first partitions.
    pub topics: Rc<[TopicImage]>,
    /// Every partition, by its id; one without replicas does not exist yet.
    pub partitions: Vec<Rc<PartitionRegistration>>,
    /// Every registered broker.
    pub brokers: Rc<Brokers>,
    /// The `min.insync.replicas` that topics inherit: the cluster-wide value, or else the brokers' own.
    pub cluster_min_insync_replicas: Option<u8>,
}

impl MetadataImage {
    /// A partition, if it exists.
    #[inline]
    #[must_use]
    pub fn partition(&self, id: PartitionId) -> Option<&PartitionRegistration> {
        let known = self.partitions.get(usize::from(id.0)).map(Rc::as_ref);
        known.filter(|partition| !partition.replicas.is_empty())
    }

    /// Every partition that exists, by id.
    pub fn existing(&self) -> impl Iterator<Item = (PartitionId, &PartitionRegistration)> {
        let partitions = (0..).map(PartitionId).zip(self.partitions.iter().map(Rc::as_ref));
        partitions.filter(|(_, partition)| !partition.replicas.is_empty())
    }

    /// The topic that a partition belongs to, with the topic's first partition.
    #[must_use]
    pub fn topic_of(&self, id: PartitionId) -> Option<(PartitionId, &TopicImage)> {
        let mut first = 0;
        for topic in &*self.topics {
            if id.0 - first < topic.slots {
                return Some((PartitionId(first), topic));
            }
            first += topic.slots;
        }
        None
    }

    /// The partitions that a topic has or has room for.
    pub fn slots_of(&self, id: PartitionId) -> impl Iterator<Item = PartitionId> + use<> {
        let topic = self.topic_of(id).map(|(first, topic)| (first.0, topic.slots));
        let (first, slots) = topic.unwrap_or_default();
        (first..first + slots).map(PartitionId)
    }

    /// `min.insync.replicas` as it holds for a partition's topic.
    #[must_use]
    pub fn min_insync_replicas(&self, id: PartitionId) -> u8 {
        let topic = self.topic_of(id).and_then(|(_, topic)| topic.min_insync_replicas);
        let cluster = self.cluster_min_insync_replicas;
        // A playground's brokers and controllers have no properties of their own.
        let default = DEFAULT_MIN_ISR as u8;
        ConfigLayers { topic, controller_node: None, cluster, controller_file: None, default }
            .effective()
    }

    /// The minimum ISR of a partition as the controller applies it. Kafka takes the replicas of partition 0
    /// for every partition of the topic.
    #[must_use]
    pub fn effective_min_isr(&self, id: PartitionId) -> usize {
        let first = self.topic_of(id).and_then(|(first, _)| self.partition(first));
        let replicas = first.map_or(0, |first| first.replicas.len());
        effective_min_isr(usize::from(self.min_insync_replicas(id)), replicas)
    }

    /// A broker's standing; an unregistered one counts as fenced.
    #[must_use]
    pub fn standing(&self, broker: BrokerId) -> BrokerStanding {
        match self.brokers.get(broker) {
            Some(registration) if registration.fenced => BrokerStanding::Fenced,
            Some(registration) if registration.in_controlled_shutdown => {
                BrokerStanding::ShuttingDown
            }
            Some(registration) => BrokerStanding::Active(registration.epoch),
            None => BrokerStanding::Fenced,
        }
    }

    /// Whether a broker leads anything.
    #[must_use]
    pub fn leads(&self, broker: BrokerId) -> bool {
        self.partitions.iter().any(|partition| partition.leader == Some(broker))
    }

    /// Applies the next record of the log. Source: the `replay` methods of the controller's managers and of
    /// `MetadataDelta`.
    pub fn apply(&mut self, record: &MetadataRecord) {
        self.offset += 1;
        match record {
            MetadataRecord::RegisterBroker(registration) => self.register(registration),
            MetadataRecord::UnregisterBroker { broker, .. } => {
                Rc::make_mut(&mut self.brokers).remove(*broker);
            }
            MetadataRecord::BrokerRegistrationChange { broker, change, .. } => {
                if let Some(broker) = Rc::make_mut(&mut self.brokers).get_mut(*broker) {
                    match change {
                        RegistrationChange::Fence => broker.fenced = true,
                        RegistrationChange::Unfence => broker.fenced = false,
                        RegistrationChange::ControlledShutdown => {
                            broker.in_controlled_shutdown = true;
                        }
                    }
                }
            }
            MetadataRecord::Partition { partition, registration } => {
                self.put(*partition, registration.clone());
            }
            MetadataRecord::PartitionChange { partition, change } => {
                if let Some(known) = self.partitions.get_mut(usize::from(partition.0)) {
                    *known = Rc::new(known.merge(change));
                }
            }
            MetadataRecord::Config { topic, value } => self.configure(*topic, *value),
            MetadataRecord::ClusterMinIsr(value) => self.cluster_min_insync_replicas = Some(*value),
            // Only the controller uses these.
            MetadataRecord::ReplicaDirectory { .. }
            | MetadataRecord::RecoveryStrategy { .. }
            | MetadataRecord::FeatureLevels(_) => {}
            MetadataRecord::ClearElr { topic } => {
                for id in self.slots_of(*topic) {
                    if let Some(cleared) = self.partition(id).and_then(clear_elr) {
                        self.put(id, cleared);
                    }
                }
            }
        }
    }

    fn register(&mut self, registration: &BrokerRegistration) {
        Rc::make_mut(&mut self.brokers).put(registration.clone());
    }

    fn put(&mut self, id: PartitionId, registration: PartitionRegistration) {
        if let Some(slot) = self.partitions.get_mut(usize::from(id.0)) {
            *slot = Rc::new(registration);
        }
    }

    fn configure(&mut self, id: PartitionId, value: TopicConfigValue) {
        let mut first = 0;
        for topic in Rc::make_mut(&mut self.topics) {
            if first == id.0 {
                match value {
                    TopicConfigValue::MinInsyncReplicas(value) => {
                        topic.min_insync_replicas = Some(value);
                    }
                    TopicConfigValue::UncleanElection(value) => topic.unclean = value,
                }
                return;
            }
            first += topic.slots;
        }
    }
}
