//! Topics that are created, grow and are configured.
//!
//! Source: `ReplicationControlManager.createTopics`, `createPartitions`; `ConfigurationControlManager`.

use super::{Controller, ControllerResult, MetadataRecord, TopicConfigValue};
use crate::control::configs::{ElrClearing, MinIsrChange, MinIsrScope, change_min_isr};
use crate::control::random::RandomSource;
use crate::control::topics::{
    CreatableTopic, CreatePartitions, TopicSurroundings, create_partitions, create_topic,
};
use crate::control::{ApiError, Brokers, PartitionRegistration};
use crate::ids::PartitionId;

impl Controller {
    /// `CreatePartitions`: a topic is to have so many partitions. Those that exist stay where and as they are; more than
    /// the topic has room for are not made.
    pub fn create_partitions(
        &self,
        topic: PartitionId,
        request: &CreatePartitions,
        random: &mut impl RandomSource,
    ) -> ControllerResult<Result<(), ApiError>> {
        let known = self.image.slots_of(topic).filter_map(|id| self.partition(id).cloned());
        let existing: Vec<PartitionRegistration> = known.collect();
        self.add_partitions(
            topic,
            existing.len(),
            create_partitions(request, &existing, &self.placeable_brokers(), random),
        )
    }

    /// `CreateTopics`, for a topic that has room at this id. `existing` names the other topics.
    #[doc(hidden)]
    pub fn create_topic(
        &self,
        topic: PartitionId,
        request: &CreatableTopic,
        existing: &[&str],
        random: &mut impl RandomSource,
    ) -> ControllerResult<Result<(), ApiError>> {
        let surroundings = TopicSurroundings {
            existing,
            brokers: &self.placeable_brokers(),
            default_partitions: 1,
            default_replication_factor: 1,
        };
        self.add_partitions(topic, 0, create_topic(request, surroundings, random))
    }

    /// KRaft places replicas on fenced brokers too. With ZooKeeper a broker that is down has no registration.
    fn placeable_brokers(&self) -> Brokers {
        self.image
            .brokers
            .iter()
            .filter(|it| !(it.fenced && self.places_on_live_brokers))
            .cloned()
            .collect()
    }

    fn add_partitions(
        &self,
        topic: PartitionId,
        existing: usize,
        created: Result<Vec<PartitionRegistration>, ApiError>,
    ) -> ControllerResult<Result<(), ApiError>> {
        match created {
            Err(error) => ControllerResult::without_records(Err(error)),
            Ok(created) => {
                let free = self.image.slots_of(topic).skip(existing);
                let record = |(partition, registration)| MetadataRecord::Partition {
                    partition,
                    registration,
                };
                ControllerResult {
                    response: Ok(()),
                    records: free.zip(created).map(record).collect(),
                }
            }
        }
    }

    /// `IncrementalAlterConfigs` of a topic. With ELR on, another `min.insync.replicas` clears the topic's ELR (KIP-966).
    #[must_use]
    pub fn alter_topic_config(
        &self,
        topic: PartitionId,
        value: TopicConfigValue,
    ) -> ControllerResult<Result<(), ApiError>> {
        let Some((topic, known)) = self.image.topic_of(topic) else {
            return ControllerResult::without_records(Ok(()));
        };
        let mut records = vec![MetadataRecord::Config { topic, value }];
        if let TopicConfigValue::MinInsyncReplicas(value) = value {
            let scope = MinIsrScope::Topic { stored: known.min_insync_replicas.map(u32::from) };
            let change = MinIsrChange::Set(u32::from(value));
            match change_min_isr(scope, change, self.rules.elr) {
                Err(error) => return ControllerResult::without_records(Err(error)),
                Ok(ElrClearing::Nothing) => {}
                Ok(ElrClearing::Topic | ElrClearing::AllTopics) => {
                    records.push(MetadataRecord::ClearElr { topic });
                }
            }
        }
        ControllerResult { response: Ok(()), records }
    }
}
