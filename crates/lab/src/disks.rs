//! The brokers' disks, and what of them survives a power cut.
//!
//! Everything lies in memory; so what "the disk" holds is noted whenever a broker would have flushed it, and the rest is cut
//! off when its power goes.

use std::collections::BTreeMap;
use std::fs::{self, File};
use std::io;
use std::path::PathBuf;

use highwater_kafka_output::checkpoint::{EpochLine, parse_epochs, parse_offsets};
use highwater_protocol::Offset;

use crate::failure::{LabFailure, LabResult};
use crate::segments::{self, StoredRecord};

/// One broker's log directories.
#[derive(Clone, Debug)]
pub(crate) struct LogDirectory {
    folders: Vec<PathBuf>,
    /// How much of each segment is on disk for certain.
    flushed: BTreeMap<PathBuf, u64>,
}

/// Files that a broker makes anew from the log.
const MADE_ANEW: [&str; 4] = ["index", "timeindex", "txnindex", "snapshot"];

impl LogDirectory {
    pub(crate) fn at(folders: Vec<PathBuf>) -> LogDirectory {
        LogDirectory { folders, flushed: BTreeMap::new() }
    }

    /// The directory that has a partition, or else the first.
    fn folder(&self, partition: &str) -> &PathBuf {
        self.folders.iter().find(|it| it.join(partition).is_dir()).unwrap_or(&self.folders[0])
    }

    /// Whether a partition has a folder here.
    pub(crate) fn has(&self, partition: &str) -> bool {
        self.folder(partition).join(partition).is_dir()
    }

    /// Whether the disk holds records of a partition, also in a log that the broker has renamed to `NAME.ID-stray`.
    pub(crate) fn has_records(&self, partition: &str) -> bool {
        self.partitions().iter().any(|folder| {
            let name = folder.file_name().unwrap_or_default().to_string_lossy();
            let stray = name.strip_suffix("-stray").and_then(|name| name.rsplit_once('.'));
            stray.map_or(&*name, |(original, _)| original) == partition
                && !segments::records(folder).is_empty()
        })
    }

    /// Notes that everything written up to now is on disk.
    pub(crate) fn flush(&mut self) {
        let segments = self.partitions().into_iter().flat_map(|folder| segments::segments(&folder));
        self.flushed =
            segments.map(|segment| (segment.clone(), segments::whole(&segment))).collect();
    }

    /// Cuts off what was never flushed.
    pub(crate) fn lose_power(&mut self) -> LabResult<()> {
        for folder in self.partitions() {
            for segment in segments::segments(&folder) {
                let kept = self.flushed.get(&segment).copied().unwrap_or(0);
                let file = File::options().write(true).open(&segment);
                let cut = file.and_then(|file| file.set_len(kept));
                cut.map_err(LabFailure::while_to("cut a log"))?;
            }
            let files = fs::read_dir(&folder).into_iter().flatten().flatten();
            let files = files.map(|entry| entry.path()).filter(|path| {
                let extension = path.extension().and_then(|extension| extension.to_str());
                extension.is_some_and(|extension| MADE_ANEW.contains(&extension))
            });
            for file in files {
                fs::remove_file(file).map_err(LabFailure::while_to("remove an index"))?;
            }
        }
        Ok(())
    }

    /// Removes every file. The directories stay, since each can be a mount point.
    pub(crate) fn erase(&mut self) -> io::Result<()> {
        self.flushed.clear();
        for folder in &self.folders {
            for entry in fs::read_dir(folder)? {
                let path = entry?.path();
                if path.is_dir() { fs::remove_dir_all(path) } else { fs::remove_file(path) }?;
            }
        }
        Ok(())
    }

    /// The folders of partitions; the metadata log is none of them.
    fn partitions(&self) -> Vec<PathBuf> {
        let entries = self.folders.iter().flat_map(fs::read_dir).flatten().flatten();
        let is_partition = |path: &PathBuf| {
            let name = path.file_name().and_then(|name| name.to_str()).unwrap_or_default();
            path.is_dir() && !name.starts_with("__cluster_metadata")
        };
        entries.map(|entry| entry.path()).filter(is_partition).collect()
    }

    /// A partition's records. What was deleted is still in its segment, until all of that is.
    pub(crate) fn log(&self, partition: &str) -> Vec<StoredRecord> {
        let start = self.offset_in("log-start-offset-checkpoint", partition);
        let start = start.map_or(0, |start| u64::from(start.0));
        let records = segments::records(&self.folder(partition).join(partition)).into_iter();
        records.filter(|record| start <= record.offset).collect()
    }

    /// A partition's log end offset. Without records it is where its last segment begins.
    pub(crate) fn end(&self, partition: &str) -> u64 {
        let folder = self.folder(partition).join(partition);
        let last = segments::records(&folder).last().map(|last| last.offset + 1);
        last.or_else(|| segments::segments(&folder).last()?.file_stem()?.to_str()?.parse().ok())
            .unwrap_or(0)
    }

    /// A partition's `leader-epoch-checkpoint`.
    pub(crate) fn epochs(&self, partition: &str) -> Vec<EpochLine> {
        let file = self.folder(partition).join(partition).join("leader-epoch-checkpoint");
        let text = fs::read_to_string(file).unwrap_or_default();
        parse_epochs(&text).unwrap_or_default()
    }

    /// A partition's line in `replication-offset-checkpoint`.
    pub(crate) fn high_watermark(&self, partition: &str) -> Option<Offset> {
        self.offset_in("replication-offset-checkpoint", partition)
    }

    fn offset_in(&self, checkpoint: &str, partition: &str) -> Option<Offset> {
        let file = self.folder(partition).join(checkpoint);
        let lines = parse_offsets(&fs::read_to_string(file).ok()?).ok()?;
        let line =
            lines.iter().find(|line| format!("{}-{}", line.topic, line.partition) == partition)?;
        Some(line.offset)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn erasing_empties_every_directory_and_keeps_it() {
        let root = std::env::temp_dir().join(format!("highwater-disk-{}", std::process::id()));
        let folders = vec![root.join("1"), root.join("2")];
        for folder in &folders {
            fs::create_dir_all(folder.join("orders-0")).unwrap();
            fs::write(folder.join("orders-0/00000000000000000000.log"), "").unwrap();
            fs::write(folder.join(".kafka_cleanshutdown"), "").unwrap();
        }
        let mut disk = LogDirectory::at(folders.clone());
        disk.flush();
        assert_eq!(disk.flushed.len(), 2);

        disk.erase().unwrap();
        assert!(disk.flushed.is_empty());
        assert!(folders.iter().all(|folder| fs::read_dir(folder).unwrap().next().is_none()));
        fs::remove_dir_all(root).unwrap();
    }
}
