//! How steady traffic is divided into batches, how long they wait, and which of them a fault finds on their way.

use crate::backpressure::Producers;
use crate::bandwidth::bytes_in;
use crate::keyless::scaled;
use crate::lag::Millis;
use crate::produce::Acks;

/// The default of `linger.ms` from Kafka 4.0. Source: `ProducerConfig`.
pub const LINGER: Millis = 5;

/// For how long the connections of a killed broker stay open, so that writes with `acks=0` still succeed. Kafka 4.4.0 lost
/// 20 to 70 ms of such writes.
pub const OPEN_AFTER_KILL: Millis = 40;

/// The bytes per second for which traffic gets one producer, unless it names its producers.
const RATE_PER_PRODUCER: u64 = 10_000_000;

const MICROS: u64 = 1_000_000;

/// The round trips that a write waits for.
#[derive(Clone, Copy, PartialEq, Eq, Debug, Default)]
pub struct RoundTrips {
    /// Between the producer and the leader; 0 with `acks=0`.
    pub leader: Millis,
    /// Between the leader and the slowest member of its ISR; 0 without `acks=all`.
    pub commit: Millis,
}

impl RoundTrips {
    /// The part of these round trips that an ack waits for.
    #[must_use]
    pub fn with(self, acks: Acks) -> RoundTrips {
        match acks {
            Acks::All => self,
            Acks::Leader => RoundTrips { commit: 0, ..self },
            Acks::None => RoundTrips::default(),
        }
    }
}

/// How the producers of an application batch and send its records.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Pipeline {
    pub producers: Producers,
    pub record_bytes: u64,
    /// `linger.ms`
    pub linger: Millis,
    /// `max.in.flight.requests.per.connection`
    pub max_in_flight: u64,
    /// Whether the application waits for each ack. That does not end the linger: only `flush()` does.
    pub awaits_ack: bool,
}

impl Pipeline {
    /// The same with the producers that traffic gets if it names none: one for each 10 MB/s, with the default `batch.size`
    /// unless they need larger batches to write twice the rate of the busiest partition.
    #[must_use]
    pub fn with_producers_for(mut self, rate: u64, busiest: u64, trips: RoundTrips) -> Pipeline {
        self.producers = Producers::ONE;
        if self.awaits_ack {
            return self;
        }
        self.producers.count = rate.div_ceil(RATE_PER_PRODUCER) as u32;
        while self.highest_rate(trips) < 2 * busiest {
            if self.producers.batch_size < Producers::BATCH_SIZE_MAX {
                self.producers.batch_size *= 2;
            } else {
                self.producers.count += 1;
            }
        }
        self
    }

    /// The records of a full batch. A larger record gets a batch of its own. Source: `RecordAccumulator.append`.
    #[must_use]
    pub fn batch_records(self) -> u64 {
        if self.awaits_ack {
            1
        } else {
            (u64::from(self.producers.batch_size) / self.record_bytes).max(1)
        }
    }

    /// The size of a batch that is sent as soon as it is ready, for a rate in bytes per second. A batch is ready when it is
    /// full or has waited for `linger.ms`. Source: `RecordAccumulator.batchReady`.
    #[must_use]
    pub fn batch_bytes(self, rate: u64) -> u64 {
        self.ready_records(self.record_interval(rate)) * self.record_bytes
    }

    fn ready_records(self, interval: u64) -> u64 {
        (1 + 1_000 * self.linger / interval).min(self.batch_records())
    }

    /// The microseconds between two records of one producer.
    fn record_interval(self, rate: u64) -> u64 {
        scaled(self.record_bytes * u64::from(self.producers.count), MICROS, rate.max(1)).max(1)
    }

    /// The microseconds between two requests of a producer that always has a batch ready.
    ///
    /// A broker handles one request of a connection at a time, and one with `acks=all` holds the connection until it is
    /// committed (`SocketServer.processCompletedReceives`). Beside other producers it just misses a fetch, and needs two.
    #[must_use]
    pub fn cycle(self, trips: RoundTrips) -> u64 {
        let commit = 1_000 * trips.commit * u64::from(self.producers.count.min(2));
        let ack = 1_000 * trips.leader + commit;
        if self.awaits_ack {
            1_000 * self.linger + ack
        } else {
            commit.max(ack / self.max_in_flight)
        }
    }

    /// The most bytes per second that the producers write to one partition, or to all if they wait for each ack.
    #[must_use]
    pub fn highest_rate(self, trips: RoundTrips) -> u64 {
        let bytes = u64::from(self.producers.count) * self.batch_records() * self.record_bytes;
        match self.cycle(trips) {
            0 => u64::MAX,
            cycle => scaled(bytes, MICROS, cycle),
        }
    }

    /// How much longer than its round trips the median record waits for its ack, at this rate to its leader. If batches are
    /// ready more often than requests complete, the requests in flight queue at the broker.
    #[must_use]
    pub fn wait(self, rate: u64, trips: RoundTrips) -> Millis {
        let (interval, cycle) = (self.record_interval(rate), self.cycle(trips));
        let records = self.ready_records(interval);
        let filling = (records - 1) * interval;
        let micros = if self.awaits_ack {
            1_000 * self.linger
        } else if records * interval < cycle {
            self.max_in_flight * cycle + cycle / 2 - 1_000 * (trips.leader + trips.commit)
        } else if records == self.batch_records() {
            filling / 2
        } else {
            1_000 * self.linger - filling / 2
        };
        (micros + 500) / 1_000
    }
}

/// The mean time of writes that a leader has appended, and that are in no fetch response yet.
///
/// A waiting fetch is completed by the next append (`DelayedFetch.tryComplete`). If batches arrive more often than fetches,
/// no fetch waits, and the last response has left up to one round trip ago.
#[must_use]
pub fn unfetched_time(round_trip: Millis, rate: u64, batch_bytes: u64) -> Millis {
    if bytes_in(rate, round_trip) > batch_bytes { round_trip / 2 } else { 0 }
}

#[cfg(test)]
mod tests {
    use super::*;

    const DEFAULT: Pipeline = Pipeline {
        producers: Producers::ONE,
        record_bytes: 100,
        linger: LINGER,
        max_in_flight: 5,
        awaits_ack: false,
    };
    /// A commit took 23 ms on Kafka 4.4.0, with 10 ms each way on every link.
    const FAR: RoundTrips = RoundTrips { leader: 20, commit: 23 };

    /// Kafka's medians at 1,000 records a second were 131 to 136, 68 to 69, and 96 ms.
    #[test]
    fn requests_queue_unless_batches_are_ready_less_often_than_commits_end() {
        let ack_time = |pipeline: Pipeline| 43 + pipeline.wait(100_000, FAR);
        assert_eq!(ack_time(DEFAULT), 127);
        assert_eq!(ack_time(Pipeline { max_in_flight: 1, ..DEFAULT }), 65);
        assert_eq!(ack_time(Pipeline { linger: 100, ..DEFAULT }), 93);
        assert_eq!(DEFAULT.wait(100, FAR), LINGER);
    }

    /// Kafka acknowledged 3,280 records of 200 B a second, and 20 and 6.8 for an application that waited for each ack.
    #[test]
    fn a_producer_writes_one_batch_for_each_commit() {
        let records = |pipeline: Pipeline| pipeline.highest_rate(FAR) / pipeline.record_bytes;
        assert_eq!(records(Pipeline { record_bytes: 200, ..DEFAULT }), 3_521);
        assert_eq!(records(Pipeline { awaits_ack: true, ..DEFAULT }), 20);
        assert_eq!(records(Pipeline { awaits_ack: true, linger: 100, ..DEFAULT }), 6);
    }

    #[test]
    fn assumed_producers_keep_their_rate() {
        let producers = |rate| DEFAULT.with_producers_for(rate, rate, FAR).producers;
        assert_eq!(producers(300_000), Producers::ONE);
        assert_eq!(producers(10_000_000), Producers { count: 1, batch_size: 512 << 10 });
        assert_eq!(producers(50_000_000), Producers { count: 5, batch_size: 1 << 20 });
    }
}
