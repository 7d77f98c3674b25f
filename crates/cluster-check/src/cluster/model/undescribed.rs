//! Finds the partitions that the input names, but whose replicas and ISR it does not describe.

use std::collections::BTreeMap;

use highwater_cluster_input::paste::Doubt;
use highwater_protocol::sorting::InsertAll;

use super::facts::PartitionFacts;
use super::{Coverage, Model};

/// The KRaft metadata log is in a log directory, but `kafka-topics.sh` never describes it.
const METADATA_TOPIC: &str = "__cluster_metadata";

impl Model {
    pub(super) fn find_undescribed(&mut self) {
        let topics: BTreeMap<_, _> =
            self.topics.iter().map(|topic| (&topic.name, topic)).insert_all();
        for (name, record) in
            self.inventory.topics.iter().filter(|(name, _)| *name != METADATA_TOPIC)
        {
            for (number, entries) in &record.partitions {
                if record.descriptions(*number).next().is_none() {
                    let facts = PartitionFacts::new(entries);
                    if facts.has_offset || !facts.logs.is_empty() {
                        self.undescribed.insert(
                            (name.clone(), *number),
                            facts.logs.iter().map(|(_, log)| log.broker).collect(),
                        );
                    }
                }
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
        self.doubts.extend((!names.is_empty()).then_some(Doubt::Undescribed(names)));
    }

    /// The names of the undescribed partitions whose only known log is on this broker.
    pub(in crate::cluster) fn undescribed_only_on(&self, broker: u32) -> Vec<String> {
        let partitions =
            self.undescribed.iter().filter(|(_, brokers)| brokers.iter().eq([&broker]));
        partitions.map(|((topic, number), _)| format!("{topic}-{number}")).collect()
    }
}
