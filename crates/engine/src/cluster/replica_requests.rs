//! The timeout of a follower's requests to a leader that is slow or far away.

use highwater_protocol::BrokerId;
use highwater_protocol::lag::replica_request_timeout;

use super::Cluster;
use crate::command::Node;
use crate::effects::Timer;
use crate::network::{InFlight, Message};

/// The follower and the leader whose fetcher connection a message is on.
fn connection(sent: &InFlight) -> Option<(BrokerId, BrokerId)> {
    let (Node::Broker(from), Node::Broker(to)) = (sent.from, sent.to) else { return None };
    match sent.message {
        Message::Fetch(_)
        | Message::EpochEnds(_)
        | Message::FencedEpochEnds(_)
        | Message::LogBounds(_) => Some((from, to)),
        Message::FetchAnswer(_)
        | Message::EpochEndsAnswer(_)
        | Message::FencedEpochEndsAnswer(_)
        | Message::LogBoundsAnswer(..) => Some((to, from)),
        _ => None,
    }
}

impl Cluster {
    /// A new process does not respond to the fetch requests that were waiting in the one before. Their connections
    /// outlast it if it still had a message in flight to that follower.
    pub(super) fn reset_fetch_connections(&mut self, leader: BrokerId) {
        for follower in self.config.brokers.clone() {
            if self.network.in_flight.values().all(|it| connection(it) != Some((follower, leader)))
            {
                self.break_connection(follower, leader);
            }
        }
    }

    /// Sets a timer if the round trip of a message that is sent now takes too long.
    #[inline]
    pub(super) fn time_replica_request(&mut self, sent: &InFlight) {
        let Some((timeout, (follower, leader))) =
            replica_request_timeout(self.kafka).zip(connection(sent))
        else {
            return;
        };
        let (deadlines, delay) = (&mut self.network.request_deadlines, sent.due - sent.sent);
        let is_too_slow = if sent.from == Node::Broker(follower) {
            deadlines.remove(&(follower, leader));
            timeout < 2 * delay
        } else {
            // The delay can have begun while the request waited at the leader.
            timeout < delay && !deadlines.contains_key(&(follower, leader))
        };
        if is_too_slow {
            deadlines.insert((follower, leader), self.now + timeout);
            self.effects
                .timer(self.now + timeout, Timer::ReplicaRequestTimeout { follower, leader });
        }
    }

    /// The follower closes the connection, unless it has sent another request since.
    pub(super) fn time_out_replica_request(&mut self, follower: BrokerId, leader: BrokerId) {
        let deadlines = &mut self.network.request_deadlines;
        if deadlines.get(&(follower, leader)) != Some(&self.now) {
            return;
        }
        deadlines.remove(&(follower, leader));
        let is_other = |sent: &InFlight| connection(sent) != Some((follower, leader));
        self.network.in_flight.retain(is_other);
        for id in [follower, leader] {
            if let Some(waiting) = self.backlog.get_mut(&id) {
                waiting.messages.retain(is_other);
            }
        }
        if let Some(broker) = self.broker_mut(leader) {
            broker.parked.retain(|it| it.follower != follower);
        }
        self.break_connection(follower, leader);
    }
}
