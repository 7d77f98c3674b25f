//! What has become of each source record in the target. Outcomes, conditions, pictures and explanations all ask here.

use std::collections::BTreeMap;

use highwater_protocol::sorting::InsertAll;
use highwater_protocol::{Offset, PartitionId, RecordId};

use super::state::{MirrorState, Pair};
use crate::ledger::{Batch, ProduceOutcome};
use crate::mirror::Site;
use crate::transactions::{TransactionEnd, TransactionPart};

/// Whether the target has a record, or why not.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum MirrorFate {
    /// The target has it, or had it until its own retention deleted it.
    Copied,
    /// MirrorMaker has yet to copy it.
    Pending,
    /// It is only in the source, which is down or which the clients have left, and MirrorMaker can't copy it now.
    Stranded,
    /// Likewise, but MirrorMaker has read it and can't write it to the target now.
    Buffered,
    /// The source lost it before MirrorMaker read it.
    LostInSource,
    /// Retention or an administrator deleted it before that.
    DeletedInSource,
    /// The source has it at an offset that MirrorMaker has passed.
    Skipped,
    /// The target acknowledged it and then lost it.
    LostInTarget,
    /// The target need not have it: it is not acknowledged, its transaction is not committed, or compaction has removed it.
    NotRequired,
}

impl MirrorFate {
    /// Whether an acknowledged record is not in the target, and not on its way there.
    #[must_use]
    pub fn is_missing(self) -> bool {
        !matches!(self, MirrorFate::Copied | MirrorFate::Pending | MirrorFate::NotRequired)
    }
}

/// A record of the source.
#[derive(Clone, PartialEq, Eq, Debug)]
pub struct MirroredRecord {
    pub record: RecordId,
    pub partition: PartitionId,
    pub fate: MirrorFate,
    /// Where it was acknowledged.
    pub source_offset: Option<Offset>,
    /// Of its copies in the target's log.
    pub offsets: Vec<Offset>,
    /// Whether the target has it although the source has aborted or lost it.
    pub is_extra: bool,
}

/// Numbers of records. One that stands for skipped time counts as the records of that time.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct MirrorCounts {
    pub lag: u32,
    pub missing: u32,
    /// More than once in the target.
    pub duplicated: u32,
    pub extra: u32,
    /// In the target, behind the group's position there, and processed on neither cluster.
    pub skipped: u32,
    /// Processed more than once, on both clusters together.
    pub repeated: u32,
}

/// Where a source record was found.
#[derive(Clone, Default)]
struct Traces {
    offsets: Vec<Offset>,
    is_in_source: bool,
    is_ahead: bool,
    is_buffered: bool,
    is_kept: bool,
    was_acknowledged: bool,
}

impl Pair<'_> {
    /// The records that the source's producer has written, by id.
    #[must_use]
    pub fn records(self) -> Vec<MirroredRecord> {
        let ledger = &self.source.ledger;
        let of_record = |(record, traces): (RecordId, Traces)| {
            let (id, index) = ledger.batch_of(record).filter(|_| ledger.is_data(record))?;
            let batch = Some(ledger.batch(id))
                .filter(|it| !self.source.config.is_internal(it.partition))?;
            let is_extra = !traces.offsets.is_empty()
                && (self.source.has_loss_verdict(id, index)
                    || self.end_of(batch) == Some(TransactionEnd::Abort));
            let fate = self.fate(batch, index, &traces, || self.source.is_lost(id, index));
            Some(MirroredRecord {
                record,
                partition: batch.partition,
                source_offset: batch.acked_append.map(|it| it.first.plus(index)),
                fate,
                offsets: traces.offsets,
                is_extra,
            })
        };
        (0..).map(RecordId).zip(self.traces()).filter_map(of_record).collect()
    }

    /// A batch outside transactions counts as committed.
    fn end_of(self, batch: &Batch) -> Option<TransactionEnd> {
        match batch.part {
            TransactionPart::Of(id) => self.source.ledger.transactions.get(id).transaction.ended,
            _ => Some(TransactionEnd::Commit),
        }
    }

    fn fate(
        self,
        batch: &Batch,
        index: u32,
        traces: &Traces,
        is_lost: impl Fn() -> bool,
    ) -> MirrorFate {
        let is_copying = || {
            self.task(batch.partition).map_or(self.state(), |it| self.state_of(it))
                == MirrorState::Copying
        };
        let is_compacted = || {
            batch.acked_append.is_some_and(|at| {
                self.source
                    .deciding_logs(batch.partition)
                    .any(|it| it.has_gap(at.first.plus(index)))
            })
        };
        match traces {
            _ if traces.is_kept || !traces.offsets.is_empty() => MirrorFate::Copied,
            _ if !matches!(batch.outcome, ProduceOutcome::Acked(_))
                || self.end_of(batch) != Some(TransactionEnd::Commit) =>
            {
                MirrorFate::NotRequired
            }
            Traces { is_buffered: true, .. }
                if (self.is_down(Site::Source) || self.has_failed_over())
                    && self.target_leader(batch.partition).is_none() =>
            {
                MirrorFate::Buffered
            }
            Traces { is_buffered: true, .. } => MirrorFate::Pending,
            Traces { is_ahead: true, .. }
                if self.is_down(Site::Source) || self.has_failed_over() && !is_copying() =>
            {
                MirrorFate::Stranded
            }
            Traces { is_ahead: true, .. } => MirrorFate::Pending,
            Traces { was_acknowledged: true, .. } => MirrorFate::LostInTarget,
            Traces { is_in_source: true, .. } => MirrorFate::Skipped,
            _ if is_lost() => MirrorFate::LostInSource,
            // With `acks=0` its request is still on the way.
            _ if batch.acked_append.is_none() => MirrorFate::Pending,
            _ if is_compacted() => MirrorFate::NotRequired,
            _ => MirrorFate::DeletedInSource,
        }
    }

    fn traces(self) -> Vec<Traces> {
        let mut all = vec![Traces::default(); self.source.ledger.record_count() as usize];
        for (copy, record) in &self.maker.origins {
            let Some((id, index)) = self.target.ledger.batch_of(*copy) else { continue };
            let (traces, outcome) =
                (&mut all[record.0 as usize], self.target.ledger.batch(id).outcome);
            traces.is_buffered |= outcome == ProduceOutcome::Pending;
            if let ProduceOutcome::Acked(_) = outcome {
                traces.was_acknowledged = true;
                traces.is_kept |= !self.target.is_lost(id, index);
            }
        }
        for partition in self.source.partitions() {
            for log in self.source.deciding_logs(partition) {
                let position =
                    self.task(partition).map_or(log.start(), |it| self.position_in(it, log).0);
                for (offset, entry) in (log.start().0..).zip(log.entries()) {
                    if let Some(traces) = all.get_mut(entry.record.0 as usize) {
                        traces.is_in_source = true;
                        traces.is_ahead |= position.0 <= offset;
                    }
                }
            }
            for (offset, copy) in self.log(Site::Target, partition) {
                if let Some(record) = self.origin(copy) {
                    all[record.0 as usize].offsets.push(offset);
                }
            }
        }
        all
    }

    /// The records of the leader's log or, without a leader, of the longest.
    pub fn log(
        self,
        site: Site,
        partition: PartitionId,
    ) -> impl Iterator<Item = (Offset, RecordId)> {
        let log = self.get(site).deciding_logs(partition).max_by_key(|it| it.end());
        log.into_iter()
            .flat_map(|log| {
                (log.start().0..).map(Offset).zip(log.entries().iter().map(|it| it.record))
            })
            .filter(|(_, it)| *it != RecordId::GAP)
    }

    /// The bytes of a record that are neither in the target nor on the way there. Retention can delete a part of one.
    #[must_use]
    pub fn missing_bytes(self, mirrored: &MirroredRecord) -> u64 {
        let size = self.source.ledger.size_of(mirrored.record);
        match mirrored.fate {
            MirrorFate::NotRequired => 0,
            fate if fate.is_missing() => size,
            _ => match self.maker.first_copies.get(&mirrored.record) {
                Some(copy) => self.maker.shortened.get(copy).copied().unwrap_or(0),
                None => self.source.ledger.sizes.deleted(mirrored.record),
            },
        }
    }

    /// How often the group has processed a source record, on both clusters together.
    #[must_use]
    pub fn times_done(self, record: RecordId) -> u32 {
        let copy = self
            .maker
            .first_copies
            .get(&record)
            .map_or(0, |it| self.target.ledger.outside.times_done(*it));
        copy.max(self.source.ledger.outside.times_done(record))
    }

    /// The target's records that the group has processed on neither cluster, each with whether it has passed all their copies.
    /// It is empty before a failover.
    #[must_use]
    pub fn unprocessed(self) -> BTreeMap<RecordId, bool> {
        let Some(group) = self.target.groups().next().filter(|_| self.has_failed_over()) else {
            return BTreeMap::new();
        };
        let of_partition = |id| {
            let has_skipped = group.has_skipped(id);
            group.undone(id).map(move |(offset, record)| {
                (self.target.ledger.outside.event_of(record), has_skipped(offset, record))
            })
        };
        group.partitions().flat_map(of_partition).insert_all()
    }

    #[must_use]
    pub fn counts(self) -> MirrorCounts {
        let (records, target) = (self.records(), self.target);
        let count = |is_counted: &dyn Fn(&MirroredRecord) -> bool| {
            let counted = records.iter().filter(|mirrored| is_counted(mirrored));
            counted.map(|mirrored| self.source.ledger.records_in(mirrored.record)).sum::<u32>()
        };
        let own =
            (0..target.ledger.record_count()).map(RecordId).filter(|it| self.origin(*it).is_none());
        MirrorCounts {
            lag: count(&|it| it.fate == MirrorFate::Pending),
            missing: count(&|it| it.fate.is_missing()),
            duplicated: self
                .maker
                .tasks
                .iter()
                .map(|it| target.duplicated_records(it.partition).len() as u32)
                .sum(),
            extra: count(&|it| it.is_extra),
            skipped: self
                .unprocessed()
                .iter()
                .filter(|(_, is_passed)| **is_passed)
                .map(|(record, _)| target.ledger.records_in(*record))
                .sum(),
            repeated: count(&|it| self.times_done(it.record) > 1)
                + own.filter(|it| target.ledger.outside.times_done(*it) > 1).count() as u32,
        }
    }
}
