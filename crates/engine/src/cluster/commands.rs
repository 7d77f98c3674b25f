//! Commands: whether one makes sense now, and to whom it goes.

use std::rc::Rc;

use highwater_protocol::controller::TopicConfigValue;
use highwater_protocol::group::METADATA_MAX_AGE;
use highwater_protocol::read::Isolation;
use highwater_protocol::{BrokerId, PartitionId};

use super::{Cluster, Handling};
use crate::broker::{Broker, Process};
use crate::client::member::GroupConsumer;
use crate::client::reader::ConsumerClient;
use crate::command::{Command, Node, Produce, ProducerRefusal, Refusal, Stop};
use crate::consumer::StartAt;
use crate::effects::{ClientTimer, Timer};
use crate::event::{Event, Fact};
use crate::ledger::{BATCH_RECORDS_MAX, RECORDS_MAX};
use crate::traffic::RATE_MAX;
use crate::turn::Turn;

impl Cluster {
    /// Carries out a command at the present time; its events are added to `out`.
    ///
    /// # Errors
    /// A [`Refusal`] when the command makes no sense now; nothing has changed then.
    pub fn submit(&mut self, command: &Command, out: &mut Vec<Event>) -> Result<(), Refusal> {
        if let Some(command) = self.for_combined_node(command) {
            return self.submit(&command, out);
        }
        self.check(command)?;
        let handling = &mut Handling::of(None, out);
        self.carry_out(command, handling);
        self.settle(handling);
        self.read_requests(out);
        self.check_unappended(out);
        Ok(())
    }

    /// Whether a command could be carried out now.
    ///
    /// # Errors
    /// The [`Refusal`] that [`Cluster::submit`] would give.
    pub fn check(&self, command: &Command) -> Result<(), Refusal> {
        if let Some(command) = self.for_combined_node(command) {
            return self.check(&command);
        }
        // A generation falls back on what it has instead.
        if self.kafka.release().is_some()
            && command.required_rule().is_some_and(|rule| !self.kafka.has(rule))
        {
            return Err(Refusal::Unsupported(self.kafka));
        }
        if self.kafka.release().is_some() && self.producer.conflicts_with_idempotence(command) {
            return Err(Refusal::IdempotenceConflict);
        }
        match command {
            Command::SetMinInsyncReplicas(..)
            | Command::SetRecoveryStrategy(..)
            | Command::SetUncleanElection(..)
            | Command::Elect(..)
            | Command::Reassign(..)
            | Command::CancelReassignment(_)
            | Command::Unregister(_)
            | Command::ChangeVoters(..)
            | Command::Grow(..)
                if self.is_headless() =>
            {
                Err(Refusal::NoActiveController)
            }
            Command::Produce(_)
            | Command::StartTraffic(_)
            | Command::StartTrafficWithRetries(..)
            | Command::StartTopicTraffic(..)
            | Command::EndTransaction(..)
                if !self.producer.is_up() =>
            {
                Err(Refusal::Producer(ProducerRefusal::NotRunning))
            }
            Command::Producer(command) => self.check_producer_command(command),
            Command::Produce(wish) => self.check_produce(wish),
            Command::Host(id, action) => self.check_host(*id, *action),
            Command::SetRecoveryStrategy(..) if !self.kafka().has_elr() => Err(Refusal::NeedsElr),
            Command::Consume(partition, _, _)
            | Command::ConsumeInRack(partition, ..)
            | Command::SetRecoveryStrategy(partition, _)
            | Command::SetUncleanElection(partition, _)
            | Command::Elect(partition, _)
            | Command::Reassign(partition, _)
            | Command::CancelReassignment(partition) => self.check_partition(*partition),
            Command::SetMinInsyncReplicas(partition, value) => {
                self.check_partition(*partition)?;
                if *value == 0 { Err(Refusal::BadMinInsyncReplicas) } else { Ok(()) }
            }
            Command::EndTransaction(name, end) => self.check_end(name, *end),
            Command::Grow(partition, count) => {
                self.check_partition(*partition)?;
                let image = self.controller.controller.image();
                let room = image.slots_of(*partition).count() as u32;
                if room < *count { Err(Refusal::NoRoom(room)) } else { Ok(()) }
            }
            Command::Stop(id, how) | Command::Restart(id, how) => self.check_stop(*id, *how),
            Command::Start(id) => {
                let broker = self.broker(*id).ok_or(Refusal::NoSuchBroker(*id))?;
                if broker.has_process() { Err(Refusal::AlreadyRunning(*id)) } else { Ok(()) }
            }
            Command::Unregister(id) => self.check_unregister(*id),
            Command::ReplaceDisk(id) => {
                let broker = self.broker(*id).ok_or(Refusal::NoSuchBroker(*id))?;
                if broker.has_process() {
                    return Err(Refusal::StillRunning(*id));
                }
                self.controller_of(*id).map_or(Ok(()), |id| self.check_empty_voter(id))
            }
            Command::SetIdempotence(_) | Command::StopTraffic => Ok(()),
            Command::StartTraffic(traffic)
            | Command::StartTrafficWithRetries(traffic, _)
            | Command::StartTopicTraffic(traffic, ..) => {
                if !(1..=RATE_MAX).contains(&traffic.rate) {
                    return Err(Refusal::BadRate(RATE_MAX));
                }
                self.check_partition(traffic.partition)
            }
            Command::StopController(id, _) => self.check_voter(*id, true),
            Command::StartController(id) => self.check_voter(*id, false),
            Command::ChangeVoters(id, _) => self.check_voter(*id, None),
            Command::ReplaceControllerDisk(id) => {
                self.check_voter(*id, false)?;
                self.check_empty_voter(*id)
            }
            Command::DeleteRecords(partition, to) => {
                self.check_partition(*partition)?;
                let topic = self.config.partition(*partition);
                let may =
                    topic.is_some_and(|(topic, _)| topic.retention.0.policy.allows_deletion());
                let leader = self
                    .acting_leader(*partition)
                    .filter(|it| may && !self.is_stalled(it.broker, *partition));
                let deleted = leader.map(|leader| leader.log.clone().raise_start(*to));
                if deleted == Some(Ok(())) { Ok(()) } else { Err(Refusal::NotDeletable) }
            }
            Command::Application(command) => self.check_application(command),
            Command::StopMember(id, _) => self.check_member(*id, Some(true)),
            Command::StartMember(id) => self.check_member(*id, Some(false)),
            Command::SlowMember(id, _) => self.check_member(*id, None),
            Command::CutLink(a, b) => self.check_link(*a, *b, LinkNow::Whole),
            Command::HealLink(a, b) => self.check_link(*a, *b, LinkNow::Cut),
            Command::Slow(id, _) | Command::Flush(id) => {
                self.broker(*id).map(|_| ()).ok_or(Refusal::NoSuchBroker(*id))
            }
        }
    }

    fn check_stop(&self, id: BrokerId, how: Stop) -> Result<(), Refusal> {
        let broker = self.broker(id).ok_or(Refusal::NoSuchBroker(id))?;
        match broker.process {
            Process::Down(_) => Err(Refusal::NotRunning(id)),
            _ if how == Stop::Clean && self.network.frozen.contains(id) => Err(Refusal::Frozen(id)),
            Process::ShuttingDown if how == Stop::Clean => Err(Refusal::AlreadyStopping(id)),
            _ => Ok(()),
        }
    }

    fn check_unregister(&self, id: BrokerId) -> Result<(), Refusal> {
        let broker = self.broker(id).ok_or(Refusal::NoSuchBroker(id))?;
        if self.kafka().uses_zookeeper() {
            Err(Refusal::NoUnregistering)
        } else if broker.has_process() {
            Err(Refusal::StillRunning(id))
        } else if self.controller.controller.image().brokers.get(id).is_none() {
            Err(Refusal::NotRegistered(id))
        } else {
            Ok(())
        }
    }

    fn check_voter(&self, id: BrokerId, runs: impl Into<Option<bool>>) -> Result<(), Refusal> {
        match (self.quorum.node(id), runs.into()) {
            (None, _) => Err(Refusal::NoSuchController(id)),
            (Some(node), Some(runs)) if node.is_up != runs => Err(Refusal::ControllerUnchanged(id)),
            _ => Ok(()),
        }
    }

    pub(super) fn check_member(&self, id: u8, runs: Option<bool>) -> Result<(), Refusal> {
        match self.members().iter().find(|member| member.id.consumer == id) {
            None => Err(Refusal::NoSuchMember(id)),
            Some(member) if runs.is_some_and(|runs| member.is_up != runs) => {
                Err(Refusal::MemberUnchanged(id))
            }
            Some(_) => Ok(()),
        }
    }

    pub(super) fn check_partition(&self, partition: PartitionId) -> Result<(), Refusal> {
        match self.registration(partition) {
            Some(_) => Ok(()),
            None => Err(Refusal::NoSuchPartition(partition)),
        }
    }

    fn check_produce(&self, wish: &Produce) -> Result<(), Refusal> {
        self.check_partition(wish.partition)?;
        if wish.count == 0 || BATCH_RECORDS_MAX < wish.count {
            return Err(Refusal::BadCount(BATCH_RECORDS_MAX));
        }
        if RECORDS_MAX < self.ledger.record_count() + self.traffic().buffered() + wish.count {
            return Err(Refusal::Full);
        }
        if let Some(name) = &wish.transaction {
            self.check_transaction(name, wish.acks)?;
        }
        if let Some(at) = wish.at.filter(|at| self.broker(*at).is_none()) {
            return Err(Refusal::NoSuchBroker(at));
        }
        if self.ledger.by_name(&wish.name).is_some() || self.publisher().holds(&wish.name) {
            return Err(Refusal::NameTaken(wish.name.clone()));
        }
        Ok(())
    }

    fn check_link(&self, a: Node, b: Node, expected: LinkNow) -> Result<(), Refusal> {
        for node in [a, b] {
            match node {
                Node::Broker(id) if self.broker(id).is_none() => {
                    return Err(Refusal::NoSuchBroker(id));
                }
                Node::Voter(id) if self.quorum.node(id).is_none() => {
                    return Err(Refusal::NoSuchController(id));
                }
                Node::Member(id) => self.check_member(id, None)?,
                _ => {}
            }
        }
        let connected = a.talks_to(b);
        if !connected {
            return Err(Refusal::NoSuchLink(a, b));
        }
        let is_cut = self.network.cut_links.contains(&(a.min(b), a.max(b)));
        let now = if is_cut { LinkNow::Cut } else { LinkNow::Whole };
        if now == expected { Ok(()) } else { Err(Refusal::LinkUnchanged(a, b)) }
    }

    fn carry_out(&mut self, command: &Command, handling: &mut Handling<'_>) {
        match command {
            Command::Produce(wish) if self.is_gated(wish) => self.hold(wish),
            Command::Produce(wish) => {
                if wish.transaction.is_some() {
                    self.check_transaction_log();
                }
                let (mut turn, nodes) = self.turn(Node::Producer);
                nodes.producer.produce(wish, &mut turn);
            }
            Command::Consume(partition, from, isolation) => {
                self.hosts.client_rack = None;
                self.consume(*partition, *from, *isolation);
            }
            Command::EndTransaction(name, end) => self.request_end(name, *end),
            Command::Producer(command) => self.run_producer_command(command),
            Command::ConsumeInRack(partition, from, isolation, rack) => {
                self.hosts.client_rack = self.kafka().fetches_from_followers().then_some(*rack);
                self.consume(*partition, *from, *isolation);
            }
            Command::Host(id, action) => self.act_on_host(*id, *action, handling),
            Command::SetRecoveryStrategy(topic, strategy) => {
                self.set_recovery_strategy(*topic, *strategy)
            }
            Command::StartTraffic(_)
            | Command::StartTrafficWithRetries(..)
            | Command::StartTopicTraffic(..) => {
                let Some(plan) = command.traffic_plan() else { return };
                // Running traffic has kept the client that it began with.
                if !self.producer.replaced_at.0.is_empty() {
                    self.note_new_producer();
                }
                let (mut turn, nodes) = self.turn(Node::Producer);
                nodes.producer.start_traffic(plan, &mut turn);
            }
            Command::StopTraffic => self.producer.stop_traffic(),
            Command::SetIdempotence(value) => {
                self.producer.numbering.set(*value);
                self.note_new_producer();
                self.effects.fact(Fact::IdempotenceSet { value: *value });
            }
            Command::Stop(id, how) => self.stop(*id, *how, Afterwards::StayDown, handling),
            Command::Restart(id, how) => self.stop(*id, *how, Afterwards::StartAgain, handling),
            Command::Start(id) => self.at_broker(*id, Broker::begin_process),
            Command::Flush(id) => self.at_broker(*id, Broker::flush),
            Command::ReplaceDisk(id) => {
                self.at_broker(*id, Broker::replace_disk);
                if let Some(controller) = self.controller_of(*id) {
                    self.empty_voter(controller);
                }
            }
            Command::StopController(id, how) => self.stop_voter(*id, *how),
            Command::StartController(id) => self.start_voter(*id),
            Command::ChangeVoters(id, change) => self.change_voters(*id, *change),
            Command::ReplaceControllerDisk(id) => self.empty_voter(*id),
            Command::StopMember(id, how) => {
                let node = Node::Member(*id);
                let commits_manually =
                    self.members().iter().any(|it| it.id.consumer == *id && it.commits_manually());
                if *how == Stop::Clean && commits_manually && self.network.has_commit_from(node) {
                    self.network.lose_all_but_commits_of(node);
                    self.at_member(*id, GroupConsumer::stop_after_commit);
                } else {
                    self.network.lose_all_of(node);
                    self.at_member(*id, |member, turn| member.stop(*how, turn));
                }
            }
            Command::DeleteRecords(partition, to) => {
                let leader = self.registration(*partition).and_then(|known| known.leader);
                let Some(leader) = leader else { return };
                let (mut turn, mut nodes) = self.turn(Node::Broker(leader));
                if let Some(broker) = nodes.broker(leader) {
                    broker.delete_records(*partition, *to, &mut turn);
                }
            }
            Command::Application(command) => self.command_application(command),
            Command::StartMember(id) => self.at_member(*id, GroupConsumer::start),
            Command::SlowMember(id, extra) => {
                let (member, extra) = (*id, *extra);
                self.effects.fact(Fact::MemberSlowed { member, extra });
                self.at_member(member, |member, turn| member.slow_down(extra, turn));
            }
            Command::Slow(id, extra) => {
                if let Some(broker) = self.broker_mut(*id) {
                    broker.slow = *extra;
                }
                self.effects.fact(Fact::Slowed { broker: *id, extra: *extra });
            }
            Command::CutLink(a, b) => {
                self.effects.fact(Fact::LinkCut { a: *a, b: *b });
                for (a, b) in self.machine_links(*a, *b) {
                    self.cut_link(a, b);
                }
            }
            Command::HealLink(a, b) => {
                self.effects.fact(Fact::LinkHealed { a: *a, b: *b });
                for (a, b) in self.machine_links(*a, *b) {
                    self.heal_link(a, b);
                }
            }
            Command::SetMinInsyncReplicas(..)
            | Command::SetUncleanElection(..)
            | Command::Elect(..)
            | Command::Reassign(..)
            | Command::CancelReassignment(_)
            | Command::Unregister(_)
            | Command::Grow(..) => self.administer(command),
        }
    }

    /// Passes an administrator's wish on to the controller.
    fn administer(&mut self, command: &Command) {
        let config = &*Rc::clone(&self.config);
        let refresh = (self.now / METADATA_MAX_AGE + 1) * METADATA_MAX_AGE;
        let elects_at_once = self.kafka.elects_when_unclean_is_enabled();
        let (controller, effects) = self.control();
        let topic = |id| config.partition(id).map(|(topic, _)| topic.name.clone());
        match command {
            Command::SetMinInsyncReplicas(id, value) => {
                let value = *value;
                let set = |topic| Fact::MinInsyncReplicasSet { topic, value };
                topic(*id).into_iter().for_each(|topic| effects.fact(set(topic)));
                controller.configure(*id, TopicConfigValue::MinInsyncReplicas(value), effects);
            }
            Command::SetUncleanElection(id, value) => {
                let value = *value;
                let set = |topic| Fact::UncleanElectionSet { topic, value };
                topic(*id).into_iter().for_each(|topic| effects.fact(set(topic)));
                controller.configure(*id, TopicConfigValue::UncleanElection(value), effects);
                if elects_at_once {
                    controller.elect_unclean_leaders(effects);
                }
            }
            Command::Elect(id, wish) => controller.elect(config, *id, *wish, effects),
            Command::Reassign(id, target) => {
                controller.reassign(config, *id, Some(target), effects)
            }
            Command::CancelReassignment(id) => controller.reassign(config, *id, None, effects),
            Command::Grow(id, count) => {
                controller.grow(config, *id, *count, effects);
                let timer = Timer::Client(Node::Producer, ClientTimer::MetadataTooOld);
                effects.timer(refresh, timer);
            }
            Command::Unregister(id) => controller.unregister(*id, effects),
            _ => {}
        }
    }

    pub(super) fn at_broker(&mut self, id: BrokerId, act: fn(&mut Broker, &mut Turn<'_>)) {
        let (mut turn, mut nodes) = self.turn(Node::Broker(id));
        if let Some(broker) = nodes.broker(id) {
            act(broker, &mut turn);
        }
        self.note_broker(id);
    }

    /// Another consumer takes the place of the one before, with connections of its own.
    fn consume(&mut self, partition: PartitionId, from: StartAt, isolation: Isolation) {
        for broker in &mut self.brokers {
            broker.parked_consumers.retain(|request| request.member.0.is_some());
        }
        self.network.lose_all_of(Node::Consumer);
        for (_, waiting) in self.backlog.iter_mut() {
            waiting.messages.retain(|it| it.from != Node::Consumer);
        }
        let reaches = |broker: &&Broker| self.network.reaches(Node::Consumer, broker.id);
        let home = self.brokers.iter().find(reaches).map(|broker| &*broker.image);
        self.reader = ConsumerClient::start(partition, from, isolation, home);
        let (mut turn, nodes) = self.turn(Node::Consumer);
        nodes.reader.ask(&mut turn);
    }

    fn stop(&mut self, id: BrokerId, how: Stop, then: Afterwards, handling: &mut Handling<'_>) {
        let Some(broker) = self.broker_mut(id) else { return };
        broker.starts_again = then == Afterwards::StartAgain;
        if how == Stop::Clean && broker.process == Process::Running {
            self.at_broker(id, Broker::begin_shutdown);
        } else {
            self.end_process(id, how, handling);
        }
    }
}

/// The state that a command about a link expects.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum LinkNow {
    Whole,
    Cut,
}

/// What is to come after a stop.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Afterwards {
    StayDown,
    StartAgain,
}
