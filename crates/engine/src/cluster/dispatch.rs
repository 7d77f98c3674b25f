//! Who takes a message, and whose timer it is.

use highwater_protocol::control::IncarnationId;
use highwater_protocol::control::election::PREFERRED_TASK_PERIOD;
use highwater_protocol::control::heartbeat::MetadataOffset;
use highwater_protocol::lag::Millis;
use highwater_protocol::{BrokerEpoch, BrokerId};

use super::{Cluster, Handling};
use crate::broker::Process;
use crate::command::{Node, Stop};
use crate::effects::{BrokerTimer, ClientTimer, ControllerTimer, Timer};
use crate::event::IsrChangedBy;
use crate::network::{InFlight, Message};

impl Cluster {
    /// Hands a message to its receiver.
    pub(crate) fn deliver(&mut self, under_way: InFlight, handling: &mut Handling<'_>) {
        if let Node::Broker(id) = under_way.to {
            if let Some(waiting) = self.backlog.get_mut(&id) {
                return waiting.messages.push(under_way);
            }
            if self.must_wait(&under_way) {
                return self.unread.push(under_way);
            }
        }
        self.hand_over(under_way, handling);
    }

    /// The receiver handles a message.
    #[inline]
    pub(super) fn hand_over(&mut self, under_way: InFlight, handling: &mut Handling<'_>) {
        if let Node::Broker(id) = under_way.to
            && !self.hosts.faults.is_empty()
            && !self.refinement.is_under_way()
        {
            self.write_records(id, &under_way.message, handling);
        }
        let InFlight { from, to, message, .. } = under_way;
        if matches!(message, Message::MetadataRecords(_)) {
            self.schedule_metadata_refreshes();
        }
        match (from, to) {
            (from, Node::Broker(to)) => self.deliver_to_broker(from, to, message, handling),
            (Node::Broker(from), Node::Controller) => {
                self.deliver_to_controller(from, message);
            }
            (Node::Broker(from), Node::Consumer) => {
                let (mut turn, nodes) = self.turn(to);
                nodes.reader.handle(from, message, &mut turn);
            }
            (_, Node::Producer) => {
                let (mut turn, nodes) = self.turn(to);
                nodes.producer.handle(message, &mut turn);
            }
            (Node::Voter(from), Node::Voter(to)) => {
                if let Message::Letter(letter) = message {
                    self.deliver_letter(from, to, letter, handling);
                }
            }
            (Node::Broker(_), Node::Member(id)) => {
                self.at_member(id, |member, turn| member.handle(message, turn));
            }
            // These never talk to each other.
            (_, Node::Controller | Node::Consumer | Node::Voter(_) | Node::Member(_)) => {}
        }
        self.settle(handling);
    }

    fn deliver_to_broker(
        &mut self,
        from: Node,
        to: BrokerId,
        message: Message,
        handling: &mut Handling<'_>,
    ) {
        let Some(process) = self.broker(to).map(|broker| broker.process) else { return };
        match (process, &message) {
            (Process::ShuttingDown, Message::MayShutdown) => {
                self.end_process(to, Stop::Clean, handling);
            }
            (_, Message::MayShutdown) => {}
            (_, Message::ProduceAnswer { batch, attempt, result, append, .. }) => {
                self.on_marker_response((*batch, *attempt), *result, *append);
            }
            (Process::Running | Process::ShuttingDown, Message::Produce { batch, attempt })
                if let Some(error) = self.refuses_commit(from, to, *batch) =>
            {
                let (batch, attempt, result) = (*batch, *attempt, Err(error));
                let (append, leader) = (None, None);
                let answer = Message::ProduceAnswer { batch, attempt, result, append, leader };
                self.effects.send(Node::Broker(to), from, answer);
            }
            (_, Message::RegisterAnswer(Ok(epoch))) if self.is_superseded(to, *epoch) => {}
            (Process::Running | Process::ShuttingDown, Message::LogBoundsAnswer(..)) => {
                let heard = self.last_heard(to);
                let (mut turn, mut nodes) = self.turn(Node::Broker(to));
                let Some(broker) = nodes.broker(to) else { return };
                broker.handle(from, message, &mut turn);
                // A follower that may not truncate its log halts.
                if broker.has_process() {
                    self.note_broker(to);
                } else {
                    self.disconnect(to, heard, handling);
                }
            }
            (Process::Running | Process::ShuttingDown, _) | (_, Message::RegisterAnswer(_)) => {
                if process == Process::Starting && matches!(message, Message::RegisterAnswer(Ok(_)))
                {
                    self.reset_fetch_connections(to);
                    if self.has_missed_metadata(to) {
                        self.effects.publish_to(to);
                    }
                }
                let (mut turn, mut nodes) = self.turn(Node::Broker(to));
                if let Some(broker) = nodes.broker(to) {
                    broker.handle(from, message, &mut turn);
                }
                self.note_broker(to);
            }
            (Process::Starting | Process::Down(_), _) => self.refuse(from, to, &message),
        }
    }

    /// Whether the controller has written records since it answered a registration, and will not send them. Usually
    /// they follow when it unfences the broker, but after a restart that it has not noticed the broker is not fenced.
    fn has_missed_metadata(&self, id: BrokerId) -> bool {
        let image = self.controller.controller.image();
        let is_newest = |sent: &InFlight| match &sent.message {
            Message::MetadataRecords(update) if sent.to == Node::Broker(id) => {
                update.since + update.records.len() as u32 == image.offset
            }
            _ => false,
        };
        self.kafka().uses_zookeeper()
            && image.brokers.get(id).is_some_and(|known| !known.fenced)
            && !self.network.undelivered().any(is_newest)
    }

    /// Whether a broker epoch was given to an earlier process, whose connection has closed since.
    fn is_superseded(&self, id: BrokerId, epoch: BrokerEpoch) -> bool {
        let process = self.broker(id).map(|broker| IncarnationId(broker.incarnation));
        let registration =
            self.controller_states().find_map(|it| it.controller.image().brokers.get(id));
        // A restart that ZooKeeper's controller does not notice leaves the registration as it was.
        (!self.kafka().uses_zookeeper() || self.awaits_own_registration(id))
            && registration.is_some_and(|it| it.epoch != epoch || Some(it.incarnation) != process)
    }

    /// Whether a process has yet to send its registration, or that or its response is in flight.
    fn awaits_own_registration(&self, id: BrokerId) -> bool {
        let incarnation = self.broker(id).map_or(0, |broker| broker.incarnation);
        let is_own = |it: &InFlight| {
            matches!(it.message, Message::Register(_) | Message::RegisterAnswer(_))
                && [it.from, it.to].contains(&Node::Broker(id))
        };
        self.network.undelivered().any(is_own)
            || self
                .agenda
                .timers()
                .any(|it| *it == Timer::Broker { id, incarnation, timer: BrokerTimer::Register })
    }

    /// Nobody listens: whoever asked sees a broken connection.
    fn refuse(&mut self, from: Node, by: BrokerId, message: &Message) {
        let (mut turn, mut nodes) = self.turn(from);
        match from {
            Node::Broker(from) => {
                if let Some(broker) = nodes.broker(from) {
                    broker.connection_lost(by, &mut turn);
                }
            }
            Node::Producer => nodes.producer.refused(by, message, &mut turn),
            Node::Consumer => nodes.reader.refused(by, message, &mut turn),
            Node::Member(id) => self.at_member(id, |member, turn| member.lose(by, turn)),
            Node::Controller | Node::Voter(_) => {}
        }
    }

    fn deliver_to_controller(&mut self, from: BrokerId, message: Message) {
        self.hear_everybody();
        let session = self.session_clock();
        let (beats, kafka) = (self.beats(from), self.kafka());
        let disk_replaced_in = self.hosts.new_disks.get(&from).copied();
        let (controller, effects) = self.control();
        match message {
            Message::AlterPartition(epoch, requests) => {
                controller.on_alter_partition(from, epoch, requests, effects);
            }
            Message::OfflineReplicas(partitions) => {
                let records = controller.controller.report_offline_replicas(from, &partitions);
                controller.write(records, IsrChangedBy::Controller, effects);
                effects.publish();
                self.acknowledge_log_dir_report(from);
            }
            Message::Register(request) => {
                controller.on_register(&request, disk_replaced_in, kafka, session, effects)
            }
            // One whose process has ended meanwhile has no connection any more.
            Message::Heartbeat(request) if beats => self.take_heartbeat(request, 1),
            _ => {}
        }
    }

    /// Whether a broker's heartbeats reach the controller.
    pub(crate) fn beats(&self, id: BrokerId) -> bool {
        let is_up = self.broker(id).is_some_and(|broker| broker.is_up());
        is_up && !self.network.is_silent(Node::Controller, id)
    }

    /// Tells the controller what the heartbeats have said that ask for nothing.
    pub(crate) fn hear_everybody(&mut self) {
        for index in 0..self.brokers.len() {
            let broker = &self.brokers[index];
            let (id, offset) = (broker.id, MetadataOffset(broker.image.offset));
            if self.beats(id) {
                self.hear(id, offset, self.now);
            }
        }
    }

    /// The time, and how long a session lasts.
    pub(crate) fn session_clock(&self) -> (Millis, Millis) {
        (self.now, self.config.timings.session_timeout)
    }

    /// Does what a timer is for; one of an earlier process does nothing.
    pub(crate) fn fire(&mut self, timer: Timer, handling: &mut Handling<'_>) {
        match timer {
            Timer::Broker { id, .. } if let Some(waiting) = self.backlog.get_mut(&id) => {
                waiting.timers.push(timer)
            }
            Timer::FetchTimeout(id, since) => {
                if self.is_frozen_since(id, since) {
                    self.time_out_fetches(id);
                }
            }
            Timer::Writeback(id, partition) => {
                let (mut turn, mut nodes) = self.turn(Node::Broker(id));
                if let Some(broker) = nodes.broker(id) {
                    broker.write_back(partition, &mut turn);
                }
            }
            Timer::ReplicaRequestTimeout { follower, leader } => {
                self.time_out_replica_request(follower, leader)
            }
            Timer::OffsetsRetention => self.expire_offsets(),
            Timer::ParkedFetches => {
                self.expire_parked_fetches();
                self.write_early();
            }
            Timer::UncleanRecovery(partition) => self.finish_recovery(partition),
            Timer::Broker { id, incarnation, timer } => {
                if matches!(timer, BrokerTimer::Checkpoint | BrokerTimer::Register) {
                    self.write_to_all_dirs(id, handling);
                }
                if self.broker(id).is_some_and(|broker| broker.incarnation == incarnation) {
                    match timer {
                        BrokerTimer::HeartbeatAgain => self.repeat_shutdown_request(id, 1),
                        BrokerTimer::ShutdownRetry { attempts } => {
                            self.retry_shutdown(id, attempts, handling)
                        }
                        BrokerTimer::GiveUp(timeout) => self.give_up(id, timeout, handling),
                        _ => self.fire_at_broker(id, timer),
                    }
                }
            }
            Timer::Client(Node::Member(id), timer) => {
                self.at_member(id, |member, turn| member.fire(timer, turn));
            }
            Timer::Client(_, ClientTimer::TransactionTimeout(id)) => self.transaction_timed_out(id),
            Timer::Client(client, timer) => {
                if let ClientTimer::Traffic(partition) = timer {
                    self.plan_write(partition);
                }
                let (mut turn, nodes) = self.turn(client);
                match client {
                    Node::Consumer => nodes.reader.fire(timer, &mut turn),
                    _ => nodes.producer.fire(timer, &mut turn),
                }
            }
            Timer::Controller(timer) => {
                if timer == ControllerTimer::SessionScan {
                    self.hear_everybody();
                }
                let session = self.session_clock();
                let waits = timer == ControllerTimer::SessionScan && self.awaits_first_heartbeat();
                if !self.is_headless() && !waits {
                    let (controller, effects) = self.control();
                    controller.fire(timer, session, effects);
                } else if timer != ControllerTimer::SessionScan {
                    // Whoever is active then goes on with it.
                    let again = self.now + PREFERRED_TASK_PERIOD;
                    self.effects.timer(again, Timer::Controller(timer));
                }
            }
            Timer::Voter(id) => self.voter_timed_out(id),
            // The coordinator looks at the time after every turn.
            Timer::Group | Timer::Transactions => {}
        }
        self.settle(handling);
    }

    fn fire_at_broker(&mut self, id: BrokerId, timer: BrokerTimer) {
        let (mut turn, mut nodes) = self.turn(Node::Broker(id));
        if let Some(broker) = nodes.broker(id) {
            broker.fire(timer, &mut turn);
        }
        self.note_broker(id);
    }
}
