//! The state of every transaction. It stands in for `__transaction_state`, and is never lost.

use std::rc::Rc;

use highwater_protocol::sender;
use highwater_protocol::{BrokerId, ErrorCode, KafkaVersion, PartitionId, ProducerId};

use super::{Transaction, TransactionEnd};
use crate::ids::{BatchId, TransactionId};
use crate::table::{SmallMap, SmallSet};

/// What made the coordinator end a transaction.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum EndedBy {
    /// Its producer's commit or abort.
    Producer,
    /// `transaction.timeout.ms`.
    Timeout,
    /// `initTransactions()` of a new process with the same `transactional.id`.
    Restart,
    /// A request that was meant for an earlier transaction.
    DelayedRequest,
}

/// A transaction at the coordinator. If a delayed request ends it, what the producer writes afterwards is another
/// entry with the same name.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct TransactionEntry {
    pub(crate) transaction: Transaction,
    /// Stands for the `transactional.id`.
    pub(crate) producer: ProducerId,
    pub(crate) previous: Option<TransactionId>,
    /// The partitions that the producer assumes to be in the transaction.
    pub(crate) added: SmallSet<PartitionId>,
    /// What the application has asked for.
    pub(crate) requested: Option<TransactionEnd>,
    pub(crate) ended_by: Option<EndedBy>,
    /// Whether a copy of the `EndTxn` request is still in the network.
    pub(crate) has_delayed_request: bool,
    /// Whether the producer has been restarted since, and so has another epoch.
    pub(crate) is_superseded: bool,
    /// Whether the transaction ended without an epoch bump, before an upgrade was finalized.
    pub(crate) has_kept_epoch: bool,
    /// The error of the first failed batch, after which the producer can only abort. Source: `maybeTransitionToErrorState`.
    pub(crate) abortable_error: Option<ErrorCode>,
    pub(crate) unacked_markers: usize,
    /// Whether a partition was added that the coordinator could not record yet.
    awaits_log: bool,
}

impl TransactionEntry {
    /// Whether the coordinator has partitions for it, and has not ended it.
    pub(crate) fn is_ongoing(&self) -> bool {
        self.ended_by.is_none() && self.transaction.partitions.iter().next().is_some()
    }

    /// Whether the coordinator bumped the producer epoch to abort it.
    pub(crate) fn is_fenced(&self) -> bool {
        matches!(self.ended_by, Some(EndedBy::Timeout | EndedBy::Restart))
    }
}

/// All transactions of a run.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct TransactionLog {
    entries: Vec<TransactionEntry>,
    /// Whether `__transaction_state` rejects writes.
    is_unwritable: bool,
    /// The coordinator that last sent each marker.
    pub(crate) marker_senders: SmallMap<BatchId, BrokerId>,
}

impl TransactionLog {
    /// What last ended the transaction of this name.
    #[must_use]
    pub fn ended_by(&self, name: &str) -> Option<EndedBy> {
        self.entries
            .iter()
            .rev()
            .filter(|entry| *entry.transaction.name == *name)
            .find_map(|entry| entry.ended_by)
    }

    /// The broker that sent a batch as transaction coordinator, if the batch is a marker.
    #[must_use]
    pub fn marker_sender(&self, batch: BatchId) -> Option<BrokerId> {
        self.marker_senders.get(&batch).copied()
    }

    pub(crate) fn is_empty(&self) -> bool {
        self.entries.is_empty()
    }

    pub(crate) fn ids(&self) -> impl DoubleEndedIterator<Item = TransactionId> + use<> {
        (0..self.entries.len() as u16).map(TransactionId)
    }

    pub(crate) fn get(&self, id: TransactionId) -> &TransactionEntry {
        &self.entries[usize::from(id.0)]
    }

    pub(crate) fn get_mut(&mut self, id: TransactionId) -> &mut TransactionEntry {
        &mut self.entries[usize::from(id.0)]
    }

    pub(crate) fn find(&self, name: &str) -> Option<TransactionId> {
        self.ids().rfind(|id| *self.get(*id).transaction.name == *name)
    }

    /// The newest transaction of the same producer.
    pub(crate) fn latest(&self, id: TransactionId) -> TransactionId {
        self.ids().rfind(|other| self.get(*other).producer == self.get(id).producer).unwrap_or(id)
    }

    pub(crate) fn find_or_begin(&mut self, name: &Rc<str>) -> TransactionId {
        self.find(name).unwrap_or_else(|| self.begin(name, None))
    }

    /// Begins a transaction, with the producer of a previous one or with its own.
    pub(crate) fn begin(
        &mut self,
        name: &Rc<str>,
        previous: Option<TransactionId>,
    ) -> TransactionId {
        let id = TransactionId(self.entries.len() as u16);
        self.entries.push(TransactionEntry {
            transaction: Transaction {
                name: name.clone(),
                partitions: SmallSet::default(),
                ended: None,
            },
            producer: previous.map_or(id.producer(), |previous| self.get(previous).producer),
            previous,
            added: SmallSet::default(),
            requested: None,
            ended_by: None,
            has_delayed_request: false,
            has_kept_epoch: false,
            is_superseded: false,
            abortable_error: None,
            unacked_markers: 0,
            awaits_log: false,
        });
        id
    }

    /// `AddPartitionsToTxn`, which a producer sends once per partition. Returns whether the transaction starts with it.
    pub(crate) fn add_partition(
        &mut self,
        id: TransactionId,
        partition: PartitionId,
        kafka: KafkaVersion,
    ) -> Result<bool, ErrorCode> {
        let is_unwritable = self.is_unwritable;
        let entry = self.get_mut(id);
        if let Some(error) = entry.abortable_error {
            return Err(sender::error_of_later_send(error));
        }
        if entry.added.contains(&partition) {
            return Ok(false);
        }
        if entry.is_fenced() {
            // With `transaction.version=2` the leader adds the partition, so it is the leader that rejects the batch.
            return if kafka.bumps_epoch_per_transaction() {
                Ok(false)
            } else {
                Err(ErrorCode::ProducerFenced)
            };
        }
        let starts = !entry.is_ongoing();
        entry.awaits_log |= is_unwritable;
        entry.added.insert(partition);
        entry.transaction.partitions.insert(partition);
        Ok(starts)
    }

    pub(crate) fn is_writable(&self) -> bool {
        !self.is_unwritable
    }

    pub(crate) fn set_writable(&mut self, is_writable: bool) {
        self.is_unwritable = !is_writable;
        self.entries.iter_mut().for_each(|entry| entry.awaits_log &= !is_writable);
    }

    pub(crate) fn has_waiting_writes(&self) -> bool {
        self.entries.iter().any(|entry| entry.awaits_log)
    }

    /// Whether the coordinator has recorded its partitions, and the producer's earlier transactions have all their
    /// markers. Until the latter, the coordinator responds with `CONCURRENT_TRANSACTIONS`.
    pub(crate) fn may_write(&self, id: TransactionId) -> bool {
        let earlier = std::iter::successors(self.get(id).previous, |id| self.get(*id).previous);
        !self.get(id).awaits_log
            && earlier
                .map(|id| self.get(id))
                .all(|entry| entry.ended_by.is_some() && entry.unacked_markers == 0)
    }
}
