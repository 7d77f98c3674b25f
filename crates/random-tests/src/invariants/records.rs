//! Lost, divergent and duplicated records.

use std::collections::{BTreeMap, BTreeSet};

use highwater_engine::PartitionId;
use highwater_engine::ledger::BatchId;
use highwater_engine::verdict::{Loss, Verdict};
use highwater_engine::{Cluster, Event, Fact, Stop};
use highwater_protocol::producer_state::NumberedBatch;
use highwater_protocol::{LeaderEpoch, Offset};

use super::Invariants;
use crate::consumed::consumed_at;
use crate::exceptions;
use crate::failure::{Checked, Failure, Property, ensure};

/// Fails for a verdict of the engine that Kafka rules out in this run.
pub(super) fn check_verdict(run: &Invariants, cluster: &Cluster, event: &Event) -> Checked {
    let Fact::Broken(verdict) = &event.fact else { return Ok(()) };
    let message = format!("{verdict:?}");
    match verdict {
        Verdict::AckedRecordLost(loss) if !is_loss_excused(run, cluster, loss) => {
            Err(Failure::new(Property::NoLoss, message).expecting("verdicts = 0".to_owned()))
        }
        Verdict::ConsumedRecordLost { partition, offset, .. }
            if !is_read_excused(run, cluster, *partition, *offset) =>
        {
            Err(Failure::new(Property::NoLoss, message).expecting("verdicts = 0".to_owned()))
        }
        Verdict::Diverged { partition, .. } if run.requires(Property::NoDivergence) => {
            let name = cluster.config().partition_name(*partition);
            Err(Failure::new(Property::NoDivergence, message)
                .expecting(format!("not diverged {name}")))
        }
        // A request from before an upgrade was finalized can still have the current epoch.
        Verdict::TransactionEndedEarly { .. }
            if cluster.initial_kafka().bumps_epoch_per_transaction() =>
        {
            Err(Failure::new(Property::TransactionIsolation, message)
                .expecting("verdicts = 0".to_owned()))
        }
        // `Quorum::check` compares this verdict with the logs.
        Verdict::MetadataLost(_) => Ok(()),
        // Kafka allows these. The order of a key depends on the application's workers.
        Verdict::AckedRecordLost(_)
        | Verdict::ConsumedRecordLost { .. }
        | Verdict::Diverged { .. }
        | Verdict::TombstoneMissed { .. }
        | Verdict::TransactionEndedEarly { .. }
        | Verdict::HighWatermarkWentBack { .. }
        | Verdict::KeyOrderBroken { .. } => Ok(()),
    }
}

fn is_loss_excused(run: &Invariants, cluster: &Cluster, loss: &Loss) -> bool {
    let batch = cluster.ledger().batch(loss.batch);
    let first = batch.acked_append.map_or(loss.first, |append| append.first);
    (loss.first.0..loss.end.0).all(|offset| run.acked_excuse(batch, offset - first.0).is_some())
}

/// Whether a record that the consumer or a group has read at an offset may be lost.
fn is_read_excused(run: &Invariants, cluster: &Cluster, id: PartitionId, offset: Offset) -> bool {
    consumed_at(cluster, id, offset).any(|entry| run.committed_excuse(id, offset, entry).is_some())
}

#[derive(Default)]
pub(super) struct Records {
    /// Where each idempotent batch was appended, in which leader epoch, and with which producer epoch and sequence numbers.
    appends: BTreeMap<BatchId, Vec<(Offset, LeaderEpoch, NumberedBatch)>>,
    /// The batches that were in a broker's log without an ack at its clean shutdown. Its snapshot keeps only a
    /// producer's last batch, so it rejects a retry of another, and the producer sends that in a new epoch.
    /// Source: `ProducerStateManager.writeSnapshot`, `TransactionManager.canRetry`.
    unacked_at_snapshot: BTreeSet<BatchId>,
    /// The producers whose first batch was overtaken in a partition, because a broker without their state accepts any
    /// sequence number. That batch is then rejected, and all in flight are sent again in a new epoch.
    /// Source: `ProducerAppendInfo.checkSequence`.
    overtaken: Vec<(PartitionId, NumberedBatch)>,
    /// The batches that were still retried when a later one had failed, which a script allows by giving each write its
    /// own `retries`. The gap makes the producer send them in a new epoch.
    ahead_of_gap: BTreeSet<BatchId>,
}

impl Records {
    /// Fails when a leader appends an idempotent batch that its log already has.
    pub(super) fn check(&mut self, cluster: &Cluster, event: &Event) -> Checked {
        if let Fact::Stopped { broker, how: Stop::Clean } = event.fact {
            self.unacked_at_snapshot.extend(cluster.producer().pending.keys().filter(|id| {
                let batch = cluster.ledger().batch(**id);
                let replica = cluster.replica(broker, batch.partition);
                replica.is_some_and(|it| it.log.entries().iter().any(|it| it.record == batch.first))
            }));
        }
        if let Fact::Refused { batch: failed, .. } | Fact::Unknown { batch: failed, .. } =
            event.fact
        {
            let stream = |id| {
                let batch = cluster.ledger().batch(id);
                (batch.partition, batch.numbered.map(|it| it.producer))
            };
            let earlier = cluster.producer().pending.keys().filter(|id| **id < failed);
            self.ahead_of_gap.extend(earlier.filter(|id| stream(**id) == stream(failed)));
        }
        let Fact::Appended { batch: id, broker, first, epoch, .. } = event.fact else {
            return Ok(());
        };
        let batch = cluster.ledger().batch(id);
        let (Some(numbers), Some(replica)) =
            (batch.numbered, cluster.replica(broker, batch.partition))
        else {
            return Ok(());
        };
        let is_own = |record| {
            let numbered = cluster
                .ledger()
                .batch_of(record)
                .and_then(|(id, _)| cluster.ledger().batch(id).numbered);
            numbered.is_some_and(|it| it.producer == numbers.producer)
        };
        if numbers.first.number() > 0
            && !replica
                .log
                .range(replica.log.start(), first)
                .iter()
                .rev()
                .any(|it| is_own(it.record))
        {
            self.overtaken.push((batch.partition, numbers));
        }
        let was_overtaken = |earlier: &NumberedBatch| {
            self.overtaken.iter().any(|(id, it)| {
                (*id, it.producer, it.epoch) == (batch.partition, earlier.producer, earlier.epoch)
            })
        };
        let appends = self.appends.entry(id).or_default();
        let is_repeated = appends.iter().any(|(offset, epoch, earlier)| {
            let is_in_log = replica
                .log
                .entry(*offset)
                .is_some_and(|it| (it.record, it.epoch) == (batch.first, *epoch));
            let is_excused = exceptions::is_renumbered(cluster.kafka(), *earlier, numbers)
                || earlier.epoch != numbers.epoch
                    && (self.unacked_at_snapshot.contains(&id)
                        || self.ahead_of_gap.contains(&id)
                        || was_overtaken(earlier));
            *offset < first && is_in_log && !is_excused
        });
        ensure!(!is_repeated, NoDuplicate, "{} is appended again as {numbers:?}", batch.name);
        appends.push((first, epoch, numbers));
        Ok(())
    }
}
