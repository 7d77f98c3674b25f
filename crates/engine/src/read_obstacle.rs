//! Why a consumer that asks for records can't get new ones at this moment.

use highwater_protocol::produce::Acks;
use highwater_protocol::read::Isolation;
use highwater_protocol::{BrokerId, PartitionId};

use crate::broker::Broker;
use crate::client::member::GroupConsumer;
use crate::cluster::Cluster;
use crate::command::Node;
use crate::ids::BatchId;
use crate::stable::last_stable;
use crate::wait_log::Subscriber;

/// What keeps new records from a consumer. Of several obstacles, the first one here is reported.
#[derive(Clone, Copy, PartialEq, Eq, PartialOrd, Ord, Debug)]
pub enum ReadObstacle {
    /// No running broker acts as the leader, or the leader is frozen.
    NoLeader,
    /// The leader can't advance its high watermark, or rejects the writes.
    NothingCommitted,
    /// The consumer fetches from a broker that does not respond, or that does not get the leader's records.
    Connection,
    /// The consumer's position is in remote storage, which is down.
    RemoteStorage,
    /// The application is blocked in `commitSync`.
    BlockedCommit,
    /// A `read_committed` consumer waits at the LSO.
    OpenTransaction,
}

/// How a consumer fetches a partition.
#[derive(Clone, Copy)]
struct Fetcher {
    /// `None` for the consumer that is assumed where nobody reads a partition.
    node: Option<Node>,
    /// The broker that has its fetch request.
    waits_for: Option<BrokerId>,
    isolation: Isolation,
}

#[doc(hidden)]
impl Cluster {
    /// What keeps a partition's new records from one of its running consumers. A member that has paused the partition,
    /// or still has records of it to process, does not ask for any. Where nobody reads the partition, a consumer at the end
    /// of the leader's log is assumed.
    #[must_use]
    pub fn read_obstacle(&self, partition: PartitionId) -> Option<ReadObstacle> {
        self.first_obstacle(partition, None)
    }

    /// [`Cluster::read_obstacle`] for a partition that [serves the producer](Cluster::serves_producer) with `acks=all`.
    /// The leader's followers are then not checked again, which is most of the work.
    #[must_use]
    pub fn read_obstacle_while_writable(&self, partition: PartitionId) -> Option<ReadObstacle> {
        self.first_obstacle(
            partition,
            self.producer.metadata.leader(partition).and_then(|known| known.leader),
        )
    }

    /// `committing` is a broker that is known to commit new records if it is the leader.
    fn first_obstacle(
        &self,
        partition: PartitionId,
        committing: Option<BrokerId>,
    ) -> Option<ReadObstacle> {
        let members =
            self.members().iter().filter(|member| member.reading.contains_key(&partition));
        let of_members =
            members.map(|member| self.obstacle_of_member(member, partition, committing));
        let of_consumer = self
            .consumer_of(partition)
            .map(|fetcher| self.obstacle_of(fetcher, partition, committing));
        let mut obstacles = of_members.chain(of_consumer).peekable();
        if obstacles.peek().is_some() {
            return obstacles.flatten().min();
        }
        let assumed =
            Fetcher { node: None, waits_for: None, isolation: Isolation::ReadUncommitted };
        self.obstacle_of(assumed, partition, committing)
    }

    /// Whether a member's next fetch or commit can meet an obstacle, although every partition of its topic accepts writes.
    #[must_use]
    pub fn can_block_members(&self) -> bool {
        self.groups().next().is_some_and(|group| {
            self.network.has_faults() || !self.accepts_writes(group.config().offsets, Acks::All)
        })
    }
}

impl Cluster {
    /// Notes which subscribers get no new records during the skip that ends now.
    pub(crate) fn note_stalled_subscribers(&mut self) {
        let mut stalled = Vec::new();
        for group in self.groups() {
            for partition in group.partitions() {
                let is_read = group.owner_of(partition).is_some_and(|member| {
                    !member.is_paused()
                        && self.obstacle_of_member(member, partition, None).is_none()
                });
                if !is_read
                    || self.limited_read(Subscriber::Group(group.index), partition).is_some()
                {
                    stalled.push((Subscriber::Group(group.index), partition));
                }
            }
        }
        if let Some(partition) = self.consumer().map(|consumer| consumer.partition)
            && let Some(fetcher) = self.consumer_of(partition)
            && (self.obstacle_of(fetcher, partition, None).is_some()
                || self.limited_read(Subscriber::Consumer, partition).is_some())
        {
            stalled.push((Subscriber::Consumer, partition));
        }
        for (subscriber, partition) in stalled {
            self.ledger.wait_log_mut(subscriber).stalled_skips.insert(partition, self.now);
        }
    }

    fn consumer_of(&self, partition: PartitionId) -> Option<Fetcher> {
        let consumer = self.consumer().filter(|consumer| consumer.partition == partition)?;
        let (waits_for, isolation) = (consumer.waits_for, consumer.isolation);
        Some(Fetcher { node: Some(Node::Consumer), waits_for, isolation })
    }

    fn obstacle_of_member(
        &self,
        member: &GroupConsumer,
        partition: PartitionId,
        committing: Option<BrokerId>,
    ) -> Option<ReadObstacle> {
        let reading =
            member.reading.get(&partition).filter(|reading| member.is_up && !reading.is_paused)?;
        let node = Node::Member(member.id.consumer);
        let fetcher =
            Fetcher { node: Some(node), waits_for: reading.waits_for, isolation: member.isolation };
        let obstacle = self.obstacle_of(fetcher, partition, committing);
        if member.is_in_commit_sync(self.now) && !self.can_commit_offsets(member) {
            obstacle.or(Some(ReadObstacle::BlockedCommit))
        } else if obstacle.is_some() && member.has_records_of(partition) {
            None
        } else {
            obstacle
        }
    }

    /// Whether the coordinator that a member uses can write an offset commit and respond.
    fn can_commit_offsets(&self, member: &GroupConsumer) -> bool {
        let offsets = self.group_at(member.group).config().offsets;
        let Some(coordinator) = self.acting_leader(offsets).map(|leader| leader.broker) else {
            return false;
        };
        let node = Node::Member(member.id.consumer);
        let holds_request = |broker: BrokerId| {
            self.network.is_silent(node, broker)
                || broker != coordinator
                    && self
                        .broker(broker)
                        .is_some_and(|former| former.acting_leader(offsets).is_some())
        };
        !member.commit_destinations().chain([coordinator]).any(holds_request)
            && !self.is_below_minimum(offsets)
            && !self.cannot_commit(offsets)
    }

    fn obstacle_of(
        &self,
        fetcher: Fetcher,
        partition: PartitionId,
        committing: Option<BrokerId>,
    ) -> Option<ReadObstacle> {
        let elected = self.acting_leader(partition).map(|leader| leader.broker);
        // A leader that the controller has removed keeps serving its clients, and has the only log until another is elected.
        let leader = elected.or(fetcher.waits_for).and_then(|id| self.broker(id));
        let Some((leader, replica)) = leader
            .filter(|leader| !self.network.frozen.contains(leader.id))
            .and_then(|leader| Some((leader, leader.acting_leader(partition)?)))
        else {
            return Some(ReadObstacle::NoLeader);
        };
        if committing != Some(leader.id) && !self.commits_new_records(leader, partition) {
            Some(ReadObstacle::NothingCommitted)
        } else if !self.fetches_current_log(fetcher, leader, partition) {
            Some(ReadObstacle::Connection)
        } else if self.reads_await_remote_storage(partition) {
            Some(ReadObstacle::RemoteStorage)
        } else if fetcher.isolation == Isolation::ReadCommitted
            && last_stable(&self.ledger, &replica.log) < replica.log.high_watermark()
        {
            Some(ReadObstacle::OpenTransaction)
        } else {
            None
        }
    }

    /// Whether a write like the partition's last one would get below this leader's high watermark.
    fn commits_new_records(&self, leader: &Broker, partition: PartitionId) -> bool {
        let leadership = leader.acting_leader(partition).and_then(|replica| replica.leadership());
        if !leadership
            .is_some_and(|leadership| self.followers_keep_up(leader, leadership, partition))
        {
            return false;
        }
        if self.admits(leader, partition, Acks::All) {
            return true;
        }
        let ids = (0..self.ledger.batch_count()).rev().map(|id| BatchId(id as u16));
        let mut batches = ids.map(|id| self.ledger.batch(id));
        !self.kafka().gates_high_watermark()
            && batches
                .find(|batch| batch.partition == partition)
                .is_some_and(|last| last.acks != Acks::All)
    }

    /// A replaced leader that does not know it yet responds to fetches, but never has the new leader's records.
    fn fetches_current_log(
        &self,
        fetcher: Fetcher,
        leader: &Broker,
        partition: PartitionId,
    ) -> bool {
        let Some(node) = fetcher.node else { return true };
        let source = fetcher.waits_for.unwrap_or(leader.id);
        if self.network.is_silent(node, source) {
            return false;
        }
        if source == leader.id {
            return true;
        }
        let is_former_leader =
            self.broker(source).is_some_and(|broker| broker.acting_leader(partition).is_some());
        let is_read_replica = node == Node::Consumer && self.reader.preferred.is_some();
        !is_former_leader && (!is_read_replica || self.replicates(leader, partition, source))
    }
}
