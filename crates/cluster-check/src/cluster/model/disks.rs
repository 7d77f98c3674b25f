//! The log directories of each broker, merged from all sources, and the volumes that they are on.

use std::collections::BTreeMap;

use highwater_cluster_input::paste::inventory::{Directory, Log};
use highwater_protocol::catch_up::Bytes;

use super::Model;
use super::facts::PartitionFacts;

/// A broker reads the free space of its directories one after another, so two values of one volume can differ by this much.
const SAME_FREE_SPACE: u64 = 10_000_000;

#[derive(Default)]
pub(in crate::cluster) struct Disks {
    pub(in crate::cluster) directories: Vec<LogDirectory>,
    /// For the line of each source, the index in `directories` of each directory that the source lists.
    listings: BTreeMap<usize, Vec<usize>>,
}

#[derive(Default)]
pub(in crate::cluster) struct LogDirectory {
    pub(in crate::cluster) path: Option<String>,
    /// The line and the error, if the directory is offline.
    pub(in crate::cluster) failure: Option<(usize, String)>,
    pub(in crate::cluster) is_cordoned: bool,
    /// The total and the usable bytes of the directory's volume.
    pub(in crate::cluster) volume: Option<(u64, u64)>,
    pub(in crate::cluster) logs: usize,
    pub(in crate::cluster) log_bytes: Bytes,
    /// In bytes per second, from two snapshots.
    pub(in crate::cluster) growth: Option<u64>,
}

impl Disks {
    /// Sources list directories in different orders, so a directory without a path is matched only if it is the only one.
    pub(super) fn add_listing(&mut self, line: usize, listed: &[Directory]) {
        let mut indices = Vec::new();
        for directory in listed {
            let Directory { path, error, total_bytes, usable_bytes, is_cordoned } =
                directory.clone();
            let is_same = |known: &LogDirectory| match known.path.as_ref().zip(path.as_ref()) {
                Some((known, path)) => known == path,
                None => listed.len() == 1 && self.directories.len() == 1,
            };
            let index = self.directories.iter().position(is_same).unwrap_or_else(|| {
                self.directories.push(LogDirectory::default());
                self.directories.len() - 1
            });
            let known = &mut self.directories[index];
            known.path = known.path.take().or(path);
            known.failure = known.failure.take().or(error.map(|error| (line, error)));
            known.volume = known.volume.or(total_bytes.zip(usable_bytes));
            known.is_cordoned |= is_cordoned;
            indices.push(index);
        }
        self.listings.insert(line, indices);
    }

    pub(super) fn add_growth(&mut self, line: usize, rates: &[u64]) {
        for (index, rate) in self.listings.get(&line).into_iter().flatten().zip(rates) {
            self.directories[*index].growth = Some(*rate);
        }
    }

    pub(super) fn lines(&self) -> impl Iterator<Item = usize> {
        self.listings.keys().copied()
    }

    /// The online directories with a known size, grouped by the volume that they can be on.
    pub(in crate::cluster) fn volumes(&self, may_share: bool) -> Vec<Vec<usize>> {
        let mut volumes: Vec<Vec<usize>> = Vec::new();
        for (index, directory) in self.directories.iter().enumerate() {
            let Some((total, usable)) = directory.volume.filter(|_| directory.failure.is_none())
            else {
                continue;
            };
            let is_same = |volume: &&mut Vec<usize>| {
                let first = self.directories[volume[0]].volume.unwrap_or_default();
                let logs = self.log_bytes(volume) + directory.log_bytes;
                let used = total.saturating_sub(usable).saturating_add(SAME_FREE_SPACE);
                first.0 == total
                    && first.1.abs_diff(usable) <= SAME_FREE_SPACE
                    && logs <= used.into()
            };
            match volumes.iter_mut().find(is_same).filter(|_| may_share) {
                Some(volume) => volume.push(index),
                None => volumes.push(vec![index]),
            }
        }
        volumes
    }

    /// Whether directories with different amounts of data have the same free space. Empty disks of one size look alike too.
    pub(in crate::cluster) fn shares_volume(&self) -> bool {
        self.volumes(true).iter().any(|volume| {
            volume.len() > 1 && self.log_bytes(volume) > 2 * Bytes::from(SAME_FREE_SPACE)
        })
    }

    fn log_bytes(&self, indices: &[usize]) -> Bytes {
        indices.iter().map(|index| self.directories[*index].log_bytes).sum()
    }

    /// If some directories have a size, the others are offline or are the same ones from another source.
    pub(in crate::cluster) fn is_counted(&self, index: usize) -> bool {
        self.directories[index].volume.is_some()
            || self.directories.iter().all(|directory| directory.volume.is_none())
    }

    fn index_of(&self, (line, log): (usize, Log)) -> Option<usize> {
        self.listings
            .get(&line)?
            .get(usize::from(log.directory))
            .copied()
            .filter(|index| self.is_counted(*index))
    }
}

impl Model {
    pub(super) fn count_logs(&mut self) {
        for entries in self.inventory.topics.values().flat_map(|topic| topic.partitions.values()) {
            let facts = PartitionFacts::new(entries);
            for &(line, Log { broker, is_future, .. }) in &facts.logs {
                let is_first_source =
                    facts.logs_on(broker, is_future).all(|(other, _)| line <= other);
                if let Some((index, size)) =
                    self.log_on(&facts, broker, is_future).filter(|_| is_first_source)
                    && let Some(disks) = self.disks.get_mut(&broker)
                {
                    disks.directories[index].logs += 1;
                    disks.directories[index].log_bytes += size;
                }
            }
        }
    }

    pub(super) fn mark_cordons(&mut self) {
        for (broker, path) in &self.cordons {
            for directory in
                self.disks.get_mut(broker).into_iter().flat_map(|disks| &mut disks.directories)
            {
                directory.is_cordoned |= path == "*" || directory.path.as_ref() == Some(path);
            }
        }
    }

    /// Whether an operator has closed all of a broker's directories to new replicas.
    pub(in crate::cluster) fn is_cordoned(&self, broker: u32) -> bool {
        let directories = self.directories(broker);
        !directories.is_empty() && directories.iter().all(|directory| directory.is_cordoned)
            || self.cordons.iter().any(|(id, path)| *id == broker && path == "*")
    }

    pub(in crate::cluster) fn directories(&self, broker: u32) -> &[LogDirectory] {
        self.disks.get(&broker).map_or(&[], |disks| &disks.directories)
    }

    /// The directory and the smallest listed size of a broker's current or future log.
    pub(in crate::cluster) fn log_on(
        &self,
        facts: &PartitionFacts,
        broker: u32,
        is_future: bool,
    ) -> Option<(usize, Bytes)> {
        let disks = self.disks.get(&broker)?;
        let logs = facts
            .logs_on(broker, is_future)
            .filter_map(|(line, log)| Some((disks.index_of((line, log))?, log.size.into())));
        logs.min_by_key(|(_, size)| *size)
    }

    /// The broker and the index of each offline directory, with the line and the error.
    pub(in crate::cluster) fn failed_directories(
        &self,
    ) -> impl Iterator<Item = (u32, usize, &(usize, String))> {
        self.disks.iter().flat_map(|(&broker, disks)| {
            let directories = disks.directories.iter().enumerate();
            directories.filter_map(move |(index, directory)| {
                Some((broker, index, directory.failure.as_ref()?))
            })
        })
    }
}
