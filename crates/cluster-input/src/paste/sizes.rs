//! Reads log directories and the sizes of their logs from `kafka-log-dirs.sh --describe` (`LogDirsCommand`).

use std::collections::BTreeSet;

use serde::Deserialize;

use super::inventory::{BrokerFact, ClusterFact, Directory, Log, PartitionFact};
use super::reader::Reader;
use super::{Parsed, error, excerpt};
use crate::described::Wanted;

/// The lines that `kafka-log-dirs.sh` prints above its JSON.
pub(super) fn is_heading(line: &str) -> bool {
    line == "Querying brokers for log directories information"
        || line
            .strip_prefix("Received log directory information from brokers ")
            .is_some_and(|ids| ids.split(',').all(|id| id.parse::<u32>().is_ok()))
}

/// What one output has covered.
pub(super) struct Coverage {
    line: usize,
    brokers: BTreeSet<u32>,
    topics: BTreeSet<String>,
    has_broker_list: bool,
}

impl Coverage {
    /// Outputs without a common broker may come from a loop whose `--broker-list` was not pasted.
    fn includes(&self, earlier: &Coverage) -> bool {
        let has_brokers = if self.has_broker_list {
            self.brokers.is_superset(&earlier.brokers)
        } else {
            !self.brokers.is_disjoint(&earlier.brokers)
        };
        has_brokers && self.topics.is_superset(&earlier.topics)
    }
}

#[derive(Deserialize)]
struct Output {
    brokers: Vec<Broker>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Broker {
    broker: u32,
    log_dirs: Vec<LogDir>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct LogDir {
    log_dir: Option<String>,
    error: Option<String>,

    partitions: Vec<Replica>,
}

#[derive(Deserialize)]
#[serde(rename_all = "camelCase")]
struct Replica {
    partition: String,
    size: u64,
    #[serde(default)]
    offset_lag: i64,
    is_future: bool,
}

impl Reader {
    pub(super) fn log_dirs(&mut self, json: &str) -> Parsed<()> {
        self.end_record()?;
        let Output { brokers } =
            serde_json::from_str(json).map_err(|cause| self.invalid_json(&cause))?;
        self.paste.sources.insert("kafka-log-dirs.sh");
        let (inventory, line) = (&mut self.paste.inventory, self.line);
        let mut coverage = Coverage {
            line,
            brokers: brokers.iter().map(|answer| answer.broker).collect(),
            topics: BTreeSet::new(),
            has_broker_list: self.command.contains("--broker-list"),
        };
        if !coverage.has_broker_list {
            inventory.add_cluster(line, ClusterFact::AnsweringBrokers(coverage.brokers.clone()));
        }
        for Broker { broker, log_dirs } in brokers {
            for (directory, log_dir) in (0..=u16::MAX).zip(&log_dirs) {
                for &Replica { ref partition, size, offset_lag, is_future } in &log_dir.partitions {
                    let parts = partition
                        .rsplit_once('-')
                        .and_then(|(topic, number)| Some((topic, number.parse().ok()?)));
                    let (topic, number) =
                        parts.ok_or_else(|| error(line, partition, Wanted::Number("partition")))?;
                    let log = Log { broker, directory, size, is_future, is_behind: offset_lag > 0 };
                    inventory.topic(topic).add(number, line, PartitionFact::Log(log));
                    if !coverage.topics.contains(topic) {
                        coverage.topics.insert(topic.to_owned());
                    }
                }
            }
            let directories = log_dirs.into_iter().map(|log_dir| Directory {
                path: log_dir.log_dir,
                error: log_dir.error.as_deref().map(excerpt),
                ..Directory::default()
            });
            inventory.add_broker(broker, line, BrokerFact::Running);
            inventory.add_broker(broker, line, BrokerFact::Directories(directories.collect()));
        }
        for earlier in self
            .log_dirs
            .extract_if(.., |earlier| earlier.line < line && coverage.includes(earlier))
        {
            inventory.forget_log_dirs(earlier.line);
        }
        self.log_dirs.push(coverage);
        Ok(())
    }
}
