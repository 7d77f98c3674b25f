//! The time to acknowledge and the highest rate of a load. A simulated record stands for many of Kafka's batches, so both
//! are computed from the round trips that those batches would take.

use highwater_protocol::backpressure::SlowestReplica;
use highwater_protocol::bandwidth::{LimitedBy, Share};
use highwater_protocol::batching::RoundTrips;
use highwater_protocol::keyless::scaled;
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_protocol::{BrokerId, PartitionId};

use super::Cluster;
use crate::command::Node;
use crate::table::SmallMap;
use crate::traffic::Source;

/// Where the writes to a partition go, and what their acks wait for.
struct Path {
    leader: BrokerId,
    /// The most distant member of the ISR, or the leader if the acks wait for no follower.
    slowest: BrokerId,
    trips: RoundTrips,
}

impl Cluster {
    fn path(&self, partition: PartitionId, acks: Acks) -> Option<Path> {
        let leader = self.producer.metadata.leader(partition)?.leader?;
        let isr = self.replica(leader, partition)?.leadership()?.isr.maximal();
        let delay = self.config.timings.network_delay;
        let followers = isr.without(leader).iter().filter(|_| acks == Acks::All);
        let round_trip =
            |id| 2 * (delay + self.extra_delay(Node::Broker(leader), Node::Broker(id)));
        let (commit, slowest) =
            followers.map(|id| (round_trip(id), id)).max().unwrap_or((0, leader));
        Some(Path { leader, slowest, trips: RoundTrips { leader: 2 * delay, commit }.with(acks) })
    }

    /// The round trips that a write to a partition waits for, added up.
    pub(super) fn round_trip_time(&self, partition: PartitionId, acks: Acks) -> Millis {
        self.path(partition, acks).map_or(0, |path| path.trips.leader + path.trips.commit)
    }

    /// The bytes of simulated records that have just been sent, and that Kafka would have acknowledged already.
    #[doc(hidden)]
    #[must_use]
    pub fn bytes_acked_meanwhile(&self) -> u64 {
        let ack_time = self.traffic().usual_wait() + 4 * self.config.timings.network_delay;
        let sent = self.producer.pending.iter().filter(|(_, pending)| pending.to.is_some());
        let recent = sent.map(|(id, _)| self.ledger.batch(*id)).filter(|batch| {
            self.now <= self.ledger.sent_at(batch.first) + ack_time
                && self.accepts_writes(batch.partition, batch.acks)
        });
        let acked = |record| {
            let size = self.ledger.size_of(record);
            let time = self.ledger.time_to_write(record, size);
            let waiting = scaled(size, ack_time.min(time), time.max(1));
            size - waiting.max(self.ledger.size_of_one(record))
        };
        recent.map(|batch| acked(batch.first)).sum()
    }

    /// Whether the round trips limit an application. The brokers of a generation handle requests concurrently.
    pub(super) fn is_limited_by_round_trips(&self, source: &Source) -> bool {
        source.has_sizes
            && (source.pipeline.awaits_ack
                || self.config.has_default_clients() && source.producers().is_some())
    }

    /// The most bytes per second that an application writes, and for each of its partitions how much longer than a
    /// simulated record Kafka's records wait for their acks.
    pub(super) fn batching_of(&self, source: &Source) -> (u64, Vec<Millis>) {
        let pipeline = source.pipeline;
        if !self.is_limited_by_round_trips(source) {
            let wait = if source.has_sizes {
                pipeline.wait(source.plan.byte_rate(), RoundTrips::default())
            } else {
                0
            };
            return (u64::MAX, source.partitions().map(|_| wait).collect());
        }
        let paths = Vec::from_iter(
            source.loads().map(|load| (self.path(load.partition, load.acks), load.rate)),
        );
        let mut rates = SmallMap::<BrokerId, u64>::new();
        for (path, rate) in paths.iter().filter_map(|(path, rate)| Some((path.as_ref()?, rate))) {
            *rates.get_or_insert_with(path.leader, || 0) += rate;
        }
        let wait = |Path { leader, trips, .. }: &Path| {
            // Simulated records queue by themselves once their commits take longer than a round.
            let queues =
                source.joins_records() && pipeline.cycle(*trips) < 1_000 * source.interval();
            pipeline.wait(rates[leader], if queues { *trips } else { RoundTrips::default() })
        };
        // A partition without a leader will have the usual round trips again.
        let usual = self.config.usual_round_trips(source.plan);
        let trips = paths.iter().map(|(path, _)| path.as_ref().map_or(usual, |path| path.trips));
        let highest = trips.map(|trips| pipeline.highest_rate(trips)).fold(u64::MAX, Ord::min);
        let partitions = if pipeline.awaits_ack { 1 } else { paths.len() as u64 };
        (
            highest.saturating_mul(partitions),
            paths.iter().map(|(path, _)| path.as_ref().map_or(0, wait)).collect(),
        )
    }

    /// The most that the producers of a partition write to it, if it is below a rate.
    pub(super) fn limit_of_producers(
        &self,
        partition: PartitionId,
        rate: u64,
    ) -> Option<SlowestReplica> {
        let sources =
            self.traffic().sources.values().filter(|it| it.partitions().any(|id| id == partition));
        let mut limit: Option<SlowestReplica> = None;
        // The buffer of traffic that has stopped still drains at its limit.
        let has_running = sources.clone().any(|source| source.is_running);
        for source in sources.filter(|source| source.is_running == has_running) {
            // An application that waits for each ack buffers nothing.
            let applies = self.is_limited_by_round_trips(source) && !source.pipeline.awaits_ack;
            let Path { slowest, trips, .. } =
                self.path(partition, source.plan.traffic.acks).filter(|_| applies)?;
            let others = limit.map_or(0, |limit| limit.share.rate);
            let share = Share {
                rate: source.pipeline.highest_rate(trips).saturating_add(others),
                limited_by: LimitedBy::BatchSize(if trips.commit > 0 {
                    trips.commit
                } else {
                    trips.leader
                }),
            };
            limit = Some(SlowestReplica { broker: slowest, share, is_leader: false });
        }
        limit.filter(|limit| limit.share.rate < rate)
    }

    /// Whether the producers' batches limit a partition, although no broker is slower than usual.
    pub(super) fn is_limited_by_producers(&self, slowest: SlowestReplica, acks: Acks) -> bool {
        let is_slow = self.broker(slowest.broker).is_some_and(|broker| broker.slow > 0);
        matches!(slowest.share.limited_by, LimitedBy::BatchSize(_))
            && (acks != Acks::All || !is_slow)
    }
}
