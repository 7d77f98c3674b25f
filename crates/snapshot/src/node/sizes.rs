//! What a broker says about the sizes of its logs, and their offsets.

use std::time::UNIX_EPOCH;

use highwater_cluster_input::snapshot::{Absence, ByPartition, LogDir, Offsets};
use kacrab_protocol::generated::list_offsets_request::{ListOffsetsPartition, ListOffsetsTopic};
use kacrab_protocol::generated::{DescribeLogDirsResponseData, ErrorCode};

use super::{Answer, Failure, Node, View, check, optional};
use crate::requests::{DescribeLogDirs, ListLocalOffsets, ListOffsets};

// The special values of a ListOffsets request.
const CONSUMER: i32 = -1;
const LATEST: i64 = -1;
const EARLIEST: i64 = -2;
const EARLIEST_LOCAL: i64 = -4;

/// Kafka gives -1 for an unknown value.
fn known(partition: i32, value: i64) -> Option<(u32, u64)> {
    partition.try_into().ok().zip(value.try_into().ok())
}

impl Node<'_> {
    pub(super) fn describe_log_dirs(&mut self) -> Answer<DescribeLogDirsResponseData> {
        let response = self.ask(&DescribeLogDirs { topics: None, ..Default::default() })?;
        check(response.error_code)?;
        // Before 3.2, a refusal is an answer without directories.
        if response.results.is_empty() {
            Err(Failure::Absent(Absence::Refused))
        } else {
            Ok(response)
        }
    }

    /// Topics that the user may not describe are left out.
    pub(crate) fn log_dirs(&mut self, view: &View) -> Answer<Vec<LogDir>> {
        let dirs = self.describe_log_dirs()?.results.into_iter().map(|dir| {
            let (mut sizes, mut future_sizes) = (ByPartition::new(), ByPartition::new());
            for topic in
                dir.topics.iter().filter(|topic| view.topics.contains_key(topic.name.as_str()))
            {
                for log in &topic.partitions {
                    let logs = if log.is_future_key { &mut future_sizes } else { &mut sizes };
                    logs.entry(topic.name.to_string())
                        .or_default()
                        .extend(known(log.partition_index, log.partition_size));
                }
            }
            let total_bytes = dir.total_bytes.try_into().ok().filter(|it| *it > 0);
            LogDir {
                total_bytes,
                usable_bytes: total_bytes.and(dir.usable_bytes.try_into().ok()),
                sizes,
                future_sizes,
                path: Some(dir.log_dir.to_string()),
                error: check(dir.error_code)
                    .is_err()
                    .then(|| format!("{:?}", ErrorCode::from(dir.error_code))),
                is_cordoned: dir.is_cordoned,
            }
        });
        Ok(dirs.collect())
    }

    /// Those of the partitions that it leads.
    pub(crate) fn offsets(&mut self, view: &View) -> Answer<Offsets> {
        let (earliest, latest) =
            (self.list_offsets(view, EARLIEST)?, self.list_offsets(view, LATEST)?);
        Ok(Offsets {
            timestamp: UNIX_EPOCH.elapsed().unwrap_or_default().as_millis() as u64,
            earliest,
            latest,
            earliest_local: match optional(self.list_offsets(view, EARLIEST_LOCAL))? {
                Err(Absence::Unsupported) => None,
                answer => Some(answer.unwrap_or_default()),
            },
        })
    }

    fn list_offsets(&mut self, view: &View, timestamp: i64) -> Answer<ByPartition<u64>> {
        let topics = view.topics.iter().map(|(name, partitions)| {
            let led =
                partitions.iter().filter(|it| Some(it.leader) == self.id.map(u32::cast_signed));
            let partitions = led.map(|it| ListOffsetsPartition {
                partition_index: it.partition.cast_signed(),
                timestamp,
                ..Default::default()
            });
            ListOffsetsTopic {
                name: name.clone().into(),
                partitions: partitions.collect(),
                ..Default::default()
            }
        });
        let topics = Vec::from_iter(topics.filter(|it| !it.partitions.is_empty()));
        if topics.is_empty() {
            return Ok(ByPartition::new());
        }
        let request = ListOffsets { replica_id: CONSUMER, topics, ..Default::default() };
        let response = if timestamp == EARLIEST_LOCAL {
            self.ask(&ListLocalOffsets(request))?
        } else {
            self.ask(&request)?
        };
        let offsets = response.topics.iter().map(|topic| {
            let answered = topic.partitions.iter().filter(|it| check(it.error_code).is_ok());
            (
                topic.name.to_string(),
                answered.filter_map(|it| known(it.partition_index, it.offset)).collect(),
            )
        });
        Ok(offsets.collect())
    }
}
