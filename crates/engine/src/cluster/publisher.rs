//! The producing application at work: it holds writes at a gate, and relays its outbox.

use std::rc::Rc;

use highwater_protocol::produce::Acks;
use highwater_protocol::{ErrorCode, PartitionId};

use super::Cluster;
use crate::application::RELAY_INTERVAL;
use crate::command::{Command, Node, Produce};
use crate::effects::Timer;
use crate::event::Fact;
use crate::ledger::{ProduceOutcome, RECORDS_MAX};
use crate::publishing::{Delivery, Publisher};

impl Cluster {
    /// The state of the producing application.
    #[must_use]
    pub fn publisher(&self) -> &Publisher {
        &self.group.publisher
    }

    /// Whether a write has to wait at a gate. Transactions pass, because they could time out there.
    pub(super) fn is_gated(&self, write: &Produce) -> bool {
        let mut closed = self.publisher().gates.iter().filter(|(_, is_closed)| **is_closed);
        write.transaction.is_none()
            && closed
                .any(|(topic, _)| self.topic_partitions(*topic).any(|id| id == write.partition))
    }

    pub(super) fn hold(&mut self, write: &Produce) {
        self.group.publisher.held.push(write.clone());
        self.effects.fact(Fact::WriteHeld { name: Rc::clone(&write.name) });
    }

    /// Sends the held writes whose gate is open. Keys are hashed only now.
    pub(super) fn release_writes(&mut self) {
        for write in std::mem::take(&mut self.group.publisher.held) {
            if !self.is_gated(&write) && self.check(&Command::Produce(write.clone())).is_ok() {
                self.hand_to_producer(&write);
            } else {
                self.group.publisher.held.push(write);
            }
        }
    }

    fn hand_to_producer(&mut self, write: &Produce) {
        let (mut turn, nodes) = self.turn(Node::Producer);
        nodes.producer.produce(write, &mut turn);
    }

    pub(super) fn publish_event(&mut self, event: &Rc<str>, to: [PartitionId; 2], acks: Acks) {
        for partition in to {
            let publisher = &mut self.group.publisher;
            let index = publisher.deliveries.len();
            let (event, attempts) = (Rc::clone(event), Vec::new());
            publisher.deliveries.push(Delivery { event, partition, acks, attempts, not_before: 0 });
            if publisher.has_outbox {
                publisher.outbox.push(index);
            } else {
                self.attempt_delivery(index);
            }
        }
    }

    /// The records of an event `e` are called `e`, `e'`, `e''` and so on.
    fn attempt_delivery(&mut self, index: usize) {
        let Delivery { event, partition, acks, .. } = self.publisher().deliveries[index].clone();
        let name = self.ledger.unused_name(&event);
        // The application's own retries are what an outbox is about.
        let write = Produce { acks, retries: Some(0), ..Produce::new(&*name, partition) };
        self.hand_to_producer(&write);
        let (Some(original), Some(batch)) =
            (self.ledger.by_name(&event), self.ledger.by_name(&name))
        else {
            return;
        };
        let [original, copy] = [original, batch].map(|id| self.ledger.batch(id).first);
        self.ledger.outside.copies.insert(copy, original);
        let delivery = &mut self.group.publisher.deliveries[index];
        if let Some(first_attempt) = delivery.attempts.first() {
            let sent_at = self.ledger.sent_at(self.ledger.batch(*first_attempt).first);
            self.ledger.first_send_times.insert(copy, sent_at);
        }
        delivery.attempts.push(batch);
        delivery.not_before = self.now + RELAY_INTERVAL;
    }

    fn last_outcome(&self, delivery: &Delivery) -> Option<ProduceOutcome> {
        delivery.attempts.last().map(|batch| self.ledger.batch(*batch).outcome)
    }

    /// The oldest delivery to each partition, if it can be sent. Retries that are bound to fail are not simulated.
    fn next_deliveries(&self) -> Vec<usize> {
        let Publisher { deliveries, outbox, .. } = self.publisher();
        let oldest = |id| outbox.iter().copied().find(|index| deliveries[*index].partition == id);
        let can_send = |delivery: &Delivery| {
            let could_succeed = match self.last_outcome(delivery) {
                None => true,
                Some(
                    ProduceOutcome::Pending
                    | ProduceOutcome::Refused(ErrorCode::InvalidRecord | ErrorCode::CorruptMessage),
                ) => false,
                Some(_) => self.accepts_writes(delivery.partition, delivery.acks),
            };
            could_succeed
                && self.check(&Command::Produce(Produce::new("", delivery.partition))).is_ok()
        };
        self.partitions().filter_map(oldest).filter(|index| can_send(&deliveries[*index])).collect()
    }

    /// Removes acknowledged deliveries from the outbox, and sends the next ones.
    pub(super) fn relay_outbox(&mut self) {
        let mut outbox = std::mem::take(&mut self.group.publisher.outbox);
        outbox.retain(|index| {
            !matches!(
                self.last_outcome(&self.publisher().deliveries[*index]),
                Some(ProduceOutcome::Acked(_))
            )
        });
        self.group.publisher.outbox = outbox;
        for index in self.next_deliveries() {
            let delivery = &self.group.publisher.deliveries[index];
            if self.now < delivery.not_before || self.ledger.written_count() >= RECORDS_MAX {
                continue;
            }
            if !delivery.attempts.is_empty() {
                let (name, partition) = (Rc::clone(&delivery.event), delivery.partition);
                self.effects.fact(Fact::EventRelayed { name, partition });
            }
            self.attempt_delivery(index);
            self.effects.timer(self.now + RELAY_INTERVAL, Timer::Group);
        }
    }

    pub(crate) fn outbox_is_quiet(&self) -> bool {
        self.publisher().outbox.is_empty() || self.next_deliveries().is_empty()
    }
}
