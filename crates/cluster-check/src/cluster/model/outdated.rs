//! Finds the commands whose effect the description may not show.

use std::collections::{BTreeMap, BTreeSet};

use highwater_cluster_input::DescribedPartition;
use highwater_cluster_input::paste::inventory::{
    Change, ClusterFact, Entry, PartitionFact, TopicFact, TopicRecord,
};
use highwater_cluster_input::paste::{Doubt, PastedTopic};
use highwater_protocol::sorting::InsertAll;

use super::Model;
use crate::cluster::Options;
use crate::cluster::inherited::own_settings;

/// The lines of a topic's partitions.
fn description_lines(record: &TopicRecord) -> impl Iterator<Item = usize> {
    let entries = record.partitions.values().flatten();
    entries
        .filter(|entry| matches!(entry.fact, PartitionFact::Replicas { .. }))
        .map(|entry| entry.line)
}

fn first_and_last(lines: impl Iterator<Item = usize>) -> Option<[usize; 2]> {
    lines
        .map(|line| [line, line])
        .reduce(|[first, last], [line, _]| [first.min(line), last.max(line)])
}

/// Whether a partition is known not to be in a reassignment. kcat and early tools show one only as replicas outside the ISR.
fn is_settled(partition: &DescribedPartition) -> bool {
    partition.adding.is_empty()
        && partition.removing.is_empty()
        && partition.isr.len() == partition.replicas.len()
}

impl Model {
    /// A command is known to precede an output only if all of that output is below it in the same input.
    pub(super) fn find_outdated(&mut self, topics: &[PastedTopic], options: &Options) {
        let inventory = &self.inventory;
        let is_command = |entry: &&Entry<ClusterFact>| {
            matches!(entry.fact, ClusterFact::Changed(..) | ClusterFact::Stopped(_))
        };
        let commands = Vec::from_iter(inventory.cluster.iter().filter(is_command));
        if commands.is_empty() {
            return;
        }
        let Some(described) = first_and_last(inventory.topics.values().flat_map(description_lines))
        else {
            return;
        };
        let topics: BTreeMap<&str, _> =
            topics.iter().map(|topic| (topic.described.name.as_str(), topic)).insert_all();
        let quorums = first_and_last(inventory.quorums().map(|(line, _)| line));
        // A pasted command gives a plan its throttle, and a running copy too.
        let may_be_intended = options.plan.is_some() || !options.has_planned_change();
        let is_shown = |change: &Change, line: usize| {
            let is_above = |lines: Option<[usize; 2]>| {
                lines.into_iter().flatten().all(|later| inventory.precedes(line, later))
            };
            match change {
                Change::UnconfirmedPlan if may_be_intended => true,
                Change::Partitions | Change::UnconfirmedPlan => is_above(Some(described)),
                Change::Unknown => {
                    is_above(Some(described))
                        && quorums.is_none_or(|[_, last]| !inventory.precedes(last, line))
                }
                Change::Reassigned(name, number) => {
                    let record = inventory.topics.get(name);
                    let mut descriptions =
                        record.into_iter().flat_map(|record| record.descriptions(*number));
                    descriptions.any(|(index, described_on)| {
                        let partition = topics
                            .get(name.as_str())
                            .and_then(|topic| topic.described.partitions.get(index));
                        inventory.precedes(line, described_on) || partition.is_some_and(is_settled)
                    })
                }
                Change::Voters => is_above(quorums),
                Change::CreatedTopic(name) => topics.contains_key(name.as_str()),
                Change::Topic(name) => is_above(
                    inventory
                        .topics
                        .get(name)
                        .and_then(|record| first_and_last(description_lines(record))),
                ),
                Change::TopicSetting { topic, set } => {
                    topics.get(topic.as_str()).is_none_or(|pasted| {
                        let mut facts = inventory
                            .topics
                            .get(topic)
                            .into_iter()
                            .flat_map(|record| &record.facts);
                        facts.any(|entry| {
                            entry.fact == TopicFact::SettingsListed
                                && inventory.precedes(line, entry.line)
                        }) || set
                            .as_ref()
                            .is_some_and(|set| own_settings(pasted).any(|known| known == set))
                    })
                }
            }
        };
        let (mut outdating, mut stopped) = (None, Vec::new());
        for entry in commands {
            match &entry.fact {
                ClusterFact::Changed(change, _)
                    if outdating.is_some() || is_shown(change, entry.line) => {}
                ClusterFact::Changed(Change::Unknown, quote) => {
                    outdating = Some(Doubt::UnknownCommand(quote.clone()))
                }
                ClusterFact::Changed(_, quote) => {
                    outdating = Some(Doubt::ChangeCommand(quote.clone()))
                }
                ClusterFact::Stopped(quote) => stopped.push(quote),
                _ => {}
            }
        }
        let not_shown =
            stopped.last().filter(|_| stopped.len() > self.count_gone(topics.into_values()));
        let not_shown = not_shown.map(|quote| Doubt::StopNotShown((*quote).clone()));
        self.doubts.extend(outdating.or(not_shown));
    }

    /// The number of brokers with replicas that are in no ISR of a partition with a leader, and that no tool lists as running.
    fn count_gone<'a>(&self, topics: impl Iterator<Item = &'a PastedTopic>) -> usize {
        let listed = self
            .inventory
            .liveness()
            .brokers
            .into_iter()
            .filter(|(_, broker)| broker.is_running == Some(true));
        let (mut known, mut running) =
            (BTreeSet::new(), BTreeSet::from_iter(listed.map(|(id, _)| id)));
        for partition in topics.flat_map(|topic| &topic.described.partitions) {
            known.extend(partition.replicas.iter().filter(|id| !partition.adding.contains(id)));
            running.extend(partition.isr.iter().filter(|_| partition.leader.is_some()));
        }
        known.difference(&running).count()
    }
}
