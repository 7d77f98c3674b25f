//! How what a script calls something is called in a real cluster, and the other way round.

use std::collections::BTreeMap;

use highwater_engine::Cluster;
use highwater_protocol::{KafkaVersion, LeaderEpoch, PartitionId};
use highwater_scenario::Action;
use highwater_scenario::Settings;
use highwater_scenario::condition::RecordRef;
use highwater_scenario::model::Scenario;

use crate::segments::MARKER;

/// How what a script calls something is called in the cluster.
#[derive(Clone, Debug)]
pub(crate) struct ClusterNames {
    /// Partitions, by place.
    partitions: Vec<String>,
    /// Where each batch was written to, and how many records it has.
    batches: BTreeMap<String, (PartitionId, u32)>,
    /// How far the script's leader epochs are above the cluster's.
    epochs_above: BTreeMap<PartitionId, u32>,
}

impl ClusterNames {
    /// `played` is the engine at the end of the script: where a record with a key goes is its producer's choice.
    pub(crate) fn of(scenario: &Scenario, kafka: KafkaVersion, played: &Cluster) -> ClusterNames {
        let batches = played.ledger().batches();
        let homes: BTreeMap<&str, PartitionId> =
            batches.map(|(_, batch)| (&*batch.name, batch.partition)).collect();
        let count = scenario.partition_count() as u16;
        let partitions =
            (0..count).map(|place| scenario.partition_name(PartitionId(place))).collect();
        let preloads = scenario.preloads().iter();
        let preloaded =
            preloads.map(|known| (known.name.to_string(), (known.partition, known.count)));
        let settings = scenario.effective_settings(&Settings::default());
        let script =
            scenario.script().iter().filter(|one| one.is_for(kafka.generation(), &settings));
        let produced = script.filter_map(|statement| match &statement.action {
            Action::Command(highwater_engine::Command::Produce(produce)) => {
                let home = homes.get(&*produce.name).copied().unwrap_or(produce.partition);
                Some((produce.name.to_string(), (home, produce.count)))
            }
            _ => None,
        });
        let batches = preloaded.chain(produced).collect();
        ClusterNames { partitions, batches, epochs_above: BTreeMap::new() }
    }

    pub(crate) fn partition(&self, partition: PartitionId) -> &str {
        self.partitions.get(usize::from(partition.0)).map_or("?", String::as_str)
    }

    pub(crate) fn partitions(&self) -> impl Iterator<Item = (PartitionId, &str)> {
        let places = (0..).map(PartitionId);
        places.zip(self.partitions.iter().map(String::as_str))
    }

    /// How many partitions a topic has at the end of the script.
    pub(crate) fn partitions_of(&self, topic: &str) -> usize {
        let topics = self.partitions.iter().filter_map(|name| name.rsplit_once('-'));
        topics.filter(|(named, _)| *named == topic).count()
    }

    /// The records' names, one each.
    pub(crate) fn records(&self, record: &RecordRef) -> Vec<String> {
        let count = self.batches.get(&*record.batch).map_or(1, |(_, count)| *count);
        match record.place {
            Some(_) => vec![record.to_string()],
            None => names_of(&record.batch, count),
        }
    }

    /// How a log has a record: what ends a transaction has no name there.
    pub(crate) fn stored<'a>(&self, name: &'a str) -> &'a str {
        let is_marker = name.ends_with("-commit") || name.ends_with("-abort");
        if is_marker && !self.batches.contains_key(name) { MARKER } else { name }
    }

    /// The batches that are written, in the order of their names.
    pub(crate) fn batches(&self) -> impl Iterator<Item = &str> {
        self.batches.keys().map(String::as_str)
    }

    /// All records that are written to a partition.
    pub(crate) fn records_in(&self, partition: PartitionId) -> Vec<String> {
        let batches = self.batches.iter().filter(|(_, (home, _))| *home == partition);
        batches.flat_map(|(name, (_, count))| names_of(name, *count)).collect()
    }

    pub(crate) fn home(&self, record: &RecordRef) -> PartitionId {
        self.batches.get(&*record.batch).map_or(PartitionId(0), |(partition, _)| *partition)
    }

    /// The script says that the present epoch of the cluster is this one.
    pub(crate) fn call_epoch(
        &mut self,
        partition: PartitionId,
        real: LeaderEpoch,
        called: LeaderEpoch,
    ) {
        self.epochs_above.insert(partition, called.0.saturating_sub(real.0));
    }

    /// An epoch as the script counts.
    pub(crate) fn epoch(&self, partition: PartitionId, real: LeaderEpoch) -> LeaderEpoch {
        LeaderEpoch(real.0 + self.epochs_above.get(&partition).copied().unwrap_or(0))
    }
}

/// The names of a batch's records.
pub(crate) fn names_of(batch: &str, count: u32) -> Vec<String> {
    if count == 1 {
        return vec![batch.to_owned()];
    }
    (0..count).map(|place| format!("{batch}{place}")).collect()
}
