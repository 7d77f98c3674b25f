//! Derives write rates and the growth of log directories from two snapshots.

use std::collections::{BTreeMap, BTreeSet};

use super::inventory::{BrokerFact, Inventory, PartitionFact};
use super::reader::Reader;
use super::{Parsed, error};
use crate::described::Wanted;
use crate::snapshot::{ByPartition, LogDir, Offsets, Snapshot};

/// Over a shorter time, a few batches decide the rate.
const MIN_INTERVAL_MS: u64 = 10_000;

fn lookup<T: Copy>(values: &ByPartition<T>, topic: &str, partition: u32) -> Option<T> {
    values.get(topic)?.get(&partition).copied()
}

/// A leader's log at one moment.
#[derive(Clone, Copy)]
struct Sample {
    timestamp: u64,
    size: u64,
    earliest: u64,
    latest: u64,
}

impl Sample {
    /// Retention makes a log's growth too low, and compaction the size of an average offset, so the higher rate counts.
    fn rate_since(self, before: Sample) -> Option<u64> {
        let elapsed =
            self.timestamp.checked_sub(before.timestamp).filter(|it| *it >= MIN_INTERVAL_MS)?;
        let records = self.latest.checked_sub(before.latest)?;
        if records == 0 {
            return Some(0);
        }
        let retained = self.latest.checked_sub(self.earliest)?;
        let by_offsets =
            (u128::from(records) * u128::from(self.size)).checked_div(retained.into())?;
        let bytes = by_offsets.max(self.size.saturating_sub(before.size).into());
        (bytes.checked_mul(1_000)? / u128::from(elapsed)).try_into().ok()
    }
}

/// A log directory at one moment.
struct DirectorySample {
    timestamp: u64,
    path: Option<String>,
    usable_bytes: Option<u64>,
    log_bytes: u64,
    /// The sizes of the logs that are being copied into the directory.
    incoming: ByPartition<u64>,
}

impl DirectorySample {
    fn new(directory: &LogDir, timestamp: u64, is_adding: impl Fn(&str, u32) -> bool) -> Self {
        let (mut log_bytes, mut incoming) = (0_u64, ByPartition::new());
        for (topic, number, size, is_future) in directory.logs() {
            log_bytes = log_bytes.saturating_add(size);
            if is_future || is_adding(topic, number) {
                incoming.entry(topic.to_owned()).or_default().insert(number, size);
            }
        }
        let (path, usable_bytes) = (directory.path.clone(), directory.usable_bytes);
        DirectorySample { timestamp, path, usable_bytes, log_bytes, incoming }
    }

    /// Other programs can fill the volume too, so the loss of free space counts if it exceeds the growth of the logs.
    fn growth_since(&self, before: &DirectorySample) -> Option<u64> {
        let elapsed = self
            .timestamp
            .checked_sub(before.timestamp)
            .filter(|millis| *millis >= MIN_INTERVAL_MS)?;
        let lost = before
            .usable_bytes
            .zip(self.usable_bytes)
            .map_or(0, |(then, now)| then.saturating_sub(now));
        let mut bytes = lost.max(self.log_bytes.saturating_sub(before.log_bytes));
        for (topic, sizes) in &self.incoming {
            for (number, size) in sizes {
                let earlier = lookup(&before.incoming, topic, *number).unwrap_or(0);
                bytes = bytes.saturating_sub(size.saturating_sub(earlier));
            }
        }
        Some(bytes.saturating_mul(1_000) / elapsed)
    }
}

/// What one snapshot contributes to the rates.
#[derive(Default)]
pub(super) struct Samples {
    line: usize,
    cluster_id: Option<String>,
    taken_at: String,
    logs: ByPartition<Sample>,
    directories: BTreeMap<u32, Vec<DirectorySample>>,
}

impl Samples {
    fn of(snapshot: &Snapshot, line: usize) -> Samples {
        let (cluster_id, taken_at) = (snapshot.cluster_id.clone(), snapshot.taken_at.clone());
        let mut samples = Samples { line, cluster_id, taken_at, ..Samples::default() };
        let mut adding = BTreeSet::new();
        for moved in snapshot.reassignments.get().into_iter().flatten() {
            adding
                .extend(moved.adding.iter().map(|id| (*id, moved.partition, moved.topic.as_str())));
        }
        for broker in snapshot.brokers.get().into_iter().flatten() {
            let Some((directories, offsets)) =
                broker.log_dirs.as_ref().zip(broker.offsets.as_ref())
            else {
                continue;
            };
            let (Ok(directories), Ok(offsets)) = (directories.get(), offsets.get()) else {
                continue;
            };
            samples.add_logs(directories, offsets);
            let is_adding = |topic: &str, number| adding.contains(&(broker.id, number, topic));
            let sample = |directory| DirectorySample::new(directory, offsets.timestamp, is_adding);
            samples.directories.insert(broker.id, directories.iter().map(sample).collect());
        }
        samples
    }

    fn add_logs(&mut self, directories: &[LogDir], offsets: &Offsets) {
        // The size is that of the local log, so offsets in remote storage don't count.
        let local = offsets.earliest_local.as_ref().unwrap_or(&offsets.earliest);
        for (topic, partitions) in &offsets.latest {
            let samples = partitions.iter().filter_map(|(&number, &latest)| {
                let size = directories
                    .iter()
                    .filter_map(|directory| lookup(&directory.sizes, topic, number))
                    .max()?;
                let earliest =
                    lookup(&offsets.earliest, topic, number)?.max(lookup(local, topic, number)?);
                Some((number, Sample { timestamp: offsets.timestamp, size, earliest, latest }))
            });
            self.logs.entry(topic.clone()).or_default().extend(samples);
        }
    }

    /// Returns whether some partition has a write rate.
    fn add_write_rates(self, mut before: Samples, inventory: &mut Inventory) -> bool {
        let mut has_rate = false;
        for (topic, samples) in self.logs {
            let earlier = before.logs.remove(&topic).unwrap_or_default();
            let record = inventory.topic(&topic);
            for (number, now) in samples {
                if let Some(rate) =
                    earlier.get(&number).copied().and_then(|earlier| now.rate_since(earlier))
                {
                    record.add(number, self.line, PartitionFact::WriteRate(rate));
                    has_rate = true;
                }
            }
        }
        has_rate
    }

    fn add_growth(&self, before: &Samples, inventory: &mut Inventory) {
        for (&id, directories) in &self.directories {
            let Some(earlier) = before.directories.get(&id) else { continue };
            let rates = directories.iter().enumerate().map(|(index, now)| {
                let by_path =
                    earlier.iter().find(|then| then.path.is_some() && then.path == now.path);
                let by_position = earlier.get(index).filter(|_| earlier.len() == directories.len());
                now.growth_since(by_path.or(by_position)?)
            });
            if let Some(rates) = rates.collect() {
                inventory.add_broker(id, self.line, BrokerFact::Growth(rates));
            }
        }
    }
}

/// The snapshots that have been read. The samples are freed once they have given their rates.
#[derive(Default)]
pub(super) enum Snapshots {
    #[default]
    None,
    One(Samples),
    Two,
}

impl Reader {
    /// The later of two snapshots describes the cluster. The other must give write rates, or it would be ignored.
    pub(super) fn add_samples(&mut self, snapshot: &Snapshot) -> Parsed<()> {
        let last = Samples::of(snapshot, self.line);
        let is_usable = match std::mem::replace(&mut self.snapshots, Snapshots::Two) {
            Snapshots::None => {
                self.snapshots = Snapshots::One(last);
                true
            }
            Snapshots::One(first) if first.cluster_id == last.cluster_id => {
                let (before, now) =
                    if first.taken_at < last.taken_at { (first, last) } else { (last, first) };
                now.add_growth(&before, &mut self.paste.inventory);
                now.add_write_rates(before, &mut self.paste.inventory)
            }
            Snapshots::One(_) | Snapshots::Two => false,
        };
        if is_usable {
            Ok(())
        } else {
            Err(error(self.line, &snapshot.taken_at, Wanted::OneSnapshot))
        }
    }

    /// A later snapshot that could not be read must not let an earlier one pass unread.
    pub(super) fn end_snapshots(&self) -> Parsed<()> {
        let line = match &self.snapshots {
            Snapshots::None => return Ok(()),
            Snapshots::One(samples) => samples.line,
            Snapshots::Two => self.line,
        };
        self.paste.taken_at.as_ref().map(drop).ok_or_else(|| error(line, "", Wanted::OneSnapshot))
    }
}
