//! Topics that are created, grow and are configured.
//!
//! Source: `ReplicationControlManager.createTopics`, `createPartitions`; `ConfigurationControlManager`.

use super::{Controller, ControllerResult, MetadataRecord, TopicConfigValue};
use crate::control::configs::{ElrClearing, MinIsrChange, MinIsrScope, change_min_isr};
use crate::control::random::RandomSource;
use crate::control::topics::{CreatePartitions, create_partitions};
use crate::control::{ApiError, PartitionRegistration};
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
        let brokers =
            self.image.brokers.iter().filter(|it| !(it.fenced && self.places_on_live_brokers));
        match create_partitions(request, &existing, &brokers.cloned().collect(), random) {
            Err(error) => ControllerResult::without_records(Err(error)),
            Ok(created) => {
                let free = self.image.slots_of(topic).skip(existing.len());
                let record = |(partition, registration)| MetadataRecord::Partition {
                    partition,
                    registration,
                };
                let records = free.zip(created).map(record).collect();
                ControllerResult { response: Ok(()), records }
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
