//! Tiered storage (KIP-405): which segments are uploaded, and which of them belong to a log.
//!
//! Acknowledgements, the ISR and elections don't depend on any of it. Source: `RemoteLogManager`, `TierStateMachine` (4.3).

use std::ops::Range;
use std::sync::Arc;

use crate::epoch_cache::EpochCache;
use crate::lag::Millis;
use crate::log::{Entry, ReplicaLog};
use crate::retention::Retention;
use crate::segments::TopicSizes;
use crate::{LeaderEpoch, Offset};

/// `remote.log.manager.task.interval.ms`
pub const TASK_INTERVAL: Millis = 30_000;

/// A topic's settings. A local limit that is not set is the topic's total one.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct Tiering {
    /// `remote.storage.enable`
    pub is_enabled: bool,
    /// `local.retention.ms`
    pub local_time: Option<Millis>,
    /// `local.retention.bytes` of a log that is counted in records.
    pub local_records: Option<u32>,
    /// `local.retention.bytes`
    pub local_bytes: Option<u64>,
}

impl Tiering {
    /// What a broker keeps on its disk.
    #[must_use]
    pub fn local_retention(self, total: Retention) -> Retention {
        Retention {
            time: self.local_time.or(total.time),
            size: self.local_records.or(total.size),
            ..total
        }
    }

    /// The same in bytes.
    #[must_use]
    pub fn local_sizes(self, total: TopicSizes) -> TopicSizes {
        TopicSizes { retention: self.local_bytes.or(total.retention), ..total }
    }
}

/// A segment in remote storage.
#[derive(PartialEq, Eq, Hash, Debug)]
pub struct RemoteSegment {
    pub base: Offset,
    pub entries: Vec<Entry>,
    /// The leader epoch cache of the log that it came from.
    epochs: EpochCache,
}

impl RemoteSegment {
    #[must_use]
    pub fn end(&self) -> Offset {
        self.base.plus(self.entries.len() as u32)
    }

    #[must_use]
    pub fn entry(&self, offset: Offset) -> Option<Entry> {
        self.entries.get(offset.0.checked_sub(self.base.0)? as usize).copied()
    }

    fn end_of(&self, epoch: LeaderEpoch) -> Option<Offset> {
        self.entries
            .iter()
            .rposition(|it| it.epoch == epoch)
            .map(|last| self.base.plus(last as u32 + 1))
    }
}

/// Where a leader tells a follower to start.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct FollowerStart {
    pub log_start: Offset,
    pub offset: Offset,
    /// Of the record before that offset.
    pub epoch: Option<LeaderEpoch>,
}

/// The remote segments of a partition, in the order of their upload. After an unclean election they can overlap.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct RemoteLog {
    segments: Vec<Arc<RemoteSegment>>,
    /// How far segments were deleted on purpose.
    retention_start: Offset,
}

impl RemoteLog {
    pub fn segments(&self) -> impl DoubleEndedIterator<Item = &RemoteSegment> {
        self.segments.iter().map(AsRef::as_ref)
    }

    /// How far a log is uploaded. Only its own epochs count, each up to where it ends in that log.
    #[must_use]
    pub fn uploaded_end(&self, log: &ReplicaLog) -> Offset {
        let found = log.epochs().entries().iter().rev().find_map(|it| {
            let remote = self.segments().filter_map(|segment| segment.end_of(it.epoch)).max()?;
            Some(remote.min(log.epochs().end_of(it.epoch, log.end())?.end))
        });
        found.unwrap_or_default().max(log.start())
    }

    /// Uploads the closed segments below the last stable offset, and returns their offsets. The last base is the active segment's.
    pub fn upload(
        &mut self,
        log: &ReplicaLog,
        bases: &[Offset],
        last_stable: Offset,
    ) -> Option<Range<Offset>> {
        let (uploaded, known) = (self.uploaded_end(log), self.segments.len());
        for &[base, end] in
            bases.array_windows().filter(|[_, end]| uploaded < *end && *end <= last_stable)
        {
            self.segments.push(Arc::new(RemoteSegment {
                base,
                entries: log.range(base, end).to_vec(),
                epochs: log.epochs().clone(),
            }));
        }
        Some(self.segments.get(known)?.base..self.segments.last()?.end())
    }

    /// Deletes the segments below the leader's log start offset, and those whose epochs all precede its first one.
    /// Returns how many of them retention had not reached.
    pub fn delete_unreferenced(&mut self, leader: &ReplicaLog) -> u32 {
        let expired = self.segments.extract_if(.., |it| it.end() <= leader.retention_start());
        self.retention_start = expired.map(|it| it.end()).fold(self.retention_start, Ord::max);
        let (first, before) =
            (leader.epochs().entries().first().map(|it| it.epoch), self.segments.len());
        self.segments.retain(|it| {
            leader.start() < it.end() && it.entries.last().map(|it| it.epoch) >= first
        });
        (before - self.segments.len()) as u32
    }

    /// A follower starts at the leader's local start. With `follower.fetch.last.tiered.offset.enable`, an empty one skips all that is uploaded.
    #[must_use]
    pub fn follower_start(&self, leader: &ReplicaLog, skips_uploaded: bool) -> FollowerStart {
        let offset = leader.local_start().max(if skips_uploaded {
            self.uploaded_end(leader)
        } else {
            Offset::ZERO
        });
        let epoch = offset.0.checked_sub(1).and_then(|last| leader.epochs().epoch_of(Offset(last)));
        FollowerStart { log_start: leader.start(), offset, epoch }
    }

    /// The log of a follower that discards its own, and loads the leader epochs from remote storage.
    #[must_use]
    pub fn follower_log(
        &self,
        FollowerStart { log_start, offset, epoch }: FollowerStart,
    ) -> Option<ReplicaLog> {
        let mut epochs = self.find(Offset(offset.0.checked_sub(1)?), epoch?)?.epochs.clone();
        let entries = self.entries_in(&epochs, log_start..offset);
        let start = Offset(offset.0 - entries.len() as u32);
        epochs.truncate_from_end(offset);
        epochs.truncate_from_start(start);
        let mut log = ReplicaLog::from_parts(start, entries, offset, offset, epochs);
        log.raise_local_start(offset);
        Some(log)
    }

    /// Moves the start of a new leader's log past the remote segments that an earlier leader has deleted.
    pub fn update_log_start(&self, log: &mut ReplicaLog) {
        let found = self.entries_in(log.epochs(), log.start()..log.local_start()).len();
        log.drop_before(Offset(log.local_start().0 - found as u32));
        log.note_deleted(self.retention_start);
    }

    /// The entries at these offsets under these epochs, after the last one that is missing.
    fn entries_in(&self, epochs: &EpochCache, offsets: Range<Offset>) -> Vec<Entry> {
        let backwards = (offsets.start.0..offsets.end.0).rev().map(Offset);
        let mut entries: Vec<Entry> =
            backwards.map_while(|at| self.find(at, epochs.epoch_of(at)?)?.entry(at)).collect();
        entries.reverse();
        entries
    }

    fn find(&self, offset: Offset, epoch: LeaderEpoch) -> Option<&RemoteSegment> {
        self.segments().rfind(|it| it.entry(offset).is_some_and(|it| it.epoch == epoch))
    }
}
