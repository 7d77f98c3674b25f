//! How long the producer and its transactions stay steady.

use highwater_protocol::PartitionId;
use highwater_protocol::lag::Millis;

use super::SkippedWrites;
use super::component::{Activity, Steady, SteadyTime};
use crate::client::Producer;
use crate::cluster::Cluster;
use crate::send_buffer::SendBuffer;
use crate::transactions::TransactionCoordinator;

impl Steady for Producer {
    const ACTIVITY: Activity = Activity::Writes;

    fn steady_for(cluster: &Cluster, writes: &[SkippedWrites]) -> SteadyTime {
        let (producer, traffic) = (&cluster.producer, cluster.traffic());
        // A batch that stands for no skipped writes has to get its result first.
        let sends_only_loads = !traffic.has_single_records()
            && producer.pending.keys().map(|id| cluster.ledger.batch(*id)).all(|batch| {
                batch.is_traffic() && writes.iter().any(|load| load.partition == batch.partition)
            });
        // The producer finds a new partition at its next metadata refresh, which a skip would postpone.
        let is_known =
            |id| cluster.acting_leader(id).is_none() || producer.metadata.leader(id).is_some();
        let is_steady = sends_only_loads
            && traffic.running_sources().all(|it| it.blocking.backlog == 0 || it.is_blocked())
            && cluster.outbox_is_quiet()
            && (!cluster.has_traffic() || cluster.partitions().all(is_known))
            && !cluster.will_discard_metadata();
        if !is_steady {
            return SteadyTime::NONE;
        }
        let buffers = traffic.buffers.iter().filter(|(_, buffer)| !buffer.is_steady());
        let times =
            buffers.map(|(partition, buffer)| cluster.time_of_steady_change(*partition, buffer));
        let cycles = traffic.running_sources().filter_map(|source| {
            let (cycle, since) = (source.cycle()?, source.blocking.waits_since?);
            // The first cycle also has the writes that were in flight, and is longer.
            let repeats = since + 2 * cycle <= cluster.now();
            Some(if repeats { SteadyTime::in_cycles_of(cycle) } else { SteadyTime::NONE })
        });
        times.map(|time| SteadyTime::until_task(time.unwrap_or(0))).chain(cycles).collect()
    }

    fn advance(cluster: &mut Cluster, time: Millis) {
        let max_block = cluster.config().producer_buffer.max_block();
        let traffic = &mut cluster.producer.traffic;
        if traffic.offered_and_missing_rate().1 > 0 {
            traffic.shortfall.time += time;
        }
        let shortfall = &mut traffic.shortfall;
        traffic.buffers.values_mut().for_each(|buffer| buffer.skip(time, cluster.now, shortfall));
        let running = traffic.sources.values_mut().filter(|source| source.is_running);
        running.for_each(|source| source.skip(time, max_block, shortfall));
    }
}

impl Cluster {
    /// For how long a buffer that fills or drains does so at its present rates.
    fn time_of_steady_change(&self, partition: PartitionId, buffer: &SendBuffer) -> Option<Millis> {
        let traffic = self.config().capacity.is_long_run.then_some(self.traffic())?;
        let source = traffic
            .running_sources()
            .find(|source| source.partitions().any(|id| id == partition))?;
        let free =
            self.memory_of(source).unwrap_or(u64::MAX).saturating_sub(traffic.buffered_bytes());
        let timeout = self.config.delivery_timeout(source.client).unwrap_or(Millis::MAX);
        // The partitions fill the memory together.
        let room = free / traffic.buffers.len() as u64;
        Some(buffer.time_of_steady_change(room, timeout, self.now))
    }
}

impl Steady for TransactionCoordinator {
    const ACTIVITY: Activity = Activity::Transactions;

    fn steady_for(cluster: &Cluster, _: &[SkippedWrites]) -> SteadyTime {
        SteadyTime::unlimited_if(cluster.transaction_coordinator.is_idle())
    }

    fn advance(_: &mut Cluster, _: Millis) {}
}
