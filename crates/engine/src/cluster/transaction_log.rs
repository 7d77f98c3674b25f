//! Whether the transaction coordinator can write to `__transaction_state`.
//!
//! The topic is not simulated. Its replicas are assumed to be on the first brokers, and in sync unless those are fenced.

use highwater_protocol::internal_topics::{
    InternalTopic, REPLICATION_FACTOR, Shortage, TRANSACTION_MIN_ISR,
};
use highwater_protocol::isr::BrokerStanding;

use super::Cluster;
use crate::command::Node;
use crate::event::Fact;

impl Cluster {
    pub(crate) fn transaction_log_shortage(&self) -> Option<Shortage> {
        let settings = &self.config().broker_settings;
        let (replicas, min_isr) =
            (settings.transaction_replication_factor, settings.transaction_min_isr);
        if !self.kafka.has_transaction_log_defaults() && replicas.or(min_isr).is_none() {
            return None;
        }
        let (replicas, topic) =
            (replicas.unwrap_or(REPLICATION_FACTOR), InternalTopic::Transactions);
        Shortage::of_brokers(topic, self.brokers.len(), replicas).or_else(|| {
            let hosts = self.brokers.iter().take(replicas.into());
            let isr =
                hosts.filter(|broker| self.standing(broker.id) != BrokerStanding::Fenced).count();
            Shortage::of_isr(
                topic,
                (isr, replicas.into()),
                min_isr.unwrap_or(TRANSACTION_MIN_ISR),
                self.kafka,
            )
        })
    }

    /// Notes whether requests to the coordinator have to wait, and lets those go on that no longer do.
    pub(super) fn check_transaction_log(&mut self) {
        let shortage = self.transaction_log_shortage();
        let has_waiting_writes = self.ledger.transactions.has_waiting_writes();
        self.ledger.transactions.set_writable(shortage.is_none());
        let coordinator = &mut self.transaction_coordinator;
        let shortage = shortage.filter(|_| has_waiting_writes || !coordinator.ending.is_empty());
        let was_reported =
            std::mem::replace(&mut coordinator.has_reported_shortage, shortage.is_some());
        match shortage {
            Some(shortage) if !was_reported => {
                self.effects.fact(Fact::CoordinatorUnavailable { shortage })
            }
            None if has_waiting_writes => {
                let (mut turn, nodes) = self.turn(Node::Producer);
                nodes.producer.drain(&mut turn);
            }
            _ => {}
        }
    }
}
