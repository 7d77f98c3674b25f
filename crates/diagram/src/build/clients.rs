//! What producer and consumer know.

use highwater_engine::capacity::Amount;
use highwater_engine::client::errors::{FinalError, WriteError};
use highwater_engine::consumer::Seeking;
use highwater_engine::ledger::{Batch, BatchId, ProduceOutcome};
use highwater_engine::table::{SmallMap, SmallSet};
use highwater_engine::transactions::TransactionPart;
use highwater_engine::verdict::Verdict;
use highwater_engine::{Cluster, Node, PartitionId};
use highwater_messages::record_label;
use highwater_protocol::ErrorCode;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_protocol::read::Isolation;

use crate::application::{FetchError, ProducerError};
use crate::model::{BatchState, BatchView, ConsumerView, ProducerView, Scene};

/// How many batches and records are shown.
const BATCHES_MAX: usize = 3;
const READ_MAX: usize = 4;

pub(super) fn producer(cluster: &Cluster) -> ProducerView {
    let lost = cluster.verdicts().iter().filter_map(|(_, verdict)| match verdict {
        Verdict::AckedRecordLost(loss) if !cluster.config().is_internal(loss.partition) => {
            Some(loss.batch)
        }
        _ => None,
    });
    let lost = lost.collect::<SmallSet<_>>().iter().count() as u32;
    ProducerView { batches: sent(cluster).take(BATCHES_MAX).map(view).collect(), lost }
}

pub(super) fn producer_error(cluster: &Cluster) -> Option<ProducerError> {
    let retry = cluster.partitions().find_map(|id| cluster.retry(id));
    let error = match retry {
        Some(retry) => retry.error,
        None => match cluster.partitions().find_map(|id| cluster.final_error(id))? {
            FinalError::Error(error) => error,
            FinalError::Expired | FinalError::Blocked => {
                WriteError::Code(ErrorCode::RequestTimedOut)
            }
        },
    };
    let name = match error {
        WriteError::Code(code) => Some(cluster.kafka().error_name(code)),
        WriteError::NoConnection => None,
    };
    Some(ProducerError { name, retry: retry.map(|it| it.limit) })
}

pub(super) fn requests(cluster: &Cluster) -> SmallMap<(Node, u16), u8> {
    let writes = cluster.producer().pending.iter().filter_map(|(batch, pending)| {
        let batch = cluster.ledger().batch(*batch);
        let known_leader = || cluster.producer().metadata.leader(batch.partition)?.leader;
        let to = pending
            .to
            .or_else(known_leader)
            .filter(|_| !matches!(batch.part, TransactionPart::Marker(..)))?;
        Some(((Node::Producer, batch.partition.0), to.0))
    });
    let fetch =
        cluster.consumer().and_then(|it| Some(((Node::Consumer, it.partition.0), it.waits_for?.0)));
    writes.chain(fetch).collect()
}

/// Each consumer with each of its partitions.
pub(super) fn assignments(cluster: &Cluster) -> impl Iterator<Item = (Node, PartitionId)> {
    let members = cluster.members().iter().filter(|member| member.is_up);
    let assigned =
        members.flat_map(|it| it.reading.keys().map(|id| (Node::Member(it.id.consumer), *id)));
    cluster.consumer().map(|it| (Node::Consumer, it.partition)).into_iter().chain(assigned)
}

pub(super) fn lags(cluster: &Cluster) -> SmallMap<Node, Amount> {
    let mut lags = SmallMap::new();
    for group in cluster.groups() {
        for member in group.members().filter(|member| member.is_up) {
            let lag = group.lag_in(member.reading.keys().copied());
            if let Some(lag) = lag {
                lags.insert(Node::Member(member.id.consumer), lag);
            }
        }
    }
    lags
}

pub(super) fn fetch_errors(cluster: &Cluster) -> SmallMap<Node, FetchError> {
    let error = |(node, id)| {
        let Some(leader) = cluster.registration(id)?.leader else {
            return cluster.fenced_leader(id).is_none().then_some((node, FetchError::NoLeader));
        };
        let leader = cluster.broker(leader)?;
        // A follower in its rack serves the consumer without the leader.
        let needs_leader = node != Node::Consumer || cluster.read_replica().is_none();
        let is_unreachable = !leader.is_up() || cluster.is_cut(leader.node(), node);
        (needs_leader && is_unreachable).then_some((node, FetchError::NoConnection))
    };
    assignments(cluster).filter(|(_, id)| !cluster.is_forgotten(*id)).filter_map(error).collect()
}

pub(super) fn blocking_lso(cluster: &Cluster) -> Option<u32> {
    let consumer = cluster.consumer().filter(|it| it.isolation == Isolation::ReadCommitted)?;
    let leader = cluster.acting_leader(consumer.partition)?;
    let lso = cluster.last_stable(leader.broker, consumer.partition);
    (consumer.position == lso && lso < leader.log.high_watermark()).then_some(lso.0)
}

/// The partitions that would not acknowledge a write like the producer's last one. A single partition is not tested.
pub(super) fn unwritable(cluster: &Cluster, scene: &Scene) -> Vec<u16> {
    if scene.partitions.len() < 2 {
        return Vec::new();
    }
    let acks = sent(cluster).next().map_or(Acks::All, |batch| batch.acks);
    let ids = scene.partitions.iter().map(|partition| partition.id);
    ids.filter(|id| !cluster.accepts_writes(PartitionId(*id), acks)).collect()
}

pub(super) fn with_losses(cluster: &Cluster) -> Vec<u16> {
    if cluster.partitions().nth(1).is_none() {
        return Vec::new();
    }
    let lost = cluster.lost_records().into_keys();
    lost.map(|batch| cluster.ledger().batch(batch).partition.0).collect()
}

pub(crate) fn has_produced(cluster: &Cluster) -> bool {
    sent(cluster).next().is_some()
}

/// The producer's batches, newest first.
pub(super) fn sent(cluster: &Cluster) -> impl Iterator<Item = &Batch> {
    let ids = (0..cluster.ledger().batch_count()).rev().map(|index| BatchId(index as u16));
    ids.filter(|id| is_sent_by_producer(cluster, *id)).map(|id| cluster.ledger().batch(id))
}

/// Whether a batch is not MirrorMaker's, an offset commit or a marker. A preloaded batch counts once it is lost.
pub(super) fn is_sent_by_producer(cluster: &Cluster, id: BatchId) -> bool {
    let batch = cluster.ledger().batch(id);
    !cluster.ledger().is_external(id)
        && !cluster.config().is_internal(batch.partition)
        && !matches!(batch.part, TransactionPart::Marker(..))
        && (batch.outcome != ProduceOutcome::Acked(PRELOADED)
            || batch.lost_in.is_some()
            || batch.acks == Acks::None)
}

/// Preloaded batches count as acknowledged when time began; otherwise only a write with `acks=0` can be.
const PRELOADED: Millis = 0;

pub(super) fn batch_state(batch: &Batch) -> BatchState {
    match batch.outcome {
        ProduceOutcome::Pending => BatchState::Pending,
        ProduceOutcome::Acked(_) if batch.lost_in.is_some() => BatchState::Lost,
        ProduceOutcome::Acked(_) => BatchState::Acked,
        ProduceOutcome::Refused(error) => BatchState::Refused(error.name()),
        ProduceOutcome::Unknown(error) => BatchState::Unknown(error.name()),
    }
}

fn view(batch: &Batch) -> BatchView {
    BatchView {
        name: record_label(&batch.name).into(),
        count: batch.count,
        acks: batch.acks,
        state: batch_state(batch),
    }
}

pub(super) fn consumer(cluster: &Cluster) -> ConsumerView {
    let Some(consumer) = cluster.consumer() else {
        return ConsumerView::default();
    };
    let skipped = consumer.read.len().saturating_sub(READ_MAX);
    let names = consumer.read[skipped..].iter();
    ConsumerView {
        position: (consumer.seeking == Seeking::Done).then_some(consumer.position.0),
        read: names.map(|(_, entry)| super::record_name(cluster, entry.record)).collect(),
    }
}
