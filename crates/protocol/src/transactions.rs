//! Transactions as far as they hold readers back: which are open on a log and which have ended
//! without their end being committed yet.
//!
//! Markers are ordinary records that take an offset each; the log holds them, this module only
//! knows where they are. The list of aborted transactions that a `read_committed` consumer filters
//! with is left out.

use crate::error::ErrorCode;
use crate::ids::{Offset, ProducerId};
use crate::lag::Millis;
use crate::sorting::SharedSort;
use crate::version::KafkaVersion;

/// A transaction without a marker yet.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct Ongoing {
    producer: ProducerId,
    first: Offset,
}

/// A transaction whose marker is in the log but not below the high watermark.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
struct Unreplicated {
    producer: ProducerId,
    first: Offset,
    marker: Offset,
}

/// The transactions of one log. Source: `ProducerStateManager`.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Transactions {
    /// Ascending by first offset, as batches arrive.
    ongoing: Vec<Ongoing>,
    /// Ascending by marker, as markers arrive.
    unreplicated: Vec<Unreplicated>,
}

/// How often a coordinator looks for transactions that are open for too long, in ms: default of
/// `transaction.abort.timed.out.transaction.cleanup.interval.ms`.
pub const TIMEOUT_CHECK_PERIOD: Millis = 10_000;

/// The default of `transactional.id.expiration.ms`. Source: `TransactionStateManagerConfig`.
#[doc(hidden)]
pub const ID_EXPIRATION: Millis = 7 * 24 * 3_600_000;

/// When a coordinator that looks since time 0 aborts a transaction that began at `began` and nobody
/// ended: at the first look when `transaction.timeout.ms` have passed. All in ms.
/// Source: `TransactionCoordinator.abortTimedOutTransactions`.
#[must_use]
pub fn timed_out_at(began: Millis, timeout: Millis) -> Millis {
    (began + timeout).next_multiple_of(TIMEOUT_CHECK_PERIOD)
}

/// [`timed_out_at`] for a generation. Before 2.5 the coordinator checks once a minute.
/// Source: `TransactionStateManager.DefaultAbortTimedOutTransactionsIntervalMs`.
#[must_use]
pub fn aborted_at(began: Millis, timeout: Millis, kafka: impl Into<KafkaVersion>) -> Millis {
    if !kafka.into().checks_transactions_often() {
        (began + timeout).next_multiple_of(60_000)
    } else {
        timed_out_at(began, timeout)
    }
}

/// Whether a delayed `EndTxn` request ends the producer's ongoing transaction. The request names only the producer id
/// and epoch, so it does unless the epoch has changed. Source: `TransactionCoordinator.endTransaction`.
#[must_use]
pub fn accepts_delayed_end(kafka: impl Into<KafkaVersion>) -> bool {
    !kafka.into().bumps_epoch_per_transaction()
}

/// A leader's check of a transactional batch with the coordinator. Without the check, a batch after the marker opens
/// a transaction that no coordinator will end. Source: `AddPartitionsToTxnManager`.
///
/// # Errors
/// `INVALID_PRODUCER_EPOCH` for a fenced producer, and `TRANSACTION_ABORTABLE` outside an ongoing transaction.
/// Before 3.8 the latter was `INVALID_TXN_STATE`.
pub fn verify_partition(
    is_fenced: bool,
    is_in_transaction: bool,
    kafka: impl Into<KafkaVersion>,
) -> Result<(), ErrorCode> {
    if is_in_transaction || !kafka.into().verifies_transactions() {
        Ok(())
    } else if is_fenced {
        Err(ErrorCode::InvalidProducerEpoch)
    } else {
        Err(ErrorCode::TransactionAbortable)
    }
}

/// What a record has to do with transactions, as a reader sees it.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum Belonging {
    /// It belongs to none, or its transaction isn't known to be aborted.
    Plain,
    /// Its transaction was aborted, and the reader was told so.
    Aborted,
    /// It is a marker.
    Marker,
}

/// Whether a consumer gives a record to the application: markers never, and of an aborted transaction
/// nothing. Only `read_committed` consumers are told what was aborted.
/// Source: `CompletedFetch.nextFetchedRecord`.
#[must_use]
pub fn is_delivered(belonging: Belonging) -> bool {
    belonging == Belonging::Plain
}

impl Transactions {
    /// Notes a transactional batch: the first one of a producer opens its transaction.
    pub fn note_batch(&mut self, producer: ProducerId, first: Offset) {
        if !self.ongoing.iter().any(|ongoing| ongoing.producer == producer) {
            self.ongoing.push(Ongoing { producer, first });
        }
    }

    /// Notes a marker (commit or abort, it is the same here). A marker of a producer that has no
    /// transaction open changes nothing.
    pub fn note_marker(&mut self, producer: ProducerId, marker: Offset) {
        let Some(index) = self.ongoing.iter().position(|ongoing| ongoing.producer == producer)
        else {
            return;
        };
        let Ongoing { first, .. } = self.ongoing.remove(index);
        self.unreplicated.push(Unreplicated { producer, first, marker });
    }

    /// Notes that the high watermark is at `to`: transactions whose marker lies below it are over.
    pub fn note_high_watermark(&mut self, to: Offset) {
        self.unreplicated.retain(|ended| to <= ended.marker);
    }

    /// The first offset of the oldest transaction that isn't over, but not below the log start.
    /// Source: `ProducerStateManager.firstUnstableOffset`.
    #[must_use]
    pub fn first_unstable(&self, log_start: Offset) -> Option<Offset> {
        let ongoing = self.ongoing.iter().map(|ongoing| ongoing.first);
        let ended = self.unreplicated.iter().map(|ended| ended.first);
        ongoing.chain(ended).min().map(|first| first.max(log_start))
    }

    /// LSO: the first offset that a `read_committed` consumer may not read. It never passes the
    /// high watermark, and records without a transaction wait behind an open one, too.
    /// Source: `UnifiedLog.fetchLastStableOffsetMetadata`.
    #[must_use]
    pub fn last_stable(&self, log_start: Offset, high_watermark: Offset) -> Offset {
        match self.first_unstable(log_start) {
            Some(first) => first.min(high_watermark),
            None => high_watermark,
        }
    }

    /// Follows a cut of the log to `end`: what began there is gone, and what ended there is open
    /// again. Kafka gets the same by replaying the log, if it can replay from the transaction's
    /// start. Source: `UnifiedLog.rebuildProducerState`.
    pub fn truncate_to(&mut self, end: Offset) {
        self.ongoing.retain(|ongoing| ongoing.first < end);
        for Unreplicated { producer, first, marker } in std::mem::take(&mut self.unreplicated) {
            if marker < end {
                self.unreplicated.push(Unreplicated { producer, first, marker });
            } else if first < end {
                self.ongoing.push(Ongoing { producer, first });
            }
        }
        self.ongoing.sort_shared_by_key(|transaction| transaction.first);
    }
}
