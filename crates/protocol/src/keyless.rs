//! How Java's producer divides records without keys among a topic's partitions. Kafka draws partitions at random; these
//! are the expected amounts, in bytes.

use crate::version::KafkaVersion;

/// The default partitioner's rule for records without keys.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Partitioner {
    /// Each record goes to the next partition that has a leader. Source: `DefaultPartitioner.partition` up to 2.3.
    RoundRobin,
    /// Records go to one partition until its batch is sent or full. Source: `StickyPartitionCache.nextPartition`.
    Sticky,
    /// Records go to one partition for `batch.size` bytes. The next partition is drawn with the weight
    /// *longest queue + 1 − its own queue*, counted in batches. Source: `BuiltInPartitioner.updatePartitionLoadStats`.
    Adaptive,
}

/// What a partition does with the writes that it gets.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum Intake {
    Unlimited,
    /// The partition takes only so many bytes in the period that is divided.
    Limited(u64),
    /// The partition has a leader and acknowledges nothing. Its queue is `waiting` and `growth` thousandths of its share.
    Stalled {
        waiting: u64,
        growth: u64,
    },
    /// The producer knows that the partition has no leader, and only fills the `room` in the batch that it has begun.
    Leaderless {
        room: u64,
    },
}

/// The sizes that decide the shares.
#[derive(Clone, Copy, Debug)]
pub struct Batching {
    /// One full batch of every producer.
    pub full: u64,
    /// What those batches hold when a leader takes them without delay.
    pub sent: u64,
}

impl Partitioner {
    #[must_use]
    pub fn of(kafka: KafkaVersion) -> Partitioner {
        if kafka.has_adaptive_partitioner() {
            Partitioner::Adaptive
        } else if kafka.has_sticky_partitioner() {
            Partitioner::Sticky
        } else {
            Partitioner::RoundRobin
        }
    }

    /// Divides the bytes of a period. Returns each partition's share, and the share of a partition without a limit.
    #[must_use]
    pub fn divide(self, total: u64, intakes: &[Intake], batching: Batching) -> (Vec<u64>, u64) {
        let shares = |level| intakes.iter().map(move |intake| self.share(*intake, level, batching));
        let most = total << 20;
        let is_enough = |level| shares(level).fold(0, u64::saturating_add) >= total;
        // Usually some partition has no limit, which shortens the search.
        let level = least_where(if is_enough(total) { total } else { most }, &is_enough);
        let mut shares = Vec::from_iter(shares(level));
        // No partition takes the rest, so every queue grows. Without any leader, the producer uses all partitions.
        if level == most {
            if intakes.iter().all(|intake| matches!(intake, Intake::Leaderless { .. })) {
                shares.fill(1);
            }
            let sum: u64 = shares.iter().sum();
            for share in &mut shares {
                *share = scaled(*share, total, sum);
            }
            return (shares, 0);
        }
        (shares, level)
    }

    /// What a partition gets while one without a limit gets `level`.
    fn share(self, intake: Intake, level: u64, batching: Batching) -> u64 {
        match (self, intake) {
            (Partitioner::RoundRobin, Intake::Leaderless { .. }) => 0,
            (_, Intake::Leaderless { room }) => level.min(room),
            (Partitioner::Adaptive, Intake::Limited(most)) => level.min(most),
            (Partitioner::Adaptive, Intake::Stalled { waiting, growth }) => {
                // A turn ends only with a full batch, which takes two batches where none is sent.
                // Source: `BuiltInPartitioner.updatePartitionInfo`.
                let turns = 2 * u128::from(level) * u128::from(batching.full);
                least_where(level, &|share| {
                    let queue = waiting.saturating_add(scaled(share, growth, 1_000));
                    u128::from(share) * (u128::from(queue) + u128::from(batching.full)) >= turns
                })
            }
            // A batch that can't be sent fills up, so its partition gets more than the others (KAFKA-10888).
            (Partitioner::Sticky, Intake::Stalled { waiting, growth })
                if waiting.saturating_add(scaled(level, growth, 1_000)) >= batching.full =>
            {
                scaled(level, batching.full, batching.sent)
            }
            _ => level,
        }
    }
}

/// `value × numerator ÷ denominator`, or 0 without a denominator.
#[must_use]
pub fn scaled(value: u64, numerator: u64, denominator: u64) -> u64 {
    let product = u128::from(value) * u128::from(numerator);
    product.checked_div(denominator.into()).unwrap_or(0).try_into().unwrap_or(u64::MAX)
}

/// The least number for which a condition holds, or `most`. The condition has to hold for all larger numbers too.
#[must_use]
pub fn least_where(most: u64, holds: &dyn Fn(u64) -> bool) -> u64 {
    let (mut low, mut high) = (0, most);
    while low < high {
        let middle = low + (high - low) / 2;
        if holds(middle) { high = middle } else { low = middle + 1 }
    }
    low
}

#[cfg(test)]
mod tests {
    use super::Intake::{Leaderless, Limited, Stalled, Unlimited};
    use super::Partitioner::{Adaptive, RoundRobin, Sticky};
    use super::*;

    const BATCHING: Batching = Batching { full: 16_000, sent: 1_000 };

    fn shares(partitioner: Partitioner, total: u64, intakes: &[Intake]) -> Vec<u64> {
        partitioner.divide(total, intakes, BATCHING).0
    }

    #[test]
    fn a_partition_without_a_leader_gets_at_most_the_rest_of_a_batch() {
        let intakes = [Leaderless { room: 4_000 }, Unlimited, Unlimited];
        assert_eq!(shares(Adaptive, 90_000, &intakes), [4_000, 43_000, 43_000]);
        assert_eq!(shares(Sticky, 90_000, &intakes), [4_000, 43_000, 43_000]);
        assert_eq!(shares(RoundRobin, 90_000, &intakes), [0, 45_000, 45_000]);
        assert_eq!(shares(Adaptive, 90_000, &[Leaderless { room: 0 }; 3]), [30_000; 3]);
    }

    #[test]
    fn a_queue_lowers_the_share_only_with_the_adaptive_partitioner() {
        let intakes = [Stalled { waiting: 19 * 16_000, growth: 0 }, Unlimited];
        assert_eq!(shares(Adaptive, 187_000, &intakes), [17_000, 170_000]);
        assert_eq!(shares(Sticky, 187_000, &intakes), [176_000, 11_000]);
        assert_eq!(shares(RoundRobin, 187_000, &intakes), [93_500, 93_500]);
    }

    #[test]
    fn slow_partitions_leave_the_rest_to_a_fast_one_or_share_the_excess() {
        assert_eq!(shares(Adaptive, 900, &[Limited(100), Unlimited]), [100, 800]);
        assert_eq!(shares(Adaptive, 900, &[Limited(100), Limited(200)]), [300, 600]);
    }
}
