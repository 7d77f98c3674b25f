//! How followers share networks, disks and replication quotas. Sizes are bytes, and rates are bytes per second.
//!
//! A follower has one fetcher for each leader, with one request in flight (`AbstractFetcherManager`). Connections are assumed
//! to get equal shares of a saturated link or disk, and the partitions of a fetcher equal shares of its responses.

use std::collections::BTreeMap;

use crate::ids::BrokerId;
use crate::lag::Millis;
use crate::sorting::InsertAll;
use crate::throttle::FOLLOWER_PERCENT;

/// The default of `replica.fetch.max.bytes`. Source: `ReplicationConfigs`.
pub const FETCH_MAX: u32 = 1 << 20;
/// The default of `replica.socket.receive.buffer.bytes`.
pub const SOCKET_BUFFER: u32 = 64 << 10;
/// The default of `replica.fetch.response.max.bytes`.
const RESPONSE_MAX: u64 = 10 << 20;
/// The least time that a fetch is assumed to take, in microseconds.
const CYCLE_MIN: u64 = 1_000;
/// A copy that is only so much faster than the writes owes that to rounding, and gains nothing.
const ROUNDING_MAX: u64 = 400;
/// The weight of a fetcher, which its partitions divide. Every number up to 16 divides it.
const WEIGHT: u128 = 720_720;

/// A rate of a broker that its fetches share.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Hash, Debug)]
pub enum Resource {
    LeaderThrottle,
    FollowerThrottle,
    Sending,
    Receiving,
    Disk,
    /// The TCP window of the connection to this leader, which the partitions of a fetcher share.
    SocketBuffer(BrokerId),
}

/// What producers leave of each resource that has a limit.
pub type Resources = BTreeMap<(BrokerId, Resource), u64>;

/// The replication of one partition to one follower.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Flow {
    pub leader: BrokerId,
    pub follower: BrokerId,
    pub write_rate: u64,
    /// Whether it takes all that it can get, instead of the write rate.
    pub is_behind: bool,
    /// A member of the ISR is never throttled, and is served from the page cache.
    pub is_in_sync: bool,
    /// Whether it is in `leader.replication.throttled.replicas`.
    pub is_listed_on_leader: bool,
    /// Whether it is in `follower.replication.throttled.replicas`.
    pub is_listed_on_follower: bool,
    pub round_trip: Millis,
}

/// How much one round trip can carry.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug, Default)]
pub struct FetchSizes {
    /// `replica.fetch.max.bytes`
    pub partition: Option<u32>,
    /// `replica.socket.receive.buffer.bytes`
    pub socket: Option<u32>,
}

/// Why a flow is not faster.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub enum LimitedBy {
    /// It keeps up.
    Writes,
    Resource(BrokerId, Resource),
    RoundTrip(Millis),
    /// No speed is given, or one that a single fetcher can't use.
    FetchSize,
    /// Each producer waits for this round trip before its next batch is appended.
    BatchSize(Millis),
}

/// What a flow gets.
#[derive(Clone, Copy, PartialEq, Eq, Hash, Debug)]
pub struct Share {
    pub rate: u64,
    pub limited_by: LimitedBy,
}

impl Flow {
    pub(crate) fn fetcher(&self) -> (BrokerId, BrokerId) {
        (self.leader, self.follower)
    }

    fn hardware(&self) -> impl Iterator<Item = (BrokerId, Resource)> {
        let read = (!self.is_in_sync).then_some((self.leader, Resource::Disk));
        [
            (self.leader, Resource::Sending),
            (self.follower, Resource::Receiving),
            (self.follower, Resource::Disk),
        ]
        .into_iter()
        .chain(read)
    }

    /// Subtracts a rate of this flow from the networks and disks that it uses.
    pub fn take_from(&self, resources: &mut Resources, rate: u64) {
        for key in self.hardware() {
            resources.entry(key).and_modify(|left| *left = left.saturating_sub(rate));
        }
    }

    fn quotas(&self) -> impl Iterator<Item = (BrokerId, Resource)> {
        let leader = self.is_listed_on_leader.then_some((self.leader, Resource::LeaderThrottle));
        leader.into_iter().chain(
            self.is_listed_on_follower.then_some((self.follower, Resource::FollowerThrottle)),
        )
    }

    fn socket(&self) -> (BrokerId, Resource) {
        (self.follower, Resource::SocketBuffer(self.leader))
    }

    /// Whether the socket buffer or the size of a response limits a round trip.
    fn distance_limit(&self, response: u64, sizes: FetchSizes) -> LimitedBy {
        let (broker, socket) = self.socket();
        if sizes.window() < response {
            LimitedBy::Resource(broker, socket)
        } else {
            LimitedBy::RoundTrip(self.round_trip)
        }
    }

    fn limits(&self) -> impl Iterator<Item = (BrokerId, Resource)> {
        self.quotas()
            .filter(|_| !self.is_in_sync)
            .chain(self.hardware())
            .chain((self.round_trip > 0).then(|| self.socket()))
    }
}

impl FetchSizes {
    /// The most that a fetcher receives in one round trip.
    #[must_use]
    pub fn window(self) -> u64 {
        u64::from(self.socket.unwrap_or(SOCKET_BUFFER)).min(RESPONSE_MAX)
    }

    /// The size of a response for so many partitions that are behind.
    #[must_use]
    pub fn response(self, partitions: u64) -> u64 {
        (partitions * u64::from(self.partition.unwrap_or(FETCH_MAX))).min(RESPONSE_MAX)
    }
}

/// The bytes that a rate carries in a time.
#[must_use]
pub fn bytes_in(rate: u64, time: Millis) -> u64 {
    (u128::from(rate) * u128::from(time) / 1_000).try_into().unwrap_or(u64::MAX)
}

/// How long a rate takes for so many bytes; `None` for a rate of 0.
#[must_use]
pub fn time_for(bytes: u64, rate: u64) -> Option<Millis> {
    (u128::from(bytes) * 1_000).checked_div(rate.into())?.try_into().ok()
}

/// The most that a flow can use: its part of one response for each round trip and transfer.
fn ceiling(flow: &Flow, behind: u64, resources: &Resources, sizes: FetchSizes) -> Share {
    let (response, round_trip) = (sizes.response(behind), flow.round_trip * 1_000);
    let waiting = round_trip * response.div_ceil(sizes.window());
    let slowest = flow.hardware().filter_map(|key| Some((*resources.get(&key)?, key))).min();
    let transfer = slowest.map_or(0, |(rate, _)| response * 1_000_000 / rate.max(1));
    let (cycle, limited_by) = match slowest {
        _ if waiting == 0 => (CYCLE_MIN, LimitedBy::FetchSize),
        Some((_, (broker, resource))) if transfer > waiting => {
            (waiting + transfer, LimitedBy::Resource(broker, resource))
        }
        _ => (waiting + transfer, flow.distance_limit(response, sizes)),
    };
    let rate = response / behind * 1_000_000 / cycle;
    if flow.is_behind || rate < flow.write_rate {
        Share { rate, limited_by }
    } else {
        Share { rate: flow.write_rate, limited_by: LimitedBy::Writes }
    }
}

/// The fetches of in-sync replicas count against the quotas. Source: `KafkaApis.sizeOfThrottledPartitions`,
/// `ReplicaFetcherThread.processPartitionData`.
fn available(flows: &[Flow], resources: &Resources) -> Resources {
    let mut left = resources.clone();
    for (key, rate) in &mut left {
        if key.1 == Resource::FollowerThrottle {
            *rate = *rate * FOLLOWER_PERCENT / 100;
        }
        let exempt =
            flows.iter().filter(|flow| flow.is_in_sync && flow.quotas().any(|it| it == *key));
        *rate = rate.saturating_sub(exempt.map(|flow| flow.write_rate).sum());
    }
    left
}

fn count_by_fetcher<'a>(
    flows: impl Iterator<Item = &'a Flow>,
) -> BTreeMap<(BrokerId, BrokerId), u64> {
    let mut counts = BTreeMap::new();
    flows.for_each(|flow| *counts.entry(flow.fetcher()).or_default() += 1);
    counts
}

/// The max-min fair rate of each flow: all rates rise together, and each stops at the first limit that it meets.
#[must_use]
pub fn share(flows: &[Flow], resources: &Resources, sizes: FetchSizes) -> Vec<Share> {
    let behind = count_by_fetcher(flows.iter().filter(|it| it.is_behind));
    let mut shares: Vec<Share> = flows
        .iter()
        .map(|it| ceiling(it, behind.get(&it.fetcher()).copied().unwrap_or(1), resources, sizes))
        .collect();
    let mut left = available(flows, resources);
    left.extend(flows.iter().filter_map(|flow| {
        Some((flow.socket(), (sizes.window() * 1_000).checked_div(flow.round_trip)?))
    }));
    // The index and the current rate of each flow that can still rise.
    let mut rising: Vec<(usize, u64)> = (0..flows.len()).map(|index| (index, 0)).collect();
    while !rising.is_empty() {
        let counts = count_by_fetcher(rising.iter().map(|(index, _)| &flows[*index]));
        let weight = |index: usize| WEIGHT / u128::from(counts[&flows[index].fetcher()]);
        let mut loads = BTreeMap::<_, u128>::new();
        for (index, _) in &rising {
            for key in flows[*index].limits().filter(|key| left.contains_key(key)) {
                *loads.entry(key).or_default() += weight(*index);
            }
        }
        let room = |rate: u64, load: u128| u128::from(rate) * WEIGHT / load;
        let rooms: BTreeMap<_, _> =
            loads.iter().map(|(key, load)| (*key, room(left[key], *load))).insert_all();
        let own =
            rising.iter().map(|(index, rate)| room(shares[*index].rate - rate, weight(*index)));
        let step = own.chain(rooms.values().copied()).min().unwrap_or(0);
        rising.retain_mut(|(index, rate)| {
            let (flow, share) = (&flows[*index], &mut shares[*index]);
            let is_at_ceiling = room(share.rate - *rate, weight(*index)) == step;
            let gain = (step * weight(*index) / WEIGHT) as u64;
            *rate += gain;
            for key in flow.limits() {
                left.entry(key).and_modify(|it| *it = it.saturating_sub(gain));
            }
            let saturated =
                flow.limits().find(|key| !is_at_ceiling && rooms.get(key) == Some(&step));
            if let Some((broker, resource)) = saturated {
                let limited_by = match resource {
                    Resource::SocketBuffer(_) => flow.distance_limit(RESPONSE_MAX, sizes),
                    _ => LimitedBy::Resource(broker, resource),
                };
                *share = Share { rate: *rate, limited_by };
            }
            !is_at_ceiling && saturated.is_none()
        });
    }
    for (flow, share) in flows.iter().zip(&mut shares).filter(|(flow, _)| !flow.is_in_sync) {
        if share.rate <= flow.write_rate + (flow.write_rate / 200).min(ROUNDING_MAX) {
            share.rate = share.rate.min(flow.write_rate);
        }
    }
    shares
}

/// How long a backlog lasts at a rate; `None` if it does not shrink.
#[must_use]
pub fn catch_up_time(backlog: u64, rate: u64, write_rate: u64) -> Option<Millis> {
    time_for(backlog, rate.saturating_sub(write_rate))
}

/// When each flow will have caught up with its backlog; `None` for never. One that has leaves its share to the others.
#[must_use]
pub fn forecast(
    mut flows: Vec<Flow>,
    mut backlogs: Vec<u64>,
    resources: &Resources,
    sizes: FetchSizes,
) -> Vec<Option<Millis>> {
    let (mut ends, mut now): (_, Millis) = (vec![Some(0); flows.len()], 0);
    loop {
        let shares = share(&flows, resources, sizes);
        let time = |index: usize| {
            catch_up_time(backlogs[index], shares[index].rate, flows[index].write_rate)
                .filter(|_| flows[index].is_behind)
        };
        let times: Vec<_> = (0..flows.len()).map(time).collect();
        let Some(step) = times.iter().flatten().copied().min() else {
            return ends
                .into_iter()
                .zip(shares)
                .map(|(end, it)| end.filter(|_| it.limited_by == LimitedBy::Writes))
                .collect();
        };
        now = now.saturating_add(step);
        for (index, flow) in flows.iter_mut().enumerate() {
            backlogs[index] = backlogs[index]
                .saturating_add(bytes_in(flow.write_rate, step))
                .saturating_sub(bytes_in(shares[index].rate, step));
            if times[index] == Some(step) {
                (flow.is_behind, flow.is_in_sync, ends[index]) = (false, true, Some(now));
            }
        }
    }
}
