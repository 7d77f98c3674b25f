//! Adds partitions. One that a transcript describes again takes its later state.

use std::collections::BTreeMap;

use super::inventory::{BrokerFact, PartitionFact};
use super::reader::Reader;
use super::{MAX_PARTITIONS, Parsed, error, error_about};
use crate::described::{DescribedPartition, Limit, Wanted};

/// Where the outputs that describe partitions begin.
#[derive(Default)]
pub(super) struct Outputs {
    /// The latest heading of each topic, by the topic's index.
    headings: BTreeMap<usize, Heading>,
    /// The first line of the latest output that repeats an earlier one.
    repeated_from: usize,
    partition_count: usize,
}

#[derive(Default)]
struct Heading {
    line: usize,
    topic_id: Option<String>,
    /// Whether two headings had different ids, as they have on two clusters.
    has_other_id: bool,
}

fn has_same_state(known: &DescribedPartition, new: &DescribedPartition) -> bool {
    (known.leader, &known.replicas, known.isr.len()) == (new.leader, &new.replicas, new.isr.len())
        && new.isr.iter().all(|id| known.isr.contains(id))
        && (known.elr.is_none() || new.elr.is_none() || known.elr == new.elr)
}

impl Reader {
    /// Notes the heading above a topic's partitions.
    pub(super) fn begin_topic(&mut self, topic: usize, topic_id: Option<&str>, line: usize) {
        let heading = self.outputs.headings.entry(topic).or_default();
        heading.line = line;
        if let Some(id) = topic_id {
            heading.has_other_id |= heading.topic_id.get_or_insert_with(|| id.to_owned()) != id;
        }
    }

    /// Adds a partition, and its replicas that are reported as offline. Another input may only repeat its state.
    pub(super) fn partition(
        &mut self,
        topic: usize,
        new: DescribedPartition,
        offline: &[u32],
        line: usize,
    ) -> Parsed<()> {
        self.commands.note_partition(topic, line);
        validate(&new, line)?;
        let described = &mut self.paste.topics[topic].described;
        let record = self.paste.inventory.topic(&described.name);
        let (number, known) = (new.number, record.descriptions(new.number).next());
        let Some((index, _)) = known else {
            self.outputs.partition_count += 1;
            if self.outputs.partition_count > MAX_PARTITIONS {
                return Err(error(line, "", Wanted::Within(Limit::Partitions)));
            }
            record.add(number, line, PartitionFact::Replicas { index: described.partitions.len() });
            offline.iter().for_each(|id| record.add(number, line, PartitionFact::Offline(*id)));
            described.partitions.push(new);
            return Ok(());
        };
        let is_new_output = self.repeat(topic, index, new, line)?;
        let (name, inventory) =
            (&self.paste.topics[topic].described.name, &mut self.paste.inventory);
        if is_new_output {
            inventory.forget_description(name, number, line);
        }
        let record = inventory.topic(name);
        record.add(number, line, PartitionFact::Replicas { index });
        offline.iter().for_each(|id| record.add(number, line, PartitionFact::Offline(*id)));
        Ok(())
    }

    /// Updates a known partition. Returns whether the line is in a later output of the same transcript.
    fn repeat(
        &mut self,
        topic: usize,
        index: usize,
        new: DescribedPartition,
        line: usize,
    ) -> Parsed<bool> {
        let (described, inventory) =
            (&mut self.paste.topics[topic].described, &mut self.paste.inventory);
        let lines =
            || inventory.topics[&described.name].descriptions(new.number).map(|(_, line)| line);
        let (first, last) =
            lines().next().zip(lines().next_back()).expect("the partition is known");
        let heading = self.outputs.headings.get(&topic);
        let start = heading.map_or(0, |heading| heading.line).max(self.command_line);
        let is_new_output = last < start && inventory.precedes(last, line);
        if is_new_output && last >= self.outputs.repeated_from {
            self.outputs.repeated_from = start;
        }
        let known = &mut described.partitions[index];
        if has_same_state(known, &new) {
            if new.elr.is_some() || !new.adding.is_empty() || !new.removing.is_empty() {
                *known = new;
            }
            return Ok(is_new_output);
        }
        if !is_new_output
            || !inventory.precedes(first, line)
            || heading.is_some_and(|heading| heading.has_other_id)
        {
            let wanted = Wanted::SameState { earlier_line: first, is_in_earlier_input: false };
            return Err(error_about(line, &format!("{}-{}", described.name, new.number), wanted));
        }
        let has_left = |id: &&u32| {
            new.replicas.contains(id) && (new.leader.is_none() || !new.isr.contains(id))
        };
        for id in known.isr.iter().filter(|_| known.leader.is_some()).filter(has_left) {
            inventory.add_broker(
                *id,
                self.outputs.repeated_from.max(self.command_line),
                BrokerFact::LeftIsr,
            );
        }
        *known = new;
        Ok(true)
    }
}

fn validate(partition: &DescribedPartition, line: usize) -> Parsed<()> {
    const MAX_REPLICAS: usize = 1_000;
    let DescribedPartition { leader, replicas, isr, adding, removing, elr, .. } = partition;
    if replicas.is_empty() {
        return Err(error(line, "", Wanted::Brokers("Replicas:")));
    }
    for ids in [replicas, isr, adding, removing].into_iter().chain(elr) {
        if ids.len() > MAX_REPLICAS || (1..ids.len()).any(|end| ids[..end].contains(&ids[end])) {
            let ids: Vec<String> = ids.iter().map(u32::to_string).collect();
            return Err(error_about(line, &ids.join(","), Wanted::BrokersOnce));
        }
    }
    let mut members = isr.iter().chain(leader).chain(adding).chain(removing);
    match members.find(|id| !replicas.contains(id)) {
        Some(id) => Err(error_about(line, &id.to_string(), Wanted::KnownReplicas)),
        None => Ok(()),
    }
}
