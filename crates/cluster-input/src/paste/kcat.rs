//! Reads `kcat -L`, as text and as JSON (`-J`).

use serde::Deserialize;

use super::inventory::ClusterFact;
use super::reader::{Context, Reader};
use super::topics::broker_list;
use super::{Parsed, SkipReason, error};
use crate::described::{DescribedPartition, Wanted};

const MAX_WRAPPED_LINES: usize = 8;

/// Whether a text has a partition's ISR, which both formats call `isrs`.
pub(super) fn has_topic_data(text: &str) -> bool {
    text.contains("isrs")
}

#[derive(Deserialize)]
pub(super) struct Metadata {
    controllerid: Option<i64>,
    #[serde(default)]
    brokers: Vec<Node>,
    topics: Vec<Topic>,
}

#[derive(Deserialize)]
struct Node {
    id: u32,
}

#[derive(Deserialize)]
struct Topic {
    topic: String,
    partitions: Vec<Partition>,
}

#[derive(Deserialize)]
struct Partition {
    partition: u32,
    leader: i32,
    replicas: Vec<Node>,
    isrs: Vec<Node>,
}

impl Reader {
    pub(super) fn metadata(&mut self, metadata: Metadata) -> Parsed<()> {
        self.end_record()?;
        self.paste.sources.insert("kcat");
        if !metadata.brokers.is_empty() {
            self.add_running_brokers(metadata.brokers.iter().map(|node| node.id).collect());
        }
        if let Some(id) = metadata.controllerid {
            self.add_cluster(ClusterFact::Controller(id.try_into().ok()));
        }
        let ids = |nodes: Vec<Node>| nodes.into_iter().map(|node| node.id).collect();
        for Topic { topic, partitions } in metadata.topics {
            let index = self.topic(&topic, self.line)?;
            self.begin_topic(index, None, self.line);
            self.paste.topics[index].partition_count = u32::try_from(partitions.len()).ok();
            for Partition { partition, leader, replicas, isrs } in partitions {
                let partition = DescribedPartition {
                    number: partition,
                    leader: leader.try_into().ok(),
                    replicas: ids(replicas),
                    isr: ids(isrs),
                    ..DescribedPartition::default()
                };
                self.partition(index, partition, &[], self.line)?;
            }
        }
        Ok(())
    }

    /// Reads a partition that continues on the following lines, and returns their length.
    pub(super) fn wrapped_kcat_partition(&mut self, rest: &str) -> Parsed<Option<usize>> {
        if !matches!(self.context, Context::KcatTopic(_))
            || !rest.trim_start_matches(' ').starts_with("partition ")
        {
            return Ok(None);
        }
        let (mut joined, mut lines) = (String::new(), Vec::new());
        for line in rest.split_inclusive('\n') {
            let text = line.trim();
            let is_next =
                text.is_empty() || text.starts_with("partition ") || text.starts_with("topic ");
            let continues_isr =
                text.starts_with(|c: char| c.is_ascii_digit() || c == ',') && !text.contains(' ');
            if !lines.is_empty() && (is_next || joined.contains("isrs:") && !continues_isr)
                || lines.len() == MAX_WRAPPED_LINES
            {
                break;
            }
            joined.extend(text.split_whitespace());
            lines.push(line.len());
        }
        if lines.len() < 2 || joined.matches("partition").count() > 1 {
            return Ok(None);
        }
        let words = ["partition", "leader", "replicas:", "isrs:", "Broker:", "Local:"];
        let spaced =
            words.iter().fold(joined, |text, word| text.replace(word, &format!(" {word} ")));
        Ok(self.kcat_line(&spaced)?.then(|| lines.iter().sum()))
    }

    /// Reads a line of the text format, or several that were joined.
    pub(super) fn kcat_line(&mut self, text: &str) -> Parsed<bool> {
        let words: Vec<&str> = text.split_whitespace().collect();
        let (mut is_read, mut partitions) = (false, 0);
        for start in 0..words.len() {
            match words[start..] {
                ["Metadata", "for", ..] => self.context = Context::None,
                [count, "brokers:", ..] if let Ok(count) = count.parse() => {
                    self.brokers_to_come = count;
                    self.kcat_brokers.clear();
                }
                [count, "topics:", ..] if let Ok(count) = count.parse() => {
                    if count > self.paste.topic_count {
                        self.paste.topic_count = count;
                        self.add_cluster(ClusterFact::TopicCount(count));
                    }
                }
                ["broker", id, "at", address, ..]
                    if address.contains(':')
                        && let Ok(id) = id.parse() =>
                {
                    self.add_status(id, true);
                    self.kcat_brokers.push(id);
                    if words.get(start + 4) == Some(&"(controller)") {
                        self.add_cluster(ClusterFact::Controller(Some(id)));
                    }
                    if self.brokers_to_come == 1 {
                        self.add_running_brokers(self.kcat_brokers.iter().copied().collect());
                    }
                    self.brokers_to_come = self.brokers_to_come.saturating_sub(1);
                }
                ["topic", name, "with", count, "partitions:", ..]
                    if let Ok(count) = count.parse() =>
                {
                    self.end_record()?;
                    let index = self.topic(name.trim_matches('"'), self.line)?;
                    self.begin_topic(index, None, self.line);
                    self.paste.topics[index].partition_count = Some(count);
                    self.context = Context::KcatTopic(index);
                }
                ["partition", _, "leader", ..] => {
                    let (Context::KcatTopic(index), Some(partition)) =
                        (self.context, partition(&words[start..]))
                    else {
                        return Err(error(self.line, text, Wanted::KcatPartition));
                    };
                    self.partition(index, partition, &[], self.line)?;
                    partitions += 1;
                }
                _ => continue,
            }
            is_read = true;
        }
        let in_topic = matches!(self.context, Context::KcatTopic(_));
        let is_fragment =
            broker_list(text.trim_start_matches(',')).is_some_and(|ids| !ids.is_empty());
        if text.matches("isrs:").count() > partitions
            || in_topic && !is_read && is_fragment && !text.contains(' ')
        {
            return Err(error(self.line, text, Wanted::KcatPartition));
        }
        if is_read {
            self.paste.sources.insert("kcat");
        } else if text.starts_with("topic \"") || text.ends_with(" partitions:") {
            // The partitions below a damaged heading must not count for the topic above it.
            self.context = Context::None;
            self.skip(text, SkipReason::Gap);
            return Ok(true);
        }
        Ok(is_read)
    }
}

/// `partition 0, leader 1, replicas: 1,2, isrs: 1`, which a comma and an error may follow.
fn partition(words: &[&str]) -> Option<DescribedPartition> {
    let [_, number, _, leader, "replicas:", replicas, "isrs:", rest @ ..] = words else {
        return None;
    };
    let isr = match rest {
        [] | ["partition" | "topic", ..] => "",
        [isr, "Broker:" | "Local:", ..] => isr.trim_end_matches(','),
        [isr, ..] => isr,
    };
    Some(DescribedPartition {
        number: number.strip_suffix(',')?.parse().ok()?,
        leader: leader.strip_suffix(',')?.parse::<i32>().ok()?.try_into().ok(),
        replicas: broker_list(replicas.strip_suffix(',')?)?,
        isr: broker_list(isr)?,
        ..DescribedPartition::default()
    })
}
