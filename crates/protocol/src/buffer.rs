//! When `send()` of Java's producer blocks. Sizes are bytes.
//!
//! All partitions share `buffer.memory` (`BufferPool.allocate`), and `send()` needs the topic's metadata
//! (`KafkaProducer.waitOnMetadata`). It waits for either for `max.block.ms`, and the write then fails.

use crate::keyless::{least_where, scaled};
use crate::lag::Millis;
use crate::version::KafkaVersion;

/// The default of `buffer.memory`. Source: `ProducerConfig`.
pub const BUFFER_MEMORY: u64 = 32 << 20;
/// The default of `max.block.ms`. Source: `ProducerConfig`.
pub const MAX_BLOCK: Millis = 60_000;

/// How long all brokers have to be down before a producer is assumed to have discarded its metadata. Kafka does so
/// when every connection happens to be in its backoff, which took from 2 s to over a minute on 4.4.0.
/// Source: `NetworkClient.DefaultMetadataUpdater.maybeUpdate`.
pub const REBOOTSTRAP_AFTER: Millis = 15_000;
/// The default of `metadata.recovery.rebootstrap.trigger.ms`. It applies where brokers are silent, and don't refuse
/// connections. Source: `NetworkClient.handleRebootstrap`.
const REBOOTSTRAP_TRIGGER: Millis = 300_000;

/// How long an application waits for an ack before it sends a record again, unless that is set.
pub const RESEND_AFTER: Millis = 3_000;
/// A longer `max.block.ms` outlasts every run.
const MAX_BLOCK_MAX: Millis = 1 << 40;

/// What an application does with the future that `send()` returns.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub enum SendMode {
    /// It sends the next record without waiting.
    #[default]
    Async,
    /// It waits for the result.
    Sync,
    /// It waits for a limited time, and then sends the record again. Each call gets new sequence numbers, and neither a
    /// timeout of `get()` nor `cancel()` withdraws the earlier one. Source: `FutureRecordMetadata`.
    Resend,
}

/// The producer's settings for `send()`, each where it is set.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct BufferSettings {
    /// `buffer.memory`
    pub memory: Option<u64>,
    /// `max.block.ms`
    pub max_block: Option<Millis>,
    /// Whether `metadata.recovery.strategy` is `rebootstrap`.
    pub rebootstraps: Option<bool>,
    /// `linger.ms`
    pub linger: Option<Millis>,
    pub mode: SendMode,
    /// For how long [`SendMode::Resend`] waits.
    pub resend_after: Option<Millis>,
    /// Whether the application reads from a source that keeps the records while `send()` blocks.
    pub source_waits: bool,
}

impl BufferSettings {
    #[must_use]
    pub fn max_block(self) -> Millis {
        self.max_block.unwrap_or(MAX_BLOCK).min(MAX_BLOCK_MAX)
    }

    /// After how long the application sends a record again, if it does.
    #[must_use]
    pub fn resend_time(self) -> Option<Millis> {
        (self.mode == SendMode::Resend).then(|| self.resend_after.unwrap_or(RESEND_AFTER))
    }

    /// Whether a producer that has reached no broker for so long has discarded its metadata.
    #[must_use]
    pub fn discards_metadata(
        self,
        unreachable_for: Millis,
        are_down: bool,
        kafka: KafkaVersion,
    ) -> bool {
        let rebootstraps = self.rebootstraps.filter(|_| kafka.has_rebootstrap());
        rebootstraps.unwrap_or(kafka.rebootstraps_by_default())
            && unreachable_for >= if are_down { REBOOTSTRAP_AFTER } else { REBOOTSTRAP_TRIGGER }
    }
}

/// A partition that does not take all of its writes.
#[derive(Clone, Copy, Debug)]
pub struct Queue {
    /// What the producers hold for the partition.
    pub waiting: u64,
    /// Its part of the period's writes.
    pub share: u64,
    /// What leaves in that period.
    pub sent: u64,
}

/// How much of a period's writes the application gets into the buffer. While `send()` blocks for one partition, the
/// application writes to none.
#[must_use]
pub fn accepted(offered: u64, memory: u64, queues: &[Queue]) -> u64 {
    fitting(offered, memory, &|accepted| {
        let held = |queue: &Queue| {
            (queue.waiting + scaled(queue.share, accepted, offered)).saturating_sub(queue.sent)
        };
        queues.iter().map(held).sum()
    })
}

/// The mean of [`accepted`] in the long run, for a period of one second. A queue that gets more than it sends grows until
/// its writes reach `timeout`.
#[must_use]
pub fn accepted_steadily(offered: u64, memory: u64, queues: &[Queue], timeout: Millis) -> u64 {
    fitting(offered, memory, &|accepted| {
        let held = |queue: &Queue| match scaled(queue.share, accepted, offered) {
            rate if rate > queue.sent => scaled(rate, timeout, 1_000),
            _ => 0,
        };
        queues.iter().map(held).fold(0, u64::saturating_add)
    })
}

/// The most of the offered bytes with which the queues fit into the memory.
fn fitting(offered: u64, memory: u64, held: &dyn Fn(u64) -> u64) -> u64 {
    if held(offered) <= memory {
        return offered;
    }
    least_where(offered, &|accepted| held(accepted) > memory).saturating_sub(1)
}

#[cfg(test)]
mod tests {
    use super::*;

    #[test]
    fn one_full_queue_holds_back_the_writes_to_every_partition() {
        let stalled = |waiting| [Queue { waiting, share: 100, sent: 0 }];
        let accepted = [0, 950, 1_001].map(|waiting| accepted(400, 1_000, &stalled(waiting)));
        assert_eq!(accepted, [400, 203, 0]);
    }

    #[test]
    fn in_the_long_run_the_slowest_partition_or_the_timeout_frees_the_memory() {
        let queue = [Queue { waiting: 0, share: 1_000, sent: 100 }];
        let accepted = |memory| accepted_steadily(1_000, memory, &queue, 10_000);
        assert_eq!([500, 4_000, 10_000].map(accepted), [100, 400, 1_000]);
    }
}
