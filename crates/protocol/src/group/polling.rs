//! What a crash finds of a consumer that keeps up with steady traffic, and calls `commitSync()` once for each poll.
//!
//! A poll returns what has arrived during the last one and its commit. Source: `ConsumerCoordinator.commitOffsetsSync`.

use crate::keyless::scaled;
use crate::lag::Millis;

/// Records are counted in millionths.
const RECORD: u64 = 1_000_000;

/// A consumer and the traffic that it reads.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Polling {
    /// Records per second.
    pub rate: u64,
    /// The microseconds of work for each record.
    pub each: u64,
    /// The delay of a link. A commit takes four: to the coordinator, to its followers, and back.
    pub delay: Millis,
    /// `max.poll.records`
    pub max_poll_records: u64,
}

impl Polling {
    /// The millionths of its time in which the consumer processes records.
    fn busy(self) -> u64 {
        (self.rate * self.each).min(RECORD - 1)
    }

    fn arriving_in(self, delays: u64) -> u64 {
        self.rate * delays * self.delay * (RECORD / 1_000)
    }

    fn poll(self) -> u64 {
        let records = scaled(self.arriving_in(4), RECORD, RECORD - self.busy());
        records.clamp(RECORD, self.max_poll_records.max(1) * RECORD)
    }

    /// The mean number of records of a poll that a crash affects: half of these while the consumer processes them, and all
    /// for so many delays of the commit.
    fn mean(self, while_busy: u64, delays: u64) -> u64 {
        let records = scaled(while_busy / 2, self.busy(), RECORD) + self.arriving_in(delays);
        (records.min(self.poll()) + RECORD / 2) / RECORD
    }

    /// With a commit after processing: the records that are done, until their commit reaches the coordinator.
    #[must_use]
    pub fn repeated_by_crash(self) -> u64 {
        self.mean(self.poll() - RECORD, 1)
    }

    /// With a commit before processing: the records that are not done, once their commit has reached the coordinator.
    #[must_use]
    pub fn skipped_by_crash(self) -> u64 {
        self.mean(self.poll() + RECORD, 3)
    }
}

#[cfg(test)]
mod tests {
    use super::*;

    fn harm(rate: u64, each: u64) -> (u64, u64) {
        let polling = Polling { rate, each, delay: 10, max_poll_records: 500 };
        (polling.repeated_by_crash(), polling.skipped_by_crash())
    }

    #[test]
    fn a_crash_harms_at_most_one_poll() {
        assert_eq!(harm(1, 1_000), (0, 0));
        assert_eq!(harm(10, 50_000), (0, 1));
        assert_eq!(harm(400, 0), (4, 12));
        assert_eq!(harm(400, 2_000), (36, 44));
        assert_eq!(harm(100_000, 0), (500, 500));
    }
}
