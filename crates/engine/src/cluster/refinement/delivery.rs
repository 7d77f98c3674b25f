//! Delivers the messages of a load before their time.

use highwater_protocol::{BrokerId, BrokerSet};

use crate::broker::ParkedFetch;
use crate::client::member::GroupConsumer;
use crate::cluster::{Cluster, Handling};
use crate::command::Node;
use crate::event::Event;
use crate::network::{InFlight, Message};

impl Cluster {
    /// Delivers the oldest message of a kind. Returns whether there was one.
    pub(super) fn deliver_now(
        &mut self,
        is_meant: &dyn Fn(&Cluster, &InFlight) -> bool,
        out: &mut Vec<Event>,
    ) -> bool {
        let next = self.network.in_flight.iter().find(|(_, sent)| is_meant(self, sent));
        let Some(id) = next.map(|(id, _)| *id) else { return false };
        let Some(sent) = self.network.in_flight.remove(&id) else { return false };
        self.agenda.cancel_message(sent.due, id);
        // Kafka's records have waited for the round trips that this batch is spared.
        if let Message::ProduceAnswer { batch, result: Ok(()), .. } = sent.message
            && let batch = self.ledger.batch(batch)
            && self.ledger.sent_at(batch.first) == self.now
        {
            let (record, time) = (batch.first, self.round_trip_time(batch.partition, batch.acks));
            self.ledger.sizes.add_wait(record, time);
        }
        let handling = &mut Handling::of(sent.cause, out);
        self.deliver(sent, handling);
        true
    }

    /// Lets a member that keeps up finish its poll, or make its automatic commit if that is wanted. Returns whether one has.
    pub(super) fn process_now(&mut self, commits: bool, out: &mut Vec<Event>) -> bool {
        let keeps_up = |member: &&GroupConsumer| {
            let group = self.group_at(member.group);
            member.is_up
                && member.can_read(self.now)
                && member.reading.keys().all(|id| group.read_limit(*id).is_none())
        };
        let has_work = |member: &&GroupConsumer| {
            (1..=1_000).contains(&member.time_in_poll(self.now))
                && !member.is_in_commit_sync(self.now)
                || commits && member.can_commit_early()
        };
        let Some(member) = self.members().iter().filter(keeps_up).find(has_work) else {
            return false;
        };
        self.at_member(member.id.consumer, |member, turn| {
            if member.can_commit_early() {
                member.commit_early(turn);
            } else {
                member.work_through(member.time_in_poll(turn.now), turn);
            }
        });
        self.settle(&mut Handling::of(None, out));
        true
    }

    /// Whether a message writes, replicates or reads a load, or commits its offsets.
    pub(super) fn carries_records(&self, sent: &InFlight) -> bool {
        match sent.message {
            Message::Produce { batch, .. } | Message::ProduceAnswer { batch, .. } => {
                self.ledger.batch(batch).is_traffic()
                    || matches!((sent.from, sent.to), (Node::Member(_), _) | (_, Node::Member(_)))
            }
            Message::Fetch(_)
            | Message::FetchAnswer(_)
            | Message::ConsumerAsks(_)
            | Message::ConsumerAnswer(..) => true,
            _ => false,
        }
    }

    /// Returns whether there was a response to renew.
    pub(super) fn renew_responses(
        &mut self,
        leader: BrokerId,
        followers: BrokerSet,
        out: &mut Vec<Event>,
    ) -> bool {
        let responses = Vec::from_iter(self.network.in_flight.iter().filter_map(|(id, sent)| {
            let (Message::FetchAnswer(parts), Node::Broker(follower)) = (&sent.message, sent.to)
            else {
                return None;
            };
            let requests = Vec::from_iter(parts.iter().map(|(id, request, _)| (*id, *request)));
            self.carries_load(sent, leader, followers).then_some((
                *id,
                sent.due,
                ParkedFetch { follower, requests, expires: self.now },
            ))
        }));
        let has_any = !responses.is_empty();
        for (id, due, fetch) in responses {
            self.network.in_flight.remove(&id);
            self.agenda.cancel_message(due, id);
            let (mut turn, mut nodes) = self.turn(Node::Broker(leader));
            if let Some(leader) = nodes.broker(leader) {
                let follower = fetch.follower;
                leader.parked.push(fetch);
                leader.expire_parked(follower, &mut turn);
            }
        }
        if has_any {
            self.settle(&mut Handling::of(None, out));
        }
        has_any
    }

    /// Whether a message writes a load to a leader, or replicates that leader to one of these followers.
    pub(super) fn carries_load(
        &self,
        sent: &InFlight,
        leader: BrokerId,
        followers: BrokerSet,
    ) -> bool {
        match sent.message {
            Message::Produce { batch, .. } | Message::ProduceAnswer { batch, .. } => {
                sent.is_between(Node::Broker(leader), Node::Producer)
                    && self.ledger.batch(batch).is_traffic()
            }
            Message::Fetch(_) => {
                sent.to == Node::Broker(leader)
                    && followers.iter().any(|id| sent.from == Node::Broker(id))
            }
            Message::FetchAnswer(_) => {
                sent.from == Node::Broker(leader)
                    && followers.iter().any(|id| sent.to == Node::Broker(id))
            }
            _ => false,
        }
    }
}
