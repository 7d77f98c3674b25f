//! Bytes copied never exceed capacity over time. The check watches logs grow, and knows nothing of shares.

use std::collections::BTreeMap;

use highwater_engine::capacity::Limit;
use highwater_engine::{Cluster, Event, Fact, PartitionId};
use highwater_protocol::BrokerId;
use highwater_protocol::lag::Millis;

use crate::failure::{Checked, ensure};

/// The engine books bytes up to so much later than they move.
const BOOKING_DELAY: Millis = 110;

#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
enum Direction {
    In,
    Out,
}

/// A token bucket.
struct Bucket {
    rate: u64,
    tokens: u64,
}

#[derive(Default)]
pub(super) struct Bytes {
    now: Millis,
    /// The leader and the size of each follower's log.
    logs: BTreeMap<(BrokerId, PartitionId), (BrokerId, u64)>,
    buckets: BTreeMap<(BrokerId, Limit, Direction), Bucket>,
    largest_record: u64,
}

impl Bytes {
    pub(super) fn check(&mut self, cluster: &Cluster, events: &[Event]) -> Checked {
        if !cluster.has_sizes() {
            return Ok(());
        }
        let elapsed = cluster.now() - std::mem::replace(&mut self.now, cluster.now());
        let copied = self.copied(cluster);
        for broker in cluster.brokers().iter().map(|it| it.id) {
            for (limit, direction) in [
                (Limit::NetworkSpeed, Direction::In),
                (Limit::NetworkSpeed, Direction::Out),
                (Limit::DiskSpeed, Direction::In),
            ] {
                let known = self.buckets.remove(&(broker, limit, direction));
                let Some(rate) = cluster.hosts().limit(broker, limit).map(|it| it.bytes) else {
                    continue;
                };
                let mut tokens = rate * BOOKING_DELAY / 1_000;
                if let Some(bucket) = known.filter(|it| it.rate == rate) {
                    let (allowed, bytes) = (
                        bucket.tokens + rate * elapsed / 1_000,
                        copied.get(&(broker, direction)).copied().unwrap_or(0),
                    );
                    ensure!(
                        bytes <= allowed,
                        WithinCapacity,
                        "{broker:?} moves {bytes} bytes {direction:?}, and its {limit:?} allows {allowed}"
                    );
                    // Time that was not booked yet keeps its tokens.
                    tokens = if bytes == 0 {
                        allowed.min(tokens + rate * elapsed / 1_000)
                    } else {
                        tokens.min(allowed - bytes)
                    };
                }
                self.buckets.insert((broker, limit, direction), Bucket { rate, tokens });
            }
        }
        let mirrored = events.iter().filter_map(|event| largest_copy(cluster, &event.fact));
        // The parts before a fault can have more than a round of writes.
        let parts = events.iter().filter_map(|event| {
            let Fact::ProduceSent { batch, attempt: 1, .. } = event.fact else { return None };
            let batch = cluster.ledger().batch(batch);
            batch.is_traffic().then(|| cluster.ledger().size_of(batch.first))
        });
        self.largest_record = cluster
            .traffic()
            .loads()
            .map(|it| it.record_size)
            .chain(mirrored)
            .chain(parts)
            .fold(self.largest_record, Ord::max);
        events.iter().try_for_each(|it| self.check_records(cluster, &it.fact))
    }

    /// By how much the followers' logs have grown, for each receiver and sender.
    fn copied(&mut self, cluster: &Cluster) -> BTreeMap<(BrokerId, Direction), u64> {
        let (before, mut copied) = (std::mem::take(&mut self.logs), BTreeMap::new());
        for (id, replica) in cluster.brokers().iter().flat_map(|it| &it.replicas) {
            let Some(leader) = replica.following().and_then(|it| it.leader) else { continue };
            let size = cluster.hosts().log_size(replica.broker, *id);
            self.logs.insert((replica.broker, *id), (leader, size));
            let Some(&(sender, earlier)) = before.get(&(replica.broker, *id)) else { continue };
            for key in [(replica.broker, Direction::In), (sender, Direction::Out)] {
                *copied.entry(key).or_default() += size.saturating_sub(earlier);
            }
        }
        copied
    }

    /// A log that retention has not touched stores all its records, apart from the traffic and the response that are arriving.
    fn check_records(&self, cluster: &Cluster, fact: &Fact) -> Checked {
        let Fact::Replicated { broker, partition, .. } = *fact else { return Ok(()) };
        let Some((replica, (topic, _))) =
            cluster.replica(broker, partition).zip(cluster.config().partition(partition))
        else {
            return Ok(());
        };
        let is_retained = cluster
            .config()
            .capacity
            .topics
            .get(&topic.name)
            .is_none_or(|it| it.retention.is_none())
            && !cluster.is_tiered(partition);
        let held: u64 =
            replica.log.entries().iter().map(|it| cluster.ledger().size_of(it.record)).sum();
        let stored = cluster.hosts().log_size(broker, partition);
        let response = cluster
            .config()
            .broker_settings
            .fetch_sizes
            .response(1)
            .min(cluster.config().broker_settings.fetch_sizes.window());
        ensure!(
            !is_retained || held <= stored + 2 * self.largest_record + response,
            WithinCapacity,
            "{broker:?} has records of {held} bytes, and stores {stored}"
        );
        Ok(())
    }
}

/// The largest of MirrorMaker's writes that a follower is fetching. They are the traffic of a target.
fn largest_copy(cluster: &Cluster, fact: &Fact) -> Option<u64> {
    let Fact::Replicated { broker, partition, from, .. } = *fact else { return None };
    let leader = cluster.replica(broker, partition)?.following()?.leader?;
    let (ledger, log) = (cluster.ledger(), &cluster.replica(leader, partition)?.log);
    let records = log.range(from, log.end()).iter().map(|entry| entry.record);
    let writes = records.filter_map(|record| Some(ledger.batch_of(record)?.0));
    writes.filter(|id| ledger.is_external(*id)).map(|id| ledger.batch_size(ledger.batch(id))).max()
}
