//! Compares the sources with each other. Where two disagree, either one may be out of date.

use std::collections::{BTreeMap, BTreeSet};

use highwater_cluster_input::DescribedPartition;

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
    pub(in crate::cluster) kind: Kind,
    /// The line of one source, and the line that disagrees.
    pub(in crate::cluster) lines: [usize; 2],
    /// The partitions concerned. The lines are those of the first.
    pub(in crate::cluster) partitions: Vec<(usize, u32)>,
}

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord)]
pub(in crate::cluster) enum Kind {
    NotRunning(u32),
    NotInLogDirs(u32),
    TwoRacks(u32),
    OfflineReplica(u32),
    MissingLog(u32),
    SmallLog(u32),
    LaggingLog(u32),
    /// A later output shows that the broker has left other ISRs.
    LeftIsr(u32),
    TwoQuorums,
    TwoModes,
    TwoReleases,
}

impl Contradiction {
    pub(super) fn new(kind: Kind, lines: [usize; 2]) -> Contradiction {
        Contradiction { kind, lines, partitions: Vec::new() }
    }
}

/// The lines that say whether brokers run.
#[derive(Default)]
pub(super) struct Sightings<'a> {
    pub(super) running: BTreeMap<u32, usize>,
    pub(super) fenced: BTreeMap<u32, usize>,
    pub(super) complete_lists: Vec<(usize, &'a BTreeSet<u32>)>,
    /// The brokers in all outputs of `kafka-log-dirs.sh`, and the line of the last output.
    pub(super) answered: BTreeSet<u32>,
    pub(super) answered_on: Option<usize>,
    pub(super) left_isr: BTreeMap<u32, usize>,
}

impl Model {
    pub(super) fn find_contradictions(&self, mut sightings: Sightings<'_>) -> Vec<Contradiction> {
        let mut found = BTreeMap::new();
        let mut add = |kind, lines, partition: Option<(usize, u32)>| {
            found
                .entry(kind)
                .or_insert(Contradiction::new(kind, lines))
                .partitions
                .extend(partition);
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
                    let left = sightings.left_isr.get(&broker).filter(|line| described < **line);
                    let against = self.against_isr(broker, topic, partition, facts, &listings);
                    if let Some((kind, line)) =
                        against.or(left.map(|line| (Kind::LeftIsr(broker), *line)))
                    {
                        add(kind, [described, line], Some((index, partition.number)));
                    }
                }
            }
        }
        for (&broker, &running) in &sightings.running {
            let unlisted = sightings.complete_lists.iter().find(|(_, ids)| !ids.contains(&broker));
            if let Some(&down) = sightings.fenced.get(&broker).or(unlisted.map(|(line, _)| line)) {
                add(Kind::NotRunning(broker), [running, down], None);
            } else if let Some(line) =
                sightings.answered_on.filter(|_| !sightings.answered.contains(&broker))
            {
                add(Kind::NotInLogDirs(broker), [running, line], None);
            }
        }
        let mut quorums = self.inventory.quorums().filter(|(_, quorum)| !quorum.voters.is_empty());
        if let Some((first_line, first)) = quorums.next()
            && let Some((line, _)) =
                quorums.find(|(_, other)| other.voter_ids() != first.voter_ids())
        {
            add(Kind::TwoQuorums, [first_line, line], None);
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
            return Some((Kind::OfflineReplica(broker), *line));
        }
        let (disks, logs) = (self.disks.get(&broker)?, || facts.logs_on(broker, false));
        // `--topic-list` leaves out whole topics, and a snapshot leaves out none.
        let has_topic = |line: &usize| {
            listings.contains(line)
                || self.inventory.time_of(*line).is_some()
                || !listings.is_empty() && logs().next().is_none()
        };
        if let Some(line) =
            disks.lines().filter(has_topic).find(|line| logs().all(|(listed, _)| listed != *line))
        {
            return Some((Kind::MissingLog(broker), line));
        }
        let largest = partition.isr.iter().filter_map(|id| facts.size_on(*id)).max()?;
        logs().find_map(|(line, log)| match is_too_small(log.size, largest, topic.is_compacted) {
            true => Some((Kind::SmallLog(broker), line)),
            false => log.is_behind.then_some((Kind::LaggingLog(broker), line)),
        })
    }
}
