//! Sets the rates of producers that a leader or a member of its ISR slows down, by `highwater_protocol::backpressure`.

use std::rc::Rc;

use highwater_protocol::backpressure::{Demand, SlowestReplica, Workload};
use highwater_protocol::bandwidth::{Flow, LimitedBy, Resource, Share};
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_protocol::sorting::InsertAll;
use highwater_protocol::{BrokerId, PartitionId};

use super::Cluster;
use crate::capacity::{Limit, Transfer, WriteLimits};
use crate::send_buffer::{BufferRates, SendBuffer};
use crate::table::SmallMap;
use crate::traffic::Load;

/// Producers leave a few bytes per second of a limit unused, so that rounding never puts a follower behind.
fn usable(limit: u64) -> u64 {
    limit - (limit / 1_000).min(40)
}

impl Cluster {
    /// For how long the producers have been slowed so far.
    #[doc(hidden)]
    #[must_use]
    pub fn slowed_time(&self) -> Millis {
        let shortfall = self.traffic().shortfall();
        shortfall.time.saturating_sub(shortfall.counted_until.saturating_sub(self.now))
    }

    /// For how long `send()` has blocked so far.
    #[doc(hidden)]
    #[must_use]
    pub fn blocked_time(&self) -> Millis {
        let shortfall = self.traffic().shortfall();
        shortfall.blocked.saturating_sub(shortfall.blocked_until.saturating_sub(self.now))
    }

    /// Whether the run would have gone differently if traffic without a number of producers had come from a few.
    #[doc(hidden)]
    #[must_use]
    pub fn assumes_many_producers(&self) -> bool {
        self.hosts.storage.assumes_many_producers
    }

    /// Whether traffic without a number of producers has buffered more than one producer can.
    #[doc(hidden)]
    #[must_use]
    pub fn assumes_large_buffers(&self) -> bool {
        self.hosts.storage.assumes_large_buffers
    }

    /// Whether the traffic is more than some broker can receive, store or send to its followers.
    #[doc(hidden)]
    #[must_use]
    pub fn lacks_capacity(&self) -> bool {
        self.append_limits().any(|(broker, limit)| {
            let (mut received, mut sent) = (0, 0);
            for load in self.traffic().offered_loads() {
                let Some(state) = self.registration(load.partition) else { continue };
                received += load.rate * u64::from(state.replicas.contains(&broker));
                if state.leader == Some(broker) {
                    sent += load.rate * (state.replicas.len() as u64 - 1);
                }
            }
            let network = self.hosts.limit(broker, Limit::NetworkSpeed);
            limit.rate < received || network.is_some_and(|speed| speed.bytes < sent)
        })
    }

    pub(super) fn note_unnamed_producers(&mut self) {
        let (traffic, storage) = (&self.producer.traffic, &mut self.hosts.storage);
        let is_unnamed = |partition| {
            traffic.offered_loads().any(|load| {
                (load.partition, load.acks, load.producers) == (partition, Acks::All, None)
            })
        };
        storage.assumes_many_producers |=
            storage.transfers.iter().any(|Transfer { partition, flow, share, .. }| {
                flow.is_in_sync
                    && flow.is_behind
                    && share.rate < flow.write_rate
                    && is_unnamed(*partition)
            });
    }

    /// Gives a buffer to each partition whose producers slow down, and updates the rates of all buffers.
    pub(super) fn limit_producers(&mut self) {
        let loads = self.loads_that_can_wait();
        if loads.is_empty() {
            return;
        }
        let limits = self.write_limits(&loads);
        let rates = Vec::from_iter(loads.iter().map(|load| (load, self.send_rate(load, &limits))));
        for &(load, sent) in &rates {
            let slowest = self.slowest_replica(load.partition, &limits);
            let saturates_leader = slowest.is_some_and(|slowest| {
                slowest.is_leader
                    && (load.waiting_producers().is_none() || self.is_saturated(slowest.broker))
            });
            let is_of_producers =
                slowest.is_some_and(|it| self.is_limited_by_producers(it, load.acks));
            let buffers = &mut self.producer.traffic.buffers;
            let is_in_use =
                buffers.get(&load.partition).is_some_and(|buffer| buffer.next_at.is_some());
            if sent >= load.rate && !is_in_use {
                buffers.remove(&load.partition);
                continue;
            }
            let buffer = buffers.get_or_insert_with(load.partition, || SendBuffer::new(load.acks));
            (buffer.producers, buffer.interval) = (load.producers, load.interval);
            (buffer.acks, buffer.slowest, buffer.inflow) = (load.acks, slowest, load.accepted);
            (buffer.saturates_leader, buffer.is_limited_by_producers) =
                (saturates_leader, is_of_producers);
            buffer.set_rates(BufferRates { offered: load.rate, sent }, self.now);
        }
    }

    /// The replica that limits a partition. If the round trip is the limit, it is the end of the link with the longer delay.
    fn slowest_replica(
        &self,
        partition: PartitionId,
        limits: &WriteLimits,
    ) -> Option<SlowestReplica> {
        let mut slowest = *limits.slowest.get(&partition)?;
        let leader =
            limits.workload.demands.iter().find(|demand| demand.partition == partition)?.leader;
        let delay = |id| self.broker(id).map(|broker| broker.slow);
        let is_by_distance = matches!(
            slowest.share.limited_by,
            LimitedBy::BatchSize(_)
                | LimitedBy::RoundTrip(_)
                | LimitedBy::Resource(_, Resource::SocketBuffer(_))
        );
        if is_by_distance && delay(leader) > delay(slowest.broker) {
            slowest.broker = leader;
        }
        Some(slowest)
    }

    /// The offered load of each partition, unless no producer can be slowed.
    fn loads_that_can_wait(&self) -> Vec<Load> {
        let traffic = self.traffic();
        if traffic.buffers.is_empty()
            && traffic.offered_loads().all(|load| load.waiting_producers().is_none())
            && !traffic.running_sources().any(|source| self.is_limited_by_round_trips(source))
            && !self.has_saturated_leader()
        {
            return Vec::new();
        }
        let mut loads = SmallMap::<PartitionId, Load>::new();
        for mut load in traffic.offered_loads() {
            if let Some(other) = loads.get(&load.partition) {
                load.rate += other.rate;
                load.accepted += other.accepted;
                load.interval = load.interval.max(other.interval);
                load.producers =
                    load.producers.zip(other.producers).map(|(one, other)| one.with(other));
                if load.acks == Acks::All {
                    load.acks = other.acks;
                }
            }
            loads.insert(load.partition, load);
        }
        // A buffer still drains after its traffic has stopped.
        for load in traffic.loads() {
            loads.get_or_insert_with(load.partition, || Load { rate: 0, accepted: 0, ..load });
        }
        loads.values().copied().collect()
    }

    /// Whether some leader is offered more than it can append.
    fn has_saturated_leader(&self) -> bool {
        let total: u64 = self.traffic().offered_loads().map(|load| load.rate).sum();
        self.append_limits().any(|(broker, limit)| limit.rate < total && self.is_saturated(broker))
    }

    fn is_saturated(&self, leader: BrokerId) -> bool {
        let loads = self.traffic().offered_loads();
        let own = loads.filter(|load| self.appending_leader(load) == Some(leader));
        let rate = own.map(|load| load.rate).sum();
        self.hosts.append_limit(leader).is_some_and(|limit| limit.rate < rate)
    }

    fn append_limits(&self) -> impl Iterator<Item = (BrokerId, Share)> {
        self.brokers
            .iter()
            .filter_map(|broker| Some((broker.id, self.hosts.append_limit(broker.id)?)))
    }

    /// The offered rate, or one that also clears the backlog at once. Rounding keeps that rate from changing with every write.
    fn wanted_rate(&self, load: &Load) -> u64 {
        let buffer = self.traffic().buffers.get(&load.partition);
        buffer.map_or(load.rate, |buffer| {
            let backlog = buffer.bytes() + self.hosts.storage.arriving(load.partition);
            2 * load.rate + backlog.next_power_of_two()
        })
    }

    fn send_rate(&self, load: &Load, limits: &WriteLimits) -> u64 {
        let has_demand =
            limits.workload.demands.iter().any(|demand| demand.partition == load.partition);
        match limits.slowest.get(&load.partition).map(|replica| replica.share.rate) {
            Some(limit) if limit < load.rate => usable(limit),
            Some(limit) => load.rate.max(usable(limit)),
            None if has_demand => self.wanted_rate(load),
            // An outage does not make producers faster.
            None => match self.traffic().buffers.get(&load.partition) {
                Some(buffer) if load.rate == 0 || buffer.rates.sent < load.rate => {
                    buffer.rates.sent
                }
                _ => load.rate,
            },
        }
    }

    /// Computes the limits again if the workload has changed.
    fn write_limits(&mut self, loads: &[Load]) -> Rc<WriteLimits> {
        let flows = Vec::from_iter(self.flows());
        let demands = Vec::from_iter(loads.iter().filter_map(|load| {
            let producers = load.waiting_producers();
            let leader = match producers {
                Some(_) => self.replicating_leader(load, &flows)?,
                None => self.appending_leader(load)?,
            };
            let (partition, rate) = (load.partition, self.wanted_rate(load));
            let own_limit = self.limit_of_producers(partition, rate);
            Some(Demand { partition, leader, rate, producers, own_limit })
        }));
        let workload = self.workload(demands, flows);
        let known = &mut self.hosts.storage.write_limits;
        known.take_if(|limits| limits.workload != workload);
        Rc::clone(known.get_or_insert_with(|| {
            Rc::new(WriteLimits {
                slowest: workload.clone().limits().into_iter().collect(),
                workload,
            })
        }))
    }

    fn workload(&self, demands: Vec<Demand>, mut flows: Vec<(PartitionId, Flow)>) -> Workload {
        // A consumer that keeps up reads as much as the producers write. The rate of any other does not depend on them.
        flows.extend(self.hosts.storage.read_demands.iter().map(|read| {
            let is_limited = self.limited_read(read.subscriber, read.partition).is_some();
            (if is_limited { PartitionId(u16::MAX) } else { read.partition }, read.flow)
        }));
        let resources = self.resources(|partition| {
            demands.iter().all(|demand| demand.partition != partition || demand.producers.is_none())
        });
        Workload {
            demands,
            flows,
            resources,
            append_limits: self.append_limits().insert_all(),
            sizes: self.config().broker_settings.fetch_sizes,
            lag_time: self.config.timings.replica_lag_time_max,
        }
    }

    /// The rates to which the ISRs hold a client that is simulated outside the cluster.
    pub(crate) fn external_write_limits(&self, demands: Vec<Demand>) -> Vec<(PartitionId, Share)> {
        let limits = self.workload(demands, self.flows().collect()).limits().into_iter();
        limits
            .map(|(id, SlowestReplica { share, .. })| {
                (id, Share { rate: usable(share.rate), ..share })
            })
            .collect()
    }

    /// The leader that appends a load, if its whole ISR fetches from it.
    fn replicating_leader(&self, load: &Load, flows: &[(PartitionId, Flow)]) -> Option<BrokerId> {
        let leader = self.appending_leader(load)?;
        let fetches = |member| {
            flows.iter().any(|(id, flow)| {
                (*id, flow.leader, flow.follower) == (load.partition, leader, member)
            })
        };
        let isr = self.replica(leader, load.partition)?.leadership()?.isr.maximal();
        isr.iter().all(|member| member == leader || fetches(member)).then_some(leader)
    }
}
