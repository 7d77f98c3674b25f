//! Finds the partitions that the input names, but whose replicas and ISR it does not describe.

use std::collections::BTreeMap;

use highwater_kafka_text::paste::Doubt;
use highwater_protocol::sorting::InsertAll;

use super::facts::PartitionFacts;
use super::{Coverage, Model};

/// The KRaft metadata log is in a log directory, but `kafka-topics.sh` never describes it.
const METADATA_TOPIC: &str = "__cluster_metadata";

impl Model {
    pub(super) fn find_undescribed(&mut self) {
        let topics: BTreeMap<_, _> =
            self.topics.iter().map(|topic| (&topic.name, topic)).insert_all();
        let logs = self.paste.inventory.topics.iter().flat_map(|(name, record)| {
            record.partitions.iter().flat_map(move |(number, entries)| {
                let facts = PartitionFacts::new(entries);
                let undescribed =
                    facts.logs.into_iter().filter(move |_| facts.described_on.is_none());
                undescribed.map(move |(_, log)| (Some(log.broker), name, *number))
            })
        });
        let offsets =
            self.paste.partitions_in_files.iter().map(|(name, number)| (None, name, *number));
        for (broker, name, number) in logs.chain(offsets) {
            let is_described = topics
                .get(name)
                .is_some_and(|topic| topic.has_state() && topic.partition(number).is_some());
            if !is_described && name != METADATA_TOPIC {
                self.undescribed.entry((name.clone(), number)).or_default().extend(broker);
            }
        }
        let mut names = Vec::from_iter(self.undescribed.keys().map(|(name, _)| name.clone()));
        names.dedup();
        // The coverage of any other topic already says that partitions are missing.
        names.retain(|name| {
            topics
                .get(name)
                .is_none_or(|topic| matches!(topic.coverage, Coverage::Whole | Coverage::Manifest))
        });
        self.paste.doubts.extend((!names.is_empty()).then_some(Doubt::Undescribed(names)));
    }

    /// The names of the undescribed partitions whose only known log is on this broker.
    pub(in crate::cluster) fn undescribed_only_on(&self, broker: u32) -> Vec<String> {
        let partitions =
            self.undescribed.iter().filter(|(_, brokers)| brokers.iter().eq([&broker]));
        partitions.map(|((topic, number), _)| format!("{topic}-{number}")).collect()
    }
}
