//! What a fault does to the others: processes that end, links that are cut and mended.

use highwater_protocol::BrokerId;
use highwater_protocol::lag::Millis;

use super::{Cluster, Handling};
use crate::broker::Process;
use crate::command::{Node, Stop};
use crate::controller::ControllerNode;
use crate::effects::{BrokerTimer, Timer};
use crate::network::{InFlight, waits_for_link};

impl Cluster {
    /// A broker's process ends; everybody who is connected to it will notice.
    pub(crate) fn end_process(&mut self, id: BrokerId, how: Stop, handling: &mut Handling<'_>) {
        let heard = self.last_heard(id);
        self.unfreeze(id);
        let (mut turn, mut nodes) = self.turn(Node::Broker(id));
        let Some(broker) = nodes.broker(id) else { return };
        broker.end_process(how, &mut turn);
        if how != Stop::Clean {
            self.network.killed_at.insert(id, self.now);
        }
        self.disconnect(id, heard, handling);
    }

    /// Closes the connections of a process that has ended. The controller has heard it until `heard`.
    pub(super) fn disconnect(&mut self, id: BrokerId, heard: Millis, handling: &mut Handling<'_>) {
        let Some(broker) = self.broker(id) else { return };
        let (starts_again, incarnation) = (broker.starts_again, broker.incarnation);
        self.note_broker(id);
        self.settle(handling);
        for index in 0..self.brokers.len() {
            let other = self.brokers[index].id;
            if other != id && !self.network.is_answering(id, other) {
                self.break_connection(other, id);
            }
        }
        self.break_client(Node::Producer, id);
        self.break_consumers(id);
        self.lose_contact(id, heard);
        self.drop_deferred_responses(id);
        if starts_again {
            let timer = Timer::Broker { id, incarnation, timer: BrokerTimer::StartAgain };
            self.effects.timer(self.now + self.config.timings.restart_pause, timer);
        }
    }

    /// Every consumer's connection to a broker breaks.
    pub(super) fn break_consumers(&mut self, id: BrokerId) {
        self.break_client(Node::Consumer, id);
        for member in 0..self.members().len() {
            self.break_client(Node::Member(member as u8 + 1), id);
        }
    }

    /// A follower's connection to a leader breaks.
    pub(super) fn break_connection(&mut self, follower: BrokerId, leader: BrokerId) {
        let (mut turn, mut nodes) = self.turn(Node::Broker(follower));
        if let Some(broker) = nodes.broker(follower) {
            broker.connection_lost(leader, &mut turn);
        }
    }

    /// A client's connection to a broker breaks. Behind a silent link nobody hears of it.
    fn break_client(&mut self, client: Node, broker: BrokerId) {
        if client == Node::Producer && self.is_cut(client, Node::Broker(broker)) {
            return self.network.note_end(broker);
        }
        let (mut turn, nodes) = self.turn(client);
        match client {
            Node::Consumer => nodes.reader.lose(broker, &mut turn),
            Node::Member(id) => self.at_member(id, |member, turn| member.lose(broker, turn)),
            _ => nodes.producer.lose(broker, &mut turn),
        }
    }

    /// The controller hears no more from a broker than it had until `heard`.
    pub(super) fn lose_contact(&mut self, id: BrokerId, heard: Millis) {
        let offset = self.broker(id).map_or(0, |broker| broker.image.offset);
        let offset = highwater_protocol::control::heartbeat::MetadataOffset(offset);
        self.hear(id, offset, heard);
        let fetched = self.quorum.last_fetches.get_or_insert_with(Node::Broker(id), || heard);
        *fetched = heard.max(*fetched);
        let session = self.session_clock();
        ControllerNode::remind_of_session(heard, session, &mut self.effects);
    }

    /// A link is cut: what is under way is lost, waiting requests fail.
    pub(crate) fn cut_link(&mut self, a: Node, b: Node) {
        let heard = match (a, b) {
            (Node::Broker(id), Node::Controller) | (Node::Controller, Node::Broker(id)) => {
                Some((id, self.last_heard(id)))
            }
            _ => None,
        };
        self.network.cut_links.insert((a.min(b), a.max(b)));
        if waits_for_link(a, b) {
            self.network.hold_back_between(a, b);
        }
        self.network.lose_between(a, b);
        match (a, b) {
            (Node::Broker(x), Node::Broker(y)) => {
                for (leader, follower) in [(x, y), (y, x)] {
                    if let Some(broker) = self.broker_mut(leader) {
                        broker.parked.retain(|parked| parked.follower != follower);
                    }
                }
                self.break_connection(x, y);
                self.break_connection(y, x);
            }
            (Node::Broker(id), Node::Producer) | (Node::Producer, Node::Broker(id)) => {
                let (mut turn, nodes) = self.turn(Node::Producer);
                nodes.producer.metadata.on_silence(id, &mut turn);
            }
            (Node::Broker(id), client @ (Node::Consumer | Node::Member(_)))
            | (client @ (Node::Consumer | Node::Member(_)), Node::Broker(id)) => {
                self.break_client(client, id);
            }
            (Node::Voter(x), Node::Voter(y)) => self.part_voters(x, y),
            _ => {}
        }
        if let Some((id, heard)) = heard {
            self.lose_controller(id, heard);
        }
    }

    /// A broker no longer reaches the controller, which has heard it until `heard`.
    pub(crate) fn lose_controller(&mut self, id: BrokerId, heard: Millis) {
        self.drop_deferred_isr_responses(id);
        self.lose_contact(id, heard);
        let (mut turn, mut nodes) = self.turn(Node::Broker(id));
        if let Some(broker) = nodes.broker(id) {
            broker.isr_requests_failed(turn.now);
            if broker.process == Process::Starting {
                broker.register_again(&mut turn);
            }
        }
    }

    /// A link is mended: what must not wait for a timer is done at once.
    pub(crate) fn heal_link(&mut self, a: Node, b: Node) {
        self.network.cut_links.remove(&(a.min(b), a.max(b)));
        match (a, b) {
            (Node::Broker(id), Node::Controller) | (Node::Controller, Node::Broker(id)) => {
                self.find_controller_again(id);
            }
            (Node::Voter(x), Node::Voter(y)) => self.join_voters(x, y),
            (Node::Broker(id), Node::Producer) | (Node::Producer, Node::Broker(id)) => {
                self.resume_producer(id);
            }
            _ => {}
        }
    }

    /// What waited for the link between the producer and a broker goes on, if the connection is still there.
    fn resume_producer(&mut self, id: BrokerId) {
        let (messages, has_ended) = self.network.take_held_back(id);
        if has_ended {
            return self.break_client(Node::Producer, id);
        }
        if self.producer.metadata.is_connected(id) {
            let due = self.now + self.config.timings.network_delay;
            for message in messages {
                let id = self.agenda.enter_message(due);
                self.network.in_flight.insert(id, InFlight { due, ..message });
            }
        }
    }

    /// A broker may reach the controller again.
    pub(crate) fn find_controller_again(&mut self, id: BrokerId) {
        if self.beats(id) {
            self.effects.publish_to(id);
            let (mut turn, mut nodes) = self.turn(Node::Broker(id));
            if let Some(broker) = nodes.broker(id) {
                broker.on_controller_back(&mut turn);
            }
        }
    }
}
