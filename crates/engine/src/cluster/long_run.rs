//! Saves steps in a run that is too long or too large for its budget.
//!
//! Most steps of a large cluster are fetches that return nothing, and a round of its load takes up to half a minute. In a
//! long run, one timer therefore stands for all such fetches, and a partition that has changed gets its next records early.

use highwater_protocol::fetch::FetchRequest;
use highwater_protocol::lag::Millis;
use highwater_protocol::{BrokerId, BrokerSet};

use super::Cluster;
use crate::broker::{Broker, ParkedFetch};
use crate::command::Node;
use crate::effects::Timer;
use crate::traffic::{Load, Part};
use crate::turn::wall_clock;

/// For how long after a change partitions get early records.
const EARLY_WRITE_TIME: Millis = 10_000;

impl Cluster {
    pub(crate) fn schedule_parked_fetches(&mut self) {
        let next = self.now + self.config.timings.replica_fetch_wait_max.max(1);
        self.effects.timer(next, Timer::ParkedFetches);
    }

    /// Answers each waiting fetch, unless its follower would only repeat it. The leader then notes the repetition.
    pub(super) fn expire_parked_fetches(&mut self) {
        let now = self.now;
        let running = self.brokers.iter().filter(|it| !self.backlog.contains_key(&it.id));
        let fetches = running.flat_map(|leader| leader.parked.iter().map(move |it| (leader, it)));
        let fetches = Vec::from_iter(fetches.map(|(leader, parked)| {
            (leader.id, parked.follower, self.would_be_repeated(leader, parked))
        }));
        for (leader, follower, is_repeated) in fetches {
            let (mut turn, mut nodes) = self.turn(Node::Broker(leader));
            let Some(leader) = nodes.broker(leader) else { continue };
            if is_repeated {
                leader.note_repeated_fetch(follower, wall_clock(now));
            } else {
                leader.expire_parked(follower, &mut turn);
            }
        }
        self.schedule_parked_fetches();
    }

    /// Whether the response to a fetch would change nothing, and be followed by the same fetch.
    fn would_be_repeated(&self, leader: &Broker, parked: &ParkedFetch) -> bool {
        let reaches = |from: BrokerId, to| self.network.reaches(Node::Broker(from), to);
        let Some(follower) = self.broker(parked.follower) else { return false };
        let followed = follower.replicas.iter().filter(|(_, replica)| {
            replica.following().is_some_and(|following| following.leader == Some(leader.id))
        });
        let next = followed.map(|(partition, replica)| {
            let source = leader.replica(*partition)?;
            let has_everything = |request: &FetchRequest| {
                request.offset == source.log.end()
                    && replica.log.high_watermark() == source.log.high_watermark()
                    && replica.log.start() == source.log.start()
            };
            let request = replica.fetch_request(follower.epoch?, self.kafka);
            let is_in_sync = source.leadership()?.isr.committed().contains(follower.id);
            Some((*partition, request.filter(|it| is_in_sync && has_everything(it))?))
        });
        reaches(follower.id, leader.id)
            && reaches(leader.id, follower.id)
            && next.eq(parked.requests.iter().copied().map(Some))
    }

    /// Soon after a change, writes to partitions that have no record that could stand for skipped writes. Each leader gets
    /// one record at a time, because a second one would wait for it.
    pub(super) fn write_early(&mut self) {
        if self.hosts.storage.changed_at + EARLY_WRITE_TIME < self.now {
            return;
        }
        let is_awaited = |partition| {
            self.producer.pending.keys().any(|id| self.ledger.batch(*id).partition == partition)
        };
        let (mut leaders, mut partitions) = (BrokerSet::default(), Vec::new());
        for (_, Load { partition, acks, .. }, leader) in self.divisible_loads() {
            if !leaders.contains(leader)
                && !self.has_typical_record(partition)
                && !is_awaited(partition)
                && self.serves_producer(partition, acks)
            {
                leaders = leaders.with(leader);
                partitions.push(partition);
            }
        }
        let (mut turn, nodes) = self.turn(Node::Producer);
        nodes.producer.write_part(&|it, _| partitions.contains(&it), Part::DUE, &mut turn);
    }
}
