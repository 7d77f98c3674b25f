//! Why clients are not served at this moment, and what the producer does about it. Read only.

use highwater_protocol::lag::Millis;
use highwater_protocol::leader::{Leadership, effective_min_isr};
use highwater_protocol::produce::Acks;
use highwater_protocol::replica::Replica;
use highwater_protocol::{BrokerId, PartitionId};

use crate::broker::{Broker, Process};
use crate::client::errors::{FinalError, WriteError};
use crate::cluster::Cluster;
use crate::command::Node;

/// What keeps a partition from serving the producer or the consumer.
#[derive(Clone, PartialEq, Eq, Debug)]
#[expect(missing_docs, reason = "the fields are named for what they are")]
pub enum Obstacle {
    /// The controller has no leader for it.
    NoLeader,
    /// Its leader is down, and has not been replaced.
    LeaderDown(BrokerId),
    /// Its leader is frozen.
    LeaderFrozen(BrokerId),
    /// Its leader can't write to the log directory.
    LeaderDiskFault(BrokerId),
    /// A client's link to its leader is cut.
    LeaderUnreachable { client: Node, leader: BrokerId },
    /// A client still uses a leader that has been replaced.
    FormerLeader { client: Node, former: BrokerId, leader: BrokerId },
    /// The ISR is below the minimum, so writes with `acks=all` are rejected.
    TooFewInSync { isr: Vec<BrokerId>, min: usize },
    /// The ISR is below the minimum. Weaker `acks` are accepted, but the high watermark stays.
    HighWatermarkHeld { isr: Vec<BrokerId>, min: usize },
    /// The ISR is below the minimum, but these `acks` are accepted and read. It holds nothing up, and protects nothing.
    MinimumIgnored { isr: Vec<BrokerId>, min: usize, acks: Acks },
    /// These members of the ISR don't get the leader's records.
    StalledFollowers(Vec<BrokerId>),
    /// The controller has no leader for it, but a former one still serves clients.
    #[doc(hidden)]
    FencedLeader(BrokerId),
    /// The producer uses a broker that is not the leader, and gets no response from it.
    #[doc(hidden)]
    SilentBroker(BrokerId),
    /// The fetches that the high watermark waits for take so long, because this broker is slow or far away.
    #[doc(hidden)]
    SlowFetches { slow: BrokerId, round_trip: Millis },
    /// Its leader has not learned of its election.
    #[doc(hidden)]
    LeaderUnaware(BrokerId),
    /// A follower has caught up and then stopped fetching. It is not in the ISR, but holds the high watermark.
    #[doc(hidden)]
    StalledOutsideIsr(BrokerId),
    /// Its leader is down or frozen, and the producer can reach a former one that still acts as the leader.
    #[doc(hidden)]
    OnlyFormerLeader { leader: BrokerId, former: BrokerId },
}

/// The error after which the producer retries its oldest incomplete batch, and for how long it will.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub struct Retry {
    /// The last error.
    pub error: WriteError,
    /// What ends the retries.
    pub limit: RetryLimit,
}

/// What is left of a batch's retries.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
pub enum RetryLimit {
    /// So much of `delivery.timeout.ms`.
    Time(Millis),
    /// So many attempts after the current one.
    Count(u32),
}

/// With fetches this slow, writes queue up behind each other and can time out.
const SLOW_FETCH_MS: Millis = 1_500;

/// With at most this many retries, their number is assumed to run out before `delivery.timeout.ms` does.
const FEW_RETRIES: u32 = 20;

#[doc(hidden)]
impl Cluster {
    /// What keeps writes with these `acks` from being acknowledged or read. A backoff alone is no obstacle.
    #[must_use]
    pub fn obstacle(&self, partition: PartitionId, acks: Acks) -> Option<Obstacle> {
        let Some(id) = self.elected_leader(partition) else {
            return Some(
                self.fenced_leader(partition).map_or(Obstacle::NoLeader, Obstacle::FencedLeader),
            );
        };
        let leader = self.broker(id)?;
        let written = self.producer.metadata.leader(partition).and_then(|known| known.leader);
        let consumer = self.consumer().filter(|consumer| consumer.partition == partition);
        let of_client = |client, used: Option<BrokerId>| {
            let still_leads = |other: &BrokerId| {
                *other != id
                    && self.broker(*other).is_some_and(|it| it.acting_leader(partition).is_some())
            };
            // A consumer can read from a follower.
            let needs_leader = client == Node::Producer || used.is_none_or(|it| it == id);
            match used.filter(still_leads) {
                Some(former) => Some(Obstacle::FormerLeader { client, former, leader: id }),
                None => (needs_leader && self.is_cut(leader.node(), client))
                    .then_some(Obstacle::LeaderUnreachable { client, leader: id }),
            }
        };
        // Its metadata can be newer than the requests that still wait at a former leader.
        let awaited = self
            .producer
            .pending
            .iter()
            .filter(|(id, _)| self.ledger.batch(**id).partition == partition);
        let of_producer = of_client(Node::Producer, written).or_else(|| {
            awaited.filter_map(|(_, it)| it.to).find_map(|to| of_client(Node::Producer, Some(to)))
        });
        if let Some(Obstacle::FormerLeader { .. }) = of_producer {
            of_producer
        } else if (!leader.is_up() || self.network.frozen.contains(id))
            && let Some(former) = self.brokers.iter().find(|it| {
                it.acting_leader(partition).is_some() && self.network.reaches(Node::Producer, it.id)
            })
        {
            Some(Obstacle::OnlyFormerLeader { leader: id, former: former.id })
        } else if !leader.is_up() {
            Some(Obstacle::LeaderDown(id))
        } else if self.network.frozen.contains(id) {
            Some(Obstacle::LeaderFrozen(id))
        } else if self.hosts.is_unwritable(id, partition) {
            Some(Obstacle::LeaderDiskFault(id))
        } else if leader.acting_leader(partition).is_none() {
            Some(Obstacle::LeaderUnaware(id))
        } else {
            of_producer
                .or_else(|| self.silent_broker(partition).map(Obstacle::SilentBroker))
                .or_else(|| self.isr_obstacle(id, partition, acks))
                .or_else(|| of_client(Node::Consumer, consumer?.waits_for))
        }
    }

    /// A broker that still acts as the leader of a partition that has none, and that a client can reach.
    #[must_use]
    pub fn fenced_leader(&self, partition: PartitionId) -> Option<BrokerId> {
        let mut acting =
            self.brokers.iter().filter(|it| it.acting_leader(partition).is_some()).map(|it| it.id);
        acting.find(|id| {
            [Node::Producer, Node::Consumer].iter().any(|it| self.network.reaches(*it, *id))
        })
    }

    /// The broker to which the producer sends a partition's writes in vain, or from which it awaits a response in vain.
    #[must_use]
    pub fn silent_broker(&self, partition: PartitionId) -> Option<BrokerId> {
        let pending = self
            .producer
            .pending
            .iter()
            .filter(|(id, _)| self.ledger.batch(**id).partition == partition);
        let known = self.producer.metadata.leader(partition).and_then(|known| known.leader);
        pending
            .filter_map(|(_, it)| it.to)
            .chain(known)
            .find(|id| self.network.is_silent(Node::Producer, *id))
    }

    fn isr_obstacle(&self, id: BrokerId, partition: PartitionId, acks: Acks) -> Option<Obstacle> {
        let leader = self.broker(id)?;
        let leadership = leader.acting_leader(partition)?.leadership()?;
        let isr: Vec<BrokerId> = leadership.isr.committed().iter().collect();
        let min =
            effective_min_isr(leader.min_insync(partition), leadership.assigned(), self.kafka());
        if !self.admits(leader, partition, acks) {
            return Some(Obstacle::TooFewInSync { isr, min });
        }
        let is_short = !self.admits(leader, partition, Acks::All);
        if is_short && self.kafka().gates_high_watermark() {
            return Some(Obstacle::HighWatermarkHeld { isr, min });
        }
        let followers = isr.iter().filter(|it| **it != id).filter_map(|it| self.broker(*it));
        let (fetching, stalled): (Vec<_>, Vec<_>) =
            followers.partition(|it| self.can_fetch(leader, it, partition));
        let log_end = |it: &Broker| it.replica(partition).map(|it| it.log.end());
        let is_throttled =
            |it: &Broker| self.hosts.throttle(it.id).is_some() && log_end(it) < log_end(leader);
        let (outside, stalled_outside): (Vec<_>, Vec<_>) = self
            .awaited_outside_isr(leader, partition)?
            .partition(|it| self.can_fetch(leader, it, partition) && !is_throttled(it));
        let round_trip = |it: &Broker| 2 * self.extra_delay(leader.node(), it.node());
        let is_slow = |it: &&Broker| !self.keeps_up(leader, it) || round_trip(it) >= SLOW_FETCH_MS;
        match fetching.into_iter().chain(outside).find(is_slow) {
            _ if !stalled.is_empty() => {
                Some(Obstacle::StalledFollowers(stalled.iter().map(|it| it.id).collect()))
            }
            Some(follower) => Some(Obstacle::SlowFetches {
                slow: if follower.slow < leader.slow { id } else { follower.id },
                round_trip: round_trip(follower),
            }),
            None => stalled_outside
                .first()
                .map(|it| Obstacle::StalledOutsideIsr(it.id))
                .or(is_short.then_some(Obstacle::MinimumIgnored { isr, min, acks })),
        }
    }

    /// The followers outside the ISR for which the high watermark waits.
    fn awaited_outside_isr(
        &self,
        leader: &Broker,
        partition: PartitionId,
    ) -> Option<impl Iterator<Item = &Broker>> {
        let replica = leader.replica(partition)?;
        let Leadership { isr, remotes, .. } = replica.leadership()?;
        let caught_up =
            leader.judge(partition, (self.now, &self.config, self.kafka()), Replica::outsiders)?;
        let proposed = isr.maximal().minus(isr.committed());
        // The high watermark is recomputed at an append or a fetch, and not when a follower ceases to count. The next append
        // waits on its connection behind the write that the follower has held up.
        let (high_watermark, end) = (replica.log.high_watermark(), replica.log.end());
        let is_outdated = self.kafka().reads_one_request_at_a_time()
            && leader.delayed_produce.iter().any(|it| it.partition == partition)
            && replica.leadership()?.counted(caught_up).all(|it| it.log_end == Some(end));
        let formerly =
            remotes.iter().filter(move |it| is_outdated && it.log_end == Some(high_watermark));
        Some(
            caught_up
                .iter()
                .chain(proposed.iter())
                .chain(formerly.map(|it| it.id))
                .filter_map(|it| self.broker(it)),
        )
    }

    /// Whether a follower fetches from the leader, however slowly, or is about to get the metadata for that.
    fn can_fetch(&self, leader: &Broker, follower: &Broker, partition: PartitionId) -> bool {
        let following = follower.replica(partition).and_then(|it| it.following());
        let follows = following.is_some_and(|it| it.leader == Some(leader.id))
            && (!self.kafka().fences_fetch()
                || follower.leader_epoch(partition) == leader.leader_epoch(partition));
        let will_follow = follower.process == Process::Running
            && self.beats(follower.id)
            && self.beats(leader.id);
        self.network.reaches(leader.node(), follower.id)
            && !self.is_stalled(follower.id, partition)
            && (follows || will_follow)
    }

    /// The producer's retries in a partition, if it has had an error there since its last acknowledged write.
    #[must_use]
    pub fn retry(&self, partition: PartitionId) -> Option<Retry> {
        let error = self.producer.errors.0.get(&partition)?.retried?;
        let mut pending = self.producer.pending.iter();
        let (_, oldest) = pending.find(|(id, _)| self.ledger.batch(**id).partition == partition)?;
        if oldest.retries_left == 0 && self.final_error(partition).is_some() {
            return None;
        }
        let limit = if oldest.retries_left <= FEW_RETRIES || oldest.deadline == Millis::MAX {
            RetryLimit::Count(oldest.retries_left)
        } else {
            RetryLimit::Time(oldest.deadline.saturating_sub(self.now))
        };
        Some(Retry { error, limit })
    }

    /// Why a write to a partition has failed for good, if none has been acknowledged there since.
    #[must_use]
    pub fn final_error(&self, partition: PartitionId) -> Option<FinalError> {
        self.producer.errors.0.get(&partition)?.failed
    }

    /// Whether the producer is Kafka's own, whose errors are Java exceptions.
    #[must_use]
    pub fn has_java_producer(&self) -> bool {
        self.producer.is_java()
    }
}
