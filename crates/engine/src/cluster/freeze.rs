//! A frozen broker: requests and timers wait for it, and it handles them with its old metadata when it resumes.

use highwater_protocol::BrokerId;
use highwater_protocol::lag::Millis;

use super::Cluster;
use crate::command::Node;
use crate::effects::Timer;
use crate::network::{InFlight, Message};
use crate::table::SmallMap;

/// What waits for each frozen broker.
pub(crate) type Backlog = SmallMap<BrokerId, Waiting>;

#[derive(Clone, PartialEq, Eq, Hash, Debug, Default)]
pub(crate) struct Waiting {
    since: Millis,
    pub(super) messages: Vec<InFlight>,
    pub(super) timers: Vec<Timer>,
}

impl Cluster {
    pub(super) fn freeze(&mut self, id: BrokerId) {
        let heard = self.last_heard(id);
        let coordinator = self.config.group.and_then(|group| self.acting_leader(group.offsets));
        if coordinator.is_some_and(|leader| leader.broker == id)
            && self.config.has_default_clients()
        {
            for member in 1..=self.members().len() as u8 {
                self.at_member(member, |member, turn| member.wait_for_coordinator(id, turn));
            }
        }
        self.network.frozen = self.network.frozen.with(id);
        self.backlog.insert(id, Waiting { since: self.now, ..Waiting::default() });
        self.lose_contact(id, heard);
        self.sync_controller(id);
        let (mut turn, nodes) = self.turn(Node::Producer);
        nodes.producer.metadata.on_silence(id, &mut turn);
        let timeout = self.now + self.config.timings.request_timeout;
        self.effects.timer(timeout, Timer::FetchTimeout(id, self.now));
    }

    pub(super) fn resume(&mut self, id: BrokerId) {
        let Waiting { messages, timers, .. } = self.unfreeze(id);
        // Requests are in its socket buffers already. New metadata has to be fetched first.
        for message in
            messages.into_iter().filter(|it| !matches!(it.message, Message::MetadataRecords(_)))
        {
            let number = self.agenda.enter_message(self.now);
            self.network.in_flight.insert(number, InFlight { due: self.now, ..message });
        }
        for timer in timers {
            self.effects.timer(self.now, timer);
        }
        self.sync_controller(id);
        self.find_controller_again(id);
    }

    /// Returns what has waited for the broker.
    pub(super) fn unfreeze(&mut self, id: BrokerId) -> Waiting {
        self.network.frozen = self.network.frozen.without(id);
        self.backlog.remove(&id).unwrap_or_default()
    }

    /// Whether consumers may still be waiting for a broker that froze at this time.
    pub(crate) fn is_frozen_since(&self, id: BrokerId, since: Millis) -> bool {
        self.backlog.get(&id).is_some_and(|waiting| waiting.since == since)
    }

    /// Consumers close their connections after `request.timeout.ms`. The producer has its own timers.
    pub(super) fn time_out_fetches(&mut self, id: BrokerId) {
        if let Some(waiting) = self.backlog.get_mut(&id) {
            waiting.messages.retain(|it| !matches!(it.from, Node::Consumer | Node::Member(_)));
        }
        if let Some(broker) = self.broker_mut(id) {
            broker.parked_consumers.clear();
        }
        self.break_consumers(id);
    }
}
