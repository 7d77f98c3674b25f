//! How fast MirrorMaker copies records that have sizes. Its consumer has one connection to each leader, as a follower has.

use highwater_protocol::Offset;
use highwater_protocol::backpressure::{CLIENTS, Demand};
use highwater_protocol::bandwidth::{
    self, FetchSizes, Flow, LimitedBy, Resource, Resources, bytes_in,
};
use highwater_protocol::lag::Millis;
use highwater_protocol::log::ReplicaLog;
use highwater_protocol::mirror::PRODUCER;

use super::state::{MirrorState, Pair, PairTurn, Task};
use crate::capacity::Inflow;
use crate::mirror::Bandwidth;

/// The longest time between two updates of the rates.
pub(super) const UPDATE_INTERVAL: Millis = 500;

/// Without a load no records are added, so a task that is behind takes longer for each.
const INTERVAL_WITHOUT_LOAD: Millis = 5_000;

/// MirrorMaker gains nothing on the writes to some partition. The rates are those of all partitions.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct SlowMirror {
    pub rate: u64,
    pub write_rate: u64,
    pub limit: MirrorLimit,
}

/// Why MirrorMaker is not faster.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum MirrorLimit {
    LinkSpeed,
    SocketBuffer,
    FetchSize,
    Target,
}

impl Task {
    /// Its rate while it can't copy the writes as they arrive.
    pub(super) fn limited_rate(&self) -> Option<u64> {
        let (_, share) = self.transfer?;
        (share.limited_by != LimitedBy::Writes).then_some(share.rate.max(1))
    }
}

impl Pair<'_> {
    #[must_use]
    pub fn slow_mirror(self) -> Option<SlowMirror> {
        let transfers = || self.maker.tasks.iter().filter_map(|task| task.transfer);
        let (flow, share) = transfers().find(|(flow, share)| {
            share.limited_by != LimitedBy::Writes && share.rate <= flow.write_rate
        })?;
        let limit = match share.limited_by {
            LimitedBy::Resource(CLIENTS, Resource::SocketBuffer(_)) => MirrorLimit::SocketBuffer,
            LimitedBy::Resource(CLIENTS, _) => MirrorLimit::LinkSpeed,
            LimitedBy::RoundTrip(time) if time == flow.round_trip => MirrorLimit::FetchSize,
            LimitedBy::FetchSize => MirrorLimit::FetchSize,
            _ => MirrorLimit::Target,
        };
        Some(SlowMirror {
            rate: transfers().map(|(flow, share)| share.rate.min(flow.write_rate)).sum(),
            write_rate: transfers().map(|(flow, _)| flow.write_rate).sum(),
            limit,
        })
    }

    /// How long the tasks that gain on the writes need for their backlog at the present rates; `None` without such a task.
    #[must_use]
    pub fn time_to_catch_up(self) -> Option<Millis> {
        let time = |task: &Task| {
            let ((flow, share), log) = (task.transfer?, &self.source_leader(task)?.log);
            bandwidth::catch_up_time(self.unread_bytes(task, log), share.rate, flow.write_rate)
        };
        self.maker.tasks.iter().filter_map(time).max()
    }

    /// The newest committed record of a load, while a task keeps up. The task leaves it until the next record or a fault, so
    /// that the mirror has a lag, as it has between Kafka's records.
    pub(super) fn unfinished_record(self, task: &Task) -> Option<Offset> {
        if self.source.refinement.mirrored.is_some() {
            return None;
        }
        task.transfer.filter(|(flow, _)| flow.write_rate > 0 && task.limited_rate().is_none())?;
        let log = &self.source_leader(task)?.log;
        let newest = Offset(log.high_watermark().0.checked_sub(1)?);
        (self.source.ledger.size_of(log.entry(newest)?.record) > 0).then_some(newest)
    }

    /// How many of the records that MirrorMaker has yet to copy are only waiting for the rest of their writes.
    #[must_use]
    pub fn unfinished_records(self) -> u32 {
        self.maker.tasks.iter().filter_map(|task| self.unfinished_record(task)).count() as u32
    }

    fn unread_bytes(self, task: &Task, log: &ReplicaLog) -> u64 {
        self.source.ledger.sizes.sum(log.range(self.position_in(task, log).0, log.high_watermark()))
    }

    /// `None` unless the task has bytes to copy, and can copy them.
    fn flow(self, task: &Task) -> Option<Flow> {
        let leader =
            self.source_leader(task).filter(|_| self.state_of(task) == MirrorState::Copying)?;
        let (storage, log) = (&self.source.hosts.storage, &leader.log);
        let is_held = self.source.holds_records(task.partition);
        let write_rate = if is_held { 0 } else { storage.growth(leader.broker, task.partition) };

        let on_link =
            2 * storage.tolerance(task.partition) + bytes_in(write_rate, 3 * self.config().delay);
        let is_behind = self.unread_bytes(task, log) > on_link;
        (is_behind || write_rate > 0).then_some(Flow {
            leader: leader.broker,
            follower: CLIENTS,
            write_rate,
            is_behind,
            is_in_sync: false,
            is_listed_on_leader: false,
            is_listed_on_follower: false,
            round_trip: 2 * self.config().delay,
        })
    }

    /// How many bytes a task that is behind fetches at once. It takes longer for them than two records take to be written,
    /// so that it never runs out of records while the load continues.
    pub(super) fn response_size(self, task: &Task) -> Option<u64> {
        let load = self.source.traffic().loads().find(|load| load.partition == task.partition);
        let time =
            2 * (load.map_or(INTERVAL_WITHOUT_LOAD, |load| load.interval) + self.config().delay);
        Some(bytes_in(task.limited_rate()?, time))
    }

    fn inflow(self, task: &Task) -> Option<Inflow> {
        let (partition, ledger) = (task.partition, &self.target.ledger);
        let in_flight =
            task.memory.writes.front().map(|write| ledger.batch_size(ledger.batch(write.batch)));
        let log = &self.target.acting_leader(partition)?.log;
        let latest = log
            .entries()
            .last()
            .filter(|entry| self.target.is_plain_traffic(entry.record))
            .map(|entry| ledger.size_of(entry.record));
        Some(Inflow {
            partition,
            rate: task.transfer?.1.rate,
            leader: self.target_leader(partition)?,
            record_size: in_flight.max(latest).unwrap_or(0),
        })
    }
}

impl PairTurn<'_> {
    /// Shares the link again if a flow or the target has changed, and tells the target what is written to it.
    pub(super) fn update_rates(&mut self, has_changed: bool) {
        let pair = self.view();
        let flows = Vec::from_iter(pair.maker.tasks.iter().map(|task| pair.flow(task)));
        let known = pair.maker.tasks.iter().map(|task| task.transfer.map(|(flow, _)| flow));
        if has_changed || !known.eq(flows.iter().copied()) {
            self.share_link(&flows);
            self.wait_for_target();
        }
        let pair = self.view();
        self.target.hosts.storage.inflows =
            pair.maker.tasks.iter().filter_map(|task| pair.inflow(task)).collect();
        self.maker.rates_due = self.source.now + UPDATE_INTERVAL;
    }

    /// MirrorMaker writes with `acks=all`, so the target's slowest in-sync replica limits it.
    fn wait_for_target(&mut self) {
        let inflows = self.maker.tasks.iter().filter_map(|task| self.view().inflow(task));
        let demands = inflows.map(|Inflow { partition, leader, rate, .. }| Demand {
            partition,
            leader,
            rate,
            producers: Some(PRODUCER),
            own_limit: None,
        });
        for (partition, limit) in self.target.external_write_limits(demands.collect()) {
            let task = self.maker.tasks.iter_mut().find(|task| task.partition == partition);
            if let Some((_, share)) = task.and_then(|task| task.transfer.as_mut()) {
                *share = limit;
            }
        }
    }

    fn share_link(&mut self, flows: &[Option<Flow>]) {
        let config = self.maker.config;
        let mut resources = Resources::new();
        if let Some(Bandwidth::BytesPerSecond(speed)) = config.bandwidth {
            resources.insert((CLIENTS, Resource::Receiving), speed);
        }
        let sizes = FetchSizes {
            partition: Some(config.settings.partition_fetch_max),
            socket: Some(config.settings.receive_buffer),
        };
        let active = Vec::from_iter(flows.iter().flatten().copied());
        let mut shares = bandwidth::share(&active, &resources, sizes).into_iter();
        for (task, flow) in self.maker.tasks.iter_mut().zip(flows) {
            task.transfer = flow.and_then(|flow| Some((flow, shares.next()?)));
        }
    }
}
