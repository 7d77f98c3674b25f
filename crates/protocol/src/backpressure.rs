//! How brokers slow down producers. Sizes are bytes, and rates are bytes per second.
//!
//! Under any `acks`, a leader appends no more than its network and its disk can take. With `acks=all`, a slow follower also
//! slows down the producers.
//!
//! A broker handles one request of a connection at a time (`SocketServer.processCompletedReceives`), so each producer has
//! one unacknowledged batch in a partition's log. A follower has caught up when it reaches the log end of its previous fetch
//! (`Replica.updateFetchStateOrThrow`). A follower that gets all those batches in two fetches therefore stays in the ISR.

use std::collections::BTreeMap;

use crate::bandwidth::{self, FetchSizes, Flow, LimitedBy, Resource, Resources, Share, bytes_in};
use crate::lag::Millis;
use crate::{BrokerId, PartitionId};

/// The end of a flow that is a client. No broker has this id.
pub const CLIENTS: BrokerId = BrokerId(u8::MAX);

/// The most consumers that have flows of their own.
const CONSUMERS_MAX: u8 = 100;

/// The end of a flow that is the consumer with this number. No broker has this id either.
#[must_use]
pub fn consumer_id(number: u8) -> BrokerId {
    BrokerId(CLIENTS.0 - 1 - number.min(CONSUMERS_MAX))
}

/// The producers that share a write rate. Each of them writes to every partition of the traffic.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Producers {
    pub count: u32,
    /// `batch.size`
    pub batch_size: u32,
}

impl Producers {
    /// The most producers.
    pub const COUNT_MAX: u32 = 100_000;
    /// The default of `batch.size`. Source: `ProducerConfig`.
    pub const BATCH_SIZE: u32 = 16_384;
    /// The default of `max.request.size`. A broker's default `message.max.bytes` allows no larger batch either.
    pub const BATCH_SIZE_MAX: u32 = 1 << 20;
    /// One producer with the default settings.
    pub const ONE: Producers = Producers { count: 1, batch_size: Producers::BATCH_SIZE };

    /// So many producers that they keep their rate, and have room for every write.
    pub const UNLIMITED: Producers = Producers { count: u32::MAX, ..Producers::ONE };

    /// The most that awaits acknowledgement in a partition's log.
    #[must_use]
    pub fn unacknowledged(self) -> u64 {
        u64::from(self.count) * u64::from(self.batch_size)
    }

    /// A record that is larger than `batch.size` gets a batch of its own size. Source: `RecordAccumulator.append`.
    #[must_use]
    pub fn with_records_of(self, bytes: u64) -> Producers {
        Producers { batch_size: self.batch_size.max(bytes as u32), ..self }
    }

    /// Two sets of producers that write to one partition.
    #[must_use]
    pub fn with(self, other: Producers) -> Producers {
        let count = self.count + other.count;
        Producers {
            count,
            batch_size: ((self.unacknowledged() + other.unacknowledged()) / u64::from(count.max(1)))
                as u32,
        }
    }

    /// The round trips in which a follower fetches one request of each producer. The first append completes the waiting
    /// fetch (`DelayedFetch.tryComplete`), so the other requests need a second one. Each response takes whole round trips.
    fn round_trips(self, request: u64, sizes: FetchSizes) -> u64 {
        let others = u64::from(self.count.saturating_sub(1)) * request;
        request.div_ceil(sizes.window()) + others.div_ceil(sizes.window())
    }
}

/// What producers want to write to a partition.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Demand {
    pub partition: PartitionId,
    pub leader: BrokerId,
    pub rate: u64,
    /// The producers, if they use `acks=all` and their number is known. Others don't wait for a follower.
    pub producers: Option<Producers>,
    /// The most that its producers write at these round trips, if that is less than the rate.
    pub own_limit: Option<SlowestReplica>,
}

/// The member of an ISR that sets the producers' rate.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct SlowestReplica {
    pub broker: BrokerId,
    pub share: Share,
    /// Whether the limit is the rate at which the leader can append, and not a follower's fetches.
    pub is_leader: bool,
}

/// Everything that decides how fast producers can write.
#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub struct Workload {
    pub demands: Vec<Demand>,
    pub flows: Vec<(PartitionId, Flow)>,
    /// What the producers that don't wait for a follower leave.
    pub resources: Resources,
    /// The [`append_limit`] of each broker that has one.
    pub append_limits: BTreeMap<BrokerId, Share>,
    pub sizes: FetchSizes,
    /// `replica.lag.time.max.ms`
    pub lag_time: Millis,
}

impl Workload {
    /// The partitions whose producers get less than their demand.
    #[must_use]
    pub fn limits(mut self) -> Vec<(PartitionId, SlowestReplica)> {
        for demand in &mut self.demands {
            demand.rate = demand.own_limit.map_or(demand.rate, |limit| limit.share.rate);
        }
        let mut limits = self.limits_of_isrs();
        for (&leader, &limit) in &self.append_limits {
            self.limit_appends(leader, limit, &mut limits);
        }
        for demand in &self.demands {
            let is_limited = limits.iter().any(|(partition, _)| *partition == demand.partition);
            limits
                .extend(demand.own_limit.filter(|_| !is_limited).map(|it| (demand.partition, it)));
        }
        limits
    }

    /// Divides what a leader can append among its partitions. Those that need less than an equal share leave the rest to the others.
    fn limit_appends(
        &self,
        leader: BrokerId,
        mut left: Share,
        limits: &mut Vec<(PartitionId, SlowestReplica)>,
    ) {
        let mut needs = Vec::new();
        for demand in self.demands.iter().filter(|demand| demand.leader == leader) {
            let limit = limits.iter().find(|(partition, _)| *partition == demand.partition);
            let rate = limit.map_or(demand.rate, |(_, replica)| replica.share.rate);
            let index = needs.partition_point(|(other, _)| *other <= rate);
            needs.insert(index, (rate, demand.partition));
        }
        for (index, &(rate, partition)) in needs.iter().enumerate() {
            let share = Share { rate: left.rate / (needs.len() - index) as u64, ..left };
            left.rate -= rate.min(share.rate);
            if share.rate < rate {
                limits.retain(|(other, _)| *other != partition);
                limits.push((partition, SlowestReplica { broker: leader, share, is_leader: true }));
            }
        }
    }

    /// The limits of the producers that wait for their ISR. The slowest leave their unused shares to the others.
    fn limits_of_isrs(&mut self) -> Vec<(PartitionId, SlowestReplica)> {
        let mut open = self.demands.clone();
        open.retain(|demand| demand.producers.is_some());
        if open.is_empty() {
            return Vec::new();
        }
        for demand in &open {
            self.flows.push((demand.partition, appends(demand)));
            self.set_rate(demand.partition, demand.rate);
        }
        let mut limits = Vec::new();
        loop {
            let flows = Vec::from_iter(self.flows.iter().map(|(_, flow)| *flow));
            let shares = bandwidth::share(&flows, &self.resources, self.sizes);
            let limited = Vec::from_iter(
                open.iter()
                    .filter_map(|demand| Some((demand.partition, self.slowest(demand, &shares)?))),
            );
            let Some(least) = limited.iter().map(|(_, replica)| replica.share.rate).min() else {
                return limits;
            };
            for (partition, replica) in
                limited.into_iter().filter(|(_, replica)| replica.share.rate == least)
            {
                self.set_rate(partition, least);
                open.retain(|demand| demand.partition != partition);
                limits.push((partition, replica));
            }
        }
    }

    fn set_rate(&mut self, partition: PartitionId, rate: u64) {
        for (_, flow) in self.flows.iter_mut().filter(|(id, _)| *id == partition) {
            flow.write_rate = rate;
            flow.is_behind &= !flow.is_in_sync;
        }
    }

    /// The slowest replica that is slower than a demand and stays in the ISR.
    fn slowest(&self, demand: &Demand, shares: &[Share]) -> Option<SlowestReplica> {
        let members = self
            .flows
            .iter()
            .zip(shares)
            .filter(|((id, flow), _)| *id == demand.partition && flow.is_in_sync)
            .filter(|((_, flow), _)| flow.follower < consumer_id(CONSUMERS_MAX));
        members
            .filter_map(|((_, flow), share)| {
                let share = self.ack_rate(flow, *share, demand.producers?, shares)?;
                let (broker, is_leader) = (flow.follower, flow.leader == CLIENTS);
                (share.rate < demand.rate).then_some(SlowestReplica { broker, share, is_leader })
            })
            .min_by_key(|replica| replica.share.rate)
    }

    /// The rate at which a replica lets writes be acknowledged; `None` if the replica would fall behind instead.
    fn ack_rate(
        &self,
        flow: &Flow,
        share: Share,
        producers: Producers,
        shares: &[Share],
    ) -> Option<Share> {
        // Writes that wait for followers can't take the link or the disk that those followers need.
        if flow.leader == CLIENTS {
            return Some(share);
        }
        let fetched = || {
            let all = self.flows.iter().map(|(_, other)| other).zip(shares);
            all.filter(|(other, share)| other.fetcher() == flow.fetcher() && share.rate > 0)
        };
        let (partitions, batches) = (fetched().count() as u64, producers.unacknowledged());
        let fetch_size = self.sizes.response(partitions).checked_div(partitions)?;
        if batches > 2 * fetch_size
            || 2 * batches.min(fetch_size) > bytes_in(share.rate, self.lag_time)
        {
            return None;
        }
        // A producer's request has a batch for each partition, which is smaller if that partition gets fewer writes.
        let request = fetched()
            .map(|(_, other)| {
                u64::from(producers.batch_size) * other.rate.min(share.rate) / share.rate.max(1)
            })
            .sum();
        let by_distance = (batches * 1_000)
            .checked_div(flow.round_trip * producers.round_trips(request, self.sizes))
            .map(|rate| Share { rate, limited_by: LimitedBy::BatchSize(flow.round_trip) });
        // A copy fills every response of its fetcher. A batch waits for the response under way, and then for its own.
        let copies =
            || fetched().filter(|(other, share)| !other.is_in_sync && fills_responses(share));
        let by_copies = copies().next().map(|(_, copy)| {
            let (count, total) =
                (copies().count() as u64, fetched().map(|(_, share)| share.rate).sum::<u64>());
            let two_responses = 2 * self.sizes.response(count) + (partitions - count) * batches;
            Share {
                rate: (u128::from(total) * u128::from(batches) / u128::from(two_responses)) as u64,
                ..*copy
            }
        });
        [share].into_iter().chain(by_distance).chain(by_copies).min_by_key(|limit| limit.rate)
    }
}

/// The most that a broker can append as a leader: every append arrives over its network, and is written to its disk.
#[must_use]
pub fn append_limit(broker: BrokerId, network: Option<u64>, disk: Option<u64>) -> Option<Share> {
    [(network, Resource::Receiving), (disk, Resource::Disk)]
        .into_iter()
        .filter_map(|(speed, resource)| {
            Some(Share { rate: speed?, limited_by: LimitedBy::Resource(broker, resource) })
        })
        .min_by_key(|limit| limit.rate)
}

fn fills_responses(share: &Share) -> bool {
    matches!(share.limited_by, LimitedBy::Resource(_, resource) if !matches!(resource, Resource::LeaderThrottle | Resource::FollowerThrottle))
}

/// A leader's appends use its network and its disk as a follower's fetches do.
fn appends(demand: &Demand) -> Flow {
    Flow {
        leader: CLIENTS,
        follower: demand.leader,
        write_rate: demand.rate,
        is_behind: false,
        is_in_sync: true,
        is_listed_on_leader: false,
        is_listed_on_follower: false,
        round_trip: 0,
    }
}
