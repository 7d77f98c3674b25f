//! Chooses the arguments of commands among what a cluster has.

use std::rc::Rc;

use highwater_engine::application::{ApplicationCommand, GroupName, Safeguard, SeekTarget};
use highwater_engine::capacity::{Limit, LimitValue};
use highwater_engine::command::{Produce, RecordKey};
use highwater_engine::consumer::{LogEdge, StartAt};
use highwater_engine::group::GroupConfig;
use highwater_engine::host::HostAction;
use highwater_engine::traffic::{Partitioning, Producers, Traffic, TrafficPlan};
use highwater_engine::transactions::TransactionEnd;
use highwater_engine::{Cluster, Command, Node, PartitionId, Stop};
use highwater_protocol::lag::Millis;
use highwater_protocol::produce::Acks;
use highwater_protocol::read::Isolation;
use highwater_protocol::{BrokerId, BrokerList, Offset};
use highwater_scenario::outcome::user_partitions;

use crate::random::Random;
use crate::topics::{is_compacted, topic_of};

/// What the arguments of one command are chosen from. The cluster may still reject the command.
pub(crate) struct Arguments<'a> {
    pub(crate) random: &'a mut Random,
    pub(crate) cluster: &'a Cluster,
    /// The number of the command, which makes names unique.
    pub(crate) number: u32,
    /// The transactions so far, oldest first.
    pub(crate) transactions: &'a [Rc<str>],
}

impl Arguments<'_> {
    pub(super) fn pick<T: Clone>(&mut self, items: &[T]) -> T {
        self.random.pick(items)
    }

    fn pick_or<T: Clone>(&mut self, items: impl Iterator<Item = T>, otherwise: T) -> T {
        let items: Vec<T> = items.collect();
        if items.is_empty() { otherwise } else { self.pick(&items) }
    }

    /// A broker, with a preference for leaders.
    pub(super) fn broker(&mut self) -> BrokerId {
        let leader = self.cluster.registration(PartitionId(0)).and_then(|it| it.leader);
        let all = self.cluster.brokers().iter().map(|broker| broker.id);
        self.pick_or(all.chain(leader), BrokerId(0))
    }

    pub(super) fn controller(&mut self) -> BrokerId {
        let all = self.cluster.voters().iter().map(|node| node.voter.id);
        let active = self.cluster.active_controller().map(|voter| voter.id);
        self.pick_or(all.chain(active), BrokerId(1))
    }

    /// One of the first four consumers. The others are left for added groups.
    pub(super) fn member(&mut self) -> u8 {
        let running = self.cluster.members().iter().filter(|member| member.is_up);
        self.pick_or((1..=4).chain(running.map(|member| member.id.consumer)), 1)
    }

    pub(super) fn group(&mut self) -> GroupName {
        self.pick_or(self.cluster.groups().map(|group| group.name().clone()), None)
    }

    pub(super) fn partition(&mut self) -> PartitionId {
        self.pick_or(user_partitions(self.cluster), PartitionId(0))
    }

    /// A topic, named by its first partition.
    pub(super) fn topic(&mut self) -> PartitionId {
        topic_of(self.cluster, self.partition())
    }

    pub(super) fn offset(&mut self) -> Offset {
        Offset(self.random.number(0..=8))
    }

    pub(super) fn stop(&mut self) -> Stop {
        self.pick(&[Stop::Clean, Stop::Crash])
    }

    pub(super) fn any_stop(&mut self) -> Stop {
        self.pick(&[Stop::Clean, Stop::Crash, Stop::PowerCut])
    }

    /// A delay, or 0, which ends one.
    pub(super) fn delay(&mut self, most: u32) -> Millis {
        if self.random.one_in(3) { 0 } else { self.random.number(1..=most).into() }
    }

    pub(super) fn log_dir(&mut self) -> u8 {
        self.random.number(1..=self.cluster.config().log_dirs.into()) as u8
    }

    pub(super) fn link(&mut self) -> (Node, Node) {
        let has_quorum = !self.cluster.voters().is_empty();
        if has_quorum && !self.random.one_in(3) {
            let from = if self.random.one_in(5) {
                Node::Broker(self.broker())
            } else {
                Node::Voter(self.controller())
            };
            return (from, Node::Voter(self.controller()));
        }
        let other = match self.random.number(0..=8) {
            0..=2 => Node::Broker(self.broker()),
            3..=4 => Node::Controller,
            5 => Node::Producer,
            6 => Node::Consumer,
            _ => Node::Member(self.member()),
        };
        (Node::Broker(self.broker()), other)
    }

    pub(super) fn cut_link(&mut self) -> (Node, Node) {
        let any = self.link();
        self.pick_or(self.cluster.cut_links(), any)
    }

    /// Every broker, in any order.
    pub(super) fn all_brokers(&mut self) -> BrokerList {
        let mut brokers: BrokerList = self.cluster.brokers().iter().map(|it| it.id).collect();
        self.random.shuffle(&mut brokers);
        brokers
    }

    pub(super) fn replicas(&mut self) -> BrokerList {
        let mut brokers = self.all_brokers();
        brokers.truncate(self.pick(&[1, 2, 2, 3, 3]));
        brokers
    }

    pub(super) fn grow(&mut self) -> Command {
        let topic = self.topic();
        Command::Grow(topic, self.cluster.topic_partitions(topic).count() as u32 + 1)
    }

    fn acks(&mut self) -> Acks {
        self.pick(&[Acks::None, Acks::Leader, Acks::All, Acks::All, Acks::All, Acks::All])
    }

    pub(super) fn produce(&mut self) -> Produce {
        let partition = self.partition();
        let needs_key = is_compacted(self.cluster, partition);
        let key = (needs_key != self.random.one_in(8)).then(|| RecordKey {
            name: self.pick(&["a", "b", "c"]).into(),
            is_tombstone: self.random.one_in(6),
        });
        // Two large batches are more than one fetch returns.
        let is_large = self.cluster.groups().next().is_none() && self.random.one_in(60);
        Produce {
            name: format!("m{}-", self.number).into(),
            count: if is_large { 700 } else { self.pick(&[1, 1, 2, 3, 5]) },
            partition: if key.is_some() { topic_of(self.cluster, partition) } else { partition },
            acks: self.acks(),
            retries: Some(self.pick(&[0, 1, 2, 5, 100])),
            at: self.random.one_in(8).then(|| self.broker()),
            transaction: None,
            key,
        }
    }

    pub(super) fn traffic(&mut self) -> Traffic {
        Traffic { partition: self.partition(), rate: self.pick(&[1, 1, 2]), acks: self.acks() }
    }

    pub(super) fn topic_traffic(&mut self) -> Command {
        let traffic = Traffic { partition: self.topic(), ..self.traffic() };
        let partitioning = self.pick(&[Partitioning::RoundRobin, Partitioning::Keys(3)]);
        Command::StartTopicTraffic(traffic, partitioning, None)
    }

    pub(super) fn sized_traffic(&mut self) -> Command {
        let (rate, bytes, record_size) = self.pick(&[
            (1, Some(100_000), None),
            (1, Some(1_000_000), None),
            (1, Some(4_000_000), None),
            (1, Some(1_000_000), Some(500_000)),
            (3, None, Some(1_000)),
            (500, None, None),
        ]);
        let traffic = Traffic { partition: self.topic(), rate, acks: self.acks() };
        let is_spread =
            self.cluster.topic_partitions(traffic.partition).count() > 1 && self.random.one_in(2);
        TrafficPlan {
            traffic,
            retries: None,
            partitioning: is_spread
                .then(|| self.pick(&[Partitioning::RoundRobin, Partitioning::Keys(20)])),
            bytes,
            record_size,
            producers: self
                .pick(&[None, Some(1), Some(1), Some(20), Some(500)])
                .map(|count| Producers { count, batch_size: Producers::BATCH_SIZE }),
        }
        .into()
    }

    pub(super) fn limit(&mut self) -> Command {
        let limit = self.pick(&Limit::ALL);
        let bytes = self.pick(&[2, 5, 20, 100])
            * if limit == Limit::DiskSize { 300_000_000 } else { 1_000_000 };
        let topic = (limit.is_throttle() && self.random.one_in(3)).then(|| self.topic());
        Command::Host(self.broker(), HostAction::Limit(limit, Some(LimitValue { bytes, topic })))
    }

    /// The next broker, up to the sixth.
    pub(super) fn add_broker(&mut self) -> Command {
        Command::AddBroker(BrokerId(self.cluster.brokers().len().min(5) as u8), None)
    }

    /// The last topic, which has room for one partition.
    pub(super) fn create_topic(&mut self) -> Command {
        Command::CreateTopic {
            topic: PartitionId(self.cluster.config().partition_count() as u16 - 1),
            partitions: 1,
            replication_factor: self.pick(&[1, 2, 3, 4]),
        }
    }

    pub(super) fn produce_in_transaction(&mut self) -> Produce {
        let name = if self.random.one_in(4) { self.next_transaction() } else { self.transaction() };
        Produce { acks: Acks::All, transaction: Some(name), ..self.produce() }
    }

    /// Mostly the latest transaction.
    pub(super) fn transaction(&mut self) -> Rc<str> {
        let count = self.pick(&[1, 1, 1, 3]);
        self.pick_or(self.transactions.iter().rev().take(count).cloned(), self.next_transaction())
    }

    pub(super) fn previous_transaction(&mut self) -> Rc<str> {
        let previous = self.transactions.iter().rev().skip(1).take(2).cloned();
        self.pick_or(previous, self.next_transaction())
    }

    pub(super) fn next_transaction(&self) -> Rc<str> {
        format!("x{}", self.number).into()
    }

    pub(super) fn transaction_end(&mut self) -> TransactionEnd {
        self.pick(&[TransactionEnd::Commit, TransactionEnd::Abort])
    }

    fn edge(&mut self) -> LogEdge {
        self.pick(&[LogEdge::Earliest, LogEdge::Latest])
    }

    pub(super) fn start_at(&mut self) -> StartAt {
        if self.random.one_in(2) {
            StartAt::Offset(self.offset())
        } else {
            StartAt::Edge(self.edge())
        }
    }

    pub(super) fn isolation(&mut self) -> Isolation {
        self.pick(&[Isolation::ReadUncommitted, Isolation::ReadCommitted])
    }

    /// A consumer in a rack, if the cluster has racks.
    pub(super) fn consume_in_rack(&mut self) -> Command {
        let (partition, from, isolation) = (self.partition(), self.start_at(), self.isolation());
        let racks = self.cluster.config().distinct_racks().map(|(rack, _)| Some(rack));
        match self.pick_or(racks, None) {
            Some(rack) => Command::ConsumeInRack(partition, from, isolation, rack),
            None => Command::Consume(partition, from, isolation),
        }
    }

    pub(super) fn add_group(&mut self) -> ApplicationCommand {
        let topic = self.topic();
        let first = self.cluster.config().group.unwrap_or(GroupConfig::new(topic, topic));
        let members = self.pick(&[vec![5], vec![6, 7]]);
        let config = GroupConfig { topic, consumers: 0, ..first };
        ApplicationCommand::AddGroup(format!("group{}", self.number).into(), members, config.into())
    }

    pub(super) fn set_safeguard(&mut self) -> ApplicationCommand {
        let safeguard = self.pick(&Safeguard::ALL);
        let group = self.group().filter(|_| safeguard != Safeguard::Outbox);
        ApplicationCommand::SetSafeguard(group, safeguard, !self.random.one_in(5))
    }

    pub(super) fn seek(&mut self) -> ApplicationCommand {
        let targets = [
            SeekTarget::Offset(self.offset()),
            SeekTarget::Edge(self.edge()),
            SeekTarget::Snapshot,
        ];
        let partition = self.random.one_in(2).then(|| self.partition());
        ApplicationCommand::Seek(self.group(), partition, self.pick(&targets))
    }

    /// An event for two partitions, if the cluster has two.
    pub(super) fn publish(&mut self) -> ApplicationCommand {
        let mut partitions: Vec<_> = user_partitions(self.cluster).collect();
        self.random.shuffle(&mut partitions);
        match partitions.first_chunk() {
            Some(both) => {
                ApplicationCommand::Publish(format!("e{}", self.number).into(), *both, self.acks())
            }
            None => ApplicationCommand::RefreshMetadata,
        }
    }
}
