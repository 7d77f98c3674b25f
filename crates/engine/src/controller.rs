//! The active controller in time: requests and timers reach it, its records become facts and go to the brokers.
//!
//! Every decision is `highwater_protocol::controller`'s. Heartbeats that ask for nothing new are no messages here: what
//! they would have said by now is told to the controller before it is asked anything (`hear`).

mod changes;

use std::rc::Rc;

use highwater_protocol::control::election::{
    PREFERRED_TASK_PERIOD, RequestedElection, UNCLEAN_TASK_PERIOD,
};
use highwater_protocol::control::heartbeat::{HeartbeatReply, WantedState};
use highwater_protocol::control::random::MockRandom;
use highwater_protocol::control::session;
use highwater_protocol::control::topics::{CreatableTopic, CreatePartitions};
use highwater_protocol::control::{ApiError, RegisterBroker};
use highwater_protocol::controller::{
    BrokerHeartbeat, Controller, ControllerResult, MetadataRecord, NameLookup, NamedPartition,
    Registration, TaskPause, TopicConfigValue,
};
use highwater_protocol::isr::IsrAnswer;
use highwater_protocol::lag::Millis;
use highwater_protocol::{BrokerEpoch, BrokerId, BrokerSet, ErrorCode, KafkaVersion, PartitionId};

use self::changes::tell_change;
use crate::command::{Election, Node};
use crate::config::ClusterConfig;
use crate::counters::Counters;
use crate::effects::{ControllerTimer, Effects, Timer};
use crate::event::{ElectedFrom, Fact, IsrChangedBy};
use crate::network::{IsrReply, IsrRequest, Message, MetadataUpdate};

/// The controller with its log.
#[derive(Clone, PartialEq, Eq, Hash, Debug)]
pub(crate) struct ControllerNode {
    pub(crate) controller: Controller,
    /// The records that were written since the cluster began, and how many there were before.
    pub(crate) log: Rc<Vec<MetadataRecord>>,
    before: u32,
    /// When it last looked for sessions that ran out; it looks once at a time.
    scanned_at: Option<Millis>,
    /// Where its draws have come to.
    random: MockRandom,
    pub(crate) counters: Counters,
}

/// A partition as a client names it.
fn asked(config: &ClusterConfig, id: PartitionId) -> NamedPartition<'_> {
    let (topic, number) =
        config.partition(id).map_or(("", 0), |(topic, number)| (&*topic.name, number as u32));
    NamedPartition { topic, number, place: NameLookup::Partition(id) }
}

impl ControllerNode {
    pub(crate) fn new(controller: Controller, placement_seed: u64) -> ControllerNode {
        ControllerNode {
            before: controller.image().offset,
            controller,
            log: Rc::default(),
            scanned_at: None,
            random: MockRandom(placement_seed),
            counters: Counters::default(),
        }
    }

    /// The records that a broker with this offset lacks.
    pub(crate) fn records_since(&self, offset: u32) -> MetadataUpdate {
        let known = offset.saturating_sub(self.before) as usize;
        let records = self.log.get(known..).unwrap_or_default().into();
        MetadataUpdate { since: self.before + known as u32, records }
    }

    /// Takes over what the active one of several controllers wrote.
    pub(crate) fn learn(&mut self, update: &MetadataUpdate) {
        for record in &*update.records {
            self.controller.apply(record);
            Rc::make_mut(&mut self.log).push(record.clone());
        }
    }

    /// Applies records in order, keeps them and says what they changed.
    pub(crate) fn write(
        &mut self,
        records: Vec<MetadataRecord>,
        by: IsrChangedBy,
        effects: &mut Effects,
    ) {
        let replaced = BrokerSet::from_iter(records.iter().filter_map(|record| match record {
            MetadataRecord::RegisterBroker(registration) => Some(registration.id),
            MetadataRecord::UnregisterBroker { broker, .. } => Some(*broker),
            _ => None,
        }));
        for record in records {
            let before = match &record {
                MetadataRecord::PartitionChange { partition, .. } => {
                    self.controller.image().partitions.get(usize::from(partition.0)).cloned()
                }
                MetadataRecord::ClearElr { topic } => {
                    self.tell_cleared(*topic, effects);
                    None
                }
                _ => None,
            };
            self.controller.apply(&record);
            match &record {
                MetadataRecord::PartitionChange { partition, change } => {
                    let after = self.controller.partition(*partition);
                    if let Some((before, after)) = before.zip(after) {
                        let elected = tell_change(
                            *partition,
                            (&before, after),
                            (change, by),
                            replaced,
                            effects,
                        );
                        self.counters.unclean_elections +=
                            u32::from(change.counts_as_unclean_election());
                        self.counters.elr_elections += u32::from(elected == Some(ElectedFrom::Elr));
                    }
                }
                MetadataRecord::Partition { partition, registration } => {
                    let replicas = registration.replicas.clone();
                    effects.fact(Fact::PartitionCreated { partition: *partition, replicas });
                }
                _ => {}
            }
            Rc::make_mut(&mut self.log).push(record);
        }
    }

    fn tell_cleared(&self, topic: PartitionId, effects: &mut Effects) {
        let image = self.controller.image();
        for partition in image.slots_of(topic) {
            let elr = image.partition(partition).map(|known| known.elr.clone());
            if let Some(from) = elr.filter(|elr| !elr.is_empty()) {
                effects.fact(Fact::ElrChanged { partition, from, to: Default::default() });
            }
        }
    }

    /// A leader's change of an ISR, through the controller or, before 2.7, past it.
    pub(crate) fn change_isr(
        &mut self,
        leader: BrokerId,
        epoch: BrokerEpoch,
        request: IsrRequest,
        effects: &mut Effects,
    ) -> IsrReply {
        let IsrRequest { partition, request } = request;
        let asked_at = request.partition_epoch;
        let ControllerResult { response: result, records } =
            self.controller.alter_partition(partition, &request, epoch);
        self.write(records, IsrChangedBy::Leader, effects);
        // With NEW_LEADER_ELECTED the change was made; only the sender leads no more.
        if let Err(error) = result
            && error != ErrorCode::NewLeaderElected
        {
            effects.fact(Fact::IsrChangeRefused { partition, leader, error });
        }
        IsrReply { partition, answer: IsrAnswer { asked_at, result } }
    }

    /// A broker asks for other ISRs of partitions that it leads.
    pub(crate) fn on_alter_partition(
        &mut self,
        from: BrokerId,
        epoch: BrokerEpoch,
        requests: Vec<IsrRequest>,
        effects: &mut Effects,
    ) {
        let answer = |request| self.change_isr(from, epoch, request, effects);
        let answers = requests.into_iter().map(answer).collect();
        let message = Message::AlterPartitionAnswer(answers);
        effects.send(Node::Controller, Node::Broker(from), message);
        // Brokers see the changes in their next fetch of the metadata log, after the answer.
        effects.publish();
    }

    /// A new process asks to be registered. `disk_replaced_in` is the broker's incarnation when it last got a new disk.
    pub(crate) fn on_register(
        &mut self,
        request: &RegisterBroker,
        disk_replaced_in: Option<u32>,
        kafka: KafkaVersion,
        (now, timeout): (Millis, Millis),
        effects: &mut Effects,
    ) {
        let broker = request.id;
        let registered =
            self.controller.image().brokers.get(broker).map(|known| known.incarnation.0);
        let has_new_disk =
            registered.zip(disk_replaced_in).is_some_and(|(old, replaced)| old <= replaced);
        let session = if kafka.fencing_ends_session() && self.is_fenced(broker) {
            session::SessionState::Expired
        } else {
            self.controller.session(broker, now, timeout)
        };
        let ControllerResult { response, records } =
            self.controller.register_broker(request, session);
        let answer = response.map(Registration::epoch);
        match response {
            Ok(Registration::NewProcess { epoch, previous }) => {
                effects.fact(Fact::Registered { broker, epoch, previous });
            }
            Ok(Registration::Unnoticed { .. }) => {
                effects.fact(Fact::RestartUnnoticed { broker });
            }
            // The answer to the same process's registration was lost: nothing is new.
            Ok(Registration::SameProcess { .. }) => {}
            Err(error) => effects.fact(Fact::RegistrationRefused { broker, error }),
        }
        let written = self.log.len();
        self.write(records, IsrChangedBy::Controller, effects);
        if has_new_disk && kafka.reports_directories_early() {
            self.write(
                self.controller.assign_to_new_disk(request),
                IsrChangedBy::Controller,
                effects,
            );
        }
        if written < self.log.len() {
            effects.publish();
        }
        let answer_is_yes = answer.is_ok();
        effects.send(Node::Controller, Node::Broker(broker), Message::RegisterAnswer(answer));
        if answer_is_yes {
            effects.publish_to(broker);
        }
    }

    /// A broker asks to be in use, or to stop. Says what it may do; `None` for one that is not the registered process.
    pub(crate) fn on_heartbeat(
        &mut self,
        request: BrokerHeartbeat,
        effects: &mut Effects,
    ) -> Option<HeartbeatReply> {
        let BrokerHeartbeat { broker, wanted, .. } = request;
        let was_fenced = self.is_fenced(broker);
        let ControllerResult { response, records } =
            self.controller.process_broker_heartbeat(request);
        let reply = response.ok()?;
        if wanted == WantedState::ShutDown && !self.is_stopping(broker) {
            effects.fact(Fact::ShutdownAccepted { broker });
        }
        if reply.should_shut_down {
            effects.send(Node::Controller, Node::Broker(broker), Message::MayShutdown);
        }
        match (was_fenced, reply.is_fenced) {
            (true, false) => effects.fact(Fact::Unfenced { broker }),
            (false, true) => effects.fact(Fact::Fenced { broker }),
            _ => {}
        }
        if !records.is_empty() {
            self.write(records, IsrChangedBy::Controller, effects);
            effects.publish();
        }
        Some(reply)
    }

    fn is_fenced(&self, broker: BrokerId) -> bool {
        self.controller.image().brokers.get(broker).is_none_or(|known| known.fenced)
    }

    fn is_stopping(&self, broker: BrokerId) -> bool {
        let known = self.controller.image().brokers.get(broker);
        known.is_some_and(|known| known.in_controlled_shutdown)
    }

    /// Nothing was heard of a broker since `heard`: its session will have to be looked at.
    pub(crate) fn remind_of_session(
        heard: Millis,
        (now, timeout): (Millis, Millis),
        effects: &mut Effects,
    ) {
        let when = session::found_at(heard, timeout);
        effects.timer(when.max(now), Timer::Controller(ControllerTimer::SessionScan));
    }

    /// Does what a timer is for.
    pub(crate) fn fire(
        &mut self,
        timer: ControllerTimer,
        (now, timeout): (Millis, Millis),
        effects: &mut Effects,
    ) {
        let (result, period) = match timer {
            ControllerTimer::SessionScan => return self.scan_sessions((now, timeout), effects),
            ControllerTimer::UncleanTask => {
                (self.controller.elect_unclean_leaders(), UNCLEAN_TASK_PERIOD)
            }
            ControllerTimer::PreferredTask => {
                (self.controller.balance_partition_leaders(), PREFERRED_TASK_PERIOD)
            }
        };
        if !result.records.is_empty() {
            self.write(result.records, IsrChangedBy::Controller, effects);
            effects.publish();
        }
        let pause = match result.response {
            TaskPause::Period => period,
            TaskPause::Short(pause) => pause,
        };
        effects.timer(now + pause, Timer::Controller(timer));
    }

    /// Elects for the partitions without a leader that allow an unclean election.
    pub(crate) fn elect_unclean_leaders(&mut self, effects: &mut Effects) {
        let records = self.controller.elect_unclean_leaders().records;
        let _ = self.settle(ControllerResult { response: Ok(()), records }, effects);
    }

    fn scan_sessions(&mut self, (now, timeout): (Millis, Millis), effects: &mut Effects) {
        if self.scanned_at.replace(now) == Some(now) {
            return;
        }
        let ControllerResult { response, records } =
            self.controller.fence_stale_broker(now, timeout);
        let Some(broker) = response else { return };
        effects.fact(Fact::Fenced { broker });
        self.write(records, IsrChangedBy::Controller, effects);
        effects.publish();
        let again = now + session::SCAN_AGAIN_DELAY;
        effects.timer(again, Timer::Controller(ControllerTimer::SessionScan));
    }

    /// Somebody asks for an election, as `kafka-leader-election.sh` does.
    pub(crate) fn elect(
        &mut self,
        config: &ClusterConfig,
        partition: PartitionId,
        wanted: Election,
        effects: &mut Effects,
    ) {
        let requested = match wanted {
            Election::Preferred => RequestedElection::Preferred,
            Election::Unclean => RequestedElection::Unclean,
        };
        let result = self.controller.elect_leaders(asked(config, partition), requested);
        if let Err(error) = self.settle(result, effects) {
            effects.fact(Fact::ElectionRefused { partition, error });
        }
    }

    /// Somebody asks for other replicas of a partition, or with `None` to end its move where it stands, as
    /// `kafka-reassign-partitions.sh` does.
    pub(crate) fn reassign(
        &mut self,
        config: &ClusterConfig,
        partition: PartitionId,
        target: Option<&[BrokerId]>,
        effects: &mut Effects,
    ) {
        let asked = asked(config, partition);
        let result = self.controller.alter_partition_reassignments(asked, target);
        self.answer_request(partition, result, effects);
    }

    /// Somebody asks for so many partitions of a topic, as `kafka-topics.sh --alter` does.
    pub(crate) fn grow(
        &mut self,
        config: &ClusterConfig,
        partition: PartitionId,
        count: u32,
        effects: &mut Effects,
    ) {
        let topic = asked(config, partition).topic.to_owned();
        let request = CreatePartitions { topic, count, assignments: None };
        let mut random = self.random;
        let result = self.controller.create_partitions(partition, &request, &mut random);
        if result.response.is_ok() {
            self.random = random;
        }
        self.answer_request(partition, result, effects);
    }

    /// Creates a topic, as `kafka-topics.sh --create` does.
    pub(crate) fn create_topic(
        &mut self,
        config: &ClusterConfig,
        topic: PartitionId,
        partitions: u32,
        replication_factor: u8,
        effects: &mut Effects,
    ) {
        let request = CreatableTopic {
            name: asked(config, topic).topic.to_owned(),
            partitions: partitions as i32,
            replication_factor: replication_factor.into(),
            assignments: Vec::new(),
        };
        let existing: Vec<_> =
            self.controller.image().existing().map(|(id, _)| asked(config, id).topic).collect();
        let result = self.controller.create_topic(topic, &request, &existing, &mut self.random);
        self.answer_request(topic, result, effects);
    }

    /// Somebody takes a broker out of the cluster, as `kafka-cluster.sh unregister` does.
    pub(crate) fn unregister(&mut self, broker: BrokerId, effects: &mut Effects) {
        let result = self.controller.unregister_broker(broker);
        if result.response.is_ok() {
            effects.fact(Fact::Unregistered { broker });
            self.write(result.records, IsrChangedBy::Controller, effects);
            effects.publish();
        }
    }

    /// Somebody sets a topic's configuration.
    pub(crate) fn configure(
        &mut self,
        partition: PartitionId,
        value: TopicConfigValue,
        effects: &mut Effects,
    ) {
        let result = self.controller.alter_topic_config(partition, value);
        self.answer_request(partition, result, effects);
    }

    fn answer_request(
        &mut self,
        partition: PartitionId,
        result: ControllerResult<Result<(), ApiError>>,
        effects: &mut Effects,
    ) {
        if let Err(error) = self.settle(result, effects) {
            effects.fact(Fact::RequestRefused { partition, error });
        }
    }

    fn settle(
        &mut self,
        result: ControllerResult<Result<(), ApiError>>,
        effects: &mut Effects,
    ) -> Result<(), ErrorCode> {
        result.response.map_err(|error| error.code)?;
        if !result.records.is_empty() {
            self.write(result.records, IsrChangedBy::Controller, effects);
            effects.publish();
        }
        Ok(())
    }
}
