//! How long the consumers that are behind read at their present rates.

use std::ops::Range;

use highwater_protocol::bandwidth::catch_up_time;
use highwater_protocol::lag::Millis;
use highwater_protocol::{Offset, PartitionId};

use super::SkippedWrites;
use super::component::{Activity, Steady, SteadyTime};
use crate::capacity::FastForward;
use crate::client::member::GroupConsumer;
use crate::cluster::Cluster;
use crate::reads::{Read, ReadLimit};
use crate::table::SmallMap;
use crate::wait_log::Subscriber;

impl Steady for SmallMap<(Subscriber, PartitionId), Read> {
    const ACTIVITY: Activity = Activity::Groups;

    fn steady_for(cluster: &Cluster, _: &[SkippedWrites]) -> SteadyTime {
        let behind = cluster.hosts.storage.reads.iter().filter(|(_, read)| read.limit.is_some());
        behind
            .map(|(key, read)| SteadyTime::until_task(cluster.steady_time_of_read(*key, read)))
            .collect()
    }

    fn advance(cluster: &mut Cluster, time: Millis) {
        cluster.move_reads(time);
        let behind = cluster.members().iter().filter(|member| cluster.is_behind(member));
        for id in Vec::from_iter(behind.map(|member| member.id.consumer)) {
            cluster.at_member(id, |member, turn| member.work_through(time, turn));
        }
    }
}

impl Cluster {
    /// The read of a subscriber that does not keep up with a partition.
    pub(crate) fn limited_read(
        &self,
        subscriber: Subscriber,
        partition: PartitionId,
    ) -> Option<&Read> {
        self.hosts.storage.reads.get(&(subscriber, partition)).filter(|read| read.limit.is_some())
    }

    /// Whether a member does not keep up with one of its partitions.
    pub(super) fn is_behind(&self, member: &GroupConsumer) -> bool {
        let is_limited =
            |id: &PartitionId| self.limited_read(Subscriber::Group(member.group), *id).is_some();
        member.reading.keys().any(is_limited)
    }

    /// The records that no fetch has returned to a subscriber that is behind.
    pub(super) fn unfetched_offsets(
        &self,
        subscriber: Subscriber,
        partition: PartitionId,
    ) -> Option<Range<Offset>> {
        let read = self.limited_read(subscriber, partition)?;
        let entries = self.readable(subscriber, partition, read.offset);
        let fetchable = read.fetchable(read.offset, entries, &self.ledger.sizes);
        Some(read.offset.plus(fetchable)..Offset(u32::MAX))
    }

    fn steady_time_of_read(&self, key: (Subscriber, PartitionId), read: &Read) -> Millis {
        let (subscriber, partition) = key;
        let sizes = &self.ledger.sizes;
        // The consumer first gets the records that it has read during the last skip.
        let has_arrived = read.next.is_none_or(|record| sizes.of(record) <= read.progress(record));
        if has_arrived || read.is_out_of_range || self.fast_forward() != FastForward::Full {
            return 0;
        }
        let at_this_rate = match subscriber {
            Subscriber::Group(index) if read.limit == Some(ReadLimit::PollInterval) => self
                .group_at(index)
                .owner_of(partition)
                .map_or(0, |member| member.time_in_poll(self.now)),
            _ => {
                let backlog = self.unread_bytes(key, read).saturating_sub(read.lead);
                catch_up_time(backlog, read.rate, read.write_rate).unwrap_or(Millis::MAX)
            }
        };
        at_this_rate.min(self.time_before_deletion(partition, read))
    }

    /// For how long retention can't reach a read's position. It deletes a log as fast as that was written, in whole segments.
    fn time_before_deletion(&self, partition: PartitionId, read: &Read) -> Millis {
        let (Some(leader), Some(next)) = (self.acting_leader(partition), read.next) else {
            return Millis::MAX;
        };
        let (log, sizes) = (&leader.log, &self.ledger.sizes);
        let earlier: u64 = log
            .range(log.start(), read.offset)
            .iter()
            .map(|entry| sizes.retained(entry.record))
            .sum();
        let segment = self.config().topic_sizes(partition).segment();
        let distance =
            (earlier + read.progress(next)).saturating_sub(sizes.deleted(next) + segment);
        sizes.time_to_write(next, distance).max(self.time_to_next_deletion())
    }
}
