//! Moves bytes from leaders to followers, at the rates of `highwater_protocol::bandwidth`. A fetch returns an entry once its
//! bytes have arrived, so replication itself works as it does without sizes.

use highwater_protocol::bandwidth::{
    self, Flow, LimitedBy, Resource, Resources, bytes_in, time_for,
};
use highwater_protocol::follower::FollowPhase;
use highwater_protocol::lag::Millis;
use highwater_protocol::sorting::InsertAll;
use highwater_protocol::throttle::{WINDOW, leader_burst};
use highwater_protocol::{BrokerId, PartitionId};

use super::{Cluster, Handling};
use crate::broker::Broker;
use crate::capacity::{Limit, Transfer};
use crate::command::Node;
use crate::config::Timings;
use crate::event::Event;
use crate::table::SmallMap;
use crate::traffic::Load;

/// The least time between two updates while nothing changes, and the same in a long run.
const UPDATE_INTERVAL: Millis = 100;
const LONG_RUN_UPDATE_INTERVAL: Millis = 500;
/// The longest that a copy delays the other partitions of its fetcher.
const RESPONSE_DELAY_MAX: Millis = 5_000;

impl Cluster {
    pub(super) fn is_update_due(&self) -> bool {
        let interval =
            if self.config.saves_steps() { LONG_RUN_UPDATE_INTERVAL } else { UPDATE_INTERVAL };
        self.hosts.storage.updated_at + interval <= self.now
    }

    /// Brings bytes, disks and rates up to the present.
    pub(crate) fn update_transfers(&mut self, out: &mut Vec<Event>) {
        let elapsed = self.now - std::mem::replace(&mut self.hosts.storage.updated_at, self.now);
        self.move_bytes(elapsed);
        self.move_bursts(elapsed);
        self.move_reads(elapsed);
        self.note_read_waits();
        self.limit_producers();
        self.share_bandwidth();
        self.wake_readers();
        self.restart_overtaken_followers();
        self.check_disk_space();
        if !self.effects.0.is_empty() {
            self.settle(&mut Handling::of(None, out));
        }
    }

    pub(super) fn move_bytes(&mut self, time: Millis) {
        for index in 0..self.hosts.storage.transfers.len() {
            let transfer = self.hosts.storage.transfers[index];
            self.carry(&transfer, bytes_in(transfer.share.rate, time));
        }
    }

    fn carry(&mut self, transfer: &Transfer, most: u64) {
        let Transfer { partition, flow: Flow { leader, follower, .. }, .. } = *transfer;
        let Some((source, replica)) =
            self.replica(leader, partition).zip(self.replica(follower, partition))
        else {
            return;
        };
        // A leader that has lost its page cache must not take back what it had sent.
        if source.leadership().is_none()
            || replica.log.end() < source.log.local_start()
            || self.deleted_ahead_of(transfer).is_some()
        {
            return;
        }
        let next = source.log.entry(replica.log.end()).map(|it| it.record);
        let bytes = self.missing_bytes_up_to(leader, follower, partition, most as i64);
        let storage = &mut self.hosts.storage;
        let log = storage.log_mut(follower, partition);
        log.receive(bytes);
        log.next = next;
        let (usage, sent) = (&mut storage.usage, bytes.max(0) as u64);
        usage.replicated = usage.replicated.saturating_add(sent);
        if transfer.crosses_racks {
            usage.between_racks = usage.between_racks.saturating_add(sent);
        }
    }

    /// What a follower lacks of the leader's entries. It is negative if it has part of an entry that this leader lacks.
    pub(super) fn missing_bytes(
        &self,
        leader: BrokerId,
        follower: BrokerId,
        partition: PartitionId,
    ) -> i64 {
        self.missing_bytes_up_to(leader, follower, partition, i64::MAX)
    }

    /// The same, but at most `most`. A follower that is far behind then costs no more time than one that keeps up.
    pub(super) fn missing_bytes_up_to(
        &self,
        leader: BrokerId,
        follower: BrokerId,
        partition: PartitionId,
        most: i64,
    ) -> i64 {
        let end = self.replica(follower, partition).map(|it| it.log.end()).unwrap_or_default();
        let entries =
            self.replica(leader, partition).map_or(&[][..], |it| it.log.range(end, it.log.end()));
        let mut missing = -self.hosts.storage.log(follower, partition).received;
        for entry in entries {
            if missing >= most {
                break;
            }
            missing += self.ledger.sizes.of(entry.record) as i64;
        }
        missing.min(most)
    }

    /// During its first burst, a leader's quota holds nothing back.
    fn move_bursts(&mut self, time: Millis) {
        let storage = &mut self.hosts.storage;
        storage
            .bursts
            .values_mut()
            .filter(|(_, until)| *until < self.now)
            .for_each(|burst| burst.0 = 0);
        if storage.bursts.values().all(|(left, _)| *left == 0) {
            return;
        }
        let (transfers, mut resources) = (storage.transfers.clone(), storage.resources.clone());
        resources.retain(|(id, it), _| {
            *it != Resource::LeaderThrottle
                || storage.bursts.get(id).is_none_or(|(left, _)| *left == 0)
        });
        let flows: Vec<Flow> = transfers.iter().map(|it| it.flow).collect();
        let shares =
            bandwidth::share(&flows, &resources, self.config().broker_settings.fetch_sizes);
        // The other flows have moved their bytes already, so a burst gets only what they leave.
        let taken: u64 = transfers
            .iter()
            .zip(&shares)
            .map(|(it, share)| it.share.rate.saturating_sub(share.rate))
            .sum();
        for (index, (transfer, share)) in
            transfers.iter().zip(shares).enumerate().filter(|(_, (it, _))| has_bursts(it))
        {
            let remaining = transfers[index..]
                .iter()
                .filter(|it| has_bursts(it) && it.flow.leader == transfer.flow.leader)
                .count() as u64;
            let backlog = self.backlog_of(transfer);
            let Some((left, _)) = self.hosts.storage.bursts.get_mut(&transfer.flow.leader) else {
                continue;
            };
            let bytes = bytes_in(share.rate.saturating_sub(transfer.share.rate + taken), time)
                .min(*left / remaining)
                .min(backlog);
            *left -= bytes;
            self.carry(transfer, bytes);
        }
    }

    fn start_bursts(&mut self) {
        let storage = &self.hosts.storage;
        let burst = |leader| {
            let own =
                || storage.transfers.iter().filter(|it| it.flow.leader == leader && has_bursts(it));
            let known = storage.bursts.get(&leader).copied();
            if own().next().is_none() {
                return known.filter(|(_, until)| self.now < *until);
            }
            known.or_else(|| {
                Some((
                    leader_burst(
                        own().map(|it| it.share.rate).sum(),
                        own().map(|it| self.backlog_of(it)).sum(),
                    ),
                    self.now + WINDOW,
                ))
            })
        };
        self.hosts.storage.bursts =
            self.brokers.iter().filter_map(|it| Some((it.id, burst(it.id)?))).collect();
    }

    /// Computes the rates again if a flow or a limit has changed.
    pub(crate) fn share_bandwidth(&mut self) {
        let has_other_writes = self.note_writes();
        let reads = self.read_demands();
        let storage = &self.hosts.storage;
        let known = storage.transfers.iter().map(|it| (it.partition, it.flow));
        let has_changed = has_other_writes || storage.changed_at == self.now;
        if !has_changed && reads == storage.read_demands && self.flows().eq(known) {
            return;
        }
        let (partitions, mut flows): (Vec<_>, Vec<_>) = self.flows().unzip();
        flows.extend(reads.iter().map(|read| read.flow));
        let mut resources = self.resources(|_| true);
        let shares =
            bandwidth::share(&flows, &resources, self.config().broker_settings.fetch_sizes);
        let read_shares = &shares[partitions.len()..];
        for (read, share) in reads.iter().zip(read_shares) {
            read.flow.take_from(&mut resources, share.rate);
        }
        self.set_read_rates(reads, read_shares);
        let transfer = |((partition, flow), share): ((_, Flow), _)| Transfer {
            partition,
            flow,
            share,
            crosses_racks: self
                .crosses_racks(Node::Broker(flow.leader), Node::Broker(flow.follower)),
        };
        self.hosts.storage.transfers =
            partitions.into_iter().zip(flows).zip(shares).map(transfer).collect();
        self.hosts.storage.resources = resources;
        self.start_bursts();
        self.note_unnamed_producers();
    }

    /// Notes which leaders append the traffic, and returns whether that has changed.
    fn note_writes(&mut self) -> bool {
        let mut appends = SmallMap::new();
        self.hosts.storage.record_sizes.clear();
        let former = std::mem::take(&mut self.hosts.storage.admitting_leaders);
        for load in self.producer.traffic.loads() {
            let elected = self.elected_leader(load.partition).and_then(|id| self.broker(id));
            // A saturated leader gets smaller records than the application offers.
            let limit = elected.and_then(|leader| self.hosts.append_limit(leader.id));
            let largest = limit.map_or(u64::MAX, |limit| bytes_in(limit.rate, load.interval));
            if let Some(leader) =
                elected.filter(|leader| self.admits(leader, load.partition, load.acks))
            {
                let known = former.get(&load.partition).filter(|(id, _)| *id == leader.id);
                let entry = known.copied().unwrap_or((leader.id, self.now));
                self.hosts.storage.admitting_leaders.insert(load.partition, entry);
            }
            self.hosts.storage.record_sizes.insert(load.partition, load.record_size.min(largest));
            if let Some(leader) = self.appending_leader(&load).filter(|_| load.rate > 0) {
                *appends.get_or_insert_with((leader, load.partition), || 0) += load.rate;
            }
        }
        let storage = &mut self.hosts.storage;
        for inflow in &storage.inflows {
            *appends.get_or_insert_with((inflow.leader, inflow.partition), || 0) += inflow.rate;
            let size = storage.record_sizes.get_or_insert_with(inflow.partition, || 0);
            *size = inflow.record_size.max(*size);
        }
        let known = &mut self.hosts.storage.appends;
        std::mem::replace(known, appends) != *known
    }

    pub(super) fn appending_leader(&self, load: &Load) -> Option<BrokerId> {
        let leader = self.broker(self.producer.metadata.leader(load.partition)?.leader?)?;
        (self.network.reaches(Node::Producer, leader.id)
            && self.admits(leader, load.partition, load.acks))
        .then_some(leader.id)
    }

    pub(super) fn flows(&self) -> impl Iterator<Item = (PartitionId, Flow)> {
        self.brokers.iter().flat_map(move |it| {
            it.replicas.keys().filter_map(move |id| Some((*id, self.flow(it, *id)?)))
        })
    }

    fn flow(&self, follower: &Broker, partition: PartitionId) -> Option<Flow> {
        let replica = follower.replica(partition)?;
        let leader = self
            .broker(replica.following().filter(|it| it.phase == FollowPhase::Fetching)?.leader?)?;
        let epoch = replica.leader_epoch.filter(|_| self.kafka.fences_fetch());
        let leadership = leader.acting_leader(partition)?.check_leads(epoch).ok()?;
        leadership.remote(follower.id)?;
        if !self.network.reaches(follower.node(), leader.id)
            || !self.network.reaches(leader.node(), follower.id)
            || self.awaits_remote_storage(follower.id, partition)
        {
            return None;
        }
        let storage = &self.hosts.storage;
        let is_in_sync = leadership.isr.maximal().contains(follower.id);
        let is_listed = |id, limit| {
            self.hosts.limit(id, limit).is_some_and(|it| {
                it.topic.is_none_or(|topic| leader.image.slots_of(topic).any(|it| it == partition))
            })
        };
        let delay = Some(self.config.timings.network_delay)
            .filter(|it| *it != Timings::NETWORK_DELAY || self.config().capacity.is_delay_chosen);
        // A member of the ISR speeds up before a write has to wait for it.
        let allowed = if is_in_sync { storage.tolerance(partition) as i64 * 5 / 6 } else { 0 };
        let missing = self.missing_bytes_up_to(leader.id, follower.id, partition, allowed + 1);
        Some(Flow {
            leader: leader.id,
            follower: follower.id,
            write_rate: storage.appends.get(&(leader.id, partition)).copied().unwrap_or(0),
            is_behind: missing > allowed,
            is_in_sync,
            is_listed_on_leader: is_listed(leader.id, Limit::LeaderThrottle),
            is_listed_on_follower: is_listed(follower.id, Limit::FollowerThrottle),
            round_trip: 2 * (delay.unwrap_or(0) + self.extra_delay(leader.node(), follower.node())),
        })
    }

    /// What the appends to some partitions leave of each limit.
    pub(super) fn resources(&self, comes_first: impl Fn(PartitionId) -> bool) -> Resources {
        let of_broker = |id| {
            let appended: u64 = self
                .hosts
                .storage
                .appends
                .iter()
                .filter(|(key, _)| key.0 == id && comes_first(key.1))
                .map(|(_, rate)| rate)
                .sum();
            [
                (Resource::Sending, Limit::NetworkSpeed, 0),
                (Resource::Receiving, Limit::NetworkSpeed, appended),
                (Resource::Disk, Limit::DiskSpeed, appended),
                (Resource::LeaderThrottle, Limit::LeaderThrottle, 0),
                (Resource::FollowerThrottle, Limit::FollowerThrottle, 0),
            ]
            .into_iter()
            .filter_map(move |(resource, limit, used)| {
                Some(((id, resource), self.hosts.limit(id, limit)?.bytes.saturating_sub(used)))
            })
        };
        self.brokers.iter().flat_map(|it| of_broker(it.id)).insert_all()
    }

    /// How long the unthrottled copies in a response hold up the in-sync partitions of the same fetcher.
    pub(super) fn response_delay(&self, from: Node, to: Node) -> Millis {
        let fetched = || {
            self.hosts.storage.transfers.iter().filter(|it| {
                (Node::Broker(it.flow.leader), Node::Broker(it.flow.follower)) == (from, to)
            })
        };
        let saturates = |it: &&Transfer| {
            !it.flow.is_in_sync
                && matches!(
                    it.share.limited_by,
                    LimitedBy::Resource(
                        _,
                        Resource::Sending | Resource::Receiving | Resource::Disk
                    )
                )
        };
        if !fetched().any(|it| it.flow.is_in_sync) {
            return 0;
        }
        let copies = || fetched().filter(saturates);
        let most = self.config().broker_settings.fetch_sizes.response(copies().count() as u64);
        let size = most.min(copies().map(|it| self.backlog_up_to(it, most)).sum());
        time_for(size, copies().map(|it| it.share.rate).sum()).unwrap_or(0).min(RESPONSE_DELAY_MAX)
    }
}

fn has_bursts(Transfer { flow, share, .. }: &Transfer) -> bool {
    !flow.is_listed_on_follower
        && share.limited_by == LimitedBy::Resource(flow.leader, Resource::LeaderThrottle)
}
