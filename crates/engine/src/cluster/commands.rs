//! Passes each command to the node that carries it out.

use std::rc::Rc;

use highwater_protocol::controller::TopicConfigValue;
use highwater_protocol::group::METADATA_MAX_AGE;
use highwater_protocol::read::Isolation;
use highwater_protocol::{BrokerId, PartitionId};

use super::{Cluster, Handling};
use crate::broker::{Broker, Process};
use crate::client::member::GroupConsumer;
use crate::client::reader::ConsumerClient;
use crate::command::{Command, Node, Refusal, Stop};
use crate::consumer::StartAt;
use crate::effects::{ClientTimer, Timer};
use crate::event::{Event, Fact};
use crate::turn::Turn;
use crate::wait_log::Subscriber;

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
        while self.prepare(command, out) {}
        let handling = &mut Handling::of(None, out);
        self.carry_out(command, handling);
        self.settle(handling);
        self.read_requests(out);
        self.check_unappended(out);
        if self.has_sizes() {
            self.hosts.storage.changed_at = self.now;
            self.update_transfers(out);
        }
        Ok(())
    }

    pub(super) fn carry_out(&mut self, command: &Command, handling: &mut Handling<'_>) {
        match command {
            Command::Produce(write) if self.is_gated(write) => self.hold(write),
            Command::Produce(write) => {
                if write.transaction.is_some() {
                    self.check_transaction_log();
                }
                self.discard_metadata_if_due();
                let (mut turn, nodes) = self.turn(Node::Producer);
                nodes.producer.produce(write, &mut turn);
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
            | Command::StartTopicTraffic(..)
            | Command::StartSizedTraffic(_) => {
                let Some(plan) = command.traffic_plan() else { return };
                // Running traffic has kept the client that it began with.
                if !self.producer.replaced_at.is_empty() {
                    self.note_new_producer();
                }
                self.hosts.storage.keep_record_sizes(self.now);
                let (mut turn, nodes) = self.turn(Node::Producer);
                nodes.producer.start_traffic(plan, &mut turn);
                self.plan_write(plan.traffic.partition);
                let (mut turn, nodes) = self.turn(Node::Producer);
                nodes.producer.write_first(plan.traffic.partition, &mut turn);
            }
            Command::Finalize(level) => self.finalize(*level),
            Command::SetClusterMinIsr(value) => self.set_cluster_min_isr(*value),
            Command::AddBroker(id, rack) => self.add_broker(*id, *rack),
            Command::RetireBroker(id) => self.retire(*id),
            Command::CancelReassignment(id) if !self.retiring.is_empty() => {
                let kept = self
                    .registration(*id)
                    .into_iter()
                    .flat_map(|it| it.removing.iter().copied())
                    .collect();
                self.retiring = self.retiring.minus(kept);
                self.administer(command);
            }
            Command::Pair(_) | Command::OnTarget(_) => {}
            Command::StopRemoteStorage => {
                self.hosts.remote.is_down = true;
                self.effects.fact(Fact::RemoteStorageStopped);
            }
            Command::StartRemoteStorage => {
                self.hosts.remote.is_down = false;
                self.effects.fact(Fact::RemoteStorageStarted);
            }
            Command::StopTraffic => {
                self.hosts.storage.keep_record_sizes(self.now);
                self.producer.stop_traffic();
            }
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
                if *how != Stop::Clean {
                    self.lose_read_progress(*id);
                }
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
                if self.has_sizes()
                    && let Some(replica) = self.replica(leader, *partition)
                {
                    self.free_records_before(*partition, replica.log.start());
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
            | Command::Grow(..)
            | Command::CreateTopic { .. } => self.administer(command),
        }
    }

    /// Passes an administrator's request on to the controller.
    pub(super) fn administer(&mut self, command: &Command) {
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
            Command::Elect(id, write) => controller.elect(config, *id, *write, effects),
            Command::Reassign(id, target) => {
                controller.reassign(config, *id, Some(target), effects)
            }
            Command::CancelReassignment(id) => controller.reassign(config, *id, None, effects),
            Command::Grow(id, count) => {
                controller.grow(config, *id, *count, effects);
                let timer = Timer::Client(Node::Producer, ClientTimer::MetadataTooOld);
                effects.timer(refresh, timer);
            }
            Command::CreateTopic { topic, partitions, replication_factor } => {
                controller.create_topic(config, *topic, *partitions, *replication_factor, effects)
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
            broker.parked_consumers.retain(|request| request.member.is_some());
        }
        self.network.lose_all_of(Node::Consumer);
        for (_, waiting) in self.backlog.iter_mut() {
            waiting.messages.retain(|it| it.from != Node::Consumer);
        }
        let reaches = |broker: &&Broker| self.network.reaches(Node::Consumer, broker.id);
        let home = self.brokers.iter().find(reaches).map(|broker| &*broker.image);
        self.reader = ConsumerClient::start(partition, from, isolation, home);
        self.ledger.subscribe(Subscriber::Consumer, self.now);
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

/// What is to come after a stop.
#[derive(Clone, Copy, PartialEq, Eq, Debug)]
enum Afterwards {
    StayDown,
    StartAgain,
}
