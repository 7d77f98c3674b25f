//! Compares the sources with each other. Where two disagree, either one may be out of date.

use std::collections::{BTreeMap, BTreeSet};

use highwater_kafka_text::DescribedPartition;

use super::facts::PartitionFacts;
use super::{Model, Topic};

/// Whether a log is too small to be in sync with the largest one.
///
/// Each replica rolls, deletes and compacts its own segments. Replicas can therefore differ by a few segments of 1 GiB,
/// or by a factor of two at the default `min.cleanable.dirty.ratio`, or by the writes between two brokers' answers.
/// A cleaner that is behind leaves any difference, so a log that is known to be compacted must be empty.
fn is_too_small(size: u64, largest: u64, is_compacted: bool) -> bool {
    let lacking = largest.saturating_sub(size);
    size == 0 && lacking > 10 << 20 || !is_compacted && size < largest / 2 && lacking > 3 << 30
}

pub(in crate::cluster) struct Contradiction {
    pub(in crate::cluster) broker: u32,
    pub(in crate::cluster) kind: Kind,
    /// The line that shows the broker as healthy, and the line that disagrees.
    pub(in crate::cluster) lines: [usize; 2],
    /// The partitions concerned. The lines are those of the first.
    pub(in crate::cluster) partitions: Vec<(usize, u32)>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::cluster) enum Kind {
    NotRunning,
    NotInLogDirs,
    TwoRacks,
    OfflineReplica,
    MissingLog,
    SmallLog,
    LaggingLog,
}

/// The lines that say whether brokers run, and where.
#[derive(Default)]
pub(super) struct Sightings<'a> {
    pub(super) running: BTreeMap<u32, usize>,
    pub(super) fenced: BTreeMap<u32, usize>,
    pub(super) complete_lists: Vec<(usize, &'a BTreeSet<u32>)>,
    /// The brokers in all outputs of `kafka-log-dirs.sh`, and the line of the last output.
    pub(super) answered: BTreeSet<u32>,
    pub(super) answered_on: Option<usize>,
    /// The broker, the line and the rack, in the order of the brokers.
    pub(super) racks: Vec<(u32, usize, &'a str)>,
}

impl Model {
    pub(super) fn find_contradictions(&self, mut sightings: Sightings<'_>) -> Vec<Contradiction> {
        let mut found = BTreeMap::new();
        let mut add = |broker, kind, lines, partition: Option<(usize, u32)>| {
            let new = Contradiction { broker, kind, lines, partitions: Vec::new() };
            found.entry((kind, broker)).or_insert(new).partitions.extend(partition);
        };
        for (index, topic) in self.topics.iter().enumerate() {
            let led = topic.partitions.iter().filter(|partition| partition.leader.is_some());
            let all = Vec::from_iter(
                led.map(|partition| (partition, self.facts(index, partition.number))),
            );
            let mut listings = BTreeSet::new();
            listings.extend(all.iter().flat_map(|(_, facts)| &facts.logs).map(|(line, _)| *line));
            for (partition, facts) in &all {
                let Some(described) = facts.described_on else { continue };
                for &broker in &partition.isr {
                    sightings.running.entry(broker).or_insert(described);
                    if let Some((kind, line)) =
                        self.against_isr(broker, topic, partition, facts, &listings)
                    {
                        add(broker, kind, [described, line], Some((index, partition.number)));
                    }
                }
            }
        }
        for (&broker, &running) in &sightings.running {
            let unlisted = sightings.complete_lists.iter().find(|(_, ids)| !ids.contains(&broker));
            if let Some(&down) = sightings.fenced.get(&broker).or(unlisted.map(|(line, _)| line)) {
                add(broker, Kind::NotRunning, [running, down], None);
            } else if let Some(line) =
                sightings.answered_on.filter(|_| !sightings.answered.contains(&broker))
            {
                add(broker, Kind::NotInLogDirs, [running, line], None);
            }
        }
        for (&(broker, line, rack), &(next, next_line, next_rack)) in
            sightings.racks.iter().zip(sightings.racks.iter().skip(1))
        {
            if broker == next && rack != next_rack {
                add(broker, Kind::TwoRacks, [line, next_line], None);
            }
        }
        found.into_values().collect()
    }

    /// What shows that a member of the ISR is not in sync, and on which line. `listings` has the lines with a log of the topic.
    ///
    /// A log on a broker outside the ISR contradicts nothing: the log is catching up or left over, and only takes space.
    fn against_isr(
        &self,
        broker: u32,
        topic: &Topic,
        partition: &DescribedPartition,
        facts: &PartitionFacts,
        listings: &BTreeSet<usize>,
    ) -> Option<(Kind, usize)> {
        if let Some((line, _)) = facts.offline.iter().find(|(_, id)| *id == broker) {
            return Some((Kind::OfflineReplica, *line));
        }
        let (disks, logs) = (self.disks.get(&broker)?, || facts.logs_on(broker, false));
        // `--topic-list` leaves out whole topics, and a snapshot leaves out none.
        let has_topic = |line: &usize| {
            listings.contains(line)
                || self.paste.inventory.times.contains_key(line)
                || !listings.is_empty() && logs().next().is_none()
        };
        if let Some(line) =
            disks.lines().filter(has_topic).find(|line| logs().all(|(listed, _)| listed != *line))
        {
            return Some((Kind::MissingLog, line));
        }
        let largest = partition.isr.iter().filter_map(|id| facts.size_on(*id)).max()?;
        logs().find_map(|(line, log)| match is_too_small(log.size, largest, topic.is_compacted) {
            true => Some((Kind::SmallLog, line)),
            false => log.is_behind.then_some((Kind::LaggingLog, line)),
        })
    }
}
