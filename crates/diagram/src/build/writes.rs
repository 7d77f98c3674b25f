//! Reads the producer's records, at a cost that does not grow with the run.

use highwater_engine::client::errors::WriteError;
use highwater_engine::ledger::{BATCH_RECORDS_MAX, Batch, BatchId};
use highwater_engine::table::SmallSet;
use highwater_engine::verdict::Verdict;
use highwater_engine::{Cluster, PartitionId};
use highwater_messages::{record_label, traffic_number};
use highwater_protocol::{BrokerId, ErrorCode, Offset, RecordId};

use super::clients::{batch_state, is_sent_by_producer, sent};
use super::{TAIL, record_name};
use crate::application::SceneSnapshot;
use crate::model::{Fate, Scene};
use crate::writes::{WriteState, WriteView, Writes};

/// The records that the scene's logs show, the newest, the oldest that wait, and the last that was lost.
pub(super) fn of(cluster: &Cluster, scene: &Scene) -> Writes {
    let ledger = cluster.ledger();
    let pending = cluster.producer().pending.keys().filter(|id| is_sent_by_producer(cluster, **id));
    let pending = pending.map(|id| ledger.batch(*id));
    let mut ids = in_logs(cluster, scene);
    ids.extend(sent(cluster).flat_map(|batch| records(batch).rev()).take(TAIL as usize));
    ids.extend(pending.clone().flat_map(records).take(TAIL as usize));
    ids.extend(cluster.verdicts().iter().rev().find_map(|(_, verdict)| match verdict {
        Verdict::AckedRecordLost(loss) => Some(ledger.batch(loss.batch).first),
        _ => None,
    }));
    let mut records: Vec<_> =
        SmallSet::from_iter(ids).iter().filter_map(|id| view(cluster, *id)).collect();
    records.extend(buffered(cluster, scene, &records));
    let held_bytes = cluster.traffic().buffered_bytes()
        + pending.clone().map(|batch| ledger.batch_size(batch)).sum::<u64>();
    let in_batches: u32 = pending.map(|batch| batch.count).sum();
    Writes {
        records,
        held: in_batches + cluster.traffic().buffered(),
        held_bytes,
        is_slowed: cluster.traffic().slowdowns().next().is_some(),
        buffer: cluster.buffer_use(),
        record_size: ledger.record_unit(),
    }
}

impl SceneSnapshot {
    /// Adds the record with this label to the producer's lane, even if it is old and in no log.
    #[must_use]
    pub fn with_write(mut self, cluster: &Cluster, label: &str) -> SceneSnapshot {
        let records = &mut self.writes.records;
        if let Some(write) = find_record(cluster, label).and_then(|id| view(cluster, id))
            && let Err(index) = records.binary_search_by_key(&write.id, |listed| listed.id)
        {
            records.insert(index, write);
        }
        self
    }
}

/// The record with a label. A batch of traffic is named after its first record; any other record after its batch.
#[must_use]
pub fn find_record(cluster: &Cluster, label: &str) -> Option<RecordId> {
    let ledger = cluster.ledger();
    let in_batch = |name: &str| {
        records(ledger.batch(ledger.by_name(name)?)).find(|id| *record_name(cluster, *id) == *label)
    };
    match traffic_number(label) {
        Some(number) => in_batch(&format!("#{number}")).or_else(|| {
            let firsts = (number.saturating_sub(BATCH_RECORDS_MAX)..=number).rev();
            let mut names = firsts.map(|first| format!("#{first}+"));
            in_batch(&names.find(|name| ledger.by_name(name).is_some())?)
        }),
        None => (1..=label.len()).rev().find_map(|end| in_batch(label.get(..end)?)),
    }
}

fn records(batch: &Batch) -> impl DoubleEndedIterator<Item = RecordId> + use<> {
    (batch.first.0..batch.first.0 + batch.count).map(RecordId)
}

fn in_logs(cluster: &Cluster, scene: &Scene) -> Vec<RecordId> {
    let mut ids = Vec::new();
    for lane in scene.brokers.iter().flat_map(|broker| &broker.lanes) {
        let (broker, partition) = (BrokerId(lane.broker), PartitionId(lane.partition));
        let replica = cluster.replica(broker, partition);
        for cell in &lane.cells {
            let offset = Offset(cell.offset);
            match replica {
                Some(replica) => ids.extend(replica.log.entry(offset).map(|entry| entry.record)),
                None => ids.extend(find_record(cluster, &cell.name)),
            }
            if cell.scar || cell.fate != Fate::Here {
                let removed = cluster.ledger().missed_at((broker, partition), offset);
                ids.extend(removed.map(|(id, _)| id));
            }
        }
    }
    ids
}

fn view(cluster: &Cluster, record: RecordId) -> Option<WriteView> {
    let ledger = cluster.ledger();
    let (id, index) =
        ledger.batch_of(record).filter(|(id, _)| is_sent_by_producer(cluster, *id))?;
    let batch = ledger.batch(id);
    Some(WriteView {
        id: record.0,
        name: record_name(cluster, record),
        partition: batch.partition.0,
        offset: batch.appends.last().map(|append| append.first.0 + index),
        state: retry_state(cluster, id)
            .unwrap_or_else(|| WriteState::of_batch(batch_state(batch), batch.acks)),
        is_resent: batch.appends.len() > 1,
        is_lost: cluster.is_lost(id, index),
        may_have_been_read: batch.committed_at.is_some() || batch.count > 1,
        acks: batch.acks,
        error: batch_state(batch).error(),
    })
}

/// The state of a pending batch after an attempt has failed.
fn retry_state(cluster: &Cluster, id: BatchId) -> Option<WriteState> {
    use ErrorCode::{LeaderNotAvailable, NetworkException, RequestTimedOut};
    let pending = cluster.producer().pending.get(&id)?;
    let has_failed_attempt = pending.attempt > u32::from(pending.to.is_some());
    let retry = cluster.retry(cluster.ledger().batch(id).partition);
    has_failed_attempt.then_some(match retry.map(|retry| retry.error) {
        None
        | Some(
            WriteError::NoConnection
            | WriteError::Code(LeaderNotAvailable | NetworkException | RequestTimedOut),
        ) => WriteState::Retrying,
        Some(WriteError::Code(_)) => WriteState::Rejected,
    })
}

/// The first buffered records, under the names that they will get. With several partitions those are not known yet.
fn buffered(cluster: &Cluster, scene: &Scene, listed: &[WriteView]) -> Vec<WriteView> {
    let last =
        listed.iter().rev().find_map(|write| Some((traffic_number(&write.name)?, write.acks)));
    let ([partition], Some((last, acks))) = (&scene.partitions[..], last) else {
        return Vec::new();
    };
    let write = |index| WriteView {
        id: cluster.ledger().record_count() + index,
        name: record_label(&format!("#{}", last + 1 + index)).into(),
        partition: partition.id,
        offset: None,
        state: WriteState::Buffered,
        is_resent: false,
        is_lost: false,
        may_have_been_read: false,
        acks,
        error: None,
    };
    (0..cluster.traffic().buffered().min(TAIL)).map(write).collect()
}
