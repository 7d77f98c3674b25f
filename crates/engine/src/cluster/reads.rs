//! Sets the rates at which consumers read records with sizes, and moves them through the logs. See [`crate::reads`].

use highwater_protocol::backpressure::consumer_id;
use highwater_protocol::bandwidth::{Flow, LimitedBy, Share, bytes_in, time_for};
use highwater_protocol::keyless::{least_where, scaled};
use highwater_protocol::lag::Millis;
use highwater_protocol::log::{Entry, ReplicaLog};
use highwater_protocol::{BrokerId, Offset, PartitionId};

use super::Cluster;
use crate::client::member::GroupConsumer;
use crate::command::Node;
use crate::consumer::{LogEdge, Seeking};
use crate::reads::{Read, ReadBefore, ReadDemand, ReadLimit};
use crate::wait_log::Subscriber;

/// A partition that a consumer is fetching.
#[derive(Clone, Copy)]
struct Fetch {
    subscriber: Subscriber,
    partition: PartitionId,
    broker: BrokerId,
    position: Offset,
    reset: LogEdge,
}

impl Cluster {
    /// The entries that a subscriber may read from an offset on.
    pub(super) fn readable(
        &self,
        subscriber: Subscriber,
        partition: PartitionId,
        from: Offset,
    ) -> &[Entry] {
        let end = |log: &ReplicaLog| match subscriber {
            Subscriber::Group(index) => self.group_at(index).readable_end(log),
            Subscriber::Consumer => log.high_watermark(),
        };
        self.acting_leader(partition).map_or(&[], |leader| leader.log.range(from, end(&leader.log)))
    }

    /// The bytes that a subscriber has yet to read.
    pub(super) fn unread_bytes(&self, key: (Subscriber, PartitionId), read: &Read) -> u64 {
        let entries = self.readable(key.0, key.1, read.offset);
        self.ledger.sizes.sum(entries).saturating_add_signed(-read.ahead.max(0))
    }

    /// Lets the consumers that are behind read for a time.
    pub(super) fn move_reads(&mut self, time: Millis) {
        let mut reads = std::mem::take(&mut self.hosts.storage.reads);
        for (&(subscriber, partition), read) in
            reads.iter_mut().filter(|(_, read)| read.limit.is_some())
        {
            let most = self.ledger.sizes.sum(self.readable(subscriber, partition, read.offset));
            let moved = read.ahead.saturating_add_unsigned(bytes_in(read.rate, time));
            read.ahead = moved.min(most.cast_signed().max(read.ahead));
        }
        self.hosts.storage.reads = reads;
    }

    /// Notes how long the bytes have waited that each consumer has just read. A lag can peak in the middle of a record.
    pub(super) fn note_read_waits(&mut self) {
        let mut reads = std::mem::take(&mut self.hosts.storage.reads);
        for (&(subscriber, partition), read) in reads.iter_mut() {
            let mut bytes =
                if read.limit.is_some() { read.ahead.max(0).cast_unsigned() } else { 0 };
            let mut longest = 0;
            for entry in self.readable(subscriber, partition, read.offset) {
                if bytes == 0 {
                    break;
                }
                let own = bytes.min(self.ledger.size_of(entry.record));
                bytes -= own;
                let (ago, longest_wait) =
                    (time_for(bytes, read.rate).unwrap_or(0), read.longest_wait);
                let before = ReadBefore { bytes: own, missed: 0, ago, longest_wait };
                if own > 0 {
                    read.longest_wait = self.ledger.wait_so_far(
                        subscriber,
                        partition,
                        entry.record,
                        before,
                        self.now,
                    );
                    longest = longest.max(read.longest_wait);
                }
            }
            if let Some(log) = self.ledger.waits.get_mut(&subscriber) {
                log.longest_in_part = log.longest_in_part.max(longest);
            }
        }
        self.hosts.storage.reads = reads;
    }

    /// What the consumers that can fall behind want to fetch. It also starts their reads at their positions.
    pub(super) fn read_demands(&mut self) -> Vec<ReadDemand> {
        let mut demands = Vec::new();
        for index in 0..self.members().len() {
            let fetches = self.fetches_of(&self.members()[index]);
            fetches.iter().for_each(|fetch| self.follow_position(fetch));
            let member = &self.members()[index];
            if member.can_read(self.now) {
                let first = demands.len();
                let fetches =
                    fetches.iter().filter(|fetch| !member.reading[&fetch.partition].is_paused);
                demands.extend(fetches.map(|fetch| self.demand_of(fetch, Some(member))));
                self.share_processing(member, &mut demands[first..]);
            }
        }
        if let Some(fetch) = self.fetch_of_consumer() {
            self.follow_position(&fetch);
            demands.push(self.demand_of(&fetch, None));
        }
        demands
    }

    fn fetches_of(&self, member: &GroupConsumer) -> Vec<Fetch> {
        let (subscriber, node) =
            (Subscriber::Group(member.group), Node::Member(member.id.consumer));
        let reset = self.group_at(member.group).config().reset;
        let fetches = member.reading.iter().filter_map(|(&partition, reading)| {
            let broker = self.acting_leader(partition)?.broker;
            let is_limited =
                member.micros_per_record() > 0 || self.limits_reads(subscriber, partition, broker);
            let fetches = reading.waits_for.is_none_or(|used| used == broker);
            (is_limited && fetches && member.is_up && self.network.reaches(node, broker)).then_some(
                Fetch { subscriber, partition, broker, position: reading.position?, reset },
            )
        });
        fetches.collect()
    }

    fn fetch_of_consumer(&self) -> Option<Fetch> {
        let consumer = self.consumer().filter(|consumer| consumer.seeking == Seeking::Done)?;
        let (subscriber, partition) = (Subscriber::Consumer, consumer.partition);
        let broker = consumer.waits_for.filter(|id| self.network.reaches(Node::Consumer, *id))?;
        let (position, reset) = (consumer.position, consumer.reset);
        self.limits_reads(subscriber, partition, broker).then_some(Fetch {
            subscriber,
            partition,
            broker,
            position,
            reset,
        })
    }

    /// Whether a broker has a speed, or a subscriber has had a limit in the partition before.
    fn limits_reads(
        &self,
        subscriber: Subscriber,
        partition: PartitionId,
        broker: BrokerId,
    ) -> bool {
        self.hosts.append_limit(broker).is_some()
            || self.hosts.storage.reads.contains_key(&(subscriber, partition))
    }

    /// Starts a read again where its consumer has moved to, or where retention has overtaken it inside a record.
    fn follow_position(&mut self, fetch: &Fetch) {
        let Fetch { subscriber, partition, position, .. } = *fetch;
        let is_deleted =
            self.acting_leader(partition).is_some_and(|leader| position < leader.log.start());
        let first = self.readable(subscriber, partition, position).first();
        let next = first.filter(|_| !is_deleted).map(|entry| entry.record);
        let read =
            self.hosts.storage.reads.get_or_insert_with((subscriber, partition), Read::default);
        if read.offset != position || is_deleted {
            if let (Subscriber::Group(index), Some(record)) = (subscriber, read.next) {
                let processed = read.progress(record).saturating_sub(read.missed);
                let parts = &mut self.ledger.outside.groups[index].processed_parts;
                parts.extend((processed > 0).then_some((record, processed)));
            }
            (read.offset, read.ahead, read.missed) = (position, 0, 0);
            (read.is_out_of_range, read.longest_wait) = (false, 0);
        }
        read.next = next;
        if self.now == 0 && self.config.capacity.has_read_preloads {
            let preloads =
                self.config.preloads.iter().filter(|preload| preload.partition == partition);
            let sizes =
                preloads.filter_map(|preload| self.config.capacity.preloads.get(&preload.name));
            read.ahead =
                if position == Offset::ZERO { sizes.sum::<u64>().cast_signed() } else { 0 };
        }
        let deleted = next.map_or(0, |record| self.ledger.sizes.deleted(record));
        let gap = deleted.saturating_add_signed(-read.ahead.max(0));
        if gap > 0 && fetch.reset == LogEdge::Earliest {
            (read.ahead, read.missed) = (deleted.cast_signed(), read.missed + gap);
        } else {
            read.is_out_of_range = gap > 0;
        }
    }

    fn demand_of(&self, fetch: &Fetch, member: Option<&GroupConsumer>) -> ReadDemand {
        let Fetch { subscriber, partition, broker, .. } = *fetch;
        let storage = &self.hosts.storage;
        let read = &storage.reads[&(subscriber, partition)];
        let write_rate =
            if self.holds_records(partition) { 0 } else { storage.growth(broker, partition) };
        let records =
            member.filter(|member| member.micros_per_record() > 0).map(GroupConsumer::poll_limit);
        let poll = u64::from(records.unwrap_or(0)) * self.record_bytes_in(partition, read);
        // What a consumer gets ahead of its rate must not be more than its broker sends in a second.
        let speed = self.hosts.append_limit(broker).map_or(u64::MAX, |limit| limit.rate);
        // While the producer's backlog takes all of that speed, nothing is left to make up for it.
        let is_draining = speed < u64::MAX
            && !self.config.counts_steps
            && self
                .producer
                .pending
                .keys()
                .map(|id| self.ledger.batch(*id))
                .any(|it| it.partition == partition && it.count > 1);
        let usual_backlog =
            if is_draining { 0 } else { poll.min(speed) + storage.tolerance(partition) };
        let is_behind = self.unread_bytes((subscriber, partition), read) > usual_backlog;
        let flow = Flow {
            leader: broker,
            follower: consumer_id(member.map_or(0, |member| member.id.consumer)),
            write_rate,
            is_behind,
            // Recent records are in the page cache.
            is_in_sync: !is_behind,
            is_listed_on_leader: false,
            is_listed_on_follower: false,
            round_trip: 0,
        };
        ReadDemand { subscriber, partition, flow, write_rate, limit: None, usual_backlog, poll }
    }

    /// The size of Kafka's records at a read's position, or at the end of the log.
    fn record_bytes_in(&self, partition: PartitionId, read: &Read) -> u64 {
        let last = || Some(self.acting_leader(partition)?.log.entries().last()?.record);
        self.ledger.sizes.record_bytes(read.next.or_else(last))
    }

    /// Divides a member's time equally among its partitions. One that keeps up with less leaves the rest to the others.
    fn share_processing(&self, member: &GroupConsumer, demands: &mut [ReadDemand]) {
        // Times are microseconds of work in each second.
        let (each @ 1.., capacity) = (member.micros_per_record(), member.workers() * 1_000_000)
        else {
            return;
        };
        let record_bytes = |demand: &ReadDemand| {
            let read = &self.hosts.storage.reads[&(demand.subscriber, demand.partition)];
            self.record_bytes_in(demand.partition, read)
        };
        let needs = Vec::from_iter(demands.iter().map(|demand| {
            if demand.flow.is_behind {
                u64::MAX
            } else {
                scaled(demand.write_rate, each, record_bytes(demand))
            }
        }));
        let used = |level: u64| needs.iter().map(|need| level.min(*need)).sum::<u64>();
        if needs.iter().copied().fold(0, u64::saturating_add) <= capacity {
            return;
        }
        let level = least_where(capacity, &|level| used(level) >= capacity);
        for (demand, _) in demands.iter_mut().zip(&needs).filter(|(_, need)| **need > level) {
            let (limit, rate) = if member.full_poll_is_too_slow() {
                (ReadLimit::PollInterval, 0)
            } else {
                (ReadLimit::Processing, scaled(level, record_bytes(demand), each).max(1))
            };
            demand.limit = Some(limit);
            demand.flow = Flow { write_rate: rate, is_behind: false, ..demand.flow };
        }
    }

    /// Gives each read its share of the broker's bandwidth. The reads without a demand stand still.
    pub(super) fn set_read_rates(&mut self, demands: Vec<ReadDemand>, shares: &[Share]) {
        for read in self.hosts.storage.reads.values_mut() {
            (read.limit, read.rate) = (None, 0);
        }
        for (demand, share) in demands.iter().zip(shares) {
            let has_speed = self.hosts.append_limit(demand.flow.leader).is_some();
            let reads = &mut self.hosts.storage.reads;
            let Some(read) = reads.get_mut(&(demand.subscriber, demand.partition)) else {
                continue;
            };
            let by_broker =
                Some(share.limited_by).filter(|limit| has_speed && *limit != LimitedBy::Writes);
            read.limit = by_broker.map(ReadLimit::Broker).or(demand.limit);
            read.write_rate = demand.write_rate;
            read.rate = if by_broker.is_some() { share.rate } else { demand.flow.write_rate };
            read.lead = match read.limit {
                Some(ReadLimit::PollInterval) => demand.poll,
                Some(_) if demand.poll > 0 => demand.poll.min(demand.usual_backlog),
                Some(_) => demand.usual_backlog,
                None if has_speed || demand.poll > 0 => 2 * demand.usual_backlog,
                None => u64::MAX,
            };
        }
        self.hosts.storage.read_demands = demands;
    }

    /// Responds to the waiting fetches whose next record has been read far enough.
    pub(super) fn wake_readers(&mut self) {
        for index in 0..self.hosts.storage.read_demands.len() {
            let ReadDemand { subscriber, partition, flow, .. } =
                self.hosts.storage.read_demands[index];
            let read = self.hosts.storage.reads[&(subscriber, partition)];
            let Some(size) = read.next.map(|record| self.ledger.size_of(record)) else { continue };
            if size <= read.lead.saturating_add_signed(read.ahead) || read.is_out_of_range {
                let (mut turn, mut nodes) = self.turn(Node::Broker(flow.leader));
                if let Some(broker) = nodes.broker(flow.leader) {
                    broker.wake_consumers(partition, &mut turn);
                }
            } else if read.limit == Some(ReadLimit::PollInterval)
                && let Subscriber::Group(group) = subscriber
                && let Some(member) =
                    self.group_at(group).owner_of(partition).filter(|member| member.work.is_empty())
            {
                self.at_member(member.id.consumer, GroupConsumer::go_on);
            }
        }
    }
}
